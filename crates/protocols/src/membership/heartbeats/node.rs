//! A node sends heartbeats and monitors those of all its peers.

use super::phi::Gaps;
use super::{Config, Heartbeats, Method, Mutant};
use crate::blocks::applied_log::Aside;
use consistory_kernel::{Cx, Event, Fact, Map, MarkKind, ProcessId, Time};

/// Messages between nodes.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// A heartbeat, with a sequence number that restarts when the sender boots.
    Beat(u32),
}

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Beat,
    Silent(ProcessId),
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum Deed {
    Heard(ProcessId),
    Declared(ProcessId),
}

/// A node's failure detector state for one peer.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Watch {
    pub(super) heard_at: Time,
    number: u32,
    pub(super) gaps: Gaps,
    pub(super) is_dead: bool,
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Default, Hash)]
pub struct Node {
    beats: u32,
    pub(super) watches: Map<ProcessId, Watch>,
    pub(super) deed: Aside<Option<Deed>>,
}

impl Watch {
    /// Returns how long the peer may be silent before it is declared dead.
    pub(super) fn patience(&self, config: &Config) -> Time {
        match config.detector {
            Method::Timeout => config.timeout,
            Method::Phi => self.gaps.silence_for(config),
        }
    }
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, Heartbeats>) -> Self {
        let mut node = Self::default();
        for peer in cx.peers() {
            let watch = Watch { heard_at: cx.now(), ..Watch::default() };
            cx.wake_in(Timer::Silent(peer), watch.patience(cx.config()));
            node.watches.insert(peer, watch);
        }
        cx.set_timer(Timer::Beat, 1..=cx.config().interval / 2);
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Heartbeats>, event: &Event<Heartbeats>) {
        self.deed.0 = match *event {
            Event::Client(ref request) => match request.op {},
            Event::Timer(Timer::Beat) => {
                self.beats += 1;
                for peer in cx.peers() {
                    cx.send(peer, Message::Beat(self.beats));
                }
                cx.wake_in(Timer::Beat, cx.config().interval);
                None
            }
            Event::Timer(Timer::Silent(peer)) => {
                let watch = self.watches.entry(peer).or_default();
                watch.is_dead = true;
                cx.mark(
                    MarkKind::Milestone,
                    "heartbeats.declares",
                    &[("other", Fact::Process(peer)), ("time", Fact::Time(cx.now().saturating_sub(watch.heard_at)))],
                );
                Some(Deed::Declared(peer))
            }
            Event::Message { from, message: Message::Beat(number) } => {
                let watch = self.watches.entry(from).or_default();
                // Skip the interval across a restart: downtime says nothing about the network.
                if (1..number).contains(&watch.number) {
                    watch.gaps.add(cx.now().saturating_sub(watch.heard_at), cx.config().window);
                }
                (watch.heard_at, watch.number) = (cx.now(), number);
                if watch.is_dead && !cx.is_off(Mutant::NeverForgive) {
                    watch.is_dead = false;
                    cx.note("heartbeats.forgives", &[("other", Fact::Process(from))]);
                }
                cx.wake_in(Timer::Silent(from), watch.patience(cx.config()));
                Some(Deed::Heard(from))
            }
        };
    }
}
