//! The proposer: the two phases of a ballot, and retries after a failed one ("Paxos Made Simple", §2.2, §2.4).

use super::message::{Message, Vote};
use super::node::{MonitorEvent, Node, Write, ballot_facts, other_ballot_facts, vote_facts};
use super::{Backoff, Cx, Mutant, Paxos, Timer, notes, why};
use crate::ballot::Ballot;
use crate::single_value::{Decided, Proposal, Propose};
use consistory_kernel::{Fact, MarkKind, NodeSet, ProcessId, Request, Response, trace};
use consistory_protocol_api::decisions::because;

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Proposer {
    /// The value to propose if free to choose: the first one received from a client.
    pub own: Option<Proposal>,
    /// The highest round seen.
    pub highest: u32,
    /// The current ballot.
    pub attempt: Option<Attempt>,
}

/// A proposer's ballot in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Attempt {
    pub ballot: Ballot,
    pub phase: Phase,
}

/// The phase of a ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    /// Phase 1: waiting for a quorum of promises.
    Prepare {
        /// The acceptors that have promised.
        promises: NodeSet,
        /// The highest-numbered proposal that the promises report.
        highest: Option<Vote>,
    },
    /// Phase 2: waiting for a quorum to accept.
    Accept {
        value: Proposal,
        /// The ballot that the value was adopted from, or `None` if the proposer was free to choose.
        adopted: Option<Ballot>,
        /// The acceptors known to have accepted.
        accepted: NodeSet,
    },
    /// Abandoned, because an acceptor has promised a higher ballot.
    Preempted {
        /// The higher ballot.
        by: Ballot,
    },
}

impl Node {
    /// Handles a client's proposal, and responds once this node has learned the chosen value.
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, request: &Request<Paxos>) {
        let Request { client, serial, op: Propose(value) } = *request;
        if !self.roles.is_proposer(cx.me()) {
            let to = self.roles.proposer_of(client);
            cx.note("paxos.redirected", &[("client", Fact::Process(client)), ("to", Fact::Process(to))]);
            because(cx, || why::redirects(client, to));
            cx.reply(client, serial, Response::Redirect(Some(to)));
            return;
        }
        let requested = Proposal { value, client, serial };
        self.did.push(MonitorEvent::Heard(requested));
        trace!(cx, "request", value);
        if let Some(decided) = self.learner.decided {
            trace!(cx, "respond", decided.value);
            because(cx, || why::responds(cx, requested, decided));
            respond(cx, requested, decided);
            return;
        }
        if self.waiting.get(&client).is_some_and(|pending_request| pending_request.serial > serial) {
            return;
        }
        self.waiting.insert(client, requested);
        self.take_value(cx, requested);
    }

    /// Keeps the first value that this proposer receives, and proposes it unless a ballot is in progress.
    fn take_value(&mut self, cx: &mut Cx<'_>, value: Proposal) {
        self.proposer.own.get_or_insert(value);
        trace!(cx, "keep-own", self.proposer.own.map(|own| own.value));
        if self.proposer.attempt.is_none() {
            trace!(cx, "first-attempt");
            self.propose_or_forward(cx);
        } else {
            because(cx, || why::is_busy(cx, self, value));
        }
    }

    /// Starts a ballot, or forwards the value if another node is the distinguished proposer.
    fn propose_or_forward(&mut self, cx: &mut Cx<'_>) {
        let leader = self.distinguished_proposer(cx);
        trace!(cx, "propose");
        if leader == cx.me() {
            trace!(cx, "propose-here");
            if cx.config().distinguished && leader != ProcessId(0) {
                because(cx, || why::takes_over(cx));
            }
            self.begin_ballot(cx);
            return;
        }
        self.proposer.attempt = None;
        let Some(value) = self.proposer.own else { return };
        let facts = [("leader", Fact::Process(leader)), ("value", Fact::Number(value.value))];
        trace!(cx, "forward", leader);
        because(cx, || why::forwards(self, value, leader));
        cx.note("paxos.forwarded", &facts);
        cx.send(leader, Message::Forward { value });
        Self::set_retry_timer(cx);
    }

    /// Handles a value forwarded by another proposer.
    pub(super) fn on_forward(&mut self, cx: &mut Cx<'_>, from: ProcessId, value: Proposal) {
        trace!(cx, "request", value.value);
        if let Some(decided) = self.learner.decided {
            trace!(cx, "respond", decided.value);
            self.deliver(cx, from, Message::Chosen { value: decided, known: self.learner.known });
            return;
        }
        self.take_value(cx, value);
    }

    /// Handles a learner's request to issue a proposal, from which it will learn the chosen value (§2.3).
    pub(super) fn on_urge(&mut self, cx: &mut Cx<'_>, from: ProcessId) {
        if let Some(decided) = self.learner.decided {
            self.deliver(cx, from, Message::Chosen { value: decided, known: self.learner.known });
        } else if self.proposer.attempt.is_none() && self.distinguished_proposer(cx) == cx.me() {
            self.begin_ballot(cx);
        }
    }

    /// Starts phase 1 with a round higher than any that this node has used or seen. The round is persisted before
    /// `Prepare` is sent, so that no ballot is used twice (§2.5).
    pub(super) fn begin_ballot(&mut self, cx: &mut Cx<'_>) {
        let round = self.durable.round.max(self.proposer.highest).saturating_add(1);
        self.persist(cx, Write::Round(round));
        self.proposer.highest = round;
        let proposer = if cx.has_mutant(Mutant::SharedBallots) { ProcessId(0) } else { cx.me() };
        let ballot = Ballot { round, proposer };
        trace!(cx, "prepare");
        trace!(cx, "ballot", round, proposer);
        because(cx, || why::prepares(cx, self, ballot));
        self.proposer.attempt =
            Some(Attempt { ballot, phase: Phase::Prepare { promises: NodeSet::EMPTY, highest: None } });
        self.did.push(MonitorEvent::Began);
        self.learner.is_quiet = false;
        cx.report_epoch(u64::from(round));
        cx.mark(MarkKind::Milestone, notes::PREPARES, &ballot_facts(ballot));
        Self::set_retry_timer(cx);
        self.send_to_acceptors(cx, Message::Prepare { ballot });
    }

    /// Sends a message to all acceptors. This node's own comes last, because its response may start the next phase
    /// immediately.
    fn send_to_acceptors(&mut self, cx: &mut Cx<'_>, message: Message) {
        let me = cx.me();
        for acceptor in self.roles.acceptors().filter(|acceptor| *acceptor != me) {
            cx.send(acceptor, message);
        }
        if self.roles.is_acceptor(me) {
            self.deliver(cx, me, message);
        }
    }

    fn set_retry_timer(cx: &mut Cx<'_>) {
        let (low, high) = cx.config().retry;
        match cx.config().backoff {
            Backoff::Fixed => cx.set_timer_after(Timer::Retry, low),
            Backoff::Random => cx.set_timer(Timer::Retry, low..=high),
        }
    }

    /// Retries with a higher ballot after the backoff has elapsed.
    pub(super) fn on_retry(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "retry");
        let has_proposal = self.proposer.own.is_some() || self.proposer.attempt.is_some();
        if has_proposal && self.learner.decided.is_none() {
            trace!(cx, "propose-again");
            self.propose_or_forward(cx);
        }
    }

    /// Counts a promise. A quorum of promises reports every proposal that may be chosen in a lower ballot.
    pub(super) fn on_promise(&mut self, cx: &mut Cx<'_>, from: ProcessId, ballot: Ballot, accepted: Option<Vote>) {
        trace!(cx, "on-promise", from);
        let quorum = self.quorums.phase1;
        let Some(attempt) = self.proposer.attempt.as_mut() else { return };
        if attempt.ballot != ballot && !cx.has_mutant(Mutant::CountOldPromises) {
            return;
        }
        let ballot = attempt.ballot;
        let Phase::Prepare { promises, highest } = &mut attempt.phase else { return };
        promises.insert(from);
        *highest = (*highest).max(accepted);
        let (promises, highest) = (*promises, *highest);
        trace!(cx, "count-promises", promises.count(), quorum);
        if promises.count() >= quorum {
            self.begin_accept(cx, ballot, highest);
        }
    }

    /// Phase 2: proposes the value of the highest-numbered proposal that the promises report, or the proposer's own if
    /// they report none (P2c).
    fn begin_accept(&mut self, cx: &mut Cx<'_>, ballot: Ballot, highest: Option<Vote>) {
        trace!(cx, "is-reported", highest.map(|vote| vote.value.value));
        let Some((value, adopted)) = self.select_value(cx, ballot, highest) else {
            trace!(cx, "own-value", None::<i64>);
            cx.note(notes::HAS_NO_VALUE, &ballot_facts(ballot));
            because(cx, || why::has_no_value(ballot));
            self.proposer.attempt = None;
            cx.cancel_timer(Timer::Retry);
            return;
        };
        if let Some(source) = adopted {
            trace!(cx, "adopt", value.value, source.round, source.proposer);
        } else {
            trace!(cx, "own-value", value.value);
        }
        let vote = Vote { ballot, value };
        because(cx, || why::proposes(cx, self, vote, highest));
        match highest {
            Some(reported) => {
                let [round, proposer, value_fact] = vote_facts(vote);
                let [other_round, other_proposer] = other_ballot_facts(reported.ballot);
                let note = if adopted.is_some() { notes::ADOPTS } else { notes::IGNORES };
                cx.mark(MarkKind::Leader, note, &[round, proposer, value_fact, other_round, other_proposer]);
            }
            None => cx.mark(MarkKind::Leader, notes::IS_FREE, &vote_facts(vote)),
        }
        if adopted.is_some() && self.proposer.own != Some(value) {
            self.did.push(MonitorEvent::Adopted);
        }
        self.proposer.attempt =
            Some(Attempt { ballot, phase: Phase::Accept { value, adopted, accepted: NodeSet::EMPTY } });
        self.schedule_poll(cx);
        trace!(cx, "send-accept");
        self.send_to_acceptors(cx, Message::Accept(vote));
    }

    /// Returns the value to propose and the ballot it is adopted from, or `None` if there is no value.
    fn select_value(&self, cx: &Cx<'_>, ballot: Ballot, highest: Option<Vote>) -> Option<(Proposal, Option<Ballot>)> {
        let own = self.proposer.own;
        match highest {
            Some(_) if own.is_some() && cx.has_mutant(Mutant::IgnoreAccepted) => Some((own?, None)),
            Some(Vote { ballot: from, value }) => Some((value, Some(from))),
            None if own.is_some() && cx.has_mutant(Mutant::InventValue) => {
                // The serial number differs per ballot, so that invented proposals can be told apart.
                let invented = Proposal { serial: ballot.round, ..Proposal::unattributed(0) };
                Some((invented, None))
            }
            None => Some((own?, None)),
        }
    }

    /// Handles a `Nack`: abandons the ballot, and makes the next one higher than the acceptor's promise.
    pub(super) fn on_nack(&mut self, cx: &mut Cx<'_>, from: ProcessId, ballot: Ballot, promised: Ballot) {
        trace!(cx, "nack", promised.round, promised.proposer);
        self.proposer.highest = self.proposer.highest.max(promised.round);
        let Some(attempt) = self.proposer.attempt.as_mut().filter(|attempt| attempt.ballot == ballot) else { return };
        self.did.push(MonitorEvent::Nacked);
        if matches!(attempt.phase, Phase::Preempted { .. }) {
            return;
        }
        trace!(cx, "abandon");
        attempt.phase = Phase::Preempted { by: promised };
        because(cx, || why::abandons(self, ballot, from, promised));
        let [round, proposer] = ballot_facts(ballot);
        let [other_round, other_proposer] = other_ballot_facts(promised);
        cx.note(notes::GIVES_UP, &[("from", Fact::Process(from)), round, proposer, other_round, other_proposer]);
    }

    /// Counts an acceptance of the current ballot. This is only for display; learners decide what is chosen.
    pub(super) fn count_accepted(&mut self, from: ProcessId, vote: Vote) {
        let attempt = self.proposer.attempt.as_mut().filter(|attempt| attempt.ballot == vote.ballot);
        if let Some(Phase::Accept { accepted, .. }) = attempt.map(|attempt| &mut attempt.phase) {
            accepted.insert(from);
        }
    }

    /// Stops proposing once the chosen value is known, and responds to the waiting clients.
    pub(super) fn end_proposals(&mut self, cx: &mut Cx<'_>, decided: Proposal) {
        self.proposer.attempt = None;
        self.proposer.own = None;
        cx.cancel_timer(Timer::Retry);
        for requested in core::mem::take(&mut self.waiting).into_values() {
            let delays = cx.message_delays();
            let client = ("client", Fact::Process(requested.client));
            let value = ("value", Fact::Number(decided.value));
            cx.note("paxos.answers", &[client, value, ("delays", Fact::count(delays))]);
            self.did.push(MonitorEvent::Answered(delays));
            respond(cx, requested, decided);
        }
    }
}

/// Responds to a client with the chosen value, and whether it is the client's own proposal.
fn respond(cx: &mut Cx<'_>, requested: Proposal, decided: Proposal) {
    let reply = Decided { value: decided.value, own: Some(decided == requested) };
    cx.reply(requested.client, requested.serial, Response::Done(reply));
}
