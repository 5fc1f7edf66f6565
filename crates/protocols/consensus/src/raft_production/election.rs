//! Elections (§3.4), with Pre-Vote (§9.6), leader stickiness (§4.2.3) and Check Quorum (§6.2).

use super::message::{Campaign, EchoContext, Message};
use super::node::{LeaderState, Node, Progress, Role};
use super::properties::MonitorEvent;
use super::storage::Content;
use super::{Config, Cx, Mutant, Reads, Timer, why};
use crate::raft::why::{VOTE, elected, role};
use consistory_kernel::{Fact, MarkKind, NodeSet, ProcessId, Time, trace};
use consistory_protocol_api::blocks::raft::log::{Command, Position};
use consistory_protocol_api::blocks::raft::rules;
use consistory_protocol_api::blocks::raft::rules::{VoteRequest, Voter, note_vote, number};
use consistory_protocol_api::decisions::{Decision, because, listed};
use consistory_scene::text;

impl Node {
    pub(super) fn on_election_timeout(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "election-timeout");
        if self.has_granted_lease(cx.config()) {
            cx.note("raft-production.bound", &[]);
            role(cx, || Decision::cause(text!("raft-production.bound")).missing(self.leader));
            Self::reset_election_timer(cx);
        } else if self.may_campaign(cx.me()) {
            trace!(cx, "start-campaign");
            role(cx, || why::campaigns(self, cx.me(), cx.config()));
            self.campaign(cx, if cx.config().pre_vote { Campaign::Trial } else { Campaign::Election });
        } else {
            self.leader = None;
            Self::reset_election_timer(cx);
        }
    }

    pub(super) fn campaign(&mut self, cx: &mut Cx<'_>, campaign: Campaign) {
        let me = cx.me();
        let term = self.term() + 1;
        self.become_follower(cx);
        let facts = [("term", number(term))];
        match campaign {
            Campaign::Trial => cx.note("raft-production.trial", &facts),
            Campaign::Election => cx.mark(MarkKind::Milestone, "raft.election", &facts),
            Campaign::Succession => cx.mark(MarkKind::Milestone, "raft-production.succeeds", &facts),
        }
        if campaign != Campaign::Trial {
            self.set_term(cx, term, Some(me));
        }
        self.role = Role::Candidate { campaign, votes: NodeSet::single(me), refused: NodeSet::EMPTY };
        Self::reset_election_timer(cx);
        let last = self.durable.log.last();
        let request = if self.is_pre_candidate() {
            trace!(cx, "pre-vote", term);
            Message::PreVote(term, last)
        } else {
            trace!(cx, "campaign", term);
            Message::RequestVote(term, last, campaign)
        };
        for voter in self.members().voting().without(me).nodes() {
            cx.send(voter, request.clone());
        }
        self.record_vote(cx, me, true);
    }

    /// Handles a pre-vote request. A pre-vote is not binding: nothing is persisted and no timer is reset.
    ///
    /// §9.6 also requires that the voter has not heard from a leader recently: see [`Node::ignores_candidates`].
    pub(super) fn on_pre_vote(&mut self, cx: &mut Cx<'_>, from: ProcessId, term: u32, last: Position) {
        let request = VoteRequest { candidate: from, term, last_log: last };
        let granted = self.should_grant_vote(cx, request);
        because(cx, || why::vote(self, cx.me(), why::PRE_VOTE, request, granted));
        if granted {
            self.events.0.push(MonitorEvent::PreVoteGranted(from, term));
            cx.note("raft-production.would_vote", &[("candidate", Fact::Process(from)), ("term", number(term))]);
        }
        // The voter's own term may be so old that the candidate would take the grant for a delayed one.
        let repeats_term = granted && !cx.has_mutant(Mutant::IgnoreStalePreVotes);
        self.events.0.push(MonitorEvent::PreVoteAnswered);
        cx.send(from, Message::PreVoted(if repeats_term { term } else { self.term() }, granted));
    }

    /// Handles a vote request regardless of this server's configuration, because the candidate's may be newer (§4.1).
    pub(super) fn on_request_vote(&mut self, cx: &mut Cx<'_>, from: ProcessId, term: u32, last: Position) {
        let request = VoteRequest { candidate: from, term, last_log: last };
        let granted = self.should_grant_vote(cx, request);
        because(cx, || why::vote(self, cx.me(), VOTE, request, granted));
        if granted {
            trace!(cx, "record-vote");
            if self.durable.vote.is_none() {
                self.set_term(cx, term, Some(from));
            }
            Self::reset_election_timer(cx);
            note_vote(cx, request, self.durable.log.last());
        }
        cx.send(from, Message::Vote(self.term(), granted));
    }

    /// Applies Raft's vote rule, and also denies the vote if the requested term already has another leader.
    fn should_grant_vote(&self, cx: &mut Cx<'_>, request: VoteRequest) -> bool {
        trace!(cx, "request-vote", request.candidate);
        let voter = Voter { term: self.term(), voted_for: self.durable.vote, last_log: self.durable.log.last() };
        if !rules::should_grant_vote(cx, voter, request) {
            return false;
        }
        let VoteRequest { candidate, term, .. } = request;
        let has_other_leader = term == self.term() && self.leader.is_some_and(|leader| leader != candidate);
        trace!(cx, "grant-vote", !has_other_leader);
        if has_other_leader {
            cx.note("raft-production.has_leader", &[("candidate", Fact::Process(candidate)), ("term", number(term))]);
        }
        !has_other_leader
    }

    /// Counts a response to the current campaign.
    pub(super) fn record_vote(&mut self, cx: &mut Cx<'_>, from: ProcessId, granted: bool) {
        let (members, term) = (self.members(), self.term());
        let Role::Candidate { campaign, votes, refused } = &mut self.role else { return };
        if granted {
            votes.insert(from);
        } else {
            refused.insert(from);
        }
        if *campaign == Campaign::Trial {
            trace!(cx, "count-pre-votes", *votes);
        } else {
            trace!(cx, "count-votes", *votes);
        }
        if members.is_quorum(*votes) {
            if *campaign == Campaign::Trial {
                trace!(cx, "pre-elected");
                role(cx, || why::pre_elected(members, term + 1, *votes));
                self.campaign(cx, Campaign::Election);
            } else {
                trace!(cx, "elected");
                role(cx, || elected(term, *votes, members));
                self.become_leader(cx);
            }
        } else if !members.is_quorum(NodeSet::ALL - *refused) {
            cx.note("raft-production.lost", &[]);
            role(cx, || Decision::cause(text!("raft-production.why.lost", nodes = listed(refused.nodes()))));
            self.become_follower(cx);
        } else if let Some(poll) = self.poll(cx.me()).filter(|_| from != cx.me()) {
            role(cx, || poll.undecided(members));
        }
    }

    fn become_leader(&mut self, cx: &mut Cx<'_>) {
        for timer in [Timer::Election, Timer::Loyalty] {
            cx.cancel_timer(timer);
        }
        let next = self.durable.log.last_index() + 1;
        let mut progress = vec![Progress { next, ..Progress::default() }; usize::from(cx.node_count())];
        // The leader counts as having acknowledged every round and granted every lease.
        progress[cx.me().index()].context = EchoContext { round: u32::MAX, until: Time::MAX };
        self.role = Role::Leader(LeaderState { progress, catch_up_index: next, ..LeaderState::default() });
        self.leader = Some(cx.me());
        self.is_sticky = false;
        self.events.0.push(MonitorEvent::Elected);
        cx.mark(MarkKind::Leader, "raft.leader", &[("term", number(self.term()))]);
        cx.set_timer_after(Timer::Heartbeat, cx.config().heartbeat);
        cx.set_timer_after(Timer::Check, cx.config().election_timeout.1);
        self.append_as_leader(cx, Content::Command(Command::NoOp));
    }

    /// Steps down if no quorum has responded for an election timeout.
    pub(super) fn check_quorum(&mut self, cx: &mut Cx<'_>) {
        let Some(state) = self.leader_state() else { return };
        trace!(cx, "check-quorum", state.heard.with(cx.me()));
        if cx.config().check_quorum && !self.members().is_quorum(state.heard.with(cx.me())) {
            trace!(cx, "resign");
            role(cx, || why::resigns(self.members(), state.heard.with(cx.me())));
            cx.mark(MarkKind::Milestone, "raft-production.out_of_touch", &[]);
            return self.become_follower(cx);
        }
        self.check_learners(cx);
        let Role::Leader(state) = &mut self.role else { return };
        if !cx.has_mutant(Mutant::CountOldContact) {
            trace!(cx, "reset-responses");
            state.heard = NodeSet::EMPTY;
        }
        state.catch_up_index = self.durable.log.last_index();
        self.events.0.push(MonitorEvent::QuorumChecked);
        cx.set_timer_after(Timer::Check, cx.config().election_timeout.1);
    }

    /// Starts the period in which this server supports no other candidate: the minimum election timeout, or the lease
    /// if that is longer.
    pub(super) fn start_stickiness(&mut self, cx: &mut Cx<'_>) {
        let lease = if cx.config().reads == Reads::Lease { cx.config().lease } else { 0 };
        self.is_sticky = true;
        cx.set_timer_after(Timer::Loyalty, cx.config().election_timeout.0.max(lease));
    }

    /// Forgets a leader that the operator knows to be dead, which ends stickiness early. A granted lease cannot be
    /// revoked.
    pub(super) fn forget_leader(&mut self, cx: &mut Cx<'_>) {
        if self.has_granted_lease(cx.config()) {
            cx.note("raft-production.bound", &[]);
        } else if self.leader_state().is_none() && self.leader.take().is_some() {
            cx.note("raft-production.forgets", &[]);
            role(cx, || Decision::step(text!("raft-production.forgets")));
        } else {
            cx.note("raft-production.forgets_nothing", &[]);
        }
    }

    pub(super) fn ignores_candidates(&self, config: &Config) -> bool {
        let knows_leader = self.leader_state().is_some() || (self.is_sticky && self.leader.is_some());
        (config.sticky && knows_leader) || self.has_granted_lease(config)
    }

    pub(super) fn has_granted_lease(&self, config: &Config) -> bool {
        self.is_sticky && config.reads == Reads::Lease
    }

    /// Returns whether `me` may start an election. Until its removal is committed, a voter may be the only server that
    /// can win (§4.2.2).
    pub(super) fn may_campaign(&self, me: ProcessId) -> bool {
        (self.members().voting() | self.previous_members().voting()).contains(me)
    }

    /// Returns whether the server is collecting pre-votes.
    pub fn is_pre_candidate(&self) -> bool {
        matches!(self.role, Role::Candidate { campaign: Campaign::Trial, .. })
    }
}
