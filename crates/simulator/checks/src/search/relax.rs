//! Relaxes an ordering problem, to test whether a subset of its operations conflicts by itself.

use super::demands;
use super::problem::{Item, Order, Problem, Role};
use crate::bitset::BitSet;
use crate::{Call, Object, Value};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of needed values that are searched for a part. With more, every write and append may matter.
const SEARCHED_MAX: usize = 32;

/// Returns a copy of `problem` in which only the `strict` items are constrained. Any other update may take effect
/// at any time or never, and its result is not checked. A conflict in the relaxed problem is also one in the
/// original.
pub(crate) fn relax<'h>(problem: &Problem<'h>, strict: &BitSet) -> Problem<'h> {
    let relevant = relevant_items(problem, strict);
    let retained: Vec<usize> =
        (0..problem.items.len()).filter(|item| strict.has(*item) || relevant.has(*item)).collect();
    let items = retained.iter().map(|index| {
        let item = problem.items[*index];
        if strict.has(*index) { item } else { Item { role: Role::Optional, since: 0, until: u32::MAX, ..item } }
    });
    let order = match &problem.order {
        Order::RealTime => Order::RealTime,
        Order::Before(relation) => {
            let mut among = relation.among(&retained);
            for (position, _) in retained.iter().enumerate().filter(|(_, index)| !strict.has(**index)) {
                among.isolate(position);
            }
            Order::Before(among)
        }
    };
    Problem { initial: problem.initial.clone(), items: items.collect(), order, ..*problem }
}

/// Returns the items outside `strict` that may affect those in it.
fn relevant_items(problem: &Problem<'_>, strict: &BitSet) -> BitSet {
    if problem.object == Object::Transactions {
        return demands::relevant_transactions(problem, strict);
    }
    let needed = Needed::new(problem, strict);
    let count = problem.items.len();
    BitSet::with_members(count, (0..count).filter(|item| !strict.has(*item) && needed.has(problem, *item)))
}

/// The values that the results of the strict items may depend on.
struct Needed {
    /// The values for each cell, or `None` if any value may matter.
    values: BTreeMap<usize, Option<BTreeSet<Value>>>,
    /// Whether the problem has appends, so that a write may supply the start of a needed value.
    has_appends: bool,
}

impl Needed {
    fn new(problem: &Problem<'_>, strict: &BitSet) -> Self {
        let has_appends = problem.items.iter().any(|item| matches!(item.operation.call, Call::Append(_)));
        let mut needed = Self { values: BTreeMap::new(), has_appends };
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
        if let Call::CompareAndSet(expected, _) = &item.operation.call
            && let Some(Some(needed)) = self.values.get_mut(&item.cell)
        {
            needed.insert(expected.clone());
        }
    }

    /// Returns whether a non-strict item may affect the strict ones.
    fn has(&self, problem: &Problem<'_>, index: usize) -> bool {
        let item = &problem.items[index];
        if item.operation.is_read_only() {
            return false;
        }
        match self.values.get(&item.cell) {
            None => false,
            Some(None) => true,
            Some(Some(list)) => match &item.operation.call {
                Call::Write(value) | Call::CompareAndSet(_, value) => {
                    let is_start_of = |needed: &Value| problem.object.can_grow_to(value, needed);
                    list.contains(value)
                        || self.has_appends && (list.len() > SEARCHED_MAX || list.iter().any(is_start_of))
                }
                Call::Append(value @ Value::Text(part)) => {
                    let is_part_of = |needed: &Value| matches!(needed, Value::Text(text) if text.contains(&**part));
                    list.len() > SEARCHED_MAX || list.contains(value) || list.iter().any(is_part_of)
                }
                Call::Append(value) => list.contains(value),
                Call::Read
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
