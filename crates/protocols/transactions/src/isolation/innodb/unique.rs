//! Takes the locks of an insertion: the locks of the duplicate check, and the insert intention lock. The model is
//! `row0ins.cc` in `InnoDB`.
//!
//! The setting `server_details` makes the model follow a real server more closely.

use super::Request;
use crate::isolation::database::Database;
use crate::isolation::execution::{Execution, Stop};
use crate::isolation::key::{Key, Range};
use crate::isolation::language::Mode;
use crate::isolation::locks::{Form, Kind, Lock, Resource};
use crate::isolation::prepare::{Action, NewRows, Resolution};
use crate::isolation::races::Access;
use crate::isolation::{Cx, TxnId};
use consistory_kernel::trace;

impl Database {
    /// Checks that a key can be inserted into its index, and locks it. Returns a [`Stop`] if the statement must wait or
    /// the key has a duplicate.
    pub(in crate::isolation) fn admit_innodb(
        &mut self,
        cx: &mut Cx<'_>,
        execution: &Execution,
        key: &Key,
    ) -> Result<(), Stop> {
        let owner = execution.txn;
        self.lock_table(owner, key.index, Mode::Exclusive);
        let overwrites_duplicate = matches!(
            execution.prepared.action,
            Action::Insert(NewRows { resolution: Resolution::Update { .. } | Resolution::Replace, .. })
        );
        let mode = if overwrites_duplicate { Mode::Exclusive } else { Mode::Shared };
        trace!(cx, "my-is-duplicate");
        if key.index.is_primary() {
            self.check_row_key(cx, execution, Request { owner, key, kind: Kind::Record, mode })?;
        } else {
            self.check_unique_entry(cx, execution, Request { owner, key, kind: Kind::NextKey, mode })?;
        }
        trace!(cx, "my-is-absent");
        if !self.store.has_record(key) {
            trace!(cx, "my-intention");
            let next = self.entry_from(key);
            let intention = Lock { owner, resource: Resource::Insertion(key.clone()) };
            let request = Request { owner, key: &next, kind: Kind::InsertIntention, mode: Mode::Exclusive };
            self.wait_for(cx, intention, request)?;
            self.split_gap(key, &next);
        }
        trace!(cx, "my-lock-key");
        self.lock_for_write(cx, owner, key)?;
        trace!(cx, "my-append");
        Ok(())
    }

    /// Splits the grouped locks on the gap before `next`, into which `key` is inserted.
    fn split_gap(&mut self, key: &Key, next: &Key) {
        let mut lower_parts = Vec::new();
        for held in self.locks.at_mut(next) {
            if let (Resource::Gap(low, _), Form::Grouped(group, _)) = (&mut held.lock.resource, held.form) {
                lower_parts.push((core::mem::replace(low, key.clone()), group, held.statement));
            }
        }
        for (low, group, statement) in lower_parts {
            let form = self.join_gap_group(group, key);
            self.locks.add(Lock { owner: group.owner, resource: Resource::Gap(low, key.clone()) }, form, statement);
        }
    }

    /// Checks for a duplicate in the index that holds the rows.
    fn check_row_key(&mut self, cx: &mut Cx<'_>, execution: &Execution, request: Request<'_>) -> Result<(), Stop> {
        // A key that is not in the index needs no lock, with one exception. Suppose that the statement has waited for
        // a shared lock on a row, and the row was removed meanwhile. If `server_details` is off, the request is still
        // in the queue, and the statement takes that lock.
        let needs_lock_after_wait = request.mode == Mode::Shared && self.locks.is_awaited(&request.lock());
        self.note_key(request.owner, request.key, Access::Read);
        if !self.store.has_record(request.key) && !needs_lock_after_wait {
            return Ok(());
        }
        trace!(cx, "my-duplicate");
        self.transaction(request.owner).checks_duplicates = true;
        self.lock_and_keep(cx, request)?;
        if self.store.is_live(request.key) {
            return Err(Self::duplicate(&execution.prepared.table, request.key, request.key));
        }
        Ok(())
    }

    /// Checks for a duplicate in a secondary index. The check locks every entry that has the same unique values as the
    /// new entry. It also locks the gaps before and after these entries, at every isolation level.
    fn check_unique_entry(&mut self, cx: &mut Cx<'_>, execution: &Execution, request: Request<'_>) -> Result<(), Stop> {
        let table = &execution.prepared.table;
        let Some(unique) = table.indexes[request.key.index.position].unique_part(request.key) else { return Ok(()) };
        let range = Range::with_prefix(unique);
        self.note_range(request.owner, &range, Access::Read);
        let equal_entries: Vec<Key> = self.store.records(&range).cloned().collect();
        if equal_entries.is_empty() {
            return Ok(());
        }
        trace!(cx, "my-duplicate");
        self.transaction(request.owner).checks_duplicates = true;
        for key in &equal_entries {
            self.lock_and_keep(cx, Request { key, ..request })?;
            if self.store.is_live(key) {
                return Err(Self::duplicate(table, request.key, key));
            }
        }
        let next = self.entry_from(&range.end);
        // In shared mode, only the gap before the next entry is locked. In exclusive mode, that entry is locked too.
        if request.mode == Mode::Exclusive && !next.is_end() {
            return self.lock_and_keep(cx, Request { key: &next, ..request });
        }
        self.lock_gap(cx, Request { key: &next, ..request });
        Ok(())
    }

    /// Locks the row that an upsert is about to change.
    pub(in crate::isolation) fn lock_duplicate_row(
        &mut self,
        cx: &Cx<'_>,
        owner: TxnId,
        key: &Key,
    ) -> Result<(), Stop> {
        self.lock_and_keep(cx, Request { owner, key, kind: Kind::Record, mode: Mode::Exclusive })
    }

    /// Locks an entry that is about to be written. With `server_details`, an uncontended lock is implicit: the new
    /// version itself serves as the lock.
    pub(in crate::isolation) fn lock_for_write(&mut self, cx: &Cx<'_>, owner: TxnId, key: &Key) -> Result<(), Stop> {
        let request = Request { owner, key, kind: Kind::Record, mode: Mode::Exclusive };
        let lock = request.lock();
        // A lock that overtakes a waiting request is explicit too.
        let is_contended =
            || self.locks.must_wait(&lock) || self.locks.waiting.iter().any(|other| other.resource == lock.resource);
        if !cx.config().server_details || (!self.locks.holds(&lock) && is_contended()) {
            return self.lock_and_keep(cx, request);
        }
        // Versions are numbered by the store's count of writes.
        let next_version_number = self.store.writes + 1;
        self.locks.grant(lock, Form::Implicit(next_version_number));
        Ok(())
    }

    /// Locks an entry until the transaction ends.
    fn lock_and_keep(&mut self, cx: &Cx<'_>, request: Request<'_>) -> Result<(), Stop> {
        let keeps_lock = true;
        self.lock_entry(cx, request, keeps_lock)
    }
}
