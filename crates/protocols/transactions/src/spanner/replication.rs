//! A shard's replicated log, by Raft's rules, and its disjoint leader leases (§4.1.1, Appendix A).

use super::coordinator::Coordination;
use super::message::{Append, Command, Message, TxnId};
use super::node::{Node, Report, Timer};
use super::participant::Holder;
use super::stalls::Wait;
use super::{ABANDON_TICKS, Cx, Mutant, Spanner};
use consistory_kernel::{Fact, Map, MarkKind, Never, NodeSet, ProcessId, Storage, Time, trace};
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::blocks::raft::log::{Log, Position, RaftEntry};
use consistory_protocol_api::blocks::raft::rules::AppendResult;
use consistory_protocol_api::blocks::raft::rules::{self, AppendRequest, Commit, Follower, VoteRequest, Voter};
use consistory_protocol_api::decisions::{Decision, Weight, because};
use consistory_scene::text;
use std::rc::Rc;

/// The number of entries in one message.
const BATCH: u32 = 16;

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Durable {
    pub(super) term: u32,
    voted_for: Option<ProcessId>,
    /// The end of the server's lease vote. Until that time has certainly passed, the server takes part in no election.
    pub(super) lease_vote: Time,
    pub(super) log: Log<Command>,
}

#[derive(Clone, Debug, Hash)]
pub(crate) enum Record {
    Term(u32, Option<ProcessId>),
    LeaseVote(Time),
    Append(Rc<RaftEntry<Command>>),
    Truncate(u32),
}

impl Storage for Durable {
    type Write = Record;
    type Directive = Never;

    fn write(&mut self, record: &Record) {
        match record {
            Record::Term(term, vote) => (self.term, self.voted_for) = (*term, *vote),
            Record::LeaseVote(end) => self.lease_vote = *end,
            Record::Append(entry) => self.log.append(Rc::clone(entry)),
            Record::Truncate(index) => self.log.truncate_from(*index),
        }
    }
}

/// What a leader knows of a replica, which may be itself.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Progress {
    next: u32,
    matched: u32,
    /// The lowest index that the replica has rejected since the last heartbeat.
    rejected: Option<u32>,
    /// A time until which the replica's lease vote certainly lasts.
    vote: Time,
}

/// The state that a leader loses with its term.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Leader {
    replicas: Map<ProcessId, Progress>,
    /// The index of the leader's first entry. Once that is applied, so is everything that earlier leaders committed.
    first: u32,
    ticks_without_lease: u32,
    /// The paper's `s_max`: the greatest timestamp that the leader has assigned or promised.
    pub(super) assigned: Time,
    pub(super) locks: Map<TxnId, Holder>,
    pub(super) transactions: Map<TxnId, Coordination>,
    pub(super) attempts: u32,
}

impl Leader {
    /// Returns the time until which a majority's votes last.
    pub(super) fn lease_end(&self) -> Time {
        let votes = self.replicas.values().map(|replica| replica.vote);
        votes.filter(|vote| self.is_majority(|other| other.vote >= *vote)).max().unwrap_or(0)
    }

    fn is_majority(&self, is_counted: impl Fn(&Progress) -> bool) -> bool {
        2 * self.replicas.values().filter(|replica| is_counted(replica)).count() > self.replicas.len()
    }
}

impl Node {
    /// Returns whether this is a leader that has applied all earlier terms.
    pub(super) fn is_ready(&self) -> bool {
        self.leader.as_ref().is_some_and(|leader| self.store.applied >= leader.first)
    }

    /// Returns whether this is a ready leader whose next timestamp is within its lease.
    pub(super) fn has_lease(&self) -> bool {
        self.next_timestamp(0).is_some()
    }

    /// Returns the next timestamp that is at least `least`, if that is within the lease.
    pub(super) fn next_timestamp(&self, least: Time) -> Option<Time> {
        if !self.is_ready() {
            return None;
        }
        let leader = self.leader.as_ref()?;
        let timestamp = least.max(self.now.latest.max(leader.assigned) + 1);
        (timestamp < leader.lease_end()).then_some(timestamp)
    }

    /// Promises that later records have greater timestamps, if the lease allows it (§4.2.4).
    pub(super) fn promise(&mut self, timestamp: Time) -> Option<(u32, Time)> {
        self.next_timestamp(timestamp)?;
        let leader = self.leader.as_mut()?;
        let index = self.durable.log.last_index();
        leader.assigned = leader.assigned.max(timestamp);
        self.store.add_promise(index, leader.assigned);
        Some((index, leader.assigned))
    }

    /// Starts to take part, once the clock is synchronised. The first replica of a new shard does not wait for a timeout.
    pub(super) fn join_shard(&mut self, cx: &mut Cx<'_>) {
        if self.durable.term == 0 && cx.me() == cx.config().layout.first(self.shard) {
            self.on_election_timeout(cx);
        } else {
            self.set_election_timer(cx);
        }
    }

    pub(super) fn on_election_timeout(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "election");
        self.set_election_timer(cx);
        trace!(cx, "may-campaign", Fact::Time(self.durable.lease_vote));
        if self.durable.lease_vote <= self.now.earliest && 2 * self.now.uncertainty() < cx.config().lease {
            let term = self.durable.term + 1;
            trace!(cx, "campaign", term);
            if !self.votes.is_empty() {
                self.reports.0.push(Report::TimedOut(Wait::Term(self.durable.term)));
            }
            because(cx, || {
                let leader = self.leaders.get(&self.shard).copied().filter(|leader| *leader != cx.me());
                let key =
                    if self.durable.lease_vote == 0 { "spanner.why.campaigns_first" } else { "spanner.why.campaigns" };
                self.role(key, Weight::Cause).missing(leader).awaiting(self.peers(cx)).sets(cx.me())
            });
            self.backoff.on_campaign(cx.config());
            cx.apply_and_persist(&mut self.durable, Record::Term(term, Some(cx.me())));
            for peer in self.peers(cx) {
                cx.send(peer, Message::RequestVote(term, self.durable.log.last()));
            }
            self.votes = NodeSet::single(cx.me());
            self.on_vote(cx, cx.me(), term);
        }
    }

    pub(super) fn on_request_vote(&mut self, cx: &mut Cx<'_>, candidate: ProcessId, term: u32, last_log: Position) {
        trace!(cx, "request-vote", candidate);
        trace!(cx, "has-lease-vote", Fact::Time(self.now.earliest), Fact::Time(self.durable.lease_vote));
        if self.now.earliest < self.durable.lease_vote {
            trace!(cx, "single-vote");
            return;
        }
        self.observe_term(cx, term);
        let voter =
            Voter { term: self.durable.term, voted_for: self.durable.voted_for, last_log: self.durable.log.last() };
        if rules::should_grant_vote(cx, voter, VoteRequest { candidate, term, last_log }) {
            trace!(cx, "grant-vote");
            cx.apply_and_persist(&mut self.durable, Record::Term(term, Some(candidate)));
            self.set_election_timer(cx);
            cx.send(candidate, Message::Vote(term));
        }
    }

    pub(super) fn on_vote(&mut self, cx: &mut Cx<'_>, from: ProcessId, term: u32) {
        trace!(cx, "vote");
        if term == self.durable.term && !self.votes.is_empty() {
            self.votes.insert(from);
        } else if term < self.durable.term {
            self.reports.0.push(Report::LateResponse(Wait::Term(term)));
        }
        trace!(cx, "is-elected", self.votes);
        if 2 * self.votes.count() > cx.config().layout.size(self.shard) {
            trace!(cx, "lead");
            let weight = if term == 1 { Weight::Cause } else { Weight::Milestone };
            because(cx, || self.role("spanner.why.leads", weight).uses(cx.me()));
            let first = self.durable.log.last_index() + 1;
            let replicas =
                cx.config().layout.replicas(self.shard).map(|id| (id, Progress { next: first, ..Progress::default() }));
            self.leader = Some(Leader { replicas: replicas.collect(), first, ..Leader::default() });
            self.votes = NodeSet::EMPTY;
            self.leaders.insert(self.shard, cx.me());
            cx.mark(MarkKind::Leader, "spanner.leads", &[("term", Fact::count(term))]);
            cx.cancel_timer(Timer::Election);
            cx.set_timer_after(Timer::Heartbeat, cx.config().heartbeat);
            self.log(cx, &Command::NoOp);
        }
    }

    pub(super) fn heartbeat(&mut self, cx: &mut Cx<'_>) {
        let Some(leader) = &mut self.leader else { return };
        trace!(cx, "heartbeat");
        leader.replicas.values_mut().for_each(|replica| replica.rejected = None);
        leader.ticks_without_lease += 1;
        trace!(cx, "lacks-lease");
        if leader.ticks_without_lease > self.backoff.election_ticks(cx.config()) {
            // A leader without a lease must step down, or its messages would keep renewing the lease votes that prevent
            // an election.
            trace!(cx, "step-down");
            self.reports.0.push(Report::TimedOut(Wait::Term(self.durable.term)));
            because(cx, || self.role("spanner.why.lease_lost", Weight::Step).missing(self.peers(cx)));
            return self.step_down(cx);
        }
        trace!(cx, "renew");
        cx.set_timer_after(Timer::Heartbeat, cx.config().heartbeat);
        self.broadcast(cx);
        self.retry_transactions(cx);
        self.inquire(cx);
    }

    /// Appends a record to the leader's log, and replicates it.
    pub(super) fn log(&mut self, cx: &mut Cx<'_>, command: &Command) {
        if let (Command::Prepare(part) | Command::Commit(part, _), Some(leader)) = (command, &mut self.leader) {
            leader.assigned = part.timestamp;
        }
        trace!(cx, "log");
        self.append(cx, Rc::new(RaftEntry { term: self.durable.term, command: *command }));
        self.broadcast(cx);
    }

    pub(super) fn on_append(&mut self, cx: &mut Cx<'_>, leader: ProcessId, append: &Append) {
        trace!(cx, "append", leader);
        self.observe_term(cx, append.term);
        trace!(cx, "append-term", append.term, self.durable.term);
        // Two leaders have one term only after the loss of a disk.
        if append.term < self.durable.term || self.leader.is_some() {
            trace!(cx, "append-stale");
            return cx.send(leader, Message::Appended(self.durable.term, AppendResult::Stale, 0));
        }
        self.votes = NodeSet::EMPTY;
        if self.leaders.insert(self.shard, leader) != Some(leader) {
            because(cx, || Decision::cause(text!("spanner.why.follows", leader, term = append.term)).on_card());
        }
        // Only a leader with a lease makes promises.
        if append.promise.is_some() {
            self.backoff.on_lease();
        }
        self.extend_lease_vote(cx, append.lease);
        trace!(cx, "lease-vote", Fact::Time(self.durable.lease_vote));
        self.set_election_timer(cx);
        let request =
            AppendRequest { leader, previous: append.previous, entries: &append.entries, leader_commit: append.commit };
        let outcome = rules::append_entries(cx, self, request);
        if let Some((index, timestamp)) = append.promise {
            self.store.add_promise(index, timestamp);
        }
        cx.send(leader, Message::Appended(append.term, outcome, append.sent + append.lease));
    }

    pub(super) fn on_appended(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        term: u32,
        outcome: AppendResult,
        until: Time,
    ) {
        trace!(cx, "appended", from);
        self.observe_term(cx, term);
        trace!(cx, "is-stale");
        let Some(leader) = self.leader.as_mut().filter(|_| term == self.durable.term) else {
            trace!(cx, "appended-stale");
            // A longer timeout would not have helped if the lease vote has already ended.
            if self.now.latest < until {
                self.reports.0.push(Report::LateResponse(Wait::Term(term)));
            }
            return;
        };
        let log = &self.durable.log;
        let replica = leader.replicas.entry(from).or_default();
        replica.vote = replica.vote.max(until);
        // A duplicate or late response must not send another batch, or duplicates would multiply.
        let is_news = match outcome {
            AppendResult::Accepted { matched } if matched > replica.matched => {
                replica.matched = matched;
                true
            }
            AppendResult::Rejected { previous, conflict, first }
                if replica.rejected.is_none_or(|last| previous < last) =>
            {
                replica.rejected = Some(previous);
                replica.next = rules::backtrack(log, previous.min(log.last_index()), conflict, first);
                true
            }
            AppendResult::Accepted { .. } | AppendResult::Rejected { .. } | AppendResult::Stale => false,
        };
        let is_behind = is_news && replica.next <= log.last_index();
        if self.now.latest < leader.lease_end() {
            leader.ticks_without_lease = 0;
            self.backoff.on_lease();
        }
        trace!(cx, "lease-end", Fact::Time(leader.lease_end()));
        let is_replicated = |index| leader.is_majority(|replica| replica.matched >= index);
        if let Commit::Advance(entry) = rules::next_commit(log, self.commit, term, is_replicated) {
            trace!(cx, "commit-index", entry.index);
            self.commit = entry.index;
        }
        if is_behind && from != cx.me() {
            trace!(cx, "catch-up");
            self.send_append(cx, from, None);
        }
    }

    pub(super) fn peers(&self, cx: &Cx<'_>) -> impl Iterator<Item = ProcessId> + use<> {
        let me = cx.me();
        cx.config().layout.replicas(self.shard).filter(move |id| *id != me)
    }

    fn set_election_timer(&self, cx: &mut Cx<'_>) {
        let remaining = self.durable.lease_vote.saturating_sub(self.now.earliest);
        let heartbeat = cx.config().heartbeat;
        // A later exchange may narrow the interval, so a long wait is checked again.
        let wait = remaining.min(2 * cx.config().lease).max(heartbeat);
        let backoff = Time::from(self.backoff.election_ticks(cx.config()) - ABANDON_TICKS) * heartbeat;
        let longest = wait + 2 * heartbeat.max(cx.config().lease / 5) + backoff;
        cx.set_timer(Timer::Election, wait + heartbeat / 2..=longest);
    }

    fn observe_term(&mut self, cx: &mut Cx<'_>, term: u32) {
        if term > self.durable.term {
            trace!(cx, "newer-term", term);
            cx.apply_and_persist(&mut self.durable, Record::Term(term, None));
            let weight = if self.leader.is_some() { Weight::Step } else { Weight::Cause };
            because(cx, || self.role("spanner.why.higher_term", weight));
            self.step_down(cx);
        }
    }

    fn step_down(&mut self, cx: &mut Cx<'_>) {
        self.votes = NodeSet::EMPTY;
        if self.leader.take().is_some() {
            cx.note("spanner.steps_down", &[]);
            cx.cancel_timer(Timer::Heartbeat);
            self.set_election_timer(cx);
        }
    }

    fn extend_lease_vote(&mut self, cx: &mut Cx<'_>, lease: Time) {
        self.durable.lease_vote = self.durable.lease_vote.max(self.now.latest + lease);
        if !cx.has_mutant(Mutant::ForgetLeaseVote) {
            cx.persist(Record::LeaseVote(self.durable.lease_vote));
        }
    }

    fn change_log(&mut self, cx: &mut Cx<'_>, record: Record) {
        if cx.has_mutant(Mutant::ForgetLog) {
            self.durable.write(&record);
        } else {
            cx.apply_and_persist(&mut self.durable, record);
        }
    }

    fn broadcast(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "broadcast");
        let promise = self.promise(self.now.latest);
        let lease = cx.config().lease;
        for peer in self.peers(cx) {
            self.send_append(cx, peer, promise);
        }
        self.extend_lease_vote(cx, lease);
        let accepted = AppendResult::Accepted { matched: self.durable.log.last_index() };
        self.on_appended(cx, cx.me(), self.durable.term, accepted, self.now.earliest + lease);
    }

    fn send_append(&mut self, cx: &mut Cx<'_>, to: ProcessId, promise: Option<(u32, Time)>) {
        let Some(replica) = self.leader.as_mut().and_then(|leader| leader.replicas.get_mut(&to)) else { return };
        let Durable { term, log, .. } = &self.durable;
        let index = replica.next - 1;
        let previous = Position { index, term: log.term(index).unwrap_or(0) };
        let entries = log.entries_from(replica.next, BATCH);
        replica.next += saturating_u32(entries.len());
        let sent = self.now.earliest;
        let lease = cx.config().lease;
        let append = Append { term: *term, previous, entries, commit: self.commit, sent, lease, promise };
        cx.send(to, Message::Append(append));
    }
}

impl Follower<Spanner> for Node {
    type Command = Command;

    fn log(&self) -> &Log<Command> {
        &self.durable.log
    }

    fn truncate_from(&mut self, cx: &mut Cx<'_>, index: u32) {
        self.change_log(cx, Record::Truncate(index));
    }

    fn append(&mut self, cx: &mut Cx<'_>, entry: Rc<RaftEntry<Command>>) {
        self.change_log(cx, Record::Append(entry));
    }

    fn commit_up_to(&mut self, _: &mut Cx<'_>, index: u32) {
        self.commit = self.commit.max(index);
    }
}
