//! Describes the chunk store to the registry: defaults, conditions and metrics.

use super::{ChunkStore, Config, Mutant, PlacementPolicy, oracle, properties};
use crate::api::metadata::folder;
use crate::api::metrics::LiveMetric;
use crate::api::oracle::{FinalState, OracleError};
use crate::api::settings::SettingNotes;
use crate::api::spec::{MutantInfo, Names, Property, Spec, default_setup};
use crate::blocks::control_nodes;
use consistory_kernel::{Setup, World};
use consistory_scene::Placement;

impl Spec for ChunkStore {
    folder!("chunk-store");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const SPEED_STEPS: u8 = 2;
    const NODES_MAX: u16 = 501;
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("chunk-store.says.stored_mb", |world| {
            Some(world.monitor().counts.iter().map(|[stored, _]| u64::from(*stored)).sum())
        }),
        ("chunk-store.says.short", |world| Some(world.monitor().under_replicated.into())),
        ("chunk-store.says.lost_chunks", |world| Some(world.monitor().lost)),
        ("chunk-store.says.recovery_ms", |world| world.monitor().recovery),
    ];
    const CONTROL_NODES: u16 = 1;
    crate::compat::released_names!(SPEED_STEPS, CONTROL_NODES);

    fn names(count: u16, _: &Config) -> Names {
        control_nodes::names(count)
    }

    fn place(world: &World<Self>) -> Placement {
        control_nodes::rows(1, world.node_count())
    }

    fn defaults() -> Setup<Self> {
        default_setup(7, Config::default())
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        const REPLICATION: &[&str] = &["racks", "placement", "bandwidth", "repairs"];
        let servers = u32::from(node_count.saturating_sub(Self::CONTROL_NODES));
        notes.ignore_clock_jumps();
        // A single replica has no source to be repaired from, and no other replica to be placed apart from.
        notes.ignore_if(config.copies == 1, REPLICATION, "copies");
        notes.ignore_if(servers == 1, REPLICATION, "nodes");
        notes.ignore_if(config.racks == 1 || config.racks >= servers, &["placement"], "racks");
        for (subject, requested) in [("copies", config.copies), ("racks", config.racks), ("repairs", config.repairs)] {
            notes.limit(subject, requested, requested.min(servers), "nodes");
        }
        match config.placement {
            PlacementPolicy::Random => notes.adjust("racks", "chunk-store.setting.random"),
            PlacementPolicy::Racks if config.copies.min(servers) > config.racks => {
                notes.adjust("placement", "chunk-store.setting.few_racks");
            }
            PlacementPolicy::OneRack if config.copies > servers / config.racks => {
                notes.adjust("placement", "chunk-store.setting.small_racks");
            }
            PlacementPolicy::Racks | PlacementPolicy::OneRack => {}
        }
    }

    fn oracle(state: &FinalState<'_, Self>) -> Result<(), OracleError> {
        oracle::check(state)
    }

    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        (words == ["repaired"]).then(|| Self::eventually(world, 0))
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        world.monitor().under_replicated == 0
            && world.monitor().counts.iter().all(|[_, served]| *served <= world.config().target_replicas())
    }
}
