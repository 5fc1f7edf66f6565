//! Queues in which each value is enqueued once.
//!
//! If a is dequeued before b, it was enqueued before b, and so on. These rules are applied until they produce a cycle
//! or a fixed point, and then one order consistent with them is tried. If that fails, the result is undecided.

use super::Sifted;
use super::clocks::{Clocks, Row};
use super::graph::{Graph, Tie, small};
use crate::judge::Case;
use crate::{Budget, Call, Model, Object, Outcome, Value};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap, VecDeque};

/// What an operation did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Deed {
    /// It enqueued a value, which this entry dequeued, if any did.
    Puts(Option<usize>),
    /// It dequeued the value that this entry enqueued.
    Takes(usize),
    /// It found the queue empty.
    FindsNothing,
}

/// An operation that is known to have taken effect.
#[derive(Clone, Copy, Debug)]
struct Entry {
    /// Its index in the history.
    id: usize,
    key: usize,
    process: usize,
    span: (u32, u32),
    deed: Deed,
}

/// A history of queues.
#[derive(Clone, Debug)]
pub(super) struct Queues {
    entries: Vec<Entry>,
    keys: usize,
    processes: usize,
    /// Operations that no total order explains: a value was dequeued twice or never enqueued.
    broken: Option<Contradiction>,
}

/// A set of conflicting operations.
type Contradiction = Vec<usize>;

/// Maximum number of saturation rounds.
const ROUNDS_MAX: usize = 100;

impl Queues {
    /// Interprets a history as queues. Returns `None` if a value is enqueued twice or a dequeue has an unknown outcome.
    pub(super) fn of(case: Case<'_>) -> Option<Self> {
        if case.object != Object::Queue || case.initial.members().next().is_some() {
            return None;
        }
        let operations = case.history.operations();
        let mut keys: BTreeMap<&Value, usize> = BTreeMap::new();
        let mut processes: BTreeMap<u64, usize> = BTreeMap::new();
        let mut put: BTreeMap<(usize, &Value), usize> = BTreeMap::new();
        let mut taken: BTreeMap<(usize, &Value), usize> = BTreeMap::new();
        let mut broken = None;
        for (place, operation) in operations.iter().enumerate() {
            let next = keys.len();
            let key = *keys.entry(&operation.key).or_insert(next);
            match (&operation.call, operation.returned()) {
                (Call::Enqueue(value), _) if *value != Value::Nil => {
                    if put.insert((key, value), place).is_some() {
                        return None;
                    }
                }
                (Call::Dequeue, Some(Value::Nil)) => {}
                (Call::Dequeue, Some(value)) => {
                    if let Some(other) = taken.insert((key, value), place) {
                        broken.get_or_insert_with(|| vec![other, place]);
                    }
                }
                (_, _) => return None,
            }
        }
        if let Some((_, taker)) = taken.iter().find(|(value, _)| !put.contains_key(value)) {
            broken = Some(vec![*taker]);
        }
        if broken.is_some() {
            return Some(Self { entries: Vec::new(), keys: 0, processes: 0, broken });
        }
        let is_left_out = |key: usize, operation: &crate::Operation| match &operation.call {
            Call::Enqueue(value) => operation.outcome == Outcome::Unknown && !taken.contains_key(&(key, value)),
            _ => false,
        };
        let mut kept = Vec::new();
        let mut at = vec![usize::MAX; operations.len()];
        for (place, operation) in operations.iter().enumerate() {
            let key = keys[&operation.key];
            if !is_left_out(key, operation) {
                at[place] = kept.len();
                kept.push((place, key, operation));
            }
        }
        let mut entries = Vec::with_capacity(kept.len());
        for (id, key, operation) in kept {
            let next = processes.len();
            let deed = match (&operation.call, operation.returned()) {
                (Call::Enqueue(value), _) => Deed::Puts(taken.get(&(key, value)).map(|place| at[*place])),
                (_, None | Some(Value::Nil)) => Deed::FindsNothing,
                (_, Some(value)) => Deed::Takes(at[*put.get(&(key, value))?]),
            };
            entries.push(Entry {
                id,
                key,
                process: *processes.entry(operation.process).or_insert(next),
                span: (operation.invoked, operation.ended),
                deed,
            });
        }
        Some(Self { entries, keys: keys.len(), processes: processes.len(), broken: None })
    }

    /// Builds the program order. An operation with an unknown outcome precedes nothing.
    fn in_order(&self) -> Graph {
        let mut graph = Graph::new(self.entries.len());
        let mut last: Vec<Option<usize>> = vec![None; self.processes];
        for (index, entry) in self.entries.iter().enumerate() {
            if let Some(before) = last[entry.process] {
                graph.add(before, index, Tie::Process(small(entry.process)));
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
pub(super) fn look(queues: &Queues, model: Model, budget: &mut Budget<'_>) -> Option<Sifted> {
    let graph = match model {
        Model::Linearizable => {
            let spans: Vec<(u32, u32)> = queues.entries.iter().map(|entry| entry.span).collect();
            Graph::in_real_time(&spans)
        }
        Model::Eventual
        | Model::StrictSerializable
        | Model::Serializable
        | Model::SnapshotIsolation
        | Model::ReadCommitted
        | Model::ReadUncommitted => return None,
        Model::Sequential
        | Model::Causal
        | Model::Pram
        | Model::ReadYourWrites
        | Model::MonotonicReads
        | Model::MonotonicWrites
        | Model::WritesFollowReads => queues.in_order(),
    };
    if let Some(conflict) = &queues.broken {
        let is_one = matches!(model, Model::Linearizable | Model::Sequential);
        return is_one.then(|| Sifted::Invalid(conflict.clone()));
    }
    let mut order = Order::of(queues, graph)?;
    let to_ids = |places: Vec<usize>| places.into_iter().map(|index| queues.entries[index].id).collect();
    match (order.settle(budget)?, model) {
        (Ok(()), _) => order.perform().map(|order| Sifted::Valid(to_ids(order))),
        (Err(conflict), Model::Linearizable | Model::Sequential) => Some(Sifted::Invalid(to_ids(conflict))),
        // Each process may still have a valid view of its own.
        (Err(_), _) => None,
    }
}

/// The precedence constraints inferred so far.
struct Order<'q> {
    queues: &'q Queues,
    clocks: Clocks,
    /// For each queue and chain: the enqueues, the dequeues, and the dequeues that found it empty.
    lines: Vec<BTreeMap<usize, [Row; 3]>>,
}

impl<'q> Order<'q> {
    fn of(queues: &'q Queues, mut graph: Graph) -> Option<Self> {
        let entries = &queues.entries;
        // Every dequeued value was enqueued before any value that remains in the queue.
        let ends: Vec<usize> = (0..queues.keys).map(|_| graph.join()).collect();
        for (index, entry) in entries.iter().enumerate() {
            match entry.deed {
                Deed::Puts(Some(taker)) => {
                    graph.add(index, taker, Tie::Sight);
                    graph.add(index, ends[entry.key], Tie::Sight);
                }
                Deed::Puts(None) => graph.add(ends[entry.key], index, Tie::Sight),
                Deed::Takes(_) => {}
                Deed::FindsNothing => graph.add(index, ends[entry.key], Tie::Sight),
            }
        }
        let clocks = Clocks::of(graph, entries.iter().map(|entry| entry.is_known().then_some(entry.process)))?;
        let mut lines: Vec<BTreeMap<usize, [Row; 3]>> = vec![BTreeMap::new(); queues.keys];
        for (index, entry) in entries.iter().enumerate() {
            let kind = match entry.deed {
                Deed::Puts(_) => 0,
                Deed::Takes(_) => 1,
                Deed::FindsNothing => 2,
            };
            clocks.put(index, &mut lines[entry.key].entry(clocks.line(index)).or_default()[kind]);
        }
        Some(Self { queues, clocks, lines })
    }

    /// Adds the constraints that FIFO order implies, until a fixed point or a cycle.
    fn settle(&mut self, budget: &mut Budget<'_>) -> Option<Result<(), Contradiction>> {
        for _ in 0..ROUNDS_MAX {
            if !budget.has_time() {
                return None;
            }
            if let Err(circle) = self.clocks.count() {
                return Some(Err(circle));
            }
            let mut pairs = Vec::new();
            for (index, entry) in self.queues.entries.iter().enumerate() {
                for line in self.lines[entry.key].values() {
                    self.follow(index, line, &mut pairs);
                }
            }
            if pairs.is_empty() {
                return Some(Ok(()));
            }
            for (first, second) in pairs {
                self.clocks.graph.add(first, second, Tie::Sight);
            }
        }
        None
    }

    /// Collects the constraints that an operation's latest predecessors in one chain imply.
    fn follow(&self, index: usize, [puts, takes, nothing]: &[Row; 3], pairs: &mut Vec<(usize, usize)>) {
        let entries = &self.queues.entries;
        let mut add = |first: usize, second: usize| {
            if !self.clocks.comes_before(first, second) {
                pairs.push((first, second));
            }
        };
        let taken_by = |put: usize| if let Deed::Puts(by) = entries[put].deed { by } else { None };
        match entries[index].deed {
            // A value enqueued earlier was dequeued earlier.
            Deed::Puts(Some(own)) => {
                if let Some(other) = self.clocks.last_before(puts, index).and_then(taken_by) {
                    add(other, own);
                }
            }
            Deed::Puts(None) => {}
            // A value dequeued earlier was enqueued earlier, and an earlier empty dequeue precedes this value's
            // enqueue.
            Deed::Takes(own) => {
                if let Some(Deed::Takes(other)) = self.clocks.last_before(takes, index).map(|other| entries[other].deed)
                {
                    add(other, own);
                }
                if let Some(other) = self.clocks.last_before(nothing, index) {
                    add(other, own);
                }
            }
            Deed::FindsNothing => {
                if let Some(other) = self.clocks.last_before(puts, index).and_then(taken_by) {
                    add(other, index);
                }
            }
        }
    }

    /// Executes each operation as soon as the queue allows. Returns the order, or `None` if it gets stuck.
    fn perform(&self) -> Option<Vec<usize>> {
        let entries = &self.queues.entries;
        let graph = &self.clocks.graph;
        let mut after: Vec<Vec<usize>> = vec![Vec::new(); graph.nodes()];
        let mut waits_for = vec![0_usize; graph.nodes()];
        let tell = |first: usize, second: usize| {
            after[first].push(second);
            waits_for[second] += 1;
        };
        graph.order_telling(tell).ok()?;
        let mut held: Vec<VecDeque<usize>> = vec![VecDeque::new(); self.queues.keys];
        // Blocked operations: dequeues, indexed by their enqueue, and empty dequeues, indexed by queue.
        let mut takers = vec![false; entries.len()];
        let mut finders: Vec<Vec<usize>> = vec![Vec::new(); self.queues.keys];
        // Dequeues go first, to keep the queue as short as possible.
        let key = |node: usize| match entries.get(node).map(|entry| entry.deed) {
            None => Reverse((0, node)),
            Some(Deed::Takes(_) | Deed::FindsNothing) => Reverse((1, node)),
            Some(Deed::Puts(_)) => Reverse((2, node)),
        };
        let mut ready: BinaryHeap<_> = (0..graph.nodes()).filter(|node| waits_for[*node] == 0).map(key).collect();
        let mut done = Vec::with_capacity(entries.len());
        while let Some(Reverse((_, node))) = ready.pop() {
            if let Some(Entry { key: of_key, deed, .. }) = entries.get(node).copied() {
                let held = &mut held[of_key];
                match deed {
                    Deed::Puts(_) => held.push_back(node),
                    Deed::Takes(put) if held.front() == Some(&put) => {
                        held.pop_front();
                    }
                    Deed::Takes(put) => {
                        takers[put] = true;
                        continue;
                    }
                    Deed::FindsNothing if held.is_empty() => {}
                    Deed::FindsNothing => {
                        finders[of_key].push(node);
                        continue;
                    }
                }
                match held.front() {
                    None => ready.extend(finders[of_key].drain(..).map(key)),
                    Some(first) if std::mem::take(&mut takers[*first]) => {
                        if let Deed::Puts(Some(taker)) = entries[*first].deed {
                            ready.push(key(taker));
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
