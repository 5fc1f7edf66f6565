//! Describes the quorum store to the registry: defaults, conditions and metrics.

use super::mutants::Mutant;
use super::{Config, Fanout, QuorumStore, Versioning, properties, ring};
use crate::api::metadata::folder;
use crate::api::spec::{MetricInfo, MutantInfo, Property, Spec, parse_process, sticky_setup};
use crate::blocks::kv::Key;
use consistory_kernel::{MS, ProcessId, Set, Setup, World};
use consistory_scene::Placement;

impl Spec for QuorumStore {
    folder!("quorum-store");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const NODES_MAX: u16 = 9;
    const METRICS: &'static [MetricInfo] = &[
        MetricInfo { name: "stale_reads" },
        MetricInfo { name: "reads" },
        MetricInfo { name: "lost_updates" },
        MetricInfo { name: "versions_behind" },
    ];

    fn defaults() -> Setup<Self> {
        let config = Config {
            replicas: 3,
            read_quorum: 2,
            write_quorum: 2,
            asks: Fanout::All,
            read_repair: true,
            hinted_handoff: true,
            versions: Versioning::LastWriterWins,
            patience: 100 * MS,
            anti_entropy: 1_000 * MS,
            write_latency: None,
            ack_latency: None,
            request_latency: None,
            response_latency: None,
        };
        sticky_setup(5, config)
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
    /// - `agreed`: all running owners of each key have the same versions.
    /// - `quiet`: no running node has a pending operation or a hint.
    /// - `stores n1 x 1`, `stores all x 1`: the node, or every owner, has exactly these values.
    /// - `siblings x 2`: some node has this many siblings.
    /// - `stands-in n4`: the node has a hint.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let stores = |id: ProcessId, key: Key, values: &[i64]| {
            let copy = world.disk(id).map(|disk| disk.replica(key)).unwrap_or_default();
            copy.versions.iter().map(|(version, _)| version.value).eq(values.iter().copied())
        };
        let node = |name: &str| parse_process(world.node_count(), 0, name);
        let holds = match words {
            ["quiet"] => is_quiet(world),
            ["agreed"] => is_agreed(world),
            ["stands-in", name] => world.disk(node(name)?).is_some_and(|disk| !disk.hints.is_empty()),
            ["siblings", key, count] => {
                let (key, count) = (Key::parse(key)?, count.parse::<usize>().ok()?);
                let mut disks = (0..world.node_count()).filter_map(|id| world.disk(ProcessId(id)));
                disks.any(|disk| disk.replica(key).versions.len() == count)
            }
            ["stores", place, key, values @ ..] if !values.is_empty() => {
                let key = Key::parse(key)?;
                let values = values.iter().map(|value| value.parse::<i64>().ok()).collect::<Option<Vec<_>>>()?;
                if *place == "all" {
                    let copies = ring::owner_count(world.config().replicas, world.node_count());
                    ring::preference_list(key, world.node_count()).take(copies).all(|owner| stores(owner, key, &values))
                } else {
                    stores(node(place)?, key, &values)
                }
            }
            _ => return None,
        };
        Some(holds)
    }

    fn eventually(world: &World<Self>, property: usize) -> bool {
        match property {
            property if property == usize::from(properties::PROGRESS) => is_quiet(world),
            property if property == usize::from(properties::AGREEMENT) => is_agreed(world),
            _ => false,
        }
    }

    fn lost_writes(world: &World<Self>) -> Option<u64> {
        Some(world.monitor().lost_writes)
    }

    fn metric(world: &World<Self>, metric: usize) -> Vec<u64> {
        let monitor = world.monitor();
        match metric {
            0 => vec![monitor.stale_reads],
            1 => vec![monitor.behind.iter().copied().map(u64::from).sum()],
            2 => vec![monitor.lost_updates],
            // One sample per read.
            _ => (0..).zip(monitor.behind).flat_map(|(behind, reads)| (0..reads).map(move |_| behind)).collect(),
        }
    }
}

/// Returns whether no running node has a pending operation or a hint.
fn is_quiet(world: &World<QuorumStore>) -> bool {
    let observation = world.observation(ProcessId(0));
    observation.up().all(|(_, node)| node.running.is_empty() && node.durable.hints.is_empty())
}

/// Returns whether all running owners of each key have the same versions.
fn is_agreed(world: &World<QuorumStore>) -> bool {
    let copies = ring::owner_count(world.config().replicas, world.node_count());
    world.monitor().keys().all(|key| {
        let mut owners =
            ring::preference_list(key, world.node_count()).take(copies).filter_map(|owner| world.node(owner));
        let first = owners.next().map(|node| node.durable.replica(key));
        owners.all(|node| Some(node.durable.replica(key)) == first)
    })
}
