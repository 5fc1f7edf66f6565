//! Describes transaction anomalies as translatable text.

use consistory_checks::{Anomaly, Evidence, Phenomenon, Step, TransactionId, Value};
use consistory_scene::{Arg, Text, text};

/// The maximum number of list elements shown. Longer lists show their last elements.
const SHOWN_MAX: usize = 8;

/// Returns the formal and the common name of an anomaly: `G-single, read skew`.
pub fn name(anomaly: &Anomaly) -> Text {
    name_with_id(anomaly, anomaly.name())
}

/// Like [`name`], with the formal name that a [model gives it](consistory_checks::ConsistencyModel::name_of).
pub fn name_with_id(anomaly: &Anomaly, id: &str) -> Text {
    let name_key = match anomaly.phenomenon {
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
    text!("anomaly.name", id = id.to_owned(), name = Arg::Word(name_key))
}

/// Describes one edge of an anomaly: why a transaction precedes or contradicts another. `party` names a transaction.
pub fn describe_step(anomaly: &Anomaly, step: &Step, party: &dyn Fn(TransactionId) -> Arg) -> Text {
    let about = |key: &'static str, object_key: &Value| {
        text!(key, one = party(step.from), other = party(step.to), key = value_arg(object_key))
    };
    let two_values = |text_key, key, first, second| {
        about(text_key, key).with("first", value_arg(first)).with("second", value_arg(second))
    };
    match &step.tie {
        Evidence::Overwrote { key, first, second, told_by } => {
            match told_by.filter(|witness| ![step.from, step.to].contains(witness)) {
                Some(witness) => {
                    two_values("anomaly.step.overwrote-told", key, first, second).with("teller", party(witness))
                }
                None => two_values("anomaly.step.overwrote", key, first, second),
            }
        }
        Evidence::Supposed { key, is_read, first, second } => {
            let text_key = if *is_read { "anomaly.step.supposed-read" } else { "anomaly.step.supposed" };
            two_values(text_key, key, first, second)
        }
        Evidence::Read { key, value } => {
            let text_key = match anomaly.phenomenon {
                Phenomenon::AbortedRead => "anomaly.step.aborted",
                Phenomenon::IntermediateRead => "anomaly.step.intermediate",
                Phenomenon::FutureRead => "anomaly.step.future",
                _ => "anomaly.step.read",
            };
            about(text_key, key).with("value", value_arg(value))
        }
        Evidence::Missed { key, written, .. } => about("anomaly.step.missed", key).with("value", value_arg(written)),
        Evidence::HadEnded => about("anomaly.step.had-ended", &Value::Nil),
        Evidence::BothReplaced { key, seen: Value::Nil } => about("anomaly.step.both-began", key),
        Evidence::BothReplaced { key, seen } => about("anomaly.step.both-replaced", key).with("value", value_arg(seen)),
        Evidence::Diverged { key, first, second } => two_values("anomaly.step.diverged", key, first, second),
        Evidence::Reordered { key, first, second } => two_values("anomaly.step.reordered", key, first, second),
        Evidence::Expected { key, seen, expected } => {
            about("anomaly.step.expected", key).with("value", value_arg(seen)).with("expected", value_arg(expected))
        }
        Evidence::Unexplained { key, seen } => about("anomaly.step.unexplained", key).with("value", value_arg(seen)),
        Evidence::Repeated { key, seen } => about("anomaly.step.repeated", key).with("value", value_arg(seen)),
    }
}

/// Formats a key or a value, with strings unquoted.
fn value_arg(value: &Value) -> Arg {
    Arg::Plain(match value {
        Value::Text(text) => text.to_string(),
        Value::List(list) if list.len() > SHOWN_MAX => {
            let end = Value::list(list[list.len() - SHOWN_MAX..].iter().cloned());
            end.to_string().replacen('[', "[… ", 1)
        }
        other => other.to_string(),
    })
}
