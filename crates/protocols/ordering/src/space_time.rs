//! The space-time diagram that the protocols of this family share. Their monitors keep a [`Trace`] of recent events and
//! messages, from which one lane is drawn for each node.
//!
//! A row is a position along the lanes. Rows show the order of events, and are not a time scale. An event's row is
//! always after the rows of its causes. Concurrent events may share a row, but a new event never goes back to an
//! earlier row. A pause therefore takes no room, and a burst of events stays legible.

use consistory_kernel::{
    Flight, Map, MessageId, NodeSet, Observation, ProcessId, Protocol, StepId, StepRecord, Time, World,
};
use consistory_protocol_api::blocks::statistics::push_bounded;
use consistory_protocol_api::blocks::why::nodes;
use consistory_protocol_api::diagram::{DiagramContext, PastPartition, sides};
use consistory_protocol_api::internal::overlay_diagram::in_flight;
use consistory_scene::diagram::{Chip, LaneEvent, LaneMessage, LanePartition, LanePoint, SpaceTime, Stroke};
use consistory_scene::{Loss, Text, Tone, separates};
use std::collections::VecDeque;
use std::rc::Rc;

/// The number of events, and of messages, that a trace retains.
const RETAINED_MAX: usize = 96;
/// The lanes always extend at least to this row, even in a short run.
const LAST_ROW_MIN: u64 = 3;

/// An event at a node.
#[derive(Debug)]
pub(super) struct TraceEvent<E> {
    pub(super) node: ProcessId,
    pub(super) row: u64,
    pub(super) data: E,
    time: Time,
}

impl<E> TraceEvent<E> {
    /// Returns the event's key in the diagram.
    pub(super) fn key(&self) -> String {
        event_key((self.node.index(), self.row))
    }

    /// Returns the event as a chip on its lane.
    pub(super) fn drawn(&self, chip: Chip) -> LaneEvent {
        LaneEvent::new(self.key(), (self.node.index(), self.row), chip)
    }
}

/// A message between nodes. Its `data` distinguishes it from other messages with the same sender and receiver.
#[derive(Clone, Copy, Debug)]
pub(super) struct TraceMessage<M> {
    pub(super) from: ProcessId,
    pub(super) to: ProcessId,
    pub(super) data: M,
    /// The row of the send event.
    pub(super) sent: u64,
    /// The row of the receive event, if there is one yet.
    pub(super) received: Option<u64>,
    sent_at: Time,
}

impl<M> TraceMessage<M> {
    /// Returns whether `flight` has the same sender, receiver and time of sending as this message.
    fn matches_flight(&self, flight: &Flight) -> bool {
        (flight.from, flight.to, flight.sent_at) == (self.from, self.to, self.sent_at)
    }
}

/// How a message is drawn.
pub(super) struct Trail {
    pub(super) stroke: Stroke,
    pub(super) label: Option<Chip>,
    /// Whether the message's channel is reliable. This matters for a message that is neither in flight nor received.
    /// If the channel is reliable, the message is drawn as still on its way. Otherwise it is drawn as lost.
    pub(super) is_reliable: bool,
}

impl From<Stroke> for Trail {
    fn from(stroke: Stroke) -> Self {
        Self { stroke, label: None, is_reliable: false }
    }
}

/// A crash or a restart.
#[derive(Clone, Copy, Debug)]
struct StatusChange {
    point: LanePoint,
    is_up: bool,
    time: Time,
}

/// The recent events and messages of a run.
#[derive(Clone, Debug)]
pub(super) struct Trace<E, M> {
    events: VecDeque<Rc<TraceEvent<E>>>,
    messages: VecDeque<TraceMessage<M>>,
    status_changes: VecDeque<StatusChange>,
    /// Each node's latest event, however old.
    latest: Map<ProcessId, Rc<TraceEvent<E>>>,
    /// Each node's first unused row.
    next_rows: Map<ProcessId, u64>,
    down: NodeSet,
    /// The row of the latest event.
    row: u64,
    now: Time,
}

impl<E, M> Default for Trace<E, M> {
    fn default() -> Self {
        Self {
            events: VecDeque::new(),
            messages: VecDeque::new(),
            status_changes: VecDeque::new(),
            latest: Map::new(),
            next_rows: Map::new(),
            down: NodeSet::EMPTY,
            row: 0,
            now: 0,
        }
    }
}

impl<E, M: Copy + PartialEq> Trace<E, M> {
    /// Starts a step, and records it if it is a crash or a restart.
    pub(super) fn begin_step<P: Protocol>(&mut self, observation: &Observation<'_, P>) {
        // `changed` is the node at which the step ran.
        let node = observation.changed;
        let is_up = observation.node().is_some();
        let was_up = !self.down.contains(node);
        self.now = observation.made_at;
        if is_up != was_up {
            self.down = if is_up { self.down.without(node) } else { self.down.with(node) };
            let row = self.take_row(node, 0);
            push_bounded(
                &mut self.status_changes,
                RETAINED_MAX,
                StatusChange { point: (node.index(), row), is_up, time: self.now },
            );
        }
    }

    /// Allocates the row for a node's next event. It is the first free row of the node's lane that is at least
    /// `row_min` and at least the row of the latest event.
    fn take_row(&mut self, node: ProcessId, row_min: u64) -> u64 {
        let next = self.next_rows.entry(node).or_default();
        self.row = self.row.max(row_min).max(*next);
        *next = self.row + 1;
        self.row
    }

    /// Records an event in a row that is at least `row_min`, and returns that row.
    fn push(&mut self, node: ProcessId, row_min: u64, data: E) -> u64 {
        let event = Rc::new(TraceEvent { node, row: self.take_row(node, row_min), data, time: self.now });
        self.latest.insert(node, Rc::clone(&event));
        push_bounded(&mut self.events, RETAINED_MAX, event);
        self.row
    }

    /// Puts the next event after all earlier ones, even if it is concurrent with them.
    pub(super) fn start_row(&mut self) {
        if !self.events.is_empty() {
            self.row += 1;
        }
    }

    /// Records an event that receives no message, and returns its row.
    pub(super) fn event(&mut self, node: ProcessId, data: E) -> u64 {
        self.push(node, 0, data)
    }

    /// Records that a node's latest event sends a message. If that event has already sent the same message, this is a
    /// retransmission, and only the time of sending is updated.
    pub(super) fn send(&mut self, from: ProcessId, to: ProcessId, data: M) {
        let Some(sent) = self.latest(from).map(|event| event.row) else { return };
        let message = TraceMessage { from, to, data, sent, received: None, sent_at: self.now };
        let is_same = |old: &&mut TraceMessage<M>| (old.from, old.sent, old.to, old.data) == (from, sent, to, data);
        match self.messages.iter_mut().find(is_same) {
            Some(old) => old.sent_at = self.now,
            None => push_bounded(&mut self.messages, RETAINED_MAX, message),
        }
    }

    /// Records the event that receives a message, and returns the event's row. `message` identifies the message, and
    /// `data` describes the event.
    pub(super) fn receive(&mut self, from: ProcessId, to: ProcessId, message: M, data: E) -> u64 {
        let index = self.messages.iter().rposition(|sent| (sent.from, sent.to, sent.data) == (from, to, message));
        let Some(index) = index else { return self.event(to, data) };
        let row = self.push(to, self.messages[index].sent + 1, data);
        let arrived = TraceMessage { received: Some(row), ..self.messages[index] };
        if self.messages[index].received.is_none() {
            self.messages[index] = arrived;
        } else {
            // The message has arrived before, so this copy gets an arrow of its own.
            push_bounded(&mut self.messages, RETAINED_MAX, arrived);
        }
        row
    }

    /// Forgets the latest outstanding copy of a message, which the receiver has ignored.
    pub(super) fn ignore_duplicate(&mut self, from: ProcessId, to: ProcessId, message: M) {
        let is_copy =
            |sent: &TraceMessage<M>| (sent.from, sent.to, sent.data, sent.received) == (from, to, message, None);
        if let Some(index) = self.messages.iter().rposition(is_copy) {
            self.messages.remove(index);
        }
    }

    /// Returns the retained events, the oldest first.
    pub(super) fn events(&self) -> impl DoubleEndedIterator<Item = &TraceEvent<E>> {
        self.events.iter().map(AsRef::as_ref)
    }

    /// Returns the retained messages, the oldest first.
    pub(super) fn messages(&self) -> impl DoubleEndedIterator<Item = &TraceMessage<M>> {
        self.messages.iter()
    }

    /// Returns a node's latest event.
    pub(super) fn latest(&self, node: ProcessId) -> Option<&TraceEvent<E>> {
        self.latest.get(&node).map(AsRef::as_ref)
    }

    /// Returns the event of a node in a row, if it is retained.
    pub(super) fn event_at(&self, node: ProcessId, row: u64) -> Option<&TraceEvent<E>> {
        self.events().rfind(|event| (event.node, event.row) == (node, row))
    }

    /// Returns the row that stands for the present: the first row after all events.
    pub(super) fn present(&self) -> u64 {
        self.row + 1
    }

    /// Returns the row in which a message has arrived or will arrive.
    ///
    /// `final_trace` is the trace at the last known point of the run. A future arrival is looked up in that trace, so
    /// that the arrow of a message in flight does not move as time passes. An unknown arrival is put in the present.
    pub(super) fn arrival(&self, final_trace: &Self, message: &TraceMessage<M>) -> u64 {
        if let Some(row) = message.received {
            return row;
        }
        let identity = |message: &TraceMessage<M>| (message.from, message.to, message.sent, message.data);
        let in_final_trace = final_trace.messages().find(|other| identity(other) == identity(message));
        match in_final_trace.and_then(|message| message.received) {
            Some(row) if row >= self.row => row,
            _ => self.present(),
        }
    }

    /// Draws a lane for each node, with its messages, crashes and restarts. The caller adds the events.
    ///
    /// - `final_trace` is the trace at the last known point of the run. The lanes reserve room for its events.
    /// - `traced` lists the messages in flight that the trace records. Other messages in flight are drawn faintly.
    /// - `outage_keys` are the translation keys of the labels for a crash and for a restart.
    pub(super) fn lanes<P: Protocol>(
        &self,
        final_trace: &Self,
        cx: &DiagramContext<'_, P>,
        traced: &[MessageId],
        outage_keys: [&'static str; 2],
        style: impl Fn(&TraceMessage<M>) -> Trail,
    ) -> SpaceTime {
        let world = cx.world;
        let pending = self.messages().filter(|message| {
            message.received.is_none() && world.flights().any(|flight| message.matches_flight(flight))
        });
        let last_arrival = pending.map(|message| self.arrival(final_trace, message)).max().unwrap_or(0);
        let last = last_arrival.max(final_trace.row).max(self.row).max(LAST_ROW_MIN);
        let mut lanes = SpaceTime::new(nodes(world), self.row, last);
        lanes.reserve(final_trace.events().map(|event| (event.node.index(), event.row)));
        let partitions = cx.partitions();
        for partition in &partitions {
            lanes.partition(self.lane_partition(partition));
        }
        let losses = losses(cx, &partitions);
        // Clients have higher ids than all nodes.
        let is_node = |id: ProcessId| id.0 < world.node_count();
        let is_between_nodes = |flight: &&Flight| is_node(flight.from) && is_node(flight.to);
        let mut flights: Vec<&Flight> = world.flights().filter(is_between_nodes).collect();
        flights.sort_by_key(|flight| flight.id);
        for message in self.messages() {
            let Trail { stroke, label, is_reliable } = style(message);
            let arrow =
                |row, stroke| LaneMessage::new((message.from.index(), message.sent), (message.to.index(), row), stroke);
            let is_this_message = |flight: &&Flight| message.matches_flight(flight) && traced.contains(&flight.id);
            // A reliable channel resends a lost message. Such a message is drawn as lost only while a partition
            // separates its sender from its receiver.
            let is_loss_final = || !is_reliable || separates(&sides(world), message.from, message.to);
            let recorded_loss = losses.get(&(message.from, message.to, message.sent_at));
            let drawn_message = if let Some(row) = message.received {
                arrow(row, stroke).label(label)
            } else if let Some(index) = flights.iter().position(is_this_message) {
                arrow(self.arrival(final_trace, message), stroke).in_flight(flights.remove(index).id)
            } else if let Some((id, loss)) = recorded_loss
                && is_loss_final()
            {
                arrow(message.sent + 1, stroke).lost_by(*loss, *id).label(label)
            } else if is_reliable {
                arrow(self.arrival(final_trace, message), stroke.dashed()).label(label)
            } else {
                // The message was lost so long ago that the step which lost it is no longer available.
                continue;
            };
            lanes.message(drawn_message);
        }
        // The remaining flights, such as acknowledgements, are not in the trace. They are drawn only while in flight.
        for flight in flights {
            let sent = self.events().rfind(|event| event.time <= flight.sent_at).map_or(0, |event| event.row);
            let to = (flight.to.index(), self.present().min(last));
            lanes.message(LaneMessage::new((flight.from.index(), sent), to, Stroke::FAINT).in_flight(flight.id));
        }
        let [crash_key, restart_key] = outage_keys;
        for StatusChange { point, is_up, .. } in &self.status_changes {
            let (key, tone) = if *is_up { (restart_key, Tone::Muted) } else { (crash_key, Tone::Bad) };
            let chip = Chip::new(Text::key(key)).tone(tone);
            lanes.event(LaneEvent::new(event_key(*point), *point, chip));
        }
        lanes
    }

    /// Returns the first row after all events, crashes and restarts up to and including `time`.
    fn row_after(&self, time: Time) -> u64 {
        let after_event = self.events().rfind(|event| event.time <= time).map_or(0, |event| event.row + 1);
        let last_change = self.status_changes.iter().rfind(|change| change.time <= time);
        let after_change = last_change.map_or(0, |&StatusChange { point: (_, row), .. }| row + 1);
        after_event.max(after_change)
    }

    /// Converts the start and the end of a partition from times to rows.
    fn lane_partition(&self, partition: &PastPartition) -> LanePartition {
        let (start_step, start_time) = partition.start;
        // An event at the very time when the partition starts is drawn before the partition.
        let start_row = self.row_after(start_time);
        // `on_axis` calls `row_of` with the step in which the partition started. If the partition has healed, it also
        // calls `row_of` with the step in which the partition ended.
        let row_of = |step: StepId, time: Time| {
            if step == start_step { start_row } else { self.partition_end_row(start_time, time).max(start_row) }
        };
        partition.on_axis(&row_of)
    }

    /// Returns the row at which a partition ends, given the times of its start and its end.
    fn partition_end_row(&self, start: Time, end: Time) -> u64 {
        // An event at the very time when the partition ends is drawn after the partition.
        let last_instant = end.saturating_sub(1).max(start);
        // The first event after the partition may receive a message from the other side. So the partition must end
        // before that event's row, even if an event during the partition has the same row.
        let next_event_row = self.events().find(|event| event.time > last_instant).map_or(u64::MAX, |event| event.row);
        self.row_after(last_instant).min(next_event_row)
    }
}

/// Returns the recently lost messages. The map's key is a message's sender, receiver and time of sending.
fn losses<P: Protocol>(
    cx: &DiagramContext<'_, P>,
    partitions: &[PastPartition],
) -> Map<(ProcessId, ProcessId, Time), (MessageId, Loss)> {
    let lost = cx.steps().filter_map(|step| {
        let loss = step.loss(partitions)?;
        let StepRecord { cause, peer: sender, actor: receiver, item, .. } = *step.record;
        Some(((sender, receiver, cx.step(cause)?.record.time), (MessageId(item), loss)))
    });
    lost.collect()
}

fn event_key((lane, row): LanePoint) -> String {
    format!("event/{lane}/{row}")
}

/// Returns the messages in flight between nodes that satisfy a condition.
pub(super) fn flights_where<P: Protocol>(world: &World<P>, condition: impl Fn(&P::Message) -> bool) -> Vec<MessageId> {
    in_flight(world).filter(|(_, message)| condition(message)).map(|(flight, _)| flight.id).collect()
}
