//! [`Player`]: executes a copy of a run, event by event.

use super::past::Advance;
use crate::live::LiveRun;
use consistory_kernel::{AnyWorld, Edit, Journal, Moment, RuleState, StepId, Time};
use std::collections::VecDeque;

/// A world with the edits that are still to be applied to it.
#[derive(Clone)]
pub(crate) struct Player {
    pub(crate) world: AnyWorld,
    edits: VecDeque<(Moment, Edit)>,
}

impl Player {
    /// Creates a player that starts after a step of the current branch. If `step` is `None` or has not happened, it
    /// starts right after the nodes have booted.
    pub(crate) fn after(run: &LiveRun, step: Option<StepId>) -> Option<Self> {
        let timeline = run.timeline();
        let after_boots = Moment { time: 0, ties: 0 };
        let start = || timeline.world_at(timeline.current(), after_boots);
        let world = step.and_then(|step| timeline.world_after(step)).or_else(start)?;
        let past_edit_count = timeline.attempts().partition_point(|attempt| attempt.step < world.steps());
        Some(Self { world, edits: run.all_edits().into_iter().skip(past_edit_count).collect() })
    }

    pub(crate) fn has_edits(&self) -> bool {
        !self.edits.is_empty()
    }

    /// Returns the next edit, if it precedes the next event.
    pub(crate) fn due_edit(&self) -> Option<&(Moment, Edit)> {
        let has_event_before = |moment: Moment| self.world.is_due(moment);
        self.edits.front().filter(|(moment, _)| !has_event_before(*moment))
    }

    /// Returns the time of the next event or edit.
    pub(crate) fn next_time(&self) -> Option<Time> {
        self.due_edit().map(|(moment, _)| moment.time.max(self.world.time())).or_else(|| self.world.next_time())
    }

    /// Executes the next event or edit. Returns `None` if there is neither. A fault counts as an event.
    pub(crate) fn step(&mut self, journal: &mut Journal) -> Option<Advance> {
        if self.due_edit().is_none() {
            return self.world.step(journal).then_some(Advance::Event);
        }
        let (moment, edit) = self.edits.pop_front()?;
        self.world.run_to(moment, journal);
        Some(if self.world.apply(&edit, journal).is_ok() { Advance::Edit(edit) } else { Advance::Skipped })
    }

    /// Executes events and edits until `step` is the next step, or until nothing is left to execute.
    pub(crate) fn play_to(&mut self, step: StepId, journal: &mut Journal) {
        while self.world.steps() < step && self.step(journal).is_some() {}
    }

    /// Enables the protocol rule that a mutant disables, for the rest of the run. Later edits cannot disable it again.
    pub(crate) fn enable_rule(&mut self, mutant: u8) {
        let enable = Edit::Rule(mutant, RuleState::On);
        for (moment, edit) in &mut self.edits {
            // `ties` is the number of steps with the same time that precede an edit. Enabling the rule adds one step at
            // the current time, so the remaining edits with this time have one more step before them.
            if moment.time == self.world.time() {
                moment.ties = moment.ties.saturating_add(1);
            }
            if matches!(edit, Edit::Rule(other, _) if *other == mutant) {
                *edit = enable.clone();
            }
        }
        // This fails only if the run has halted. A halted run has no further events, so the error does not matter.
        let _ = self.world.apply(&enable, &mut Journal::disabled());
    }
}
