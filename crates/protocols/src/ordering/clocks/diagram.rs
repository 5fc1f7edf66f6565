//! The space-time diagram with a timestamp at each event, and the comparison of the latest events of two nodes.

use super::node::{Message, MonitorEvent, Timestamps};
use super::view::readings;
use super::{ClockKind, Clocks, properties};
use crate::blocks::cards::process_text;
use crate::blocks::causality::HybridClock;
use crate::blocks::labels::named;
use crate::blocks::why::{nodes, number};
use crate::ordering::space_time::{Missing, Trace, TraceEvent, TraceMessage, arrange};
use consistory_kernel::{Observation, ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, Chip, Diagram, Gestures, Lanes, Stroke, Table};
use consistory_scene::{Arg, Text, Tone};

/// The greatest number of nodes whose vectors fit beside the events, in a wide and in a narrow view.
const VECTORS_MAX: (u16, u16) = (4, 3);
/// The greatest length of a timestamp with its vector that fits beside an event in a narrow view of three lanes.
const NARROW_LENGTH_MAX: usize = 12;
/// The greatest number of nodes whose vectors fit side by side in the table.
const COLUMNS_MAX: u16 = 4;
/// The tone of the two events that are compared, and of the messages that lead from one to the other.
const COMPARED: Tone = Tone::Epoch(1);

/// The recent events. A message is identified by its Lamport timestamp.
#[derive(Clone, Debug, Default)]
pub(super) struct History {
    trace: Trace<Stamped, u64>,
    count: u64,
}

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
        let (me, Some(node)) = (observation.changed, observation.node()) else { return };
        let Some(kind) = &node.monitor_event.0 else { return };
        let event = Stamped { index: self.count, stamps: node.state.last.clone(), kind: kind.clone() };
        self.count += 1;
        match kind {
            MonitorEvent::Received(from, stamps) => self.trace.receive(*from, me, stamps.lamport, event),
            MonitorEvent::Local | MonitorEvent::Wrote { .. } | MonitorEvent::Sent(_) => self.trace.event(me, event),
        };
        if let MonitorEvent::Sent(peer) = kind {
            self.trace.send(me, *peer, node.state.last.lamport);
        }
    }
}

/// Returns an event's letter. The letters repeat after `t`, because later ones name keys.
fn name(event: &Event) -> String {
    char::from(b'a' + u8::try_from(event.data.index % 20).unwrap_or(0)).to_string()
}

pub(super) fn diagram(world: &World<Clocks>, selected: Option<ProcessId>) -> Diagram {
    let pair = compared(world, selected);
    let legend = Text::key(match world.config().decides {
        ClockKind::Physical => "clocks.diagram.legend.physical",
        ClockKind::Hybrid => "clocks.diagram.legend.hybrid",
        ClockKind::Lamport | ClockKind::Vector => "clocks.diagram.legend.lamport",
    });
    let (note, tone) = pair.map_or((Text::key("clocks.diagram.no_pair"), Tone::Neutral), |pair| note(world, pair));
    arrange(world, |is_wide| lanes(world, pair, is_wide), table(world, pair), &legend).toned_note(note, tone)
}

/// Returns the latest event, or that of the selected node, and the latest at another node, in the order of the run.
fn compared(world: &World<Clocks>, selected: Option<ProcessId>) -> Option<[&Event; 2]> {
    let trace = &world.monitor().history.0.trace;
    let mut latest: Vec<&Event> = nodes(world).filter_map(|id| trace.latest(id)).collect();
    latest.sort_by_key(|event| (Some(event.node) == selected, event.data.index));
    let mut pair = *latest.last_chunk::<2>()?;
    pair.sort_by_key(|event| event.data.index);
    Some(pair)
}

/// Formats the timestamp of the clock that orders writes, or the Lamport timestamp, followed by the vector.
fn timestamp(world: &World<Clocks>, stamps: &Timestamps, vectors_max: u16) -> String {
    let scalar = match world.config().decides {
        ClockKind::Physical => stamps.physical.to_string(),
        ClockKind::Hybrid => hybrid(stamps.hybrid),
        ClockKind::Lamport | ClockKind::Vector => stamps.lamport.to_string(),
    };
    let count = world.node_count();
    if count <= vectors_max { format!("{scalar} {}", stamps.vector.text(count)) } else { scalar }
}

fn lanes(world: &World<Clocks>, pair: Option<[&Event; 2]>, is_wide: bool) -> Lanes {
    let trace = &world.monitor().history.0.trace;
    let leads_between = |message: &TraceMessage<u64>| {
        let [first, second] = pair?.map(|event| &event.data.stamps.vector);
        let (sent, received) = (trace.event_at(message.from, message.sent)?, message.received?);
        let received = trace.event_at(message.to, received)?;
        Some(sent.data.stamps.vector.covers(first) && second.covers(&received.data.stamps.vector))
    };
    let style = |message: &TraceMessage<u64>| {
        (if leads_between(message) == Some(true) { Stroke::thick(COMPARED) } else { Stroke::thin(Tone::Neutral) }, None)
    };
    let mut lanes = trace.lanes(world, Missing::Lost, ["clocks.diagram.crash", "clocks.diagram.restart"], style);
    let is_long = |event: &Event| timestamp(world, &event.data.stamps, VECTORS_MAX.1).len() > NARROW_LENGTH_MAX;
    let narrow_max = if trace.events().any(is_long) { VECTORS_MAX.1 - 1 } else { VECTORS_MAX.1 };
    for event in trace.events() {
        let stamp = timestamp(world, &event.data.stamps, if is_wide { VECTORS_MAX.0 } else { narrow_max });
        let label = Chip::plain(format!("{}: {stamp}", name(event))).key(event.key());
        if pair.iter().flatten().any(|other| other.data.index == event.data.index) {
            let label = if is_wide { label.tinted() } else { label.bare() };
            lanes.event(event.point(), COMPARED, Some(label.tone(COMPARED)));
        } else {
            lanes.event(event.point(), Tone::Neutral, Some(label.bare()));
        }
        if let MonitorEvent::Wrote { key, value, wins } = event.data.kind {
            let write = Chip::plain(format!("{key} ← {value}"));
            let discarded = |write: Chip| write.struck().tone(Tone::Bad).title(Text::key("clocks.diagram.discarded"));
            lanes.remark(event.point(), if wins { write.bare().tone(Tone::Client) } else { discarded(write) });
        }
    }
    if world.config().scripted {
        lanes.accept(Gestures::new("send {from} {to}", Text::key("clocks.diagram.gestures")).click("event {from}"));
    }
    lanes
}

/// Lists the four timestamps of the compared events, and the values that their nodes store.
fn table(world: &World<Clocks>, pair: Option<[&Event; 2]>) -> Block {
    let mut table = Table::new("compared", []).when_empty(Text::key("clocks.diagram.nothing"));
    if let Some(mut pair) = pair {
        pair.sort_by_key(|event| event.node);
        let count = world.node_count();
        let heading = |event: &Event| {
            let text = Text::key("clocks.diagram.event").with("event", Arg::Plain(name(event)));
            Some(Chip::from(text.with("node", Arg::Process(event.node))).tone(COMPARED).strong())
        };
        let muted = |text: Text| Chip::from(text).tone(Tone::Muted);
        table.push([None, heading(pair[0]), heading(pair[1])]);
        let [left, right] = pair.map(|event| readings(&event.data.stamps, count));
        let rows = if count <= COLUMNS_MAX { 4 } else { 3 };
        for ((key, one), (_, other)) in left.into_iter().zip(right).take(rows) {
            let (full, [one, other]) = match key {
                "clocks.physical" => ("clocks.diagram.physical", [one, other]),
                "clocks.hybrid" => ("clocks.diagram.hybrid", pair.map(|event| hybrid(event.data.stamps.hybrid))),
                _ => (key, [one, other]),
            };
            table.push([
                muted(Text::key(full)).or_shorter(Text::key(key)),
                Chip::plain(one).bare(),
                Chip::plain(other).bare(),
            ]);
        }
        let [one, other] = pair.map(|event| {
            let values = world.disk(event.node).map(|state| state.values.text()).unwrap_or_default();
            Chip::plain(values).bare().tone(Tone::Client).title(process_text(event.node))
        });
        if nodes(world).filter_map(|id| world.disk(id)).any(|state| !state.values.0.is_empty()) {
            table.push([muted(Text::key("clocks.diagram.stored")), one, other]);
        }
    }
    Block::of(table).height(6)
}

/// Formats a hybrid timestamp as the pair of its time and its counter.
fn hybrid(stamp: HybridClock) -> String {
    format!("({}, {})", stamp.time, stamp.count)
}

/// Says whether two events are ordered or concurrent, and why.
fn note(world: &World<Clocks>, [first, second]: [&Event; 2]) -> (Text, Tone) {
    let about = |key| Text::key(key).with("first", Arg::Plain(name(first))).with("second", Arg::Plain(name(second)));
    let (one, other) = (&first.data.stamps, &second.data.stamps);
    let ahead = |own: &Timestamps, rival: &Timestamps| {
        let id = nodes(world).find(|id| own.vector.get(*id) > rival.vector.get(*id))?;
        Some((Arg::Process(id), Arg::Plain(format!("{} > {}", own.vector.get(id), rival.vector.get(id)))))
    };
    match (ahead(one, other), ahead(other, one)) {
        (Some((node, counts)), Some((peer, peer_counts))) => {
            let text = about("clocks.diagram.concurrent").with("node", node).with("counts", counts);
            (text.with("peer", peer).with("peer_counts", peer_counts), Tone::Neutral)
        }
        (None, _) if one.physical > other.physical => {
            let text = about("clocks.diagram.backwards").with("later", number(one.physical));
            (text.with("earlier", number(other.physical)), Tone::Warning)
        }
        (None, _) => (about("clocks.diagram.ordered"), Tone::Neutral),
        (Some(_), None) => (about("clocks.diagram.reset"), Tone::Warning),
    }
}

pub(super) fn message_label(world: &World<Clocks>, message: &Message) -> Option<Text> {
    let Message::Sync(stamps, _) = message else { return None };
    Some(named("Sync", timestamp(world, stamps, VECTORS_MAX.0)))
}

pub(super) fn violation(world: &World<Clocks>, violation: &Violation) -> Option<Alert> {
    let trace = &world.monitor().history.0.trace;
    let event = trace.latest(*violation.nodes.first()?)?;
    let stamps = &event.data.stamps;
    let about = |key| Text::key(key).with("event", Arg::Plain(name(event)));
    match violation.property {
        properties::CLOCK_CONDITION => {
            let previous = trace.events().rfind(|other| other.node == event.node && other.row < event.row);
            let message =
                trace.messages().rfind(|message| (message.to, message.received) == (event.node, Some(event.row)));
            let send = message.and_then(|message| trace.event_at(message.from, message.sent));
            let cause = send.into_iter().chain(previous).find(|cause| !stamps.follows(&cause.data.stamps))?;
            let (earlier, count) = (&cause.data.stamps, world.node_count());
            let (key, before, after) = if stamps.lamport <= earlier.lamport {
                ("clocks.diagram.not_later", earlier.lamport.to_string(), stamps.lamport.to_string())
            } else if stamps.hybrid <= earlier.hybrid {
                ("clocks.diagram.not_later.hybrid", hybrid(earlier.hybrid), hybrid(stamps.hybrid))
            } else {
                ("clocks.diagram.not_later.vector", earlier.vector.text(count), stamps.vector.text(count))
            };
            let sentence = about(key).with("cause", Arg::Plain(name(cause)));
            let sentence = sentence.with("before", Arg::Plain(before)).with("after", Arg::Plain(after));
            Some(Alert::new(sentence).marking([cause.key(), event.key()]))
        }
        properties::NEAR_PHYSICAL => {
            let sentence = about("clocks.diagram.drifted").with("hybrid", number(stamps.hybrid.time));
            Some(Alert::new(sentence).marking([event.key()]))
        }
        _ => None,
    }
}
