//! Describes three-phase commit to the registry: defaults, settings, names and conditions.

use super::mutants::Mutant;
use super::node::{Node, Stage};
use super::{Config, MANAGER, ThreePhaseCommit, properties};
use crate::atomic_commit::members::spec_members;
use crate::atomic_commit::spec::{self, nodes_satisfy};
use consistory_kernel::{FaultSet, Network, ProcessId, Setup, World};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{
    FailureModel, Group, MutantInfo, Names, Property, Spec, default_setup, folder, names_of,
};

impl Spec for ThreePhaseCommit {
    folder!("three-phase-commit" and spec);
    spec_members!(properties::TERMINATION);
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("skip-pre-commit").label("three-phase-commit.key.skip-pre-commit"),
        KeySetting::new("decision_timeout").values(&["50ms", "100ms", "200ms", "400ms", "800ms"]),
    ];
    const NODES_MAX: u16 = 8;
    const TOLERATED_FAULTS: FaultSet = FailureModel::Crashes.tolerated();

    fn defaults() -> Setup<Self> {
        default_setup(4, Config::default())
    }

    fn setting_notes(node_count: u16, _: &Config, notes: &mut SettingNotes) {
        notes.ignore_clock_jumps();
        // A single node commits without a vote.
        notes.ignore_if(node_count == 1, &["vote"], "nodes");
    }

    /// Atomicity requires a lossless network, and timeouts that distinguish failed processes from slow ones.
    fn promises(setup: &Setup<Self>) -> bool {
        let Network { loss, reorder, latency, link_latency, .. } = &setup.network;
        let is_between_nodes = |(from, to): &(ProcessId, ProcessId)| from.max(to).0 < setup.nodes;
        let link_latencies = link_latency.iter().filter(|(link, _)| is_between_nodes(link)).map(|(_, latency)| latency);
        let mut latencies = link_latencies.chain([latency]);
        *loss == 0 && *reorder == 0 && latencies.all(|latency| setup.config.tolerates_latency(setup.nodes, latency))
    }

    fn names(nodes: u16, _: &Config) -> Names {
        Names::from_groups(&[Group::single("tm"), Group::numbered("rm", nodes.saturating_sub(1))])
    }

    /// Evaluates a condition on the nodes that are up: `working rm1`, `working 2`, `uncertain rm1`, `committable 2`,
    /// `failed rm1`, `coordinator rm1`. A number instead of a name means at least that many nodes.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        match words {
            ["failed", selector] => nodes_satisfy(world, selector, |node| node.has(|part| part.has_failed)),
            ["coordinator", selector] => nodes_satisfy(world, selector, |node| node.has(|part| part.lead.is_some())),
            ["working", selector] => in_stage(world, selector, Stage::Working),
            ["uncertain", selector] => in_stage(world, selector, Stage::Uncertain),
            ["committable", selector] => in_stage(world, selector, Stage::Committable),
            _ => spec::condition(world, words),
        }
    }
}

/// Returns whether the named node, or at least the given number of participants, has a transaction in `stage`.
fn in_stage(world: &World<ThreePhaseCommit>, selector: &str, stage: Stage) -> Option<bool> {
    let is_there = |node: &Node| node.has(|part| part.stage == stage);
    if names_of(world).parse(0, selector).is_some() {
        return nodes_satisfy(world, selector, is_there);
    }
    let count: usize = selector.parse().ok()?;
    Some(alive(world).filter(|(id, node)| *id != MANAGER && is_there(node)).count() >= count)
}
