//! Key storage. An owner periodically refreshes the replicas on its successors. A node whose replica is no longer
//! refreshed stores it again through a lookup, and only then deletes it.

use super::lookup::Purpose;
use super::node::{Message, MonitorEvent, Node};
use super::{Chord, Config, Mutant};
use crate::blocks::kv::Key;
use crate::blocks::register::{Op, Reply};
use crate::partitioning::dht;
use crate::partitioning::dht::Item;
use consistory_kernel::{Cx, Fact, MarkKind, ProcessId, Request, Response};

/// The number of stabilisation rounds without a refresh after which a replica counts as misplaced.
const MISPLACED_AFTER_ROUNDS: u8 = 3;

/// A stored replica of a key.
#[derive(Clone, Debug, Hash)]
pub(super) struct Replica {
    pub(super) item: Item,
    age: u8,
}

impl Node {
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_, Chord>, &Request { client, serial, op }: &Request<Chord>) {
        if !self.is_member() {
            return cx.reply(client, serial, Response::Redirect(None));
        }
        cx.note(
            "chord.hashes",
            &[("key", op.key().fact()), ("place", Fact::count(super::degrees(dht::key_position(op.key()))))],
        );
        let purpose = match op {
            Op::Read(key) => Purpose::Get(key, (client, serial)),
            Op::Write(key, value) => Purpose::Put(key, Item { written: cx.now(), value }, Some((client, serial))),
        };
        self.start_lookup(cx, purpose);
    }

    pub(super) fn on_done(&mut self, cx: &mut Cx<'_, Chord>, number: u32, value: Option<i64>) {
        match self.finish_lookup(cx, number).map(|lookup| lookup.purpose) {
            Some(Purpose::Get(_, (client, serial))) => cx.reply(client, serial, Response::Done(Reply::Read(value))),
            Some(Purpose::Put(key, item, Some((client, serial)))) => {
                cx.mark(MarkKind::Commit, "chord.stored", &[("key", key.fact())]);
                self.monitor_events.0.push(MonitorEvent::Acknowledged(key, item));
                cx.reply(client, serial, Response::Done(Reply::Written));
            }
            Some(Purpose::Put(key, _, None)) => {
                self.keys.remove(&key);
                self.monitor_events.0.push(MonitorEvent::Changed);
            }
            _ => {}
        }
    }

    /// Stores or refreshes a replica, and cancels any pending attempt to move it elsewhere.
    pub(super) fn store_replica(&mut self, key: Key, item: Item) {
        let existing = self.keys.get(&key).map(|replica| replica.item);
        if existing < Some(item) {
            self.monitor_events.0.push(MonitorEvent::Changed);
        }
        self.keys.insert(key, Replica { item: existing.unwrap_or(item).max(item), age: 0 });
        self.pending_lookups
            .retain(|_, lookup| !matches!(lookup.purpose, Purpose::Put(moved, _, None) if moved == key));
    }

    pub(super) fn on_keys(&mut self, cx: &mut Cx<'_, Chord>, from: ProcessId, keys: &[(Key, Item)]) {
        let before = self.keys.len();
        for (key, item) in keys {
            self.store_replica(*key, *item);
        }
        let new = self.keys.len() - before;
        self.monitor_events.0.extend((0..new).map(|_| MonitorEvent::Received));
        if new > 0 {
            cx.note("chord.receives", &[("from", Fact::Process(from)), ("count", Fact::count(new))]);
        }
        let newer = |(key, item): &(Key, Item)| Some((*key, self.keys.get(key)?.item)).filter(|(_, own)| own > item);
        let newer: Vec<_> = keys.iter().filter_map(newer).collect();
        if !newer.is_empty() {
            cx.send(from, Message::Keys(newer));
        }
    }

    pub(super) fn owns(&self, config: &Config, me: ProcessId, key: Key) -> bool {
        self.predecessor.is_some_and(|before| config.is_within(before, dht::key_position(key), me))
    }

    /// Sends the keys that `filter` selects. Its argument is whether this node owns the key.
    pub(super) fn send_keys(&self, cx: &mut Cx<'_, Chord>, to: ProcessId, filter: fn(bool) -> bool) {
        let keys = self.keys.iter().filter(|(key, _)| filter(self.owns(cx.config(), cx.me(), **key)));
        let keys: Vec<_> = keys.map(|(key, replica)| (*key, replica.item)).collect();
        if !keys.is_empty() && to != cx.me() {
            cx.send(to, Message::Keys(keys));
        }
    }

    /// Transfers all keys that this node does not own to a new predecessor, which is closer to them.
    pub(super) fn hand_over(&mut self, cx: &mut Cx<'_, Chord>, predecessor: ProcessId) {
        self.send_keys(cx, predecessor, |is_own| !is_own);
        if cx.has_mutant(Mutant::HandOverBeforeCopy) {
            self.keys.retain(|key, _| cx.config().is_within(predecessor, dht::key_position(*key), cx.me()));
        }
    }

    pub(super) fn maintain_keys(&mut self, cx: &mut Cx<'_, Chord>) {
        for next in self.successors.iter().take(cx.config().replication_factor() - 1) {
            self.send_keys(cx, *next, |is_own| is_own);
        }
        for key in self.keys.keys().copied().collect::<Vec<_>>() {
            let is_own = self.owns(cx.config(), cx.me(), key);
            let Some(replica) = self.keys.get_mut(&key) else { continue };
            replica.age = if is_own { 0 } else { replica.age.saturating_add(1) };
            let purpose = Purpose::Put(key, replica.item, None);
            if replica.age >= MISPLACED_AFTER_ROUNDS
                && self.pending_lookups.len() < 4 * dht::CONCURRENT_LOOKUPS_MAX
                && self.pending_lookups.values().all(|lookup| lookup.purpose != purpose)
            {
                self.start_lookup(cx, purpose);
            }
        }
    }
}
