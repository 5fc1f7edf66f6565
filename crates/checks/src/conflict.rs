//! Solves ordering problems, and shrinks an unsolvable one to a minimal set of conflicting operations.

use crate::Budget;
use crate::bits::Bits;
use crate::saturate::saturate;
use crate::search::{Found, search};
use crate::task::Task;
use std::collections::BTreeSet;

/// Search steps allowed for one attempt to drop operations from a conflict.
const ATTEMPT: u64 = 10_000;

/// Search steps allowed for all attempts. Operations not tried by then stay in the conflict.
const ALL_ATTEMPTS: u64 = 300_000;

/// Saturates a copy of `problem` and searches it for a valid order.
pub(crate) fn solve(task: &Task<'_>, budget: &mut Budget<'_>) -> Found {
    let mut task = task.clone();
    saturate(&mut task);
    search(&task, budget)
}

/// Returns a minimal conflict of an unsolvable problem, as indices into the history.
///
/// A dropped operation is relaxed rather than removed: it may have taken effect at any time. The remaining operations
/// therefore conflict regardless of what the others did.
pub(crate) fn conflict(task: &Task<'_>, reached: &[usize], budget: &Budget<'_>) -> Vec<usize> {
    let mut budget = budget.beside(ALL_ATTEMPTS);
    let count = task.items.len();
    let reached = Bits::of(count, reached.iter().copied());
    let strict = if contradicts(task, &reached, &mut budget) { reached } else { Bits::of(count, 0..count) };
    fewest(task, strict, &mut budget)
}

/// Minimises the `claimed` conflict. Returns it unchanged if the search cannot confirm it.
pub(crate) fn fewer(task: &Task<'_>, said: &[usize]) -> Vec<usize> {
    let mut budget = Budget::of(ALL_ATTEMPTS);
    let places = task.items.iter().enumerate().filter(|(_, item)| said.contains(&item.id));
    let strict = Bits::of(task.items.len(), places.map(|(place, _)| place));
    if contradicts(task, &strict, &mut budget) { fewest(task, strict, &mut budget) } else { said.to_vec() }
}

/// Minimises the conflicting items in `strict`, and returns their indices in the history.
fn fewest(task: &Task<'_>, mut strict: Bits, budget: &mut Budget<'_>) -> Vec<usize> {
    let mut size = strict.iter().count().div_ceil(2);
    while size > 0 && budget.has_time() {
        let items: Vec<usize> = strict.iter().collect();
        // Try the latest operations first, because a conflict is detected at its last operation.
        for chunk in items.rchunks(size) {
            if !budget.has_time() {
                break;
            }
            let mut fewer = strict.clone();
            for item in chunk {
                fewer.remove(*item);
            }
            if contradicts(task, &fewer, budget) {
                strict = fewer;
            }
        }
        size = if size == 1 { 0 } else { size.div_ceil(2) };
    }
    strict.iter().map(|item| task.items[item].id).collect()
}

fn contradicts(task: &Task<'_>, strict: &Bits, budget: &mut Budget<'_>) -> bool {
    let found = budget.lend(ATTEMPT, |budget| solve(&task.relaxed(strict), budget));
    matches!(found, Found::Nothing { .. })
}

/// Merges conflicts that only together rule out every alternative.
pub(crate) fn union(conflicts: Vec<Vec<usize>>) -> Vec<usize> {
    let all: BTreeSet<usize> = conflicts.into_iter().flatten().collect();
    all.into_iter().collect()
}
