//! The primary and its replica: queries, updates, replication, and invalidation from the change log.

use super::message::{Id, Message, Row, Write};
use super::node::{Durable, Record, Timer};
use super::view::entry;
use super::{CACHE, Cx, Mutant, PRIMARY, REPLICA, why};
use consistory_kernel::{Fact, MarkKind, ProcessId, Storage, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

/// The state of a database server.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Database {
    pub(super) durable: Durable,
    /// Whether this server invalidates the cache from its change log.
    pub(super) is_invalidator: bool,
    /// The position that the replica has acknowledged.
    replicated: u32,
    /// The position up to which invalidations have been sent.
    invalidating: u32,
    /// Whether the last step executed a query, for the statistics.
    pub(super) has_queried: Unhashed<bool>,
}

impl Database {
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        trace!(cx, "recover", durable.position);
        let mut database = Self { durable: durable.clone(), ..Self::default() };
        if cx.me() == PRIMARY {
            database.replicate(cx);
        } else if cx.has_lost_disk() {
            cx.send(PRIMARY, Message::Replicated(durable.position));
        }
        database.invalidate(cx);
        database
    }

    pub(super) fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        self.has_queried.0 = false;
        match message {
            Message::Query(id, key) => self.execute(cx, from, id, key, None),
            Message::Update(id, write) => self.execute(cx, from, id, write.key, Some(write)),
            Message::Replicate { after, rows } => self.on_replicate(cx, after, rows),
            Message::Replicated(position) => self.on_replicated(cx, position),
            Message::Invalidated(position) => self.on_invalidated(cx, position),
            _ => {}
        }
    }

    pub(super) fn on_timer(&mut self, cx: &mut Cx<'_>, timer: Timer) {
        self.has_queried.0 = false;
        if timer == Timer::Replicate {
            return self.replicate(cx);
        }
        if cx.has_mutant(Mutant::InvalidateOnce) {
            cx.apply_and_persist(&mut self.durable, Record::Invalidated(self.invalidating));
        } else {
            because(cx, || Decision::attempt(text!("cache.why.invalidates_again"), "step.timeouts").missing([CACHE]));
        }
        trace!(cx, "invalidate-timeout");
        self.invalidating = 0;
        self.invalidate(cx);
    }

    fn execute(&mut self, cx: &mut Cx<'_>, from: ProcessId, id: Id, key: Key, write: Option<Write>) {
        trace!(cx, "execute", key.fact());
        if from == CACHE {
            // Otherwise an update from before a crash could change a row that the restarted cache has already read.
            if id.incarnation < self.durable.incarnation {
                trace!(cx, "old-incarnation", id.incarnation, self.durable.incarnation);
                return;
            }
            if id.incarnation > self.durable.incarnation {
                cx.apply_and_persist(&mut self.durable, Record::Incarnation(id.incarnation));
            }
        }
        self.has_queried.0 = write.is_none();
        trace!(cx, "is-new-update");
        if let Some(write) = write
            && (!self.durable.executed.includes(&write) || cx.has_mutant(Mutant::RepeatUpdates))
        {
            self.durable.write(&Record::Update(write));
            trace!(cx, "update", self.durable.position);
            because(cx, || why::commits(write, from));
            if !cx.has_mutant(Mutant::VolatileRows) {
                cx.persist(Record::Update(write));
            }
            cx.mark(MarkKind::Commit, "cache.commits", &[("key", key.fact()), ("value", Fact::Number(write.value))]);
            self.replicate(cx);
            self.invalidate(cx);
        }
        if write.is_none() {
            because(cx, || why::answers(cx, key, self.durable.value(key), from));
        }
        trace!(cx, "send-result", self.durable.value(key));
        cx.send(from, Message::Result(id, self.durable.value(key)));
    }

    fn replicate(&self, cx: &mut Cx<'_>) {
        trace!(cx, "replicate");
        trace!(cx, "is-behind", self.replicated, self.durable.position);
        if self.replicated < self.durable.position {
            trace!(cx, "send-rows");
            let rows = self.durable.changed_after(self.replicated).collect();
            cx.send(REPLICA, Message::Replicate { after: self.replicated, rows });
            cx.set_timer_after(Timer::Replicate, cx.config().lag + cx.config().retry);
        }
    }

    fn on_replicate(&mut self, cx: &mut Cx<'_>, after: u32, mut rows: Vec<(Key, Row)>) {
        trace!(cx, "on-replicate");
        rows.retain(|(_, row)| row.position > self.durable.position);
        trace!(cx, "is-next", after, self.durable.position);
        if after <= self.durable.position && !rows.is_empty() {
            trace!(cx, "apply");
            for (key, row) in &rows {
                because(cx, || {
                    Decision::cause(text!("cache.why.applies", value = entry(*key, Some(row.value)))).on_card()
                });
                cx.note("cache.applies", &[("key", key.fact()), ("value", Fact::Number(row.value))]);
            }
            cx.apply_and_persist(&mut self.durable, Record::Replicated(rows));
            self.invalidate(cx);
        }
        trace!(cx, "ack-rows", self.durable.position);
        cx.send(PRIMARY, Message::Replicated(self.durable.position));
    }

    fn on_replicated(&mut self, cx: &mut Cx<'_>, position: u32) {
        trace!(cx, "on-replicated");
        trace!(cx, "replicated", position);
        if position >= self.durable.position {
            cx.cancel_timer(Timer::Replicate);
        } else if position < self.replicated {
            // The acknowledgement is old, or the replica has lost its disk.
            cx.set_timer_after(Timer::Replicate, cx.config().retry);
        }
        self.replicated = position;
    }

    /// Invalidates the changed keys, one batch at a time.
    fn invalidate(&mut self, cx: &mut Cx<'_>) {
        if !cx.config().strategy.has_change_log() {
            return;
        }
        let Durable { position, invalidated, .. } = self.durable;
        trace!(cx, "tail");
        trace!(cx, "is-source");
        self.is_invalidator =
            cx.me() == if cx.has_mutant(Mutant::InvalidateEarly) { PRIMARY } else { cx.config().source() };
        if !self.is_invalidator {
            return;
        }
        trace!(cx, "has-changes", invalidated, position);
        if invalidated < position && self.invalidating <= invalidated {
            trace!(cx, "send-keys");
            let keys = self.durable.changed_after(invalidated).map(|(key, _)| key).collect();
            cx.send(CACHE, Message::Invalidate { keys, position });
            self.invalidating = position;
            cx.set_timer_after(Timer::Invalidate, cx.config().retry);
        }
    }

    fn on_invalidated(&mut self, cx: &mut Cx<'_>, position: u32) {
        trace!(cx, "on-invalidated");
        trace!(cx, "is-progress", position, self.durable.invalidated);
        if position > self.durable.invalidated {
            trace!(cx, "advance");
            cx.apply_and_persist(&mut self.durable, Record::Invalidated(position));
            if position >= self.invalidating {
                cx.cancel_timer(Timer::Invalidate);
            }
            self.invalidate(cx);
        }
    }
}
