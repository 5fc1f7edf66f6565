//! View changes (§4.4), and the rules that make them end (§4.5.2).

use super::agreement::is_prepare_quorum;
use super::checkpoint::is_stable;
use super::log::Record;
use super::message::{Certificate, Checkpoint, Message, NewView, Proposal, ViewChange};
use super::replica::{Replica, Timer, facts, is_valid, reject};
use super::{Cx, Mutant, notes, primary_of, quorum, tolerated, why};
use consistory_kernel::{Map, MarkKind, NodeSet, ProcessId, trace};
use consistory_protocol_api::decisions::because;
use std::rc::Rc;

/// How often the timeout doubles at most.
const DOUBLINGS_MAX: u32 = 3;

type ViewChanges = Map<ProcessId, Rc<ViewChange>>;

impl Replica {
    /// Runs the timer while a backup waits for a request, or a quorum for a new view.
    pub(super) fn update_timer(&mut self, cx: &mut Cx<'_>) {
        let is_waiting = if self.log.is_changing() {
            self.moved_to(self.log.view).count() >= quorum(cx.node_count())
        } else {
            !self.waiting.is_empty() && self.primary(cx) != cx.me()
        };
        if !is_waiting {
            self.stop_timer(cx);
        } else if !self.is_timer_running {
            self.is_timer_running = true;
            let doublings = self.failed_views.saturating_sub(1).min(DOUBLINGS_MAX);
            cx.set_timer_after(Timer::ViewChange, cx.config().view_timeout << doublings);
        }
    }

    pub(super) fn stop_timer(&mut self, cx: &mut Cx<'_>) {
        if core::mem::take(&mut self.is_timer_running) {
            cx.cancel_timer(Timer::ViewChange);
        }
    }

    /// Returns the replicas that have sent a view change for this view or a later one.
    pub(super) fn moved_to(&self, view: u32) -> NodeSet {
        self.view_changes.iter().filter(|(_, message)| message.view >= view).map(|(id, _)| *id).collect()
    }

    pub(super) fn on_timeout(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "timeout");
        trace!(cx, "next-view");
        because(cx, || why::times_out(cx, self));
        self.change_view(cx, self.log.view + 1, "pbft.times_out");
    }

    fn change_view(&mut self, cx: &mut Cx<'_>, view: u32, reason: &'static str) {
        trace!(cx, "change-view", view);
        cx.note(reason, &facts(cx, "view", view));
        self.leave_view(cx);
        self.persist(cx, Record::ViewChange(view));
        let message = self.view_change(cx);
        self.view_changes.insert(cx.me(), Rc::clone(&message));
        self.multicast(cx, &Message::ViewChange(message));
        self.start_view(cx, view);
    }

    fn leave_view(&mut self, cx: &mut Cx<'_>) {
        self.stop_timer(cx);
        self.failed_views += 1;
        self.prepares.0.clear();
        self.commits.0.clear();
    }

    pub(super) fn view_change(&self, cx: &Cx<'_>) -> Rc<ViewChange> {
        let prepared = self.log.slots.values().filter_map(|slot| slot.prepared);
        let prepared = if cx.has_mutant(Mutant::ForgetPrepared) { Vec::new() } else { prepared.collect() };
        Rc::new(ViewChange { view: self.log.view, stable: self.log.stable, prepared })
    }

    pub(super) fn on_view_change(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Rc<ViewChange>) {
        trace!(cx, "view-change", from, message.view);
        if !is_valid_view_change(cx, &message) {
            trace!(cx, "view-change-invalid");
            return reject(cx, notes::REJECTS_CERTIFICATE, from);
        }
        let requested = message.view;
        let is_new = !self.moved_to(requested).contains(from);
        if is_new {
            self.view_changes.insert(from, message);
        }
        let ahead = self.moved_to(self.log.view + 1);
        trace!(cx, "view-change-record");
        trace!(cx, "count-ahead", ahead.count(), tolerated(cx.node_count()));
        let lowest = ahead.nodes().map(|id| self.view_changes[&id].view).min();
        if let Some(view) = lowest.filter(|_| ahead.count() > tolerated(cx.node_count())) {
            trace!(cx, "join", view);
            because(cx, || why::joins(cx, self, view, ahead));
            self.change_view(cx, view, "pbft.joins");
        } else if is_new {
            self.start_view(cx, requested);
        }
    }

    /// As the primary of the view that it is changing to, sends `NewView` once a quorum has asked for it.
    fn start_view(&mut self, cx: &mut Cx<'_>, view: u32) {
        let is_due = (view == self.log.view && self.log.is_changing()) || cx.has_mutant(Mutant::RestartView);
        let is_primary = primary_of(view, cx.node_count()) == cx.me();
        let mut view_changes = self.view_changes.clone();
        view_changes.retain(|_, message| message.view == view);
        if is_due && is_primary && view_changes.len() >= quorum(cx.node_count()).into() {
            trace!(cx, "start-view", view);
            let pre_prepares = pre_prepares(view, &view_changes);
            let message = Rc::new(NewView { view, signer: cx.me(), view_changes, pre_prepares });
            cx.mark(MarkKind::Leader, notes::PRIMARY, &facts(cx, "view", view));
            because(cx, || why::starts_view(cx, &message));
            for proposal in &message.pre_prepares {
                because(cx, || why::carries_over(self, *proposal));
            }
            self.multicast(cx, &Message::NewView(Rc::clone(&message)));
            self.enter_view(cx, &message);
        }
    }

    pub(super) fn on_new_view(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: &Rc<NewView>) {
        let NewView { view, view_changes, .. } = &**message;
        trace!(cx, "new-view", *view);
        let first_unstarted = if self.log.is_changing() { self.log.view } else { self.log.view + 1 };
        if *view < first_unstarted {
            trace!(cx, "new-view-old");
            return;
        }
        trace!(cx, "new-view-signed");
        if message.signer != primary_of(*view, cx.node_count()) {
            trace!(cx, "new-view-unsigned");
            return reject(cx, notes::REJECTS_SIGNER, from);
        }
        trace!(cx, "new-view-check");
        let is_justified = view_changes.len() >= quorum(cx.node_count()).into()
            && view_changes.values().all(|change| change.view == *view && is_valid_view_change(cx, change))
            && message.pre_prepares == pre_prepares(*view, view_changes);
        if !is_justified && !cx.has_mutant(Mutant::TrustNewView) {
            trace!(cx, "new-view-invalid");
            return reject(cx, notes::REJECTS_NEW_VIEW, from);
        }
        trace!(cx, "new-view-enter");
        cx.note("pbft.enters", &facts(cx, "view", *view));
        because(cx, || why::enters(message, is_justified));
        if *view > self.log.view {
            self.leave_view(cx);
        }
        self.enter_view(cx, message);
    }

    fn enter_view(&mut self, cx: &mut Cx<'_>, message: &Rc<NewView>) {
        trace!(cx, "enter-view", message.view);
        cx.report_epoch(message.view.into());
        self.persist(cx, Record::NewView(Rc::clone(message)));
        self.learn_checkpoint(cx, latest_checkpoint(&message.view_changes));
        if self.primary(cx) != cx.me() {
            for request in self.waiting.clone() {
                self.send(cx, self.primary(cx), Message::Relay(request));
            }
        }
        for proposal in &message.pre_prepares {
            if proposal.sequence > self.log.low_water_mark() {
                self.accept(cx, *proposal);
            }
        }
    }
}

fn is_valid_view_change(cx: &Cx<'_>, message: &ViewChange) -> bool {
    let is_prepared = |certificate: &Certificate<Proposal>| {
        let has_quorum = is_valid(cx, certificate) || is_prepare_quorum(cx, certificate.signers.count());
        has_quorum && certificate.subject.view < message.view
    };
    (message.stable.subject.sequence == 0 || is_stable(cx, &message.stable)) && message.prepared.iter().all(is_prepared)
}

/// Returns the checkpoint at min-s.
fn latest_checkpoint(view_changes: &ViewChanges) -> Certificate<Checkpoint> {
    view_changes.values().map(|message| message.stable).max_by_key(|proof| proof.subject.sequence).unwrap_or_default()
}

/// Computes O: for each sequence number after min-s, the request that was prepared in the highest view, or null.
fn pre_prepares(view: u32, view_changes: &ViewChanges) -> Vec<Proposal> {
    let mut highest = Map::new();
    for &Certificate { subject, .. } in view_changes.values().flat_map(|message| &message.prepared) {
        let known = highest.entry(subject.sequence).or_insert(subject);
        if known.view < subject.view {
            *known = subject;
        }
    }
    let first = latest_checkpoint(view_changes).subject.sequence + 1;
    let last = highest.keys().next_back().copied().unwrap_or(0);
    let request = |sequence| highest.get(&sequence).and_then(|proposal| proposal.request);
    (first..=last).map(|sequence| Proposal { view, sequence, request: request(sequence) }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pbft::message::Request;
    use consistory_protocol_api::blocks::applied_log::ReceivedRequest;
    use consistory_protocol_api::blocks::kv::{Key, Op};

    /// Returns a view change with certificates, each given by its view, sequence number and serial number.
    fn view_change(low: u32, prepared: &[(u32, u32, u32)]) -> Rc<ViewChange> {
        let certificate = |&(view, sequence, serial)| {
            let body = ReceivedRequest { client: ProcessId(4), serial, op: Op::Read(Key::numbered(0)) };
            let subject = Proposal { view, sequence, request: Some(Request { body, is_signed: true }) };
            Certificate { subject, signers: NodeSet::ALL }
        };
        let stable = Certificate { subject: Checkpoint { sequence: low, digest: 0 }, signers: NodeSet::ALL };
        Rc::new(ViewChange { view: 3, stable, prepared: prepared.iter().map(certificate).collect() })
    }

    #[test]
    fn a_new_view_takes_the_highest_view_after_the_checkpoint_and_fills_gaps() {
        let messages = [
            view_change(0, &[(0, 2, 1), (0, 3, 2)]),
            view_change(2, &[(2, 3, 3)]),
            view_change(0, &[(1, 3, 4), (1, 5, 5)]),
        ];
        let proposals = pre_prepares(3, &(0..).map(ProcessId).zip(messages).collect());
        let serial = |proposal: &Proposal| (proposal.sequence, proposal.request.map(|request| request.body.serial));
        assert_eq!(proposals.iter().map(serial).collect::<Vec<_>>(), [(3, Some(3)), (4, None), (5, Some(5))]);
    }
}
