//! The errors and limits that halt a run.

use super::{Failure, LOGS_MAX};
use crate::host::{Host, fault, last_logs};
use crate::script::FaultKind;
use crate::testing::figures::rounded;
use consistory_kernel::{Journal, Limit, World};
use consistory_scene::{Text, text};
use consistory_session::views::halt::Halt;
use consistory_session::words::args::{nested, plain};

/// Returns the failure for the error or the limit that has halted a run, if any. `journal` must contain the run's last
/// step.
pub(in crate::testing) fn failure_from_halt(world: &World<Host>, journal: &Journal) -> Option<Failure> {
    let halt = Halt::recorded(world, journal)?;
    // A fault is an error in a node's program. If there is no fault, the run has reached one of the simulator's limits.
    let Some((node, fault)) = fault(world) else {
        let is_too_long = matches!(world.halted(), Some(Limit::Steps | Limit::Memory));
        let key = if is_too_long { "program.too-long" } else { "program.limit" };
        let text = text!(key, time = rounded(halt.time), reason = halt.reason());
        // `Limit::Effects` bounds what a node does in a single event, so exceeding it is the program's error. The other
        // limits apply to the whole run, and a correct program can reach them.
        let is_undecided = !matches!(world.halted(), Some(Limit::Effects | Limit::Protocol(_)));
        return Some(Failure { is_undecided, ..Failure::new(text) });
    };
    let text = fault.line.map_or(Text::key("program.failed"), |line| text!("program.failed.line", line = plain(line)));
    let text = text.with("node", plain(world.config().names().name(node))).with("time", rounded(halt.time));
    let failure = Failure {
        at: Some((halt.step, halt.time)),
        line: fault.line,
        logs: last_logs(world, Some(node), halt.time, LOGS_MAX),
        ..Failure::new(text.with("error", nested(fault.text.clone())))
    };
    let cause_id = Some(fault.text.key);
    Some(match fault.kind {
        FaultKind::Error => Failure { cause_id, ..failure },
        FaultKind::MalformedResponse => {
            // `strictness_key` adds a sentence which says that Maelstrom tolerates a malformed response.
            Failure { cause_id, strictness_key: Some("program.stricter.malformed"), ..failure }
        }
        FaultKind::Deadline(time) => Failure { cause_id, time_allowed: Some(time), ..failure },
        // One event has used up its work, output or memory, as an endless loop does. Without a `cause_id`, the run is
        // not repeated to find a smaller one. Each repetition could block the page for seconds.
        FaultKind::Exhaustion => failure,
        FaultKind::Machine => Failure { is_undecided: true, at: None, ..failure },
        FaultKind::RunSize => Failure { is_undecided: true, ..failure },
    })
}
