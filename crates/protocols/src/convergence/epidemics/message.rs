//! What nodes send each other.

use super::Direction;
use super::item::{Item, Stamp};
use crate::blocks::kv::Key;
use consistory_kernel::Time;
use std::rc::Rc;

/// What nodes send each other. `before` is when the round of the call began: what came later does not count in it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A call that tells rumours.
    Tell {
        /// The rumours.
        rumours: Rc<[Item]>,
        /// When the round began.
        before: Time,
        /// Whether the caller wants to hear what the other one spreads.
        asks: bool,
    },
    /// A call that asks for rumours.
    Ask {
        /// When the round began.
        before: Time,
    },
    /// Rumours for who has asked.
    Answer {
        /// The rumours.
        rumours: Rc<[Item]>,
        /// When the round began.
        before: Time,
    },
    /// To who told rumours: which of them were news.
    Feedback {
        /// Each with whether it was.
        heard: Rc<[(Key, Stamp, bool)]>,
    },
    /// To who called: it has taken as many calls as it can.
    Busy {
        /// What the call told, which was not listened to.
        refused: Rc<[Item]>,
    },
    /// A call that compares: what the caller has, by its time stamps.
    Compare {
        /// The time stamps of all its items.
        stamps: Rc<[(Key, Stamp)]>,
        /// When the round began.
        before: Time,
        /// Which way updates are to go.
        direction: Direction,
    },
    /// To who compared: what is newer there.
    Want {
        /// The items that are wanted.
        keys: Rc<[Key]>,
    },
    /// What the other one lacked.
    Update {
        /// The items.
        items: Rc<[Item]>,
    },
    /// An update, once, to who may not know it.
    Mail(Item),
}

impl Message {
    /// Bytes on the wire: a 20-byte frame, 8 for a key, a time and a value each, 2 for a node, 1 for a choice.
    pub(super) fn size(&self) -> u32 {
        const FRAME: u32 = 20;
        let (each, count) = match self {
            Self::Tell { rumours, .. } | Self::Answer { rumours, .. } => (26, rumours.len()),
            Self::Update { items } => (26, items.len()),
            Self::Mail(_) => (26, 1),
            Self::Feedback { heard } => (19, heard.len()),
            Self::Compare { stamps, .. } => (18, stamps.len()),
            Self::Want { keys } => (8, keys.len()),
            Self::Ask { .. } | Self::Busy { .. } => (0, 0),
        };
        let own = match self {
            Self::Tell { .. } | Self::Compare { .. } => 9,
            Self::Ask { .. } | Self::Answer { .. } => 8,
            Self::Feedback { .. } | Self::Busy { .. } | Self::Want { .. } | Self::Update { .. } | Self::Mail(_) => 0,
        };
        FRAME + own + each * u32::try_from(count).unwrap_or(u32::MAX / 64)
    }

    /// The items that it carries.
    pub fn items(&self) -> &[Item] {
        match self {
            Self::Tell { rumours, .. } | Self::Answer { rumours, .. } => rumours,
            Self::Update { items } => items,
            Self::Mail(item) => core::slice::from_ref(item),
            Self::Ask { .. } | Self::Feedback { .. } | Self::Busy { .. } | Self::Compare { .. } | Self::Want { .. } => {
                &[]
            }
        }
    }
}
