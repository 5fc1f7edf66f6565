//! Models that need one order per process: causal memory and PRAM.

use super::program_order::{Pair, program_pairs, with_paths};
use super::reads_from::for_some_reads_from;
use crate::model::Witness;
use crate::search::conflict::{conflict, solve};
use crate::search::dfs::SearchResult;
use crate::search::problem::{Item, Problem, Relation, Role};
use crate::{Budget, Call, Case, Reason, Value, Verdict};
use std::collections::{BTreeMap, BTreeSet};

/// Checks PRAM: every process sees each process's writes in program order.
pub(crate) fn pram(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    check_views(case, &program_pairs(case.history, |_| true), budget)
}

/// Checks causal memory: every process sees the writes in an order consistent with causality.
pub(crate) fn causal(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let program = program_pairs(case.history, |_| true);
    for_some_reads_from(case, budget, &|reads_from, budget| check_views(case, &[&program, reads_from].concat(), budget))
}

/// Checks that for each process, its own operations and all other writes have an order consistent with `pairs`.
fn check_views(case: Case<'_>, pairs: &[Pair], budget: &mut Budget<'_>) -> Verdict {
    let operations = case.history.operations();
    let relation = Relation::closure(operations.len(), pairs);
    if let Some(cycle) = cycle(&relation) {
        return Verdict::Invalid { conflict: cycle };
    }
    let processes: BTreeSet<u64> = operations.iter().map(|operation| operation.process).collect();
    let mut witness = Vec::new();
    let mut undecided = None;
    for process in processes {
        if budget.is_late() {
            return Verdict::Undecided { reason: Reason::Budget };
        }
        let Some(problem) = view(case, &relation, process) else { continue };
        match solve(&problem, budget) {
            SearchResult::Order(order) => {
                let order = order.into_iter().map(|item| problem.items[item].id).collect();
                witness.push(Witness { process: Some(process), order });
            }
            SearchResult::Unsolvable { .. } if has_unknown_dequeue(&problem) => undecided = Some(Reason::Ambiguous),
            SearchResult::Unsolvable { reached } => {
                let conflict = with_paths(operations.len(), pairs, &conflict(&problem, &reached, budget));
                return Verdict::Invalid { conflict };
            }
            SearchResult::OutOfBudget => undecided = Some(Reason::Budget),
        }
    }
    undecided.map_or(Verdict::Valid { witness }, |reason| Verdict::Undecided { reason })
}

/// Builds the problem for the view of `process`: its own operations and all writes. Returns `None` if it never reads.
fn view<'h>(case: Case<'h>, relation: &Relation, process: u64) -> Option<Problem<'h>> {
    let operations = case.history.operations();
    // A process that only writes cannot observe a violation.
    if !operations.iter().any(|operation| operation.process == process && operation.has_read()) {
        return None;
    }
    let mut cells: BTreeMap<&Value, usize> = BTreeMap::new();
    let mut items = Vec::new();
    for (id, operation) in operations.iter().enumerate() {
        let is_own = operation.process == process;
        if operation.is_unknown_read() || operation.is_read_only() && !is_own {
            continue;
        }
        let next = cells.len();
        let cell = *cells.entry(&operation.key).or_insert(next);
        items.push(Item::new(id, operation, cell, if is_own { Role::Checked } else { Role::Unchecked }));
    }
    Some(Problem::ordered(case.object, case.initial, items, relation))
}

/// Returns whether another process may have dequeued an unknown value.
fn has_unknown_dequeue(problem: &Problem<'_>) -> bool {
    let is_unknown_dequeue =
        |item: &Item<'_>| item.operation.call == Call::Dequeue && item.operation.returned().is_none();
    problem.items.iter().any(|item| item.is_remote && is_unknown_dequeue(item))
}

/// Returns the operations of a cycle in `relation`, if it has one.
fn cycle(relation: &Relation) -> Option<Vec<usize>> {
    let first = (0..relation.len()).find(|item| relation.has(*item, *item))?;
    Some((0..relation.len()).filter(|item| relation.has(*item, first) && relation.has(first, *item)).collect())
}
