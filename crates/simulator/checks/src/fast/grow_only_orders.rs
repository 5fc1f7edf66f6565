//! Grow-only lists and sets under the models that need an order: one total order, or one per process.
//!
//! Reads that share an order see a growing state, and the members by which two consecutive reads differ were added
//! between them. An order therefore exists unless these constraints form a cycle.

use super::Conflict;
use super::graph::{EdgeKind, Graph, narrow};
use super::grow_only::{Access, GrowOnly, SetOperation};
use crate::Budget;
use std::collections::BTreeMap;

/// Returns a linearization, or a conflict.
pub(super) fn linearizable(history: &GrowOnly) -> Result<Vec<usize>, Conflict> {
    let spans: Vec<(u32, u32)> = history.entries.iter().map(|entry| (entry.since, entry.until)).collect();
    total_order(history, Graph::in_real_time(&spans))
}

/// Returns a total order that preserves program order, or a conflict.
pub(super) fn sequential(history: &GrowOnly) -> Result<Vec<usize>, Conflict> {
    total_order(history, program_order(history, |_| ()))
}

fn total_order(history: &GrowOnly, mut graph: Graph) -> Result<Vec<usize>, Conflict> {
    let is_seen = order_additions(history, &mut graph, history.reads())?;
    let has_happened =
        |index: &usize| history.entries.get(*index).is_some_and(|entry| entry.is_known || is_seen[*index]);
    Ok(graph.order()?.into_iter().filter(has_happened).collect())
}

/// Checks PRAM: every process sees each process's additions in program order. Returns `None` if time runs out.
pub(super) fn pram(history: &GrowOnly, budget: &mut Budget<'_>) -> Option<Result<(), Conflict>> {
    check_views(history, &program_order(history, |_| ()), budget)
}

/// Checks causal memory: PRAM, and an addition after a read follows everything that the read saw.
pub(super) fn causal(history: &GrowOnly, budget: &mut Budget<'_>) -> Option<Result<(), Conflict>> {
    let mut graph = program_order(history, |_| ());
    match history.visit_first_reads(|by, read| graph.add(by, read, EdgeKind::Visibility)) {
        Ok(()) => check_views(history, &graph, budget),
        Err(conflict) => Some(Err(conflict)),
    }
}

/// Checks monotonic reads: a process sees each object in one order that preserves the program order of the additions.
pub(super) fn monotonic_reads(history: &GrowOnly, budget: &mut Budget<'_>) -> Option<Result<(), Conflict>> {
    let graph = program_order(history, |entry| (entry.key, entry.access == Access::Adds));
    check_views(history, &graph, budget)
}

/// Builds the program order between operations of the same `kind`.
fn program_order<K: Ord>(history: &GrowOnly, kind: impl Fn(&SetOperation) -> K) -> Graph {
    let mut graph = Graph::new(history.entries.len());
    let mut last: BTreeMap<(usize, K), usize> = BTreeMap::new();
    for (index, entry) in history.entries.iter().enumerate() {
        let group = (entry.process, kind(entry));
        if let Some(before) = last.get(&group) {
            graph.add(*before, index, EdgeKind::Process(narrow(entry.process)));
        }
        if entry.is_known {
            last.insert(group, index);
        }
    }
    graph
}

/// Checks that each process's reads have an order consistent with `graph`.
fn check_views(history: &GrowOnly, graph: &Graph, budget: &mut Budget<'_>) -> Option<Result<(), Conflict>> {
    let mut reads = history.reads_by_process();
    reads.retain(|reads| !reads.is_empty());
    // Check processes in groups, and split a group only if it has no common order.
    let mut open = vec![reads.as_slice()];
    while let Some(batch) = open.pop().filter(|batch| !batch.is_empty()) {
        if !budget.has_time() {
            return None;
        }
        let mut graph = graph.clone();
        let ordered = order_additions(history, &mut graph, batch.iter().flatten().copied());
        if ordered.is_err() || !graph.has_order() {
            if batch.len() == 1 {
                return Some(ordered.and_then(|_| graph.order()).map(|_| ()));
            }
            let (first, second) = batch.split_at(batch.len() / 2);
            open.extend([second, first]);
        }
    }
    Some(Ok(()))
}

/// Orders the additions between `reads`, which must share one order. Returns, for each operation, whether one of them
/// saw it.
fn order_additions(
    history: &GrowOnly,
    graph: &mut Graph,
    reads: impl Iterator<Item = usize>,
) -> Result<Vec<bool>, Conflict> {
    let mut by_key: BTreeMap<usize, Vec<(usize, usize)>> = BTreeMap::new();
    for read in reads {
        by_key.entry(history.entries[read].key).or_default().push((history.seen(read)?.len(), read));
    }
    let mut is_seen = vec![false; history.entries.len()];
    // For each object, the node after its last read.
    let mut ends = vec![None; history.keys];
    for (key, mut reads) in by_key {
        reads.sort_unstable();
        let (mut before, mut last): (&[usize], Option<usize>) = (&[], None);
        let (mut begin, mut end) = (graph.add_auxiliary(), graph.add_auxiliary());
        for (_, read) in reads {
            let seen = history.seen(read)?;
            let is_new = |by: &&usize| !is_seen[**by];
            let new: Option<Vec<usize>> = if history.is_list {
                seen.strip_prefix(before).map(<[usize]>::to_vec)
            } else {
                Some(seen.iter().filter(is_new).copied().collect())
            };
            let Some(new) = new.filter(|new| before.len() + new.len() == seen.len()) else {
                return Err(last.into_iter().chain([read]).collect());
            };
            if !new.is_empty() {
                let next = (graph.add_auxiliary(), graph.add_auxiliary());
                for by in &new {
                    graph.add(end, *by, EdgeKind::Visibility);
                    graph.add(*by, next.0, EdgeKind::Visibility);
                    is_seen[*by] = true;
                }
                (begin, end) = next;
            }
            graph.add(begin, read, EdgeKind::Visibility);
            graph.add(read, end, EdgeKind::Visibility);
            (before, last) = (seen, Some(read));
        }
        if let Some(last) = last.filter(|_| history.is_list) {
            for pair in before.windows(2) {
                graph.add(pair[0], pair[1], EdgeKind::SeenBy(narrow(last)));
            }
        }
        ends[key] = Some(end);
    }
    for (index, entry) in history.entries.iter().enumerate() {
        if let Some(end) = ends[entry.key].filter(|_| entry.access == Access::Adds && !is_seen[index]) {
            graph.add(end, index, EdgeKind::Visibility);
        }
    }
    Ok(is_seen)
}
