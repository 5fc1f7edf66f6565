//! A replica. It serves clients locally and propagates updates asynchronously.

use super::{Crdt, Datatype, Mutant, ReplicationMode, Source, why};
use crate::identity::{Identity, Record};
use crate::lost_updates::{Access, Dot};
use crate::{multi_value, tracing};
use consistory_kernel::{
    ChoiceEnum, Cx, Event, Fact, Map, MarkKind, Meter, Never, ProcessId, Request, Response, Storage, trace,
};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::causality::{OriginLog, VectorClock};
use consistory_protocol_api::blocks::deduplication::DedupTable;
use consistory_protocol_api::blocks::statistics::push_bounded;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_protocol_api::internal::actors;
use consistory_scene::{Text, text};
use std::collections::VecDeque;
use std::rc::Rc;

/// The capacity of the delta buffer. A peer that needs older deltas receives the full state.
const DELTAS_MAX: usize = 64;
/// The maximum distance, in sequence numbers, at which an out-of-order operation is buffered. Operations further ahead
/// are dropped and retransmitted later.
const BUFFERED_MAX: u32 = 256;
/// The maximum number of operations per source in one retransmission.
const RETRANSMIT_MAX: usize = 1_024;

/// A full state or a delta, with its version vector.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct State<D> {
    pub(super) data: D,
    pub(super) clock: VectorClock,
}

impl<D: Datatype> State<D> {
    pub(super) fn apply(&mut self, update: &Update<D>) {
        self.data.apply(update.applied_effect());
        self.clock.raise(update.source, update.number());
    }

    pub(super) fn join(&mut self, other: &Self) {
        self.data.join(&other.data);
        self.clock.join(&other.clock);
    }
}

/// An update as prepared by its source replica.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Update<D: Datatype> {
    /// The actor id of the source replica.
    pub(super) source: ProcessId,
    /// The causal dependencies: the source's version vector before the update.
    pub(super) dependencies: VectorClock,
    pub(super) op: D::Op,
    pub(super) effect: D::Effect,
    /// The effect to apply instead under [`Mutant::Naive`].
    naive: Option<D::Effect>,
    pub(super) bytes: u32,
}

impl<D: Datatype> Update<D> {
    pub(super) fn number(&self) -> u32 {
        self.dependencies.get(self.source) + 1
    }

    /// Returns the effect that replicas apply.
    pub(super) fn applied_effect(&self) -> &D::Effect {
        self.naive.as_ref().unwrap_or(&self.effect)
    }
}

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "crdt", bytes = self.size(), measure = Self::measure_shared)]
pub(crate) enum Message<D: Datatype> {
    #[message(filled('S', Square))]
    State(Rc<State<D>>),
    #[message(filled('O', Circle))]
    Operations(Vec<Rc<Update<D>>>),
    /// The join of the sender's deltas up to the given sequence number.
    #[message(filled('D', Diamond))]
    Delta(Rc<State<D>>, u32),
    /// The sender's version vector, and the sequence number of the acknowledged delta.
    #[message(hollow('A', Circle))]
    Ack(VectorClock, u32),
    /// Requests the updates that this version vector does not cover. Only a replica that has lost its disk sends it.
    #[message(filled('Q', Circle), says = "crdt.says.request")]
    SyncRequest(VectorClock),
}

impl<D: Datatype> Message<D> {
    /// Counts the message's memory. Messages share a state until it changes, and operations belong to the logs.
    fn measure_shared(&self, meter: &mut Meter) {
        match self {
            Self::State(state) | Self::Delta(state, _) => {
                meter.add_shared(state);
            }
            Self::Operations(updates) => meter.add_references(updates),
            Self::Ack(clock, _) | Self::SyncRequest(clock) => meter.add(clock),
        }
    }

    /// Returns the wire size in bytes: a 20-byte header plus the payload.
    fn size(&self) -> u32 {
        let body = match self {
            Self::State(state) | Self::Delta(state, _) => state.data.bytes() + state.clock.bytes(),
            Self::Operations(updates) => updates.iter().map(|update| update.bytes as usize).sum(),
            Self::Ack(clock, _) | Self::SyncRequest(clock) => clock.bytes(),
        };
        u32::try_from(20 + body).unwrap_or(u32::MAX)
    }
}

/// Durable state, which survives a crash.
#[derive(Clone, Default, Hash)]
pub(crate) struct Durable<D: Datatype> {
    pub(super) identity: Identity,
    pub(super) state: Rc<State<D>>,
    /// The number of state changes so far, which is also the last delta's sequence number.
    pub(super) changes: u32,
    /// The applied operations, retained for retransmission.
    pub(super) log: OriginLog<Rc<Update<D>>>,
    served: DedupTable,
}

/// A synchronous write to stable storage.
#[derive(Clone, Hash)]
pub(crate) enum Write<D: Datatype> {
    /// Applies an update. A local update also records the client and serial number of its request.
    Apply(Rc<Update<D>>, Option<(ProcessId, u32)>),
    Merged(Rc<State<D>>),
}

impl<D: Datatype> Storage for Durable<D> {
    type Write = Record<Write<D>>;
    type Directive = Never;

    fn write(&mut self, record: &Record<Write<D>>) {
        let write = match record {
            Record::Identity(identity) => {
                self.identity = *identity;
                return;
            }
            Record::Data(write) => write,
        };
        self.changes += 1;
        match write {
            Write::Merged(state) => self.state = Rc::clone(state),
            Write::Apply(update, request) => {
                Rc::make_mut(&mut self.state).apply(update);
                self.log.put(update.source, update.number(), Rc::clone(update));
                if let Some((client, serial)) = *request {
                    self.served.remember(client, serial);
                }
            }
        }
    }
}

/// An event that a step reports to the monitor.
#[derive(Clone)]
pub(super) enum MonitorEvent<D: Datatype> {
    Updated(Rc<Update<D>>),
    Merged { from: ProcessId, local: Rc<State<D>>, remote: Rc<State<D>> },
}

/// The in-memory state of a replica.
#[derive(Clone, Hash)]
pub(crate) struct Node<D: Datatype> {
    pub(super) durable: Durable<D>,
    /// The deltas of the most recent changes.
    deltas: VecDeque<Rc<State<D>>>,
    /// Operations that wait for their causal dependencies.
    pub(super) buffered: Map<(ProcessId, u32), Rc<Update<D>>>,
    /// The version vector and delta sequence number that each peer has acknowledged.
    acks: Vec<(VectorClock, u32)>,
    last_peer: ProcessId,
    pub(super) monitor_event: Unhashed<Option<MonitorEvent<D>>>,
    /// The access to a register in the last step, for the monitor.
    pub(super) access: Unhashed<Option<Access>>,
}

impl<D: Datatype> Node<D> {
    pub(super) fn start(cx: &mut Cx<'_, Crdt<D>>, durable: &Durable<D>) -> Self {
        trace!(cx, "start");
        because(cx, || why::starts(cx, &durable.state.data));
        Self::schedule_sync(cx);
        let acks = vec![(VectorClock::default(), 0); usize::from(cx.node_count())];
        Self {
            durable: Durable { identity: durable.identity.at_boot(cx), ..durable.clone() },
            deltas: VecDeque::new(),
            buffered: Map::new(),
            acks,
            last_peer: cx.me(),
            monitor_event: Unhashed(None),
            access: Unhashed(None),
        }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Crdt<D>>, event: Event<Crdt<D>>) {
        self.monitor_event = Unhashed(None);
        self.access = Unhashed(None);
        match event {
            Event::Client(request) => self.on_request(cx, request),
            Event::Timer(()) => self.on_sync_timer(cx),
            Event::Message { from, message } => match message {
                Message::State(state) => self.merge(cx, from, state),
                Message::Delta(delta, number) => {
                    // The delta may build on one that was lost with the disk, and merging it would leave a gap.
                    if !self.durable.identity.has_lost_disk() {
                        self.merge(cx, from, delta);
                    }
                    cx.send(from, Message::Ack(self.clock().clone(), number));
                }
                Message::Operations(updates) => {
                    for update in updates {
                        self.on_operation(cx, update);
                    }
                    cx.send(from, Message::Ack(self.clock().clone(), 0));
                }
                Message::Ack(clock, number) => {
                    trace!(cx, "ack", from);
                    let acked = &mut self.acks[from.index()];
                    acked.0.join(&clock);
                    acked.1 = number.max(acked.1);
                    trace!(cx, "note-ack");
                }
                Message::SyncRequest(clock) => self.on_sync_request(cx, from, &clock),
            },
        }
    }

    pub(super) fn clock(&self) -> &VectorClock {
        &self.durable.state.clock
    }

    pub(super) fn data(&self) -> &D {
        &self.durable.state.data
    }

    fn on_request(&mut self, cx: &mut Cx<'_, Crdt<D>>, Request { client, serial, op }: Request<Crdt<D>>) {
        let key = D::key(&op);
        let access = |written: Option<Dot>| Unhashed(key.map(|key| Access { client, serial, key, written }));
        if let Some(reply) = self.data().query(&op, self.clock().total()) {
            self.trace_request(cx, &op, None);
            because(cx, || why::reads(cx, &self.durable.state, &op).for_request(client, serial));
            self.access = access(None);
            return multi_value::respond(cx, (client, serial), reply, self.data().versions(), key);
        }
        if serial <= self.durable.served.last(client) {
            because(cx, || Decision::cause(Text::key("crdt.why.repeats")).for_request(client, serial));
            return cx.reply(client, serial, Response::Done(D::DONE));
        }
        let source = self.actor(cx);
        let kind = cx.config().kind;
        let dependencies = self.clock().clone();
        let mut clock = dependencies.clone();
        clock.tick(source);
        let effect = match self.data().prepare(kind, &op, Source { node: source, clock: &clock, now: cx.now() }) {
            Ok(effect) => effect,
            Err(reason) => {
                self.trace_request(cx, &op, None);
                cx.note(reason, &[]);
                because(cx, || Decision::cause(Text::key(reason)).for_request(client, serial));
                return cx.reply(client, serial, Response::Failed);
            }
        };
        self.trace_request(cx, &op, Some(&effect));
        let naive = cx.has_mutant(Mutant::Naive).then(|| self.data().naive(kind, &effect));
        let bytes = u32::try_from(self.data().delta(&effect).bytes() + clock.bytes()).unwrap_or(u32::MAX);
        let update = Rc::new(Update { source, dependencies, op, effect, naive, bytes });
        trace!(cx, "update", tracing::actor(source), update.number());
        self.trace_apply(cx, &update);
        because(cx, || why::updates(cx, self.data(), &update, client, serial));
        cx.apply_and_persist(&mut self.durable, Record::Data(Write::Apply(Rc::clone(&update), Some((client, serial)))));
        let facts = [("client", Fact::Process(client)), ("number", Fact::count(update.number()))];
        cx.mark(MarkKind::Commit, "crdt.updates", &facts);
        cx.reply(client, serial, Response::Done(D::DONE));
        trace!(cx, "respond");
        trace!(cx, "is-operation-based", cx.config().ship.choice().name);
        match cx.config().ship {
            ReplicationMode::States => trace!(cx, "is-delta-based"),
            ReplicationMode::Deltas => {
                trace!(cx, "is-delta-based");
                trace!(cx, "keep-delta");
                self.buffer_delta(Rc::new(State { data: self.data().delta(&update.effect), clock }));
            }
            ReplicationMode::Operations => {
                trace!(cx, "broadcast");
                for peer in cx.peers() {
                    cx.send(peer, Message::Operations(vec![Rc::clone(&update)]));
                }
            }
        }
        self.access = access(Some((source, update.number())));
        self.monitor_event = Unhashed(Some(MonitorEvent::Updated(update)));
    }

    /// Returns the id under which this replica numbers its updates. After the loss of its disk it takes a new one.
    fn actor(&mut self, cx: &mut Cx<'_, Crdt<D>>) -> ProcessId {
        if self.durable.identity == Identity::Missing {
            let identity = Identity::draw(cx, |actor| self.clock().get(actor) > 0);
            cx.apply_and_persist(&mut self.durable, Record::Identity(identity));
            cx.note("crdt.renames", &[]);
            because(cx, || Decision::step(Text::key("crdt.renames")));
        }
        self.durable.identity.actor(cx.me())
    }

    /// Sends the next peer the updates that it may be missing.
    fn on_sync_timer(&mut self, cx: &mut Cx<'_, Crdt<D>>) {
        trace!(cx, "sync");
        Self::schedule_sync(cx);
        let Some(peer) = cx.peer_after(self.last_peer) else { return };
        self.last_peer = peer;
        because(cx, || Decision::cause(text!("crdt.why.syncs", peer)).uses(cx.me()));
        trace!(cx, "is-state-based");
        if cx.config().ship != ReplicationMode::States {
            trace!(cx, "resends-operations");
        }
        match cx.config().ship {
            ReplicationMode::States => trace!(cx, "sync-state", peer),
            ReplicationMode::Operations => trace!(cx, "sync-operations", peer),
            ReplicationMode::Deltas => trace!(cx, "sync-deltas", peer),
        }
        let (acked, acked_changes) = &self.acks[peer.index()];
        let full_state = Rc::clone(&self.durable.state);
        let has_lost_disk = self.durable.identity.has_lost_disk();
        // Peers do not resend what was acknowledged before the loss, and such acknowledgements may arrive at any time.
        if has_lost_disk && cx.config().ship != ReplicationMode::States {
            cx.send(peer, Message::SyncRequest(self.clock().clone()));
        }
        match cx.config().ship {
            ReplicationMode::States => cx.send(peer, Message::State(full_state)),
            ReplicationMode::Operations => self.send_operations(cx, peer, acked),
            // The sequence numbers have restarted, so an acknowledged one may refer to a delta from before the loss.
            ReplicationMode::Deltas if has_lost_disk => {
                if !acked.covers(self.clock()) {
                    cx.send(peer, Message::Delta(full_state, self.durable.changes));
                }
            }
            ReplicationMode::Deltas if *acked_changes >= self.durable.changes => {}
            ReplicationMode::Deltas => {
                // These mutants do not join states, so they need the full state instead of a delta.
                let joins = !cx.has_mutant(Mutant::Naive) && !cx.has_mutant(Mutant::LongerWins);
                let first = self.deltas.len().checked_sub((self.durable.changes - acked_changes) as usize);
                let interval = first.filter(|_| joins).map_or(full_state, |first| {
                    let mut interval = State::default();
                    self.deltas.iter().skip(first).for_each(|delta| interval.join(delta));
                    Rc::new(interval)
                });
                cx.send(peer, Message::Delta(interval, self.durable.changes));
            }
        }
    }

    fn on_sync_request(&self, cx: &mut Cx<'_, Crdt<D>>, from: ProcessId, clock: &VectorClock) {
        if cx.config().ship == ReplicationMode::Operations {
            self.send_operations(cx, from, clock);
        } else if !clock.covers(self.clock()) {
            cx.send(from, Message::State(Rc::clone(&self.durable.state)));
        }
    }

    /// Sends the operations that `known` does not cover.
    fn send_operations(&self, cx: &mut Cx<'_, Crdt<D>>, to: ProcessId, known: &VectorClock) {
        let missing = self.durable.log.between(known, self.clock(), RETRANSMIT_MAX);
        if !missing.is_empty() {
            cx.send(to, Message::Operations(missing));
        }
    }

    fn merge(&mut self, cx: &mut Cx<'_, Crdt<D>>, from: ProcessId, remote: Rc<State<D>>) {
        let local = Rc::clone(&self.durable.state);
        let rank = |state: &State<D>| (state.clock.total(), state.data.value());
        let is_longer = cx.has_mutant(Mutant::LongerWins).then(|| rank(&remote) > rank(&local));
        trace!(cx, "receive-state", from);
        trace!(cx, "has-new-updates", self.count_missing(&remote.clock));
        if local.clock.covers(&remote.clock) && is_longer != Some(true) {
            return because(cx, || Decision::cause(text!("crdt.why.nothing_new", from)));
        }
        trace!(cx, "join-vectors");
        let mut merged = State::clone(&local);
        merged.join(&remote);
        if let Some(takes_remote) = cx.has_mutant(Mutant::Naive).then_some(true).or(is_longer) {
            merged.data.clone_from(if takes_remote { &remote.data } else { &local.data });
        } else if cx.is_tracing() {
            local.data.trace_join(cx, &remote.data);
        }
        because(cx, || why::merges(cx, from, [&local, &remote, &merged]));
        let new_updates = merged.clock.total() - local.clock.total();
        cx.note("crdt.merges", &[("from", Fact::Process(from)), ("count", Fact::count(new_updates))]);
        cx.apply_and_persist(&mut self.durable, Record::Data(Write::Merged(Rc::new(merged))));
        if cx.config().ship == ReplicationMode::Deltas {
            trace!(cx, "forward-delta");
            let without_data = || Rc::new(State { clock: remote.clock.clone(), ..State::default() });
            self.buffer_delta(if cx.has_mutant(Mutant::OwnDeltasOnly) { without_data() } else { Rc::clone(&remote) });
        }
        self.monitor_event = Unhashed(Some(MonitorEvent::Merged { from, local, remote }));
    }

    /// Delivers operations exactly once and in causal order.
    fn on_operation(&mut self, cx: &mut Cx<'_, Crdt<D>>, update: Rc<Update<D>>) {
        let facts = |update: &Update<D>| {
            [("from", Fact::Process(actors::node_of(update.source))), ("number", Fact::count(update.number()))]
        };
        let number = update.number();
        let applied = self.clock().get(update.source);
        let is_checked = !cx.has_mutant(Mutant::AnyDelivery);
        trace!(cx, "operation", tracing::actor(update.source), number);
        trace!(cx, "is-duplicate", number, applied);
        if is_checked && number <= applied {
            trace!(cx, "ignore-duplicate");
            return because(cx, || Decision::cause(why::about("crdt.why.duplicate", &update)));
        }
        if is_checked && number - applied > BUFFERED_MAX {
            return;
        }
        trace!(cx, "is-early", self.count_missing(&update.dependencies));
        if is_checked && !self.clock().covers(&update.dependencies) {
            trace!(cx, "buffer");
            if self.buffered.insert((update.source, number), Rc::clone(&update)).is_none() {
                cx.note("crdt.waits", &facts(&update));
                because(cx, || why::buffers(self.clock(), &update));
            }
            return;
        }
        let mut deliverable = Some(update);
        while let Some(update) = deliverable {
            self.buffered.remove(&(update.source, update.number()));
            trace!(cx, "deliver", tracing::actor(update.source), update.number());
            self.trace_apply(cx, &update);
            cx.note("crdt.applies", &facts(&update));
            because(cx, || why::applies(cx, &self.durable.state, &update));
            cx.apply_and_persist(&mut self.durable, Record::Data(Write::Apply(update, None)));
            let mut next =
                self.buffered.values().filter(|update| update.number() == self.clock().get(update.source) + 1);
            deliverable = next.find(|update| self.clock().covers(&update.dependencies)).cloned();
        }
    }

    /// Counts the updates that `clock` covers and this replica has not applied.
    fn count_missing(&self, clock: &VectorClock) -> u32 {
        clock.counts().map(|(actor, count)| count.saturating_sub(self.clock().get(actor))).sum()
    }

    fn trace_request(&self, cx: &Cx<'_, Crdt<D>>, op: &D::Op, effect: Option<&D::Effect>) {
        if cx.is_tracing() {
            self.data().trace_request(cx, op, effect);
        }
    }

    fn trace_apply(&self, cx: &Cx<'_, Crdt<D>>, update: &Update<D>) {
        if cx.is_tracing() {
            self.data().trace_apply(cx, update.applied_effect());
        }
    }

    fn buffer_delta(&mut self, delta: Rc<State<D>>) {
        push_bounded(&mut self.deltas, DELTAS_MAX, delta);
    }

    fn schedule_sync(cx: &mut Cx<'_, Crdt<D>>) {
        let every = cx.config().every;
        cx.set_timer((), every / 2..=every);
    }
}
