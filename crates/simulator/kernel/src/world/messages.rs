//! Edits of individual messages, and delivery of protocol-specific commands.

use super::AnyWorld;
use crate::core::Transit;
use crate::network::Interceptor;
use crate::queue::EventKind;
use crate::{Fate, Fault, LossCause, MessageAction, NodeCommand, ProcessId, Purpose, Recipients, Time};
use std::rc::Rc;

impl AnyWorld {
    /// Sends a command to its recipients. It queues there like any other message.
    pub(super) fn send_command(&mut self, command: &NodeCommand) {
        let mut nodes: Vec<ProcessId> = self.process_ids().filter(|id| self.check_alive(*id).is_ok()).collect();
        if let Recipients::Node(node) = command.whom {
            nodes = vec![node];
        }
        let Some(last) = (nodes.len() as u64).checked_sub(1) else { return };
        let (count, is_drawn) =
            if let Recipients::Any(count) = command.whom { (u64::from(count), true) } else { (last + 1, false) };
        let transit = Transit { departs: self.core.time, arrives: self.core.time, fate: Fate::Travelling, copy: None };
        for number in 0..count {
            let index = if is_drawn { self.core.chooser.range(Purpose::Clients, 0, last) } else { number };
            let node = nodes[usize::try_from(index).unwrap_or(0)];
            let id = self.launch(node, node, transit, None, command.body.clone());
            if let Some(slot) = self.is_by_hand().then(|| self.flights.find(|flight| flight.id == id)).flatten() {
                self.deliver_when_due(slot);
            }
        }
    }

    /// Applies an action to the oldest matching message, or else to the next one sent. A release applies only to held
    /// messages.
    pub(super) fn apply_action_to_next(&mut self, interceptor: Interceptor) {
        let Interceptor { from, to, kind, act } = interceptor;
        let releases = act == MessageAction::Release;
        let oldest = self.flights.find(|flight| {
            let matching = match flight.fate {
                Fate::Travelling => !releases,
                Fate::Held { .. } => releases || self.is_by_hand(),
                Fate::Doomed { .. } => false,
            };
            let matches = flight.from == from && flight.to == to;
            matching && matches && kind.is_none_or(|kind| flight.body.kind() == kind)
        });
        match oldest {
            Some(slot) => self.apply_action(slot, act),
            None if releases => {}
            None => Rc::make_mut(&mut self.core.network).add_interceptor(interceptor),
        }
    }

    /// Applies an action to one message. A held message that is delayed stays held.
    pub(super) fn apply_action(&mut self, slot: u32, act: MessageAction) {
        if self.is_by_hand() && matches!(act, MessageAction::Deliver | MessageAction::Release) {
            return self.deliver_when_due(slot);
        }
        let now = self.core.time;
        let Some(flight) = self.flights.get_mut(slot) else { return };
        let is_late = matches!(act, MessageAction::Drop | MessageAction::Hold | MessageAction::Delay(_));
        if is_late && flight.from.0.max(flight.to.0) < self.core.nodes {
            self.core.suffered.add(Fault::Message);
        }
        match act {
            MessageAction::Drop => {
                flight.fate = Fate::Doomed { at: now, cause: LossCause::Dropped };
                flight.sequence = self.core.queue.push(now, EventKind::Flight(slot));
            }
            MessageAction::Hold => {
                flight.fate = Fate::Held { since: now };
                flight.sequence = u32::MAX;
            }
            MessageAction::Release => {
                let Fate::Held { since } = flight.fate else { return };
                let waited = now - since;
                flight.fate = Fate::Travelling;
                flight.departed_at += waited;
                flight.arrives_at = flight.arrives_at.max(since) + waited;
                flight.sequence = self.core.queue.push(flight.arrives_at, EventKind::Flight(slot));
            }
            MessageAction::Delay(by) => self.delay(slot, by),
            MessageAction::Deliver => {
                // A message that is waiting for its sender's disk cannot arrive before it departs.
                let soonest = now.max(flight.departed_at);
                flight.fate = Fate::Travelling;
                flight.arrives_at = soonest;
                flight.sequence = self.core.queue.push(soonest, EventKind::Flight(slot));
            }
            MessageAction::Duplicate => {
                let (from, to, id, body) = (flight.from, flight.to, flight.id, flight.body.clone());
                let transit = self.transit(from, to, 0, &body);
                self.launch(from, to, transit, Some(id), body);
            }
        }
    }

    /// Delays a message by slowing it down, so that its drawn position does not jump and any loss happens at the same
    /// position.
    fn delay(&mut self, slot: u32, by: Time) {
        let now = self.core.time;
        let Some(flight) = self.flights.get_mut(slot) else { return };
        let since = match flight.fate {
            Fate::Held { since } => since.max(flight.departed_at),
            Fate::Travelling | Fate::Doomed { .. } => now.max(flight.departed_at),
        };
        let left = flight.arrives_at.saturating_sub(since);
        let stretch = |way: Time| {
            let stretched = u128::from(way) * u128::from(left + by) / u128::from(left.max(1));
            u64::try_from(stretched).unwrap_or(u64::MAX)
        };
        flight.departed_at = since.saturating_sub(stretch(since.saturating_sub(flight.departed_at)));
        flight.arrives_at = since + left + by;
        let ends_at = match &mut flight.fate {
            Fate::Held { .. } => return,
            Fate::Travelling => flight.arrives_at,
            Fate::Doomed { at, .. } => {
                *at = since + stretch(at.saturating_sub(since));
                *at
            }
        };
        flight.sequence = self.core.queue.push(ends_at, EventKind::Flight(slot));
    }
}
