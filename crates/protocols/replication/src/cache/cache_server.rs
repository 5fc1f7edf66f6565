//! The cache: its entries and leases and, with write-through or write-behind, its own accesses to the database.

use super::message::{Id, Message, Value, Write, value_fact};
use super::node::{Serials, Timer};
use super::strategy::Strategy;
use super::view::entry;
use super::{Cx, Mutant, PRIMARY, notes, why};
use consistory_kernel::{Fact, Map, ProcessId, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::collections::VecDeque;

/// The number of accesses that may wait for one key. Further requests are dropped, and their senders retry.
const QUEUE_MAX: usize = 128;

/// The permission to fill one key.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Lease {
    pub(super) token: Id,
    pub(super) holder: ProcessId,
}

/// An access to the database: an update if it has a write, and otherwise a query.
#[derive(Clone, Copy, Debug, Hash)]
struct Access {
    id: Id,
    write: Option<Write>,
    /// The server and request that wait for it. A write-behind flush has none.
    requester: Option<(ProcessId, Id)>,
}

/// What the last step did, for the statistics.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CacheOutcome {
    Hit(Key),
    Miss,
    SetRejected,
}

/// The state of the cache. A crash loses all of it.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct CacheServer {
    ids: Id,
    pub(super) entries: Map<Key, Value>,
    pub(super) leases: Map<Key, Lease>,
    /// The last acknowledged write of each key that waits for its flush timer.
    dirty: Map<Key, Write>,
    buffered: Serials,
    /// The accesses of each key. Only the first is in progress, so the database sees them in order.
    queues: Map<Key, VecDeque<Access>>,
    pub(super) outcome: Unhashed<Option<CacheOutcome>>,
}

impl CacheServer {
    pub(super) fn new(ids: Id) -> Self {
        Self { ids, ..Self::default() }
    }

    pub(super) fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        self.outcome.0 = None;
        match message {
            Message::Get(id, key) => self.on_get(cx, from, id, key),
            Message::Set { key, value, token } => self.on_set(cx, from, key, value, token),
            Message::Put(id, write) => self.on_put(cx, from, id, write),
            Message::Delete(id, key) => {
                self.invalidate(cx, from, key);
                cx.send(from, Message::Ack(id));
            }
            Message::Invalidate { keys, position } => {
                for key in keys {
                    self.invalidate(cx, from, key);
                }
                cx.send(from, Message::Invalidated(position));
            }
            Message::Result(id, value) => self.on_result(cx, id, value),
            Message::Evict(key) => self.evict(cx, key, why::EVICTS),
            _ => {}
        }
    }

    pub(super) fn on_timer(&mut self, cx: &mut Cx<'_>, timer: Timer) {
        self.outcome.0 = None;
        match timer {
            Timer::Expiry(key) if self.leases.contains_key(&key) => self.evict(cx, key, why::LEASE_EXPIRES),
            Timer::Expiry(key) => self.evict(cx, key, notes::EXPIRES),
            Timer::Flush(key) => self.flush(cx, key),
            Timer::Access(key) => self.access(cx, key),
            Timer::Retry(_) | Timer::Sleep(_) | Timer::Replicate | Timer::Invalidate => {}
        }
    }

    /// Returns the acknowledged writes that have not been sent to the database.
    pub(super) fn unsent(&self) -> impl Iterator<Item = Write> {
        self.dirty.values().copied()
    }

    /// Returns the acknowledged writes that have been sent to the database, which has not responded.
    pub(super) fn flushing(&self) -> impl Iterator<Item = Write> {
        self.queues.values().flatten().filter(|access| access.requester.is_none()).filter_map(|access| access.write)
    }

    pub(super) fn is_dirty(&self, key: Key) -> bool {
        self.unsent().chain(self.flushing()).any(|write| write.key == key)
    }

    /// Returns the keys that the cache has yet to write, or is writing.
    pub(super) fn written_keys(&self) -> impl Iterator<Item = Key> {
        let queued = self.queues.values().filter_map(|queue| queue.iter().find_map(|access| access.write));
        self.unsent().chain(queued).map(|write| write.key)
    }

    /// Returns the keys that the cache is querying.
    pub(super) fn queried_keys(&self) -> impl Iterator<Item = Key> {
        self.queues.iter().filter(|(_, queue)| queue[0].write.is_none()).map(|(key, _)| *key)
    }

    fn on_get(&mut self, cx: &mut Cx<'_>, from: ProcessId, id: Id, key: Key) {
        let facts = [("key", key.fact()), ("server", Fact::Process(from))];
        trace!(cx, "get", key.fact());
        trace!(cx, "is-cached");
        if let Some(value) = self.entries.get(&key) {
            trace!(cx, "hit", *value);
            because(cx, || why::hits(key, *value, from));
            self.outcome.0 = Some(CacheOutcome::Hit(key));
            return cx.send(from, Message::Hit(id, *value));
        }
        self.outcome.0 = Some(CacheOutcome::Miss);
        trace!(cx, "is-inline");
        if cx.config().strategy.is_inline() {
            trace!(cx, "read-through");
            cx.note(notes::MISSES, &facts);
            return self.enqueue(cx, key, None, Some((from, id)));
        }
        trace!(cx, "is-leased");
        if self.leases.contains_key(&key) {
            trace!(cx, "wait");
            self.outcome.0 = None;
            cx.note(notes::DEFERS, &facts);
            return cx.send(from, Message::Wait(id));
        }
        let token = cx.config().strategy.has_leases().then(|| self.ids.issue());
        if let Some(token) = token {
            trace!(cx, "grant", token.number);
            self.leases.insert(key, Lease { token, holder: from });
            cx.set_timer_after(Timer::Expiry(key), cx.config().lease);
        }
        trace!(cx, "miss");
        because(cx, || why::misses(cx, key, from));
        cx.note(if token.is_some() { notes::GRANTS } else { notes::MISSES }, &facts);
        cx.send(from, Message::Miss(id, token));
    }

    fn on_set(&mut self, cx: &mut Cx<'_>, from: ProcessId, key: Key, value: Value, token: Option<Id>) {
        let valid = self.leases.get(&key).map(|lease| lease.token);
        trace!(cx, "set", key.fact(), value);
        trace!(cx, "is-valid", token.map(|token| token.number), valid.map(|token| token.number));
        if token == valid || cx.has_mutant(Mutant::AnyToken) {
            trace!(cx, "fill");
            because(cx, || why::fills(cx, key, value, from, token == valid));
            self.store(cx, key, value);
        } else {
            self.outcome.0 = Some(CacheOutcome::SetRejected);
            because(cx, || why::rejects(key, value, from));
            cx.note(notes::REJECTS, &[("key", key.fact()), ("server", Fact::Process(from))]);
        }
    }

    fn on_put(&mut self, cx: &mut Cx<'_>, from: ProcessId, id: Id, write: Write) {
        trace!(cx, "put", write.key.fact(), write.value);
        trace!(cx, "is-through");
        if cx.config().strategy == Strategy::WriteThrough {
            trace!(cx, "write-through");
            return self.enqueue(cx, write.key, Some(write), Some((from, id)));
        }
        trace!(cx, "is-new-put");
        if !self.buffered.includes(&write) {
            trace!(cx, "overwrite");
            because(cx, || why::puts(write, from));
            self.buffered.record(&write);
            self.store(cx, write.key, Some(write.value));
            if cx.config().strategy == Strategy::WriteBehind {
                trace!(cx, "buffer");
                if self.dirty.insert(write.key, write).is_none() {
                    cx.set_timer_after(Timer::Flush(write.key), cx.config().flush_delay);
                }
            }
        }
        trace!(cx, "ack-put");
        cx.send(from, Message::Ack(id));
    }

    fn store(&mut self, cx: &mut Cx<'_>, key: Key, value: Value) {
        self.leases.remove(&key);
        if self.entries.insert(key, value) != Some(value) {
            cx.note(notes::STORES, &[("key", key.fact()), ("value", value_fact(value))]);
        }
        if cx.config().entries_expire() {
            cx.set_timer_after(Timer::Expiry(key), cx.config().ttl);
        } else {
            cx.cancel_timer(Timer::Expiry(key));
        }
    }

    fn invalidate(&mut self, cx: &mut Cx<'_>, from: ProcessId, key: Key) {
        trace!(cx, "invalidate", key.fact());
        let had_entry = self.entries.remove(&key).is_some();
        let had_lease = !cx.has_mutant(Mutant::KeepLease) && self.leases.remove(&key).is_some();
        because(cx, || why::invalidates(key, from, had_entry, had_lease));
        let note = match (had_entry, had_lease) {
            (true, _) => "cache.deletes",
            (false, true) => notes::REVOKES,
            (false, false) => notes::DELETES_NOTHING,
        };
        if had_entry || had_lease {
            cx.cancel_timer(Timer::Expiry(key));
        }
        cx.note(note, &[("key", key.fact()), ("server", Fact::Process(from))]);
    }

    fn evict(&mut self, cx: &mut Cx<'_>, key: Key, note: &'static str) {
        trace!(cx, "evict", key.fact());
        trace!(cx, "is-clean");
        if self.is_dirty(key) {
            because(cx, || Decision::step(text!("cache.why.keeps", key = key.to_string())));
            cx.note("cache.keeps", &[("key", key.fact())]);
        } else {
            trace!(cx, "remove");
            if self.entries.remove(&key).is_some() || self.leases.remove(&key).is_some() {
                cx.cancel_timer(Timer::Expiry(key));
                because(cx, || why::evicts(cx, key, note));
                cx.note(note, &[("key", key.fact())]);
            }
        }
    }

    fn flush(&mut self, cx: &mut Cx<'_>, key: Key) {
        trace!(cx, "flush", key.fact());
        trace!(cx, "is-idle");
        if self.queues.contains_key(&key) {
            trace!(cx, "flush-later");
            cx.set_timer_after(Timer::Flush(key), cx.config().flush_delay);
        } else {
            trace!(cx, "flush-now");
            let write = self.dirty.remove(&key);
            because(cx, || {
                Decision::step(text!("cache.why.flushes", value = entry(key, write.map(|write| write.value))))
            });
            self.enqueue(cx, key, write, None);
        }
    }

    fn enqueue(&mut self, cx: &mut Cx<'_>, key: Key, write: Option<Write>, requester: Option<(ProcessId, Id)>) {
        let queue = self.queues.entry(key).or_default();
        if queue.len() < QUEUE_MAX && queue.iter().all(|access| access.requester != requester) {
            queue.push_back(Access { id: self.ids.issue(), write, requester });
            if queue.len() == 1 {
                self.access(cx, key);
            }
        }
    }

    /// Sends the first access of a key's queue.
    fn access(&self, cx: &mut Cx<'_>, key: Key) {
        let Some(&Access { id, write, .. }) = self.queues.get(&key).and_then(VecDeque::front) else { return };
        trace!(cx, "access", key.fact());
        cx.send(PRIMARY, write.map_or(Message::Query(id, key), |write| Message::Update(id, write)));
        cx.set_timer_after(Timer::Access(key), cx.config().retry);
    }

    fn on_result(&mut self, cx: &mut Cx<'_>, id: Id, stored: Value) {
        trace!(cx, "result", stored);
        let key = self.queues.iter().find(|(_, queue)| queue[0].id == id).map(|(key, _)| *key);
        let Some((key, mut queue)) = key.and_then(|key| Some((key, self.queues.remove(&key)?))) else {
            trace!(cx, "late-result");
            return;
        };
        trace!(cx, "complete");
        cx.cancel_timer(Timer::Access(key));
        if !self.dirty.contains_key(&key) {
            because(cx, || why::loads(cx, key, stored));
            self.store(cx, key, stored);
        }
        let value = self.entries[&key];
        queue.retain(|access| {
            let is_done = access.id == id || access.write.is_none();
            if let Some((server, request)) = access.requester.filter(|_| is_done) {
                cx.send(server, access.write.map_or(Message::Hit(request, value), |_| Message::Ack(request)));
            }
            !is_done
        });
        if !queue.is_empty() {
            self.queues.insert(key, queue);
            self.access(cx, key);
        }
    }
}
