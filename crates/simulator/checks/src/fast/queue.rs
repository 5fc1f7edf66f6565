//! Queues in which each value is enqueued once.
//!
//! If a is dequeued before b, it was enqueued before b, and so on. These rules are applied until they produce a cycle
//! or a fixed point, and then one order consistent with them is tried. If that fails, the result is undecided.

use super::clocks::{Clocks, Row};
use super::graph::{EdgeKind, Graph, narrow};
use super::{Conflict, FastVerdict};
use crate::{Budget, Call, CallOutcome, Case, Model, Object, Value};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap, VecDeque};

/// What an operation did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Access {
    /// It enqueued a value, which this entry dequeued, if any did.
    Enqueue(Option<usize>),
    /// It dequeued the value that this entry enqueued.
    Dequeue(usize),
    /// It found the queue empty.
    EmptyDequeue,
}

/// An operation that is known to have taken effect.
#[derive(Clone, Copy, Debug)]
struct Entry {
    /// Its index in the history.
    id: usize,
    key: usize,
    process: usize,
    span: (u32, u32),
    access: Access,
}

/// A history of queues.
#[derive(Clone, Debug)]
pub(super) struct Queues {
    entries: Vec<Entry>,
    keys: usize,
    processes: usize,
    /// Operations that no total order explains: a value was dequeued twice or never enqueued.
    violation: Option<Conflict>,
}

/// Maximum number of saturation rounds.
const ROUNDS_MAX: usize = 100;

impl Queues {
    /// Interprets a history as queues. Returns `None` if a value is enqueued twice or a dequeue has an unknown outcome.
    pub(super) fn new(case: Case<'_>) -> Option<Self> {
        if case.object != Object::Queue || case.initial.members().next().is_some() {
            return None;
        }
        let operations = case.history.operations();
        let mut keys: BTreeMap<&Value, usize> = BTreeMap::new();
        let mut processes: BTreeMap<u64, usize> = BTreeMap::new();
        let mut put: BTreeMap<(usize, &Value), usize> = BTreeMap::new();
        let mut taken: BTreeMap<(usize, &Value), usize> = BTreeMap::new();
        let mut violation = None;
        for (index, operation) in operations.iter().enumerate() {
            let next = keys.len();
            let key = *keys.entry(&operation.key).or_insert(next);
            match (&operation.call, operation.returned()) {
                (Call::Enqueue(value), _) if *value != Value::Nil => {
                    if put.insert((key, value), index).is_some() {
                        return None;
                    }
                }
                (Call::Dequeue, Some(Value::Nil)) => {}
                (Call::Dequeue, Some(value)) => {
                    if let Some(other) = taken.insert((key, value), index) {
                        violation.get_or_insert_with(|| vec![other, index]);
                    }
                }
                (_, _) => return None,
            }
        }
        if let Some((_, dequeuer)) = taken.iter().find(|(value, _)| !put.contains_key(value)) {
            violation = Some(vec![*dequeuer]);
        }
        if violation.is_some() {
            return Some(Self { entries: Vec::new(), keys: 0, processes: 0, violation });
        }
        let is_left_out = |key: usize, operation: &crate::Operation| match &operation.call {
            Call::Enqueue(value) => operation.outcome == CallOutcome::Unknown && !taken.contains_key(&(key, value)),
            _ => false,
        };
        let mut retained = Vec::new();
        let mut at = vec![usize::MAX; operations.len()];
        for (index, operation) in operations.iter().enumerate() {
            let key = keys[&operation.key];
            if !is_left_out(key, operation) {
                at[index] = retained.len();
                retained.push((index, key, operation));
            }
        }
        let mut entries = Vec::with_capacity(retained.len());
        for (id, key, operation) in retained {
            let next = processes.len();
            let access = match (&operation.call, operation.returned()) {
                (Call::Enqueue(value), _) => Access::Enqueue(taken.get(&(key, value)).map(|index| at[*index])),
                (_, None | Some(Value::Nil)) => Access::EmptyDequeue,
                (_, Some(value)) => Access::Dequeue(at[*put.get(&(key, value))?]),
            };
            entries.push(Entry {
                id,
                key,
                process: *processes.entry(operation.process).or_insert(next),
                span: (operation.invoked, operation.ended),
                access,
            });
        }
        Some(Self { entries, keys: keys.len(), processes: processes.len(), violation: None })
    }

    /// Builds the program order. An operation with an unknown outcome precedes nothing.
    fn program_order(&self) -> Graph {
        let mut graph = Graph::new(self.entries.len());
        let mut last: Vec<Option<usize>> = vec![None; self.processes];
        for (index, entry) in self.entries.iter().enumerate() {
            if let Some(before) = last[entry.process] {
                graph.add(before, index, EdgeKind::Process(narrow(entry.process)));
            }
            if entry.is_known() {
                last[entry.process] = Some(index);
            }
        }
        graph
    }
}

impl Entry {
    fn is_known(&self) -> bool {
        self.span.1 < u32::MAX
    }
}

/// Checks queues. Returns `None` if the fast path cannot decide.
pub(super) fn check(queues: &Queues, model: Model, budget: &mut Budget<'_>) -> Option<FastVerdict> {
    let graph = if model == Model::Linearizable {
        Graph::in_real_time(&queues.entries.iter().map(|entry| entry.span).collect::<Vec<_>>())
    } else if Model::Sequential.is_at_least(model) {
        queues.program_order()
    } else {
        return None;
    };
    if let Some(conflict) = &queues.violation {
        let needs_total_order = matches!(model, Model::Linearizable | Model::Sequential);
        return needs_total_order.then(|| Err(conflict.clone()));
    }
    let mut order = Order::new(queues, graph)?;
    let to_ids = |indices: Vec<usize>| indices.into_iter().map(|index| queues.entries[index].id).collect();
    match (order.saturate(budget)?, model) {
        (Ok(()), _) => order.execute().map(|order| Ok(to_ids(order))),
        (Err(conflict), Model::Linearizable | Model::Sequential) => Some(Err(to_ids(conflict))),
        // Each process may still have a valid view of its own.
        (Err(_), _) => None,
    }
}

/// The precedence constraints inferred so far.
struct Order<'q> {
    queues: &'q Queues,
    clocks: Clocks,
    /// For each queue and chain: the enqueues, the dequeues, and the dequeues that found it empty.
    chains: Vec<BTreeMap<usize, [Row; 3]>>,
}

impl<'q> Order<'q> {
    fn new(queues: &'q Queues, mut graph: Graph) -> Option<Self> {
        let entries = &queues.entries;
        // Every dequeued value was enqueued before any value that remains in the queue.
        let ends: Vec<usize> = (0..queues.keys).map(|_| graph.add_auxiliary()).collect();
        for (index, entry) in entries.iter().enumerate() {
            match entry.access {
                Access::Enqueue(Some(dequeuer)) => {
                    graph.add(index, dequeuer, EdgeKind::Visibility);
                    graph.add(index, ends[entry.key], EdgeKind::Visibility);
                }
                Access::Enqueue(None) => graph.add(ends[entry.key], index, EdgeKind::Visibility),
                Access::Dequeue(_) => {}
                Access::EmptyDequeue => graph.add(index, ends[entry.key], EdgeKind::Visibility),
            }
        }
        let clocks = Clocks::new(graph, entries.iter().map(|entry| entry.is_known().then_some(entry.process)))?;
        let mut chains: Vec<BTreeMap<usize, [Row; 3]>> = vec![BTreeMap::new(); queues.keys];
        for (index, entry) in entries.iter().enumerate() {
            let kind = match entry.access {
                Access::Enqueue(_) => 0,
                Access::Dequeue(_) => 1,
                Access::EmptyDequeue => 2,
            };
            clocks.push_to_row(index, &mut chains[entry.key].entry(clocks.chain(index)).or_default()[kind]);
        }
        Some(Self { queues, clocks, chains })
    }

    /// Adds the constraints that FIFO order implies, until a fixed point or a cycle.
    fn saturate(&mut self, budget: &mut Budget<'_>) -> Option<Result<(), Conflict>> {
        for _ in 0..ROUNDS_MAX {
            if !budget.has_time() {
                return None;
            }
            if let Err(cycle) = self.clocks.recompute() {
                return Some(Err(cycle));
            }
            let mut pairs = Vec::new();
            for (index, entry) in self.queues.entries.iter().enumerate() {
                for chain in self.chains[entry.key].values() {
                    self.follow(index, chain, &mut pairs);
                }
            }
            if pairs.is_empty() {
                return Some(Ok(()));
            }
            for (first, second) in pairs {
                self.clocks.graph.add(first, second, EdgeKind::Visibility);
            }
        }
        None
    }

    /// Collects the constraints that an operation's latest predecessors in one chain imply.
    fn follow(&self, index: usize, [enqueues, dequeues, empties]: &[Row; 3], pairs: &mut Vec<(usize, usize)>) {
        let entries = &self.queues.entries;
        let mut add = |first: usize, second: usize| {
            if !self.clocks.comes_before(first, second) {
                pairs.push((first, second));
            }
        };
        let dequeued_by = |put: usize| if let Access::Enqueue(by) = entries[put].access { by } else { None };
        match entries[index].access {
            // A value enqueued earlier was dequeued earlier.
            Access::Enqueue(Some(own)) => {
                if let Some(other) = self.clocks.last_before(enqueues, index).and_then(dequeued_by) {
                    add(other, own);
                }
            }
            Access::Enqueue(None) => {}
            // A value dequeued earlier was enqueued earlier, and an earlier empty dequeue precedes this value's
            // enqueue.
            Access::Dequeue(own) => {
                if let Some(Access::Dequeue(other)) =
                    self.clocks.last_before(dequeues, index).map(|other| entries[other].access)
                {
                    add(other, own);
                }
                if let Some(other) = self.clocks.last_before(empties, index) {
                    add(other, own);
                }
            }
            Access::EmptyDequeue => {
                if let Some(other) = self.clocks.last_before(enqueues, index).and_then(dequeued_by) {
                    add(other, index);
                }
            }
        }
    }

    /// Executes each operation as soon as the queue allows. Returns the order, or `None` if it gets stuck.
    fn execute(&self) -> Option<Vec<usize>> {
        let entries = &self.queues.entries;
        let graph = &self.clocks.graph;
        let mut after: Vec<Vec<usize>> = vec![Vec::new(); graph.nodes()];
        let mut waits_for = vec![0_usize; graph.nodes()];
        let visit = |first: usize, second: usize| {
            after[first].push(second);
            waits_for[second] += 1;
        };
        graph.order_visiting(visit).ok()?;
        let mut held: Vec<VecDeque<usize>> = vec![VecDeque::new(); self.queues.keys];
        // Blocked operations: dequeues, indexed by their enqueue, and empty dequeues, indexed by queue.
        let mut blocked_dequeues = vec![false; entries.len()];
        let mut blocked_empties: Vec<Vec<usize>> = vec![Vec::new(); self.queues.keys];
        // Dequeues go first, to keep the queue as short as possible.
        let key = |node: usize| match entries.get(node).map(|entry| entry.access) {
            None => Reverse((0, node)),
            Some(Access::Dequeue(_) | Access::EmptyDequeue) => Reverse((1, node)),
            Some(Access::Enqueue(_)) => Reverse((2, node)),
        };
        let mut ready: BinaryHeap<_> = (0..graph.nodes()).filter(|node| waits_for[*node] == 0).map(key).collect();
        let mut done = Vec::with_capacity(entries.len());
        while let Some(Reverse((_, node))) = ready.pop() {
            if let Some(Entry { key: queue, access, .. }) = entries.get(node).copied() {
                let held = &mut held[queue];
                match access {
                    Access::Enqueue(_) => held.push_back(node),
                    Access::Dequeue(put) if held.front() == Some(&put) => {
                        held.pop_front();
                    }
                    Access::Dequeue(put) => {
                        blocked_dequeues[put] = true;
                        continue;
                    }
                    Access::EmptyDequeue if held.is_empty() => {}
                    Access::EmptyDequeue => {
                        blocked_empties[queue].push(node);
                        continue;
                    }
                }
                match held.front() {
                    None => ready.extend(blocked_empties[queue].drain(..).map(key)),
                    Some(first) if std::mem::take(&mut blocked_dequeues[*first]) => {
                        if let Access::Enqueue(Some(dequeuer)) = entries[*first].access {
                            ready.push(key(dequeuer));
                        }
                    }
                    Some(_) => {}
                }
                done.push(node);
            }
            for next in &after[node] {
                waits_for[*next] -= 1;
                if waits_for[*next] == 0 {
                    ready.push(key(*next));
                }
            }
        }
        (done.len() == entries.len()).then_some(done)
    }
}
