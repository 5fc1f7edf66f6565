//! A replica. It serves clients locally and propagates updates asynchronously.

use super::{Crdt, Datatype, Mutant, Ship, Source};
use crate::blocks::applied_log::Aside;
use crate::blocks::causality::{ByOrigin, VectorClock};
use crate::blocks::deduplication::Served;
use consistory_kernel::{Answer, Cx, Event, Fact, Map, MarkKind, Never, ProcessId, Request, Storage};
use std::collections::VecDeque;
use std::rc::Rc;

/// The capacity of the delta buffer. A peer that needs older deltas receives the full state.
const DELTAS_MAX: usize = 64;
/// The maximum distance, in sequence numbers, at which an out-of-order operation is buffered. Operations further ahead
/// are dropped and retransmitted later.
const EARLY_MAX: u32 = 256;
/// The maximum number of operations per source in one retransmission.
const RESENT_MAX: usize = 1_024;

/// A full state or a delta, with its version vector.
#[derive(Clone, Debug, Default, Hash)]
pub struct State<D> {
    pub(super) data: D,
    pub(super) clock: VectorClock,
}

impl<D: Datatype> State<D> {
    fn join(&mut self, other: &Self) {
        self.data.join(&other.data);
        self.clock.join(&other.clock);
    }
}

/// An update as prepared by its source replica.
#[derive(Clone, Debug, Hash)]
pub struct Update<D: Datatype> {
    pub(super) source: ProcessId,
    /// The causal dependencies: the source's version vector before the update.
    pub(super) after: VectorClock,
    pub(super) op: D::Op,
    pub(super) effect: D::Effect,
    /// The effect to apply instead under [`Mutant::Naive`].
    naive: Option<D::Effect>,
    pub(super) bytes: u32,
}

impl<D: Datatype> Update<D> {
    pub(super) fn number(&self) -> u32 {
        self.after.of(self.source) + 1
    }
}

/// Messages between replicas.
#[derive(Clone, Debug, Hash)]
pub enum Message<D: Datatype> {
    State(Rc<State<D>>),
    Operations(Vec<Rc<Update<D>>>),
    /// The join of the sender's deltas up to the given sequence number.
    Delta(Rc<State<D>>, u32),
    /// The sender's version vector, and the sequence number of the acknowledged delta.
    Ack(VectorClock, u32),
}

/// Durable state, which survives a crash.
#[derive(Clone, Default, Hash)]
pub struct Durable<D: Datatype> {
    pub(super) state: Rc<State<D>>,
    /// The number of state changes so far, which is also the last delta's sequence number.
    pub(super) changes: u32,
    /// The applied operations, retained for retransmission.
    log: ByOrigin<Rc<Update<D>>>,
    served: Served,
}

/// A synchronous write to stable storage.
#[derive(Clone, Hash)]
pub enum Write<D: Datatype> {
    /// Applies an update. A local update also records the client and serial number of its request.
    Apply(Rc<Update<D>>, Option<(ProcessId, u32)>),
    Merged(Rc<State<D>>),
}

impl<D: Datatype> Storage for Durable<D> {
    type Write = Write<D>;
    type Directive = Never;

    fn write(&mut self, write: &Write<D>) {
        self.changes += 1;
        match write {
            Write::Merged(state) => self.state = Rc::clone(state),
            Write::Apply(update, request) => {
                let state = Rc::make_mut(&mut self.state);
                state.data.apply(update.naive.as_ref().unwrap_or(&update.effect));
                state.clock.raise(update.source, update.number());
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
pub(super) enum Deed<D: Datatype> {
    Made(Rc<Update<D>>),
    Merged { from: ProcessId, mine: Rc<State<D>>, theirs: Rc<State<D>> },
}

/// The in-memory state of a replica.
#[derive(Clone, Hash)]
pub struct Node<D: Datatype> {
    pub(super) durable: Durable<D>,
    /// The deltas of the most recent changes.
    deltas: VecDeque<Rc<State<D>>>,
    /// Operations that wait for their causal dependencies.
    pub(super) early: Map<(ProcessId, u32), Rc<Update<D>>>,
    /// The version vector and delta sequence number that each peer has acknowledged.
    acks: Vec<(VectorClock, u32)>,
    last_peer: ProcessId,
    pub(super) deed: Aside<Option<Deed<D>>>,
}

impl<D: Datatype> Node<D> {
    pub(super) fn start(cx: &mut Cx<'_, Crdt<D>>, durable: &Durable<D>) -> Self {
        Self::wait(cx);
        let acks = vec![(VectorClock::default(), 0); usize::from(cx.nodes())];
        Self {
            durable: durable.clone(),
            deltas: VecDeque::new(),
            early: Map::new(),
            acks,
            last_peer: cx.me(),
            deed: Aside(None),
        }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Crdt<D>>, event: Event<Crdt<D>>) {
        self.deed = Aside(None);
        match event {
            Event::Client(request) => self.on_request(cx, request),
            Event::Timer(()) => self.on_turn(cx),
            Event::Message { from, message } => match message {
                Message::State(state) => self.merge(cx, from, state),
                Message::Delta(delta, number) => {
                    self.merge(cx, from, delta);
                    cx.send(from, Message::Ack(self.clock().clone(), number));
                }
                Message::Operations(updates) => {
                    for update in updates {
                        self.on_operation(cx, update);
                    }
                    cx.send(from, Message::Ack(self.clock().clone(), 0));
                }
                Message::Ack(clock, number) => {
                    let known = &mut self.acks[from.index()];
                    known.0.join(&clock);
                    known.1 = number.max(known.1);
                }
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
        if let Some(reply) = self.data().query(&op, self.clock().total()) {
            return cx.reply(client, serial, Answer::Done(reply));
        }
        if serial <= self.durable.served.last(client) {
            return cx.reply(client, serial, Answer::Done(D::DONE));
        }
        let (source, kind, after) = (cx.me(), cx.config().kind, self.clock().clone());
        let mut clock = after.clone();
        clock.tick(source);
        let effect = match self.data().prepare(kind, &op, Source { node: source, clock: &clock, now: cx.now() }) {
            Ok(effect) => effect,
            Err(reason) => {
                cx.note(reason, &[]);
                return cx.reply(client, serial, Answer::Failed);
            }
        };
        let naive = cx.is_off(Mutant::Naive).then(|| self.data().naive(kind, &effect));
        let bytes = u32::try_from(self.data().delta(&effect).bytes() + clock.bytes()).unwrap_or(u32::MAX);
        let update = Rc::new(Update { source, after, op, effect, naive, bytes });
        cx.store(&mut self.durable, Write::Apply(Rc::clone(&update), Some((client, serial))));
        cx.mark(
            MarkKind::Commit,
            "crdt.updates",
            &[("client", Fact::Process(client)), ("number", Fact::count(update.number()))],
        );
        cx.reply(client, serial, Answer::Done(D::DONE));
        match cx.config().ship {
            Ship::States => {}
            Ship::Deltas => self.remember(Rc::new(State { data: self.data().delta(&update.effect), clock })),
            Ship::Operations => {
                for peer in cx.peers() {
                    cx.send(peer, Message::Operations(vec![Rc::clone(&update)]));
                }
            }
        }
        self.deed = Aside(Some(Deed::Made(update)));
    }

    /// Sends the next peer the updates that it may be missing.
    fn on_turn(&mut self, cx: &mut Cx<'_, Crdt<D>>) {
        Self::wait(cx);
        let Some(peer) = cx.peer_after(self.last_peer) else { return };
        self.last_peer = peer;
        let (known, acknowledged) = &self.acks[peer.index()];
        let whole = Rc::clone(&self.durable.state);
        match cx.config().ship {
            Ship::States => cx.send(peer, Message::State(whole)),
            Ship::Operations => {
                let missing = self.durable.log.between(known, self.clock(), RESENT_MAX);
                if !missing.is_empty() {
                    cx.send(peer, Message::Operations(missing));
                }
            }
            Ship::Deltas if *acknowledged >= self.durable.changes => {}
            Ship::Deltas => {
                // These mutants do not join states, so they need the full state instead of a delta.
                let joins = !cx.is_off(Mutant::Naive) && !cx.is_off(Mutant::LongerWins);
                let first = self.deltas.len().checked_sub((self.durable.changes - acknowledged) as usize);
                let interval = first.filter(|_| joins).map_or(whole, |first| {
                    let mut interval = State::default();
                    self.deltas.iter().skip(first).for_each(|delta| interval.join(delta));
                    Rc::new(interval)
                });
                cx.send(peer, Message::Delta(interval, self.durable.changes));
            }
        }
    }

    fn merge(&mut self, cx: &mut Cx<'_, Crdt<D>>, from: ProcessId, theirs: Rc<State<D>>) {
        let mine = Rc::clone(&self.durable.state);
        let rank = |state: &State<D>| (state.clock.total(), state.data.value());
        let is_longer = cx.is_off(Mutant::LongerWins).then(|| rank(&theirs) > rank(&mine));
        if mine.clock.covers(&theirs.clock) && is_longer != Some(true) {
            return;
        }
        let mut merged = State::clone(&mine);
        merged.join(&theirs);
        if let Some(takes) = cx.is_off(Mutant::Naive).then_some(true).or(is_longer) {
            merged.data.clone_from(if takes { &theirs.data } else { &mine.data });
        }
        let news = merged.clock.total() - mine.clock.total();
        cx.note("crdt.merges", &[("from", Fact::Process(from)), ("count", Fact::count(news))]);
        cx.store(&mut self.durable, Write::Merged(Rc::new(merged)));
        if cx.config().ship == Ship::Deltas {
            self.remember(Rc::clone(&theirs));
        }
        self.deed = Aside(Some(Deed::Merged { from, mine, theirs }));
    }

    /// Delivers operations exactly once and in causal order.
    fn on_operation(&mut self, cx: &mut Cx<'_, Crdt<D>>, update: Rc<Update<D>>) {
        let facts =
            |update: &Update<D>| [("from", Fact::Process(update.source)), ("number", Fact::count(update.number()))];
        if !cx.is_off(Mutant::AnyDelivery) {
            if !(1..=EARLY_MAX).contains(&update.number().saturating_sub(self.clock().of(update.source))) {
                return;
            }
            if !self.clock().covers(&update.after) {
                if self.early.insert((update.source, update.number()), Rc::clone(&update)).is_none() {
                    cx.note("crdt.waits", &facts(&update));
                }
                return;
            }
        }
        let mut due = Some(update);
        while let Some(update) = due {
            self.early.remove(&(update.source, update.number()));
            cx.note("crdt.applies", &facts(&update));
            cx.store(&mut self.durable, Write::Apply(update, None));
            let mut next = (0..cx.nodes())
                .map(ProcessId)
                .filter_map(|source| self.early.get(&(source, self.clock().of(source) + 1)));
            due = next.find(|update| self.clock().covers(&update.after)).cloned();
        }
    }

    fn remember(&mut self, delta: Rc<State<D>>) {
        if self.deltas.len() == DELTAS_MAX {
            self.deltas.pop_front();
        }
        self.deltas.push_back(delta);
    }

    fn wait(cx: &mut Cx<'_, Crdt<D>>) {
        let every = cx.config().every;
        cx.set_timer((), every / 2..=every);
    }
}
