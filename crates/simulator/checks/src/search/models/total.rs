//! Models that need one total order: linearizability, sequential consistency and serializability.

use super::program_order::program_order;
use crate::model::Witness;
use crate::search::conflict::{conflict, minimize_claimed, solve};
use crate::search::dfs::SearchResult;
use crate::search::problem::{Item, Order, Problem, Relation, Role};
use crate::{Budget, Case, Model, Operation, Reason, Value, Verdict};
use std::collections::BTreeMap;

/// Returns the operations that constrain the order, with their indices, and a cell number for each key.
fn constraining(case: Case<'_>) -> (Vec<(usize, &Operation)>, BTreeMap<&Value, usize>) {
    let operations = case.history.operations().iter().enumerate();
    let constraining: Vec<_> = operations.filter(|(_, operation)| !operation.is_unknown_read()).collect();
    let mut cells = BTreeMap::new();
    for (_, operation) in &constraining {
        let next = cells.len();
        cells.entry(&operation.key).or_insert(next);
    }
    (constraining, cells)
}

/// Search steps for the first attempt at each object, so that an easy violation is found before a hard object uses up
/// the budget.
const FIRST_ATTEMPT_STEPS: u64 = 20_000;

/// Checks linearizability. Each key is checked separately, because the property is local (Herlihy and Wing).
pub(crate) fn linearizable(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let (constraining, cells) = constraining(case);
    let mut by_cell: Vec<Vec<Item<'_>>> = vec![Vec::new(); cells.len()];
    for (id, operation) in constraining {
        by_cell[cells[&operation.key]].push(Item::new(id, operation, 0, Role::Checked));
    }
    let problem_for = |cell: &usize| Problem::of_one_object(case, std::mem::take(&mut by_cell[*cell]), Order::RealTime);
    let mut open: Vec<Problem<'_>> = cells.values().map(problem_for).collect();
    let mut points: Vec<(u32, usize)> = Vec::new();
    let mut allowed = FIRST_ATTEMPT_STEPS;
    while !open.is_empty() && budget.left > 0 {
        let mut harder = Vec::new();
        for problem in open {
            if budget.is_late() {
                return Verdict::Undecided { reason: Reason::Budget };
            }
            match budget.with_limit(allowed, |budget| solve(&problem, budget)) {
                SearchResult::Order(order) => points.extend(linearization_points(&problem, &order)),
                SearchResult::Unsolvable { reached } => {
                    return Verdict::Invalid { conflict: conflict(&problem, &reached, budget) };
                }
                SearchResult::OutOfBudget => harder.push(problem),
            }
        }
        open = harder;
        allowed = allowed.saturating_mul(10);
    }
    if !open.is_empty() {
        return Verdict::Undecided { reason: Reason::Budget };
    }
    // This preserves each object's order: its points never decrease and the sort is stable.
    points.sort_by_cached_key(|(point, _)| *point);
    let order = points.into_iter().map(|(_, id)| id).collect();
    Verdict::Valid { witness: vec![Witness { process: None, order }] }
}

/// Assigns each operation a linearization point consistent with `order`.
fn linearization_points(problem: &Problem<'_>, order: &[usize]) -> Vec<(u32, usize)> {
    let items = order.iter().map(|item| &problem.items[*item]);
    let points = items.scan(0, |point, item| {
        *point = item.since.max(*point);
        Some((*point, item.id))
    });
    points.collect()
}

/// Checks sequential consistency. The property is not local, so all objects are checked together.
pub(crate) fn sequential(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    respecting(case, &program_order(case.history), budget)
}

/// Searches for one order of the operations on all objects that extends `relation`.
pub(crate) fn respecting(case: Case<'_>, relation: &Relation, budget: &mut Budget<'_>) -> Verdict {
    let (constraining, cells) = constraining(case);
    let items =
        constraining.iter().map(|(id, operation)| Item::new(*id, operation, cells[&operation.key], Role::Checked));
    let problem = Problem::ordered(case.object, case.initial, items.collect(), relation);
    decide(&problem, budget)
}

/// Checks serializability: some order of all transactions explains their results.
pub(crate) fn serializable(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let (constraining, _) = constraining(case);
    let items = constraining.iter().map(|(id, operation)| Item::new(*id, operation, 0, Role::Checked));
    let items: Vec<Item<'_>> = items.collect();
    let stale_reads_allowed = items.iter().map(|item| {
        let (since, until) = if item.operation.is_read_only() { (0, u32::MAX) } else { (item.since, item.until) };
        Item { since, until, ..*item }
    });
    // Try real-time order first, then real-time order of the updates only. Both are much faster than an unconstrained
    // search.
    for items in [items.clone(), stale_reads_allowed.collect()] {
        let problem = Problem::of_one_object(case, items, Order::RealTime);
        let allowed = FIRST_ATTEMPT_STEPS.min(budget.left / 4);
        if let SearchResult::Order(order) = budget.with_limit(allowed, |budget| solve(&problem, budget)) {
            return valid_with(&problem, &order);
        }
    }
    let any = Order::Before(Relation::new(items.len()));
    decide(&Problem::of_one_object(case, items, any), budget)
}

/// Minimises the `claimed` conflict by searching the transactions in `among`.
pub(crate) fn minimize_conflict(
    case: Case<'_>,
    model: Model,
    among: &[usize],
    claimed: Vec<usize>,
    budget: &Budget<'_>,
) -> Vec<usize> {
    let operations = case.history.operations();
    let items: Vec<Item<'_>> = among.iter().map(|id| Item::new(*id, &operations[*id], 0, Role::Checked)).collect();
    let order = match model {
        Model::StrictSerializable => Order::RealTime,
        Model::Serializable => Order::Before(Relation::new(items.len())),
        // Weaker models let transactions overlap, which a serial order cannot express.
        _ => return claimed,
    };
    minimize_claimed(&Problem::of_one_object(case, items, order), &claimed, budget)
}

/// Solves `problem` and turns the result into a verdict.
fn decide(problem: &Problem<'_>, budget: &mut Budget<'_>) -> Verdict {
    match solve(problem, budget) {
        SearchResult::Order(order) => valid_with(problem, &order),
        SearchResult::Unsolvable { reached } => Verdict::Invalid { conflict: conflict(problem, &reached, budget) },
        SearchResult::OutOfBudget => Verdict::Undecided { reason: Reason::Budget },
    }
}

/// Returns a valid verdict with `order` as its only witness.
fn valid_with(problem: &Problem<'_>, order: &[usize]) -> Verdict {
    let order = order.iter().map(|item| problem.items[*item].id).collect();
    Verdict::Valid { witness: vec![Witness { process: None, order }] }
}
