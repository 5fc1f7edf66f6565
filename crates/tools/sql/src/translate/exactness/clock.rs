//! Refuses the comparisons that depend on when, or how fast, the statements are sent.
//!
//! The database's clock starts in 2030, and advances by a second with each write.

use super::Sent;
use super::type_name;
use super::usage::{Group, Role, Usage};
use crate::errors::{Engine, Result, about};
use consistory_transactions::isolation::language::{Function, Statement, Verb};

/// The seconds since 1970 that may be the present, on a server or here: the years from 2027 to 2098.
const PRESENT: std::ops::Range<i64> = 1_798_761_600..4_070_908_800;

/// Returns the most seconds by which the statements can advance the database's clock.
pub(super) fn duration_max(sent: &[Sent<'_>]) -> i64 {
    let (mut rows, mut writes, mut indexes) = (0, 0, 1);
    for (_, statement) in sent {
        rows += statement.inserted_rows();
        match statement {
            Statement::Define(table) => indexes = indexes.max(table.indexes.len()),
            Statement::Query(query) if !matches!(query.verb, Verb::Select(_)) => writes += 1,
            _ => {}
        }
    }
    // An update can delete an entry of each index, and insert another.
    (rows * writes * indexes * 2).try_into().unwrap_or(i64::MAX)
}

pub(super) fn check(group: &Group<'_>, engine: Engine, duration: i64) -> Result<()> {
    if !group.calls(Function::Now) || !group.is_compared() {
        return Ok(());
    }
    let mut intervals: Vec<i64> = group.usages.iter().map(|usage| usage.interval).collect();
    intervals.sort_unstable();
    intervals.dedup();
    let margin = intervals.iter().copied().fold(0, i64::saturating_add);
    let near_present = PRESENT.start.saturating_sub(margin)..PRESENT.end.saturating_add(margin);
    if let Some(time) = group.literals().find(|value| value.timestamp().is_none_or(|time| near_present.contains(&time)))
    {
        return Err(about("sql.inexact.today", time.sql()));
    }
    // A date compares with a reading of the clock according to the time of day.
    let readings: Vec<&Usage<'_>> = group.usages.iter().filter(|usage| usage.calls(Function::Now)).collect();
    let is_date = |usage: &&Usage<'_>| {
        usage.calls(Function::Date) || (usage.role == Role::Stored && type_name(usage.columns[0]) == "date")
    };
    let mixes_dates_and_times = readings.iter().any(is_date) && !readings.iter().all(is_date);
    let has_other_type =
        group.columns.iter().any(|column| !["timestamp", "datetime", "date"].contains(&type_name(column).as_str()));
    let has_short_interval = intervals.windows(2).any(|pair| pair[1] - pair[0] <= duration);
    let has_tie = engine == Engine::Postgres && may_tie(group, &readings);
    if mixes_dates_and_times || has_other_type || has_short_interval || has_tie {
        return Err(about("sql.inexact.timing", "now()"));
    }
    Ok(())
}

/// Returns whether equal readings of two sessions can be compared. Two transactions have the same time here if nothing
/// is written between their beginnings, but never in `PostgreSQL`.
fn may_tie(group: &Group<'_>, readings: &[&Usage<'_>]) -> bool {
    let mut comparisons = group.usages.iter().filter(|usage| usage.is_comparison());
    let compares_rows = comparisons.any(|usage| usage.literals.is_empty() && !usage.calls(Function::Now));
    let in_sessions = || readings.iter().filter(|usage| usage.client.is_some() && !usage.calls(Function::Date));
    in_sessions().filter(|stored| stored.role == Role::Stored).any(|stored| {
        in_sessions().any(|other| {
            other.client != stored.client
                && other.interval == stored.interval
                && (compares_rows || other.is_comparison())
        })
    })
}
