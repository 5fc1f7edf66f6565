//! The workload `kafka` of Jepsen and Maelstrom: clients send messages to logs, and poll them with their offsets.
//!
//! A test ends with final polls. A final poll reads a whole log again, so it should return every acknowledged message.
//! An acknowledged message is called unseen if no poll has read that far in its log.

use crate::{Fault, Message, SkippedRecords};
use consistory_checks::logs::{Anomaly, Kind, Logs, Operation};
use consistory_checks::{Reason, Value, Verdict};
use std::collections::BTreeMap;

/// The contents of a file of sends and polls. No consistency model applies to it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LogHistory {
    /// The sends, polls and transactions, in the order of their invocations.
    pub operations: Vec<LogOperation>,
    /// The records that were skipped, grouped by reason.
    pub passed_over: Vec<SkippedRecords>,
    /// Notes for the user on what is not checked.
    pub notes: Vec<Message>,
    /// The faults that Jepsen's nemesis injected.
    pub faults: Vec<Fault>,
    /// Whether the file has timestamps, which are then in nanoseconds. Otherwise times are record indices.
    pub is_timed: bool,
    /// The same operations, for the checker.
    pub(crate) checked: Vec<Operation>,
    /// For each key, the index of its final poll: the last poll after a seek to the beginning of that log.
    pub(crate) final_polls: BTreeMap<Value, usize>,
}

/// An operation as it is recorded in the file.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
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
}

/// The positions of an operation's invocation and completion among all events of the history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Positions {
    pub(crate) invoked: usize,
    pub(crate) ended: Option<usize>,
}

/// The result of checking sends and polls.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LogVerdict {
    /// The verdict. A conflict has indices into [`LogHistory::operations`].
    pub verdict: Verdict,
    /// Jepsen's name of the anomaly, if there is one.
    pub anomaly: Option<&'static str>,
    /// A description of the result.
    pub summary: Message,
}

impl LogHistory {
    /// Looks for an anomaly. An acknowledged message that no poll has returned might still be polled later. It is
    /// therefore an anomaly only if a final poll lacks it, or if `is_settled` says that no later poll would return it.
    pub fn check(&self, is_settled: bool) -> LogVerdict {
        let logs = match Logs::check(&self.checked) {
            Ok(logs) => logs,
            Err(anomaly) => return invalid(*anomaly),
        };
        let mut pending = None;
        let end_of_history = u64::MAX;
        for mut anomaly in logs.unpolled(end_of_history) {
            // An unseen message may still be polled. Any other anomaly here is a lost write, which is definite.
            if anomaly.kind != Kind::Unseen {
                return invalid(anomaly);
            }
            let final_poll = self.final_poll_after(&anomaly);
            if final_poll.is_some() || is_settled {
                anomaly.operations.extend(final_poll);
                return invalid(anomaly);
            }
            pending.get_or_insert(anomaly);
        }
        let (verdict, summary) = match pending {
            Some(anomaly) => (Verdict::Undecided { reason: Reason::NotYet }, describe("log.not-yet", &anomaly)),
            None if logs.is_empty() => (Verdict::Undecided { reason: Reason::Empty }, Message::new("log.empty")),
            None => (Verdict::Valid { witness: Vec::new() }, Message::new("log.valid")),
        };
        LogVerdict { verdict, anomaly: None, summary }
    }

    /// Returns the index of the final poll that should have returned an unseen message. The poll must have begun after
    /// the message was acknowledged.
    fn final_poll_after(&self, unseen: &Anomaly) -> Option<usize> {
        let poll = *self.final_polls.get(&unseen.record.key)?;
        // The anomaly of an unseen message involves only one operation: the message's send.
        let send = unseen.last;
        let acknowledged = self.operations[send].positions.ended?;
        let polled = self.operations[poll].positions.invoked;
        (acknowledged < polled).then_some(poll)
    }
}

fn invalid(anomaly: Anomaly) -> LogVerdict {
    let name = anomaly.kind.name();
    let summary = match &anomaly.kind {
        Kind::InconsistentOffsets(other) => describe("log.conflict", &anomaly).with("other", other),
        Kind::Duplicate(other) => describe("log.duplicate", &anomaly).with("other", other),
        Kind::Skip { previous, next, .. } => {
            describe("log.skip", &anomaly).with("previous", previous).with("next", next)
        }
        Kind::NonmonotonicPoll { previous, .. } => describe("log.poll-back", &anomaly).with("previous", previous),
        Kind::NonmonotonicSend(previous) => describe("log.send-back", &anomaly).with("previous", previous),
        Kind::AbortedRead => describe("log.aborted", &anomaly),
        Kind::GarbageRead => describe("log.unsent", &anomaly),
        Kind::LostWrite => describe("log.lost", &anomaly),
        _ => describe("log.unseen", &anomaly),
    };
    let mut conflict = anomaly.operations;
    conflict.sort_unstable();
    conflict.dedup();
    LogVerdict { verdict: Verdict::Invalid { conflict }, anomaly: Some(name), summary: summary.with("name", name) }
}

fn describe(key: &'static str, Anomaly { record, .. }: &Anomaly) -> Message {
    Message::new(key).with("key", &record.key).with("offset", record.offset).with("message", &record.message)
}
