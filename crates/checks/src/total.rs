//! Models that need one total order: linearizability, sequential consistency and serializability.

use crate::conflict::{conflict, fewer, solve};
use crate::judge::Case;
use crate::model::Witness;
use crate::relations::program_order;
use crate::search::Found;
use crate::task::{Item, Order, Relation, Role, Task};
use crate::{Budget, Model, Operation, Reason, Value, Verdict};
use std::collections::BTreeMap;

/// Returns the operations that constrain the order, with their indices, and a cell number for each key.
fn telling(case: Case<'_>) -> (Vec<(usize, &Operation)>, BTreeMap<&Value, usize>) {
    let operations = case.history.operations().iter().enumerate();
    let telling: Vec<_> = operations.filter(|(_, operation)| !operation.tells_nothing()).collect();
    let mut cells = BTreeMap::new();
    for (_, operation) in &telling {
        let next = cells.len();
        cells.entry(&operation.key).or_insert(next);
    }
    (telling, cells)
}

/// Search steps for the first attempt at each object, so that an easy violation is found before a hard object uses up
/// the budget.
const FIRST_TRY: u64 = 20_000;

/// Checks linearizability. Each key is checked separately, because the property is local (Herlihy and Wing).
pub(crate) fn linearizable(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let (telling, cells) = telling(case);
    let task_of = |key: &Value| {
        let of_key = telling.iter().filter(|(_, operation)| operation.key == *key);
        let items = of_key.map(|(id, operation)| Item::new(*id, operation, 0, Role::Judged)).collect();
        Task { object: case.object, initial: case.initial.clone(), items, order: Order::RealTime, cells: 1 }
    };
    let mut open: Vec<Task<'_>> = cells.keys().map(|key| task_of(key)).collect();
    let mut points: Vec<(u32, usize)> = Vec::new();
    let mut allowed = FIRST_TRY;
    while !open.is_empty() && budget.left > 0 {
        let mut harder = Vec::new();
        for task in open {
            match budget.lend(allowed, |budget| solve(&task, budget)) {
                Found::Order(order) => points.extend(in_real_time(&task, &order)),
                Found::Nothing { reached } => return Verdict::Invalid { conflict: conflict(&task, &reached, budget) },
                Found::OutOfBudget => harder.push(task),
            }
        }
        open = harder;
        allowed = allowed.saturating_mul(10);
    }
    if !open.is_empty() {
        return Verdict::Undecided { reason: Reason::Budget };
    }
    // This preserves each object's order: its points never decrease and the sort is stable.
    points.sort_by_key(|(point, _)| *point);
    let order = points.into_iter().map(|(_, id)| id).collect();
    Verdict::Valid { witness: vec![Witness { process: None, order }] }
}

/// Assigns each operation a linearization point consistent with `order`.
fn in_real_time(task: &Task<'_>, order: &[usize]) -> Vec<(u32, usize)> {
    let items = order.iter().map(|item| &task.items[*item]);
    let points = items.scan(0, |point, item| {
        *point = item.since.max(*point);
        Some((*point, item.id))
    });
    points.collect()
}

/// Checks sequential consistency. The property is not local, so all objects are checked together.
pub(crate) fn sequential(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let (telling, cells) = telling(case);
    let items = telling.iter().map(|(id, operation)| Item::new(*id, operation, cells[&operation.key], Role::Judged));
    let task = Task::ordered(case.object, case.initial, items.collect(), &program_order(case.history));
    decide(&task, budget)
}

/// Checks serializability: some order of all transactions explains their results.
pub(crate) fn serializable(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let (telling, _) = telling(case);
    let items = telling.iter().map(|(id, operation)| Item::new(*id, operation, 0, Role::Judged));
    let items: Vec<Item<'_>> = items.collect();
    let of_updates = items.iter().map(|item| {
        let (since, until) = if item.operation.only_observes() { (0, u32::MAX) } else { (item.since, item.until) };
        Item { since, until, ..*item }
    });
    // Try real-time order first, then real-time order of the updates only. Both are much faster than an unconstrained
    // search.
    for items in [items.clone(), of_updates.collect()] {
        let task = of_transactions(case, items, Order::RealTime);
        let allowed = FIRST_TRY.min(budget.left / 4);
        if let Found::Order(order) = budget.lend(allowed, |budget| solve(&task, budget)) {
            return explained(&task, &order);
        }
    }
    let any = Order::Before(Relation::new(items.len()));
    decide(&of_transactions(case, items, any), budget)
}

/// Minimises the `claimed` conflict by searching the transactions in `among`.
pub(crate) fn fewest(case: Case<'_>, model: Model, among: &[usize], said: Vec<usize>) -> Vec<usize> {
    let operations = case.history.operations();
    let items: Vec<Item<'_>> = among.iter().map(|id| Item::new(*id, &operations[*id], 0, Role::Judged)).collect();
    let order = match model {
        Model::StrictSerializable => Order::RealTime,
        Model::Serializable => Order::Before(Relation::new(items.len())),
        // Weaker models let transactions overlap, which a serial order cannot express.
        _ => return said,
    };
    fewer(&of_transactions(case, items, order), &said)
}

/// Builds a problem for transactions, with all keys as one object.
fn of_transactions<'h>(case: Case<'h>, items: Vec<Item<'h>>, order: Order) -> Task<'h> {
    Task { object: case.object, initial: case.initial.clone(), items, order, cells: 1 }
}

/// Solves `problem` and turns the result into a verdict.
fn decide(task: &Task<'_>, budget: &mut Budget<'_>) -> Verdict {
    match solve(task, budget) {
        Found::Order(order) => explained(task, &order),
        Found::Nothing { reached } => Verdict::Invalid { conflict: conflict(task, &reached, budget) },
        Found::OutOfBudget => Verdict::Undecided { reason: Reason::Budget },
    }
}

/// Returns a valid verdict with `order` as its only witness.
fn explained(task: &Task<'_>, order: &[usize]) -> Verdict {
    let order = order.iter().map(|item| task.items[*item].id).collect();
    Verdict::Valid { witness: vec![Witness { process: None, order }] }
}
