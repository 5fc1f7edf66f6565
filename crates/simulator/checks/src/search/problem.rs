//! The ordering problem that every search-based checker poses: does some order of these operations explain their
//! results?

use crate::bitset::BitSet;
use crate::{CallOutcome, Case, Object, Operation, Value};

/// One operation in a problem.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Item<'h> {
    pub(crate) operation: &'h Operation,
    /// Its index in the history.
    pub(crate) id: usize,
    /// The index of the object that it accesses.
    pub(crate) cell: usize,
    pub(crate) role: Role,
    /// Whether it is another process's operation applied to a replica, so that its result was determined elsewhere.
    pub(crate) is_remote: bool,
    /// Invocation position: operations that completed earlier precede it in real time.
    pub(crate) since: u32,
    /// Completion position: operations invoked later follow it in real time.
    pub(crate) until: u32,
}

impl<'h> Item<'h> {
    /// Creates an item with the operation's own interval. An unknown outcome makes it optional.
    pub(crate) fn new(id: usize, operation: &'h Operation, cell: usize, role: Role) -> Self {
        let is_remote = role == Role::Unchecked;
        let role = if operation.outcome == CallOutcome::Unknown { Role::Optional } else { role };
        Self { operation, id, cell, role, is_remote, since: operation.invoked, until: operation.ended }
    }
}

/// What a solution must do with an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    /// It must be in the order, and the operations before it must explain its result.
    Checked,
    /// It must be in the order, but its result is not checked.
    Unchecked,
    /// It may be omitted, and no operation has to follow it.
    Optional,
}

/// A set of operations to order, with the constraints on that order.
#[derive(Clone, Debug)]
pub(crate) struct Problem<'h> {
    pub(crate) object: Object,
    pub(crate) initial: Value,
    pub(crate) items: Vec<Item<'h>>,
    pub(crate) order: Order,
    /// The number of objects that the items access.
    pub(crate) cells: usize,
}

/// The constraints on the order.
#[derive(Clone, Debug)]
pub(crate) enum Order {
    /// An operation that completed before another was invoked precedes it.
    RealTime,
    /// An explicit precedence relation.
    Before(Relation),
}

/// A transitive relation, stored as each item's set of predecessors.
#[derive(Clone, Debug)]
pub(crate) struct Relation(Vec<BitSet>);

impl Relation {
    pub(crate) fn new(count: usize) -> Self {
        Self(vec![BitSet::new(count); count])
    }

    /// Returns the transitive closure of `pairs`.
    pub(crate) fn closure(count: usize, pairs: &[(usize, usize)]) -> Self {
        let mut relation = Self::new(count);
        let mut after: Vec<Vec<usize>> = vec![Vec::new(); count];
        let mut waits_for = vec![0_usize; count];
        for (first, second) in pairs {
            after[*first].push(*second);
            waits_for[*second] += 1;
        }
        let mut ready: Vec<usize> = (0..count).filter(|item| waits_for[*item] == 0).collect();
        while let Some(first) = ready.pop() {
            let mut earlier = relation.0[first].clone();
            earlier.insert(first);
            for second in &after[first] {
                relation.0[*second].union_with(&earlier);
                waits_for[*second] -= 1;
                if waits_for[*second] == 0 {
                    ready.push(*second);
                }
            }
        }
        // The remaining items are on a cycle or reachable from one.
        for (first, second) in pairs.iter().filter(|(_, second)| waits_for[*second] > 0) {
            relation.add(*first, *second);
        }
        relation
    }

    /// Returns the real-time order of `items`. It is already transitive, because no operation completes before its
    /// invocation.
    pub(crate) fn in_real_time(items: &[Item<'_>]) -> Self {
        Self::from_transitive(items.len(), |first, second| items[first].until < items[second].since)
    }

    /// Returns the pairs that satisfy `precedes`, which must be transitive.
    pub(crate) fn from_transitive(count: usize, precedes: impl Fn(usize, usize) -> bool) -> Self {
        let before = |second| BitSet::with_members(count, (0..count).filter(|first| precedes(*first, second)));
        Self((0..count).map(before).collect())
    }

    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    /// Returns the predecessors of `item`.
    pub(crate) fn before(&self, item: usize) -> &BitSet {
        &self.0[item]
    }

    pub(crate) fn has(&self, first: usize, second: usize) -> bool {
        self.0[second].has(first)
    }

    /// Orders `first` before `second` and restores transitivity. Returns whether the pair was new.
    pub(crate) fn add(&mut self, first: usize, second: usize) -> bool {
        if self.has(first, second) {
            return false;
        }
        let mut earlier = self.0[first].clone();
        earlier.insert(first);
        for successor in 0..self.0.len() {
            if successor == second || self.0[successor].has(second) {
                self.0[successor].union_with(&earlier);
            }
        }
        true
    }

    /// Removes every pair that involves `item`.
    pub(crate) fn isolate(&mut self, item: usize) {
        self.0.iter_mut().for_each(|before| before.remove(item));
        self.0[item] = BitSet::new(self.0.len());
    }

    /// Returns whether any item precedes itself.
    pub(crate) fn is_cyclic(&self) -> bool {
        (0..self.0.len()).any(|item| self.0[item].has(item))
    }

    /// Restricts the relation to the `chosen` items, renumbered in that order.
    pub(crate) fn among(&self, chosen: &[usize]) -> Self {
        Self::from_transitive(chosen.len(), |first, second| self.has(chosen[first], chosen[second]))
    }
}

impl<'h> Problem<'h> {
    /// Creates a problem whose items access one object. For transactions, that is all keys.
    pub(crate) fn of_one_object(case: Case<'_>, items: Vec<Item<'h>>, order: Order) -> Self {
        Self { object: case.object, initial: case.initial.clone(), items, order, cells: 1 }
    }

    /// Creates a problem from some operations of a history, constrained by a `relation` over the whole history.
    pub(crate) fn ordered(object: Object, initial: &Value, items: Vec<Item<'h>>, relation: &Relation) -> Self {
        let ids: Vec<usize> = items.iter().map(|item| item.id).collect();
        Self::new(object, initial, items, relation.among(&ids))
    }

    /// Creates a problem from items and a relation between them. An optional item that precedes another becomes
    /// required.
    pub(crate) fn new(object: Object, initial: &Value, mut items: Vec<Item<'h>>, among: Relation) -> Self {
        let comes_first = among.0.iter().fold(BitSet::new(items.len()), |mut all, before| {
            all.union_with(before);
            all
        });
        for item in comes_first.iter() {
            if items[item].role == Role::Optional {
                items[item].role = Role::Unchecked;
            }
        }
        let cells = items.iter().map(|item| item.cell + 1).max().unwrap_or(0);
        Self { object, initial: initial.clone(), items, order: Order::Before(among), cells }
    }
}
