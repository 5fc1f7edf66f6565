//! What the database holds: items, each with the time stamp of the write that it stems from.

use crate::blocks::deduplication::Served;
use crate::blocks::kv::Key;
use consistory_kernel::{Never, ProcessId, Storage, Time};

/// What orders the writes of an item: the clock of the node that a client asked, then that node (§1.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    /// What that clock showed, or more if the node had a later time of that item, or had given that one away.
    pub time: Time,
    /// The node.
    pub node: ProcessId,
}

/// An item as some write has left it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Item {
    /// Which item.
    pub key: Key,
    /// Which write.
    pub stamp: Stamp,
    /// Its value; none of one that was deleted: a death certificate (§2).
    pub value: Option<i64>,
}

/// An item as a running node has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Known {
    /// The item.
    pub item: Item,
    /// Since when, by the node's clock; 0 for what it found on its disk.
    pub since: Time,
    /// Whom it has it from; none where a client wrote it here, or it was on the disk.
    pub from: Option<ProcessId>,
}

/// What survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub struct Database {
    /// The items, in the order of their keys.
    pub items: Vec<Item>,
    /// No stamp of this node is later.
    pub last: Time,
    /// Whose writes were done here.
    pub served: Served,
}

/// A forced write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Write {
    /// An item that somebody else told of.
    Hear(Item),
    /// An item that a client has written or deleted.
    Serve {
        /// The item.
        item: Item,
        /// Whose operation it was.
        client: ProcessId,
        /// The number of the operation.
        serial: u32,
    },
    /// A death certificate is old enough.
    Forget(Key),
}

impl Storage for Database {
    type Write = Write;
    type Directive = Never;

    fn write(&mut self, write: &Write) {
        match *write {
            Write::Hear(item) => self.store(item),
            Write::Serve { item, client, serial } => {
                self.store(item);
                self.last = self.last.max(item.stamp.time);
                self.served.remember(client, serial);
            }
            Write::Forget(key) => self.items.retain(|item| item.key != key),
        }
    }
}

impl Database {
    fn store(&mut self, item: Item) {
        match self.items.binary_search_by_key(&item.key, |held| held.key) {
            Ok(place) => self.items[place] = item,
            Err(place) => self.items.insert(place, item),
        }
    }
}
