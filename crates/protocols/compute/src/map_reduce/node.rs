//! The two roles and their messages.

use super::job::{Counts, Job};
use super::master::{Durable, Master};
use super::worker::Worker;
use super::{Cx, MapReduce};
use consistory_kernel::{Event, ProcessId};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use std::rc::Rc;

/// One execution of a task, identified by the job epoch and a sequence number. The epoch advances whenever a job starts
/// or restarts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Attempt {
    pub(super) start: u32,
    pub(super) number: u32,
    /// The task index. Map tasks come first, then reduce tasks.
    pub(super) task: u32,
}

/// The input of a task.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Input {
    Words(Vec<Rc<str>>),
    /// For a reduce task: the worker that holds each map task's output, the input's word count, and the fetch timeout
    /// in ticks.
    Sources {
        from: Vec<(ProcessId, u32)>,
        words: u32,
        timeout_ticks: u32,
    },
}

/// The result of an attempt.
#[derive(Clone, Debug, Hash)]
pub(crate) enum TaskOutcome {
    Mapped,
    Reduced(Counts),
    /// The worker could not fetch these map outputs.
    Missing(Vec<(ProcessId, u32)>),
}

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "map-reduce", bytes = self.size())]
pub(crate) enum Message {
    #[message(filled('T', Square))]
    Assign(Attempt, Input),
    #[message(hollow('T', Square), positive = !matches!(_1, TaskOutcome::Missing(_)))]
    Done(Attempt, TaskOutcome),
    /// The attempt is no longer needed.
    #[message(filled('R', Triangle))]
    Release(Attempt),
    #[message(filled('F', Diamond))]
    Fetch(Attempt, Vec<u32>),
    #[message(hollow('F', Diamond), name = "MapOutput", alias = "Part")]
    Part(Attempt, Vec<(u32, Counts)>),
    #[message(filled('H', Circle), says = "map-reduce.says.beat", periodic)]
    Heartbeat(Option<Attempt>),
    #[message(filled('J', Hexagon), name = "Job")]
    Submit(Rc<Job>),
    #[message(filled('O', Hexagon))]
    Speed(u32),
}

impl Message {
    /// Returns the words that the message carries, with their counts.
    pub(super) fn words(&self) -> Vec<(&Rc<str>, &u32)> {
        match self {
            Self::Assign(_, Input::Words(words)) => words.iter().map(|word| (word, &1)).collect(),
            Self::Done(_, TaskOutcome::Reduced(counts)) => counts.iter().collect(),
            Self::Part(_, parts) => parts.iter().flat_map(|(_, counts)| counts.iter()).collect(),
            _ => Vec::new(),
        }
    }

    fn size(&self) -> u32 {
        32 + saturating_u32(self.words().iter().map(|(word, _)| word.len() + 4).sum::<usize>())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Tick,
    Finish,
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Node {
    Master(Master),
    Worker(Worker),
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>, disk: &Durable) -> Self {
        if cx.me() == MASTER { Self::Master(Master::start(cx, disk)) } else { Self::Worker(Worker::start(cx)) }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<MapReduce>) {
        match self {
            Self::Master(master) => master.step(cx, event),
            Self::Worker(worker) => worker.step(cx, event),
        }
    }

    pub(super) fn master(&self) -> Option<&Master> {
        if let Self::Master(master) = self { Some(master) } else { None }
    }

    pub(super) fn worker(&self) -> Option<&Worker> {
        if let Self::Worker(worker) = self { Some(worker) } else { None }
    }
}
