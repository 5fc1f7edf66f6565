//! Key storage. An owner periodically refreshes the replicas on its successors. A node whose replica is no longer
//! refreshed stores it again through a lookup, and only then deletes it.

use super::lookup::Purpose;
use super::node::{Message, MonitorEvent, Node};
use super::{Chord, Config, Cx, Mutant};
use crate::dht;
use crate::dht::Item;
use consistory_kernel::{Fact, MarkKind, ProcessId, Request, Response, trace};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::{Op, Reply};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

/// The number of stabilisation rounds without a refresh after which a replica counts as misplaced.
const MISPLACED_AFTER_ROUNDS: u8 = 3;

/// A stored replica of a key.
#[derive(Clone, Debug, Hash)]
pub(super) struct Replica {
    pub(super) item: Item,
    age: u8,
    /// Whether it came only as a backup from a leaving node, and so does not count as moved.
    is_backup: bool,
}

impl Node {
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, &Request { client, serial, op }: &Request<Chord>) {
        if !self.is_member() {
            because(cx, || Decision::cause(text!("chord.why.outside")).for_request(client, serial));
            return cx.reply(client, serial, Response::Redirect(None));
        }
        let position = dht::key_position(op.key());
        let (note, place) = cx.config().note_at(position, "chord.hashes", "chord.hashes_id");
        cx.note(note, &[("key", op.key().fact()), place]);
        let hashes = || text!("chord.why.hashes", key = op.key().to_string(), id = cx.config().space.shown(position));
        because(cx, || Decision::cause(hashes()).for_request(client, serial));
        let purpose = match op {
            Op::Read(key) => Purpose::Get(key, (client, serial)),
            Op::Write(key, value) => Purpose::Put(key, Item { written: cx.now(), value }, Some((client, serial))),
        };
        self.start_lookup(cx, purpose);
    }

    pub(super) fn on_done(&mut self, cx: &mut Cx<'_>, number: u32, value: Option<i64>) {
        trace!(cx, "done");
        let finished = self.finish_lookup(cx, number).inspect(|_| trace!(cx, "finish"));
        match finished.map(|lookup| lookup.purpose) {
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
        self.keys.insert(key, Replica { item: existing.unwrap_or(item).max(item), age: 0, is_backup: false });
        let moves_key = |purpose| matches!(purpose, Purpose::Put(moved, _, None) if moved == key);
        self.pending_lookups.retain(|_, lookup| !moves_key(lookup.purpose));
    }

    /// Stores the keys of a leaving node that is not the predecessor. Like other misplaced replicas, they are deleted
    /// once they have been stored again through a lookup.
    pub(super) fn store_backups(&mut self, keys: &[(Key, Item)]) {
        for (key, item) in keys {
            let is_backup = self.lacks(*key);
            self.store_replica(*key, *item);
            if let Some(replica) = self.keys.get_mut(key) {
                replica.is_backup = is_backup;
            }
        }
    }

    /// Returns whether this node has at most a backup of a key.
    fn lacks(&self, key: Key) -> bool {
        self.keys.get(&key).is_none_or(|replica| replica.is_backup)
    }

    pub(super) fn receive_keys(&mut self, cx: &mut Cx<'_>, from: ProcessId, keys: &[(Key, Item)]) {
        trace!(cx, "keys");
        trace!(cx, "store-keys");
        let new = keys.iter().filter(|(key, _)| self.lacks(*key)).count();
        let owned = || keys.iter().filter(|(key, _)| self.lacks(*key) && self.owns(cx.config(), cx.me(), *key)).count();
        if new > 0 && owned() > 0 {
            because(cx, || Decision::step(text!("chord.why.takes_over", from, count = owned())).on_card());
        }
        for (key, item) in keys {
            self.store_replica(*key, *item);
        }
        self.monitor_events.0.extend((0..new).map(|_| MonitorEvent::Received));
        if new > 0 {
            cx.note("chord.receives", &[("from", Fact::Process(from)), ("count", Fact::count(new))]);
        }
    }

    /// Stores replicas, and returns to the sender those of which this node has a newer version.
    pub(super) fn on_keys(&mut self, cx: &mut Cx<'_>, from: ProcessId, keys: &[(Key, Item)]) {
        self.receive_keys(cx, from, keys);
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
    fn send_keys(&self, cx: &mut Cx<'_>, to: ProcessId, filter: fn(bool) -> bool) {
        let keys = self.keys.iter().filter(|(key, _)| filter(self.owns(cx.config(), cx.me(), **key)));
        let keys: Vec<_> = keys.map(|(key, replica)| (*key, replica.item)).collect();
        if !keys.is_empty() && to != cx.me() {
            cx.send(to, Message::Keys(keys));
        }
    }

    /// Transfers all keys that this node does not own to a new predecessor, which is closer to them.
    pub(super) fn hand_over(&mut self, cx: &mut Cx<'_>, predecessor: ProcessId) {
        self.send_keys(cx, predecessor, |is_own| !is_own);
        if cx.has_mutant(Mutant::HandOverBeforeCopy) {
            self.keys.retain(|key, _| cx.config().is_within(predecessor, dht::key_position(*key), cx.me()));
        }
    }

    /// Sends all keys to the successor, and backups to other nodes in case the successor leaves before they arrive.
    pub(super) fn hand_over_all(&self, cx: &mut Cx<'_>) {
        let keys: Vec<_> = self.keys.iter().map(|(key, replica)| (*key, replica.item)).collect();
        if keys.is_empty() {
            return;
        }
        let known = self.successors.iter().copied().chain(self.predecessor).chain(self.fingers);
        for (index, recipient) in dht::hand_over_recipients(cx, known).into_iter().enumerate() {
            cx.send(recipient, Message::HandOver { keys: keys.clone(), is_backup: index > 0 });
        }
    }

    pub(super) fn maintain_keys(&mut self, cx: &mut Cx<'_>) {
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
