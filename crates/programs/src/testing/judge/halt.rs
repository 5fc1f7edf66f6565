//! The errors and limits that halt a run.

use super::{Failure, LOGS_MAX};
use crate::host::{Host, fault, last_logs};
use crate::testing::figures::rounded;
use consistory_kernel::{Journal, Limit, World};
use consistory_scene::Text;
use consistory_session::views::halt::Halt;
use consistory_session::words::args::{nested, plain};

/// Each repetition of these would block the page for up to seconds, so their runs are not shrunk.
const SLOW_ERRORS: [&str; 5] =
    ["program.error.flood", "program.error.time", "program.error.work", "program.error.memory", "program.error.volume"];

/// Returns the error or the limit that has halted a run. `journal` has its last step.
pub(in crate::testing) fn halt(world: &World<Host>, journal: &Journal) -> Option<Failure> {
    let halt = Halt::recorded(world, journal)?;
    let Some((node, fault)) = fault(world) else {
        let is_undecided = world.halted() == Some(Limit::Steps);
        let text =
            Text::key(if is_undecided { "program.too-long" } else { "program.limit" }).with("time", rounded(halt.time));
        return Some(Failure { is_undecided, ..Failure::new(text.with("reason", nested(halt.reason()))) });
    };
    let text = fault
        .line
        .map_or(Text::key("program.failed"), |line| Text::key("program.failed.line").with("line", plain(line)));
    let text = text.with("node", plain(world.config().names().name(node))).with("time", rounded(halt.time));
    Some(Failure {
        at: Some((halt.step, halt.time)).filter(|_| !fault.is_late),
        line: fault.line,
        logs: last_logs(world, Some(node), halt.time, LOGS_MAX),
        is_undecided: fault.is_late,
        cause: Some(fault.text.key).filter(|key| !SLOW_ERRORS.contains(key)),
        ..Failure::new(text.with("error", nested(fault.text.clone())))
    })
}
