//! Takes the locks of an insertion: the locks of the duplicate check, and the insert intention lock. The model is
//! `row0ins.cc` in `InnoDB`.
//!
//! The setting `server_details` makes the model follow a real server more closely.

use super::Request;
use crate::isolation::execution::{Executor, Stop};
use crate::isolation::key::{Key, Range};
use crate::isolation::language::Mode;
use crate::isolation::locks::{Form, Kind, Lock, Resource};
use crate::isolation::prepare::{Action, NewRows, Resolution};
use crate::isolation::races::Access;
use consistory_kernel::trace;

impl Executor<'_, '_> {
    /// Checks that a key can be inserted into its index, and locks it. Returns a [`Stop`] if the statement must wait or
    /// the key has a duplicate.
    pub(in crate::isolation) fn admit_innodb(&mut self, key: &Key) -> Result<(), Stop> {
        let owner = self.txn;
        self.database.lock_table(owner, key.index, Mode::Exclusive);
        let overwrites_duplicate = matches!(
            self.prepared.action,
            Action::Insert(NewRows { resolution: Resolution::Update { .. } | Resolution::Replace, .. })
        );
        let mode = if overwrites_duplicate { Mode::Exclusive } else { Mode::Shared };
        trace!(self.cx, "my-is-duplicate");
        if key.index.is_primary() {
            self.check_row_key(Request { owner, key, kind: Kind::Record, mode })?;
        } else {
            self.check_unique_entry(Request { owner, key, kind: Kind::NextKey, mode })?;
        }
        trace!(self.cx, "my-is-absent");
        if !self.database.store.has_record(key) {
            trace!(self.cx, "my-intention");
            let next = self.database.entry_from(key);
            let intention = Lock { owner, resource: Resource::Insertion(key.clone()) };
            let request = Request { owner, key: &next, kind: Kind::InsertIntention, mode: Mode::Exclusive };
            self.database.wait_for(self.cx, intention, request)?;
            self.split_gap(key, &next);
        }
        trace!(self.cx, "my-lock-key");
        self.lock_for_write(key)?;
        trace!(self.cx, "my-append");
        Ok(())
    }

    /// Splits the grouped locks on the gap before `next`, into which `key` is inserted.
    fn split_gap(&mut self, key: &Key, next: &Key) {
        let mut lower_parts = Vec::new();
        for held in self.database.locks.at_mut(next) {
            if let (Resource::Gap(low, _), Form::Grouped(group, _)) = (&mut held.lock.resource, held.form) {
                lower_parts.push((core::mem::replace(low, key.clone()), group, held.statement));
            }
        }
        for (low, group, statement) in lower_parts {
            let form = self.database.join_gap_group(group, key);
            let resource = Resource::Gap(low, key.clone());
            self.database.locks.add(Lock { owner: group.owner, resource }, form, statement);
        }
    }

    /// Checks for a duplicate in the index that holds the rows.
    fn check_row_key(&mut self, request: Request<'_>) -> Result<(), Stop> {
        // A key that is not in the index needs no lock, with one exception. Suppose that the statement has waited for
        // a shared lock on a row, and the row was removed meanwhile. If `server_details` is off, the request is still
        // in the queue, and the statement takes that lock.
        let needs_lock_after_wait = request.mode == Mode::Shared && self.database.locks.is_awaited(&request.lock());
        self.database.note_key(request.owner, request.key, Access::Read);
        if !self.database.store.has_record(request.key) && !needs_lock_after_wait {
            return Ok(());
        }
        trace!(self.cx, "my-duplicate");
        self.database.transaction(request.owner).checks_duplicates = true;
        self.lock_and_keep(request)?;
        if self.database.store.is_live(request.key) {
            return Err(self.duplicate(request.key, request.key));
        }
        Ok(())
    }

    /// Checks for a duplicate in a secondary index. The check locks every entry that has the same unique values as the
    /// new entry. It also locks the gaps before and after these entries, at every isolation level.
    fn check_unique_entry(&mut self, request: Request<'_>) -> Result<(), Stop> {
        let table = &self.prepared.table;
        let Some(unique) = table.indexes[request.key.index.position].unique_part(request.key) else { return Ok(()) };
        let range = Range::with_prefix(unique);
        self.database.note_range(request.owner, &range, Access::Read);
        let equal_entries: Vec<Key> = self.database.store.records(&range).cloned().collect();
        if equal_entries.is_empty() {
            return Ok(());
        }
        trace!(self.cx, "my-duplicate");
        self.database.transaction(request.owner).checks_duplicates = true;
        for key in &equal_entries {
            self.lock_and_keep(Request { key, ..request })?;
            if self.database.store.is_live(key) {
                return Err(self.duplicate(request.key, key));
            }
        }
        let next = self.database.entry_from(&range.end);
        // In shared mode, only the gap before the next entry is locked. In exclusive mode, that entry is locked too.
        if request.mode == Mode::Exclusive && !next.is_end() {
            return self.lock_and_keep(Request { key: &next, ..request });
        }
        self.database.lock_gap(self.cx, Request { key: &next, ..request });
        Ok(())
    }

    /// Locks the row that an upsert is about to change.
    pub(in crate::isolation) fn lock_duplicate_row(&mut self, key: &Key) -> Result<(), Stop> {
        self.lock_and_keep(Request { owner: self.txn, key, kind: Kind::Record, mode: Mode::Exclusive })
    }

    /// Locks an entry that is about to be written. With `server_details`, an uncontended lock is implicit: the new
    /// version itself serves as the lock.
    pub(in crate::isolation) fn lock_for_write(&mut self, key: &Key) -> Result<(), Stop> {
        let request = Request { owner: self.txn, key, kind: Kind::Record, mode: Mode::Exclusive };
        let lock = request.lock();
        // A lock that overtakes a waiting request is explicit too.
        let locks = &self.database.locks;
        let is_contended =
            || locks.must_wait(&lock) || locks.waiting.iter().any(|other| other.resource == lock.resource);
        if !self.cx.config().server_details || (!locks.holds(&lock) && is_contended()) {
            return self.lock_and_keep(request);
        }
        // Versions are numbered by the store's count of writes.
        let next_version_number = self.database.store.writes + 1;
        self.database.locks.grant(lock, Form::Implicit(next_version_number));
        Ok(())
    }

    /// Locks an entry until the transaction ends.
    fn lock_and_keep(&mut self, request: Request<'_>) -> Result<(), Stop> {
        let keeps_lock = true;
        self.database.lock_entry(self.cx, request, keeps_lock)
    }
}
