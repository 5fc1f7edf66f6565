//! A locking scan, modelled on `row_search_mvcc` in `InnoDB`. It locks the index entries that it passes, the gaps
//! before them, and the rows that secondary entries point to.
//!
//! A "unique search" looks up one complete key of a unique index. A "record" is an entry that is physically in its
//! index, even if it is marked as deleted. The "server" is the layer of `MySQL` that asks `InnoDB` for rows.
//! The primary index is the index that "holds rows". The markers `my-…` refer to lines of the pseudocode for `MySQL`.

use super::Request;
use crate::isolation::catalog::{Index, bits};
use crate::isolation::execution::{Cursor, Executor, Found, Stop};
use crate::isolation::key::{Key, Range};
use crate::isolation::language::{Expression, Mode, Order};
use crate::isolation::locks::{Kind, Lock};
use crate::isolation::prepare::{Action, Prepared};
use crate::isolation::races::Access;
use crate::isolation::store::Row;
use consistory_kernel::trace;

/// The part of a locking scan that covers one range of its index.
#[derive(Clone, Copy)]
struct RangeScan<'a> {
    prepared: &'a Prepared,
    index: &'a Index,
    range: &'a Range,
    mode: Mode,
    /// Whether the isolation level is at least repeatable read.
    is_repeatable: bool,
}

impl RangeScan<'_> {
    /// Returns whether at most one entry can match.
    fn is_unique(self) -> bool {
        self.range.point().is_some_and(|point| self.index.unique_part(point).is_some())
    }

    fn is_descending(self) -> bool {
        // The entries with one value of all indexed columns are read forwards, unless the order involves the row's key.
        let is_one_value = self.range.point().is_some_and(|point| point.values.len() == self.index.columns.len());
        let is_indexed = |term: &Order| (term.value.column_mask() & !bits(&self.index.columns)) == 0;
        let needs_no_order = is_one_value && self.prepared.order.iter().all(is_indexed) && !self.prepared.is_extreme();
        self.prepared.plan.is_descending && !self.is_unique() && !needs_no_order
    }

    /// Returns whether a `SELECT` looks up one value, and reads its entries backwards. A list of values is scanned as
    /// ranges instead, even if they are all equal.
    fn is_backward_lookup(self) -> bool {
        let Prepared { plan, action, filter, .. } = self.prepared;
        let is_list = |term: &Expression| matches!(term, Expression::In(value, list) if list.len() > 1 && value.column_mask() == bits(&self.index.columns[..1]));
        let is_lookup = plan.ranges.len() == 1 && self.range.point().is_some() && !self.prepared.is_extreme();
        let mut terms = filter.condition.iter().flat_map(|condition| condition.conjuncts());
        self.is_descending() && action.is_read() && is_lookup && !terms.any(is_list)
    }

    /// Returns whether the scan is a semi-consistent read. A semi-consistent read first tests a row's last committed
    /// version. If that version does not match, the scan skips the row without waiting for its lock.
    fn is_semi_consistent(self) -> bool {
        let is_update = matches!(self.prepared.action, Action::Update(_));
        let is_primary_index_scan = self.index.id.is_primary() && !self.is_unique();
        let needs_sort = !self.prepared.plan.is_ordered;
        !self.is_repeatable && is_update && is_primary_index_scan && !needs_sort
    }

    /// Returns whether the scan uses a secondary index and locks the row of each entry too.
    fn locks_rows(self) -> bool {
        let needs_row = self.mode == Mode::Exclusive || !self.prepared.plan.is_covering;
        !self.index.id.is_primary() && needs_row
    }

    /// Returns whether the scan uses index condition pushdown, which tests an entry before it fetches the row.
    fn has_pushdown(self) -> bool {
        let plan = &self.prepared.plan;
        self.locks_rows() && self.prepared.action.is_read() && !plan.is_covering && !self.is_backward_lookup()
    }

    /// Returns whether a row passes index condition pushdown. Pushdown tests only the terms of the condition that can
    /// be evaluated from the index's columns.
    fn passes_pushdown(self, row: &Row) -> bool {
        if !self.has_pushdown() || self.is_unique() {
            return true;
        }
        // Sets of columns are bit masks.
        let indexed = bits(&self.prepared.table.order_of(self.index));
        let terms = self.prepared.filter.condition.iter().flat_map(|condition| condition.conjuncts());
        let uses_only_indexed_columns = |term: &&Expression| (term.column_mask() & !indexed) == 0;
        terms.filter(uses_only_indexed_columns).all(|term| term.holds(row))
    }
}

impl Executor<'_, '_> {
    pub(super) fn locking_scan(&mut self, mode: Mode) -> Result<(), Stop> {
        let prepared = self.prepared;
        let table = &prepared.table;
        let index = prepared.index();
        self.database.lock_table(self.txn, index.id, mode);
        let assigned: Vec<usize> = prepared.action.assignments().iter().map(|assignment| assignment.column).collect();
        let needs_sort = !prepared.plan.is_ordered;
        let indexed = table.order_of(index);
        let is_update = !assigned.is_empty();
        // An update also writes the columns with `ON UPDATE CURRENT_TIMESTAMP`.
        let is_written = |column: &usize| assigned.contains(column) || table.columns()[*column].has_update_time;
        let updates_scanned_index = is_update && indexed.iter().any(is_written);
        let is_ordered_update = is_update && !prepared.order.is_empty();
        // A buffered statement first finds all its rows, and only then returns or changes them.
        let is_buffered = needs_sort || updates_scanned_index || is_ordered_update;
        while !self.execution.cursor.has_ended {
            if !is_buffered {
                self.apply_found()?;
            }
            let has_enough_rows = prepared.plan.is_ordered
                && self.execution.reaches_limit(self.execution.rows.len() + self.execution.found.len());
            if !has_enough_rows && let Some(range) = prepared.plan.ranges.get(self.execution.cursor.ranges_done) {
                let is_repeatable = self.execution.is_repeatable();
                self.advance(RangeScan { prepared, index, range, mode, is_repeatable })?;
            } else {
                self.execution.cursor.has_ended = true;
                self.execution.sort_found();
            }
        }
        self.apply_found()?;
        self.see_unscanned_rows();
        Ok(())
    }

    /// A scan of a secondary index may never visit the rows that fail its condition. The property checks still count
    /// those rows as read, so this method adds them to the versions that the statement has seen.
    fn see_unscanned_rows(&mut self) {
        if self.prepared.plan.index.is_primary() {
            return;
        }
        let filter = &self.prepared.filter;
        for key in filter.ranges.iter().flat_map(|range| self.database.store.keys(range)) {
            if let Some(version) = self.database.store.current(key, self.txn)
                && !filter.selects(version.row.as_ref())
            {
                self.execution.seen.entry(key.clone()).or_insert(version.clone());
            }
        }
    }

    /// Visits the next key of the current range. If there is none, locks the end of the range and moves on to the next
    /// range.
    fn advance(&mut self, scan: RangeScan<'_>) -> Result<(), Stop> {
        let Cursor { done: last_processed, waited_at, .. } = &self.execution.cursor;
        // Narrow the range to what is left: the keys after the last processed key. After a wait, the scan resumes at
        // the key for which it has waited.
        let mut remaining = scan.range.clone();
        let next = if scan.is_descending() {
            // A descending scan starts by locking the gap above its range.
            if last_processed.is_none() && scan.is_repeatable {
                let above = self.database.entry_from(&remaining.end);
                let request = Request { owner: self.txn, key: &above, kind: Kind::Gap, mode: scan.mode };
                self.database.lock_gap(self.cx, request);
            }
            if let Some(last_processed) = last_processed {
                remaining.end = remaining.end.min(last_processed.clone());
            }
            if let Some(waited_at) = waited_at {
                remaining.end = remaining.end.min(waited_at.after());
            }
            self.database.store.keys(&remaining).next_back()
        } else {
            if let Some(last_processed) = last_processed {
                remaining.start = remaining.start.max(last_processed.after());
            }
            if let Some(waited_at) = waited_at {
                remaining.start = remaining.start.max(waited_at.clone());
            }
            self.database.store.keys(&remaining).next()
        };
        let next = next.cloned();
        if !scan.is_repeatable {
            // No gap lock records which insertions the scan could have met.
            self.database.note_range(self.txn, &remaining, Access::Read);
        }
        if let Some(key) = next {
            let result = self.visit_entry(scan, &key);
            if matches!(result, Err(Stop::Wait(_))) {
                self.execution.cursor.waited_at = Some(key.clone());
            }
            let has_search_ended = result?;
            self.execution.cursor.done = Some(key);
            if !has_search_ended {
                return Ok(());
            }
        } else {
            self.lock_range_end(scan)?;
        }
        self.execution.cursor = Cursor { ranges_done: self.execution.cursor.ranges_done + 1, ..Cursor::default() };
        Ok(())
    }

    /// Locks an entry and its row, and adds the row to `execution.found` if it matches. Returns `true` if the scan is a
    /// unique search and has found its entry, so that the rest of the range can be skipped.
    fn visit_entry(&mut self, scan: RangeScan<'_>, entry: &Key) -> Result<bool, Stop> {
        let RangeScan { prepared, index, mode, is_repeatable, .. } = scan;
        let owner = self.txn;
        let key = prepared.table.row_key(entry);
        // Take the row's last version that is committed or was written by this transaction. If another transaction has
        // written a newer version, that transaction holds the row's lock.
        let version = self.database.store.current(&key, owner).cloned();
        let row = version.as_ref().and_then(|version| version.row.clone());
        // Ignore the row if an update has moved the row to another entry of this index.
        let row = row.filter(|row| index.entry(&key, row) == *entry);
        // A primary entry is always current. A secondary entry is current only if it still leads to a row.
        let is_current_entry = row.is_some() || index.id.is_primary();
        let is_match = self.is_selected(row.as_ref())?;
        let is_record = self.database.store.has_record(entry);
        if is_record {
            trace!(self.cx, "my-row", entry.fact());
            trace!(self.cx, "my-version");
            // The gap before the entry needs no lock if no matching key can be inserted there. That is so if the entry
            // is exactly the range's lower bound, or if a unique search has found an entry that is not deleted.
            let is_start = index.id.is_primary() && *entry == scan.range.start && !scan.is_descending();
            let is_gap_irrelevant = is_start || (scan.is_unique() && self.database.store.is_live(entry));
            let kind = if is_repeatable && !is_gap_irrelevant { Kind::NextKey } else { Kind::Record };
            if kind == Kind::NextKey {
                trace!(self.cx, "my-gap");
            }
            trace!(self.cx, "my-is-semi-consistent");
            let has_waited_here = self.execution.cursor.waited_at.as_ref() == Some(entry);
            if scan.is_semi_consistent() && !is_match && !has_waited_here {
                trace!(self.cx, "my-skip");
                // The attempt to lock the row makes a writer's implicit lock explicit. If the row is free, its lock is
                // taken and released, which leaves a group.
                let locks = &mut self.database.locks;
                locks.make_explicit(entry);
                let request = Request { owner, key: entry, kind, mode };
                let lock = request.lock();
                if self.cx.config().server_details && !locks.holds(&lock) && !locks.must_wait(&lock) {
                    locks.join_group(request.group());
                }
            } else {
                trace!(self.cx, "my-lock");
                let locks_row = scan.locks_rows() && row.as_ref().is_some_and(|row| scan.passes_pushdown(row));
                // Below repeatable read, the lock on a row that does not match is released again. The exception is a
                // read of a single unique key. The optimizer performs that read before the query runs, and keeps
                // the lock.
                let is_single_lookup = scan.is_unique() && prepared.plan.ranges.len() == 1 && prepared.action.is_read();
                let keeps_lock = is_repeatable || is_match || (is_single_lookup && row.is_some());
                let request = Request { owner, key: entry, kind, mode };
                if !self.lock_with_row(request, locks_row.then_some(&key), keeps_lock)? {
                    return Ok(false);
                }
                trace!(self.cx, "my-matches");
            }
        }
        if is_current_entry && let Some(version) = version {
            self.execution.seen.insert(key.clone(), version.clone());
            if is_match {
                trace!(self.cx, "my-apply");
                // Only `PostgreSQL` has to record its reads, so `is_recorded` is always `true` here.
                self.execution.found.push_back(Found { key, version, is_recorded: true });
            }
        }
        Ok(scan.is_unique() && is_record && is_current_entry)
    }

    /// Locks an entry, and then its `row` if one is given. Returns `false` if `SKIP LOCKED` passes over either.
    fn lock_with_row(&mut self, request: Request<'_>, row: Option<&Key>, keeps_lock: bool) -> Result<bool, Stop> {
        let lock = request.lock();
        let row_request = row.map(|key| Request { key, kind: Kind::Record, ..request });
        // The entry stays locked while the statement waits for its row, but no longer if the row then does not match.
        let waits_for_row = row_request.is_some_and(|row_request| self.database.locks.must_wait(&row_request.lock()));
        if self.execution.cursor.provisional.take_if(|entry| entry == request.key).is_some() && !keeps_lock {
            self.database.locks.release_if(request.owner, &|held| held.lock == lock);
            return row_request.map_or(Ok(true), |row_request| self.lock_or_skip(row_request, keeps_lock));
        }
        let is_new = !self.database.locks.holds(&lock);
        if !self.lock_or_skip(request, keeps_lock || waits_for_row)? {
            return Ok(false);
        }
        if is_new && waits_for_row && self.cx.config().server_details {
            self.execution.cursor.provisional = Some(request.key.clone());
        }
        let Some(row_request) = row_request else { return Ok(true) };
        trace!(self.cx, "my-lock-row");
        self.lock_or_skip(row_request, keeps_lock)
    }

    /// Locks an entry. Returns `false` if `SKIP LOCKED` passes over it instead.
    ///
    /// If `keeps_lock` is `false` and the lock is free, the lock is released again at once.
    fn lock_or_skip(&mut self, request: Request<'_>, keeps_lock: bool) -> Result<bool, Stop> {
        self.database.locks.make_explicit(request.key);
        if self.database.locks.must_wait(&request.lock()) && !self.may_wait(&request.lock())? {
            return Ok(false);
        }
        self.database.lock_entry(self.cx, request, keeps_lock)?;
        Ok(true)
    }

    /// Locks the gap or the entry at which a scan finds that its range has ended.
    fn lock_range_end(&mut self, scan: RangeScan<'_>) -> Result<(), Stop> {
        let RangeScan { range, index, mode, is_repeatable, .. } = scan;
        let waited_at = self.execution.cursor.waited_at.as_ref();
        if scan.is_descending() {
            // An entry was passed over if it is deleted, or if `SKIP LOCKED` has found its row locked.
            let is_locked =
                |entry| self.database.locks.must_wait(&Lock::row(self.txn, &scan.prepared.table.row_key(entry), mode));
            let was_found =
                |entry| self.database.store.is_live(entry) && !(self.execution.has_skipped && is_locked(entry));
            if scan.is_backward_lookup() && !self.database.store.records(range).any(was_found) {
                // A read by equality that finds nothing locks only the gap before the entry at which it stops.
                let before = self.database.entry_before(&range.start);
                let is_index_start = before.values.is_empty();
                if is_repeatable && !is_index_start {
                    self.database.lock_gap(self.cx, Request { owner: self.txn, key: &before, kind: Kind::Gap, mode });
                }
                return Ok(());
            }
            // Continue below the range. If the statement has waited for an entry there, resume at that entry.
            let end = waited_at.map_or_else(|| range.start.clone(), |key| key.after().min(range.start.clone()));
            return self.lock_beyond(scan, &Range { end, ..Range::all(index.id) });
        }
        // Continue above the range. If the statement has waited for an entry there, resume at that entry.
        let start = waited_at.map_or(&range.end, |key| key.max(&range.end)).clone();
        let next = self.database.entry_from(&start);
        // `InnoDB` itself recognises where an equality search ends. At repeatable read and above, it also recognises
        // where a range of the primary index ends. In all other cases, the server must see an entry beyond the range.
        let innodb_detects_end = range.point().is_some() || (index.id.is_primary() && is_repeatable);
        if !innodb_detects_end {
            let beyond = Range { start, ..Range::all(index.id) };
            return if scan.is_semi_consistent() { Ok(()) } else { self.lock_beyond(scan, &beyond) };
        }
        // A range that ends exactly at an existing row needs no lock on the gap after that row. If the row is the last
        // in the index, however, every scan except a unique search still locks the gap.
        let ends_at_row =
            index.id.is_primary() && range.last().is_some_and(|last| self.database.store.has_record(&last));
        let locks_index_end = next.is_end() && !scan.is_unique();
        if is_repeatable && (!ends_at_row || locks_index_end) {
            trace!(self.cx, "my-last-gap");
            self.database.lock_gap(self.cx, Request { owner: self.txn, key: &next, kind: Kind::Gap, mode });
        }
        Ok(())
    }

    /// Locks the entries beyond a range, up to the first entry that is not deleted. The server needs to see that
    /// entry to know that the range has ended.
    fn lock_beyond(&mut self, scan: RangeScan<'_>, beyond: &Range) -> Result<(), Stop> {
        let RangeScan { prepared, mode, is_repeatable, .. } = scan;
        let owner = self.txn;
        let kind = if is_repeatable { Kind::NextKey } else { Kind::Record };
        let mut remaining = beyond.clone();
        loop {
            let next = if scan.is_descending() {
                self.database.store.records(&remaining).next_back()
            } else {
                self.database.store.records(&remaining).next()
            };
            let Some(entry) = next.cloned() else { break };
            trace!(self.cx, "my-next-row", entry.fact());
            let is_deleted = self.database.store.current(&entry, owner).is_some_and(|version| version.row.is_none());
            let key = prepared.table.row_key(&entry);
            let locks_row = scan.locks_rows() && !scan.has_pushdown() && !is_deleted;
            // Only an ascending scan below repeatable read releases the lock again.
            let keeps_lock = is_repeatable || scan.is_descending();
            // Store this entry in the cursor in advance, so that the scan resumes here if one of the next two locks has
            // to wait. If neither waits, the cursor gets its previous value back.
            let previous_waited_at = self.execution.cursor.waited_at.replace(entry.clone());
            let request = Request { owner, key: &entry, kind, mode };
            let is_locked = self.lock_with_row(request, locks_row.then_some(&key), keeps_lock)?;
            self.execution.cursor.waited_at = previous_waited_at;
            if is_locked && !is_deleted {
                return Ok(());
            }
            if scan.is_descending() {
                remaining.end = entry;
            } else {
                remaining.start = entry.after();
            }
        }
        // The scan has run out of entries. An ascending scan then locks the gap at the end of the index.
        if is_repeatable && !scan.is_descending() {
            trace!(self.cx, "my-last-gap");
            self.database.lock_gap(self.cx, Request { owner, key: &beyond.end, kind: Kind::Gap, mode });
        }
        Ok(())
    }
}
