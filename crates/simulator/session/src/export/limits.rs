//! The size of the largest run that each format is written for.

use crate::{ErrorMessage, Session, SessionError};
use consistory_scene::IntoArg;

const TRACE_EVENTS_MAX: usize = 2_000_000;
/// For the formats that describe every event in words first, which takes some hundred bytes each.
const DESCRIBED_EVENTS_MAX: usize = 500_000;
const MERMAID_EVENTS_MAX: usize = 100_000;
/// The maximum of events times processes in a `ShiViz` log, where each event has a vector clock.
const CLOCK_ENTRIES_MAX: usize = 10_000_000;
const SLIDES_MAX: usize = 1_000;

/// An export whose size grows with the length of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// [`super::trace`].
    Trace,
    /// [`super::shiviz`].
    Shiviz,
    /// [`super::mermaid`].
    Mermaid,
    /// [`super::svg::diagram`].
    SpaceTime,
    /// One picture of [`super::svg::Slides`] per step of the walkthrough.
    Slides,
}

impl Format {
    /// Checks that the current branch of a run is small enough for this format, before anything is written.
    ///
    /// # Errors
    ///
    /// If it is too large. The message names the limit.
    pub fn check(self, session: &dyn Session) -> Result<(), SessionError> {
        // A comparison is exported as one picture.
        let Some(run) = session.as_run() else { return Ok(()) };
        let world = run.timeline().tip();
        let events = usize::try_from(world.steps().0).unwrap_or(usize::MAX);
        let processes = world.process_ids().count();
        let (problem, count, max) = match self {
            Self::Trace => (ErrorMessage::TooManyEvents.text(), events, TRACE_EVENTS_MAX),
            Self::Mermaid => (ErrorMessage::TooManyEvents.text(), events, MERMAID_EVENTS_MAX),
            Self::Shiviz if processes > CLOCK_ENTRIES_MAX / DESCRIBED_EVENTS_MAX => {
                let problem = ErrorMessage::TooManyClocks.text().with("processes", processes.into_arg());
                (problem, events, CLOCK_ENTRIES_MAX / processes)
            }
            Self::Shiviz | Self::SpaceTime => (ErrorMessage::TooManyEvents.text(), events, DESCRIBED_EVENTS_MAX),
            Self::Slides => (ErrorMessage::TooManySlides.text(), session.all_steps().len(), SLIDES_MAX),
        };
        if count <= max { Ok(()) } else { Err(SessionError::new(problem.with("most", max.into_arg()))) }
    }
}
