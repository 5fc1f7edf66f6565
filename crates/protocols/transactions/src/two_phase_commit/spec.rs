//! Describes two-phase commit to the registry: defaults, settings, names and conditions.

use super::mutants::Mutant;
use super::node::{Node, ParticipantTxn};
use super::{Begin, Config, TwoPhaseCommit, properties};
use crate::atomic_commit::members::spec_members;
use crate::atomic_commit::spec::{self, nodes_satisfy};
use consistory_kernel::{Setup, World};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::Testing;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{Group, MutantInfo, Names, Property, Spec, default_setup, folder};

impl Spec for TwoPhaseCommit {
    folder!("two-phase-commit" and spec);
    spec_members!(properties::TERMINATION);
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] =
        &[KeySetting::new("cooperative"), KeySetting::new("presume").label("two-phase-commit.key.presume")];
    // Generated transactions have at most two participants, of which one may be the coordinator.
    const TESTING: Testing<Self> = Testing::commands(&["client c1 txn read z, add x -2, add y 1, add z 1"]);
    const NODES_MAX: u16 = 8;

    fn defaults() -> Setup<Self> {
        default_setup(4, Config::default())
    }

    fn setting_notes(node_count: u16, _: &Config, notes: &mut SettingNotes) {
        notes.ignore_clock_jumps();
        notes.ignore_if(node_count < 2, &["begin", "stagger"], "nodes");
        // Cooperative termination needs two participants besides the coordinator.
        notes.ignore_if(node_count < 3, &["cooperative"], "nodes");
    }

    /// The coordinator is drawn above the participants. If it shares the first participant's node, that node is rm1.
    fn names(nodes: u16, config: &Config) -> Names {
        match config.begin(nodes) {
            Begin::Coordinator | Begin::Participant => {
                Names::from_groups(&[Group::single("tm"), Group::numbered("rm", nodes - 1)])
            }
            Begin::Together => Names::from_groups(&[Group::numbered("rm", nodes)]),
        }
    }

    /// Evaluates a condition on the nodes that are up: `collecting`, `blocked rm1`, `voted 2`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        match words {
            ["collecting"] => Some(alive(world).any(|(_, node)| node.is_collecting())),
            ["blocked", selector] => {
                let is_blocked = |node: &Node| node.site.parts.values().any(ParticipantTxn::is_blocked);
                nodes_satisfy(world, selector, is_blocked)
            }
            ["voted", count] => {
                let count: usize = count.parse().ok()?;
                let has_votes = |node: &Node| node.coordinated.values().any(|state| state.votes.len() >= count);
                Some(alive(world).any(|(_, node)| has_votes(node)))
            }
            _ => spec::condition(world, words),
        }
    }
}
