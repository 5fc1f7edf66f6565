//! Decides the models below serializability for small histories whose reads cannot be traced to writes, by searching
//! the executions that each model allows.

use super::updates::reads;
use super::verdict::{actions, shrink};
use crate::history::transaction::{execute, holds, is_value};
use crate::{
    Action, Anomaly, Budget, Case, Evidence, Model, Operation, Phenomenon, Reason, Step, TransactionId, Value, Verdict,
};
use std::collections::BTreeSet;

/// A set of transactions, one bit each.
type Txns = u64;
/// The maximum number of reads and writes in all transactions. The size of a state grows with it.
const ACTIONS_MAX: usize = 256;
/// Search steps allowed for one attempt to drop transactions from a conflict.
const ATTEMPT_STEPS: u64 = 20_000;

/// A point in an execution.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct State {
    committed: Txns,
    /// The transactions that have read their snapshot, and have yet to commit.
    running: Txns,
    store: Value,
    /// Below snapshot isolation: the reads that no committed version explains yet, by transaction and action.
    unexplained: Vec<(usize, usize)>,
}

struct Search<'h> {
    case: Case<'h>,
    model: Model,
    /// The transactions that must commit with their results. The others may commit with any, or not at all.
    required: Txns,
    /// What each action of each transaction returned, if it is a read that must be explained.
    results: Vec<Vec<Option<&'h Value>>>,
}

/// Checks snapshot isolation, read committed or read uncommitted.
pub(super) fn check(case: Case<'_>, model: Model, budget: &mut Budget<'_>) -> Verdict {
    let operations = case.history.operations();
    let is_uncommitted = model == Model::ReadUncommitted;
    if operations.len() > Txns::BITS as usize || operations.iter().flat_map(actions).count() > ACTIONS_MAX {
        return Verdict::Undecided { reason: Reason::Ambiguous };
    }
    let is_garbage = |operation| reads(operation).any(|(key, seen)| sources(case, key, seen) == Some(0));
    if let Some(index) = operations.iter().position(is_garbage) {
        return Verdict::Invalid { conflict: vec![index] };
    }
    let all: Vec<usize> = (0..operations.len()).filter(|index| operations[*index].returned().is_some()).collect();
    match Search::new(case, model, &all).run(budget) {
        None => Verdict::Undecided { reason: Reason::Budget },
        Some(true) => Verdict::Valid { witness: Vec::new() },
        // The search does not cover dirty reads of sums and lists.
        Some(false) if is_uncommitted => Verdict::Undecided { reason: Reason::Ambiguous },
        Some(false) if !budget.wants_conflict() => Verdict::Invalid { conflict: all },
        Some(false) => {
            let budget = budget.for_conflict(ATTEMPT_STEPS);
            let contradicts = |strict: &[usize]| Search::new(case, model, strict).run(&mut { budget }) == Some(false);
            Verdict::Invalid { conflict: shrink(all, &budget, contradicts) }
        }
    }
}

/// Returns the lost update between two transactions that read the same version of a key and then wrote any values.
pub(super) fn lost_update(case: Case<'_>, conflict: &[usize]) -> Option<Anomaly> {
    let &[first, second] = conflict else { return None };
    let replaced = |index: usize| {
        let operation = &case.history.operations()[index];
        let writes =
            |key| actions(operation).iter().any(|action| matches!(action, Action::Write(own, _) if own == key));
        let mut accessed = BTreeSet::new();
        let first_accesses = results(operation).filter(|(action, _)| accessed.insert(action.key()));
        let first_reads = first_accesses.filter_map(|(action, seen)| Some((action.key(), seen?)));
        first_reads.filter(|(key, _)| writes(*key)).collect::<BTreeSet<_>>()
    };
    let (key, seen) =
        (&replaced(first) & &replaced(second)).into_iter().find(|(key, seen)| sources(case, key, seen) == Some(1))?;
    let tie = Evidence::BothReplaced { key: key.clone(), seen: seen.clone() };
    let step = Step { from: TransactionId::Committed(first), to: TransactionId::Committed(second), tie };
    Some(Anomaly { phenomenon: Phenomenon::LostUpdate, in_real_time: false, steps: vec![step] })
}

/// Returns each action of a transaction, with its result if it is a read.
fn results(operation: &Operation) -> impl Iterator<Item = (&Action, Option<&Value>)> {
    let mut returned = operation.returned().into_iter().flat_map(Value::members);
    let mut result_of = move |action: &Action| matches!(action, Action::Read(_)).then(|| returned.next()).flatten();
    actions(operation).iter().map(move |action| (action, result_of(action)))
}

/// Counts the writes of a value to a key, with the initial and the aborted ones. Returns `None` for a sum or a list.
fn sources(case: Case<'_>, key: &Value, seen: &Value) -> Option<usize> {
    let all = case.history.operations().iter().chain(case.history.aborted()).flat_map(actions);
    all.filter(|action| action.key() == key).try_fold(usize::from(holds(case.initial, key, seen)), |count, action| {
        match action {
            Action::Read(_) => Some(count),
            Action::Write(_, value) => Some(count + usize::from(is_value(Some(value), seen))),
            Action::Add(..) | Action::Append(..) => None,
        }
    })
}

impl<'h> Search<'h> {
    fn new(case: Case<'h>, model: Model, strict: &[usize]) -> Self {
        // An uncommitted read may return any value that is ever written.
        let counts = |key, seen| model != Model::ReadUncommitted || sources(case, key, seen).is_none();
        let results = case.history.operations().iter().enumerate().map(|(index, operation)| {
            results(operation)
                .map(|(action, seen)| seen.filter(|seen| strict.contains(&index) && counts(action.key(), *seen)))
                .collect()
        });
        Self { case, model, required: strict.iter().map(|index| 1 << index).sum(), results: results.collect() }
    }

    fn actions(&self, txn: usize) -> &'h [Action] {
        actions(&self.case.history.operations()[txn])
    }

    /// Returns whether some execution commits all required transactions, or `None` if the budget runs out.
    fn run(&self, budget: &mut Budget<'_>) -> Option<bool> {
        let (operations, has_snapshots) = (self.case.history.operations(), self.model == Model::SnapshotIsolation);
        let positions = self.results.iter().enumerate().flat_map(|(txn, own)| (0..own.len()).map(move |at| (txn, at)));
        let unexplained = positions.filter(|read| !has_snapshots && !self.explains(self.case.initial, *read)).collect();
        let has_registers_only =
            operations.iter().flat_map(actions).all(|one| matches!(one, Action::Read(_) | Action::Write(..)));
        let mut open = vec![State { committed: 0, running: 0, store: self.case.initial.clone(), unexplained }];
        let mut visited = BTreeSet::new();
        while let Some(state) = open.pop() {
            if self.required & !state.committed == 0 {
                return Some(true);
            }
            let mut successors = Vec::new();
            for txn in (0..operations.len()).rev().filter(|txn| state.committed >> txn & 1 == 0) {
                budget.spend().then_some(())?;
                let next = if has_snapshots { self.start_or_commit(&state, txn) } else { self.commit(&state, txn) };
                let Some(next) = next else { continue };
                // Such a step disables no other, so their order does not matter.
                if operations[txn].is_read_only() || !has_snapshots && has_registers_only {
                    successors = vec![next];
                    break;
                }
                successors.push(next);
            }
            open.extend(successors.into_iter().filter(|next| visited.insert(next.clone())));
        }
        Some(false)
    }

    fn explains(&self, store: &Value, (txn, at): (usize, usize)) -> bool {
        self.results[txn][at].is_none_or(|seen| holds(store, self.actions(txn)[at].key(), seen))
    }

    /// Takes a transaction's next step under snapshot isolation, in which no two running transactions write one key.
    fn start_or_commit(&self, state: &State, txn: usize) -> Option<State> {
        let (bit, actions) = (1 << txn, self.actions(txn));
        if state.running & bit != 0 {
            let store = execute(&state.store, actions, None)?;
            let (committed, running) = (state.committed | bit, state.running ^ bit);
            return Some(State { committed, running, store, unexplained: Vec::new() });
        }
        let written =
            |txn| self.actions(txn).iter().filter(|action| !matches!(action, Action::Read(_))).map(Action::key);
        let locked: BTreeSet<&Value> =
            (0..self.results.len()).filter(|other| state.running >> other & 1 == 1).flat_map(written).collect();
        let returned = self.case.history.operations()[txn].returned().filter(|_| self.required & bit != 0);
        let can_start =
            written(txn).all(|key| !locked.contains(key)) && execute(&state.store, actions, returned).is_some();
        can_start.then(|| State { running: state.running | bit, ..state.clone() })
    }

    /// Commits a transaction whose reads each return a committed version of any age, or an earlier write of its own.
    fn commit(&self, state: &State, txn: usize) -> Option<State> {
        let State { mut store, mut unexplained, .. } = state.clone();
        for (at, action) in self.actions(txn).iter().enumerate() {
            if unexplained.contains(&(txn, at)) {
                return None;
            }
            store = execute(&store, std::slice::from_ref(action), None)?;
            unexplained.retain(|read| read.0 != txn || !self.explains(&store, *read));
        }
        unexplained.retain(|read| !self.explains(&store, *read));
        Some(State { committed: state.committed | 1 << txn, running: 0, store, unexplained })
    }
}
