//! Exports a run's events as JSON Lines.

use crate::scenario::stable_statement;
use consistory_kernel::{Fact, StepId, StepKind, StepRecord};
use consistory_protocol_api::{AnySetup, Names, Recording};
use std::fmt::Write;

/// Returns one JSON object per line for each event of the current branch.
pub fn lines(setup: &AnySetup, timeline: &Recording) -> String {
    let names = setup.names();
    let mut text = String::new();
    let mut edits = timeline.edits().peekable();
    for step in (0..timeline.tip().steps().0).map(StepId) {
        let edit = edits.next_if(|(at, _, _)| *at == step).map(|(_, _, edit)| stable_statement(setup, edit));
        let journal = timeline.journal_of(step);
        let Some(record) = journal.step(step) else { continue };
        let name = setup.spec.kind_name_in(timeline.world(), record.detail);
        let message = setup.spec.stable_kind_name(record.detail).or(name.as_deref()).unwrap_or("client");
        event(&mut text, names, (step, record), message);
        if let Some(edit) = edit {
            field(&mut text, "edit", &edit);
        }
        let notes = journal.notes_of(step);
        for (index, note) in notes.iter().enumerate() {
            text.push_str(if index == 0 { ",\"notes\":[{\"note\":" } else { ",{\"note\":" });
            string(&mut text, note.key);
            field(&mut text, "process", &names.name(note.actor));
            facts(&mut text, names, &journal.facts_of(note));
        }
        text.push_str(if notes.is_empty() { "}\n" } else { "]}\n" });
    }
    text
}

/// Writes an event's common fields, leaving the object open.
fn event(text: &mut String, names: Names, (step, record): (StepId, &StepRecord), message: &str) {
    // Writing to a string cannot fail, here and below.
    let _ = write!(text, "{{\"step\":{},\"time_us\":{},\"kind\":\"{}\"", step.0, record.time, kind(record.kind));
    field(text, "process", &names.name(record.actor));
    if matches!(record.kind, StepKind::Deliver | StepKind::Lose) {
        field(text, "from", &names.name(record.peer));
        field(text, "message", &format!("m{}", record.item));
        field(text, "message_kind", message);
    }
    if record.cause != StepId::NONE {
        let _ = write!(text, ",\"cause\":{}", record.cause.0);
    }
}

/// Writes a note's facts, and closes the note's object.
fn facts(text: &mut String, names: Names, facts: &[(&'static str, Fact)]) {
    text.push_str(",\"facts\":{");
    for (index, (key, fact)) in facts.iter().enumerate() {
        if index > 0 {
            text.push(',');
        }
        string(text, key);
        text.push(':');
        match *fact {
            Fact::Number(number) => text.push_str(&number.to_string()),
            Fact::Time(time) => text.push_str(&time.to_string()),
            Fact::Process(id) => string(text, &names.name(id)),
            Fact::Word(key) => string(text, key),
            Fact::Name(name) => {
                let bytes = name.iter().take_while(|byte| **byte != 0);
                let name: String = bytes.map(|byte| char::from(*byte)).collect();
                string(text, &name);
            }
        }
    }
    text.push_str("}}");
}

/// Adds a string to an open object that has other fields.
fn field(text: &mut String, name: &str, value: &str) {
    text.extend([",\"", name, "\":"]);
    string(text, value);
}

/// Writes a JSON string.
fn string(text: &mut String, value: &str) {
    text.push('"');
    for character in value.chars() {
        match character {
            '"' | '\\' => text.extend(['\\', character]),
            control if u32::from(control) < 0x20 => _ = write!(text, "\\u{:04x}", u32::from(control)),
            other => text.push(other),
        }
    }
    text.push('"');
}

fn kind(kind: StepKind) -> &'static str {
    match kind {
        StepKind::Boot => "boot",
        StepKind::Deliver => "deliver",
        StepKind::Lose => "lose",
        StepKind::Timer => "timer",
        StepKind::Client => "client",
        StepKind::Edit => "edit",
        StepKind::Fault => "fault",
        StepKind::Disk => "disk",
    }
}

#[cfg(test)]
mod tests {
    use super::string;

    #[test]
    fn strings_are_escaped() {
        let mut text = String::new();
        string(&mut text, "a \"b\" \\ \n é");
        assert_eq!(text, "\"a \\\"b\\\" \\\\ \\u000a é\"");
    }
}
