//! Names the items of an assignment.

use crate::course::challenge::level_key;
use crate::course::quiz;
use crate::store::Store;
use consistory_course::{Address, Document, Origin};

/// Returns an item's title and its kind.
pub(in crate::course) fn describe(store: &Store, item: &Address) -> (String, String) {
    let document = match item {
        Address::Quiz(one) => {
            return (quiz::title(store, one), store.text(&quiz::summary(&one.plan().unwrap_or_default())));
        }
        Address::Program(challenge) => return (store.word(challenge.title), store.word("course.program")),
        // Nothing is fetched from another site until the learner opens the item.
        Address::Document(Origin::Url(url), _) => {
            return (format!("{url:.120}"), store.word("course.assignment.remote"));
        }
        Address::Document(origin, _) => {
            origin.text(store.language()).and_then(|text| Document::parse(&text.ok()?).ok())
        }
        _ => None,
    };
    match document {
        Some(Document::Lesson(lesson)) => (lesson.title, store.word("course.assignment.lesson")),
        Some(Document::Challenge(challenge)) => (
            challenge.title,
            format!("{} · {}", store.word("course.challenge"), store.word(level_key(challenge.level))),
        ),
        None => (store.word("course.not-opened"), String::new()),
    }
}
