//! Finds the plans that a real optimiser might choose instead of the fixed rule's.
//!
//! A plan is named by the hint that forces it: the name of an index, or the empty name for a scan of the table. The
//! costs and sizes are fitted to `EXPLAIN` of `MySQL` 8.4 and `PostgreSQL` 15, on tables of up to 1,000 rows.

use super::{Plan, Prepared, Tables};
use crate::isolation::catalog::Index;
use crate::isolation::console::Console;
use crate::isolation::key::Range;
use crate::isolation::language::{Name, Statement};
use crate::isolation::store::Store;
use crate::isolation::{Config, DATABASE, Engine, Level};
use core::ops::RangeInclusive;

/// `MySQL`'s cost of finding the start of a range, or the row of a secondary index's entry, in hundredths of its unit.
const LOOKUP_COST: usize = 25;
/// `MySQL`'s cost of testing a row against the condition.
const ROW_COST: usize = 10;
/// What `MySQL` adds to the cost of scanning a table, so that it searches even a very small one by an index.
const TABLE_SCAN_COST: usize = 210;
/// A plan is plausible up to this percentage of the chosen plan's cost, because a server only estimates its rows.
const PLAUSIBLE_COST_PERCENT: usize = 150;
/// The numbers of rows with which `PostgreSQL` scans a table even for a single key. Autovacuum does not analyse a
/// smaller table, and a larger one is cheaper to search by its index.
const SCANNED_FOR_ONE_KEY: RangeInclusive<usize> = 51..=500;

impl Tables {
    /// Returns whether [`Console::other_plans`] could find a plan, given suitable rows.
    pub fn may_have_other_plans(&self, statement: &Statement, level: Level) -> bool {
        let config = Config { server_details: true, ..self.config.clone() };
        // The time affects only which rows match.
        let clock = 0;
        Prepared::new(statement, &self.catalog, &config, clock).is_ok_and(|prepared| {
            !Choice { prepared: &prepared, config: &config, level, store: None }.hints(statement).is_empty()
        })
    }
}

impl Console<'_> {
    /// Returns the hints for the other plans that a real server might choose if it received a statement now. Plans
    /// that could change no result at this level are left out.
    pub fn other_plans(self, statement: &Statement, level: Level) -> Vec<Name> {
        let config = self.0.config();
        let Some(database) = self.0.node(DATABASE) else { return Vec::new() };
        let Ok(prepared) = Prepared::new(statement, &database.catalog, config, database.clock()) else {
            return Vec::new();
        };
        Choice { prepared: &prepared, config, level, store: Some(&database.store) }.hints(statement)
    }
}

/// What an optimiser knows when it chooses a statement's plan.
struct Choice<'a> {
    prepared: &'a Prepared,
    config: &'a Config,
    level: Level,
    /// The data. If it is not known, every plan counts as cheap enough.
    store: Option<&'a Store>,
}

impl Choice<'_> {
    fn hints(&self, statement: &Statement) -> Vec<Name> {
        let prepared = self.prepared;
        let is_unhinted = matches!(statement, Statement::Query(query) if query.selection.index.is_none());
        let searches_rows = !prepared.action.is_insert() && !prepared.plan.ranges.is_empty();
        // A plain read of a snapshot returns the same set of rows with any plan.
        let plan_matters = self.level == Level::Serializable || self.order_matters();
        if !is_unhinted || !searches_rows || !plan_matters || prepared.is_extreme() {
            return Vec::new();
        }
        let is_postgres = self.config.engine == Engine::Postgres;
        let may_scan = if is_postgres { self.postgres_may_scan() } else { self.mysql_may_scan() };
        let may_use =
            |index: &&Index| if is_postgres { self.postgres_may_use(index) } else { self.mysql_may_use(index) };
        let indexes = prepared.table.indexes.iter().filter(|_| !self.is_single_lookup()).filter(may_use);
        may_scan.then(|| "".into()).into_iter().chain(indexes.map(|index| index.name.clone())).collect()
    }

    /// Returns whether the order in which the statement visits its rows can change a result.
    fn order_matters(&self) -> bool {
        let Prepared { action, limit, offset, .. } = self.prepared;
        action.mode().is_some() || limit.is_some() || *offset > 0
    }

    fn is_single_lookup(&self) -> bool {
        self.prepared.plan.merit(self.prepared, self.prepared.index(), self.config).is_single_lookup
    }

    /// A sequential scan locks the same rows in the same order, but its predicate lock covers the table. It is chosen
    /// for an analysed table that is small, and for a table with wide rows that is not analysed.
    fn postgres_may_scan(&self) -> bool {
        let whole_table = [Range::all(self.prepared.table.key().id)];
        let scans_for_one_key =
            self.store.is_none_or(|store| SCANNED_FOR_ONE_KEY.contains(&entries(store, &whole_table)));
        self.level == Level::Serializable
            && self.prepared.plan.uses_index(self.prepared)
            && (!self.is_single_lookup() || scans_for_one_key)
    }

    fn postgres_may_use(&self, index: &Index) -> bool {
        let chosen = &self.prepared.plan;
        let other = Plan::forced(self.prepared, index, self.config);
        let changes_predicate_locks =
            self.level == Level::Serializable && (other.index != chosen.index || !chosen.is_search());
        // The entries for one value are in the order of storage.
        let is_one_value = matches!(&other.ranges[..], [only] if only.point().is_some());
        let changes_order = other.follows_index && !is_one_value && self.prepared.order.is_empty();
        other.is_search() && (changes_predicate_locks || (changes_order && self.order_matters()))
    }

    /// Only a plan with a lookup for each row can cost more than a scan of the table.
    fn mysql_may_scan(&self) -> bool {
        let chosen = &self.prepared.plan;
        let is_list = chosen.ranges.len() > 1 && chosen.ranges.iter().all(|range| range.point().is_some());
        let looks_up_rows = if chosen.index.is_primary() { is_list } else { !chosen.is_covering };
        let ends_early = chosen.is_search() && self.is_ended_by_limit(chosen);
        let scan = Plan::table_scan(self.prepared, self.config);
        looks_up_rows && !ends_early && !self.is_single_lookup() && self.is_cheap_enough(&scan, TABLE_SCAN_COST)
    }

    fn mysql_may_use(&self, index: &Index) -> bool {
        let chosen = &self.prepared.plan;
        let other = Plan::forced(self.prepared, index, self.config);
        let merit = other.merit(self.prepared, index, self.config);
        // The server expects to reach the limit soon in an index that gives the order, whatever the condition.
        let avoids_sort = self.is_ended_by_limit(&other) && !self.is_ended_by_limit(chosen);
        let is_useful = merit.is_search || merit.saves_rows;
        other.index != chosen.index && (avoids_sort || (is_useful && self.is_cheap_enough(&other, 0)))
    }

    /// Returns whether a plan gives the order of `ORDER BY`, and so reads no further than the limit.
    fn is_ended_by_limit(&self, plan: &Plan) -> bool {
        self.prepared.limit.is_some() && !self.prepared.order.is_empty() && plan.is_ordered
    }

    /// Compares `MySQL`'s cost of another plan, plus `extra_cost`, with that of the chosen plan.
    fn is_cheap_enough(&self, other: &Plan, extra_cost: usize) -> bool {
        let Some(store) = self.store else { return true };
        let cost = |plan: &Plan| {
            let has_rows = plan.index.is_primary() || plan.is_covering;
            let entry_cost = if has_rows { ROW_COST } else { ROW_COST + LOOKUP_COST };
            // An empty range is estimated to have one entry.
            let entry_count = entries(store, &plan.ranges).max(plan.ranges.len());
            plan.ranges.len() * LOOKUP_COST + entry_count * entry_cost
        };
        (cost(other) + extra_cost) * 100 <= cost(&self.prepared.plan) * PLAUSIBLE_COST_PERCENT
    }
}

fn entries(store: &Store, ranges: &[Range]) -> usize {
    ranges.iter().map(|range| store.records(range).count()).sum()
}
