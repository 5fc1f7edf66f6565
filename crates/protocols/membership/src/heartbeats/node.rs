//! A node sends heartbeats and monitors those of all its peers.

use super::phi::ArrivalWindow;
use super::{Config, Heartbeats, Method, Mutant, notes};
use crate::detection;
use consistory_kernel::{Cx, Event, Fact, Map, MarkKind, ProcessId, Time, trace};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::numbers::round_to_u64;
use consistory_protocol_api::blocks::why::number;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::{Arg, text};

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "heartbeats", bytes = 24)]
pub(crate) enum Message {
    /// A heartbeat, with a sequence number that restarts when the sender boots.
    #[message(filled('H', Circle), says = "heartbeats.says.beat", content = _0, periodic)]
    Heartbeat(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Heartbeat,
    Timeout(ProcessId),
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum MonitorEvent {
    Heard { peer: ProcessId, was_dead: bool },
    Declared(ProcessId),
}

/// A node's failure detector state for one peer.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct PeerState {
    pub(super) last_heartbeat_at: Time,
    number: u32,
    pub(super) arrivals: ArrivalWindow,
    pub(super) is_dead: bool,
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Node {
    heartbeats_sent: u32,
    pub(super) peers: Map<ProcessId, PeerState>,
    pub(super) monitor_event: Unhashed<Option<MonitorEvent>>,
}

impl PeerState {
    /// Returns how long the peer may be silent before it is declared dead.
    pub(super) fn timeout(&self, config: &Config) -> Time {
        match config.detector {
            Method::Timeout => config.timeout,
            Method::Phi => self.arrivals.timeout(config),
        }
    }

    /// Explains why `other` is declared dead.
    fn declaration(&self, cx: &Cx<'_, Heartbeats>, other: ProcessId) -> Decision {
        let (config, silence) = (cx.config(), cx.now().saturating_sub(self.last_heartbeat_at));
        // The timer may have been set under other parameters.
        let is_by_phi = config.detector == Method::Phi && silence >= self.timeout(config);
        let key = if is_by_phi { "heartbeats.why.phi" } else { "heartbeats.why.timeout" };
        let mean = Arg::Time(round_to_u64(self.arrivals.normal(config).0));
        let text = text!(key, other, time = Arg::Time(silence));
        Decision::step(if is_by_phi { text.with("mean", mean).with("phi", number(config.threshold)) } else { text })
            .suspecting(other)
    }

    /// Restarts the timer that declares `peer` dead.
    fn watch(&self, cx: &mut Cx<'_, Heartbeats>, peer: ProcessId) {
        let timeout = self.timeout(cx.config());
        match cx.config().detector {
            Method::Timeout => trace!(cx, "watch-fixed", peer, Fact::Time(timeout)),
            Method::Phi => {
                let time = |micros| Fact::Time(round_to_u64(micros));
                let normal = || self.arrivals.normal(cx.config());
                trace!(cx, "watch-phi", peer);
                trace!(cx, "estimate", time(normal().0), time(normal().1));
                trace!(cx, "deadline", Fact::Time(timeout), cx.config().threshold);
            }
        }
        cx.set_timer_after(Timer::Timeout(peer), timeout);
    }
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, Heartbeats>) -> Self {
        let mut node = Self::default();
        trace!(cx, "start");
        because(cx, detection::starts);
        for peer in cx.peers() {
            let state = PeerState { last_heartbeat_at: cx.now(), ..PeerState::default() };
            state.watch(cx, peer);
            node.peers.insert(peer, state);
        }
        cx.set_timer(Timer::Heartbeat, 1..=cx.config().interval / 2);
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Heartbeats>, event: &Event<Heartbeats>) {
        self.monitor_event.0 = match *event {
            Event::Client(ref request) => match request.op {},
            Event::Timer(Timer::Heartbeat) => {
                self.heartbeats_sent += 1;
                trace!(cx, "beat", self.heartbeats_sent);
                for peer in cx.peers() {
                    cx.send(peer, Message::Heartbeat(self.heartbeats_sent));
                }
                cx.set_timer_after(Timer::Heartbeat, cx.config().interval);
                None
            }
            Event::Timer(Timer::Timeout(peer)) => {
                let state = self.peers.entry(peer).or_default();
                state.is_dead = true;
                trace!(cx, "declare", peer);
                trace!(cx, "dead");
                because(cx, || detection::verdict(state.declaration(cx, peer), cx.me(), peer));
                let silence = Fact::Time(cx.now().saturating_sub(state.last_heartbeat_at));
                cx.mark(MarkKind::Milestone, notes::DECLARES, &[("other", Fact::Process(peer)), ("time", silence)]);
                Some(MonitorEvent::Declared(peer))
            }
            Event::Message { from, message: Message::Heartbeat(number) } => {
                let state = self.peers.entry(from).or_default();
                trace!(cx, "heartbeat", from);
                // Skip the interval across a restart: downtime says nothing about the network.
                trace!(cx, "is-next", state.number, number);
                let gap = cx.now().saturating_sub(state.last_heartbeat_at);
                if (1..number).contains(&state.number) {
                    trace!(cx, "sample", Fact::Time(gap));
                    state.arrivals.add(gap, cx.config().window);
                }
                state.last_heartbeat_at = cx.now();
                state.number = number;
                trace!(cx, "arrival", Fact::Time(cx.now()));
                let was_dead = state.is_dead;
                trace!(cx, "is-dead", was_dead);
                if was_dead && !cx.has_mutant(Mutant::NeverForgive) {
                    trace!(cx, "trust");
                    state.is_dead = false;
                    let forgives = || text!("heartbeats.why.forgives", other = from, time = Arg::Time(gap));
                    because(cx, || Decision::step(forgives()).on_card());
                    cx.note(notes::FORGIVES, &[("other", Fact::Process(from))]);
                }
                trace!(cx, "watch-again");
                state.watch(cx, from);
                if was_dead {
                    detection::recall_verdicts(cx, self);
                }
                Some(MonitorEvent::Heard { peer: from, was_dead })
            }
        };
    }
}
