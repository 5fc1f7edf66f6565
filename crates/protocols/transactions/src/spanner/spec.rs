//! The [`Spec`] implementation: metadata, default setup, metrics, scenario conditions and the oracle.

use super::layout::Layout;
use super::node::Node;
use super::view::{leader, true_time};
use super::{Config, MASTER, Mutant, Spanner, properties};
use consistory_checks::Model;
use consistory_kernel::{Fault, FaultSet, PPM, ProcessId, Setup, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::why::nodes;
use consistory_protocol_api::capabilities::{SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::oracle::{FinalState, OracleError, require};
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{FailureModel, MutantInfo, Names, Property, Spec, default_setup, folder, names_of};
use consistory_scene::Placement;

impl Spec for Spanner {
    folder!("spanner");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("no-commit-wait").label("spanner.key.no-commit-wait"),
        KeySetting::new("drift_bound").label("spanner.key.drift_bound").values(&["0%", "1%", "5%", "10%", "20%"]),
    ];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["commit_wait_ms"]);
    const CONTROL_NODES: u16 = 1;
    const NODES_MAX: u16 = 10;
    const TOLERATED_FAULTS: FaultSet = FailureModel::Everything.tolerated().without(Fault::Drift);
    const TESTING: Testing<Self> = Testing { appended_parameters: &["backoff"], dispensable, ..Testing::DEFAULT };
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("commit_wait_ms", "spanner.metric.commit_wait_ms", |world| {
            let (sum, count) = world.monitor().statistics.0.commit_waits;
            sum.checked_div(count)
        }),
        ("epsilon_ms", "spanner.metric.epsilon_ms", |world| {
            nodes(world).filter_map(|id| Some(true_time(world, id, world.time())?.uncertainty())).max()
        }),
        ("wounds", "spanner.metric.wounds", |world| Some(world.monitor().statistics.0.wounds)),
    ];

    fn defaults() -> Setup<Self> {
        default_setup(7, Config::default())
    }

    fn promises(setup: &Setup<Self>) -> bool {
        setup.config.drift <= setup.config.drift_bound
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        notes.limit("shards", config.shards, Layout::new(node_count, config.shards).shards.into(), "nodes");
        if config.heartbeat + 2 * config.poll * u64::from(config.drift_bound) / u64::from(PPM) >= config.lease {
            notes.adjust("lease", "spanner.setting.short_lease");
        }
    }

    fn names(nodes: u16, config: &Config) -> Names {
        Layout::new(nodes, config.shards).names()
    }

    /// Each shard gets a row, below the time master.
    fn place(world: &World<Self>) -> Placement {
        Placement::Rows(names_of(world).rows())
    }

    /// Supports `ready`, `leader x1`, `prepared y1`, `committing x1` and `stores x1 x 5`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        if words == ["ready"] {
            return Some((0..world.config().layout.shards).all(|shard| leader(world, shard).is_some()));
        }
        let id = names_of(world).parse(0, words.get(1)?)?;
        let node = world.node(id);
        Some(match *words {
            ["leader", _] => node.and_then(|node| leader(world, node.shard)).is_some_and(|(leader, _)| leader == id),
            ["prepared", _] => node.is_some_and(|node| !node.store.prepared.is_empty()),
            ["committing", _] => node.is_some_and(Node::is_in_commit_wait),
            ["stores", _, key, value] => {
                let key = Key::parse(key)?;
                let value = value.parse().ok()?;
                node.is_some_and(|node| node.store.versions.latest(key).value == Some(value))
            }
            _ => return None,
        })
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        let locks = |shard| Some(leader(world, shard)?.1.leader.as_ref()?.locks.len());
        (0..world.config().layout.shards).all(|shard| locks(shard) == Some(0))
    }

    /// Requires that the replicas of each shard have the same values, and that the history is strictly serializable.
    fn oracle(state: &FinalState<'_, Self>) -> Result<(), OracleError> {
        let latest = |id| {
            let chains = state.node(id)?.store.versions.0.iter();
            Some(chains.map(|(key, chain)| (key, chain.last())).collect::<Vec<_>>())
        };
        for (id, node) in state.nodes().filter(|(id, _)| *id != MASTER) {
            require(latest(id) == latest(state.config().layout.first(node.shard)), "convergence of the replicas")?;
        }
        state.require_model(Model::StrictSerializable)
    }
}

fn dispensable(world: &World<Spanner>) -> Vec<ProcessId> {
    let layout = world.config().layout;
    let replicated = (0..layout.shards).filter(|shard| layout.size(*shard) >= 3);
    replicated.filter_map(|shard| Some(leader(world, shard)?.0)).collect()
}
