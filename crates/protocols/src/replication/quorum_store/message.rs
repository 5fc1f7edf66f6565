//! What nodes send each other.

use super::trees::Entry;
use super::version::Kept;
use crate::blocks::kv::Key;
use consistory_kernel::ProcessId;
use std::rc::Rc;

/// One operation of one coordinator, so that an answer to an earlier one, or to a life that a crash ended, is told apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Round {
    /// How often the coordinator has booted.
    pub life: u32,
    /// Which of the operations in that life, from 1.
    pub number: u32,
}

/// What nodes send each other. Each copy of a key has an owner; who is asked for it may be another node that stands in.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// The coordinator asks to keep a version.
    Write {
        /// The operation.
        round: Round,
        /// Which key.
        key: Key,
        /// Whose copy it is for.
        owner: ProcessId,
        /// What to keep.
        kept: Rc<Kept>,
    },
    /// It is on the disk.
    Ack {
        /// The round of the write.
        round: Round,
        /// Whose copy it is for.
        owner: ProcessId,
    },
    /// The coordinator asks for a copy.
    Read {
        /// The operation.
        round: Round,
        /// Which key.
        key: Key,
        /// Whose copy is wanted.
        owner: ProcessId,
    },
    /// What there is.
    Response {
        /// The round of the read.
        round: Round,
        /// Which key.
        key: Key,
        /// Whose copy was wanted.
        owner: ProcessId,
        /// The copy.
        kept: Rc<Kept>,
    },
    /// A read has found something newer elsewhere.
    Repair {
        /// Which key.
        key: Key,
        /// What to keep.
        kept: Rc<Kept>,
    },
    /// A node that stood in brings an owner what it missed.
    Handoff {
        /// Which key.
        key: Key,
        /// What to keep.
        kept: Rc<Kept>,
    },
    /// The owner has it on its disk.
    Taken {
        /// Which key.
        key: Key,
        /// What was brought.
        kept: Rc<Kept>,
    },
    /// Hashes of what both own.
    Compare {
        /// Branches of the tree, each with its hash.
        hashes: Vec<(u32, u64)>,
    },
    /// Copies in parts of the ring where hashes differ.
    Exchange {
        /// The parts.
        leaves: Vec<u32>,
        /// All copies there.
        entries: Vec<Entry>,
        /// Whether the other one has sent its copies already.
        is_answer: bool,
    },
}

impl Message {
    /// The copy that it carries, with its key; of several the first.
    pub fn kept(&self) -> Option<(Key, &Kept)> {
        match self {
            Self::Write { key, kept, .. }
            | Self::Response { key, kept, .. }
            | Self::Repair { key, kept }
            | Self::Handoff { key, kept }
            | Self::Taken { key, kept } => Some((*key, kept)),
            Self::Exchange { entries, .. } => entries.first().map(|(key, kept)| (*key, &**kept)),
            Self::Ack { .. } | Self::Read { .. } | Self::Compare { .. } => None,
        }
    }

    /// Bytes on the wire: a 20-byte frame, 10 bytes a round with its owner, 12 a hash with its place, 4 a part of the ring; of
    /// a copy 8 bytes for its key, 10 for each entry of its vector, and 26 for a value with its dot and its time.
    pub fn size(&self) -> u32 {
        let copy = |kept: &Kept| 8 + 10 * kept.seen.iter().count() + 26 * kept.versions.len();
        let bytes = match self {
            Self::Write { kept, .. } | Self::Response { kept, .. } => 10 + copy(kept),
            Self::Ack { .. } => 10,
            Self::Read { .. } => 18,
            Self::Repair { kept, .. } | Self::Handoff { kept, .. } | Self::Taken { kept, .. } => copy(kept),
            Self::Compare { hashes } => 12 * hashes.len(),
            Self::Exchange { leaves, entries, .. } => {
                4 * leaves.len() + entries.iter().map(|(_, kept)| copy(kept)).sum::<usize>()
            }
        };
        20 + u32::try_from(bytes).unwrap_or(u32::MAX - 20)
    }
}
