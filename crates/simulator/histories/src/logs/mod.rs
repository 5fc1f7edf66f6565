//! The workload `kafka` of Jepsen and Maelstrom: clients send messages to logs, and poll them with their offsets.
//!
//! A test ends with final polls. A final poll reads a whole log again, so it should return every acknowledged message.
//! An acknowledged message is called unseen if no poll has read that far in its log.

mod messages;
mod transactions;

use crate::{Fault, Gaps, Message, SkippedRecords};
use consistory_checks::logs::{self, Access, Anomaly, Kind, Logs, Record};
use consistory_checks::{Reason, Value, Verdict};
use messages::{Messages, Unpolled};
use std::collections::BTreeMap;

/// The contents of a file of sends and polls. No consistency model applies to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogHistory {
    /// The sends, polls and transactions, in the order of their invocations.
    pub operations: Vec<LogOperation>,
    /// The records that were skipped, grouped by reason.
    pub passed_over: Vec<SkippedRecords>,
    /// The faults that Jepsen's nemesis injected.
    pub faults: Vec<Fault>,
    /// Whether the file has timestamps, which are then in nanoseconds. Otherwise times are record indices.
    pub is_timed: bool,
    pub(crate) gaps: Gaps,
    /// The history in the other order that the file suggests, if its lines and its times disagree.
    pub(crate) reordered: Option<Box<Self>>,
    /// For each key, the index of its final poll: the last poll after a seek to the beginning of that log.
    pub(crate) final_polls: BTreeMap<Value, usize>,
}

/// An operation as it is recorded in the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogOperation {
    /// The name of its process.
    pub process: String,
    /// `send`, `poll` or `txn`.
    pub function: String,
    /// Its sends and polls, with their results if it has succeeded. A poll's result, which is a map in the
    /// file, is stored as a list of pairs.
    pub value: Value,
    /// Whether it has succeeded, or `None` if that is unknown.
    pub has_succeeded: Option<bool>,
    /// The time of its invocation.
    pub invoked_at: u64,
    /// The time of its completion, if the file records one.
    pub ended_at: Option<u64>,
    pub(crate) positions: Positions,
    /// The number of its process.
    pub(crate) producer: u64,
    pub(crate) accesses: Vec<Access>,
}

/// The positions of an operation's invocation and completion among all events of the history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Positions {
    pub(crate) invoked: usize,
    pub(crate) ended: Option<usize>,
}

/// The result of checking sends and polls.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogVerdict {
    /// The verdict. A conflict has indices into [`LogHistory::operations`].
    pub verdict: Verdict,
    /// Jepsen's name of the anomaly, if there is one.
    pub anomaly: Option<&'static str>,
    /// A description of the result.
    pub summary: Message,
}

impl LogHistory {
    /// The anomalies that [`Self::check`] looks for, by Jepsen's names.
    pub const ANOMALIES: [&str; 14] = [
        "inconsistent-offsets",
        "duplicate",
        "garbage-read",
        "G1a",
        "precommitted-read",
        "G1c",
        "G1c-realtime",
        "nonmonotonic-send",
        "nonmonotonic-poll",
        "int-nonmonotonic-poll",
        "poll-skip",
        "int-poll-skip",
        "lost-write",
        "unseen",
    ];

    /// Looks for an anomaly. An acknowledged message that no poll has returned might still be polled later. It is
    /// therefore an anomaly only if a final poll lacks it, or if `is_settled` says that no later poll would return it.
    pub fn check(&self, is_settled: bool) -> LogVerdict {
        let result = self.check_as_read(is_settled);
        let why = match result.verdict.is_valid() {
            Some(true) => self.gaps.may_hide.clone().map(|doubt| doubt.why),
            Some(false) if self.reordered.as_ref().is_some_and(|other| other.check(is_settled).anomaly.is_none()) => {
                Some(Message::new("doubt.order"))
            }
            // The completion that is missing may be that of the poll which returned the message.
            Some(false) if matches!(result.anomaly, Some("lost-write" | "unseen")) && self.gaps.may_hide.is_some() => {
                self.gaps.may_hide.clone().map(|doubt| doubt.why)
            }
            Some(false) => self.gaps.may_explain.clone().map(|doubt| doubt.why),
            None => None,
        };
        why.map_or(result, LogVerdict::ambiguous)
    }

    fn check_as_read(&self, is_settled: bool) -> LogVerdict {
        let messages = Messages::new(&self.operations);
        let operations: Vec<_> = self.operations.iter().map(|operation| operation.for_checker(&messages)).collect();
        let logs = match Logs::check(&operations) {
            Ok(logs) => logs,
            Err(anomaly) => return invalid(*anomaly),
        };
        let mut undecided = match transactions::check(&self.operations, &messages) {
            Some(result) if result.anomaly.is_some() => return result,
            other => other,
        };
        let not_yet = |summary| LogVerdict::without_anomaly(Verdict::Undecided { reason: Reason::NotYet }, summary);
        let end_of_history = u64::MAX;
        for mut anomaly in logs.unpolled(end_of_history) {
            let final_poll = self.final_poll_after(anomaly.last, &anomaly.record.key);
            match anomaly.kind {
                Kind::Unseen if final_poll.is_some() || is_settled => anomaly.operations.extend(final_poll),
                Kind::Unseen => {
                    undecided.get_or_insert_with(|| not_yet(describe("log.not-yet", &anomaly.record)));
                    continue;
                }
                _ => {}
            }
            return invalid(anomaly);
        }
        for Unpolled { send, key, message } in messages.unpolled(&self.operations) {
            let about = |text| Message::new(text).with("key", key).with("message", message);
            let final_poll = self.final_poll_after(send, key);
            if final_poll.is_some() || is_settled {
                let conflict = final_poll.into_iter().chain([send]).collect();
                return LogVerdict::invalid("unseen", about("log.unseen"), conflict);
            }
            undecided.get_or_insert_with(|| not_yet(about("log.not-yet")));
        }
        undecided.unwrap_or_else(|| {
            if logs.is_empty() {
                LogVerdict::without_anomaly(Verdict::Undecided { reason: Reason::Empty }, Message::new("log.empty"))
            } else {
                LogVerdict::without_anomaly(Verdict::Valid { witness: Vec::new() }, Message::new("log.valid"))
            }
        })
    }

    /// Returns the index of the final poll that should have returned the message of `send`. The poll must have begun
    /// after the message was acknowledged.
    fn final_poll_after(&self, send: usize, key: &Value) -> Option<usize> {
        let poll = *self.final_polls.get(key)?;
        let acknowledged = self.operations[send].positions.ended?;
        let polled = self.operations[poll].positions.invoked;
        (acknowledged < polled).then_some(poll)
    }
}

impl LogOperation {
    /// Returns the records that its polls have returned.
    fn polled(&self) -> impl Iterator<Item = &Record> {
        self.accesses.iter().flat_map(|access| match access {
            Access::Send { .. } => [].as_slice(),
            Access::Poll { records, .. } => records,
        })
    }

    fn for_checker(&self, messages: &Messages<'_>) -> logs::Operation {
        let mut accesses = self.accesses.clone();
        for access in &mut accesses {
            if let Access::Send { key, message, offset } = access {
                *offset = offset.or_else(|| messages.offset(key, message));
            }
        }
        let operation = logs::Operation::new(self.producer, self.positions.invoked as u64, accesses);
        match (self.has_succeeded, self.positions.ended) {
            (Some(true), Some(ended)) => operation.succeeded(ended as u64),
            (Some(false), Some(ended)) => operation.failed(ended as u64),
            _ => operation,
        }
    }
}

impl LogVerdict {
    fn invalid(name: &'static str, summary: Message, mut conflict: Vec<usize>) -> Self {
        conflict.sort_unstable();
        conflict.dedup();
        Self { verdict: Verdict::Invalid { conflict }, anomaly: Some(name), summary: summary.with("name", name) }
    }

    fn ambiguous(summary: Message) -> Self {
        Self::without_anomaly(Verdict::Undecided { reason: Reason::Ambiguous }, summary)
    }

    fn without_anomaly(verdict: Verdict, summary: Message) -> Self {
        Self { verdict, anomaly: None, summary }
    }
}

fn invalid(anomaly: Anomaly) -> LogVerdict {
    let describe = |key| describe(key, &anomaly.record);
    let summary = match &anomaly.kind {
        Kind::InconsistentOffsets(other) => describe("log.conflict").with("other", other),
        Kind::Duplicate(other) => describe("log.duplicate").with("other", other),
        Kind::Skip { previous, next, .. } => describe("log.skip").with("previous", previous).with("next", next),
        Kind::NonmonotonicPoll { previous, .. } => describe("log.poll-back").with("previous", previous),
        Kind::NonmonotonicSend(previous) => describe("log.send-back").with("previous", previous),
        Kind::AbortedRead => describe("log.aborted"),
        Kind::GarbageRead => describe("log.unsent"),
        Kind::LostWrite => describe("log.lost"),
        Kind::Unseen => describe("log.unseen"),
    };
    LogVerdict::invalid(anomaly.kind.name(), summary, anomaly.operations)
}

fn describe(key: &'static str, record: &Record) -> Message {
    Message::new(key).with("key", &record.key).with("offset", record.offset).with("message", &record.message)
}
