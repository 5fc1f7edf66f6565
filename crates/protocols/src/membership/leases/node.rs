//! The lock service, the store and the workers.

use super::{Leases, Mutant};
use crate::blocks::applied_log::Aside;
use consistory_kernel::{Cx, Event, Fact, Map, MarkKind, ProcessId, Time};
use std::rc::Rc;

pub(super) const LOCK: ProcessId = ProcessId(0);
pub(super) const STORE: ProcessId = ProcessId(1);

/// Identifies an increment by the fencing token and the worker's sequence number.
pub(super) type Turn = (u32, u32);

/// Messages between nodes.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// Requests or renews the lease. Carries the token to renew, or 0, and the worker's local time.
    Acquire {
        token: u32,
        asked: Time,
    },
    Granted {
        token: u32,
        asked: Time,
    },
    Read(Turn),
    Counter(Turn, u32),
    Write(Turn, u32),
    Refused(u32),
}

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Tick,
    End,
}

/// The durable state of the lock service and the store.
#[derive(Clone, Debug, Default, Hash)]
pub struct Kept {
    /// The highest token issued (lock service) or seen (store).
    pub(super) token: u32,
    pub(super) counter: u32,
    /// Each worker's last request, and whether it was a write.
    last: Map<ProcessId, (Turn, bool)>,
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum Deed {
    Granted { is_new: bool, at: Time },
    Wrote { before: u32 },
    Refused,
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Default, Hash)]
pub struct Node {
    pub(super) kept: Kept,
    /// On the lock service: the lease holder and the expiry time. After a restart, the service holds the lease itself.
    pub(super) lease: Option<(ProcessId, Time)>,
    /// On a worker that believes it holds the lease: its current increment.
    pub(super) turn: Option<Turn>,
    updates: u32,
    /// The number of further renewals for which the worker waits for a read response before it retries.
    reading: u8,
    pub(super) deed: Aside<Option<Deed>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, Leases>, kept: &Kept) -> Self {
        let mut node = Self { kept: kept.clone(), ..Self::default() };
        if cx.me() > STORE {
            cx.set_timer(Timer::Tick, 1..=cx.config().lease / 3);
        }
        if cx.me() == LOCK && !cx.is_founding() {
            if cx.is_off(Mutant::ForgetToken) {
                node.kept.token = 0;
            }
            if !cx.is_off(Mutant::NoGrace) {
                node.lend(cx, LOCK);
            }
        }
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Leases>, event: Event<Leases>) {
        self.deed.0 = None;
        match event {
            Event::Timer(Timer::Tick) => {
                cx.wake_in(Timer::Tick, cx.config().lease / 3);
                cx.send(LOCK, Message::Acquire { token: self.turn.map_or(0, |turn| turn.0), asked: cx.now() });
            }
            Event::Timer(Timer::End) => {
                if self.turn.take().is_some() {
                    cx.note("leases.ends", &[]);
                }
            }
            Event::Message { from, message } => match message {
                Message::Acquire { token, asked } => self.on_acquire(cx, from, token, asked),
                // The worker measures the lease from its request, so it expires earlier here than at the lock service.
                Message::Granted { token, asked } => {
                    if let Some(left) = (asked + cx.config().lease).checked_sub(cx.now())
                        && self.turn.is_none_or(|turn| turn.0 <= token)
                    {
                        cx.wake_in(Timer::End, left);
                        self.update(cx, token);
                    }
                }
                // The worker checked its lease before the read. Checking again would only move the window in which a
                // pause is harmful.
                Message::Counter(turn, value) => {
                    if self.turn == Some(turn) {
                        self.reading = 0;
                        cx.send(STORE, Message::Write(turn, value + 1));
                    }
                }
                Message::Refused(token) => {
                    self.turn.take_if(|turn| turn.0 == token);
                }
                Message::Read(turn) => self.serve(cx, from, turn, None),
                Message::Write(turn, value) => self.serve(cx, from, turn, Some(value)),
            },
        }
    }

    fn update(&mut self, cx: &mut Cx<'_, Leases>, token: u32) {
        if self.reading > 0 && self.turn.is_some_and(|turn| turn.0 == token) {
            self.reading -= 1;
            return;
        }
        self.updates += 1;
        (self.turn, self.reading) = (Some((token, self.updates)), 2);
        cx.send(STORE, Message::Read((token, self.updates)));
    }

    fn lend(&mut self, cx: &mut Cx<'_, Leases>, to: ProcessId) {
        self.lease = Some((to, cx.now() + cx.config().lease));
        cx.wake_in(Timer::End, cx.config().lease);
    }

    fn on_acquire(&mut self, cx: &mut Cx<'_, Leases>, from: ProcessId, token: u32, asked: Time) {
        let holder = self.lease.filter(|(_, until)| cx.now() < *until).map(|(holder, _)| holder);
        if holder.is_none() {
            self.kept.token += 1;
            cx.persist(Rc::new(self.kept.clone()));
            cx.epoch(self.kept.token.into());
            cx.mark(
                MarkKind::Leader,
                "leases.grants",
                &[("holder", Fact::Process(from)), ("token", Fact::count(self.kept.token))],
            );
        } else if holder != Some(from) || token != self.kept.token {
            return;
        }
        self.lend(cx, from);
        self.deed.0 = Some(Deed::Granted { is_new: holder.is_none(), at: cx.now() });
        cx.send(from, Message::Granted { token: self.kept.token, asked });
    }

    fn serve(&mut self, cx: &mut Cx<'_, Leases>, from: ProcessId, turn @ (token, _): Turn, written: Option<u32>) {
        let (kept, request) = (&mut self.kept, (turn, written.is_some()));
        if kept.last.get(&from) >= Some(&request) {
            return;
        }
        let holder = ("holder", Fact::Process(from));
        if cx.config().fencing && token < kept.token {
            cx.mark(
                MarkKind::Milestone,
                "leases.refuses",
                &[holder, ("token", Fact::count(token)), ("highest", Fact::count(kept.token))],
            );
            self.deed.0 = Some(Deed::Refused);
            return cx.send(from, Message::Refused(token));
        }
        kept.last.insert(from, request);
        if written.is_some() || !cx.is_off(Mutant::UnfencedReads) {
            kept.token = kept.token.max(token);
        }
        if let Some(value) = written {
            cx.note("leases.writes", &[holder, ("old", Fact::count(kept.counter)), ("new", Fact::count(value))]);
            self.deed.0 = Some(Deed::Wrote { before: core::mem::replace(&mut kept.counter, value) });
        } else {
            cx.send(from, Message::Counter(turn, kept.counter));
        }
        cx.persist(Rc::new(kept.clone()));
    }
}
