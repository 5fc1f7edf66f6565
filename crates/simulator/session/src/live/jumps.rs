//! Moves the cursor to the next or previous notable event.

use super::run::LiveRun;
use crate::api::Direction;
use crate::scenario::slices::{after_item, complete};
use crate::{ErrorMessage, SessionError};
use consistory_kernel::{AnyWorld, Journal, MS, Moment, StepId, Time};
use consistory_scene::Arg;

/// How far to simulate ahead in search of a notable event, in microseconds.
const HORIZON: Time = 5_000 * MS;
/// Among more nodes than these, that simulation can outlast a frame.
const FEW_NODES_MAX: u16 = 16;

impl LiveRun {
    /// If a jump forward would have to simulate a large cluster, returns a search in slices for the time to seek instead.
    pub fn search_ahead(&self) -> Option<impl Future<Output = Result<Time, SessionError>> + use<>> {
        let (timeline, world) = (&self.timeline, self.timeline.world());
        let is_open = self.marked_from(world.steps()).is_none() && timeline.next_scheduled().is_none();
        let is_long = is_open && self.setup.nodes > FEW_NODES_MAX;
        let search = is_long.then(|| first_marked(timeline.tip().clone(), world.time() + HORIZON))?;
        Some(async { search.await.ok_or_else(nothing_notable_ahead) })
    }

    pub(super) fn jump(&mut self, direction: Direction) -> Result<(), SessionError> {
        let steps = self.timeline.world().steps();
        match direction {
            Direction::Back => match self.marked_before(steps) {
                Some(step) => self.timeline.seek_step(step),
                None => self.timeline.seek(Moment::after(0)),
            },
            Direction::Forward => {
                let has_scheduled = self.timeline.next_scheduled().is_some();
                // A scheduled edit changes what follows it, so the search continues from each in turn.
                while self.marked_from(steps).is_none()
                    && let Some(scheduled) = self.timeline.next_scheduled()
                {
                    let ahead = complete(first_marked(self.timeline.tip().clone(), scheduled)).unwrap_or(scheduled);
                    self.timeline.seek(Moment::after(ahead));
                }
                if self.marked_from(steps).is_none() {
                    match complete(first_marked(self.timeline.tip().clone(), self.timeline.world().time() + HORIZON)) {
                        Some(ahead) => self.timeline.seek(Moment::after(ahead)),
                        // The cursor has moved to the last scheduled edit, and an error would notify no view of that.
                        None if has_scheduled => {}
                        None => return Err(nothing_notable_ahead()),
                    }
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
}

/// Returns the time of the first notable event until `limit`. It simulates a clone, so an idle run is not extended.
async fn first_marked(mut world: AnyWorld, limit: Time) -> Option<Time> {
    let mut journal = Journal::from_step(world.steps());
    while world.next_time().is_some_and(|next| next <= limit) && world.step(&mut journal) {
        if journal.marked().next().is_some() {
            return Some(world.time());
        }
        after_item(world.steps().0 as usize).await;
    }
    None
}

fn nothing_notable_ahead() -> SessionError {
    SessionError::new(ErrorMessage::NothingAhead.text().with("time", Arg::Time(HORIZON)))
}
