//! The way to the next notable event, and to the one before.

use super::LiveRun;
use crate::api::Direction;
use crate::error::Problem;
use consistory_kernel::{Journal, MS, Moment, StepId, Time};
use consistory_scene::{Arg, Text};

/// How far "next notable event" looks ahead in virtual time when nothing notable is known yet.
const HORIZON: Time = 5_000 * MS;

impl LiveRun {
    pub(super) fn jump(&mut self, direction: Direction) -> Result<(), Problem> {
        let steps = self.timeline.world().steps();
        match direction {
            Direction::Back => {
                let before = self.marked_before(steps);
                match before {
                    Some(step) => self.timeline.seek_step(step),
                    None => self.timeline.seek(Moment::after(0)),
                }
            }
            Direction::Forward => {
                if self.marked_from(steps).is_none() {
                    let ahead = self.marked_ahead().ok_or_else(nothing_ahead)?;
                    self.timeline.seek(Moment::after(ahead));
                }
                if let Some(step) = self.marked_from(steps) {
                    self.timeline.seek_step(step);
                }
            }
        }
        Ok(())
    }

    /// When something notable happens next after all that is known, tried in a copy: a run that only waits stays where
    /// it is.
    fn marked_ahead(&self) -> Option<Time> {
        let mut world = self.timeline.tip().clone();
        let limit = self.timeline.world().time() + HORIZON;
        let mut journal = Journal::from_step(world.steps());
        while world.next_time().is_some_and(|next| next <= limit) && world.step(&mut journal) {
            if journal.marked().next().is_some() {
                return Some(world.time());
            }
        }
        None
    }

    /// The last marked step whose effect the cursor does not stand right behind.
    fn marked_before(&self, steps: StepId) -> Option<StepId> {
        let path = self.timeline.path();
        path.iter().rev().find_map(|segment| {
            let marked = segment.journal.marked().rev().map(|note| note.step);
            marked.into_iter().find(|step| *step < segment.until && step.0 + 1 < steps.0)
        })
    }

    fn marked_from(&self, steps: StepId) -> Option<StepId> {
        let path = self.timeline.path();
        path.iter().find_map(|segment| {
            let mut marked = segment.journal.marked().map(|note| note.step);
            marked.find(|step| *step >= steps && *step < segment.until)
        })
    }
}

fn nothing_ahead() -> Problem {
    Problem::new(Text::key("problem.nothing_ahead").with("time", Arg::Time(HORIZON)))
}
