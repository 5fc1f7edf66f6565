//! The [`Spec`] implementation: metadata, default setup, metrics and scenario conditions.

use super::message::Message;
use super::statistics::Statistics;
use super::strategy::Strategy;
use super::{CACHE, Cache, Config, FIRST_SERVER, Mutant, PRIMARY, REPLICA, oracle, properties, view};
use consistory_kernel::{Recipients, Setup, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::numbers::permille;
use consistory_protocol_api::capabilities::{SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{Group, MutantInfo, Names, Property, Spec, default_setup, folder, forward, names_of};

pub(super) fn statistics(world: &World<Cache>) -> &Statistics {
    &world.monitor().statistics.0
}

impl Spec for Cache {
    folder!("cache");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] =
        &[KeySetting::new("strategy"), KeySetting::new("replica_reads").label("cache.key.replica_reads")];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["stale_ms", "queries"]);
    const CONTROL_NODES: u16 = FIRST_SERVER.0;
    const NODES_MAX: u16 = FIRST_SERVER.0 + 6;
    const ORDERS: &'static [(&'static str, &'static str)] = &[("evict x", "cache.order.evict")];
    const TESTING: Testing<Self> =
        Testing { least_nodes: 2, explored_operations: &["write x #", "read x"], ..Testing::DEFAULT };
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("stale_ms", "cache.metric.stale_ms", |world| Some(statistics(world).stale_total(world.time()))),
        ("queries", "cache.metric.queries", |world| Some(statistics(world).queries)),
        ("peak_queries", "cache.metric.peak_queries", |world| Some(statistics(world).peak_queries)),
        ("longest_stale_ms", "cache.metric.longest_stale_ms", |world| {
            Some(statistics(world).stale_longest(world.time()))
        }),
        ("stale_hits", "cache.metric.stale_hits", |world| Some(statistics(world).stale_hits)),
        ("hits_permille", "cache.metric.hits_permille", |world| {
            let Statistics { hits, misses, .. } = *statistics(world);
            permille(hits, hits + misses)
        }),
        ("updates", "cache.metric.updates", |world| Some(world.monitor().primary.position.into())),
    ];

    fn defaults() -> Setup<Self> {
        default_setup(FIRST_SERVER.0 + 2, Config::default())
    }

    fn promises(setup: &Setup<Self>) -> bool {
        matches!(setup.config.strategy, Strategy::Memcache | Strategy::WriteThrough)
    }

    fn promises_property(setup: &Setup<Self>, property: u8) -> bool {
        let config = &setup.config;
        match property {
            properties::NO_STALE_ENTRY => Self::promises(setup),
            properties::DURABLE_WRITES => config.strategy != Strategy::WriteBehind,
            _ => true,
        }
    }

    fn setting_notes(_: u16, config: &Config, notes: &mut SettingNotes) {
        let strategy = config.strategy;
        notes.ignore_clock_jumps();
        notes.ignore_if(strategy.is_inline(), &["replica_reads", "fill_delay"], "strategy");
        notes.ignore_if(strategy == Strategy::Expiry, &["expiry"], "strategy");
        notes.ignore_if(!config.entries_expire(), &["ttl"], "expiry");
        notes.ignore_if(strategy != Strategy::DoubleDelete, &["delete_delay"], "strategy");
        notes.ignore_if(strategy != Strategy::WriteBehind, &["flush_delay"], "strategy");
        notes.ignore_if(!strategy.has_leases(), &["lease"], "strategy");
        if strategy.has_leases() && config.lease <= config.fill_delay {
            notes.adjust("lease", "cache.setting.short_lease");
        }
    }

    fn names(nodes: u16, _: &Config) -> Names {
        let servers = Group::numbered("n", nodes.saturating_sub(FIRST_SERVER.0));
        Names::from_groups(&[Group::single("db"), Group::single("replica"), Group::single("cache"), servers])
    }

    /// Supports `stores cache x`, `stores db x 1` and `differs x`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let stored =
            |node, key| Some(view::values(world, names_of(world).parse(0, node)?).get(&Key::parse(key)?).copied());
        match *words {
            ["stores", node, key] => Some(stored(node, key)?.is_some()),
            ["stores", node, key, value] => Some(stored(node, key)?.flatten() == Some(value.parse().ok()?)),
            ["differs", key] => Some(world.monitor().differs(Key::parse(key)?)),
            _ => None,
        }
    }

    fn order(words: &[&str], _: Names) -> Option<(Recipients, Message)> {
        let ["evict", key] = words else { return None };
        Some((Recipients::Node(CACHE), Message::Evict(Key::parse(key)?)))
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        let monitor = world.monitor();
        view::values(world, PRIMARY) == view::values(world, REPLICA)
            && !monitor.cache.entries.keys().any(|key| monitor.differs(*key))
    }

    fn lost_writes(world: &World<Self>) -> Option<u64> {
        Some(statistics(world).lost_writes)
    }

    forward!(oracle => oracle::check);
}
