//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::node::Node;
use super::properties::Monitor;
use super::{Config, Heartbeats, Mutant, properties, view};
use crate::api::metadata::folder;
use crate::api::metrics::LiveMetric;
use crate::api::spec::{MutantInfo, Property, Spec, default_setup};
use crate::membership::detection;
use crate::membership::detection::{DetectionStats, Detector, Status};
use consistory_kernel::{ProcessId, Setup, World};

impl Spec for Heartbeats {
    folder!("heartbeats" and detection);
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const HASTE: u8 = 2;
    const NODES_MAX: u16 = 64;
    const FIGURES: &'static [LiveMetric<Self>] = &[
        Self::COMPLETENESS,
        Self::ACCURACY,
        Self::TIME,
        Self::ALARMS,
        ("heartbeats.says.phi_milli", |world| {
            view::longest_silence(world).map(|(_, _, state, silence)| state.arrivals.phi(world.config(), silence))
        }),
    ];

    fn defaults() -> Setup<Self> {
        default_setup(4, Config::default())
    }

    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        detection::condition(world, words)
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        detection::is_exact(world)
    }
}

impl Detector for Heartbeats {
    fn doubts(node: &Node) -> impl Iterator<Item = (ProcessId, Status)> {
        node.peers.iter().filter(|(_, state)| state.is_dead).map(|(id, _)| (*id, Status::Dead))
    }

    fn score(monitor: &Monitor) -> &DetectionStats {
        &monitor.score
    }
}
