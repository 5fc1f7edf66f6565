//! The messages, and the values in them.

use consistory_kernel::{Fact, ProcessId};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::kv::Key;

/// The value of a key. `None` means that the database has no such row, which is cached like any value.
pub(super) type Value = Option<i64>;

/// Returns a value for a note or a text.
pub(super) fn value_fact(value: Value) -> Fact {
    value.map_or(Fact::Word("cache.no_row"), Fact::Number)
}

/// A request id or a lease token. A node never issues one twice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Id {
    /// The number of times that the node has started.
    pub(super) incarnation: u32,
    pub(super) number: u32,
}

impl Id {
    /// Advances this counter, and returns the new id.
    pub(super) fn issue(&mut self) -> Self {
        self.number += 1;
        *self
    }
}

/// A client's write. Its client and serial number identify a duplicate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Write {
    pub(super) client: ProcessId,
    pub(super) serial: u32,
    pub(super) key: Key,
    pub(super) value: i64,
}

/// A stored value, with the position of its write in the change log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Row {
    pub(super) value: i64,
    pub(super) position: u32,
}

/// A message between nodes. A response repeats the id of its request.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message(prefix = "cache", kinds = MessageKind, bytes = 32)]
pub(crate) enum Message {
    #[message(filled('G', Circle))]
    Get(Id, Key),
    #[message(hollow('H', Circle))]
    Hit(Id, Value),
    /// Carries a lease token, if the strategy has leases.
    #[message(hollow('M', Circle))]
    Miss(Id, Option<Id>),
    #[message(hollow('W', Circle), negative)]
    Wait(Id),
    #[message(filled('S', Circle))]
    Set { key: Key, value: Value, token: Option<Id> },
    #[message(filled('P', Circle))]
    Put(Id, Write),
    #[message(filled('D', Triangle))]
    Delete(Id, Key),
    #[message(hollow('A', Circle), positive)]
    Ack(Id),
    #[message(filled('Q', Square))]
    Query(Id, Key),
    #[message(filled('U', Square))]
    Update(Id, Write),
    #[message(hollow('R', Square))]
    Result(Id, Value),
    /// The rows that changed after a position of the change log.
    #[message(filled('L', Diamond), bytes = 8 + 20 * rows.len())]
    Replicate { after: u32, rows: Vec<(Key, Row)> },
    #[message(hollow('L', Diamond), positive)]
    Replicated(u32),
    /// The keys that changed up to a position of the change log.
    #[message(filled('I', Triangle), bytes = 8 + 8 * keys.len())]
    Invalidate { keys: Vec<Key>, position: u32 },
    #[message(hollow('I', Triangle), positive)]
    Invalidated(u32),
    /// The user's command `evict`.
    #[message(filled('E', Triangle))]
    Evict(Key),
}
