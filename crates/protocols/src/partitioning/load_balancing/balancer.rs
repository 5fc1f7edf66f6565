//! The load balancer. It tracks outstanding requests per server, runs health checks, and ejects servers that keep
//! failing.

use super::node::{Attempt, Change, Deed, FIRST, Message, Timer, USERS};
use super::{Config, LoadBalancing};
use crate::blocks::applied_log::Aside;
use crate::blocks::hashing::Circle;
use consistory_kernel::{Cx, Event, Fact, MarkKind, PPM, Ppm, ProcessId, Time};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// The number of consecutive missed health checks that mark a server as unhealthy.
const MISSES: u32 = 2;

/// The balancer's state for one server.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Known {
    pub(super) open: u32,
    /// The number of outstanding requests at the last refresh of the load data.
    pub(super) reported: u32,
    pub(super) sent: u32,
    /// The weight in percent.
    pub(super) weight: u32,
    pub(super) credit: i64,
    /// The peak EWMA of the response time, and the time of its last update.
    pub(super) latency: (Time, Time),
    pub(super) is_listed_idle: bool,
    /// The last health check that the server passed.
    checked: u32,
    failures: u32,
    ejections: u32,
    pub(super) is_sick: bool,
    pub(super) is_ejected: bool,
    pub(super) back_at: Option<Time>,
}

impl Known {
    pub(super) fn is_out(&self) -> bool {
        self.is_sick || self.is_ejected
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Balancer {
    /// The state of each server, indexed by node id.
    pub(super) known: Vec<Known>,
    /// The servers that receive requests, sorted by id.
    pub(super) usable: Vec<ProcessId>,
    pub(super) open: BTreeMap<Attempt, (ProcessId, Time)>,
    pub(super) idle: VecDeque<ProcessId>,
    pub(super) turn: u64,
    pub(super) circle: Aside<Option<Rc<Circle>>>,
    check: u32,
    /// The total number of outstanding requests at the last refresh of the load data.
    pub(super) reported: usize,
    /// The last seen values of the `checks`, `stale` and `panic` parameters.
    dials: Option<(Time, Time, Ppm)>,
}

fn all(cx: &Cx<'_, LoadBalancing>) -> impl Iterator<Item = ProcessId> + use<> {
    (FIRST..cx.nodes()).map(ProcessId)
}

impl Balancer {
    pub(super) fn start(cx: &mut Cx<'_, LoadBalancing>) -> Self {
        let known = vec![Known { weight: 100, is_listed_idle: true, ..Known::default() }; cx.nodes().into()];
        let mut balancer = Self { known, idle: all(cx).collect(), ..Self::default() };
        balancer.read_dials(cx);
        balancer
    }

    fn read_dials(&mut self, cx: &mut Cx<'_, LoadBalancing>) {
        let Config { checks, stale, panic, .. } = *cx.config();
        if self.dials.replace((checks, stale, panic)) == self.dials {
            return;
        }
        for (timer, every) in [(Timer::Checks, checks), (Timer::Loads, stale)] {
            if every == 0 {
                cx.cancel_timer(timer);
            } else {
                cx.wake_in(timer, every);
            }
        }
        for known in &mut self.known {
            known.is_sick &= checks > 0;
        }
        self.sort_out(cx);
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, LoadBalancing>, event: &Event<LoadBalancing>, deeds: &mut Vec<Deed>) {
        self.read_dials(cx);
        match *event {
            Event::Message { from, ref message } => self.on_message(cx, from, message, deeds),
            Event::Timer(Timer::Loads) if cx.config().stale > 0 => {
                for known in &mut self.known {
                    known.reported = known.open;
                }
                self.reported = self.open.len();
                cx.wake_in(Timer::Loads, cx.config().stale);
            }
            Event::Timer(Timer::Checks) if cx.config().checks > 0 => self.check_all(cx),
            Event::Timer(Timer::Return(server)) => {
                self.known[server.index()].is_ejected = false;
                self.take_back(cx, server);
            }
            Event::Timer(_) => {}
            Event::Client(ref request) => match request.op {},
        }
    }

    fn on_message(
        &mut self,
        cx: &mut Cx<'_, LoadBalancing>,
        from: ProcessId,
        message: &Message,
        deeds: &mut Vec<Deed>,
    ) {
        let known = &mut self.known[from.index()];
        match *message {
            Message::Work(job) if !self.open.contains_key(&job.attempt) => {
                let Some(server) = self.choose(cx, job) else {
                    return cx.send(USERS, Message::Done { attempt: job.attempt, is_good: false });
                };
                let known = &mut self.known[server.index()];
                (known.open, known.sent) = (known.open + 1, known.sent + 1);
                self.open.insert(job.attempt, (server, cx.now()));
                deeds.push(Deed::Sent(server, job.key));
                cx.send(server, Message::Work(job));
            }
            Message::Done { attempt, is_good } if self.open.contains_key(&attempt) => {
                self.close(cx, attempt, is_good);
                cx.send(USERS, message.clone());
            }
            Message::Cancel(attempt) => {
                self.close(cx, attempt, false);
            }
            Message::Healthy(check) if check == self.check => {
                known.checked = check;
                if core::mem::take(&mut known.is_sick) {
                    self.take_back(cx, from);
                }
            }
            Message::Idle if !known.is_listed_idle => {
                known.is_listed_idle = true;
                self.idle.push_back(from);
            }
            // The server restarted, so its outstanding requests have failed.
            Message::Hello => {
                (known.open, known.back_at) = (0, Some(cx.now()));
                self.open.retain(|attempt, (server, _)| {
                    if *server == from {
                        cx.send(USERS, Message::Done { attempt: *attempt, is_good: false });
                    }
                    *server != from
                });
                self.on_message(cx, from, &Message::Idle, deeds);
            }
            Message::Order(Change::Weight(server, weight)) => self.known[server.index()].weight = weight,
            _ => {}
        }
    }

    /// Records the end of an attempt, which serves as a passive health check.
    fn close(&mut self, cx: &mut Cx<'_, LoadBalancing>, attempt: Attempt, is_good: bool) {
        let Some((server, since)) = self.open.remove(&attempt) else { return };
        let known = &mut self.known[server.index()];
        known.open -= 1;
        known.latency = (known.latency_with(cx, cx.now().saturating_sub(since)), cx.now());
        (known.failures, known.ejections) =
            if is_good { (0, 0) } else { (known.failures + u32::from(!known.is_ejected), known.ejections) };
        if (1..=known.failures).contains(&cx.config().eject_after) {
            (known.failures, known.is_ejected, known.ejections) = (0, true, (known.ejections + 1).min(10));
            cx.wake_in(Timer::Return(server), cx.config().rest * u64::from(known.ejections));
            cx.mark(MarkKind::Milestone, "load-balancing.ejects", &[("server", Fact::Process(server))]);
            self.sort_out(cx);
        }
    }

    fn check_all(&mut self, cx: &mut Cx<'_, LoadBalancing>) {
        for server in all(cx) {
            let known = &mut self.known[server.index()];
            if self.check - known.checked >= MISSES && !core::mem::replace(&mut known.is_sick, true) {
                cx.mark(MarkKind::Milestone, "load-balancing.removes", &[("server", Fact::Process(server))]);
            }
            cx.send(server, Message::Check(self.check + 1));
        }
        self.check += 1;
        self.sort_out(cx);
        cx.wake_in(Timer::Checks, cx.config().checks);
    }

    fn take_back(&mut self, cx: &mut Cx<'_, LoadBalancing>, server: ProcessId) {
        if self.known[server.index()].is_out() {
            return;
        }
        self.known[server.index()].back_at = Some(cx.now());
        cx.note("load-balancing.returns", &[("server", Fact::Process(server))]);
        self.sort_out(cx);
    }

    /// Returns whether so few servers are healthy that the balancer ignores health status.
    pub(super) fn panics(&self, config: &Config) -> bool {
        let all = &self.known[FIRST.into()..];
        (all.iter().filter(|known| !known.is_out()).count() as u64) * u64::from(PPM)
            < all.len() as u64 * u64::from(config.panic)
    }

    fn sort_out(&mut self, cx: &Cx<'_, LoadBalancing>) {
        let panics = self.panics(cx.config());
        self.usable = all(cx).filter(|id| panics || !self.known[id.index()].is_out()).collect();
    }
}
