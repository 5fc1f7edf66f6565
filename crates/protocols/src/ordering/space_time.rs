//! The space-time diagram that the protocols of this family share: the [`Trace`] of recent events and messages that their
//! monitors keep, and the lanes that are drawn from it.
//!
//! The diagram's rows are not a time scale. An event takes the first row that is below its causes and not above any
//! earlier event, so that a pause takes no room and a burst stays legible.

use crate::blocks::why::nodes;
use consistory_kernel::{AnyWorld, Flight, Map, NodeSet, Observation, ProcessId, Protocol, Time};
use consistory_scene::diagram::{Block, CardDetail, Chip, Diagram, Label, LanePoint, Lanes, Priority, Stroke};
use consistory_scene::{Text, Tone};
use std::collections::VecDeque;
use std::rc::Rc;

/// The number of events, and of messages, that a trace retains.
const RETAINED_MAX: usize = 96;
/// The greatest number of lanes whose cards have room for their role on a phone.
const HEADINGS_MAX: u16 = 3;
/// The widths of the lanes and of the column beside them, in digits.
const LANES_WIDTH: u16 = 65;
const SIDE_WIDTH: u16 = 29;

/// An event at a node.
#[derive(Debug)]
pub(super) struct TraceEvent<E> {
    pub(super) node: ProcessId,
    pub(super) row: u64,
    pub(super) data: E,
}

impl<E> TraceEvent<E> {
    pub(super) fn point(&self) -> LanePoint {
        (self.node.index(), self.row)
    }

    /// Returns the key of the event's label in the diagram.
    pub(super) fn key(&self) -> String {
        format!("event/{}/{}", self.node.0, self.row)
    }
}

/// A message between nodes. Its data identifies it among those with the same sender and receiver.
#[derive(Clone, Copy, Debug)]
pub(super) struct TraceMessage<M> {
    pub(super) from: ProcessId,
    pub(super) to: ProcessId,
    pub(super) data: M,
    /// The row of the send event, and of the receive event.
    pub(super) sent: u64,
    pub(super) received: Option<u64>,
    sent_at: Time,
}

impl<M> TraceMessage<M> {
    /// Returns the messages in flight that were sent at the same time on the same channel.
    fn flights<'w>(&self, world: &'w AnyWorld) -> impl Iterator<Item = &'w Flight> {
        let sent = (self.from, self.to, self.sent_at);
        world.flights().filter(move |flight| (flight.from, flight.to, flight.sent_at) == sent)
    }
}

/// What is known about a message that is neither in flight nor received.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Missing {
    /// It is lost.
    Lost,
    /// Its channel still holds it, and delivers in order if `is_fifo`.
    Buffered { is_fifo: bool },
}

/// The recent events and messages of a run.
#[derive(Clone, Debug)]
pub(super) struct Trace<E, M> {
    events: VecDeque<Rc<TraceEvent<E>>>,
    messages: VecDeque<TraceMessage<M>>,
    /// Crashes (`false`) and restarts (`true`).
    outages: VecDeque<(LanePoint, bool)>,
    /// Each node's latest event, however old, and its first unused row.
    latest: Map<ProcessId, Rc<TraceEvent<E>>>,
    next_rows: Map<ProcessId, u64>,
    down: NodeSet,
    row: u64,
    now: Time,
}

impl<E, M> Default for Trace<E, M> {
    fn default() -> Self {
        let (events, messages, outages, latest, next_rows, down) = Default::default();
        Self { events, messages, outages, latest, next_rows, down, row: 0, now: 0 }
    }
}

fn retain<T>(recent: &mut VecDeque<T>, item: T) {
    if recent.len() == RETAINED_MAX {
        recent.pop_front();
    }
    recent.push_back(item);
}

impl<E, M: Copy + PartialEq> Trace<E, M> {
    /// Starts a step, and records it if it is a crash or a restart.
    pub(super) fn begin_step<P: Protocol>(&mut self, observation: &Observation<'_, P>) {
        let (node, is_up) = (observation.changed, observation.node().is_some());
        self.now = observation.made_at;
        if is_up == self.down.contains(node) {
            self.down = if is_up { self.down.without(node) } else { self.down.with(node) };
            let row = self.take_row(node, 0);
            retain(&mut self.outages, ((node.index(), row), is_up));
        }
    }

    fn take_row(&mut self, node: ProcessId, least: u64) -> u64 {
        let next = self.next_rows.entry(node).or_default();
        self.row = self.row.max(least).max(*next);
        *next = self.row + 1;
        self.row
    }

    fn push(&mut self, node: ProcessId, least: u64, data: E) -> u64 {
        let event = Rc::new(TraceEvent { node, row: self.take_row(node, least), data });
        self.latest.insert(node, Rc::clone(&event));
        retain(&mut self.events, event);
        self.row
    }

    /// Records an event that receives no message, and returns its row.
    pub(super) fn event(&mut self, node: ProcessId, data: E) -> u64 {
        self.push(node, 0, data)
    }

    /// Records that a node's latest event sends a message, or sends it again.
    pub(super) fn send(&mut self, from: ProcessId, to: ProcessId, data: M) {
        let Some(sent) = self.latest(from).map(|event| event.row) else { return };
        let is_same = |old: &&mut TraceMessage<M>| (old.from, old.sent, old.to, old.data) == (from, sent, to, data);
        match self.messages.iter_mut().find(is_same) {
            Some(old) => old.sent_at = self.now,
            None => {
                retain(&mut self.messages, TraceMessage { from, to, data, sent, received: None, sent_at: self.now });
            }
        }
    }

    /// Records the event that receives a message, and returns its row.
    pub(super) fn receive(&mut self, from: ProcessId, to: ProcessId, message: M, data: E) -> u64 {
        let index = self.messages.iter().rposition(|sent| (sent.from, sent.to, sent.data) == (from, to, message));
        let Some(index) = index else { return self.event(to, data) };
        let row = self.push(to, self.messages[index].sent + 1, data);
        let arrived = TraceMessage { received: Some(row), ..self.messages[index] };
        if self.messages[index].received.is_none() {
            self.messages[index] = arrived;
        } else {
            retain(&mut self.messages, arrived);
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

    /// Returns the first row below all events.
    pub(super) fn present(&self) -> u64 {
        self.row + 1
    }

    /// Returns each message with the row in which its arrow ends, or `None` if it is lost. Those that are still to arrive
    /// end below all events, and on each channel the one that arrives first ends highest.
    fn arrows(&self, world: &AnyWorld, missing: Missing) -> Vec<(&TraceMessage<M>, Option<u64>)> {
        let arrival = |message: &TraceMessage<M>| {
            let flight = || message.flights(world).next();
            match missing {
                Missing::Lost => flight().map(|flight| flight.arrives_at),
                Missing::Buffered { is_fifo: true } => Some(message.sent_at),
                Missing::Buffered { is_fifo: false } => Some(flight().map_or(Time::MAX, |flight| flight.arrives_at)),
            }
        };
        let pending = self.messages().filter(|message| message.received.is_none());
        let pending: Vec<_> = pending.filter_map(|message| Some((message, arrival(message)?))).collect();
        let end = |message: &TraceMessage<M>| {
            let (_, own) = pending.iter().find(|(other, _)| core::ptr::eq(*other, message))?;
            let is_second =
                pending.iter().any(|(other, time)| (other.from, other.to) == (message.from, message.to) && time < own);
            Some(self.present() + u64::from(is_second))
        };
        self.messages().map(|message| (message, message.received.or_else(|| end(message)))).collect()
    }

    /// Draws a lane per node with its messages and outages, but without events. A message that has not arrived is dashed.
    /// `outage_words` are the keys that label a crash and a restart.
    pub(super) fn lanes(
        &self,
        world: &AnyWorld,
        missing: Missing,
        outage_words: [&'static str; 2],
        style: impl Fn(&TraceMessage<M>) -> (Stroke, Option<Chip>),
    ) -> Lanes {
        let arrows = self.arrows(world, missing);
        let last = arrows.iter().filter_map(|(_, end)| *end).fold(self.present(), u64::max);
        let mut lanes = Lanes::space_time("lanes", last, 6);
        for id in nodes(world) {
            lanes.card_lane(id);
        }
        let mut carried = Vec::new();
        for (message, end) in arrows {
            let (from, lane) = ((message.from.index(), message.sent), message.to.index());
            let Some(end) = end else {
                lanes.lost_message(from, (lane, message.sent + 1));
                continue;
            };
            let (stroke, label) = style(message);
            lanes.message(from, (lane, end), if message.received.is_some() { stroke } else { stroke.dashed() }, label);
            if message.received.is_none()
                && let Some(id) =
                    message.flights(world).map(|flight| flight.id).filter(|id| !carried.contains(id)).min()
            {
                lanes.carry(id);
                carried.push(id);
            }
        }
        for (point, is_up) in &self.outages {
            let tone = if *is_up { Tone::Muted } else { Tone::Bad };
            lanes.event(*point, tone, Some(Chip::from(Text::key(outage_words[usize::from(*is_up)])).tone(tone)));
        }
        lanes
    }
}

/// Places `state`, the legend and the clients beside the lanes, or below them in a narrow view. `lanes` draws them for a
/// wide view or a narrow one. A view without room for the lanes shows the cluster instead.
pub(super) fn arrange(world: &AnyWorld, lanes: impl Fn(bool) -> Lanes, state: Block, legend: &Text) -> Diagram {
    let count = world.node_count();
    let legend = |lines| Block::of(Label::new(legend.clone())).height(lines).priority(Priority::Legend);
    let side = Block::column([state.clone(), legend(4), Block::clients()]).width(SIDE_WIDTH).weight(0);
    let wide = Block::row([Block::of(lanes(true)).width(LANES_WIDTH.max(10 * count)), side]);
    // The clients come first, so that their messages do not cross the text.
    let top = Block::either(lanes(false), Block::cluster());
    let below = Block::row([Block::column([Block::clients(), legend(3)]).width(46), state.clone().width(36)]);
    let narrow = Block::column([top, Block::either(below, Block::column([Block::clients(), state, legend(3)]))]);
    let cards = if count <= HEADINGS_MAX { CardDetail::Heading } else { CardDetail::Name };
    Diagram::new(Block::either(wide, narrow)).cards(cards)
}
