//! The users: Poisson arrivals with timeouts, a retry budget, hedged requests and a circuit breaker.

use super::node::{Attempt, BALANCER, Change, Deed, FIRST, Job, Message, Timer};
use super::{LoadBalancing, Mutant};
use crate::blocks::hashing::hash_of;
use crate::blocks::numbers::{real, small, whole};
use consistory_kernel::{Cx, Event, Latency, MS, MarkKind, PPM, Time};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The initial and maximum size of the retry budget, in millionths of a retry.
pub(super) const RESERVE: u32 = 10 * PPM;

/// A request that has not completed.
#[derive(Clone, Debug, Hash)]
pub(super) struct Open {
    begun: Time,
    /// The latest attempt.
    job: Job,
    /// A bit mask of the outstanding attempts.
    awaited: u16,
    retries: u32,
}

/// The state of the circuit breaker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum Breaker {
    #[default]
    Closed,
    Tripped,
    /// Lets one trial request through.
    Half,
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Users {
    last: u64,
    /// The pending requests. This and `deadlines` are B-trees because they grow large under overload.
    pub(super) open: BTreeMap<u64, Open>,
    /// The deadlines of attempts. The flag is `true` for sending a hedge and `false` for a timeout.
    deadlines: BTreeSet<(Time, Attempt, bool)>,
    armed: Option<Time>,
    tokens: u32,
    failures: u32,
    pub(super) breaker: Breaker,
    /// The sub-microsecond remainder of the last inter-arrival time, in nanoseconds.
    carry: u64,
}

impl Users {
    pub(super) fn start(cx: &mut Cx<'_, LoadBalancing>, lives: u32) -> Self {
        let life = lives + u32::from(!cx.is_founding());
        if life > 0 {
            cx.persist(Rc::new(life));
        }
        let mut users = Self { last: u64::from(life) << 32, tokens: RESERVE, ..Self::default() };
        users.wait(cx);
        users
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, LoadBalancing>, event: &Event<LoadBalancing>, deeds: &mut Vec<Deed>) {
        if cx.config().breaker == 0 {
            self.breaker = Breaker::Closed;
        }
        match *event {
            Event::Timer(Timer::Arrival) => {
                if cx.config().utilisation > 0 {
                    self.ask(cx, deeds);
                }
                self.wait(cx);
            }
            Event::Timer(Timer::Breaker) => self.breaker = Breaker::Half,
            Event::Timer(_) => {
                self.armed = None;
                self.on_deadline(cx, deeds);
            }
            Event::Message { message: Message::Order(Change::Burst(count)), .. } => {
                for _ in 0..count {
                    self.ask(cx, deeds);
                }
            }
            Event::Message { message: Message::Done { attempt, is_good }, .. } => {
                self.on_outcome(cx, attempt, is_good, deeds);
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
                Some(time) => cx.wake_in(Timer::Deadline, time.saturating_sub(cx.now())),
                None => cx.cancel_timer(Timer::Deadline),
            }
        }
    }

    fn wait(&mut self, cx: &mut Cx<'_, LoadBalancing>) {
        let (config, servers) = (cx.config(), u64::from(cx.nodes() - FIRST));
        let (mean, offered) = (config.mean(), u64::from(config.utilisation) * servers * u64::from(config.capacity));
        if offered == 0 {
            return cx.wake_in(Timer::Arrival, mean.max(10 * MS));
        }
        let gap = self.carry
            + whole(1_000.0 * real(cx.draw(&Latency::Exponential(PPM.into()))) * real(mean) / real(offered))
                .min(1_000 * Latency::FAR);
        self.carry = gap % 1_000;
        cx.wake_in(Timer::Arrival, gap / 1_000);
    }

    /// Starts a request. It draws from a separate random stream, so that every policy sees the same workload.
    fn ask(&mut self, cx: &mut Cx<'_, LoadBalancing>, deeds: &mut Vec<Deed>) {
        self.last += 1;
        let (request, work) = (self.last, cx.draw(&cx.config().service()));
        let key = cx.draw(&Latency::Uniform(1, PPM.into())).saturating_sub(cx.config().hot.into());
        self.tokens = (self.tokens + cx.config().budget).min(RESERVE);
        deeds.push(Deed::Asked(request));
        match self.breaker {
            Breaker::Tripped => return deeds.push(Deed::Ended { request, took: None }),
            Breaker::Half => self.trip(cx),
            Breaker::Closed => {}
        }
        self.open.insert(
            request,
            Open {
                begun: cx.now(),
                job: Job { attempt: (request, 0), work, key: key_of(key) },
                awaited: 0,
                retries: 0,
            },
        );
        self.send(cx, request);
        if cx.config().hedge > 0 {
            self.deadlines.insert((cx.now() + cx.config().hedge, (request, 1), true));
        }
    }

    fn send(&mut self, cx: &mut Cx<'_, LoadBalancing>, request: u64) {
        let Some(Open { job, awaited, .. }) = self.open.get_mut(&request) else { return };
        job.attempt.1 += 1;
        *awaited |= 1 << job.attempt.1;
        cx.send(BALANCER, Message::Work(*job));
        if cx.config().timeout > 0 {
            self.deadlines.insert((cx.now() + cx.config().timeout, job.attempt, false));
        }
    }

    /// Sends another attempt if the budget and the circuit breaker allow it. Returns whether it did.
    fn repeat(&mut self, cx: &mut Cx<'_, LoadBalancing>, request: u64, deeds: &mut Vec<Deed>) -> bool {
        let price = if cx.config().budget == 0 || cx.is_off(Mutant::FreeRetries) { 0 } else { PPM };
        if self.tokens < price || self.breaker != Breaker::Closed {
            return false;
        }
        self.tokens -= price;
        deeds.push(Deed::Repeated);
        self.send(cx, request);
        true
    }

    fn awaits(&self, (request, copy): Attempt) -> bool {
        self.open.get(&request).is_some_and(|open| open.awaited >> copy & 1 == 1)
    }

    fn on_deadline(&mut self, cx: &mut Cx<'_, LoadBalancing>, deeds: &mut Vec<Deed>) {
        let Some((_, attempt, is_hedge)) = self.deadlines.pop_first() else { return };
        if is_hedge {
            self.repeat(cx, attempt.0, deeds);
        } else {
            cx.send(BALANCER, Message::Cancel(attempt));
            self.on_outcome(cx, attempt, false, deeds);
        }
    }

    fn on_outcome(
        &mut self,
        cx: &mut Cx<'_, LoadBalancing>,
        attempt @ (request, copy): Attempt,
        is_good: bool,
        deeds: &mut Vec<Deed>,
    ) {
        if !self.awaits(attempt) {
            return;
        }
        self.count(cx, is_good);
        let Some(open) = self.open.get_mut(&request) else { return };
        open.awaited &= !(1 << copy);
        let (is_last, took) = (open.awaited == 0, is_good.then(|| cx.now().saturating_sub(open.begun)));
        open.retries += u32::from(is_last);
        if !is_good && (!is_last || open.retries <= cx.config().retries && self.repeat(cx, request, deeds)) {
            return;
        }
        deeds.push(Deed::Ended { request, took });
        if is_last || !cx.is_off(Mutant::EveryAnswer) {
            self.open.remove(&request);
        }
    }

    /// Updates the circuit breaker with the outcome of an attempt.
    fn count(&mut self, cx: &mut Cx<'_, LoadBalancing>, is_good: bool) {
        self.failures = if is_good { 0 } else { self.failures + 1 };
        if is_good && self.breaker != Breaker::Closed {
            self.breaker = Breaker::Closed;
            cx.cancel_timer(Timer::Breaker);
            cx.mark(MarkKind::Milestone, "load-balancing.closes", &[]);
        } else if self.breaker == Breaker::Closed && (1..=self.failures).contains(&cx.config().breaker) {
            self.trip(cx);
            cx.mark(MarkKind::Milestone, "load-balancing.trips", &[]);
        }
    }

    fn trip(&mut self, cx: &mut Cx<'_, LoadBalancing>) {
        self.breaker = Breaker::Tripped;
        cx.wake_in(Timer::Breaker, cx.config().rest);
    }
}

/// Returns the hash of a key number. The hot key is number 0.
pub(super) fn key_of(number: u64) -> u32 {
    small(hash_of(0, number, 0) >> 32)
}
