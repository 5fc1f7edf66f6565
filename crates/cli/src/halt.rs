//! Reports runs that stopped at a resource limit.

use crate::output::{Status, in_english, note};
use consistory_kernel::StepId;
use consistory_session::views::halt::Halt;
use consistory_session::{Command, Session};

/// Moves the cursor to the end of what a single run simulated, and returns its halt if a limit ended it.
pub(crate) fn seek_end(session: &mut dyn Session) -> Option<Halt> {
    let halt = session.as_run().and_then(|run| Halt::of(run.timeline()));
    // Seeking to a recorded step, or to the end, cannot fail.
    let _ = session.apply(Command::SeekStep { step: halt.map_or(StepId::NONE, |halt| halt.step) });
    halt
}

/// Returns the sentence that says when and why a run stopped.
pub(crate) fn describe(halt: Halt) -> String {
    in_english(&halt.sentence())
}

/// Reports a halt on standard error, for a command whose output has no place for it. Returns the exit status.
pub(crate) fn report(halt: Option<Halt>) -> Status {
    let Some(halt) = halt else { return Status::Success };
    note(&format!("{} The output ends there.", describe(halt)));
    Status::Violated
}
