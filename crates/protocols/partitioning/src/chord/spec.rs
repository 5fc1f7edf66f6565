//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::node::Message;
use super::{Chord, Config, Mutant, oracle, properties};
use crate::dht;
use consistory_kernel::{FaultSet, ProcessId, Recipients, Setup, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::why::{alive, is_timely};
use consistory_protocol_api::capabilities::{Lists, SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::{LiveMetric, SampledMetric};
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{FailureModel, MutantInfo, Names, Property, Spec, folder, forward, names_of};
use consistory_scene::{KeyRing, Placement};

impl Spec for Chord {
    folder!("chord" and dht);
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("successors").label("chord.key.successors").values(&["1", "2", "3", "4"]),
        KeySetting::new("shortcuts").label("chord.key.shortcuts"),
    ];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["mean_hops_milli", "lost"]);
    const SPEED_STEPS: u8 = 1;
    const NODES_MAX: u16 = 10_000;
    const TOLERATED_FAULTS: FaultSet = FailureModel::Crashes.tolerated();
    const LISTS: Lists<Self> = Lists {
        parameters: dht::LISTS,
        get: |config, _| config.chosen_ids.iter().map(u32::to_string).collect(),
        set: |config, _, entries| dht::parse_ids(entries).map(|ids| config.chosen_ids = ids),
        check: |config| dht::check_ids(config.bits, &config.chosen_ids),
        ..Lists::DEFAULT
    };
    const ORDERS: &'static [(&'static str, &'static str)] = dht::ORDERS;
    const TESTING: Testing<Self> = Testing {
        random_commands: &["lookups 2", "lookups 1", "lookups 1", "leave ?", "join ?", "join ?", "join ?"],
        liveness_excuse,
        ..Testing::DEFAULT
    };
    const METRICS: &'static [SampledMetric<Self>] = &[("hops", |world| world.monitor().lookups.hops.values())];
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("lookups", "dht.says.lookups", |world| Some(world.monitor().lookups.count)),
        ("missed", "dht.says.missed", |world| Some(world.monitor().lookups.missed)),
        ("mean_hops_milli", "dht.says.mean_hops_milli", |world| world.monitor().lookups.hops.mean(1_000)),
        ("lookup_ms", "dht.says.lookup_ms", |world| world.monitor().lookups.times.mean(1)),
        ("moved", "chord.says.moved", |world| Some(world.monitor().moved)),
        ("lost", "chord.says.lost", |world| Some(world.monitor().lost)),
    ];

    fn defaults() -> Setup<Self> {
        dht::setup(Config::default())
    }

    fn promises(setup: &Setup<Self>) -> bool {
        is_timely(&setup.network, 2, setup.config.timeout)
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        notes.ignore_if(node_count == 1, &["stable", "shortcuts"], "nodes");
        let members = dht::initial_members(node_count, config.spare);
        notes.ignore_if(members == 1, &["stable"], "spare");
        if config.successors > members.into() {
            notes.adjust("successors", "chord.setting.successors");
        }
        dht::note_limits(node_count, config.spare, config.bits, &config.chosen_ids, notes);
    }

    fn order(words: &[&str], names: Names) -> Option<(Recipients, Message)> {
        dht::parse_order(words, names, Message::Lookup, Message::LookupId)
    }

    fn place(world: &World<Self>) -> Placement {
        let shown = world.monitor().acknowledged.keys().take(64);
        let keys = shown.map(|key| (dht::key_position(*key), key.to_string())).collect();
        Placement::Ring(KeyRing { nodes: world.config().ids.of.clone(), keys })
    }

    fn links(world: &World<Self>) -> Vec<(ProcessId, ProcessId)> {
        alive(world).filter_map(|(id, node)| Some((id, *node.successors.first()?))).collect()
    }

    /// Supports `ideal`, `successor n1 n4`, `fingers n2 14 14 14 21 32 42` and `stores n1 x`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let id = |name| names_of(world).parse(0, name);
        Some(match *words {
            ["ideal"] => world.monitor().ideal_since.is_some(),
            ["successor", name, next] => {
                world.node(id(name)?).and_then(|node| node.successors.first()) == Some(&id(next)?)
            }
            ["fingers", name, ref expected @ ..] if !expected.is_empty() => {
                let expected: Vec<u32> = expected.iter().map(|id| id.parse().ok()).collect::<Option<_>>()?;
                let config = world.config();
                let space = world.config().space;
                world.node(id(name)?).is_some_and(|node| {
                    let fingers = &node.fingers[(u32::BITS - space.bits) as usize..];
                    fingers.iter().map(|finger| space.id(config.position(*finger))).eq(expected)
                })
            }
            ["stores", name, key] => {
                let key = Key::parse(key)?;
                world.node(id(name)?).is_some_and(|node| node.keys.contains_key(&key))
            }
            _ => return None,
        })
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        world.monitor().ideal_since.is_some()
    }

    forward!(oracle => oracle::check);
}

/// A ring that breaks Zave's operating assumption must still become ideal, unless it has split.
fn liveness_excuse(world: &World<Chord>, _: usize) -> Option<&'static str> {
    let reason = "the ring split after failures broke Zave's assumption of live successors and principal members";
    world.monitor().is_beyond_repair.then_some(reason)
}
