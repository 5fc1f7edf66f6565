//! Transaction anomalies, named as in Adya (1999) and Elle (Kingsbury and Alvaro, VLDB 2020).

use crate::{Model, Value};

/// A kind of anomaly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phenomenon {
    /// A cycle of write–write dependencies: the transactions' writes are interleaved (Adya's G0).
    WriteCycle,
    /// A transaction read a value written by an aborted transaction (G1a).
    AbortedRead,
    /// A transaction read a value that its writer later overwrote in the same transaction (G1b).
    IntermediateRead,
    /// A cycle of write–write and write–read dependencies (G1c).
    CircularInformationFlow,
    /// A transaction read a value that it only wrote afterwards (Elle's future read).
    FutureRead,
    /// A transaction read a value that was never written (Elle's garbage read).
    GarbageRead,
    /// A list contains an element twice that was appended once (Elle's duplicate elements).
    DuplicateElements,
    /// Two reads returned lists of which neither is a prefix of the other, so no order of the appends explains both.
    IncompatibleOrder,
    /// A read is inconsistent with the transaction's own earlier reads and writes (Cerone, Bernardi and Gotsman's INT).
    Internal,
    /// Two transactions read the same version of a key and both overwrote it.
    LostUpdate,
    /// A cycle with exactly one anti-dependency (G-single, read skew).
    ReadSkew,
    /// A cycle with several anti-dependencies, no two of them adjacent, as in a long fork (G-nonadjacent).
    LongFork,
    /// A cycle with two adjacent anti-dependencies (G2-item, write skew).
    WriteSkew,
}

/// An anomaly found in a history of transactions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anomaly {
    /// The kind of anomaly.
    pub phenomenon: Phenomenon,
    /// Whether the anomaly depends on real-time order.
    pub in_real_time: bool,
    /// The explanation. For a cycle, one step per edge, the last leading back to the first. Otherwise, what was read
    /// and which transaction wrote it.
    pub steps: Vec<Step>,
}

/// One step in the explanation of an anomaly: a dependency between two transactions, or an invalid read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The first transaction.
    pub from: TransactionId,
    /// The second transaction. Equals `from` if a transaction contradicts itself.
    pub to: TransactionId,
    /// The evidence that relates the two.
    pub tie: Evidence,
}

/// Identifies a transaction in a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TransactionId {
    /// An index into [`History::operations`](crate::History::operations).
    Committed(usize),
    /// An index into [`History::aborted`](crate::History::aborted).
    Aborted(usize),
}

impl TransactionId {
    /// Returns the index of a committed transaction.
    pub(crate) fn committed(self) -> Option<usize> {
        if let Self::Committed(index) = self { Some(index) } else { None }
    }
}

/// The evidence for a [`Step`] from a first to a second transaction. Nil stands for a key that was never written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// The second wrote a later version of a key: write–write dependency.
    Overwrote {
        /// The key.
        key: Value,
        /// The value that the first transaction wrote or appended.
        first: Value,
        /// The value that the second transaction wrote or appended.
        second: Value,
        /// The transaction whose read reveals the order: its list has both values, or only the first.
        told_by: Option<TransactionId>,
    },
    /// An assumed dependency: the first wrote or read an earlier version of a key than the second wrote. The history
    /// does not reveal the order, but the opposite order gives an anomaly that is at least as severe.
    Supposed {
        /// The key.
        key: Value,
        /// Whether the first transaction read the version rather than writing it.
        is_read: bool,
        /// The value that the first transaction wrote or read.
        first: Value,
        /// The value that the second transaction wrote or appended.
        second: Value,
    },
    /// The second read what the first wrote or appended: write–read dependency.
    Read {
        /// The key.
        key: Value,
        /// The value written.
        value: Value,
    },
    /// The first did not see what the second wrote or appended: read–write anti-dependency.
    Missed {
        /// The key.
        key: Value,
        /// The value that the first transaction read; for a list, its last element.
        seen: Value,
        /// The value that the second transaction wrote.
        written: Value,
    },
    /// The first completed before the second was invoked: real-time dependency.
    HadEnded,
    /// Both read the same version of a key and overwrote it.
    BothReplaced {
        /// The key.
        key: Value,
        /// The value that both read; for a list, its last element.
        seen: Value,
    },
    /// The two read lists that differ at some position.
    Diverged {
        /// The key.
        key: Value,
        /// The element that the first transaction read at that position.
        first: Value,
        /// The element that the second transaction read at that position.
        second: Value,
    },
    /// The first appended two elements in an order that the second's read contradicts.
    Reordered {
        /// The key.
        key: Value,
        /// The element appended first.
        first: Value,
        /// The element appended second.
        second: Value,
    },
    /// A read contradicts the transaction's own earlier reads and writes.
    Expected {
        /// The key.
        key: Value,
        /// The value read.
        seen: Value,
        /// The expected value; for a list, it may be only the expected suffix.
        expected: Value,
    },
    /// The transaction read a value that was never written.
    Unexplained {
        /// The key.
        key: Value,
        /// The value read.
        seen: Value,
    },
    /// The transaction read a list with a duplicate of an element that was appended once.
    Repeated {
        /// The key.
        key: Value,
        /// The duplicated element.
        seen: Value,
    },
}

impl Phenomenon {
    /// Every kind, most severe first.
    pub const ALL: [Self; 13] = [
        Self::WriteCycle,
        Self::AbortedRead,
        Self::IntermediateRead,
        Self::CircularInformationFlow,
        Self::FutureRead,
        Self::GarbageRead,
        Self::DuplicateElements,
        Self::IncompatibleOrder,
        Self::Internal,
        Self::LostUpdate,
        Self::ReadSkew,
        Self::LongFork,
        Self::WriteSkew,
    ];

    /// Returns the weakest model that forbids this phenomenon.
    pub fn forbidden_by(self) -> Model {
        match self {
            Self::WriteCycle | Self::GarbageRead | Self::DuplicateElements => Model::ReadUncommitted,
            Self::AbortedRead
            | Self::IntermediateRead
            | Self::CircularInformationFlow
            | Self::FutureRead
            | Self::IncompatibleOrder => Model::ReadCommitted,
            Self::Internal | Self::LostUpdate | Self::ReadSkew | Self::LongFork => Model::SnapshotIsolation,
            Self::WriteSkew => Model::Serializable,
        }
    }
}

impl Anomaly {
    /// Returns the weakest model that forbids this anomaly.
    pub fn forbidden_by(&self) -> Model {
        if self.in_real_time { Model::StrictSerializable } else { self.phenomenon.forbidden_by() }
    }

    /// Returns the transactions involved, without duplicates: those of the steps in order, then those whose reads
    /// reveal the order of their writes.
    pub fn transactions(&self) -> Vec<TransactionId> {
        let order_reader =
            |step: &Step| if let Evidence::Overwrote { told_by, .. } = step.tie { told_by } else { None };
        let order_readers = self.steps.iter().filter_map(order_reader);
        let mut transactions: Vec<TransactionId> = Vec::new();
        for txn_id in self.steps.iter().flat_map(|step| [step.from, step.to]).chain(order_readers) {
            if !transactions.contains(&txn_id) {
                transactions.push(txn_id);
            }
        }
        transactions
    }

    /// Returns the name that Adya and Elle use: `G0`, `G-single`, `G2-item-realtime`, `lost-update`, …
    pub fn name(&self) -> &'static str {
        match (self.phenomenon, self.in_real_time) {
            (Phenomenon::WriteCycle, false) => "G0",
            (Phenomenon::WriteCycle, true) => "G0-realtime",
            (Phenomenon::AbortedRead, _) => "G1a",
            (Phenomenon::IntermediateRead, _) => "G1b",
            (Phenomenon::CircularInformationFlow, false) => "G1c",
            (Phenomenon::CircularInformationFlow, true) => "G1c-realtime",
            (Phenomenon::FutureRead, _) => "future-read",
            (Phenomenon::GarbageRead, _) => "garbage-read",
            (Phenomenon::DuplicateElements, _) => "duplicate-elements",
            (Phenomenon::IncompatibleOrder, _) => "incompatible-order",
            (Phenomenon::Internal, _) => "internal",
            (Phenomenon::LostUpdate, _) => "lost-update",
            (Phenomenon::ReadSkew, false) => "G-single",
            (Phenomenon::ReadSkew, true) => "G-single-realtime",
            (Phenomenon::LongFork, false) => "G-nonadjacent",
            (Phenomenon::LongFork, true) => "G-nonadjacent-realtime",
            (Phenomenon::WriteSkew, false) => "G2-item",
            (Phenomenon::WriteSkew, true) => "G2-item-realtime",
        }
    }
}

impl Evidence {
    /// Returns the key involved, or `None` for a real-time dependency.
    pub fn key(&self) -> Option<&Value> {
        match self {
            Self::Overwrote { key, .. }
            | Self::Supposed { key, .. }
            | Self::Read { key, .. }
            | Self::Missed { key, .. }
            | Self::BothReplaced { key, .. }
            | Self::Diverged { key, .. }
            | Self::Reordered { key, .. }
            | Self::Expected { key, .. }
            | Self::Unexplained { key, .. }
            | Self::Repeated { key, .. } => Some(key),
            Self::HadEnded => None,
        }
    }
}
