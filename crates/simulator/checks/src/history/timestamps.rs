//! Reorders the invocations and completions that share a timestamp. Invocations always keep their relative order, so
//! operations keep their indices.

use crate::Operation;
use std::collections::{BTreeMap, BTreeSet};

/// An invocation, or a completion with a known outcome.
#[derive(Clone, Copy)]
struct Event {
    position: u32,
    time: u64,
    process: u64,
    operation: usize,
    is_completion: bool,
}

/// Delays each completion until its process's next invocation or the next timestamp, whichever comes first. Returns
/// whether a completion was tied with a later invocation by another process.
pub(super) fn delay_completions(operations: &mut [Operation]) -> bool {
    let mut has_ties = false;
    reorder(operations, |tied| {
        let mut order = Vec::with_capacity(tied.len());
        let mut delayed: BTreeMap<u64, Event> = BTreeMap::new();
        let mut completed: BTreeSet<u64> = BTreeSet::new();
        for event in tied {
            if event.is_completion {
                delayed.insert(event.process, *event);
                completed.insert(event.process);
            } else {
                has_ties |= completed.iter().any(|process| *process != event.process);
                order.extend(delayed.remove(&event.process));
                order.push(*event);
            }
        }
        let mut rest: Vec<Event> = delayed.into_values().collect();
        rest.sort_by_cached_key(|event| event.position);
        order.extend(rest);
        order
    });
    has_ties
}

/// Moves every completion after all invocations with its timestamp, including those of its own process.
pub(super) fn invoke_first(operations: &mut [Operation]) {
    reorder(operations, |tied| {
        let mut order = tied.to_vec();
        order.sort_by_cached_key(|event| event.is_completion);
        order
    });
}

/// Replaces each run of consecutive events that share a timestamp with the permutation that `permute` returns.
fn reorder(operations: &mut [Operation], mut permute: impl FnMut(&[Event]) -> Vec<Event>) {
    let mut events = Vec::with_capacity(2 * operations.len());
    for (index, operation) in operations.iter().enumerate() {
        let (position, time, process) = (operation.invoked, operation.invoked_at, operation.process);
        let invocation = Event { position, time, process, operation: index, is_completion: false };
        events.push(invocation);
        let ended_at = operation.returned().and(operation.ended_at);
        let completion = |time| Event { position: operation.ended, time, is_completion: true, ..invocation };
        events.extend(ended_at.map(completion));
    }
    events.sort_by_cached_key(|event| event.position);
    for tied in events.chunk_by(|first, second| first.time == second.time).filter(|tied| tied.len() > 1) {
        for (event, slot) in permute(tied).into_iter().zip(tied) {
            let operation = &mut operations[event.operation];
            if event.is_completion {
                operation.ended = slot.position;
            } else {
                operation.invoked = slot.position;
            }
        }
    }
}
