//! Finds the rows of a statement in its snapshot, and locks their latest versions.
//!
//! A row's "history" is the list of its versions from its insertion to its deletion, oldest first. "Recording" a read
//! means noting it for the conflict detection of serializable snapshot isolation. A scan "meets" a version if it comes
//! across the version, even if the snapshot cannot see it. The setting `server_details` makes the model follow a real
//! server more closely.

use crate::isolation::catalog::bits;
use crate::isolation::error::Error;
use crate::isolation::execution::{Executor, Found, Stop};
use crate::isolation::key::{Key, Range};
use crate::isolation::language::Mode;
use crate::isolation::locks::Lock;
use crate::isolation::prepare::Prepared;
use crate::isolation::races::Access;
use crate::isolation::store::{Snapshot, Version};
use crate::isolation::writes::Write;
use consistory_kernel::trace;

/// Splits the versions of a key into the histories of rows. If a key is deleted and inserted again, it gets a new row.
fn histories_in(chain: &[Version]) -> impl Iterator<Item = &[Version]> {
    chain.split_inclusive(|version| version.row.is_none())
}

/// Returns whether a version's entry in the scanned index is within the scanned ranges.
fn is_scanned(prepared: &Prepared, key: &Key, version: &Version) -> bool {
    let index = prepared.index();
    let entry =
        if index.id.is_primary() { Some(key.clone()) } else { version.row.as_ref().map(|row| index.entry(key, row)) };
    entry.is_some_and(|entry| prepared.plan.ranges.iter().any(|range| range.contains(&entry)))
}

impl Executor<'_, '_> {
    pub(super) fn scan(&mut self, snapshot: Snapshot) -> Result<(), Stop> {
        let prepared = self.prepared;
        trace!(self.cx, "pg-scan");
        // Statements are numbered in the order in which the server receives them.
        let statement_number = self.database.received.0;
        self.database.conflicts.lock_plan(self.cx, self.txn, prepared, statement_number);
        let updates_key = (prepared.assigned() & bits(&prepared.table.key().columns)) != 0;
        // A simple scan of the primary index visits one key at a time, in key order. Any other scan first finds all its
        // rows.
        let is_in_key_order = !self.cx.config().server_details
            && prepared.plan.index.is_primary()
            && prepared.order.is_empty()
            && !updates_key;
        loop {
            self.finish_writes()?;
            if self.execution.reaches_limit(self.execution.rows.len()) {
                return Ok(());
            }
            if let Some(found) = self.execution.found.front().cloned() {
                self.visit(snapshot, &found)?;
                self.execution.found.pop_front();
            } else if self.execution.cursor.has_ended {
                return Ok(());
            } else if is_in_key_order {
                self.find_next_key();
            } else {
                self.find_all(snapshot)?;
            }
        }
    }

    /// Advances the cursor to the next key of the scanned ranges, and queues that key's rows.
    fn find_next_key(&mut self) {
        let after_last_key = self.execution.cursor.done.as_ref().map(Key::after);
        let next = self.prepared.plan.ranges.iter().find_map(|range| {
            // Skip the part of the range that has already been scanned.
            let start = after_last_key.as_ref().filter(|position| **position > range.start).unwrap_or(&range.start);
            self.database.store.keys(&Range { start: start.clone(), end: range.end.clone() }).next()
        });
        self.execution.cursor.has_ended = next.is_none();
        self.execution.cursor.done = next.cloned();
        if let Some(key) = next {
            let found =
                |history: &[Version]| Found { key: key.clone(), version: history[0].clone(), is_recorded: false };
            self.execution.found.extend(histories_in(self.database.store.chain(key)).map(found));
        }
    }

    /// Finds all rows before any is locked. With `server_details`, the rows are found in storage order. An update
    /// stores a new version, and so moves the row to the end of that order.
    fn find_all(&mut self, snapshot: Snapshot) -> Result<(), Error> {
        let prepared = self.prepared;
        // If the index provides the order for `ORDER BY`, a real server stops reading at the `LIMIT`. Such a scan is
        // called "lazy". For a lazy scan, this function only queues the rows. `visit` later filters each row and
        // records its read.
        let is_lazy = prepared.limit.is_some() && prepared.plan.is_ordered && !prepared.order.is_empty();
        // A scan of a secondary index may lead to any row of the table.
        let whole_table = [Range::all(prepared.table.key().id)];
        let ranges = if prepared.plan.index.is_primary() { &prepared.plan.ranges[..] } else { &whole_table };
        let keys: Vec<Key> = ranges.iter().flat_map(|range| self.database.store.keys(range)).cloned().collect();
        for key in keys {
            let chain = self.database.store.chain(&key).to_vec();
            for history in histories_in(&chain) {
                let visible = history.iter().rposition(|version| snapshot.sees(version));
                // If the snapshot sees no version, the first version stands in for the row.
                let version = &history[visible.unwrap_or(0)];
                if visible.is_some() {
                    self.execution.seen.insert(key.clone(), version.clone());
                }
                if !is_lazy {
                    self.record_read(&key, history, visible)?;
                }
                let is_found = if version.row.is_none() {
                    false
                } else if is_lazy {
                    history.iter().any(|version| is_scanned(prepared, &key, version))
                } else {
                    visible.is_some() && self.is_selected(version.row.as_ref())?
                };
                if is_found {
                    let version = version.clone();
                    self.execution.found.push_back(Found { key: key.clone(), version, is_recorded: !is_lazy });
                }
            }
        }
        if self.cx.config().server_details {
            self.meet_unindexed_rows()?;
            let uses_index = prepared.plan.uses_index(prepared);
            let stored_at = |version: &Version| if uses_index { version.indexed_at.0 } else { version.number };
            let place = |version: &Version| (prepared.plan.place(prepared, version.row.as_ref()), stored_at(version));
            self.execution.found.make_contiguous().sort_by_key(|found| place(&found.version));
        }
        self.execution.sort_found();
        self.execution.cursor.has_ended = true;
        Ok(())
    }

    /// Records the conflicts between a sequential scan and any `INSERT` that is waiting for another transaction.
    /// `PostgreSQL` stores a new row before it checks the row's keys. The scan therefore meets the row of a waiting
    /// `INSERT`, although the row is in no index yet.
    fn meet_unindexed_rows(&mut self) -> Result<(), Error> {
        let prepared = self.prepared;
        if prepared.plan.uses_index(prepared) {
            return Ok(());
        }
        let mut waiting = Vec::new();
        for other in self.database.open.values().filter_map(|transaction| transaction.execution.as_ref()) {
            if let Some(Write::Insert(key, _)) = other.writes.front()
                && key.index == prepared.table.key().id
            {
                waiting.push((key.clone(), other.txn));
            }
        }
        for (key, writer) in &waiting {
            let visible_version = None;
            self.check_read(key, visible_version, &[*writer])?;
        }
        Ok(())
    }

    /// Records the read of a row for serializable snapshot isolation. `visible` is the position in `history` of the
    /// version that the snapshot sees.
    fn record_read(&mut self, key: &Key, history: &[Version], visible: Option<usize>) -> Result<(), Error> {
        let prepared = self.prepared;
        let is_sequential = self.cx.config().server_details && !prepared.plan.uses_index(prepared);
        // The scan reads the visible version only if that version lies in the scanned ranges.
        let read_version =
            visible.map(|position| &history[position]).filter(|version| is_scanned(prepared, key, version));
        let later_versions = &history[visible.map_or(0, |position| position + 1)..];
        // The snapshot cannot see the later versions. Collect the writer of each later version that the scan meets.
        let mut writers = Vec::new();
        for (position, version) in later_versions.iter().enumerate() {
            let is_deletion = version.row.is_none();
            let is_met = if read_version.is_some() {
                // Every scan meets the direct successor of the version that it has read. A sequential scan also meets
                // the versions after the successor, except for a deletion.
                let is_successor = position == 0;
                is_successor || (is_sequential && !is_deletion)
            } else {
                !is_deletion && is_scanned(prepared, key, version)
            };
            if is_met {
                writers.push(version.writer);
            }
        }
        // A scan of a secondary index never reaches a row that has no version in the scanned ranges.
        let has_met_nothing = read_version.is_none() && writers.is_empty();
        if has_met_nothing && !prepared.plan.index.is_primary() {
            return Ok(());
        }
        self.check_read(key, read_version, &writers)
    }

    /// Applies the statement to a found row if the row matches, after taking any lock that the statement needs.
    fn visit(&mut self, snapshot: Snapshot, found: &Found) -> Result<(), Stop> {
        // The key may have had several rows. Look up the history that contains the found version. Version numbers only
        // grow, so the right history is the first that does not end before the found version.
        let contains_found =
            |history: &&[Version]| history.last().is_some_and(|last| last.number >= found.version.number);
        let chain = self.database.store.chain(&found.key);
        let mut history = histories_in(chain).find(contains_found).unwrap_or_default().to_vec();
        // A statement does not see its own writes.
        history.retain(|version| version.writer != self.txn || version.number < self.execution.first_write);
        let visible = history.iter().rposition(|version| snapshot.sees(version));
        if !found.is_recorded {
            self.record_read(&found.key, &history, visible)?;
        }
        let Some(visible) = visible else { return Ok(()) };
        let mut key = found.key.clone();
        let mut version = history[visible].clone();
        trace!(self.cx, "pg-row", key.fact());
        trace!(self.cx, "pg-locks");
        if let Some(mode) = self.prepared.action.mode()
            && self.is_selected(version.row.as_ref())?
        {
            // A `SELECT` computes its list before it locks the row.
            if let (Some(row), true) = (&version.row, self.prepared.action.is_read()) {
                self.prepared.check_outputs(row)?;
            }
            let locked = self.lock_latest(&key, mode, &history[visible..]);
            if locked.is_err() {
                // The statement has to wait, or has failed. After a wait, the row is visited again, and its read must
                // not be recorded twice.
                for queued in self.execution.found.iter_mut().take_while(|queued| queued.key == found.key) {
                    queued.is_recorded = true;
                }
            }
            let Some(latest) = locked? else { return Ok(()) };
            (key, version) = latest;
        }
        self.execution.seen.insert(key.clone(), version.clone());
        trace!(self.cx, "pg-matches");
        if let Some(row) = &version.row
            && self.is_selected(Some(row))?
        {
            trace!(self.cx, "pg-apply");
            self.apply(&key, row)?;
        }
        Ok(())
    }

    /// Locks a row, given its versions from the visible one on. Returns the key and the latest committed version to
    /// continue with, or `None` if `SKIP LOCKED` skips the row.
    fn lock_latest(&mut self, key: &Key, mode: Mode, versions: &[Version]) -> Result<Option<(Key, Version)>, Stop> {
        let visible = &versions[0];
        let later_versions = &versions[1..];
        let newer = later_versions.iter().rfind(|version| version.commit.is_some());
        trace!(self.cx, "pg-is-newer");
        if let Some(newer) = newer {
            trace!(self.cx, "pg-first-updater");
            let successor = &later_versions[0];
            let is_deleted = successor.row.is_none() && successor.moved_to.0.is_none();
            let is_write = !self.prepared.action.is_read();
            self.allow_newer(key, newer)
                .map_err(|error| if is_deleted && is_write { Error::ConcurrentDelete } else { error })?;
            trace!(self.cx, "pg-follow");
        }
        let mut key = key.clone();
        let mut version = newer.unwrap_or(visible).clone();
        // An update that changes the row's key leaves a deletion, whose `moved_to` is the new key. Follow such
        // deletions to the row's current key.
        while let Some(new_key) = version.moved_to.0.take() {
            self.execution.seen.insert(key, version.clone());
            let is_committed_after_move = |other: &&Version| other.number > version.number && other.commit.is_some();
            let versions_after_move: Vec<Version> =
                self.database.store.chain(&new_key).iter().filter(is_committed_after_move).cloned().collect();
            // The first history among these versions belongs to the moved row. Continue with that row's last version.
            if let Some([.., last]) = histories_in(&versions_after_move).next() {
                version = last.clone();
            }
            key = new_key;
        }
        if version.row.is_some() {
            trace!(self.cx, "pg-lock");
            // The queue for a row is attached to one version of it.
            let has_waited_here =
                self.database.locks.awaited_by(self.txn).is_some_and(|wait| *wait.resource.key() == key);
            let access = if has_waited_here && newer.is_none() { Access::Queued } else { mode.into() };
            self.database.note_key(self.txn, &key, access);
            let is_locked_by_other = self.wait_for_row(&key, mode).is_err();
            if is_locked_by_other && !self.may_wait(&Lock::row(self.txn, &key, mode))? {
                return Ok(None);
            }
            self.lock_row(&key, mode)?;
        }
        Ok(Some((key, version)))
    }
}
