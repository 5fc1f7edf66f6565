//! Describes transaction anomalies as translatable text.

use consistory_checks::{Anomaly, Party, Phenomenon, Step, Tie, Value};
use consistory_scene::{Arg, Text};

/// The maximum number of list elements shown. Longer lists show their last elements.
const SHOWN_MAX: usize = 8;

/// Returns the formal and the common name of an anomaly: `G-single, read skew`.
pub fn name(anomaly: &Anomaly) -> Text {
    let words = match anomaly.phenomenon {
        Phenomenon::WriteCycle => "anomaly.write-cycle",
        Phenomenon::AbortedRead => "anomaly.aborted-read",
        Phenomenon::IntermediateRead => "anomaly.intermediate-read",
        Phenomenon::CircularInformationFlow => "anomaly.circular-information-flow",
        Phenomenon::FutureRead => "anomaly.future-read",
        Phenomenon::GarbageRead => "anomaly.garbage-read",
        Phenomenon::DuplicateElements => "anomaly.duplicate-elements",
        Phenomenon::IncompatibleOrder => "anomaly.incompatible-order",
        Phenomenon::Internal => "anomaly.internal",
        Phenomenon::LostUpdate => "anomaly.lost-update",
        Phenomenon::ReadSkew => "anomaly.read-skew",
        Phenomenon::LongFork => "anomaly.long-fork",
        Phenomenon::WriteSkew => "anomaly.write-skew",
    };
    let name = Arg::Word(words);
    Text::key("anomaly.name").with("id", Arg::Plain(anomaly.name().to_owned())).with("name", name)
}

/// Describes one edge of an anomaly: why a transaction precedes or contradicts another. `party` names a transaction.
pub fn step(anomaly: &Anomaly, step: &Step, party: &dyn Fn(Party) -> Arg) -> Text {
    let about = |key: &'static str, of: &Value| {
        Text::key(key).with("one", party(step.from)).with("other", party(step.to)).with("key", shown(of))
    };
    match &step.tie {
        Tie::Overwrote { key, first, second, told_by } => {
            let teller = told_by.filter(|teller| ![step.from, step.to].contains(teller));
            let word = if teller.is_some() { "anomaly.step.overwrote-told" } else { "anomaly.step.overwrote" };
            let text = about(word, key).with("first", shown(first)).with("second", shown(second));
            match teller {
                Some(teller) => text.with("teller", party(teller)),
                None => text,
            }
        }
        Tie::Supposed { key, is_read, first, second } => {
            let word = if *is_read { "anomaly.step.supposed-read" } else { "anomaly.step.supposed" };
            about(word, key).with("first", shown(first)).with("second", shown(second))
        }
        Tie::Read { key, value } => {
            let word = match anomaly.phenomenon {
                Phenomenon::AbortedRead => "anomaly.step.aborted",
                Phenomenon::IntermediateRead => "anomaly.step.intermediate",
                Phenomenon::FutureRead => "anomaly.step.future",
                Phenomenon::WriteCycle
                | Phenomenon::CircularInformationFlow
                | Phenomenon::GarbageRead
                | Phenomenon::DuplicateElements
                | Phenomenon::IncompatibleOrder
                | Phenomenon::Internal
                | Phenomenon::LostUpdate
                | Phenomenon::ReadSkew
                | Phenomenon::LongFork
                | Phenomenon::WriteSkew => "anomaly.step.read",
            };
            about(word, key).with("value", shown(value))
        }
        Tie::Missed { key, seen: _, written } => about("anomaly.step.missed", key).with("value", shown(written)),
        Tie::HadEnded => about("anomaly.step.had-ended", &Value::Nil),
        Tie::BothReplaced { key, seen: Value::Nil } => about("anomaly.step.both-began", key),
        Tie::BothReplaced { key, seen } => about("anomaly.step.both-replaced", key).with("value", shown(seen)),
        Tie::Diverged { key, first, second } => {
            about("anomaly.step.diverged", key).with("first", shown(first)).with("second", shown(second))
        }
        Tie::Reordered { key, first, second } => {
            about("anomaly.step.reordered", key).with("first", shown(first)).with("second", shown(second))
        }
        Tie::Expected { key, seen, expected } => {
            about("anomaly.step.expected", key).with("value", shown(seen)).with("expected", shown(expected))
        }
        Tie::Unexplained { key, seen } => about("anomaly.step.unexplained", key).with("value", shown(seen)),
        Tie::Repeated { key, seen } => about("anomaly.step.repeated", key).with("value", shown(seen)),
    }
}

/// Formats a key or a value, with strings unquoted.
fn shown(value: &Value) -> Arg {
    Arg::Plain(match value {
        Value::Text(text) => text.to_string(),
        Value::List(list) if list.len() > SHOWN_MAX => {
            let end = Value::list(list[list.len() - SHOWN_MAX..].iter().cloned());
            end.to_string().replacen('[', "[… ", 1)
        }
        other => other.to_string(),
    })
}
