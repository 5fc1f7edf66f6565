//! The decisions that explain a run.

use super::node::{Durable, Node, majority};
use super::{Cx, MajorityVote};
use crate::single_value::{Proposal, for_waiting};
use consistory_kernel::{NodeSet, ProcessId, World};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::decisions::{Decision, listed};
use consistory_scene::{Text, text};

/// Says which value is decided, and which processes know that.
pub(super) fn data(world: &World<MajorityVote>) -> Option<Text> {
    let consensus = &world.monitor().consensus;
    consensus.disagreement("majority-vote.why.data.differ").or_else(|| {
        let Some((first, decision)) = consensus.decisions().next() else {
            return consensus.first_proposed_at().map(|_| text!("majority-vote.why.data.open"));
        };
        let value = alive(world).find_map(|(_, node)| node.decision).map_or(decision.value, |latest| latest.value);
        let informed = alive(world).filter(|(_, node)| node.decision.is_some_and(|own| own.value == value));
        let informed: NodeSet = informed.map(|(id, _)| id).collect();
        let key = if informed.is_empty() { "majority-vote.why.data.unknown" } else { "majority-vote.why.data.decided" };
        Some(text!(key, value, node = first, nodes = listed(informed.nodes())))
    })
}

/// Lists each value that a process knows of, with its voters.
fn tally(node: &Node) -> Text {
    let entry = |value: i64| text!("majority-vote.why.tally", value, nodes = listed(node.voters(value).nodes()));
    let entries = node.tally().into_keys().map(entry);
    entries.reduce(|one, other| text!("majority-vote.why.tallies", one, other)).unwrap_or_else(|| Text::plain("–"))
}

pub(super) fn starts(cx: &Cx<'_>, disk: &Durable) -> Decision {
    match disk.vote {
        Some(vote) => Decision::step(text!("majority-vote.why.recovers", value = vote.value)),
        None if cx.is_initial_boot() || cx.config().durable => Decision::cause(text!("majority-vote.why.starts")),
        None => Decision::step(text!("majority-vote.why.forgets")),
    }
    .on_card()
    .sets(("vote", cx.me()))
}

pub(super) fn votes(cx: &Cx<'_>, node: &Node, from: ProcessId, value: i64) -> Decision {
    let first = text!("majority-vote.why.votes", value, from);
    match node.vote {
        Some(own) => Decision::step(text!("majority-vote.why.votes_again", value, own = own.value)),
        None if from.0 >= cx.node_count() => Decision::step(first),
        None if cx.config().durable => Decision::cause(first),
        None => Decision::cause(first).uses(("vote", cx.me())),
    }
    .on_entry(1)
    .sets(("vote", cx.me()))
}

/// Explains why the votes so far allow no decision.
pub(super) fn waits(cx: &Cx<'_>, node: &Node) -> Decision {
    let (missing, quorum) = (node.missing(cx), majority(cx.node_count()));
    let leading = node.tally().into_values().max().unwrap_or(0);
    let is_split = leading + usize::from(missing.count()) < quorum.into();
    let key = if is_split { "majority-vote.why.split" } else { "majority-vote.why.waits" };
    // It causes no message, so it is for no other process.
    let decision = Decision::cause(text!(key, votes = tally(node), quorum)).on_card().for_peer(cx.me());
    for_waiting(if is_split { decision } else { decision.awaiting(missing.nodes()) }, &node.waiting)
}

pub(super) fn reminds(cx: &Cx<'_>, node: &Node) -> Decision {
    let missing = node.missing(cx);
    let text = text!("majority-vote.why.reminds", nodes = listed(missing.nodes()), quorum = majority(cx.node_count()));
    Decision::attempt(text, "majority-vote.step.repeated").missing(missing.nodes())
}

pub(super) fn decides(cx: &Cx<'_>, node: &Node, value: i64) -> Decision {
    let (voters, total) = (node.voters(value), cx.node_count());
    let decision = if voters.count() < majority(total) {
        Decision::step(text!("majority-vote.why.decides.early", value, votes = tally(node)))
    } else {
        Decision::cause(text!("majority-vote.why.decides", value, nodes = listed(voters.nodes()), total))
    };
    for_waiting(decision.on_card().sets(("decision", cx.me())), &node.waiting)
}

pub(super) fn responds(cx: &Cx<'_>, requested: Proposal, value: i64) -> Decision {
    let decision = Decision::cause(text!("majority-vote.why.responds", value));
    decision.for_request(requested.client, requested.serial).uses(("decision", cx.me()))
}
