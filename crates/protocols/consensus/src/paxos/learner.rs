//! The learner: finds out the chosen value and spreads it to all other learners ("Paxos Made Simple", §2.3).
//!
//! A learner that has seen signs that a value may be chosen polls the acceptors until it learns the value or finds that
//! nothing was accepted. If the responses are inconclusive, it has a proposer issue a proposal. A learner that knows
//! the value announces it until the others acknowledge it. Learner state is volatile, so a restarted learner polls
//! again.

use super::message::{Message, Vote};
use super::node::{Node, ballot_facts};
use super::{Cx, Learning, Mutant, Timer, why};
use crate::ballot::Ballot;
use crate::single_value::Proposal;
use consistory_kernel::{Fact, Map, MarkKind, NodeSet, ProcessId, trace};
use consistory_protocol_api::decisions::because;

/// Maximum number of ballots whose acceptances a learner keeps. It keeps the highest, which carry any value that a
/// lower one may have chosen.
const BALLOTS_MAX: usize = 16;

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Learner {
    /// By ballot: the accepted value, and the acceptors known to have accepted it.
    pub heard: Map<Ballot, (Proposal, NodeSet)>,
    /// The chosen value, once learned.
    pub decided: Option<Proposal>,
    /// Once the value is learned: the nodes known to have learned it.
    pub known: NodeSet,
    /// The acceptors that responded to the last poll, or `None` if this learner is not polling.
    pub asked: Option<NodeSet>,
    /// Whether the timer for the next poll is running.
    pub wonders: bool,
    /// Whether no ballot has been seen since the last poll.
    pub is_quiet: bool,
    /// How often this learner has requested a proposal, which selects the next proposer to ask.
    proposal_requests: u32,
}

impl Learner {
    /// Records that an acceptor has accepted a proposal.
    pub(super) fn record_accepted(&mut self, from: ProcessId, vote: Vote) {
        let (_, acceptors) = self.heard.entry(vote.ballot).or_insert((vote.value, NodeSet::EMPTY));
        acceptors.insert(from);
        if self.heard.len() > BALLOTS_MAX {
            self.heard.pop_first();
        }
    }

    /// Records that a polled acceptor has accepted nothing.
    pub(super) fn on_nothing(&mut self, from: ProcessId) {
        self.asked = self.asked.map(|asked| asked.with(from));
    }

    /// Returns the proposal with the most known acceptances, and their number.
    pub(crate) fn leading(&self) -> Option<(Vote, u16)> {
        let votes = self.heard.iter().map(|(ballot, (value, acceptors))| {
            let vote = Vote { ballot: *ballot, value: *value };
            (vote, acceptors.count())
        });
        votes.max_by_key(|(vote, count)| (*count, vote.ballot))
    }
}

impl Node {
    /// Handles an `Accepted` message. A value is chosen once a quorum has accepted it in the same ballot.
    pub(super) fn on_accepted(&mut self, cx: &mut Cx<'_>, from: ProcessId, vote: Vote) {
        trace!(cx, "on-accepted", from, vote.ballot.round, vote.ballot.proposer);
        self.count_accepted(from, vote);
        self.learner.asked = self.learner.asked.map(|asked| asked.with(from));
        self.learner.record_accepted(from, vote);
        let acceptors = if cx.has_mutant(Mutant::CountAcrossBallots) {
            self.learner.heard.values().fold(NodeSet::EMPTY, |all, (_, acceptors)| all | *acceptors)
        } else {
            self.learner.heard.get(&vote.ballot).map_or(NodeSet::EMPTY, |(_, acceptors)| *acceptors)
        };
        if cx.has_mutant(Mutant::FollowTheLast) && self.learner.decided != Some(vote.value) {
            trace!(cx, "count-accepted", acceptors.count(), self.quorums.phase2);
            trace!(cx, "chosen");
            because(cx, || why::learns(cx, self, vote, NodeSet::single(from)));
            self.decide(cx, vote.value);
        }
        if self.learner.decided.is_some() {
            return;
        }
        trace!(cx, "count-accepted", acceptors.count(), self.quorums.phase2);
        if acceptors.count() < self.quorums.phase2 {
            if !self.roles.is_proposer(cx.me()) {
                because(cx, || why::lacks_acceptances(self, vote, acceptors));
            }
            self.schedule_poll(cx);
            return;
        }
        trace!(cx, "chosen");
        let [round, proposer] = ballot_facts(vote.ballot);
        let count = ("count", Fact::count(acceptors.count()));
        let value = ("value", Fact::Number(vote.value.value));
        cx.mark(MarkKind::Commit, "paxos.learns", &[value, round, proposer, count]);
        because(cx, || why::learns(cx, self, vote, acceptors));
        self.decide(cx, vote.value);
        if cx.config().learning == Learning::Distinguished {
            self.announce_chosen(cx);
        }
    }

    /// Records the chosen value, and responds to the waiting clients.
    fn decide(&mut self, cx: &mut Cx<'_>, value: Proposal) {
        trace!(cx, "learn", value.value);
        self.learner.decided = Some(value);
        self.learner.known.insert(cx.me());
        (self.learner.asked, self.learner.wonders) = (None, false);
        cx.cancel_timer(Timer::Ask);
        self.end_proposals(cx, value);
        self.set_announce_timer(cx);
    }

    /// Handles another node's announcement of the chosen value.
    pub(super) fn on_chosen(&mut self, cx: &mut Cx<'_>, from: ProcessId, value: Proposal, known: NodeSet) {
        trace!(cx, "on-chosen", from);
        if self.learner.decided.is_none() {
            trace!(cx, "told");
            let facts = [("value", Fact::Number(value.value)), ("from", Fact::Process(from))];
            cx.mark(MarkKind::Milestone, "paxos.is_told", &facts);
            because(cx, || why::is_told(cx, self, from, value));
            self.decide(cx, value);
        }
        trace!(cx, "confirm");
        let before = self.learner.known;
        self.learner.known |= known.with(from);
        let sender_knows = known.contains(cx.me());
        let is_last_ack = self.unacknowledged().is_empty() && self.learner.known != before;
        if self.unacknowledged().is_empty() {
            cx.cancel_timer(Timer::Tell);
        }
        if !sender_knows {
            // The sender does not know yet that this node knows.
            self.send_chosen(cx, NodeSet::single(from));
        } else if is_last_ack && known != self.learner.known {
            // This was the last acknowledgement. Telling every node that all have learned stops their polls and
            // announcements.
            self.send_chosen(cx, self.roles.informed().collect::<NodeSet>().without(cx.me()));
        }
    }

    /// Returns the nodes that should learn the value but are not known to have.
    fn unacknowledged(&self) -> NodeSet {
        self.roles.informed().collect::<NodeSet>() - self.learner.known
    }

    fn set_announce_timer(&self, cx: &mut Cx<'_>) {
        if !self.unacknowledged().is_empty() {
            let repeat = cx.config().repeat;
            cx.set_timer(Timer::Tell, repeat..=repeat.saturating_mul(2));
        }
    }

    /// Announces the chosen value again to the nodes that have not acknowledged it.
    pub(super) fn on_announce_timer(&mut self, cx: &mut Cx<'_>) {
        if self.learner.decided.is_some() {
            self.announce_chosen(cx);
        }
    }

    fn announce_chosen(&self, cx: &mut Cx<'_>) {
        trace!(cx, "announce", self.unacknowledged());
        self.send_chosen(cx, self.unacknowledged());
        self.set_announce_timer(cx);
    }

    fn send_chosen(&self, cx: &mut Cx<'_>, to: NodeSet) {
        let Some(value) = self.learner.decided else { return };
        for other in to.nodes() {
            cx.send(other, Message::Chosen { value, known: self.learner.known });
        }
    }

    /// Schedules a poll, because a value may be chosen. Learning the value cancels the poll.
    pub(super) fn schedule_poll(&mut self, cx: &mut Cx<'_>) {
        let needs_value = self.roles.is_informed(cx.me()) && self.learner.decided.is_none();
        if needs_value && !self.learner.wonders {
            self.learner.wonders = true;
            Self::set_poll_timer(cx);
        }
    }

    fn set_poll_timer(cx: &mut Cx<'_>) {
        let repeat = cx.config().repeat;
        cx.set_timer(Timer::Ask, repeat..=repeat.saturating_mul(2));
    }

    /// Evaluates the responses to the last poll, and polls the acceptors again if needed.
    pub(super) fn on_poll_timer(&mut self, cx: &mut Cx<'_>) {
        let me = cx.me();
        if let Some(vote) = self.durable.accepted {
            // This node's own acceptor may have notified only the distinguished learner.
            self.on_accepted(cx, me, vote);
        }
        if self.learner.decided.is_some() {
            return;
        }
        let has_quorum = self.learner.asked.is_some_and(|asked| asked.count() >= self.quorums.phase1);
        trace!(cx, "query-timeout");
        if has_quorum && self.learner.heard.is_empty() {
            trace!(cx, "stop-querying");
            // If a value were chosen, one of these acceptors would have accepted it.
            (self.learner.asked, self.learner.wonders) = (None, false);
            return;
        }
        trace!(cx, "is-unclear");
        because(cx, || why::polls(self, has_quorum));
        if has_quorum && self.learner.is_quiet {
            trace!(cx, "request-proposal");
            self.request_proposal(cx);
        }
        self.learner.asked = Some(if self.roles.is_acceptor(me) { NodeSet::single(me) } else { NodeSet::EMPTY });
        self.learner.is_quiet = true;
        trace!(cx, "query");
        cx.note("paxos.asks", &[]);
        for acceptor in self.roles.acceptors().filter(|acceptor| *acceptor != me) {
            cx.send(acceptor, Message::Ask);
        }
        Self::set_poll_timer(cx);
    }

    /// Requests a new ballot when the poll cannot determine whether an accepted value is chosen: the learner "can have
    /// a proposer issue a proposal" (§2.3).
    fn request_proposal(&mut self, cx: &mut Cx<'_>) {
        let me = cx.me();
        let to = if self.roles.is_proposer(me) {
            self.distinguished_proposer(cx)
        } else {
            self.learner.proposal_requests = self.learner.proposal_requests.wrapping_add(1);
            self.roles.nth_proposer(self.learner.proposal_requests)
        };
        cx.note("paxos.cannot_tell", &[("to", Fact::Process(to))]);
        if to != me {
            cx.send(to, Message::Urge);
        } else if self.proposer.attempt.is_none() {
            self.begin_ballot(cx);
        }
    }
}
