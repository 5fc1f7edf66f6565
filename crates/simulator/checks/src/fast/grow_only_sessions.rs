//! Grow-only lists and sets under the session guarantees that constrain each read separately.

use super::graph::{EdgeKind, Graph, narrow};
use super::grow_only::{Access, GrowOnly};
use super::{Conflict, grow_only_orders};
use crate::Budget;
use std::collections::BTreeMap;

/// The successful additions, grouped into one line per process and object, in program order.
struct Lines {
    /// For each operation, the line of its process and object.
    line: Vec<usize>,
    /// For each operation, the number of earlier additions in that line.
    before: Vec<usize>,
    /// For each operation, the number of earlier additions by its process to any object.
    before_of_all: Vec<usize>,
    added: Vec<Vec<usize>>,
    by_process_and_key: BTreeMap<(usize, usize), usize>,
}

impl Lines {
    fn new(history: &GrowOnly) -> Self {
        let count = history.entries.len();
        let mut all = Self {
            line: Vec::with_capacity(count),
            before: Vec::with_capacity(count),
            before_of_all: Vec::with_capacity(count),
            added: Vec::new(),
            by_process_and_key: BTreeMap::new(),
        };
        let mut added_by = vec![0; history.processes];
        for (index, entry) in history.entries.iter().enumerate() {
            let next = all.added.len();
            let line = *all.by_process_and_key.entry((entry.process, entry.key)).or_insert(next);
            if line == next {
                all.added.push(Vec::new());
            }
            all.line.push(line);
            all.before.push(all.added[line].len());
            all.before_of_all.push(added_by[entry.process]);
            if entry.is_known && entry.access == Access::Adds {
                all.added[line].push(index);
                added_by[entry.process] += 1;
            }
        }
        all
    }

    /// Returns how many additions of each line `read` saw. Fails unless it saw a prefix of each line, in order if it is
    /// a list.
    fn seen(&self, history: &GrowOnly, read: usize) -> Result<BTreeMap<usize, usize>, Conflict> {
        let seen = history.seen(read)?;
        let is_known = |by: usize| history.entries[by].is_known;
        let mut counts: BTreeMap<usize, usize> = BTreeMap::new();
        for by in seen.iter().filter(|by| !history.is_list && is_known(**by)) {
            *counts.entry(self.line[*by]).or_default() += 1;
        }
        for by in seen {
            let count = counts.entry(self.line[*by]).or_default();
            // In a list the earlier additions must have appeared by now; in a set they may be anywhere.
            let needed = self.before[*by] + usize::from(!history.is_list && is_known(*by));
            if *count < needed {
                return Err(self.missing(history, seen, *by).into_iter().chain([*by, read]).collect());
            }
            *count += usize::from(history.is_list && is_known(*by));
        }
        Ok(counts)
    }

    /// Returns an addition that should have been seen before `by` but was not.
    fn missing(&self, history: &GrowOnly, seen: &[usize], by: usize) -> Option<usize> {
        let indices: BTreeMap<usize, usize> = seen.iter().enumerate().map(|(index, by)| (*by, index)).collect();
        let is_missing = |other: &&usize| match indices.get(*other) {
            None => true,
            Some(index) => history.is_list && *index > indices[&by],
        };
        self.added[self.line[by]][..self.before[by]].iter().find(is_missing).copied()
    }
}

/// Checks read your writes: a read contains its process's earlier additions to the object.
pub(super) fn read_your_writes(history: &GrowOnly) -> Result<(), Conflict> {
    let lines = Lines::new(history);
    for read in history.reads().filter(|read| lines.before[*read] > 0) {
        let line = lines.line[read];
        let count = lines.seen(history, read)?.get(&line).copied().unwrap_or(0);
        if count < lines.before[read] {
            return Err(vec![lines.added[line][count], read]);
        }
    }
    Ok(())
}

/// A process must see the first `count` additions of another, because `read` saw the next one, `by`.
#[derive(Clone, Copy, Default)]
struct Needed {
    count: usize,
    by: usize,
    read: usize,
}

/// Checks monotonic writes: a process that saw an addition also sees the earlier additions of the same process.
pub(super) fn monotonic_writes(history: &GrowOnly, budget: &mut Budget<'_>) -> Option<Result<(), Conflict>> {
    let lines = Lines::new(history);
    // For each process, what it must see of every other process.
    let mut needed: Vec<BTreeMap<usize, Needed>> = vec![BTreeMap::new(); history.processes];
    for read in history.reads() {
        if !budget.has_time() {
            return None;
        }
        let counts = match lines.seen(history, read) {
            Ok(counts) => counts,
            Err(conflict) => return Some(Err(conflict)),
        };
        let entry = &history.entries[read];
        let needed = &mut needed[entry.process];
        for by in history.seen(read).unwrap_or_default() {
            let count = lines.before_of_all[*by];
            let from_process = needed.entry(history.entries[*by].process).or_default();
            if count > from_process.count {
                *from_process = Needed { count, by: *by, read };
            }
        }
        for (process, Needed { count, by, read: first }) in needed.iter() {
            let Some(line) = lines.by_process_and_key.get(&(*process, entry.key)) else { continue };
            let has = counts.get(line).copied().unwrap_or(0);
            if let Some(missing) = lines.added[*line].get(has).filter(|next| lines.before_of_all[**next] < *count) {
                return Some(Err(vec![*missing, *by, *first, read]));
            }
        }
    }
    Some(Ok(()))
}

/// Maximum number of chains of mutually compatible reads.
const CHAINS_MAX: usize = 64;

/// The order between reads and the additions that follow them. Node `count + i` is operation `i` as a reader.
struct ReadOrder {
    graph: Graph,
    order: Vec<usize>,
    /// For each operation, the previous read of its process.
    earlier: Vec<Option<usize>>,
    /// For each read, the additions that its process saw for the first time.
    learned: Vec<Vec<usize>>,
}

impl ReadOrder {
    fn new(history: &GrowOnly) -> Result<Self, Conflict> {
        let count = history.entries.len();
        let mut graph = Graph::new(2 * count);
        let mut last: Vec<Option<usize>> = vec![None; history.processes];
        let mut earlier = Vec::with_capacity(count);
        for (index, entry) in history.entries.iter().enumerate() {
            let is_read = matches!(entry.access, Access::Saw(_) | Access::SawGarbage);
            let before = last[entry.process];
            if let Some(read) = before {
                let node = if is_read { count + index } else { index };
                graph.add(count + read, node, EdgeKind::Process(narrow(entry.process)));
            }
            if is_read {
                last[entry.process] = Some(index);
            }
            earlier.push(before);
        }
        let mut learned = vec![Vec::new(); count];
        history.visit_first_reads(|by, read| {
            graph.add(by, count + read, EdgeKind::Visibility);
            learned[read].push(by);
        })?;
        let order = graph.order().map_err(|cycle| cycle.into_iter().map(|node| node % count).collect::<Vec<_>>())?;
        Ok(Self { graph, order, earlier, learned })
    }

    /// Returns the operations on a path from an addition to another addition or a read.
    fn operations_between(&self, from: usize, to: usize) -> impl Iterator<Item = usize> + '_ {
        let count = self.earlier.len();
        self.graph.operations_between(from, to).into_iter().map(move |node| node % count)
    }

    /// Checks that each read in `chain` contains whatever was read before an addition that its process has seen. A
    /// position in the chain is the number of members seen.
    fn holds(&self, history: &GrowOnly, chain: &[usize]) -> Result<(), Conflict> {
        let count = history.entries.len();
        let Some(longest) = chain.last() else { return Ok(()) };
        let key = history.entries[*longest].key;
        let mut position_of = vec![0; count];
        for (index, entry) in history.entries.iter().enumerate() {
            if entry.key == key && entry.access == Access::Adds {
                position_of[index] = usize::MAX;
            }
        }
        for read in chain {
            let seen = history.seen(*read)?;
            for (index, by) in seen.iter().enumerate() {
                if position_of[*by] == usize::MAX {
                    position_of[*by] = if history.is_list { index + 1 } else { seen.len() };
                }
            }
        }
        // For each reader and writer node: the highest position read before it, and the addition at that position.
        let mut known: Vec<(usize, usize)> = vec![(0, 0); 2 * count];
        // For each read: the highest position read before an addition that its process has seen, and both additions.
        let mut needed: Vec<(usize, usize, usize)> = vec![(0, 0, 0); count];
        for node in &self.order {
            let index = node % count;
            let earlier = self.earlier[index];
            let before = earlier.map_or((0, 0), |read| known[count + read]);
            if *node < count {
                known[*node] = before;
                continue;
            }
            let mut now = before;
            needed[index] = earlier.map_or((0, 0, 0), |read| needed[read]);
            for by in &self.learned[index] {
                let (last, other) = known[*by];
                needed[index] = needed[index].max((last, other, *by));
                now = now.max((last, other)).max((position_of[*by], *by));
            }
            known[*node] = now;
        }
        for read in chain {
            let (last, missing, by) = needed[*read];
            if last > history.seen(*read)?.len() {
                let path = self.operations_between(missing, by).chain(self.operations_between(by, count + *read));
                return Err(path.chain([*read]).collect());
            }
        }
        for by in history.seen(*longest)?.iter().filter(|_| history.is_list) {
            let (last, other) = known[*by];
            if last >= position_of[*by] {
                return Err(self.operations_between(other, *by).chain([*longest]).collect());
            }
        }
        Ok(())
    }
}

/// Checks writes follow reads: a process that saw an addition also sees what its writer had read before.
pub(super) fn writes_follow_reads(history: &GrowOnly, budget: &mut Budget<'_>) -> Option<Result<(), Conflict>> {
    let read_order = match ReadOrder::new(history) {
        Ok(read_order) => read_order,
        Err(conflict) => return Some(Err(conflict)),
    };
    let Some(chains) = chains(history) else {
        // Causal consistency implies this guarantee.
        return grow_only_orders::causal(history, budget).filter(Result::is_ok);
    };
    for chain in chains {
        if !budget.has_time() {
            return None;
        }
        if let Err(conflict) = read_order.holds(history, &chain) {
            return Some(Err(conflict));
        }
    }
    Some(Ok(()))
}

/// Groups the reads of each object into chains in which each read extends the previous one. Returns `None` if there are
/// too many chains.
fn chains(history: &GrowOnly) -> Option<Vec<Vec<usize>>> {
    let size = |read: &usize| history.seen(*read).map_or(0, <[usize]>::len);
    let mut reads: Vec<usize> = history.reads().collect();
    reads.sort_by_cached_key(|read| (history.entries[*read].key, size(read)));
    let mut chains: Vec<Vec<usize>> = Vec::new();
    let mut seen_by = vec![usize::MAX; history.entries.len()];
    for read in reads {
        let seen = history.seen(read).ok()?;
        for by in seen {
            seen_by[*by] = read;
        }
        let continues = |chain: &Vec<usize>| {
            let Some(last) = chain.last() else { return false };
            let before = history.seen(*last).unwrap_or_default();
            let is_begun = || {
                if history.is_list { seen.starts_with(before) } else { before.iter().all(|by| seen_by[*by] == read) }
            };
            history.entries[*last].key == history.entries[read].key && is_begun()
        };
        match chains.iter().position(continues) {
            Some(chain) => chains[chain].push(read),
            None if chains.len() == CHAINS_MAX => return None,
            None => chains.push(vec![read]),
        }
    }
    Some(chains)
}
