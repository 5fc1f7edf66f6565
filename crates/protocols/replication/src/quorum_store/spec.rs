//! Describes the quorum store to the registry: defaults, notes on settings, conditions and metrics.

use super::version::VersionSet;
use super::{Config, Fanout, Mutant, QuorumStore, Versioning, oracle, properties, ring, value};
use consistory_kernel::{ProcessId, Set, Setup, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::Testing;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::SampledMetric;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Property, Spec, folder, forward, parse_process, sticky_setup};
use consistory_scene::Placement;

impl Spec for QuorumStore {
    folder!("quorum-store");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("write_quorum").values(&["1", "2", "3"]),
        KeySetting::new("read_quorum").values(&["1", "2", "3"]),
    ];
    const TESTING: Testing<Self> =
        Testing::commands(&["client c1 via ? delete x", "client c1 via ? read x", "client c1 via ? read y"]);
    const NODES_MAX: u16 = 9;
    const METRICS: &'static [SampledMetric<Self>] = &[
        ("stale_reads", |world| vec![world.monitor().stale_reads]),
        ("reads", |world| vec![world.monitor().behind.iter().copied().map(u64::from).sum()]),
        ("lost_updates", |world| vec![world.monitor().lost_updates]),
        // One sample per read.
        ("versions_behind", |world| {
            (0..).zip(world.monitor().behind).flat_map(|(behind, reads)| (0..reads).map(move |_| behind)).collect()
        }),
    ];

    fn defaults() -> Setup<Self> {
        sticky_setup(5, Config::default())
    }

    fn promises_property(setup: &Setup<Self>, property: u8) -> bool {
        let config = &setup.config;
        match property {
            properties::QUORUMS_MEET => {
                config.read_quorum + config.write_quorum > config.replicas.min(setup.nodes.into())
            }
            properties::TRUE_SIBLINGS => config.versions != Versioning::Server,
            _ => true,
        }
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        let node_count = u32::from(node_count);
        let copies = config.replicas.min(node_count);
        let cause = if config.replicas > node_count { "nodes" } else { "replicas" };
        notes.limit("replicas", config.replicas, copies, "nodes");
        notes.limit("read_quorum", config.read_quorum, config.read_quorum.min(copies), cause);
        notes.limit("write_quorum", config.write_quorum, config.write_quorum.min(copies), cause);
        notes.ignore_if(copies == 1, &["asks", "read_repair", "anti_entropy"], cause);
        if config.read_quorum.min(config.write_quorum) >= copies {
            notes.ignore(&["asks"], "quorum-store.setting.asks_all");
        }
        if config.asks == Fanout::Quorum && config.read_quorum == 1 {
            notes.ignore(&["read_repair"], "quorum-store.setting.one_response");
        }
        if config.hinted_handoff && copies == node_count {
            notes.adjust("hinted_handoff", "quorum-store.setting.no_fallback");
        }
    }

    /// Places the nodes on the ring, with every key that a node stores.
    fn place(world: &World<Self>) -> Placement {
        let disks = || world.process_ids().filter_map(|id| world.disk(id));
        let hinted = disks().flat_map(|disk| disk.hints.keys().map(|(key, _)| key));
        let keys: Set<_> = disks().flat_map(|disk| disk.copies.keys()).chain(hinted).copied().collect();
        Placement::Ring(super::ring::render(world.node_count(), keys.into_iter()))
    }

    /// Evaluates a scenario condition.
    ///
    /// - `agreed`: all running nodes that own or store a key have the same versions.
    /// - `quiet`: no running node has a pending operation or a hint.
    /// - `stores n1 x 1`, `stores all x 1`: the node, or every owner, has exactly these values.
    /// - `tombstone n1 x`, `tombstone all x`: the node, or every owner, has only tombstones for the key.
    /// - `absent n1 x`, `absent all x`: the node, or every owner, has neither a value nor a tombstone.
    /// - `siblings x 2`: some node has this many siblings.
    /// - `stands-in n4`: the node has a hint.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let node = |name: &str| parse_process(world.node_count(), 0, name);
        let replicas_satisfy = |place: &str, key: &str, condition: &dyn Fn(&VersionSet) -> bool| {
            let key = Key::parse(key)?;
            let satisfies = |id| condition(&world.disk(id).map(|disk| disk.replica(key)).unwrap_or_default());
            let mut owners = ring::owners(key, world.config().replicas, world.node_count());
            Some(if place == "all" { owners.all(satisfies) } else { satisfies(node(place)?) })
        };
        let holds = match words {
            ["quiet"] => is_quiet(world),
            ["agreed"] => is_agreed(world),
            ["stands-in", name] => world.disk(node(name)?).is_some_and(|disk| !disk.hints.is_empty()),
            ["siblings", key, count] => {
                let key = Key::parse(key)?;
                let count = count.parse::<usize>().ok()?;
                let mut disks = (0..world.node_count()).filter_map(|id| world.disk(ProcessId(id)));
                disks.any(|disk| disk.replica(key).versions.len() == count)
            }
            ["stores", place, key, values @ ..] if !values.is_empty() => {
                let values = values.iter().map(|value| value::parse(value)).collect::<Option<Vec<_>>>()?;
                replicas_satisfy(place, key, &|copy| {
                    copy.live().filter_map(super::version::Version::value).eq(values.iter().copied())
                })?
            }
            ["tombstone", place, key] => replicas_satisfy(place, key, &VersionSet::is_deleted)?,
            ["absent", place, key] => replicas_satisfy(place, key, &|copy| copy.versions.is_empty())?,
            _ => return None,
        };
        Some(holds)
    }

    fn eventually(world: &World<Self>, property: usize) -> bool {
        match u8::try_from(property) {
            Ok(properties::PROGRESS) => is_quiet(world),
            Ok(properties::AGREEMENT) => is_agreed(world),
            _ => false,
        }
    }

    forward!(oracle => oracle::check);

    fn lost_writes(world: &World<Self>) -> Option<u64> {
        Some(world.monitor().lost_writes)
    }
}

/// Returns whether no running node has a pending operation or a hint.
fn is_quiet(world: &World<QuorumStore>) -> bool {
    alive(world).all(|(_, node)| node.running.is_empty() && node.durable.hints.is_empty())
}

/// Returns whether all running nodes that own or store a key have the same versions.
fn is_agreed(world: &World<QuorumStore>) -> bool {
    let replicas = world.config().replicas;
    let node_count = world.node_count();
    // A single owner agrees with itself, and there is no anti-entropy to update a coordinator's copy.
    if ring::owner_count(replicas, node_count) == 1 {
        return true;
    }
    world.monitor().keys().all(|key| {
        let is_owner = |id| ring::owners(key, replicas, node_count).any(|owner| owner == id);
        let holders = alive(world).filter(|(id, node)| is_owner(*id) || node.durable.copies.contains_key(&key));
        let mut copies = holders.map(|(_, node)| node.durable.replica(key));
        let first = copies.next();
        copies.all(|copy| Some(copy) == first)
    })
}
