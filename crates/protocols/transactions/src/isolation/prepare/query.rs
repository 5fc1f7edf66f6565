//! Prepares a `SELECT`, `INSERT`, `UPDATE` or `DELETE`: resolves its names, and refuses the forms that are invalid or
//! not simulated.
//!
//! A set of columns, as `bits` and `Expression::column_mask` return it, is a bit mask: bit `n` stands for column `n`.

use super::resolver::VisibleRows;
use super::{Action, Filter, NewRows, Prepared, Resolution, ResolvedAssignment, Resolver};
use crate::isolation::Engine;
use crate::isolation::catalog::{Index, Table, bits};
use crate::isolation::error::Error;
use crate::isolation::key::Range;
use crate::isolation::language::{
    Assignment, Expression, Generation, Insertion, Name, OnConflict, Order, Output, Query, Selection, Spelling, Verb,
};
use crate::isolation::positions::Positions;
use std::rc::Rc;

/// Prepares a query, except for its plan. `clock` is the time of the database's clock, in seconds.
pub(super) fn prepare(query: &Query, table: &Rc<Table>, engine: Engine, clock: u32) -> Result<Prepared, Error> {
    let resolver = Resolver::new(table, engine, clock);
    let resolver = if matches!(query.verb, Verb::Select(_)) { resolver.for_select() } else { resolver };
    let Selection { condition, order, limit, offset, .. } = &query.selection;
    let action = match &query.verb {
        Verb::Select(locking) => locking.map_or(Action::Read, Action::Lock),
        Verb::Insert(insertion) => Action::Insert(new_rows(insertion, table, &resolver, engine)?),
        Verb::Update(assignments) => Action::Update(resolve_assignments(assignments, table, &resolver)?),
        Verb::Delete => Action::Delete,
    };
    let condition = condition.as_ref().map(|condition| resolver.condition(condition)).transpose()?;
    let filter = Filter::new(table, Range::all(table.key().id), condition);
    let mut prepared = Prepared::unplanned(table, action, filter);
    for term in order {
        prepared.order.push(Order { value: resolver.value(&term.value)?, ..*term });
    }
    let outputs = &mut prepared.outputs;
    for output in &query.outputs {
        match output {
            Output::All => outputs.extend((0..table.columns().len()).map(Expression::Field).map(Output::Value)),
            Output::Value(value) => outputs.push(Output::Value(resolver.value(value)?)),
            Output::Aggregate(function, value) => outputs.push(Output::Aggregate(*function, resolver.value(value)?)),
        }
    }
    let is_aggregate = prepared.outputs.iter().any(|output| matches!(output, Output::Aggregate(..)));
    let uses_column = |output: &Output| matches!(output, Output::Value(value) if value.column_mask() != 0);
    let has_plain_column = prepared.outputs.iter().any(uses_column);
    let is_write = !prepared.action.is_read();
    let is_unsupported_aggregate = is_aggregate && (has_plain_column || is_write || *limit == Some(0));
    let is_unsupported_offset = *offset > 0 && (is_aggregate || is_write);
    if is_unsupported_aggregate || is_unsupported_offset {
        return Err(Error::refused(query.text(Spelling::Sql)));
    }
    // The limit of an aggregate applies to its single result row, not to the rows that it reads.
    prepared.limit = if is_aggregate { None } else { limit.map(|limit| limit as usize) };
    prepared.offset = *offset as usize;
    Ok(prepared)
}

/// Resolves the assignments of a `SET` clause.
fn resolve_assignments(
    assignments: &[Assignment],
    table: &Table,
    resolver: &Resolver<'_>,
) -> Result<Vec<ResolvedAssignment>, Error> {
    let resolve = |Assignment { column: name, value }: &Assignment| {
        let column = table.position(name)?;
        let is_writable = table.columns()[column].generation != Some(Generation::Always);
        match resolver.assigned(column, value)? {
            Some(value) if is_writable => Ok(ResolvedAssignment { column, value }),
            // Two assignments are refused: any assignment to a `GENERATED ALWAYS` column, and `SET id = DEFAULT` for a
            // generated id. `assigned` returns `None` in the second case.
            _ => Err(Error::refused(format!("SET {name}"))),
        }
    };
    assignments.iter().map(resolve).collect()
}

fn new_rows(insertion: &Insertion, table: &Table, resolver: &Resolver<'_>, engine: Engine) -> Result<NewRows, Error> {
    // `target` has the columns that are named in `ON CONFLICT (a, b)`.
    let (resolution, target): (_, &[Name]) = match &insertion.on_conflict {
        OnConflict::Fail => (Resolution::Fail, &[]),
        OnConflict::Ignore => (Resolution::Ignore, &[]),
        OnConflict::Replace => (Resolution::Replace, &[]),
        OnConflict::Nothing { target } => (Resolution::Skip, target),
        OnConflict::Update { target, assignments, condition } => {
            let resolver = resolver.with_rows(VisibleRows::ExistingAndProposed);
            let condition = condition.as_ref().map(|condition| resolver.condition(condition)).transpose()?;
            (Resolution::Update { assignments: resolve_assignments(assignments, table, &resolver)?, condition }, target)
        }
    };
    let target_columns = bits(&table.positions(target)?);
    let has_target = target_columns != 0;
    // The arbiters are the unique indexes whose duplicates the statement resolves instead of failing.
    let is_arbiter = |index: &&Index| index.is_unique && (!has_target || bits(&index.columns) == target_columns);
    let candidates = if resolution == Resolution::Fail { &[] } else { &table.indexes[..] };
    let arbiters: Vec<usize> = candidates.iter().filter(is_arbiter).map(|index| index.id.position).collect();
    if has_target && arbiters.is_empty() {
        return Err(Error::refused(format!("ON CONFLICT ({})", target.join(", "))));
    }
    let listed_columns = table.positions(&insertion.columns)?;
    let values_resolver = resolver.with_rows(VisibleRows::None);
    let row = |values: &Vec<Expression>| new_row(&listed_columns, values, table, &values_resolver, engine);
    let rows = insertion.rows.iter().map(row).collect::<Result<_, _>>()?;
    Ok(NewRows { rows, resolution, arbiters: Positions(arbiters) })
}

/// Returns the expression for each column of a new row, or `None` for a generated id.
///
/// `listed_columns` has the positions of the columns in `INSERT INTO t (a, b)`. Without such a list, `PostgreSQL` fills
/// as many leading columns as there are values.
fn new_row(
    listed_columns: &[usize],
    values: &[Expression],
    table: &Table,
    resolver: &Resolver<'_>,
    engine: Engine,
) -> Result<Vec<Option<Expression>>, Error> {
    let column_count = table.columns().len();
    let values_match_columns = if !listed_columns.is_empty() {
        let distinct_count = bits(listed_columns).count_ones() as usize;
        let has_repeated_column = distinct_count != listed_columns.len();
        values.len() == listed_columns.len() && !has_repeated_column
    } else if engine == Engine::Postgres {
        values.len() <= column_count
    } else {
        // `MySQL` requires all the values, except that `VALUES ()` gives every column its default.
        values.is_empty() || values.len() == column_count
    };
    let refused = || {
        let texts: Vec<String> = values.iter().map(|value| value.text(Spelling::Sql)).collect();
        Error::refused(format!("VALUES ({})", texts.join(", ")))
    };
    if !values_match_columns {
        return Err(refused());
    }
    let mut row = Vec::new();
    for (position, column) in table.columns().iter().enumerate() {
        // Find the value that the statement gives for this column. `DEFAULT` counts as no value.
        let value_position = if listed_columns.is_empty() {
            Some(position)
        } else {
            listed_columns.iter().position(|listed| *listed == position)
        };
        let given = value_position.and_then(|index| values.get(index)).filter(|value| **value != Expression::Default);
        if given.is_some() && column.generation == Some(Generation::Always) {
            return Err(refused());
        }
        let has_value = given.is_some() || column.default.is_some() || column.generation.is_some();
        if engine == Engine::MySql && column.is_required && !has_value {
            // The error always names the statement's first row.
            return Err(Error::Null { place: table.place(position, 1), is_omitted: true });
        }
        row.push(resolver.assigned(position, given.unwrap_or(&Expression::Default))?);
    }
    Ok(row)
}
