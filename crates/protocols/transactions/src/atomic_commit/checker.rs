//! Checks the properties of atomic commit after every step.
//!
//! The properties are AC1 to AC3 of Bernstein, Hadzilacos and Goodman 1987 (§7.3), and strictness (§2.4). Each node
//! reports the events of its step ([`MonitorEvent`]). The checker keeps all votes and decisions across crashes, so a
//! step costs only a few comparisons. Strictness is checked on the keys that transactions access, not on their locks.

use super::costs::CostTracker;
use super::site::{CommitProtocol, LogRecord, UndecidedTxn};
use super::store::Store;
use super::{TxnId, TxnOutcome, Vote};
use consistory_kernel::{Map, MonitorReport, NodeSet, Observation, ProcessId, Time};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;

/// AC1: all processes that decide on a transaction reach the same decision, even if they crash afterwards.
pub(crate) const ATOMICITY: u8 = 0;
/// AC3: a transaction is committed only if every participant has voted yes.
pub(crate) const VALIDITY: u8 = 1;
/// AC2: no process reverses its decision, even after a crash.
pub(crate) const STABLE_DECISION: u8 = 2;
/// No transaction reads or overwrites a value written by another, undecided transaction.
pub(crate) const STRICTNESS: u8 = 3;
/// A transaction is committed.
pub(crate) const COMMITTED: u8 = 4;
/// A transaction is aborted.
pub(crate) const ABORTED: u8 = 5;
/// A transaction waits for a lock held by an in-doubt transaction.
pub(crate) const WAITS_FOR_IN_DOUBT: u8 = 6;
/// A transaction is aborted although every participant voted yes. AC4 forbids this in the absence of failures; if it
/// happens then, the coordinator's timeout is too short for the network.
pub(crate) const ABORTED_DESPITE_YES: u8 = 7;

/// The role in which a node decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Role {
    /// It decides for all participants.
    Coordinator,
    /// It decides for its own part.
    Participant,
}

/// An event that a node reports to the checker.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum MonitorEvent {
    /// The commit protocol began: all participants have executed their parts.
    Began {
        txn: TxnId,
        members: Vec<ProcessId>,
        /// Message delays since the client's request.
        delays: u16,
    },
    /// A participant has voted.
    Voted { txn: TxnId, vote: Vote },
    /// A node has decided, or has learned the decision.
    Decided {
        txn: TxnId,
        outcome: TxnOutcome,
        role: Role,
        /// Message delays since the client's request.
        delays: u16,
    },
    /// A coordinator with no record of the transaction responded with the presumed outcome.
    Presumed {
        txn: TxnId,
        outcome: TxnOutcome,
        /// The participant that requested the decision.
        asker: ProcessId,
    },
    /// A participant that voted yes timed out waiting for the decision, and starts to request it.
    Doubted { txn: TxnId },
    /// A message of the commit protocol was sent.
    Message { txn: TxnId },
    /// An acknowledgement was sent.
    Acknowledged { txn: TxnId },
    /// One forced write was made.
    Forced { txn: TxnId },
}

/// A transaction's participants, and the nodes that cast each vote and reached each decision.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct TxnState {
    members: NodeSet,
    yes: NodeSet,
    read_only: NodeSet,
    committed: NodeSet,
    aborted: NodeSet,
}

impl TxnState {
    fn decided(&self) -> NodeSet {
        self.committed | self.aborted
    }

    /// Returns the participants that have voted neither yes nor read-only.
    fn missing(&self) -> NodeSet {
        self.members - (self.yes | self.read_only)
    }

    /// Returns the nodes that have decided against `outcome`.
    fn opposing(&self, outcome: TxnOutcome) -> NodeSet {
        match outcome {
            TxnOutcome::Commit => self.aborted,
            TxnOutcome::Abort => self.committed,
        }
    }
}

/// A snapshot of a node after its last step.
#[derive(Clone, Debug, Default, Hash)]
struct NodeSnapshot {
    is_up: bool,
    version: u32,
    works: Map<TxnId, Accesses>,
}

#[derive(Clone, Debug, Default, Hash)]
struct Accesses {
    count: u32,
    changed: Vec<Key>,
}

/// Checks the atomic commit properties over a run.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Checker {
    state: Map<TxnId, TxnState>,
    seen: Vec<NodeSnapshot>,
    /// The costs of the transactions.
    pub ledger: CostTracker,
    /// When each in-doubt participant first requested the decision.
    in_doubt_since: Map<(ProcessId, TxnId), Time>,
    blocked_time: Time,
    /// The first transaction on which a node reversed its decision, and the later decision.
    pub(super) reversal: Unhashed<Option<(TxnId, TxnOutcome)>>,
}

impl Checker {
    /// Checks the node that has just taken a step.
    pub(crate) fn observe<P: CommitProtocol>(&mut self, world: &Observation<'_, P>, report: &mut MonitorReport) {
        if self.seen.len() < world.nodes.len() {
            self.seen.resize(world.nodes.len(), NodeSnapshot::default());
        }
        let me = world.changed;
        let Some(node) = world.node() else { return self.on_crash(me, world.time) };
        let site = P::site(node);
        let was_up = core::mem::replace(&mut self.seen[me.index()].is_up, true);
        if !was_up {
            self.on_boot::<P>(me, node, report);
        }
        for event in &site.happened {
            self.on_event(me, world.time, event, report);
        }
        self.check_strictness(me, &site.store, report);
        let is_in_doubt = |txn: &TxnId| site.parts.get(txn).is_some_and(UndecidedTxn::is_in_doubt);
        if site.store.waits().any(|wait| wait.on.iter().any(is_in_doubt)) {
            report.reach(WAITS_FOR_IN_DOUBT);
        }
    }

    /// Returns the total time that participants have been in doubt after their decision timeout, in microseconds.
    pub(crate) fn blocked(&self, now: Time) -> Time {
        let open: Time = self.in_doubt_since.values().map(|since| now.saturating_sub(*since)).sum();
        self.blocked_time + open
    }

    /// Returns the number of transactions for which some node has decided `outcome`.
    pub(crate) fn count(&self, outcome: TxnOutcome) -> u32 {
        let has_outcome = |state: &&TxnState| match outcome {
            TxnOutcome::Commit => !state.committed.is_empty(),
            TxnOutcome::Abort => !state.aborted.is_empty(),
        };
        u32::try_from(self.state.values().filter(has_outcome).count()).unwrap_or(u32::MAX)
    }

    /// Returns the decision on a transaction, if any node has decided.
    pub(crate) fn outcome(&self, txn: TxnId) -> Option<TxnOutcome> {
        let state = self.state.get(&txn)?;
        let known = [(state.committed, TxnOutcome::Commit), (state.aborted, TxnOutcome::Abort)];
        known.into_iter().find(|(nodes, _)| !nodes.is_empty()).map(|(_, outcome)| outcome)
    }

    /// Returns a transaction that is both committed and aborted, with the nodes that did each.
    pub(super) fn split_decision(&self) -> Option<(TxnId, NodeSet, NodeSet)> {
        let mut decisions = self.state.iter().map(|(txn, state)| (*txn, state.committed, state.aborted));
        decisions.find(|(_, committed, aborted)| !committed.is_empty() && !aborted.is_empty())
    }

    /// Returns a transaction that is committed without all yes votes, with the nodes that committed it and the
    /// participants that have not voted yes.
    pub(super) fn invalid_commit(&self) -> Option<(TxnId, NodeSet, NodeSet)> {
        let mut commits = self.state.iter().map(|(txn, state)| (*txn, state.committed, state.missing()));
        commits.find(|(_, committed, missing)| !committed.is_empty() && !missing.is_empty())
    }

    fn on_crash(&mut self, me: ProcessId, now: Time) {
        let ended = self.in_doubt_since.iter().filter(|((id, _), _)| *id == me);
        self.blocked_time += ended.map(|(_, since)| now.saturating_sub(*since)).sum::<Time>();
        self.in_doubt_since.retain(|(id, _), _| *id != me);
        let seen = &mut self.seen[me.index()];
        seen.is_up = false;
        seen.works.clear();
    }

    /// Checks that a node that has decided a transaction has not reached the opposite of `outcome`.
    fn check_stable(&mut self, me: ProcessId, txn: TxnId, outcome: TxnOutcome, report: &mut MonitorReport) {
        let Some(state) = self.state.get(&txn).filter(|state| state.decided().contains(me)) else { return };
        let is_reversed = state.opposing(outcome).contains(me);
        report.check(STABLE_DECISION, !is_reversed, &[me]);
        if is_reversed {
            self.reversal.0.get_or_insert((txn, outcome));
            report.reach(if outcome == TxnOutcome::Commit { COMMITTED } else { ABORTED });
        }
    }

    /// Handles a restart. If the node voted yes on a transaction that is missing from its log, it counts as having
    /// aborted (§7.4: a process that recovers without a yes record aborts).
    fn on_boot<P: CommitProtocol>(&mut self, me: ProcessId, node: &P::Node, report: &mut MonitorReport) {
        let site = P::site(node);
        // The decisions in a restarted node's log must be those that it reached before the crash.
        for (txn, outcome) in site.log.iter().filter_map(|(record, _)| Some((record.txn(), record.outcome()?))) {
            self.check_stable(me, txn, outcome, report);
        }
        let is_open = |state: &TxnState| state.yes.contains(me) && !state.decided().contains(me);
        let open = self.state.iter().filter(|&(_, state)| is_open(state)).map(|(txn, _)| *txn);
        for txn in open.collect::<Vec<_>>() {
            match site.parts.get(&txn) {
                Some(part) if part.is_in_doubt() => {}
                Some(_) => self.decide(me, txn, TxnOutcome::Abort, report),
                None => self.decide(me, txn, site.recorded(txn).unwrap_or(TxnOutcome::Abort), report),
            }
        }
    }

    fn on_event(&mut self, me: ProcessId, now: Time, event: &MonitorEvent, report: &mut MonitorReport) {
        match event {
            MonitorEvent::Began { txn, members, delays } => {
                let members = members.iter().copied().collect();
                self.state.entry(*txn).or_default().members = members;
                self.ledger.begin(*txn, members, *delays);
            }
            MonitorEvent::Voted { txn, vote } => {
                let state = self.state.entry(*txn).or_default();
                match vote {
                    Vote::Yes => {
                        state.yes.insert(me);
                        self.check_abort_despite_yes(*txn, report);
                    }
                    Vote::No => {}
                    Vote::ReadOnly => {
                        state.read_only.insert(me);
                        self.ledger.read_only(*txn, me);
                    }
                }
            }
            MonitorEvent::Decided { txn, outcome, role, delays } => {
                match role {
                    // A read-only participant does not decide, so any outcome that it assumes later is irrelevant.
                    Role::Participant if self.has_voted_read_only(me, *txn) => return,
                    Role::Participant => self.ledger.learned(*txn, me, *outcome, *delays),
                    Role::Coordinator => self.ledger.decided(*txn, *outcome),
                }
                if let Some(since) = self.in_doubt_since.remove(&(me, *txn)) {
                    self.blocked_time += now.saturating_sub(since);
                }
                self.decide(me, *txn, *outcome, report);
                self.check_abort_despite_yes(*txn, report);
            }
            MonitorEvent::Presumed { txn, outcome, asker } => {
                // If the requester already knows the outcome, its request was late and it ignores the response.
                if self.state.get(txn).is_some_and(|state| !state.decided().contains(*asker)) {
                    self.check_stable(me, *txn, *outcome, report);
                }
            }
            MonitorEvent::Doubted { txn } => {
                self.in_doubt_since.entry((me, *txn)).or_insert(now);
            }
            MonitorEvent::Message { txn } => self.ledger.message(*txn),
            MonitorEvent::Acknowledged { txn } => self.ledger.acknowledged(*txn),
            MonitorEvent::Forced { txn } => self.ledger.forced(*txn),
        }
    }

    /// Reports an abort after a unanimous yes, whether the abort or the last vote came first.
    fn check_abort_despite_yes(&self, txn: TxnId, report: &mut MonitorReport) {
        let Some(state) = self.state.get(&txn) else { return };
        let is_unanimous = !state.yes.is_empty() && !state.members.is_empty() && state.missing().is_empty();
        if is_unanimous && !state.aborted.is_empty() {
            report.reach(ABORTED_DESPITE_YES);
        }
    }

    fn has_voted_read_only(&self, me: ProcessId, txn: TxnId) -> bool {
        self.state.get(&txn).is_some_and(|state| state.read_only.contains(me))
    }

    fn decide(&mut self, me: ProcessId, txn: TxnId, outcome: TxnOutcome, report: &mut MonitorReport) {
        let state = self.state.entry(txn).or_default();
        if !state.members.is_empty() && (state.members - state.read_only).is_empty() {
            // With nothing to commit or undo, no decision is logged, and it may differ after a crash.
            report.reach(if outcome == TxnOutcome::Commit { COMMITTED } else { ABORTED });
            return;
        }
        let (same, other) = match outcome {
            TxnOutcome::Commit => (&mut state.committed, state.aborted),
            TxnOutcome::Abort => (&mut state.aborted, state.committed),
        };
        let decided = *same | other;
        same.insert(me);
        if decided.contains(me) {
            report.check(STABLE_DECISION, !other.contains(me), &[me]);
            self.reversal.0 = self.reversal.0.or(other.contains(me).then_some((txn, outcome)));
        }
        if !decided.without(me).is_empty() {
            report.check(ATOMICITY, other.without(me).is_empty(), &other.with(me).to_vec());
        }
        match outcome {
            TxnOutcome::Abort => report.reach(ABORTED),
            TxnOutcome::Commit => {
                report.reach(COMMITTED);
                let missing = state.missing();
                if !state.members.is_empty() {
                    report.check(VALIDITY, missing.is_empty(), &missing.with(me).to_vec());
                }
            }
        }
    }

    /// Checks strictness: no key accessed in this step was written by another transaction that is still undecided.
    fn check_strictness(&mut self, me: ProcessId, store: &Store, report: &mut MonitorReport) {
        let seen = &mut self.seen[me.index()];
        let is_new = seen.version != store.version() || seen.works.len() != store.works().len();
        if is_new {
            for (txn, work) in store.works() {
                let before = seen.works.get(txn).map_or(0, |touched| touched.count as usize);
                let touched = work.touched().get(before..).unwrap_or(&[]);
                let undecided =
                    seen.works.iter().filter(|(other, _)| *other != txn && store.works().contains_key(*other));
                let dirty: Vec<Key> = undecided.flat_map(|(_, other)| &other.changed).copied().collect();
                // A transaction that blocks on its first action counts too: only the lock kept it from the key.
                let has_run = !touched.is_empty() || !seen.works.contains_key(txn);
                if has_run && !dirty.is_empty() {
                    report.check(STRICTNESS, !touched.iter().any(|key| dirty.contains(key)), &[me]);
                }
            }
            let works = store.works().iter().map(|(txn, work)| {
                let count = u32::try_from(work.touched().len()).unwrap_or(u32::MAX);
                (*txn, Accesses { count, changed: work.changed().collect() })
            });
            seen.works = works.collect();
            seen.version = store.version();
        }
    }
}
