//! The cache's diagram: a timeline of one key. It shows the key's value in the database and in the cache, how long the
//! two values differ, and the messages that race to change them.
//!
//! Each process has a lane. A trail is the arrow that a past message leaves between two lanes. An inline cache is a
//! cache that accesses the database itself (write-through or write-behind).

use super::message::{Message, MessageKind, Value, value_fact};
use super::node::{Node, Timer};
use super::spec::statistics;
use super::statistics::KeyHistory;
use super::{CACHE, Cache, FIRST_SERVER, PRIMARY, REPLICA, notes, properties, view};
use consistory_kernel::notes::is_crash;
use consistory_kernel::{MS, ProcessId, StepKind, Time, Violation, World};
use consistory_protocol_api::blocks::conflict::{Contradiction, stated, worded};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::{Op, Reply};
use consistory_protocol_api::blocks::why::{armed_timer, nodes};
use consistory_protocol_api::diagram::{DiagramContext, PastNote, PastOperation, PastStep};
use consistory_protocol_api::internal::timeline_diagram::{
    Access, History, TimeAxis, aged, duration, message_name, minor_messages, timeline_diagram,
};
use consistory_scene::diagram::{Alert, Chip, Diagram, Lanes, Stroke};
use consistory_scene::{Arg, Text, Tone, text};

/// The length of the period that the figure shows.
const WINDOW: Time = 400 * MS;
/// An invalidation of a key that is not cached gets a remark. The remark stays visible for this long.
const REMARK_TIME: Time = 35 * MS;
/// For how long a trail stays visible.
const TRAIL_TIME: Time = 160 * MS;
/// For how long the trail of a message that has changed nothing, such as a lookup, stays visible.
const MUTED_TRAIL_TIME: Time = 50 * MS;
/// The number of clients that have a lane.
const CLIENTS_MAX: usize = 4;

/// A process's lane in the figure.
struct Lane {
    id: ProcessId,
    /// Whether the lane is drawn close to the one above, with no room for labels between them.
    is_close: bool,
}

impl Lane {
    fn close(id: ProcessId) -> Self {
        Self { id, is_close: true }
    }

    fn spaced(id: ProcessId) -> Self {
        Self { id, is_close: false }
    }
}

/// The recent past of the key that the figure shows.
struct Timeline<'a> {
    world: &'a World<Cache>,
    history: History<'a>,
    key: Key,
    changes: &'a KeyHistory,
}

pub(super) fn diagram(cx: &DiagramContext<'_, Cache>) -> Diagram {
    let world = cx.world;
    let key = shown_key(cx);
    let no_changes = KeyHistory::default();
    let changes = statistics(world).keys.get(&key).unwrap_or(&no_changes);
    let timeline = Timeline { world, history: History::new(cx), key, changes };
    // Minor messages are drawn as small dots: acknowledgements, and replication to a replica that nobody reads.
    let is_minor = |message: &Message| {
        matches!(message, Message::Ack(_) | Message::Replicated(_) | Message::Invalidated(_))
            || (matches!(message, Message::Replicate { .. }) && !is_replica_read(world))
    };
    let (note, tone) = describe(world, key);
    timeline_diagram(WINDOW, &|length| timeline.lanes(cx, length).into())
        .receding(minor_messages(cx, &is_minor))
        .toned_note(note, tone)
}

pub(super) fn violation(world: &World<Cache>, violation: &Violation) -> Option<Alert> {
    let monitor = world.monitor();
    if violation.property == properties::DURABLE_WRITES {
        let (key, value) = monitor.lost?;
        let node = *violation.nodes.first()?;
        let alert = Alert::new(text!("cache.diagram.violation.lost", node, key = Arg::from(key.fact()), value));
        let lost = worded("conflict.after_crash", "conflict.lost");
        return Some(alert.marking([PRIMARY]).between(
            "cache.conflict.lost",
            stated("conflict.acknowledged", "value"),
            lost,
        ));
    }
    let (key, cached) = monitor.stale_entry(world.config())?;
    let [cached, stored] = [cached, monitor.primary.value(key)].map(|value| Arg::from(value_fact(value)));
    let alert = Alert::new(text!("cache.diagram.violation.stale", key = Arg::from(key.fact()), cached, stored));
    let alert = alert.marking([value_element_id(CACHE, key)]).contrasting([value_element_id(PRIMARY, key)]);
    let (stored, cached) = (stated("cache.conflict.stored", "stored"), stated("cache.conflict.cached", "cached"));
    Some(alert.between("cache.conflict.stale", stored, cached))
}

/// Returns whether a cache miss queries the database's replica rather than its primary.
fn is_replica_read(world: &World<Cache>) -> bool {
    world.config().source() == REPLICA
}

/// Returns the key to show. If a client is selected, it is the key of that client's request. Otherwise it is a key
/// whose cached value is stale or, if there is none, the key of the newest pending request.
fn shown_key(cx: &DiagramContext<'_, Cache>) -> Key {
    // The operations are listed from the latest to the earliest.
    let selected = cx.selected_client().and_then(|id| cx.operations().find(|operation| operation.client == id));
    if let Some(operation) = selected {
        return operation.op.key();
    }
    let has_stale_key = statistics(cx.world).keys.values().any(|history| history.stale.current().is_some());
    if !has_stale_key && let Some(pending) = cx.operations().find(|operation| operation.ended_at.is_none()) {
        return pending.op.key();
    }
    // This is a stale key if there is one, and otherwise the key that changed last.
    focus(cx.world)
}

/// Returns the id of the diagram element that shows a node's current value.
fn value_element_id(node: ProcessId, key: Key) -> String {
    format!("entry/{node}/{key}")
}

impl Timeline<'_> {
    fn lanes(&self, cx: &DiagramContext<'_, Cache>, length: Time) -> Lanes {
        let future = length / 4;
        // All lanes are headed by cards, so no width is needed for labels.
        let heading_width = 0;
        let mut axis = TimeAxis::new("values", self.history.window(length, future), heading_width);
        for Lane { id, is_close } in self.lane_order(cx) {
            let lane = axis.lanes.card_lane(id);
            if is_close {
                axis.lanes.close_up(lane);
            }
            if id == CACHE {
                self.draw_leases(&mut axis, lane);
                self.draw_staleness(&mut axis, lane);
            }
            // The databases and the cache have the lowest ids, followed by the servers and then the clients.
            if id < FIRST_SERVER {
                self.draw_values(&mut axis, lane, id);
            } else if id.0 < self.world.node_count() {
                self.draw_delays(&mut axis, lane, id);
            }
        }
        axis.add_operations(cx, &|operation| self.access(operation));
        // Returns the tone of a step's trail, or `None` if the trail is not visible. A lost message's trail never
        // fades.
        let visible_tone = |step: &PastStep<'_>| {
            let age = self.history.now.saturating_sub(step.record.time);
            let tone = self.trail_tone(step)?;
            let lifetime = if tone == Tone::Muted { MUTED_TRAIL_TIME } else { TRAIL_TIME };
            (age < lifetime || step.record.kind == StepKind::Lose).then_some(tone)
        };
        axis.add_trails(&self.history, &|step| visible_tone(step).map(Stroke::thin));
        axis.name_trails::<Message>(&self.history, &visible_tone);
        axis.finish(&self.history, self.world)
    }

    /// Lists the lanes from the top. The first server is above the database and the cache, and the other servers are
    /// below, so that racing messages come from opposite sides.
    fn lane_order(&self, cx: &DiagramContext<'_, Cache>) -> Vec<Lane> {
        let mut clients = cx.clients().take(CLIENTS_MAX).map(Lane::close);
        // The first client is at the top, next to the first server.
        let mut order = Vec::from_iter(clients.next());
        order.extend([
            Lane::close(FIRST_SERVER),
            Lane::spaced(PRIMARY),
            Lane { id: REPLICA, is_close: !is_replica_read(self.world) },
            Lane::spaced(CACHE),
        ]);
        // Each further server is followed by the next client.
        for (index, server) in nodes(self.world).filter(|id| *id > FIRST_SERVER).enumerate() {
            order.push(Lane { id: server, is_close: index > 0 });
            order.extend(clients.next());
        }
        // The remaining clients are at the bottom. The lane directly below the cache is never close to the cache.
        for client in clients {
            let is_close = order.last().is_some_and(|above| above.id != CACHE);
            order.push(Lane { id: client.id, is_close });
        }
        order
    }

    /// Classifies an operation. A read is stale if it returned a value that the database had already replaced when the
    /// read began.
    fn access(&self, operation: &PastOperation<'_, Cache>) -> Access {
        if operation.op.is_write() {
            return Access::Write;
        }
        // Find when the database last stopped storing the value that the read returned. If the database still stores
        // the value, this time is `Time::MAX`.
        let stored = self.changes.values[PRIMARY.index()].periods(Time::MAX);
        let returned = stored.filter(|(_, value)| operation.reply == Some(&Reply::Read(*value)));
        let replaced_at = returned.map(|(during, _)| during.end).max();
        // With an inline cache, writes go through the cache, so a read cannot be judged by the database's value.
        let is_comparable = *operation.op == Op::Read(self.key) && !self.world.config().strategy.is_inline();
        let is_stale = is_comparable && replaced_at.is_some_and(|time| time < operation.invoked_at);
        if is_stale { Access::StaleRead } else { Access::Read }
    }

    fn value_chip(&self, value: Value) -> Chip {
        Chip::plain(view::entry(self.key, value)).or_shorter(Text::plain(view::symbol(value))).tone(view::tone(value))
    }

    fn draw_values(&self, axis: &mut TimeAxis, lane: usize, id: ProcessId) {
        let now = self.history.now;
        let is_dirty = self.world.node(id).and_then(Node::cache).is_some_and(|cache| cache.is_dirty(self.key));
        let lane_start = (lane, 0);
        if id == REPLICA && !is_replica_read(self.world) {
            return axis.lanes.state(lane_start, Chip::from(Text::key("cache.diagram.unread")).tone(Tone::Muted));
        }
        let values = &self.changes.values[id.index()];
        if id == CACHE
            && self.world.node(id).is_some()
            && values.periods(now).all(|(during, _)| during.end < axis.window.start)
        {
            let text = Text::key("cache.diagram.uncached").with("key", self.key.fact().into());
            axis.lanes.state(lane_start, Chip::from(text).tone(Tone::Muted));
        }
        for (during, value) in values.periods(now) {
            let chip = self.value_chip(value);
            if during.end < now {
                axis.lanes.span(lane, during, chip.pale());
            } else {
                let chip = if is_dirty { chip.dashed() } else { chip.solid() };
                axis.lanes.labelled_span(lane, during, chip.key(value_element_id(id, self.key)));
            }
        }
    }

    fn draw_staleness(&self, axis: &mut TimeAxis, lane: usize) {
        let is_inline_cache = self.world.config().strategy.is_inline();
        for (during, ()) in self.changes.stale.periods(self.history.now) {
            let whole_milliseconds = (during.end - during.start) / MS;
            let time = Arg::Text(Box::new(duration(whole_milliseconds * MS)));
            let text = Text::key(if is_inline_cache { "cache.diagram.differs" } else { "cache.diagram.stale" });
            let name = Text::key("cache.diagram.stale_words");
            let chip = Chip::new(text.with("time", time)).tone(Tone::Bad);
            let chip = if is_inline_cache { chip } else { chip.or_shorter(name.clone()) };
            let chip = if during.end < self.history.now { chip.pale() } else { chip.solid().named(name) };
            axis.lanes.bar(lane, during, chip);
        }
    }

    fn is_about_key(&self, note: &PastNote<'_>) -> bool {
        note.fact("key") == Some(self.key.fact())
    }

    /// Draws each lease from its grant until it is used, is revoked or expires. Also marks the requests that had no
    /// effect on the cache, and the expiry of the entry.
    fn draw_leases(&self, axis: &mut TimeAxis, lane: usize) {
        // The notes are visited from the latest to the earliest, so the end of a lease is found before its grant.
        let mut lease_end = self.history.now;
        for note in self.history.notes.iter().rev().filter(|note| note.actor() == CACHE) {
            let time = note.time();
            match note.key {
                key if is_crash(key) => lease_end = time,
                _ if !self.is_about_key(note) => {}
                notes::GRANTS => {
                    let chip = Chip::new(Text::key("cache.diagram.lease")).dashed();
                    let expires_at = time + self.world.config().lease;
                    axis.span(lane, time..lease_end.min(expires_at), chip);
                    lease_end = time;
                }
                notes::REVOKES | notes::STORES => lease_end = time,
                notes::REJECTS => {
                    let label = Chip::new(Text::key("diagram.rejection")).tone(Tone::Bad).solid();
                    axis.lanes.event((lane, time), Tone::Bad, Some(label));
                }
                notes::DELETES_NOTHING if time + REMARK_TIME >= self.history.now => {
                    axis.lanes.event((lane, time), Tone::Neutral, Some(Chip::new(Text::key("cache.diagram.nothing"))));
                }
                notes::EXPIRES => {
                    axis.lanes.deadline(lane..=lane, time, Chip::from(Text::key("cache.diagram.expires")).strong());
                }
                _ => {}
            }
        }
    }

    /// Draws the periods in which a server waits for a timer, in the colour of the value that it has read.
    fn draw_delays(&self, axis: &mut TimeAxis, lane: usize, id: ProcessId) {
        let now = self.history.now;
        let records = self.history.steps.iter().map(|step| step.record);
        let fired = records.filter(|record| record.actor == id && record.kind == StepKind::Timer);
        let running = self.world.timers(id).iter().filter(|armed| matches!(armed.timer, Timer::Sleep(_)));
        let past_waits = fired.map(|record| (record.cause, record.time));
        let current_waits = running.map(|armed| (armed.cause, now));
        for (cause, end) in past_waits.chain(current_waits) {
            let Some(start) = self.history.step(cause) else { continue };
            let chip = match self.value_read(start) {
                // `aged` makes the chip solid while the wait lasts, and pale afterwards.
                Some(value) => aged(self.value_chip(value), end, now),
                None => Chip::new(Text::key("cache.diagram.waits")).tone(Tone::Muted).pale(),
            };
            axis.span(lane, start.record.time..end, chip);
        }
    }

    /// Returns the value in the cache hit or the query result that a step delivered. A past step does not record which
    /// key its message was about, so this returns `None` if the run has several keys.
    fn value_read(&self, step: &PastStep<'_>) -> Option<Value> {
        // In this earlier step, the cache or the database received the request and sent the response.
        let request_step = self.history.cause_of(step)?;
        let is_read = request_step.delivered() == Some(MessageKind::Query as u8)
            || step.delivered() == Some(MessageKind::Hit as u8);
        if !is_read || statistics(self.world).keys.len() > 1 {
            return None;
        }
        // The response has the value that the responding node had when the request arrived.
        let mut periods = self.changes.values.get(request_step.record.actor.index())?.periods(Time::MAX);
        periods.find(|(during, _)| during.contains(&request_step.record.time)).map(|(_, value)| value)
    }

    /// Returns the tone of a past message: the tone of its value, or muted if it has changed nothing. Returns `None`
    /// for a message that gets no trail, such as an acknowledgement.
    fn trail_tone(&self, step: &PastStep<'_>) -> Option<Tone> {
        if [step.record.actor, step.record.peer].contains(&REPLICA) && !is_replica_read(self.world) {
            return None;
        }
        // `message_name` knows only the messages between nodes.
        let is_client_message = message_name::<Message>(step).is_none();
        if is_client_message {
            return Some(Tone::Client);
        }
        if let Some(note) = step.notes().find(|note| self.is_about_key(note)) {
            return Some(match note.key {
                notes::MISSES | notes::GRANTS | notes::DEFERS => Tone::Muted,
                notes::REJECTS => Tone::Bad,
                _ => note.number("value").map_or(Tone::Neutral, |value| view::tone(Some(value))),
            });
        }
        if let Some(value) = self.value_read(step) {
            return Some(view::tone(value));
        }
        // Of the remaining messages, only lookups, messages to the cache and lost messages get a trail.
        let kind = step.delivered().and_then(MessageKind::from_index);
        let is_lookup = matches!(kind, Some(MessageKind::Get | MessageKind::Miss | MessageKind::Query));
        let is_shown = is_lookup || step.record.actor == CACHE || step.record.kind == StepKind::Lose;
        is_shown.then_some(Tone::Muted)
    }
}

/// Returns the key of most interest: one that is left stale, or differs, or else has changed last.
fn focus(world: &World<Cache>) -> Key {
    let keys = statistics(world).keys.iter();
    let latest = keys.max_by_key(|(_, history)| (history.stale.current().is_some(), history.changed_at));
    let stale = world.monitor().stale_entry(world.config()).map(|(key, _)| key);
    stale.or(latest.map(|(key, _)| *key)).unwrap_or(Key::numbered(0))
}

/// Says how the cache's entry for a key relates to the database, and what will correct a difference.
fn describe(world: &World<Cache>, key: Key) -> (Text, Tone) {
    let monitor = world.monitor();
    let config = world.config();
    let text = |word| {
        Text::key(word).with("key", key.fact().into()).with("stored", value_fact(monitor.primary.value(key)).into())
    };
    let Some(cached) = monitor.cache.entries.get(&key) else {
        let sentence = match monitor.cache.leases.get(&key) {
            Some(lease) => text("cache.state.leased").with("node", Arg::Process(lease.holder)),
            None if world.node(CACHE).is_none() => text("cache.state.down"),
            None => text("cache.state.absent").with("node", Arg::Process(config.source())),
        };
        return (sentence, Tone::Neutral);
    };
    let text = |word| text(word).with("cached", value_fact(*cached).into());
    match (monitor.writer(config, key), armed_timer(world, CACHE, Timer::Expiry(key))) {
        _ if !monitor.differs(key) => (text("cache.state.fresh"), Tone::Neutral),
        _ if monitor.cache.is_dirty(key) => (text("cache.state.dirty"), Tone::Warning),
        (Some(node @ (PRIMARY | REPLICA)), _) => {
            (text("cache.state.logged").with("node", Arg::Process(node)), Tone::Warning)
        }
        (Some(node), _) => (text("cache.state.writing").with("node", Arg::Process(node)), Tone::Warning),
        (None, Some(expiry)) => (text("cache.state.expiring").with("time", Arg::Time(expiry.fires_at)), Tone::Bad),
        (None, None) => (text("cache.state.stale"), Tone::Bad),
    }
}
