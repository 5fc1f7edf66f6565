//! Removes and restores actions, and returns to an earlier state. Where the past changes, the run gets a new branch.

use super::plan::{ActionId, Author, Plan};
use crate::SessionError;
use crate::live::LiveRun;
use crate::live::baseline::Baseline;
use crate::live::run::Origin;
use crate::scenario::{Narration, slices};
use crate::what_if::Actions;
use consistory_kernel::{BranchId, Edit, Moment, StepId};

/// A change to the list of a run's actions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Revision {
    /// Removes an action of the user.
    Remove(ActionId),
    /// Drops one edit of the script, by its index in the plan.
    Drop(usize),
    /// Drops what is still to come from the script.
    DropAll,
    /// Puts back everything that was dropped.
    RestoreAll,
}

/// A snapshot of a run's actions, narration and cursor. The run can be restored to it later.
pub struct Checkpoint {
    branch: BranchId,
    plan: Plan,
    cursor: Moment,
    origin: Origin,
    captions: Narration,
    baseline: Baseline,
}

impl LiveRun {
    /// Returns the present state.
    pub fn checkpoint(&self) -> Checkpoint {
        Checkpoint {
            branch: self.timeline.current(),
            plan: self.plan(),
            cursor: self.timeline.moment(),
            origin: self.origin.clone(),
            captions: self.captions.clone(),
            baseline: self.baseline.clone(),
        }
    }

    /// Returns to one of this run's checkpoints.
    pub fn restore(&mut self, checkpoint: Checkpoint) {
        self.origin = checkpoint.origin;
        self.captions = checkpoint.captions;
        self.baseline = checkpoint.baseline;
        self.timeline.switch(checkpoint.branch);
        self.follow(checkpoint.plan, checkpoint.cursor);
    }

    /// Changes the list of actions, and replays the run with the new list up to the cursor.
    ///
    /// # Errors
    /// If the run cannot be started again.
    pub fn revise(&mut self, revision: Revision) -> Result<(), SessionError> {
        let mut plan = self.plan();
        let past_count = self.past_item_count(&plan);
        // An item that belongs to no action of the user comes from the script. The `author` field of a script item also
        // records whether the item is dropped.
        let script_items = plan.items.iter_mut().enumerate().filter(|(_, item)| item.action().is_none());
        for (index, item) in script_items {
            item.author = match revision {
                Revision::Drop(chosen) if index == chosen => Author::Dropped,
                Revision::DropAll if index >= past_count => Author::Dropped,
                Revision::RestoreAll if item.is_dropped() => Author::Restored,
                _ => item.author,
            };
        }
        if let Revision::Remove(id) = revision {
            plan.items.retain(|item| item.action() != Some(id));
        }
        // Message ids shift in the changed run, so faults on single messages must find their targets again.
        if plan.active().any(|item| matches!(item.edit, Edit::Message(..))) {
            // `complete` runs the asynchronous search to its end without yielding.
            plan = slices::complete(Actions::of(self).retargeted(plan))?;
        }
        self.follow(plan, self.timeline.moment());
        Ok(())
    }

    /// Makes the run follow a plan, and moves the cursor to `cursor`. The run stays on the current branch if what has
    /// been simulated agrees with the plan. Otherwise it gets a new branch.
    pub(super) fn follow(&mut self, plan: Plan, cursor: Moment) {
        let edits = plan.edits();
        // An *attempt* is an edit that the branch has either applied or skipped.
        let attempts = self.timeline.attempts();
        // Count the edits at the start of the plan that the branch has already attempted, at the planned moments.
        let agreeing_count = attempts
            .iter()
            .zip(&edits)
            .take_while(|(attempt, (moment, edit))| attempt.moment == *moment && attempt.edit.digest() == edit.digest())
            .count();
        // After those edits, the branch can depart from the plan in two ways. It may have attempted an edit that is not
        // the next planned edit. Or it may have been simulated beyond the moment of the next planned edit.
        let unplanned_at = attempts.get(agreeing_count).map(|attempt| attempt.moment);
        let planned_at = edits.get(agreeing_count).map(|(moment, _)| *moment);
        let missed_at = planned_at.filter(|moment| *moment < self.timeline.tip().moment());
        if let Some(departure) = unplanned_at.into_iter().chain(missed_at).min() {
            // Branch off just before the time of the departure, or at the start if that time is zero.
            match departure.time.checked_sub(1) {
                Some(previous_instant) => self.timeline.seek(Moment::after(previous_instant)),
                None => self.timeline.seek_step(StepId(0)),
            }
            self.timeline.branch_off();
        }
        // Branching off may have discarded some of the agreeing attempts. Schedule the plan from the first edit that
        // the current branch has not attempted.
        let attempted_count = self.timeline.attempts().len().min(agreeing_count);
        let branch = self.timeline.current();
        self.timeline.schedule(branch, edits[attempted_count..].to_vec());
        self.seek(cursor);
        self.keep_plan(plan);
    }
}
