//! Steps and jumps across several runs on one clock, to the next or previous event of any of them.

use crate::SessionError;
use crate::api::{Command, ComparedRun, Direction};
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

/// Returns the time of the next or previous notable event of any run. May move the cursors as a side effect.
pub(super) fn jump(entries: &[ComparedRun], now: Time, direction: Direction) -> Result<Time, SessionError> {
    if direction == Direction::Back {
        let mut last = 0;
        for entry in entries {
            let marks = entry.session.borrow().timeline().marks;
            let before = marks.iter().map(|mark| mark.time).filter(|time| *time < now);
            last = before.max().unwrap_or(0).max(last);
        }
        return Ok(last);
    }
    let mut next: Result<Time, SessionError> = Ok(Time::MAX);
    for entry in entries {
        let mut session = entry.session.borrow_mut();
        // A run with no notable event ahead is ignored, unless no run has one.
        let found = session.apply(Command::Jump(Direction::Forward)).map(|_| session.now());
        next = match (next, found) {
            (Ok(next), Ok(found)) => Ok(next.min(found)),
            (Err(_) | Ok(Time::MAX), found) => found,
            (next, Err(_)) => next,
        };
    }
    next
}
