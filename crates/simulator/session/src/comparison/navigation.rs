//! Steps and jumps across several runs on one clock, to the next or previous event of any of them.

use crate::api::{Command, ComparedRun, ComparisonRun, Direction};
use crate::{LiveRun, SessionError};
use consistory_kernel::Time;

/// Returns the time of the next event of any run.
pub(super) fn next_event(entries: &[ComparedRun]) -> Option<Time> {
    entries.iter().filter_map(|entry| entry.session.borrow().next_event()).min()
}

/// Returns the target of a step back: the time of the second-to-last event. Moves the cursors as a side effect.
pub(super) fn step_back(entries: &[ComparedRun], now: Time) -> Result<Time, SessionError> {
    let Some(last) = last_event(entries, now.saturating_add(1))? else { return Ok(0) };
    Ok(last_event(entries, last)?.unwrap_or(0))
}

/// Returns the time of the last event of any run before `before`.
fn last_event(entries: &[ComparedRun], before: Time) -> Result<Option<Time>, SessionError> {
    let Some(until) = before.checked_sub(1) else { return Ok(None) };
    let mut last = None;
    for entry in entries {
        let mut session = entry.session.borrow_mut();
        session.apply(Command::Seek { to: until })?;
        let steps = session.step();
        session.apply(Command::Step(Direction::Back))?;
        // A run at its start cannot step back.
        if session.step() != steps {
            last = last.max(session.next_event());
        }
    }
    Ok(last)
}

/// Returns the time of the last notable event of any run before `now`.
pub(super) fn last_notable(entries: &[ComparedRun], now: Time) -> Time {
    let marks = entries.iter().flat_map(|entry| entry.session.borrow().timeline().marks);
    marks.map(|mark| mark.time).filter(|time| *time < now).max().unwrap_or(0)
}

impl ComparisonRun {
    /// Searches in slices for the time of the next notable event of any run. Fails only if no run has one.
    pub fn search_ahead(&self) -> impl Future<Output = Result<Time, SessionError>> + use<> {
        let search = |entry: &ComparedRun| entry.session.borrow().as_run().map(LiveRun::time_ahead);
        let searches: Vec<_> = self.entries.iter().filter_map(search).collect();
        async {
            let mut found = Vec::new();
            for search in searches {
                found.push(search.await);
            }
            found.into_iter().min_by_key(|time| *time.as_ref().unwrap_or(&Time::MAX)).expect("a comparison has runs")
        }
    }
}
