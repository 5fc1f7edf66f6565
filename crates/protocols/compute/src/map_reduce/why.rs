//! The decisions that explain a run.

use super::master::Master;
use super::node::{Attempt, Node};
use super::{Cx, MapReduce};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::control_nodes::{MASTER, MissedHeartbeats};
use consistory_protocol_api::decisions::{Decision, first_few, joined, listed};
use consistory_scene::{Arg, Text, text};

/// In a longer list of tasks, only this many are named.
const NAMED_MAX: usize = 4;

/// Says how much of the job is done, and whether its output counts every word once.
pub(super) fn data(world: &World<MapReduce>) -> Option<Text> {
    let (master, config) = (world.node(MASTER).and_then(Node::master)?, world.config());
    let (words, output) = (master.durable.job.words.len(), &master.durable.output);
    if !master.is_finished(config) {
        let (mapped, reduced) = (master.mapped.len(), output.len());
        return Some(text!("map-reduce.why.data.open", mapped, maps = config.maps, reduced, reduces = config.reduces));
    }
    let counted: u32 = output.values().flat_map(|counts| counts.values()).sum();
    (words > 0).then(|| text!("map-reduce.why.data", counted, words))
}

fn name(cx: &Cx<'_>, task: u32) -> String {
    cx.config().name(task).to_string()
}

fn names(cx: &Cx<'_>, tasks: &[u32]) -> Arg {
    joined(first_few(tasks.iter().map(|task| Text::plain(name(cx, *task))).collect(), NAMED_MAX))
}

/// Returns the other workers that hold some of these map outputs.
fn holders(cx: &Cx<'_>, sources: &[(ProcessId, u32)]) -> Vec<ProcessId> {
    cx.peers().filter(|peer| sources.iter().any(|(holder, _)| holder == peer)).collect()
}

/// Makes a decision the cause of the next assignments of some tasks.
fn reopening(decision: Decision, master: &Master, tasks: &[u32]) -> Decision {
    tasks.iter().fold(decision, |decision, task| decision.sets((master.durable.start, *task)))
}

pub(super) fn restarts(cx: &Cx<'_>, master: &Master) -> Decision {
    if master.is_finished(cx.config()) {
        return Decision::cause(text!("map-reduce.why.restarts.idle")).on_card();
    }
    Decision::step(text!("map-reduce.why.restarts", count = master.durable.output.len())).on_card()
}

pub(super) fn submits(cx: &Cx<'_>, master: &Master) -> Decision {
    if !master.is_finished(cx.config()) {
        return Decision::step(text!("map-reduce.why.abandons")).on_card();
    }
    Decision::cause(text!("map-reduce.why.submits", maps = cx.config().maps, reduces = cx.config().reduces)).on_card()
}

pub(super) fn assigns(cx: &Cx<'_>, master: &Master, worker: ProcessId, task: u32) -> Decision {
    let rival = master.running.iter().find(|(_, (attempt, _))| attempt.task == task);
    let key = if task < cx.config().maps { "map-reduce.why.assigns.map" } else { "map-reduce.why.assigns.reduce" };
    let decision = match rival {
        Some((other, _)) => Decision::step(text!("map-reduce.why.backs_up", task = name(cx, task), worker, other)),
        None => Decision::cause(text!(key, task = name(cx, task), worker)).uses((master.durable.start, task)),
    };
    decision.for_peer(worker).awaiting(master.running.keys().copied().chain([worker])).on_card()
}

/// Explains a worker's report. Only a mutant accepts one that is not `is_due`: a duplicate, or one of an earlier job.
pub(super) fn accepts(cx: &Cx<'_>, master: &Master, worker: ProcessId, task: u32, is_due: bool) -> Decision {
    let text = |key| text!(key, node = cx.me(), task = name(cx, task), worker);
    if !is_due {
        return Decision::step(text("map-reduce.why.accepts.undue")).on_card();
    }
    if master.is_finished(cx.config()) {
        return Decision::step(text("map-reduce.why.finishes")).on_card();
    }
    let key = if task < cx.config().maps { "map-reduce.why.accepts.map" } else { "map-reduce.why.accepts.reduce" };
    let busy: Vec<ProcessId> = master.running.keys().copied().collect();
    let text =
        if busy.is_empty() { text(key) } else { text!("map-reduce.why.waits", text = text(key), nodes = listed(busy)) };
    Decision::cause(text).awaiting(master.running.keys().copied()).on_card()
}

pub(super) fn ignores(cx: &Cx<'_>, worker: ProcessId, task: u32) -> Decision {
    Decision::step(text!("map-reduce.why.ignores", task = name(cx, task), worker))
}

pub(super) fn cancels(cx: &Cx<'_>, master: &Master, worker: ProcessId) -> Decision {
    let tasks = Vec::from_iter(master.running.get(&worker).map(|(attempt, _)| attempt.task));
    let decision = Decision::step(text!("map-reduce.why.cancels", task = names(cx, &tasks), worker));
    reopening(decision.missing([worker]), master, &tasks)
}

/// Explains what the failure of a worker costs, before the master forgets its tasks.
pub(super) fn suspects(cx: &Cx<'_>, master: &Master, worker: ProcessId) -> Decision {
    let is_lost = |holders: &[ProcessId]| !master.is_finished(cx.config()) && holders.iter().all(|id| *id == worker);
    let lost: Vec<u32> = master.mapped.iter().filter(|(_, holders)| is_lost(holders)).map(|(task, _)| *task).collect();
    let running = Vec::from_iter(master.running.get(&worker).map(|(attempt, _)| attempt.task));
    let (key, tasks) = match (lost.is_empty(), running.is_empty()) {
        (false, _) => ("map-reduce.why.suspects.outputs", &lost),
        (true, false) => ("map-reduce.why.suspects.running", &running),
        (true, true) => ("map-reduce.why.suspects", &lost),
    };
    let text = text!(key, worker, tasks = names(cx, tasks), count = u16::from(MissedHeartbeats::LIMIT));
    reopening(reopening(Decision::step(text).suspecting(worker), master, &lost), master, &running)
}

pub(super) fn loses_outputs(cx: &Cx<'_>, master: &Master, worker: ProcessId, sources: &[(ProcessId, u32)]) -> Decision {
    let tasks: Vec<u32> = sources.iter().map(|(_, task)| *task).collect();
    let is_news = sources.iter().any(|(holder, task)| master.mapped.get(task).is_some_and(|all| all.contains(holder)));
    let text = |key| text!(key, tasks = names(cx, &tasks), worker);
    if !is_news {
        return Decision::cause(text("map-reduce.why.knows_loss")).uses(("fetch", worker));
    }
    reopening(Decision::step(text("map-reduce.why.loses_outputs")).uses(("fetch", worker)), master, &tasks)
}

pub(super) fn at_worker(cx: &Cx<'_>, key: &'static str, attempt: Attempt) -> Decision {
    Decision::cause(text!(key, task = name(cx, attempt.task))).on_card()
}

pub(super) fn runs(cx: &Cx<'_>, attempt: Attempt, speed: u32) -> Decision {
    let task = name(cx, attempt.task);
    let key = if attempt.task < cx.config().maps { "map-reduce.why.maps" } else { "map-reduce.why.reduces" };
    let slow = text!("map-reduce.why.straggles", task = &task, speed = format!("{speed}%"));
    if speed < 100 { Decision::step(slow) } else { Decision::cause(text!(key, task)) }.on_card()
}

pub(super) fn fetches(cx: &Cx<'_>, attempt: Attempt, sources: &[(ProcessId, u32)]) -> Decision {
    at_worker(cx, "map-reduce.why.fetches", attempt).awaiting(holders(cx, sources))
}

pub(super) fn stops_fetching(cx: &Cx<'_>, sources: &[(ProcessId, u32)]) -> Decision {
    let tasks: Vec<u32> = sources.iter().map(|(_, task)| *task).collect();
    let decision = Decision::cause(text!("map-reduce.why.stops_fetching", tasks = names(cx, &tasks)));
    decision.missing(holders(cx, sources)).on_card().sets(("fetch", cx.me()))
}

pub(super) fn counts_twice(cx: &Cx<'_>, task: u32) -> Decision {
    Decision::step(text!("map-reduce.why.counts_twice", task = name(cx, task)))
}
