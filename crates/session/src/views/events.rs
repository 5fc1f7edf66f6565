//! A run's events with their causes, independent of the protocol: the input of diagrams and exports.

use crate::views::feed;
use consistory_kernel::{Edit, MessageId, ProcessId, StepId, StepKind, Time};
use consistory_protocols::Recording;
use consistory_scene::Text;

/// One event.
#[derive(Clone, Debug, PartialEq)]
pub struct Happening {
    /// The event's step, or [`StepId::NONE`] for a line of narration.
    pub step: StepId,
    /// The virtual time, in microseconds.
    pub time: Time,
    /// The kind of event.
    pub kind: HappeningKind,
    /// The process at which it happened, or `None` for a network edit or narration.
    pub process: Option<ProcessId>,
    /// The event that sent the message, or armed the timer.
    pub cause: Option<StepId>,
    /// Its feed lines. The first describes the event itself.
    pub lines: Vec<Text>,
    /// Whether it is notable: an election, a fault or a client operation.
    pub is_notable: bool,
}

/// The kind of an event.
#[derive(Clone, Debug, PartialEq)]
pub enum HappeningKind {
    /// An event without a message: a boot, a timer or an edit.
    Local,
    /// A message arrived.
    Received(Carried),
    /// A message to the process was lost.
    Lost(Carried),
}

/// The message that an event delivered or lost.
#[derive(Clone, Debug, PartialEq)]
pub struct Carried {
    /// Its id.
    pub id: MessageId,
    /// Its sender.
    pub from: ProcessId,
    /// The name of its kind.
    pub name: Text,
}

/// Returns the events of the current branch.
pub(crate) fn happenings(timeline: &Recording) -> Vec<Happening> {
    let edits: Vec<(StepId, &Edit)> = timeline.edits().map(|(step, _, edit)| (step, edit)).collect();
    (0..timeline.tip().steps().0).filter_map(|step| happening(timeline, &edits, StepId(step))).collect()
}

/// Returns a line of narration as an event that belongs to no process.
pub(crate) fn told(time: Time, text: Text) -> Happening {
    Happening {
        step: StepId::NONE,
        time,
        kind: HappeningKind::Local,
        process: None,
        cause: None,
        lines: vec![text],
        is_notable: true,
    }
}

fn happening(timeline: &Recording, edits: &[(StepId, &Edit)], step: StepId) -> Option<Happening> {
    let record = timeline.record(step)?;
    let nodes = timeline.world().node_count();
    let carried = || Carried {
        id: MessageId(record.item),
        from: record.peer,
        name: Text {
            key: "plain",
            args: vec![("text", feed::kind_name(timeline.spec, record.detail, record.actor.0 >= nodes))],
        },
    };
    let kind = match record.kind {
        StepKind::Deliver => HappeningKind::Received(carried()),
        StepKind::Lose => HappeningKind::Lost(carried()),
        StepKind::Boot | StepKind::Timer | StepKind::Client | StepKind::Edit | StepKind::Fault | StepKind::Disk => {
            HappeningKind::Local
        }
    };
    let edit = edits.binary_search_by_key(&step, |(step, _)| *step).ok().map(|place| edits[place].1);
    let process = edit.is_none_or(is_of_process).then_some(record.actor);
    let lines = feed::of_step(timeline, step);
    Some(Happening {
        step,
        time: record.time,
        kind,
        process,
        cause: (record.cause != StepId::NONE).then_some(record.cause),
        is_notable: lines.iter().any(|line| line.notable),
        lines: lines.into_iter().map(|line| line.text).collect(),
    })
}

/// Returns whether an edit applies to a single process.
fn is_of_process(edit: &Edit) -> bool {
    match edit {
        Edit::Crash(..)
        | Edit::Restart(_)
        | Edit::Leave(_)
        | Edit::Join(_)
        | Edit::Pause(_)
        | Edit::Resume(_)
        | Edit::Skew(..)
        | Edit::Rearm(..)
        | Edit::Slow(..)
        | Edit::SlowDisk(..)
        | Edit::Jump(..)
        | Edit::Workload(..)
        | Edit::Patience(..)
        | Edit::Invoke { .. }
        | Edit::Answer(_) => true,
        Edit::Cut(..)
        | Edit::Mend(..)
        | Edit::Partition(_)
        | Edit::Heal
        | Edit::Latency(_)
        | Edit::LinkLatency(..)
        | Edit::Loss(_)
        | Edit::Duplication(_)
        | Edit::Reordering(_)
        | Edit::Flap { .. }
        | Edit::Calm
        | Edit::Storm(_)
        | Edit::Adversary(_)
        | Edit::Order(_)
        | Edit::Rule(..)
        | Edit::Tune(..)
        | Edit::Message(..)
        | Edit::NextMessage { .. } => false,
    }
}
