//! The nine server selection policies.

use super::balancer::{Backend, Balancer};
use super::node::{FIRST_SERVER, Job};
use super::{Config, Cx, Mutant, Policy, why};
use consistory_kernel::{ProcessId, trace};
use consistory_protocol_api::blocks::hashing::{HashRing, is_below_load_bound};
use consistory_protocol_api::blocks::numbers::{index, permille};
use consistory_protocol_api::decisions::{self, because};
use consistory_scene::text;
use core::cmp::Ordering;
use std::rc::Rc;

/// The number of virtual nodes on the hash ring for a server whose weight is 100 percent.
const VIRTUAL_NODES: u32 = 40;
/// The number of servers whose numbers a [`Decision`] keeps, which bounds its cost in a large cluster.
const RECORDED_MAX: usize = 16;

/// The selection of a server, with the numbers that the policy compared.
#[derive(Clone, Debug)]
pub(super) struct Decision {
    pub(super) policy: Policy,
    /// The server that the policy selected.
    pub(super) preferred: ProcessId,
    /// The server that received the request.
    pub(super) server: ProcessId,
    /// Loads, credits, costs or positions in the idle queue, depending on the policy.
    pub(super) compared: Vec<(ProcessId, i128)>,
}

/// A server with the cost of sending it a request.
#[derive(Clone, Copy)]
struct Candidate {
    server: ProcessId,
    cost: u128,
    weight: u32,
}

impl Candidate {
    /// Compares the costs per unit of weight.
    fn compare(&self, other: &Self) -> Ordering {
        (self.cost * u128::from(other.weight)).cmp(&(other.cost * u128::from(self.weight)))
    }

    fn record(&self, compared: &mut Vec<(ProcessId, i128)>) {
        compared.push((self.server, self.cost.cast_signed()));
    }
}

impl Backend {
    /// Returns the number of outstanding requests as the policies see it.
    pub(super) fn load(&self, config: &Config) -> u64 {
        u64::from(if config.stale > 0 { self.reported } else { self.open })
    }
}

impl Balancer {
    /// Selects a server by the policy. Falls back to a random server if the selected one already has an attempt of this
    /// request or, with decreasing probability, is in slow start.
    pub(super) fn choose(&mut self, cx: &mut Cx<'_>, job: Job) -> Option<ProcessId> {
        self.decision.0 = None;
        trace!(cx, "request");
        if self.usable.is_empty() {
            trace!(cx, "none-usable");
            because(cx, || decisions::Decision::step(text!("load-balancing.why.none_usable")).sets(job.attempt));
            return None;
        }
        trace!(cx, "pick");
        let (policy, mut compared) = (cx.config().policy, self.inputs(cx.config()));
        let preferred = self.by_policy(cx, job.key, &mut compared)?;
        self.trace_policy(cx, preferred);
        let server = self.confirm_or_divert(cx, job, preferred);
        if server == preferred {
            let load = || self.backends[server.index()].load(cx.config());
            because(cx, || why::picks(cx.config(), server, load()).sets(job.attempt));
        }
        self.decision.0 = Some(Decision { policy, preferred, server, compared });
        Some(server)
    }

    /// Passes the marker of the policy that has just selected `server`.
    fn trace_policy(&self, cx: &Cx<'_>, server: ProcessId) {
        let load = || self.backends[server.index()].load(cx.config());
        match cx.config().policy {
            Policy::Random => trace!(cx, "random", server),
            Policy::RoundRobin => trace!(cx, "round-robin", server),
            Policy::Weighted => trace!(cx, "weighted", server),
            Policy::LeastConnections => trace!(cx, "least-connections", server, load()),
            Policy::LeastLatency => trace!(cx, "least-latency", server),
            Policy::Choices => trace!(cx, "choices", server, load()),
            Policy::IdleQueue => trace!(cx, "idle-queue", server),
            Policy::ConsistentHash => trace!(cx, "consistent-hash", server),
            Policy::BoundedLoads => trace!(cx, "bounded-loads", server, load()),
        }
    }

    /// Returns the numbers that the policy is about to compare, unless it samples them.
    fn inputs(&self, config: &Config) -> Vec<(ProcessId, i128)> {
        let backends = self.usable.iter().take(RECORDED_MAX).map(|id| (*id, &self.backends[id.index()]));
        match config.policy {
            Policy::LeastConnections | Policy::BoundedLoads => {
                backends.map(|(id, backend)| (id, backend.load(config).into())).collect()
            }
            Policy::Weighted => {
                backends.map(|(id, backend)| (id, i128::from(backend.credit) + i128::from(backend.weight))).collect()
            }
            Policy::IdleQueue => self.idle.iter().copied().zip(1..).take(RECORDED_MAX).collect(),
            Policy::Random | Policy::RoundRobin | Policy::ConsistentHash | Policy::Choices | Policy::LeastLatency => {
                Vec::new()
            }
        }
    }

    fn confirm_or_divert(&self, cx: &mut Cx<'_>, job: Job, chosen: ProcessId) -> ProcessId {
        let has_attempt = self.open.range((job.attempt.0, 0)..job.attempt).any(|(_, (server, _))| *server == chosen);
        let ramp = self.backends[chosen.index()]
            .recovered_at
            .and_then(|since| permille(cx.now().saturating_sub(since), cx.config().slow_start));
        if !has_attempt && ramp.is_none_or(|ramp| (cx.random_index(1_000) as u64) < ramp) {
            return chosen;
        }
        trace!(cx, "divert");
        let position = self.usable.partition_point(|id| *id <= chosen) + cx.random_index(self.usable.len() - 1);
        let server = self.usable[position % self.usable.len()];
        if server != chosen {
            let key =
                if has_attempt { "load-balancing.why.diverts_repeat" } else { "load-balancing.why.diverts_slow_start" };
            because(cx, || decisions::Decision::cause(text!(key, chosen, server)).sets(job.attempt));
        }
        server
    }

    fn by_policy(&mut self, cx: &mut Cx<'_>, key: u32, compared: &mut Vec<(ProcessId, i128)>) -> Option<ProcessId> {
        match cx.config().policy {
            Policy::Random => Some(self.draw_by_weight(cx)),
            Policy::RoundRobin => {
                self.turn += 1;
                Some(self.usable[index(self.turn - 1, self.usable.len())])
            }
            Policy::Weighted => self.weighted_round_robin(),
            Policy::LeastConnections => self.least_connections(cx),
            Policy::LeastLatency => self.least_latency(cx, compared),
            Policy::Choices => {
                let sample = (0..cx.config().choices).map(|_| self.by_load(self.draw_by_weight(cx), cx.config()));
                Some(sample.inspect(|candidate| candidate.record(compared)).min_by(Candidate::compare)?.server)
            }
            Policy::IdleQueue => Some(self.take_idle().unwrap_or_else(|| self.draw(cx))),
            Policy::ConsistentHash | Policy::BoundedLoads => self.by_hash(cx, key),
        }
    }

    /// Smooth weighted round robin: each server gains its weight, and the one with the most credit is selected and pays
    /// the total.
    fn weighted_round_robin(&mut self) -> Option<ProcessId> {
        let mut total = 0;
        for id in &self.usable {
            let backend = &mut self.backends[id.index()];
            backend.credit += i64::from(backend.weight);
            total += i64::from(backend.weight);
        }
        let selected = *self.usable.iter().min_by_key(|id| -self.backends[id.index()].credit)?;
        self.backends[selected.index()].credit -= total;
        Some(selected)
    }

    /// Selects the lowest cost among distinct random servers, as Finagle does with two.
    fn least_latency(&mut self, cx: &mut Cx<'_>, compared: &mut Vec<(ProcessId, i128)>) -> Option<ProcessId> {
        let mut drawn: Vec<usize> = Vec::new();
        let sample = (0..self.usable.len().min(cx.config().choices as usize)).map(|count| {
            let rank = cx.random_index(self.usable.len() - count);
            let position = drawn.iter().fold(rank, |position, taken| position + usize::from(*taken <= position));
            drawn.insert(position - rank, position);
            let server = self.usable[position];
            let backend = &mut self.backends[server.index()];
            let load = backend.load(cx.config());
            Candidate { server, cost: backend.latency.cost(cx.now(), load), weight: backend.weight }
        });
        Some(sample.inspect(|candidate| candidate.record(compared)).min_by(Candidate::compare)?.server)
    }

    fn take_idle(&mut self) -> Option<ProcessId> {
        let position = self.idle.iter().position(|id| self.usable.binary_search(id).is_ok())?;
        self.idle.remove(position).inspect(|id| self.backends[id.index()].is_listed_idle = false)
    }

    fn by_hash(&mut self, cx: &Cx<'_>, key: u32) -> Option<ProcessId> {
        let (config, backends) = (cx.config(), &self.backends);
        let circle = self.circle.0.get_or_insert_with(|| {
            let virtual_nodes = |id: ProcessId| (id, (VIRTUAL_NODES * backends[id.index()].weight).div_ceil(100));
            Rc::new(HashRing::weighted(1, (FIRST_SERVER..cx.node_count()).map(ProcessId).map(virtual_nodes)))
        });
        let total_load = 1 + if config.stale > 0 { self.reported } else { self.open.len() } as u64;
        let has_room = |backend: &Backend| {
            let share = match self.cumulative_weights.0.last() {
                Some(total_weight) => (u64::from(backend.weight), *total_weight as u64),
                None => (1, self.usable.len() as u64),
            };
            config.policy == Policy::ConsistentHash || is_below_load_bound(backend.load(config), total_load, share)
        };
        HashRing::successors(circle, key).find(|id| {
            (self.usable.binary_search(id).is_ok() || cx.has_mutant(Mutant::BlindRing))
                && has_room(&backends[id.index()])
        })
    }

    fn least_connections(&self, cx: &mut Cx<'_>) -> Option<ProcessId> {
        // Fast path for large clusters: a few random draws usually find an idle server, which has the minimum load.
        for _ in 0..self.usable.len() / 16 {
            let server = self.draw(cx);
            if self.backends[server.index()].load(cx.config()) == 0 {
                return Some(server);
            }
        }
        let config = cx.config().clone();
        let candidates = self.usable.iter().map(|id| self.by_load(*id, &config));
        let least = candidates.clone().min_by(Candidate::compare)?;
        let mut equals = candidates.filter(|candidate| candidate.compare(&least).is_eq());
        Some(equals.nth(cx.random_index(equals.clone().count()))?.server)
    }

    fn by_load(&self, server: ProcessId, config: &Config) -> Candidate {
        let backend = &self.backends[server.index()];
        Candidate { server, cost: backend.load(config).into(), weight: backend.weight }
    }

    /// Draws a usable server uniformly.
    fn draw(&self, cx: &mut Cx<'_>) -> ProcessId {
        self.usable[cx.random_index(self.usable.len())]
    }

    /// Draws a usable server with a probability proportional to its weight.
    fn draw_by_weight(&self, cx: &mut Cx<'_>) -> ProcessId {
        let Some(total) = self.cumulative_weights.0.last() else { return self.draw(cx) };
        let point = cx.random_index(*total);
        self.usable[self.cumulative_weights.0.partition_point(|end| *end <= point)]
    }
}
