//! What the registry knows of epidemics: conditions, metrics.

use super::mutants::Mutant;
use super::neighbours::Peers;
use super::{Config, Direction, Epidemics, Rounds, Spread, Stop, properties};
use crate::api::metadata::folder;
use crate::api::spec::{Metric, MutantInfo, Property, Spec, calm_setup, parse_process};
use consistory_kernel::{ClientPolicy, MS, ProcessId, Setup, World};
use consistory_scene::Place;

impl Spec for Epidemics {
    folder!("epidemics");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const NODES_MAX: u16 = 10_000;
    const METRICS: &'static [Metric] =
        &[Metric { name: "susceptible" }, Metric { name: "updates" }, Metric { name: "last_round" }];

    fn defaults() -> Setup<Self> {
        let config = Config {
            spread: Spread::Rumour,
            direction: Direction::Push,
            feedback: true,
            stop: Stop::Counter,
            k: 2,
            rounds: Rounds::Synchronous,
            every: 100 * MS,
            peers: Peers::All,
            connections: 0,
            hunt: 0,
            certificates: 60_000 * MS,
        };
        Setup {
            // A client gives up before it would ask another node: that one would write a second time, with a time stamp of
            // its own.
            policy: ClientPolicy { retry_after: 10_000 * MS, give_up_after: 2_000 * MS },
            ..calm_setup(9, config)
        }
    }

    fn place(world: &World<Self>) -> Place {
        world.config().peers.place(world.node_count())
    }

    fn links(world: &World<Self>) -> Vec<(ProcessId, ProcessId)> {
        world.config().peers.links(world.node_count())
    }

    /// Of the update that was written last: `heard all`, `heard 500`, `heard n7`. `quiet`: nobody spreads anything.
    /// `agreed`: all nodes that are up have the same.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let newest = world.monitor().newest();
        let heard = newest.map_or(0, |(_, update)| update.count);
        let so = match words {
            ["quiet"] => world.monitor().spreading() == 0,
            ["agreed"] => is_agreed(world),
            ["heard", "all"] => heard == u32::from(world.members()),
            ["heard", count] if count.starts_with(|first: char| first.is_ascii_digit()) => {
                heard >= count.parse::<u32>().ok()?
            }
            ["heard", name] => {
                let id = parse_process(world.node_count(), 0, name)?;
                let ((key, stamp), _) = newest?;
                let known = world.node(id).and_then(|node| node.known(key));
                known.is_some_and(|known| known.item.stamp >= stamp)
            }
            _ => return None,
        };
        Some(so)
    }

    fn eventually(world: &World<Self>, property: usize) -> bool {
        property == usize::from(properties::AGREEMENT) && is_agreed(world)
    }

    /// One value for each update, in the order of items and then of writing: who never heard it, the copies of it that were
    /// sent, and the round in which somebody heard it last, counted from the one in which it was written.
    fn metric(world: &World<Self>, metric: usize) -> Vec<u64> {
        let every = world.config().every;
        let nodes = u32::from(world.members());
        let of = |update: &properties::Update| match metric {
            0 => u64::from(nodes - update.count),
            1 => update.sent,
            _ => update.last / every - update.written_at / every,
        };
        world.monitor().updates.values().map(of).collect()
    }
}

/// All nodes that are up have the same items.
fn is_agreed(world: &World<Epidemics>) -> bool {
    let seen = world.observation(ProcessId(0));
    let mut nodes = seen.up().map(|(_, node)| node);
    let Some(first) = nodes.next() else { return true };
    nodes.all(|node| {
        let items = node.known.iter().map(|known| known.item);
        items.eq(first.known.iter().map(|known| known.item))
    })
}
