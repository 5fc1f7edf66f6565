//! Derives a verdict from the dependency graph, and falls back on search when the graph cannot decide.

use super::cycles::weakest;
use super::executions;
use super::graph::{Edge, Kind, Shape};
use super::infer::Dependencies;
use super::updates::reads;
use super::version_order::{Completion, complete};
use crate::anomaly::{Anomaly, Phenomenon, TransactionId};
use crate::model::Witness;
use crate::search::conflict::shrink_conflict;
use crate::search::models::total;
use crate::{Action, Budget, Call, Case, Model, Operation, Value, Verdict};
use std::collections::BTreeSet;

/// Search steps allowed for transactions. Each state holds all keys, so this takes a few hundred megabytes.
const SEARCH_STEPS: u64 = 500_000;

/// Search steps allowed for one attempt to drop transactions from a conflict.
const ATTEMPT_STEPS: u64 = 100_000;

/// Maximum number of transactions for which a search tries to shrink a conflict further.
const SEARCH_TRANSACTIONS_MAX: usize = 200;

/// Which transactions must respect real-time order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RealTimeScope {
    All,
    /// Only transactions that write.
    Updates,
    Off,
}

/// Checks a transactional model.
pub(crate) fn check_transactions(case: Case<'_>, model: Model, budget: &mut Budget<'_>) -> Verdict {
    if let Some(dependencies) = Dependencies::new(case.history, case.initial) {
        if let Some(first) = dependencies.anomalies(model).first() {
            return Verdict::Invalid { conflict: conflict(case, model, dependencies.candidates(first), budget) };
        }
        match dependencies.complete_for_model(model, budget) {
            Completion::Order(order) => return Verdict::Valid { witness: dependencies.witness(model, &order) },
            Completion::Impossible(cycles) => {
                return Verdict::Invalid { conflict: conflict(case, model, dependencies.members(&cycles), budget) };
            }
            Completion::GaveUp => {}
        }
    }
    budget.with_limit(SEARCH_STEPS, |budget| search(case, model, budget))
}

/// Decides by search, for histories whose reads cannot be traced to writes.
fn search(case: Case<'_>, model: Model, budget: &mut Budget<'_>) -> Verdict {
    match model {
        Model::StrictSerializable => total::linearizable(case, budget),
        Model::Serializable => total::serializable(case, budget),
        _ => match budget.without_conflict(|budget| total::serializable(case, budget)) {
            // A serializable history satisfies the weaker models. A non-serializable one still might.
            Verdict::Valid { .. } => Verdict::Valid { witness: Vec::new() },
            Verdict::Invalid { .. } => executions::check(case, model, budget),
            Verdict::Undecided { reason } => Verdict::Undecided { reason },
        },
    }
}

/// Returns the anomalies that a transactional model forbids in a history, most severe first: one of each kind that no
/// other implies.
///
/// If reads do not reveal the version order and no order is valid, returns an anomaly such that every order contains it
/// or a more severe one. It is taken from the transactions in the conflict of `verdict`.
pub fn anomalies(case: Case<'_>, model: Model, verdict: &Verdict) -> Vec<Anomaly> {
    anomalies_within(case, model, verdict, &Budget::default())
}

/// Like [`anomalies`], but stops trying version orders at the time limit of `budget`.
pub fn anomalies_within(case: Case<'_>, model: Model, verdict: &Verdict, budget: &Budget<'_>) -> Vec<Anomaly> {
    let dependencies = Dependencies::new(case.history, case.initial);
    let found = dependencies.map(|dependencies| dependencies.anomalies(model)).unwrap_or_default();
    match verdict {
        Verdict::Invalid { conflict } if found.is_empty() => {
            let lost_update =
                || executions::lost_update(case, conflict).filter(|anomaly| model.is_at_least(anomaly.forbidden_by()));
            in_every_order(case, model, conflict, budget).or_else(lost_update).into_iter().collect()
        }
        Verdict::Invalid { .. } | Verdict::Valid { .. } | Verdict::Undecided { .. } => found,
    }
}

/// Returns the least severe anomaly among the `conflict` transactions over all possible version orders.
fn in_every_order(case: Case<'_>, model: Model, conflict: &[usize], budget: &Budget<'_>) -> Option<Anomaly> {
    let relevant = relevant(case.history.operations(), conflict, true);
    let dependencies = Dependencies::relaxed(case.history, case.initial, &relevant, conflict)?;
    let weaker = Model::TRANSACTIONAL.into_iter().rev().filter(|weaker| model.is_at_least(*weaker));
    weaker.into_iter().find_map(|weaker| {
        match dependencies.complete_for_model(weaker, &mut budget.with_steps(ATTEMPT_STEPS)) {
            Completion::Impossible(cycles) => weakest(&dependencies.found, &cycles),
            Completion::Order(_) | Completion::GaveUp => None,
        }
    })
}

impl Dependencies<'_> {
    /// Completes the version order so that `model` holds, assuming that it has no other anomaly. Gives up if reads
    /// cannot be traced to writes.
    pub(super) fn complete_for_model(&self, model: Model, budget: &mut Budget<'_>) -> Completion<'_> {
        let is_contradictory = |known: &Anomaly| known.phenomenon == Phenomenon::IncompatibleOrder;
        if !self.is_traceable || self.found.anomalies.iter().any(is_contradictory) {
            return Completion::GaveUp;
        }
        let shape = match model {
            Model::StrictSerializable | Model::Serializable => Shape::Instants,
            Model::SnapshotIsolation => Shape::Snapshots,
            // The known edges are acyclic, so the unordered versions can take any order consistent with them.
            _ => return Completion::Order(Vec::new()),
        };
        if model == Model::StrictSerializable {
            return self.complete_for_shape(shape, RealTimeScope::All, budget);
        }
        // Try real-time order first, then real-time order of the updates only. Either satisfies every model and is
        // found much faster.
        for scope in [RealTimeScope::All, RealTimeScope::Updates] {
            let quick = (self.found.edges.all.len() as u64).min(budget.left / 4);
            let completion = budget.with_limit(quick, |attempt| self.complete_for_shape(shape, scope, attempt));
            let needs_time = |cycles: &[Vec<Edge<'_>>]| cycles.iter().flatten().any(|edge| edge.kind == Kind::RealTime);
            match completion {
                Completion::Order(order) => return Completion::Order(order),
                Completion::Impossible(cycles) if !needs_time(&cycles) => return Completion::Impossible(cycles),
                Completion::Impossible(_) | Completion::GaveUp => {}
            }
        }
        self.complete_for_shape(shape, RealTimeScope::Off, budget)
    }

    pub(super) fn complete_for_shape(
        &self,
        shape: Shape,
        scope: RealTimeScope,
        budget: &mut Budget<'_>,
    ) -> Completion<'_> {
        let only_reads = |node: u32| self.txns.get(node as usize).is_some_and(|txn| txn.operation.is_read_only());
        let keeps = |node: u32| match scope {
            RealTimeScope::All => true,
            RealTimeScope::Updates => !only_reads(node),
            RealTimeScope::Off => false,
        };
        let counts = |edge: &Edge<'_>| edge.kind != Kind::RealTime || keeps(edge.from) && keeps(edge.to);
        let count = self.txns.len();
        let rank = |node: u32| {
            let txn = node as usize;
            let has_starts = shape == Shape::Snapshots;
            match self.txns.get(txn) {
                // Place a read-only transaction as soon as the versions it read exist.
                Some(_) if only_reads(node) => 0,
                Some(txn) if has_starts => txn.since,
                Some(txn) => txn.until,
                None => self.txns.get(txn - count).filter(|_| has_starts).map_or(0, |txn| txn.until),
            }
        };
        complete(&self.found.edges, &self.found.open, shape, counts, rank, budget)
    }

    /// Returns the serial order as a witness. Models weaker than serializability have none.
    fn witness(&self, model: Model, order: &[u32]) -> Vec<Witness> {
        if !model.is_at_least(Model::Serializable) {
            return Vec::new();
        }
        let txns = order.iter().map(|node| *node as usize).filter(|node| *node < self.txns.len());
        let order = txns.filter(|txn| self.found.happened[*txn]).map(|txn| self.txns[txn].index).collect();
        vec![Witness { process: None, order }]
    }

    /// Returns the history indices of all transactions in `cycles`.
    pub(super) fn members(&self, cycles: &[Vec<Edge<'_>>]) -> Vec<usize> {
        let nodes = cycles.iter().flatten().flat_map(|edge| [edge.from, edge.to]);
        let indices = nodes.filter_map(|node| self.txns.get(node as usize).map(|txn| txn.index));
        indices.collect::<BTreeSet<usize>>().into_iter().collect()
    }

    /// Returns the transactions involved in an anomaly, and those whose reads reveal the version order of its keys.
    fn candidates(&self, anomaly: &Anomaly) -> Vec<usize> {
        let transactions = anomaly.steps.iter().flat_map(|step| [step.from, step.to]);
        let keys = anomaly.steps.iter().filter_map(|step| step.tie.key());
        let order_readers =
            keys.filter_map(|key| self.found.order_readers.get(key)).map(|reader| self.found.txn_id(*reader));
        let indices = transactions.chain(order_readers).filter_map(TransactionId::committed);
        indices.collect::<BTreeSet<usize>>().into_iter().collect()
    }
}

/// Shrinks `candidates` to a minimal set that violates `model` regardless of the other transactions; see
/// [`crate::Verdict::Invalid`].
fn conflict(case: Case<'_>, model: Model, candidates: Vec<usize>, budget: &Budget<'_>) -> Vec<usize> {
    if !budget.wants_conflict() {
        return candidates;
    }
    let budget = &budget.for_conflict(ATTEMPT_STEPS);
    let operations = case.history.operations();
    let contradicts = |relevant: &[usize], strict: &[usize]| {
        let Some(relaxed) = Dependencies::relaxed(case.history, case.initial, relevant, strict) else { return true };
        let is_impossible = || matches!(relaxed.complete_for_model(model, &mut { *budget }), Completion::Impossible(_));
        !relaxed.anomalies(model).is_empty() || is_impossible()
    };
    // Additions make reads untraceable, so ignore them if the conflict holds anyway.
    let with_sums = relevant(operations, &candidates, true);
    let without_sums = relevant(operations, &candidates, false);
    let mut minimal = shrink(candidates.clone(), budget, |strict| contradicts(&without_sums, strict));
    if with_sums != without_sums && !contradicts(&with_sums, &minimal) {
        minimal = shrink(candidates, budget, |strict| contradicts(&with_sums, strict));
    }
    // If reads are untraceable, a search finds conflicts that the dependency graph misses.
    let relaxed = Dependencies::relaxed(case.history, case.initial, &with_sums, &minimal);
    let is_traceable = relaxed.is_some_and(|dependencies| dependencies.is_traceable);
    if is_traceable || with_sums.len() > SEARCH_TRANSACTIONS_MAX {
        minimal
    } else {
        total::minimize_conflict(case, model, &with_sums, minimal, budget)
    }
}

/// Shrinks `strict` to a minimal subset for which `contradicts` still holds. Only the time limit of `budget` applies.
pub(super) fn shrink(strict: Vec<usize>, budget: &Budget<'_>, contradicts: impl Fn(&[usize]) -> bool) -> Vec<usize> {
    shrink_conflict(strict, &mut budget.with_steps(u64::MAX), |smaller, _| contradicts(smaller))
}

/// Returns `candidates` and the writers of the values they read. If `with_sums` is set, also includes all writers of
/// any key that they read and that was added to, since a sum can derive from any number.
pub(super) fn relevant(operations: &[Operation], candidates: &[usize], with_sums: bool) -> Vec<usize> {
    let mut read: BTreeSet<(&Value, &Value)> = BTreeSet::new();
    let mut keys_read: BTreeSet<&Value> = BTreeSet::new();
    for (key, seen) in candidates.iter().flat_map(|index| reads(&operations[*index])) {
        keys_read.insert(key);
        read.insert((key, seen));
        read.extend(seen.members().map(|member| (key, member)));
    }
    let added_to = operations.iter().flat_map(actions).filter(|action| matches!(action, Action::Add(..)));
    let sums: BTreeSet<&Value> = added_to.map(Action::key).filter(|key| with_sums && keys_read.contains(key)).collect();
    let wrote = |operation: &Operation| {
        actions(operation).iter().any(|action| match action {
            Action::Read(_) => false,
            Action::Add(key, _) => sums.contains(key),
            Action::Write(key, value) | Action::Append(key, value) => {
                read.contains(&(key, value)) || sums.contains(key)
            }
        })
    };
    let is_relevant = |index: &usize| candidates.binary_search(index).is_ok() || wrote(&operations[*index]);
    (0..operations.len()).filter(is_relevant).collect()
}

/// Returns the actions of a transaction, in order.
pub(super) fn actions(operation: &Operation) -> &[Action] {
    match &operation.call {
        Call::Transaction(actions) => actions,
        _ => &[],
    }
}
