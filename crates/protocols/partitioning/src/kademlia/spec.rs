//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::node::Message;
use super::{Config, Kademlia, Mutant, oracle, properties};
use crate::dht;
use consistory_kernel::{FaultSet, Recipients, Setup, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::why::is_timely;
use consistory_protocol_api::capabilities::{Lists, SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::{LiveMetric, SampledMetric};
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{FailureModel, MutantInfo, Names, Property, Spec, folder, forward, names_of};

impl Spec for Kademlia {
    folder!("kademlia" and dht);
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("k").label("kademlia.key.k").values(&["1", "2", "4", "8"]),
        KeySetting::new("alpha").values(&["1", "2", "3"]),
    ];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["mean_hops_milli", "lookup_ms"]);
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
    const TESTING: Testing<Self> =
        Testing::commands(&["lookups 2", "lookups 1", "lookups 1", "leave ?", "join ?", "join ?", "join ?"]);
    const METRICS: &'static [SampledMetric<Self>] = &[("hops", |world| world.monitor().lookups.hops.values())];
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("lookups", "dht.says.lookups", |world| Some(world.monitor().lookups.count)),
        ("missed", "dht.says.missed", |world| Some(world.monitor().lookups.missed)),
        ("mean_hops_milli", "dht.says.mean_hops_milli", |world| world.monitor().lookups.hops.mean(1_000)),
        ("lookup_ms", "dht.says.lookup_ms", |world| world.monitor().lookups.times.mean(1)),
    ];

    fn defaults() -> Setup<Self> {
        dht::setup(Config::default())
    }

    fn promises(setup: &Setup<Self>) -> bool {
        is_timely(&setup.network, 2, setup.config.timeout)
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        let k = config.k.min(node_count.into());
        notes.ignore_if(node_count == 1, &["alpha", "timeout"], "nodes");
        notes.limit("k", config.k, k, "nodes");
        if config.alpha > k {
            notes.adjust("alpha", "kademlia.setting.alpha");
        }
        dht::note_limits(node_count, config.spare, config.bits, &config.chosen_ids, notes);
    }

    fn order(words: &[&str], names: Names) -> Option<(Recipients, Message)> {
        dht::parse_order(words, names, Message::Lookup, Message::LookupId)
    }

    /// Supports `knows n1 n4`, `stale n1 n4` and `stores n1 x`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let [what, name, other] = *words else { return None };
        let node = world.node(names_of(world).parse(0, name)?);
        match what {
            "knows" => names_of(world).parse(0, other).map(|id| node.is_some_and(|node| node.contacts.contains(&id))),
            "stale" => names_of(world).parse(0, other).map(|id| node.is_some_and(|node| node.is_stale(id))),
            "stores" => Key::parse(other).map(|key| node.is_some_and(|node| node.stored(key).is_some())),
            _ => None,
        }
    }

    forward!(oracle => oracle::check);
}
