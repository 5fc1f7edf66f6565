//! Checks the actual number of replicas of each chunk.

use super::node::Held;
use super::{ChunkStore, node};
use crate::api::metadata::properties;
use crate::blocks::measurement::Series;
use consistory_kernel::{Observation, Observer, Ruling, Time};
use consistory_scene::Harm;
use std::rc::Rc;

properties! { "chunk-store.property." {
    /// No deletion leaves a chunk with fewer replicas than its target.
    ENOUGH_COPIES = always "enough-copies" from "§4.3";
    /// All replicas of a chunk are on servers that are down.
    UNREACHABLE = sometimes "unreachable" from "§4.2", harmful(Harm::Setback);
    /// The last disk with a replica of a chunk is lost.
    DATA_LOST = sometimes "data-lost" from "§4.2", harmful(Harm::Damage);
    /// Every surviving chunk has exactly its target number of replicas on servers that are up.
    REPAIRED = eventually "repaired" from "§4.3";
} }

/// Checks the properties over a run, and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    /// For each node, the chunks on its disk and the chunks that it serves.
    servers: Vec<[Held; 2]>,
    /// For each chunk, the number of disks that store it and the number of servers that serve it.
    pub(super) counts: Vec<[u32; 2]>,
    /// The number of surviving chunks with too few available replicas.
    pub(super) short: u32,
    pub(super) lost: u64,
    pub(super) curve: Series,
    /// When the current period of under-replication began.
    since: Option<Time>,
    pub(super) recovery: Option<Time>,
}

impl Observer<ChunkStore> for Monitor {
    fn observe(&mut self, seen: &Observation<'_, ChunkStore>, ruling: &mut Ruling) {
        let (me, given) = (seen.changed, &seen.config.given);
        if self.servers.is_empty() {
            self.servers = given.iter().map(|held| [Rc::clone(held), Rc::clone(held)]).collect();
            self.counts = vec![[seen.config.wanted(); 2]; seen.config.chunks as usize];
        }
        let (wanted, is_up) = (seen.config.wanted(), seen.node().is_some());
        let is_short = |[stored, served]: [u32; 2]| u32::from(stored > 0 && served < wanted);
        for (side, new) in [Rc::clone(seen.disk()), if is_up { Rc::clone(seen.disk()) } else { Held::default() }]
            .into_iter()
            .enumerate()
        {
            for (chunk, has) in node::changes(&self.servers[me.index()][side], &new) {
                let count = &mut self.counts[chunk as usize];
                let before = *count;
                count[side] = if has { count[side] + 1 } else { count[side] - 1 };
                self.short = self.short + is_short(*count) - is_short(before);
                self.lost = self.lost + u64::from(count[0] == 0) - u64::from(before[0] == 0);
                if count[side] == 0 && (side == 0 || count[0] > 0) {
                    ruling.reach([DATA_LOST, UNREACHABLE][side]);
                }
                if is_up && !has && count[0] < wanted {
                    ruling.violate(ENOUGH_COPIES, &[me]);
                }
            }
            self.servers[me.index()][side] = new;
        }
        self.curve.set(seen.time, self.short);
        if self.short > 0 {
            self.since.get_or_insert(seen.time);
        } else if let Some(since) = self.since.take() {
            self.recovery = Some(seen.time - since);
        }
    }
}
