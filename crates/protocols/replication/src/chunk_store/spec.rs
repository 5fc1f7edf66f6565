//! Describes the chunk store to the registry: defaults, conditions and metrics.

use super::node::Node;
use super::{ChunkStore, Config, Mutant, PlacementPolicy, oracle, properties};
use consistory_kernel::{Setup, World};
use consistory_protocol_api::capabilities::SettingResults;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Property, Spec, default_setup, folder, forward, names_of};

impl Spec for ChunkStore {
    folder!("chunk-store");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("copies").values(&["1", "2", "3"]),
        KeySetting::new("placement").label("chunk-store.key.placement"),
    ];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["lost_chunks", "stored_mb"]);
    const SPEED_STEPS: u8 = 2;
    const NODES_MAX: u16 = 501;
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("stored_mb", "chunk-store.says.stored_mb", |world| {
            Some(world.monitor().counts.iter().map(|[stored, _]| u64::from(*stored)).sum())
        }),
        ("short", "chunk-store.says.short", |world| Some(world.monitor().under_replicated.into())),
        ("lost_chunks", "chunk-store.says.lost_chunks", |world| Some(world.monitor().lost)),
        ("recovery_ms", "chunk-store.says.recovery_ms", |world| world.monitor().recovery),
    ];
    const CONTROL_NODES: u16 = 1;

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

    forward!(oracle => oracle::check);

    /// Supports `repaired`, `replicas 3 1` for the available replicas of chunk 3, and `stores n1 3`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let index = |chunk: &str| chunk.parse::<u32>().ok()?.checked_sub(1);
        Some(match *words {
            ["repaired"] => Self::eventually(world, 0),
            ["replicas", chunk, count] => {
                let served = world.monitor().counts.get(index(chunk)? as usize).map(|[_, served]| *served);
                served == Some(count.parse().ok()?)
            }
            ["stores", name, chunk] => {
                let chunk = index(chunk)?;
                let server = world.node(names_of(world).parse(0, name)?).and_then(Node::server);
                server.is_some_and(|server| server.held.contains(&chunk))
            }
            _ => return None,
        })
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        world.monitor().under_replicated == 0
            && world.monitor().counts.iter().all(|[_, served]| *served <= world.config().target_replicas())
    }
}
