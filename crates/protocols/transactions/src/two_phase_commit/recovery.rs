//! Crash recovery from the log (§7.4).
//!
//! A participant redoes committed writes, drops the transactions on which it had not voted yes, and reacquires the
//! locks of in-doubt transactions before any other transaction runs. The coordinator aborts undecided transactions and
//! resends unacknowledged decisions. For a transaction that is not in its log, it responds with the presumed outcome.

use super::message::Message;
use super::node::{CoordinatorTxn, Ended, Node, ParticipantTxn, Phase};
use super::record::{Durable, Record};
use super::{Begin, COORDINATOR, Cx, notes, why};
use crate::atomic_commit::execution::RecentTxns;
use crate::atomic_commit::op::Reply;
use crate::atomic_commit::outbox::Outbox;
use crate::atomic_commit::site::{LogRecord, Site};
use crate::atomic_commit::why::{decides, records};
use crate::atomic_commit::{Member, TxnId, TxnOutcome, fact, number};
use consistory_kernel::{Map, MarkKind, trace};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::{Decision, Weight};
use consistory_scene::text;

/// The prepared transactions found in the log, each with its state and writes.
type PreparedTxns = Map<TxnId, (ParticipantTxn, Vec<(Key, i64)>)>;

impl Node {
    /// Boots from stable storage.
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        let mut node = Self {
            site: Site::boot(cx, durable),
            coordinated: Map::new(),
            begun: RecentTxns::default(),
            coordinator_incarnation: 1,
            outbox: Outbox::default(),
            unacknowledged: Vec::new(),
            is_helped: false,
        };
        if cx.me() == COORDINATOR {
            let key = if node.site.life == 1 { "transaction.boots" } else { "transaction.recovers" };
            cx.mark(MarkKind::Leader, key, &[]);
            node.announce_incarnation(cx);
        }
        trace!(cx, "start");
        let prepared = node.replay(cx, durable);
        node.restore_prepared(cx, prepared);
        node.recover_coordinator(cx);
        node
    }

    /// Announces a new incarnation to participants that initiate commits. They assume the first one by default.
    fn announce_incarnation(&self, cx: &mut Cx<'_>) {
        if self.site.life > 1 && cx.config().begin(cx.node_count()) == Begin::Participant {
            for peer in cx.peers() {
                cx.send(peer, Message::Hello { life: self.site.life });
            }
        }
    }

    /// Replays the log: redoes committed writes and collects the unfinished transactions.
    fn replay(&mut self, cx: &Cx<'_>, durable: &Durable) -> PreparedTxns {
        let mut prepared = PreparedTxns::new();
        for record in durable.log.iter() {
            let txn = record.txn();
            match record {
                Record::Start { members, .. } => {
                    self.coordinated.insert(txn, CoordinatorTxn::new(members.clone()));
                }
                Record::Decided { outcome, targets, reads, .. } => {
                    if cx.config().begin(cx.node_count()) != Begin::Participant {
                        self.site.sessions.end(txn, Reply::from_outcome(*outcome, reads.clone()));
                    }
                    if cx.config().is_acknowledged(*outcome) && !targets.is_empty() {
                        let state = self.coordinated.entry(txn).or_insert_with(|| CoordinatorTxn::new(Vec::new()));
                        state.decided = Some((*outcome, targets.clone()));
                    } else {
                        self.coordinated.remove(&txn);
                    }
                    self.replay_learned(&mut prepared, txn, *outcome);
                }
                Record::End { .. } => {
                    self.coordinated.remove(&txn);
                }
                Record::Yes { members, changes, reply, .. } => {
                    let phase = Phase::Prepared { asked: 0, helpless: Vec::new() };
                    let part =
                        ParticipantTxn { home: COORDINATOR, members: members.clone(), reply: reply.clone(), phase };
                    self.site.past.begin(txn);
                    if reply.is_some() {
                        self.site.sessions.begin(txn);
                    }
                    prepared.insert(txn, (part, changes.clone()));
                }
                Record::Learned { outcome, .. } => {
                    self.site.past.end(txn, Ended::Decided(*outcome));
                    self.replay_learned(&mut prepared, txn, *outcome);
                }
            }
        }
        prepared
    }

    /// Replays a decision at a participant, and redoes the writes if it is a commit.
    fn replay_learned(&mut self, prepared: &mut PreparedTxns, txn: TxnId, outcome: TxnOutcome) {
        let Some((part, changes)) = prepared.remove(&txn) else { return };
        if outcome == TxnOutcome::Commit {
            self.site.store.redo(&changes);
        }
        if let Some(reads) = part.reply {
            self.site.sessions.end(txn, Reply::from_outcome(outcome, reads));
        }
    }

    /// Reacquires the locks of in-doubt transactions, and requests their decisions at once.
    fn restore_prepared(&mut self, cx: &mut Cx<'_>, prepared: PreparedTxns) {
        for (txn, (part, changes)) in prepared {
            cx.note(notes::RELOCKS, &[fact(txn), number("changes", changes.len())]);
            self.site.store.restore(txn, &changes);
            self.site.parts.insert(txn, part);
            if cx.me() != COORDINATOR {
                trace!(cx, "relock", txn.fact());
                decides(cx, txn, || Decision::step(text!("transaction.why.recovers")).awaiting([COORDINATOR]));
                self.request_decision(cx, txn);
            }
        }
    }

    /// Aborts the coordinator's undecided transactions, also at the participant on its own node, and resends
    /// unacknowledged decisions.
    fn recover_coordinator(&mut self, cx: &mut Cx<'_>) {
        let found: Vec<(TxnId, bool)> =
            self.coordinated.iter().map(|(txn, state)| (*txn, state.decided.is_some())).collect();
        for (txn, is_decided) in found {
            if is_decided {
                self.resend(cx, txn, "two-phase-commit.why.recovers_decision", Weight::Step);
            } else {
                trace!(cx, "recover-abort", txn.fact());
                cx.mark(MarkKind::Milestone, notes::DECIDES_RECOVERY, &[fact(txn)]);
                records(cx, &self.site.log, txn, || Decision::step(text!("two-phase-commit.why.recovers_undecided")));
                self.decide(cx, txn, TxnOutcome::Abort);
            }
        }
        // A participant on the coordinator's node sends no decision request: it applies the presumed outcome.
        let local_txns: Vec<TxnId> =
            if cx.me() == COORDINATOR { self.site.parts.keys().copied().collect() } else { Vec::new() };
        for txn in local_txns {
            let outcome = cx.config().presumed();
            records(cx, &self.site.log, txn, || why::presumes(outcome));
            self.learn(cx, txn, outcome);
        }
    }
}

impl CoordinatorTxn {
    /// Creates the state of a transaction found in the log, with no votes.
    fn new(members: Vec<Member>) -> Self {
        Self { members, reads: Vec::new(), votes: Map::new(), decided: None }
    }
}
