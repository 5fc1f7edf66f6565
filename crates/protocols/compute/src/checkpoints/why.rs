//! The decisions that explain a run.

use super::node::{Node, Task};
use super::{Checkpoints, Cx, Mutant, phases};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::decisions::{Decision, listed};
use consistory_scene::{Text, text};

/// Says how far the job has come, and how much of that is safe.
pub(super) fn data(world: &World<Checkpoints>) -> Option<Text> {
    let monitor = world.monitor();
    let key = if monitor.lost > 0 { "checkpoints.why.data.lost" } else { "checkpoints.why.data" };
    (monitor.highest > 0).then(|| text!(key, step = monitor.step, line = phases::saved(world), count = monitor.lost))
}

pub(super) fn computes(cx: &Cx<'_>, step: u32) -> Decision {
    Decision::cause(text!("checkpoints.why.computes", step)).awaiting(cx.peers()).on_card()
}

pub(super) fn saves(cx: &Cx<'_>, step: u32, line: u32) -> Decision {
    let text = text!("checkpoints.why.saves", step, line, every = cx.config().every);
    Decision::cause(text).awaiting(cx.peers()).on_card()
}

pub(super) fn retries(cx: &Cx<'_>, master: &Node) -> Decision {
    let late: Vec<ProcessId> = cx.peers().filter(|worker| !master.done.contains_key(worker)).collect();
    Decision::cause(text!("checkpoints.why.retries", nodes = listed(late.clone()))).missing(late).on_card()
}

/// Checkpoints recur without end, so only the first is a step. A rollback names the one that it uses.
pub(super) fn completes(master: &Node, step: u32) -> Decision {
    let text = text!("checkpoints.why.completes", step);
    if master.durable.states.is_empty() { Decision::step(text) } else { Decision::cause(text) }.sets(("line", step))
}

pub(super) fn rolls_back(cx: &Cx<'_>, master: &Node, failed: Option<ProcessId>) -> Decision {
    let line = master.durable.newest().0;
    let step = master.state.map_or(line, |(step, _)| step);
    let text = match (failed, master.task) {
        (None, _) => text!("checkpoints.why.restarts", line),
        (Some(worker), Some(Task::Save { .. })) => text!("checkpoints.why.rolls_back.saving", line, step, worker),
        (Some(worker), _) if step > line => text!("checkpoints.why.rolls_back", line, step, worker),
        (Some(worker), _) => text!("checkpoints.why.rolls_back.at_line", line, worker),
    };
    let decision = Decision::attempt(text, "checkpoints.why.rolled_back").awaiting(cx.peers()).on_card();
    decision.uses(("lost", failed)).uses(("line", line))
}

/// Explains why a worker has no state. `reason` is a translation key.
pub(super) fn loses_state(cx: &Cx<'_>, reason: &'static str) -> Decision {
    Decision::cause(text!(reason)).on_card().sets(("lost", Some(cx.me())))
}

pub(super) fn begins(task: Task) -> Decision {
    Decision::cause(match task {
        Task::Compute((after, _)) => text!("checkpoints.why.begins.compute", step = after + 1),
        Task::Save { step, .. } => text!("checkpoints.why.begins.save", step),
        Task::Restore(step) => text!("checkpoints.why.begins.restore", step),
    })
    .on_card()
}

/// Explains the result of a worker's task, before it takes effect.
pub(super) fn finishes(cx: &Cx<'_>, worker: &Node, task: Task) -> Decision {
    let newest = worker.durable.newest().0;
    let is_at = |expected: u32| worker.state.is_some_and(|(step, _)| step == expected);
    let loses = |key, step: u32| Decision::cause(text!(key, step)).sets(("lost", Some(cx.me())));
    match task {
        Task::Compute((step, _)) | Task::Save { step, .. } if !is_at(step) => {
            loses("checkpoints.why.lacks_state", step)
        }
        Task::Compute((after, _)) => Decision::cause(text!("checkpoints.why.computed", step = after + 1)),
        Task::Save { step, complete } if cx.has_mutant(Mutant::Overwrite) && complete > 0 => {
            Decision::cause(text!("checkpoints.why.overwrites", step, line = complete))
        }
        Task::Save { step, complete } => Decision::cause(text!("checkpoints.why.saved", step, line = complete)),
        Task::Restore(step) if cx.has_mutant(Mutant::RestoreNewest) && newest != step => {
            Decision::step(text!("checkpoints.why.restored.newest", step, newest))
        }
        Task::Restore(step) if step > 0 && !worker.durable.states.contains_key(&step) => {
            loses("checkpoints.why.lacks_checkpoint", step)
        }
        Task::Restore(step) => Decision::cause(text!("checkpoints.why.restored", step)),
    }
    .on_card()
}
