//! Proposes results that an operation might have had instead of its own. The caller checks each of them.

use crate::search::models::readable::readable;
use crate::{Budget, Call, Case, Model, Operation, Value};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of results proposed.
const CANDIDATES_MAX: usize = 32;

/// Maximum number of operations on an object whose states are searched. Each state may hold all that was written.
const SEARCHED_MAX: usize = 2_000;

/// Results to try, the most likely first.
pub(super) struct Candidates {
    pub(super) values: Vec<Value>,
    /// Whether they include every result that the model allows.
    pub(super) is_complete: bool,
}

/// Proposes results for the operation at `index`, which is the last to complete. A search stops at `wanted` results.
pub(super) fn candidates(
    case: Case<'_>,
    model: Model,
    index: usize,
    wanted: usize,
    budget: &mut Budget<'_>,
) -> Candidates {
    let operation = &case.history.operations()[index];
    let mut related: Vec<&Operation> =
        case.history.operations().iter().filter(|other| other.key == operation.key).collect();
    let overwrites = |other: &&Operation| matches!(other.call, Call::Read | Call::Write(_) | Call::CompareAndSet(..));
    let (values, is_complete) = match &operation.call {
        Call::CompareAndSet(..) | Call::Contains(_) => (vec![Value::Bool(false), Value::Bool(true)], true),
        Call::Dequeue => (queued(case.initial, &related, model), true),
        Call::Read if related.iter().all(overwrites) => (written(case.initial, related, operation, model), true),
        Call::Read => {
            let (mut values, is_all) = if related.len() <= SEARCHED_MAX {
                budget.with_limit(budget.left / 2, |budget| readable(case, index, wanted, budget))
            } else {
                (Vec::new(), false)
            };
            let is_complete = is_all && model == Model::Linearizable;
            if !is_complete {
                related.sort_by_cached_key(|other| other.invoked.abs_diff(operation.invoked));
                let reads = related.iter().filter(|other| other.call == Call::Read);
                values.extend(reads.filter_map(|read| read.returned()).chain([case.initial]).cloned());
            }
            (values, is_complete)
        }
        Call::Transaction(_) => (Vec::new(), false),
        // These return nothing: they succeed or have no effect.
        Call::Write(_)
        | Call::Append(_)
        | Call::Add(_)
        | Call::Remove(_)
        | Call::Increment(_)
        | Call::Enqueue(_)
        | Call::Acquire
        | Call::Release => (Vec::new(), true),
    };
    let mut tried: BTreeSet<Value> = operation.returned().cloned().into_iter().collect();
    let mut distinct = values.into_iter().filter(|value| tried.insert(value.clone()));
    let values = distinct.by_ref().take(CANDIDATES_MAX).collect();
    Candidates { values, is_complete: is_complete && distinct.next().is_none() }
}

/// Returns the values that a register may hold for `read`, the nearest writes first.
fn written(initial: &Value, mut related: Vec<&Operation>, read: &Operation, model: Model) -> Vec<Value> {
    related.retain(|other| !other.is_read_only());
    if model == Model::Linearizable {
        let completed = related.iter().filter(|write| write.ended < read.invoked);
        let latest = completed.map(|write| write.invoked).max();
        // A write that completed before that one began has been overwritten.
        related.retain(|write| latest.is_none_or(|latest| write.ended > latest));
    }
    related.sort_by_cached_key(|write| write.invoked.abs_diff(read.invoked));
    related.iter().filter_map(|write| write.call.new_value()).chain([initial]).cloned().collect()
}

/// Returns nil and the values that may still be in a queue, the oldest first.
fn queued(initial: &Value, related: &[&Operation], model: Model) -> Vec<Value> {
    let enqueued = related.iter().filter_map(|other| match &other.call {
        Call::Enqueue(value) => Some(value),
        _ => None,
    });
    let mut taken: BTreeMap<&Value, usize> = BTreeMap::new();
    // Without one total order, two processes may dequeue the same value.
    if model.is_at_least(Model::Sequential) {
        let dequeues = related.iter().filter(|other| other.call == Call::Dequeue);
        for value in dequeues.filter_map(|dequeue| dequeue.returned()) {
            *taken.entry(value).or_default() += 1;
        }
    }
    let is_left = |value: &&Value| taken.get_mut(*value).filter(|count| **count > 0).map(|count| *count -= 1).is_none();
    [Value::Nil].into_iter().chain(initial.members().chain(enqueued).filter(is_left).cloned()).collect()
}
