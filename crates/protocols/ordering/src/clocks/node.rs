//! A node timestamps three kinds of events: a local event such as a write, sending its registers, and receiving a peer's.

use super::{ClockKind, Clocks, Mutant, why};
use consistory_kernel::{Cx, Event, Fact, MS, MarkKind, ProcessId, Request, Response, trace};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::causality::{HybridClock, VectorClock};
use consistory_protocol_api::blocks::deduplication::DedupTable;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::{Op, Reply};
use consistory_protocol_api::blocks::versions::{Version, Versions};
use consistory_protocol_api::decisions::{Weight, because};
use consistory_scene::{Text, text};
use core::hash::{Hash, Hasher};

/// The bits of the counter in a packed hybrid timestamp. They suffice because a run has fewer than 2²⁴ events.
const COUNTER_BITS: u32 = 24;

/// An event's timestamps from all four clocks.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Timestamps {
    /// The physical time in milliseconds.
    pub(super) physical: u64,
    pub(super) lamport: u64,
    pub(super) hybrid: HybridClock,
    pub(super) vector: VectorClock,
}

impl Timestamps {
    /// Returns whether all three logical clocks are later than those of `cause`.
    pub(super) fn follows(&self, cause: &Self) -> bool {
        self.lamport > cause.lamport && self.hybrid > cause.hybrid && self.vector.is_after(&cause.vector)
    }

    /// Returns the hybrid timestamp as one number.
    pub(super) fn hybrid_timestamp(&self) -> u64 {
        self.hybrid.time << COUNTER_BITS | u64::from(self.hybrid.count)
    }
}

/// The inverse of [`Timestamps::hybrid_timestamp`].
pub(super) fn unpack(packed: u64) -> HybridClock {
    HybridClock { time: packed >> COUNTER_BITS, count: u32::try_from(packed % (1 << COUNTER_BITS)).unwrap_or(0) }
}

#[derive(Clone, Debug, Message)]
#[message(prefix = "clocks")]
pub(crate) enum Message {
    #[message(filled('T', Circle), alias = "Tell", says = "clocks.says.tell")]
    #[message(bytes = 48 + _0.vector.bytes() + 30 * _1.0.len())]
    Sync(Timestamps, Versions),
    #[message(filled('O', Hexagon), bytes = 0)]
    Command(Command),
}

/// A scenario statement, which a node receives from itself.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) enum Command {
    Event,
    Send(ProcessId),
}

impl Hash for Message {
    /// Omits the discriminant, because the digests of released links date from when `Sync` was the only variant.
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Self::Sync(stamps, values) => (stamps, values).hash(state),
            Self::Command(command) => command.hash(state),
        }
    }
}

/// Durable state. Each write replaces all of it.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct State {
    pub(super) last: Timestamps,
    pub(super) values: Versions,
    served: DedupTable,
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum MonitorEvent {
    Local,
    Wrote { key: Key, value: i64, wins: bool },
    Sent(ProcessId),
    Received(ProcessId, Timestamps),
}

/// A client's read or write that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) struct Access {
    pub(super) client: ProcessId,
    pub(super) serial: u32,
    /// The versions of the key that the node stored when the request arrived.
    pub(super) found: Vec<Version>,
    /// The new version, or `None` for a read.
    pub(super) written: Option<Version>,
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    pub(super) state: State,
    last_peer: ProcessId,
    pub(super) monitor_event: Unhashed<Option<MonitorEvent>>,
    pub(super) access: Unhashed<Option<Access>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, Clocks>, state: &State) -> Self {
        let mut state = state.clone();
        trace!(cx, "start");
        if cx.has_mutant(Mutant::ForgetClocks) {
            state.last = Timestamps::default();
        } else {
            trace!(cx, "load", state.last.lamport);
        }
        because(cx, || why::starts(cx, &state));
        Self::schedule_sync(cx);
        Self { state, last_peer: cx.me(), monitor_event: Unhashed(None), access: Unhashed(None) }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Clocks>, event: Event<Clocks>) {
        self.access = Unhashed(None);
        self.monitor_event = Unhashed(match event {
            Event::Client(request) => self.on_request(cx, &request),
            Event::Timer(()) => {
                Self::schedule_sync(cx);
                cx.peer_after(self.last_peer).map(|peer| {
                    self.last_peer = peer;
                    self.sync(cx, peer)
                })
            }
            Event::Message { message: Message::Command(Command::Send(peer)), .. } => Some(self.sync(cx, peer)),
            Event::Message { message: Message::Command(Command::Event), .. } => {
                trace!(cx, "local");
                self.tick(cx);
                because(cx, || why::ticks(cx, Text::key("clocks.why.event"), &self.state.last, Weight::Step));
                Some(MonitorEvent::Local)
            }
            Event::Message { from, message: Message::Sync(stamps, values) } => {
                let own = if cx.is_explaining() { self.state.last.clone() } else { Timestamps::default() };
                let last = &mut self.state.last;
                trace!(cx, "receive", from);
                if why::are_concurrent(&own.vector, &stamps.vector) {
                    because(cx, || why::concurrent(cx, from, [&own, &stamps]));
                }
                if !cx.has_mutant(Mutant::IgnoreStamps) {
                    trace!(cx, "merge", last.lamport, stamps.lamport);
                    let (ours, theirs) = (last.hybrid, stamps.hybrid);
                    trace!(cx, "merge-hybrid", ours.time, ours.count, theirs.time, theirs.count);
                    last.lamport = last.lamport.max(stamps.lamport);
                    last.hybrid = ours.max(theirs);
                    last.vector.join(&stamps.vector);
                }
                trace!(cx, "receive-tick");
                self.tick(cx);
                for version in &values.0 {
                    self.store(cx, version, None);
                }
                because(cx, || why::receives(cx, from, [&own, &stamps, &self.state.last]));
                let [theirs, mine] = [stamps.lamport, self.state.last.lamport].map(Fact::count);
                cx.note("clocks.receives", &[("from", Fact::Process(from)), ("theirs", theirs), ("mine", mine)]);
                Some(MonitorEvent::Received(from, stamps))
            }
        });
        if self.monitor_event.0.is_some() {
            trace!(cx, "persist");
            cx.persist(self.state.clone().into());
        }
    }

    fn on_request(&mut self, cx: &mut Cx<'_, Clocks>, request: &Request<Clocks>) -> Option<MonitorEvent> {
        let Request { client, serial, op } = *request;
        let reply = if op.is_write() { Reply::Written } else { self.state.values.read(op.key()) };
        cx.reply(client, serial, Response::Done(reply));
        let found = self.state.values.for_key(op.key()).cloned().collect();
        let Op::Write(key, value) = op else {
            trace!(cx, "read", op.key().fact());
            because(cx, || why::reads(cx, &self.state.values, op.key()).for_request(client, serial));
            self.access = Unhashed(Some(Access { client, serial, found, written: None }));
            return None;
        };
        if serial <= self.state.served.last(client) {
            return None;
        }
        self.state.served.remember(client, serial);
        trace!(cx, "write", key.fact(), value);
        self.tick(cx);
        let last = &self.state.last;
        let writer = cx.me();
        let decides = cx.config().decides;
        let time = match decides {
            ClockKind::Physical => last.physical,
            ClockKind::Lamport | ClockKind::Vector => last.lamport,
            ClockKind::Hybrid => last.hybrid_timestamp(),
        };
        let seen = if decides == ClockKind::Vector { last.vector.clone() } else { VectorClock::default() };
        let version = Version { key, time, writer, number: last.vector.get(writer), value, seen };
        let wins = self.store(cx, &version, Some((client, serial)));
        self.access = Unhashed(Some(Access { client, serial, found, written: Some(version) }));
        let (mark, word) = if wins { (MarkKind::Commit, "clocks.writes") } else { (MarkKind::Loss, "clocks.loses") };
        cx.mark(mark, word, &[("key", key.fact()), ("value", Fact::Number(value))]);
        Some(MonitorEvent::Wrote { key, value, wins })
    }

    /// Stores a version, unless it or a later one is stored already. Returns whether it was added.
    fn store(&mut self, cx: &Cx<'_, Clocks>, version: &Version, request: Option<(ProcessId, u32)>) -> bool {
        if cx.is_explaining() && !self.state.values.0.contains(version) {
            because(cx, || why::stores(cx, &self.state.values, version, request));
        }
        if cx.is_tracing() {
            trace_store(cx, &self.state.values, version);
        }
        self.state.values.insert(version)
    }

    fn sync(&mut self, cx: &mut Cx<'_, Clocks>, peer: ProcessId) -> MonitorEvent {
        trace!(cx, "send", peer);
        self.tick(cx);
        because(cx, || why::ticks(cx, text!("clocks.why.sends", peer), &self.state.last, Weight::Cause));
        cx.send(peer, Message::Sync(self.state.last.clone(), self.state.values.clone()));
        MonitorEvent::Sent(peer)
    }

    /// Advances all four clocks for a new event.
    fn tick(&mut self, cx: &Cx<'_, Clocks>) {
        let last = &mut self.state.last;
        last.physical = cx.now() / MS;
        last.lamport += 1;
        last.vector.tick(cx.me());
        trace!(cx, "tick");
        trace!(cx, "tick-lamport", last.lamport);
        trace!(cx, "tick-vector", cx.me(), last.vector.get(cx.me()));
        trace!(cx, "is-ahead", last.physical, last.hybrid.time);
        let is_ahead = last.physical > last.hybrid.time;
        let floor = if cx.has_mutant(Mutant::NoCounter) { last.hybrid.time + 1 } else { 0 };
        last.hybrid = last.hybrid.next(last.physical.max(floor));
        if is_ahead {
            trace!(cx, "catch-up", last.hybrid.time);
        } else {
            trace!(cx, "count", last.hybrid.time, last.hybrid.count);
        }
    }

    fn schedule_sync(cx: &mut Cx<'_, Clocks>) {
        let every = cx.config().every;
        if !cx.config().scripted {
            cx.set_timer((), every / 2..=every);
        }
    }
}

/// Passes the markers of the comparison that [`Versions::insert`] is about to make.
fn trace_store(cx: &Cx<'_, Clocks>, values: &Versions, new: &Version) {
    let stored = values.for_key(new.key).next();
    let time = stored.map_or(0, |old| old.time);
    let writer = stored.map(|old| old.writer);
    let is_added = !values.covers(new);
    match cx.config().decides {
        ClockKind::Physical | ClockKind::Lamport => {
            trace!(cx, "store", new.key.fact(), new.value);
            trace!(cx, "is-later", new.time, new.writer, time, writer);
            if is_added {
                trace!(cx, "replace");
            }
        }
        ClockKind::Hybrid => {
            let (ours, theirs) = (unpack(time), unpack(new.time));
            trace!(cx, "store-hybrid", new.key.fact(), new.value);
            trace!(cx, "is-later-hybrid", theirs.time, theirs.count, new.writer, ours.time, ours.count, writer);
            if is_added {
                trace!(cx, "replace-hybrid");
            }
        }
        ClockKind::Vector => {
            // A version has seen a write if its entry for the writer is at least that of the write.
            let seen = values.for_key(new.key).map(|old| old.seen.get(new.writer)).max().unwrap_or(0);
            trace!(cx, "store-vector", new.key.fact(), new.value);
            trace!(cx, "is-unseen", new.writer, new.number, seen);
            if is_added {
                trace!(cx, "add-sibling");
            }
        }
    }
}
