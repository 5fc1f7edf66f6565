//! Checkpoints, garbage collection and state transfer (§4.3).

use super::log::Record;
use super::message::{Certificate, Checkpoint, Message, State};
use super::replica::{Effect, Replica, facts, is_valid, reject};
use super::{Cx, Mutant, notes, quorum, why};
use consistory_kernel::{MarkKind, ProcessId, trace};
use consistory_protocol_api::blocks::numbers::index;
use consistory_protocol_api::decisions::because;
use std::rc::Rc;

impl Replica {
    pub(super) fn take_checkpoint(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "take-checkpoint");
        let checkpoint = self.state.checkpoint();
        self.effects.0.push(Effect::Checkpointed(checkpoint));
        self.unstable.push((checkpoint, Rc::new(self.state.clone())));
        self.multicast(cx, &Message::Checkpoint(checkpoint));
        self.on_checkpoint(cx, cx.me(), checkpoint);
    }

    pub(super) fn on_checkpoint(&mut self, cx: &mut Cx<'_>, from: ProcessId, subject: Checkpoint) {
        trace!(cx, "checkpoint", from, subject.sequence);
        if !self.is_in_window(cx, subject.sequence) {
            trace!(cx, "checkpoint-outside");
            return;
        }
        self.checkpoints.add(subject, from);
        let signers = self.checkpoints.signers(subject);
        trace!(cx, "count-checkpoints", signers.count(), quorum(cx.node_count()));
        if signers.count() >= quorum(cx.node_count()) || cx.has_mutant(Mutant::TrustCheckpoints) {
            trace!(cx, "checkpoint-stable");
            self.learn_checkpoint(cx, Certificate { subject, signers });
        }
    }

    /// Adopts a checkpoint if it is proven and new, and fetches its state if necessary.
    pub(super) fn learn_checkpoint(&mut self, cx: &mut Cx<'_>, proof: Certificate<Checkpoint>) {
        if proof.subject.sequence <= self.log.low_water_mark() {
            return;
        }
        trace!(cx, "checkpoint-certificate", proof.subject.sequence);
        if !is_stable(cx, &proof) {
            return;
        }
        trace!(cx, "stabilise");
        because(cx, || why::stabilises(self, proof));
        cx.note("pbft.stable", &facts(cx, "sequence", proof.subject.sequence));
        let own = self.unstable.iter().find(|(checkpoint, _)| *checkpoint == proof.subject).cloned();
        self.discard_up_to(cx, proof);
        if let Some((_, state)) = own {
            trace!(cx, "keep-state");
            self.persist(cx, Record::Snapshot(state));
        } else {
            trace!(cx, "fetch-state");
            self.fetch_state(cx);
        }
    }

    fn discard_up_to(&mut self, cx: &mut Cx<'_>, proof: Certificate<Checkpoint>) {
        self.persist(cx, Record::Stable(proof));
        let low = self.log.low_water_mark();
        for votes in [&mut self.prepares, &mut self.commits] {
            votes.0.retain(|certificate| certificate.subject.sequence > low);
        }
        self.checkpoints.0.retain(|certificate| certificate.subject.sequence > low);
        self.unstable.retain(|(checkpoint, _)| checkpoint.sequence > low);
    }

    pub(super) fn lacks_state(&self) -> bool {
        self.log.snapshot.executed < self.log.low_water_mark()
    }

    /// Asks the next of the checkpoint's signers, of whom f + 1 are correct.
    pub(super) fn fetch_state(&mut self, cx: &mut Cx<'_>) {
        let signers = self.log.stable.signers.without(cx.me()).to_vec();
        if let Some(&signer) = signers.get(index(self.fetches.into(), signers.len())) {
            self.fetches += 1;
            self.send(cx, signer, Message::FetchState(self.log.low_water_mark()));
        }
    }

    pub(super) fn on_fetch_state(&mut self, cx: &mut Cx<'_>, from: ProcessId, sequence: u32) {
        trace!(cx, "on-fetch-state", from);
        trace!(cx, "has-state", self.log.snapshot.executed, sequence);
        if self.log.snapshot.executed >= sequence && !self.lacks_state() {
            trace!(cx, "send-state");
            self.send(cx, from, Message::State(self.log.stable, Rc::clone(&self.log.snapshot)));
        }
    }

    pub(super) fn on_state(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        proof: Certificate<Checkpoint>,
        state: Rc<State>,
    ) {
        trace!(cx, "state", from, state.executed);
        if !self.lacks_state() || proof.subject.sequence < self.log.low_water_mark() {
            trace!(cx, "state-unwanted");
            return;
        }
        trace!(cx, "state-signed");
        if !is_stable(cx, &proof) {
            return reject(cx, notes::REJECTS_STATE, from);
        }
        trace!(cx, "state-digest");
        if state.checkpoint() != proof.subject && !cx.has_mutant(Mutant::TrustState) {
            trace!(cx, "state-wrong");
            return reject(cx, notes::REJECTS_STATE, from);
        }
        trace!(cx, "install");
        because(cx, || why::installs(from, state.executed, state.checkpoint() == proof.subject));
        cx.mark(MarkKind::Milestone, "pbft.installs", &facts(cx, "sequence", state.executed));
        self.effects.0.push(Effect::Transferred);
        self.state = State::clone(&state);
        self.discard_up_to(cx, proof);
        self.persist(cx, Record::Snapshot(state));
        self.execute(cx);
    }
}

/// Returns whether a certificate in a message proves that a checkpoint is stable.
pub(super) fn is_stable(cx: &Cx<'_>, proof: &Certificate<Checkpoint>) -> bool {
    is_valid(cx, proof) || cx.has_mutant(Mutant::TrustCheckpoints)
}
