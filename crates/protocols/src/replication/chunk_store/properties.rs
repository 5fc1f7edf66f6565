//! How many copies there really are.

use super::node::Held;
use super::{ChunkStore, node};
use crate::api::metadata::properties;
use crate::blocks::measurement::Series;
use consistory_kernel::{Observation, Observer, Ruling, Time};
use consistory_scene::Harm;
use std::rc::Rc;

properties! { "chunk-store.property." {
    /// No deletion leaves a chunk on fewer disks than it should be on.
    ENOUGH_COPIES = always "enough-copies" from "§4.3";
    /// All copies of a chunk are on servers that are down.
    UNREACHABLE = sometimes "unreachable" from "§4.2", harmful(Harm::Setback);
    /// The last disk with a copy of a chunk is gone.
    DATA_LOST = sometimes "data-lost" from "§4.2", harmful(Harm::Damage);
    /// Every chunk that is left has exactly its number of copies on servers that are up.
    REPAIRED = eventually "repaired" from "§4.3";
} }

/// What judges the properties along a run, and counts.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    /// By node: what its disk has, and what it serves.
    servers: Vec<[Held; 2]>,
    /// By chunk: on how many disks it is, and how many servers serve it.
    pub(super) counts: Vec<[u32; 2]>,
    /// Chunks that are not lost, and have too few copies served.
    pub(super) short: u32,
    pub(super) lost: u64,
    pub(super) curve: Series,
    /// When that began to be so of some, and how long it lasted the last time.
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
