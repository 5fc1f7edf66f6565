//! The operations of `kafka`, and the client's part in them: it polls from where it has stopped, and commits what it gets.

use super::message::{Message, field, value};
use consistory_checks::Value;
use consistory_scene::Text;
use consistory_session::words::args::plain;
use serde_json::value::RawValue;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

/// The number of keys in one final poll. A node that reads each message from a service must not time out.
const FINAL_KEYS: u32 = 10;
/// How often the final polls ask for the same keys. Maelstrom's clients poll five times a second for ten seconds.
const FINAL_ROUNDS: u32 = 50;
/// The number of errors and timeouts in a row after which the final polls of a node end.
const FINAL_ATTEMPTS: u32 = 3;

/// An offset for each key. In messages the keys are strings.
pub(crate) type Offsets = BTreeMap<u32, i64>;

/// An operation on logs.
#[derive(Clone, Debug, PartialEq, Hash)]
pub(crate) enum LogOp {
    Send {
        key: u32,
        message: u32,
    },
    /// The client fills in the offsets.
    Poll(Offsets),
    Commit(Offsets),
    /// The client is assigned these keys, and forgets its position in the others.
    ListCommitted(Vec<u32>),
    FinalPoll(Offsets, Scan),
}

/// The progress of the final polls of one node, which read every log from its start.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub(crate) struct Scan {
    /// The number of all keys.
    keys: u32,
    /// The first key that has not been polled yet.
    next_key: u32,
    round: u32,
    attempt: u32,
}

/// A message that a poll has returned.
pub(crate) struct Record<'a> {
    pub(crate) key: u32,
    pub(crate) offset: i64,
    pub(crate) message: &'a Value,
}

/// Returns the records in the result of a poll. Those of one key are adjacent, and in the node's order.
pub(crate) fn records(result: &Value) -> impl Iterator<Item = Record<'_>> {
    result.members().filter_map(|record| {
        let Value::List(parts) = record else { return None };
        let [Value::Number(key), Value::Number(offset), message] = &**parts else { return None };
        Some(Record { key: (*key).try_into().ok()?, offset: *offset, message })
    })
}

fn last_offsets(result: &Value) -> Offsets {
    records(result).map(|record| (record.key, record.offset)).collect()
}

fn next_offsets(result: &Value) -> Offsets {
    last_offsets(result).into_iter().map(|(key, offset)| (key, offset.saturating_add(1))).collect()
}

impl LogOp {
    pub(crate) fn poll(keys: impl IntoIterator<Item = u32>) -> Self {
        Self::Poll(keys.into_iter().map(|key| (key, 0)).collect())
    }

    /// Returns the first of the final polls of the keys from `first` to below `keys`, if there are any.
    pub(crate) fn final_poll(first: u32, keys: u32) -> Option<Self> {
        let next_key = first.saturating_add(FINAL_KEYS).min(keys);
        let offsets = (first..next_key).map(|key| (key, 0)).collect();
        (first < keys).then_some(Self::FinalPoll(offsets, Scan { keys, next_key, round: 1, attempt: 1 }))
    }

    pub(super) fn parse(name: &str, numbers: &[u32]) -> Option<Self> {
        match (name, numbers) {
            ("send", &[key, message]) => Some(Self::Send { key, message }),
            ("poll", [_, ..]) => Some(Self::poll(numbers.iter().copied())),
            ("commit_offsets", &[key, offset]) => Some(Self::Commit([(key, offset.into())].into())),
            ("list_committed_offsets", [_, ..]) => Some(Self::ListCommitted(numbers.to_vec())),
            ("final-poll", &[keys]) => Self::final_poll(0, keys),
            _ => None,
        }
    }

    /// Returns the numbers that [`Self::parse`] takes.
    pub(super) fn words(&self) -> Vec<String> {
        match self {
            Self::Send { key, message } => vec![key.to_string(), message.to_string()],
            Self::Poll(offsets) => offsets.keys().map(u32::to_string).collect(),
            Self::Commit(offsets) => offsets.iter().map(|(key, offset)| format!("{key} {offset}")).collect(),
            Self::ListCommitted(keys) => keys.iter().map(u32::to_string).collect(),
            Self::FinalPoll(_, scan) => vec![scan.keys.to_string()],
        }
    }

    pub(super) fn name(&self) -> &'static str {
        match self {
            Self::Send { .. } => "send",
            Self::Poll(_) | Self::FinalPoll(..) => "poll",
            Self::Commit(_) => "commit_offsets",
            Self::ListCommitted(_) => "list_committed_offsets",
        }
    }

    pub(super) fn arguments(&self) -> Vec<(&'static str, Json)> {
        match self {
            Self::Send { key, message } => vec![("key", key.to_string().into()), ("msg", json!(message))],
            Self::Poll(offsets) | Self::Commit(offsets) | Self::FinalPoll(offsets, _) => {
                vec![("offsets", json!(offsets))]
            }
            Self::ListCommitted(keys) => vec![("keys", keys.iter().map(u32::to_string).collect())],
        }
    }

    /// Reads a response. Go encodes an empty map or slice as `null`.
    pub(super) fn result(&self, response: &Message) -> Result<Value, Text> {
        let fields = response.fields();
        match self {
            Self::Send { .. } => field(&fields, "offset")
                .map(Value::Number)
                .ok_or_else(|| response.error("program.error.integer").with("field", plain("offset"))),
            Self::Poll(_) | Self::FinalPoll(..) => {
                field(&fields, "msgs").and_then(poll_result).ok_or_else(|| response.error("program.error.msgs"))
            }
            Self::Commit(_) => Ok(Value::Nil),
            Self::ListCommitted(_) => {
                let offsets: Option<Offsets> =
                    field(&fields, "offsets").ok_or_else(|| response.error("program.error.offsets"))?;
                let record = |(key, offset)| record(key, offset, Value::Nil);
                Ok(Value::list(offsets.into_iter().flatten().map(record)))
            }
        }
    }

    /// Formats its result as the response had it.
    pub(super) fn result_text(&self, result: &Value) -> String {
        match self {
            Self::Send { .. } | Self::Commit(_) => result.to_string(),
            Self::ListCommitted(_) => json!(last_offsets(result)).to_string(),
            Self::Poll(_) | Self::FinalPoll(..) => {
                let mut logs: BTreeMap<u32, Vec<String>> = BTreeMap::new();
                for Record { key, offset, message } in records(result) {
                    logs.entry(key).or_default().push(format!("[{offset},{message}]"));
                }
                let logs: Vec<_> =
                    logs.iter().map(|(key, pairs)| format!(r#""{key}":[{}]"#, pairs.join(","))).collect();
                format!("{{{}}}", logs.join(","))
            }
        }
    }

    pub(super) fn recall(&mut self, positions: &Offsets) {
        if let Self::Poll(offsets) = self {
            for (key, offset) in offsets {
                *offset = positions.get(key).copied().unwrap_or(0);
            }
        }
    }

    /// Like Maelstrom's client, this reads a newly assigned key from 0, whatever has been committed.
    pub(super) fn remember(&self, result: &Value, positions: &mut Offsets) {
        match self {
            Self::Poll(_) => positions.extend(next_offsets(result)),
            Self::ListCommitted(keys) => positions.retain(|key, _| keys.contains(key)),
            Self::Send { .. } | Self::Commit(_) | Self::FinalPoll(..) => {}
        }
    }

    pub(super) fn follow_up(&self, result: Option<&Value>) -> Option<Self> {
        match (self, result) {
            (Self::Poll(_), Some(result)) => {
                let offsets = last_offsets(result);
                (!offsets.is_empty()).then_some(Self::Commit(offsets))
            }
            (Self::FinalPoll(offsets, scan), Some(result)) => {
                let mut advanced = offsets.clone();
                advanced.extend(next_offsets(result));
                if advanced == *offsets || scan.round == FINAL_ROUNDS {
                    return Self::final_poll(scan.next_key, scan.keys);
                }
                Some(Self::FinalPoll(advanced, Scan { round: scan.round + 1, attempt: 1, ..*scan }))
            }
            (Self::FinalPoll(offsets, scan), None) if scan.attempt < FINAL_ATTEMPTS => {
                Some(Self::FinalPoll(offsets.clone(), Scan { attempt: scan.attempt + 1, ..*scan }))
            }
            _ => None,
        }
    }
}

/// The pairs of an offset and a message for each key.
type Messages<'a> = Option<BTreeMap<u32, Option<Vec<(i64, &'a RawValue)>>>>;

fn poll_result(messages: Messages<'_>) -> Option<Value> {
    let mut all = Vec::new();
    for (key, pairs) in messages.into_iter().flatten() {
        for (offset, message) in pairs.into_iter().flatten() {
            all.push(record(key, offset, value(message)?));
        }
    }
    Some(Value::list(all))
}

fn record(key: u32, offset: i64, message: Value) -> Value {
    Value::list([Value::Number(key.into()), Value::Number(offset), message])
}
