//! The messages, and the records of the replicated logs.

use super::layout::Shard;
use crate::atomic_commit::op::Transaction;
use consistory_kernel::{ProcessId, Time};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::blocks::raft::log::{Position, RaftEntry};
use consistory_protocol_api::blocks::raft::rules::AppendResult;
use std::rc::Rc;

/// A list with at most one item for each action of a transaction. It is `Copy`, as a log entry must be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct List<T>([Option<T>; Transaction::ACTIONS_MAX]);

impl<T: Copy> List<T> {
    pub(super) fn iter(&self) -> impl Iterator<Item = T> {
        self.0.iter().map_while(|item| *item)
    }
}

impl<T> FromIterator<T> for List<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut items = items.into_iter().fuse();
        Self(core::array::from_fn(|_| items.next()))
    }
}

/// One attempt of a read-write transaction. An older transaction has a smaller id, even after it is retried.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct TxnId {
    pub(super) started: Time,
    pub(super) client: ProcessId,
    pub(super) serial: u32,
    /// The coordinator's shard and term, and the number of attempts that it had made in that term.
    pub(super) shard: Shard,
    pub(super) term: u32,
    pub(super) attempt: u32,
    /// The length of the coordinator's log at the start. Its commit record comes later.
    pub(super) index: u32,
}

/// A read-only transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct ReadId {
    pub(super) client: ProcessId,
    pub(super) serial: u32,
    pub(super) timestamp: Time,
}

/// A value with its commit timestamp. The default is a key that was never written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Version {
    pub(super) timestamp: Time,
    pub(super) value: Option<i64>,
}

/// What a transaction does with one key. It needs an exclusive lock if it writes, and otherwise a shared one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Access {
    pub(super) key: Key,
    /// The timestamp of the version that it has read.
    pub(super) read: Option<Time>,
    pub(super) write: Option<i64>,
}

/// A transaction's accesses to one shard, with its prepare or commit timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Part {
    pub(super) txn: TxnId,
    pub(super) timestamp: Time,
    pub(super) accesses: List<Access>,
}

/// A record of a shard's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Command {
    NoOp,
    Prepare(Part),
    /// The coordinator's decision, with the results of the transaction's reads.
    Commit(Part, List<Option<i64>>),
    /// The outcome at a participant: the commit timestamp, or `None` for an abort.
    Finish(TxnId, Option<Time>),
}

/// A leader's entries and its request for a lease vote.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Append {
    pub(super) term: u32,
    pub(super) previous: Position,
    pub(super) entries: Vec<Rc<RaftEntry<Command>>>,
    pub(super) commit: u32,
    /// The leader's `TT.now().earliest`, and the duration of the vote.
    pub(super) sent: Time,
    pub(super) lease: Time,
    /// The paper's `MinNextTS`, as an index and a time: every record after that index will have a timestamp greater
    /// than that time.
    pub(super) promise: Option<(u32, Time)>,
}

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message(prefix = "spanner", kinds = MessageKind, bytes = size(self))]
pub(crate) enum Message {
    #[message(filled('T', Circle), periodic)]
    GetTime(Time),
    #[message(hollow('T', Circle), periodic)]
    Time([Time; 3]),
    #[message(filled('V', Diamond))]
    RequestVote(u32, Position),
    #[message(hollow('V', Diamond), positive)]
    Vote(u32),
    #[message(filled('A', Circle), periodic = _0.entries.is_empty())]
    Append(Append),
    /// The response to `Append`: the term, the outcome, and a time until which the lease vote certainly lasts.
    #[message(hollow('A', Circle), positive = matches!(_1, AppendResult::Accepted { .. }))]
    Appended(u32, AppendResult, Time),
    #[message(filled('R', Square))]
    Read(TxnId, Vec<Access>),
    #[message(hollow('R', Square))]
    Values(TxnId, Vec<(Key, Version)>),
    #[message(filled('P', Square))]
    Prepare(TxnId, Vec<Access>),
    #[message(hollow('P', Square), positive)]
    Prepared(TxnId, Time),
    #[message(filled('W', Triangle))]
    Wound(TxnId),
    #[message(filled('I', Triangle))]
    Inquire(TxnId),
    #[message(filled('D', Square), positive = _1.is_some())]
    Decision(TxnId, Option<Time>),
    #[message(filled('S', Diamond))]
    ReadAt(ReadId, Vec<Key>),
    #[message(hollow('S', Diamond))]
    Snapshot(ReadId, Vec<(Key, Version)>),
}

/// Returns the size on the wire, in bytes.
fn size(message: &Message) -> u32 {
    const HEADER_BYTES: usize = 48;
    const ITEM_BYTES: usize = 24;
    // A log entry is as large as three items.
    let items = match message {
        Message::Append(append) => 3 * append.entries.len(),
        Message::Read(_, accesses) | Message::Prepare(_, accesses) => accesses.len(),
        Message::Values(_, versions) | Message::Snapshot(_, versions) => versions.len(),
        Message::ReadAt(_, keys) => keys.len(),
        _ => 0,
    };
    saturating_u32(HEADER_BYTES + ITEM_BYTES * items)
}
