//! Describes Paxos Commit to the registry: defaults, settings, names and conditions.

use super::ballot::Ballot;
use super::mutants::Mutant;
use super::node::{Node, ParticipantTxn};
use super::roles::Layout;
use super::{Begin, Config, PaxosCommit, properties};
use crate::atomic_commit::members::spec_members;
use crate::atomic_commit::spec::{self, nodes_satisfy};
use consistory_kernel::{Setup, World};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Names, Property, Spec, default_setup, folder, names_of};

impl Spec for PaxosCommit {
    folder!("paxos-commit" and spec);
    spec_members!(properties::TERMINATION);
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("decision_timeout").values(&["50ms", "100ms", "200ms", "400ms", "800ms"]),
        KeySetting::new("fast"),
    ];
    /// A manager, six RMs and the five acceptors needed for F = 2.
    const NODES_MAX: u16 = 12;

    /// A manager, three RMs and three acceptors.
    fn defaults() -> Setup<Self> {
        default_setup(7, Config::default())
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        let roles = config.roles(node_count);
        notes.ignore_clock_jumps();
        notes.limit("faults", config.faults, roles.faults.into(), "nodes");
        notes.ignore_if(node_count < 2, &["begin", "layout", "stagger"], "nodes");
        if roles.layout != config.layout {
            notes.adjust("layout", "paxos-commit.setting.layout");
        }
        if roles.layout == Layout::Together && config.begin == Begin::Participant {
            notes.adjust("begin", "paxos-commit.setting.begin");
        }
    }

    /// The manager is drawn above the RMs, and the acceptors below them.
    fn names(nodes: u16, config: &Config) -> Names {
        config.roles(nodes).names()
    }

    /// Evaluates a condition on the nodes that are up: `collecting` (a node leads in ballot 0), `leads a1` (in its own
    /// ballot), `leader rm1 a1` (rm1 believes a1 to be the leader), `blocked rm1`, `accepted a1` (in every instance of
    /// a transaction), `accepted 2`, `promised a1 1` (at least that round).
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        match words {
            ["collecting"] => Some(alive(world).any(|(_, node)| leads(node, |ballot| ballot == Ballot::ZERO))),
            ["leads", selector] => nodes_satisfy(world, selector, |node| leads(node, |ballot| ballot > Ballot::ZERO)),
            ["leader", selector, leader] => {
                let leader = names_of(world).parse(0, leader)?;
                nodes_satisfy(world, selector, |node| node.leader == leader)
            }
            ["blocked", selector] => {
                let candidates = world.config().roles(world.node_count()).candidate_count();
                let is_blocked = |part: &ParticipantTxn| part.is_blocked(candidates);
                nodes_satisfy(world, selector, |node| node.site.parts.values().any(is_blocked))
            }
            ["accepted", selector] => nodes_satisfy(world, selector, has_accepted),
            ["promised", selector, round] => {
                let round: u32 = round.parse().ok()?;
                nodes_satisfy(world, selector, |node| node.ballots.values().any(|state| state.promised.round >= round))
            }
            _ => spec::condition(world, words),
        }
    }
}

/// Returns whether a node leads in a ballot that satisfies `predicate`.
fn leads(node: &Node, predicate: impl Fn(Ballot) -> bool) -> bool {
    node.leading.values().any(|lead| predicate(lead.ballot))
}

/// Returns whether an acceptor has accepted a value in every instance of some transaction.
fn has_accepted(node: &Node) -> bool {
    node.ballots.values().any(|state| state.head.ids().all(|id| state.accepted.contains_key(&id)))
}
