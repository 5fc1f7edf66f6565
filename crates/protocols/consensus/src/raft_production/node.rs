//! A server's state, and the dispatch of events.

use super::clients::Read;
use super::members::Members;
use super::message::{Campaign, Change, EchoContext, Message, Order};
use super::properties::MonitorEvent;
use super::storage::{Durable, Write};
use super::{Cx, Mutant, RaftProduction, Reads, Timer, why};
use crate::raft::why::{each, higher_term, loads, role, starts};
use consistory_kernel::{Event, Fact, MarkKind, NodeSet, ProcessId, Response, Time, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Store;
use consistory_protocol_api::blocks::raft::rules::number;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

/// A running server.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// The in-memory copy of the persistent state.
    pub durable: Durable,
    /// `commitIndex`, which is also `lastApplied`: entries are applied in the step that commits them.
    pub commit: u32,
    /// The server's role in its current term.
    pub role: Role,
    /// The current leader, if known.
    pub leader: Option<ProcessId>,
    pub(super) store: Store,
    /// The configuration in effect before the first one in the log.
    first: Members,
    /// Whether the server heard from a leader so recently that it supports no other candidate.
    pub(super) is_sticky: bool,
    /// The operator's latest membership change. A leader keeps it until it is complete. Other servers drop it when they
    /// hear from a leader, which received the command too.
    pub(super) requested_change: Option<Change>,
    /// The voter to which a client was last redirected because no leader was known.
    pub(super) last_redirect: ProcessId,
    /// The local clock reading in the last step.
    pub(super) clock: Unhashed<Time>,
    /// The events of the last step, for the monitor.
    pub(super) events: Unhashed<Vec<MonitorEvent>>,
}

/// A server's role in its current term.
#[derive(Clone, Debug, Hash)]
pub enum Role {
    /// Responds to candidates and leaders. Learners and servers outside the cluster also have this role.
    Follower,
    /// Requests votes or pre-votes.
    Candidate {
        /// The kind of campaign.
        campaign: Campaign,
        /// The servers that granted their vote.
        votes: NodeSet,
        /// The servers that denied their vote.
        refused: NodeSet,
    },
    /// Serves client requests.
    Leader(LeaderState),
}

/// Volatile state on the leader.
#[derive(Clone, Debug, Default, Hash)]
pub struct LeaderState {
    /// The replication progress of each server, including the leader.
    pub progress: Vec<Progress>,
    /// The servers that have responded since the last quorum check.
    pub(super) heard: NodeSet,
    /// The latest read index round.
    pub(super) round: u32,
    pub(super) reads: Vec<Read>,
    /// The target of the leadership transfer in progress.
    pub(super) transferee: Option<ProcessId>,
    /// Whether the leader has given up leases for this term, because a `TimeoutNow` may arrive arbitrarily late.
    pub(super) lease_revoked: bool,
    /// A learner that has this index has caught up: it was the last index less than an election timeout ago.
    pub(super) catch_up_index: u32,
    /// The servers that have responded since the membership change was requested, and have not been silent from one
    /// quorum check to the next since. The match index of any other server is no evidence that it is available.
    pub(super) available: NodeSet,
    /// Whether the requested membership change was already waiting for a learner at the last quorum check.
    pub(super) was_catching_up: bool,
}

/// The leader's view of one server's log.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Progress {
    /// `matchIndex`.
    pub matched: u32,
    pub(super) next: u32,
    pub(super) flow: ProgressState,
    /// The commit index last sent to the server.
    pub(super) sent_commit: u32,
    /// The latest context that the server has echoed.
    pub(super) context: EchoContext,
}

/// How the leader sends entries to a server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum ProgressState {
    /// The match index is unknown, and one probe may be sent.
    #[default]
    Probe,
    /// The probe is in flight.
    ProbeSent,
    /// The logs match, and entries are pipelined without waiting for responses.
    Replicate,
}

impl LeaderState {
    /// Returns the servers whose progress satisfies `predicate`.
    pub(super) fn nodes_where(&self, predicate: &dyn Fn(&Progress) -> bool) -> NodeSet {
        (0..).zip(&self.progress).filter(|(_, replica)| predicate(replica)).map(|(id, _)| ProcessId(id)).collect()
    }
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        cx.report_epoch(u64::from(durable.term));
        trace!(cx, "start", durable.term);
        let mut node = Self {
            durable: durable.clone(),
            commit: 0,
            role: Role::Follower,
            leader: None,
            store: Store::default(),
            first: Members::first(cx.node_count(), cx.config()),
            is_sticky: false,
            requested_change: None,
            last_redirect: cx.me(),
            clock: Unhashed(cx.now()),
            events: Unhashed::default(),
        };
        role(cx, || why::if_voter(&node, cx.me(), starts(durable.term, &durable.log)));
        each(cx, || loads(cx.me(), &durable.log, 0));
        // The server may have granted a lease just before it crashed.
        if cx.config().reads == Reads::Lease && durable.term > 0 {
            node.start_stickiness(cx);
        }
        Self::reset_election_timer(cx);
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<RaftProduction>) {
        self.events.0.clear();
        self.clock = Unhashed(cx.now());
        match event {
            Event::Client(request) => return self.on_request(cx, &request),
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(Timer::Election) => self.on_election_timeout(cx),
            Event::Timer(Timer::Heartbeat) => self.on_heartbeat(cx),
            Event::Timer(Timer::Loyalty) => {
                trace!(cx, "sticky-timeout");
                trace!(cx, "unstick");
                self.is_sticky = false;
            }
            Event::Timer(Timer::Check) => self.check_quorum(cx),
            Event::Timer(Timer::Transfer) => {
                trace!(cx, "transfer-timeout");
                trace!(cx, "abandon-transfer");
                self.abandon_transfer(cx);
            }
        }
        self.serve_reads(cx);
        self.advance_change(cx);
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        let term = message.term();
        if matches!(message, Message::PreVote(..)) {
            self.events.0.push(MonitorEvent::PreVoteReceived(from));
        }
        if term > self.term() {
            trace!(cx, "newer-term", term, self.term());
            let is_challenge = matches!(message, Message::PreVote(..) | Message::RequestVote(_, _, Campaign::Election));
            if is_challenge && self.ignores_candidates(cx.config()) && !cx.has_mutant(Mutant::VoteDuringLease) {
                trace!(cx, "ignore-candidate");
                because(cx, || why::ignores(self, cx.config(), from, term));
                return cx.note("raft-production.disregards", &[("candidate", Fact::Process(from))]);
            }
            let is_future = matches!(message, Message::PreVoted(_, true))
                || matches!(message, Message::PreVote(..)) && !cx.has_mutant(Mutant::AdoptPreVoteTerm);
            trace!(cx, "is-real-term");
            if !is_future {
                trace!(cx, "step-down");
                role(cx, || why::if_voter(self, cx.me(), higher_term(self.leader_state().is_some(), term, from)));
                if self.leader_state().is_some() {
                    let facts = [("term", number(term)), ("because", Fact::Process(from))];
                    cx.mark(MarkKind::Milestone, "raft.stepped_down", &facts);
                }
                self.become_follower(cx);
                self.set_term(cx, term, None);
            }
        }
        if matches!(message, Message::PreVoted(..) | Message::Vote(..) | Message::Appended(..) | Message::TimeoutNow(_))
        {
            trace!(cx, "response");
        }
        let ignores_stale = cx.has_mutant(Mutant::IgnoreStalePreVotes);
        let is_current = term == self.term() || cx.has_mutant(Mutant::CountOldResponses);
        match message {
            Message::PreVote(..) if ignores_stale && term < self.term() => {
                trace!(cx, "request-vote", from);
                trace!(cx, "vote-term", term, self.term());
                trace!(cx, "deny-stale");
                self.note_stale(cx, "raft-production.ignores_request", from, term);
            }
            Message::PreVoted(..) if ignores_stale && term < self.term() => {
                self.note_stale(cx, "raft-production.ignores_response", from, term);
            }
            Message::PreVote(_, last) => self.on_pre_vote(cx, from, term, last),
            // A response can raise the term while the lease is in effect.
            Message::RequestVote(_, _, Campaign::Election)
                if term == self.term()
                    && self.leader.or(self.durable.vote).is_none()
                    && self.has_granted_lease(cx.config())
                    && !cx.has_mutant(Mutant::VoteDuringLease) =>
            {
                trace!(cx, "vote-lease");
                because(cx, || why::ignores(self, cx.config(), from, term));
            }
            Message::RequestVote(_, last, _) => self.on_request_vote(cx, from, term, last),
            Message::PreVoted(_, granted)
                if self.is_pre_candidate() && (!granted || term == self.term() + 1 || ignores_stale) =>
            {
                self.record_vote(cx, from, granted);
            }
            Message::Vote(_, granted) if is_current && !self.is_pre_candidate() => self.record_vote(cx, from, granted),
            Message::AppendEntries(_, append) => self.on_append_entries(cx, from, term, &append),
            Message::Appended(_, outcome, context) if is_current => self.on_appended(cx, from, outcome, context),
            Message::TimeoutNow(_) if term == self.term() && self.may_campaign(cx.me()) => {
                trace!(cx, "timeout-now", from);
                role(cx, || Decision::step(text!("raft-production.why.succeeds", term = term + 1, leader = from)));
                self.campaign(cx, Campaign::Succession);
            }
            Message::Order(Order::Transfer(to)) => self.begin_transfer(cx, to),
            Message::Order(Order::Change(change)) => self.on_change(cx, change),
            Message::Order(Order::Forget) => self.forget_leader(cx),
            Message::PreVoted(..) | Message::Vote(..) | Message::Appended(..) | Message::TimeoutNow(_) => {}
        }
    }

    /// Notes that a message is ignored because of its term.
    fn note_stale(&self, cx: &mut Cx<'_>, key: &'static str, from: ProcessId, term: u32) {
        because(cx, || Decision::step(text!(key, from, term, current = self.term())));
        cx.note(key, &[("from", Fact::Process(from)), ("term", number(term)), ("current", number(self.term()))]);
    }

    /// Converts to a follower with no known leader.
    pub(super) fn become_follower(&mut self, cx: &mut Cx<'_>) {
        self.leader = None;
        let Role::Leader(state) = core::mem::replace(&mut self.role, Role::Follower) else { return };
        for timer in [Timer::Heartbeat, Timer::Check, Timer::Transfer] {
            cx.cancel_timer(timer);
        }
        for read in state.reads {
            cx.reply(read.client, read.serial, Response::Redirect(None));
        }
        Self::reset_election_timer(cx);
    }

    pub(super) fn set_term(&mut self, cx: &mut Cx<'_>, term: u32, vote: Option<ProcessId>) {
        cx.apply_and_persist(&mut self.durable, Write::Term(term, vote));
        cx.report_epoch(u64::from(term));
    }

    pub(super) fn reset_election_timer(cx: &mut Cx<'_>) {
        let (low, high) = cx.config().election_timeout;
        cx.set_timer(Timer::Election, low..=high);
    }

    /// Returns the server's current term.
    pub fn term(&self) -> u32 {
        self.durable.term
    }

    /// Returns the leader's volatile state, or `None` if this server is not the leader.
    pub fn leader_state(&self) -> Option<&LeaderState> {
        if let Role::Leader(state) = &self.role { Some(state) } else { None }
    }

    /// Returns the configuration in effect: the latest in the log.
    pub fn members(&self) -> Members {
        self.members_at(u32::MAX)
    }

    /// Returns the latest configuration at or before `index`.
    pub fn members_at(&self, index: u32) -> Members {
        self.durable.changes.iter().rfind(|(at, _)| *at <= index).map_or(self.first, |(_, members)| *members)
    }

    /// Returns the index of the latest configuration, unless it is known to be committed.
    pub(super) fn uncommitted_change(&self) -> Option<u32> {
        self.durable.changes.last().map(|(index, _)| *index).filter(|index| *index > self.commit)
    }

    /// Returns the configuration before the latest if the latest is uncommitted, and otherwise the latest.
    pub(super) fn previous_members(&self) -> Members {
        self.members_at(self.uncommitted_change().map_or(u32::MAX, |index| index - 1))
    }

    /// Returns whether an entry of the current term is committed.
    pub(super) fn has_committed_in_term(&self) -> bool {
        self.durable.log.term(self.commit) == Some(self.term())
    }
}
