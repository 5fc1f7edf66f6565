//! Text formats for other tools: a log for `ShiViz` and a sequence diagram for Mermaid.

use super::wording::{Wording, printable};
use crate::views::events::{Event, EventKind};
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
pub fn shiviz(events: &[Event], wording: &Wording<'_>) -> String {
    let mut clocks: BTreeMap<ProcessId, BTreeMap<ProcessId, u32>> = BTreeMap::new();
    let mut of_step: BTreeMap<StepId, BTreeMap<ProcessId, u32>> = BTreeMap::new();
    let mut log = String::from("\n\n");
    for event in events {
        let Some(process) = event.process.filter(|_| !matches!(event.kind, EventKind::Lost(_))) else { continue };
        let clock = clocks.entry(process).or_default();
        let sent = matches!(event.kind, EventKind::Received(_)).then_some(event.cause).flatten();
        for (host, count) in sent.and_then(|cause| of_step.get(&cause)).into_iter().flatten() {
            let mine = clock.entry(*host).or_default();
            *mine = (*mine).max(*count);
        }
        *clock.entry(process).or_default() += 1;
        let counts: Vec<String> =
            clock.iter().map(|(host, count)| format!("\"{}\": {count}", (wording.name)(*host))).collect();
        // Writing to a string cannot fail, here and below.
        let _ = writeln!(log, "{}", describe(event, wording).chars().map(printable).collect::<String>());
        let _ = writeln!(log, "{} {{{}}}", (wording.name)(process), counts.join(", "));
        of_step.insert(event.step, clock.clone());
    }
    log
}

/// Returns a Mermaid sequence diagram with an arrow for each message and a note for each notable event.
pub fn mermaid(events: &[Event], processes: &[ProcessId], wording: &Wording<'_>) -> String {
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
    for event in events {
        let arrow = match &event.kind {
            EventKind::Received(message) => Some(("->>", message)),
            EventKind::Lost(message) => Some(("-x", message)),
            EventKind::Local => None,
        };
        if let (Some((arrow, message)), Some(to)) = (arrow, event.process) {
            let label = escape_mermaid(&format!("{} {}", (wording.sentence)(&message.name), message.id));
            let _ = writeln!(diagram, "    {}{arrow}{}: {label}", name(message.from), name(to));
        }
        if event.is_notable {
            let anchor = event.process.map_or_else(|| all.clone(), name);
            let _ = writeln!(diagram, "    Note over {anchor}: {}", escape_mermaid(&describe(event, wording)));
        }
    }
    diagram
}

/// Describes an event in one line.
fn describe(event: &Event, wording: &Wording<'_>) -> String {
    let lines: Vec<String> = event.lines.iter().map(wording.sentence).collect();
    if lines.is_empty() { event.step.0.to_string() } else { lines.join(". ") }
}

/// Replaces the characters that Mermaid would interpret with its numeric entities.
fn escape_mermaid(text: &str) -> String {
    // Mermaid takes a line with one of these words, a colon and an entity for a style, and drops its last semicolon.
    let resembles_style = text.contains("style") || text.contains("classDef");
    let mut escaped = String::new();
    for character in text.chars() {
        let is_special = match character {
            // Tags, entities, the end of a statement, formulas (`$$`), line breaks (`\n`), and the two characters that
            // stand for an entity while Mermaid parses.
            '<' | '>' | '&' | '#' | ';' | '$' | '\\' | 'ﬂ' | '¶' => true,
            // Comments and directives.
            '%' => escaped.ends_with('%'),
            // The prefixes `wrap:` and `nowrap:`.
            ':' => resembles_style || escaped.ends_with("wrap"),
            _ => false,
        };
        if is_special {
            let _ = write!(escaped, "#{};", u32::from(character));
        } else {
            escaped.push(printable(character));
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::escape_mermaid;

    /// Mermaid 11 and 13 render each of these escaped texts as the original.
    #[test]
    fn mermaid_interprets_nothing_in_a_text() {
        for (text, escaped) in [
            ("$$x$$", "#36;#36;x#36;#36;"),
            ("nowrap: a: b", "nowrap#58; a: b"),
            (r"C:\new", "C:#92;new"),
            ("style x:#1; y", "style x#58;#35;1#59; y"),
            ("<br>&lt", "#60;br#62;#38;lt"),
            ("ﬂ°°60¶ß", "#64258;°°60#182;ß"),
            ("5% %%{init}", "5% %#37;{init}"),
        ] {
            assert_eq!(escape_mermaid(text), escaped);
        }
    }
}
