//! The normal case: pre-prepare, prepare and commit (§4.2).

use super::log::Record;
use super::message::{Certificate, Message, Phase, Proposal, Request};
use super::replica::{Replica, facts, is_authentic, reject};
use super::{Cx, Mutant, notes, quorum, why};
use consistory_kernel::{MarkKind, ProcessId, trace};
use consistory_protocol_api::decisions::because;

impl Replica {
    /// Returns whether a sequence number is between the water marks, which are two checkpoints apart.
    pub(super) fn is_in_window(&self, cx: &Cx<'_>, sequence: u32) -> bool {
        (1..=2 * cx.config().checkpoint_every).contains(&sequence.saturating_sub(self.log.low_water_mark()))
    }

    /// As the primary, assigns sequence numbers to the waiting requests.
    pub(super) fn propose(&mut self, cx: &mut Cx<'_>) {
        if self.primary(cx) != cx.me() || self.log.is_changing() {
            return;
        }
        while let Some(request) = self.waiting.iter().copied().find(|request| !self.is_proposed(*request)) {
            let last = self.log.proposals().next_back().map_or(self.log.low_water_mark(), |proposal| proposal.sequence);
            let sequence = last.max(self.state.executed) + 1;
            if !self.is_in_window(cx, sequence) {
                because(cx, || why::is_full(cx, request, sequence));
                return;
            }
            trace!(cx, "propose", self.log.view, sequence);
            let proposal = Proposal { view: self.log.view, sequence, request: Some(request) };
            cx.note("pbft.proposes", &facts(cx, "sequence", sequence));
            because(cx, || why::proposes(proposal));
            self.multicast(cx, &Message::PrePrepare(proposal));
            self.accept(cx, proposal);
        }
    }

    fn is_proposed(&self, request: Request) -> bool {
        let mut open = self.log.proposals().rev().take_while(|proposal| proposal.sequence > self.state.executed);
        open.any(|proposal| proposal.request == Some(request))
    }

    pub(super) fn on_pre_prepare(&mut self, cx: &mut Cx<'_>, from: ProcessId, proposal: Proposal) {
        trace!(cx, "pre-prepare", proposal.view, proposal.sequence);
        if !self.is_current(cx, proposal) || self.log.is_changing() || from != self.primary(cx) {
            trace!(cx, "pre-prepare-outside");
            return;
        }
        trace!(cx, "pre-prepare-signed");
        if proposal.request.is_some_and(|request| !is_authentic(cx, request)) {
            trace!(cx, "pre-prepare-unsigned");
            return reject(cx, notes::REJECTS_SIGNATURE, from);
        }
        trace!(cx, "pre-prepare-first");
        if self.log.accepted(proposal.sequence).is_none() {
            trace!(cx, "pre-prepare-accept");
            self.accept(cx, proposal);
        }
    }

    fn is_current(&self, cx: &Cx<'_>, proposal: Proposal) -> bool {
        proposal.view == self.log.view && self.is_in_window(cx, proposal.sequence)
    }

    /// Logs a pre-prepare. A backup then sends its prepare.
    pub(super) fn accept(&mut self, cx: &mut Cx<'_>, proposal: Proposal) {
        trace!(cx, "accept", proposal.sequence);
        self.persist(cx, Record::Accepted(proposal));
        if let Some(request) = proposal.request {
            self.wait_for(request);
        }
        if self.primary(cx) != cx.me() {
            trace!(cx, "send-prepare");
            self.prepares.add(proposal, cx.me());
            self.multicast(cx, &Message::Prepare(proposal));
        }
        trace!(cx, "accept-advance");
        self.advance(cx, proposal);
    }

    pub(super) fn on_vote(&mut self, cx: &mut Cx<'_>, from: ProcessId, phase: Phase, proposal: Proposal) {
        trace!(cx, "vote", from, proposal.view, proposal.sequence);
        if !self.is_current(cx, proposal) {
            trace!(cx, "vote-outside");
            return;
        }
        trace!(cx, "vote-record");
        let votes = if phase == Phase::Prepare { &mut self.prepares } else { &mut self.commits };
        if cx.has_mutant(Mutant::CountRepeats)
            && votes.signers(proposal).contains(from)
            && votes.repeats(proposal) < quorum(cx.node_count())
        {
            votes.add_repeat(proposal, from);
        }
        votes.add(proposal, from);
        if self.log.accepted(proposal.sequence) == Some(proposal) {
            trace!(cx, "vote-advance");
            self.advance(cx, proposal);
        }
    }

    /// Checks whether an accepted proposal has become prepared or committed.
    fn advance(&mut self, cx: &mut Cx<'_>, subject: Proposal) {
        let slot = self.log.slot(subject.sequence);
        let quorum = quorum(cx.node_count());
        trace!(cx, "advance", subject.sequence);
        if !slot.has_prepared(subject) {
            let signers = self.prepares.signers(subject).with(self.primary(cx));
            let count = signers.count() + self.prepares.repeats(subject);
            trace!(cx, "count-prepares", count - 1, quorum - 1);
            if !is_prepare_quorum(cx, count) {
                trace!(cx, "unprepared");
                because(cx, || why::lacks_prepares(cx, subject, signers, count));
                return;
            }
            trace!(cx, "prepared");
            because(cx, || why::prepares(cx, self, subject, signers, count));
            cx.note("pbft.prepared", &facts(cx, "sequence", subject.sequence));
            self.persist(cx, Record::Prepared(Certificate { subject, signers }));
            self.multicast(cx, &Message::Commit(subject));
        }
        self.commits.add(subject, cx.me());
        let signers = self.commits.signers(subject);
        let count = signers.count() + self.commits.repeats(subject);
        trace!(cx, "count-commits", count, quorum);
        let is_new = slot.committed.is_none_or(|known| known.subject.view < subject.view);
        if is_new && (count >= quorum || cx.has_mutant(Mutant::NoCommitPhase)) {
            trace!(cx, "committed");
            because(cx, || why::commits(cx, self, subject, signers, count));
            cx.mark(MarkKind::Commit, "pbft.committed", &facts(cx, "sequence", subject.sequence));
            // Without a commit phase, the prepared certificate is the proof that other replicas get.
            let prepared = self.log.slot(subject.sequence).prepared.filter(|_| cx.has_mutant(Mutant::NoCommitPhase));
            self.persist(cx, Record::Committed(prepared.unwrap_or(Certificate { subject, signers })));
            self.execute(cx);
        }
    }
}

/// Returns whether this many replicas, the primary included, suffice to prepare a request.
pub(super) fn is_prepare_quorum(cx: &Cx<'_>, count: u16) -> bool {
    let quorum = quorum(cx.node_count());
    if cx.has_mutant(Mutant::FewPrepares) { count + 1 >= quorum } else { count >= quorum }
}
