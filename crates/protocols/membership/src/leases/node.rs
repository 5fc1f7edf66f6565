//! The lock service, the store and the workers.

use super::{Leases, Mutant, notes, why};
use consistory_kernel::{Cx, Event, Fact, Map, MarkKind, ProcessId, Time, trace};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::{Arg, text};
use std::rc::Rc;

pub(super) const LOCK: ProcessId = ProcessId(0);
pub(super) const STORE: ProcessId = ProcessId(1);

/// Identifies an increment by the fencing token and the worker's sequence number.
pub(super) type UpdateId = (u32, u32);

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "leases", bytes = 32)]
pub(crate) enum Message {
    /// Requests or renews the lease. Carries the token to renew, or 0, and the worker's local time.
    #[message(filled('L', Diamond), periodic = *token > 0)]
    Acquire { token: u32, requested_at: Time },
    #[message(hollow('L', Diamond), positive)]
    Granted { token: u32, requested_at: Time },
    #[message(filled('R', Circle))]
    Read(UpdateId),
    #[message(hollow('R', Circle), name = "Value", says = "leases.says.value")]
    Counter(UpdateId, u32),
    #[message(filled('W', Square))]
    Write(UpdateId, u32),
    #[message(hollow('X', Triangle), alias = "Refused", says = "leases.says.refusal", negative)]
    Rejected(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Tick,
    Expiry,
}

/// The durable state of the lock service and the store.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Durable {
    /// The highest token issued (lock service) or seen (store).
    pub(super) token: u32,
    pub(super) counter: u32,
    /// The number of writes that the store has accepted. No decision depends on it.
    pub(super) version: Unhashed<u32>,
    /// Each worker's last request, and whether it was a write.
    pub(super) last: Map<ProcessId, (UpdateId, bool)>,
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum MonitorEvent {
    Granted { is_new: bool, at: Time },
    Wrote { before: u32 },
    Rejected,
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Node {
    pub(super) durable: Durable,
    /// On the lock service: the lease holder and the expiry time. After a restart, the service holds the lease itself.
    pub(super) lease: Option<(ProcessId, Time)>,
    /// On a worker that believes it holds the lease: its current increment.
    pub(super) current_update: Option<UpdateId>,
    updates: u32,
    /// The number of further renewals for which the worker waits for a read response before it retries.
    read_wait: u8,
    pub(super) monitor_event: Unhashed<Option<MonitorEvent>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, Leases>, durable: &Durable) -> Self {
        let mut node = Self { durable: durable.clone(), ..Self::default() };
        if cx.me() > STORE {
            cx.set_timer(Timer::Tick, 1..=cx.config().lease / 3);
        }
        if cx.me() == LOCK && !cx.is_initial_boot() {
            trace!(cx, "restart");
            if cx.has_mutant(Mutant::ForgetToken) {
                node.durable.token = 0;
            } else {
                trace!(cx, "load", node.durable.token);
            }
            if !cx.has_mutant(Mutant::NoGrace) {
                trace!(cx, "grace");
                let time = Arg::Time(cx.config().lease);
                because(cx, || Decision::step(text!("leases.why.grace", time)).on_card());
                node.grant(cx, LOCK);
            }
        }
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Leases>, event: Event<Leases>) {
        self.monitor_event.0 = None;
        match event {
            Event::Timer(Timer::Tick) => {
                trace!(cx, "tick");
                if self.current_update.is_none() {
                    let asks = || Decision::cause(text!("leases.why.asks", lock = LOCK));
                    because(cx, || asks().awaiting([LOCK]).on_card().uses(("answer", cx.me())));
                }
                cx.set_timer_after(Timer::Tick, cx.config().lease / 3);
                let token = self.current_update.map_or(0, |update| update.0);
                cx.send(LOCK, Message::Acquire { token, requested_at: cx.now() });
            }
            Event::Timer(Timer::Expiry) => {
                trace!(cx, "lease-timeout");
                if let Some((token, _)) = self.current_update.take() {
                    trace!(cx, "expired");
                    because(cx, || Decision::step(text!("leases.why.expires", token)).missing([LOCK]).on_card());
                    cx.note("leases.ends", &[]);
                }
            }
            Event::Message { from, message } => match message {
                Message::Acquire { token, requested_at } => self.on_acquire(cx, from, token, requested_at),
                // The worker measures the lease from its request, so it expires earlier here than at the lock service.
                Message::Granted { token, requested_at } => {
                    let expiry = requested_at + cx.config().lease;
                    trace!(cx, "granted", token);
                    trace!(cx, "is-valid", Fact::Time(cx.now()), Fact::Time(expiry));
                    if let Some(left) = expiry.checked_sub(cx.now())
                        && self.current_update.is_none_or(|update| update.0 <= token)
                    {
                        trace!(cx, "hold");
                        let holds = || text!("leases.why.holds", token, time = Arg::Time(left));
                        because(cx, || Decision::cause(holds()).on_card().uses(token));
                        cx.set_timer_after(Timer::Expiry, left);
                        self.start_update(cx, token);
                    }
                }
                // The worker checked its lease before the read. Checking again would only move the window in which a
                // pause is harmful.
                Message::Counter(update, value) => {
                    trace!(cx, "counter", value);
                    trace!(cx, "is-current", self.current_update == Some(update));
                    if self.current_update == Some(update) {
                        trace!(cx, "send-write", value + 1, update.0);
                        because(cx, || Decision::cause(text!("leases.why.increments", old = value, new = value + 1)));
                        self.read_wait = 0;
                        cx.send(STORE, Message::Write(update, value + 1));
                    }
                }
                Message::Rejected(token) => {
                    trace!(cx, "rejected", token);
                    if self.current_update.take_if(|update| update.0 == token).is_some() {
                        because(cx, || Decision::cause(text!("leases.why.gives_up", token)).on_card());
                    }
                    trace!(cx, "give-up");
                }
                Message::Read(update) => self.serve(cx, from, update, None),
                Message::Write(update, value) => self.serve(cx, from, update, Some(value)),
            },
        }
    }

    fn start_update(&mut self, cx: &mut Cx<'_, Leases>, token: u32) {
        if self.read_wait > 0 && self.current_update.is_some_and(|update| update.0 == token) {
            self.read_wait -= 1;
            return;
        }
        self.updates += 1;
        self.current_update = Some((token, self.updates));
        self.read_wait = 2;
        trace!(cx, "send-read");
        cx.send(STORE, Message::Read((token, self.updates)));
    }

    fn grant(&mut self, cx: &mut Cx<'_, Leases>, to: ProcessId) {
        self.lease = Some((to, cx.now() + cx.config().lease));
        cx.set_timer_after(Timer::Expiry, cx.config().lease);
    }

    fn on_acquire(&mut self, cx: &mut Cx<'_, Leases>, from: ProcessId, token: u32, requested_at: Time) {
        let holder = self.lease.filter(|(_, until)| cx.now() < *until).map(|(holder, _)| holder);
        trace!(cx, "acquire", from);
        trace!(cx, "is-free", Fact::Time(cx.now()), Fact::Time(self.lease.map_or(0, |(_, until)| until)));
        if holder.is_none() {
            self.durable.token += 1;
            trace!(cx, "new-token", self.durable.token);
            because(cx, || why::grants(self, from));
            cx.persist(Rc::new(self.durable.clone()));
            cx.report_epoch(self.durable.token.into());
            let facts = [("holder", Fact::Process(from)), ("token", Fact::count(self.durable.token))];
            cx.mark(MarkKind::Leader, notes::GRANTS, &facts);
        } else {
            trace!(cx, "is-other", from, token, holder, self.durable.token);
            if holder != Some(from) || token != self.durable.token {
                trace!(cx, "busy");
                because(cx, || why::is_busy(cx, self, from));
                return;
            }
            let renews = || Decision::cause(text!("leases.why.renews", holder = from, token));
            because(cx, || renews().on_card().sets(("answer", from)).uses(token));
        }
        trace!(cx, "grant", Fact::Time(cx.now() + cx.config().lease));
        self.grant(cx, from);
        self.monitor_event.0 = Some(MonitorEvent::Granted { is_new: holder.is_none(), at: cx.now() });
        cx.send(from, Message::Granted { token: self.durable.token, requested_at });
    }

    fn serve(&mut self, cx: &mut Cx<'_, Leases>, from: ProcessId, update @ (token, _): UpdateId, written: Option<u32>) {
        let durable = &mut self.durable;
        let request = (update, written.is_some());
        trace!(cx, "request", from);
        trace!(cx, "is-repeated", durable.last.get(&from) >= Some(&request));
        if durable.last.get(&from) >= Some(&request) {
            trace!(cx, "repeated");
            return;
        }
        let holder = ("holder", Fact::Process(from));
        trace!(cx, "is-stale", cx.config().fencing, token, durable.token);
        if cx.config().fencing && token < durable.token {
            trace!(cx, "reject");
            let rejects = || text!("leases.why.rejects", holder = from, token, highest = durable.token);
            because(cx, || Decision::step(rejects()).missing([from]).uses(durable.token));
            let facts = [holder, ("token", Fact::count(token)), ("highest", Fact::count(durable.token))];
            cx.mark(MarkKind::Milestone, notes::REFUSES, &facts);
            self.monitor_event.0 = Some(MonitorEvent::Rejected);
            return cx.send(from, Message::Rejected(token));
        }
        durable.last.insert(from, request);
        trace!(cx, "is-write");
        if let Some(value) = written {
            trace!(cx, "write", durable.counter, value);
            because(cx, || why::writes(cx, durable, from, token, value));
            durable.token = durable.token.max(token);
            durable.version.0 += 1;
            cx.note(notes::WRITES, &[holder, ("old", Fact::count(durable.counter)), ("new", Fact::count(value))]);
            self.monitor_event.0 =
                Some(MonitorEvent::Wrote { before: core::mem::replace(&mut durable.counter, value) });
        } else {
            trace!(cx, "read", durable.counter);
            cx.send(from, Message::Counter(update, durable.counter));
            if !cx.has_mutant(Mutant::UnfencedReads) {
                trace!(cx, "fence-read", durable.token, token);
                durable.token = durable.token.max(token);
            }
        }
        cx.persist(Rc::new(durable.clone()));
    }
}
