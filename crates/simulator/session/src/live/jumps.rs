//! Moves the cursor to the next or previous notable event.

use super::run::LiveRun;
use crate::api::Direction;
use crate::scenario::slices::{after_item, complete};
use crate::{ErrorMessage, SessionError};
use consistory_kernel::{Journal, MS, Moment, StepId, Time};
use consistory_scene::Arg;
use std::collections::VecDeque;

/// How far to simulate ahead in search of a notable event, in microseconds.
const HORIZON: Time = 5_000 * MS;
/// Among more nodes than these, that simulation can outlast a frame.
const FEW_NODES_MAX: u16 = 16;

impl LiveRun {
    /// If a jump forward could outlast a frame, returns a search in slices for the time to seek instead.
    pub fn search_ahead(&self) -> Option<impl Future<Output = Result<Time, SessionError>> + use<>> {
        let world = self.timeline.world();
        let has_late_edit = self.last_scheduled().is_some_and(|time| time > world.time() + HORIZON);
        let is_long = self.setup.nodes > FEW_NODES_MAX || has_late_edit;
        (is_long && self.marked_from(world.steps()).is_none()).then(|| self.time_ahead())
    }

    pub(super) fn jump(&mut self, direction: Direction) -> Result<(), SessionError> {
        let steps = self.timeline.world().steps();
        match direction {
            Direction::Back => match self.marked_before(steps) {
                Some(step) => self.timeline.seek_step(step),
                None => self.timeline.seek(Moment::after(0)),
            },
            Direction::Forward => {
                if self.marked_from(steps).is_none() {
                    let ahead = complete(self.time_ahead())?;
                    self.timeline.seek(Moment::after(ahead));
                }
                if let Some(step) = self.marked_from(steps) {
                    self.timeline.seek_step(step);
                }
            }
        }
        Ok(())
    }

    /// Returns the last marked step before the cursor, excluding the step that was just executed.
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

    fn last_scheduled(&self) -> Option<Time> {
        let (moment, _) = self.timeline.scheduled(self.timeline.current()).last()?;
        Some(moment.time.max(self.timeline.tip().time()))
    }

    /// Returns the time of the next notable event, or else that of the last scheduled edit. Beyond the tip it simulates a
    /// clone, so an idle run is not extended.
    pub(crate) fn time_ahead(&self) -> impl Future<Output = Result<Time, SessionError>> + use<> {
        let known =
            self.marked_from(self.timeline.world().steps()).and_then(|step| Some(self.timeline.record(step)?.time));
        let (mut world, last) = (self.timeline.tip().clone(), self.last_scheduled());
        let limit = last.unwrap_or(self.timeline.world().time()) + HORIZON;
        let scheduled = self.timeline.scheduled(self.timeline.current());
        let mut scheduled: VecDeque<_> = scheduled.map(|(moment, edit)| (moment, edit.clone())).collect();
        async move {
            let mut journal = Journal::from_step(world.steps());
            while known.is_none() && journal.marked().next().is_none() {
                if let Some((moment, edit)) = scheduled.pop_front_if(|(moment, _)| !world.is_due(*moment)) {
                    world.idle_until(moment.time);
                    // The timeline also skips an edit that does not apply.
                    _ = world.apply(&edit, &mut journal);
                } else if world.next_time().is_none_or(|next| next > limit) || !world.step(&mut journal) {
                    let nothing = || ErrorMessage::NothingAhead.text().with("time", Arg::Time(HORIZON));
                    return last.ok_or_else(|| SessionError::new(nothing()));
                }
                after_item(world.steps().0 as usize).await;
            }
            Ok(known.unwrap_or(world.time()))
        }
    }
}
