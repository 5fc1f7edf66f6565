//! Describes chain replication to the registry: defaults, conditions and metrics.

use super::master::Master;
use super::node::{Chain, Node};
use super::{ChainReplication, Config, Mutant, oracle, properties};
use consistory_kernel::{FaultSet, ProcessId, Setup, World};
use consistory_protocol_api::blocks::control_nodes::{MASTER, servers};
use consistory_protocol_api::blocks::why::is_timely;
use consistory_protocol_api::capabilities::{SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{FailureModel, MutantInfo, Property, Spec, default_setup, folder, forward, names_of};

impl Spec for ChainReplication {
    folder!("chain-replication");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("servers").values(&["2", "3", "4", "5"]),
        KeySetting::new("heartbeat").values(&["25ms", "50ms", "100ms", "200ms"]),
    ];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["recovery_ms"]);
    const SPEED_STEPS: u8 = 1;
    const NODES_MAX: u16 = 8;
    const TESTING: Testing<Self> = Testing { least_nodes: 2, ..Testing::DEFAULT };
    const TOLERATED_FAULTS: FaultSet = FailureModel::Crashes.tolerated();
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("recovery_ms", "chain-replication.says.recovery_ms", |world| world.monitor().recovery),
        ("lost_updates", "chain-replication.says.lost_updates", Self::lost_writes),
    ];
    const CONTROL_NODES: u16 = 1;

    fn defaults() -> Setup<Self> {
        default_setup(4, Config::default())
    }

    fn promises(setup: &Setup<Self>) -> bool {
        is_timely(&setup.network, 1, setup.config.heartbeat)
    }

    fn setting_notes(_: u16, _: &Config, notes: &mut SettingNotes) {
        notes.ignore_clock_jumps();
    }

    fn links(world: &World<Self>) -> Vec<(ProcessId, ProcessId)> {
        chain(world).links.windows(2).map(|pair| (pair[0], pair[1])).collect()
    }

    /// Evaluates a condition: `whole`, `chain n1 n3`, `updates n2 3`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let id = |name: &&str| names_of(world).parse(0, name);
        match words {
            ["whole"] => Some(Self::eventually(world, 0)),
            ["chain", links @ ..] => Some(links.iter().map(id).collect::<Option<Vec<_>>>()? == chain(world).links),
            ["updates", name, count] => Some(world.disk(id(name)?)?.history.len() == count.parse::<usize>().ok()?),
            _ => None,
        }
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        let Some(Master { chain, .. }) = world.node(MASTER).and_then(Node::master) else { return false };
        !chain.is_growing
            && servers(world.node_count()).all(|id| match world.node(id).and_then(Node::server) {
                Some(server) => {
                    server.is_linked(id) && server.chain.epoch == chain.epoch && server.acked == server.length()
                }
                None => !chain.links.contains(&id),
            })
    }

    fn lost_writes(world: &World<Self>) -> Option<u64> {
        let Chain { mut links, is_growing, .. } = chain(world);
        // A joining server's old history is about to be replaced.
        links.truncate(links.len() - usize::from(is_growing));
        let histories = links.into_iter().filter_map(|id| Some(&world.disk(id)?.history));
        Some(world.monitor().lost_writes(histories.max_by_key(|history| history.len())?))
    }

    forward!(oracle => oracle::check);
}

/// Returns the chain on the master's disk, or the initial one.
pub(super) fn chain(world: &World<ChainReplication>) -> Chain {
    world.disk(MASTER).and_then(|disk| disk.chain.clone()).unwrap_or_else(|| Chain::first(world.node_count()))
}
