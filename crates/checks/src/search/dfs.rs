//! Searches for a valid order of a problem's operations, or shows that there is none.
//!
//! This is Wing and Gong's depth-first search with Lowe's memoisation: each configuration (the set of completed
//! operations and the resulting state) is explored once. A read-only operation that matches the current state is placed
//! immediately, because if any order exists from here, one starts with it. The search backtracks when the state can no
//! longer produce a value that a pending read needs.

use super::demands::Demands;
use super::problem::{Item, Order, Problem, Role};
use crate::bitset::{BitSet, WindowSet};
use crate::{Budget, Call, Object, Value};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of memoised configurations, a few hundred megabytes. Beyond it the search may revisit configurations.
const MEMO_MAX: usize = 4_000_000;

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SearchResult {
    /// A valid order of the items. Optional items that did not take effect are omitted.
    Order(Vec<usize>),
    /// No valid order exists.
    Unsolvable {
        /// The items in the deepest partial order, and those tried after it.
        reached: Vec<usize>,
    },
    /// The budget ran out.
    OutOfBudget,
}

/// Searches for a valid order of the items of `problem`.
pub(crate) fn search(problem: &Problem<'_>, budget: &mut Budget<'_>) -> SearchResult {
    Search::new(problem).run(budget)
}

/// Interns states and transitions, and caches the result of each transition.
struct TransitionTable<'t> {
    object: Object,
    states: Vec<Value>,
    ids: BTreeMap<Value, u32>,
    /// The distinct transitions; see [`transition`].
    transitions: Vec<(&'t Call, Option<&'t Value>, bool)>,
    steps: BTreeMap<(u32, u32), Option<u32>>,
}

impl TransitionTable<'_> {
    fn intern(&mut self, state: Value) -> u32 {
        let next = u32::try_from(self.states.len()).unwrap_or(u32::MAX);
        let states = &mut self.states;
        *self.ids.entry(state).or_insert_with_key(|state| {
            states.push(state.clone());
            next
        })
    }

    fn step(&mut self, state: u32, transition: u32) -> Option<u32> {
        if let Some(known) = self.steps.get(&(state, transition)) {
            return *known;
        }
        let (call, returned, is_remote) = self.transitions[transition as usize];
        let before = &self.states[state as usize];
        let after = if is_remote {
            Some(self.object.apply_remote(before, call, returned))
        } else {
            self.object.apply(before, call, returned)
        };
        let after = after.map(|after| self.intern(after));
        self.steps.insert((state, transition), after);
        after
    }
}

struct Search<'t, 'h> {
    problem: &'t Problem<'h>,
    table: TransitionTable<'t>,
    /// The transition id of each item.
    transitions: Vec<u32>,
    /// The required items in invocation order. `may` holds the optional ones in the same order.
    must: Vec<usize>,
    may: Vec<usize>,
    /// Index in `must` of the first item that is not done.
    first: usize,
    /// Each item's index in `must` or `may`.
    rank: Vec<usize>,
    done: BitSet,
    /// The done items by rank, so that a memo key is only as long as the window of concurrent operations.
    must_done: WindowSet,
    may_done: WindowSet,
    remaining: usize,
    /// The state of each object.
    cells: Vec<u32>,
    /// Whether the last write was optional and has not been read yet.
    unseen: bool,
    /// For each grow-only object, the reads that its state must be able to reach.
    pending_reads: Vec<PendingReads>,
    /// The values that transactions must read.
    demands: Demands<'h>,
    path: Vec<Frame>,
    visited: BTreeSet<Box<[u64]>>,
    deepest: Deepest,
}

/// The reads of a grow-only object, smallest result first.
struct PendingReads {
    reads: Vec<usize>,
    /// Each read's index in `reads`.
    index: BTreeMap<usize, usize>,
    /// All reads before this index are done.
    first: usize,
}

/// Number of smallest pending reads compared with a state. Larger reads must follow them anyway.
const LOOKAHEAD_MAX: usize = 16;

/// The longest partial order found so far.
#[derive(Default)]
struct Deepest {
    /// Its items.
    done: Vec<usize>,
    /// The items that could not extend it.
    stuck: Vec<usize>,
    /// Length of the prefix that it shares with the current path.
    shared_len: usize,
}

struct Frame {
    /// The item that led to this frame; `None` at the root.
    item: Option<usize>,
    state_before: u32,
    unseen_before: bool,
    candidates: Vec<usize>,
    next: usize,
}

impl<'t, 'h> Search<'t, 'h> {
    fn new(problem: &'t Problem<'h>) -> Self {
        let count = problem.items.len();
        let mut table = TransitionTable {
            object: problem.object,
            states: Vec::new(),
            ids: BTreeMap::new(),
            transitions: Vec::new(),
            steps: BTreeMap::new(),
        };
        let initial = table.intern(problem.initial.clone());
        let mut known = BTreeMap::new();
        let transitions = problem.items.iter().map(|item| {
            let transition = transition(item);
            *known.entry(transition).or_insert_with(|| {
                table.transitions.push(transition);
                u32::try_from(table.transitions.len() - 1).unwrap_or(u32::MAX)
            })
        });
        let transitions: Vec<u32> = transitions.collect();
        let mut by_invocation: Vec<usize> = (0..count).collect();
        by_invocation.sort_by_key(|item| (problem.items[*item].since, *item));
        let (may, must): (Vec<usize>, Vec<usize>) =
            by_invocation.into_iter().partition(|item| problem.items[*item].role == Role::Optional);
        let mut rank = vec![0; count];
        for (index, item) in must.iter().enumerate().chain(may.iter().enumerate()) {
            rank[*item] = index;
        }
        Self {
            problem,
            table,
            transitions,
            remaining: must.len(),
            must_done: WindowSet::new(must.len()),
            may_done: WindowSet::new(may.len()),
            must,
            may,
            first: 0,
            rank,
            done: BitSet::new(count),
            cells: vec![initial; problem.cells],
            unseen: false,
            pending_reads: grow_only_reads(problem),
            demands: Demands::new(problem),
            path: Vec::new(),
            visited: BTreeSet::new(),
            deepest: Deepest::default(),
        }
    }

    fn run(mut self, budget: &mut Budget<'_>) -> SearchResult {
        if let Order::Before(relation) = &self.problem.order
            && relation.is_cyclic()
        {
            return SearchResult::Unsolvable { reached: (0..self.problem.items.len()).collect() };
        }
        let candidates = self.candidates();
        let root = Frame { item: None, state_before: 0, unseen_before: false, candidates, next: 0 };
        self.path.push(root);
        loop {
            if self.remaining == 0 {
                return SearchResult::Order(self.path.iter().filter_map(|frame| frame.item).collect());
            }
            let Some(frame) = self.path.last_mut() else {
                let mut reached = [self.deepest.done, self.deepest.stuck].concat();
                reached.sort_unstable();
                reached.dedup();
                return SearchResult::Unsolvable { reached };
            };
            let Some(item) = frame.candidates.get(frame.next).copied() else {
                self.undo();
                continue;
            };
            frame.next += 1;
            if !budget.spend() {
                return SearchResult::OutOfBudget;
            }
            self.advance(item);
        }
    }

    /// Applies `item`, unless it contradicts the state. A configuration that was already visited gets no candidates.
    fn advance(&mut self, item: usize) {
        let Item { cell, role, .. } = self.problem.items[item];
        let state_before = self.cells[cell];
        let Some(after) = self.table.step(state_before, self.transitions[item]) else { return };
        if !self.can_reach_reads(cell, after) {
            return;
        }
        self.done.insert(item);
        if !self.demands.can_be_met(item, &self.table.states[after as usize], &self.done) {
            self.done.remove(item);
            return;
        }
        let unseen_before = self.unseen;
        self.unseen = self.is_unseen_after(item, state_before, after);
        self.cells[cell] = after;
        if role == Role::Optional {
            self.may_done.insert(self.rank[item]);
        } else {
            self.must_done.insert(self.rank[item]);
            self.remaining -= 1;
            while self.must.get(self.first).is_some_and(|item| self.done.has(*item)) {
                self.first += 1;
            }
        }
        let mut key = Vec::with_capacity(self.cells.len() + 6);
        key.extend(self.cells.iter().map(|state| u64::from(*state)));
        key.push(u64::from(self.unseen));
        self.must_done.pack(&mut key);
        self.may_done.pack(&mut key);
        let is_new = if self.visited.len() < MEMO_MAX {
            self.visited.insert(key.into_boxed_slice())
        } else {
            !self.visited.contains(key.as_slice())
        };
        let candidates = if is_new { self.candidates() } else { Vec::new() };
        self.path.push(Frame { item: Some(item), state_before, unseen_before, candidates, next: 0 });
        if is_new && self.path.len() > self.deepest.done.len() + 1 {
            self.record_deepest();
        }
    }

    /// Returns whether the pending reads of a grow-only object are still reachable from `state`.
    fn can_reach_reads(&mut self, cell: usize, state: u32) -> bool {
        let pending_reads = &mut self.pending_reads[cell];
        while pending_reads.reads.get(pending_reads.first).is_some_and(|read| self.done.has(*read)) {
            pending_reads.first += 1;
        }
        let state = &self.table.states[state as usize];
        let open =
            pending_reads.reads[pending_reads.first..].iter().filter(|read| !self.done.has(**read)).take(LOOKAHEAD_MAX);
        let mut seen = open.filter_map(|read| self.problem.items[*read].operation.returned());
        seen.all(|seen| self.problem.object.can_grow_to(state, seen))
    }

    fn record_deepest(&mut self) {
        // The root frame has no item.
        let frames = &self.path[self.deepest.shared_len + 1..];
        self.deepest.done.truncate(self.deepest.shared_len);
        self.deepest.done.extend(frames.iter().filter_map(|frame| frame.item));
        self.deepest.shared_len = self.deepest.done.len();
        let next = self.path.last().into_iter().flat_map(|frame| frame.candidates.iter().copied());
        // The first pending item belongs to the conflict even if it was not a candidate.
        let stuck = self.must.get(self.first).copied();
        self.deepest.stuck = next.chain(stuck).chain(self.enabled()).collect();
    }

    fn undo(&mut self) {
        let Some(frame) = self.path.pop() else { return };
        let Some(item) = frame.item else { return };
        let cell = self.problem.items[item].cell;
        self.done.remove(item);
        self.deepest.shared_len = self.deepest.shared_len.min(self.path.len() - 1);
        self.cells[cell] = frame.state_before;
        self.unseen = frame.unseen_before;
        let pending_reads = &mut self.pending_reads[cell];
        pending_reads.first = pending_reads.first.min(pending_reads.index.get(&item).copied().unwrap_or(usize::MAX));
        if self.problem.items[item].role == Role::Optional {
            self.may_done.remove(self.rank[item]);
        } else {
            self.must_done.remove(self.rank[item]);
            self.remaining += 1;
            self.first = self.first.min(self.rank[item]);
        }
    }

    /// Returns the items that may come next, most urgent first.
    fn candidates(&mut self) -> Vec<usize> {
        let open = self.enabled();
        let mut next = Vec::with_capacity(open.len());
        for item in open {
            let Item { role, operation, .. } = self.problem.items[item];
            let Some(changes) = self.changes(item) else { continue };
            if role == Role::Checked && operation.is_read_only() {
                return vec![item];
            }
            // An optional item can be skipped if it changes nothing, or if it would be overwritten before being read.
            let is_useless = role == Role::Optional && !changes;
            let overwrites_unseen = self.unseen && matches!(operation.call, Call::Write(_));
            let is_same = |other: &usize| {
                let (one, other_item) = (&self.problem.items[item], &self.problem.items[*other]);
                other_item.role == Role::Optional
                    && other_item.cell == one.cell
                    && self.transitions[*other] == self.transitions[item]
            };
            let is_repeated = role == Role::Optional && next.iter().any(is_same);
            if !is_useless && !overwrites_unseen && !is_repeated {
                next.push(item);
            }
        }
        next
    }

    /// Returns whether `item` changes the state, or `None` if a quick test shows that it cannot come next.
    fn changes(&mut self, item: usize) -> Option<bool> {
        let state = self.cells[self.problem.items[item].cell];
        if self.problem.object == Object::Transactions {
            // A transaction's state holds all keys, so it is not built until the search goes there.
            return self.demands.changes(item, &self.table.states[state as usize]);
        }
        self.table.step(state, self.transitions[item]).map(|after| after != state)
    }

    /// Returns the items whose predecessors are all done: required ones first, then optional ones. Under real-time
    /// order the required ones are sorted by completion.
    fn enabled(&self) -> Vec<usize> {
        match &self.problem.order {
            Order::RealTime => self.enabled_in_real_time(),
            Order::Before(relation) => {
                let is_open = |item: &usize| !self.done.has(*item) && relation.before(*item).is_subset(&self.done);
                let must = self.must[self.first..].iter().copied().filter(is_open);
                must.chain(self.may.iter().copied().filter(is_open)).collect()
            }
        }
    }

    fn enabled_in_real_time(&self) -> Vec<usize> {
        let items = &self.problem.items;
        let mut bound = u32::MAX;
        let mut open = Vec::new();
        for item in &self.must[self.first..] {
            if items[*item].since > bound {
                break;
            }
            if !self.done.has(*item) {
                bound = bound.min(items[*item].until);
                open.push(*item);
            }
        }
        open.sort_by_key(|item| items[*item].until);
        let optional = self.may.iter().take_while(|item| items[**item].since < bound);
        open.extend(optional.filter(|item| !self.done.has(**item)));
        open
    }

    /// Returns whether `item` is an optional write whose value has yet to be read.
    fn is_unseen_after(&self, item: usize, before: u32, after: u32) -> bool {
        let is_single_cell = self.problem.cells == 1;
        let object = self.problem.object;
        let overwrites = matches!(object, Object::Register | Object::CasRegister | Object::KeyValue);
        if !is_single_cell || !overwrites {
            return false;
        }
        let item = &self.problem.items[item];
        item.role == Role::Optional && before != after && matches!(item.operation.call, Call::Write(_))
    }
}

/// Returns the checked reads of each grow-only object.
fn grow_only_reads(problem: &Problem<'_>) -> Vec<PendingReads> {
    let mut grows = vec![true; problem.cells];
    for item in &problem.items {
        grows[item.cell] &= Object::is_grow_only(&item.operation.call);
    }
    let mut pending_reads: Vec<PendingReads> =
        grows.iter().map(|_| PendingReads { reads: Vec::new(), index: BTreeMap::new(), first: 0 }).collect();
    for (index, item) in problem.items.iter().enumerate() {
        if grows[item.cell] && item.role == Role::Checked && item.operation.call == Call::Read {
            pending_reads[item.cell].reads.push(index);
        }
    }
    let size = |read: &usize| match problem.items[*read].operation.returned() {
        Some(Value::Number(number)) => *number,
        seen => seen.map_or(0, |seen| i64::try_from(seen.members().count()).unwrap_or(i64::MAX)),
    };
    for cell_reads in &mut pending_reads {
        cell_reads.reads.sort_by_cached_key(size);
        cell_reads.index = cell_reads.reads.iter().enumerate().map(|(position, read)| (*read, position)).collect();
    }
    pending_reads
}

/// Returns an item's transition: its call, its expected result, and whether it is a remote operation.
fn transition<'h>(item: &Item<'h>) -> (&'h Call, Option<&'h Value>, bool) {
    let returned = item.operation.returned();
    match item.role {
        Role::Checked => (&item.operation.call, returned, false),
        Role::Unchecked | Role::Optional if item.is_remote => (&item.operation.call, returned, true),
        Role::Unchecked | Role::Optional => (&item.operation.call, None, false),
    }
}
