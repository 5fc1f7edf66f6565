//! The state that a host page keeps between visits, because an embedded page stores nothing itself.
//!
//! It is one word. That of an assignment begins with its [grades](AssignmentRecord::state) and a hyphen. A full stop and
//! the packed answers follow, if there are any.

use crate::address::{Address, PREFIX};
use crate::assignment::{Assignment, AssignmentRecord};
use crate::programming::program_key;
use crate::progress::{ChallengeRecord, Progress};
use crate::quiz::Quiz;
use consistory_programs::Challenge;
use consistory_session::{pack_text, unpack_text};

/// The maximum length of a state. SCORM 1.2 stores 4,096 characters, of which the launcher needs a few.
pub const LENGTH_MAX: usize = 4_000;
/// The maximum length of one grade in a state.
const GRADE_MAX: usize = "-100c".len();
/// The maximum size of the unpacked answers, in bytes.
const UNPACKED_MAX: usize = 256 * 1024;

/// Returns the state of a lesson, challenge or quiz. It is empty until the learner has done something.
pub fn of_page(progress: &Progress, page: &Address) -> String {
    pack(&answers_to(progress, page), LENGTH_MAX).unwrap_or_default()
}

/// Returns the state of an assignment. It has the grades of all items, and the answers to as many as fit: first to the item
/// at `current`, then to the unfinished ones, and then to the completed ones, each by their distance from it. Programs come before
/// all others, since they take longest to redo.
pub fn of_assignment(
    progress: &Progress,
    assignment: &Assignment,
    record: &AssignmentRecord,
    current: usize,
) -> String {
    let grades = record.state(assignment);
    let room = LENGTH_MAX.saturating_sub(grades.len() + 1);
    let mut order: Vec<usize> = (0..assignment.items.len()).collect();
    order.sort_by_key(|index| (*index != current, record.grade(*index).is_complete, index.abs_diff(current)));
    order.sort_by_key(|index| !matches!(assignment.items[*index], Address::Program(_)));
    let items = order.into_iter().map(|index| answers_to(progress, &assignment.items[index]));
    let answers = pack_most(&items.collect::<Vec<_>>(), room);
    if answers.is_empty() { grades } else { format!("{grades}-{answers}") }
}

/// Returns the progress from which to make an assignment's next state. A program that no longer fits is replaced by its
/// version in the `earlier` state, so that a host page never loses code that it has kept.
pub fn with_fitting_programs(progress: &Progress, assignment: &Assignment, earlier: &str) -> Progress {
    // A better grade must not displace a program either.
    let room = LENGTH_MAX.saturating_sub(assignment.id().len() + GRADE_MAX * assignment.items.len() + 1);
    let keys: Vec<String> = assignment.programs().map(program_key).collect();
    let mut kept = Progress { challenges: answers(earlier).challenges, ..Progress::default() };
    kept.challenges.retain(|key, _| keys.contains(key));
    let mut rest = progress.clone();
    for key in keys {
        let mut newer = kept.clone();
        newer.challenges.extend(rest.challenges.remove_entry(&key));
        if pack(&newer, room).is_some() {
            kept = newer;
        }
    }
    rest.merge(kept);
    rest
}

/// Returns the challenges of an assignment whose current programs are not in its state.
pub fn omitted_programs(progress: &Progress, assignment: &Assignment, state: &str) -> Vec<&'static Challenge> {
    let kept = answers(state);
    assignment.programs().filter(|challenge| progress.program(challenge) != kept.program(challenge)).collect()
}

/// Returns the value of `state` in an address.
pub fn in_address(url: &str) -> Option<String> {
    crate::address::parameter(url, "state")
}

/// Returns the answers in a state. One that is damaged, or has only grades, has none.
pub fn answers(state: &str) -> Progress {
    let json =
        state.split_once('.').and_then(|(_, packed)| unpack_text(packed, UNPACKED_MAX, Progress::too_large).ok());
    json.and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default()
}

/// Returns the records of a page, unless the learner has only opened it.
fn answers_to(progress: &Progress, page: &Address) -> Progress {
    let mut answers = Progress::default();
    if let Address::Quiz(quiz) = page {
        let begun =
            progress.quizzes.iter().filter(|(key, record)| !record.responses.is_empty() && is_instance(key, quiz));
        answers.quizzes = begun.map(|(key, record)| (key.clone(), record.clone())).collect();
        return answers;
    }
    let key = page.key();
    if let Some(record) = progress.lessons.get(&key)
        && (record.seen.len() > 1 || !record.answers.is_empty())
    {
        answers.lessons.insert(key.clone(), record.clone());
    }
    if let Some(record) = progress.challenges.get(&key)
        && *record != ChallengeRecord::default()
    {
        answers.challenges.insert(key, record.clone());
    }
    answers
}

/// Returns whether a record's key names this quiz. If the quiz has no seed, the learner may have entered any.
fn is_instance(key: &str, quiz: &Quiz) -> bool {
    let Some(Address::Quiz(mut taken)) = Address::parse_page(&format!("{PREFIX}/{key}")) else { return false };
    if quiz.seed.is_none() {
        taken.seed = None;
    }
    taken == *quiz
}

/// Packs the answers to all items, or else to each in turn that still fits into `room` characters.
fn pack_most(items: &[Progress], room: usize) -> String {
    let mut all = Progress::default();
    for item in items {
        all.merge(item.clone());
    }
    if let Some(packed) = pack(&all, room) {
        return packed;
    }
    let mut kept = Progress::default();
    let mut packed = String::new();
    for item in items.iter().filter(|item| **item != Progress::default()) {
        let mut more = kept.clone();
        more.merge(item.clone());
        if let Some(longer) = pack(&more, room) {
            kept = more;
            packed = longer;
        }
    }
    packed
}

/// Returns the answers as a full stop and a packed text, unless that is longer than `room`.
fn pack(answers: &Progress, room: usize) -> Option<String> {
    if *answers == Progress::default() {
        return Some(String::new());
    }
    let json = serde_json::to_string(answers).expect("all keys are strings");
    if json.len() > UNPACKED_MAX {
        return None;
    }
    let packed = format!(".{}", pack_text(&json));
    (packed.len() <= room).then_some(packed)
}
