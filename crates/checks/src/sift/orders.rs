//! Grow-only lists and sets under the models that need an order: one total order, or one per process.
//!
//! Reads that share an order see a growing state, and the members by which two consecutive reads differ were added
//! between them. An order therefore exists unless these constraints form a cycle.

use super::graph::{Graph, Tie, small};
use super::growth::{Deed, Entry, Growth};
use crate::Budget;
use std::collections::BTreeMap;

/// A set of conflicting operations.
type Contradiction = Vec<usize>;

/// Returns a linearization, or a conflict.
pub(super) fn linearizable(growth: &Growth) -> Result<Vec<usize>, Contradiction> {
    let spans: Vec<(u32, u32)> = growth.entries.iter().map(|entry| (entry.since, entry.until)).collect();
    for_everybody(growth, Graph::in_real_time(&spans))
}

/// Returns a total order that preserves program order, or a conflict.
pub(super) fn sequential(growth: &Growth) -> Result<Vec<usize>, Contradiction> {
    for_everybody(growth, one_after_another(growth, |_| Some(())))
}

fn for_everybody(growth: &Growth, mut graph: Graph) -> Result<Vec<usize>, Contradiction> {
    let is_seen = agree(growth, &mut graph, growth.reads())?;
    let has_happened =
        |place: &usize| growth.entries.get(*place).is_some_and(|entry| entry.is_known || is_seen[*place]);
    Ok(graph.order()?.into_iter().filter(has_happened).collect())
}

/// Checks PRAM: every process sees each process's additions in program order. Returns `None` if time runs out.
pub(super) fn pram(growth: &Growth, budget: &mut Budget<'_>) -> Option<Result<(), Contradiction>> {
    in_every_view(growth, &one_after_another(growth, |_| Some(())), budget)
}

/// Checks causal memory: PRAM, and an addition after a read follows everything that the read saw.
pub(super) fn causal(growth: &Growth, budget: &mut Budget<'_>) -> Option<Result<(), Contradiction>> {
    let mut graph = one_after_another(growth, |_| Some(()));
    match growth.learn(|by, read| graph.add(by, read, Tie::Sight)) {
        Ok(()) => in_every_view(growth, &graph, budget),
        Err(conflict) => Some(Err(conflict)),
    }
}

/// Checks monotonic reads: a process sees each object in one order that preserves the program order of the additions.
pub(super) fn monotonic_reads(growth: &Growth, budget: &mut Budget<'_>) -> Option<Result<(), Contradiction>> {
    let graph = one_after_another(growth, |entry| Some((entry.key, entry.deed == Deed::Adds)));
    in_every_view(growth, &graph, budget)
}

/// Builds the program order between operations of the same `kind`.
pub(super) fn one_after_another<K: Ord>(growth: &Growth, kind: impl Fn(&Entry) -> Option<K>) -> Graph {
    let mut graph = Graph::new(growth.entries.len());
    let mut last: BTreeMap<(usize, K), usize> = BTreeMap::new();
    for (place, entry) in growth.entries.iter().enumerate() {
        let Some(kind) = kind(entry) else { continue };
        let of_kind = (entry.process, kind);
        if let Some(before) = last.get(&of_kind) {
            graph.add(*before, place, Tie::Process(small(entry.process)));
        }
        if entry.is_known {
            last.insert(of_kind, place);
        }
    }
    graph
}

/// Checks that each process's reads have an order consistent with `graph`.
fn in_every_view(growth: &Growth, graph: &Graph, budget: &mut Budget<'_>) -> Option<Result<(), Contradiction>> {
    let mut reads: Vec<Vec<usize>> = vec![Vec::new(); growth.processes];
    for read in growth.reads() {
        reads[growth.entries[read].process].push(read);
    }
    reads.retain(|reads| !reads.is_empty());
    // Check processes in groups, and split a group only if it has no common order.
    let mut open = vec![reads.as_slice()];
    while let Some(together) = open.pop().filter(|together| !together.is_empty()) {
        if !budget.has_time() {
            return None;
        }
        let mut graph = graph.clone();
        let agreed = agree(growth, &mut graph, together.iter().flatten().copied());
        if agreed.is_err() || !graph.has_order() {
            if together.len() == 1 {
                return Some(agreed.and_then(|_| graph.order()).map(|_| ()));
            }
            let (first, second) = together.split_at(together.len() / 2);
            open.extend([second, first]);
        }
    }
    Some(Ok(()))
}

/// Orders the additions between `reads`, which must share one order. Returns, for each operation, whether one of them
/// saw it.
fn agree(growth: &Growth, graph: &mut Graph, reads: impl Iterator<Item = usize>) -> Result<Vec<bool>, Contradiction> {
    let mut of_keys: BTreeMap<usize, Vec<(usize, usize)>> = BTreeMap::new();
    for read in reads {
        of_keys.entry(growth.entries[read].key).or_default().push((growth.seen(read)?.len(), read));
    }
    let mut is_seen = vec![false; growth.entries.len()];
    // For each object, the node after its last read.
    let mut ends = vec![None; growth.keys];
    for (key, mut reads) in of_keys {
        reads.sort_unstable();
        let (mut before, mut last): (&[usize], Option<usize>) = (&[], None);
        let (mut begin, mut end) = (graph.join(), graph.join());
        for (_, read) in reads {
            let seen = growth.seen(read)?;
            let is_new = |by: &&usize| !is_seen[**by];
            let new: Option<Vec<usize>> = if growth.is_list {
                seen.strip_prefix(before).map(<[usize]>::to_vec)
            } else {
                Some(seen.iter().filter(is_new).copied().collect())
            };
            let Some(new) = new.filter(|new| before.len() + new.len() == seen.len()) else {
                return Err(last.into_iter().chain([read]).collect());
            };
            if !new.is_empty() {
                let next = (graph.join(), graph.join());
                for by in &new {
                    graph.add(end, *by, Tie::Sight);
                    graph.add(*by, next.0, Tie::Sight);
                    is_seen[*by] = true;
                }
                (begin, end) = next;
            }
            graph.add(begin, read, Tie::Sight);
            graph.add(read, end, Tie::Sight);
            (before, last) = (seen, Some(read));
        }
        if let Some(last) = last.filter(|_| growth.is_list) {
            for pair in before.windows(2) {
                graph.add(pair[0], pair[1], Tie::SeenBy(small(last)));
            }
        }
        ends[key] = Some(end);
    }
    for (place, entry) in growth.entries.iter().enumerate() {
        if let Some(end) = ends[entry.key].filter(|_| entry.deed == Deed::Adds && !is_seen[place]) {
            graph.add(end, place, Tie::Sight);
        }
    }
    Ok(is_seen)
}
