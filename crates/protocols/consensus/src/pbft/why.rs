//! The decisions that explain a run.
//!
//! A Byzantine replica runs the same code but sends other messages, so only its own sentences say what is sent.

use super::message::{Certificate, Checkpoint, NewView, Proposal, Request};
use super::replica::Replica;
use super::view::{proposal_text, request_text};
use super::{Cx, Mutant, Pbft, primary_of, quorum, tolerated};
use crate::applied_data::applied_data;
use consistory_kernel::{NodeSet, ProcessId, World};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::decisions::{Decision, listed};
use consistory_scene::{Arg, Text, text};

/// Says what the correct replicas have executed.
pub(super) fn data(world: &World<Pbft>) -> Option<Text> {
    let correct = alive(world).filter(|(id, _)| world.behaviour(*id).is_none());
    let replicas: Vec<_> = correct.map(|(id, replica)| (id, replica.state.executed, &replica.state.store)).collect();
    applied_data(&replicas, ["pbft.why.data.equal", "pbft.why.data.behind", "pbft.why.data.differ"])
}

fn for_request(decision: Decision, request: Request) -> Decision {
    decision.for_request(request.body.client, request.body.serial)
}

fn about(decision: Decision, proposal: Proposal) -> Decision {
    proposal.request.into_iter().fold(decision.on_entry(proposal.sequence.into()), for_request)
}

fn peers_except(cx: &Cx<'_>, signers: NodeSet) -> Vec<ProcessId> {
    cx.peers().filter(|peer| !signers.contains(*peer)).collect()
}

/// Describes the matching messages that a replica has counted for a proposal.
fn votes_text(key: &'static str, proposal: Proposal, signers: NodeSet, count: u16, needed: u16) -> Text {
    let Proposal { sequence, request, .. } = proposal;
    text!(key, request = request_text(request), sequence, nodes = listed(signers.nodes()), count, needed)
}

fn prepares_needed(cx: &Cx<'_>) -> u16 {
    quorum(cx.node_count()).saturating_sub(1 + u16::from(cx.has_mutant(Mutant::FewPrepares)))
}

pub(super) fn starts(cx: &Cx<'_>, replica: &Replica) -> Decision {
    let key = if replica.log.is_changing() { "pbft.why.starts.changing" } else { "pbft.why.starts" };
    Decision::cause(text!(key, view = replica.log.view, primary = replica.primary(cx))).on_card()
}

pub(super) fn repeats(request: Request) -> Decision {
    for_request(Decision::cause(text!("pbft.why.repeats", request = request_text(Some(request)))), request)
}

pub(super) fn relays(cx: &Cx<'_>, replica: &Replica, request: Request) -> Decision {
    let (view, primary) = (replica.log.view, replica.primary(cx));
    let key = if replica.log.is_changing() { "pbft.why.relays.changing" } else { "pbft.why.relays" };
    let decision = Decision::cause(text!(key, request = request_text(Some(request)), view, primary));
    for_request(decision.awaiting([primary]).uses(("byzantine", primary)), request)
}

pub(super) fn is_full(cx: &Cx<'_>, request: Request, sequence: u32) -> Decision {
    let text = text!("pbft.why.is_full", request = request_text(Some(request)), sequence);
    for_request(Decision::cause(text).awaiting(cx.peers()).for_peer(cx.me()), request)
}

pub(super) fn proposes(proposal: Proposal) -> Decision {
    about(Decision::cause(proposal_text("pbft.why.proposes", proposal)), proposal)
}

/// `signers` and `count` include the primary, whose pre-prepare is not a prepare.
pub(super) fn lacks_prepares(cx: &Cx<'_>, proposal: Proposal, signers: NodeSet, count: u16) -> Decision {
    let text = votes_text("pbft.why.lacks_prepares", proposal, signers, count - 1, prepares_needed(cx));
    // It causes no message, so it is for no other replica.
    let decision = Decision::cause(text).awaiting(peers_except(cx, signers)).for_peer(cx.me());
    about(decision.uses(("byzantine", primary_of(proposal.view, cx.node_count()), proposal.sequence)), proposal)
}

pub(super) fn prepares(cx: &Cx<'_>, replica: &Replica, proposal: Proposal, signers: NodeSet, count: u16) -> Decision {
    let text = votes_text("pbft.why.prepares", proposal, signers, count - 1, prepares_needed(cx));
    about(Decision::cause(text).awaiting(peers_except(cx, replica.commits.signers(proposal))), proposal)
}

pub(super) fn commits(cx: &Cx<'_>, replica: &Replica, proposal: Proposal, signers: NodeSet, count: u16) -> Decision {
    let (needed, gap) = (quorum(cx.node_count()), replica.state.executed + 1);
    let key = if count < needed {
        "pbft.why.commits.early"
    } else if gap < proposal.sequence {
        "pbft.why.commits.gap"
    } else {
        "pbft.why.commits"
    };
    let text = votes_text(key, proposal, signers, count, needed).with("gap", Arg::Number(gap.into()));
    about(Decision::cause(text), proposal)
}

pub(super) fn learns(replica: &Replica, from: ProcessId, certificate: Certificate<Proposal>) -> Decision {
    let Certificate { subject, signers } = certificate;
    let (request, sequence, nodes) = (request_text(subject.request), subject.sequence, listed(signers.nodes()));
    let decision = match replica.log.slot(sequence).accepted.filter(|own| own.request != subject.request) {
        Some(own) => {
            Decision::step(text!("pbft.why.replaces", request, sequence, nodes, old = request_text(own.request)))
        }
        None => Decision::cause(text!("pbft.why.learns", request, sequence, nodes, from)),
    };
    about(decision, subject)
}

/// Explains a timeout by what the replica lacks: a new view, a pre-prepare, or votes.
pub(super) fn times_out(cx: &Cx<'_>, replica: &Replica) -> Decision {
    let (log, primary) = (&replica.log, replica.primary(cx));
    let request = replica.waiting.first().copied();
    let proposal = log.proposals().find(|proposal| proposal.request == request);
    let (key, missing) = match proposal {
        _ if log.is_changing() => ("pbft.why.times_out.view", vec![primary]),
        None => ("pbft.why.times_out.unordered", vec![primary]),
        Some(proposal) if log.slot(proposal.sequence).has_prepared(proposal) => {
            ("pbft.why.times_out", peers_except(cx, replica.commits.signers(proposal)))
        }
        Some(proposal) => {
            // A replica that has prepared another request for this number is not silent.
            let for_number = replica.prepares.0.iter().filter(|votes| votes.subject.sequence == proposal.sequence);
            let heard: NodeSet = for_number.flat_map(|votes| votes.signers.nodes()).collect();
            ("pbft.why.times_out", peers_except(cx, heard.with(primary)))
        }
    };
    let text = text!(key, view = log.view + 1, old = log.view, primary, request = request_text(request));
    let decision = Decision::attempt(text, "step.timeouts").missing(missing).uses(("byzantine", primary));
    awaiting_view(decision, cx, replica, log.view + 1)
}

pub(super) fn joins(cx: &Cx<'_>, replica: &Replica, view: u32, ahead: NodeSet) -> Decision {
    let text = text!("pbft.why.joins", view, nodes = listed(ahead.nodes()), tolerated = tolerated(cx.node_count()));
    awaiting_view(Decision::cause(text), cx, replica, view)
}

fn awaiting_view(decision: Decision, cx: &Cx<'_>, replica: &Replica, view: u32) -> Decision {
    let awaited = peers_except(cx, replica.moved_to(view).without(primary_of(view, cx.node_count())));
    replica.waiting.iter().copied().fold(decision.awaiting(awaited).on_card(), for_request)
}

pub(super) fn starts_view(cx: &Cx<'_>, message: &NewView) -> Decision {
    let (nodes, quorum) = (listed(message.view_changes.keys().copied()), quorum(cx.node_count()));
    Decision::milestone(text!("pbft.why.starts_view", view = message.view, nodes, quorum)).on_card()
}

pub(super) fn carries_over(replica: &Replica, proposal: Proposal) -> Decision {
    let text = proposal_text(if proposal.request.is_some() { "pbft.why.keeps" } else { "pbft.why.fills" }, proposal);
    let is_news = proposal.sequence > replica.state.executed;
    about(if is_news { Decision::step(text) } else { Decision::cause(text) }, proposal)
}

pub(super) fn enters(message: &NewView, is_justified: bool) -> Decision {
    let key = if is_justified { "pbft.why.enters" } else { "pbft.why.enters.unchecked" };
    Decision::cause(text!(key, view = message.view, primary = message.signer)).on_card()
}

pub(super) fn stabilises(replica: &Replica, proof: Certificate<Checkpoint>) -> Decision {
    let sequence = proof.subject.sequence;
    let decision = Decision::cause(text!("pbft.why.stabilises", sequence, nodes = listed(proof.signers.nodes())));
    let discarded = replica.log.slots.keys().filter(|slot| **slot <= sequence);
    discarded.fold(decision, |decision, slot| decision.on_entry((*slot).into()))
}

pub(super) fn installs(from: ProcessId, sequence: u32, is_matching: bool) -> Decision {
    let key = if is_matching { "pbft.why.installs" } else { "pbft.why.installs.unchecked" };
    Decision::step(text!(key, from, sequence)).on_entry(sequence.into())
}

pub(super) fn is_silent(cx: &Cx<'_>) -> Decision {
    Decision::step(text!("pbft.why.is_silent")).sets(("byzantine", cx.me()))
}

pub(super) fn lies(cx: &Cx<'_>, client: ProcessId, serial: u32) -> Decision {
    let key = if cx.has_mutant(Mutant::OneReply) { "pbft.why.lies.trusted" } else { "pbft.why.lies" };
    let text = text!(key, client, needed = tolerated(cx.node_count()) + 1);
    Decision::attempt(text, "pbft.why.lied").for_request(client, serial)
}

pub(super) fn equivocates(cx: &Cx<'_>, to: ProcessId, proposal: Proposal, other: Option<Request>) -> Decision {
    let (sequence, request) = (proposal.sequence, request_text(proposal.request));
    let text = text!("pbft.why.equivocates", to, sequence, request, other = request_text(other));
    let decision = Decision::attempt(text, "pbft.why.equivocated");
    decision.for_peer(to).sets(("byzantine", cx.me())).sets(("byzantine", cx.me(), sequence))
}
