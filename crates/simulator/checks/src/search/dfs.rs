//! Searches for a valid order of a problem's operations, or shows that there is none.
//!
//! This is Wing and Gong's depth-first search with Lowe's memoisation: each configuration (the set of completed
//! operations and the resulting state) is explored once ([`super::memo`]). A read-only operation that matches the
//! current state is placed immediately, because if any order exists from here, one starts with it. The search
//! backtracks when the state can no longer produce a value that a pending read needs.

use super::demands::Demands;
use super::memo::Memo;
use super::problem::{Item, Order, Problem, Role};
use super::transitions::TransitionTable;
use crate::bitset::{BitSet, WindowSet};
use crate::{Budget, Call, Object, Value};
use std::collections::BTreeMap;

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

/// Searches for a valid order of the items of `problem`. A checked read without a result may return any value but the
/// `excluded` ones.
pub(crate) fn search(problem: &Problem<'_>, excluded: &[Value], budget: &mut Budget<'_>) -> SearchResult {
    Search::new(problem, excluded).run(budget)
}

struct Search<'t, 'h> {
    problem: &'t Problem<'h>,
    table: TransitionTable<'t>,
    /// For each optional item, the first one with the same object and transition.
    twins: Vec<usize>,
    /// For each such first item, the `round` in which it or a twin was last considered as a candidate.
    considered: Vec<u64>,
    round: u64,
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
    /// The untried candidates of all frames. The next to try is the last.
    candidates: Vec<usize>,
    visited: Memo,
    /// Buffers that each step reuses: the enabled items, and the base of the configuration.
    open: Vec<usize>,
    base: Vec<u64>,
    deepest: Deepest,
}

/// The reads of a grow-only object, smallest result first.
#[derive(Clone, Default)]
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
    /// The index of its first candidate in [`Search::candidates`].
    start: usize,
}

impl<'t, 'h> Search<'t, 'h> {
    fn new(problem: &'t Problem<'h>, excluded: &'t [Value]) -> Self {
        let count = problem.items.len();
        let mut table = TransitionTable::new(problem, excluded);
        let initial = table.intern(problem.initial.clone());
        let mut by_invocation: Vec<usize> = (0..count).collect();
        by_invocation.sort_by_cached_key(|item| (problem.items[*item].since, *item));
        let (may, must): (Vec<usize>, Vec<usize>) =
            by_invocation.into_iter().partition(|item| problem.items[*item].role == Role::Optional);
        let mut rank = vec![0; count];
        for (index, item) in must.iter().enumerate().chain(may.iter().enumerate()) {
            rank[*item] = index;
        }
        let (mut twins, mut firsts) = (vec![0; count], BTreeMap::new());
        for item in may.iter().copied() {
            twins[item] = *firsts.entry((problem.items[item].cell, table.transition(item))).or_insert(item);
        }
        Self {
            problem,
            table,
            twins,
            considered: vec![0; count],
            round: 0,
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
            candidates: Vec::new(),
            visited: Memo::default(),
            open: Vec::new(),
            base: Vec::new(),
            deepest: Deepest::default(),
        }
    }

    fn run(mut self, budget: &mut Budget<'_>) -> SearchResult {
        if let Order::Before(relation) = &self.problem.order
            && relation.is_cyclic()
        {
            return SearchResult::Unsolvable { reached: (0..self.problem.items.len()).collect() };
        }
        self.path.push(Frame { item: None, state_before: 0, unseen_before: false, start: 0 });
        if !self.push_candidates(budget) {
            return SearchResult::OutOfBudget;
        }
        loop {
            if self.remaining == 0 {
                return SearchResult::Order(self.path.iter().filter_map(|frame| frame.item).collect());
            }
            let Some(frame) = self.path.last() else {
                let mut reached = [self.deepest.done, self.deepest.stuck].concat();
                reached.sort_unstable();
                reached.dedup();
                return SearchResult::Unsolvable { reached };
            };
            let next = if self.candidates.len() > frame.start { self.candidates.pop() } else { None };
            let Some(item) = next else {
                self.undo();
                continue;
            };
            if !budget.spend() {
                return SearchResult::OutOfBudget;
            }
            if !self.advance(item) {
                continue;
            }
            if !self.push_candidates(budget) {
                return SearchResult::OutOfBudget;
            }
            if self.path.len() > self.deepest.done.len() + 1 {
                self.record_deepest();
            }
        }
    }

    /// Applies `item`, unless it contradicts the state. Returns whether that leads to a configuration to explore.
    fn advance(&mut self, item: usize) -> bool {
        let Item { cell, role, .. } = self.problem.items[item];
        let state_before = self.cells[cell];
        let Some(after) = self.table.step(state_before, item) else { return false };
        if !self.can_reach_reads(cell, after) {
            return false;
        }
        self.done.insert(item);
        if !self.demands.can_be_met(item, self.table.state(after), &self.done) {
            self.done.remove(item);
            return false;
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
        self.path.push(Frame { item: Some(item), state_before, unseen_before, start: self.candidates.len() });
        self.base.clear();
        self.base.extend(self.cells.iter().map(|state| u64::from(*state) << 1 | u64::from(self.unseen)));
        self.must_done.pack(&mut self.base);
        self.visited.visit(&self.base, self.may_done.words())
    }

    /// Returns whether the pending reads of a grow-only object are still reachable from `state`.
    fn can_reach_reads(&mut self, cell: usize, state: u32) -> bool {
        let pending_reads = &mut self.pending_reads[cell];
        while pending_reads.reads.get(pending_reads.first).is_some_and(|read| self.done.has(*read)) {
            pending_reads.first += 1;
        }
        let state = self.table.state(state);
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
        self.deepest.stuck.clone_from(&self.open);
        // The first pending item belongs to the conflict even if it is not enabled.
        self.deepest.stuck.extend(self.must.get(self.first));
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

    /// Pushes the items that may come next, the most urgent last. Returns `false` if time runs out.
    fn push_candidates(&mut self, budget: &mut Budget<'_>) -> bool {
        self.find_enabled();
        self.round += 1;
        let start = self.candidates.len();
        for position in 0..self.open.len() {
            let item = self.open[position];
            let Item { role, operation, .. } = self.problem.items[item];
            let is_repeated = role == Role::Optional
                && std::mem::replace(&mut self.considered[self.twins[item]], self.round) == self.round;
            // An optional item can be skipped if it would be overwritten before being read, or if it changes nothing.
            if is_repeated || self.unseen && matches!(operation.call, Call::Write(_)) {
                continue;
            }
            let computed = self.table.computed();
            let changes = self.changes(item);
            // Computing a state takes time in proportion to its size, which steps do not measure.
            if self.table.computed() > computed && budget.is_late() {
                budget.left = 0;
                return false;
            }
            let Some(changes) = changes else { continue };
            if role == Role::Checked && operation.is_read_only() {
                self.candidates.truncate(start);
                self.candidates.push(item);
                break;
            }
            if changes || role != Role::Optional {
                self.candidates.push(item);
            }
        }
        self.candidates[start..].reverse();
        true
    }

    /// Returns whether `item` changes the state, or `None` if a quick test shows that it cannot come next.
    fn changes(&mut self, item: usize) -> Option<bool> {
        let state = self.cells[self.problem.items[item].cell];
        if self.problem.object == Object::Transactions {
            // A transaction's state holds all keys, so it is not built until the search goes there.
            return self.demands.changes(item, self.table.state(state));
        }
        self.table.step(state, item).map(|after| after != state)
    }

    /// Sets `open` to the items whose predecessors are all done: required ones first, then optional ones. Under
    /// real-time order the required ones are sorted by completion.
    fn find_enabled(&mut self) {
        self.open.clear();
        match &self.problem.order {
            Order::RealTime => self.find_enabled_in_real_time(),
            Order::Before(relation) => {
                let is_open = |item: &usize| !self.done.has(*item) && relation.before(*item).is_subset(&self.done);
                self.open.extend(self.must[self.first..].iter().chain(&self.may).copied().filter(is_open));
            }
        }
    }

    fn find_enabled_in_real_time(&mut self) {
        let items = &self.problem.items;
        let mut bound = u32::MAX;
        for item in &self.must[self.first..] {
            if items[*item].since > bound {
                break;
            }
            if !self.done.has(*item) {
                bound = bound.min(items[*item].until);
                self.open.push(*item);
            }
        }
        self.open.sort_by_key(|item| items[*item].until);
        let optional = self.may.iter().take_while(|item| items[**item].since < bound);
        self.open.extend(optional.filter(|item| !self.done.has(**item)));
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
    let mut pending_reads = vec![PendingReads::default(); problem.cells];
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
