//! The master. It has no persistent state: chunkservers report their chunks (§2.6.2). The chunks with the fewest
//! replicas are re-replicated first (§4.3).

use super::node::{ChunkSet, Message, Timer};
use super::{ChunkStore, Config, Cx, Mutant, node, racks, why};
use consistory_kernel::{Event, Fact, Map, MarkKind, ProcessId, Set, trace};
use consistory_protocol_api::blocks::control_nodes::{MissedHeartbeats, servers};
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::decisions::{Decision, Weight, because};
use consistory_scene::text;
use std::rc::Rc;

/// A re-replication in progress.
#[derive(Clone, Debug, Hash)]
pub(super) struct Repair {
    from: ProcessId,
    to: ProcessId,
    ticks_left: u64,
}

#[derive(Clone, Debug, Hash)]
pub(crate) struct Master {
    /// Each server's last report. Empty for a dead server.
    reports: Vec<ChunkSet>,
    /// The servers that store each chunk: the inverse of `reports`.
    pub(super) holders: Vec<Vec<ProcessId>>,
    /// The under- and over-replicated chunks that have at least one replica, as (replica count, chunk).
    misreplicated: Set<(u32, u32)>,
    pub(super) repairs: Map<u32, Repair>,
    pub(super) silence: MissedHeartbeats,
    /// The remaining ticks for which a restarted master only collects reports.
    warmup_ticks: u8,
}

impl Master {
    pub(super) fn start(cx: &mut Cx<'_>) -> Self {
        cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
        let config = cx.config();
        let mut master = Self {
            reports: vec![ChunkSet::default(); cx.node_count().into()],
            holders: vec![Vec::new(); config.chunks as usize],
            misreplicated: Set::new(),
            repairs: Map::new(),
            silence: MissedHeartbeats::new(cx.node_count()),
            warmup_ticks: MissedHeartbeats::LIMIT,
        };
        if cx.is_initial_boot() {
            master.warmup_ticks = 0;
            for id in servers(cx.node_count()) {
                master.apply_report(config, id, Rc::clone(&config.initial_chunks[id.index()]));
            }
        } else {
            because(cx, || Decision::step(text!("chunk-store.why.restarts")).on_card());
        }
        trace!(cx, "master-start", master.warmup_ticks);
        master
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<ChunkStore>) {
        if let Event::Message { from, message: Message::Report(held) } = event {
            trace!(cx, "on-heartbeat", from);
            let reported = &self.reports[from.index()];
            let is_needed = |chunk: &u32| self.holders[*chunk as usize].len() <= cx.config().copies as usize;
            if self.silence.is_dead(from) {
                because(cx, || why::returns(self, from, &held));
            } else if held.is_empty() && reported.iter().any(is_needed) {
                because(cx, || why::writes_off(self, from, reported));
            }
            self.silence.reset(from);
            let before = self.repairs.len();
            self.repairs.retain(|chunk, repair| repair.to != from || !held.contains(chunk));
            self.apply_report(cx.config(), from, held);
            trace!(cx, "is-repair-done");
            if self.repairs.len() < before {
                trace!(cx, "repair-done");
                self.repair(cx, Weight::Cause);
            }
            return;
        }
        cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
        trace!(cx, "check");
        for dead in self.silence.tick() {
            trace!(cx, "dead", dead);
            because(cx, || why::writes_off(self, dead, &self.reports[dead.index()]));
            let count = ("count", Fact::count(self.reports[dead.index()].len()));
            cx.mark(MarkKind::Milestone, "chunk-store.misses", &[("server", Fact::Process(dead)), count]);
            self.apply_report(cx.config(), dead, ChunkSet::default());
        }
        let is_idle = self.repairs.is_empty();
        trace!(cx, "expire-repairs");
        self.repairs.retain(|_, repair| {
            repair.ticks_left -= 1;
            repair.ticks_left > 0 && !self.silence.is_dead(repair.from) && !self.silence.is_dead(repair.to)
        });
        self.warmup_ticks = self.warmup_ticks.saturating_sub(1);
        trace!(cx, "is-warm", self.warmup_ticks);
        if self.warmup_ticks == 0 {
            trace!(cx, "maintain");
            self.repair(cx, if is_idle { Weight::Step } else { Weight::Cause });
            self.trim(cx);
        }
    }

    fn apply_report(&mut self, config: &Config, server: ProcessId, held: ChunkSet) {
        for (chunk, has) in node::changes(&self.reports[server.index()], &held) {
            let holders = &mut self.holders[chunk as usize];
            self.misreplicated.remove(&(saturating_u32(holders.len()), chunk));
            if has {
                holders.push(server);
            } else {
                holders.retain(|id| *id != server);
            }
            if ![0, config.copies].contains(&saturating_u32(holders.len())) {
                self.misreplicated.insert((saturating_u32(holders.len()), chunk));
            }
        }
        self.reports[server.index()] = held;
    }

    /// Schedules re-replications. A server sends at most one chunk at a time, and receives at most one. Only the first
    /// is explained with the given weight.
    fn repair(&mut self, cx: &mut Cx<'_>, mut weight: Weight) {
        trace!(cx, "repair");
        let config = cx.config().clone();
        let mut busy = vec![(false, false); cx.node_count().into()];
        for repair in self.repairs.values() {
            busy[repair.from.index()].0 = true;
            busy[repair.to.index()].1 = true;
        }
        for (_, chunk) in self.misreplicated.iter().take_while(|(count, _)| *count < config.copies) {
            trace!(cx, "is-at-limit", self.repairs.len(), config.repairs);
            if (1..=saturating_u32(self.repairs.len())).contains(&config.repairs) {
                trace!(cx, "at-limit");
                return;
            }
            let holders = &self.holders[*chunk as usize];
            trace!(cx, "find-source", chunk + 1, holders.len());
            let source = holders.iter().copied().find(|id| !busy[id.index()].0);
            let Some(from) = source.filter(|_| !self.repairs.contains_key(chunk)) else { continue };
            let free = servers(cx.node_count()).filter(|id| !self.silence.is_dead(*id) && !holders.contains(id));
            let best = free.min_by_key(|id| {
                (racks::placement_penalty(&config, holders, *id), busy[id.index()].1, self.reports[id.index()].len())
            });
            trace!(cx, "find-target", best);
            let Some(to) = best.filter(|id| !busy[id.index()].1) else { continue };
            (busy[from.index()].0, busy[to.index()].1) = (true, true);
            let ticks_left = config.copy_time() / config.heartbeat + u64::from(MissedHeartbeats::LIMIT);
            self.repairs.insert(*chunk, Repair { from, to, ticks_left });
            trace!(cx, "send-repair", chunk + 1, from, to);
            because(cx, || why::repairs(&config, *chunk, holders.len(), [from, to], weight));
            weight = Weight::Cause;
            cx.send(from, Message::Repair { chunk: *chunk, to });
        }
    }

    fn trim(&self, cx: &mut Cx<'_>) {
        trace!(cx, "trim");
        let (mut orders, target_replicas): (Map<ProcessId, Vec<u32>>, _) = (Map::new(), cx.config().copies);
        for (_, chunk) in self.misreplicated.iter().rev().take_while(|(count, _)| *count > target_replicas) {
            let holders = &self.holders[*chunk as usize];
            trace!(cx, "order-holders", chunk + 1, holders.len());
            let spare = if cx.has_mutant(Mutant::TrimAny) {
                Some(holders[cx.random_index(holders.len())])
            } else {
                racks::excess_replica(cx.config(), *chunk, holders)
            };
            if let Some(spare) = spare {
                trace!(cx, "send-delete", spare);
                orders.entry(spare).or_default().push(*chunk);
            }
        }
        for (server, chunks) in orders {
            because(cx, || why::trims(cx.config(), server, &chunks));
            cx.send(server, Message::Delete(chunks));
        }
    }
}
