//! Fast paths that check a model in close to linear time, without search. They cover registers and queues with unique
//! values, grow-only lists and sets, and counters that count by one. On a violation they return a few conflicting
//! operations, which the search can then minimise.

mod blocks;
mod clocks;
mod counter;
mod graph;
mod growth;
mod guarantees;
mod orders;
mod queue;
mod register;
mod together;
mod views;

use crate::judge::Case;
use crate::{Budget, Model, Object};
use growth::Growth;
use queue::Queues;
use register::{Found, Register, registers};

/// The verdict of a fast path.
pub(crate) enum Sifted {
    /// The model holds. Contains a total order as history indices, if the model has one.
    Valid(Vec<usize>),
    /// These operations alone violate the model.
    Invalid(Vec<usize>),
}

/// Checks a history without search. Returns `None` if no fast path can decide it.
pub(crate) fn sift(case: Case<'_>, model: Model, budget: &mut Budget<'_>) -> Option<Sifted> {
    if let Some(growth) = Growth::of(case) {
        return look_at_growth(&growth, model, budget);
    }
    if let Some(queues) = Queues::of(case) {
        return queue::look(&queues, model, budget);
    }
    if case.object == Object::Counter {
        return counter::look(case, model);
    }
    let registers = registers(case)?;
    let mut orders = Vec::new();
    for register in &registers {
        if !budget.has_time() {
            return None;
        }
        match look(register, model)? {
            Ok(order) => orders.push(order),
            Err(hint) => return core(register, hint, budget, |some, _| look(some, model)).map(Sifted::Invalid),
        }
    }
    match (model, orders.as_slice()) {
        (_, [order]) => Some(Sifted::Valid(order.iter().map(|index| registers[0].entries[*index].id).collect())),
        // These models place no constraints across registers.
        (Model::ReadYourWrites | Model::MonotonicReads, _) => Some(Sifted::Valid(Vec::new())),
        (Model::Linearizable, _) => Some(Sifted::Valid(in_real_time(&registers, &orders))),
        (_, _) => {
            let all = Register::together(case, &registers);
            match look_together(&all, model, budget)? {
                Ok(order) => Some(Sifted::Valid(order.into_iter().map(|index| all.entries[index].id).collect())),
                Err(hint) => {
                    core(&all, hint, budget, |some, budget| look_together(some, model, budget)).map(Sifted::Invalid)
                }
            }
        }
    }
}

/// Checks several registers together, each of which satisfies the model by itself.
fn look_together(all: &Register, model: Model, budget: &mut Budget<'_>) -> Option<Result<Vec<usize>, Vec<usize>>> {
    let for_nobody = |result: Result<(), Vec<usize>>| result.map(|()| Vec::new());
    match model {
        Model::Sequential => together::sequential(all, budget),
        Model::Causal => together::causal(all, budget).map(for_nobody),
        Model::Pram => together::pram(all, budget).map(for_nobody),
        Model::MonotonicWrites | Model::WritesFollowReads => look(all, model),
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
fn look_at_growth(growth: &Growth, model: Model, budget: &mut Budget<'_>) -> Option<Sifted> {
    let for_nobody = |result: Result<(), Vec<usize>>| result.map(|()| Vec::new());
    let looked = match model {
        Model::Linearizable => orders::linearizable(growth),
        Model::Sequential => orders::sequential(growth),
        Model::Causal => for_nobody(orders::causal(growth, budget)?),
        Model::Pram => for_nobody(orders::pram(growth, budget)?),
        Model::ReadYourWrites => for_nobody(guarantees::read_your_writes(growth)),
        Model::MonotonicReads => for_nobody(orders::monotonic_reads(growth, budget)?),
        Model::MonotonicWrites => for_nobody(guarantees::monotonic_writes(growth, budget)?),
        Model::WritesFollowReads => for_nobody(guarantees::writes_follow_reads(growth, budget)?),
        Model::Eventual
        | Model::StrictSerializable
        | Model::Serializable
        | Model::SnapshotIsolation
        | Model::ReadCommitted
        | Model::ReadUncommitted => return None,
    };
    Some(looked.map_or_else(Sifted::Invalid, Sifted::Valid))
}

/// Checks one register. Returns a total order of the entries (empty if the model has none), or entries involved in a
/// violation. Returns `None` if there is no fast path for the model.
fn look(register: &Register, model: Model) -> Option<Result<Vec<usize>, Vec<usize>>> {
    let of_views = |result: Result<(), usize>| Some(result.map(|()| Vec::new()).map_err(|misfit| vec![misfit]));
    match model {
        Model::Linearizable => Some(blocks::linearizable(register)),
        Model::Sequential => Some(blocks::sequential(register)),
        Model::Causal | Model::Pram if reads_its_late_comparison(register) => None,
        Model::Causal => of_views(views::causal(register)),
        Model::Pram => of_views(views::pram(register)),
        Model::ReadYourWrites => of_views(views::read_your_writes(register)),
        Model::MonotonicReads => of_views(views::monotonic_reads(register)),
        Model::MonotonicWrites => of_views(views::monotonic_writes(register)),
        Model::WritesFollowReads => of_views(views::writes_follow_reads(register)),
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
fn reads_its_late_comparison(register: &Register) -> bool {
    register.entries.iter().any(|entry| match entry.found {
        Found::Written(write) => {
            let of_write = &register.entries[write];
            of_write.process == entry.process && !of_write.is_known && of_write.found != Found::Nothing
        }
        Found::Nothing | Found::First | Found::Unwritten => false,
    })
}

/// Merges the linearizations of several registers.
fn in_real_time(registers: &[Register], orders: &[Vec<usize>]) -> Vec<usize> {
    let mut points = Vec::new();
    for (register, order) in registers.iter().zip(orders) {
        let mut point = 0;
        for entry in order.iter().map(|index| &register.entries[*index]) {
            point = entry.since.max(point);
            points.push((point, entry.id));
        }
    }
    // This preserves each register's order: its points never decrease and the sort is stable.
    points.sort_by_key(|(point, _)| *point);
    points.into_iter().map(|(_, id)| id).collect()
}

/// Returns a small set of operations, starting from `hint`, that still violates the model.
fn core(
    register: &Register,
    hint: Vec<usize>,
    budget: &mut Budget<'_>,
    look: impl Fn(&Register, &mut Budget<'_>) -> Option<Result<Vec<usize>, Vec<usize>>>,
) -> Option<Vec<usize>> {
    let breaks =
        |chosen: &[usize], budget: &mut Budget<'_>| matches!(look(&register.only(chosen), budget), Some(Err(_)));
    let last = hint.iter().copied().max()?;
    let mut chosen = hint;
    // The conflicting operations are usually nearby.
    let mut reach = 8;
    while !breaks(&chosen, budget) {
        if reach > 2 * register.entries.len() {
            return None;
        }
        chosen = (last.saturating_sub(reach)..register.entries.len().min(last + reach)).collect();
        reach *= 4;
    }
    let mut size = chosen.len().div_ceil(2);
    while size > 0 && budget.has_time() {
        let mut end = chosen.len();
        // Try the latest operations first, because a conflict is detected at its last one.
        while end > 0 {
            let start = end.saturating_sub(size);
            let fewer: Vec<usize> = chosen[..start].iter().chain(&chosen[end..]).copied().collect();
            if breaks(&fewer, budget) {
                chosen = fewer;
            }
            end = start;
        }
        size = if size == 1 { 0 } else { size.div_ceil(2) };
    }
    Some(register.with_witnesses(&chosen).into_iter().map(|index| register.entries[index].id).collect())
}
