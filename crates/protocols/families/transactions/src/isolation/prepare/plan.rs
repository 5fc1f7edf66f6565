//! Chooses the index that a statement scans, by a fixed rule. A real optimiser estimates costs, and may choose another.

use super::Prepared;
use crate::isolation::catalog::{Index, bits, is_same_name};
use crate::isolation::error::Error;
use crate::isolation::key::{IndexId, Range};
use crate::isolation::language::{Expression, Name};
use crate::isolation::{Config, Engine};
use core::cmp::Reverse;

/// How a statement finds its rows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(crate) struct Plan {
    pub(crate) index: IndexId,
    /// The ranges, in the order of the scan.
    pub(crate) ranges: Vec<Range>,
    /// Whether the scan gives the rows in the order of `ORDER BY`, which then needs no sort.
    pub(crate) is_ordered: bool,
    pub(crate) is_descending: bool,
    /// Whether the entries of the index have all columns that the statement uses.
    pub(crate) is_covering: bool,
    /// Whether a real optimiser might choose another index than the fixed rule does.
    pub(crate) is_doubtful: bool,
    /// Whether `NULL` sorts after all other values, as in `PostgreSQL`.
    pub(super) has_nulls_last: bool,
}

/// How useful an index is for a statement. The derived order compares the fields in turn, so the first is the most
/// important.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "the criteria are independent")]
struct Merit {
    /// The condition excludes all entries of the index.
    is_empty: bool,
    /// The scan is a "unique search": equalities fix all columns of a unique index.
    is_unique_search: bool,
    /// The scan is a unique search for a single key, rather than for a list of keys.
    is_single_lookup: bool,
    /// The number of leading columns that equalities fix. It is 0 for a unique search, because unique searches are not
    /// ranked by their columns.
    equalities: usize,
    /// The condition limits the scan to a part of the index.
    is_search: bool,
    /// The index provides the order of `ORDER BY`, so that the rows need no sort.
    saves_sort: bool,
    /// The index is a covering secondary index of `InnoDB`, so that the rows need not be read.
    saves_rows: bool,
}

impl Plan {
    /// Creates the plan that scans a whole index.
    pub(super) fn whole(index: IndexId) -> Self {
        Self {
            index,
            ranges: vec![Range::all(index)],
            is_ordered: true,
            is_descending: false,
            is_covering: false,
            is_doubtful: false,
            has_nulls_last: false,
        }
    }

    /// Chooses the index with the greatest [`Merit`]. `hint` is the index named by `FORCE INDEX`.
    pub(super) fn choose(prepared: &Prepared, hint: Option<&Name>, config: &Config) -> Result<Self, Error> {
        let table = &prepared.table;
        let mut candidates: Vec<(Merit, Self)> = Vec::new();
        // An `INSERT` does not search for rows, so no index is a candidate.
        let searchable = if prepared.action.is_insert() { &[] } else { &table.indexes[..] };
        for index in searchable {
            let plan = Self::through(prepared, index, config);
            let merit = plan.merit(prepared, index, config);
            let is_hinted = hint.is_some_and(|name| is_same_name(name, &index.name));
            if hint.is_none() || is_hinted {
                candidates.push((merit, plan));
            }
        }
        if let Some(name) = hint
            && candidates.is_empty()
            && config.engine == Engine::MySql
        {
            return Err(Error::refused(format!("FORCE INDEX ({name})")));
        }
        let useful_count = candidates.iter().filter(|(merit, _)| merit.is_search || merit.saves_sort).count();
        // Take the index with the greatest merit. In a tie, the first index must win. `max_by_key` would return the
        // last, so this takes the minimum in reverse order.
        let best = candidates.into_iter().min_by_key(|(merit, _)| Reverse(*merit));
        // If no index has any merit, scan the rows themselves.
        let Some((merit, plan)) = best.filter(|(merit, _)| *merit != Merit::default()) else {
            return Ok(Self::through(prepared, table.key(), config));
        };
        // Decide whether a real optimiser would surely choose the same index. The choice is obvious if no other index
        // competes, and the plan either scans the primary index or searches for a single value.
        let is_single_equality = matches!(&plan.ranges[..], [only] if only.point().is_some());
        let is_obvious = useful_count <= 1 && (plan.index.is_primary() || is_single_equality);
        let is_certain = hint.is_some() || merit.is_empty || merit.is_unique_search || is_obvious;
        Ok(Self { is_doubtful: !is_certain, ..plan })
    }

    /// Returns whether the plan uses its index to narrow the scan or to provide the order of `ORDER BY`.
    pub(crate) fn uses_index(&self, prepared: &Prepared) -> bool {
        self.is_search() || (self.is_ordered && !prepared.order.is_empty())
    }

    /// Returns whether the plan scans only a part of its index.
    pub(crate) fn is_search(&self) -> bool {
        !self.ranges.iter().any(Range::is_all)
    }

    /// Creates the plan that uses a given index.
    fn through(prepared: &Prepared, index: &Index, config: &Config) -> Self {
        let table = &prepared.table;
        // In `MySQL`, a secondary index is ordered by its own columns and then by the primary key's columns.
        let columns = if config.engine == Engine::MySql { table.order_of(index) } else { index.columns.to_vec() };
        let mut ranges = prepared.filter.ranges_in(table, index, config.engine);
        if config.has_postgres_details() && prepared.filter.has_conflicting_equalities() {
            ranges.clear();
        }
        // An update or a deletion does not use the index's order if it scans the whole index without a limit. The
        // statement then sorts its rows.
        let ignores_index_order =
            !prepared.action.is_read() && prepared.limit.is_none() && ranges.iter().any(Range::is_all);
        let ordering_columns: &[usize] = if ignores_index_order { &[] } else { &columns };
        let direction = direction(prepared, ordering_columns);
        let is_descending = direction == Some(Direction::Descending);
        let has_all_used_columns = || {
            // These sets of columns are bit masks.
            let used_columns = prepared.column_mask();
            let missing_columns = used_columns & !bits(&columns);
            missing_columns == 0
        };
        if is_descending {
            ranges.reverse();
        }
        Self {
            index: index.id,
            ranges,
            is_ordered: direction.is_some(),
            is_descending,
            is_covering: config.has_innodb_details()
                && !index.id.is_primary()
                && prepared.action.is_read()
                && has_all_used_columns(),
            is_doubtful: false,
            has_nulls_last: config.engine == Engine::Postgres,
        }
    }

    fn merit(&self, prepared: &Prepared, index: &Index, config: &Config) -> Merit {
        // The number of leading columns that have the same value throughout a range.
        let fixed_column_count = |range: &Range| match range.point() {
            Some(point) => point.values.len(),
            None => range.start.values.iter().zip(&*range.end.values).take_while(|(start, end)| start == end).count(),
        };
        let is_unique = |range: &Range| range.point().is_some_and(|point| index.unique_part(point).is_some());
        let equalities = self.ranges.iter().map(fixed_column_count).min().unwrap_or(0);
        // Avoiding a sort counts only with a `LIMIT`, or for the primary index of `PostgreSQL`.
        let is_postgres_primary = config.engine == Engine::Postgres && index.id.is_primary();
        let prefers_index_order = prepared.limit.is_some() || is_postgres_primary;
        // A plan without any ranges also counts as a unique search.
        let is_unique_search = self.ranges.iter().all(is_unique);
        let is_search = self.is_search();
        Merit {
            is_empty: self.ranges.is_empty(),
            is_unique_search,
            is_single_lookup: is_unique_search && self.ranges.len() == 1,
            equalities: if is_unique_search { 0 } else { equalities.min(index.columns.len()) },
            is_search,
            saves_sort: !is_unique_search && prefers_index_order && self.is_ordered && !prepared.order.is_empty(),
            saves_rows: !is_search && self.is_covering,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Direction {
    Ascending,
    Descending,
}

/// Returns the direction in which an index must be scanned to yield the order of `ORDER BY`. `columns` are the index's
/// columns. Returns `None` if neither direction yields that order.
///
/// A column is "free" unless the condition fixes it to one value. Only free columns affect the order.
fn direction(prepared: &Prepared, columns: &[usize]) -> Option<Direction> {
    let is_free = |column: &usize| !prepared.filter.is_fixed(&prepared.table, *column);
    let mut remaining = columns.iter().copied().filter(is_free);
    let mut direction = None;
    for term in &prepared.order {
        let Expression::Field(column) = term.value else { return None };
        if !is_free(&column) {
            continue;
        }
        let term_direction = if term.is_descending { Direction::Descending } else { Direction::Ascending };
        // The terms must follow the index's columns, and must all have the direction of the first term.
        let changes_direction = direction.is_some_and(|earlier| earlier != term_direction);
        if remaining.next() != Some(column) || changes_direction {
            return None;
        }
        direction = Some(term_direction);
    }
    Some(direction.unwrap_or(Direction::Ascending))
}
