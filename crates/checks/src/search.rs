//! Searches for a valid order of a problem's operations, or shows that there is none.
//!
//! This is Wing and Gong's depth-first search with Lowe's memoisation: each configuration (the set of completed
//! operations and the resulting state) is explored once. A read-only operation that matches the current state is placed
//! immediately, because if any order exists from here, one starts with it. The search backtracks when the state can no
//! longer produce a value that a pending read needs.

use crate::bits::{Bits, Front};
use crate::demands::Demands;
use crate::task::{Item, Order, Role, Task};
use crate::{Budget, Call, Object, Value};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of memoised configurations, a few hundred megabytes. Beyond it the search may revisit configurations.
const REMEMBERED_MAX: usize = 4_000_000;

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Found {
    /// A valid order of the items. Optional items that did not take effect are omitted.
    Order(Vec<usize>),
    /// No valid order exists.
    Nothing {
        /// The items in the deepest partial order, and those tried after it.
        reached: Vec<usize>,
    },
    /// The budget ran out.
    OutOfBudget,
}

/// Searches for a valid order of the items of `problem`.
pub(crate) fn search(task: &Task<'_>, budget: &mut Budget<'_>) -> Found {
    Walk::new(task).run(budget)
}

/// Interns states and transitions, and caches the result of each transition.
struct Table<'t> {
    object: Object,
    states: Vec<Value>,
    numbers: BTreeMap<Value, u32>,
    /// The distinct transitions; see [`transition`].
    deeds: Vec<(&'t Call, Option<&'t Value>, bool)>,
    steps: BTreeMap<(u32, u32), Option<u32>>,
}

impl Table<'_> {
    fn number(&mut self, state: Value) -> u32 {
        let next = u32::try_from(self.states.len()).unwrap_or(u32::MAX);
        let states = &mut self.states;
        *self.numbers.entry(state).or_insert_with_key(|state| {
            states.push(state.clone());
            next
        })
    }

    fn step(&mut self, state: u32, deed: u32) -> Option<u32> {
        if let Some(known) = self.steps.get(&(state, deed)) {
            return *known;
        }
        let (call, returned, absorbed) = self.deeds[deed as usize];
        let before = &self.states[state as usize];
        let after = if absorbed {
            Some(self.object.absorb(before, call, returned))
        } else {
            self.object.apply(before, call, returned)
        };
        let after = after.map(|after| self.number(after));
        self.steps.insert((state, deed), after);
        after
    }
}

struct Walk<'t, 'h> {
    task: &'t Task<'h>,
    table: Table<'t>,
    /// The transition id of each item.
    deeds: Vec<u32>,
    /// The required items in invocation order. `may` holds the optional ones in the same order.
    must: Vec<usize>,
    may: Vec<usize>,
    /// Index in `must` of the first item that is not done.
    first: usize,
    /// Each item's index in `must` or `may`.
    rank: Vec<usize>,
    done: Bits,
    /// The done items by rank, so that a memo key is only as long as the window of concurrent operations.
    must_done: Front,
    may_done: Front,
    left: usize,
    /// The state of each object.
    cells: Vec<u32>,
    /// Whether the last write was optional and has not been read yet.
    unseen: bool,
    /// For each grow-only object, the reads that its state must be able to reach.
    ahead: Vec<Ahead>,
    /// The values that transactions must read.
    demands: Demands<'h>,
    path: Vec<Frame>,
    tried: BTreeSet<Box<[u64]>>,
    deepest: Deepest,
}

/// The reads of a grow-only object, smallest result first.
struct Ahead {
    reads: Vec<usize>,
    /// Each read's index in `reads`.
    place: BTreeMap<usize, usize>,
    /// All reads before this index are done.
    first: usize,
}

/// Number of smallest pending reads compared with a state. Larger reads must follow them anyway.
const AHEAD_MAX: usize = 16;

/// The longest partial order found so far.
#[derive(Default)]
struct Deepest {
    /// Its items.
    done: Vec<usize>,
    /// The items that could not extend it.
    stuck: Vec<usize>,
    /// Length of the prefix that it shares with the current path.
    same: usize,
}

struct Frame {
    /// The item that led to this frame; `None` at the root.
    item: Option<usize>,
    state_before: u32,
    unseen_before: bool,
    candidates: Vec<usize>,
    next: usize,
}

impl<'t, 'h> Walk<'t, 'h> {
    fn new(task: &'t Task<'h>) -> Self {
        let count = task.items.len();
        let mut table = Table {
            object: task.object,
            states: Vec::new(),
            numbers: BTreeMap::new(),
            deeds: Vec::new(),
            steps: BTreeMap::new(),
        };
        let initial = table.number(task.initial.clone());
        let mut known = BTreeMap::new();
        let deeds = task.items.iter().map(|item| {
            let deed = deed(item);
            *known.entry(deed).or_insert_with(|| {
                table.deeds.push(deed);
                u32::try_from(table.deeds.len() - 1).unwrap_or(u32::MAX)
            })
        });
        let deeds: Vec<u32> = deeds.collect();
        let mut by_invocation: Vec<usize> = (0..count).collect();
        by_invocation.sort_by_key(|item| (task.items[*item].since, *item));
        let (may, must): (Vec<usize>, Vec<usize>) =
            by_invocation.into_iter().partition(|item| task.items[*item].role == Role::Optional);
        let mut rank = vec![0; count];
        for (place, item) in must.iter().enumerate().chain(may.iter().enumerate()) {
            rank[*item] = place;
        }
        Self {
            task,
            table,
            deeds,
            left: must.len(),
            must_done: Front::new(must.len()),
            may_done: Front::new(may.len()),
            must,
            may,
            first: 0,
            rank,
            done: Bits::new(count),
            cells: vec![initial; task.cells],
            unseen: false,
            ahead: reads_ahead(task),
            demands: Demands::of(task),
            path: Vec::new(),
            tried: BTreeSet::new(),
            deepest: Deepest::default(),
        }
    }

    fn run(mut self, budget: &mut Budget<'_>) -> Found {
        if let Order::Before(relation) = &self.task.order
            && relation.is_cyclic()
        {
            return Found::Nothing { reached: (0..self.task.items.len()).collect() };
        }
        let candidates = self.candidates();
        let root = Frame { item: None, state_before: 0, unseen_before: false, candidates, next: 0 };
        self.path.push(root);
        loop {
            if self.left == 0 {
                return Found::Order(self.path.iter().filter_map(|frame| frame.item).collect());
            }
            let Some(frame) = self.path.last_mut() else {
                let mut reached = [self.deepest.done, self.deepest.stuck].concat();
                reached.sort_unstable();
                reached.dedup();
                return Found::Nothing { reached };
            };
            let Some(item) = frame.candidates.get(frame.next).copied() else {
                self.undo();
                continue;
            };
            frame.next += 1;
            if !budget.spend() {
                return Found::OutOfBudget;
            }
            self.advance(item);
        }
    }

    /// Applies `item`, unless it contradicts the state. A configuration that was already visited gets no candidates.
    fn advance(&mut self, item: usize) {
        let Item { cell, role, .. } = self.task.items[item];
        let state_before = self.cells[cell];
        let Some(after) = self.table.step(state_before, self.deeds[item]) else { return };
        if !self.leads_on(cell, after) {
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
            self.left -= 1;
            while self.must.get(self.first).is_some_and(|item| self.done.has(*item)) {
                self.first += 1;
            }
        }
        let mut key = Vec::with_capacity(self.cells.len() + 6);
        key.extend(self.cells.iter().map(|state| u64::from(*state)));
        key.push(u64::from(self.unseen));
        self.must_done.pack(&mut key);
        self.may_done.pack(&mut key);
        let is_new = if self.tried.len() < REMEMBERED_MAX {
            self.tried.insert(key.into_boxed_slice())
        } else {
            !self.tried.contains(key.as_slice())
        };
        let candidates = if is_new { self.candidates() } else { Vec::new() };
        self.path.push(Frame { item: Some(item), state_before, unseen_before, candidates, next: 0 });
        if is_new && self.path.len() > self.deepest.done.len() + 1 {
            self.note_deepest();
        }
    }

    /// Returns whether the pending reads of a grow-only object are still reachable from `state`.
    fn leads_on(&mut self, cell: usize, state: u32) -> bool {
        let ahead = &mut self.ahead[cell];
        while ahead.reads.get(ahead.first).is_some_and(|read| self.done.has(*read)) {
            ahead.first += 1;
        }
        let state = &self.table.states[state as usize];
        let open = ahead.reads[ahead.first..].iter().filter(|read| !self.done.has(**read)).take(AHEAD_MAX);
        let mut seen = open.filter_map(|read| self.task.items[*read].operation.returned());
        seen.all(|seen| self.task.object.leads_to(state, seen))
    }

    fn note_deepest(&mut self) {
        // The root frame has no item.
        let frames = &self.path[self.deepest.same + 1..];
        self.deepest.done.truncate(self.deepest.same);
        self.deepest.done.extend(frames.iter().filter_map(|frame| frame.item));
        self.deepest.same = self.deepest.done.len();
        let next = self.path.last().into_iter().flat_map(|frame| frame.candidates.iter().copied());
        // The first pending item belongs to the conflict even if it was not a candidate.
        let stuck = self.must.get(self.first).copied();
        self.deepest.stuck = next.chain(stuck).chain(self.open_now()).collect();
    }

    fn undo(&mut self) {
        let Some(frame) = self.path.pop() else { return };
        let Some(item) = frame.item else { return };
        let cell = self.task.items[item].cell;
        self.done.remove(item);
        self.deepest.same = self.deepest.same.min(self.path.len() - 1);
        self.cells[cell] = frame.state_before;
        self.unseen = frame.unseen_before;
        let ahead = &mut self.ahead[cell];
        ahead.first = ahead.first.min(ahead.place.get(&item).copied().unwrap_or(usize::MAX));
        if self.task.items[item].role == Role::Optional {
            self.may_done.remove(self.rank[item]);
        } else {
            self.must_done.remove(self.rank[item]);
            self.left += 1;
            self.first = self.first.min(self.rank[item]);
        }
    }

    /// Returns the items that may come next, most urgent first.
    fn candidates(&mut self) -> Vec<usize> {
        let open = self.open_now();
        let mut next = Vec::with_capacity(open.len());
        for item in open {
            let Item { role, operation, .. } = self.task.items[item];
            let Some(changes) = self.changes(item) else { continue };
            if role == Role::Judged && operation.only_observes() {
                return vec![item];
            }
            // An optional item can be skipped if it changes nothing, or if it would be overwritten before being read.
            let is_useless = role == Role::Optional && !changes;
            let overwrites_unseen = self.unseen && matches!(operation.call, Call::Write(_));
            let is_same = |other: &usize| {
                let (one, other_item) = (&self.task.items[item], &self.task.items[*other]);
                other_item.role == Role::Optional
                    && other_item.cell == one.cell
                    && self.deeds[*other] == self.deeds[item]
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
        let state = self.cells[self.task.items[item].cell];
        if self.task.object == Object::Transactions {
            // A transaction's state holds all keys, so it is not built until the search goes there.
            return self.demands.changes(item, &self.table.states[state as usize]);
        }
        self.table.step(state, self.deeds[item]).map(|after| after != state)
    }

    /// Returns the items whose predecessors are all done: required ones first, then optional ones. Under real-time
    /// order the required ones are sorted by completion.
    fn open_now(&self) -> Vec<usize> {
        match &self.task.order {
            Order::RealTime => self.open_in_real_time(),
            Order::Before(relation) => {
                let is_open = |item: &usize| !self.done.has(*item) && relation.before(*item).within(&self.done);
                let must = self.must[self.first..].iter().copied().filter(is_open);
                must.chain(self.may.iter().copied().filter(is_open)).collect()
            }
        }
    }

    fn open_in_real_time(&self) -> Vec<usize> {
        let items = &self.task.items;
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
        let is_single_cell = self.task.cells == 1;
        let object = self.task.object;
        let overwrites = matches!(object, Object::Register | Object::CasRegister | Object::KeyValue);
        if !is_single_cell || !overwrites {
            return false;
        }
        let item = &self.task.items[item];
        item.role == Role::Optional && before != after && matches!(item.operation.call, Call::Write(_))
    }
}

/// Returns the checked reads of each grow-only object.
fn reads_ahead(task: &Task<'_>) -> Vec<Ahead> {
    let mut grows = vec![true; task.cells];
    for item in &task.items {
        grows[item.cell] &= Object::grows_by(&item.operation.call);
    }
    let mut ahead: Vec<Ahead> =
        grows.iter().map(|_| Ahead { reads: Vec::new(), place: BTreeMap::new(), first: 0 }).collect();
    for (index, item) in task.items.iter().enumerate() {
        if grows[item.cell] && item.role == Role::Judged && item.operation.call == Call::Read {
            ahead[item.cell].reads.push(index);
        }
    }
    let size = |read: &usize| match task.items[*read].operation.returned() {
        Some(Value::Number(number)) => *number,
        seen => seen.map_or(0, |seen| i64::try_from(seen.members().count()).unwrap_or(i64::MAX)),
    };
    for of_cell in &mut ahead {
        of_cell.reads.sort_by_cached_key(size);
        of_cell.place = of_cell.reads.iter().enumerate().map(|(place, read)| (*read, place)).collect();
    }
    ahead
}

/// Returns an item's transition: its call, its expected result, and whether it is a remote operation.
fn deed<'h>(item: &Item<'h>) -> (&'h Call, Option<&'h Value>, bool) {
    let returned = item.operation.returned();
    match item.role {
        Role::Judged => (&item.operation.call, returned, false),
        Role::Absorbed | Role::Optional if item.is_foreign => (&item.operation.call, returned, true),
        Role::Absorbed | Role::Optional => (&item.operation.call, None, false),
    }
}
