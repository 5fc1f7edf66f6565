//! Statements in `InnoDB`: a plain read uses a read view, and every other statement locks and reads the latest rows.
//!
//! The model follows the section "`InnoDB` Locking and Transaction Model" of the `MySQL` manual. Where the manual has
//! no rule, the model follows the source code of `MySQL` 8.
//!
//! An "entry" is a record in an index. The module `scan` takes the locks of a search, and `unique` takes the locks of
//! an insertion. `removal` moves the locks of an entry that is removed from its index, and `queue` orders the waits.
//!
//! A lock [`Group`] stands for all of a transaction's locks that have the same kind, mode and index. The number of
//! groups helps to choose the victim of a deadlock. The setting `server_details` makes the model follow a real server
//! more closely, for example in how it counts the groups.

mod queue;
mod removal;
mod scan;
mod unique;

pub(super) use queue::Wait;

use super::caveats::Caveat;
use super::database::Database;
use super::execution::{Executor, Found, Stop};
use super::key::{IndexId, Key, Range};
use super::language::{Mode, Value};
use super::locks::{Form, Group, Kind, Lock, Resource};
use super::prepare::{Action, Prepared};
use super::races::Access;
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

impl Executor<'_, '_> {
    pub(super) fn execute_innodb(&mut self) -> Result<(), Stop> {
        let prepared = self.prepared;
        if let Action::Insert(new) = &prepared.action {
            return self.insert(new);
        }
        trace!(self.cx, "my-scan");
        let limit_allows_no_rows = self.execution.reaches_limit(0);
        if prepared.plan.ranges.is_empty() || limit_allows_no_rows {
            // The optimizer already knows that no row matches, so `InnoDB` does not even take a snapshot.
            return Ok(());
        }
        let locks_reads = self.database.locks_reads(self.txn) && !self.cx.has_mutant(Mutant::NoSharedLocks);
        trace!(self.cx, "my-is-plain");
        let plain_read_mode = locks_reads.then_some(Mode::Shared);
        if let Some(mode) = prepared.action.mode().or(plain_read_mode) {
            return self.locking_scan(mode);
        }
        trace!(self.cx, "my-consistent-read");
        self.consistent_read()
    }

    /// Reads from the transaction's snapshot, without locks.
    fn consistent_read(&mut self) -> Result<(), Stop> {
        let view = self.database.snapshot(self.cx, self.txn);
        let prepared = self.prepared;
        let index = prepared.index();
        let mut entries = Vec::new();
        for key in prepared.filter.ranges.iter().flat_map(|range| self.database.store.keys(range)) {
            let is_dirty_secondary_read = view.is_dirty && !index.id.is_primary();
            let version = if is_dirty_secondary_read {
                self.database.indexed_version(prepared, key)
            } else {
                self.database.store.visible(key, view)
            };
            let Some(version) = version else { continue };
            self.execution.seen.insert(key.clone(), version.clone());
            if let Some(row) = &version.row
                && self.is_selected(Some(row))?
            {
                let found = Found { key: key.clone(), version: version.clone(), is_recorded: true };
                entries.push((index.entry(key, row), found));
            }
        }
        // Return the rows in the order of their entries in the scanned index.
        entries
            .sort_by(|(one, _), (other, _)| if prepared.plan.is_descending { other.cmp(one) } else { one.cmp(other) });
        self.execution.found = entries.into_iter().map(|(_, found)| found).collect();
        self.execution.sort_found();
        self.apply_found()
    }

    /// Applies a statement to the rows that it has found, up to its limit.
    fn apply_found(&mut self) -> Result<(), Stop> {
        self.finish_writes()?;
        while !self.execution.reaches_limit(self.execution.rows.len())
            && let Some(Found { key, version, .. }) = self.execution.found.pop_front()
        {
            self.apply(&key, &version.row.unwrap_or_default())?;
            self.finish_writes()?;
        }
        Ok(())
    }
}

impl Database {
    /// Returns whether a transaction's plain reads take shared locks.
    pub(super) fn locks_reads(&self, txn: TxnId) -> bool {
        self.open[&txn].level == Level::Serializable && !self.open[&txn].is_autocommit
    }

    /// Returns the victim of a deadlock: the transaction with the least weight. A transaction's weight is the number of
    /// its row changes plus the number of its lock groups. `cycle` begins with the latest waiter.
    pub(super) fn choose_victim(&mut self, cx: &Cx<'_>, cycle: &[TxnId]) -> TxnId {
        let weight = |txn: TxnId| {
            let rows = self.store.unsettled().filter(|(key, _)| key.index.is_primary());
            let versions = rows.flat_map(|(_, chain)| chain);
            let changes = versions.filter(|version| version.writer == txn).count();
            changes + self.locks.groups.iter().filter(|(group, _)| group.owner == txn).count()
        };
        // In a tie, a real server takes the latest waiter, then the transaction that waits for it, and so on.
        let mut candidates = cycle.to_vec();
        if cx.config().server_details {
            candidates[1..].reverse();
        }
        let lightest = |weight: &dyn Fn(TxnId) -> usize| candidates.iter().copied().min_by_key(|txn| weight(*txn));
        let victim = lightest(&weight).expect("a cycle is not empty");
        let greatest_weight = weight(victim) + self.open[&victim].possible_waits.0;
        let may_be_heavier = lightest(&|txn| if txn == victim { greatest_weight } else { weight(txn) }) != Some(victim);
        let has_tie = cycle.iter().any(|txn| *txn != victim && weight(*txn) <= greatest_weight);
        if may_be_heavier || (has_tie && self.is_closed_concurrently(cycle)) {
            self.note_race(Caveat::Timing);
        }
        victim
    }

    /// Accounts for writing or undoing a row's latest version. If that changes the record's size, `InnoDB` moves its
    /// locks away and back, which leaves two empty groups for each request that waits there.
    pub(super) fn note_resize(&mut self, key: &Key) {
        let size = |value: &Value| match value {
            Value::Null => None,
            Value::Text(text) | Value::Caseless(text) => Some(text.len()),
            _ => Some(0),
        };
        // A deleted record keeps its values, until an insertion overwrites them.
        let [earlier @ .., Version { row: Some(new), writer, .. }] = self.store.chain(key) else { return };
        let old = earlier.iter().rev().find_map(|version| version.row.as_ref());
        if old.is_some_and(|old| !old.iter().map(size).eq(new.iter().map(size))) {
            self.note_key(*writer, key, Access::Write);
            for wait in self.locks.waits.clone().iter().filter(|wait| wait.blocker.is_some() && wait.entry == *key) {
                self.locks.new_group(wait.group);
                self.locks.new_group(wait.group);
            }
        }
    }

    /// Returns the version that a dirty read finds through a secondary index.
    ///
    /// A writer changes the row first and the index afterwards. If the writer waits for a lock in between, the index is
    /// out of date. A covering read uses only the index, so it then returns the old version. Any other read misses the
    /// row.
    fn indexed_version(&self, prepared: &Prepared, key: &Key) -> Option<&Version> {
        let index = prepared.index();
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

    /// Records an intention lock on a table, unless the transaction already has an exclusive intention lock there.
    fn lock_table(&mut self, owner: TxnId, index: IndexId, mode: Mode) {
        let group = Group { owner, index: IndexId::rows_of(index.table), kind: Kind::Table, mode };
        if !self.locks.groups.iter().any(|(other, _)| *other == Group { mode: Mode::Exclusive, ..group }) {
            self.locks.join_group(group);
        }
    }

    /// Returns `Stop::Wait` if a request for a lock that its owner does not have must wait.
    fn wait_for(&mut self, cx: &Cx<'_>, lock: Lock, request: Request<'_>) -> Result<(), Stop> {
        let access = if request.kind == Kind::InsertIntention { Access::Entry } else { request.mode.into() };
        self.note_key(request.owner, lock.resource.key(), access);
        if !self.locks.must_wait(&lock) {
            // A real server wakes a statement before it has released all locks, so the statement may wait once more.
            let conflicts = |released: &Lock| lock.resource.conflicts_with(released);
            if self.locks.just_released.0.iter().any(conflicts) {
                self.transaction(request.owner).possible_waits.0 += 1;
            }
            return Ok(());
        }
        if cx.config().server_details {
            self.locks.enqueue(lock.clone(), request.key.clone(), request.group());
        }
        Err(Stop::Wait(lock))
    }

    /// Locks an entry. A next-key request also locks the gap before the entry.
    ///
    /// If `keeps_lock` is `false`, the lock on the entry is released at once, unless the statement had to wait for it.
    fn lock_entry(&mut self, cx: &Cx<'_>, request: Request<'_>, keeps_lock: bool) -> Result<(), Stop> {
        let lock = request.lock();
        let server_details = cx.config().server_details;
        // An uncommitted version can serve as an implicit lock. `InnoDB` first turns such a lock into an ordinary lock.
        self.locks.make_explicit(request.key);
        if self.locks.holds(&lock) {
            if request.kind == Kind::NextKey && server_details {
                self.lock_gap(cx, request);
            } else if request.kind == Kind::NextKey {
                self.grant_gap(cx, request, Form::Plain);
            }
            return Ok(());
        }
        let result = self.wait_for(cx, lock.clone(), request);
        let form = if result.is_ok() { self.locks.join_group(request.group()) } else { Form::Pending };
        // The simplified model grants the gap even while the request waits for the entry.
        let form = if server_details { form } else { Form::Plain };
        if request.kind == Kind::NextKey {
            self.grant_gap(cx, request, form);
        }
        if result.is_ok() && (keeps_lock || self.locks.is_awaited(&lock)) {
            self.locks.grant(lock, form);
        }
        result
    }

    /// Locks the gap before the request's key, which is an entry or the end of an index.
    fn lock_gap(&mut self, cx: &Cx<'_>, request: Request<'_>) {
        self.locks.make_explicit(request.key);
        let is_strong_enough = |group: Group| group.mode == Mode::Exclusive || request.mode == Mode::Shared;
        let is_held = self.locks.at(request.key).iter().any(|held| match (&held.lock.resource, held.form) {
            (Resource::Gap(..), Form::Grouped(group, _)) => group.owner == request.owner && is_strong_enough(group),
            _ => false,
        });
        if !is_held {
            let form = self.join_gap_group(request.group(), request.key);
            self.grant_gap(cx, request, if cx.config().server_details { form } else { Form::Plain });
        }
    }

    /// Returns the form of a lock on only the gap before `entry`, with the owner and the mode of `group`.
    fn join_gap_group(&mut self, group: Group, entry: &Key) -> Form {
        // `InnoDB` stores a lock on the end of an index as a next-key lock.
        let kind = if entry.is_end() { Kind::NextKey } else { Kind::Gap };
        self.locks.join_group(Group { kind, ..group })
    }

    /// Locks the gap before the request's key. If the key is not in the index, locks the gap into which it would fall.
    fn grant_gap(&mut self, cx: &Cx<'_>, Request { owner, key, .. }: Request<'_>, form: Form) {
        if cx.has_mutant(Mutant::NoGapLocks) {
            return;
        }
        self.note_gap(owner, key);
        let resource = Resource::Gap(self.entry_before(key), self.entry_from(key));
        self.locks.add(Lock { owner, resource }, form, self.locks.statement);
    }

    /// Notes that a transaction locks the gap before or around `key`, which may race with an insertion.
    fn note_gap(&mut self, txn: TxnId, key: &Key) {
        if self.note_running(txn) {
            self.note_range(txn, &Range::between(self.entry_before(key), &self.entry_from(key)), Access::Gap);
        }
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
