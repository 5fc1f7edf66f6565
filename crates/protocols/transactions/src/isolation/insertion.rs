//! `INSERT` in both engines: the values and the id of each row, and what an upsert does about a duplicate.
//!
//! An "id" is the value of a generated column, such as `AUTO_INCREMENT`. The "arbiters" of a statement are the unique
//! indexes whose duplicates it resolves instead of failing.

use super::Engine;
use super::catalog::Table;
use super::error::Error;
use super::execution::{Executor, Stop};
use super::key::{Key, Range};
use super::language::{Expression, Value};
use super::prepare::{NewRows, Resolution};
use super::races::Access;
use super::sessions::Record;
use super::store::Row;
use super::writes::Write;
use consistory_kernel::trace;

/// The progress of an `INSERT` with its current row.
#[derive(Clone, Debug, Hash)]
pub(super) enum Stage {
    /// The statement takes its next row, once the previous row's writes are done.
    Next,
    /// The row has been computed, and is about to be inserted.
    Proposed(Row),
    /// The row is being written to the indexes. `first_write` is the number of the first version that is written for
    /// it.
    Writing { key: Key, row: Row, first_write: u32 },
    /// The row has the same unique key as an existing entry.
    Conflict { row: Row, existing: Key },
}

impl Executor<'_, '_> {
    pub(super) fn insert(&mut self, new_rows: &NewRows) -> Result<(), Stop> {
        // A row passes through at most three stages for each index in which it has a duplicate. More are possible only
        // if a mutant has left an entry whose row is gone.
        let stages_max = 3 * (self.prepared.table.indexes.len() + 2) * new_rows.rows.len();
        for _ in 0..=stages_max {
            // Resolving a conflict may have queued an update or a deletion of the existing row. Finish those writes
            // first. The new row's own writes can hit a duplicate, so the arm for `Stage::Writing` handles them.
            if !matches!(self.execution.stage, Stage::Writing { .. }) {
                self.finish_writes()?;
            }
            self.execution.stage = match self.execution.stage.clone() {
                Stage::Next => {
                    let Some(values) = new_rows.rows.get(self.execution.inserted) else { return Ok(()) };
                    self.execution.inserted += 1;
                    self.new_row(new_rows, values)?.map_or(Stage::Next, Stage::Proposed)
                }
                Stage::Proposed(row) => self.propose(new_rows, row)?,
                Stage::Writing { key, row, first_write } => match self.finish_writes() {
                    Ok(()) => {
                        self.skip_past_id(self.id_of(&row));
                        self.discard_used_ids(&row);
                        self.execution.rows.push((key, row));
                        self.execution.affected += 1;
                        Stage::Next
                    }
                    Err(Stop::Duplicate { existing, .. }) if self.resolves(new_rows, &existing) => {
                        // Take back the parts of the new row that have been written.
                        self.execution.writes.clear();
                        self.execution.changes.retain(|change| change.new.number < first_write);
                        self.database.undo_from(self.cx, self.txn, first_write);
                        Stage::Conflict { row, existing }
                    }
                    Err(stop) => return Err(stop),
                },
                Stage::Conflict { row, existing } => self.resolve(new_rows, row, &existing)?,
            };
        }
        self.cx.halt("isolation.halted");
        Err(Error::refused("INSERT").into())
    }

    /// Computes a row from the expressions that the statement gives for its columns. Returns `None` if `INSERT IGNORE`
    /// skips the row.
    fn new_row(&mut self, new_rows: &NewRows, given: &[Option<Expression>]) -> Result<Option<Row>, Error> {
        let table = &self.prepared.table;
        let is_ignoring = new_rows.resolution == Resolution::Ignore;
        // A real `INSERT IGNORE` would store the nearest value that fits the column, which is not simulated.
        let refuse_if_ignoring =
            |error| if is_ignoring { Error::refused("INSERT IGNORE of a value that does not fit") } else { error };
        // Error messages say which of the statement's rows has failed.
        let row_number = self.execution.inserted;
        let convert = |column: usize, value: &Value| table.store(column, value, row_number);
        let mut values = Vec::new();
        for (column, value) in given.iter().enumerate() {
            let value = value.as_ref().map_or(Ok(Value::Null), |value| value.evaluate(&[]))?;
            // Convert the value to the column's type.
            values.push(convert(column, &value).map_err(refuse_if_ignoring)?);
        }
        let is_mysql = self.cx.config().engine == Engine::MySql;
        // An id is generated if the row gives none. `MySQL` also generates an id in place of `NULL` or 0.
        let asks_for_id = |value: &Value| is_mysql && (value.is_null() || *value == Value::Integer(0));
        self.execution.has_generated_id = false;
        if let Some(column) = generated_column(table)
            && (given[column].is_none() || asks_for_id(&values[column]))
        {
            // `PostgreSQL` always uses up an id. `MySQL` first tests the constraints with 0 as the id, and uses up no
            // id for a row that violates them.
            values[column] = Value::Integer(0);
            let is_rejected_early = is_mysql && table.checked_row(values.clone()).is_err();
            if !is_rejected_early {
                let id = Value::Integer(self.next_id(new_rows.rows.len()));
                values[column] = convert(column, &id)?;
                self.execution.has_generated_id = true;
            }
        }
        match table.checked_row(values) {
            Err(Error::Check { .. }) if is_ignoring => Ok(None),
            result => result.map(Some).map_err(refuse_if_ignoring),
        }
    }

    /// Returns the first unused id that the statement has reserved, after reserving ids if necessary. A rollback does
    /// not free reserved ids.
    ///
    /// `PostgreSQL` reserves a new id for each row. `MySQL` reserves ids for all the statement's remaining rows at
    /// once.
    /// `row_count` is the total number of the statement's rows.
    fn next_id(&mut self, row_count: usize) -> i64 {
        if self.cx.config().engine == Engine::Postgres || self.execution.ids.is_empty() {
            // `ids` is `0..0` until the statement has reserved ids.
            let is_first_reservation = self.execution.ids.end == 0;
            let count = match self.cx.config().engine {
                Engine::MySql if is_first_reservation => row_count,
                // Reserve ids for the current row and all later rows. `inserted` already counts the current row.
                Engine::MySql => row_count + 1 - self.execution.inserted,
                Engine::Postgres => 1,
            };
            // The counter is treated as a key beyond the table's rows.
            self.database.note_key(self.txn, &Range::all(self.prepared.table.key().id).end, Access::Write);
            let first = self.first_free_id();
            self.execution.ids = first..first.saturating_add(i64::try_from(count).unwrap_or(1));
            self.set_first_free_id(self.execution.ids.end);
        }
        self.execution.ids.start
    }

    /// Discards the reserved ids up to and including the id of an inserted row.
    fn discard_used_ids(&mut self, row: &Row) {
        let used_id = self.id_of(row).unwrap_or(0);
        self.execution.ids.start = self.execution.ids.start.max(used_id.saturating_add(1));
    }

    /// Advances `MySQL`'s id counter past the new id of an updated row.
    pub(super) fn advance_id_counter(&mut self, old: &Row, new: &Row) {
        let id = self.id_of(new);
        if id != self.id_of(old) {
            self.skip_past_id(id);
        }
    }

    /// In `MySQL`, makes all ids that are generated later greater than `id`.
    fn skip_past_id(&mut self, id: Option<i64>) {
        if let Some(id) = id
            && self.cx.config().engine == Engine::MySql
            && id >= self.first_free_id()
        {
            self.set_first_free_id(id.saturating_add(1));
        }
    }

    fn first_free_id(&self) -> i64 {
        let table = &self.prepared.table;
        self.database.ids.get(&table.key().id.table).copied().unwrap_or(table.definition.first_id)
    }

    fn set_first_free_id(&mut self, id: i64) {
        let table = self.prepared.table.key().id.table;
        self.database.ids.insert(table, id);
        self.cx.persist(Record::Ids(table, id));
    }

    /// Starts to write a row, or returns `Stage::Conflict`. Only `PostgreSQL` looks for a duplicate in the arbiters
    /// before it writes.
    fn propose(&mut self, new_rows: &NewRows, row: Row) -> Result<Stage, Stop> {
        let table = &self.prepared.table;
        // The row's key consists of its values in the key columns. A table without key columns numbers its rows.
        let key = if table.key().columns.is_empty() { self.next_row_number() } else { table.key().prefix(&row) };
        if self.cx.config().engine == Engine::Postgres {
            trace!(self.cx, "pg-insert", key.fact());
            for index in new_rows.arbiters.iter() {
                let entry = table.indexes[*index].entry(&key, &row);
                if let Some(existing) = self.find_duplicate(&entry)? {
                    trace!(self.cx, "pg-exists");
                    return Ok(Stage::Conflict { row, existing });
                }
            }
            self.check_table_write(&key)?;
        } else {
            trace!(self.cx, "my-insert", key.fact());
        }
        for index in &table.indexes {
            // An entry of a secondary index has no content besides its key.
            let content = if index.id.is_primary() { row.clone() } else { Row::default() };
            self.execution.writes.push_back(Write::Insert(index.entry(&key, &row), content));
        }
        Ok(Stage::Writing { key, row, first_write: self.database.store.writes + 1 })
    }

    /// Returns the next row number, which serves as the key in a table without key columns. The number is used up at
    /// once, so no other row can take it while the insertion waits for a lock.
    fn next_row_number(&mut self) -> Key {
        let id = self.prepared.table.key().id;
        let greatest_stored = self.database.store.keys(&Range::all(id)).next_back().and_then(Key::integer);
        let last = self.database.row_numbers.entry(id.table).or_insert(greatest_stored.unwrap_or(0));
        *last += 1;
        Key::new(id, [Value::Integer(*last)])
    }

    /// Resolves the conflict of a new row with an `existing` index entry: skips the new row, or updates or replaces the
    /// existing row.
    fn resolve(&mut self, new_rows: &NewRows, row: Row, existing: &Key) -> Result<Stage, Stop> {
        let table = &self.prepared.table;
        let key = table.row_key(existing);
        let writes_existing_row = matches!(new_rows.resolution, Resolution::Update { .. } | Resolution::Replace);
        let is_mysql = self.cx.config().engine == Engine::MySql;
        if is_mysql && writes_existing_row {
            self.lock_duplicate_row(&key)?;
        } else if is_mysql {
            // The entry is a duplicate even if its row is deleted, and the deletion waits for the entry's lock.
            return Ok(Stage::Next);
        } else {
            // `accept_duplicate` may have to wait for a lock. After such a wait, `PostgreSQL` tries to insert the row
            // again, so the statement must resume at the stage `Proposed`.
            self.execution.stage = Stage::Proposed(row.clone());
            self.accept_duplicate(&key, writes_existing_row)?;
        }
        let old = self.database.store.latest(&key).and_then(|version| version.row.clone());
        // The duplicate may have disappeared during a wait.
        let Some(old) = old.filter(|_| self.database.store.is_live(existing)) else { return Ok(Stage::Proposed(row)) };
        let updated = match &new_rows.resolution {
            Resolution::Update { assignments, condition } => {
                // The statement's expressions see the existing row's columns, followed by the proposed row's columns.
                let values = [&old[..], &row[..]].concat();
                if let Some(condition) = condition
                    && condition.evaluate(&values)?.truth() != Some(true)
                {
                    return Ok(Stage::Next);
                }
                self.apply_assignments(assignments, &values)?
            }
            // The new row may have further duplicates in later unique indexes. So `REPLACE` deletes the existing row,
            // and tries the insertion again.
            Resolution::Replace if new_rows.arbiters.last() != Some(&existing.index.position) => {
                self.delete(&key, &old)?;
                self.execution.affected += 1;
                return Ok(Stage::Proposed(row));
            }
            // A duplicate in the last unique index is overwritten with the new row.
            Resolution::Replace => {
                self.discard_used_ids(&row);
                row
            }
            // The other resolutions skip the new row.
            _ => return Ok(Stage::Next),
        };
        let is_changed = self.update(&key, &old, updated)?;
        // A real `MySQL` server counts a changed row as two affected rows, which is modelled only with the setting
        // `server_details`. A `REPLACE` that changes nothing counts as one row.
        if is_changed {
            self.execution.affected += if self.cx.config().has_innodb_details() { 2 } else { 1 };
        } else if new_rows.resolution == Resolution::Replace {
            self.execution.affected += 1;
        }
        Ok(Stage::Next)
    }

    /// Returns whether a statement resolves a conflict with an `existing` entry. `REPLACE` fails if its generated id
    /// exists.
    fn resolves(&self, new_rows: &NewRows, existing: &Key) -> bool {
        let table = &self.prepared.table;
        let is_id_index = table.indexes[existing.index.position].columns.first().copied() == generated_column(table);
        let replaces_id = new_rows.resolution == Resolution::Replace && self.execution.has_generated_id && is_id_index;
        new_rows.arbiters.contains(&existing.index.position) && !replaces_id
    }

    fn id_of(&self, row: &Row) -> Option<i64> {
        row[generated_column(&self.prepared.table)?].integer()
    }
}

fn generated_column(table: &Table) -> Option<usize> {
    table.columns().iter().position(|column| column.generation.is_some())
}
