//! One line per process, as in `P1: W(x)1 R(x)2`. Time runs from left to right.

use super::{Form, Step, Textbook, malformed, split_label, text};
use crate::{Message, ParseError};
use consistory_checks::Value;
use std::collections::BTreeMap;

/// The distance between tab stops.
const TAB: usize = 8;

pub(super) fn read(steps: &[(&str, Step<'_>)]) -> Result<Textbook, ParseError> {
    let mut events = Vec::new();
    // The last line of each process. A process that recurs begins a block of lines, which continues the one above it.
    let (mut lines, mut block) = (BTreeMap::new(), 0);
    for (before, step) in steps {
        let (process, line) = (split_label(before).0, step.start.position().line);
        if process.is_empty() || step.value.is_empty() {
            return Err(malformed(step.start));
        }
        if lines.insert(process, line).is_some_and(|last| last != line) {
            (lines, block) = (BTreeMap::from([(process, line)]), block + 1);
        }
        let start =
            before.chars().fold(0, |column, one| if one == '\t' { (column / TAB + 1) * TAB } else { column + 1 });
        let (function, argument) = if step.letter == 'r' { ("read", Form::Nil) } else { ("write", value(step)) };
        for (column, kind, value) in
            [(start, "invoke", argument), (start + step.text.chars().count() - 1, "ok", value(step))]
        {
            let record = step.record([process, kind, function], vec![("key", text(step.item)), ("value", value)])?;
            events.push(((block, column, kind == "ok"), record));
        }
    }
    events.sort_by_key(|(time, _)| *time);
    let reads = |seen: Form<'_>| steps.iter().any(|(_, step)| step.letter == 'r' && value(step) == seen);
    let is_written = |read: &Step<'_>| {
        steps.iter().any(|(_, step)| step.letter == 'w' && (step.item, step.value) == (read.item, read.value))
    };
    let starts_at_zero = !reads(Form::Nil) && steps.iter().any(|(_, step)| step.value == "0" && !is_written(step));
    Ok(Textbook {
        records: events.into_iter().map(|(_, record)| record).collect(),
        initial: starts_at_zero.then_some(Value::Number(0)),
        note: Some(Message::new("note.columns")),
    })
}

fn value(step: &Step<'_>) -> Form<'static> {
    if ["nil", "null", "⊥"].iter().any(|nil| nil.eq_ignore_ascii_case(step.value)) {
        return Form::Nil;
    }
    step.value.parse().map_or_else(|_| text(step.value), Form::Number)
}
