//! The failure detector (§3.1): one ping per protocol period and, after a timeout, indirect probes through k other
//! members.

use super::members::{Member, MemberState, Update, symbol};
use super::{Mutant, Rounds, Swim, Targets, notes, why};
use crate::detection::{self, Status};
use consistory_kernel::{Cx, Event, Fact, Map, ProcessId, trace};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::decisions::{Decision, because, listed};
use consistory_scene::text;
use std::collections::VecDeque;
use std::rc::Rc;

/// The upper limit of Lifeguard's local health multiplier (S).
pub(super) const HEALTH_MULTIPLIER_MAX: u32 = 8;

/// The prober, and its number for the probe.
type ProbeId = (ProcessId, u32);

/// The fields common to all messages: the probe's identity and the piggybacked updates.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Packet {
    pub(super) prober: ProcessId,
    number: u32,
    pub(super) incarnation: u32,
    pub(super) updates: Vec<Update>,
}

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "swim", kinds = MessageKind, bytes = 30 + 9 * self.packet().updates.len())]
pub(crate) enum Message {
    #[message(filled('P', Circle), periodic)]
    Ping(Packet),
    #[message(hollow('P', Circle))]
    Ack(Packet),
    #[message(filled('R', Diamond))]
    PingReq(Packet, ProcessId),
    #[message(hollow('N', Diamond), negative)]
    Nack(Packet),
}

impl Message {
    pub(super) fn packet(&self) -> &Packet {
        let (Self::Ping(packet) | Self::Ack(packet) | Self::PingReq(packet, _) | Self::Nack(packet)) = self;
        packet
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Period,
    Timeout,
    Nack(ProcessId, u32),
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum MonitorEvent {
    Pinged(ProcessId),
    Probed { target: ProcessId, is_acked: bool },
    Applied { before: MemberState, update: Update },
    Refuted,
}

/// The probe of the current protocol period.
#[derive(Clone, Debug, Hash)]
pub(super) struct Probe {
    pub(super) target: ProcessId,
    pub(super) is_acked: bool,
    /// The members asked for an indirect probe that have not sent a nack. `None` if none were asked.
    pub(super) helpers: Option<Vec<ProcessId>>,
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Node {
    pub(super) incarnation: u32,
    /// The members for which an update was received. All others are alive in their first incarnation.
    pub(super) members: Map<ProcessId, Member>,
    /// The updates to disseminate, with their transmission counts, least often sent first.
    pub(super) pending_updates: VecDeque<(u32, Update)>,
    pub(super) probe: Option<Probe>,
    number: u32,
    /// The shuffled probe order of §4.3, represented as `(position, stride, remaining)`.
    probe_order: (u32, u32, u32),
    /// Lifeguard's local health multiplier. Higher is less healthy.
    pub(super) health_multiplier: u32,
    pub(super) monitor_events: Unhashed<Vec<MonitorEvent>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, Swim>, incarnation: &Rc<u32>) -> Self {
        let mut node = Self::default();
        if cx.is_initial_boot() {
            because(cx, detection::starts);
        } else {
            node.bump_incarnation(cx, **incarnation);
            trace!(cx, "restart", node.incarnation);
            let restarts = || Decision::cause(text!("swim.why.restarts", new = node.incarnation));
            because(cx, || why::entry(cx, restarts(), cx.me(), (node.incarnation, Status::Alive)));
        }
        let period = cx.config().period;
        match cx.config().rounds {
            Rounds::Continuous => cx.set_timer(Timer::Period, 1..=period),
            Rounds::Synchronous => cx.set_timer_after(Timer::Period, period - cx.now() % period),
        }
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Swim>, event: Event<Swim>) {
        self.monitor_events.0.clear();
        match event {
            Event::Timer(Timer::Period) => {
                trace!(cx, "period");
                self.expire_suspicions(cx);
                self.end_probe(cx);
                self.begin_probe(cx);
            }
            Event::Timer(Timer::Timeout) => self.send_indirect_probes(cx),
            Event::Timer(Timer::Nack(prober, number)) => {
                trace!(cx, "send-nack");
                self.send(cx, prober, (prober, number), Message::Nack);
            }
            Event::Message { from, message } => self.on_message(cx, from, &message),
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Swim>, from: ProcessId, message: &Message) {
        let Packet { prober, number, incarnation, ref updates } = *message.packet();
        trace!(cx, "message", from);
        self.apply_update(cx, Update { subject: from, state: (incarnation, Status::Alive), source: from });
        for update in updates {
            self.apply_update(cx, *update);
        }
        if cx.is_explaining() {
            why::report_gossip(cx, self, from);
        }
        match (message, self.probe.as_mut().filter(|_| number == self.number)) {
            (Message::Ping(_), _) => {
                trace!(cx, "ping");
                self.send(cx, from, (prober, number), Message::Ack);
            }
            (Message::PingReq(_, target), _) => {
                trace!(cx, "ping-req", *target);
                self.send(cx, *target, (prober, number), Message::Ping);
                if cx.config().lifeguard {
                    cx.set_timer_after(Timer::Nack(prober, number), cx.config().timeout * 4 / 5);
                }
            }
            (Message::Ack(_), _) if prober != cx.me() => {
                trace!(cx, "relay", prober);
                cx.cancel_timer(Timer::Nack(prober, number));
                self.send(cx, prober, (prober, number), Message::Ack);
            }
            (Message::Ack(_), Some(probe)) => {
                trace!(cx, "ack", probe.target);
                if from != probe.target && !probe.is_acked {
                    because(cx, || Decision::step(text!("swim.why.relayed", other = probe.target, from)).uses(prober));
                }
                probe.is_acked = true;
                cx.cancel_timer(Timer::Timeout);
            }
            (Message::Nack(_), Some(Probe { helpers: Some(helpers), .. })) => {
                trace!(cx, "nack", from);
                helpers.retain(|helper| *helper != from);
            }
            (Message::Ack(_) | Message::Nack(_), _) => trace!(cx, "late"),
        }
    }

    fn send(&mut self, cx: &mut Cx<'_, Swim>, to: ProcessId, probe: ProbeId, kind: impl Fn(Packet) -> Message) {
        let (prober, number) = probe;
        cx.send(to, kind(Packet { prober, number, incarnation: self.incarnation, updates: self.piggyback(cx, to) }));
    }

    fn begin_probe(&mut self, cx: &mut Cx<'_, Swim>) {
        let multiplier = u64::from(self.health_multiplier + 1);
        cx.set_timer_after(Timer::Period, cx.config().period * multiplier);
        self.number += 1;
        let mut dead = None;
        for _ in 0..2 * cx.node_count() {
            let target = self.next_target(cx);
            if self.state(target).1 == Status::Dead {
                dead = Some(target);
            } else if target != cx.me() {
                self.probe = Some(Probe { target, is_acked: false, helpers: None });
                trace!(cx, "probe", target);
                because(cx, || Decision::cause(text!("swim.why.pings", other = target)).for_peer(target));
                self.monitor_events.0.push(MonitorEvent::Pinged(target));
                self.send(cx, target, (cx.me(), self.number), Message::Ping);
                cx.set_timer_after(Timer::Timeout, cx.config().timeout * multiplier);
                break;
            }
        }
        // This is not a probe. It tells the member that it is considered dead, so that the sides of a healed partition
        // reconnect.
        trace!(cx, "has-skipped");
        if let Some(dead) = dead {
            trace!(cx, "ping-dead", dead);
            because(cx, || Decision::cause(text!("swim.why.pings_dead", other = dead)).for_peer(dead));
            self.send(cx, dead, (cx.me(), 0), Message::Ping);
        }
    }

    fn next_target(&mut self, cx: &mut Cx<'_, Swim>) -> ProcessId {
        let count = u32::from(cx.node_count());
        if cx.config().targets == Targets::Random {
            return random_node(cx);
        }
        let (at, stride, left) = &mut self.probe_order;
        if *left == 0 {
            *at = random_node(cx).0.into();
            *stride = random_node(cx).0.into();
            *left = count;
            while gcd(*stride, count) != 1 {
                *stride += 1;
            }
        }
        *at = (*at + *stride) % count;
        *left -= 1;
        ProcessId(u16::try_from(*at).unwrap_or(0))
    }

    fn send_indirect_probes(&mut self, cx: &mut Cx<'_, Swim>) {
        let Some(Probe { target, is_acked: false, .. }) = self.probe else { return };
        trace!(cx, "probe-timeout", target);
        let mut helpers = Vec::new();
        for _ in 0..cx.config().helpers {
            let first = random_node(cx).0;
            let is_eligible = |id: &ProcessId| {
                ![cx.me(), target].contains(id) && !helpers.contains(id) && self.state(*id).1 != Status::Dead
            };
            let Some(helper) = (first..cx.node_count()).chain(0..first).map(ProcessId).find(is_eligible) else { break };
            helpers.push(helper);
            self.send(cx, helper, (cx.me(), self.number), |packet| Message::PingReq(packet, target));
        }
        if helpers.is_empty() {
            return;
        }
        trace!(cx, "ask", helpers.len());
        let asks = || text!("swim.why.asks", other = target, helpers = listed(helpers.clone()));
        because(cx, || Decision::cause(asks()).missing([target]).sets(cx.me()));
        cx.note(notes::ASKS, &[("other", Fact::Process(target))]);
        self.probe = Some(Probe { target, is_acked: false, helpers: Some(helpers) });
    }

    fn end_probe(&mut self, cx: &mut Cx<'_, Swim>) {
        let Some(Probe { target, is_acked, helpers }) = self.probe.take() else { return };
        self.monitor_events.0.push(MonitorEvent::Probed { target, is_acked });
        trace!(cx, "is-unanswered", target, is_acked);
        if is_acked {
            self.health_multiplier = self.health_multiplier.saturating_sub(1);
            if cx.config().lifeguard {
                trace!(cx, "healthy", self.health_multiplier);
            }
            return;
        }
        // Missing nacks suggest that the fault is local.
        self.degrade_health(cx, helpers.as_ref().map_or(1, |silent| saturating_u32(silent.len())));
        cx.note("swim.suspects", &[("other", Fact::Process(target))]);
        let status = if cx.has_mutant(Mutant::NoSuspicion) { Status::Dead } else { Status::Suspect };
        trace!(cx, "suspect", symbol(status));
        let state = (self.state(target).0, status);
        if state > self.state(target) {
            because(cx, || why::probe_fails(cx, target, state, helpers.is_some()));
        }
        self.apply_update(cx, Update { subject: target, state, source: cx.me() });
    }

    pub(super) fn degrade_health(&mut self, cx: &Cx<'_, Swim>, by: u32) {
        if cx.config().lifeguard {
            self.health_multiplier = (self.health_multiplier + by).min(HEALTH_MULTIPLIER_MAX);
            trace!(cx, "unhealthy", by, self.health_multiplier);
        } else {
            self.health_multiplier = 0;
        }
    }
}

fn random_node(cx: &mut Cx<'_, Swim>) -> ProcessId {
    ProcessId(u16::try_from(cx.random_index(cx.node_count().into())).unwrap_or(0))
}

/// Returns the greatest common divisor.
fn gcd(one: u32, other: u32) -> u32 {
    if other == 0 { one } else { gcd(other, one % other) }
}
