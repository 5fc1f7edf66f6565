//! Fast paths that check a model in close to linear time, without search. They cover registers and queues with unique
//! values, grow-only lists and sets, and counters that count by one. On a violation they return a few conflicting
//! operations, which the search can then minimise.

mod blocks;
mod clocks;
mod counter;
mod graph;
mod grow_only;
mod grow_only_orders;
mod grow_only_sessions;
mod multi_register;
mod queue;
mod register;
mod views;

/// A set of operations that conflict, or are involved in a conflict.
type Conflict = Vec<usize>;

/// The verdict of a fast path: a total order as history indices, which is empty if the model has none, or operations
/// that alone violate the model.
pub(crate) type FastVerdict = Result<Vec<usize>, Conflict>;

use crate::search::conflict::shrink_conflict;
use crate::{Budget, Case, Model, Object};
use grow_only::GrowOnly;
use queue::Queues;
use register::{Observed, Register, registers};

/// Checks a history without search. Returns `None` if no fast path can decide it.
pub(crate) fn check_fast(case: Case<'_>, model: Model, budget: &mut Budget<'_>) -> Option<FastVerdict> {
    if let Some(history) = GrowOnly::new(case) {
        return check_grow_only(&history, model, budget);
    }
    if let Some(queues) = Queues::new(case) {
        return queue::check(&queues, model, budget);
    }
    if case.object == Object::Counter {
        return counter::check(case, model);
    }
    let registers = registers(case)?;
    let mut orders = Vec::new();
    for register in &registers {
        if !budget.has_time() {
            return None;
        }
        match check(register, model)? {
            Ok(order) => orders.push(order),
            Err(hint) => return shrink(register, hint, budget, |subset, _| check(subset, model)).map(Err),
        }
    }
    match (model, orders.as_slice()) {
        (_, [order]) => Some(Ok(order.iter().map(|index| registers[0].entries[*index].id).collect())),
        // These models place no constraints across registers.
        (Model::ReadYourWrites | Model::MonotonicReads, _) => Some(Ok(Vec::new())),
        (Model::Linearizable, _) => Some(Ok(merge_linearizations(&registers, &orders))),
        (_, _) => {
            let all = Register::merge(case, &registers);
            match check_merged(&all, model, budget)? {
                Ok(order) => Some(Ok(order.into_iter().map(|index| all.entries[index].id).collect())),
                Err(hint) => shrink(&all, hint, budget, |subset, budget| check_merged(subset, model, budget)).map(Err),
            }
        }
    }
}

/// Checks several registers together, each of which satisfies the model by itself.
fn check_merged(all: &Register, model: Model, budget: &mut Budget<'_>) -> Option<FastVerdict> {
    let without_order = |result: Result<(), Vec<usize>>| result.map(|()| Vec::new());
    match model {
        Model::Sequential => multi_register::sequential(all, budget),
        Model::Causal => multi_register::causal(all, budget).map(without_order),
        Model::Pram => multi_register::pram(all, budget).map(without_order),
        Model::MonotonicWrites | Model::WritesFollowReads => check(all, model),
        Model::Linearizable
        | Model::ReadYourWrites
        | Model::MonotonicReads
        | Model::Eventual
        | Model::StrictSerializable
        | Model::Serializable
        | Model::SnapshotIsolation
        | Model::ReadCommitted
        | Model::ReadUncommitted => None,
    }
}

/// Checks grow-only lists and sets.
fn check_grow_only(history: &GrowOnly, model: Model, budget: &mut Budget<'_>) -> Option<FastVerdict> {
    let without_order = |result: Result<(), Vec<usize>>| result.map(|()| Vec::new());
    Some(match model {
        Model::Linearizable => grow_only_orders::linearizable(history),
        Model::Sequential => grow_only_orders::sequential(history),
        Model::Causal => without_order(grow_only_orders::causal(history, budget)?),
        Model::Pram => without_order(grow_only_orders::pram(history, budget)?),
        Model::ReadYourWrites => without_order(grow_only_sessions::read_your_writes(history)),
        Model::MonotonicReads => without_order(grow_only_orders::monotonic_reads(history, budget)?),
        Model::MonotonicWrites => without_order(grow_only_sessions::monotonic_writes(history, budget)?),
        Model::WritesFollowReads => without_order(grow_only_sessions::writes_follow_reads(history, budget)?),
        Model::Eventual
        | Model::StrictSerializable
        | Model::Serializable
        | Model::SnapshotIsolation
        | Model::ReadCommitted
        | Model::ReadUncommitted => return None,
    })
}

/// Checks one register. Returns a total order of the entries (empty if the model has none), or entries involved in a
/// violation. Returns `None` if there is no fast path for the model.
fn check(register: &Register, model: Model) -> Option<FastVerdict> {
    let from_view = |result: Result<(), usize>| Some(result.map(|()| Vec::new()).map_err(|offender| vec![offender]));
    match model {
        Model::Linearizable => Some(blocks::linearizable(register)),
        Model::Sequential => Some(blocks::sequential(register)),
        Model::Causal | Model::Pram if reads_own_unknown_cas(register) => None,
        Model::Causal => from_view(views::causal(register)),
        Model::Pram => from_view(views::pram(register)),
        Model::ReadYourWrites => from_view(views::read_your_writes(register)),
        Model::MonotonicReads => from_view(views::monotonic_reads(register)),
        Model::MonotonicWrites => from_view(views::monotonic_writes(register)),
        Model::WritesFollowReads => from_view(views::writes_follow_reads(register)),
        Model::Eventual
        | Model::StrictSerializable
        | Model::Serializable
        | Model::SnapshotIsolation
        | Model::ReadCommitted
        | Model::ReadUncommitted => None,
    }
}

/// Returns whether a process reads the value of its own compare-and-set with an unknown outcome, which must then have
/// succeeded in its view.
fn reads_own_unknown_cas(register: &Register) -> bool {
    register.entries.iter().any(|entry| match entry.found {
        Observed::Written(write) => {
            let source_entry = &register.entries[write];
            source_entry.process == entry.process && !source_entry.is_known && source_entry.found != Observed::Nothing
        }
        Observed::Nothing | Observed::Initial | Observed::Unwritten => false,
    })
}

/// Merges the linearizations of several registers.
fn merge_linearizations(registers: &[Register], orders: &[Vec<usize>]) -> Vec<usize> {
    let mut points = Vec::new();
    for (register, order) in registers.iter().zip(orders) {
        let mut point = 0;
        for entry in order.iter().map(|index| &register.entries[*index]) {
            point = entry.since.max(point);
            points.push((point, entry.id));
        }
    }
    // This preserves each register's order: its points never decrease and the sort is stable.
    points.sort_by_cached_key(|(point, _)| *point);
    points.into_iter().map(|(_, id)| id).collect()
}

/// Returns a small set of operations, starting from `hint`, that still violates the model.
fn shrink(
    register: &Register,
    hint: Vec<usize>,
    budget: &mut Budget<'_>,
    check: impl Fn(&Register, &mut Budget<'_>) -> Option<FastVerdict>,
) -> Option<Vec<usize>> {
    let violates =
        |chosen: &[usize], budget: &mut Budget<'_>| matches!(check(&register.only(chosen), budget), Some(Err(_)));
    let last = hint.iter().copied().max()?;
    let mut chosen = hint;
    // The conflicting operations are usually nearby.
    let mut reach = 8;
    while !violates(&chosen, budget) {
        if reach > 2 * register.entries.len() || budget.is_late() {
            return None;
        }
        chosen = (last.saturating_sub(reach)..register.entries.len().min(last + reach)).collect();
        reach *= 4;
    }
    if budget.wants_conflict() {
        chosen = shrink_conflict(chosen, budget, violates);
    }
    Some(register.with_witnesses(&chosen).into_iter().map(|index| register.entries[index].id).collect())
}
