//! Solves ordering problems, and shrinks an unsolvable one to a minimal set of conflicting operations.

use super::dfs::{SearchResult, search};
use super::problem::Problem;
use super::relax::relax;
use super::saturate::saturate;
use crate::Budget;
use crate::bitset::BitSet;
use std::collections::BTreeSet;

/// Search steps allowed for one attempt to drop operations from a conflict.
const ATTEMPT_STEPS: u64 = 10_000;

/// Search steps allowed for all attempts. Operations not tried by then stay in the conflict.
const TOTAL_STEPS: u64 = 300_000;

/// Saturates a copy of `problem` and searches it for a valid order.
pub(crate) fn solve(problem: &Problem<'_>, budget: &mut Budget<'_>) -> SearchResult {
    let mut problem = problem.clone();
    saturate(&mut problem, budget);
    search(&problem, &[], budget)
}

/// Returns a minimal conflict of an unsolvable problem, as indices into the history.
///
/// A dropped operation is relaxed rather than removed: it may have taken effect at any time. The remaining operations
/// therefore conflict regardless of what the others did.
pub(crate) fn conflict(problem: &Problem<'_>, reached: &[usize], budget: &Budget<'_>) -> Vec<usize> {
    if !budget.wants_conflict() {
        return Vec::new();
    }
    let mut budget = budget.for_conflict(TOTAL_STEPS);
    let count = problem.items.len();
    let reached = BitSet::with_members(count, reached.iter().copied());
    let strict =
        if contradicts(problem, &reached, &mut budget) { reached } else { BitSet::with_members(count, 0..count) };
    minimize(problem, &strict, &mut budget)
}

/// Minimises the `claimed` conflict. Returns it unchanged if the search cannot confirm it.
pub(crate) fn minimize_claimed(problem: &Problem<'_>, claimed: &[usize], budget: &Budget<'_>) -> Vec<usize> {
    let mut budget = budget.for_conflict(TOTAL_STEPS);
    let indices = problem.items.iter().enumerate().filter(|(_, item)| claimed.contains(&item.id));
    let strict = BitSet::with_members(problem.items.len(), indices.map(|(index, _)| index));
    if contradicts(problem, &strict, &mut budget) { minimize(problem, &strict, &mut budget) } else { claimed.to_vec() }
}

/// Minimises the conflicting items in `strict`, and returns their indices in the history.
fn minimize(problem: &Problem<'_>, strict: &BitSet, budget: &mut Budget<'_>) -> Vec<usize> {
    let minimal = shrink_conflict(strict.iter().collect(), budget, |items, budget| {
        contradicts(problem, &BitSet::with_members(problem.items.len(), items.iter().copied()), budget)
    });
    minimal.into_iter().map(|item| problem.items[item].id).collect()
}

/// Shrinks `chosen` to a minimal subset for which `contradicts` still holds, or until the budget runs out.
pub(crate) fn shrink_conflict(
    mut chosen: Vec<usize>,
    budget: &mut Budget<'_>,
    contradicts: impl Fn(&[usize], &mut Budget<'_>) -> bool,
) -> Vec<usize> {
    let mut size = chosen.len().div_ceil(2);
    while size > 0 && budget.has_time() {
        let mut end = chosen.len();
        // Try the latest operations first, because a conflict is detected at its last one.
        while end > 0 && budget.has_time() {
            let start = end.saturating_sub(size);
            let smaller = [&chosen[..start], &chosen[end..]].concat();
            if contradicts(&smaller, budget) {
                chosen = smaller;
            }
            end = start;
        }
        size = if size == 1 { 0 } else { size.div_ceil(2) };
    }
    chosen
}

fn contradicts(problem: &Problem<'_>, strict: &BitSet, budget: &mut Budget<'_>) -> bool {
    if !budget.has_time() {
        return false;
    }
    let found = budget.with_limit(ATTEMPT_STEPS, |budget| solve(&relax(problem, strict), budget));
    matches!(found, SearchResult::Unsolvable { .. })
}

/// Merges conflicts that only together rule out every alternative.
pub(crate) fn union(conflicts: Vec<Vec<usize>>) -> Vec<usize> {
    let all: BTreeSet<usize> = conflicts.into_iter().flatten().collect();
    all.into_iter().collect()
}
