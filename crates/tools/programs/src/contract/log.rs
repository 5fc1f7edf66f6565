//! The operations of the `kafka` workload, and the behaviour of its clients. A client polls from the offset at which it
//! last stopped, and commits the offsets that it gets.
//!
//! At the end of a run, the final polls read every log from its start. A [`Scan`] tracks the final polls of one node.
//!
//! The result of a poll is stored as a list of records, each of the form `[key, offset, message]`.

use super::json::AsJson;
use super::message::{Message, field, value};
use super::scan::Scan;
use consistory_checks::Value;
use consistory_scene::Text;
use consistory_session::words::args::plain;
use serde_json::value::RawValue;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

/// An offset for each key. In messages the keys are strings.
pub(crate) type Offsets = BTreeMap<u32, i64>;

/// An operation on logs.
#[derive(Clone, Debug, PartialEq, Hash)]
pub(crate) enum LogOp {
    /// Appends a message to the log of a key.
    Send { key: u32, message: u32 },
    /// A planned poll of these keys. It becomes a [`Self::Poll`] when it is sent, since only then are the offsets
    /// known.
    Consume(Vec<u32>),
    /// A planned final poll. It becomes a [`Self::Poll`] of the scan's next keys when it is sent.
    Scan(Scan),
    /// A poll from these offsets. A final poll also has the scan that it belongs to.
    Poll(Offsets, Option<Scan>),
    /// Stores how far the logs have been processed.
    Commit(Offsets),
    /// Lists the committed offsets of these keys. This also assigns the keys to the client, which forgets its positions
    /// in all other keys.
    ListCommitted(Vec<u32>),
}

/// The offsets at which a client continues to poll.
#[derive(Clone, Default, Hash)]
pub(crate) struct Positions {
    /// The positions of ordinary polls.
    assigned: Offsets,
    /// The positions of the final polls.
    scanned: Offsets,
}

/// A message that a poll has returned.
pub(crate) struct Record<'a> {
    pub(crate) key: u32,
    pub(crate) offset: i64,
    pub(crate) message: &'a Value,
}

impl Record<'_> {
    /// Encodes the record as it is stored in a poll's result.
    pub(crate) fn to_value(&self) -> Value {
        record(self.key, self.offset, self.message.clone())
    }
}

/// Returns the records in the result of a poll. The records of one key are adjacent, in the order in which the node
/// returned them.
pub(crate) fn records(result: &Value) -> impl Iterator<Item = Record<'_>> {
    result.members().filter_map(|record| {
        let Value::List(parts) = record else { return None };
        let [Value::Number(key), Value::Number(offset), message] = &**parts else { return None };
        Some(Record { key: (*key).try_into().ok()?, offset: *offset, message })
    })
}

/// Returns the offset of each key's last record in a result.
fn last_offsets(result: &Value) -> Offsets {
    // In the map, each record overwrites the earlier records with the same key.
    records(result).map(|record| (record.key, record.offset)).collect()
}

/// Returns the offsets at which polling continues after a result.
fn next_offsets(result: &Value) -> Offsets {
    last_offsets(result).into_iter().map(|(key, offset)| (key, offset.saturating_add(1))).collect()
}

impl LogOp {
    /// If the operation is a final poll, returns its scan.
    pub(crate) fn scan(&self) -> Option<&Scan> {
        if let Self::Scan(scan) | Self::Poll(_, Some(scan)) = self { Some(scan) } else { None }
    }

    /// Parses an operation such as `send 1 5`. The last scan of a run is written `final-scan`, and any earlier scan
    /// is written `scan`.
    pub(super) fn parse(name: &str, numbers: &[u32]) -> Option<Self> {
        let is_last_scan = name == "final-scan";
        match (name, numbers) {
            ("send", &[key, message]) => Some(Self::Send { key, message }),
            ("poll", keys) if !keys.is_empty() => Some(Self::Consume(keys.to_vec())),
            ("commit_offsets", &[key, offset]) => Some(Self::Commit(Offsets::from([(key, offset.into())]))),
            ("list_committed_offsets", keys) if !keys.is_empty() => Some(Self::ListCommitted(keys.to_vec())),
            ("scan" | "final-scan", keys) if !keys.is_empty() => Some(Self::Scan(Scan::new(keys, is_last_scan))),
            _ => None,
        }
    }

    /// Returns the text that [`Self::parse`] reads.
    pub(super) fn text(&self) -> String {
        let name = self.scan().map_or(self.name(), |scan| if scan.is_last { "final-scan" } else { "scan" });
        let numbers: Vec<String> = match self {
            Self::Send { key, message } => vec![key.to_string(), message.to_string()],
            Self::Consume(keys) | Self::ListCommitted(keys) => keys.iter().map(u32::to_string).collect(),
            Self::Scan(scan) => scan.keys.iter().map(u32::to_string).collect(),
            Self::Poll(offsets, _) => offsets.keys().map(u32::to_string).collect(),
            Self::Commit(offsets) => offsets.iter().map(|(key, offset)| format!("{key} {offset}")).collect(),
        };
        format!("{name} {}", numbers.join(" "))
    }

    pub(super) fn name(&self) -> &'static str {
        match self {
            Self::Send { .. } => "send",
            Self::Consume(_) | Self::Scan(_) | Self::Poll(..) => "poll",
            Self::Commit(_) => "commit_offsets",
            Self::ListCommitted(_) => "list_committed_offsets",
        }
    }

    pub(super) fn arguments(&self) -> Vec<(&'static str, Json)> {
        match self {
            Self::Send { key, message } => vec![("key", key.to_string().into()), ("msg", json!(message))],
            Self::Poll(offsets, _) | Self::Commit(offsets) => vec![("offsets", json!(offsets))],
            Self::Scan(scan) => vec![("keys", scan.batch().iter().map(u32::to_string).collect())],
            Self::Consume(keys) | Self::ListCommitted(keys) => {
                vec![("keys", keys.iter().map(u32::to_string).collect())]
            }
        }
    }

    /// Returns the result in a response. `null` counts as an empty map or list, because programs in Go write it so.
    pub(super) fn result(&self, response: &Message) -> Result<Value, Text> {
        let fields = response.fields();
        match self {
            Self::Send { .. } => field(&fields, "offset")
                .map(Value::Number)
                .ok_or_else(|| response.error("program.error.integer").with("field", plain("offset"))),
            Self::Consume(_) | Self::Scan(_) | Self::Poll(..) => {
                field(&fields, "msgs").and_then(poll_result).ok_or_else(|| response.error("program.error.msgs"))
            }
            Self::Commit(_) => Ok(Value::Nil),
            Self::ListCommitted(_) => {
                // The whole map may be `null`, and so may the offset of a key. A key without an offset is left out.
                let offsets: Option<BTreeMap<String, Option<i64>>> =
                    field(&fields, "offsets").ok_or_else(|| response.error("program.error.offsets"))?;
                // The committed offsets are stored like a poll's result, as records whose message is nil.
                let to_record =
                    |(key, offset): (String, Option<i64>)| Some(record(key.parse().ok()?, offset?, Value::Nil));
                Ok(Value::list(offsets.unwrap_or_default().into_iter().filter_map(to_record)))
            }
        }
    }

    /// Formats the operation's result in the JSON form that a response uses.
    pub(super) fn result_text(&self, result: &Value) -> String {
        match self {
            Self::Send { .. } | Self::Commit(_) => result.to_string(),
            Self::ListCommitted(_) => json!(last_offsets(result)).to_string(),
            Self::Consume(_) | Self::Scan(_) | Self::Poll(..) => {
                // For example, `{"7":[[0,10],[1,11]]}` says that key 7 has the messages 10 and 11 at offsets 0 and 1.
                let mut logs: BTreeMap<u32, Vec<String>> = BTreeMap::new();
                for Record { key, offset, message } in records(result) {
                    logs.entry(key).or_default().push(format!("[{offset},{}]", AsJson(message)));
                }
                let logs: Vec<_> =
                    logs.iter().map(|(key, pairs)| format!(r#""{key}":[{}]"#, pairs.join(","))).collect();
                format!("{{{}}}", logs.join(","))
            }
        }
    }

    /// Turns a [`Self::Consume`] or a [`Self::Scan`] into a poll from the client's positions.
    pub(super) fn resolve_to_poll(&mut self, positions: &Positions) {
        let (keys, next) = match &*self {
            Self::Consume(keys) => (keys.as_slice(), &positions.assigned),
            Self::Scan(scan) => (scan.batch(), &positions.scanned),
            _ => return,
        };
        let offsets = keys.iter().map(|key| (*key, next.get(key).copied().unwrap_or(0))).collect();
        *self = Self::Poll(offsets, self.scan().cloned());
    }

    /// Updates the client's positions after a result. As in Maelstrom, a newly assigned key is polled from offset 0,
    /// whatever has been committed.
    pub(super) fn remember(&self, result: &Value, positions: &mut Positions) {
        match self {
            Self::Poll(_, None) => positions.assigned.extend(next_offsets(result)),
            Self::Poll(_, Some(_)) => positions.scanned.extend(next_offsets(result)),
            Self::ListCommitted(keys) => positions.assigned.retain(|key, _| keys.contains(key)),
            _ => {}
        }
    }

    /// Returns what the client sends right after a poll: the commit of what it has polled, or the next poll of its
    /// scan. `result` is `None` if the poll has failed.
    pub(super) fn follow_up(&self, result: Option<&Value>) -> Option<Self> {
        let Self::Poll(requested, scan) = self else { return None };
        let Some(scan) = scan else {
            // An ordinary poll is followed by a commit, unless the poll has failed or has returned nothing.
            let polled = last_offsets(result?);
            return if polled.is_empty() { None } else { Some(Self::Commit(polled)) };
        };
        let Some(result) = result else { return scan.after_failure().map(Self::Scan) };
        // A message is new if its offset is at least the offset that the poll has requested for its key.
        let is_new = |(key, offset): (&u32, &i64)| requested.get(key).is_some_and(|from| offset >= from);
        let has_new_messages = last_offsets(result).iter().any(is_new);
        scan.after_result(has_new_messages).map(Self::Scan)
    }
}

/// The field `msgs` of a poll's response: for each key, a list of `[offset, message]`. Any map or list may be `null`.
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
