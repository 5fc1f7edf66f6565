//! The load balancer. It tracks outstanding requests per server, runs health checks, and ejects servers that keep
//! failing.

use super::ewma::PeakEwma;
use super::node::{Attempt, Command, FIRST_SERVER, Message, MonitorEvent, Timer, USERS};
use super::{Config, Cx, LoadBalancing, policy};
use consistory_kernel::{Event, Fact, MarkKind, PPM, Ppm, ProcessId, Time, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::hashing::HashRing;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::{Arg, text};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// The number of consecutive missed health checks that mark a server as unhealthy.
const UNHEALTHY_THRESHOLD: u32 = 2;

/// The balancer's state for one server.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Backend {
    pub(super) open: u32,
    /// The number of outstanding requests at the last refresh of the load data.
    pub(super) reported: u32,
    pub(super) sent: u32,
    /// The weight in percent.
    pub(super) weight: u32,
    pub(super) credit: i64,
    pub(super) latency: PeakEwma,
    pub(super) is_listed_idle: bool,
    /// The last health check that the server passed.
    checked: u32,
    failures: u32,
    ejections: u32,
    pub(super) is_unhealthy: bool,
    pub(super) is_ejected: bool,
    pub(super) recovered_at: Option<Time>,
}

impl Backend {
    pub(super) fn is_out_of_service(&self) -> bool {
        self.is_unhealthy || self.is_ejected
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Balancer {
    /// The state of each server, indexed by node id.
    pub(super) backends: Vec<Backend>,
    /// The servers that receive requests, sorted by id.
    pub(super) usable: Vec<ProcessId>,
    /// The running totals of the weights of `usable`. Empty if the weights are equal.
    pub(super) cumulative_weights: Unhashed<Vec<usize>>,
    pub(super) open: BTreeMap<Attempt, (ProcessId, Time)>,
    pub(super) idle: VecDeque<ProcessId>,
    pub(super) turn: u64,
    pub(super) circle: Unhashed<Option<Rc<HashRing>>>,
    /// The last selection of a server. Only the diagram uses it.
    pub(super) decision: Unhashed<Option<policy::Decision>>,
    check: u32,
    /// The total number of outstanding requests at the last refresh of the load data.
    pub(super) reported: usize,
    /// The last seen values of the `checks`, `stale` and `panic` parameters.
    parameters: Option<(Time, Time, Ppm)>,
    pub(super) monitor_events: Unhashed<Vec<MonitorEvent>>,
}

fn servers(cx: &Cx<'_>) -> impl Iterator<Item = ProcessId> + use<> {
    (FIRST_SERVER..cx.node_count()).map(ProcessId)
}

impl Balancer {
    pub(super) fn start(cx: &mut Cx<'_>) -> Self {
        let backends =
            vec![Backend { weight: 100, is_listed_idle: true, ..Backend::default() }; cx.node_count().into()];
        let mut balancer = Self { backends, idle: servers(cx).collect(), ..Self::default() };
        balancer.reload_parameters(cx);
        balancer
    }

    fn reload_parameters(&mut self, cx: &mut Cx<'_>) {
        let Config { checks, stale, panic, .. } = *cx.config();
        if self.parameters.replace((checks, stale, panic)) == self.parameters {
            return;
        }
        for (timer, every) in [(Timer::Checks, checks), (Timer::Loads, stale)] {
            if every == 0 {
                cx.cancel_timer(timer);
            } else {
                cx.set_timer_after(timer, every);
            }
        }
        for backend in &mut self.backends {
            backend.is_unhealthy &= checks > 0;
        }
        self.update_usable(cx);
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: &Event<LoadBalancing>) {
        self.monitor_events.0.clear();
        self.reload_parameters(cx);
        match *event {
            Event::Message { from, ref message } => self.on_message(cx, from, message),
            Event::Timer(Timer::Loads) if cx.config().stale > 0 => {
                trace!(cx, "snapshot");
                for backend in &mut self.backends {
                    backend.reported = backend.open;
                }
                self.reported = self.open.len();
                trace!(cx, "copy-loads");
                cx.set_timer_after(Timer::Loads, cx.config().stale);
            }
            Event::Timer(Timer::Checks) if cx.config().checks > 0 => self.check_all(cx),
            Event::Timer(Timer::Return(server)) => {
                trace!(cx, "healthy");
                self.backends[server.index()].is_ejected = false;
                self.restore(cx, server, "load-balancing.why.readmits");
            }
            Event::Timer(_) => {}
            Event::Client(ref request) => match request.op {},
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: &Message) {
        let backend = &mut self.backends[from.index()];
        match *message {
            Message::Request(job) if !self.open.contains_key(&job.attempt) => {
                let Some(server) = self.choose(cx, job) else {
                    return cx.send(USERS, Message::Response { attempt: job.attempt, is_success: false });
                };
                let backend = &mut self.backends[server.index()];
                (backend.open, backend.sent) = (backend.open + 1, backend.sent + 1);
                trace!(cx, "forward", server, backend.open);
                self.open.insert(job.attempt, (server, cx.now()));
                self.monitor_events.0.push(MonitorEvent::Sent(server, job.key));
                cx.send(server, Message::Request(job));
            }
            Message::Response { attempt, is_success } if self.open.contains_key(&attempt) => {
                self.finish_attempt(cx, attempt, is_success);
                cx.send(USERS, message.clone());
            }
            Message::Cancel(attempt) => {
                if let Some(&(server, _)) = self.open.get(&attempt) {
                    let counts = || Decision::cause(text!("load-balancing.why.counts_failure", server));
                    because(cx, || counts().missing([server]).sets(attempt));
                }
                self.finish_attempt(cx, attempt, false);
            }
            Message::Abort(attempt) => {
                trace!(cx, "abort");
                trace!(cx, "end-aborted");
                if let Some(server) = self.close_attempt(cx, attempt) {
                    cx.send(server, Message::Abort(attempt));
                }
            }
            Message::Healthy(check) if check == self.check => {
                trace!(cx, "healthy");
                backend.checked = check;
                if core::mem::take(&mut backend.is_unhealthy) {
                    self.restore(cx, from, "load-balancing.why.restores");
                }
            }
            Message::Idle if !backend.is_listed_idle => {
                trace!(cx, "idle");
                trace!(cx, "list-idle");
                backend.is_listed_idle = true;
                self.idle.push_back(from);
            }
            // The server restarted, so its outstanding requests have failed.
            Message::Hello => {
                trace!(cx, "hello");
                trace!(cx, "fail-open");
                (backend.open, backend.recovered_at) = (0, Some(cx.now()));
                self.open.retain(|attempt, (server, _)| {
                    if *server == from {
                        cx.send(USERS, Message::Response { attempt: *attempt, is_success: false });
                    }
                    *server != from
                });
                self.on_message(cx, from, &Message::Idle);
            }
            Message::Order(Command::Weight(server, weight)) => {
                self.backends[server.index()].weight = weight;
                self.circle.0 = None;
                self.update_usable(cx);
            }
            _ => trace!(cx, "late"),
        }
    }

    /// Stops counting an attempt as outstanding, and returns its server.
    fn close_attempt(&mut self, cx: &Cx<'_>, attempt: Attempt) -> Option<ProcessId> {
        let (server, since) = self.open.remove(&attempt)?;
        let backend = &mut self.backends[server.index()];
        backend.open -= 1;
        backend.latency.observe(cx.now(), cx.now().saturating_sub(since));
        Some(server)
    }

    /// Records the outcome of an attempt, which serves as a passive health check.
    fn finish_attempt(&mut self, cx: &mut Cx<'_>, attempt: Attempt, is_success: bool) {
        trace!(cx, "outcome");
        let Some(server) = self.close_attempt(cx, attempt) else { return };
        let backend = &mut self.backends[server.index()];
        (backend.failures, backend.ejections) =
            if is_success { (0, 0) } else { (backend.failures + u32::from(!backend.is_ejected), backend.ejections) };
        trace!(cx, "close-attempt", server);
        trace!(cx, "keeps-failing", backend.failures, Some(cx.config().eject_after).filter(|limit| *limit > 0));
        if (1..=backend.failures).contains(&cx.config().eject_after) {
            trace!(cx, "eject");
            (backend.failures, backend.is_ejected, backend.ejections) = (0, true, (backend.ejections + 1).min(10));
            let (rest, count) = (cx.config().rest * u64::from(backend.ejections), cx.config().eject_after);
            let ejects = || text!("load-balancing.why.ejects", server, count, time = Arg::Time(rest));
            because(cx, || Decision::step(ejects()).on_card().uses(attempt));
            cx.set_timer_after(Timer::Return(server), rest);
            cx.mark(MarkKind::Milestone, "load-balancing.ejects", &[("server", Fact::Process(server))]);
            self.update_usable(cx);
        }
    }

    fn check_all(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "check");
        for server in servers(cx) {
            let backend = &mut self.backends[server.index()];
            if self.check - backend.checked >= UNHEALTHY_THRESHOLD
                && !core::mem::replace(&mut backend.is_unhealthy, true)
            {
                trace!(cx, "remove", server);
                let removes =
                    || Decision::step(text!("load-balancing.why.removes", server, count = UNHEALTHY_THRESHOLD));
                because(cx, || removes().suspecting(server).for_peer(server).on_card().uses((server, self.check)));
                cx.mark(MarkKind::Milestone, "load-balancing.removes", &[("server", Fact::Process(server))]);
            }
            cx.send(server, Message::Check(self.check + 1));
        }
        self.check += 1;
        self.update_usable(cx);
        cx.set_timer_after(Timer::Checks, cx.config().checks);
    }

    /// Returns a server to service, unless something else keeps it out. `reason` is a translation key.
    fn restore(&mut self, cx: &mut Cx<'_>, server: ProcessId, reason: &'static str) {
        if self.backends[server.index()].is_out_of_service() {
            return;
        }
        trace!(cx, "restore", server);
        because(cx, || Decision::step(text!(reason, server)).on_card());
        self.backends[server.index()].recovered_at = Some(cx.now());
        cx.note("load-balancing.returns", &[("server", Fact::Process(server))]);
        self.update_usable(cx);
    }

    /// Returns whether so few servers are healthy that the balancer ignores health status.
    pub(super) fn is_in_panic(&self, config: &Config) -> bool {
        let all = &self.backends[FIRST_SERVER.into()..];
        (all.iter().filter(|backend| !backend.is_out_of_service()).count() as u64) * u64::from(PPM)
            < all.len() as u64 * u64::from(config.panic)
    }

    fn update_usable(&mut self, cx: &Cx<'_>) {
        let is_in_panic = self.is_in_panic(cx.config());
        self.usable = servers(cx).filter(|id| is_in_panic || !self.backends[id.index()].is_out_of_service()).collect();
        let weights = self.usable.iter().map(|id| self.backends[id.index()].weight as usize);
        self.cumulative_weights.0.clear();
        if weights.clone().min() != weights.clone().max() {
            self.cumulative_weights.0.extend(weights.scan(0, |total, weight| {
                *total += weight;
                Some(*total)
            }));
        }
    }
}
