//! Encodes a learner's progress as a "state". The course can be embedded in a host page, such as a learning platform.
//! The course then uses no browser storage. Instead, the host page keeps the state between visits.
//!
//! A state is a string without spaces. It has up to two parts:
//!
//! - The [grades](AssignmentRecord::state), such as `ID-75c-50`, where `ID` is the assignment's id. Only the state of
//!   an assignment has grades.
//! - The answers: a dot followed by compressed JSON. They include the learner's programs, which are the source code
//!   written for programming challenges.
//!
//! If both parts are present, a hyphen joins them: `ID-75c-50-.ANSWERS`.

use crate::address::{Address, PREFIX};
use crate::assignment::{Assignment, AssignmentRecord};
use crate::programming::program_key;
use crate::progress::{ChallengeRecord, Progress};
use crate::quiz::{Quiz, seed_suffix};
use crate::rule::Rule;
use consistory_programs::Challenge;
use consistory_session::{pack_text, unpack_text};

/// The maximum length of a state. SCORM 1.2 stores 4,096 characters, of which the SCORM package's own script
/// needs a few.
pub const LENGTH_MAX: usize = 4_000;
/// The maximum length of one grade in a state. A grade is `-`, the percentage, and `c` if the item is complete.
const GRADE_LENGTH_MAX: usize = "-100c".len();
/// The maximum length of the suffix of a grade whose item was retaken. The suffix is `r` and the number of retakes.
const RETAKES_LENGTH_MAX: usize = "r65535".len();
/// The maximum size of the unpacked answers, in bytes.
const UNPACKED_MAX: usize = 256 * 1024;

/// Returns the state of a lesson, challenge or quiz. It is empty until the learner has done something.
pub fn of_page(progress: &Progress, page: &Address) -> String {
    let retakes = 0;
    pack(&records_of_page(progress, page, retakes), LENGTH_MAX).unwrap_or_default()
}

/// Returns the state of an assignment. It has the grades of all items, and the answers to as many items as fit.
///
/// Programs have priority, since they take longest to redo. Then come the item at `current`, the unfinished items, and
/// the completed items. Within each group, items nearer to `current` come first.
pub fn of_assignment(
    progress: &Progress,
    assignment: &Assignment,
    record: &AssignmentRecord,
    current: usize,
) -> String {
    let grades = record.state(assignment);
    let room = LENGTH_MAX.saturating_sub(grades.len() + "-".len());
    let mut order: Vec<usize> = (0..assignment.items.len()).collect();
    order.sort_by_key(|&index| {
        let is_program = matches!(assignment.items[index], Address::Program(_));
        // `false` sorts first.
        (!is_program, index != current, record.grade(index).is_complete, index.abs_diff(current))
    });
    let items =
        order.into_iter().map(|index| records_of_page(progress, &assignment.items[index], record.retakes(index)));
    let answers = pack_most(&items.collect::<Vec<_>>(), room);
    if answers.is_empty() { grades } else { format!("{grades}-{answers}") }
}

/// Returns a copy of `progress` in which the learner's programs are small enough for an assignment's state. Call this
/// before making a new state.
///
/// `earlier` is the state that was saved last. If a program has since grown too large, the copy has the older version
/// from `earlier`. The host page thus keeps the old code instead of losing the program.
pub fn with_fitting_programs(progress: &Progress, assignment: &Assignment, earlier: &str) -> Progress {
    // Room is reserved for the longest possible grades, so that a better grade cannot displace a program later.
    let grade_max =
        GRADE_LENGTH_MAX + if assignment.rules.contains(&Rule::NewExercises) { RETAKES_LENGTH_MAX } else { 0 };
    // The grades start with the assignment's id.
    let grades_length_max = assignment.id().len() + grade_max * assignment.items.len();
    let room = LENGTH_MAX.saturating_sub(grades_length_max + "-".len());
    let keys: Vec<String> = assignment.programs().map(program_key).collect();
    // Start with the earlier programs, which did fit. Then update them one at a time, as long as they still fit.
    let mut fitting = Progress { challenges: answers(earlier).challenges, ..Progress::default() };
    fitting.challenges.retain(|key, _| keys.contains(key));
    let mut result = progress.clone();
    for key in keys {
        let mut candidate = fitting.clone();
        // Take the program out of `result`. The version that fits is put back after the loop.
        let current_program = result.challenges.remove_entry(&key);
        candidate.challenges.extend(current_program);
        if pack(&candidate, room).is_some() {
            fitting = candidate;
        }
    }
    result.merge(fitting);
    result
}

/// Returns the programming challenges for which `state` lacks the learner's current program.
pub fn omitted_programs(progress: &Progress, assignment: &Assignment, state: &str) -> Vec<&'static Challenge> {
    let stored = answers(state);
    assignment.programs().filter(|challenge| progress.program(challenge) != stored.program(challenge)).collect()
}

/// Returns the value of the query parameter `state` in a URL.
pub fn in_address(url: &str) -> Option<String> {
    crate::address::parameter(url, "state")
}

/// Returns the address of a page with a state.
pub fn address_with(mut page: Address, state: &str) -> String {
    if let Address::Assignment(assignment) = &mut page {
        assignment.state = None;
    }
    let address = page.to_string();
    let separator = if address.contains('?') { '&' } else { '?' };
    let value: String = form_urlencoded::byte_serialize(state.as_bytes()).collect();
    format!("{address}{separator}state={value}")
}

/// Adds the answers in `state` to `progress`. `assigned` is the page that the host page has assigned. If that page is
/// an assignment, the grades in `state` are added too.
pub fn restore(progress: &mut Progress, assigned: Option<&Address>, state: &str) {
    progress.merge_earlier(answers(state));
    if let Some(Address::Assignment(assignment)) = assigned {
        let resumed = Assignment { state: Some(state.to_owned()), ..assignment.clone() };
        progress.assignments.entry(assignment.id()).or_default().resume(&resumed);
    }
}

/// Returns the seed with which the learner has begun the current attempt at a quiz. `retakes` is the number of
/// [retakes](AssignmentRecord::retakes) so far, which identifies the attempt.
pub fn entered_seed(progress: &Progress, quiz: &Quiz, retakes: u16) -> Option<String> {
    progress.quizzes.keys().find_map(|key| seed_in(key, quiz, retakes))
}

/// Returns the answers in a state. They are empty if the state is damaged or has only grades.
pub fn answers(state: &str) -> Progress {
    let json =
        state.split_once('.').and_then(|(_, packed)| unpack_text(packed, UNPACKED_MAX, Progress::too_large).ok());
    json.and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default()
}

/// Returns the learner's records of one page. They are empty if the learner has only opened the page. For a quiz, only
/// the current attempt is included. `retakes` is the number of retakes so far, which identifies that attempt.
fn records_of_page(progress: &Progress, page: &Address, retakes: u16) -> Progress {
    let mut answers = Progress::default();
    if let Address::Quiz(quiz) = page {
        let begun = progress
            .quizzes
            .iter()
            .filter(|(key, record)| record.has_answers() && seed_in(key, quiz, retakes).is_some());
        answers.quizzes = begun.map(|(key, record)| (key.clone(), record.clone())).collect();
        return answers;
    }
    let key = page.key();
    if let Some(record) = progress.lessons.get(&key)
        // Merely opening a lesson marks its first step as seen.
        && (record.seen.len() > 1 || record.has_answers())
    {
        answers.lessons.insert(key.clone(), record.clone());
    }
    if let Some(record) = progress.challenges.get(&key)
        && *record != ChallengeRecord::default()
    {
        // To save room, keep only the current attempt and drop any earlier solution. The grade that the solution earned
        // is stored separately.
        answers.challenges.insert(key, ChallengeRecord { solution: None, is_solving: false, ..record.clone() });
    }
    answers
}

/// Extracts the seed from the `key` of a quiz record. Returns `None` if the record belongs to another quiz, or to
/// another number of `retakes`. If `quiz` has no fixed seed, a record with any seed belongs to it.
///
/// A retake adds a suffix to the seed: the first retake with the seed `ann` uses `ann/2`. The result has no suffix.
pub(crate) fn seed_in(key: &str, quiz: &Quiz, retakes: u16) -> Option<String> {
    let Address::Quiz(recorded) = Address::parse_page(&format!("{PREFIX}/{key}"))? else { return None };
    let seed = recorded.seed.as_deref().unwrap_or_default().strip_suffix(&seed_suffix(retakes))?;
    let seed_matches = quiz.seed.as_ref().is_none_or(|fixed| fixed == seed);
    (seed_matches && recorded.topics == quiz.topics && recorded.count == quiz.count).then(|| seed.to_owned())
}

/// Packs the answers to all items if they fit into `room` characters. Otherwise, adds the items in order, and skips
/// each one that does not fit.
fn pack_most(items: &[Progress], room: usize) -> String {
    let mut all = Progress::default();
    for item in items {
        all.merge(item.clone());
    }
    if let Some(packed) = pack(&all, room) {
        return packed;
    }
    let mut fitting = Progress::default();
    let mut packed = String::new();
    for item in items.iter().filter(|item| **item != Progress::default()) {
        let mut candidate = fitting.clone();
        candidate.merge(item.clone());
        if let Some(longer) = pack(&candidate, room) {
            fitting = candidate;
            packed = longer;
        }
    }
    packed
}

/// Encodes the answers as the `.ANSWERS` part of a state. Returns `None` if that is longer than `room`.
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
