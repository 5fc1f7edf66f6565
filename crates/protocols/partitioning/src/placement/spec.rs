//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::node::Message;
use super::schemes::Layout;
use super::{Config, Mutant, Placement, Scheme, exercise, oracle, properties, view};
use consistory_kernel::{ChoiceEnum, NodeSet, Setup, World};
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::blocks::numbers::permille;
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::{Lists, SettingResults, Testing};
use consistory_protocol_api::internal::overlay_diagram;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::{LiveMetric, SampledMetric};
use consistory_protocol_api::notation::unquoted;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Property, Spec, default_setup, folder, forward, names_of};
use std::rc::Rc;

impl Spec for Placement {
    folder!("placement");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("scheme"),
        KeySetting::new("points").label("placement.key.points").values(&["1", "4", "16", "64", "128"]),
    ];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["moved", "fullest"]);
    const LISTS: Lists<Self> = Lists {
        parameters: exercise::LISTS,
        get: |config, name| config.exercise.entries(name),
        set: |config, name, entries| Rc::make_mut(&mut config.exercise).set(name, entries),
        check: |config| config.check_positions(),
        ..Lists::DEFAULT
    };
    const SPEED_STEPS: u8 = 1;
    const NODES_MAX: u16 = NodeSet::CAPACITY;
    const TESTING: Testing<Self> = Testing {
        least_nodes: 2,
        ..Testing::commands(&[
            "leave n1",
            "leave n3",
            "join ?",
            "join ?",
            "set scheme=modulo",
            "set scheme=ring",
            "set scheme=jump",
            "set replicas=2",
            "set replicas=1",
        ])
    };
    const METRICS: &'static [SampledMetric<Self>] = &[
        ("keys_held", loads),
        ("bucket", |world| {
            let holders = world.monitor().keys.iter().flat_map(|copies| copies.holders.without(MASTER).nodes());
            holders.map(|id| u64::from(id.0) - 1).collect()
        }),
    ];
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("moved", "placement.says.moved", |world| Some(world.monitor().moved)),
        ("lost", "placement.says.lost", |world| Some(count_unheld(world).lost)),
        ("fullest", "placement.says.fullest", |world| loads(world).into_iter().max()),
        ("spread_permille", "placement.says.spread_permille", load_variation),
        ("theory_permille", "placement.says.theory_permille", expected_load_variation),
    ];
    const CONTROL_NODES: u16 = 1;

    fn setting_notes(count: u16, config: &Config, notes: &mut SettingNotes) {
        let servers = u32::from(count.saturating_sub(1));
        notes.ignore_clock_jumps();
        let spare = config.spare.min(servers.saturating_sub(1));
        notes.limit("spare", config.spare, spare, "nodes");
        if config.replicas > servers - spare {
            notes.adjust("replicas", "placement.setting.replicas");
        }
        if !config.exercise.servers.is_empty() {
            notes.ignore(&["points"], "placement.setting.chosen_points");
        }
        if !config.exercise.keys.is_empty() {
            notes.ignore(&["hashed"], "placement.setting.named_keys");
        }
        if !matches!(config.scheme, Scheme::Ring | Scheme::BoundedLoads) {
            notes.adjust("points", "placement.setting.points");
        }
    }

    fn defaults() -> Setup<Self> {
        default_setup(6, Config::default())
    }

    /// Supports `placed`, `owner apple n2`, with one server per replica, `stores n2 apple`, and
    /// `would-move modulo 6` for the cost of the last change of members under another scheme.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let config = world.config();
        let node = |name: &&str| names_of(world).parse(0, name);
        let find_key = |word: &str| {
            let name = unquoted(word).unwrap_or_else(|| word.to_owned());
            (0..config.keys).find(|key| config.key_name(*key) == name)
        };
        Some(match words {
            ["placed"] => Self::eventually(world, 0),
            ["owner", key, servers @ ..] if !servers.is_empty() => {
                let key = find_key(key)?;
                let servers = servers.iter().map(node).collect::<Option<NodeSet>>()?;
                view::current_view(world).is_some_and(|view| view.owners.0[key as usize].all == servers)
            }
            ["would-move", scheme, count] => {
                let scheme = *Scheme::VALUES.iter().find(|other| other.choice().name == *scheme)?;
                let count: u64 = count.parse().ok()?;
                view::current_view(world).is_some_and(|view| {
                    let [moved, _] = Layout { scheme, ..view.layout }.compare(config, view.before);
                    moved == count
                })
            }
            ["stores", server, key] => {
                let key = find_key(key)?;
                world.node(node(server)?).is_some_and(|node| node.store().holds(key))
            }
            _ => return None,
        })
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        let up: NodeSet = alive(world).map(|(id, _)| id).filter(|id| *id != MASTER).collect();
        let keys = &world.monitor().keys;
        if count_unheld(world).in_flight > 0 {
            return false;
        }
        if up.is_empty() {
            return keys.iter().all(|copies| copies.holders.is_empty());
        }
        view::current_view(world).is_some_and(|view| {
            let mut placements = keys.iter().zip(&view.owners.0);
            view.layout == Layout::new(world.config(), up)
                && placements.all(|(copies, owners)| copies.holders.is_empty() || copies.holders == owners.all)
        })
    }

    forward!(oracle => oracle::check);
}

/// The numbers of keys that no node holds.
struct Unheld {
    in_flight: u64,
    lost: u64,
}

fn count_unheld(world: &World<Placement>) -> Unheld {
    let mut is_lost: Vec<bool> = world.monitor().keys.iter().map(|copies| copies.holders.is_empty()).collect();
    let mut in_flight = 0;
    for (_, message) in overlay_diagram::in_flight(world) {
        if let Message::Keys(keys) | Message::Handoff(_, keys) = message {
            for key in keys {
                in_flight += u64::from(core::mem::take(&mut is_lost[*key as usize]));
            }
        }
    }
    Unheld { in_flight, lost: is_lost.into_iter().map(u64::from).sum() }
}

fn loads(world: &World<Placement>) -> Vec<u64> {
    alive(world).filter_map(|(_, node)| Some(node.server()?.store.keys().count() as u64)).collect()
}

/// Returns the coefficient of variation of the server loads, in thousandths.
fn load_variation(world: &World<Placement>) -> Option<u64> {
    let loads = loads(world);
    let (sum, squares): (u64, u64) = (loads.iter().sum(), loads.iter().map(|load| load * load).sum());
    permille((loads.len() as u64 * squares - sum * sum).isqrt(), sum)
}

/// Returns the expected coefficient of variation, √((N − 1)/(Nv + 1) + (N − 1)/K), in thousandths. The second term is
/// the sampling noise of K keys.
fn expected_load_variation(world: &World<Placement>) -> Option<u64> {
    let count = loads(world).len() as u64;
    let config = world.config();
    let others = 1_000_000 * count.saturating_sub(1);
    (config.scheme == Scheme::Ring && config.replicas == 1 && config.hashed && config.small_ring().is_none())
        .then(|| (others / (count * u64::from(config.points) + 1) + others / u64::from(config.keys)).isqrt())
}
