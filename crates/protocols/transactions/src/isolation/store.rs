//! The stored data: a chain of versions for each row and index entry, and the rule for which of them a snapshot sees.

use super::TxnId;
use super::appended::Appended;
use super::catalog::{ALL_COLUMNS, has_bit};
use super::key::{Key, Range};
use super::language::Value;
use consistory_kernel::{Map, Set};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use core::hash::{Hash, Hasher};
use core::ops::Deref;
use std::rc::Rc;

/// The number of a key's versions that are kept even if no snapshot needs them, so that the diagram can show them.
pub(super) const VERSIONS_KEPT: usize = 3;

/// A sorted map with an entry for each key of the database. Copying it takes constant time.
pub(super) type KeyMap<V> = rpds::RedBlackTreeMap<Key, V>;

/// The values of a row, in the order of its columns. An entry of a secondary index has an empty row.
#[derive(Clone, Debug, Default)]
pub(super) struct Row {
    values: Rc<[Value]>,
    /// Whether the row is in the key-value table on which short statements such as `read x` operate.
    is_short: bool,
}

impl Row {
    pub(super) fn new(values: Vec<Value>, is_short: bool) -> Self {
        Self { values: values.into(), is_short }
    }

    /// Returns whether two rows are identical in some columns. `fields` has the columns' positions as a set of bits.
    pub(super) fn agrees_with(&self, other: &Self, fields: u128) -> bool {
        let mut pairs = self.iter().zip(other.iter()).enumerate();
        pairs.all(|(field, (one, other))| !has_bit(fields, field) || one.is_identical(other))
    }
}

impl Deref for Row {
    type Target = [Value];

    fn deref(&self) -> &[Value] {
        &self.values
    }
}

impl PartialEq for Row {
    fn eq(&self, other: &Self) -> bool {
        self.agrees_with(other, ALL_COLUMNS)
    }
}

impl Eq for Row {}

/// The digest that identifies a run must stay the same between releases. For that reason, a row of the key-value table
/// contributes only its integer value to the hash, and not its key.
impl Hash for Row {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match &self.values[..] {
            [_, Value::Integer(number)] if self.is_short => number.hash(state),
            values => values.hash(state),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    /// The position of this version among all writes, from 1.
    pub(super) number: u32,
    pub(super) writer: TxnId,
    /// The position of the writer's commit among all commits, or `None` while the writer is open.
    pub(super) commit: Option<u32>,
    /// `None` marks a deletion.
    pub(super) row: Option<Row>,
    /// The row's new key, if this deletion is part of an update that changes the key.
    pub(super) moved_to: Appended<Option<Key>>,
    /// The number of the version to which `PostgreSQL`'s indexes point. An update of unindexed columns keeps it.
    pub(super) indexed_at: Unhashed<u32>,
}

/// A snapshot, which `InnoDB` calls a read view.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Snapshot {
    pub(super) owner: TxnId,
    /// The number of commits before the snapshot was taken.
    pub(super) commits: u32,
    /// Whether the snapshot also sees uncommitted versions.
    pub(super) is_dirty: bool,
}

impl Snapshot {
    pub(super) fn sees(self, version: &Version) -> bool {
        version.writer == self.owner || version.commit.map_or(self.is_dirty, |commit| commit <= self.commits)
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Store {
    /// The versions of each key, the oldest first. No chain is empty.
    pub(super) chains: KeyMap<Vec<Version>>,
    /// The keys that may have an uncommitted version, an unpurged deletion, or more than [`VERSIONS_KEPT`] versions.
    unsettled: Unhashed<Set<Key>>,
    /// The number of the last version that was written.
    pub(super) writes: u32,
    /// The number of commits so far.
    pub(super) commits: u32,
    /// How far the purge has come: the keys that were deleted by commits up to this number have left their indexes.
    /// `None` means that there is no separate purge: a key leaves its index when its deletion commits.
    pub(super) purged: Option<u32>,
}

impl Store {
    /// Rebuilds the store after a restart, from one saved version of each key.
    pub(super) fn recover(rows: &KeyMap<Version>) -> Self {
        Self {
            chains: rows.iter().map(|(key, version)| (key.clone(), vec![version.clone()])).collect(),
            writes: rows.values().map(|version| version.number).max().unwrap_or(0),
            commits: rows.values().filter_map(|version| version.commit).max().unwrap_or(0),
            ..Self::default()
        }
    }

    pub(super) fn chain(&self, key: &Key) -> &[Version] {
        self.chains.get(key).map_or(&[], Vec::as_slice)
    }

    pub(super) fn latest(&self, key: &Key) -> Option<&Version> {
        self.chain(key).last()
    }

    /// Returns the last version that is committed or was written by `txn`.
    pub(super) fn current(&self, key: &Key, txn: TxnId) -> Option<&Version> {
        self.chain(key).iter().rfind(|version| version.commit.is_some() || version.writer == txn)
    }

    pub(super) fn visible(&self, key: &Key, snapshot: Snapshot) -> Option<&Version> {
        self.chain(key).iter().rfind(|version| snapshot.sees(version))
    }

    /// Returns whether a key exists, and is not deleted in its latest version.
    pub(super) fn is_live(&self, key: &Key) -> bool {
        self.latest(key).is_some_and(|version| version.row.is_some())
    }

    /// Returns whether a key is in its index. That includes a key that is marked as deleted but not yet purged.
    pub(super) fn has_record(&self, key: &Key) -> bool {
        let is_unpurged = |commit| self.purged.is_some_and(|purged| commit > purged);
        let Some(latest) = self.latest(key) else { return false };
        let is_deletion = latest.row.is_none();
        // A deleted key stays in the index while the deletion is uncommitted or not yet purged.
        !is_deletion || latest.commit.is_none_or(is_unpurged)
    }

    /// Returns the keys of a range that have ever had a version, in order.
    pub(super) fn keys(&self, range: &Range) -> impl DoubleEndedIterator<Item = &Key> + use<'_> {
        self.chains.range(range.start.clone()..range.end.clone()).map(|(key, _)| key)
    }

    /// Returns the keys of a range that are in their index, in order.
    pub(super) fn records(&self, range: &Range) -> impl DoubleEndedIterator<Item = &Key> + use<'_> {
        self.keys(range).filter(|key| self.has_record(key))
    }

    /// Returns the rows of all tables with their versions.
    pub(super) fn rows(&self) -> impl DoubleEndedIterator<Item = (&Key, &Vec<Version>)> {
        self.chains.iter().filter(|(key, _)| key.index.is_primary())
    }

    /// Returns, in order, the chains that a commit, a rollback or the purge may still change.
    pub(super) fn unsettled(&self) -> impl Iterator<Item = (&Key, &[Version])> {
        self.unsettled.0.iter().map(|key| (key, self.chain(key)))
    }

    /// Creates an uncommitted version with the next number. It is not stored until [`Self::append`].
    pub(super) fn next_version(&mut self, writer: TxnId, row: Option<Row>) -> Version {
        self.writes += 1;
        let number = self.writes;
        Version { number, writer, commit: None, row, moved_to: Appended(None), indexed_at: Unhashed(number) }
    }

    pub(super) fn append(&mut self, key: &Key, version: Version) {
        match self.chains.get_mut(key) {
            Some(chain) => chain.push(version),
            None => self.chains.insert_mut(key.clone(), vec![version]),
        }
        self.unsettled.0.insert(key.clone());
    }

    /// Marks a transaction's versions as committed, and returns them.
    pub(super) fn commit(&mut self, txn: TxnId) -> Vec<(Key, Version)> {
        self.commits += 1;
        let mut committed = Vec::new();
        for key in self.unsettled.0.iter() {
            for version in self.chains.get_mut(key).into_iter().flatten().filter(|version| version.writer == txn) {
                version.commit = Some(self.commits);
                committed.push((key.clone(), version.clone()));
            }
        }
        committed
    }

    /// Returns the key of each version that a transaction has written, in order, from the number `first` on.
    pub(super) fn written_since(&self, txn: TxnId, first: u32) -> Vec<Key> {
        let mut keys = Map::new();
        for (key, chain) in self.unsettled() {
            let written = chain.iter().filter(|version| version.writer == txn && version.number >= first);
            keys.extend(written.map(|version| (version.number, key.clone())));
        }
        keys.values().cloned().collect()
    }

    /// Removes a transaction's last version of a key.
    pub(super) fn undo(&mut self, key: &Key, txn: TxnId) {
        let Some(chain) = self.chains.get_mut(key) else { return };
        if let Some(position) = chain.iter().rposition(|version| version.writer == txn) {
            chain.remove(position);
        }
        if chain.is_empty() {
            self.chains.remove_mut(key);
        }
    }

    /// Removes the versions that were overwritten before the oldest snapshot was taken. `oldest_snapshot` is the number
    /// of commits that this snapshot sees. Each key keeps at least [`VERSIONS_KEPT`] versions.
    pub(super) fn vacuum(&mut self, oldest_snapshot: u32) {
        let Unhashed(keys) = core::mem::take(&mut self.unsettled);
        for key in keys.iter() {
            let Some(chain) = self.chains.get_mut(key) else { continue };
            // Find the version that the oldest snapshot sees. No snapshot needs the versions before it.
            let oldest_needed =
                chain.iter().rposition(|version| version.commit.is_some_and(|commit| commit <= oldest_snapshot));
            let unneeded_count = oldest_needed.unwrap_or(0);
            let removable_count = chain.len().saturating_sub(VERSIONS_KEPT);
            chain.drain(..unneeded_count.min(removable_count));
            let is_changing = chain.len() > VERSIONS_KEPT || chain.iter().any(|version| version.commit.is_none());
            if is_changing || (self.has_record(key) && !self.is_live(key)) {
                self.unsettled.0.insert(key.clone());
            }
        }
    }
}
