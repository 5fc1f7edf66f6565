//! [`Isolation`]: the isolation models of Elle, Jepsen's checker of transactions. Each is defined by the anomalies that
//! it forbids.
//!
//! A version order is the order in which the writes to a key took effect. A history often allows several such orders.

use crate::dependencies::first_violation;
use crate::{Anomaly, Budget, Case, Model, Phenomenon, Reason, TransactionId};

/// A set of forbidden anomalies, for checking histories in which no value is written twice to the same key.
///
/// Every `Isolation` is also a [`ConsistencyModel`](crate::ConsistencyModel), which gives a verdict on a whole history,
/// even if values repeat. [`Self::check`] instead finds the earliest point at which a history violates the model.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Isolation {
    id: &'static str,
    pub(crate) level: Level,
    pub(crate) order: Order,
}

/// An isolation level. Monotonic atomic view and read atomic come from Bailis et al., and the rest from Adya (1999).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Level {
    ReadUncommitted,
    ReadCommitted,
    MonotonicAtomicView,
    ReadAtomic,
    CursorStability,
    ConsistentView,
    Snapshot,
    /// Differs from serializability only for predicate reads, which histories do not have.
    RepeatableRead,
    Serializable,
}

/// If transaction A ended before transaction B began, when must A be ordered before B?
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Order {
    /// Never.
    None,
    /// If both belong to the same process.
    Session,
    /// Always.
    RealTime,
}

/// Elle's other names for the models, as pairs of alias and id.
const ALIASES: [(&str, &str); 14] = [
    ("strong-serializable", "strict-serializable"),
    ("conflict-serializable", "serializable"),
    ("PL-1", "read-uncommitted"),
    ("PL-2", "read-committed"),
    ("PL-CS", "cursor-stability"),
    ("PL-2+", "consistent-view"),
    ("PL-SI", "snapshot-isolation"),
    ("PL-2.99", "repeatable-read"),
    ("PL-3", "serializable"),
    ("PL-SS", "strict-serializable"),
    ("strong-session-PL-1", "strong-session-read-uncommitted"),
    ("strong-session-PL-2", "strong-session-read-committed"),
    ("strong-PL-1", "strong-read-uncommitted"),
    ("strong-PL-2", "strong-read-committed"),
];

/// A forbidden anomaly, and when it became certain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// Elle's name for the anomaly. It ends in `-process` if the anomaly depends on the order of a session.
    pub name: &'static str,
    /// The anomaly.
    pub anomaly: Anomaly,
    /// The transactions that prove the violation. They include the transactions of the anomaly. If several version
    /// orders are possible, they also include the transactions that show an anomaly in each of the other orders.
    pub transactions: Vec<TransactionId>,
    /// The transaction whose end made the anomaly certain.
    pub last: TransactionId,
    /// The check that found the anomaly, if Elle does not have that check.
    pub extra_check: Option<ExtraCheck>,
}

/// A check that this crate makes and Elle does not.
///
/// Here, Elle is taken to run with its option `wfr-keys`. With that option, Elle's only assumption about the order of
/// versions is that a transaction's writes follow its reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExtraCheck {
    /// The reads leave the order of some writes open, but every possible order has a cycle.
    VersionOrders,
    /// A transaction saw only some writes of another.
    FracturedReads,
    /// A read of a register returned a value that had not been written.
    UnwrittenValues,
    /// A cycle on registers involves something that Elle ignores: a transaction with an unknown outcome, or a read that
    /// is not its transaction's first access to the key.
    AllReads,
    /// A transaction's appends were reordered, or (under repeatable read) its reads contradict its own earlier
    /// accesses.
    OwnAccesses,
}

impl Isolation {
    /// The strongest model.
    pub const STRICT_SERIALIZABLE: Self = Self::new("strict-serializable", Level::Serializable, Order::RealTime);

    /// Every model.
    pub const ALL: &[Self] = &[
        Self::new("read-uncommitted", Level::ReadUncommitted, Order::None),
        Self::new("read-committed", Level::ReadCommitted, Order::None),
        Self::new("monotonic-atomic-view", Level::MonotonicAtomicView, Order::None),
        Self::new("read-atomic", Level::ReadAtomic, Order::None),
        Self::new("cursor-stability", Level::CursorStability, Order::None),
        Self::new("consistent-view", Level::ConsistentView, Order::None),
        Self::new("snapshot-isolation", Level::Snapshot, Order::None),
        Self::new("repeatable-read", Level::RepeatableRead, Order::None),
        Self::new("serializable", Level::Serializable, Order::None),
        Self::new("strong-session-read-uncommitted", Level::ReadUncommitted, Order::Session),
        Self::new("strong-session-read-committed", Level::ReadCommitted, Order::Session),
        Self::new("strong-session-snapshot-isolation", Level::Snapshot, Order::Session),
        Self::new("strong-session-serializable", Level::Serializable, Order::Session),
        Self::new("strong-read-uncommitted", Level::ReadUncommitted, Order::RealTime),
        Self::new("strong-read-committed", Level::ReadCommitted, Order::RealTime),
        Self::new("strong-snapshot-isolation", Level::Snapshot, Order::RealTime),
        Self::STRICT_SERIALIZABLE,
    ];

    const fn new(id: &'static str, level: Level, order: Order) -> Self {
        Self { id, level, order }
    }

    /// Returns the model with this id, or with another of its names in Elle.
    pub fn from_name(name: &str) -> Option<Self> {
        let id = ALIASES.iter().find(|(alias, _)| *alias == name).map_or(name, |(_, id)| id);
        Self::ALL.iter().copied().find(|model| model.id == id)
    }

    /// Returns the model's usual name.
    pub fn id(self) -> &'static str {
        self.id
    }

    /// Returns the violation in the shortest prefix of a history that has one.
    ///
    /// The check first looks for an anomaly among the dependencies that are certain. If the whole history has no such
    /// anomaly, the check searches through the possible version orders. `budget` limits each search.
    ///
    /// # Errors
    ///
    /// Fails if no violation was found but one cannot be ruled out: no transaction has ended, the budget ran out, the
    /// values of a key repeat, or `consistent-view` depends on an unknown order of writes.
    pub fn check(self, case: Case<'_>, budget: &Budget<'_>) -> Result<Option<Violation>, Reason> {
        first_violation(case, self, budget)
    }

    /// Returns the model with the same level, but without session order or real-time order. Returns `None` if `self`
    /// already has neither order.
    pub fn unordered(self) -> Option<Self> {
        let is_base = |other: &Self| other.level == self.level && other.order == Order::None;
        Self::ALL.iter().copied().find(is_base).filter(|base| *base != self)
    }

    /// Returns whether the model orders the transactions within each process, but not across processes.
    pub fn is_session(self) -> bool {
        self.order == Order::Session
    }

    /// Returns Elle's name for an anomaly that was found under this model.
    pub(crate) fn name_of(self, anomaly: &Anomaly) -> &'static str {
        // Session order is represented by real-time edges within a process, so `in_real_time` is set for it too.
        match (self.order, anomaly.in_real_time, anomaly.phenomenon) {
            (Order::Session, true, Phenomenon::WriteCycle) => "G0-process",
            (Order::Session, true, Phenomenon::CircularInformationFlow) => "G1c-process",
            (Order::Session, true, Phenomenon::ReadSkew) => "G-single-process",
            (Order::Session, true, Phenomenon::LongFork) => "G-nonadjacent-process",
            (Order::Session, true, Phenomenon::WriteSkew) => "G2-item-process",
            _ => anomaly.name(),
        }
    }
}

impl Level {
    /// Returns the strongest [`Model`] that this level implies. The enum `Model` has only some of the levels.
    pub(crate) fn implied_model(self) -> Model {
        match self {
            Self::ReadUncommitted => Model::ReadUncommitted,
            Self::ReadCommitted
            | Self::MonotonicAtomicView
            | Self::ReadAtomic
            | Self::CursorStability
            | Self::ConsistentView => Model::ReadCommitted,
            Self::Snapshot => Model::SnapshotIsolation,
            Self::RepeatableRead | Self::Serializable => Model::Serializable,
        }
    }

    /// Returns whether this level forbids every occurrence of a phenomenon.
    pub(crate) fn forbids(self, phenomenon: Phenomenon) -> bool {
        self.implied_model().is_at_least(phenomenon.forbidden_by())
            || matches!(
                (self, phenomenon),
                (Self::ReadAtomic, Phenomenon::Internal)
                    | (Self::CursorStability | Self::ConsistentView, Phenomenon::LostUpdate)
                    | (Self::ConsistentView, Phenomenon::ReadSkew)
            )
    }
}
