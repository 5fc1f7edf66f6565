//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::item::Item;
use super::node::Node;
use super::rumours::Rumour;
use super::{Config, Dissemination, Epidemics, Mutant, oracle, properties};
use consistory_kernel::{ProcessId, Setup, World};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::Testing;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::SampledMetric;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Property, Spec, folder, forward, parse_process, sticky_setup};
use consistory_scene::Placement;

impl Spec for Epidemics {
    folder!("epidemics");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] =
        &[KeySetting::new("spread").label("epidemics.key.spread"), KeySetting::new("direction")];
    const TESTING: Testing<Self> = Testing {
        least_nodes: 2,
        random_commands: &["client c1 via ? delete x", "client c1 via ? read x"],
        liveness_excuse,
        ..Testing::DEFAULT
    };
    const NODES_MAX: u16 = 10_000;
    const METRICS: &'static [SampledMetric<Self>] = &[
        ("susceptible", |world| per_update(world, |update| u64::from(u32::from(world.members()) - update.count))),
        ("updates", |world| per_update(world, |update| update.sent)),
        // The number of rounds until the update last reached a new node.
        ("last_round", |world| {
            let every = world.config().every;
            per_update(world, |update| update.last / every - update.written_at / every)
        }),
    ];

    fn defaults() -> Setup<Self> {
        sticky_setup(9, Config::default())
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        let exchange = ["spread", "direction", "feedback", "stop", "k", "peers", "connections", "hunt"];
        notes.ignore_if(node_count == 1, &exchange, "nodes");
        notes.ignore_if(node_count == 2, &["peers"], "nodes");
        notes.ignore_if(config.spread != Dissemination::Rumour, &["feedback", "stop", "k"], "spread");
        if matches!(config.spread, Dissemination::DirectMail | Dissemination::Flood) {
            notes.ignore_if(true, &["direction", "connections", "hunt"], "spread");
            notes.adjust("rounds", "epidemics.setting.no_rounds");
            notes.adjust("every", "epidemics.setting.no_rounds");
        }
        notes.ignore_if(config.connections == 0, &["hunt"], "connections");
        notes.ignore_if(config.k == 1, &["stop"], "k");
    }

    fn place(world: &World<Self>) -> Placement {
        world.config().peers.layout(world.node_count())
    }

    fn links(world: &World<Self>) -> Vec<(ProcessId, ProcessId)> {
        world.config().peers.links(world.node_count())
    }

    /// Supports `heard all`, `heard 500` and `heard n7` for the latest update, `quiet` when no node is infective, and
    /// `agreed` when all live nodes have the same items.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let newest = world.monitor().newest();
        let heard = newest.map_or(0, |(_, update)| update.count);
        Some(match words {
            ["quiet"] => world.monitor().spreading == 0,
            ["agreed"] => is_agreed(world, |_| true),
            ["heard", "all"] => heard == u32::from(world.members()),
            ["heard", count] if count.starts_with(|first: char| first.is_ascii_digit()) => {
                heard >= count.parse::<u32>().ok()?
            }
            ["heard", name] => {
                let id = parse_process(world.node_count(), 0, name)?;
                newest.zip(world.node(id)).is_some_and(|(((key, stamp), _), node)| {
                    node.get(key).is_some_and(|known| known.item.stamp >= stamp)
                })
            }
            _ => return None,
        })
    }

    fn eventually(world: &World<Self>, property: usize) -> bool {
        // Each node discards a death certificate by its own clock, which clients cannot observe.
        property == usize::from(properties::AGREEMENT) && is_agreed(world, |item| item.value.is_some())
    }

    forward!(oracle => oracle::check);
}

/// Anti-entropy always converges. The other methods must converge unless they stop before every node has heard.
fn liveness_excuse(world: &World<Epidemics>, _: usize) -> Option<&'static str> {
    let monitor = world.monitor();
    let excuse = match world.config().spread {
        Dissemination::AntiEntropy => return None,
        Dissemination::Rumour if can_spread(world) => return None,
        Dissemination::Rumour => "a rumour died out early, and there is no anti-entropy",
        Dissemination::DirectMail | Dissemination::Flood => "mail missed a node, and there is no anti-entropy",
    };
    (monitor.has_residue(world.members().into()) || monitor.has_resurrected).then_some(excuse)
}

/// Returns whether a node with a hot rumour has a peer that lacks it. Nodes that have lost interest pass nothing on.
fn can_spread(world: &World<Epidemics>) -> bool {
    alive(world).any(|(id, node)| {
        let mut peers = world.config().peers.peers_of(id, world.node_count()).filter_map(|peer| world.node(peer));
        let lacks = |peer: &Node, rumour: &Rumour| peer.item(rumour.key).is_none_or(|item| item.stamp < rumour.stamp);
        !node.rumours.is_empty() && peers.any(|peer| node.rumours.iter().any(|rumour| lacks(peer, rumour)))
    })
}

/// Returns whether all live nodes have the same items, of those that `is_compared` selects.
fn is_agreed(world: &World<Epidemics>, is_compared: fn(&Item) -> bool) -> bool {
    let mut nodes = alive(world).map(|(_, node)| node);
    let Some(first) = nodes.next() else { return true };
    nodes.all(|node| {
        let items = node.known.iter().map(|known| known.item).filter(is_compared);
        items.eq(first.known.iter().map(|known| known.item).filter(is_compared))
    })
}

/// Returns one sample per update, ordered by key and timestamp.
fn per_update(world: &World<Epidemics>, sample: impl Fn(&properties::Update) -> u64) -> Vec<u64> {
    world.monitor().updates.values().map(sample).collect()
}
