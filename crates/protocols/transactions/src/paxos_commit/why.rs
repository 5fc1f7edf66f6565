//! The decisions that explain a run, besides those that all commit protocols share.

use super::Cx;
use super::acceptor::AcceptorState;
use super::ballot::{Accepted, Ballot, Value, Votes};
use super::leader::LeaderState;
use super::mutants::Mutant;
use super::roles::roles;
use super::view::ballot_text;
use crate::atomic_commit::TxnOutcome;
use crate::atomic_commit::why::{awaits, using};
use consistory_kernel::{Map, ProcessId};
use consistory_protocol_api::decisions::{Decision, Weight, joined, listed};
use consistory_scene::{Arg, Text, text};

/// Explains why an acceptor has not yet accepted the votes that it has.
pub(super) fn collects(state: &AcceptorState) -> Decision {
    let missing = state.head.ids().filter(|id| !state.accepted.contains_key(id) && !state.pending.contains_key(id));
    awaits("paxos-commit.why.collects", missing.collect())
}

pub(super) fn accepts(ballot: Ballot, votes: &Votes) -> Decision {
    Decision::cause(text!("paxos-commit.why.accepts", ballot = name(ballot), votes = votes_text(votes)))
}

/// Returns a cause whose sentence names a ballot.
pub(super) fn in_ballot(key: &'static str, ballot: Ballot) -> Decision {
    Decision::cause(text!(key, ballot = name(ballot)))
}

/// Explains why a leader gives up a ballot. Only some acceptors take part in ballot 0, and they may wait for an RM.
pub(super) fn times_out(cx: &Cx<'_>, lead: &LeaderState) -> Decision {
    let roles = roles(cx);
    let is_first = lead.ballot == Ballot::ZERO;
    let mut missing: Vec<_> = if is_first { roles.active_acceptors().collect() } else { roles.acceptors().collect() };
    missing.retain(|id| !lead.answered().contains(id));
    let text = text!("paxos-commit.why.times_out", ballot = name(lead.ballot));
    let others = || missing.iter().copied().filter(|id| *id != cx.me());
    let decision = Decision::attempt(text, "paxos-commit.why.timed_out").missing(others()).awaiting(others());
    if is_first { using(decision, &missing[..missing.len().min(1)], lead.head.txn) } else { decision }
}

/// Explains the values that a leader proposes after the promises in `reports`.
pub(super) fn proposes(cx: &Cx<'_>, ballot: Ballot, reports: &Map<ProcessId, Accepted>, votes: &Votes) -> Decision {
    let mut unreported = votes.clone();
    unreported.retain(|rm, _| reports.values().all(|accepted| !accepted.contains_key(rm)));
    let (key, told) = if cx.has_mutant(Mutant::IgnoreAccepted) {
        ("paxos-commit.why.ignores_reports", votes)
    } else if unreported.is_empty() {
        ("paxos-commit.why.proposes_reported", votes)
    } else {
        ("paxos-commit.why.proposes_free", &unreported)
    };
    let nodes = listed(reports.keys().copied());
    let text = text!(key, votes = votes_text(told), ballot = name(ballot), nodes);
    Decision::step(text).missing(unreported.keys().copied())
}

/// Explains the outcome that follows from what the acceptors have accepted in a ballot. Ballot 0 is routine.
pub(super) fn chosen(cx: &Cx<'_>, ballot: Ballot, told: &Map<ProcessId, Votes>, outcome: TxnOutcome) -> Decision {
    let accepting = |rm: ProcessId, value: Value| -> Vec<ProcessId> {
        told.iter().filter(|(_, votes)| votes.get(&rm) == Some(&value)).map(|(id, _)| *id).collect()
    };
    let rms = told.values().flat_map(|votes| votes.keys().copied());
    // The deciding instance has the most acceptors for aborted, or the fewest for prepared.
    let instances = |value| rms.map(move |rm| (rm, accepting(rm, value)));
    let (key, deciding) = match outcome {
        TxnOutcome::Commit => ("paxos-commit.why.commits", instances(Value::Prepared).min_by_key(|(_, ids)| ids.len())),
        TxnOutcome::Abort => ("paxos-commit.why.aborts", instances(Value::Aborted).max_by_key(|(_, ids)| ids.len())),
    };
    let (rm, nodes) = deciding.expect("an outcome is chosen");
    let total = roles(cx).acceptor_count();
    let text = text!(key, rm, count = nodes.len(), total, nodes = listed(nodes), ballot = name(ballot));
    Decision::new(text, if ballot == Ballot::ZERO { Weight::Cause } else { Weight::Step })
}

fn name(ballot: Ballot) -> Text {
    if ballot == Ballot::ZERO { Text::key("paxos-commit.why.ballot_zero") } else { ballot_text(ballot) }
}

/// Lists values as in "prepared for rm1 and rm2 and aborted for rm3".
fn votes_text(votes: &Votes) -> Arg {
    let group = |value: Value| {
        let rms: Vec<_> = votes.iter().filter(|(_, other)| **other == value).map(|(rm, _)| *rm).collect();
        (!rms.is_empty()).then(|| text!("paxos-commit.why.value", value = Arg::Word(value.word()), rms = listed(rms)))
    };
    joined([Value::Prepared, Value::Aborted].into_iter().filter_map(group).collect())
}
