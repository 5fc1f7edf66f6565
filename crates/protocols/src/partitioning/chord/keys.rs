//! Key storage. An owner periodically refreshes the replicas on its successors. A node whose replica is no longer
//! refreshed stores it again through a lookup, and only then deletes it.

use super::lookup::Goal;
use super::node::{Deed, Message, Node};
use super::{Chord, Config, Mutant};
use crate::blocks::kv::Key;
use crate::blocks::register::{Op, Reply};
use crate::partitioning::dht;
use crate::partitioning::dht::Item;
use consistory_kernel::{Answer, Cx, Fact, MarkKind, ProcessId, Request};

/// The number of stabilisation rounds without a refresh after which a replica counts as misplaced.
const STRAY: u8 = 3;

/// A stored replica of a key.
#[derive(Clone, Debug, Hash)]
pub(super) struct Held {
    pub(super) item: Item,
    age: u8,
}

impl Node {
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_, Chord>, &Request { client, serial, op }: &Request<Chord>) {
        if !self.is_member() {
            return cx.reply(client, serial, Answer::Redirect(None));
        }
        cx.note(
            "chord.hashes",
            &[("key", op.key().fact()), ("place", Fact::count(super::degrees(dht::place_of(op.key()))))],
        );
        let goal = match op {
            Op::Read(key) => Goal::Get(key, (client, serial)),
            Op::Write(key, value) => Goal::Put(key, Item { written: cx.now(), value }, Some((client, serial))),
        };
        self.search(cx, goal);
    }

    pub(super) fn on_done(&mut self, cx: &mut Cx<'_, Chord>, number: u32, value: Option<i64>) {
        match self.finish(cx, number).map(|search| search.goal) {
            Some(Goal::Get(_, (client, serial))) => cx.reply(client, serial, Answer::Done(Reply::Read(value))),
            Some(Goal::Put(key, item, Some((client, serial)))) => {
                cx.mark(MarkKind::Commit, "chord.stored", &[("key", key.fact())]);
                self.deeds.0.push(Deed::Acknowledged(key, item));
                cx.reply(client, serial, Answer::Done(Reply::Written));
            }
            Some(Goal::Put(key, _, None)) => {
                self.keys.remove(&key);
                self.deeds.0.push(Deed::Changed);
            }
            _ => {}
        }
    }

    /// Stores or refreshes a replica, and cancels any pending attempt to move it elsewhere.
    pub(super) fn keep(&mut self, key: Key, item: Item) {
        let had = self.keys.get(&key).map(|held| held.item);
        if had < Some(item) {
            self.deeds.0.push(Deed::Changed);
        }
        self.keys.insert(key, Held { item: had.unwrap_or(item).max(item), age: 0 });
        self.searches.retain(|_, search| !matches!(search.goal, Goal::Put(given, _, None) if given == key));
    }

    pub(super) fn on_keys(&mut self, cx: &mut Cx<'_, Chord>, from: ProcessId, keys: &[(Key, Item)]) {
        let before = self.keys.len();
        for (key, item) in keys {
            self.keep(*key, *item);
        }
        let new = self.keys.len() - before;
        self.deeds.0.extend((0..new).map(|_| Deed::Received));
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
        self.predecessor.is_some_and(|before| config.is_within(before, dht::place_of(key), me))
    }

    /// Sends the keys that `filter` selects. Its argument is whether this node owns the key.
    pub(super) fn send_keys(&self, cx: &mut Cx<'_, Chord>, to: ProcessId, wanted: fn(bool) -> bool) {
        let keys = self.keys.iter().filter(|(key, _)| wanted(self.owns(cx.config(), cx.me(), **key)));
        let keys: Vec<_> = keys.map(|(key, held)| (*key, held.item)).collect();
        if !keys.is_empty() && to != cx.me() {
            cx.send(to, Message::Keys(keys));
        }
    }

    /// Transfers all keys that this node does not own to a new predecessor, which is closer to them.
    pub(super) fn hand_over(&mut self, cx: &mut Cx<'_, Chord>, predecessor: ProcessId) {
        self.send_keys(cx, predecessor, |is_own| !is_own);
        if cx.is_off(Mutant::HandOverBeforeCopy) {
            self.keys.retain(|key, _| cx.config().is_within(predecessor, dht::place_of(*key), cx.me()));
        }
    }

    pub(super) fn tend_keys(&mut self, cx: &mut Cx<'_, Chord>) {
        for next in self.successors.iter().take(cx.config().copies() - 1) {
            self.send_keys(cx, *next, |is_own| is_own);
        }
        for key in self.keys.keys().copied().collect::<Vec<_>>() {
            let is_own = self.owns(cx.config(), cx.me(), key);
            let Some(held) = self.keys.get_mut(&key) else { continue };
            held.age = if is_own { 0 } else { held.age.saturating_add(1) };
            let goal = Goal::Put(key, held.item, None);
            if held.age >= STRAY
                && self.searches.len() < 4 * dht::AT_ONCE
                && self.searches.values().all(|search| search.goal != goal)
            {
                self.search(cx, goal);
            }
        }
    }
}
