//! Shared code for leader-based log replication: finding the leader, and scenario conditions and directives.

use crate::blocks::why::alive;
use crate::spec::{Spec, names_of};
use consistory_kernel::{ProcessId, World};

/// The maximum length of a node's initial log.
const INITIAL_ENTRIES_MAX: usize = 1_000;

/// A protocol in which a leader orders the entries of a log that every node replicates.
pub trait ReplicatedLog: Spec {
    /// The keyword for the leader in scenario conditions.
    const LEADER: &'static str = "leader";
    /// The keyword for an epoch in scenario conditions.
    const EPOCH: &'static str = "term";
    /// The keyword for committed entries in scenario conditions.
    const COMMITTED: &'static str = "committed";

    /// Returns whether a node considers itself the leader.
    fn is_leader(node: &Self::Node) -> bool;
    /// Returns a node's epoch: its number, and its owner as a tie-breaker.
    fn epoch(node: &Self::Node) -> (u32, ProcessId);
    /// Returns a node's commit index.
    fn committed(node: &Self::Node) -> u32;
    /// Returns the length of the log prefix that `logs equal` compares, and its digest.
    fn digest(node: &Self::Node) -> (u32, u64);
}

/// Returns the leader with the highest epoch. Any other leader is stale.
pub fn leader<P: ReplicatedLog>(world: &World<P>) -> Option<(ProcessId, &P::Node)> {
    alive(world).filter(|(_, node)| P::is_leader(node)).max_by_key(|(_, node)| P::epoch(node))
}

/// Returns the largest minority that consists of the leader and the nodes after it in id order.
pub fn dispensable<P: ReplicatedLog>(world: &World<P>) -> Vec<ProcessId> {
    let Some((leader, _)) = leader(world) else { return Vec::new() };
    minority_from(leader, world.node_count())
}

/// Returns the largest minority of the first `nodes` nodes that starts at `leader`.
pub fn minority_from(leader: ProcessId, nodes: u16) -> Vec<ProcessId> {
    (0..(nodes - 1) / 2).map(|step| ProcessId((leader.0 + step) % nodes)).collect()
}

/// Evaluates a scenario condition on the nodes that are up: `leader`, `leader n1`, `not-leader n1`, `leaders 2`,
/// `term 3`, `committed 4`, `committed 4 everywhere` or `logs equal`, with the protocol's keywords.
pub fn condition<P: ReplicatedLog>(world: &World<P>, words: &[&str]) -> Option<bool> {
    let observation = world.observation(ProcessId(0));
    let leads = |name: &str| {
        let id = names_of(world).parse(0, name)?;
        Some(world.node(id).is_some_and(P::is_leader))
    };
    let number = |word: &str| word.parse::<u32>().ok();
    Some(match *words {
        [keyword] if keyword == P::LEADER => observation.up().any(|(_, node)| P::is_leader(node)),
        [keyword, name] if keyword == P::LEADER => leads(name)?,
        ["leaders", count] => observation.up().filter(|(_, node)| P::is_leader(node)).count() >= count.parse().ok()?,
        ["not-leader", name] => !leads(name)?,
        [keyword, epoch] if keyword == P::EPOCH => {
            let epoch = number(epoch)?;
            observation.up().any(|(_, node)| P::epoch(node).0 >= epoch)
        }
        [keyword, index] if keyword == P::COMMITTED => {
            let index = number(index)?;
            observation.up().any(|(_, node)| P::committed(node) >= index)
        }
        [keyword, index, "everywhere"] if keyword == P::COMMITTED => {
            let index = number(index)?;
            observation.up().all(|(_, node)| P::committed(node) >= index)
        }
        ["logs", "equal"] => {
            let mut digests = observation.up().map(|(_, node)| P::digest(node));
            let first = digests.next();
            digests.all(|digest| Some(digest) == first)
        }
        _ => return None,
    })
}

/// Parses the arguments of the directive `log 1 1 4`: the epochs of a node's initial entries.
pub fn parse_log(epochs: &[&str]) -> Option<Vec<u32>> {
    let epochs: Vec<u32> = epochs.iter().map(|epoch| epoch.parse().ok()).collect::<Option<_>>()?;
    let is_rising = epochs.is_sorted() && epochs.first().is_none_or(|epoch| *epoch > 0);
    (is_rising && epochs.len() <= INITIAL_ENTRIES_MAX).then_some(epochs)
}

/// Formats the arguments of a `log` directive.
pub fn log_text(epochs: &[u32]) -> String {
    epochs.iter().map(u32::to_string).collect::<Vec<_>>().join(" ")
}
