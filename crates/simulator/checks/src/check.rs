//! The entry points: chooses the algorithm that checks a history against a model.

use crate::fast::check_fast;
use crate::search::models::{causal, sessions, ties, total};
use crate::{Budget, Case, Model, Object, Reason, Verdict, Witness, dependencies, eventual};

/// Histories of up to this many operations are searched first, which yields minimal conflicts and per-process
/// witnesses.
const SMALL_HISTORY_MAX: usize = 300;

/// Maximum number of operations for a search over an explicit relation. Beyond it the relation takes too much memory.
const ORDERED_MAX: usize = 5_000;

/// Search steps spent on a small history before the fast path is tried.
const SMALL_HISTORY_STEPS: u64 = 3_000_000;

/// Search steps allowed for minimising a conflict that the fast path found.
const MINIMIZE_STEPS: u64 = 100_000;

/// Checks a history against one model. The verdict is undecided if the model does not apply to the object type; see
/// [`Model::for_object`].
pub fn check_model(case: Case<'_>, model: Model, budget: &mut Budget<'_>) -> Verdict {
    if let Some(reason) = inapplicable(case, model) {
        return Verdict::Undecided { reason };
    }
    if case.history.has_ties() && matches!(model, Model::Linearizable | Model::StrictSerializable) {
        return ties::check_with_ties(case, ORDERED_MAX, budget, |case, budget| dispatch(case, model, budget));
    }
    dispatch(case, model, budget)
}

/// Checks a history like [`check_model`], but spends no time on explaining a violation: the conflict of an invalid
/// verdict is empty.
pub fn decide_model(case: Case<'_>, model: Model, budget: &mut Budget<'_>) -> Verdict {
    match budget.without_conflict(|budget| check_model(case, model, budget)) {
        Verdict::Invalid { .. } => Verdict::Invalid { conflict: Vec::new() },
        verdict @ (Verdict::Valid { .. } | Verdict::Undecided { .. }) => verdict,
    }
}

/// Returns why `model` says nothing about a history, if so.
pub(crate) fn inapplicable(case: Case<'_>, model: Model) -> Option<Reason> {
    if !Model::for_object(case.object).contains(&model) {
        return Some(Reason::OtherObject);
    }
    case.history.operations().is_empty().then_some(Reason::Empty)
}

/// Searches a small history. Uses the fast path for a large one, or when the search runs out of budget.
fn dispatch(case: Case<'_>, model: Model, budget: &mut Budget<'_>) -> Verdict {
    let is_small = case.history.operations().len() <= SMALL_HISTORY_MAX;
    if is_small {
        let verdict = budget.with_limit(SMALL_HISTORY_STEPS, |budget| check_by_search(case, model, budget));
        debug_assert!(fast_path_agrees(case, model, &verdict), "{} of {:#?}: {verdict:?}", model.id(), case.history);
        if !matches!(verdict, Verdict::Undecided { reason: Reason::Budget }) {
            return verdict;
        }
    }
    match (budget.fast_path)(case, model, &mut budget.with_steps(u64::MAX)) {
        Some(Ok(order)) if order.is_empty() => Verdict::Valid { witness: Vec::new() },
        Some(Ok(order)) => Verdict::Valid { witness: vec![Witness { process: None, order }] },
        Some(Err(indices)) => Verdict::Invalid { conflict: minimize(case, model, indices, budget) },
        None if is_small || !Model::ALL.contains(&model) || matches!(model, Model::Linearizable | Model::Eventual) => {
            check_by_search(case, model, budget)
        }
        // These models depend on which increments a read observed, and a large history has too many possibilities.
        None if case.object == Object::Counter
            && matches!(model, Model::MonotonicWrites | Model::WritesFollowReads)
            && decide_model(case, Model::Linearizable, &mut budget.with_steps(budget.left / 2)).is_valid()
                != Some(true) =>
        {
            Verdict::Undecided { reason: Reason::Ambiguous }
        }
        // A linearizable history satisfies every single-operation model.
        None => match budget.with_limit(budget.left / 2, |budget| decide_model(case, Model::Linearizable, budget)) {
            Verdict::Valid { witness } => Verdict::Valid { witness },
            Verdict::Invalid { .. } | Verdict::Undecided { .. }
                if case.history.operations().len() > ORDERED_MAX || budget.is_late() =>
            {
                Verdict::Undecided { reason: Reason::Budget }
            }
            Verdict::Invalid { .. } | Verdict::Undecided { .. } => check_by_search(case, model, budget),
        },
    }
}

/// Returns whether the fast path agrees with `verdict`, or either of them is undecided.
fn fast_path_agrees(case: Case<'_>, model: Model, verdict: &Verdict) -> bool {
    let holds = check_fast(case, model, &mut Budget::default()).map(|fast| fast.is_ok());
    holds.is_none() || verdict.is_valid().is_none() || holds == verdict.is_valid()
}

/// Shrinks the conflict at `indices` to a minimal one.
fn minimize(case: Case<'_>, model: Model, indices: Vec<usize>, budget: &Budget<'_>) -> Vec<usize> {
    if !budget.wants_conflict() {
        return indices;
    }
    // Without the writes that built it, any read of a list or set would be a conflict by itself.
    if indices.len() > SMALL_HISTORY_MAX || matches!(case.object, Object::ListAppend | Object::Set) {
        return indices;
    }
    let history = case.history.only(&indices);
    match check_by_search(Case { history: &history, ..case }, model, &mut budget.for_conflict(MINIMIZE_STEPS)) {
        Verdict::Invalid { conflict } => conflict.into_iter().map(|index| indices[index]).collect(),
        Verdict::Valid { .. } | Verdict::Undecided { .. } => indices,
    }
}

fn check_by_search(case: Case<'_>, model: Model, budget: &mut Budget<'_>) -> Verdict {
    match model {
        Model::Linearizable => total::linearizable(case, budget),
        Model::StrictSerializable
        | Model::Serializable
        | Model::SnapshotIsolation
        | Model::ReadCommitted
        | Model::ReadUncommitted => dependencies::check_transactions(case, model, budget),
        Model::Sequential => total::sequential(case, budget),
        Model::Causal => causal::causal(case, budget),
        Model::Pram => causal::pram(case, budget),
        Model::ReadYourWrites => sessions::read_your_writes(case, budget),
        Model::MonotonicReads => sessions::monotonic_reads(case, budget),
        Model::MonotonicWrites => sessions::monotonic_writes(case, budget),
        Model::WritesFollowReads => sessions::writes_follow_reads(case, budget),
        Model::Eventual => eventual::check(case, budget),
    }
}

/// Checks every model that applies to the object type, each with its own copy of `budget`. A model implied by a
/// stronger one that holds is not checked again, except for [`Model::Eventual`], which needs reads as evidence.
pub fn check_all_models(case: Case<'_>, budget: Budget<'_>) -> Vec<(Model, Verdict)> {
    let mut verdicts: Vec<(Model, Verdict)> = Vec::new();
    while check_next_model(case, &mut verdicts, budget) {}
    verdicts
}

/// Checks the next model and appends its verdict, so that a caller can interleave other work. Returns `false` once all
/// models have been checked.
pub fn check_next_model(case: Case<'_>, verdicts: &mut Vec<(Model, Verdict)>, budget: Budget<'_>) -> bool {
    let Some(model) = Model::for_object(case.object).get(verdicts.len()).copied() else { return false };
    let implied = model != Model::Eventual
        && verdicts.iter().any(|(stronger, verdict)| stronger.is_at_least(model) && verdict.is_valid() == Some(true));
    let verdict =
        if implied { Verdict::Valid { witness: Vec::new() } } else { check_model(case, model, &mut { budget }) };
    verdicts.push((model, verdict));
    true
}
