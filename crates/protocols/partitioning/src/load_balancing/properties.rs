//! The properties of users, balancer and servers, and the performance metrics.

use super::LoadBalancing;
use super::node::{FIRST_SERVER, MonitorEvent, Node};
use super::users::{BUDGET_RESERVE, key_hash};
use consistory_kernel::{Map, MonitorReport, Observation, Observer, PPM, ProcessId, Time};
use consistory_protocol_api::blocks::numbers::{permille, saturating_u32};
use consistory_protocol_api::blocks::statistics::{Histogram, TimeSeries};
use consistory_protocol_api::properties;
use consistory_scene::Severity;
use std::collections::BTreeSet;

properties! { "load-balancing.property." {
    /// A request completes only once, however many attempts are sent.
    ANSWERED_ONCE = always "answered-once" from "Dean, Barroso 2013";
    /// Retries and hedges do not exceed the budgeted fraction of requests plus a reserve of ten.
    WITHIN_BUDGET = always "within-budget" from "Beyer et al. 2016";
    /// A server that is out of service receives no requests, except in panic mode.
    ONLY_HEALTHY = always "only-healthy" from "Beyer et al. 2016";
    /// No request is added to a full queue.
    BOUNDED_QUEUES = always "bounded-queues" from "Beyer et al. 2016";
    /// A server finishes work on a request that has already completed or failed.
    WASTED_WORK = sometimes "wasted-work" from "Bronson et al. 2021", harmful(Severity::Setback);
    /// The balancer uses every live server, and the circuit breaker is closed.
    IN_SERVICE = eventually "in-service" from "Beyer et al. 2016";
} }

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    pub(super) open: BTreeSet<u64>,
    /// The number of requests for the hot key sent to each server.
    pub(super) hot: Map<ProcessId, u64>,
    /// The unused retry budget, in millionths of a retry.
    allowance: i64,
    pub(super) times: Histogram,
    /// The response times in thousandths of the mean service time.
    pub(super) services: Histogram,
    pub(super) failed: u64,
    pub(super) repeated: u64,
    /// Each node's queue length and total busy time.
    pub(super) loads: Vec<(u32, Time)>,
    pub(super) waiting: u32,
    pub(super) longest: u32,
    pub(super) curve: TimeSeries,
}

impl Observer<LoadBalancing> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, LoadBalancing>, report: &mut MonitorReport) {
        let me = observation.changed;
        let config = observation.config;
        self.loads.resize(observation.nodes.len(), (0, 0));
        let waiting = observation.node().and_then(Node::server).map_or(0, |server| saturating_u32(server.queue.len()));
        self.waiting = self.waiting + waiting - core::mem::replace(&mut self.loads[me.index()].0, waiting);
        self.longest = self.longest.max(waiting);
        self.curve.set(observation.time, self.waiting);
        let Some(node) = observation.node() else { return };
        for event in node.monitor_events() {
            match *event {
                MonitorEvent::UsersBooted => {
                    self.allowance = BUDGET_RESERVE.into();
                    self.open.clear();
                }
                MonitorEvent::Started(request) => {
                    self.open.insert(request);
                    self.allowance += i64::from(config.budget);
                }
                MonitorEvent::Retried => {
                    self.repeated += 1;
                    if config.budget > 0 {
                        self.allowance -= i64::from(PPM);
                        report.check(WITHIN_BUDGET, self.allowance >= 0, &[me]);
                    }
                }
                MonitorEvent::Completed { request, took } => {
                    report.check(ANSWERED_ONCE, self.open.remove(&request), &[me]);
                    if let Some(took) = took {
                        self.times.add(took);
                        self.services.add(permille(took, config.mean()).unwrap_or(0));
                    } else {
                        self.failed += 1;
                    }
                }
                MonitorEvent::Sent(server, key) => {
                    if key == key_hash(0) {
                        *self.hot.entry(server).or_default() += 1;
                    }
                    let Some(balancer) = node.balancer() else { continue };
                    if balancer.backends[server.index()].is_out_of_service() && !balancer.is_in_panic(config) {
                        report.check(ONLY_HEALTHY, false, &[me, server]);
                    } else if balancer.usable.len() < observation.nodes.len() - usize::from(FIRST_SERVER) {
                        report.evaluate(ONLY_HEALTHY);
                    }
                }
                MonitorEvent::Queued => {
                    if config.queue > 0 {
                        report.check(BOUNDED_QUEUES, waiting <= config.queue, &[me]);
                    }
                }
                MonitorEvent::Aborted { took } => self.loads[me.index()].1 += took,
                MonitorEvent::Worked { request, took } => {
                    self.loads[me.index()].1 += took;
                    if !self.open.contains(&request) {
                        report.reach(WASTED_WORK);
                    }
                }
            }
        }
    }
}

impl Monitor {
    pub(super) fn work(&self) -> Time {
        self.loads.iter().map(|(_, work)| work).sum()
    }
}
