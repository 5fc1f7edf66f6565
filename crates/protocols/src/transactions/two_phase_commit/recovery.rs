//! Crash recovery from the log (§7.4).
//!
//! A participant redoes committed writes, drops the transactions on which it had not voted yes, and reacquires the
//! locks of in-doubt transactions before any other transaction runs. The coordinator aborts undecided transactions and
//! resends unacknowledged decisions. For a transaction that is not in its log, it responds with the presumed outcome.

use super::message::Message;
use super::node::{Coordination, Ended, Joined, Node, Phase};
use super::record::{Durable, Record, Write};
use super::{Begin, COORDINATOR, TwoPhaseCommit};
use crate::blocks::kv::Key;
use crate::transactions::atomic_commit::execution::Past;
use crate::transactions::atomic_commit::log::LogWrite;
use crate::transactions::atomic_commit::op::Reply;
use crate::transactions::atomic_commit::outbox::Outbox;
use crate::transactions::atomic_commit::site::{Logged, Site};
use crate::transactions::atomic_commit::{Member, Outcome, TxnId, fact, number};
use consistory_kernel::{Cx, Map, MarkKind, ProcessId};

/// The prepared transactions found in the log, each with its state and writes.
type Promises = Map<TxnId, (Joined, Vec<(Key, i64)>)>;

impl Node {
    /// Boots from stable storage.
    pub(super) fn start(cx: &mut Cx<'_, TwoPhaseCommit>, durable: &Durable) -> Self {
        cx.persist(Write::Log(LogWrite::Boot));
        let mut node = Self {
            site: Site::boot(durable),
            coordinated: Map::new(),
            begun: Past::default(),
            coordinator_life: 1,
            outbox: Outbox::default(),
            unacknowledged: Vec::new(),
            is_helped: false,
        };
        if cx.me() == COORDINATOR {
            let key = if node.site.life == 1 { "transaction.boots" } else { "transaction.recovers" };
            cx.mark(MarkKind::Leader, key, &[]);
            node.tell_life(cx);
        }
        let promises = node.replay(cx, durable);
        node.take_up_promises(cx, promises);
        node.take_up_coordination(cx);
        node
    }

    /// Announces a new incarnation to participants that initiate commits. They assume the first one by default.
    fn tell_life(&self, cx: &mut Cx<'_, TwoPhaseCommit>) {
        if self.site.life > 1 && cx.config().begin(cx.nodes()) == Begin::Participant {
            for peer in cx.peers() {
                cx.send(peer, Message::Hello { life: self.site.life });
            }
        }
    }

    /// Replays the log: redoes committed writes and collects the unfinished transactions.
    fn replay(&mut self, cx: &Cx<'_, TwoPhaseCommit>, durable: &Durable) -> Promises {
        let mut promises = Promises::new();
        for record in durable.log.iter() {
            let txn = record.txn();
            match record {
                Record::Start { members, .. } => {
                    self.coordinated.insert(txn, Coordination::of(members.clone()));
                }
                Record::Decided { outcome, targets, reads, .. } => {
                    self.replay_decision(cx, txn, *outcome, targets, reads);
                    self.replay_learned(&mut promises, txn, *outcome);
                }
                Record::End { .. } => {
                    self.coordinated.remove(&txn);
                }
                Record::Yes { members, changes, reply, .. } => {
                    let phase = Phase::Prepared { asked: 0, helpless: Vec::new() };
                    let joined = Joined { home: COORDINATOR, members: members.clone(), reply: reply.clone(), phase };
                    self.site.past.begin(txn);
                    if reply.is_some() {
                        self.site.sessions.begin(txn);
                    }
                    promises.insert(txn, (joined, changes.clone()));
                }
                Record::Learned { outcome, .. } => {
                    self.site.past.end(txn, Ended::Decided(*outcome));
                    self.replay_learned(&mut promises, txn, *outcome);
                }
            }
        }
        promises
    }

    /// Replays the coordinator's decision record.
    fn replay_decision(
        &mut self,
        cx: &Cx<'_, TwoPhaseCommit>,
        txn: TxnId,
        outcome: Outcome,
        targets: &[ProcessId],
        reads: &[Option<i64>],
    ) {
        if cx.config().begin(cx.nodes()) != Begin::Participant {
            self.site.sessions.end(txn, Reply::of(outcome, reads.to_vec()));
        }
        let waiting = if cx.config().is_acknowledged(outcome) { targets.to_vec() } else { Vec::new() };
        if waiting.is_empty() {
            self.coordinated.remove(&txn);
        } else {
            let coordination = self.coordinated.entry(txn).or_insert_with(|| Coordination::of(Vec::new()));
            coordination.decided = Some((outcome, waiting));
        }
    }

    /// Replays a decision at a participant, and redoes the writes if it is a commit.
    fn replay_learned(&mut self, promises: &mut Promises, txn: TxnId, outcome: Outcome) {
        let Some((joined, changes)) = promises.remove(&txn) else { return };
        if outcome == Outcome::Commit {
            self.site.store.redo(&changes);
        }
        if let Some(reads) = joined.reply {
            self.site.sessions.end(txn, Reply::of(outcome, reads));
        }
    }

    /// Reacquires the locks of in-doubt transactions, and requests their decisions at once.
    fn take_up_promises(&mut self, cx: &mut Cx<'_, TwoPhaseCommit>, promises: Promises) {
        for (txn, (joined, changes)) in promises {
            cx.note("two-phase-commit.relocks", &[fact(txn), number("changes", changes.len())]);
            self.site.store.restore(txn, &changes);
            self.site.parts.insert(txn, joined);
            if cx.me() != COORDINATOR {
                self.ask(cx, txn);
            }
        }
    }

    /// Aborts the coordinator's undecided transactions, also at the participant on its own node, and resends
    /// unacknowledged decisions.
    fn take_up_coordination(&mut self, cx: &mut Cx<'_, TwoPhaseCommit>) {
        let found: Vec<(TxnId, bool)> =
            self.coordinated.iter().map(|(txn, known)| (*txn, known.decided.is_some())).collect();
        for (txn, is_decided) in found {
            if is_decided {
                self.resend(cx, txn);
            } else {
                cx.mark(MarkKind::Milestone, "two-phase-commit.decides.recovery", &[fact(txn)]);
                self.decide(cx, txn, Outcome::Abort);
            }
        }
        // A participant on the coordinator's node sends no decision request: it applies the presumed outcome.
        let own: Vec<TxnId> =
            if cx.me() == COORDINATOR { self.site.parts.keys().copied().collect() } else { Vec::new() };
        for txn in own {
            let outcome = cx.config().presumed();
            self.learn(cx, txn, outcome);
        }
    }
}

impl Coordination {
    /// Creates the state of a transaction found in the log, with no votes.
    fn of(members: Vec<Member>) -> Self {
        Self { members, reads: Vec::new(), votes: Map::new(), decided: None }
    }
}
