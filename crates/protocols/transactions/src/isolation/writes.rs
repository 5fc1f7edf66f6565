//! Changes a row: computes its new values, then writes the row and its entries in the secondary indexes.
//!
//! A write to an index may have to wait for a lock. `update` and `delete` therefore only start the change, and queue
//! the remaining writes for `finish_writes`.

use super::Engine;
use super::appended::Appended;
use super::catalog::{Index, bits};
use super::error::Error;
use super::execution::{Change, Executor, Stop};
use super::key::Key;
use super::language::{Time, Value};
use super::prepare::{Action, ResolvedAssignment};
use super::races::Access;
use super::store::{Row, Version};

/// One write to an index. An entry of a secondary index consists only of its key, so its [`Row`] is empty.
#[derive(Clone, Debug, Hash)]
pub(super) enum Write {
    Insert(Key, Row),
    /// Gives a locked row new values.
    Replace(Key, Row),
    /// Deletes a locked row, or one of its entries.
    Delete {
        key: Key,
        /// The row's new key, if the deletion is part of an update that changes the key.
        moved_to: Option<Key>,
    },
    /// Adds an entry that equals an existing one. It is not stored, but can conflict with a predicate lock.
    Repeat(Key),
}

impl Executor<'_, '_> {
    /// Returns whether the statement selects a row. With the setting `server_details`, an error in the condition makes
    /// the statement fail. Without it, the row is merely not selected.
    pub(super) fn is_selected(&self, row: Option<&Row>) -> Result<bool, Error> {
        let filter = &self.prepared.filter;
        match (&filter.condition, row) {
            (Some(condition), Some(row)) if self.cx.config().server_details => {
                Ok(condition.evaluate(row)?.truth() == Some(true))
            }
            _ => Ok(filter.selects(row)),
        }
    }

    /// Applies a statement to a selected row, which is locked unless the statement only reads it.
    pub(super) fn apply(&mut self, key: &Key, row: &Row) -> Result<(), Error> {
        match &self.prepared.action {
            Action::Update(assignments) => {
                let new_row = self.apply_assignments(assignments, row)?;
                if self.update(key, row, new_row)? {
                    self.execution.affected += 1;
                }
            }
            Action::Delete => {
                self.execution.rows.push((key.clone(), row.clone()));
                self.execution.affected += 1;
                self.delete(key, row)?;
            }
            _ => {
                self.prepared.check_outputs(row)?;
                self.execution.rows.push((key.clone(), row.clone()));
            }
        }
        Ok(())
    }

    /// Applies assignments to a row, and returns the new row. `values` are the row's old values, followed in an upsert
    /// by the proposed ones.
    pub(super) fn apply_assignments(&self, assignments: &[ResolvedAssignment], values: &[Value]) -> Result<Row, Error> {
        let table = &self.prepared.table;
        let mut new = values.to_vec();
        for ResolvedAssignment { column, value } in assignments {
            // In `MySQL`, an assignment sees the ones before it.
            let result = value.evaluate(if self.cx.config().engine == Engine::MySql { &new } else { values })?;
            let row_number = self.execution.rows.len() + 1;
            new[*column] = table.store(*column, &result, row_number)?;
        }
        // Drop the proposed values of an upsert.
        new.truncate(table.columns().len());
        // If the row has changed, set its `ON UPDATE CURRENT_TIMESTAMP` columns, except those that were assigned.
        if new.iter().zip(values).any(|(new, old)| !new.is_identical(old)) {
            let now = Value::Time(Time::after_start(self.database.clock()));
            for (column, _) in table.columns().iter().enumerate().filter(|(_, definition)| definition.has_update_time) {
                if assignments.iter().all(|assignment| assignment.column != column) {
                    // `store` needs a row number only for an error message, so any number will do.
                    new[column] = table.store(column, &now, 1)?;
                }
            }
        }
        table.checked_row(new)
    }

    /// Starts to update a row. Returns `false` if `MySQL` finds it unchanged, and therefore adds no version.
    pub(super) fn update(&mut self, key: &Key, old: &Row, new: Row) -> Result<bool, Error> {
        let table = &self.prepared.table;
        // A row's key consists of its values in the primary key's columns. Without a primary key, a row has a hidden
        // key that never changes.
        let primary_index = table.key();
        let has_primary_key = !primary_index.columns.is_empty();
        let new_key = if has_primary_key { primary_index.prefix(&new) } else { key.clone() };
        self.execution.rows.push((new_key.clone(), new.clone()));
        if self.cx.config().has_innodb_details() && new == *old {
            // `MySQL` skips an update that changes nothing. Report the update to the monitor anyway, since it can still
            // lose another transaction's update.
            let old = self.database.store.latest(key).cloned();
            let new = self.database.store.next_version(self.txn, Some(new));
            self.execution.changes.push(Change { key: key.clone(), old, new });
            return Ok(false);
        }
        // Whether the update changes any column of an index. `bits` turns the list of columns into a bit mask.
        let is_changed = |index: &Index| !old.agrees_with(&new, bits(&index.columns));
        if new_key == *key {
            self.write(Write::Replace(key.clone(), new.clone()))?;
        } else {
            self.write(Write::Delete { key: key.clone(), moved_to: Some(new_key.clone()) })?;
            self.execution.writes.push_back(Write::Insert(new_key.clone(), new.clone()));
        }
        // If any indexed column has changed, `PostgreSQL` gives the new version an entry in every index.
        let repeats_entries = self.cx.config().has_postgres_details() && table.indexes.iter().any(is_changed);
        for index in &table.indexes {
            if new_key == *key && !is_changed(index) {
                self.execution.writes.extend(repeats_entries.then(|| Write::Repeat(index.entry(key, &new))));
            } else if !index.id.is_primary() {
                self.execution.writes.push_back(Write::Delete { key: index.entry(key, old), moved_to: None });
                self.execution.writes.push_back(Write::Insert(index.entry(&new_key, &new), Row::default()));
            }
        }
        // If the update has changed a generated id, `MySQL` advances its id counter beyond the new id.
        self.advance_id_counter(old, &new);
        Ok(true)
    }

    /// Starts to delete a row.
    pub(super) fn delete(&mut self, key: &Key, row: &Row) -> Result<(), Error> {
        self.write(Write::Delete { key: key.clone(), moved_to: None })?;
        let secondary_indexes = &self.prepared.table.indexes[1..];
        let entries = secondary_indexes.iter().map(|index| index.entry(key, row));
        self.execution.writes.extend(entries.map(|key| Write::Delete { key, moved_to: None }));
        Ok(())
    }

    /// Performs the queued writes of the current row. Before each write, the engine takes its locks and checks for
    /// duplicates, which may stop the statement.
    pub(super) fn finish_writes(&mut self) -> Result<(), Stop> {
        while let Some(write) = self.execution.writes.front().cloned() {
            match (&write, self.cx.config().engine) {
                (Write::Insert(key, _), Engine::Postgres) => self.admit_postgres(key)?,
                (Write::Insert(key, _), Engine::MySql) => self.admit_innodb(key)?,
                (Write::Delete { key, .. }, Engine::MySql) => self.lock_for_write(key)?,
                _ => {}
            }
            match &write {
                Write::Insert(key, _) => self.database.note_key(self.txn, key, Access::Entry),
                Write::Replace(key, _) | Write::Delete { key, .. } => {
                    self.database.note_key(self.txn, key, Access::Write);
                }
                Write::Repeat(_) => {}
            }
            self.execution.writes.pop_front();
            self.write(write)?;
        }
        Ok(())
    }

    /// Stores a write as a new version, after checking it for conflicts of serializable snapshot isolation.
    fn write(&mut self, write: Write) -> Result<(), Error> {
        let (key, row, moved_to) = match write {
            Write::Insert(key, row) | Write::Replace(key, row) => (key, Some(row), None),
            Write::Delete { key, moved_to } => (key, None, moved_to),
            Write::Repeat(key) => return self.check_insertion(&key),
        };
        let old = self.database.store.latest(&key).cloned();
        match old.as_ref().filter(|old| old.row.is_some()) {
            Some(old) if key.index.is_primary() => self.check_replacement(&key, old)?,
            // Deleting an entry of a secondary index needs no check.
            Some(_) => {}
            None => self.check_insertion(&key)?,
        }
        let mut new = self.database.store.next_version(self.txn, row);
        // The wrapper `Appended` only affects how the field is hashed.
        new.moved_to = Appended(moved_to);
        if let (Some(Version { row: Some(old_row), indexed_at, .. }), Some(new_row)) = (&old, &new.row)
            && self.prepared.table.indexes.iter().all(|index| old_row.agrees_with(new_row, bits(&index.columns)))
        {
            new.indexed_at = *indexed_at;
        }
        self.database.store.append(&key, new.clone());
        if key.index.is_primary() {
            self.database.note_resize(&key);
            self.execution.changes.push(Change { key, old, new });
        }
        Ok(())
    }

    /// Returns the duplicate-key error for a new index entry that conflicts with an existing one.
    pub(super) fn duplicate(&self, new: &Key, existing: &Key) -> Stop {
        let table = &self.prepared.table;
        let index = &table.indexes[new.index.position];
        // The error shows the values in the indexed columns, joined by hyphens: `3-alice`.
        let values: Vec<String> = new.values[..index.columns.len()].iter().map(Value::to_string).collect();
        let entry = values.join("-").into();
        let error = Error::DuplicateKey { table: table.name().clone(), index: index.name.clone(), entry };
        Stop::Duplicate { existing: existing.clone(), error }
    }
}
