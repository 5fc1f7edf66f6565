//! What the registry knows of Paxos Commit: parsers, metrics.

use super::ballot::Ballot;
use super::mutants::Mutant;
use super::node::{Joined, Node};
use super::{Config, PaxosCommit, properties};
use crate::api::metadata::folder;
use crate::api::spec::{Metric, MutantInfo, Names, Property, Spec, calm_setup, names_of};
use crate::blocks::why::alive;
use crate::transactions::atomic_commit::spec::some;
use crate::transactions::atomic_commit::{Directive, spec};
use consistory_kernel::{Setup, World};

impl Spec for PaxosCommit {
    folder!("paxos-commit" and spec);
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const DIRECTIVES: &'static [&'static str] = &["vote"];
    /// A manager, six RMs and the five acceptors of two faults.
    const NODES_MAX: u16 = 12;
    const METRICS: &'static [Metric] = spec::METRICS;

    /// A manager, three RMs and three acceptors.
    fn defaults() -> Setup<Self> {
        calm_setup(7, Config::usual())
    }

    /// The manager stands above the RMs, the acceptors below.
    fn names(nodes: u16, config: &Config) -> Names {
        config.roles(nodes).names()
    }

    /// `collecting` (somebody leads in ballot 0), `leads a1` (in a ballot of its own), `leader rm1 a1` (rm1 takes a1 for
    /// the leader), `blocked rm1`, `accepted a1` (it has accepted in every instance of a transaction), `accepted 2`,
    /// `promised a1 1` (a round): of the nodes that are up.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        match words {
            ["collecting"] => Some(alive(world).any(|(_, node)| leads(node, |ballot| ballot == Ballot::ZERO))),
            ["leads", whom] => some(world, whom, |node| leads(node, |ballot| ballot > Ballot::ZERO)),
            ["leader", whom, leader] => {
                let leader = names_of(world).parse(0, leader)?;
                some(world, whom, |node| node.leader == leader)
            }
            ["blocked", whom] => {
                let candidates = world.config().roles(world.node_count()).candidate_count();
                let is_blocked = |joined: &Joined| joined.is_blocked(candidates);
                some(world, whom, |node| node.site.parts.values().any(is_blocked))
            }
            ["accepted", whom] => some(world, whom, has_accepted),
            ["promised", whom, round] => {
                let round: u32 = round.parse().ok()?;
                some(world, whom, |node| node.ballots.values().any(|known| known.promised.round >= round))
            }
            _ => spec::condition(world, words),
        }
    }

    fn parse_directive(keyword: &str, arguments: &[&str], _: Names) -> Option<Directive> {
        Directive::parse(keyword, arguments)
    }

    fn directive_text(directive: &Directive) -> (&'static str, String) {
        directive.text()
    }

    fn eventually(world: &World<Self>, property: usize) -> bool {
        property == usize::from(properties::TERMINATION) && spec::is_quiet(world)
    }

    fn metric(world: &World<Self>, metric: usize) -> Vec<u64> {
        spec::metric(world, metric)
    }
}

/// Whether a node leads in such a ballot.
fn leads(node: &Node, is_so: impl Fn(Ballot) -> bool) -> bool {
    node.leading.values().any(|lead| is_so(lead.ballot))
}

/// Whether an acceptor has accepted something in every instance of a transaction, in ballot 0 or in all in one ballot.
fn has_accepted(node: &Node) -> bool {
    node.ballots.values().any(|known| known.head.ids().all(|id| known.accepted.contains_key(&id)))
}
