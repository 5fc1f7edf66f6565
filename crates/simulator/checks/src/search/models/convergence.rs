//! Convergence of the objects whose writes do not commute: searches for an order of the writes that explains the last
//! reads. A write with an unknown outcome may still be in flight, so it can take effect between them.

use crate::eventual::last_reads::{Indexed, LastReads};
use crate::search::conflict::{conflict, solve};
use crate::search::dfs::SearchResult;
use crate::search::problem::{Item, Order, Problem, Role};
use crate::{Budget, Call, CallOutcome, Case, Divergence, Model, Object, Operation, Reason, Value, decide_model};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of steps for the attempt to order the writes by real time.
const REAL_TIME_STEPS_MAX: u64 = 1_000_000;

/// Maximum number of writes whose orders are searched.
const WRITES_MAX: usize = 1_000;

/// Checks the last reads of the object at `key`, which has these `operations`.
pub(crate) fn check<'h>(
    case: Case<'h>,
    key: &Value,
    operations: &[Indexed<'h>],
    last: LastReads<'h>,
    budget: &mut Budget<'_>,
) -> Option<Divergence> {
    let too_many = Divergence::Unchecked { reason: Reason::Budget };
    let undecided = match last.first_state(case.object) {
        None => Divergence::Unread { key: key.clone() },
        Some(state) if !last.agree_on(case.object, &state) => last.not_yet(),
        Some(state) => match last.may_end_as(case, operations, &state, budget) {
            Some(true) => return None,
            Some(false) => last.not_yet(),
            None => too_many.clone(),
        },
    };
    let last = last.only_final().with_few_writes();
    if last.reads.is_empty() {
        return Some(undecided);
    }
    if last.writes.len() > WRITES_MAX {
        return Some(too_many);
    }
    let problem = last.build_problem(case);
    Some(match solve(&problem, budget) {
        SearchResult::Order(_) => undecided,
        SearchResult::Unsolvable { reached } => {
            Divergence::Conflict { operations: conflict(&problem, &reached, budget) }
        }
        SearchResult::OutOfBudget => too_many,
    })
}

impl<'h> LastReads<'h> {
    fn only_final(mut self) -> Self {
        self.reads.retain(|(_, read)| read.is_final);
        self
    }

    /// Drops the writes of a register that cannot affect the verdict. Of those that the reads cannot tell apart, keeps
    /// one with a known outcome and one with an unknown outcome.
    fn with_few_writes(mut self) -> Self {
        if !self.writes.iter().all(|(_, write)| write.call.new_value().is_some()) {
            return self;
        }
        let compared = |read: &'h Operation| match &read.call {
            Call::CompareAndSet(expected, _) => Some(expected),
            _ => read.returned(),
        };
        let compared: BTreeSet<&Value> = self.reads.iter().filter_map(|&(_, read)| compared(read)).collect();
        let mut kept = BTreeSet::new();
        self.writes.retain(|&(_, write)| {
            let value = write.call.new_value().filter(|value| compared.contains(value));
            kept.insert((value, write.outcome == CallOutcome::Unknown))
        });
        self
    }

    /// Returns the state that the first read of the whole object shows. A failed compare-and-set shows only what the
    /// state is not.
    fn first_state(&self, object: Object) -> Option<Value> {
        let seen = self.reads.iter().find(|(_, read)| read.call == Call::Read)?.1.returned()?;
        let is_list = object == Object::ListAppend && matches!(seen, Value::Nil | Value::Set(_));
        Some(if is_list { Value::list(seen.members().cloned()) } else { seen.clone() })
    }

    /// Returns whether `state` explains every read.
    fn agree_on(&self, object: Object, state: &Value) -> bool {
        self.reads.iter().all(|(_, read)| object.apply(state, &read.call, read.returned()).is_some())
    }

    /// Returns whether some order of the writes produces `state`, on which the reads agree. Returns `None` if there are
    /// too many orders to try.
    fn may_end_as(
        &self,
        case: Case<'h>,
        operations: &[Indexed<'h>],
        state: &Value,
        budget: &mut Budget<'_>,
    ) -> Option<bool> {
        let calls = || self.writes.iter().map(|(_, write)| &write.call);
        if matches!((case.initial, state), (Value::Nil | Value::List(_), Value::List(_)))
            && (case.object == Object::ListAppend || !self.writes.is_empty())
            && calls().all(|call| matches!(call, Call::Append(_)))
        {
            return Some(self.may_end_as_list(case.initial, state));
        }
        if calls().all(|call| call.new_value().is_some()) {
            return Some(self.may_end_as_register(case.initial, state));
        }
        // A linearization is such an order, and real time leaves far fewer to try.
        let indices: Vec<usize> = operations.iter().map(|(index, _)| *index).collect();
        let history = case.history.only(&indices);
        let linearize =
            |budget: &mut Budget<'_>| decide_model(Case { history: &history, ..case }, Model::Linearizable, budget);
        if budget.with_limit(REAL_TIME_STEPS_MAX.min(budget.left / 2), linearize).is_valid() == Some(true) {
            return Some(true);
        }
        if self.writes.len() > WRITES_MAX || !budget.has_time() {
            return None;
        }
        match solve(&self.build_problem(case), budget) {
            SearchResult::Order(_) => Some(true),
            SearchResult::Unsolvable { .. } => Some(false),
            SearchResult::OutOfBudget => None,
        }
    }

    /// Returns whether a register can end as `seen`. Any write may be the last.
    fn may_end_as_register(&self, initial: &Value, seen: &Value) -> bool {
        let is_initial = seen == initial && self.calls(true).next().is_none();
        is_initial || self.calls(true).chain(self.calls(false)).any(|write| write.new_value() == Some(seen))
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

    /// Builds the problem of ordering the writes arbitrarily, followed by the reads.
    fn build_problem(&self, case: Case<'h>) -> Problem<'h> {
        let writes = self.writes.iter().map(|(index, write)| {
            let item = Item::new(*index, write, 0, Role::Unchecked);
            Item { since: 0, until: if item.role == Role::Optional { u32::MAX } else { 1 }, ..item }
        });
        let reads = self.reads.iter().map(|(index, read)| Item::new(*index, read, 0, Role::Checked));
        let reads = reads.map(|item| Item { since: 2, until: u32::MAX, ..item });
        Problem::of_one_object(case, writes.chain(reads).collect(), Order::RealTime)
    }
}
