//! The gossip messages.

use super::Direction;
use super::item::{Item, Timestamp};
use consistory_kernel::Time;
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::kv::Key;
use std::rc::Rc;

/// Messages between nodes. `before` is the start of the exchange's round: updates received later do not take part in
/// it.
///
/// Sizes on the wire, in bytes: a 20-byte header, 8 per key, time or value, 2 per node id, and 1 per flag.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message(prefix = "epidemics")]
pub(crate) enum Message {
    /// Pushes rumours.
    #[message(filled('P', Circle), name = "Push", alias = "Rumours")]
    #[message(bytes = 29 + 26 * rumours.len(), periodic = rumours.is_empty())]
    Tell {
        rumours: Rc<[Item]>,
        /// The start of the round.
        before: Time,
        /// Whether the initiator also pulls the peer's rumours.
        asks: bool,
    },
    /// Pulls rumours.
    #[message(filled('A', Square), name = "Pull", alias = "Ask", bytes = 28, periodic)]
    Ask {
        /// The start of the round.
        before: Time,
    },
    /// The response to a pull.
    #[message(hollow('P', Circle), name = "PullResponse", alias = "Answer", bytes = 28 + 26 * rumours.len())]
    Answer {
        rumours: Rc<[Item]>,
        /// The start of the round.
        before: Time,
    },
    /// Tells the sender of rumours which of them were new.
    #[message(hollow('F', Circle), bytes = 20 + 19 * heard.len())]
    #[message(positive = heard.iter().any(|(.., was_new)| *was_new))]
    Feedback {
        /// Each rumour's key and timestamp, and whether it was new.
        heard: Rc<[(Key, Timestamp, bool)]>,
    },
    /// Rejects a contact because the connection limit is reached.
    #[message(hollow('B', Triangle), bytes = 20, negative)]
    Busy {
        /// The pushed rumours, which were ignored.
        refused: Rc<[Item]>,
    },
    /// Starts anti-entropy by sending the initiator's timestamps.
    #[message(filled('S', Diamond), name = "Digest", alias = "Compare", bytes = 29 + 18 * stamps.len())]
    Compare {
        /// The timestamps of all the initiator's items.
        stamps: Rc<[(Key, Timestamp)]>,
        /// The start of the round.
        before: Time,
        /// The direction in which updates flow.
        direction: Direction,
    },
    /// Requests the items that are newer at the initiator of anti-entropy.
    #[message(hollow('W', Diamond), name = "UpdateRequest", alias = "Want", bytes = 20 + 8 * keys.len())]
    Want { keys: Rc<[Key]> },
    /// Items that the receiver is missing.
    #[message(hollow('U', Square), bytes = 20 + 26 * items.len())]
    Update { items: Rc<[Item]> },
    /// An update sent once, by direct mail or flooding.
    #[message(filled('M', Circle), bytes = 20 + 26)]
    Mail(Item),
}

impl Message {
    /// Returns the items that the message carries.
    pub(crate) fn items(&self) -> &[Item] {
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
