//! [`Anomaly`]: sends and polls that contradict each other.

use super::Record;
use crate::Value;

/// Sends and polls that contradict each other about one record.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Anomaly {
    /// What is wrong with the record.
    pub kind: Kind,
    /// The record.
    pub record: Record,
    /// The indices of the operations that show it.
    pub operations: Vec<usize>,
    /// The index of the last operation that is needed to see it.
    pub last: usize,
}

/// What is wrong with a record.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Kind {
    /// Its offset also has this other message.
    InconsistentOffsets(Value),
    /// Its message is also at this other offset.
    Duplicate(i64),
    /// A consumer has passed over it.
    Skip {
        /// The offset before those that were passed over.
        previous: i64,
        /// The offset that the consumer got next.
        next: i64,
        /// Whether that happened within one poll.
        is_internal: bool,
    },
    /// A consumer has got it after a later record.
    NonmonotonicPoll {
        /// The offset up to which the consumer had read.
        previous: i64,
        /// Whether that happened within one poll.
        is_internal: bool,
    },
    /// An earlier message of its producer has this offset, which is not lower.
    NonmonotonicSend(i64),
    /// Its send has failed.
    AbortedRead,
    /// Its message had not been sent.
    GarbageRead,
    /// It was acknowledged, but polls have returned only other records of its log, including later ones.
    LostWrite,
    /// It was acknowledged, but no poll has reached it. A further poll still could.
    Unseen,
}

impl Kind {
    /// Returns its name in Jepsen.
    pub fn name(&self) -> &'static str {
        match self {
            Self::InconsistentOffsets(_) => "inconsistent-offsets",
            Self::Duplicate(_) => "duplicate",
            Self::Skip { is_internal: true, .. } => "int-poll-skip",
            Self::Skip { is_internal: false, .. } => "poll-skip",
            Self::NonmonotonicPoll { is_internal: true, .. } => "int-nonmonotonic-poll",
            Self::NonmonotonicPoll { is_internal: false, .. } => "nonmonotonic-poll",
            Self::NonmonotonicSend(_) => "nonmonotonic-send",
            Self::AbortedRead => "G1a",
            Self::GarbageRead => "garbage-read",
            Self::LostWrite => "lost-write",
            Self::Unseen => "unseen",
        }
    }
}
