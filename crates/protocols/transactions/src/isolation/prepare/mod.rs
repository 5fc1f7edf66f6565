//! Prepares a statement that reads or writes rows: finds its table, resolves the names in its expressions, and chooses
//! its plan.
//!
//! A "field" is a column that is identified by its position. An "extreme" is a query for `min` or `max` that is
//! answered by reading a single index entry. A set of columns is a bit mask, in which bit `n` stands for column `n`.

mod alternatives;
mod filter;
mod plan;
mod query;
mod resolver;
mod short;
mod tables;

pub(super) use filter::Filter;
pub(super) use plan::Plan;
pub(super) use resolver::Resolver;
pub use tables::{Refusal, Tables};

use super::catalog::{Catalog, Index, Table, bits, has_bit};
use super::error::Error;
use super::language::{Aggregate, Expression, Locking, Mode, Name, Order, Output, Statement, Value};
use super::positions::Positions;
use super::{Config, Engine};
use core::cmp::Ordering;
use std::rc::Rc;

/// An assignment `column = value`, with the column's name resolved to its position.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct ResolvedAssignment {
    pub(super) column: usize,
    pub(super) value: Expression,
}

/// What happens to a new row with a duplicate key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Resolution {
    Fail,
    Skip,
    /// `INSERT IGNORE`: the row is skipped, and so is a row that fails a `CHECK`.
    Ignore,
    Replace,
    Update {
        assignments: Vec<ResolvedAssignment>,
        condition: Option<Expression>,
    },
}

/// The rows of an `INSERT`, and how it handles duplicate keys.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct NewRows {
    /// For each row, the value of each column. `None` stands for a generated id.
    pub(super) rows: Vec<Vec<Option<Expression>>>,
    pub(super) resolution: Resolution,
    /// The positions of the unique indexes in which a duplicate is handled by `resolution`.
    pub(super) arbiters: Positions,
}

/// What a statement does with rows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Action {
    Read,
    Lock(Locking),
    Update(Vec<ResolvedAssignment>),
    Delete,
    Insert(NewRows),
}

impl Action {
    /// Returns the mode of the row locks that the action needs at every isolation level. A plain read needs none.
    pub(super) fn mode(&self) -> Option<Mode> {
        match self {
            Self::Read => None,
            Self::Lock(locking) => Some(locking.mode),
            Self::Update(_) | Self::Delete | Self::Insert(_) => Some(Mode::Exclusive),
        }
    }

    pub(super) fn is_read(&self) -> bool {
        matches!(self, Self::Read | Self::Lock(_))
    }

    pub(super) fn is_insert(&self) -> bool {
        matches!(self, Self::Insert(_))
    }

    /// Returns the assignments to an existing row.
    pub(super) fn assignments(&self) -> &[ResolvedAssignment] {
        match self {
            Self::Update(assignments)
            | Self::Insert(NewRows { resolution: Resolution::Update { assignments, .. }, .. }) => assignments,
            _ => &[],
        }
    }
}

/// A statement that is ready to be executed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Prepared {
    pub(super) table: Rc<Table>,
    pub(super) action: Action,
    pub(super) filter: Filter,
    pub(super) order: Vec<Order>,
    pub(super) limit: Option<usize>,
    pub(super) offset: usize,
    /// The select list or `RETURNING` list, in which [`Output::All`] has been expanded.
    pub(super) outputs: Vec<Output>,
    pub(super) plan: Plan,
}

impl Prepared {
    /// Prepares a statement. `clock` is the time of the database's clock, in seconds.
    pub(super) fn new(statement: &Statement, catalog: &Catalog, config: &Config, clock: u32) -> Result<Self, Error> {
        let mut prepared = match statement {
            Statement::Query(query) => query::prepare(query, catalog.named(&query.table)?, config.engine, clock)?,
            // A short statement, such as `read x`, names no table and always uses the first one.
            _ => short::prepare(statement, &catalog.tables[0], config.engine)?,
        };
        if let Action::Lock(locking) = prepared.action
            && config.engine == Engine::Postgres
            && prepared.outputs.iter().any(|output| matches!(output, Output::Aggregate(..)))
        {
            return Err(Error::LockedAggregate(locking.mode));
        }
        let hint = if let Statement::Query(query) = statement { query.selection.index.as_ref() } else { None };
        if let Some(extreme) = prepared.as_extreme(hint, config) {
            return Ok(extreme);
        }
        prepared.plan = Plan::choose(&prepared, hint, config)?;
        Ok(prepared)
    }

    /// Applies `MySQL`'s optimisation of a locking `min` or `max`: if an index has the result at one end of the scanned
    /// range, returns a statement that reads only that entry.
    fn as_extreme(&self, hint: Option<&Name>, config: &Config) -> Option<Self> {
        let [Output::Aggregate(function @ (Aggregate::Min | Aggregate::Max), Expression::Field(column))] =
            self.outputs[..]
        else {
            return None;
        };
        let is_locking = matches!(self.action, Action::Lock(_));
        if !config.has_innodb_details() || !is_locking {
            return None;
        }
        let is_descending = function == Aggregate::Max;
        let is_nullable = !self.table.columns()[column].is_required;
        let is_in_condition = has_bit(self.condition_column_mask(), column);
        // An index starts with its `NULL`s, which `min` ignores. So the first entry may not be the result, unless a
        // condition on the column skips the `NULL`s.
        if function == Aggregate::Min && is_nullable && !is_in_condition {
            return None;
        }
        // The optimisation does not apply if the condition allows only one value of the column, as in `n = 5`.
        if self.filter.is_fixed(&self.table, column) {
            return None;
        }
        let order = vec![Order { value: Expression::Field(column), is_descending }];
        let mut extreme = Self { order, limit: Some(1), ..self.clone() };
        extreme.plan = Plan::choose(&extreme, hint, config).ok()?;
        let columns = &extreme.index().columns;
        let position = columns.iter().position(|indexed| *indexed == column)?;
        // The first scanned entry is the result only if the condition cannot reject that entry. So the condition may
        // contain only bounds, on the aggregated column or on the columns before it in the index.
        let leading_columns = bits(&columns[..=position]);
        let is_first_entry_the_result = extreme.plan.is_ordered && self.filter.only_bounds(leading_columns);
        is_first_entry_the_result.then_some(extreme)
    }

    /// Returns the index that the plan scans.
    pub(super) fn index(&self) -> &Index {
        &self.table.indexes[self.plan.index.position]
    }

    /// Returns whether the statement reads only one index entry, for `min` or `max`.
    pub(super) fn is_extreme(&self) -> bool {
        // An aggregate has a limit only if `as_extreme` has set it.
        self.limit.is_some() && matches!(self.outputs[..], [Output::Aggregate(..)])
    }

    /// Returns the columns that the statement's condition uses, as a set of bits.
    pub(super) fn condition_column_mask(&self) -> u128 {
        self.filter.condition.as_ref().map_or(0, Expression::column_mask)
    }

    /// Creates a statement without an order and outputs, whose plan is still to be chosen.
    fn unplanned(table: &Rc<Table>, action: Action, filter: Filter) -> Self {
        let (table, plan) = (table.clone(), Plan::whole(table.key().id));
        Self { table, action, filter, order: Vec::new(), limit: None, offset: 0, outputs: Vec::new(), plan }
    }

    /// Returns the expressions of the select list and of `ORDER BY`.
    fn projection(&self) -> impl Iterator<Item = &Expression> {
        let outputs = self.outputs.iter().filter_map(|output| match output {
            Output::Value(value) | Output::Aggregate(_, value) => Some(value),
            Output::All => None,
        });
        outputs.chain(self.order.iter().map(|term| &term.value))
    }

    /// Fails if the select list or `ORDER BY` fails for a row, as in a division by zero.
    pub(super) fn check_outputs(&self, row: &[Value]) -> Result<(), Error> {
        self.projection().try_for_each(|expression| expression.evaluate(row).map(drop))
    }

    /// Returns the columns whose values the statement uses, as a set of bits.
    pub(super) fn column_mask(&self) -> u128 {
        let assignments = self.action.assignments().iter().map(|assignment| &assignment.value);
        let all = self.projection().chain(assignments).chain(&self.filter.condition);
        all.fold(0, |columns, expression| columns | expression.column_mask())
    }

    /// Returns the columns that the statement assigns in an existing row, as a set of bits.
    pub(super) fn assigned(&self) -> u128 {
        self.action.assignments().iter().fold(0, |columns, assignment| columns | (1 << assignment.column))
    }

    /// Returns the columns that the statement overwrites blindly, as a set of bits. An assignment is blind if it does
    /// not use the column's old value: `n = 5` is blind, and `n = n + 1` is not.
    pub(super) fn overwritten(&self) -> u128 {
        let assignments = self.action.assignments().iter();
        let blind = assignments.filter(|assignment| !has_bit(assignment.value.column_mask(), assignment.column));
        blind.fold(0, |columns, assignment| columns | (1 << assignment.column))
    }

    /// Returns whether the statement has assignments, and all of them overwrite their columns blindly.
    pub(super) fn only_overwrites(&self) -> bool {
        let assignments = self.action.assignments();
        let overwritten_count = self.overwritten().count_ones() as usize;
        !assignments.is_empty() && overwritten_count == assignments.len()
    }

    /// Returns whether the statement names at most one row.
    pub(super) fn is_single(&self) -> bool {
        match &self.action {
            Action::Insert(new) => new.rows.len() <= 1,
            _ => self.filter.single().is_some(),
        }
    }

    /// Compares two rows by `ORDER BY`. `NULL` is the least value in `MySQL`, and the greatest in `PostgreSQL`.
    pub(super) fn compare(&self, one: &[Value], other: &[Value]) -> Ordering {
        let by_term = |term: &Order| {
            let [one, other] = [one, other].map(|row| term.value.evaluate(row).ok());
            let is_last =
                |value: &Option<Value>| self.plan.has_nulls_last && value.as_ref().is_some_and(Value::is_null);
            let ascending = match (is_last(&one), is_last(&other)) {
                (true, false) => Ordering::Greater,
                (false, true) => Ordering::Less,
                _ => one.cmp(&other),
            };
            if term.is_descending { ascending.reverse() } else { ascending }
        };
        self.order.iter().map(by_term).find(|ordering| ordering.is_ne()).unwrap_or(Ordering::Equal)
    }
}
