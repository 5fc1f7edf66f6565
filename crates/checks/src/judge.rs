//! The entry points: chooses the algorithm that checks a history against a model.

use crate::sift::{Sifted, sift};
use crate::{Budget, History, Model, Object, Reason, Value, Verdict, Witness};
use crate::{causal, convergence, dependencies, sessions, total};

/// Histories of up to this many operations are searched first, which yields minimal conflicts and per-process
/// witnesses.
const SMALL: usize = 300;

/// Maximum number of operations for a search over an explicit relation. Beyond it the relation takes too much memory.
const ORDERED_MAX: usize = 5_000;

/// Search steps spent on a small history before the fast path is tried.
const PLACES_OF_SMALL: u64 = 3_000_000;

/// Search steps allowed for minimising a conflict that the fast path found.
const PLACES_OF_FEW: u64 = 100_000;

/// A history to check, with the type and initial state of its objects.
#[derive(Clone, Copy, Debug)]
pub struct Case<'h> {
    /// The client history.
    pub history: &'h History,
    /// The type of the objects.
    pub object: Object,
    /// The initial state of each object.
    pub initial: &'h Value,
}

/// Checks a history against one model. The verdict is undecided if the model does not apply to the object type; see
/// [`Model::for_object`].
pub fn judge(case: Case<'_>, model: Model, budget: &mut Budget<'_>) -> Verdict {
    if !Model::of(case.object).contains(&model) {
        return Verdict::Undecided { reason: Reason::OtherObject };
    }
    if case.history.operations().is_empty() {
        return Verdict::Undecided { reason: Reason::Empty };
    }
    by_size(case, model, budget)
}

/// Searches a small history. Uses the fast path for a large one, or when the search runs out of budget.
fn by_size(case: Case<'_>, model: Model, budget: &mut Budget<'_>) -> Verdict {
    let is_small = case.history.operations().len() <= SMALL;
    if is_small {
        let verdict = budget.lend(PLACES_OF_SMALL, |budget| by_search(case, model, budget));
        debug_assert!(agrees(case, model, &verdict), "{} of {:#?}: {verdict:?}", model.id(), case.history);
        if !matches!(verdict, Verdict::Undecided { reason: Reason::Budget }) {
            return verdict;
        }
    }
    match sift(case, model, &mut budget.beside(u64::MAX)) {
        Some(Sifted::Valid(order)) if order.is_empty() => Verdict::Valid { witness: Vec::new() },
        Some(Sifted::Valid(order)) => Verdict::Valid { witness: vec![Witness { process: None, order }] },
        Some(Sifted::Invalid(places)) => Verdict::Invalid { conflict: smallest(case, model, places, budget) },
        None if is_small || !Model::ALL.contains(&model) || matches!(model, Model::Linearizable | Model::Eventual) => {
            by_search(case, model, budget)
        }
        // These models depend on which increments a read observed, and a large history has too many possibilities.
        None if case.object == Object::Counter
            && matches!(model, Model::MonotonicWrites | Model::WritesFollowReads)
            && by_size(case, Model::Linearizable, &mut budget.beside(budget.left / 2)).is_valid() != Some(true) =>
        {
            Verdict::Undecided { reason: Reason::Ambiguous }
        }
        // A linearizable history satisfies every single-operation model.
        None => match budget.lend(budget.left / 2, |budget| by_size(case, Model::Linearizable, budget)) {
            Verdict::Valid { witness } => Verdict::Valid { witness },
            Verdict::Invalid { .. } | Verdict::Undecided { .. } if case.history.operations().len() > ORDERED_MAX => {
                Verdict::Undecided { reason: Reason::Budget }
            }
            Verdict::Invalid { .. } | Verdict::Undecided { .. } => by_search(case, model, budget),
        },
    }
}

/// Returns whether the fast path agrees with `verdict`, or either of them is undecided.
fn agrees(case: Case<'_>, model: Model, verdict: &Verdict) -> bool {
    let holds = sift(case, model, &mut Budget::default()).map(|sifted| matches!(sifted, Sifted::Valid(_)));
    holds.is_none() || verdict.is_valid().is_none() || holds == verdict.is_valid()
}

/// Shrinks the conflict at `indices` to a minimal one.
fn smallest(case: Case<'_>, model: Model, places: Vec<usize>, budget: &Budget<'_>) -> Vec<usize> {
    // Without the writes that built it, any read of a list or set would be a conflict by itself.
    if places.len() > SMALL || matches!(case.object, Object::ListAppend | Object::Set) {
        return places;
    }
    let history = case.history.only(&places);
    match by_search(Case { history: &history, ..case }, model, &mut budget.beside(PLACES_OF_FEW)) {
        Verdict::Invalid { conflict } => conflict.into_iter().map(|place| places[place]).collect(),
        Verdict::Valid { .. } | Verdict::Undecided { .. } => places,
    }
}

fn by_search(case: Case<'_>, model: Model, budget: &mut Budget<'_>) -> Verdict {
    match model {
        Model::Linearizable => total::linearizable(case, budget),
        Model::StrictSerializable
        | Model::Serializable
        | Model::SnapshotIsolation
        | Model::ReadCommitted
        | Model::ReadUncommitted => dependencies::judge(case, model, budget),
        Model::Sequential => total::sequential(case, budget),
        Model::Causal => causal::causal(case, budget),
        Model::Pram => causal::pram(case, budget),
        Model::ReadYourWrites => sessions::read_your_writes(case, budget),
        Model::MonotonicReads => sessions::monotonic_reads(case, budget),
        Model::MonotonicWrites => sessions::monotonic_writes(case, budget),
        Model::WritesFollowReads => sessions::writes_follow_reads(case, budget),
        Model::Eventual => convergence::eventual(case, budget),
    }
}

/// Checks every model that applies to the object type, each with its own copy of `budget`. A model implied by a
/// stronger one that holds is not checked again.
pub fn judge_all(case: Case<'_>, budget: Budget<'_>) -> Vec<(Model, Verdict)> {
    let mut verdicts: Vec<(Model, Verdict)> = Vec::new();
    while judge_next(case, &mut verdicts, budget) {}
    verdicts
}

/// Checks the next model and appends its verdict, so that a caller can interleave other work. Returns `false` once all
/// models have been checked.
pub fn judge_next(case: Case<'_>, verdicts: &mut Vec<(Model, Verdict)>, budget: Budget<'_>) -> bool {
    let Some(model) = Model::of(case.object).get(verdicts.len()).copied() else { return false };
    let implied =
        verdicts.iter().any(|(stronger, verdict)| stronger.is_at_least(model) && verdict.is_valid() == Some(true));
    let verdict = if implied { Verdict::Valid { witness: Vec::new() } } else { judge(case, model, &mut { budget }) };
    verdicts.push((model, verdict));
    true
}
