//! The input from which a protocol draws its [diagram](consistory_scene::diagram): the world, the selection and the
//! recent past.
//!
//! The cursor is the point in the run that the user is looking at. A step is one event of the simulation, and a note is
//! a remark that a step has recorded. An edit is an intervention in the run, such as a fault or a request. The sides of
//! a partition are the groups into which it divides the nodes.
//!
//! Looking at a past world is slow, because the world must be replayed from a saved state, called a keyframe.

use crate::Render;
use crate::internal::timeline_diagram::duration;
use consistory_kernel::Violation;
use consistory_kernel::{
    AnyWorld, Edit, Fact, Journal, MS, MarkKind, NoteRecord, OperationStage, Outcome, ProcessId, Protocol, ReplyOf,
    StepId, StepKind, StepRecord, Time, Timeline, World, notes,
};
use consistory_scene::diagram::LanePartition;
use consistory_scene::{Loss, separates};

/// The number of past steps, and of past operation events, that a diagram can see. This bounds its cost in a long run.
const LOOK_BACK: usize = 4_000;
/// The number of past partitions and healings that a diagram can see.
const NETWORK_CHANGES_MAX: usize = 12;

/// A run as seen from its cursor: the current world, the user's selection, and the steps that led there.
pub struct DiagramContext<'a, P: Protocol> {
    /// The world at the cursor.
    pub world: &'a World<P>,
    /// The node that the user has selected, or else that the caption is about. A diagram that details one node should prefer it.
    pub selected: Option<ProcessId>,
    selected_client: Option<ProcessId>,
    timeline: &'a Timeline,
    /// The optional details that the diagram is to leave out.
    hidden: &'a [String],
}

impl<'a, P: Protocol> DiagramContext<'a, P> {
    /// Creates the context at a timeline's cursor. The simulator calls this, and so can a protocol's tests.
    pub fn new(timeline: &'a Timeline, selected: Option<ProcessId>) -> Self {
        let world = timeline.world().typed::<P>();
        let selected_client = selected.filter(|id| id.0 >= world.node_count());
        let selected = selected.filter(|id| id.0 < world.node_count());
        Self { world, selected, selected_client, timeline, hidden: &[] }
    }

    pub(crate) fn hiding(self, hidden: &'a [String]) -> Self {
        Self { hidden, ..self }
    }

    /// Returns whether the diagram is to leave out one of the [`crate::Render::DIAGRAM_OPTIONS`].
    pub fn hides(&self, detail: &str) -> bool {
        self.hidden.iter().any(|hidden| hidden == detail)
    }

    /// Returns the time that the diagram shows: the time of the last step, or the latest multiple of
    /// [`crate::Render::DIAGRAM_OPTIONS`] if that is later.
    pub fn now(&self) -> Time
    where
        P: Render,
    {
        let time = self.world.time();
        let latest_multiple = P::DIAGRAM_OPTIONS.redraw_interval.map_or(0, |interval| time - time % interval);
        let last_step_time = self.steps().next().map_or(0, |step| step.record.time);
        last_step_time.max(latest_multiple)
    }

    /// Returns the last known world of the run, which for a scenario is its end. Use it only to reserve room in a
    /// figure for what the figure will contain later.
    pub fn end(&self) -> &'a World<P> {
        self.timeline.tip().typed()
    }

    /// Looks at the crashes since the latest commit, and returns the worlds just before the first crash and just before
    /// the last crash. These worlds matter because a crashed node may have been the only one to know of a commit.
    /// Each world takes a replay from a keyframe.
    pub(crate) fn before_crashes(&self) -> Vec<AnyWorld> {
        let since_commit = self.notes().take_while(|note| note.note.mark != Some(MarkKind::Commit));
        let crashes: Vec<StepId> =
            since_commit.filter(|note| notes::is_crash(note.key)).map(|note| note.step.id).collect();
        let (Some(&latest), Some(&earliest)) = (crashes.first(), crashes.last()) else { return Vec::new() };
        let steps: &[StepId] = if latest == earliest { &[latest] } else { &[latest, earliest] };
        steps.iter().filter_map(|step| self.world_before(*step)).collect()
    }

    /// Returns the ids of the clients.
    pub fn clients(&self) -> impl Iterator<Item = ProcessId> + use<'a, P> {
        self.world.process_ids().skip(self.world.node_count().into())
    }

    /// Returns a step before the cursor, such as the one that sent a message.
    pub fn step(&self, id: StepId) -> Option<PastStep<'a>> {
        if id < self.world.steps() { past_step(self.timeline, id) } else { None }
    }

    /// Returns the last few thousand steps, the latest first.
    pub fn steps(&self) -> impl Iterator<Item = PastStep<'a>> + use<'a, P> {
        let timeline = self.timeline;
        (0..self.world.steps().0).rev().take(LOOK_BACK).filter_map(move |step| past_step(timeline, StepId(step)))
    }

    /// Returns the notes of [`Self::steps`], the latest first.
    pub fn notes(&self) -> impl Iterator<Item = PastNote<'a>> + use<'a, P> {
        self.steps().flat_map(|step| step.notes().rev())
    }

    /// Returns the violation that the diagram should explain: the first one after the latest edit of the run.
    pub fn violation(&self) -> Option<&'a Violation> {
        self.world.violations().iter().find(|violation| !is_acted_on_after(self.timeline, violation.step))
    }

    /// Returns the request for which the [selected client](Self::selected_client) is waiting. A diagram should draw no
    /// earlier operation in its place.
    pub fn awaited(&self) -> Option<PastOperation<'a, P>> {
        let client = self.selected_client?;
        self.operations().find(|operation| operation.client == client).filter(|operation| operation.ended_at.is_none())
    }

    /// Returns the world just before a step. This takes a replay from a keyframe.
    pub fn world_before(&self, step: StepId) -> Option<AnyWorld> {
        self.timeline.world_after(StepId(step.0.checked_sub(1)?))
    }

    /// Returns the world just after a step.
    pub(crate) fn world_after(&self, step: StepId) -> Option<AnyWorld> {
        self.timeline.world_after(step)
    }

    /// Finds by bisection the first world for which `holds` is true. Once true, the condition must stay true, and it
    /// must be true after the step `last`.
    pub(crate) fn first_world(&self, last: StepId, holds: &dyn Fn(&World<P>) -> bool) -> Option<AnyWorld> {
        let mut steps = 0..last.0;
        while !steps.is_empty() {
            let middle = steps.start.midpoint(steps.end);
            if holds(self.world_after(StepId(middle))?.typed()) {
                steps.end = middle;
            } else {
                steps.start = middle + 1;
            }
        }
        self.world_after(StepId(steps.end))
    }

    /// Returns the client that the user has selected, or else that the caption is about.
    pub fn selected_client(&self) -> Option<ProcessId> {
        self.selected_client
    }

    /// Returns the partitions during [the recent steps](Self::steps), the oldest first. Only the last few are listed.
    pub fn partitions(&self) -> Vec<PastPartition> {
        let is_change =
            |note: &PastNote<'_>| [notes::PARTITIONED, notes::PARTITION_ENDED, notes::HEALED].contains(&note.key);
        let changes: Vec<PastStep<'_>> =
            self.notes().filter(is_change).map(|note| note.step).take(NETWORK_CHANGES_MAX).collect();
        let mut partitions = Vec::new();
        // Each change starts a period that lasts until the next change. The loop goes back in time, so the start of
        // one period is the `end` of the period that is handled next. The current period has no end. Its sides are
        // taken from the current world, which avoids a replay.
        let mut end = None;
        let mut add_period = |first: &PastStep<'_>| {
            let start = (first.id, first.record.time);
            let sides = if end.is_none() { sides(self.world) } else { sides_after(self.timeline, first.id) };
            partitions.push(PastPartition { sides, start, end: end.replace(start) });
        };
        changes.iter().for_each(&mut add_period);
        let has_all_recent_changes = changes.len() < NETWORK_CHANGES_MAX;
        let has_older_steps = self.world.steps().0 as usize > LOOK_BACK;
        // A partition may have begun before the oldest of the steps.
        if has_all_recent_changes
            && has_older_steps
            && let Some(oldest) = self.steps().last()
        {
            add_period(&oldest);
        }
        // A period without sides is one in which the network was whole.
        partitions.retain(|partition| !partition.sides.is_empty());
        partitions.reverse();
        partitions
    }

    /// Returns the recent client operations in reverse order of their invocations.
    pub fn operations(&self) -> impl Iterator<Item = PastOperation<'a, P>> + use<'a, P> {
        let steps = self.world.steps();
        // The run up to the cursor consists of segments, one for each branch of the timeline that it passes through.
        let segments = self.timeline.path().into_iter().rev();
        let events =
            segments.flat_map(move |segment| segment.journal.operations_before(segment.until.min(steps)).iter().rev());
        // Going backwards, an operation's end comes before its invocation, so the ends wait here to be matched.
        let mut ends = Vec::new();
        events.take(LOOK_BACK).filter_map(move |event| match &event.stage {
            OperationStage::Ended(outcome) => {
                ends.push((event, outcome));
                None
            }
            OperationStage::Invoked(op) => {
                let operation_id = (event.client, event.serial);
                let end_index = ends.iter().position(|(end, _)| (end.client, end.serial) == operation_id);
                let end = end_index.map(|index| ends.swap_remove(index));
                let reply = match end {
                    Some((_, Outcome::Ok(reply))) => Some(reply.get::<ReplyOf<P>>()),
                    Some((_, Outcome::Failed | Outcome::Unknown)) | None => None,
                };
                Some(PastOperation {
                    client: event.client,
                    serial: event.serial,
                    op: op.get(),
                    invoked_at: event.time,
                    ended_at: end.map(|(end_event, _)| end_event.time),
                    reply,
                })
            }
        })
    }
}

fn past_step(timeline: &Timeline, id: StepId) -> Option<PastStep<'_>> {
    let record = timeline.record(id)?;
    Some(PastStep { id, record, journal: timeline.journal_of(id) })
}

/// Returns whether the run has an edit between `step` and the cursor. An [`Edit::Answer`] does not count, because it
/// only fixes the outcome of a random choice.
pub fn is_acted_on_after(timeline: &Timeline, step: StepId) -> bool {
    let later_steps = step.0 + 1..timeline.world().steps().0;
    timeline.edits().any(|(edit_step, _, edit)| later_steps.contains(&edit_step.0) && !matches!(edit, Edit::Answer(_)))
}

/// Returns the sides of a world's partition. A node that is in no group forms a side of its own.
pub fn sides(world: &AnyWorld) -> Vec<Vec<ProcessId>> {
    with_isolated(world.network().groups(), world.node_count())
}

/// Adds a side for each node that is in no group. Empty `groups` mean that there is no partition, and so no sides.
fn with_isolated(groups: &[Vec<ProcessId>], nodes: u16) -> Vec<Vec<ProcessId>> {
    let is_isolated = |id: &ProcessId| !groups.is_empty() && groups.iter().all(|group| !group.contains(id));
    let isolated = (0..nodes).map(ProcessId).filter(is_isolated).map(|id| vec![id]);
    groups.iter().cloned().chain(isolated).collect()
}

/// Returns the sides of the partition after a step. This takes a replay unless the step is an edit of the network.
fn sides_after(timeline: &Timeline, step: StepId) -> Vec<Vec<ProcessId>> {
    match timeline.edit_on(timeline.current(), step) {
        Some(Edit::Partition(groups)) => with_isolated(groups, timeline.world().node_count()),
        Some(Edit::Heal) => Vec::new(),
        _ => timeline.world_after(step).as_ref().map(sides).unwrap_or_default(),
    }
}

/// A partition that began before the cursor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PastPartition {
    /// The groups of nodes. A node that is in no group forms a side of its own.
    pub sides: Vec<Vec<ProcessId>>,
    /// The step that began the partition, and that step's time.
    pub start: (StepId, Time),
    /// The step that healed or replaced the partition, and that step's time.
    pub end: Option<(StepId, Time)>,
}

impl PastPartition {
    /// Places the partition on a time axis. `position` maps a step and its time to the axis.
    pub fn on_axis(&self, position: &dyn Fn(StepId, Time) -> u64) -> LanePartition {
        let (step, start) = self.start;
        let partition = LanePartition::new(self.sides.clone(), position(step, start));
        match self.end {
            Some((step, end)) => {
                let rounded_length = (end - start).next_multiple_of(MS);
                partition.until(position(step, end), duration(rounded_length))
            }
            None => partition,
        }
    }
}

/// A step before the cursor.
#[derive(Clone, Copy)]
pub struct PastStep<'a> {
    /// Its id.
    pub id: StepId,
    /// Its time, process and cause.
    pub record: &'a StepRecord,
    journal: &'a Journal,
}

impl<'a> PastStep<'a> {
    /// Returns the [kind](consistory_kernel::Payload::kind) of the message between nodes that the step delivered.
    pub fn delivered(&self) -> Option<u8> {
        let message_kind = self.record.detail;
        let is_between_nodes = message_kind != consistory_kernel::Body::CLIENT_KIND;
        (self.record.kind == StepKind::Deliver && is_between_nodes).then_some(message_kind)
    }

    /// Returns why the step lost a message, if it did. `partitions` are those of [`DiagramContext::partitions`].
    pub fn loss(&self, partitions: &[PastPartition]) -> Option<Loss> {
        let record = self.record;
        if record.kind != StepKind::Lose {
            return None;
        }
        let StepRecord { cause: sending_step, peer: sender, actor: receiver, .. } = *record;
        // The step's first note gives the reason for the loss.
        let reason = self.notes().next()?.key;
        // The kernel records the same reason for a partition as for a cut link. To distinguish the two, look for a
        // partition that separated the sender from the receiver while the message was in flight.
        let is_cause = |partition: &PastPartition| {
            let (start, _) = partition.start;
            let began_before_loss = start < self.id;
            let lasted_past_sending = partition.end.is_none_or(|(end, _)| sending_step < end);
            began_before_loss && lasted_past_sending && separates(&partition.sides, sender, receiver)
        };
        Some(match reason {
            notes::LOST_UNREACHABLE if partitions.iter().any(is_cause) => Loss::Partition,
            notes::LOST_DOWN | notes::LOST_ABSENT => Loss::Receiver,
            _ => Loss::Network,
        })
    }

    /// Returns the notes that the step recorded, in order.
    pub fn notes(self) -> impl DoubleEndedIterator<Item = PastNote<'a>> {
        self.journal.notes_of(self.id).iter().map(move |note| PastNote { key: note.key, step: self, note })
    }
}

/// A note that a protocol or the kernel has recorded.
#[derive(Clone, Copy)]
pub struct PastNote<'a> {
    /// The translation key of its text.
    pub key: &'static str,
    /// The step that recorded it.
    pub step: PastStep<'a>,
    note: &'a NoteRecord,
}

impl PastNote<'_> {
    /// Returns the process that recorded it.
    pub fn actor(&self) -> ProcessId {
        self.note.actor
    }

    /// Returns when it was recorded.
    pub fn time(&self) -> Time {
        self.step.record.time
    }

    /// Returns the fact with this name.
    pub fn fact(&self, name: &str) -> Option<Fact> {
        self.step.journal.facts_of(self.note).into_iter().find(|(other, _)| *other == name).map(|(_, fact)| fact)
    }

    /// Returns the fact with this name, if it is a number.
    pub fn number(&self, name: &str) -> Option<i64> {
        if let Fact::Number(number) = self.fact(name)? { Some(number) } else { None }
    }

    /// Returns the fact with this name, if it is a process.
    pub fn process(&self, name: &str) -> Option<ProcessId> {
        if let Fact::Process(id) = self.fact(name)? { Some(id) } else { None }
    }
}

/// A client operation that was invoked before the cursor.
pub struct PastOperation<'a, P: Protocol> {
    /// The client.
    pub client: ProcessId,
    /// The operation's serial number at that client.
    pub serial: u32,
    /// The operation.
    pub op: &'a P::Op,
    /// When it was invoked.
    pub invoked_at: Time,
    /// When it ended, unless it is pending.
    pub ended_at: Option<Time>,
    /// The reply; `None` if the operation is pending, failed or timed out.
    pub reply: Option<&'a ReplyOf<P>>,
}
