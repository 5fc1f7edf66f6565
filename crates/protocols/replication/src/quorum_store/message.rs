//! The messages between nodes.

use super::anti_entropy::KeyVersions;
use super::version::VersionSet;
use consistory_kernel::ProcessId;
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::kv::Key;
use std::rc::Rc;

/// Identifies one operation of a coordinator, so that responses to an earlier operation or incarnation are ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Round {
    /// The coordinator's incarnation: its boot count, offset by its epoch.
    pub life: u32,
    /// The sequence number of the operation within the incarnation, from 1.
    pub number: u32,
}

/// A message between nodes. Each replica of a key has an owner, but a request for it may go to a fallback node.
///
/// Sizes on the wire, in bytes: 20 for the frame, 10 per round with its owner, 12 per hash with its position, and 4 per
/// leaf. For versions, see [`size`].
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message(prefix = "quorum-store", kinds = MessageKind)]
pub(crate) enum Message {
    /// Asks a node to store versions.
    #[message(filled('W', Circle), bytes = 30 + size(kept))]
    Write {
        /// The operation.
        round: Round,
        key: Key,
        owner: ProcessId,
        /// The versions to store.
        kept: Rc<VersionSet>,
    },
    /// Acknowledges that a write is on disk.
    #[message(hollow('W', Circle), bytes = 30, positive)]
    Ack {
        /// The round of the write.
        round: Round,
        owner: ProcessId,
    },
    /// Requests a node's versions of a key.
    #[message(filled('R', Square), bytes = 38)]
    Read {
        /// The operation.
        round: Round,
        key: Key,
        owner: ProcessId,
    },
    /// The response to `Read`.
    #[message(hollow('R', Square), bytes = 30 + size(kept))]
    Response {
        /// The round of the read.
        round: Round,
        key: Key,
        owner: ProcessId,
        /// The stored versions.
        kept: Rc<VersionSet>,
    },
    /// Read repair: a read found newer versions at another replica.
    #[message(filled('P', Diamond), bytes = 20 + size(kept))]
    Repair {
        key: Key,
        /// The versions to store.
        kept: Rc<VersionSet>,
    },
    /// Hinted handoff: a fallback node delivers the writes that an owner missed.
    #[message(filled('H', Triangle), bytes = 20 + size(kept))]
    Handoff {
        key: Key,
        /// The versions to store.
        kept: Rc<VersionSet>,
    },
    /// Acknowledges that a handoff is on the owner's disk.
    #[message(hollow('H', Triangle), name = "HandoffAck", alias = "Taken", bytes = 20 + size(kept), positive)]
    Taken {
        key: Key,
        /// The versions that were delivered.
        kept: Rc<VersionSet>,
    },
    /// Merkle tree hashes over the keys that both nodes own.
    #[message(filled('T', Diamond), bytes = 20 + 12 * hashes.len(), periodic)]
    Compare {
        /// Tree nodes, each with its hash.
        hashes: Vec<(u32, u64)>,
    },
    /// The keys in the ring segments whose hashes differ.
    #[message(filled('E', Diamond), periodic = entries.is_empty())]
    #[message(bytes = 20 + 4 * leaves.len() + entries.iter().map(|(_, kept)| size(kept)).sum::<usize>())]
    Exchange {
        /// The tree leaves of those segments.
        leaves: Vec<u32>,
        /// The sender's versions of all keys in them.
        entries: Vec<KeyVersions>,
        /// Whether this is the response to the receiver's `Exchange`.
        is_answer: bool,
    },
}

impl Message {
    /// Returns the key and versions that the message carries, or the first if there are several.
    pub(crate) fn kept(&self) -> Option<(Key, &VersionSet)> {
        match self {
            Self::Write { key, kept, .. }
            | Self::Response { key, kept, .. }
            | Self::Repair { key, kept }
            | Self::Handoff { key, kept }
            | Self::Taken { key, kept } => Some((*key, kept)),
            Self::Exchange { entries, .. } => entries.first().map(|(key, version_set)| (*key, &**version_set)),
            Self::Ack { .. } | Self::Read { .. } | Self::Compare { .. } => None,
        }
    }
}

/// Returns the size of a key's versions: 8 bytes for the key, 10 per vector entry, and 26 per value with its dot and
/// timestamp.
fn size(version_set: &VersionSet) -> usize {
    8 + 10 * version_set.seen.iter().count() + 26 * version_set.versions.len()
}
