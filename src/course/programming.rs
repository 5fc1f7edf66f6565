//! The lists of programming challenges: all of them, and those of a week.

use super::markup::{chip, link_to};
use super::progress;
use crate::browser::url::{CODE, LOGS};
use crate::store::Store;
use consistory_course::Progress;
use consistory_programs::{CHALLENGES, Challenge};
use yew::prelude::*;

/// Renders a link to each challenge, and marks the solved ones.
pub(crate) fn track(store: &Store) -> Html {
    let progress = progress::read(store);
    let numbered = |(number, challenge): (u32, &Challenge)| {
        let label = html! { <span>{ format!("{number}. {}", store.word(challenge.title)) }</span> };
        chip(store, challenge.address(), progress.has_passed(challenge), label)
    };
    html! {
        <ul class="course-chips" aria-label={store.word("course.programming")}>
            { for (1..).zip(CHALLENGES).map(numbered) }
            <li>{ link_to(store, "course-chip", CODE.to_owned(), store.word("header.code").into()) }</li>
            <li>{ link_to(store, "course-chip", LOGS.to_owned(), store.word("imported.title").into()) }</li>
        </ul>
    }
}

/// Renders the challenges that end a week, each with how far the learner has come.
pub(super) fn of_week(store: &Store, progress: &Progress, challenges: &[&Challenge]) -> Html {
    let item = |challenge: &Challenge| {
        let label = html! {
            <>
                <span>{ store.word(challenge.title) }</span>
                if progress.program(challenge).is_some() && !progress.has_passed(challenge) {
                    <span class="course-chip-kind">{ store.word("course.program.begun") }</span>
                }
            </>
        };
        chip(store, challenge.address(), progress.has_passed(challenge), label)
    };
    html! {
        if !challenges.is_empty() {
            <div class="course-week-programs">
                <h3>{ store.word("course.program.of-week") }</h3>
                <ul class="course-chips">{ for challenges.iter().copied().map(item) }</ul>
            </div>
        }
    }
}
