//! The four session guarantees, each checked separately.
//!
//! Terry et al. (1994) define them in terms of replicas: which writes a server must hold when a session reads from it,
//! and in which order. Here they are checked from the clients' observations.
//!
//! - Read your writes constrains each read separately: its process's earlier writes of the object precede it.
//! - Monotonic reads constrains all of a process's reads of an object: one order of the writes must explain them in
//!   sequence.
//! - Monotonic writes and writes follow reads constrain pairs of writes: once a process has seen the second, all its
//!   reads reflect the first. Seeing a write and later missing that same write is left to monotonic reads.
//!
//! One process's writes to one object are taken in program order; otherwise "an earlier state" would be undefined.

use super::program_order::{Pair, program_pairs, with_paths};
use super::reads_from::for_some_weak_reads_from;
use crate::bitset::BitSet;
use crate::search::conflict::{conflict, solve};
use crate::search::dfs::SearchResult;
use crate::search::problem::{Item, Problem, Relation, Role};
use crate::{Budget, CallOutcome, Case, Reason, Value, Verdict};
use std::collections::{BTreeMap, BTreeSet};

pub(crate) fn read_your_writes(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let operations = case.history.operations();
    let mut tally = Tally::default();
    // Each process's earlier writes of each object.
    let mut own: BTreeMap<(u64, &Value), Vec<usize>> = BTreeMap::new();
    for (index, operation) in operations.iter().enumerate() {
        let earlier = own.entry((operation.process, &operation.key)).or_default();
        if tally.undecided && !budget.has_time() {
            break;
        }
        if operation.has_read() && !earlier.is_empty() {
            let needed: Vec<Pair> = earlier.iter().map(|write| (*write, index)).collect();
            let problem = build_problem(case, &[index], &[write_order(case, &operation.key), needed].concat());
            if let Some(conflict) = tally.add(&problem, budget) {
                return Verdict::Invalid { conflict };
            }
        }
        if !operation.is_read_only() && operation.outcome != CallOutcome::Unknown {
            earlier.push(index);
        }
    }
    tally.verdict()
}

pub(crate) fn monotonic_reads(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let mut reads: BTreeMap<(u64, &Value), Vec<usize>> = BTreeMap::new();
    for (index, read) in case.history.operations().iter().enumerate().filter(|(_, operation)| operation.has_read()) {
        reads.entry((read.process, &read.key)).or_default().push(index);
    }
    let mut tally = Tally::default();
    for ((_, key), reads) in reads {
        if tally.undecided && !budget.has_time() {
            break;
        }
        let read_order: Vec<Pair> = reads.windows(2).map(|pair| (pair[0], pair[1])).collect();
        let pairs = [write_order(case, key), read_order].concat();
        let problem = build_problem(case, &reads, &pairs);
        if let Some(conflict) = tally.add(&problem, budget) {
            return Verdict::Invalid { conflict: with_paths(case.history.operations().len(), &pairs, &conflict) };
        }
    }
    tally.verdict()
}

pub(crate) fn monotonic_writes(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let pairs = program_pairs(case.history, |operation| !operation.is_read_only());
    for_some_weak_reads_from(case, budget, &|reads_from, budget| each_read(case, &pairs, reads_from, budget))
}

pub(crate) fn writes_follow_reads(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let operations = case.history.operations();
    // An operation that reads and writes gets two nodes, because only its read precedes the process's later writes.
    let reading = |index: usize| operations.len() + index;
    let mut pairs = Vec::new();
    let mut last_read: BTreeMap<u64, usize> = BTreeMap::new();
    for (index, operation) in operations.iter().enumerate() {
        let earlier = last_read.get(&operation.process).copied();
        if operation.has_read() {
            pairs.extend(earlier.map(|read| (reading(read), reading(index))));
            pairs.push((reading(index), index));
            last_read.insert(operation.process, index);
        } else {
            pairs.extend(earlier.map(|read| (reading(read), index)));
        }
    }
    for_some_weak_reads_from(case, budget, &|reads_from, budget| {
        let reader_pairs = reads_from.iter().map(|(writer, reader)| (*writer, reading(*reader)));
        let pairs: Vec<Pair> = pairs.iter().copied().chain(reader_pairs).collect();
        each_read(case, &pairs, reads_from, budget)
    })
}

/// Checks that each read reflects the writes that `pairs` orders before those its process has seen. In `pairs`, node
/// `count + i` is the reading half of operation `i`.
fn each_read(case: Case<'_>, pairs: &[Pair], reads_from: &[Pair], budget: &mut Budget<'_>) -> Verdict {
    let operations = case.history.operations();
    let count = operations.len();
    let relation = Relation::closure(2 * count, pairs);
    let mut seen_by: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for (writer, reader) in reads_from {
        seen_by.entry(*reader).or_default().push(*writer);
    }
    let mut tally = Tally::default();
    // For each process, the writes that all its reads must reflect, and the reads-from pairs that require them.
    let mut needed: BTreeMap<u64, (BitSet, Vec<Pair>)> = BTreeMap::new();
    for (index, read) in operations.iter().enumerate().filter(|(_, operation)| operation.has_read()) {
        if tally.undecided && !budget.has_time() {
            break;
        }
        let (needed, reasons) =
            needed.entry(read.process).or_insert_with(|| (BitSet::new(operations.len()), Vec::new()));
        for writer in seen_by.get(&index).into_iter().flatten() {
            needed.union_with(relation.before(*writer));
            reasons.push((*writer, index));
        }
        let is_needed =
            |write: &usize| operations.get(*write).is_some_and(|write| write.key == read.key && !write.is_read_only());
        let before_it: Vec<Pair> = needed.iter().filter(is_needed).map(|write| (write, index)).collect();
        let problem = build_problem_with(case, &[index], &relation, &before_it);
        if let Some(conflict) = tally.add(&problem, budget) {
            let reads =
                program_pairs(case.history, |operation| operation.process == read.process && operation.has_read());
            let edges = [pairs, reasons.as_slice(), reads.as_slice()].concat();
            let indices: BTreeSet<usize> =
                with_paths(2 * count, &edges, &conflict).into_iter().map(|index| index % count).collect();
            return Verdict::Invalid { conflict: indices.into_iter().collect() };
        }
    }
    tally.verdict()
}

/// Returns the program order of the writes to `key`.
fn write_order(case: Case<'_>, key: &Value) -> Vec<Pair> {
    program_pairs(case.history, |operation| !operation.is_read_only() && operation.key == *key)
}

/// Builds the problem of ordering `reads` and all writes of their object, subject to `pairs`.
fn build_problem<'h>(case: Case<'h>, reads: &[usize], pairs: &[Pair]) -> Problem<'h> {
    build_problem_with(case, reads, &Relation::new(0), pairs)
}

/// Builds the problem of ordering `reads` and all writes of their object, subject to `pairs` and to a `relation` over
/// the whole history.
fn build_problem_with<'h>(case: Case<'h>, reads: &[usize], relation: &Relation, pairs: &[Pair]) -> Problem<'h> {
    let operations = case.history.operations();
    let key_operations =
        operations.iter().enumerate().filter(|(_, operation)| operation.key == operations[reads[0]].key);
    let items = key_operations.filter_map(|(id, operation)| match reads.binary_search(&id) {
        Ok(_) => Some(Item::new(id, operation, 0, Role::Checked)),
        Err(_) => (!operation.is_read_only()).then(|| Item::new(id, operation, 0, Role::Unchecked)),
    });
    let items: Vec<Item<'_>> = items.collect();
    let ids: Vec<usize> = items.iter().map(|item| item.id).collect();
    let index = |id: &usize| ids.binary_search(id).ok();
    let mut pairs: Vec<Pair> =
        pairs.iter().filter_map(|(first, second)| Some((index(first)?, index(second)?))).collect();
    // Read-only operations are ordered by `pairs` alone.
    let writes = ids.iter().enumerate().filter(|(_, id)| **id < relation.len() && !operations[**id].is_read_only());
    for (second, id) in writes {
        pairs.extend(relation.before(*id).iter().filter_map(|first| Some((index(&first)?, second))));
    }
    Problem::new(case.object, case.initial, items, Relation::closure(ids.len(), &pairs))
}

/// Combines the results of several problems that must all be solvable.
#[derive(Default)]
struct Tally {
    undecided: bool,
}

impl Tally {
    /// Solves `problem`, and returns a conflict if it has no solution.
    fn add(&mut self, problem: &Problem<'_>, budget: &mut Budget<'_>) -> Option<Vec<usize>> {
        if !budget.spend_on_relation(problem.items.len()) {
            self.undecided = true;
            return None;
        }
        match solve(problem, budget) {
            SearchResult::Order(_) => None,
            SearchResult::Unsolvable { reached } => Some(conflict(problem, &reached, budget)),
            SearchResult::OutOfBudget => {
                self.undecided = true;
                None
            }
        }
    }

    fn verdict(self) -> Verdict {
        if self.undecided {
            Verdict::Undecided { reason: Reason::Budget }
        } else {
            Verdict::Valid { witness: Vec::new() }
        }
    }
}
