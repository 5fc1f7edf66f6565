//! Crash recovery. A restarted process that is in doubt requests the decision from the others; any process that stayed
//! up has decided or will. If none stayed up, this is a total failure, and only the last process to fail can determine
//! the outcome.
//!
//! Each process logs its coordinator and its UP set. The recovered processes decide once they include the latest
//! coordinator that any of them followed, and the processes after it in its UP set. That can take longer than the test
//! of §7.5 (after Skeen 1985), which waits only for the intersection of the UP sets. They use only the states of
//! those that followed the latest coordinator: the others failed before it took over, and may be out of date.

use super::message::Message;
use super::node::{Node, Report, SiteTxn, Stage};
use super::record::{Durable, Record};
use super::{Cx, MANAGER, Timer, notes, why};
use crate::atomic_commit::checker::MonitorEvent;
use crate::atomic_commit::op::Reply;
use crate::atomic_commit::site::{LogRecord, Site};
use crate::atomic_commit::why::{decides, records};
use crate::atomic_commit::{TxnId, TxnOutcome, fact, number};
use consistory_kernel::{Map, MarkKind, NodeSet, ProcessId, trace};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::Decision;
use consistory_scene::text;

/// The writes of each unfinished transaction in the log.
type Changes = Map<TxnId, Vec<(Key, i64)>>;

impl Node {
    /// Boots from stable storage.
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        let mut node =
            Self { site: Site::boot(cx, durable), outboxes: Map::new(), has_taken_over: false, has_resolved: false };
        if cx.me() == MANAGER {
            let key = if node.site.life == 1 { "transaction.boots" } else { "transaction.recovers" };
            cx.mark(MarkKind::Leader, key, &[]);
        }
        trace!(cx, "start");
        let changes = node.replay(durable);
        node.restore_in_doubt(cx, &changes);
        node
    }

    /// Replays the log: redoes committed writes and collects the unfinished transactions.
    fn replay(&mut self, durable: &Durable) -> Changes {
        let mut changes = Changes::new();
        for record in durable.log.iter() {
            let txn = record.txn();
            match record {
                Record::Start { members, .. } => {
                    self.site.sessions.begin(txn);
                    self.restore_txn(txn, SiteTxn::new(members, Stage::Working));
                }
                Record::Yes { members, changes: made, .. } => {
                    self.restore_txn(txn, SiteTxn::new(members, Stage::Uncertain));
                    changes.insert(txn, made.clone());
                }
                Record::PreCommit { reads, .. } => {
                    if let Some(part) = self.site.parts.get_mut(&txn) {
                        part.stage = Stage::Committable;
                        part.reads.clone_from(reads);
                    }
                }
                Record::View { coordinator, up, .. } => {
                    if let Some(part) = self.site.parts.get_mut(&txn) {
                        part.coordinator = *coordinator;
                        part.up = *up;
                    }
                }
                Record::Decided { outcome, reads, .. } => {
                    self.site.parts.remove(&txn);
                    self.site.past.end(txn, *outcome);
                    let made = changes.remove(&txn).unwrap_or_default();
                    if *outcome == TxnOutcome::Commit {
                        self.site.store.redo(&made);
                    }
                    self.site.sessions.end(txn, Reply::from_outcome(*outcome, reads.clone()));
                }
            }
        }
        changes
    }

    fn restore_txn(&mut self, txn: TxnId, part: SiteTxn) {
        self.site.past.begin(txn);
        self.site.parts.insert(txn, SiteTxn { has_failed: true, ..part });
    }

    /// Reacquires the locks of in-doubt transactions and requests their decisions. The manager aborts a transaction
    /// that it had not pre-committed, because no process can have committed it.
    fn restore_in_doubt(&mut self, cx: &mut Cx<'_>, changes: &Changes) {
        let found: Vec<(TxnId, Stage)> = self.site.parts.iter().map(|(txn, part)| (*txn, part.stage)).collect();
        for (txn, stage) in found {
            if let Some(changed) = changes.get(&txn) {
                cx.note("three-phase-commit.relocks", &[fact(txn), number("changes", changed.len())]);
                self.site.store.restore(txn, changed);
            }
            match stage {
                Stage::Working => {
                    trace!(cx, "recover-abort", txn.fact());
                    cx.mark(MarkKind::Milestone, notes::DECIDES_RECOVERY, &[fact(txn)]);
                    records(cx, &self.site.log, txn, || {
                        Decision::step(text!("three-phase-commit.why.recovers_undecided"))
                    });
                    self.decide(cx, txn, TxnOutcome::Abort);
                }
                Stage::Uncertain | Stage::Committable => self.request_decision(cx, txn, why::recovers),
            }
        }
    }

    /// Requests the decision from all other processes after a restart, and arms the retry timer. `reason` explains
    /// the request.
    pub(super) fn request_decision(
        &mut self,
        cx: &mut Cx<'_>,
        txn: TxnId,
        reason: fn(ProcessId, &SiteTxn) -> Decision,
    ) {
        let Some(part) = self.site.parts.get(&txn).filter(|part| part.has_failed) else { return };
        let others = part.others(cx.me());
        trace!(cx, "ask", txn.fact());
        cx.note("three-phase-commit.asks_decision", &[fact(txn)]);
        decides(cx, txn, || reason(cx.me(), part));
        self.site.happened.push(MonitorEvent::Doubted { txn });
        for id in others {
            self.send(cx, id, Message::DecisionReq { txn });
        }
        cx.set_timer_after(Timer::Ask(txn), cx.config().decision_timeout);
        self.maybe_terminate(cx, txn);
    }

    /// Handles a recovered process's decision request. A process that is still running the protocol sends the decision
    /// later.
    pub(super) fn on_decision_req(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId) {
        trace!(cx, "decision-req", from);
        let Some(part) = self.site.parts.get(&txn) else {
            let outcome = self.outcome_or_abort(txn);
            self.send(cx, from, Message::Decision { txn, outcome });
            return;
        };
        if part.has_failed {
            let report = part.report();
            self.send(cx, from, Message::Recovering { txn, report });
        } else if part.stage == Stage::Working && cx.me() != MANAGER {
            self.abort_unvoted(cx, txn);
            self.send(cx, from, Message::Decision { txn, outcome: TxnOutcome::Abort });
        }
    }

    /// Records the report of another recovering process.
    pub(super) fn on_recovering(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, report: Report) {
        trace!(cx, "on-report");
        let Some(part) = self.site.parts.get_mut(&txn).filter(|part| part.has_failed) else { return };
        part.reports.insert(from, report);
        self.maybe_terminate(cx, txn);
    }

    /// Decides after a total failure, if the last process to fail has recovered.
    fn maybe_terminate(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let Some(part) = self.site.parts.get(&txn) else { return };
        trace!(cx, "last-to-fail", part.reports.keys().copied().collect::<NodeSet>().with(cx.me()));
        let Some(outcome) = total_failure_outcome(cx.me(), part) else { return };
        let recovered = number("recovered", part.reports.len() + 1);
        let key = match outcome {
            TxnOutcome::Commit => notes::TOTAL_FAILURE_COMMIT,
            TxnOutcome::Abort => notes::TOTAL_FAILURE_ABORT,
        };
        cx.mark(MarkKind::Milestone, key, &[fact(txn), recovered]);
        trace!(cx, "resolve", outcome.fact());
        records(cx, &self.site.log, txn, || why::after_total_failure(cx.me(), part, outcome));
        self.has_resolved = true;
        self.decide(cx, txn, outcome);
    }
}

/// Returns the latest coordinator that a recovered process followed, and the processes that may have failed last.
///
/// Once these have reported, no other report changes either result, so all processes reach the same decision. The
/// intersection of the UP sets would shrink with further reports.
pub(super) fn last_to_fail(me: ProcessId, part: &SiteTxn) -> (ProcessId, NodeSet) {
    let latest = part.reports.values().map(|report| report.coordinator).fold(part.coordinator, Ord::max);
    let up = report_of(latest, me, part).map_or(part.up, |report| report.up);
    (latest, (up - NodeSet::below(latest)).with(latest))
}

fn report_of(id: ProcessId, me: ProcessId, part: &SiteTxn) -> Option<Report> {
    if id == me { Some(part.report()) } else { part.reports.get(&id).copied() }
}

/// Returns the decision of the recovered processes, or `None` while the last process to fail may still be missing.
pub(super) fn total_failure_outcome(me: ProcessId, part: &SiteTxn) -> Option<TxnOutcome> {
    let (latest, last) = last_to_fail(me, part);
    let reports = last.nodes().map(|id| report_of(id, me, part)).collect::<Option<Vec<_>>>()?;
    let is_committable =
        reports.iter().any(|report| report.coordinator == latest && report.stage == Stage::Committable);
    Some(if is_committable { TxnOutcome::Commit } else { TxnOutcome::Abort })
}
