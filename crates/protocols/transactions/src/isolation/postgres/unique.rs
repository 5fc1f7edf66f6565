//! The check of a unique index, which waits for any open transaction that has written the same key.

use crate::isolation::error::Error;
use crate::isolation::execution::{Executor, Stop};
use crate::isolation::key::{Key, Range};
use crate::isolation::language::{Mode, Statement};
use crate::isolation::races::Access;
use consistory_kernel::trace;

impl Executor<'_, '_> {
    /// Checks that a key can be inserted into its index. A key of the index that stores the table's rows is also
    /// locked.
    pub(in crate::isolation) fn admit_postgres(&mut self, key: &Key) -> Result<(), Stop> {
        let existing = self.find_duplicate(key)?;
        if existing.is_none() && key.index.is_primary() {
            self.lock_row(key, Mode::Exclusive)?;
        }
        trace!(self.cx, "pg-exists");
        if let Some(existing) = existing {
            trace!(self.cx, "pg-duplicate");
            // If the insertion also causes a serialization failure, report that failure instead of the duplicate. A
            // retry of the transaction might not attempt this insertion at all.
            self.check_insertion(key)?;
            return Err(self.duplicate(key, &existing));
        }
        trace!(self.cx, "pg-append");
        Ok(())
    }

    /// Returns the live entry that has the same unique values as `new`, if any. The check waits only for
    /// uncommitted writes. A committed duplicate is found at once, even if its row is locked.
    pub(in crate::isolation) fn find_duplicate(&mut self, new: &Key) -> Result<Option<Key>, Stop> {
        let table = &self.prepared.table;
        let Some(unique) = table.indexes[new.index.position].unique_part(new) else { return Ok(None) };
        let range = Range::with_prefix(unique);
        self.database.note_range(self.txn, &range, Access::Read);
        for entry in &self.database.store.records(&range).cloned().collect::<Vec<_>>() {
            let key = table.row_key(entry);
            self.database.note_key(self.txn, &key, Access::Read);
            if self.database.store.latest(&key).is_some_and(|version| version.commit.is_none()) {
                self.wait_for_row(&key, Mode::Exclusive)?;
            }
            if self.database.store.is_live(entry) {
                return Ok(Some(entry.clone()));
            }
        }
        Ok(None)
    }

    /// Checks that an upsert may continue with the existing row, and locks that row if `is_write` is set.
    pub(in crate::isolation) fn accept_duplicate(&mut self, key: &Key, is_write: bool) -> Result<(), Stop> {
        if is_write {
            self.database.note_key(self.txn, key, Access::Write);
            self.lock_row(key, Mode::Exclusive)?;
        }
        trace!(self.cx, "pg-upsert");
        let Some(existing) = self.database.store.latest(key) else { return Ok(()) };
        // An SQL upsert must not change a row twice. The simulator's own upsert, written `write x 1`, may do so.
        let is_sql = matches!(self.execution.statement, Statement::Query(_));
        let is_from_this_statement = existing.writer == self.txn && existing.number >= self.execution.first_write;
        if is_write && is_sql && is_from_this_statement {
            return Err(Error::AffectedTwice.into());
        }
        if !self.database.current_snapshot(self.txn).sees(existing) {
            // This fails with a serialization error at repeatable read and above.
            self.allow_newer(key, existing)?;
        }
        Ok(())
    }
}
