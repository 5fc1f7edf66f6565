//! Several registers with unique values, checked together for one total order or one order per process.
//!
//! If a process reads w and knows of another write of the same register, that write precedes w. Applying this rule to a
//! fixed point either produces a cycle or shows that each process has a valid view (Bouajjani, Enea, Guerraoui and
//! Hamza 2017). A total order may still not exist, and finding one is intractable in general (Gibbons and Korach 1997).
//! One greedy order is tried, and if it fails the result is undecided.

use super::Conflict;
use super::clocks::{Clocks, Row};
use super::graph::{EdgeKind, Graph, narrow};
use super::register::{Observed, Register, RegisterOperation};
use crate::Budget;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

/// Maximum number of saturation rounds.
const ROUNDS_MAX: usize = 100;

/// Checks sequential consistency. Returns `None` if neither an order nor a conflict is found quickly.
pub(super) fn sequential(register: &Register, budget: &mut Budget<'_>) -> Option<Result<Vec<usize>, Conflict>> {
    let mut order = Order::new(register)?;
    let readers: Vec<usize> = readers(register).collect();
    order.add_reads_from(&readers);
    match order.saturate(&readers, true, budget)? {
        Ok(()) => order.execute().map(Ok),
        Err(conflict) => Some(Err(conflict)),
    }
}

/// Checks causal memory: a write after a read follows the write that the read observed.
pub(super) fn causal(register: &Register, budget: &mut Budget<'_>) -> Option<Result<(), Conflict>> {
    let mut order = Order::new(register)?;
    order.add_reads_from(&readers(register).collect::<Vec<_>>());
    check_views(&order, budget)
}

/// Checks PRAM: every process sees each process's writes in program order.
pub(super) fn pram(register: &Register, budget: &mut Budget<'_>) -> Option<Result<(), Conflict>> {
    check_views(&Order::new(register)?, budget)
}

fn readers(register: &Register) -> impl Iterator<Item = usize> + '_ {
    (0..register.entries.len()).filter(|index| register.entries[*index].found != Observed::Nothing)
}

fn check_views(order: &Order<'_>, budget: &mut Budget<'_>) -> Option<Result<(), Conflict>> {
    let register = order.register;
    // A compare-and-set with an unknown outcome succeeded for its readers, but perhaps not in its own process's view.
    if readers(register).any(|index| !register.entries[index].is_known) {
        return None;
    }
    let mut views: Vec<Vec<usize>> = vec![Vec::new(); register.processes];
    for reader in readers(register) {
        views[register.entries[reader].process].push(reader);
    }
    views.retain(|view| !view.is_empty());
    // Check processes in groups, and split a group only if it has no common order.
    let mut open = vec![views.as_slice()];
    while let Some(batch) = open.pop().filter(|batch| !batch.is_empty()) {
        let mut order = order.clone();
        let readers = batch.concat();
        order.add_reads_from(&readers);
        if let Err(conflict) = order.saturate(&readers, false, budget)? {
            if batch.len() == 1 {
                return Some(Err(conflict));
            }
            let (first, second) = batch.split_at(batch.len() / 2);
            open.extend([second, first]);
        }
    }
    Some(Ok(()))
}

/// The precedence constraints inferred so far.
#[derive(Clone)]
struct Order<'r> {
    register: &'r Register,
    clocks: Clocks,
    /// The writes for each register and chain.
    writes: Vec<BTreeMap<usize, Row>>,
}

impl<'r> Order<'r> {
    /// Starts from program order. Returns `None` if the clocks would be too large.
    fn new(register: &'r Register) -> Option<Self> {
        let entries = &register.entries;
        let mut graph = Graph::new(entries.len());
        for (first, second) in register.program_order() {
            graph.add(first, second, EdgeKind::Process(narrow(entries[second].process)));
        }
        let clocks = Clocks::new(graph, entries.iter().map(|entry| entry.is_known.then_some(entry.process)))?;
        let keys = entries.iter().map(|entry| entry.key + 1).max().unwrap_or(0);
        let mut writes: Vec<BTreeMap<usize, Row>> = vec![BTreeMap::new(); keys];
        for (index, entry) in entries.iter().enumerate().filter(|(_, entry)| entry.writes) {
            clocks.push_to_row(index, writes[entry.key].entry(clocks.chain(index)).or_default());
        }
        Some(Self { register, clocks, writes })
    }

    /// Orders each of `readers` after the write that it observed.
    fn add_reads_from(&mut self, readers: &[usize]) {
        for reader in readers {
            if let Observed::Written(writer) = self.register.entries[*reader].found {
                self.clocks.graph.add(writer, *reader, EdgeKind::Visibility);
            }
        }
    }

    /// Adds the constraints that `readers` imply, until a fixed point or a conflict. If `is_total` is set, they share
    /// one total order, which implies more.
    fn saturate(&mut self, readers: &[usize], is_total: bool, budget: &mut Budget<'_>) -> Option<Result<(), Conflict>> {
        for _ in 0..ROUNDS_MAX {
            if !budget.has_time() {
                return None;
            }
            if let Err(cycle) = self.clocks.recompute() {
                return Some(Err(cycle));
            }
            let before = self.clocks.graph.len();
            for reader in readers {
                if let Err(conflict) = self.put_before_source(*reader) {
                    return Some(Err(conflict));
                }
            }
            if is_total {
                self.put_before_next(readers);
            }
            if self.clocks.graph.len() == before {
                return Some(Ok(()));
            }
        }
        None
    }

    /// Returns each chain's last write of `key` that precedes `entry`.
    fn last_writes(&self, key: usize, entry: usize) -> impl Iterator<Item = usize> + '_ {
        self.writes[key].values().filter_map(move |writes| self.clocks.last_before(writes, entry))
    }

    /// Orders the writes that precede `reader` before the write that it observed.
    fn put_before_source(&mut self, reader: usize) -> Result<(), Conflict> {
        let RegisterOperation { key, found, .. } = self.register.entries[reader];
        let others: Vec<usize> = self.last_writes(key, reader).collect();
        match found {
            Observed::Nothing => {}
            Observed::Unwritten => return Err(vec![reader]),
            Observed::Initial => {
                if let Some(other) = others.first() {
                    return Err(vec![*other, reader]);
                }
            }
            Observed::Written(source) => {
                for other in others.into_iter().filter(|other| *other != source) {
                    if !self.clocks.comes_before(other, source) {
                        self.clocks.graph.add(other, source, EdgeKind::SeenBy(narrow(reader)));
                    }
                }
            }
        }
        Ok(())
    }

    /// Orders each reader before the writes that overwrite the value it observed.
    fn put_before_next(&mut self, readers: &[usize]) {
        let entries = &self.register.entries;
        let mut readers_of: Vec<Vec<usize>> = vec![Vec::new(); entries.len()];
        for reader in readers {
            match entries[*reader].found {
                Observed::Written(source) => readers_of[source].push(*reader),
                Observed::Initial => {
                    for first in self.writes[entries[*reader].key].values().filter_map(Row::first) {
                        if first != *reader && !self.clocks.comes_before(*reader, first) {
                            self.clocks.graph.add(*reader, first, EdgeKind::Visibility);
                        }
                    }
                }
                Observed::Nothing | Observed::Unwritten => {}
            }
        }
        for write in (0..entries.len()).filter(|index| entries[*index].writes) {
            let before: Vec<usize> = self.last_writes(entries[write].key, write).collect();
            for reader in before.into_iter().flat_map(|other| &readers_of[other]) {
                if *reader != write && !self.clocks.comes_before(*reader, write) {
                    self.clocks.graph.add(*reader, write, EdgeKind::Visibility);
                }
            }
        }
    }

    /// Executes each operation as soon as no pending read needs the value it overwrites. Returns the order, or `None`
    /// if it gets stuck.
    fn execute(&self) -> Option<Vec<usize>> {
        let entries = &self.register.entries;
        let mut after: Vec<Vec<usize>> = vec![Vec::new(); entries.len()];
        let mut waits_for = vec![0_usize; entries.len()];
        let visit = |first: usize, second: usize| {
            after[first].push(second);
            waits_for[second] += 1;
        };
        self.clocks.graph.order_visiting(visit).ok()?;
        // The number of pending reads of each write; below, each register's last write and its blocked writes.
        let mut unread = vec![0_usize; entries.len()];
        for entry in entries {
            if let Observed::Written(source) = entry.found {
                unread[source] += 1;
            }
        }
        let mut last: Vec<Option<usize>> = vec![None; self.writes.len()];
        let mut held: Vec<Vec<usize>> = vec![Vec::new(); self.writes.len()];
        let mut ready: BinaryHeap<Reverse<usize>> =
            (0..entries.len()).filter(|index| waits_for[*index] == 0).map(Reverse).collect();
        let mut done = Vec::with_capacity(entries.len());
        while let Some(Reverse(index)) = ready.pop() {
            let RegisterOperation { key, found, writes, .. } = entries[index];
            let own = usize::from(matches!(found, Observed::Written(_)));
            if writes && last[key].is_some_and(|last| unread[last] > own) {
                held[key].push(index);
                continue;
            }
            if found == Observed::Initial && last[key].is_some() {
                return None;
            }
            if let Observed::Written(source) = found {
                if last[key] != Some(source) {
                    return None;
                }
                unread[source] -= 1;
                if unread[source] <= 1 {
                    ready.extend(held[key].drain(..).map(Reverse));
                }
            }
            if writes {
                last[key] = Some(index);
            }
            done.push(index);
            for next in &after[index] {
                waits_for[*next] -= 1;
                if waits_for[*next] == 0 {
                    ready.push(Reverse(*next));
                }
            }
        }
        (done.len() == entries.len()).then_some(done)
    }
}
