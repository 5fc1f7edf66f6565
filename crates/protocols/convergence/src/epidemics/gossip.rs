//! Gossip rounds: each node contacts a random peer, and the two exchange updates.

use super::item::{Item, StoredItem, Timestamp, Write};
use super::message::Message;
use super::node::{MonitorEvent, Node, is_certificate_expired};
use super::rumours::Rumour;
use super::{Direction, Dissemination, Epidemics, Rounds, Timer, why};
use consistory_kernel::{Cx, Fact, ProcessId, Time, trace};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::rc::Rc;

/// The number of random draws before peer selection falls back to listing the current members.
const RANDOM_DRAWS_MAX: u32 = 32;

/// Selects a peer uniformly at random among those that are cluster members.
fn choose_peer(cx: &mut Cx<'_, Epidemics>) -> Option<ProcessId> {
    let (peers, me, nodes) = (cx.config().peers, cx.me(), cx.node_count());
    let count = u32::from(peers.count(me, nodes));
    for _ in 0..RANDOM_DRAWS_MAX.min(count.saturating_mul(RANDOM_DRAWS_MAX)) {
        let index = u16::try_from(cx.choose("peer", count)).unwrap_or(0);
        let peer = peers.nth(me, nodes, index);
        if cx.is_member(peer) {
            return Some(peer);
        }
    }
    let members: Vec<ProcessId> = peers.peers_of(me, nodes).filter(|peer| cx.is_member(*peer)).collect();
    let count = u32::try_from(members.len()).unwrap_or(0);
    (count > 0).then(|| members[cx.choose("peer", count) as usize])
}

impl Node {
    /// Evaluates the finished round, drops expired death certificates, and starts the next exchange.
    pub(super) fn on_round(&mut self, cx: &mut Cx<'_, Epidemics>) {
        trace!(cx, "round");
        self.connections_accepted = 0;
        self.hunts_left = cx.config().hunt;
        self.lose_interest(cx);
        self.drop_expired_certificates(cx);
        trace!(cx, "next-exchange");
        self.gossip(cx);
        Self::schedule_round(cx, false);
    }

    /// Schedules the next round: at the next global round boundary, or one interval from now.
    pub(super) fn schedule_round(cx: &mut Cx<'_, Epidemics>, is_first: bool) {
        let every = cx.config().every;
        let left = every - cx.now() % every;
        let wait = match cx.config().rounds {
            Rounds::Synchronous => left..=left,
            Rounds::Continuous if is_first => 0..=every,
            Rounds::Continuous => every..=every,
        };
        cx.set_timer(Timer::Call, wait);
    }

    fn lose_interest(&mut self, cx: &mut Cx<'_, Epidemics>) {
        let mut rumours = core::mem::take(&mut self.rumours);
        rumours.retain_mut(|rumour| {
            let loses_interest = rumour.loses_interest(cx);
            if loses_interest {
                because(cx, || why::stops(cx, rumour.key));
                cx.note("epidemics.stops", &[("key", rumour.key.fact()), ("vain", Fact::count(rumour.vain))]);
            }
            !loses_interest
        });
        self.rumours = rumours;
    }

    fn drop_expired_certificates(&mut self, cx: &mut Cx<'_, Epidemics>) {
        let has_expired =
            |known: &StoredItem| known.item.value.is_none() && is_certificate_expired(cx, known.item.stamp);
        let old: Vec<Key> = self.known.iter().filter(|known| has_expired(known)).map(|known| known.item.key).collect();
        for key in old {
            trace!(cx, "discard-certificate", key.fact());
            because(cx, || why::forgets(cx, key));
            cx.persist(Write::Forget(key));
            cx.note("epidemics.forgets", &[("key", key.fact())]);
            self.known.retain(|known| known.item.key != key);
            self.rumours.retain(|rumour| rumour.key != key);
        }
    }

    /// Contacts a random peer if there is anything to push or pull.
    fn gossip(&mut self, cx: &mut Cx<'_, Epidemics>) {
        let (direction, before) = (cx.config().direction, round_start(cx));
        let message = match cx.config().spread {
            Dissemination::Rumour => {
                let rumours = if direction.pushes() { self.take_hot_rumours(before) } else { Rc::default() };
                trace!(cx, "gossip-rumours");
                trace!(cx, "has-rumours", rumours.len());
                if rumours.is_empty() {
                    trace!(cx, "is-pulling");
                }
                match (rumours.is_empty(), direction.pulls()) {
                    (true, false) => return,
                    (true, true) => Message::Ask { before },
                    (false, asks) => Message::Tell { rumours, before, asks },
                }
            }
            Dissemination::AntiEntropy => {
                let stamps = self.known.iter().filter(|known| known.since < before);
                let stamps: Rc<[(Key, Timestamp)]> = stamps.map(|known| (known.item.key, known.item.stamp)).collect();
                if stamps.is_empty() && !direction.pulls() {
                    return;
                }
                Message::Compare { stamps, before, direction }
            }
            Dissemination::DirectMail | Dissemination::Flood => return,
        };
        let peer = choose_peer(cx);
        match message {
            Message::Tell { .. } => trace!(cx, "send-push", peer),
            Message::Ask { .. } => trace!(cx, "send-pull", peer),
            _ => trace!(cx, "send-digest", peer),
        }
        if let Some(peer) = peer {
            because(cx, || why::contacts(cx, peer, &message));
            cx.send(peer, message);
        }
    }

    /// Returns the hot rumours that the node had before the round began, and counts them as sent.
    fn take_hot_rumours(&mut self, before: Time) -> Rc<[Item]> {
        let (known, monitor_events) = (&self.known, &mut self.deeds);
        let items = self.rumours.iter_mut().filter_map(|rumour| {
            let index = known.binary_search_by_key(&rumour.key, |known| known.item.key).ok()?;
            let known = known.get(index).filter(|known| known.since < before)?;
            rumour.record_sent();
            monitor_events.push(MonitorEvent::Sent(rumour.key, rumour.stamp));
            Some(known.item)
        });
        items.collect()
    }

    pub(super) fn on_message(&mut self, cx: &mut Cx<'_, Epidemics>, from: ProcessId, message: Message) {
        let is_contact = matches!(message, Message::Tell { .. } | Message::Ask { .. } | Message::Compare { .. });
        if is_contact && !self.accept_connection(cx) {
            trace!(cx, "busy", self.connections_accepted, cx.config().connections);
            because(cx, || Decision::cause(text!("epidemics.why.busy", from, limit = cx.config().connections)));
            let refused = if let Message::Tell { rumours, .. } = message { rumours } else { Rc::default() };
            cx.send(from, Message::Busy { refused });
            return;
        }
        match message {
            Message::Tell { rumours, before, asks } => {
                self.receive_rumours(cx, from, &rumours, before);
                if asks {
                    self.respond_to_pull(cx, from, before);
                }
            }
            Message::Ask { before } => self.respond_to_pull(cx, from, before),
            Message::Answer { rumours, before } => self.receive_rumours(cx, from, &rumours, before),
            Message::Feedback { heard } => {
                trace!(cx, "on-feedback");
                for (key, stamp, was_new) in heard.iter() {
                    if let Some(rumour) = self.rumour(*key, *stamp) {
                        trace!(cx, "feedback", key.fact(), *was_new);
                        rumour.record_feedback(*was_new);
                    }
                }
            }
            Message::Busy { refused } => self.on_busy(cx, &refused),
            Message::Compare { stamps, before, direction } => {
                self.resolve_difference(cx, from, &stamps, before, direction);
            }
            Message::Want { keys } => {
                trace!(cx, "update-request", from);
                let wanted = keys.iter().filter_map(|key| self.item(*key)).collect();
                self.send_items(cx, from, wanted);
            }
            Message::Update { items } => {
                trace!(cx, "update", from);
                for item in items.iter() {
                    self.receive(cx, from, *item, Time::MAX);
                }
            }
            Message::Mail(item) => {
                trace!(cx, "update", from);
                self.receive(cx, from, item, Time::MAX);
            }
        }
    }

    /// Handles a rejected connection. The contact does not count, and the node tries another peer if the hunt limit
    /// allows.
    fn on_busy(&mut self, cx: &mut Cx<'_, Epidemics>, refused: &[Item]) {
        for item in refused {
            self.deeds.push(MonitorEvent::Refused(item.key, item.stamp));
            if let Some(rumour) = self.rumour(item.key, item.stamp) {
                rumour.undo_sent();
            }
        }
        trace!(cx, "on-busy");
        trace!(cx, "may-hunt", self.hunts_left);
        if let Some(left) = self.hunts_left.checked_sub(1) {
            trace!(cx, "hunt");
            self.hunts_left = left;
            self.gossip(cx);
        }
    }

    fn rumour(&mut self, key: Key, stamp: Timestamp) -> Option<&mut Rumour> {
        self.rumours.iter_mut().find(|rumour| (rumour.key, rumour.stamp) == (key, stamp))
    }

    fn accept_connection(&mut self, cx: &Cx<'_, Epidemics>) -> bool {
        let limit = cx.config().connections;
        self.connections_accepted += 1;
        limit == 0 || self.connections_accepted <= limit
    }

    /// Receives rumours and, if feedback is enabled, reports which of them were new.
    fn receive_rumours(&mut self, cx: &mut Cx<'_, Epidemics>, from: ProcessId, rumours: &[Item], before: Time) {
        trace!(cx, "rumours", from);
        let heard: Rc<[(Key, Timestamp, bool)]> =
            rumours.iter().map(|item| (item.key, item.stamp, self.receive(cx, from, *item, before))).collect();
        if cx.config().feedback && !heard.is_empty() {
            trace!(cx, "send-feedback");
            cx.send(from, Message::Feedback { heard });
        }
    }

    /// Responds to a pull request with this node's hot rumours.
    fn respond_to_pull(&mut self, cx: &mut Cx<'_, Epidemics>, to: ProcessId, before: Time) {
        let rumours = self.take_hot_rumours(before);
        trace!(cx, "pull", to, rumours.len());
        if !rumours.is_empty() {
            trace!(cx, "send-rumours");
            cx.send(to, Message::Answer { rumours, before });
        }
    }

    /// Sends the items that are newer here and requests those that are newer at the peer (`ResolveDifference`, §1.3).
    fn resolve_difference(
        &mut self,
        cx: &mut Cx<'_, Epidemics>,
        from: ProcessId,
        remote: &[(Key, Timestamp)],
        before: Time,
        direction: Direction,
    ) {
        trace!(cx, "digest", from);
        let index_of = |key: &Key| remote.binary_search_by_key(key, |(other, _)| *other).ok();
        let remote_stamp = |key: Key| index_of(&key).and_then(|index| remote.get(index)).map(|(_, stamp)| *stamp);
        if direction.pulls() {
            let newer = self.known.iter().filter(|known| known.since < before);
            let newer = newer.filter(|known| remote_stamp(known.item.key).is_none_or(|stamp| known.item.stamp > stamp));
            let newer: Rc<[Item]> = newer.map(|known| known.item).collect();
            trace!(cx, "send-newer", newer.len());
            self.send_items(cx, from, newer);
        }
        if direction.pushes() {
            let is_newer =
                |(key, stamp): &&(Key, Timestamp)| self.get(*key).is_none_or(|known| *stamp > known.item.stamp);
            let keys: Rc<[Key]> = remote.iter().filter(is_newer).map(|(key, _)| *key).collect();
            trace!(cx, "request-newer", keys.len());
            if !keys.is_empty() {
                cx.send(from, Message::Want { keys });
            }
        }
    }

    fn send_items(&mut self, cx: &mut Cx<'_, Epidemics>, to: ProcessId, items: Rc<[Item]>) {
        if !items.is_empty() {
            self.deeds.extend(items.iter().map(|item| MonitorEvent::Sent(item.key, item.stamp)));
            cx.send(to, Message::Update { items });
        }
    }
}

/// Returns the local start time of the current round. With continuous rounds it is `Time::MAX`, so every update is
/// eligible.
fn round_start(cx: &Cx<'_, Epidemics>) -> Time {
    match cx.config().rounds {
        Rounds::Synchronous => cx.now() - cx.now() % cx.config().every,
        Rounds::Continuous => Time::MAX,
    }
}
