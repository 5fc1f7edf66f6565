//! Refuses the statements whose results could depend on something that the simulated database only approximates: a
//! collation, a type that is stored as a text, floating-point arithmetic, or the time of day.
//!
//! Every value in a run derives from the literals in its statements. So it is enough to find which literals can meet in
//! which columns, and how. The verdict does not depend on the order of the statements.

mod clock;
mod literals;
mod numbers;
mod texts;
mod usage;

use crate::errors::{Engine, Result, quote};
use consistory_kernel::ProcessId;
use consistory_scene::text;
use consistory_session::SessionError;
use consistory_transactions::isolation::language::{ColumnDefinition, Statement, Tables};
use std::fmt::Display;

/// A statement with the client that sends it, or with `None` if it belongs to the setup.
pub(crate) type Sent<'a> = (Option<ProcessId>, &'a Statement);

/// Checks all statements of a run together. An error comes with the index of the statement that makes the run inexact.
pub(crate) fn check(tables: &Tables, sent: &[Sent<'_>], engine: Engine) -> Result<(), (usize, SessionError)> {
    let Err(error) = check_together(tables, sent, engine) else { return Ok(()) };
    let check_up_to = |last: usize| check_together(tables, sent.get(..=last).unwrap_or(sent), engine);
    let indexes: Vec<usize> = (0..sent.len().saturating_sub(1)).collect();
    let index = indexes.partition_point(|last| check_up_to(*last).is_ok());
    Err((index, check_up_to(index).err().unwrap_or(error)))
}

fn check_together(tables: &Tables, sent: &[Sent<'_>], engine: Engine) -> Result<()> {
    let usages = usage::collect(tables, sent, engine)?;
    usages.iter().try_for_each(|usage| literals::check(usage, engine))?;
    let duration = clock::duration_max(sent);
    for group in usage::groups(usages) {
        clock::check(&group, engine, duration)?;
        for column in &group.columns {
            numbers::check(&group, column)?;
            texts::check(&group, Some(column), engine)?;
        }
        if group.columns.is_empty() {
            texts::check(&group, None, engine)?;
        }
    }
    Ok(())
}

/// Returns a column's type as the user has declared it, or else as the database stores it.
fn type_of(column: &ColumnDefinition) -> String {
    column.declared.0.as_ref().map_or_else(|| column.column_type.to_string(), ToString::to_string)
}

/// Returns the first word of a column's type in lower case, such as `varchar`.
fn type_name(column: &ColumnDefinition) -> String {
    type_of(column).split(['(', ' ', '-']).next().unwrap_or_default().to_ascii_lowercase()
}

/// Returns the last number in the parentheses of a column's type: its length, or its digits after the point.
fn type_parameter(column: &ColumnDefinition) -> Option<usize> {
    type_of(column).split_once(')')?.0.rsplit(['(', ',']).next()?.trim().parse().ok()
}

/// Returns an error that quotes a value or an operation, and names a column with its type.
fn refusal(key: &'static str, column: &ColumnDefinition, sql: impl Display) -> SessionError {
    let column = quote(format!("{} {}", column.name, type_of(column)));
    SessionError::new(text!(key, column, sql = quote(sql)))
}
