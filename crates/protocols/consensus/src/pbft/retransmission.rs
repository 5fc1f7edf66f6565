//! Recovery from lost messages: each replica reports its status, and the others send what it lacks.

use super::log::Record;
use super::message::{Certificate, Message, Proposal, Status};
use super::replica::{Replica, Timer, facts, is_valid, reject};
use super::{Cx, notes, why};
use consistory_kernel::{ProcessId, trace};
use consistory_protocol_api::decisions::because;

impl Replica {
    pub(super) fn send_status(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "send-status");
        let log = &self.log;
        let executed = self.state.executed;
        self.log_ends = [self.log_ends[1], log.last()];
        let status = Status { view: log.view, is_changing: log.is_changing(), stable: log.stable, executed };
        self.multicast(cx, &Message::Status(status));
        trace!(cx, "lacks-state");
        if self.lacks_state() {
            trace!(cx, "fetch-again");
            self.fetch_state(cx);
        }
        cx.set_timer_after(Timer::Status, cx.config().status_interval);
    }

    pub(super) fn on_status(&mut self, cx: &mut Cx<'_>, from: ProcessId, status: Status) {
        trace!(cx, "status", from, status.executed);
        self.learn_checkpoint(cx, status.stable);
        let missed = self.missed_by(cx, status);
        trace!(cx, "resend", missed.len());
        for message in missed {
            self.send(cx, from, message);
        }
    }

    fn missed_by(&self, cx: &Cx<'_>, status: Status) -> Vec<Message> {
        let mut messages = Vec::new();
        let next_view = status.view + u32::from(!status.is_changing);
        messages.extend(self.log.new_view.clone().filter(|message| message.view >= next_view).map(Message::NewView));
        if self.log.is_changing() && self.log.view >= next_view {
            messages.push(Message::ViewChange(self.view_change(cx)));
        }
        // Messages about later sequence numbers may still be in flight.
        let overdue = self.log_ends[0];
        let checkpoints = self.unstable.iter().map(|(checkpoint, _)| *checkpoint);
        messages.extend(checkpoints.filter(|checkpoint| checkpoint.sequence <= overdue).map(Message::Checkpoint));
        let mut certificates = Vec::new();
        for (sequence, slot) in self.log.slots.iter().filter(|(at, _)| (status.executed + 1..=overdue).contains(at)) {
            if let Some(certificate) = slot.committed {
                certificates.push(certificate);
            } else if let Some(proposal) = self.log.accepted(*sequence).filter(|_| status.view == self.log.view) {
                let is_primary = self.primary(cx) == cx.me();
                messages.push(if is_primary { Message::PrePrepare(proposal) } else { Message::Prepare(proposal) });
                if slot.has_prepared(proposal) {
                    messages.push(Message::Commit(proposal));
                }
            }
        }
        if !certificates.is_empty() {
            messages.push(Message::Certificates(certificates));
        }
        messages
    }

    /// Accepts commit certificates. They prove a commit whatever view this replica is in.
    pub(super) fn on_certificates(&mut self, cx: &mut Cx<'_>, from: ProcessId, certificates: &[Certificate<Proposal>]) {
        trace!(cx, "certificates", from);
        if !certificates.iter().all(|certificate| is_valid(cx, certificate)) {
            trace!(cx, "certificates-invalid");
            return reject(cx, notes::REJECTS_CERTIFICATE, from);
        }
        trace!(cx, "catch-up");
        for certificate in certificates {
            let sequence = certificate.subject.sequence;
            if self.is_in_window(cx, sequence) && self.log.slot(sequence).committed.is_none() {
                cx.note(notes::LEARNS, &facts(cx, "sequence", sequence));
                because(cx, || why::learns(self, from, *certificate));
                self.persist(cx, Record::Committed(*certificate));
            }
        }
        self.execute(cx);
    }
}
