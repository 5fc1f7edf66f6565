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

use crate::bits::Bits;
use crate::conflict::{conflict, solve};
use crate::judge::Case;
use crate::relations::{Pair, in_order, in_some_answer, tied};
use crate::search::Found;
use crate::task::{Item, Relation, Role, Task};
use crate::{Budget, Outcome, Reason, Value, Verdict};
use std::collections::{BTreeMap, BTreeSet};

pub(crate) fn read_your_writes(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let operations = case.history.operations();
    let mut sum = Sum::default();
    // Each process's earlier writes of each object.
    let mut own: BTreeMap<(u64, &Value), Vec<usize>> = BTreeMap::new();
    for (place, operation) in operations.iter().enumerate() {
        let earlier = own.entry((operation.process, &operation.key)).or_default();
        if sum.undecided && !budget.has_time() {
            break;
        }
        if operation.has_read() && !earlier.is_empty() {
            let needed: Vec<Pair> = earlier.iter().map(|write| (*write, place)).collect();
            let task = task(case, &[place], &[written_in_order(case, &operation.key), needed].concat());
            if let Some(conflict) = sum.add(&task, budget) {
                return Verdict::Invalid { conflict };
            }
        }
        if !operation.only_observes() && operation.outcome != Outcome::Unknown {
            earlier.push(place);
        }
    }
    sum.verdict()
}

pub(crate) fn monotonic_reads(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let mut reads: BTreeMap<(u64, &Value), Vec<usize>> = BTreeMap::new();
    for (place, read) in case.history.operations().iter().enumerate().filter(|(_, operation)| operation.has_read()) {
        reads.entry((read.process, &read.key)).or_default().push(place);
    }
    let mut sum = Sum::default();
    for ((_, key), reads) in reads {
        if sum.undecided && !budget.has_time() {
            break;
        }
        let one_after_the_other: Vec<Pair> = reads.windows(2).map(|pair| (pair[0], pair[1])).collect();
        let pairs = [written_in_order(case, key), one_after_the_other].concat();
        let task = task(case, &reads, &pairs);
        if let Some(conflict) = sum.add(&task, budget) {
            return Verdict::Invalid { conflict: tied(case.history.operations().len(), &pairs, &conflict) };
        }
    }
    sum.verdict()
}

pub(crate) fn monotonic_writes(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let pairs = in_order(case.history, |operation| !operation.only_observes());
    in_some_answer(case, budget, |learned, budget| each_read(case, &pairs, learned, budget))
}

pub(crate) fn writes_follow_reads(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let operations = case.history.operations();
    // An operation that reads and writes gets two nodes, because only its read precedes the process's later writes.
    let reading = |place: usize| operations.len() + place;
    let mut pairs = Vec::new();
    let mut last_read: BTreeMap<u64, usize> = BTreeMap::new();
    for (place, operation) in operations.iter().enumerate() {
        let earlier = last_read.get(&operation.process).copied();
        if operation.has_read() {
            pairs.extend(earlier.map(|read| (reading(read), reading(place))));
            pairs.push((reading(place), place));
            last_read.insert(operation.process, place);
        } else {
            pairs.extend(earlier.map(|read| (reading(read), place)));
        }
    }
    in_some_answer(case, budget, |learned, budget| {
        let learned_from = learned.iter().map(|(writer, reader)| (*writer, reading(*reader)));
        let pairs: Vec<Pair> = pairs.iter().copied().chain(learned_from).collect();
        each_read(case, &pairs, learned, budget)
    })
}

/// Checks that each read reflects the writes that `pairs` orders before those its process has seen. In `pairs`, node
/// `count + i` is the reading half of operation `i`.
fn each_read(case: Case<'_>, pairs: &[Pair], learned: &[Pair], budget: &mut Budget<'_>) -> Verdict {
    let operations = case.history.operations();
    let count = operations.len();
    let relation = Relation::of(2 * count, pairs);
    let mut seen_by: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for (writer, reader) in learned {
        seen_by.entry(*reader).or_default().push(*writer);
    }
    let mut sum = Sum::default();
    // For each process, the writes that all its reads must reflect, and the reads-from pairs that require them.
    let mut needed: BTreeMap<u64, (Bits, Vec<Pair>)> = BTreeMap::new();
    for (place, read) in operations.iter().enumerate().filter(|(_, operation)| operation.has_read()) {
        if sum.undecided && !budget.has_time() {
            break;
        }
        let (needed, because) = needed.entry(read.process).or_insert_with(|| (Bits::new(operations.len()), Vec::new()));
        for writer in seen_by.get(&place).into_iter().flatten() {
            needed.unite(relation.before(*writer));
            because.push((*writer, place));
        }
        let is_needed =
            |write: &usize| operations.get(*write).is_some_and(|write| write.key == read.key && !write.only_observes());
        let before_it: Vec<Pair> = needed.iter().filter(is_needed).map(|write| (write, place)).collect();
        let task = task_in(case, &[place], &relation, &before_it);
        if let Some(conflict) = sum.add(&task, budget) {
            let reads = in_order(case.history, |operation| operation.process == read.process && operation.has_read());
            let ties = [pairs, because.as_slice(), reads.as_slice()].concat();
            let places: BTreeSet<usize> =
                tied(2 * count, &ties, &conflict).into_iter().map(|place| place % count).collect();
            return Verdict::Invalid { conflict: places.into_iter().collect() };
        }
    }
    sum.verdict()
}

/// Returns the program order of the writes to `key`.
fn written_in_order(case: Case<'_>, key: &Value) -> Vec<Pair> {
    in_order(case.history, |operation| !operation.only_observes() && operation.key == *key)
}

/// Builds the problem of ordering `reads` and all writes of their object, subject to `pairs`.
fn task<'h>(case: Case<'h>, reads: &[usize], pairs: &[Pair]) -> Task<'h> {
    task_in(case, reads, &Relation::new(0), pairs)
}

/// Builds the problem of ordering `reads` and all writes of their object, subject to `pairs` and to a `relation` over
/// the whole history.
fn task_in<'h>(case: Case<'h>, reads: &[usize], relation: &Relation, pairs: &[Pair]) -> Task<'h> {
    let operations = case.history.operations();
    let of_key = operations.iter().enumerate().filter(|(_, operation)| operation.key == operations[reads[0]].key);
    let items = of_key.filter_map(|(id, operation)| match reads.binary_search(&id) {
        Ok(_) => Some(Item::new(id, operation, 0, Role::Judged)),
        Err(_) => (!operation.only_observes()).then(|| Item::new(id, operation, 0, Role::Absorbed)),
    });
    let items: Vec<Item<'_>> = items.collect();
    let ids: Vec<usize> = items.iter().map(|item| item.id).collect();
    let place = |id: &usize| ids.binary_search(id).ok();
    let mut pairs: Vec<Pair> =
        pairs.iter().filter_map(|(first, second)| Some((place(first)?, place(second)?))).collect();
    // Read-only operations are ordered by `pairs` alone.
    let writes = ids.iter().enumerate().filter(|(_, id)| **id < relation.len() && !operations[**id].only_observes());
    for (second, id) in writes {
        pairs.extend(relation.before(*id).iter().filter_map(|first| Some((place(&first)?, second))));
    }
    Task::new(case.object, case.initial, items, Relation::of(ids.len(), &pairs))
}

/// Combines the results of several problems that must all be solvable.
#[derive(Default)]
struct Sum {
    undecided: bool,
}

impl Sum {
    /// Solves `problem`, and returns a conflict if it has no solution.
    fn add(&mut self, task: &Task<'_>, budget: &mut Budget<'_>) -> Option<Vec<usize>> {
        if !budget.spend_on_relation(task.items.len()) {
            self.undecided = true;
            return None;
        }
        match solve(task, budget) {
            Found::Order(_) => None,
            Found::Nothing { reached } => Some(conflict(task, &reached, budget)),
            Found::OutOfBudget => {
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
