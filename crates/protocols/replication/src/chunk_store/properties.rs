//! Checks the actual number of replicas of each chunk.

use super::node::ChunkSet;
use super::{ChunkStore, node};
use consistory_kernel::{MonitorReport, Observation, Observer, Time};
use consistory_protocol_api::blocks::statistics::TimeSeries;
use consistory_protocol_api::properties;
use consistory_scene::Severity;
use std::rc::Rc;

properties! { "chunk-store.property." {
    /// No deletion leaves a chunk with fewer replicas than its target.
    ENOUGH_COPIES = always "enough-copies" from "§4.3";
    /// All replicas of a chunk are on servers that are down.
    UNREACHABLE = sometimes "unreachable" from "§4.2", harmful(Severity::Setback);
    /// The last disk with a replica of a chunk is lost.
    DATA_LOST = sometimes "data-lost" from "§4.2", harmful(Severity::Damage);
    /// Every surviving chunk has exactly its target number of replicas on servers that are up.
    REPAIRED = eventually "repaired" from "§4.3";
} }

/// Checks the properties over a run, and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// For each node, the chunks on its disk and the chunks that it serves.
    servers: Vec<[ChunkSet; 2]>,
    /// For each chunk, the number of disks that store it and the number of servers that serve it.
    pub(super) counts: Vec<[u32; 2]>,
    /// The number of surviving chunks with too few available replicas.
    pub(super) under_replicated: u32,
    pub(super) lost: u64,
    pub(super) curve: TimeSeries,
    /// When the current period of under-replication began.
    since: Option<Time>,
    /// How long the last such period lasted, in microseconds.
    pub(super) recovery: Option<Time>,
}

impl Observer<ChunkStore> for Monitor {
    fn observe(&mut self, world: &Observation<'_, ChunkStore>, report: &mut MonitorReport) {
        let (me, initial_chunks) = (world.changed, &world.config.initial_chunks);
        if self.servers.is_empty() {
            self.servers = initial_chunks.iter().map(|held| [Rc::clone(held), Rc::clone(held)]).collect();
            self.counts = vec![[world.config.target_replicas(); 2]; world.config.chunks as usize];
        }
        let (target_replicas, is_up) = (world.config.target_replicas(), world.node().is_some());
        let is_under_replicated = |[stored, served]: [u32; 2]| u32::from(stored > 0 && served < target_replicas);
        let served = if is_up { Rc::clone(world.disk()) } else { ChunkSet::default() };
        for (side, new) in [Rc::clone(world.disk()), served].into_iter().enumerate() {
            for (chunk, has) in node::changes(&self.servers[me.index()][side], &new) {
                let count = &mut self.counts[chunk as usize];
                let before = *count;
                count[side] = if has { count[side] + 1 } else { count[side] - 1 };
                self.under_replicated =
                    self.under_replicated + is_under_replicated(*count) - is_under_replicated(before);
                self.lost = self.lost + u64::from(count[0] == 0) - u64::from(before[0] == 0);
                if count[side] == 0 && (side == 0 || count[0] > 0) {
                    report.reach([DATA_LOST, UNREACHABLE][side]);
                }
                if is_up && !has && side == 0 {
                    report.check(ENOUGH_COPIES, count[0] >= target_replicas, &[me]);
                }
            }
            self.servers[me.index()][side] = new;
        }
        self.curve.set(world.time, self.under_replicated);
        if self.under_replicated > 0 {
            self.since.get_or_insert(world.time);
        } else if let Some(since) = self.since.take() {
            self.recovery = Some(world.time - since);
        }
    }
}
