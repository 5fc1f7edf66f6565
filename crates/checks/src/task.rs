//! The ordering problem that every search-based checker poses: does some order of these operations explain their
//! results?

use crate::bits::BitSet;
use crate::demands;
use crate::{Object, Operation, Outcome, Value};
use std::collections::{BTreeMap, BTreeSet};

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
        let role = if operation.outcome == Outcome::Unknown { Role::Optional } else { role };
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
        let mut relation = Self::new(items.len());
        for (before, item) in relation.0.iter_mut().zip(items) {
            for (earlier, _) in items.iter().enumerate().filter(|(_, other)| other.until < item.since) {
                before.insert(earlier);
            }
        }
        relation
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

    /// Returns whether any item precedes itself.
    pub(crate) fn is_cyclic(&self) -> bool {
        (0..self.0.len()).any(|item| self.0[item].has(item))
    }

    /// Restricts the relation to the `chosen` items, renumbered in that order.
    pub(crate) fn among(&self, chosen: &[usize]) -> Self {
        let mut relation = Self::new(chosen.len());
        for (successor, item) in chosen.iter().enumerate() {
            for (earlier, other) in chosen.iter().enumerate() {
                if self.has(*other, *item) {
                    relation.0[successor].insert(earlier);
                }
            }
        }
        relation
    }
}

impl<'h> Problem<'h> {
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

    /// Returns a copy of `problem` in which only the `strict` items are constrained. Any other update may take effect
    /// at any time or never, and its result is not checked. A conflict in the relaxed problem is also one in the
    /// original.
    pub(crate) fn relaxed(&self, strict: &BitSet) -> Self {
        let relevant = self.relevant_items(strict);
        let retained: Vec<usize> =
            (0..self.items.len()).filter(|item| strict.has(*item) || relevant.has(*item)).collect();
        let items = retained.iter().map(|index| {
            let item = self.items[*index];
            if strict.has(*index) { item } else { Item { role: Role::Optional, since: 0, until: u32::MAX, ..item } }
        });
        let order = match &self.order {
            Order::RealTime => Order::RealTime,
            Order::Before(relation) => {
                let mut among = relation.among(&retained);
                for (position, _) in retained.iter().enumerate().filter(|(_, index)| !strict.has(**index)) {
                    among.0.iter_mut().for_each(|before| before.remove(position));
                    among.0[position] = BitSet::new(retained.len());
                }
                Order::Before(among)
            }
        };
        Self { object: self.object, initial: self.initial.clone(), items: items.collect(), order, cells: self.cells }
    }

    /// Returns the items outside `strict` that may affect those in it.
    fn relevant_items(&self, strict: &BitSet) -> BitSet {
        match self.object {
            Object::Transactions => demands::relevant_transactions(self, strict),
            Object::Register
            | Object::CasRegister
            | Object::KeyValue
            | Object::ListAppend
            | Object::Set
            | Object::Counter
            | Object::Queue
            | Object::Lock => {
                let needed = Needed::new(self, strict);
                let count = self.items.len();
                BitSet::with_members(count, (0..count).filter(|item| !strict.has(*item) && needed.has(self, *item)))
            }
        }
    }
}

/// The values that the results of the strict items may depend on.
struct Needed {
    /// The values for each cell, or `None` if any value may matter.
    values: BTreeMap<usize, Option<BTreeSet<Value>>>,
}

impl Needed {
    fn new(problem: &Problem<'_>, strict: &BitSet) -> Self {
        let mut needed = Self { values: BTreeMap::new() };
        for item in strict.iter().map(|index| &problem.items[index]) {
            needed.record(problem.object, item);
        }
        // A compare-and-set that may have written a needed value makes its expected value needed too.
        loop {
            let before = needed.size();
            for (index, item) in problem.items.iter().enumerate() {
                if !strict.has(index) && needed.has(problem, index) {
                    needed.record_expected(item);
                }
            }
            if needed.size() == before {
                return needed;
            }
        }
    }

    fn size(&self) -> usize {
        self.values.values().flatten().map(BTreeSet::len).sum()
    }

    fn record(&mut self, object: Object, item: &Item<'_>) {
        use crate::Call;
        let is_cell = matches!(object, Object::Register | Object::CasRegister | Object::KeyValue | Object::ListAppend);
        let Some(returned) = item.operation.returned().filter(|_| item.role == Role::Checked) else { return };
        let values = self.values.entry(item.cell).or_insert_with(|| Some(BTreeSet::new()));
        match (&item.operation.call, returned) {
            (call, seen) if !is_cell || matches!((call, seen), (Call::CompareAndSet(..), Value::Bool(false))) => {
                *values = None;
            }
            (Call::CompareAndSet(expected, _), _) => values.iter_mut().for_each(|needed| {
                needed.insert(expected.clone());
            }),
            (Call::Read, seen) => values.iter_mut().for_each(|needed| {
                needed.insert(seen.clone());
                needed.extend(seen.members().cloned());
            }),
            (_, _) => {}
        }
    }

    fn record_expected(&mut self, item: &Item<'_>) {
        if let crate::Call::CompareAndSet(expected, _) = &item.operation.call
            && let Some(Some(needed)) = self.values.get_mut(&item.cell)
        {
            needed.insert(expected.clone());
        }
    }

    /// Returns whether a non-strict item may affect the strict ones.
    fn has(&self, problem: &Problem<'_>, index: usize) -> bool {
        use crate::Call;
        let item = &problem.items[index];
        if item.operation.is_read_only() {
            return false;
        }
        match self.values.get(&item.cell) {
            None => false,
            Some(None) => true,
            Some(Some(list)) => match &item.operation.call {
                Call::Write(value) | Call::CompareAndSet(_, value) => list.contains(value),
                Call::Append(value) if !matches!(value, Value::Text(_)) => list.contains(value),
                Call::Append(_)
                | Call::Read
                | Call::Add(_)
                | Call::Remove(_)
                | Call::Contains(_)
                | Call::Increment(_)
                | Call::Enqueue(_)
                | Call::Dequeue
                | Call::Acquire
                | Call::Release
                | Call::Transaction(_) => true,
            },
        }
    }
}
