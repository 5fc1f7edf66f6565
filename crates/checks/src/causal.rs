//! Models that need one order per process: causal memory and PRAM.

use crate::conflict::{conflict, solve};
use crate::judge::Case;
use crate::model::Witness;
use crate::relations::{Pair, in_order, in_some_answer, tied};
use crate::search::Found;
use crate::task::{Item, Relation, Role, Task};
use crate::{Budget, Call, Reason, Value, Verdict};
use std::collections::{BTreeMap, BTreeSet};

/// Checks PRAM: every process sees each process's writes in program order.
pub(crate) fn pram(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    in_every_view(case, &in_order(case.history, |_| true), budget)
}

/// Checks causal memory: every process sees the writes in an order consistent with causality.
pub(crate) fn causal(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let program = in_order(case.history, |_| true);
    in_some_answer(case, budget, |learned, budget| in_every_view(case, &[&program, learned].concat(), budget))
}

/// Checks that for each process, its own operations and all other writes have an order consistent with `pairs`.
fn in_every_view(case: Case<'_>, pairs: &[Pair], budget: &mut Budget<'_>) -> Verdict {
    let operations = case.history.operations();
    let relation = Relation::of(operations.len(), pairs);
    if let Some(cycle) = cycle(&relation) {
        return Verdict::Invalid { conflict: cycle };
    }
    let processes: BTreeSet<u64> = operations.iter().map(|operation| operation.process).collect();
    let mut witness = Vec::new();
    let mut undecided = None;
    for process in processes {
        let Some(task) = view(case, &relation, process) else { continue };
        match solve(&task, budget) {
            Found::Order(order) => {
                let order = order.into_iter().map(|item| task.items[item].id).collect();
                witness.push(Witness { process: Some(process), order });
            }
            Found::Nothing { .. } if takes_anything(&task) => undecided = Some(Reason::Ambiguous),
            Found::Nothing { reached } => {
                let conflict = tied(operations.len(), pairs, &conflict(&task, &reached, budget));
                return Verdict::Invalid { conflict };
            }
            Found::OutOfBudget => undecided = Some(Reason::Budget),
        }
    }
    undecided.map_or(Verdict::Valid { witness }, |reason| Verdict::Undecided { reason })
}

/// Builds the problem for the view of `process`: its own operations and all writes. Returns `None` if it never reads.
fn view<'h>(case: Case<'h>, relation: &Relation, process: u64) -> Option<Task<'h>> {
    let operations = case.history.operations();
    // A process that only writes cannot observe a violation.
    if !operations.iter().any(|operation| operation.process == process && operation.has_read()) {
        return None;
    }
    let mut cells: BTreeMap<&Value, usize> = BTreeMap::new();
    let mut items = Vec::new();
    for (id, operation) in operations.iter().enumerate() {
        let is_own = operation.process == process;
        if operation.tells_nothing() || operation.only_observes() && !is_own {
            continue;
        }
        let next = cells.len();
        let cell = *cells.entry(&operation.key).or_insert(next);
        items.push(Item::new(id, operation, cell, if is_own { Role::Judged } else { Role::Absorbed }));
    }
    Some(Task::ordered(case.object, case.initial, items, relation))
}

/// Returns whether another process may have dequeued an unknown value.
fn takes_anything(task: &Task<'_>) -> bool {
    let takes = |item: &Item<'_>| item.operation.call == Call::Dequeue && item.operation.returned().is_none();
    task.items.iter().any(|item| item.is_foreign && takes(item))
}

/// Returns the operations of a cycle in `relation`, if it has one.
fn cycle(relation: &Relation) -> Option<Vec<usize>> {
    let first = (0..relation.len()).find(|item| relation.has(*item, *item))?;
    Some((0..relation.len()).filter(|item| relation.has(*item, first) && relation.has(first, *item)).collect())
}
