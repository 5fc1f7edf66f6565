//! Consistency models, the implications between them, and verdicts.

use crate::Object;

/// A consistency model.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Model {
    /// Each operation takes effect at one instant between its invocation and completion (Herlihy and Wing 1990).
    Linearizable,
    /// One total order of all operations explains their results and preserves program order (Lamport 1979).
    Sequential,
    /// Each process sees all writes and its own operations in an order consistent with causality (Ahamad et al. 1995,
    /// causal memory).
    Causal,
    /// Each process sees the writes of every process in program order (Lipton and Sandberg 1988, pipelined RAM).
    Pram,
    /// A read reflects the earlier writes of its process (Terry et al. 1994).
    ReadYourWrites,
    /// A process's reads of an object never go back to an earlier state (Terry et al. 1994).
    MonotonicReads,
    /// A process that has seen a write also sees the earlier writes of the same writer (Terry et al. 1994).
    MonotonicWrites,
    /// A process that has seen a write also sees the writes that its writer had read before (Terry et al. 1994).
    WritesFollowReads,
    /// After all writes have completed, the last reads agree on a state that some order of the writes produces. Only
    /// final reads and values that were never written can refute it.
    Eventual,
    /// One total order of all committed transactions explains their results and respects real time (Papadimitriou 1979;
    /// Herlihy and Wing 1990).
    StrictSerializable,
    /// Some total order of all committed transactions explains their results. It need not respect real time or program
    /// order (Papadimitriou 1979; Bernstein, Hadzilacos and Goodman 1987).
    Serializable,
    /// Each transaction reads from a committed snapshot, and no two concurrent transactions write the same key
    /// (Berenson et al. 1995; Adya's PL-SI 1999, with snapshots of any age; Cerone and Gotsman 2016).
    SnapshotIsolation,
    /// There are no aborted reads, intermediate reads or circular information flow (Adya's PL-2, 1999).
    ReadCommitted,
    /// The writes of transactions are not interleaved (Adya's PL-1, 1999).
    ReadUncommitted,
}

impl Model {
    /// The single-operation models. Each comes before the models that it implies.
    pub const ALL: [Self; 9] = [
        Self::Linearizable,
        Self::Sequential,
        Self::Causal,
        Self::Pram,
        Self::ReadYourWrites,
        Self::MonotonicReads,
        Self::MonotonicWrites,
        Self::WritesFollowReads,
        Self::Eventual,
    ];

    /// The transactional models. Each implies the next.
    pub const TRANSACTIONAL: [Self; 5] = [
        Self::StrictSerializable,
        Self::Serializable,
        Self::SnapshotIsolation,
        Self::ReadCommitted,
        Self::ReadUncommitted,
    ];

    /// Returns the models that apply to an object type. Each comes before the models that it implies.
    pub fn for_object(object: Object) -> &'static [Self] {
        if object == Object::Transactions { &Self::TRANSACTIONAL } else { &Self::ALL }
    }

    /// Returns the id used on the command line.
    pub fn id(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::Sequential => "sequential",
            Self::Causal => "causal",
            Self::Pram => "pram",
            Self::ReadYourWrites => "read-your-writes",
            Self::MonotonicReads => "monotonic-reads",
            Self::MonotonicWrites => "monotonic-writes",
            Self::WritesFollowReads => "writes-follow-reads",
            Self::Eventual => "eventual",
            Self::StrictSerializable => "strict-serializable",
            Self::Serializable => "serializable",
            Self::SnapshotIsolation => "snapshot-isolation",
            Self::ReadCommitted => "read-committed",
            Self::ReadUncommitted => "read-uncommitted",
        }
    }

    /// Returns the model with this id.
    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.into_iter().chain(Self::TRANSACTIONAL).find(|model| model.id() == id)
    }

    /// Returns the next weaker models, which this one directly implies.
    pub fn implies(self) -> &'static [Self] {
        match self {
            Self::Linearizable => &[Self::Sequential, Self::Eventual],
            Self::Sequential => &[Self::Causal],
            Self::Causal => &[Self::Pram, Self::WritesFollowReads],
            Self::Pram => &[Self::ReadYourWrites, Self::MonotonicReads, Self::MonotonicWrites],
            Self::ReadYourWrites
            | Self::MonotonicReads
            | Self::MonotonicWrites
            | Self::WritesFollowReads
            | Self::Eventual
            | Self::ReadUncommitted => &[],
            Self::StrictSerializable => &[Self::Serializable],
            Self::Serializable => &[Self::SnapshotIsolation],
            Self::SnapshotIsolation => &[Self::ReadCommitted],
            Self::ReadCommitted => &[Self::ReadUncommitted],
        }
    }

    /// Returns whether no history that satisfies this model violates `other`. It then satisfies `other` too, except
    /// that [`Self::Eventual`] stays undecided until reads show convergence.
    pub fn is_at_least(self, other: Self) -> bool {
        self == other || self.implies().iter().any(|model| model.is_at_least(other))
    }
}

/// The result of checking a history against a model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The history satisfies the model.
    Valid {
        /// Orders that explain the history: one total order, or one per process that read something. Empty if none was
        /// computed.
        witness: Vec<Witness>,
    },
    /// The history violates the model.
    Invalid {
        /// A minimal set of conflicting operations, as indices into the history.
        conflict: Vec<usize>,
    },
    /// The checker could not decide.
    Undecided {
        /// Why it could not.
        reason: Reason,
    },
}

/// Why a checker could not decide whether a history satisfies a model.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reason {
    /// The history has no operations.
    Empty,
    /// The model does not apply to this object type; see [`Model::for_object`]. Nor can a lock, which has no reads,
    /// show eventual consistency.
    OtherObject,
    /// The budget ran out.
    Budget,
    /// A read could have been caused by several operations, and there are too many combinations to try.
    Ambiguous,
    /// The last reads have not converged, but later ones might: they are not marked as final, a write may be in
    /// flight, or no read follows the last write. [`find_divergence`](crate::find_divergence) tells which.
    NotYet,
}

impl Reason {
    /// Returns the id used on the command line.
    pub fn id(self) -> &'static str {
        match self {
            Self::Empty => "empty",
            Self::OtherObject => "other-object",
            Self::Budget => "budget",
            Self::Ambiguous => "ambiguous",
            Self::NotYet => "not-yet",
        }
    }
}

/// An order of operations that explains the observed results.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// The process whose view this is, or `None` if all processes share the order.
    pub process: Option<u64>,
    /// The operations, as indices into the history.
    pub order: Vec<usize>,
}

impl Verdict {
    /// Returns whether the history satisfies the model, or `None` if that is undecided.
    pub fn is_valid(&self) -> Option<bool> {
        match self {
            Self::Valid { .. } => Some(true),
            Self::Invalid { .. } => Some(false),
            Self::Undecided { .. } => None,
        }
    }
}
