//! A copy of the table, as it is on a disk, and its hash tree.

use super::wire;
use crate::blocks::deduplication::Served;
use crate::blocks::kv::Key;
use crate::blocks::versions::Versions;
use consistory_kernel::{Digest, Map, NodeSet, ProcessId, Storage};
use core::hash::Hash;
use std::rc::Rc;

/// The versions at one place of the table, with their checksum.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub(super) place: u32,
    pub(super) versions: Versions,
    pub(super) checksum: u32,
}

impl Entry {
    pub(super) fn new(place: u32, versions: Versions) -> Self {
        Self { place, checksum: wire::checksum(place, &versions), versions }
    }

    pub(super) fn is_sound(&self) -> bool {
        self.checksum == wire::checksum(self.place, &self.versions)
    }

    /// Flips a bit of a value.
    pub(super) fn damage(&mut self) {
        if let Some(version) = self.versions.0.last_mut() {
            version.value ^= 64;
        }
    }
}

/// What survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub struct Table {
    /// The entries that were ever written, each with the number of its last change.
    pub(super) entries: Map<u32, (u32, Rc<Entry>)>,
    pub(super) changes: u32,
    /// The node's own writes.
    pub(super) writes: u32,
    /// Of entries that were found damaged: the number of that change, and the peers whose copy is still to come.
    pub(super) wanted: Map<u32, (u32, NodeSet)>,
    pub(super) served: Served,
    /// So many entries it writes at its first start.
    pub(super) scattered: u32,
}

/// A forced write.
#[derive(Clone, Debug, Hash)]
pub enum Write {
    /// A write of its own, and who asked for it.
    Own(Rc<Entry>, Option<(ProcessId, u32)>),
    Taken(Rc<Entry>),
    /// Not the node's doing.
    Rot(u32),
    Discard(u32, NodeSet),
    Restored(u32, ProcessId),
}

impl Storage for Table {
    type Write = Write;
    type Directive = u32;

    fn write(&mut self, write: &Write) {
        match write {
            Write::Own(entry, request) => {
                self.writes += 1;
                if let Some((client, serial)) = *request {
                    self.served.remember(client, serial);
                }
                self.put(entry);
            }
            Write::Taken(entry) => self.put(entry),
            Write::Rot(place) => {
                if let Some((_, entry)) = self.entries.get_mut(place) {
                    Rc::make_mut(entry).damage();
                }
            }
            Write::Discard(place, peers) => {
                self.put(&Rc::new(Entry::new(*place, Versions::default())));
                self.wanted.insert(*place, (self.changes, *peers));
            }
            Write::Restored(place, peer) => {
                if let Some((_, peers)) = self.wanted.get_mut(place) {
                    peers.remove(*peer);
                }
            }
        }
        self.wanted.retain(|_, (_, peers)| !peers.is_empty());
    }

    fn prepare(&mut self, scattered: &u32) {
        self.scattered = *scattered;
    }
}

impl Table {
    fn put(&mut self, entry: &Rc<Entry>) {
        self.changes += 1;
        self.entries.insert(entry.place, (self.changes, Rc::clone(entry)));
    }

    pub(super) fn entry(&self, place: u32) -> Entry {
        self.entries
            .get(&place)
            .map_or_else(|| Entry::new(place, Versions::default()), |(_, entry)| Entry::clone(entry))
    }

    /// The entries in which something stands.
    pub(super) fn filled(&self) -> impl Iterator<Item = &Entry> {
        self.entries.values().map(|(_, entry)| &**entry).filter(|entry| !entry.versions.0.is_empty())
    }

    /// The hash of a branch of the tree over so many leaves: 1 is the root, and the halves of `b` are `2b` and `2b + 1`.
    pub(super) fn hash_of(&self, branch: u32, leaves: u32) -> u64 {
        let width = leaves >> branch.ilog2();
        let first = branch * width - leaves;
        let mut below = self.entries.range(first..first + width).map(|(_, (_, entry))| &entry.versions);
        let Some(versions) = below.find(|versions| !versions.0.is_empty()) else { return 0 };
        let mut digest = Digest::default();
        if width == 1 {
            versions.hash(&mut digest);
        } else {
            for half in [2 * branch, 2 * branch + 1] {
                digest.word(self.hash_of(half, leaves));
            }
        }
        digest.value()
    }
}

/// The entry of a key: 389 of `k389`; other names go by the sum of their bytes.
pub(super) fn place_of(key: Key, entries: u32) -> u32 {
    let numbered = key.to_string().strip_prefix('k').and_then(|digits| digits.parse().ok());
    numbered.unwrap_or_else(|| key.0.iter().copied().map(u32::from).sum::<u32>()) % entries
}
