//! The nine server selection policies.

use super::balancer::{Backend, Balancer};
use super::node::{FIRST_SERVER, Job};
use super::{Config, LoadBalancing, Mutant, Policy};
use crate::blocks::hashing::{HashRing, load_bound};
use crate::blocks::numbers::{index, permille, round_to_u64, to_f64};
use consistory_kernel::{Cx, ProcessId, Time};
use std::rc::Rc;

/// The number of virtual nodes per server on the hash ring.
const VIRTUAL_NODES: u32 = 40;
/// The time constant of the latency EWMA, in mean service times.
const EWMA_DECAY: u64 = 50;

impl Backend {
    /// Returns the peak EWMA after a response with the given latency. It rises immediately and decays slowly.
    pub(super) fn peak_ewma(&self, cx: &Cx<'_, LoadBalancing>, took: Time) -> Time {
        let (before, at) = self.latency;
        took + round_to_u64(
            to_f64(before.saturating_sub(took))
                * libm::exp(-to_f64(cx.now().saturating_sub(at)) / to_f64(EWMA_DECAY * cx.config().mean())),
        )
    }
}

impl Balancer {
    /// Selects a server by the policy. Falls back to a random server if the selected one already has an attempt of this
    /// request or, with decreasing probability, is in slow start.
    pub(super) fn choose(&mut self, cx: &mut Cx<'_, LoadBalancing>, job: Job) -> Option<ProcessId> {
        if self.usable.is_empty() {
            return None;
        }
        let chosen = self.by_policy(cx, job.key)?;
        let has_attempt = self.open.range((job.attempt.0, 0)..job.attempt).any(|(_, (server, _))| *server == chosen);
        let ramp = self.backends[chosen.index()]
            .recovered_at
            .and_then(|since| permille(cx.now().saturating_sub(since), cx.config().slow_start));
        if !has_attempt && ramp.is_none_or(|ramp| (cx.random_index(1_000) as u64) < ramp) {
            return Some(chosen);
        }
        let position = self.usable.partition_point(|id| *id <= chosen) + cx.random_index(self.usable.len() - 1);
        Some(self.usable[position % self.usable.len()])
    }

    fn by_policy(&mut self, cx: &mut Cx<'_, LoadBalancing>, key: u32) -> Option<ProcessId> {
        let Config { policy, choices, stale, .. } = *cx.config();
        let Self { backends, usable, .. } = self;
        let load = |backend: &Backend| u64::from(if stale > 0 { backend.reported } else { backend.open });
        let any = |cx: &mut Cx<'_, LoadBalancing>| usable[cx.random_index(usable.len())];
        match policy {
            Policy::Random => Some(any(cx)),
            Policy::RoundRobin => {
                self.turn += 1;
                Some(usable[index(self.turn - 1, usable.len())])
            }
            // Smooth weighted round robin: each server gains its weight, and the one with the most credit is selected
            // and pays the total.
            Policy::Weighted => {
                let mut total = 0;
                for id in &*usable {
                    let backend = &mut backends[id.index()];
                    backend.credit += i64::from(backend.weight);
                    total += i64::from(backend.weight);
                }
                let selected = *usable.iter().min_by_key(|id| -backends[id.index()].credit)?;
                backends[selected.index()].credit -= total;
                Some(selected)
            }
            Policy::LeastConnections => {
                // Fast path for large clusters: a few random draws usually find an idle server, which has the minimum
                // load.
                if let Some(idle) = (0..usable.len() / 16).map(|_| any(cx)).find(|id| load(&backends[id.index()]) == 0)
                {
                    return Some(idle);
                }
                let least = usable.iter().map(|id| load(&backends[id.index()])).min()?;
                let mut equals = usable.iter().copied().filter(|id| load(&backends[id.index()]) == least);
                equals.nth(cx.random_index(equals.clone().count()))
            }
            Policy::Choices | Policy::LeastLatency => {
                let sample = |_| {
                    let id = any(cx);
                    let backend = &backends[id.index()];
                    (
                        (load(backend) + 1)
                            * if policy == Policy::Choices { 1 } else { backend.peak_ewma(cx, cx.config().mean()) },
                        id,
                    )
                };
                (0..choices).map(sample).min_by_key(|(cost, _)| *cost).map(|(_, id)| id)
            }
            Policy::IdleQueue => {
                let listed = self
                    .idle
                    .iter()
                    .position(|id| usable.binary_search(id).is_ok())
                    .and_then(|position| self.idle.remove(position));
                Some(listed.inspect(|id| backends[id.index()].is_listed_idle = false).unwrap_or_else(|| any(cx)))
            }
            Policy::ConsistentHash | Policy::BoundedLoads => {
                let circle = self.circle.0.get_or_insert_with(|| {
                    Rc::new(HashRing::new(
                        1,
                        &(FIRST_SERVER..cx.node_count()).map(ProcessId).collect::<Vec<_>>(),
                        VIRTUAL_NODES,
                    ))
                });
                let all = if stale > 0 { self.reported } else { self.open.len() };
                let limit =
                    if policy == Policy::BoundedLoads { load_bound(all + 1, usable.len()) as u64 } else { u64::MAX };
                HashRing::successors(circle, key).find(|id| {
                    (usable.binary_search(id).is_ok() || cx.has_mutant(Mutant::BlindRing))
                        && load(&backends[id.index()]) < limit
                })
            }
        }
    }
}
