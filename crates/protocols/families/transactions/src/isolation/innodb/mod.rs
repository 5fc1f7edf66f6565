//! Statements in `InnoDB`: a plain read uses a read view, and every other statement locks and reads the latest rows.
//!
//! The model follows the section "`InnoDB` Locking and Transaction Model" of the `MySQL` manual. Where the manual has
//! no rule, the model follows the source code of `MySQL` 8.
//!
//! An "entry" is a record in an index. The module `scan` takes the locks of a search, and `unique` takes the locks of
//! an insertion. `removal` moves the locks of an entry that is removed from its index.
//!
//! A lock [`Group`] stands for all of a transaction's locks that have the same kind, mode and index. The number of
//! groups helps to choose the victim of a deadlock. The setting `server_details` makes the model follow a real server
//! more closely, for example in how it counts the groups.

mod removal;
mod scan;
mod unique;

use super::database::Database;
use super::execution::{Execution, Found, Stop};
use super::key::{IndexId, Key, Range};
use super::language::Mode;
use super::locks::{Group, Kind, Lock, Resource};
use super::prepare::{Action, Prepared};
use super::store::Version;
use super::{Cx, Level, Mutant, TxnId};
use consistory_kernel::trace;

/// A request for a lock on an entry, or on the gap before it, or on both.
#[derive(Clone, Copy)]
struct Request<'a> {
    owner: TxnId,
    key: &'a Key,
    kind: Kind,
    mode: Mode,
}

impl Request<'_> {
    fn lock(self) -> Lock {
        Lock::row(self.owner, self.key, self.mode)
    }

    fn group(self) -> Group {
        Group { owner: self.owner, index: self.key.index, kind: self.kind, mode: self.mode }
    }
}

impl Database {
    pub(super) fn execute_innodb(&mut self, cx: &mut Cx<'_>, execution: &mut Execution) -> Result<(), Stop> {
        let prepared = execution.prepared.clone();
        if let Action::Insert(new) = &prepared.action {
            return self.insert(cx, execution, new);
        }
        trace!(cx, "my-scan");
        let limit_allows_no_rows = execution.reaches_limit(0);
        if prepared.plan.ranges.is_empty() || limit_allows_no_rows {
            // The optimizer already knows that no row matches, so `InnoDB` does not even take a snapshot.
            return Ok(());
        }
        let locks_reads = self.locks_reads(execution.txn) && !cx.has_mutant(Mutant::NoSharedLocks);
        trace!(cx, "my-is-plain");
        let plain_read_mode = locks_reads.then_some(Mode::Shared);
        if let Some(mode) = prepared.action.mode().or(plain_read_mode) {
            return self.locking_scan(cx, execution, mode);
        }
        trace!(cx, "my-consistent-read");
        self.consistent_read(cx, execution)
    }

    /// Returns whether a transaction's plain reads take shared locks.
    pub(super) fn locks_reads(&self, txn: TxnId) -> bool {
        self.open[&txn].level == Level::Serializable && !self.open[&txn].is_autocommit
    }

    /// Returns the victim of a deadlock: the transaction with the least weight. A transaction's weight is the number of
    /// its row changes plus the number of its lock groups. In a tie, the victim is the earliest in `cycle`.
    pub(super) fn lightest(&self, cycle: &[TxnId]) -> TxnId {
        let weight = |txn: &TxnId| {
            let versions = self.store.rows().flat_map(|(_, chain)| chain);
            let changes = versions.filter(|version| version.writer == *txn).count();
            changes + self.locks.groups.iter().filter(|group| group.owner == *txn).count()
        };
        cycle.iter().copied().min_by_key(weight).expect("a cycle is not empty")
    }

    /// Reads from the transaction's snapshot, without locks.
    fn consistent_read(&mut self, cx: &mut Cx<'_>, execution: &mut Execution) -> Result<(), Stop> {
        let view = self.snapshot(cx, execution.txn);
        let prepared = execution.prepared.clone();
        let index = &prepared.table.indexes[prepared.plan.index.position];
        let mut entries = Vec::new();
        for key in prepared.filter.ranges.iter().flat_map(|range| self.store.keys(range)) {
            let is_dirty_secondary_read = view.is_dirty && !index.id.is_primary();
            let version = if is_dirty_secondary_read {
                self.indexed_version(&prepared, key)
            } else {
                self.store.visible(key, view)
            };
            let Some(version) = version else { continue };
            execution.seen.insert(key.clone(), version.clone());
            if let Some(row) = &version.row
                && Self::is_selected(cx, execution, Some(row))?
            {
                let found = Found { key: key.clone(), version: version.clone(), is_recorded: true };
                entries.push((index.entry(key, row), found));
            }
        }
        // Return the rows in the order of their entries in the scanned index.
        entries
            .sort_by(|(one, _), (other, _)| if prepared.plan.is_descending { other.cmp(one) } else { one.cmp(other) });
        execution.found = entries.into_iter().map(|(_, found)| found).collect();
        execution.sort_found();
        self.apply_found(cx, execution)
    }

    /// Returns the version that a dirty read finds through a secondary index.
    ///
    /// A writer changes the row first and the index afterwards. If the writer waits for a lock in between, the index is
    /// out of date. A covering read uses only the index, so it then returns the old version. Any other read misses the
    /// row.
    fn indexed_version(&self, prepared: &Prepared, key: &Key) -> Option<&Version> {
        let index = &prepared.table.indexes[prepared.plan.index.position];
        let has_entry =
            |version: &&Version| version.row.as_ref().is_some_and(|row| self.store.is_live(&index.entry(key, row)));
        let latest = self.store.latest(key)?;
        if prepared.plan.is_covering
            && let Some(indexed) = self.store.chain(key).iter().rfind(has_entry)
        {
            return Some(indexed);
        }
        let is_deleted = latest.row.is_none();
        (is_deleted || has_entry(&latest)).then_some(latest)
    }

    /// Applies a statement to the rows that it has found, up to its limit.
    fn apply_found(&mut self, cx: &mut Cx<'_>, execution: &mut Execution) -> Result<(), Stop> {
        self.finish_writes(cx, execution)?;
        while !execution.reaches_limit(execution.rows.len())
            && let Some(Found { key, version, .. }) = execution.found.pop_front()
        {
            self.apply(cx, execution, &key, &version.row.unwrap_or_default())?;
            self.finish_writes(cx, execution)?;
        }
        Ok(())
    }

    /// Records an intention lock on a table, unless the transaction already has an exclusive intention lock there.
    fn lock_table(&mut self, owner: TxnId, index: IndexId, mode: Mode) {
        let group = Group { owner, index: IndexId::rows_of(index.table), kind: Kind::Table, mode };
        if !self.locks.groups.contains(&Group { mode: Mode::Exclusive, ..group }) {
            self.locks.add_group(group);
        }
    }

    /// Returns `Stop::Wait` if the request for `lock` has to wait. `group` is the lock group of that request.
    fn wait_for(&mut self, cx: &Cx<'_>, lock: Lock, group: Group) -> Result<(), Stop> {
        if !self.locks.must_wait(&lock) {
            return Ok(());
        }
        if cx.config().server_details {
            // A waiting request forms a lock group of its own, even if the transaction already has an equal group.
            self.locks.groups.push(group);
        }
        Err(Stop::Wait(lock))
    }

    /// Locks an entry. A next-key request also locks the gap before the entry.
    ///
    /// If `keeps_lock` is `false`, the lock on the entry is released at once, unless the statement had to wait for it.
    fn lock_entry(&mut self, cx: &Cx<'_>, request: Request<'_>, keeps_lock: bool) -> Result<(), Stop> {
        let lock = request.lock();
        // An uncommitted version can serve as an implicit lock. `InnoDB` first turns such a lock into an ordinary lock.
        self.locks.make_explicit(request.key);
        // The model takes a next-key lock in two steps. It locks the gap first, because a gap lock is always granted.
        let is_new_gap =
            if request.kind == Kind::NextKey { self.grant_gap(cx, request.owner, request.key) } else { false };
        let server_details = cx.config().server_details;
        if server_details && is_new_gap && self.locks.must_wait(&lock) {
            // A real server locks the gap and the entry in a single step. To model that, the gap lock is marked as
            // pending while the request waits for the entry.
            self.locks.mark_pending(request.owner, request.key);
        }
        self.wait_for(cx, lock.clone(), request.group())?;
        if !self.locks.holds(&lock) {
            self.locks.add_group(request.group());
        } else if server_details && is_new_gap {
            // The transaction has already locked the entry, so the request counts only as a gap lock.
            self.locks.add_group(Group { kind: Kind::Gap, ..request.group() });
        }
        if keeps_lock || self.locks.is_awaited(&lock) {
            self.locks.grant(lock);
        }
        Ok(())
    }

    /// Locks the gap before the request's key, which is an entry or the end of an index.
    fn lock_gap(&mut self, cx: &Cx<'_>, request: Request<'_>) {
        self.locks.make_explicit(request.key);
        let is_new_gap = self.grant_gap(cx, request.owner, request.key);
        // A real server adds no lock group if the transaction has already locked this gap.
        if is_new_gap || !cx.config().server_details {
            // `InnoDB` stores a lock on the end of an index as a next-key lock.
            let kind = if request.key.is_end() { Kind::NextKey } else { Kind::Gap };
            self.locks.add_group(Group { kind, ..request.group() });
        }
    }

    /// Locks the gap before a key. If the key is not in the index, locks the gap into which the key would fall. Returns
    /// `true` if the transaction did not hold this lock before.
    fn grant_gap(&mut self, cx: &Cx<'_>, owner: TxnId, key: &Key) -> bool {
        let lock = Lock { owner, resource: Resource::Gap(self.entry_before(key), self.entry_from(key)) };
        let is_new = !self.locks.holds(&lock);
        if !cx.has_mutant(Mutant::NoGapLocks) {
            self.locks.grant(lock);
        }
        is_new
    }

    /// Returns the last entry before `position`, or the start of the index if there is no such entry.
    fn entry_before(&self, position: &Key) -> Key {
        let before = Range { end: position.clone(), ..Range::all(position.index) };
        self.store.records(&before).next_back().cloned().unwrap_or(before.start)
    }

    /// Returns the first entry at or after `position`, or the end of the index if there is no such entry.
    fn entry_from(&self, position: &Key) -> Key {
        let from = Range { start: position.clone(), ..Range::all(position.index) };
        self.store.records(&from).next().cloned().unwrap_or(from.end)
    }
}
