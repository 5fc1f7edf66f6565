//! Executes the steps of a [`Timeline`] again, to collect the [markers](crate::trace!) that they pass.

use super::Timeline;
use crate::{AnyWorld, Edit, Journal, Moment, StepId, Trace};
use core::iter::Peekable;

impl Timeline {
    /// Executes the current branch from step `first`, and calls `visit` with the world after each step and the step's
    /// traces, until `visit` returns `false` or the run ends.
    ///
    /// Past the tip it executes what the branch will do, including its scheduled edits. It records nothing and does not
    /// move the cursor. It skips the initial boots: to trace those, boot a world with [`Journal::tracing`].
    pub fn trace_from(&self, first: StepId, visit: &mut dyn FnMut(&AnyWorld, Vec<Trace>) -> bool) {
        let Some(mut rerun) = self.rerun_from(first) else { return };
        let mut journal = Journal::tracing();
        while rerun.step(&mut journal) && visit(rerun.world(), journal.take_traces()) {}
    }

    /// Returns a copy of the current branch just before step `first`. The copy is never earlier than the end of the
    /// initial boots, nor later than the tip.
    pub fn rerun_from(&self, first: StepId) -> Option<Rerun<'_>> {
        let first = first.max(StepId(self.boots()));
        let world = match self.record(first) {
            Some(record) => self.replayed(self.current, first, record.time)?,
            None => self.tip().clone(),
        };
        let scheduled: ScheduledEdits<'_> = Box::new(self.scheduled(self.current));
        Some(Rerun { timeline: self, world, scheduled: scheduled.peekable() })
    }
}

type ScheduledEdits<'a> = Box<dyn Iterator<Item = (Moment, &'a Edit)> + 'a>;

/// A copy of a timeline's current branch, which is executed without changing the timeline.
pub struct Rerun<'a> {
    timeline: &'a Timeline,
    world: AnyWorld,
    scheduled: Peekable<ScheduledEdits<'a>>,
}

impl Rerun<'_> {
    /// Executes the next step, also past the tip. Returns `false` if the run has ended.
    pub fn step(&mut self, journal: &mut Journal) -> bool {
        if self.world.steps() < self.timeline.tip().steps() {
            self.timeline.replay_into(self.timeline.current, &mut self.world, journal)
        } else {
            step_past_tip(&mut self.world, &mut self.scheduled, journal)
        }
    }

    /// Returns the world after the steps so far.
    pub fn world(&self) -> &AnyWorld {
        &self.world
    }
}

/// Applies the next scheduled edit if it is due, or else processes the next event. Returns `false` if there is neither.
fn step_past_tip<'a>(
    world: &mut AnyWorld,
    scheduled: &mut Peekable<impl Iterator<Item = (Moment, &'a Edit)>>,
    journal: &mut Journal,
) -> bool {
    while let Some((moment, edit)) = scheduled.next_if(|(moment, _)| !world.is_due(*moment)) {
        world.idle_until(moment.time.max(world.time()));
        if world.apply(edit, journal).is_ok() {
            return true;
        }
    }
    world.step(journal)
}
