//! Draws the failure detector of one node, the observer: the heartbeats that reach it and their timeouts, whether its
//! verdicts are right, and the φ curve. A verdict is the observer's declaration that a peer is dead.
//!
//! A trail is the arrow that a delivered or lost heartbeat leaves between two lanes.

use super::node::{Node, PeerState, Timer};
use super::{Config, Heartbeats, Method, notes, properties};
use consistory_kernel::{MS, MessageId, ProcessId, Time, Violation, World};
use consistory_protocol_api::blocks::conflict::{Contradiction, worded};
use consistory_protocol_api::blocks::why::{alive, armed_timer, is_paused, local_time, node_text, nodes};
use consistory_protocol_api::diagram::{DiagramContext, PastNote};
use consistory_protocol_api::internal::timeline_diagram::{
    History, TimeAxis, aged, duration, minor_messages, round_up, timeline_diagram,
};
use consistory_scene::diagram::{Alert, Block, Chart, Chip, Diagram, Lanes, Stroke};
use consistory_scene::{Arg, Text, Tone, text};
use core::cmp::Reverse;
use core::ops::Range;

/// In a cluster of at most this many nodes, every node gets a lane.
const LANES_MAX: u16 = 8;
/// In a larger cluster, only this many peers get a lane: those that have been silent longest.
const SILENT_PEERS: usize = 3;
/// The greatest number of silences in a lane.
const SILENCES_MAX: usize = 60;
/// The time axis is as long as this many timeouts.
const VISIBLE_TIMEOUTS: u64 = 6;
/// The number of segments in the φ curve.
const CURVE_SEGMENTS: u64 = 80;
/// The tone of heartbeats, and of the silences between them.
pub(super) const HEARTBEAT: Tone = Tone::Epoch(1);

/// The index of the lane that shows the observer's belief. It exists only if there are two nodes.
const BELIEF_LANE: usize = 0;
/// The width of the lanes' headings, in digits.
const HEADING_WIDTH: u16 = 5;
/// The width of the lanes' headings if there is a belief lane, whose heading is longer.
const BELIEF_HEADING_WIDTH: u16 = 9;
/// Values of φ are integers that count thousandths. This is the value for φ = 1.
const PHI_UNIT: u64 = 1_000;

/// The time from one heartbeat of a peer to the next, or to the present.
struct Silence {
    during: Range<Time>,
    /// When the peer was declared dead.
    declared_at: Option<Time>,
}

/// The node whose detector is shown.
struct Observer<'a> {
    world: &'a World<Heartbeats>,
    history: &'a History<'a>,
    id: ProcessId,
    node: &'a Node,
}

pub(super) fn diagram(cx: &DiagramContext<'_, Heartbeats>) -> Diagram {
    let world = cx.world;
    let history = History::new(cx);
    let config = world.config();
    let violator = cx.violation().and_then(|violation| violation.nodes.first().copied());
    let id = cx.selected.or(violator).unwrap_or_else(|| default_observer(world, &history));
    let crashed = Node::default();
    let observer = Observer { world, history: &history, id, node: world.node(id).unwrap_or(&crashed) };
    // The φ detector has no fixed timeout, so the time scale assumes one and a half intervals.
    let timeout = match config.detector {
        Method::Timeout => config.timeout.max(config.interval),
        Method::Phi => config.interval * 3 / 2,
    };
    let draw_detector = |visible_time: Time| {
        let visible_future = timeout / 2;
        let lanes = Block::of(observer.lanes(history.window(visible_time, visible_future)));
        match config.detector {
            Method::Timeout => lanes,
            // The lanes get three times as much spare width as the chart.
            Method::Phi => Block::row([lanes.weight(3), Block::of(observer.phi_chart())]),
        }
    };
    let next = observer.next_heartbeat();
    // Only the next heartbeat is drawn in full. `receding` draws the other messages as small dots.
    let all_messages = minor_messages(cx, &|_message| true);
    let others = all_messages.into_iter().filter(|other| Some(*other) != next);
    let (note, tone) = observer.note();
    timeline_diagram(VISIBLE_TIMEOUTS * timeout, &draw_detector).receding(others).toned_note(note, tone)
}

/// Returns the peers that a node has declared dead.
fn declared_dead(node: &Node) -> impl Iterator<Item = ProcessId> {
    node.peers.iter().filter(|(_, state)| state.is_dead).map(|(peer, _)| *peer)
}

/// Chooses the observer among the running nodes. In order of importance, the preferred node:
///
/// 1. is not paused;
/// 2. has wrongly declared a peer dead;
/// 3. has declared any peer dead;
/// 4. was the last to withdraw a verdict.
fn default_observer(world: &World<Heartbeats>, history: &History<'_>) -> ProcessId {
    let last_to_forgive = history.noted(notes::FORGIVES).next_back().map(PastNote::actor);
    let rank = |(id, node): &(ProcessId, &Node)| {
        let has_false_positive = declared_dead(node).any(|peer| world.node(peer).is_some());
        let has_verdict = declared_dead(node).next().is_some();
        let preferences = (!is_paused(world, *id), has_false_positive, has_verdict, Some(*id) == last_to_forgive);
        // `Reverse` gives the preferred node the lowest rank. In a tie, `min_by_key` takes the first node.
        Reverse(preferences)
    };
    alive(world).min_by_key(rank).map_or(ProcessId(0), |(id, _)| id)
}

impl Observer<'_> {
    fn is_pair(&self) -> bool {
        self.world.node_count() == 2
    }

    /// Returns the peers, ordered from the longest silence to the shortest.
    fn by_silence(&self) -> Vec<(ProcessId, &PeerState)> {
        let mut peers: Vec<_> = self.node.peers.iter().map(|(peer, state)| (*peer, state)).collect();
        peers.sort_by_key(|(_, state)| state.last_heartbeat_at);
        peers
    }

    /// Returns the heartbeat that will arrive next. Arrows for all heartbeats in flight would be a tangle.
    fn next_heartbeat(&self) -> Option<MessageId> {
        if self.world.node_count() > LANES_MAX {
            return None;
        }
        let inbound = self.world.flights().filter(|flight| flight.to == self.id);
        inbound.min_by_key(|flight| flight.arrives_at).map(|flight| flight.id)
    }

    fn lanes(&self, window: Range<Time>) -> Lanes {
        let is_pair = self.is_pair();
        let is_large = self.world.node_count() > LANES_MAX;
        let heading_width = if is_pair { BELIEF_HEADING_WIDTH } else { HEADING_WIDTH };
        let mut axis = TimeAxis::new("arrivals", window, heading_width);
        if is_pair {
            let peer = if self.id == ProcessId(0) { ProcessId(1) } else { ProcessId(0) };
            self.draw_belief(&mut axis, peer);
        }
        let mut shown: Vec<ProcessId> = nodes(self.world).collect();
        if is_large {
            let most_silent_first = self.by_silence().into_iter().map(|(peer, _)| peer);
            // A crashed observer knows no peers, so the first nodes fill the remaining lanes.
            shown = most_silent_first.chain(shown).take(SILENT_PEERS).collect();
            shown.sort_unstable();
        }
        for peer in shown {
            let lane = if is_large { axis.lanes.lane(peer) } else { axis.lanes.card_lane(peer) };
            if peer != self.id {
                self.draw_silences(&mut axis, lane, peer);
            } else if !is_pair {
                let lane_start = (lane, 0);
                axis.lanes.state(lane_start, Chip::new(Text::key("heartbeats.diagram.observer")));
            }
        }
        if is_large {
            let top_lane_end = (0, axis.window.end);
            axis.lanes.state(top_lane_end, Chip::new(node_text("heartbeats.diagram.observed_by", self.id)));
        }
        if is_pair {
            // Move the first node's lane up against the belief lane.
            axis.lanes.close_up(BELIEF_LANE + 1);
        }
        self.draw_heartbeats(&mut axis);
        axis.finish(self.history, self.world)
    }

    /// Adds a lane that says when the observer has considered a peer alive, and when dead.
    fn draw_belief(&self, axis: &mut TimeAxis, peer: ProcessId) {
        let lane = axis.lanes.lane(node_text("heartbeats.diagram.belief", self.id));
        let alive = Chip::new(node_text("heartbeats.diagram.alive", peer))
            .or_shorter(Text::key("heartbeats.diagram.alive_briefly"));
        let dead = Chip::new(node_text("heartbeats.diagram.dead", peer))
            .or_shorter(Text::key("heartbeats.diagram.dead_briefly"))
            .solid();
        // The silences are split into groups, each ending at a verdict or at the present. In each group, the peer is
        // considered alive until the verdict, and dead after it.
        for silences in self.silences(peer).split_inclusive(|silence| silence.declared_at.is_some()) {
            let Some((first, last)) = silences.first().zip(silences.last()) else { continue };
            let end = last.declared_at.unwrap_or(last.during.end);
            axis.lanes.labelled_span(lane, first.during.start..end, alive.clone());
            axis.span(lane, end..last.during.end, dead.clone());
        }
    }

    /// Draws arrows for the next heartbeat, for the last delivered heartbeat, and for all lost heartbeats. With only
    /// one peer, every heartbeat gets an arrow.
    fn draw_heartbeats(&self, axis: &mut TimeAxis) {
        // A paused observer gets no arrow for the next heartbeat. That heartbeat may have arrived already, and an arrow
        // would wrongly suggest that the observer has processed it.
        if let Some(next) = self.next_heartbeat().and_then(|id| self.world.flights().find(|flight| flight.id == id))
            && !is_paused(self.world, self.id)
            && let Some((from, to)) = axis.lanes.lane_of(next.from).zip(axis.lanes.lane_of(self.id))
        {
            let end = next.arrives_at.min(axis.window.end);
            let label = None;
            axis.lanes.message((from, next.sent_at), (to, end), Stroke::thin(HEARTBEAT), label);
            // The message in flight travels along this arrow.
            axis.lanes.carry(next.id);
        }
        let last = self.history.steps.iter().rfind(|step| step.record.actor == self.id && step.delivered().is_some());
        if let Some(step) = last {
            axis.label_trail(self.history, step, Chip::new(Text::key("heartbeats.diagram.heartbeat")).tone(HEARTBEAT));
        }
        // The closure is called for each step that delivered or lost a heartbeat.
        axis.add_trails(self.history, &|step| {
            let is_lost = step.delivered().is_none();
            let is_last_delivery = last.is_some_and(|last| last.id == step.id);
            let is_shown = self.is_pair() || is_lost || is_last_delivery;
            (step.record.actor == self.id && is_shown).then_some(Stroke::thin(HEARTBEAT))
        });
    }

    /// Draws each silence of a peer as an interval: on the observer's lane if there are only two nodes, and otherwise
    /// as a bar below the peer's `lane`.
    fn draw_silences(&self, axis: &mut TimeAxis, lane: usize, peer: ProcessId) {
        let now = self.history.now;
        let is_pair = self.is_pair();
        // With two nodes, the nodes' lanes follow the belief lane.
        let lane = if is_pair { BELIEF_LANE + 1 + self.id.index() } else { lane };
        let draw = if is_pair { Lanes::labelled_span } else { Lanes::bar };
        let timeout_label = |tone| Chip::from(Text::key("heartbeats.diagram.timeout")).tone(tone).strong();
        for Silence { during, declared_at } in self.silences(peer).into_iter().rev().take(SILENCES_MAX) {
            // The silence's interval stops at the verdict. The time after the verdict is drawn separately.
            let end = declared_at.unwrap_or(during.end);
            let length = duration((end - during.start) / MS * MS);
            let was_ended_by_heartbeat = declared_at.is_none() && end < now;
            if was_ended_by_heartbeat {
                let is_wholly_visible = during.start >= axis.window.start;
                let chip =
                    if is_wholly_visible { Chip::new(length).or_shorter(Text::plain("")) } else { Chip::plain("") };
                draw(&mut axis.lanes, lane, during, chip.tone(HEARTBEAT).tinted());
                continue;
            }
            if let Some(declared_at) = declared_at {
                for (period, is_right) in self.verdicts(peer, declared_at..during.end) {
                    // `aged` makes a chip solid while its period lasts, and pale afterwards.
                    let chip = aged(verdict(is_right), period.end, now);
                    let chip = if period.end < now { chip } else { chip.key(verdict_key(peer)) };
                    draw(&mut axis.lanes, lane, period, chip);
                }
                if is_pair {
                    axis.lanes.deadline(BELIEF_LANE..=lane, declared_at, timeout_label(Tone::Neutral));
                }
            }
            // A verdict can come before the timeout, because a user can fire a timer, and a clock can run fast.
            // The verdict counts as early if it comes more than a millisecond before the timeout.
            let config = self.world.config();
            let is_early = config.detector == Method::Timeout && end - during.start + MS < config.timeout;
            // A silence may have begun before the part of the run that the history covers.
            let is_start_known = during.start > self.history.since || self.history.since == 0;
            let is_premature = declared_at.is_some() && is_early && is_start_known;
            let key = if is_premature { "heartbeats.diagram.early" } else { "heartbeats.diagram.silent" };
            let chip = Chip::new(text!(key, node = peer, time = &length)).or_shorter(length);
            draw(&mut axis.lanes, lane, during.start..end, aged(chip.tone(HEARTBEAT), during.end, now));
        }
        // Draw the time that remains until the timeout, unless the peer has already been declared dead.
        if let Some(armed) = armed_timer(self.world, self.id, Timer::Timeout(peer)).filter(|armed| armed.fires_at > now)
            && declared_dead(self.node).all(|dead| dead != peer)
        {
            let remaining = Chip::new(Text::key("heartbeats.diagram.remaining")).or_shorter(Text::plain(""));
            draw(&mut axis.lanes, lane, now..armed.fires_at, remaining.tone(HEARTBEAT).dashed());
            let top_lane = if is_pair { BELIEF_LANE } else { lane };
            axis.lanes.deadline(top_lane..=lane, armed.fires_at, timeout_label(Tone::Muted));
        }
    }

    /// Returns the silences of a peer since the observer last started, the oldest first.
    fn silences(&self, peer: ProcessId) -> Vec<Silence> {
        let Some(state) = self.node.peers.get(&peer) else { return Vec::new() };
        let history = self.history;
        let crash = history.outages(self.world, self.id).into_iter().rfind(|outage| !outage.is_pause);
        let start = crash.map_or(history.since, |crash| crash.during.end);
        let mut silences = Vec::new();
        let mut current = Silence { during: start..history.now, declared_at: None };
        for step in history.steps.iter().filter(|step| step.record.actor == self.id && step.record.time >= start) {
            let time = step.record.time;
            let noted = |key| step.notes().any(|note| note.key == key && note.process("other") == Some(peer));
            let is_heard = step.delivered().is_some() && step.record.peer == peer;
            if noted(notes::DECLARES) {
                current.declared_at.get_or_insert(time);
            } else if is_heard && (current.declared_at.is_none() || noted(notes::FORGIVES)) {
                silences.push(Silence { during: current.during.start..time, ..current });
                current = Silence { during: time..history.now, declared_at: None };
            }
        }
        // A verdict may be older than the history.
        if state.is_dead && current.declared_at.is_none() {
            current.declared_at = Some(current.during.start);
        }
        silences.push(current);
        silences
    }

    /// Splits a period in which the observer considers a peer dead into parts. A part's flag is `true` if the peer
    /// really was down, and `false` if the verdict was wrong.
    fn verdicts(&self, peer: ProcessId, during: Range<Time>) -> Vec<(Range<Time>, bool)> {
        let mut crashes = self.history.outages(self.world, peer).into_iter().filter(|outage| !outage.is_pause);
        let Some(crash) = crashes.find(|crash| (crash.during.start..=crash.during.end).contains(&during.start)) else {
            return vec![(during, false)];
        };
        // After a restart, the first heartbeat takes up to one interval. Until then, the verdict is not counted as
        // wrong.
        let restart = crash.during.end;
        if restart + self.world.config().interval >= during.end {
            return vec![(during, true)];
        }
        vec![(during.start..restart, true), (restart..during.end, false)]
    }

    /// Draws φ of the most silent peer against the time since its last heartbeat. All values of φ are in thousandths.
    fn phi_chart(&self) -> Chart {
        let config = self.world.config();
        let unknown = PeerState::default();
        let (peer, state) = self.by_silence().first().copied().unwrap_or((self.id, &unknown));
        let threshold = PHI_UNIT * u64::from(config.threshold);
        // The time axis extends a quarter beyond the timeout. Its end is rounded up to a multiple of a round step: for
        // example, 375 ms has a step of 50 ms and becomes 400 ms. The axis is at least 2 ms long.
        let unrounded_end = state.timeout(config) * 5 / 4;
        let step = round_up(unrounded_end / 10);
        let time_max = unrounded_end.next_multiple_of(step).max(2 * MS);
        let phi_max = 2 * threshold;
        let title = node_text("heartbeats.diagram.phi", peer);
        let format_phi = |phi: u64| Text::plain((phi / PHI_UNIT).to_string());
        let mut chart = Chart::new("phi", title, (time_max, phi_max), [duration, format_phi]);
        chart.line(Stroke::thin(Tone::Warning).dashed(), [(0, threshold), (time_max, threshold)]);
        chart.label((0, threshold), Chip::from(Text::key("heartbeats.diagram.threshold")).tone(Tone::Warning));
        chart.line(Stroke::thin(HEARTBEAT).dashed(), phi_curve(state, config, time_max, phi_max));
        if peer != self.id {
            // The diagram is not updated continuously, so it may show a time slightly before the world's time.
            // Subtract this lag to get the length of the silence at the time that the diagram shows.
            let lag = self.world.time() - self.history.now;
            let silence = local_time(self.world, self.id).saturating_sub(state.last_heartbeat_at + lag);
            let curve = phi_curve(state, config, silence.min(time_max), phi_max);
            let last = curve.last().copied().unwrap_or_default();
            // Adding half a tenth rounds φ to the one decimal that is shown.
            let tenth = PHI_UNIT / 10;
            let phi = state.arrivals.phi(config, silence) + tenth / 2;
            chart.line(Stroke::thick(HEARTBEAT), curve);
            chart.dot(HEARTBEAT, last);
            let value = if phi > phi_max {
                Chip::plain(format!("φ > {}", phi_max / PHI_UNIT))
            } else {
                Chip::plain(format!("φ = {}.{}", phi / PHI_UNIT, phi % PHI_UNIT / tenth))
            };
            chart.label(last, value.bare().tone(HEARTBEAT).strong());
        }
        chart
    }

    fn note(&self) -> (Text, Tone) {
        let world = self.world;
        let peer_text = |key, peer| node_text(key, self.id).with("other", Arg::Process(peer));
        if let Some(peer) = declared_dead(self.node).find(|peer| world.node(*peer).is_some()) {
            let is_paused = is_paused(world, peer);
            let key = if is_paused { "heartbeats.diagram.note.paused" } else { "heartbeats.diagram.note.running" };
            return (peer_text(key, peer), Tone::Bad);
        }
        let crashed = self.node.peers.iter().find(|(peer, _)| world.node(**peer).is_none());
        let note = match crashed {
            _ if world.node(self.id).is_none() => node_text("heartbeats.diagram.note.down", self.id),
            _ if world.node_count() == 1 => Text::key("heartbeats.diagram.note.alone"),
            Some((peer, state)) if state.is_dead => peer_text("heartbeats.diagram.note.correct", *peer),
            Some((peer, _)) => peer_text("heartbeats.diagram.note.undetected", *peer),
            None if world.config().detector == Method::Phi => node_text("heartbeats.diagram.note.phi", self.id),
            None => node_text("heartbeats.diagram.note.timeout", self.id),
        };
        (note, Tone::Neutral)
    }
}

/// Returns the key of the chip that shows the current verdict about a peer.
fn verdict_key(peer: ProcessId) -> String {
    format!("verdict/{}", peer.0)
}

fn verdict(is_right: bool) -> Chip {
    if is_right {
        let chip = Chip::new(Text::key("heartbeats.diagram.correct"));
        return chip.or_shorter(Text::key("heartbeats.diagram.right")).tone(Tone::Good);
    }
    let name = Text::key("heartbeats.diagram.false_positive");
    Chip::new(name.clone()).or_shorter(Text::key("heartbeats.diagram.wrong")).named(name).tone(Tone::Bad)
}

/// Returns the points of φ, in thousandths, until the curve reaches `time_max` or exceeds `phi_max`.
fn phi_curve(state: &PeerState, config: &Config, time_max: Time, phi_max: u64) -> Vec<(Time, u64)> {
    let times = (0..=CURVE_SEGMENTS).map(|index| time_max * index / CURVE_SEGMENTS);
    let points = times.map(|time| (time, state.arrivals.phi(config, time)));
    points.take_while(|(_, phi)| *phi <= phi_max).collect()
}

pub(super) fn violation(violation: &Violation) -> Option<Alert> {
    if violation.property != properties::FORGIVES {
        return None;
    }
    let &[observer, peer] = &violation.nodes[..] else { return None };
    let alert = Alert::new(text!("heartbeats.diagram.violation", node = observer, other = peer));
    Some(alert.marking([verdict_key(peer)]).between(
        "heartbeats.conflict.unforgiven",
        worded("heartbeats.conflict.heard", "heartbeats.diagram.alive").at(peer),
        worded("heartbeats.diagram.belief", "heartbeats.conflict.dead"),
    ))
}
