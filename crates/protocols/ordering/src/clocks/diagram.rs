//! The space-time diagram with a timestamp at each event, and the causal past of the event in focus. The event in focus
//! is the selected node's latest event or, if no node is selected, the latest event of all.

use super::node::{Message, MonitorEvent, Timestamps};
use super::{ClockKind, Clocks, properties};
use crate::space_time::{Trace, TraceEvent, TraceMessage, Trail, flights_where};
use consistory_kernel::{Observation, ProcessId, Violation, World};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::conflict::{Contradiction, fact, stated};
use consistory_protocol_api::blocks::labels::plain_label;
use consistory_protocol_api::blocks::why::{nodes, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_scene::diagram::{Alert, CardDetail, Chip, Cut, Diagram, Gestures, LaneEvent, Stroke};
use consistory_scene::{Arg, Text, Tone, text};

/// The id of the optional detail that shows vector timestamps, the causal past and concurrency.
pub(super) const VECTORS: &str = "vectors";
/// A message's label includes the vector timestamp only in clusters of at most this many nodes.
const VECTORS_MAX: u16 = 4;
/// The number of letters, `a` to `t`, that name events. The rest of the alphabet is reserved for the keys of writes.
const EVENT_LETTERS: u64 = 20;
/// The tone of the event in focus and its causal past.
pub(super) const PAST: Tone = Tone::Epoch(1);
/// The tone of the events that are concurrent with the event in focus.
const CONCURRENT: Tone = Tone::Epoch(2);

/// The recent events.
#[derive(Clone, Debug, Default)]
pub(super) struct History {
    /// The trace matches a send with its receive by the message's Lamport timestamp, which is the `u64`.
    trace: Trace<Stamped, u64>,
    /// The number of events so far, including those that the trace has forgotten.
    count: u64,
}

/// The data of an event in the trace.
#[derive(Clone, Debug)]
struct Stamped {
    /// The number of earlier events in the run.
    index: u64,
    stamps: Timestamps,
    kind: MonitorEvent,
}

type Event = TraceEvent<Stamped>;

impl History {
    pub(super) fn observe(&mut self, observation: &Observation<'_, Clocks>) {
        self.trace.begin_step(observation);
        let acting_node = observation.changed;
        let Some(node) = observation.node() else { return };
        let Unhashed(Some(kind)) = &node.monitor_event else { return };
        let event = Stamped { index: self.count, stamps: node.state.last.clone(), kind: kind.clone() };
        self.count += 1;
        match kind {
            MonitorEvent::Received(from, stamps) => self.trace.receive(*from, acting_node, stamps.lamport, event),
            MonitorEvent::Local | MonitorEvent::Wrote { .. } | MonitorEvent::Sent(_) => {
                self.trace.event(acting_node, event)
            }
        };
        if let MonitorEvent::Sent(peer) = kind {
            self.trace.send(acting_node, *peer, node.state.last.lamport);
        }
    }
}

fn trace_of(world: &World<Clocks>) -> &Trace<Stamped, u64> {
    &world.monitor().history.0.trace
}

/// Returns an event's letter. The letters repeat after `t`.
fn name(event: &Event) -> String {
    char::from(b'a' + u8::try_from(event.data.index % EVENT_LETTERS).unwrap_or(0)).to_string()
}

pub(super) fn diagram(cx: &DiagramContext<'_, Clocks>) -> Diagram {
    let world = cx.world;
    let trace = trace_of(world);
    let final_trace = trace_of(cx.end());
    let focus = cx.selected.and_then(|id| trace.latest(id)).or(trace.events().next_back());
    let has_vectors = !cx.hides(VECTORS);
    // Without vectors there is no causal past to highlight, so all events are drawn as if they were in it.
    let is_past = |event: &Event| !has_vectors || focus.is_some_and(|focus| is_in_past_of(event, focus));
    let message_text = |stamps: &Timestamps| {
        if has_vectors { timestamps_label(world, stamps) } else { plain_label(timestamp(world, stamps)) }
    };
    let style = |message: &TraceMessage<u64>| {
        // A message is highlighted if its receive event is in the causal past, or if it has not been received yet.
        let is_highlighted = message.received.is_none_or(|row| trace.event_at(message.to, row).is_some_and(is_past));
        // Only the message that the event in focus receives is labelled.
        let is_in_focus = focus.is_some_and(|focus| (message.to, message.received) == (focus.node, Some(focus.row)));
        let send = if is_in_focus { trace.event_at(message.from, message.sent) } else { None };
        let label = send.map(|send| Chip::new(message_text(&send.data.stamps)).tone(PAST));
        let stroke = Stroke::thin(if is_highlighted { PAST } else { Tone::Neutral });
        Trail { label, ..Trail::from(stroke) }
    };
    let sync_flights = flights_where(world, |message| matches!(message, Message::Sync(..)));
    let outage_labels = ["clocks.diagram.crash", "clocks.diagram.restart"];
    let mut lanes = trace.lanes(final_trace, cx, &sync_flights, outage_labels, style);
    if let Some(focus) = focus {
        for event in trace.events() {
            lanes.event(lane_event(world, event, focus, has_vectors));
        }
        // Vectors that violate the clock condition do not tell the causal past.
        if has_vectors && world.violations().iter().all(|violation| violation.property != properties::CLOCK_CONDITION) {
            let row_after_past = |id| {
                let last = trace.events().rfind(|event| event.node == id && is_past(event));
                last.map_or(0, |event| event.row + 1)
            };
            let label = text!("clocks.diagram.past", event = name(focus));
            lanes.cut(Cut::before(nodes(world).map(row_after_past), Chip::from(label).tone(PAST).strong()));
        }
    }
    if world.config().scripted {
        lanes.accept(Gestures::new("send {from} {to}", Text::key("clocks.diagram.gestures")).click("event {from}"));
    }
    let diagram = Diagram::new(lanes).cards(CardDetail::Name).without_badges();
    if !has_vectors {
        return diagram;
    }
    let pair = compared_events(world, cx.selected);
    let (note, tone) = pair.map_or((Text::key("clocks.diagram.no_pair"), Tone::Neutral), |pair| note(world, pair));
    diagram.toned_note(note, tone)
}

/// Returns whether `event` is in the causal past of `later`, according to their vector timestamps.
fn is_in_past_of(event: &Event, later: &Event) -> bool {
    later.data.stamps.vector.covers(&event.data.stamps.vector)
}

/// Draws an event in the tone of its relation to the event in focus: past, future or concurrent.
fn lane_event(world: &World<Clocks>, event: &Event, focus: &Event, has_vectors: bool) -> LaneEvent {
    let Stamped { index, stamps, kind } = &event.data;
    let tone = if !has_vectors || is_in_past_of(event, focus) {
        PAST
    } else if is_in_past_of(focus, event) {
        Tone::Neutral
    } else {
        CONCURRENT
    };
    let is_latest = trace_of(world).latest(event.node).is_some_and(|latest| latest.row == event.row);
    let remark = if let MonitorEvent::Wrote { key, value, wins } = kind {
        let write = format!("{key} = {value}");
        let discarded = Chip::new(text!("clocks.diagram.discarded", write = &write)).tone(Tone::Bad).solid();
        Some(if *wins { Chip::plain(write).bare().tone(Tone::Client) } else { discarded })
    } else {
        let is_faulty = world.violations().iter().any(|violation| violation.property == properties::CLOCK_CONDITION);
        let text = text!("clocks.diagram.concurrent_with", event = name(focus));
        // Once a clock has gone wrong, its vectors no longer tell which events are concurrent.
        (is_latest && tone == CONCURRENT && !is_faulty).then(|| Chip::from(text).tone(CONCURRENT))
    };
    let clock_that_orders_writes = world.config().decides;
    let detail = if clock_that_orders_writes == ClockKind::Hybrid {
        text!("clocks.diagram.physical", number = number(stamps.physical))
    } else {
        Text::plain(stamps.vector.text(world.node_count()))
    };
    let scalar = timestamp(world, stamps);
    // A caption is linked to the event's chip if it mentions the event, either by name ("event a") or by timestamp.
    let mentioned_timestamp = if has_vectors { detail.clone() } else { Text::plain(&scalar) };
    let mentions = text!("clocks.diagram.event", event = name(event), detail = mentioned_timestamp);
    // The chip reads "a: 3", for example.
    let chip = Chip::plain(format_args!("{}: {scalar}", name(event))).tone(tone).or_shorter(Text::plain(name(event)));
    let chip = chip.named(mentions);
    let chip = if has_vectors { chip.tag(detail) } else { chip };
    event.drawn(if *index == focus.data.index { chip.solid() } else { chip }).remark(remark.map(Chip::strong))
}

/// Returns the two events that the note compares: the event in focus, and the latest event at any other node. The
/// earlier event comes first.
fn compared_events(world: &World<Clocks>, selected: Option<ProcessId>) -> Option<[&Event; 2]> {
    let trace = trace_of(world);
    let mut latest: Vec<&Event> = nodes(world).filter_map(|id| trace.latest(id)).collect();
    // Sort from oldest to newest, but put the selected node's event at the end. The last two events are then the pair.
    latest.sort_by_key(|event| (Some(event.node) == selected, event.data.index));
    let mut pair = *latest.last_chunk::<2>()?;
    pair.sort_by_key(|event| event.data.index);
    Some(pair)
}

/// Formats the physical or hybrid timestamp if that clock orders the writes, and otherwise the Lamport timestamp.
fn timestamp(world: &World<Clocks>, stamps: &Timestamps) -> String {
    match world.config().decides {
        ClockKind::Physical => format!("{} ms", stamps.physical),
        ClockKind::Hybrid => stamps.hybrid.to_string(),
        ClockKind::Lamport | ClockKind::Vector => stamps.lamport.to_string(),
    }
}

/// Says whether two events are ordered or concurrent, and why.
fn note(world: &World<Clocks>, [first, second]: [&Event; 2]) -> (Text, Tone) {
    let pair_text = |key| text!(key, first = name(first), second = name(second));
    let first_stamps = &first.data.stamps;
    let second_stamps = &second.data.stamps;
    // Finds a node whose vector entry is greater in `stamps` than in `rival`. Returns that node, and a text such as
    // "3 > 2".
    let ahead = |stamps: &Timestamps, rival: &Timestamps| {
        let id = nodes(world).find(|id| stamps.vector.get(*id) > rival.vector.get(*id))?;
        Some((Arg::Process(id), Arg::Plain(format!("{} > {}", stamps.vector.get(id), rival.vector.get(id)))))
    };
    match (ahead(first_stamps, second_stamps), ahead(second_stamps, first_stamps)) {
        // Each vector is ahead of the other in some entry, so the events are concurrent.
        (Some((node, counts)), Some((peer, peer_counts))) => {
            let text = pair_text("clocks.diagram.concurrent").with("node", node).with("counts", counts);
            (text.with("peer", peer).with("peer_counts", peer_counts), Tone::Neutral)
        }
        // The first event happened before the second, yet the first event has the later physical timestamp.
        (None, _) if first_stamps.physical > second_stamps.physical => {
            let text = pair_text("clocks.diagram.backwards").with("later", number(first_stamps.physical));
            (text.with("earlier", number(second_stamps.physical)), Tone::Warning)
        }
        (None, _) => (pair_text("clocks.diagram.ordered"), Tone::Neutral),
        // The earlier event's vector is ahead of the later one's, which happens only if a clock has been reset.
        (Some(_), None) => (pair_text("clocks.diagram.reset"), Tone::Warning),
    }
}

pub(super) fn message_label(world: &World<Clocks>, message: &Message) -> Option<Text> {
    let Message::Sync(stamps, _) = message else { return None };
    Some(timestamps_label(world, stamps))
}

pub(super) fn label_without(world: &World<Clocks>, message: &Message, detail: &str) -> Option<Text> {
    let Message::Sync(stamps, _) = message else { return None };
    (detail == VECTORS).then(|| plain_label(timestamp(world, stamps)))
}

/// Formats the timestamps that a message carries.
fn timestamps_label(world: &World<Clocks>, stamps: &Timestamps) -> Text {
    let scalar = timestamp(world, stamps);
    let count = world.node_count();
    plain_label(if count <= VECTORS_MAX { format!("{scalar} {}", stamps.vector.text(count)) } else { scalar })
}

pub(super) fn violation(world: &World<Clocks>, violation: &Violation) -> Option<Alert> {
    let trace = trace_of(world);
    let event = trace.latest(*violation.nodes.first()?)?;
    let stamps = &event.data.stamps;
    match violation.property {
        properties::CLOCK_CONDITION => {
            let previous = trace.events().rfind(|other| other.node == event.node && other.row < event.row);
            let message =
                trace.messages().rfind(|message| (message.to, message.received) == (event.node, Some(event.row)));
            let send = message.and_then(|message| trace.event_at(message.from, message.sent));
            // An event has up to two direct causes: the send of its message, and the previous event at its node. Find
            // the cause whose timestamps are not earlier than the event's timestamps.
            let cause = send.into_iter().chain(previous).find(|cause| !stamps.follows(&cause.data.stamps))?;
            let earlier = &cause.data.stamps;
            let count = world.node_count();
            let (key, before, after) = if stamps.lamport <= earlier.lamport {
                ("clocks.diagram.not_later", earlier.lamport.to_string(), stamps.lamport.to_string())
            } else if stamps.hybrid <= earlier.hybrid {
                ("clocks.diagram.not_later.hybrid", earlier.hybrid.to_string(), stamps.hybrid.to_string())
            } else {
                ("clocks.diagram.not_later.vector", earlier.vector.text(count), stamps.vector.text(count))
            };
            let sentence = text!(key, event = name(event), cause = name(cause), before, after);
            Some(Alert::new(sentence).marking([cause.key(), event.key()]).not_increasing(
                "clocks.conflict.not_later",
                stated("clocks.conflict.cause", "before").shown_by(cause.key()),
                stated("clocks.conflict.event", "after").shown_by(event.key()),
            ))
        }
        properties::NEAR_PHYSICAL => {
            let sentence = text!("clocks.diagram.drifted", event = name(event), hybrid = number(stamps.hybrid.time));
            Some(Alert::new(sentence).marking([event.key()]).between(
                "clocks.conflict.drifted",
                fact("clocks.conflict.physical", number(stamps.physical)),
                stated("clocks.conflict.hybrid", "hybrid"),
            ))
        }
        _ => None,
    }
}
