//! The nine server selection policies.

use super::balancer::{Balancer, Known};
use super::node::{FIRST, Job};
use super::{Config, LoadBalancing, Mutant, Policy};
use crate::blocks::hashing::{Circle, bound};
use crate::blocks::numbers::{index, permille, real, whole};
use consistory_kernel::{Cx, ProcessId, Time};
use std::rc::Rc;

/// The number of virtual nodes per server on the hash ring.
const POINTS: u32 = 40;
/// The time constant of the latency EWMA, in mean service times.
const MEMORY: u64 = 50;

impl Known {
    /// Returns the peak EWMA after a response with the given latency. It rises immediately and decays slowly.
    pub(super) fn latency_with(&self, cx: &Cx<'_, LoadBalancing>, took: Time) -> Time {
        let (before, at) = self.latency;
        took + whole(
            real(before.saturating_sub(took))
                * libm::exp(-real(cx.now().saturating_sub(at)) / real(MEMORY * cx.config().mean())),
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
        let has_copy = self.open.range((job.attempt.0, 0)..job.attempt).any(|(_, (server, _))| *server == chosen);
        let ramp = self.known[chosen.index()]
            .back_at
            .and_then(|since| permille(cx.now().saturating_sub(since), cx.config().slow_start));
        if !has_copy && ramp.is_none_or(|ramp| (cx.pick(1_000) as u64) < ramp) {
            return Some(chosen);
        }
        let place = self.usable.partition_point(|id| *id <= chosen) + cx.pick(self.usable.len() - 1);
        Some(self.usable[place % self.usable.len()])
    }

    fn by_policy(&mut self, cx: &mut Cx<'_, LoadBalancing>, key: u32) -> Option<ProcessId> {
        let Config { policy, choices, stale, .. } = *cx.config();
        let Self { known, usable, .. } = self;
        let load = |known: &Known| u64::from(if stale > 0 { known.reported } else { known.open });
        let any = |cx: &mut Cx<'_, LoadBalancing>| usable[cx.pick(usable.len())];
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
                    let known = &mut known[id.index()];
                    known.credit += i64::from(known.weight);
                    total += i64::from(known.weight);
                }
                let richest = *usable.iter().min_by_key(|id| -known[id.index()].credit)?;
                known[richest.index()].credit -= total;
                Some(richest)
            }
            Policy::LeastConnections => {
                // Fast path for large clusters: a few random draws usually find an idle server, which has the minimum
                // load.
                if let Some(idle) = (0..usable.len() / 16).map(|_| any(cx)).find(|id| load(&known[id.index()]) == 0) {
                    return Some(idle);
                }
                let least = usable.iter().map(|id| load(&known[id.index()])).min()?;
                let mut equals = usable.iter().copied().filter(|id| load(&known[id.index()]) == least);
                equals.nth(cx.pick(equals.clone().count()))
            }
            Policy::Choices | Policy::LeastLatency => {
                let look = |_| {
                    let id = any(cx);
                    let known = &known[id.index()];
                    (
                        (load(known) + 1)
                            * if policy == Policy::Choices { 1 } else { known.latency_with(cx, cx.config().mean()) },
                        id,
                    )
                };
                (0..choices).map(look).min_by_key(|(cost, _)| *cost).map(|(_, id)| id)
            }
            Policy::IdleQueue => {
                let listed = self
                    .idle
                    .iter()
                    .position(|id| usable.binary_search(id).is_ok())
                    .and_then(|place| self.idle.remove(place));
                Some(listed.inspect(|id| known[id.index()].is_listed_idle = false).unwrap_or_else(|| any(cx)))
            }
            Policy::ConsistentHash | Policy::BoundedLoads => {
                let circle = self.circle.0.get_or_insert_with(|| {
                    Rc::new(Circle::new(1, &(FIRST..cx.nodes()).map(ProcessId).collect::<Vec<_>>(), POINTS))
                });
                let all = if stale > 0 { self.reported } else { self.open.len() };
                let most = if policy == Policy::BoundedLoads { bound(all + 1, usable.len()) as u64 } else { u64::MAX };
                Circle::from(circle, key).find(|id| {
                    (usable.binary_search(id).is_ok() || cx.is_off(Mutant::BlindRing))
                        && load(&known[id.index()]) < most
                })
            }
        }
    }
}
