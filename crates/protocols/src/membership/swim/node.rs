//! The failure detector (§3.1): one ping per protocol period and, after a timeout, indirect probes through k other
//! members.

use super::members::{Belief, Member, News};
use super::{Mutant, Rounds, Swim, Targets};
use crate::blocks::applied_log::Aside;
use crate::blocks::numbers::small;
use crate::membership::detection::Opinion;
use consistory_kernel::{Cx, Event, Fact, Map, ProcessId};
use std::collections::VecDeque;
use std::rc::Rc;

/// The upper limit of Lifeguard's local health multiplier (S).
pub(super) const SICKEST: u32 = 8;

/// The fields common to all messages: the probe's identity and the piggybacked updates.
#[derive(Clone, Debug, Hash)]
pub struct Packet {
    prober: ProcessId,
    number: u32,
    pub(super) incarnation: u32,
    pub(super) news: Vec<News>,
}

/// Messages between nodes.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    Ping(Packet),
    Ack(Packet),
    PingReq(Packet, ProcessId),
    Nack(Packet),
}

impl Message {
    pub(super) fn packet(&self) -> &Packet {
        let (Self::Ping(packet) | Self::Ack(packet) | Self::PingReq(packet, _) | Self::Nack(packet)) = self;
        packet
    }
}

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Period,
    Timeout,
    Nack(ProcessId, u32),
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum Deed {
    Pinged(ProcessId),
    Probed { target: ProcessId, is_answered: bool },
    Learnt { before: Belief, news: News },
    Refuted,
}

/// The probe of the current protocol period.
#[derive(Clone, Debug, Hash)]
pub(super) struct Probe {
    pub(super) target: ProcessId,
    pub(super) is_answered: bool,
    /// The members asked for an indirect probe that have not sent a nack. `None` if none were asked.
    pub(super) helpers: Option<Vec<ProcessId>>,
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Default, Hash)]
pub struct Node {
    pub(super) incarnation: u32,
    /// The members for which an update was received. All others are alive in their first incarnation.
    pub(super) members: Map<ProcessId, Member>,
    /// The updates to disseminate, with their transmission counts, least often sent first.
    pub(super) rumours: VecDeque<(u32, News)>,
    pub(super) probe: Option<Probe>,
    number: u32,
    /// The shuffled probe order of §4.3, represented as `(position, stride, remaining)`.
    turn: (u32, u32, u32),
    /// Lifeguard's local health multiplier. Higher is less healthy.
    pub(super) sickness: u32,
    pub(super) deeds: Aside<Vec<Deed>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, Swim>, incarnation: &Rc<u32>) -> Self {
        let mut node = Self::default();
        if !cx.is_founding() {
            node.rise(cx, **incarnation);
        }
        let period = cx.config().period;
        match cx.config().rounds {
            Rounds::Continuous => cx.set_timer(Timer::Period, 1..=period),
            Rounds::Synchronous => cx.wake_in(Timer::Period, period - cx.now() % period),
        }
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Swim>, event: Event<Swim>) {
        self.deeds.0.clear();
        match event {
            Event::Timer(Timer::Period) => {
                self.end_suspicions(cx);
                self.end_probe(cx);
                self.begin_probe(cx);
            }
            Event::Timer(Timer::Timeout) => self.ask_helpers(cx),
            Event::Timer(Timer::Nack(prober, number)) => self.send(cx, prober, (prober, number), Message::Nack),
            Event::Message { from, message } => self.on_message(cx, from, &message),
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Swim>, from: ProcessId, message: &Message) {
        let Packet { prober, number, incarnation, ref news } = *message.packet();
        self.learn(cx, News { about: from, belief: (incarnation, Opinion::Alive), source: from });
        for news in news {
            self.learn(cx, *news);
        }
        match (message, self.probe.as_mut().filter(|_| number == self.number)) {
            (Message::Ping(_), _) => self.send(cx, from, (prober, number), Message::Ack),
            (Message::PingReq(_, target), _) => {
                self.send(cx, *target, (prober, number), Message::Ping);
                if cx.config().lifeguard {
                    cx.wake_in(Timer::Nack(prober, number), cx.config().timeout * 4 / 5);
                }
            }
            (Message::Ack(_), _) if prober != cx.me() => {
                cx.cancel_timer(Timer::Nack(prober, number));
                self.send(cx, prober, (prober, number), Message::Ack);
            }
            (Message::Ack(_), Some(probe)) => {
                probe.is_answered = true;
                cx.cancel_timer(Timer::Timeout);
            }
            (Message::Nack(_), Some(Probe { helpers: Some(helpers), .. })) => helpers.retain(|helper| *helper != from),
            (Message::Ack(_) | Message::Nack(_), _) => {}
        }
    }

    fn send(
        &mut self,
        cx: &mut Cx<'_, Swim>,
        to: ProcessId,
        (prober, number): (ProcessId, u32),
        kind: impl Fn(Packet) -> Message,
    ) {
        cx.send(to, kind(Packet { prober, number, incarnation: self.incarnation, news: self.piggyback(cx, to) }));
    }

    fn begin_probe(&mut self, cx: &mut Cx<'_, Swim>) {
        let slower = u64::from(self.sickness + 1);
        cx.wake_in(Timer::Period, cx.config().period * slower);
        self.number += 1;
        let mut dead = None;
        for _ in 0..2 * cx.nodes() {
            let target = self.next_target(cx);
            if self.belief(target).1 == Opinion::Dead {
                dead = Some(target);
            } else if target != cx.me() {
                self.probe = Some(Probe { target, is_answered: false, helpers: None });
                self.deeds.0.push(Deed::Pinged(target));
                self.send(cx, target, (cx.me(), self.number), Message::Ping);
                cx.wake_in(Timer::Timeout, cx.config().timeout * slower);
                break;
            }
        }
        // This is not a probe. It tells the member that it is considered dead, so that the sides of a healed partition
        // reconnect.
        if let Some(dead) = dead {
            self.send(cx, dead, (cx.me(), 0), Message::Ping);
        }
    }

    fn next_target(&mut self, cx: &mut Cx<'_, Swim>) -> ProcessId {
        let count = u32::from(cx.nodes());
        if cx.config().targets == Targets::Random {
            return anybody(cx);
        }
        let (at, stride, left) = &mut self.turn;
        if *left == 0 {
            (*at, *stride, *left) = (anybody(cx).0.into(), anybody(cx).0.into(), count);
            while divisor(*stride, count) != 1 {
                *stride += 1;
            }
        }
        (*at, *left) = ((*at + *stride) % count, *left - 1);
        ProcessId(u16::try_from(*at).unwrap_or(0))
    }

    fn ask_helpers(&mut self, cx: &mut Cx<'_, Swim>) {
        let Some(Probe { target, is_answered: false, .. }) = self.probe else { return };
        let mut helpers = Vec::new();
        for _ in 0..cx.config().helpers {
            let first = anybody(cx).0;
            let can = |id: &ProcessId| {
                ![cx.me(), target].contains(id) && !helpers.contains(id) && self.belief(*id).1 != Opinion::Dead
            };
            let Some(helper) = (first..cx.nodes()).chain(0..first).map(ProcessId).find(can) else { break };
            helpers.push(helper);
            self.send(cx, helper, (cx.me(), self.number), |packet| Message::PingReq(packet, target));
        }
        if helpers.is_empty() {
            return;
        }
        cx.note("swim.asks", &[("other", Fact::Process(target))]);
        self.probe = Some(Probe { target, is_answered: false, helpers: Some(helpers) });
    }

    fn end_probe(&mut self, cx: &mut Cx<'_, Swim>) {
        let Some(Probe { target, is_answered, helpers }) = self.probe.take() else { return };
        self.deeds.0.push(Deed::Probed { target, is_answered });
        if is_answered {
            self.sickness = self.sickness.saturating_sub(1);
            return;
        }
        // Missing nacks suggest that the fault is local.
        self.sicken(cx, helpers.map_or(1, |silent| small(silent.len())));
        cx.note("swim.suspects", &[("other", Fact::Process(target))]);
        let opinion = if cx.is_off(Mutant::NoSuspicion) { Opinion::Dead } else { Opinion::Suspect };
        self.learn(cx, News { about: target, belief: (self.belief(target).0, opinion), source: cx.me() });
    }

    pub(super) fn sicken(&mut self, cx: &Cx<'_, Swim>, by: u32) {
        self.sickness = if cx.config().lifeguard { (self.sickness + by).min(SICKEST) } else { 0 };
    }
}

fn anybody(cx: &mut Cx<'_, Swim>) -> ProcessId {
    ProcessId(u16::try_from(cx.pick(cx.nodes().into())).unwrap_or(0))
}

/// Returns the greatest common divisor.
fn divisor(one: u32, other: u32) -> u32 {
    if other == 0 { one } else { divisor(other, one % other) }
}
