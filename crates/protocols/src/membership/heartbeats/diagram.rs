//! The heartbeats that arrive at one node against their timeouts, its verdicts against the truth, and the φ curve.

use super::node::{Message, Node, PeerState, Timer};
use super::{Config, Heartbeats, Method, properties};
use crate::api::diagram::DiagramContext;
use crate::api::diagram::PastNote;
use crate::blocks::labels::named;
use crate::blocks::timeline_diagram::{History, TimeAxis, duration, round_up};
use crate::blocks::why::{alive, is_paused, local_time, node_text, nodes};
use consistory_kernel::{Fact, MS, ProcessId, StepKind, Time, Violation, World};
use consistory_scene::diagram::{
    Alert, Block, CardDetail, Chart, Chip, Chips, Diagram, Label, Lanes, Priority, Stroke,
};
use consistory_scene::{Arg, Text, Tone};
use core::ops::Range;

/// The greatest number of nodes that each get a lane. A larger cluster has lanes for the most silent peers.
const LANES_MAX: u16 = 8;
const SILENT_PEERS: usize = 3;
/// The greatest number of heartbeats in a lane.
const ARRIVALS_MAX: usize = 60;
const HEARTBEAT: Tone = Tone::Epoch(1);

/// The node whose detector is shown.
struct Observer<'a> {
    world: &'a World<Heartbeats>,
    history: &'a History<'a>,
    id: ProcessId,
    node: &'a Node,
}

pub(super) fn diagram(cx: &DiagramContext<'_, Heartbeats>) -> Diagram {
    let (world, history) = (cx.world, History::new(cx));
    let (config, count) = (world.config(), world.node_count());
    let id = cx.selected.unwrap_or_else(|| default_observer(world, &history));
    let crashed = Node::default();
    let observer = Observer { world, history: &history, id, node: world.node(id).unwrap_or(&crashed) };
    let (timeout, legend) = match config.detector {
        Method::Timeout => {
            let time = Arg::Text(Box::new(duration(config.timeout)));
            (config.timeout, Text::key("heartbeats.diagram.timeout").with("time", time))
        }
        Method::Phi => (config.interval * 3 / 2, Text::key("heartbeats.diagram.below_threshold")),
    };
    let window = history.window(4 * timeout.max(config.interval), timeout);
    let legend = [
        Chip::from(Text::key("heartbeats.diagram.arrival")).tone(HEARTBEAT),
        Chip::new(legend).dashed(),
        Chip::new(Text::key("heartbeats.diagram.dead")).tone(Tone::Warning).tinted(),
    ];
    let arrivals = Block::column([
        Block::of(Label::heading(node_text("heartbeats.diagram.heading", id))),
        Block::of(observer.lanes(&window)),
        Block::of(Chips::new("legend", legend)).priority(Priority::Legend),
    ]);
    let detector = match config.detector {
        Method::Timeout => arrivals,
        Method::Phi if count <= 2 => Block::column([arrivals, Block::of(observer.phi_chart()).weight(4)]),
        Method::Phi => Block::row([arrivals.weight(3), Block::of(observer.phi_chart())]),
    };
    let (note, tone) = observer.note();
    let cards = if count <= LANES_MAX { CardDetail::Heading } else { CardDetail::Name };
    Diagram::new(detector).cards(cards).toned_note(note, tone)
}

fn declared(node: &Node) -> impl Iterator<Item = ProcessId> {
    node.peers.iter().filter(|(_, state)| state.is_dead).map(|(peer, _)| *peer)
}

/// Returns the first running node with a false positive, or else with a verdict, or else the last to withdraw one.
fn default_observer(world: &World<Heartbeats>, history: &History<'_>) -> ProcessId {
    let last = history.noted("heartbeats.forgives").next_back().map(PastNote::actor);
    let rank = |(id, node): &(ProcessId, &Node)| {
        let is_right = declared(node).all(|peer| world.node(peer).is_none());
        (is_paused(world, *id), is_right, declared(node).next().is_none(), Some(*id) != last)
    };
    alive(world).min_by_key(rank).map_or(ProcessId(0), |(id, _)| id)
}

impl Observer<'_> {
    /// Returns the peers, the one that has been silent longest first.
    fn by_silence(&self) -> Vec<(ProcessId, &PeerState)> {
        let mut peers: Vec<_> = self.node.peers.iter().map(|(peer, state)| (*peer, state)).collect();
        peers.sort_by_key(|(_, state)| state.last_heartbeat_at);
        peers
    }

    fn lanes(&self, window: &Range<Time>) -> Lanes {
        let (mut axis, count) = (TimeAxis::new("arrivals", window.clone(), 5), self.world.node_count());
        let mut shown: Vec<ProcessId> = nodes(self.world).collect();
        if count > LANES_MAX {
            let silent = self.by_silence().into_iter().map(|(peer, _)| peer);
            shown = silent.chain(shown).take(SILENT_PEERS).collect();
            shown.sort_unstable();
        }
        for peer in &shown {
            let lane = if count > LANES_MAX { axis.lanes.lane(*peer) } else { axis.lanes.card_lane(*peer) };
            if *peer == self.id {
                let label = Chip::from(Text::key("heartbeats.diagram.observer")).tone(Tone::Muted);
                axis.lanes.remark((lane, window.start), label);
            } else {
                self.draw_arrivals(&mut axis, lane, *peer);
                self.draw_verdicts(&mut axis, lane, *peer);
            }
        }
        axis.mark_present(shown.len(), self.history.now);
        axis.lanes
    }

    /// Draws the heartbeats of a peer that arrived or were lost, and its running timeout.
    fn draw_arrivals(&self, axis: &mut TimeAxis, lane: usize, peer: ProcessId) {
        let records = self.history.steps.iter().rev().map(|step| step.record);
        let heartbeats = records.filter(|record| (record.actor, record.peer) == (self.id, peer));
        for record in heartbeats.take(ARRIVALS_MAX) {
            if record.kind == StepKind::Deliver {
                axis.lanes.event((lane, record.time), HEARTBEAT, None);
            } else if record.kind == StepKind::Lose {
                let label = Chip::from(Text::key("heartbeats.diagram.lost")).tone(Tone::Bad);
                axis.lanes.event((lane, record.time), Tone::Bad, Some(label));
            }
        }
        if let Some(armed) = self.world.timers(self.id).iter().find(|armed| armed.timer == Timer::Timeout(peer)) {
            axis.span(lane, armed.armed_at..armed.fires_at, timeout_chip(armed.fires_at - armed.armed_at));
        }
    }

    /// Draws when a peer really failed, the timeouts that expired, and whether each verdict was right.
    fn draw_verdicts(&self, axis: &mut TimeAxis, lane: usize, peer: ProcessId) {
        let (history, outages) = (self.history, self.history.outages(self.world, peer));
        for outage in outages.iter().filter(|outage| outage.during.start > history.since) {
            let key = if outage.is_pause { "heartbeats.diagram.pauses" } else { "heartbeats.diagram.crashes" };
            axis.lanes.event((lane, outage.during.start), Tone::Neutral, Some(Chip::from(Text::key(key)).strong()));
        }
        let dead = || Chip::plain("").tone(Tone::Warning).tinted().title(Text::key("heartbeats.diagram.dead"));
        // The end of the verdict that the notes, read backwards, are about to reach.
        let mut end = self.node.peers.get(&peer).is_some_and(|state| state.is_dead).then_some(history.now);
        for note in history.notes.iter().rev().filter(|note| note.actor() == self.id) {
            let time = note.time();
            if note.key == "heartbeats.forgives" && note.process("other") == Some(peer) {
                end = Some(time);
            } else if note.key == "heartbeats.declares" && note.process("other") == Some(peer) {
                if let Some(Fact::Time(silence)) = note.fact("time") {
                    let start = history.cause_of(&note.step).map_or(history.since, |step| step.record.time);
                    axis.span(lane, start..time, timeout_chip(silence));
                }
                axis.span(lane, time..end.take().unwrap_or(time), dead());
                let is_right = outages
                    .iter()
                    .any(|outage| !outage.is_pause && (outage.during.start..=outage.during.end).contains(&time));
                let (key, tone) = if is_right {
                    ("heartbeats.diagram.correct", Tone::Good)
                } else {
                    ("heartbeats.diagram.false_positive", Tone::Bad)
                };
                axis.lanes.event((lane, time), Tone::Warning, Some(Chip::from(Text::key(key)).tone(tone).strong()));
            }
        }
        if let Some(end) = end {
            axis.span(lane, history.since..end, dead());
        }
    }

    /// Draws φ of the most silent peer against the time since its last heartbeat.
    fn phi_chart(&self) -> Chart {
        let (config, unknown) = (self.world.config(), PeerState::default());
        let (peer, state) = self.by_silence().first().copied().unwrap_or((self.id, &unknown));
        let threshold = 1_000 * u64::from(config.threshold);
        let end = state.timeout(config) * 5 / 4;
        let ends = (end.next_multiple_of(round_up(end / 10)).max(2 * MS), 2 * threshold);
        let title = node_text("heartbeats.diagram.phi", peer);
        let mut chart = Chart::new("phi", title, ends, [duration, |phi| Text::plain((phi / 1_000).to_string())]);
        chart.line(Stroke::thin(Tone::Warning).dashed(), [(0, threshold), (ends.0, threshold)]);
        chart.label((0, threshold), Chip::from(Text::key("heartbeats.diagram.threshold")).tone(Tone::Warning));
        chart.line(Stroke::thin(HEARTBEAT).dashed(), phi_curve(state, config, ends));
        if peer != self.id {
            let elapsed = self.world.time() - self.history.now;
            let silence = local_time(self.world, self.id).saturating_sub(state.last_heartbeat_at + elapsed);
            let curve = phi_curve(state, config, (silence.min(ends.0), ends.1));
            let (last, phi) = (curve.last().copied().unwrap_or_default(), state.arrivals.phi(config, silence) + 50);
            chart.line(Stroke::thick(HEARTBEAT), curve);
            chart.dot(HEARTBEAT, last);
            let value = if phi > ends.1 {
                Chip::plain(format!("φ > {}", ends.1 / 1_000))
            } else {
                Chip::plain(format!("φ = {}.{}", phi / 1_000, phi % 1_000 / 100))
            };
            chart.label(last, value.bare().tone(HEARTBEAT).strong());
        }
        chart
    }

    fn note(&self) -> (Text, Tone) {
        let world = self.world;
        let about = |key, peer| node_text(key, self.id).with("other", Arg::Process(peer));
        if let Some(peer) = declared(self.node).find(|peer| world.node(*peer).is_some()) {
            let key = if is_paused(world, peer) {
                "heartbeats.diagram.note.paused"
            } else {
                "heartbeats.diagram.note.running"
            };
            return (about(key, peer), Tone::Bad);
        }
        let crashed = self.node.peers.iter().find(|(peer, _)| world.node(**peer).is_none());
        let note = match crashed {
            _ if world.node(self.id).is_none() => node_text("heartbeats.diagram.note.down", self.id),
            _ if world.node_count() == 1 => Text::key("heartbeats.diagram.note.alone"),
            Some((peer, state)) if state.is_dead => about("heartbeats.diagram.note.correct", *peer),
            Some((peer, _)) => about("heartbeats.diagram.note.undetected", *peer),
            None if world.config().detector == Method::Phi => node_text("heartbeats.diagram.note.phi", self.id),
            None => node_text("heartbeats.diagram.note.timeout", self.id),
        };
        (note, Tone::Neutral)
    }
}

fn timeout_chip(length: Time) -> Chip {
    let title = Text::key("heartbeats.diagram.timeout").with("time", Arg::Time(length));
    Chip::plain("").dashed().title(title)
}

/// Returns the points of φ, in thousandths, until it reaches either of `ends`.
fn phi_curve(state: &PeerState, config: &Config, ends: (Time, u64)) -> Vec<(Time, u64)> {
    let points = (0..=80).map(|part| ends.0 * part / 80).map(|time| (time, state.arrivals.phi(config, time)));
    points.take_while(|(_, phi)| *phi <= ends.1).collect()
}

pub(super) fn message_label(Message::Heartbeat(number): &Message) -> Text {
    named("Heartbeat", number)
}

pub(super) fn violation(violation: &Violation) -> Option<Alert> {
    let (properties::FORGIVES, &[observer, peer]) = (violation.property, &violation.nodes[..]) else { return None };
    Some(Alert::new(node_text("heartbeats.diagram.violation", observer).with("other", Arg::Process(peer))))
}
