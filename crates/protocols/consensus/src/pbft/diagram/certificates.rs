//! Draws what each process has at the end of each phase: a request, or a certificate.
//!
//! A certificate is drawn as [`Seats`]: a row of places that fill as matching messages arrive.

use super::{Column, Focus, reply_text};
use crate::pbft::log::Log;
use crate::pbft::message::{Message, Phase, Proposal};
use crate::pbft::replica::Replica;
use crate::pbft::view::{proposal_text, request_text, request_tone};
use crate::pbft::{Mutant, Pbft, primary_of, quorum};
use consistory_kernel::{ClientState, NodeSet, ProcessId, World};
use consistory_protocol_api::blocks::kv::Reply;
use consistory_protocol_api::blocks::why::{has_mutant, nodes, number};
use consistory_scene::diagram::{Chip, DrawnEntry, LaneEvent, LanePoint, Seats};
use consistory_scene::{Subject, Text, Tone, text};

impl Focus<'_> {
    /// Returns the requests and certificates to draw on all lanes.
    pub(super) fn events(&self) -> Vec<LaneEvent> {
        let mut events = Vec::from_iter(self.replies());
        for (id, log) in nodes(self.world).filter_map(|id| Some((id, self.world.disk(id)?))) {
            events.extend(self.request(id, log).or_else(|| self.forgery(id)));
            if let Some(senders) = self.view_change_senders(id) {
                events.extend(self.seats(id, Column::ViewChange, senders, Tone::Neutral));
            }
            events.extend(self.votes(id, log, Column::Prepare));
            events.extend(self.votes(id, log, Column::Commit));
            events.extend(self.prepared_in_earlier_view(id, log));
            events.extend(self.checkpoint(id, log));
            events.extend(self.execution_progress(id, log));
        }
        // The loop draws view-change certificates only for backups. This is the new primary's certificate.
        let senders = self.view_changes().map(|(id, _)| *id).collect();
        events.extend(self.seats(self.primary(), Column::ViewChange, senders, Tone::Neutral));
        events.extend(self.faulty_primary());
        events
    }

    /// Labels a Byzantine primary as the primary, because its card says only that it is Byzantine.
    fn faulty_primary(&self) -> Option<LaneEvent> {
        let is_byzantine = self.world.behaviour(self.primary()).is_some();
        if !is_byzantine {
            return None;
        }
        // A chip without a text is drawn as a dot.
        let dot = Chip::plain("").solid();
        let event = LaneEvent::new("primary", self.end_of(self.primary(), Column::Request)?, dot);
        Some(event.remark(Chip::from(Text::key("pbft.role.primary")).strong()))
    }

    /// Returns the point on a process's lane at which a phase ends. Returns `None` if the lane or phase is not shown.
    fn end_of(&self, id: ProcessId, column: Column) -> Option<LanePoint> {
        Some((self.lane(id)?, self.position(column)? + 1))
    }

    /// Draws the certificate that a process collects in a phase, filled with `signers`.
    fn seats(&self, id: ProcessId, column: Column, signers: NodeSet, tone: Tone) -> Option<LaneEvent> {
        // A crashed replica collects nothing.
        let is_replica = id.0 < self.world.node_count();
        if is_replica && self.world.node(id).is_none() {
            return None;
        }
        let [prepares, commits] = votes_needed(self.world);
        let quorum = quorum(self.world.node_count());
        let (needed, complete_key) = match column {
            Column::Prepare => (prepares, "pbft.diagram.prepared"),
            Column::Commit => (commits, "pbft.diagram.committed"),
            Column::Reply => (self.world.matching_replies(), "pbft.diagram.accepted"),
            Column::Checkpoint => (quorum, "pbft.diagram.stable"),
            // The only other phase with a certificate is the view change.
            _ => (quorum, "pbft.diagram.count"),
        };
        // A replica can have enough commit messages without committing, because it must first prepare the request. So
        // the commit certificate is complete only once the replica has actually committed.
        let has_yet_to_commit = column == Column::Commit && self.committed(self.world.disk(id)?).is_none();
        let count = signers.count().min(needed);
        let is_complete = count == needed && !has_yet_to_commit;
        let state = Text::key(if is_complete { complete_key } else { "pbft.diagram.count" });
        // A certificate turns green when it is complete, unless it is red because its value is wrong.
        let complete_tone = if tone == Tone::Bad { Tone::Bad } else { Tone::Good };
        let chip = Chip::plain("").tone(if is_complete { complete_tone } else { Tone::Muted });
        let chip = chip.tag(state.with("count", number(count)).with("needed", number(needed)));
        let key = format!("seats/{column:?}/{}", id.0);
        let seats = Seats::new(&key, signers.nodes(), needed.into(), tone);
        Some(LaneEvent::new(key, self.end_of(id, column)?, chip).seats(seats))
    }

    /// Returns the proposal that a replica has accepted for the shown sequence number in the shown view.
    fn accepted(&self, log: &Log) -> Option<Proposal> {
        log.slot(self.sequence()?).accepted.filter(|proposal| proposal.view == self.view)
    }

    /// Returns the proposal that a replica has committed for the shown sequence number, in any view.
    fn committed(&self, log: &Log) -> Option<Proposal> {
        Some(log.slot(self.sequence()?).committed?.subject)
    }

    /// Shows the request that a replica has accepted. It is solid once the replica has committed it.
    fn request(&self, id: ProcessId, log: &Log) -> Option<LaneEvent> {
        let at = self.end_of(id, Column::PrePrepare)?;
        let Some(proposal) = self.accepted(log) else {
            // The replica may have discarded the request because a stable checkpoint covers it. The checkpoint is then
            // shown in place of the request.
            let sequence = self.sequence().filter(|sequence| *sequence <= log.low_water_mark())?;
            let chip =
                Chip::new(sequence_text(log.low_water_mark())).tone(Tone::Muted).tag(self.heading(Column::Checkpoint));
            return Some(LaneEvent::new(DrawnEntry::key(id, sequence), at, chip));
        };
        let detail = if id == self.primary() { sequence_text(proposal.sequence) } else { Text::plain("") };
        Some(proposal_event(id, log, proposal, at, detail))
    }

    /// Shows a forged request, which the client has not signed. The request comes from a pre-prepare that the replica
    /// has received or is about to receive.
    fn forgery(&self, id: ProcessId) -> Option<LaneEvent> {
        let flights = self.world.flights().filter(|flight| flight.to == id && self.is_shown(flight));
        let in_flight = flights.filter_map(|flight| flight.body.message()?.get::<Message>().vote());
        let delivered =
            self.round?.delivered.iter().filter(|vote| vote.to == id).map(|vote| (vote.phase, vote.proposal));
        let pre_prepares = in_flight.chain(delivered).filter(|(phase, _)| *phase == Phase::PrePrepare);
        let forged = pre_prepares.filter_map(|(_, proposal)| proposal.request).find(|request| !request.is_signed)?;
        let chip =
            Chip::new(request_text(Some(forged))).tone(Tone::Bad).tag(Text::key("pbft.diagram.unsigned")).dashed();
        Some(LaneEvent::new(DrawnEntry::key(id, self.sequence()?), self.end_of(id, Column::PrePrepare)?, chip))
    }

    /// Shows the request that a replica had prepared before the view change.
    fn prepared_in_earlier_view(&self, id: ProcessId, log: &Log) -> Option<LaneEvent> {
        let at = (self.lane(id)?, self.position(Column::ViewChange)?);
        // Prepared certificates are in the replica's view-change message and in its log. If the diagram shows no
        // particular sequence number, the certificate with the highest sequence number is chosen.
        let own_view_changes = self.view_changes().filter(|(from, _)| **from == id);
        let in_view_change = own_view_changes.flat_map(|(_, change)| &change.prepared);
        let in_log = log.slots.values().filter_map(|slot| slot.prepared.as_ref());
        let prepared = in_view_change.chain(in_log).map(|certificate| certificate.subject);
        let candidates = prepared.filter(|proposal| {
            proposal.view < self.view && self.sequence().is_none_or(|sequence| sequence == proposal.sequence)
        });
        let proposal = candidates.max_by_key(|proposal| proposal.sequence)?;
        Some(proposal_event(id, log, proposal, at, proposal_text("pbft.view", proposal)))
    }

    /// Shows the prepares or commits that a running replica has collected. A replica can learn of a commit without
    /// having accepted the request; the request is then shown beside the commits.
    fn votes(&self, id: ProcessId, log: &Log, column: Column) -> Option<LaneEvent> {
        let replica = self.world.node(id)?;
        let is_discarded = self.sequence().is_some_and(|sequence| sequence <= log.low_water_mark());
        if is_discarded {
            return None;
        }
        let is_commit_phase = column == Column::Commit;
        // A Byzantine replica sends its commit messages early, during the prepare phase. The diagram does not count
        // commit messages for that replica's accepted proposal until the prepare phase is over.
        let is_too_early = is_commit_phase && self.commits_early(id);
        let accepted = if is_too_early { None } else { self.accepted(log) };
        let committed = if is_commit_phase { self.committed(log) } else { None };
        // Prefer a proposal of the shown view. A proposal that was committed in another view is the last resort.
        let committed_in_view = committed.filter(|proposal| proposal.view == self.view);
        let Some(proposal) = committed_in_view.or(accepted).or(committed) else {
            return self.seats(id, column, NodeSet::EMPTY, Tone::Neutral);
        };
        let [prepares, commits] = voters(self.world, replica, proposal);
        let tone = request_tone(proposal.request);
        let is_committed_without_accepting = accepted != Some(proposal);
        let learned_request =
            is_committed_without_accepting.then(|| Chip::new(request_text(proposal.request)).tone(tone).solid());
        if is_commit_phase {
            return Some(self.seats(id, column, commits, tone)?.remark(learned_request));
        }
        Some(self.seats(id, column, prepares, tone)?.remark(self.mismatch(id, proposal)))
    }

    /// Marks a replica that has received enough prepares, but not for its `accepted` proposal.
    fn mismatch(&self, id: ProcessId, accepted: Proposal) -> Option<Chip> {
        let prepares = self.round?.delivered.iter().filter(|vote| vote.to == id && vote.phase == Phase::Prepare);
        let dissenters: NodeSet = prepares.filter(|vote| vote.proposal != accepted).map(|vote| vote.from).collect();
        let [needed, _] = votes_needed(self.world);
        // Even if no prepares are needed, as in a tiny cluster, a mismatch takes at least one dissenter.
        let is_mismatch = dissenters.count() >= needed.max(1);
        is_mismatch.then(|| Chip::from(Text::key("pbft.diagram.mismatch")).tone(Tone::Bad))
    }

    /// Shows the certificate of a replica's stable checkpoint. It is empty unless the checkpoint covers the shown
    /// request.
    fn checkpoint(&self, id: ProcessId, log: &Log) -> Option<LaneEvent> {
        let signers = if log.low_water_mark() >= self.sequence()? { log.stable.signers } else { NodeSet::EMPTY };
        self.seats(id, Column::Checkpoint, signers, Tone::Neutral)
    }

    /// Shows the sequence number of the last request that a replica has executed.
    fn execution_progress(&self, id: ProcessId, log: &Log) -> Option<LaneEvent> {
        let proposal = self.round?.proposal;
        let executed = self.world.node(id).map_or(log.snapshot.executed, |replica| replica.state.executed);
        let chip = Chip::new(sequence_text(executed))
            .tone(request_tone(proposal.request))
            .tag(Text::key("pbft.diagram.executed"));
        let chip = if executed >= proposal.sequence { chip.solid() } else { chip.dashed() };
        Some(LaneEvent::new(format!("state/{}", id.0), self.end_of(id, Column::State)?, chip))
    }

    /// Shows the client's certificate: the largest group of matching replies that it has received.
    fn replies(&self) -> Option<LaneEvent> {
        let client = self.client?;
        let replies = || self.world.client(client).into_iter().flat_map(ClientState::replies);
        let senders = |reply: &Reply| -> NodeSet {
            replies().filter(|(_, other)| other.get::<Reply>() == reply).map(|(id, _)| *id).collect()
        };
        let most_common = replies().map(|(_, reply)| reply.get::<Reply>()).max_by_key(|reply| senders(reply).count());
        let tone = if most_common.is_some_and(|reply| self.is_wrong(reply)) { Tone::Bad } else { Tone::Client };
        let read_result = most_common.filter(|reply| matches!(reply, Reply::Read(_)) && !self.is_wrong(reply));
        let seats = self.seats(client, Column::Reply, most_common.map_or(NodeSet::EMPTY, senders), tone)?;
        Some(seats.remark(read_result.map(|reply| Chip::new(reply_text(reply)).tone(tone).solid())))
    }
}

fn sequence_text(sequence: u32) -> Text {
    text!("pbft.diagram.sequence", sequence = number(sequence))
}

/// Shows a proposal in a replica's log. It is solid if the replica has committed it, and dashed otherwise.
fn proposal_event(id: ProcessId, log: &Log, proposal: Proposal, at: LanePoint, tag: Text) -> LaneEvent {
    let text = request_text(proposal.request);
    let chip = Chip::new(text.clone()).tone(request_tone(proposal.request)).named(text).tag(tag);
    let chip = chip.or_shorter(sequence_text(proposal.sequence));
    let is_committed = log.slot(proposal.sequence).committed.is_some_and(|certificate| certificate.subject == proposal);
    let chip = if is_committed { chip.solid() } else { chip.dashed() };
    let event = LaneEvent::new(DrawnEntry::key(id, proposal.sequence), at, chip);
    event.subject(Subject::Entry(id, proposal.sequence.into()))
}

/// Returns the numbers of matching prepares and commits that a request needs.
pub(super) fn votes_needed(world: &World<Pbft>) -> [u16; 2] {
    let quorum = quorum(world.node_count());
    [
        quorum.saturating_sub(1 + u16::from(has_mutant(world, Mutant::FewPrepares))),
        if has_mutant(world, Mutant::NoCommitPhase) { 1 } else { quorum },
    ]
}

/// Returns the senders of a replica's prepares and commits for a proposal.
fn voters(world: &World<Pbft>, replica: &Replica, proposal: Proposal) -> [NodeSet; 2] {
    let slot = replica.log.slot(proposal.sequence);
    let [prepares, commits] =
        [(slot.prepared, &replica.prepares), (slot.committed, &replica.commits)].map(|(logged, votes)| {
            logged.filter(|logged| logged.subject == proposal).map_or(votes.signers(proposal), |logged| logged.signers)
        });
    [prepares.without(primary_of(proposal.view, world.node_count())), commits]
}
