//! Groups the statements that clients observed into the transactions that the consistency checkers take.
//!
//! The checkers know only reads and writes of single keys, so a statement on a range must be translated:
//!
//! - A short statement (a shorthand such as `read x`) that has no condition on the value reads every key of its range.
//!   It reads a missing key as nil.
//! - A short statement with a condition on the value reads only the rows that it returns.
//! - An SQL statement reads only the rows that it returns, and each column of a row counts as a separate key.

use super::TxnId;
use super::appended::Appended;
use super::catalog::{ALL_COLUMNS, Catalog, has_bit};
use super::execution::Execution;
use super::key::Key;
use super::language::{self, Expression, Statement};
use super::op::{Op, Reply};
use super::short::{Action, Insert, Scan};
use super::store::Row;
use consistory_checks::{self as checks, Value};
use consistory_kernel::{Map, OperationEvent, OperationStage, Outcome, ProcessId, Set};
use consistory_protocol_api::ObservedTransaction;

/// A read or a write of one of the checkers' keys.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Access {
    key: Value,
    value: Value,
    is_write: bool,
}

/// A transaction that has not ended, as far as its client knows.
#[derive(Default)]
struct OpenTransaction {
    /// The database's number for the transaction, once a reply has revealed it.
    txn: Option<TxnId>,
    observed: ObservedTransaction,
}

/// What is known about one client.
#[derive(Default)]
struct Client {
    /// The last invocation, with the index of its event.
    invoked: Option<(usize, Statement)>,
    open: Option<OpenTransaction>,
    /// `Some` if the open transaction's last statement has timed out. The number says how many actions the transaction
    /// had before that statement.
    actions_before_timeout: Option<usize>,
}

/// Groups the invocations and outcomes of all clients' statements into transactions.
pub(super) fn transactions(events: &[&OperationEvent]) -> Vec<ObservedTransaction> {
    // Every key that a short statement may have created.
    let mut inserted_keys = Set::new();
    for event in events {
        if let OperationStage::Invoked(op) = &event.stage {
            inserted_keys.extend(op.get::<Op>().statement.inserts().iter().map(|insert| insert.key.clone()));
        }
    }
    let mut clients = Map::<ProcessId, Client>::new();
    let mut finished = Vec::new();
    for (index, event) in events.iter().enumerate() {
        let client = clients.entry(event.client).or_default();
        match &event.stage {
            OperationStage::Invoked(op) => client.invoked = Some((index, op.get::<Op>().statement.clone())),
            OperationStage::Ended(outcome) => client.complete(index, &outcome.typed(), &inserted_keys, &mut finished),
        }
    }
    // Add the transactions that were still open when the history ended.
    for Client { invoked, mut open, actions_before_timeout } in clients.into_values() {
        // After a timeout, the open transaction may have ended without the client's knowledge. It is therefore closed
        // here, and a later invocation counts as a new transaction.
        if actions_before_timeout.is_some()
            && let Some(undecided) = open.take()
        {
            finished.push(undecided.observed);
        }
        let mut transaction = open.unwrap_or_default().observed;
        if let Some((index, statement)) = invoked {
            transaction.events.push(index);
            add_unanswered(&mut transaction, &statement);
        }
        if !transaction.events.is_empty() {
            finished.push(transaction);
        }
    }
    finished
}

impl Client {
    /// Handles the outcome of the last invocation. `index` is the index of the event that reports the outcome. Any
    /// transaction that thereby ends is appended to `finished`. `inserted_keys` has every key that may exist.
    fn complete(
        &mut self,
        index: usize,
        outcome: &Outcome<Reply>,
        inserted_keys: &Set<language::Value>,
        finished: &mut Vec<ObservedTransaction>,
    ) {
        let Some((invocation_index, statement)) = self.invoked.take() else { return };
        if let Some(actions_before) = self.actions_before_timeout.take() {
            match (&mut self.open, outcome) {
                // The reply shows that the transaction is still open, so the statement that timed out must have failed.
                // Its actions are removed.
                (Some(open), Outcome::Ok(reply)) if open.txn.is_some() && open.txn == reply.txn => {
                    open.observed.actions.truncate(actions_before);
                }
                _ => self.close(finished),
            }
        }
        if let Outcome::Ok(reply) = outcome
            && let Some(mut aborted) = self.open.take_if(|open| open.txn != reply.txn)
        {
            // The reply belongs to another transaction, so the open transaction must have been aborted.
            aborted.observed.outcome = Some(Outcome::Failed);
            finished.push(aborted.observed);
        }
        let is_outside_transaction = self.open.is_none();
        if is_outside_transaction && !statement.needs_transaction() {
            return;
        }
        let OpenTransaction { txn, observed: transaction } = self.open.get_or_insert_default();
        transaction.events.extend([invocation_index, index]);
        transaction.outcome = match outcome {
            // A rollback ends the transaction, whatever its outcome is.
            _ if statement == Statement::Rollback => Some(Outcome::Failed),
            Outcome::Ok(reply) => {
                *txn = reply.txn;
                add_answered(transaction, &statement, reply, inserted_keys);
                reply.is_committed.then_some(Outcome::Ok(()))
            }
            Outcome::Failed => {
                // A statement that fails within a transaction leaves the transaction open, unless it is the commit.
                let ends_transaction = is_outside_transaction || statement == Statement::Commit;
                ends_transaction.then_some(Outcome::Failed)
            }
            Outcome::Unknown => {
                self.actions_before_timeout = Some(transaction.actions.len());
                add_unanswered(transaction, &statement);
                Some(Outcome::Unknown)
            }
        };
        // After a timeout, the transaction stays open, because the next reply may show that it is still running.
        if transaction.outcome.is_some() && self.actions_before_timeout.is_none() {
            self.close(finished);
        }
    }

    /// Moves the open transaction, if any, to `finished`.
    fn close(&mut self, finished: &mut Vec<ObservedTransaction>) {
        finished.extend(self.open.take().map(|open| open.observed));
    }
}

/// Converts an SQL value to the checkers' type.
pub(super) fn value(value: &language::Value) -> Value {
    value.integer().map_or_else(|| Value::text(&value.to_string()), Value::Number)
}

/// Converts a row to pairs of the checkers' keys and values, with one pair for each column in the bit set `columns`. A
/// deleted row has nil in each column.
///
/// For example, the column `balance` of row 1 in the table `accounts` gets the key `accounts[1].balance`. There is one
/// exception. If the run's first table has only a key column and a value column, then its row `x` gets the key `x`.
pub(super) fn cells(catalog: &Catalog, key: &Key, row: Option<&Row>, columns: u128) -> Vec<(Value, Value)> {
    let table = catalog.table_of(key);
    let value_in_column = |column: usize| row.map_or(Value::Nil, |row| value(&row[column]));
    if key.index.table == 0
        && let Some([_key_column, value_column]) = table.key_value_columns()
    {
        return vec![(value(&key.values[0]), value_in_column(value_column))];
    }
    let chosen_columns = table.columns().iter().enumerate().filter(|(column, _)| has_bit(columns, *column));
    let cell_key = |column: &str| Value::text(&format!("{}[{key}].{column}", table.name()));
    chosen_columns.map(|(position, column)| (cell_key(&column.name), value_in_column(position))).collect()
}

/// Returns what a statement has read and written, in order.
pub(super) fn accesses(execution: &Execution, catalog: &Catalog) -> Vec<Access> {
    const READ: bool = false;
    const WRITE: bool = true;
    let prepared = &execution.prepared;
    let mut accesses = Vec::new();
    let mut add = |key: &Key, row: Option<&Row>, columns: u128, is_write: bool| {
        let cells = cells(catalog, key, row, columns).into_iter();
        accesses.extend(cells.map(|(key, value)| Access { key, value, is_write }));
    };
    if prepared.action.is_read() {
        for (key, row) in &execution.rows {
            // A statement that uses no column, such as `count(*)`, counts as reading the first column.
            let first_column_bit = 1;
            let columns = if prepared.column_mask() == 0 { first_column_bit } else { prepared.column_mask() };
            add(key, Some(row), columns, READ);
        }
    }
    let assigned = prepared.assigned();
    for change in &execution.changes {
        let row_after_change = change.new.row.as_ref();
        let (Some(old_row), Some(new_row)) = (change.old_row(), row_after_change) else {
            // An insertion or a deletion writes all columns.
            add(&change.key, row_after_change, ALL_COLUMNS, WRITE);
            continue;
        };
        // An assignment such as `n = n + 1` also reads its column. A blind assignment such as `n = 5` reads nothing.
        let read_columns = assigned & !prepared.overwritten();
        if read_columns != 0 {
            add(&change.key, Some(old_row), read_columns, READ);
        }
        // An update writes the assigned columns, and any other column whose value has changed.
        let changed = (0..u128::BITS).map(|column| 1 << column).filter(|bit| !old_row.agrees_with(new_row, *bit));
        add(&change.key, Some(new_row), changed.fold(assigned, |columns, bit| columns | bit), WRITE);
    }
    accesses
}

/// Returns the only key that a short statement can select, if there is such a key. Either the statement's range is a
/// single key, or its condition has a term `key = constant`.
pub(super) fn single_key(scan: &Scan) -> Option<language::Value> {
    let mut terms = scan.condition.iter().flat_map(Expression::conjuncts);
    let in_condition = terms.find_map(|term| match term {
        Expression::Binary(left, language::Operator::Equal, right) if **left == Expression::KEY => right.constant(),
        _ => None,
    });
    scan.keys.single().cloned().or(in_condition)
}

/// Adds a write for each row that a short statement inserts.
fn add_inserts(transaction: &mut ObservedTransaction, statement: &Statement) {
    let write = |insert: &Insert| checks::Action::Write(value(&insert.key), Value::Number(insert.value));
    transaction.actions.extend(statement.inserts().iter().map(write));
}

/// Adds the writes that a statement without a reply may have made. Only a short statement's writes to named keys are
/// known without a reply.
fn add_unanswered(transaction: &mut ObservedTransaction, statement: &Statement) {
    add_inserts(transaction, statement);
    let Some(scan) = statement.scan() else { return };
    let Some(key) = single_key(scan).as_ref().map(value) else { return };
    transaction.actions.push(match scan.action {
        Action::Update(value) => checks::Action::Write(key, Value::Number(value)),
        Action::Add(amount) => checks::Action::Add(key, amount),
        Action::Delete => checks::Action::Write(key, Value::Nil),
        Action::Read | Action::Lock(_) | Action::Compute(_) => return,
    });
}

/// Adds the reads and writes of a statement that has succeeded. `inserted_keys` has every key that may exist.
fn add_answered(
    transaction: &mut ObservedTransaction,
    statement: &Statement,
    reply: &Reply,
    inserted_keys: &Set<language::Value>,
) {
    // The reply to an SQL statement lists the reads and writes itself.
    if let Appended(Some(sql_result)) = &reply.query {
        for Access { key, value, is_write } in sql_result.accesses.iter().cloned() {
            if is_write {
                transaction.actions.push(checks::Action::Write(key, value));
            } else {
                transaction.actions.push(checks::Action::Read(key));
                transaction.reads.push(value);
            }
        }
    }
    let Some(Scan { action, keys: range, condition, .. }) = statement.scan() else {
        add_inserts(transaction, statement);
        return;
    };
    let rows: Map<language::Value, i64> = reply.rows.iter().cloned().collect();
    // Whether a row with this key would be selected regardless of its value.
    let is_always_selected = |key: &language::Value| {
        let Some(condition) = condition else { return true };
        // `column_mask` has a bit for each column that the condition uses. The key is the first column.
        let key_column_bit = 1;
        let uses_only_key = (condition.column_mask() & !key_column_bit) == 0;
        uses_only_key && condition.holds(core::slice::from_ref(key))
    };
    let known_keys: Set<&language::Value> = inserted_keys.iter().chain(rows.keys()).collect();
    for key in known_keys.into_iter().filter(|key| (&range.low..=&range.high).contains(key)) {
        // The reply has each row's new value. For a deleted row, the reply has the old value.
        let (read, written) = match (rows.get(key).copied(), action) {
            // The statement would have returned this row if the row existed, so it has read the key as nil.
            (None, _) if is_always_selected(key) => (Some(Value::Nil), None),
            (None, _) => (None, None),
            (Some(current), Action::Read | Action::Lock(_)) => (Some(Value::Number(current)), None),
            (Some(new), Action::Update(_) | Action::Compute(_)) => (None, Some(Value::Number(new))),
            (Some(sum), Action::Add(amount)) => {
                (Some(Value::Number(sum.wrapping_sub(*amount))), Some(Value::Number(sum)))
            }
            (Some(old), Action::Delete) => (Some(Value::Number(old)), Some(Value::Nil)),
        };
        if let Some(read) = read {
            transaction.actions.push(checks::Action::Read(value(key)));
            transaction.reads.push(read);
        }
        if let Some(written) = written {
            transaction.actions.push(checks::Action::Write(value(key), written));
        }
    }
}
