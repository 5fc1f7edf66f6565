//! The k-buckets (§2.2). Bucket i holds contacts that share exactly i leading bits with the node.

use super::lookup::Purpose;
use super::node::{Message, MonitorEvent, Node, Timer};
use super::{Kademlia, Mutant};
use crate::partitioning::dht;
use consistory_kernel::{Cx, Fact, ProcessId};

impl Node {
    /// Fills each bucket with up to k random nodes from its subtree, as in a long-running network.
    pub(super) fn fill_buckets(&mut self, cx: &mut Cx<'_, Kademlia>) {
        let config = cx.config().clone();
        for bucket in 0..32 {
            let subtree = config.subtree(config.position(cx.me()) ^ 1 << (31 - bucket), bucket + 1);
            let full = self.contacts.len() + config.k as usize;
            for _ in 0..subtree.len().min(config.k as usize) {
                let (before, after) = subtree.split_at(cx.random_index(subtree.len()));
                let known = &self.contacts[full - config.k as usize..];
                let new = after
                    .iter()
                    .chain(before)
                    .map(|(_, id)| *id)
                    .find(|id| id.0 < config.ids.founders && !known.contains(id));
                self.contacts.extend(new);
            }
        }
    }

    /// Updates the routing table for the sender of a message. `may_ping` is false for pings and pongs, which could
    /// otherwise trigger each other forever.
    pub(super) fn observe_contact(&mut self, cx: &mut Cx<'_, Kademlia>, sender: ProcessId, may_ping: bool) {
        if sender == cx.me() {
            return;
        }
        if self.pinged.remove(&sender).is_some() {
            cx.cancel_timer(Timer::Ping(sender));
        }
        let is_new = !self.contacts.contains(&sender);
        self.contacts.retain(|known| *known != sender);
        let bucket = cx.config().bucket(cx.me(), sender);
        let mut others = self.contacts.iter().copied().filter(|known| cx.config().bucket(cx.me(), *known) == bucket);
        if let Some(oldest) = others.next().filter(|_| others.count() + 1 >= cx.config().k as usize) {
            if !cx.has_mutant(Mutant::EvictOldest) {
                if may_ping && self.pinged.insert(oldest, sender).is_none() {
                    cx.send(oldest, Message::Ping);
                    cx.set_timer_after(Timer::Ping(oldest), cx.config().timeout);
                }
                return;
            }
            self.evict(cx, oldest);
        }
        if is_new {
            self.replicate_to(cx, sender);
        }
        self.contacts.push(sender);
    }

    /// Sends a new contact the keys for which it is among the k closest nodes and this node was the closest (§2.5).
    fn replicate_to(&self, cx: &mut Cx<'_, Kademlia>, new: ProcessId) {
        for (key, item) in self.keys.iter() {
            let distance = |id: ProcessId| cx.config().position(id) ^ dht::key_position(*key);
            let closer = |than| {
                self.contacts.iter().copied().chain([cx.me()]).filter(|id| distance(*id) < distance(than)).count()
            };
            if closer(cx.me()) == 0 && closer(new) < cx.config().k as usize {
                cx.send(new, Message::Store { key: *key, item: *item, request: None });
            }
        }
    }

    pub(super) fn evict(&mut self, cx: &mut Cx<'_, Kademlia>, contact: ProcessId) {
        let Some(index) = self.contacts.iter().position(|known| *known == contact) else { return };
        self.contacts.remove(index);
        self.monitor_events.0.push(MonitorEvent::Evicted(contact));
        cx.note("kademlia.evicts", &[("other", Fact::Process(contact))]);
    }

    /// Returns the k contacts closest to `position`.
    pub(super) fn closest(&mut self, cx: &Cx<'_, Kademlia>, position: u32) -> Vec<ProcessId> {
        self.monitor_events.0.push(MonitorEvent::Consulted(position));
        let mut all: Vec<_> = self.contacts.iter().map(|id| (cx.config().position(*id) ^ position, *id)).collect();
        all.sort_unstable();
        all.into_iter().take(cx.config().k as usize).map(|(_, id)| id).collect()
    }

    /// Returns the bucket index of the closest contact.
    pub(super) fn depth(&self, cx: &Cx<'_, Kademlia>) -> u32 {
        self.contacts.iter().map(|id| cx.config().bucket(cx.me(), *id)).max().unwrap_or(0)
    }

    /// Refreshes a bucket by looking up a random identifier in its range.
    pub(super) fn refresh(&mut self, cx: &mut Cx<'_, Kademlia>, bucket: u32) {
        let away = (dht::random_position(cx) | 1 << 31) >> bucket;
        self.start_lookup(cx, cx.config().position(cx.me()) ^ away, Purpose::Refresh);
    }
}
