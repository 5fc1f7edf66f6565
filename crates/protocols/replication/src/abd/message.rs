//! Tags, versions and messages.

use consistory_kernel::ProcessId;
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::message_style::MessageStyle;
use consistory_scene::Shape;

/// The logical timestamp of a write, ordered by number and then by writer (Lynch and Shvartsman 1997).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Tag {
    /// The number, from 1; the paper's label.
    pub number: u32,
    /// The replica that coordinated the write. Breaks ties between writers that choose the same number.
    pub writer: ProcessId,
}

impl Tag {
    /// The tag before the first write.
    pub(crate) const INITIAL: Self = Self { number: 0, writer: ProcessId(0) };
}

/// A value and the tag of its write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Version {
    pub tag: Tag,
    /// The value, or `None` before the first write.
    pub value: Option<i64>,
}

impl Version {
    /// The version of a register before the first write.
    pub(crate) const INITIAL: Self = Self { tag: Tag::INITIAL, value: None };
}

/// Identifies one phase of one operation, so that responses to an earlier phase or incarnation are ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Round {
    /// The coordinator's incarnation (boot count).
    pub life: u32,
    /// The sequence number of the phase within the incarnation, from 1.
    pub number: u32,
}

/// The kind of operation that sent an update. Used only for notes and rendering.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Cause {
    /// A client's write.
    Write,
    /// A read's write-back of the version that it is about to return.
    Read,
}

/// A request from a coordinator to a replica, or the replica's response.
///
/// Sizes on the wire, in bytes: 20 for the frame, 8 per round, key or value, 6 per tag and 1 per cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Message)]
#[message(prefix = "abd", kinds = MessageKind, extra_style = WRITE_BACK)]
pub(crate) enum Message {
    /// Requests a replica's tag and value.
    #[message(filled('Q', Square), bytes = 36)]
    Query {
        /// The phase that sent the request.
        round: Round,
        key: Key,
    },
    /// The response to `Query`.
    #[message(hollow('Q', Square), bytes = 50)]
    QueryReply {
        /// The round of the query.
        round: Round,
        key: Key,
        version: Version,
    },
    /// Asks a replica to store a version, unless it has a newer one.
    #[message(filled('U', Circle), bytes = 51)]
    Update {
        /// The phase that sent the request.
        round: Round,
        key: Key,
        version: Version,
        /// Whether this is a write or a write-back.
        cause: Cause,
    },
    /// Acknowledges that the replica has this version or a newer one on disk.
    #[message(hollow('U', Circle), bytes = 28, positive)]
    UpdateReply {
        /// The round of the update.
        round: Round,
    },
}

/// The style of an `Update` that is a read's write-back.
pub(super) const WRITE_BACK: MessageStyle = MessageStyle::filled("Update", 'B', Shape::Circle, "abd.says.write_back");

impl Message {
    /// Returns the coordinator's phase that the message belongs to.
    pub(crate) fn round(&self) -> Round {
        match self {
            Self::Query { round, .. }
            | Self::QueryReply { round, .. }
            | Self::Update { round, .. }
            | Self::UpdateReply { round } => *round,
        }
    }
}
