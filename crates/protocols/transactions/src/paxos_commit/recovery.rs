//! Crash recovery from the log.
//!
//! An RM redoes committed writes, drops unprepared transactions, and reacquires the locks of in-doubt transactions
//! before any other transaction runs; then it requests their decisions. An acceptor restores its promises and accepted
//! values. A leader loses its state, and takes over again when an in-doubt RM requests the decision.

use super::message::TxnHeader;
use super::node::{Node, ParticipantTxn, Phase};
use super::record::{Durable, Record};
use super::{Cx, MANAGER, notes};
use crate::atomic_commit::execution::RecentTxns;
use crate::atomic_commit::outbox::Outbox;
use crate::atomic_commit::site::{LogRecord, Site};
use crate::atomic_commit::why::decides;
use crate::atomic_commit::{TxnId, TxnOutcome, fact, number};
use consistory_kernel::{Map, MarkKind, trace};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::Decision;
use consistory_scene::text;
use std::rc::Rc;

/// The prepared transactions found in the log, each with its header and writes.
type PreparedTxns = Map<TxnId, (Rc<TxnHeader>, Vec<(Key, i64)>)>;

impl Node {
    /// Boots from stable storage.
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        let mut node = Self {
            site: Site::boot(cx, durable),
            reexecuted_as: Map::new(),
            leading: Map::new(),
            led: RecentTxns::default(),
            ballots: Map::new(),
            leader: MANAGER,
            outbox: Outbox::default(),
            has_raised: false,
            events: Vec::new(),
        };
        let life = node.site.life;
        if cx.me() == MANAGER {
            let key = if life == 1 { "paxos-commit.boots" } else { "paxos-commit.recovers" };
            cx.mark(MarkKind::Leader, key, &[]);
        }
        trace!(cx, "start");
        let prepared = node.replay(cx, durable);
        if life > 1 && !node.ballots.is_empty() {
            cx.note("paxos-commit.remembers", &[number("count", node.ballots.len())]);
        }
        node.restore_prepared(cx, prepared);
        node
    }

    /// Replays the log: redoes committed writes and collects the unfinished transactions.
    fn replay(&mut self, cx: &Cx<'_>, durable: &Durable) -> PreparedTxns {
        let mut prepared = PreparedTxns::new();
        for record in durable.log.iter() {
            let txn = record.txn();
            match record {
                Record::Prepared { head, changes } => {
                    self.site.past.begin(txn);
                    if head.home == cx.me() {
                        self.site.sessions.begin(txn);
                    }
                    prepared.insert(txn, (Rc::clone(head), changes.clone()));
                }
                Record::Learned { outcome, .. } => {
                    self.site.past.end(txn, *outcome);
                    self.replay_learned(cx, &mut prepared, txn, *outcome);
                }
                Record::Accepted { head, .. } | Record::Promised { head, .. } => self.acceptance(head).redo(record),
                Record::Decided { outcome, .. } => {
                    self.led.end(txn, *outcome);
                }
            }
        }
        prepared
    }

    /// Replays a decision at a participant, and redoes the writes if it is a commit.
    fn replay_learned(&mut self, cx: &Cx<'_>, prepared: &mut PreparedTxns, txn: TxnId, outcome: TxnOutcome) {
        let Some((head, changes)) = prepared.remove(&txn) else { return };
        if outcome == TxnOutcome::Commit {
            self.site.store.redo(&changes);
        }
        if head.home == cx.me() {
            self.site.sessions.end(txn, head.reply(outcome));
        }
    }

    /// Reacquires the locks of in-doubt transactions, and requests their decisions at once.
    fn restore_prepared(&mut self, cx: &mut Cx<'_>, prepared: PreparedTxns) {
        for (txn, (head, changes)) in prepared {
            cx.note(notes::RELOCKS, &[fact(txn), number("changes", changes.len())]);
            self.site.store.restore(txn, &changes);
            let home = head.home;
            let phase = Phase::Prepared { asked: 0 };
            self.site.parts.insert(txn, ParticipantTxn { home, head: Some(head), phase, told: Map::new() });
            decides(cx, txn, || Decision::step(text!("transaction.why.recovers")).awaiting([self.leader]));
            self.request_decision(cx, txn);
        }
    }
}
