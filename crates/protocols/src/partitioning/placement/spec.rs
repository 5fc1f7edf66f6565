//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::schemes::Layout;
use super::{Config, Mutant, Placement, Scheme, properties, view};
use crate::api::metadata::folder;
use crate::api::metrics::LiveMetric;
use crate::api::spec::{MetricInfo, MutantInfo, Names, Property, Spec, default_setup};
use crate::blocks::control_nodes;
use crate::blocks::control_nodes::MASTER;
use crate::blocks::numbers::permille;
use crate::blocks::why::alive;
use consistory_kernel::{NodeSet, Setup, World};

impl Spec for Placement {
    folder!("placement");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const HASTE: u8 = 1;
    const NODES_MAX: u16 = NodeSet::CAPACITY;
    const TRIED: &'static [&'static str] = &[
        "leave n1",
        "leave n3",
        "join ?",
        "join ?",
        "set scheme=modulo",
        "set scheme=ring",
        "set scheme=jump",
        "set replicas=2",
        "set replicas=1",
    ];
    const METRICS: &'static [MetricInfo] = &[MetricInfo { name: "keys_held" }, MetricInfo { name: "bucket" }];
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("placement.says.moved", |world| Some(world.monitor().moved)),
        ("placement.says.lost", |world| {
            Some(world.monitor().holders.iter().filter(|(holders, _)| holders.is_empty()).count() as u64)
        }),
        ("placement.says.fullest", |world| loads(world).into_iter().max()),
        ("placement.says.spread_permille", load_variation),
        ("placement.says.theory_permille", expected_load_variation),
    ];
    const STAFF: u16 = 1;

    fn names(count: u16, _: &Config) -> Names {
        control_nodes::names(count)
    }

    fn place(world: &World<Self>) -> consistory_scene::Placement {
        control_nodes::rows(1, world.node_count())
    }

    fn defaults() -> Setup<Self> {
        default_setup(6, Config::default())
    }

    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        (words == ["placed"]).then(|| Self::eventually(world, 0))
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        let up: NodeSet = alive(world).map(|(id, _)| id).filter(|id| *id != MASTER).collect();
        up.is_empty()
            || view::current_view(world).is_some_and(|view| {
                view.layout == Layout::new(world.config(), up)
                    && world
                        .monitor()
                        .holders
                        .iter()
                        .zip(&view.owners.0)
                        .all(|((holders, _), owners)| holders.is_empty() || *holders == owners.all)
            })
    }

    fn metric(world: &World<Self>, metric: usize) -> Vec<u64> {
        if metric == 0 {
            return loads(world);
        }
        let holders = world.monitor().holders.iter().flat_map(|(holders, _)| holders.nodes());
        holders.map(|id| u64::from(id.0) - 1).collect()
    }
}

fn loads(world: &World<Placement>) -> Vec<u64> {
    alive(world).filter_map(|(_, node)| Some(node.server()?.keys().count() as u64)).collect()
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
    let (count, config) = (loads(world).len() as u64, world.config());
    let others = 1_000_000 * count.saturating_sub(1);
    (config.scheme == Scheme::Ring && config.replicas == 1 && config.hashed)
        .then(|| (others / (count * u64::from(config.points) + 1) + others / u64::from(config.keys)).isqrt())
}
