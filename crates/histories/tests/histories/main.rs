//! Tests that real-world history files are parsed into the expected histories.

mod banks;
mod faults;
mod formats;
mod mistakes;
mod operations;

use consistory_checks::{Budget, Case, Model, judge};
use consistory_histories::{Reading, Recorded, Subject, read};

/// Parses a text with the default options.
#[track_caller]
fn recorded(text: &str) -> Recorded {
    bytes(text.as_bytes(), "history")
}

#[track_caller]
fn bytes(bytes: &[u8], name: &str) -> Recorded {
    read(bytes, &Reading::of(name)).unwrap_or_else(|mistake| panic!("{name}{mistake}"))
}

/// Parses a text as the workload with id `object`.
#[track_caller]
fn about(text: &str, object: &str) -> Recorded {
    let reading = Reading { subject: Subject::of_id(object), ..Reading::of("history") };
    read(text.as_bytes(), &reading).unwrap_or_else(|mistake| panic!("{mistake}\n{text}"))
}

/// Returns whether a history satisfies a model.
fn holds(recorded: &Recorded, model: Model) -> Option<bool> {
    let (history, object, initial) = (&recorded.history, recorded.subject.object(), &recorded.initial);
    judge(Case { history, object, initial }, model, &mut Budget::default()).is_valid()
}

/// Returns the message keys of the notes.
fn notes(recorded: &Recorded) -> Vec<&'static str> {
    recorded.notes.iter().map(|note| note.key).collect()
}

/// Returns the count and the reason key of each group of skipped records.
fn passed(recorded: &Recorded) -> Vec<(usize, &'static str)> {
    recorded.passed_over.iter().map(|passed| (passed.count, passed.reason.key)).collect()
}
