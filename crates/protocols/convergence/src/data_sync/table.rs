//! The on-disk table of one replica, and its Merkle tree.

use super::wire;
use crate::identity::{Identity, Record};
use consistory_kernel::{Digest, Map, NodeSet, ProcessId, Set, Storage};
use consistory_protocol_api::blocks::deduplication::DedupTable;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::versions::Versions;
use core::hash::Hash;
use std::rc::Rc;

/// The versions at one table index, with their checksum.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct TableEntry {
    pub(super) index: u32,
    pub(super) versions: Versions,
    pub(super) checksum: u32,
}

impl TableEntry {
    pub(super) fn new(index: u32, versions: Versions) -> Self {
        Self { index, checksum: wire::checksum(index, &versions), versions }
    }

    pub(super) fn is_intact(&self) -> bool {
        self.checksum == wire::checksum(self.index, &self.versions)
    }

    /// Flips one bit of a stored value.
    pub(super) fn corrupt(&mut self) {
        if let Some(version) = self.versions.0.last_mut() {
            version.value ^= 64;
        }
    }
}

/// Durable state, which survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Table {
    pub(super) identity: Identity,
    /// Every entry that has been written, with the sequence number of its last change.
    pub(super) entries: Map<u32, (u32, Rc<TableEntry>)>,
    pub(super) changes: u32,
    /// The number of writes that originated at this node.
    pub(super) writes: u32,
    /// For each corrupt entry, the sequence number of its discard and the peers whose copy is still outstanding.
    pub(super) pending_repairs: Map<u32, (u32, NodeSet)>,
    /// The entries that have ever been discarded as corrupt.
    pub(super) discarded: Set<u32>,
    pub(super) served: DedupTable,
    /// The number of entries that the node writes on its first start.
    pub(super) scattered: u32,
}

/// A synchronous write to stable storage.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Write {
    /// A local write, with the client and serial number of its request, if any.
    Local(Rc<TableEntry>, Option<(ProcessId, u32)>),
    Merged(Rc<TableEntry>),
    /// Simulated bit rot in the entry at this index.
    Rot(u32),
    Discard(u32, NodeSet),
    Restored(u32, ProcessId),
}

impl Storage for Table {
    type Write = Record<Write>;
    type Directive = u32;

    fn write(&mut self, record: &Record<Write>) {
        match record {
            Record::Identity(identity) => self.identity = *identity,
            Record::Data(Write::Local(entry, request)) => {
                self.writes += 1;
                if let Some((client, serial)) = *request {
                    self.served.remember(client, serial);
                }
                self.put(entry);
            }
            Record::Data(Write::Merged(entry)) => self.put(entry),
            Record::Data(Write::Rot(index)) => {
                if let Some((_, entry)) = self.entries.get_mut(index) {
                    Rc::make_mut(entry).corrupt();
                }
            }
            Record::Data(Write::Discard(index, peers)) => {
                self.put(&Rc::new(TableEntry::new(*index, Versions::default())));
                self.pending_repairs.insert(*index, (self.changes, *peers));
                self.discarded.insert(*index);
            }
            Record::Data(Write::Restored(index, peer)) => {
                if let Some((_, peers)) = self.pending_repairs.get_mut(index) {
                    peers.remove(*peer);
                }
            }
        }
        self.pending_repairs.retain(|_, (_, peers)| !peers.is_empty());
    }

    fn prepare(&mut self, scattered: &u32) {
        self.scattered = *scattered;
    }
}

impl Table {
    fn put(&mut self, entry: &Rc<TableEntry>) {
        self.changes += 1;
        self.entries.insert(entry.index, (self.changes, Rc::clone(entry)));
    }

    pub(super) fn entry(&self, index: u32) -> TableEntry {
        self.entries
            .get(&index)
            .map_or_else(|| TableEntry::new(index, Versions::default()), |(_, entry)| TableEntry::clone(entry))
    }

    /// Iterates over the non-empty entries.
    pub(super) fn non_empty(&self) -> impl Iterator<Item = &TableEntry> {
        self.entries.values().map(|(_, entry)| &**entry).filter(|entry| !entry.versions.0.is_empty())
    }

    /// Returns the hash of a node of the Merkle tree with `leaves` leaves. The root is 1, and the children of `b` are
    /// `2b` and `2b + 1`.
    pub(super) fn hash_of(&self, branch: u32, leaves: u32) -> u64 {
        let width = leaves >> branch.ilog2();
        let first = branch * width - leaves;
        let below = self.entries.range(first..first + width).map(|(_, (_, entry))| &**entry);
        let below: Vec<&TableEntry> = below.filter(|entry| !entry.versions.0.is_empty()).collect();
        subtree_hash(&below, first, width)
    }
}

/// Returns the hash of the subtree over `width` indices from `first` on, given its non-empty entries in order.
fn subtree_hash(entries: &[&TableEntry], first: u32, width: u32) -> u64 {
    let Some(entry) = entries.first() else { return 0 };
    let mut digest = Digest::default();
    if width == 1 {
        entry.versions.hash(&mut digest);
    } else {
        let middle = first + width / 2;
        let (left, right) = entries.split_at(entries.partition_point(|entry| entry.index < middle));
        digest.word(subtree_hash(left, first, width / 2));
        digest.word(subtree_hash(right, middle, width / 2));
    }
    digest.value()
}

/// Returns a key's table index: 389 for `k389`, and the sum of its bytes for other names, modulo the table size.
pub(super) fn index_of(key: Key, entries: u32) -> u32 {
    let numbered = key.to_string().strip_prefix('k').and_then(|digits| digits.parse().ok());
    numbered.unwrap_or_else(|| key.0.iter().copied().map(u32::from).sum::<u32>()) % entries
}
