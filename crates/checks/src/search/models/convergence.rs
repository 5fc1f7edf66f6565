//! Eventual consistency, as far as a finite history can decide it.
//!
//! After all writes have completed, the last reads of an object by each process must agree on a state that some order
//! of the writes produces. If they do not, later reads still might, so only reads marked as final refute convergence. A
//! write with an unknown outcome may still be in flight; if it could explain a difference, the verdict is undecided.

use crate::search::conflict::{conflict, solve};
use crate::search::dfs::SearchResult;
use crate::search::problem::{Item, Order, Problem, Role};
use crate::{Budget, Call, Case, Object, Operation, Outcome, Reason, Value, Verdict};
use std::collections::{BTreeMap, BTreeSet};

/// Steps allowed for the search for a state that the last reads agree on.
const AGREEMENT_STEPS: u64 = 10_000;

/// Maximum number of writes whose orders are searched to refute the final reads.
const WRITES_MAX: usize = 1_000;

/// Maximum number of candidate sums compared with a counter read.
const SUMS_MAX: usize = 10_000;

pub(crate) fn eventual(case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
    let mut by_key: BTreeMap<&Value, Vec<(usize, &Operation)>> = BTreeMap::new();
    for (index, operation) in case.history.operations().iter().enumerate() {
        by_key.entry(&operation.key).or_default().push((index, operation));
    }
    let mut undecided = None;
    for key_operations in by_key.values() {
        let last = LastReads::new(key_operations);
        if last.agree(case) {
            continue;
        }
        let last = last.only_final().with_few_writes(case);
        if last.writes.len() > WRITES_MAX {
            undecided = Some(Reason::Budget);
            continue;
        }
        let problem = last.build_problem(case);
        match solve(&problem, budget) {
            SearchResult::Order(_) => undecided = undecided.or(Some(Reason::NotYet)),
            SearchResult::Unsolvable { reached } => {
                return Verdict::Invalid { conflict: conflict(&problem, &reached, budget) };
            }
            SearchResult::OutOfBudget => undecided = Some(Reason::Budget),
        }
    }
    undecided.map_or(Verdict::Valid { witness: Vec::new() }, |reason| Verdict::Undecided { reason })
}

/// All writes of an object, and each process's last read that began after all writes with a known outcome completed.
struct LastReads<'h> {
    writes: Vec<(usize, &'h Operation)>,
    reads: Vec<(usize, &'h Operation)>,
}

impl<'h> LastReads<'h> {
    fn new(key_operations: &[(usize, &'h Operation)]) -> Self {
        let (observations, writes): (Vec<_>, Vec<_>) =
            key_operations.iter().copied().partition(|(_, operation)| operation.is_read_only());
        let known = writes.iter().filter(|(_, write)| write.outcome != Outcome::Unknown);
        let settled = known.map(|(_, write)| write.ended).max();
        let after = |read: &Operation| !read.is_unknown_read() && settled.is_none_or(|settled| read.invoked > settled);
        let mut last: BTreeMap<u64, (usize, &Operation)> = BTreeMap::new();
        for (index, read) in observations.into_iter().filter(|(_, read)| after(read)) {
            last.insert(read.process, (index, read));
        }
        Self { writes, reads: last.into_values().collect() }
    }

    fn only_final(mut self) -> Self {
        self.reads.retain(|(_, read)| read.is_final);
        self
    }

    /// Drops the writes of a register that cannot affect the verdict. Keeps those whose value was read, plus one other
    /// to show that the register was written.
    fn with_few_writes(mut self, case: Case<'_>) -> Self {
        let is_overwritten = |(_, write): &(usize, &Operation)| {
            matches!(write.call, Call::Write(_) | Call::CompareAndSet(..)) && case.object != Object::Transactions
        };
        if !self.writes.iter().all(is_overwritten) || self.reads.iter().any(|(_, read)| read.call != Call::Read) {
            return self;
        }
        let seen: BTreeSet<&Value> = self.reads.iter().filter_map(|(_, read)| read.returned()).collect();
        let mut others = 0;
        self.writes.retain(|(_, write)| {
            let (Call::Write(value) | Call::CompareAndSet(_, value)) = &write.call else { return true };
            others += usize::from(!seen.contains(value) && write.outcome != Outcome::Unknown);
            seen.contains(value) || write.outcome != Outcome::Unknown && others == 1
        });
        self
    }

    /// Returns whether all reads returned the same state, and some order of the writes produces it.
    fn agree(&self, case: Case<'h>) -> bool {
        let Some((_, first)) = self.reads.first() else { return true };
        let seen = |read: &Operation| read.returned().map(|returned| normalize(case.object, returned));
        let appends = |(_, write): &(usize, &Operation)| matches!(write.call, Call::Append(_));
        let reads_whole_state = self.reads.iter().all(|(_, read)| read.call == Call::Read);
        let is_register = matches!(case.object, Object::Register | Object::CasRegister | Object::KeyValue);
        let may_end = match (case.object, first.returned()) {
            (_, None) => return false,
            (Object::ListAppend, Some(seen)) if reads_whole_state => self.may_end_as_list(case.initial, seen),
            (Object::Set, Some(seen)) if reads_whole_state => self.may_end_as_set(case.initial, seen),
            (Object::Counter, Some(seen)) if reads_whole_state => self.may_end_as_sum(case.initial, seen),
            (_, Some(seen)) if reads_whole_state && is_register && !self.writes.iter().any(appends) => {
                self.may_end_as_register(case.initial, seen)
            }
            (_, Some(_)) => {
                let problem = self.build_problem(case);
                let found = solve(&problem, &mut Budget::new(AGREEMENT_STEPS));
                return matches!(found, SearchResult::Order(order) if !arrives_between_reads(&problem, &order));
            }
        };
        may_end && self.reads.iter().all(|(_, read)| seen(read) == seen(first))
    }

    /// Iterates over the calls of the writes whose outcome is known, or of those whose outcome is unknown.
    fn calls(&self, is_known: bool) -> impl Iterator<Item = &'h Call> {
        let matching = self.writes.iter().filter(move |(_, write)| (write.outcome != Outcome::Unknown) == is_known);
        matching.map(|(_, write)| &write.call)
    }

    /// Returns whether a register can end as `seen`. Any write may be the last.
    fn may_end_as_register(&self, initial: &Value, seen: &Value) -> bool {
        let writes_seen =
            |write: &Call| matches!(write, Call::Write(value) | Call::CompareAndSet(_, value) if value == seen);
        let is_initial = seen == initial && self.calls(true).next().is_none();
        is_initial || self.calls(true).chain(self.calls(false)).any(writes_seen)
    }

    /// Returns whether a list can end as `seen`: it must hold each appended element once, in any order.
    fn may_end_as_list(&self, initial: &Value, seen: &Value) -> bool {
        let appended = |write: &'h Call| if let Call::Append(value) = write { Some(value) } else { None };
        let initial_members = initial.members().count();
        let mut missing: BTreeMap<&Value, usize> = BTreeMap::new();
        for member in seen.members().skip(initial_members) {
            *missing.entry(member).or_default() += 1;
        }
        let mut take = |value: &Value| {
            let count = missing.get_mut(value).filter(|count| **count > 0);
            count.map(|count| *count -= 1).is_some()
        };
        let has_all = self.calls(true).filter_map(appended).all(&mut take);
        for value in self.calls(false).filter_map(appended) {
            take(value);
        }
        has_all
            && initial.members().eq(seen.members().take(initial_members))
            && missing.values().all(|count| *count == 0)
    }

    /// Returns whether a set can end as `seen`. An added member may be present; one that was removed or never added may
    /// be absent.
    fn may_end_as_set(&self, initial: &Value, seen: &Value) -> bool {
        let added = |write: &'h Call| if let Call::Add(value) = write { Some(value) } else { None };
        let removed = |write: &'h Call| if let Call::Remove(value) = write { Some(value) } else { None };
        let seen: BTreeSet<&Value> = seen.members().collect();
        let initial_members: BTreeSet<&Value> = initial.members().collect();
        let certain: BTreeSet<&Value> = self.calls(true).filter_map(added).collect();
        let possible: BTreeSet<&Value> = self.calls(false).filter_map(added).collect();
        let maybe_removed: BTreeSet<&Value> = self.calls(true).chain(self.calls(false)).filter_map(removed).collect();
        let surely_removed: BTreeSet<&Value> = self.calls(true).filter_map(removed).collect();
        let may_be_there = |member: &&&Value| {
            let was_there = initial_members.contains(**member) && !surely_removed.contains(**member);
            was_there || certain.contains(**member) || possible.contains(**member)
        };
        let may_be_missing = |member: &&Value| seen.contains(*member) || maybe_removed.contains(*member);
        let all_there = seen.iter().filter(|member| !may_be_there(member)).count() == 0;
        all_there && initial_members.iter().chain(&certain).all(may_be_missing)
    }

    /// Returns whether a counter can end as `seen`: the sum of all known increments and any subset of the unknown ones.
    fn may_end_as_sum(&self, initial: &Value, seen: &Value) -> bool {
        let (Value::Number(initial), Value::Number(seen)) = (initial, seen) else { return false };
        let by = |write: &'h Call| if let Call::Increment(by) = write { Some(*by) } else { None };
        let certain = self.calls(true).filter_map(by).fold(*initial, i64::wrapping_add);
        let mut sums = BTreeSet::from([certain]);
        for by in self.calls(false).filter_map(by) {
            if sums.contains(seen) || sums.len() > SUMS_MAX {
                break;
            }
            let more: Vec<i64> = sums.iter().map(|sum| sum.wrapping_add(by)).collect();
            sums.extend(more);
        }
        sums.contains(seen)
    }

    /// Builds the problem of ordering the writes arbitrarily, followed by the reads.
    fn build_problem(&self, case: Case<'h>) -> Problem<'h> {
        let writes = self.writes.iter().map(|(index, write)| {
            let item = Item::new(*index, write, 0, Role::Unchecked);
            Item { since: 0, until: if item.role == Role::Optional { u32::MAX } else { 1 }, ..item }
        });
        let reads = self.reads.iter().map(|(index, read)| Item {
            since: 2,
            until: u32::MAX,
            ..Item::new(*index, read, 0, Role::Checked)
        });
        let items = writes.chain(reads).collect();
        Problem { object: case.object, initial: case.initial.clone(), items, order: Order::RealTime, cells: 1 }
    }
}

/// Returns whether `order` needs a write with an unknown outcome to take effect after one of the reads.
fn arrives_between_reads(problem: &Problem<'_>, order: &[usize]) -> bool {
    let mut order = order.iter().map(|item| problem.items[*item].role);
    order.any(|role| role == Role::Checked) && order.any(|role| role == Role::Optional)
}

/// Normalises a read result, so that equal states compare equal.
fn normalize(object: Object, returned: &Value) -> Value {
    match object {
        Object::Set => Value::set(returned.members().cloned()),
        Object::ListAppend => Value::list(returned.members().cloned()),
        Object::Register
        | Object::CasRegister
        | Object::KeyValue
        | Object::Counter
        | Object::Queue
        | Object::Lock
        | Object::Transactions => returned.clone(),
    }
}
