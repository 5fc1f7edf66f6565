//! Puts the messages in flight, and the trails of earlier messages, into the phases of the figure.
//!
//! A trail is the arrow that remains after a message has arrived or been lost. A vote is a pre-prepare, a prepare or a
//! commit. A seat is one place in a drawn certificate, which a matching message fills.

use super::{Column, Focus, reply_text};
use crate::pbft::message::{Message, MessageKind, Phase};
use crate::pbft::view::{message_tone, request_tone};
use crate::pbft::{Pbft, notes};
use consistory_kernel::{Body, Flight, MessageId, Opaque, ProcessId, Set, StepKind};
use consistory_protocol_api::blocks::kv::Reply;
use consistory_protocol_api::blocks::why::nodes;
use consistory_protocol_api::diagram::{DiagramContext, PastStep};
use consistory_scene::diagram::{Chip, LaneMessage, SpaceTime, Stroke};
use consistory_scene::{Loss, Text, Tone};

/// The number of steps that are searched for trails.
const STEPS_MAX: usize = 600;

impl Column {
    fn of_phase(phase: Phase) -> Self {
        match phase {
            Phase::PrePrepare => Self::PrePrepare,
            Phase::Prepare => Self::Prepare,
            Phase::Commit => Self::Commit,
        }
    }

    pub(super) fn of_flight(flight: &Flight) -> Option<Self> {
        match flight.body {
            Body::Request { .. } => Some(Self::Request),
            Body::Response { .. } => Some(Self::Reply),
            Body::Peer { kind, .. } => Self::of_kind(kind),
        }
    }

    /// Returns the column for a message kind. `kind` is an index, because a past step records only the index.
    fn of_kind(kind: u8) -> Option<Self> {
        Some(match MessageKind::from_index(kind)? {
            MessageKind::Relay => Self::Relay,
            MessageKind::PrePrepare => Self::PrePrepare,
            MessageKind::Prepare => Self::Prepare,
            MessageKind::Commit => Self::Commit,
            MessageKind::Checkpoint => Self::Checkpoint,
            MessageKind::ViewChange => Self::ViewChange,
            MessageKind::NewView => Self::NewView,
            MessageKind::Certificates => Self::Certificates,
            MessageKind::FetchState => Self::Fetch,
            MessageKind::State => Self::State,
            MessageKind::Status => return None,
        })
    }
}

impl Focus<'_> {
    /// Returns an arrow that crosses one column, from the sender's lane to the receiver's lane. Returns `None` if the
    /// column or a lane is not shown.
    fn arrow(&self, column: Column, from: ProcessId, to: ProcessId, stroke: Stroke) -> Option<LaneMessage> {
        let position = self.position(column)?;
        Some(LaneMessage::new((self.lane(from)?, position), (self.lane(to)?, position + 1), stroke))
    }

    /// Returns whether a message belongs to what the figure shows.
    pub(super) fn is_shown(&self, flight: &Flight) -> bool {
        let has_column = Column::of_flight(flight).is_some_and(|column| self.position(column).is_some());
        let Some(message) = flight.body.message().map(Opaque::get::<Message>) else {
            // The message is a client's request or a reply to it.
            return has_column && self.client.is_some_and(|id| [flight.from, flight.to].contains(&id));
        };
        if !has_column {
            return false;
        }
        if let Message::ViewChange(change) = message {
            return change.view == self.view;
        }
        let Some((_, proposal)) = message.vote() else { return true };
        proposal.view == self.view && Some(proposal.sequence) == self.sequence()
    }

    /// Adds an arrow for each message in flight.
    ///
    /// Returns the ids of the messages that do not contribute to the certificates shown. The diagram draws these
    /// messages only as small dots.
    pub(super) fn add_flights(&self, lanes: &mut SpaceTime) -> Vec<MessageId> {
        for flight in self.world.flights() {
            let arrow = |column| self.arrow(column, flight.from, flight.to, Stroke::FAINT);
            if let Some(faint_arrow) = Column::of_flight(flight).and_then(arrow) {
                lanes.message(faint_arrow.in_flight(flight.id));
            }
        }
        let is_early_commit =
            |flight| Column::of_flight(flight) == Some(Column::Commit) && self.commits_early(flight.from);
        // A view-change message to the new primary always fills a seat. A backup has seats for these messages only if
        // the primary is down or the network is partitioned. For a backup without seats, `view_change_senders` is `None`.
        let is_view_change_without_seat = |flight: &Flight| {
            Column::of_flight(flight) == Some(Column::ViewChange)
                && flight.to != self.primary()
                && self.view_change_senders(flight.to).is_none()
        };
        let is_minor =
            |flight| !self.is_shown(flight) || is_early_commit(flight) || is_view_change_without_seat(flight);
        self.world.flights().filter(|flight| is_minor(flight)).map(|flight| flight.id).collect()
    }

    /// Returns whether a replica is Byzantine and the figure is in the prepare phase. A Byzantine replica sends its
    /// commits while the other replicas still prepare.
    pub(super) fn commits_early(&self, id: ProcessId) -> bool {
        let is_byzantine = self.world.behaviour(id).is_some();
        is_byzantine && self.position(Column::Prepare) == Some(self.present())
    }

    /// Returns the trails of all messages since the shown round began.
    pub(super) fn trails(&self, cx: &DiagramContext<'_, Pbft>) -> Vec<LaneMessage> {
        let mut trails = Vec::new();
        for vote in self.round.iter().flat_map(|round| &round.delivered) {
            let stroke = Stroke::thin(request_tone(vote.proposal.request));
            let matches_round = self.round.is_some_and(|round| round.proposal == vote.proposal);
            let stroke = if matches_round { stroke } else { stroke.dashed() };
            trails.extend(self.arrow(Column::of_phase(vote.phase), vote.from, vote.to, stroke));
        }
        // Only one trail is drawn for each combination of message kind, sender and receiver.
        let mut seen = Set::new();
        let partitions = cx.partitions();
        for step in cx.steps().take(STEPS_MAX).take_while(|step| step.record.time >= self.since) {
            let record = step.record;
            let is_message = matches!(record.kind, StepKind::Deliver | StepKind::Lose);
            let kind_sender_receiver = (record.detail, record.peer, record.actor);
            if is_message && seen.insert(kind_sender_receiver) {
                trails.extend(self.trail_of_step(cx, step, step.loss(&partitions)));
            }
        }
        self.add_view_change(&mut trails);
        self.add_client(&mut trails);
        trails
    }

    /// Returns the trail for a step that delivered or lost a message. Returns `None` for a delivered vote, because
    /// the trails of delivered votes come from the monitor's record of the round.
    fn trail_of_step(
        &self,
        cx: &DiagramContext<'_, Pbft>,
        step: PastStep<'_>,
        loss: Option<Loss>,
    ) -> Option<LaneMessage> {
        let record = step.record;
        let (sender, receiver) = (record.peer, record.actor);
        let column = Column::of_kind(record.detail)?;
        let arrow = |stroke| self.arrow(column, sender, receiver, stroke);
        if let Some(loss) = loss {
            // The step does not say which round the lost message belonged to, so we rely on two clues. The first is
            // that the sender's vote for this phase has reached another replica. The second is that the sending step
            // has a note with the round's sequence number.
            let mut votes = self.round?.delivered.iter();
            let has_sender_voted = votes.any(|vote| vote.from == sender && Column::of_phase(vote.phase) == column);
            let sequence = self.sequence().map(i64::from);
            let names_sequence = cx.step(record.cause)?.notes().any(|note| note.number("sequence") == sequence);
            let is_in_round = has_sender_voted || names_sequence;
            let is_receiver_down = loss == Loss::Receiver;
            if !is_in_round || is_receiver_down {
                return None;
            }
            return Some(arrow(Stroke::FAINT)?.lost_by(loss, MessageId(record.item)));
        }
        if step.notes().any(|note| notes::REJECTIONS.contains(&note.key)) {
            let label = Chip::new(Text::key("pbft.diagram.rejected")).tone(Tone::Bad);
            return Some(arrow(Stroke::thick(Tone::Bad))?.label(label));
        }
        let tone = self.round.map_or(Tone::Neutral, |round| request_tone(round.proposal.request));
        match column {
            Column::Relay => arrow(Stroke::thin(tone)),
            Column::Checkpoint | Column::Fetch | Column::State => arrow(Stroke::thin(Tone::Neutral)),
            Column::Certificates if step.notes().any(|note| note.key == notes::LEARNS) => arrow(Stroke::thick(tone)),
            _ => None,
        }
    }

    /// Adds the trails of the new-view messages, and of those view-change messages that fill a seat.
    fn add_view_change(&self, trails: &mut Vec<LaneMessage>) {
        let primary = self.primary();
        for (id, change) in self.view_changes().filter(|(id, _)| **id != primary) {
            let stroke = Stroke::thin(message_tone(&Message::ViewChange(change.clone())));
            trails.extend(self.arrow(Column::ViewChange, *id, primary, stroke));
        }
        for id in nodes(self.world).filter(|id| *id != primary) {
            let senders = self.view_change_senders(id).unwrap_or_default().without(id);
            trails.extend(senders.nodes().filter_map(|from| self.arrow(Column::ViewChange, from, id, Stroke::FAINT)));
            let Some(new_view) = self.new_view(id) else { continue };
            let stroke = Stroke::thin(message_tone(&Message::NewView(new_view.clone())));
            trails.extend(self.arrow(Column::NewView, primary, id, stroke));
        }
    }

    /// Adds the trails of the client's request and of the replies to it.
    fn add_client(&self, trails: &mut Vec<LaneMessage>) {
        let Some(client) = self.client else { return };
        let Some(state) = self.world.client(client) else { return };
        let stroke = Stroke::thin(Tone::Client);
        let request_receivers = self.reached();
        trails.extend(request_receivers.nodes().filter_map(|id| self.arrow(Column::Request, client, id, stroke)));
        for (id, reply) in state.replies() {
            // After a view change, a reply from a replica that has not entered the new view still counts for the
            // client. It gets no trail, because it did not result from the phases shown.
            if self.position(Column::NewView).is_some() && self.new_view(*id).is_none() {
                continue;
            }
            let reply = reply.get::<Reply>();
            if self.is_wrong(reply) {
                let arrow = self.arrow(Column::Reply, *id, client, Stroke::thick(Tone::Bad));
                trails.extend(arrow.map(|arrow| arrow.label(Chip::new(reply_text(reply)).tone(Tone::Bad).solid())));
            } else {
                trails.extend(self.arrow(Column::Reply, *id, client, stroke));
            }
        }
    }
}
