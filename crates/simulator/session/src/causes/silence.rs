//! Finds out why a node has not heard from a peer.
//!
//! A protocol says whom it missed, but not which message. The *exchange* is what the node has asked of that peer since
//! it began to wait, with the responses. Without an open exchange, the node waits for what the peer sends by itself.

use super::facts::{Cause, CauseKind, Causes, Obstacle};
use super::obstacles::{Message, Missed};
use super::past::{Past, StatusChange};
use consistory_kernel::{Flight, LossCause, ProcessId, ProcessStatus, StepId, StepKind};

impl Past {
    /// Adds why `node`, which has waited since the event `since`, has not heard from `peer`.
    pub(super) fn silence(&self, [node, peer]: [ProcessId; 2], since: StepId, missed: Missed, out: &mut Causes) {
        let own_pause = self.outage(node, since, self.event_of(missed));
        let own_pause =
            own_pause.filter(|change| change.status == ProcessStatus::Paused && matches!(missed, Missed::At(_)));
        let is_waiting = |message: Message<'_>| {
            (message.flight.from, message.flight.to) == (peer, node)
                && matches!(message.obstacle, Some(Obstacle::Paused | Obstacle::Queued))
        };
        // The node's own pause decides only if a message is waiting for it, or if no other fault has kept one away.
        let mut found = Causes::default();
        if own_pause.is_none() || !self.messages_at(missed).any(is_waiting) {
            self.missing_message([node, peer], since, missed, &mut found);
        }
        match own_pause.filter(|_| !found.iter().any(Cause::is_fault)) {
            Some(&StatusChange { event, time, .. }) => {
                out.add(Cause { event, time, process: node, kind: CauseKind::WasPaused });
            }
            None => out.extend(found.iter().cloned()),
        }
    }

    /// Like [`Self::silence`], without regard to the node's own pause.
    fn missing_message(&self, [node, peer]: [ProcessId; 2], since: StepId, missed: Missed, out: &mut Causes) {
        if node == peer {
            return;
        }
        let is_incoming = |message: &Message<'_>| (message.flight.from, message.flight.to) == (peer, node);
        let is_outgoing = |message: &Message<'_>| (message.flight.from, message.flight.to) == (node, peer);
        let caused = self.consequences(since, missed);
        let mut exchange = caused.clone();
        exchange.retain(|message| is_incoming(message) || is_outgoing(message) && self.is_answered(message.flight));
        let open = exchange.iter().find(|message| message.obstacle.is_some());
        // What the node sent on hearing from the peer is usually a response, which asks for nothing.
        let is_reaction =
            self.event(since).is_some_and(|record| record.kind == StepKind::Deliver && record.peer == peer);
        if let Some(open) = open.filter(|open| !is_reaction || is_incoming(open)) {
            return out.extend(self.stopped(open, missed));
        }
        if open.is_none() && exchange.iter().any(is_incoming) && matches!(missed, Missed::Now) {
            return;
        }
        let incoming: Vec<Message<'_>> = self.messages_at(missed).filter(is_incoming).collect();
        let faults = self.incoming_faults(&incoming, peer, since, missed);
        if !faults.is_empty() {
            return out.extend(faults);
        }
        let stopped_request = || {
            let mut outgoing = self.messages_at(missed).filter(is_outgoing);
            outgoing.find(|message| {
                message.is_stopped() && message.flight.cause >= since && self.is_answered(message.flight)
            })
        };
        let stopped_earlier =
            || incoming.iter().copied().find(|message| message.is_stopped() && message.event() > since);
        // A message in flight can be told from routine traffic only if it has been missed.
        let late = || incoming.iter().copied().find(|message| message.end.is_none() && matches!(missed, Missed::At(_)));
        // The peer may be waiting for a third node, which this node has asked.
        let is_indirect = |message: &Message<'_>| message.flight.to == peer && message.flight.from != node;
        let indirect = || caused.iter().copied().find(|message| is_indirect(message) && message.is_stopped());
        let message = stopped_earlier().or_else(stopped_request).or(open.copied()).or_else(late).or_else(indirect);
        out.extend(message.and_then(|message| self.stopped(&message, missed)));
    }

    /// Returns what has kept a peer's messages away since the last of them arrived.
    fn incoming_faults(&self, incoming: &[Message<'_>], peer: ProcessId, since: StepId, missed: Missed) -> Vec<Cause> {
        let last_heard = incoming.iter().rfind(|message| message.obstacle.is_none());
        let heard = last_heard.map_or(StepId(0), Message::event);
        let is_overtaken = |message: &&Message<'_>| {
            message.obstacle.is_some()
                && message.end.is_none()
                && last_heard.is_some_and(|last| message.flight.id < last.flight.id)
        };
        let is_unheard = |message: &&Message<'_>| message.is_stopped() && message.end.is_none_or(|end| end > heard);
        // What the node lost while it was down explains less than what it has missed since its restart.
        let was_down = |message: &Message<'_>| message.obstacle == Some(Obstacle::Lost(LossCause::ReceiverCrashed));
        let first = incoming.iter().filter(is_unheard).min_by_key(|message| (was_down(message), message.event()));
        let first = first.or_else(|| incoming.iter().find(is_overtaken));
        // A timer that checks periodically may have been set long after the silence began.
        let outage = self.outage(peer, since, self.event_of(missed));
        let outage = outage.or_else(|| self.outage(peer, last_heard?.event(), self.event_of(missed)));
        // A single lost message does not explain a lasting silence, and neither does the node's own crash. Any other
        // obstacle does, even without an outage that has ended since.
        let is_lasting = |message: &&Message<'_>| {
            !matches!(message.obstacle, Some(Obstacle::Lost(LossCause::Dropped | LossCause::Chance)))
                && !was_down(message)
        };
        let first = first.filter(|first| outage.is_none() || is_lasting(first));
        let is_running = self.status(peer, self.event_of(missed)) == ProcessStatus::Up;
        let outage = outage.filter(|_| first.is_none() || !is_running);
        let silent = outage.map(|&StatusChange { event, time, node, status }| {
            let has_restarted = status == ProcessStatus::Crashed && is_running;
            let kind = if has_restarted { CauseKind::Restarted } else { CauseKind::Silent(vec![node], status) };
            Cause { event, time, process: node, kind }
        });
        first.and_then(|first| self.stopped(first, missed)).into_iter().chain(silent).collect()
    }

    /// Returns whether messages of this kind get a response, as far as the remembered ones show. Heartbeats may not.
    fn is_answered(&self, flight: &Flight) -> bool {
        let kind = flight.body.kind();
        let is_delivery_of_kind =
            |event| self.event(event).filter(|record| record.kind == StepKind::Deliver && record.detail == kind);
        let mut flights = self.messages.iter().map(|ended| &ended.flight).chain(self.world().flights());
        flights.any(|other| is_delivery_of_kind(other.cause).is_some_and(|record| record.peer == other.to))
            || !self.messages.iter().any(|ended| ended.loss.is_none() && ended.flight.body.kind() == kind)
    }
}
