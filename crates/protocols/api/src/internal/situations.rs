//! Situations that several protocols with a leader share.

use crate::blocks::replicated_log::ReplicatedLog;
use crate::blocks::why::{alive, node_text, number, obstacle};
use crate::steps::Situation;
use consistory_kernel::{ProcessId, World};
use consistory_scene::{Arg, Text};

/// Finds a node that acts as leader although another has a higher epoch. `key` gets it as `node`, and that as `leader`.
pub fn stale_leader<P: ReplicatedLog>(world: &World<P>, key: &'static str) -> Option<Situation> {
    let leaders = alive(world).filter(|(_, node)| P::is_leader(node));
    stale_among(leaders.map(|(id, node)| (id, P::epoch(node).0)), key)
}

/// Finds a [`stale_leader`], given the nodes that act as leader, each with its epoch.
pub fn stale_among<E: Ord>(leaders: impl Iterator<Item = (ProcessId, E)>, key: &'static str) -> Option<Situation> {
    let leaders: Vec<(ProcessId, E)> = leaders.collect();
    let (current, newest) = leaders.iter().max_by_key(|(_, epoch)| epoch)?;
    let &(stale, _) = leaders.iter().find(|(_, epoch)| epoch < newest)?;
    Situation::of("stale-leader", vec![stale], node_text(key, stale).with("leader", Arg::Process(*current)))
}

/// Finds connected candidates of the highest term, none of which has won when all votes have arrived. `key` gets `term`.
pub fn split_vote<P: ReplicatedLog>(
    world: &World<P>,
    is_candidate: fn(&P::Node) -> bool,
    key: &'static str,
) -> Option<Situation> {
    let term = alive(world).map(|(_, node)| P::epoch(node).0).max()?;
    let of_term = || alive(world).filter(|(_, node)| P::epoch(node).0 == term);
    let candidates: Vec<ProcessId> = of_term().filter(|(_, node)| is_candidate(node)).map(|(id, _)| id).collect();
    let are_connected = |one: &ProcessId| candidates.iter().all(|other| obstacle(world, *one, *other).is_none());
    let is_counting = world.flights().any(|flight| flight.body.message().is_some());
    let is_won = of_term().any(|(_, node)| P::is_leader(node));
    if candidates.len() < 2 || is_counting || is_won || !candidates.iter().all(are_connected) {
        return None;
    }
    Situation::of("split-vote", candidates, Text::key(key).with("term", number(term)))
}
