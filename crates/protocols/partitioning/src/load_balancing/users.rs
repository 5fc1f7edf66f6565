//! The users: Poisson arrivals with timeouts, a retry budget, hedged requests and a circuit breaker.

use super::breaker::Breaker;
use super::node::{Attempt, BALANCER, Command, FIRST_SERVER, Job, Message, MonitorEvent, Timer};
use super::{Cx, LoadBalancing, Mutant};
use consistory_kernel::{Chooser, Event, Fact, Latency, MS, PPM, Purpose, Time, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::hashing::hash_of;
use consistory_protocol_api::blocks::numbers::{round_to_u64, saturating_u32, to_f64};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The initial and maximum size of the retry budget, in millionths of a retry.
pub(super) const BUDGET_RESERVE: u32 = 10 * PPM;

/// A request that has not completed.
#[derive(Clone, Debug, Hash)]
pub(super) struct PendingRequest {
    started_at: Time,
    /// The latest attempt, with the service time of the first.
    job: Job,
    /// A bit mask of the outstanding attempts.
    awaited: u16,
    retries: u32,
    /// The generation of the circuit breaker that admitted the latest attempt.
    generation: u32,
}

/// What the users have seen since they started.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct Results {
    pub(super) started: u64,
    /// The number of successes and failures.
    pub(super) ended: u64,
    pub(super) is_last_success: bool,
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Users {
    last: u64,
    /// The pending requests. This and `deadlines` are B-trees because they grow large under overload.
    pub(super) open: BTreeMap<u64, PendingRequest>,
    /// The deadlines of attempts. The flag is `true` for sending a hedge and `false` for a timeout.
    deadlines: BTreeSet<(Time, Attempt, bool)>,
    armed: Option<Time>,
    tokens: u32,
    pub(super) breaker: Breaker,
    pub(super) results: Results,
    /// The sub-microsecond remainder of the last inter-arrival time, in nanoseconds.
    carry: u64,
    pub(super) monitor_events: Unhashed<Vec<MonitorEvent>>,
}

impl Users {
    pub(super) fn start(cx: &mut Cx<'_>, incarnations: u32) -> Self {
        let incarnation = incarnations + u32::from(!cx.is_initial_boot());
        if incarnation > 0 {
            trace!(cx, "user-restart", incarnation);
            cx.persist(Rc::new(incarnation));
        }
        let mut users = Self { last: u64::from(incarnation) << 32, tokens: BUDGET_RESERVE, ..Self::default() };
        users.monitor_events.0.push(MonitorEvent::UsersBooted);
        users.schedule_arrival(cx);
        users
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: &Event<LoadBalancing>) {
        self.monitor_events.0.clear();
        if cx.config().breaker == 0 {
            self.breaker.disable();
        }
        match *event {
            Event::Timer(Timer::Arrival) => {
                if cx.config().utilisation > 0 {
                    self.start_request(cx);
                } else {
                    trace!(cx, "arrival");
                }
                self.schedule_arrival(cx);
            }
            Event::Timer(Timer::Breaker) => self.breaker.on_timer(cx),
            Event::Timer(_) => {
                self.armed = None;
                self.on_deadline(cx);
            }
            Event::Message { message: Message::Order(Command::Burst(count)), .. } => {
                for _ in 0..count {
                    self.start_request(cx);
                }
            }
            Event::Message { message: Message::Response { attempt, is_success }, .. } => {
                self.on_outcome(cx, attempt, is_success);
            }
            Event::Message { .. } => {}
            Event::Client(ref request) => match request.op {},
        }
        while self.deadlines.first().is_some_and(|(_, attempt, _)| !self.awaits(*attempt)) {
            self.deadlines.pop_first();
        }
        let next = self.deadlines.first().map(|(time, ..)| *time);
        if core::mem::replace(&mut self.armed, next) != next {
            match next {
                Some(time) => cx.set_timer_after(Timer::Deadline, time.saturating_sub(cx.now())),
                None => cx.cancel_timer(Timer::Deadline),
            }
        }
    }

    fn schedule_arrival(&mut self, cx: &mut Cx<'_>) {
        let config = cx.config();
        let servers = u64::from(cx.node_count() - FIRST_SERVER);
        let mean = config.mean();
        let offered = u64::from(config.utilisation) * servers * u64::from(config.capacity);
        if offered == 0 {
            return cx.set_timer_after(Timer::Arrival, mean.max(10 * MS));
        }
        let draw = to_f64(cx.random_duration(&Latency::Exponential(PPM.into())));
        let gap = self.carry + round_to_u64(1_000.0 * draw * to_f64(mean) / to_f64(offered)).min(1_000 * Latency::MAX);
        self.carry = gap % 1_000;
        cx.set_timer_after(Timer::Arrival, gap / 1_000);
    }

    /// Starts a request. It draws from a separate random stream, so that every policy sees the same workload.
    fn start_request(&mut self, cx: &mut Cx<'_>) {
        self.last += 1;
        let request = self.last;
        let work = cx.random_duration(&cx.config().service());
        let key = cx.random_duration(&Latency::Uniform(1, PPM.into())).saturating_sub(cx.config().hot.into());
        self.tokens = (self.tokens + cx.config().budget).min(BUDGET_RESERVE);
        self.monitor_events.0.push(MonitorEvent::Started(request));
        self.results.started += 1;
        trace!(cx, "arrival");
        trace!(cx, "earn");
        if !self.breaker.admit(cx) {
            trace!(cx, "fail-fast");
            return self.complete(request, None);
        }
        let job = Job { attempt: (request, 0), work, key: key_hash(key) };
        let generation = self.breaker.generation;
        self.open.insert(request, PendingRequest { started_at: cx.now(), job, awaited: 0, retries: 0, generation });
        trace!(cx, "send");
        self.send(cx, request, work);
        if cx.config().hedge > 0 {
            self.deadlines.insert((cx.now() + cx.config().hedge, (request, 1), true));
        }
    }

    fn send(&mut self, cx: &mut Cx<'_>, request: u64, work: Time) {
        let Some(PendingRequest { job, awaited, generation, .. }) = self.open.get_mut(&request) else { return };
        job.attempt.1 += 1;
        *awaited |= 1 << job.attempt.1;
        *generation = self.breaker.generation;
        cx.send(BALANCER, Message::Request(Job { work, ..*job }));
        if cx.config().timeout > 0 {
            self.deadlines.insert((cx.now() + cx.config().timeout, job.attempt, false));
        }
    }

    /// Sends another attempt with service time `work` if the budget and the circuit breaker allow it. Returns whether it did.
    fn try_resend(&mut self, cx: &mut Cx<'_>, request: u64, work: Time) -> bool {
        let cost = if cx.config().budget == 0 || cx.has_mutant(Mutant::FreeRetries) { 0 } else { PPM };
        trace!(cx, "resend");
        trace!(cx, "refuse-resend", (cx.config().budget > 0).then_some(self.tokens / PPM));
        if self.tokens < cost || !self.breaker.is_closed() {
            trace!(cx, "no-resend");
            let key = if self.tokens < cost { "load-balancing.why.no_budget" } else { "load-balancing.why.no_resend" };
            because(cx, || Decision::step(text!(key)));
            return false;
        }
        trace!(cx, "spend");
        self.tokens -= cost;
        self.monitor_events.0.push(MonitorEvent::Retried);
        self.send(cx, request, work);
        true
    }

    fn awaits(&self, (request, number): Attempt) -> bool {
        self.open.get(&request).is_some_and(|open| open.awaited >> number & 1 == 1)
    }

    fn on_deadline(&mut self, cx: &mut Cx<'_>) {
        let Some((_, attempt, is_hedge)) = self.deadlines.pop_first() else { return };
        if is_hedge {
            trace!(cx, "hedge");
            let work = hedge_service_time(cx);
            if self.try_resend(cx, attempt.0, work) {
                because(cx, || Decision::step(text!("load-balancing.why.hedges")).uses(attempt));
            }
        } else {
            because(cx, || Decision::cause(text!("load-balancing.why.times_out")).uses(attempt).sets(attempt));
            cx.send(BALANCER, Message::Cancel(attempt));
            self.on_outcome(cx, attempt, false);
        }
    }

    fn on_outcome(&mut self, cx: &mut Cx<'_>, attempt: Attempt, is_success: bool) {
        let (request, number) = attempt;
        if !self.awaits(attempt) {
            trace!(cx, "ended");
            return;
        }
        let Some(open) = self.open.get_mut(&request) else { return };
        self.breaker.on_outcome(cx, open.generation, is_success);
        open.awaited &= !(1 << number);
        let is_last = open.awaited == 0;
        let took = is_success.then(|| cx.now().saturating_sub(open.started_at));
        open.retries += u32::from(is_last);
        let losers = open.awaited;
        let work = open.job.work;
        let rounds = open.retries;
        if is_success {
            trace!(cx, "success", took.map(Fact::Time));
            trace!(cx, "complete");
        } else {
            trace!(cx, "failure", number);
            if !is_last {
                trace!(cx, "wait");
                return;
            }
            trace!(cx, "may-retry", rounds, cx.config().retries);
            let retries = cx.config().retries;
            if rounds <= retries {
                trace!(cx, "retry");
                if self.try_resend(cx, request, work) {
                    return because(cx, || Decision::step(text!("load-balancing.why.retries", retries)).uses(attempt));
                }
            } else {
                because(cx, || Decision::step(text!("load-balancing.why.gives_up", retries)).uses(attempt));
            }
            trace!(cx, "give-up");
        }
        self.complete(request, took);
        if !is_last && cx.has_mutant(Mutant::EveryAnswer) {
            return;
        }
        self.open.remove(&request);
        for loser in (1..16).filter(|number| losers >> number & 1 == 1) {
            cx.send(BALANCER, Message::Abort((request, loser)));
        }
    }

    /// Ends a request. `took` is its response time, or `None` if it failed.
    fn complete(&mut self, request: u64, took: Option<Time>) {
        self.results.ended += 1;
        self.results.is_last_success = took.is_some();
        self.monitor_events.0.push(MonitorEvent::Completed { request, took });
    }
}

/// Draws the service time of a hedged request. The workload's random stream is not used, so that runs with and without
/// hedging see the same requests.
fn hedge_service_time(cx: &mut Cx<'_>) -> Time {
    Chooser::seeded(cx.random_index(1 << 30) as u64).latency(Purpose::Protocol, &cx.config().service())
}

/// Returns the hash of a key number. The hot key is number 0.
pub(super) fn key_hash(number: u64) -> u32 {
    saturating_u32(hash_of(0, number, 0) >> 32)
}
