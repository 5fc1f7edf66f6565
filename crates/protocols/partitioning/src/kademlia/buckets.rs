//! The k-buckets (§2.2). Bucket i holds contacts that share exactly i leading bits with the node.
//!
//! A contact that stops responding is flagged as stale, and removed only to make room for a replacement (§4.1). A node
//! that is disconnected for a while therefore keeps its routing table.

use super::lookup::Purpose;
use super::node::{Message, MonitorEvent, Node, Timer};
use super::{Cx, Mutant};
use crate::dht;
use consistory_kernel::{Fact, ProcessId, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use core::cmp::Reverse;

/// The number of consecutive timeouts after which a contact is stale (§4.1).
const STALE_AFTER_TIMEOUTS: u8 = 5;

impl Node {
    /// Fills each bucket with up to k random nodes from its subtree, as in a long-running network.
    pub(super) fn fill_buckets(&mut self, cx: &mut Cx<'_>) {
        let config = cx.config().clone();
        for bucket in 0..32 {
            let subtree = config.subtree(config.position(cx.me()) ^ 1 << (31 - bucket), bucket + 1);
            let full = self.contacts.len() + config.k as usize;
            for _ in 0..subtree.len().min(config.k as usize) {
                let (before, after) = subtree.split_at(cx.random_index(subtree.len()));
                let known = &self.contacts[full - config.k as usize..];
                let mut candidates = after.iter().chain(before).map(|(_, id)| *id);
                let new = candidates.find(|id| id.0 < config.ids.founders && !known.contains(id));
                self.contacts.extend(new);
            }
        }
    }

    /// Updates the routing table for the sender of a message. `may_ping` is false for pings and pongs, which could
    /// otherwise trigger each other forever.
    pub(super) fn observe_contact(&mut self, cx: &mut Cx<'_>, sender: ProcessId, may_ping: bool) {
        if sender == cx.me() {
            return;
        }
        if self.pinged.remove(&sender).is_some() {
            cx.cancel_timer(Timer::Ping(sender));
        }
        let is_responsive = self.timeouts.remove(&sender).is_none() && self.contacts.contains(&sender);
        self.contacts.retain(|known| *known != sender);
        let bucket = cx.config().bucket(cx.me(), sender);
        let others = self.contacts.iter().copied().filter(|known| cx.config().bucket(cx.me(), *known) == bucket);
        let count = others.clone().count();
        let is_full = count >= cx.config().k as usize;
        trace!(cx, "seen", sender);
        trace!(cx, "is-full", count, cx.config().k);
        // The least recently seen of the contacts with the most timeouts.
        if let Some(oldest) = others.min_by_key(|known| Reverse(self.timeouts.get(known))).filter(|_| is_full) {
            trace!(cx, "oldest", oldest);
            if !cx.has_mutant(Mutant::EvictOldest) {
                if may_ping && self.pinged.insert(oldest, sender).is_none() {
                    trace!(cx, "probe");
                    let probes = || text!("kademlia.why.probes", old = oldest, new = sender, k = cx.config().k);
                    because(cx, || Decision::cause(probes()).for_peer(oldest));
                    self.probe(cx, oldest);
                }
                trace!(cx, "keep");
                return;
            }
            because(cx, || Decision::step(text!("kademlia.why.evicts_unasked", old = oldest, new = sender)).on_card());
            self.evict(cx, oldest);
        }
        // A contact that was unresponsive may have restarted without its keys.
        if !is_responsive {
            self.table_changed_at = Unhashed(cx.now());
            trace!(cx, "replicate");
            self.replicate_to(cx, sender);
        }
        trace!(cx, "append");
        self.contacts.push(sender);
    }

    fn probe(&mut self, cx: &mut Cx<'_>, contact: ProcessId) {
        self.monitor_events.0.push(MonitorEvent::Probed(contact));
        cx.send(contact, Message::Ping);
        cx.set_timer_after(Timer::Ping(contact), cx.config().timeout);
    }

    /// Pings a contact again until it is stale, and then replaces it.
    pub(super) fn on_ping_timeout(&mut self, cx: &mut Cx<'_>, contact: ProcessId) {
        trace!(cx, "ping-timeout", contact);
        self.record_timeout(cx, contact);
        let Some(replacement) = self.pinged.remove(&contact) else { return };
        if self.contacts.contains(&replacement) || !self.contacts.contains(&contact) {
            return;
        }
        trace!(cx, "is-stale", self.timeouts.get(&contact).copied(), STALE_AFTER_TIMEOUTS);
        if self.is_stale(contact) {
            trace!(cx, "evict", replacement);
            let count = u32::from(STALE_AFTER_TIMEOUTS);
            let evicts = || text!("kademlia.why.evicts", old = contact, new = replacement, count);
            because(cx, || Decision::step(evicts()).suspecting(contact).on_card());
            self.evict(cx, contact);
            self.observe_contact(cx, replacement, false);
        } else {
            trace!(cx, "ping-again");
            self.pinged.insert(contact, replacement);
            self.probe(cx, contact);
        }
    }

    /// Counts an RPC that timed out, if its recipient is a contact.
    pub(super) fn record_timeout(&mut self, cx: &mut Cx<'_>, contact: ProcessId) {
        if !self.contacts.contains(&contact) || self.is_stale(contact) {
            return;
        }
        *self.timeouts.entry(contact).or_default() += 1;
        self.table_changed_at = Unhashed(cx.now());
        if self.is_stale(contact) {
            cx.note("kademlia.flags", &[("other", Fact::Process(contact))]);
        }
    }

    fn evict(&mut self, cx: &mut Cx<'_>, contact: ProcessId) {
        self.contacts.retain(|known| *known != contact);
        self.timeouts.remove(&contact);
        self.monitor_events.0.push(MonitorEvent::Evicted(contact));
        cx.note("kademlia.evicts", &[("other", Fact::Process(contact))]);
    }

    /// Returns the k contacts closest to `position`. Stale contacts are included only if there are too few others.
    pub(super) fn closest(&mut self, cx: &Cx<'_>, position: u32) -> Vec<ProcessId> {
        self.monitor_events.0.push(MonitorEvent::Consulted(position));
        let rank = |id: &ProcessId| (self.is_stale(*id), cx.config().position(*id) ^ position, *id);
        let mut all: Vec<_> = self.contacts.iter().map(rank).collect();
        all.sort_unstable();
        all.into_iter().take(cx.config().k as usize).map(|(.., id)| id).collect()
    }

    pub(super) fn is_stale(&self, contact: ProcessId) -> bool {
        self.timeouts.get(&contact) == Some(&STALE_AFTER_TIMEOUTS)
    }

    /// Iterates over the contacts whose last RPC did not time out, least recently seen first.
    pub(super) fn responsive_contacts(&self) -> impl DoubleEndedIterator<Item = ProcessId> {
        self.contacts.iter().copied().filter(|id| !self.timeouts.contains_key(id))
    }

    /// Returns the bucket index of the closest contact.
    pub(super) fn depth(&self, cx: &Cx<'_>) -> u32 {
        self.contacts.iter().map(|id| cx.config().bucket(cx.me(), *id)).max().unwrap_or(0)
    }

    /// Refreshes a bucket by looking up a random identifier in its range.
    pub(super) fn refresh(&mut self, cx: &mut Cx<'_>, bucket: u32) {
        let away = (dht::random_position(cx) | 1 << 31) >> bucket;
        self.start_lookup(cx, cx.config().position(cx.me()) ^ away, Purpose::Refresh);
    }
}
