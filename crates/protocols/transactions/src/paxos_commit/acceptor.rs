//! The acceptor role: promises ballots and accepts values, in all Paxos instances of a transaction at once.
//!
//! A leader starts a ballot in all instances of a transaction, so one promise covers them all. In ballot 0 each RM
//! proposes in its own instance. An acceptor waits for all the proposals, accepts them in one write and reports them in
//! one message (§4.3). It reports an aborted vote at once, because that determines the outcome.

use super::ballot::{Accepted, Ballot, Value, Votes};
use super::message::{Message, TxnHeader};
use super::mutants::Mutant;
use super::node::Node;
use super::record::Record;
use super::roles::roles;
use super::{Cx, notes, why};
use crate::atomic_commit::log::Log;
use crate::atomic_commit::site::LogRecord;
use crate::atomic_commit::why::{decides, records};
use crate::atomic_commit::{TxnId, fact, number};
use consistory_kernel::{Fact, Map, ProcessId, Set, trace};
use std::rc::Rc;

/// The number of recent transactions per client that stay in memory. Older ones are read from the log.
const CACHED_TXNS_PER_CLIENT: u32 = 8;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct AcceptorState {
    pub head: Rc<TxnHeader>,
    /// The highest ballot promised.
    pub promised: Ballot,
    /// The last value accepted in each instance.
    pub accepted: Accepted,
    /// The ballot 0 proposals that wait for those of the other RMs before they are accepted. Lost in a crash.
    pub pending: Votes,
}

/// An event that an acceptor reports to the checker.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum AcceptorEvent {
    /// The acceptor promised a ballot.
    Promised { txn: TxnId, ballot: Ballot },
    /// The acceptor accepted values.
    Accepted {
        txn: TxnId,
        ballot: Ballot,
        /// The value in each instance.
        votes: Votes,
    },
}

impl AcceptorState {
    /// Creates the state of a transaction for which nothing is promised or accepted.
    pub(crate) fn new(head: &Rc<TxnHeader>) -> Self {
        Self { head: Rc::clone(head), promised: Ballot::ZERO, accepted: Accepted::new(), pending: Votes::new() }
    }

    fn from_log(head: &Rc<TxnHeader>, log: &Log<Record>) -> Self {
        let mut acceptance = Self::new(head);
        for (record, _) in log.iter().filter(|(record, _)| record.txn() == head.txn) {
            acceptance.redo(record);
        }
        acceptance
    }

    /// Applies a log record.
    pub(super) fn redo(&mut self, record: &Record) {
        match record {
            Record::Accepted { ballot, votes, .. } => self.accept(*ballot, votes),
            Record::Promised { ballot, .. } => self.promised = self.promised.max(*ballot),
            Record::Prepared { .. } | Record::Learned { .. } | Record::Decided { .. } => {}
        }
    }

    fn accept(&mut self, ballot: Ballot, votes: &Votes) {
        self.promised = self.promised.max(ballot);
        self.accepted.extend(votes.iter().map(|(rm, value)| (*rm, (ballot, *value))));
    }

    /// Returns whether a value is accepted in `ballot` in every instance.
    pub(crate) fn has_accepted_all(&self, ballot: Ballot) -> bool {
        self.head.ids().all(|id| self.accepted.get(&id).is_some_and(|(accepted, _)| *accepted == ballot))
    }

    /// Returns the number of instances with neither an accepted value nor a pending proposal.
    pub(crate) fn missing(&self) -> usize {
        self.head.ids().filter(|id| !self.accepted.contains_key(id) && !self.pending.contains_key(id)).count()
    }

    /// Returns the values accepted in ballot 0.
    fn votes(&self) -> Votes {
        let ballot_zero = self.accepted.iter().filter(|(_, (ballot, _))| *ballot == Ballot::ZERO);
        ballot_zero.map(|(rm, (_, value))| (*rm, *value)).collect()
    }
}

/// Removes the entries of the client of `newest` that are too old to keep in memory.
pub(super) fn evict_old<T>(entries: &mut Map<TxnId, T>, newest: TxnId) {
    entries.retain(|txn, _| {
        txn.client != newest.client || txn.serial.saturating_add(CACHED_TXNS_PER_CLIENT) >= newest.serial
    });
}

impl Node {
    /// Returns the acceptor state of a transaction, after creating it or loading it from the log if necessary.
    pub(super) fn acceptance(&mut self, head: &Rc<TxnHeader>) -> &mut AcceptorState {
        let txn = head.txn;
        if !self.ballots.contains_key(&txn) {
            let is_older = self.ballots.keys().any(|other| other.client == txn.client && other.order() > txn.order());
            evict_old(&mut self.ballots, txn);
            let found = if is_older { AcceptorState::from_log(head, &self.site.log) } else { AcceptorState::new(head) };
            self.ballots.insert(txn, found);
        }
        self.ballots.entry(txn).or_insert_with(|| AcceptorState::new(head))
    }

    /// Handles an RM's ballot 0 proposal in its own instance.
    pub(super) fn on_vote(&mut self, cx: &mut Cx<'_>, head: &Rc<TxnHeader>, rm: ProcessId, value: Value) {
        trace!(cx, "collect");
        if !roles(cx).is_acceptor(cx.me()) || !head.has(rm) {
            return;
        }
        let facts = [fact(head.txn), ("participant", Fact::Process(rm)), ("value", Fact::Word(value.word()))];
        let acceptance = self.acceptance(head);
        if acceptance.promised > Ballot::ZERO && !cx.has_mutant(Mutant::AcceptLateVotes) {
            let [round, leader] = ballot_facts(acceptance.promised);
            cx.note("paxos-commit.refuses_vote", &[facts[0], facts[1], round, leader]);
            decides(cx, head.txn, || why::in_ballot("paxos-commit.why.refuses", acceptance.promised));
            return;
        }
        if acceptance.accepted.contains_key(&rm) {
            // The proposal is a duplicate, and the response may have been lost.
            self.send_bundle(cx, head);
            return;
        }
        acceptance.pending.entry(rm).or_insert(value);
        let missing = acceptance.missing();
        trace!(cx, "hold", missing);
        if missing > 0 && value == Value::Prepared {
            cx.note("paxos-commit.collects", &[facts[0], facts[1], facts[2], number("missing", missing)]);
            decides(cx, head.txn, || why::collects(acceptance));
            return;
        }
        trace!(cx, "accept-votes");
        let votes = core::mem::take(&mut acceptance.pending);
        cx.note(notes::BUNDLES, &[facts[0], facts[1], facts[2], number("count", votes.len())]);
        let record = self.accept(cx, head, Ballot::ZERO, votes);
        self.log_accepted(cx, record);
        self.send_bundle(cx, head);
    }

    /// Phase 2b of ballot 0: sends the accepted votes in one message to the leader, or to each RM (§5).
    fn send_bundle(&mut self, cx: &mut Cx<'_>, head: &Rc<TxnHeader>) {
        let votes = self.acceptance(head).votes();
        let learners: Set<ProcessId> =
            if cx.config().fast { head.ids().chain([head.home]).collect() } else { Set::from([head.leader]) };
        let learners: Vec<ProcessId> = learners.into_iter().collect();
        self.broadcast(cx, &learners, &Message::Phase2b { txn: head.txn, ballot: Ballot::ZERO, votes });
    }

    /// Accepts values in memory, and returns the record to log.
    fn accept(&mut self, cx: &Cx<'_>, head: &Rc<TxnHeader>, ballot: Ballot, votes: Votes) -> Record {
        records(cx, &self.site.log, head.txn, || why::accepts(ballot, &votes));
        self.acceptance(head).accept(ballot, &votes);
        self.events.push(AcceptorEvent::Accepted { txn: head.txn, ballot, votes: votes.clone() });
        Record::Accepted { head: Rc::clone(head), ballot, votes }
    }

    /// Forces an accepted record to disk before any message reports it.
    fn log_accepted(&mut self, cx: &mut Cx<'_>, record: Record) {
        if cx.has_mutant(Mutant::ForgetAccepted) {
            self.site.log.write(record);
        } else {
            self.site.force(cx, record);
        }
    }

    /// Phase 1b: promises a ballot unless a higher one is promised, and reports the accepted values.
    pub(super) fn on_phase_1a(&mut self, cx: &mut Cx<'_>, from: ProcessId, head: &Rc<TxnHeader>, ballot: Ballot) {
        let txn = head.txn;
        if !roles(cx).is_acceptor(cx.me()) {
            return;
        }
        if let Some(outcome) = self.known_outcome(txn) {
            trace!(cx, "phase-1a");
            trace!(cx, "tell-leader");
            self.send(cx, from, Message::Decision { txn, outcome });
            return;
        }
        if self.refuse_if_stale(cx, from, head, ballot) {
            return;
        }
        trace!(cx, "phase-1a");
        trace!(cx, "promise");
        if ballot > self.acceptance(head).promised {
            self.promise(cx, head, ballot);
        }
        let accepted = self.acceptance(head).accepted.clone();
        let [round, leader] = ballot_facts(ballot);
        cx.note(notes::PROMISES, &[fact(txn), round, leader, number("count", accepted.len())]);
        self.send(cx, from, Message::Phase1b { txn, ballot, accepted });
    }

    /// Promises a ballot, and forces the promise to disk before any message reports it. Pending RM proposals are
    /// accepted first, in the same write, so that the leader learns of them.
    fn promise(&mut self, cx: &mut Cx<'_>, head: &Rc<TxnHeader>, ballot: Ballot) {
        let forgets = cx.has_mutant(Mutant::ForgetPromise);
        let pending = core::mem::take(&mut self.acceptance(head).pending);
        if !pending.is_empty() {
            let record = self.accept(cx, head, Ballot::ZERO, pending);
            if forgets {
                self.log_accepted(cx, record);
            } else {
                self.site.log.write(record);
            }
        }
        records(cx, &self.site.log, head.txn, || why::in_ballot("paxos-commit.why.promises", ballot));
        self.acceptance(head).promised = ballot;
        self.events.push(AcceptorEvent::Promised { txn: head.txn, ballot });
        if !forgets {
            self.site.force(cx, Record::Promised { head: Rc::clone(head), ballot });
        }
    }

    /// Phase 2b: accepts the values unless a higher ballot is promised.
    pub(super) fn on_phase_2a(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        head: &Rc<TxnHeader>,
        ballot: Ballot,
        votes: Votes,
    ) {
        if ballot == Ballot::ZERO {
            for (rm, value) in votes {
                self.on_vote(cx, head, rm, value);
            }
            return;
        }
        if !roles(cx).is_acceptor(cx.me()) {
            return;
        }
        let txn = head.txn;
        if self.refuse_if_stale(cx, from, head, ballot) {
            return;
        }
        trace!(cx, "accept");
        let acceptance = self.acceptance(head);
        if !acceptance.has_accepted_all(ballot) {
            acceptance.pending.clear();
            let [round, leader] = ballot_facts(ballot);
            cx.note(notes::ACCEPTS, &[fact(txn), round, leader]);
            let record = self.accept(cx, head, ballot, votes.clone());
            self.log_accepted(cx, record);
        }
        self.send(cx, from, Message::Phase2b { txn, ballot, votes });
    }

    /// Sends a leader a `Nack` if a higher ballot than its own is promised. Returns whether it did.
    fn refuse_if_stale(&mut self, cx: &mut Cx<'_>, from: ProcessId, head: &Rc<TxnHeader>, ballot: Ballot) -> bool {
        let txn = head.txn;
        let promised = self.acceptance(head).promised;
        trace!(cx, "is-stale", ballot.round, ballot.leader, promised.round, promised.leader);
        if ballot >= promised {
            return false;
        }
        trace!(cx, "nack");
        let [round, leader] = ballot_facts(promised);
        cx.note("paxos-commit.refuses", &[fact(txn), ("from", Fact::Process(from)), round, leader]);
        decides(cx, txn, || why::in_ballot("paxos-commit.why.refuses", promised));
        self.send(cx, from, Message::Nack { txn, ballot, promised });
        true
    }
}

/// Returns a ballot's round and leader as facts of a note.
pub(super) fn ballot_facts(ballot: Ballot) -> [(&'static str, Fact); 2] {
    [("round", Fact::Number(i64::from(ballot.round))), ("leader", Fact::Process(ballot.leader))]
}
