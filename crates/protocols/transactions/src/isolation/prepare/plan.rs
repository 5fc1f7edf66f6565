//! Chooses the index that a statement scans, by a fixed rule. A real optimiser estimates costs, and may choose another.

use super::Prepared;
use crate::isolation::catalog::{Index, bits, is_same_name};
use crate::isolation::error::Error;
use crate::isolation::key::{IndexId, Key, Range};
use crate::isolation::language::{Expression, Name};
use crate::isolation::store::Row;
use crate::isolation::{Config, Engine};
use core::cmp::Reverse;

/// How a statement finds its rows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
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
    /// Whether `PostgreSQL` visits the rows in the order of the index, as its plain index scan does. Its bitmap scans
    /// and sequential scans visit them in the order of their storage.
    pub(super) follows_index: bool,
    /// Whether `NULL` sorts after all other values, as in `PostgreSQL`.
    pub(super) has_nulls_last: bool,
}

/// How useful an index is for a statement. The derived order compares the fields in turn, so the first is the most
/// important.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "the criteria are independent")]
pub(super) struct Merit {
    /// The condition excludes all entries of the index.
    is_empty: bool,
    /// The scan is a "unique search": equalities fix all columns of a unique index.
    is_unique_search: bool,
    /// The scan is a unique search for a single key, rather than for a list of keys.
    pub(super) is_single_lookup: bool,
    /// The number of leading columns that equalities fix. It is 0 for a unique search, because unique searches are not
    /// ranked by their columns.
    equalities: usize,
    /// The condition limits the scan to a part of the index.
    pub(super) is_search: bool,
    /// The index provides the order of `ORDER BY`, so that the rows need no sort.
    pub(super) saves_sort: bool,
    /// The index is a covering secondary index of `InnoDB`, so that the rows need not be read.
    pub(super) saves_rows: bool,
}

impl Plan {
    /// Creates the plan that scans a whole index.
    pub(super) fn whole(index: IndexId) -> Self {
        Self { index, ranges: vec![Range::all(index)], is_ordered: true, ..Self::default() }
    }

    /// Chooses the index with the greatest [`Merit`]. `hint` is the index named by `FORCE INDEX`, or the empty name for
    /// `USE INDEX ()`.
    pub(super) fn choose(prepared: &Prepared, hint: Option<&Name>, config: &Config) -> Result<Self, Error> {
        let table = &prepared.table;
        if hint.is_some_and(|name| name.is_empty()) {
            return Ok(Self::table_scan(prepared, config));
        }
        let mut candidates: Vec<(Merit, Self)> = Vec::new();
        // An `INSERT` does not search for rows, so no index is a candidate.
        let searchable = if prepared.action.is_insert() { &[] } else { &table.indexes[..] };
        for index in searchable {
            let plan = match hint {
                None => Self::through(prepared, index, config),
                Some(name) if is_same_name(name, &index.name) => Self::forced(prepared, index, config),
                Some(_) => continue,
            };
            candidates.push((plan.merit(prepared, index, config), plan));
        }
        if let Some(name) = hint
            && candidates.is_empty()
        {
            return Err(Error::refused(format!("FORCE INDEX ({name})")));
        }
        // Take the index with the greatest merit. In a tie, the first index must win. `max_by_key` would return the
        // last, so this takes the minimum in reverse order.
        let best = candidates.into_iter().min_by_key(|(merit, _)| Reverse(*merit));
        Ok(match best {
            Some((merit, plan)) if merit != Merit::default() => plan,
            // If no index has any merit, scan the rows themselves.
            _ => Self::through(prepared, table.key(), config),
        })
    }

    /// Creates the plan that uses no index, neither to search nor to sort.
    pub(super) fn table_scan(prepared: &Prepared, config: &Config) -> Self {
        let has_nulls_last = config.engine == Engine::Postgres;
        Self { is_ordered: prepared.order.is_empty(), has_nulls_last, ..Self::whole(prepared.table.key().id) }
    }

    /// Creates the plan for `FORCE INDEX`. In `PostgreSQL`, that is a plain index scan. For equalities that `OR` joins,
    /// it is a bitmap scan, which finds the same entries as `MySQL`'s search.
    pub(super) fn forced(prepared: &Prepared, index: &Index, config: &Config) -> Self {
        let mut plan = Self::through(prepared, index, config);
        if config.engine == Engine::Postgres {
            plan.follows_index = plan.is_search();
            let ranges = prepared.filter.ranges_in(&prepared.table, index, Engine::MySql);
            if !plan.is_search() && ranges.iter().all(|range| range.point().is_some()) {
                plan.ranges = ranges;
                plan.is_ordered = prepared.order.is_empty();
            }
        }
        plan
    }

    /// Returns a row's place in the scan, if the rows are visited in the order of the index.
    pub(crate) fn place(&self, prepared: &Prepared, row: Option<&Row>) -> Option<Key> {
        if self.follows_index { Some(prepared.table.indexes[self.index.position].prefix(row?)) } else { None }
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
        let may_cover = config.has_innodb_details() && !index.id.is_primary() && prepared.action.is_read();
        if is_descending {
            ranges.reverse();
        }
        Self {
            index: index.id,
            ranges,
            is_ordered: direction.is_some(),
            is_descending,
            is_covering: may_cover && (prepared.column_mask() & !bits(&columns)) == 0,
            follows_index: false,
            has_nulls_last: config.engine == Engine::Postgres,
        }
    }

    pub(super) fn merit(&self, prepared: &Prepared, index: &Index, config: &Config) -> Merit {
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
