//! Gossip rounds: each node contacts a random peer, and the two exchange updates.

use super::item::{Item, Known, Stamp, Write};
use super::message::Message;
use super::node::{Deed, Node, is_old};
use super::rumours::Rumour;
use super::{Direction, Epidemics, Rounds, Spread, Timer};
use crate::blocks::kv::Key;
use consistory_kernel::{Cx, Fact, ProcessId, Time};
use std::rc::Rc;

/// The number of random draws before peer selection falls back to listing the current members.
const DRAWS: u32 = 32;

/// Selects a peer uniformly at random among those that are cluster members.
fn partner(cx: &mut Cx<'_, Epidemics>) -> Option<ProcessId> {
    let (peers, me, nodes) = (cx.config().peers, cx.me(), cx.nodes());
    let count = u32::from(peers.count(me, nodes));
    for _ in 0..DRAWS.min(count.saturating_mul(DRAWS)) {
        let place = u16::try_from(cx.choose("peer", count)).unwrap_or(0);
        let peer = peers.nth(me, nodes, place);
        if cx.is_member(peer) {
            return Some(peer);
        }
    }
    let there: Vec<ProcessId> = peers.of(me, nodes).filter(|peer| cx.is_member(*peer)).collect();
    let count = u32::try_from(there.len()).unwrap_or(0);
    (count > 0).then(|| there[cx.choose("peer", count) as usize])
}

impl Node {
    /// Evaluates the finished round, drops expired death certificates, and starts the next exchange.
    pub(super) fn on_round(&mut self, cx: &mut Cx<'_, Epidemics>) {
        self.taken = 0;
        self.hunts = cx.config().hunt;
        self.lose_interest(cx);
        self.forget_certificates(cx);
        self.call(cx);
        Self::wait(cx, false);
    }

    /// Schedules the next round: at the next global round boundary, or one interval from now.
    pub(super) fn wait(cx: &mut Cx<'_, Epidemics>, is_first: bool) {
        let every = cx.config().every;
        let wait = match cx.config().rounds {
            Rounds::Synchronous => {
                let left = every - cx.now() % every;
                left..=left
            }
            Rounds::Continuous if is_first => 0..=every,
            Rounds::Continuous => every..=every,
        };
        cx.set_timer(Timer::Call, wait);
    }

    fn lose_interest(&mut self, cx: &mut Cx<'_, Epidemics>) {
        let mut rumours = core::mem::take(&mut self.rumours);
        rumours.retain_mut(|rumour| {
            let cools = rumour.cools(cx);
            if cools {
                cx.note(
                    "epidemics.stops",
                    &[("key", rumour.key.fact()), ("vain", Fact::Number(i64::from(rumour.vain)))],
                );
            }
            !cools
        });
        self.rumours = rumours;
    }

    fn forget_certificates(&mut self, cx: &mut Cx<'_, Epidemics>) {
        let has_expired = |known: &Known| known.item.value.is_none() && is_old(cx, known.item.stamp);
        let old: Vec<Key> = self.known.iter().filter(|known| has_expired(known)).map(|known| known.item.key).collect();
        for key in old {
            cx.persist(Write::Forget(key));
            cx.note("epidemics.forgets", &[("key", key.fact())]);
            self.known.retain(|known| known.item.key != key);
            self.rumours.retain(|rumour| rumour.key != key);
        }
    }

    /// Contacts a random peer if there is anything to push or pull.
    fn call(&mut self, cx: &mut Cx<'_, Epidemics>) {
        let (direction, before) = (cx.config().direction, round_start(cx));
        let message = match cx.config().spread {
            Spread::Rumour => {
                let rumours = if direction.pushes() { self.spread(before) } else { Rc::default() };
                match (rumours.is_empty(), direction.pulls()) {
                    (true, false) => return,
                    (true, true) => Message::Ask { before },
                    (false, asks) => Message::Tell { rumours, before, asks },
                }
            }
            Spread::AntiEntropy => {
                let stamps = self.known.iter().filter(|known| known.since < before);
                let stamps: Rc<[(Key, Stamp)]> = stamps.map(|known| (known.item.key, known.item.stamp)).collect();
                if stamps.is_empty() && !direction.pulls() {
                    return;
                }
                Message::Compare { stamps, before, direction }
            }
            Spread::DirectMail | Spread::Flood => return,
        };
        if let Some(peer) = partner(cx) {
            cx.send(peer, message);
        }
    }

    /// Returns the hot rumours that the node had before the round began, and counts them as sent.
    fn spread(&mut self, before: Time) -> Rc<[Item]> {
        let (known, deeds) = (&self.known, &mut self.deeds);
        let told = self.rumours.iter_mut().filter_map(|rumour| {
            let place = known.binary_search_by_key(&rumour.key, |known| known.item.key).ok()?;
            let known = known.get(place).filter(|known| known.since < before)?;
            rumour.tell();
            deeds.push(Deed::Sent(rumour.key, rumour.stamp));
            Some(known.item)
        });
        told.collect()
    }

    pub(super) fn on_message(&mut self, cx: &mut Cx<'_, Epidemics>, from: ProcessId, message: Message) {
        let is_call = matches!(message, Message::Tell { .. } | Message::Ask { .. } | Message::Compare { .. });
        if is_call && !self.takes_call(cx) {
            let refused = if let Message::Tell { rumours, .. } = message { rumours } else { Rc::default() };
            cx.send(from, Message::Busy { refused });
            return;
        }
        match message {
            Message::Tell { rumours, before, asks } => {
                self.listen(cx, from, &rumours, before);
                if asks {
                    self.answer(cx, from, before);
                }
            }
            Message::Ask { before } => self.answer(cx, from, before),
            Message::Answer { rumours, before } => self.listen(cx, from, &rumours, before),
            Message::Feedback { heard } => {
                for (key, stamp, was_news) in heard.iter() {
                    if let Some(rumour) = self.rumour(*key, *stamp) {
                        rumour.hear_back(*was_news);
                    }
                }
            }
            Message::Busy { refused } => self.on_busy(cx, &refused),
            Message::Compare { stamps, before, direction } => self.compare(cx, from, &stamps, before, direction),
            Message::Want { keys } => {
                let wanted = keys.iter().filter_map(|key| self.known(*key)).map(|known| known.item).collect();
                self.update(cx, from, wanted);
            }
            Message::Update { items } => {
                for item in items.iter() {
                    self.hear(cx, from, *item, Time::MAX);
                }
            }
            Message::Mail(item) => {
                self.hear(cx, from, item, Time::MAX);
            }
        }
    }

    /// Handles a rejected connection. The contact does not count, and the node tries another peer if the hunt limit
    /// allows.
    fn on_busy(&mut self, cx: &mut Cx<'_, Epidemics>, refused: &[Item]) {
        for item in refused {
            self.deeds.push(Deed::Refused(item.key, item.stamp));
            if let Some(rumour) = self.rumour(item.key, item.stamp) {
                rumour.take_back();
            }
        }
        if let Some(left) = self.hunts.checked_sub(1) {
            self.hunts = left;
            self.call(cx);
        }
    }

    fn rumour(&mut self, key: Key, stamp: Stamp) -> Option<&mut Rumour> {
        self.rumours.iter_mut().find(|rumour| (rumour.key, rumour.stamp) == (key, stamp))
    }

    fn takes_call(&mut self, cx: &Cx<'_, Epidemics>) -> bool {
        let most = cx.config().connections;
        self.taken += 1;
        most == 0 || self.taken <= most
    }

    /// Receives rumours and, if feedback is enabled, reports which of them were new.
    fn listen(&mut self, cx: &mut Cx<'_, Epidemics>, from: ProcessId, rumours: &[Item], before: Time) {
        let heard: Rc<[(Key, Stamp, bool)]> =
            rumours.iter().map(|item| (item.key, item.stamp, self.hear(cx, from, *item, before))).collect();
        if cx.config().feedback && !heard.is_empty() {
            cx.send(from, Message::Feedback { heard });
        }
    }

    /// Responds to a pull request with this node's hot rumours.
    fn answer(&mut self, cx: &mut Cx<'_, Epidemics>, to: ProcessId, before: Time) {
        let rumours = self.spread(before);
        if !rumours.is_empty() {
            cx.send(to, Message::Answer { rumours, before });
        }
    }

    /// Sends the items that are newer here and requests those that are newer at the peer (`ResolveDifference`, §1.3).
    fn compare(
        &mut self,
        cx: &mut Cx<'_, Epidemics>,
        from: ProcessId,
        theirs: &[(Key, Stamp)],
        before: Time,
        direction: Direction,
    ) {
        let place = |key: &Key| theirs.binary_search_by_key(key, |(other, _)| *other).ok();
        let stamp_there = |key: Key| place(&key).and_then(|place| theirs.get(place)).map(|(_, stamp)| *stamp);
        if direction.pulls() {
            let newer = self.known.iter().filter(|known| known.since < before);
            let newer = newer.filter(|known| stamp_there(known.item.key).is_none_or(|stamp| known.item.stamp > stamp));
            let newer = newer.map(|known| known.item).collect();
            self.update(cx, from, newer);
        }
        if direction.pushes() {
            let is_newer =
                |(key, stamp): &&(Key, Stamp)| self.known(*key).is_none_or(|known| *stamp > known.item.stamp);
            let keys: Rc<[Key]> = theirs.iter().filter(is_newer).map(|(key, _)| *key).collect();
            if !keys.is_empty() {
                cx.send(from, Message::Want { keys });
            }
        }
    }

    fn update(&mut self, cx: &mut Cx<'_, Epidemics>, to: ProcessId, items: Rc<[Item]>) {
        if !items.is_empty() {
            self.deeds.extend(items.iter().map(|item| Deed::Sent(item.key, item.stamp)));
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
