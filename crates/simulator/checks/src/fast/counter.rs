//! A single counter that is only incremented by 1, so a read reveals how many increments it saw and their origin does
//! not matter.

use super::FastVerdict;
use crate::{Call, Case, Model, Object, Operation, Value};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

/// The state of one process while the history is scanned.
#[derive(Clone, Copy, Default)]
struct Own {
    /// Its successful increments. `tried` counts those with an unknown outcome.
    added: i64,
    tried: i64,
    /// The index and the result of its last read.
    read: Option<(usize, i64)>,
    /// The part of that result that its own successful increments do not account for.
    from_others: i64,
}

/// Checks a counter. Returns `None` if the fast path cannot decide.
pub(super) fn check(case: Case<'_>, model: Model) -> Option<FastVerdict> {
    let (Object::Counter, Value::Number(initial)) = (case.object, case.initial) else { return None };
    let operations = case.history.operations();
    let is_simple = |operation: &Operation| match (&operation.call, operation.returned()) {
        (Call::Increment(by), _) => *by == 1,
        (Call::Read, seen) => matches!(seen, None | Some(Value::Number(_))),
        (_, _) => false,
    };
    if !operations.iter().all(|operation| is_simple(operation) && operation.key == operations[0].key) {
        return None;
    }
    let total = || total_order(operations, *initial);
    let each_process = |model| check_each_process(operations, *initial, model).map(|()| Vec::new());
    match model {
        Model::Sequential => Some(total()),
        Model::Pram | Model::ReadYourWrites | Model::MonotonicReads => Some(each_process(model)),
        Model::Causal if let Err(conflict) = each_process(Model::Pram) => Some(Err(conflict)),
        // Causality depends on which increments were seen, but a total order is a valid view for every process
        // regardless.
        Model::Causal | Model::WritesFollowReads => total().is_ok().then_some(Ok(Vec::new())),
        Model::MonotonicWrites => each_process(Model::Pram).ok().map(Ok),
        Model::Linearizable
        | Model::Eventual
        | Model::StrictSerializable
        | Model::Serializable
        | Model::SnapshotIsolation
        | Model::ReadCommitted
        | Model::ReadUncommitted => None,
    }
}

/// Returns the result of a read minus the initial value.
fn seen(operation: &Operation, initial: i64) -> Option<i64> {
    match (&operation.call, operation.returned()) {
        (Call::Read, Some(Value::Number(sum))) => Some(sum.saturating_sub(initial)),
        (_, _) => None,
    }
}

/// Checks each process's reads against its own increments and the number of increments by others.
fn check_each_process(operations: &[Operation], initial: i64, model: Model) -> Result<(), Vec<usize>> {
    let adds = |operation: &&Operation| operation.call != Call::Read;
    let mut by_process: BTreeMap<u64, i64> = BTreeMap::new();
    for operation in operations.iter().filter(adds) {
        *by_process.entry(operation.process).or_default() += 1;
    }
    let all: i64 = by_process.values().sum();
    let mut processes: BTreeMap<u64, Own> = BTreeMap::new();
    for (index, operation) in operations.iter().enumerate() {
        let own = processes.entry(operation.process).or_default();
        let Some(seen) = seen(operation, initial) else {
            own.added += i64::from(operation.call != Call::Read && operation.returned().is_some());
            own.tried += i64::from(operation.call != Call::Read && operation.returned().is_none());
            continue;
        };
        let (before, last) = own.read.unzip();
        let from_others = seen.saturating_sub(own.added);
        let fits = match model {
            Model::ReadYourWrites => own.added == 0 || from_others >= 0 && seen <= all,
            Model::MonotonicReads => seen >= last.unwrap_or(0) && seen <= all,
            _ => {
                let others = all - by_process.get(&operation.process).copied().unwrap_or(0);
                from_others >= own.from_others && from_others <= others + own.tried
            }
        };
        if !fits {
            return Err(before.into_iter().chain([index]).collect());
        }
        own.read = Some((index, seen));
        own.from_others = from_others;
    }
    Ok(())
}

/// Returns a total order that preserves program order, or conflicting operations.
///
/// An increment between two reads of a process must take effect while the count moves from the first result to the
/// second. Increments are scheduled earliest deadline first; if that misses a deadline, every order does.
fn total_order(operations: &[Operation], initial: i64) -> Result<Vec<usize>, Vec<usize>> {
    // For each process, the index and result of its next read, scanning backwards.
    let mut next: BTreeMap<u64, (usize, i64)> = BTreeMap::new();
    let mut until: Vec<Option<(usize, i64)>> = vec![None; operations.len()];
    for (index, operation) in operations.iter().enumerate().rev() {
        if operation.returned().is_some() {
            until[index] = next.get(&operation.process).copied();
        }
        if let Some(seen) = seen(operation, initial) {
            next.insert(operation.process, (index, seen));
        }
    }
    let mut last: BTreeMap<u64, (usize, i64)> = BTreeMap::new();
    let mut reads: Vec<(i64, usize)> = Vec::new();
    let mut adds: Vec<(i64, usize)> = Vec::new();
    for (index, operation) in operations.iter().enumerate() {
        let since = last.get(&operation.process).copied();
        if let Some(seen) = seen(operation, initial) {
            if seen < since.map_or(0, |(_, seen)| seen) {
                return Err(since.map(|(before, _)| before).into_iter().chain([index]).collect());
            }
            last.insert(operation.process, (index, seen));
            reads.push((seen, index));
        } else if operation.call != Call::Read {
            adds.push((since.map_or(0, |(_, seen)| seen), index));
        }
    }
    reads.sort_unstable();
    adds.sort_unstable();
    let mut adds = adds.into_iter().peekable();
    // Ordered by deadline. Increments with an unknown outcome come last.
    let mut open = BinaryHeap::new();
    let mut order = Vec::with_capacity(operations.len());
    let mut count = 0;
    for (seen, read) in reads {
        while count < seen {
            while let Some((_, index)) = adds.next_if(|(since, _)| *since <= count) {
                let by = until[index].map_or(i64::MAX, |(_, seen)| seen);
                open.push(Reverse((by, operations[index].returned().is_none(), index)));
            }
            // No remaining increment can have taken effect by then.
            let Some(Reverse((by, _, index))) = open.pop() else { return Err(vec![read]) };
            if by <= count {
                return Err(until[index].map(|(read, _)| read).into_iter().chain([index, read]).collect());
            }
            order.push(index);
            count += 1;
        }
        order.push(read);
    }
    let rest = adds.map(|(_, index)| index).chain(open.into_iter().map(|Reverse((_, _, index))| index));
    let mut rest: Vec<usize> = rest.filter(|index| operations[*index].returned().is_some()).collect();
    if let Some((index, (read, _))) = rest.iter().find_map(|index| Some((*index, until[*index]?))) {
        return Err(vec![index, read]);
    }
    rest.sort_unstable();
    order.extend(rest);
    Ok(order)
}
