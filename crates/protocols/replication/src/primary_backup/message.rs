//! The messages: log shipping and fencing, each with its response.

use super::attempts::Attempt;
use super::log::{Epoch, LogEntry, Position};
use consistory_kernel::{Fingerprint, Time};
use consistory_protocol_api::Message;
use consistory_protocol_api::message_style::MessageStyle;
use consistory_scene::Shape;

/// A message between nodes.
///
/// Sizes on the wire, in bytes: 20 for the frame, 4 per number, 8 per time or epoch, and 28 per entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message(prefix = "primary-backup", extra_style = HEARTBEAT)]
#[message(fingerprint = Self::fingerprint_attempt)]
pub(crate) enum Message {
    /// Ships part of the primary's log. Without entries it is a heartbeat.
    #[message(filled('R', Circle), bytes = 60 + 28 * _0.entries.len(), periodic = _0.entries.is_empty())]
    Replicate(Replicate),
    /// A backup's response to `Replicate`.
    #[message(hollow('R', Circle), name = "ReplicateAck", alias = "Stored", bytes = 53)]
    #[message(positive = matches!(outcome, ReplicationOutcome::Stored { .. }))]
    Stored {
        /// The epoch of the request or, in a rejection, the sender's higher epoch.
        epoch: Epoch,
        /// The result of appending the entries.
        outcome: ReplicationOutcome,
        /// The expiry of the granted lease on the primary's clock, or 0 if none is granted.
        granted: Time,
        /// The sequence number of the request.
        attempt: Attempt,
    },
    /// A candidate asks the receiver to reject all lower epochs, and to send the entries that the candidate lacks.
    #[message(filled('F', Square), bytes = 44)]
    Fence {
        /// The candidate's epoch.
        epoch: Epoch,
        /// The end of the candidate's log.
        last: Position,
        /// The first index that the candidate requests.
        next: u32,
    },
    /// The response to `Fence`.
    #[message(hollow('F', Square), name = "FenceAck", alias = "Fenced")]
    #[message(bytes = if let FenceAnswer::Promised { entries, .. } = answer { 53 + 28 * entries.len() } else { 29 })]
    #[message(positive = matches!(answer, FenceAnswer::Promised { .. }))]
    Fenced {
        /// The epoch of the request or, in a rejection, the sender's higher epoch.
        epoch: Epoch,
        /// The promise or rejection.
        answer: FenceAnswer,
    },
}

/// The style of a `Replicate` without entries.
pub(super) const HEARTBEAT: MessageStyle =
    MessageStyle::filled("Replicate", 'H', Shape::Circle, "primary-backup.says.heartbeat");

/// A batch of the primary's log entries, and a lease request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Replicate {
    /// The primary's epoch.
    pub epoch: Epoch,
    /// The entry just before the new ones.
    pub previous: Position,
    /// The entries that follow it.
    pub entries: Vec<LogEntry>,
    /// The highest index that the primary knows to be acknowledged.
    pub acknowledged: u32,
    /// The send time on the primary's clock.
    pub stamp: Time,
    /// The requested lease length in microseconds, or 0 for none.
    pub lease: Time,
    /// The sequence number among the primary's messages to this backup.
    pub attempt: Attempt,
}

/// The result of appending shipped entries. It includes their indexes, because later requests may be in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum ReplicationOutcome {
    /// The entries are on disk, and the log matches the primary's up to `last`.
    Stored {
        /// The index of the last shipped entry, or of the preceding entry if there were none.
        last: u32,
    },
    /// The log does not have the entry that precedes them.
    Mismatch {
        /// The index of the preceding entry.
        previous: u32,
        /// The epoch of the conflicting entry at that index, or `None` if the log is too short.
        conflict: Option<Epoch>,
        /// The first index of that epoch, or the first index past the log. The primary may back up to it.
        first: u32,
    },
    /// The primary's epoch is stale.
    Refused,
}

/// A node's response to a fence request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum FenceAnswer {
    /// The node rejects all lower epochs from now on.
    Promised {
        /// The end of the node's log.
        last: Position,
        /// The entry just before `entries`.
        previous: Position,
        /// Part of the node's log, if it is more advanced than the candidate's.
        entries: Vec<LogEntry>,
    },
    /// The node has promised a higher epoch.
    Refused,
}

impl Message {
    /// Adds the message's [`Attempt`], which `Hash` skips.
    fn fingerprint_attempt(&self, fingerprint: &mut Fingerprint) {
        match self {
            Self::Replicate(Replicate { attempt, .. }) | Self::Stored { attempt, .. } => {
                attempt.fingerprint(fingerprint);
            }
            Self::Fence { .. } | Self::Fenced { .. } => {}
        }
    }

    pub(crate) fn epoch(&self) -> Epoch {
        match self {
            Self::Replicate(shipped) => shipped.epoch,
            Self::Stored { epoch, .. } | Self::Fence { epoch, .. } | Self::Fenced { epoch, .. } => *epoch,
        }
    }
}
