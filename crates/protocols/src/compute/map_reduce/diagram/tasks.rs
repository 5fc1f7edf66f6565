//! The state of each task, gathered from the master and the workers.

use crate::blocks::control_nodes::{MASTER, servers};
use crate::compute::map_reduce::MapReduce;
use crate::compute::map_reduce::job::Counts;
use crate::compute::map_reduce::master::Durable;
use crate::compute::map_reduce::node::{Node, Outcome};
use crate::compute::map_reduce::properties::AttemptSpan;
use crate::compute::map_reduce::worker::{Stage, Worker};
use consistory_kernel::{ProcessId, World};

/// The state of a map task, with the worker that runs it or has run it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MapState {
    Idle,
    Running(ProcessId),
    Done(ProcessId),
    /// The worker has failed, so the task has to be executed again.
    Lost(ProcessId),
}

impl MapState {
    pub(super) fn of(world: &World<MapReduce>, task: u32) -> Self {
        let has_output = |id| worker(world, id).is_some_and(|worker| worker.outputs.contains_key(&task));
        let master = world.node(MASTER).and_then(Node::master);
        let is_finished = world.monitor().took.is_some();
        if let Some(&holder) = master.and_then(|master| master.mapped.get(&task)?.first()) {
            return if is_finished || has_output(holder) { Self::Done(holder) } else { Self::Lost(holder) };
        }
        let running = attempts(world, task).rfind(|span| span.to.is_none());
        let Some(last) = running.or_else(|| attempts(world, task).next_back()) else { return Self::Idle };
        let is_reporting =
            worker(world, last.worker).is_some_and(|own| matches!(own.stage, Some(Stage::Ended(Outcome::Mapped))));
        if is_finished || has_output(last.worker) && (is_reporting || master.is_none()) {
            Self::Done(last.worker)
        } else if running.is_some() {
            Self::Running(last.worker)
        } else {
            Self::Lost(last.worker)
        }
    }

    pub(super) fn worker(self) -> Option<ProcessId> {
        match self {
            Self::Idle => None,
            Self::Running(id) | Self::Done(id) | Self::Lost(id) => Some(id),
        }
    }
}

/// The progress of a reduce task.
#[derive(Default)]
pub(super) struct ReduceState<'a> {
    pub(super) worker: Option<ProcessId>,
    /// The counts so far, if the task has started.
    pub(super) sum: Option<&'a Counts>,
    /// The map outputs that are still to be fetched.
    pub(super) missing: &'a [(ProcessId, u32)],
    pub(super) is_committed: bool,
}

impl<'a> ReduceState<'a> {
    pub(super) fn of(world: &'a World<MapReduce>, disk: &'a Durable, part: u32) -> Self {
        let task = world.config().maps + part;
        if let Some(counts) = disk.output.get(&part) {
            // The master does not record which of several attempts it has committed.
            let mut workers = attempts(world, task).map(|span| span.worker);
            let worker = workers.next().filter(|_| workers.next().is_none());
            return Self { worker, sum: Some(&**counts), missing: &[], is_committed: true };
        }
        let progress = |id: ProcessId| {
            world.monitor().spans.iter().rfind(|span| span.worker == id).filter(|span| span.attempt.task == task)?;
            let (sum, missing) = match worker(world, id)?.stage.as_ref()? {
                Stage::Fetching { sum, missing, .. } => (sum, &missing[..]),
                Stage::Reducing(sum) | Stage::Ended(Outcome::Reduced(sum)) => (sum, &[][..]),
                Stage::Mapping(_) | Stage::Ended(_) => return None,
            };
            Some(Self { worker: Some(id), sum: Some(sum), missing, is_committed: false })
        };
        servers(world.node_count()).filter_map(progress).min_by_key(|state| state.missing.len()).unwrap_or_default()
    }

    pub(super) fn has_fetched(&self, map: u32) -> bool {
        self.sum.is_some() && self.missing.iter().all(|(_, task)| *task != map)
    }
}

fn worker(world: &World<MapReduce>, id: ProcessId) -> Option<&Worker> {
    world.node(id)?.worker()
}

/// Returns the attempts of a task in the current job, the earliest first.
pub(super) fn attempts(world: &World<MapReduce>, task: u32) -> impl DoubleEndedIterator<Item = &AttemptSpan> {
    world.monitor().spans.iter().filter(move |span| span.attempt.task == task)
}

/// Shortens a text to about the width of `letters` Latin letters.
pub(super) fn clipped(text: &str, letters: usize) -> String {
    let mut used = 0;
    let mut characters = text.char_indices();
    let overflow = characters.find(|(_, character)| {
        used += if character.len_utf8() > 2 { 2 } else { 1 };
        used > letters
    });
    overflow.map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", text[..end].trim_end()))
}
