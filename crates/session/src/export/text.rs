//! Text formats for other tools: a log for `ShiViz` and a sequence diagram for Mermaid.

use super::wording::Wording;
use crate::views::events::{Happening, HappeningKind};
use consistory_kernel::{ProcessId, StepId};
use std::collections::BTreeMap;
use std::fmt::Write;

/// Returns a log that `ShiViz` can open or take as pasted text, without a custom regular expression.
///
/// `ShiViz` reads the first line of a file as the expression that parses events, and the second as the one that
/// separates executions. Both are left empty to select the defaults, which expect two lines per event: the description,
/// then the host and its vector clock.
///
/// The log contains the events at processes, from the start of the run. Network edits and lost messages belong to no
/// process and are omitted.
pub fn shiviz(happenings: &[Happening], wording: &Wording<'_>) -> String {
    let mut clocks: BTreeMap<ProcessId, BTreeMap<ProcessId, u32>> = BTreeMap::new();
    let mut of_step: BTreeMap<StepId, BTreeMap<ProcessId, u32>> = BTreeMap::new();
    let mut log = String::from("\n\n");
    for happening in happenings {
        let Some(process) = happening.process.filter(|_| !matches!(happening.kind, HappeningKind::Lost(_))) else {
            continue;
        };
        let clock = clocks.entry(process).or_default();
        let sent = matches!(happening.kind, HappeningKind::Received(_)).then_some(happening.cause).flatten();
        for (host, count) in sent.and_then(|cause| of_step.get(&cause)).into_iter().flatten() {
            let mine = clock.entry(*host).or_default();
            *mine = (*mine).max(*count);
        }
        *clock.entry(process).or_default() += 1;
        let counts: Vec<String> =
            clock.iter().map(|(host, count)| format!("\"{}\": {count}", (wording.name)(*host))).collect();
        // Writing to a string cannot fail, here and below.
        let _ = writeln!(log, "{}", told(happening, wording).replace('\n', " "));
        let _ = writeln!(log, "{} {{{}}}", (wording.name)(process), counts.join(", "));
        of_step.insert(happening.step, clock.clone());
    }
    log
}

/// Returns a Mermaid sequence diagram with an arrow for each message and a note for each notable event.
pub fn mermaid(happenings: &[Happening], processes: &[ProcessId], wording: &Wording<'_>) -> String {
    let name = |id: ProcessId| (wording.name)(id);
    let mut diagram = String::from("sequenceDiagram\n");
    for id in processes {
        let _ = writeln!(diagram, "    participant {}", name(*id));
    }
    let all = match (processes.first(), processes.last()) {
        (Some(first), Some(last)) if first != last => format!("{},{}", name(*first), name(*last)),
        (Some(only), _) => name(*only),
        (None, _) => return diagram,
    };
    for happening in happenings {
        let arrow = match &happening.kind {
            HappeningKind::Received(message) => Some(("->>", message)),
            HappeningKind::Lost(message) => Some(("-x", message)),
            HappeningKind::Local => None,
        };
        if let (Some((arrow, message)), Some(to)) = (arrow, happening.process) {
            let label = plain(&format!("{} {}", (wording.sentence)(&message.name), message.id));
            let _ = writeln!(diagram, "    {}{arrow}{}: {label}", name(message.from), name(to));
        }
        if happening.is_notable {
            let place = happening.process.map_or_else(|| all.clone(), name);
            let _ = writeln!(diagram, "    Note over {place}: {}", plain(&told(happening, wording)));
        }
    }
    diagram
}

/// Describes an event in one line.
fn told(happening: &Happening, wording: &Wording<'_>) -> String {
    let lines: Vec<String> = happening.lines.iter().map(wording.sentence).collect();
    if lines.is_empty() { happening.step.0.to_string() } else { lines.join(". ") }
}

/// Escapes the characters that end a statement or start an entity, a tag or a directive in Mermaid.
fn plain(text: &str) -> String {
    let mut plain = String::new();
    for letter in text.chars() {
        match letter {
            '<' => plain.push_str("#60;"),
            '>' => plain.push_str("#62;"),
            '%' if plain.ends_with('%') => plain.push_str("#37;"),
            '#' => plain.push_str("#35;"),
            ';' => plain.push_str("#59;"),
            '\n' => plain.push(' '),
            other => plain.push(other),
        }
    }
    plain
}
