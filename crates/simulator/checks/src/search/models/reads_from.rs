//! The reads-from relation: the writes that each read may have observed.

use super::program_order::Pair;
use super::total;
use crate::search::conflict::union;
use crate::{Budget, Call, CallOutcome, Case, Object, Operation, Reason, Value, Verdict};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of reads-from assignments tried for ambiguous reads.
const COMBINATIONS_MAX: usize = 64;

/// Replaces [`COMBINATIONS_MAX`] under [`OwnIncrements::Optional`], which has more assignments for the same history.
const OPTIONAL_COMBINATIONS_MAX: usize = 256;

/// Maximum number of partial sums explored to find the increments that a counter read observed.
const SUMS_MAX: usize = 10_000;

/// Search steps allowed for trying a stronger model.
const STRONGER_MODEL_STEPS: u64 = 100_000;

/// Whether a read of a counter has observed the earlier increments of its own process.
#[derive(Clone, Copy, PartialEq)]
enum OwnIncrements {
    /// The model requires the read to observe them, so they need no reads-from pairs.
    Implied,
    /// The read is assumed to observe them, unless its result rules that out. This gives only some of the assignments.
    Preferred,
    /// The read may observe or miss each of them.
    Optional,
}

/// Decides one assignment, given as (writer, reader) pairs.
type Check<'c> = dyn Fn(&[Pair], &mut Budget<'_>) -> Verdict + 'c;

/// Checks a model that depends on the reads-from relation, and implies read your writes.
///
/// If reads are ambiguous, the history is valid when some assignment is, and invalid when none is.
pub(crate) fn for_some_reads_from(case: Case<'_>, budget: &mut Budget<'_>, check: &Check<'_>) -> Verdict {
    try_assignments(case, OwnIncrements::Implied, budget, check)
}

/// Like [`for_some_reads_from`], for a model under which a process may miss its own writes.
pub(crate) fn for_some_weak_reads_from(case: Case<'_>, budget: &mut Budget<'_>, check: &Check<'_>) -> Verdict {
    let verdict = try_assignments(case, OwnIncrements::Preferred, budget, check);
    if case.object != Object::Counter || verdict.is_valid() == Some(true) {
        return verdict;
    }
    try_assignments(case, OwnIncrements::Optional, budget, check)
}

fn try_assignments(
    case: Case<'_>,
    own_increments: OwnIncrements,
    budget: &mut Budget<'_>,
    check: &Check<'_>,
) -> Verdict {
    let combinations_max =
        if own_increments == OwnIncrements::Optional { OPTIONAL_COMBINATIONS_MAX } else { COMBINATIONS_MAX };
    let Some((known, open)) = sources(case, own_increments, budget) else {
        return Verdict::Undecided { reason: Reason::Budget };
    };
    let combinations = open.iter().map(|source| source.alternatives.len()).try_fold(1_usize, usize::checked_mul);
    let Some(combinations) = combinations.filter(|count| *count <= combinations_max) else {
        // Ignore the ambiguous reads: a conflict found without them is still a conflict.
        let verdict = check(&known, budget);
        return if verdict.is_valid() == Some(true) { check_total_order(case, budget) } else { verdict };
    };
    let mut conflicts = Vec::new();
    let mut undecided = None;
    for mut number in 0..combinations {
        if budget.is_late() {
            return Verdict::Undecided { reason: Reason::Budget };
        }
        let mut reads_from = known.clone();
        for source in &open {
            let writers = &source.alternatives[number % source.alternatives.len()];
            reads_from.extend(writers.iter().map(|writer| (*writer, source.reader)));
            number /= source.alternatives.len();
        }
        match check(&reads_from, budget) {
            Verdict::Valid { witness } => return Verdict::Valid { witness },
            Verdict::Invalid { conflict } => conflicts.push(conflict),
            Verdict::Undecided { reason } => undecided = Some(reason),
        }
    }
    match undecided {
        None => Verdict::Invalid { conflict: union(conflicts) },
        Some(reason) => Verdict::Undecided { reason },
    }
}

/// Returns a valid verdict if the history is linearizable or sequentially consistent. A total order serves as every
/// process's view, whichever writes the reads observed.
fn check_total_order(case: Case<'_>, budget: &Budget<'_>) -> Verdict {
    for stronger in [total::linearizable, total::sequential] {
        let verdict = budget.with_steps(STRONGER_MODEL_STEPS).without_conflict(|budget| stronger(case, budget));
        if let Verdict::Valid { witness } = verdict {
            return Verdict::Valid { witness };
        }
        if budget.is_late() {
            return Verdict::Undecided { reason: Reason::Budget };
        }
    }
    Verdict::Undecided { reason: Reason::Ambiguous }
}

/// An ambiguous observation. Each alternative is a set of operations that the reader may have read from.
struct AmbiguousRead {
    reader: usize,
    alternatives: Vec<Vec<usize>>,
}

/// Returns the certain reads-from pairs and the ambiguous observations, or `None` if time runs out.
fn sources(
    case: Case<'_>,
    own_increments: OwnIncrements,
    budget: &Budget<'_>,
) -> Option<(Vec<Pair>, Vec<AmbiguousRead>)> {
    let operations = case.history.operations();
    let mut writers: BTreeMap<&Value, Vec<usize>> = BTreeMap::new();
    for (index, operation) in operations.iter().enumerate().filter(|(_, operation)| !operation.is_read_only()) {
        writers.entry(&operation.key).or_default().push(index);
    }
    let mut known = Vec::new();
    let mut open = Vec::new();
    for (reader, operation) in operations.iter().enumerate() {
        if budget.is_late() {
            return None;
        }
        let key_operations = writers.get(&operation.key).map(Vec::as_slice).unwrap_or_default();
        for alternatives in alternatives(case, own_increments, reader, key_operations) {
            match alternatives.as_slice() {
                [] => {}
                [alternative] => known.extend(alternative.iter().map(|writer| (*writer, reader))),
                _ => open.push(AmbiguousRead { reader, alternatives }),
            }
        }
    }
    Some((known, open))
}

/// Returns, for each value that `reader` observed, the alternative sets of writers. Initial values need no writer.
fn alternatives(
    case: Case<'_>,
    own_increments: OwnIncrements,
    reader: usize,
    writers: &[usize],
) -> Vec<Vec<Vec<usize>>> {
    let operations = case.history.operations();
    let operation = &operations[reader];
    match (&operation.call, operation.returned(), case.initial) {
        (Call::Read, Some(Value::Number(sum)), Value::Number(initial)) if case.object == Object::Counter => {
            vec![increments(operations, own_increments, reader, writers, sum.wrapping_sub(*initial))]
        }
        (call @ (Call::Acquire | Call::Release), Some(_), Value::Bool(held)) => {
            let needs_held = *call == Call::Release;
            let leaves = |other: &&usize| match operations[**other].call {
                Call::Acquire => needs_held,
                Call::Release => !needs_held,
                _ => false,
            };
            let is_own = |other: &usize| operations[*other].process == operation.process && *other < reader;
            let others: Vec<usize> = writers.iter().filter(|other| **other != reader).filter(leaves).copied().collect();
            // The lock was in that state initially, or the process itself put it there.
            if *held == needs_held || others.iter().any(is_own) {
                return Vec::new();
            }
            vec![others.into_iter().map(|other| vec![other]).collect()]
        }
        (_, _, initial) => {
            let writers_of = |seen: Value| -> Vec<Vec<usize>> {
                let wrote =
                    |other: &&usize| **other != reader && may_have_written(&operations[**other], case.object, &seen);
                writers.iter().filter(wrote).map(|writer| vec![*writer]).collect()
            };
            let is_initial = |seen: &Value| seen == initial || initial.members().any(|member| member == seen);
            observed_values(operation).into_iter().filter(|seen| !is_initial(seen)).map(writers_of).collect()
        }
    }
}

/// Returns the sets of increments that add up to `sum`. If there are too many to enumerate, returns more placeholders than
/// any limit allows.
fn increments(
    operations: &[Operation],
    own_increments: OwnIncrements,
    reader: usize,
    writers: &[usize],
    sum: i64,
) -> Vec<Vec<usize>> {
    let is_own = |writer: usize| {
        own_increments != OwnIncrements::Optional && operations[writer].process == operations[reader].process
    };
    let by = |writer: usize| match operations[writer].call {
        Call::Increment(by) => i128::from(by),
        _ => 0,
    };
    let is_certain =
        |writer: usize| is_own(writer) && writer < reader && operations[writer].outcome != CallOutcome::Unknown;
    let may_count = |writer: usize| !is_own(writer) || (writer < reader && !is_certain(writer));
    let open: Vec<usize> = writers.iter().copied().filter(|writer| may_count(*writer) && by(*writer) != 0).collect();
    let certain = writers.iter().copied().filter(|writer| is_certain(*writer) && by(*writer) != 0);
    let missing = i128::from(sum) - certain.clone().map(by).sum::<i128>();
    let certain_sources = if own_increments == OwnIncrements::Implied { Vec::new() } else { certain.collect() };
    // The minimum and maximum that the increments from each index onwards can add up to.
    let mut reach = vec![(0, 0); open.len() + 1];
    for index in (0..open.len()).rev() {
        let (min, max) = reach[index + 1];
        let by = by(open[index]);
        reach[index] = (min + by.min(0), max + by.max(0));
    }
    let mut alternatives = Vec::new();
    let mut left = SUMS_MAX;
    let mut stack: Vec<(usize, i128, Vec<usize>)> = vec![(0, missing, certain_sources)];
    while let Some((index, missing, chosen)) = stack.pop() {
        let (min, max) = reach[index];
        if left == 0 || alternatives.len() > COMBINATIONS_MAX {
            return vec![Vec::new(); OPTIONAL_COMBINATIONS_MAX + 1];
        }
        left -= 1;
        if missing < min || missing > max {
            continue;
        }
        match open.get(index) {
            None => alternatives.push(chosen),
            Some(writer) => {
                let with = chosen.iter().copied().chain([*writer]).collect();
                stack.push((index + 1, missing, chosen));
                stack.push((index + 1, missing - by(*writer), with));
            }
        }
    }
    if alternatives.is_empty() && own_increments == OwnIncrements::Preferred {
        return increments(operations, OwnIncrements::Optional, reader, writers, sum);
    }
    alternatives
}

/// Returns the values that an operation observed, or the members of an observed list or set.
fn observed_values(operation: &Operation) -> Vec<Value> {
    let Some(returned) = operation.returned() else { return Vec::new() };
    match (&operation.call, returned) {
        (Call::Read, Value::List(_) | Value::Set(_)) => {
            let distinct: BTreeSet<&Value> = returned.members().collect();
            distinct.into_iter().cloned().collect()
        }
        (Call::Read, _) => vec![returned.clone()],
        (Call::CompareAndSet(expected, _), Value::Bool(true)) => vec![expected.clone()],
        (Call::Contains(member), Value::Bool(true)) => vec![member.clone()],
        (Call::Dequeue, taken) if *taken != Value::Nil => vec![taken.clone()],
        (_, _) => Vec::new(),
    }
}

/// Returns whether `operation` may have written `seen`.
fn may_have_written(operation: &Operation, object: Object, seen: &Value) -> bool {
    match &operation.call {
        Call::Write(value) | Call::CompareAndSet(_, value) => {
            value == seen || (object == Object::KeyValue && value.members().any(|member| member == seen))
        }
        Call::Append(value) | Call::Add(value) | Call::Enqueue(value) => value == seen,
        Call::Read
        | Call::Remove(_)
        | Call::Contains(_)
        | Call::Increment(_)
        | Call::Dequeue
        | Call::Acquire
        | Call::Release
        | Call::Transaction(_) => false,
    }
}
