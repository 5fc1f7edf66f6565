//! Finds the values that a read can return in a linearizable history.

use crate::search::dfs::{SearchResult, search};
use crate::search::problem::{Item, Order, Problem, Role};
use crate::{Budget, CallOutcome, Case, Operation, Value};

/// Returns up to `count` values that the read at `index` can return so that its object is linearizable, and whether
/// there are no others. Each search asks for an order in which the read returns a value not found so far.
pub(crate) fn readable(case: Case<'_>, index: usize, count: usize, budget: &mut Budget<'_>) -> (Vec<Value>, bool) {
    let operations = case.history.operations();
    let probe = Operation { outcome: CallOutcome::Unknown, ..operations[index].clone() };
    let others = operations.iter().enumerate();
    let others = others.filter(|(id, other)| *id != index && other.key == probe.key && !other.is_unknown_read());
    let mut items = vec![Item { role: Role::Checked, ..Item::new(index, &probe, 0, Role::Checked) }];
    items.extend(others.map(|(id, other)| Item::new(id, other, 0, Role::Checked)));
    let problem = Problem::of_one_object(case, items, Order::RealTime);
    let mut values = Vec::new();
    loop {
        let order = match search(&problem, &values, budget) {
            SearchResult::Order(order) if values.len() < count => order,
            SearchResult::Order(_) | SearchResult::OutOfBudget => return (values, false),
            SearchResult::Unsolvable { .. } => return (values, true),
        };
        let mut before = order.iter().take_while(|item| **item != 0).map(|item| problem.items[*item].operation);
        let apply = |state: Value, other: &Operation| case.object.apply(&state, &other.call, other.returned());
        let Some(value) = before.try_fold(case.initial.clone(), apply) else { return (values, false) };
        values.push(value);
    }
}
