//! Assembles the sends and polls of a file in the format of `jepsen.tests.kafka`.
//!
//! The value of an operation is a list of accesses. A send is `[:send key message]`, and its result is
//! `[:send key [offset message]]`. A poll is `[:poll]`, and its result maps each key to pairs `[offset message]`.

use super::clock::Clock;
use super::operation::{Event, Operation, name, numbers, operations, unfinished};
use crate::logs::Positions;
use crate::parse::document::Document;
use crate::parse::record::{Kind, Record};
use crate::{LogHistory, LogOperation, Message, ParseError};
use consistory_checks::Value;
use consistory_checks::logs::{self, Access};
use std::collections::{BTreeMap, BTreeSet};

/// Returns whether the records send to logs or poll them.
pub(crate) fn has_logs(records: &[Record]) -> bool {
    let is_log_access = |access: &Value| matches!(parts(access), [Value::Text(name), ..] if is_log_function(name));
    records.iter().any(|record| match record.function.as_deref() {
        Some("txn") => record.value.as_ref().is_some_and(|value| value.members().any(is_log_access)),
        function => function.is_some_and(is_log_function),
    })
}

fn is_log_function(name: &str) -> bool {
    name == "send" || name == "poll"
}

/// Builds the history of a parsed document.
pub(crate) fn assemble_logs(document: Document) -> Result<LogHistory, ParseError> {
    let Document { records, mut skipped, .. } = document;
    let process_numbers = numbers(&records);
    let (operations, events) = operations(&records, &process_numbers, &mut skipped)?;
    let clock = Clock::new(&records);
    let mut positions = vec![Positions { invoked: 0, ended: None }; operations.len()];
    for (position, (event, _)) in events.iter().enumerate() {
        match *event {
            Event::Begins(index) => positions[index].invoked = position,
            Event::Ends(index) => positions[index].ended = Some(position),
        }
    }
    // An event's position is its index in `events`. The position stands in for a missing time.
    let time = |position: usize| {
        let (_, record) = events[position];
        clock.time(record, position).unwrap_or(position as u64)
    };
    let mut history = LogHistory {
        operations: Vec::new(),
        faults: clock.faults(&records, &mut skipped),
        gaps: skipped.gaps(&unfinished(&operations)),
        passed_over: skipped.into_list(),
        is_timed: clock.has_timestamps,
        reordered: None,
        final_polls: BTreeMap::new(),
    };
    let mut consumers: BTreeMap<u64, Consumer> = BTreeMap::new();
    for (operation, Positions { invoked, ended }) in operations.iter().zip(positions) {
        let consumer = consumers.entry(operation.process).or_default();
        if let Some(mismatch) = &operation.mismatch {
            return Err(mismatch.clone());
        }
        let Some(function @ ("send" | "poll" | "txn")) = operation.function() else {
            consumer.apply_control(operation)?;
            continue;
        };
        let value = operation.returned().unwrap_or(&operation.value);
        let accesses: Vec<Access> = consumer.accesses(operation, value)?;
        if let Some(result) = operation.returned() {
            require_same_sends(operation, result)?;
        }
        if operation.kind() == Kind::Ok && value.members().any(is_poll) {
            // A log's final poll is the last successful poll after a seek to the log's beginning. Record this poll as
            // final for now. A later poll overwrites it.
            let operation_index = history.operations.len();
            history.final_polls.extend(consumer.rewound.iter().map(|key| (key.clone(), operation_index)));
        }
        let has_succeeded = match operation.kind() {
            Kind::Ok => Some(true),
            Kind::Fail => Some(false),
            Kind::Info | Kind::Invoke => None,
        };
        history.operations.push(LogOperation {
            process: name(&operation.invocation.actor),
            function: function.to_owned(),
            value: value.clone(),
            has_succeeded,
            invoked_at: time(invoked),
            ended_at: ended.map(time),
            positions: Positions { invoked, ended },
            producer: operation.process,
            accesses,
        });
    }
    Ok(history)
}

/// A process's position in the logs.
#[derive(Default)]
struct Consumer {
    /// For each key, the offset at which the next poll must continue.
    next: BTreeMap<Value, i64>,
    /// Whether the system assigns keys to the consumer, and so may change its position between any two polls.
    is_subscribed: bool,
    /// The keys whose logs were rewound to the beginning by the consumer's last `assign` or `subscribe`.
    rewound: BTreeSet<Value>,
}

impl Consumer {
    /// Applies an operation that neither sends nor polls, such as `assign`. Fails if the function is unknown.
    fn apply_control(&mut self, operation: &Operation<'_>) -> Result<(), ParseError> {
        match operation.function() {
            Some("assign" | "subscribe") if operation.kind() == Kind::Fail => {}
            Some(function @ ("assign" | "subscribe")) => {
                let keys: BTreeSet<Value> = operation.value.members().map(key).collect();
                let rewinds = operation.invocation.seeks_to_beginning;
                // The consumer keeps its position only in the logs that stay assigned, and only if it does not rewind.
                self.next.retain(|key, _| keys.contains(key) && !rewinds);
                self.is_subscribed = function == "subscribe";
                self.rewound = if rewinds { keys } else { BTreeSet::new() };
            }
            Some("crash") => *self = Self::default(),
            Some("debug-topic-partitions") => {}
            other => return Err(operation.error(Message::new("log.function").with("function", other.unwrap_or("nil")))),
        }
        Ok(())
    }

    /// Parses the accesses in an operation's value, and advances the consumer's positions.
    fn accesses(&mut self, operation: &Operation<'_>, value: &Value) -> Result<Vec<Access>, ParseError> {
        let has_result = operation.returned().is_some();
        let record = match operation.completion {
            Some(completion) if has_result => completion,
            _ => operation.invocation,
        };
        let malformed = || ParseError::at(record.position, Message::new("log.access"));
        let lacks_result = operation.kind() == Kind::Ok && !has_result;
        if parts(value).is_empty() || lacks_result {
            return Err(malformed());
        }
        if self.is_subscribed {
            self.next.clear();
        }
        value.members().map(|access| self.access(access, has_result).ok_or_else(malformed)).collect()
    }

    /// Parses one send or poll. Returns `None` if it is malformed.
    fn access(&mut self, access: &Value, has_result: bool) -> Option<Access> {
        let [Value::Text(function), arguments @ ..] = parts(access) else { return None };
        let send =
            |raw_key, message: &Value, offset| Access::Send { key: key(raw_key), message: message.clone(), offset };
        match (&**function, arguments) {
            ("send", [raw_key, message]) if !has_result => Some(send(raw_key, message, None)),
            ("send", [raw_key, result]) => match parts(result) {
                [Value::Number(offset), message] => Some(send(raw_key, message, Some(*offset))),
                [Value::Nil, message] => Some(send(raw_key, message, None)),
                _ => None,
            },
            ("poll", [logs]) if has_result => self.poll(logs),
            ("poll", [] | [_]) => {
                // The file does not say how far a poll without a result has moved the consumer.
                self.next.clear();
                Some(Access::Poll { start: BTreeMap::new(), records: Vec::new() })
            }
            _ => None,
        }
    }

    fn poll(&mut self, logs: &Value) -> Option<Access> {
        let mut start_offsets = BTreeMap::new();
        let mut records = Vec::new();
        for log in logs.members() {
            let [raw_key, pairs] = parts(log) else { return None };
            let key = key(raw_key);
            if let Some(&next) = self.next.get(&key) {
                start_offsets.insert(key.clone(), next);
            }
            for pair in pairs.members() {
                let [Value::Number(offset), message] = parts(pair) else { return None };
                self.next.insert(key.clone(), offset.saturating_add(1));
                records.push(logs::Record::new(key.clone(), *offset, message.clone()));
            }
        }
        Some(Access::Poll { start: start_offsets, records })
    }
}

/// Returns the key and the payload of each send. The payload is the message in an invocation, and the pair of offset
/// and message in a result.
fn sends(accesses: &Value) -> impl Iterator<Item = (Value, &Value)> {
    accesses.members().filter_map(|access| match parts(access) {
        [Value::Text(function), raw_key, payload] if &**function == "send" => Some((key(raw_key), payload)),
        _ => None,
    })
}

/// Requires that a result repeats the keys and messages that the invocation sent.
fn require_same_sends(operation: &Operation<'_>, result: &Value) -> Result<(), ParseError> {
    let requested = sends(&operation.value).map(|(key, message)| (key, Some(message)));
    let acknowledged = sends(result).map(|(key, offset_and_message)| (key, parts(offset_and_message).last()));
    let invocation_has_value = operation.invocation.value.as_ref().is_some_and(|value| *value != Value::Nil);
    if invocation_has_value && !requested.eq(acknowledged) {
        Err(operation.error(Message::new("log.repeat")))
    } else {
        Ok(())
    }
}

fn is_poll(access: &Value) -> bool {
    matches!(parts(access), [Value::Text(function), ..] if &**function == "poll")
}

/// Returns the elements of a list, and nothing for any other value.
fn parts(value: &Value) -> &[Value] {
    if let Value::List(parts) = value { parts } else { &[] }
}

/// Normalises a log's key. The text `"4"` becomes the number 4, because the keys of a JSON object are always strings.
fn key(raw_key: &Value) -> Value {
    match raw_key {
        Value::Text(text) => text.parse().map_or_else(|_| raw_key.clone(), Value::Number),
        _ => raw_key.clone(),
    }
}
