//! Prepares the states that are needed to draw a replica: its current state, and a preview of its state once the
//! messages in flight have arrived. Each data type has its own code to draw these states.

use super::node::{Message, State, Update};
use super::{Crdt, Datatype, Mutant};
use consistory_kernel::{AnyWorld, Fate, Flight, ProcessId, World};
use consistory_protocol_api::blocks::why::{has_mutant, nodes};
use consistory_protocol_api::internal::overlay_diagram::in_flight;
use std::rc::Rc;

/// The preview applies at most this many messages to each replica. This bounds the cost of a redraw.
const MESSAGES_MAX: usize = 3;

/// The settings of a run that decide how a state is drawn.
#[derive(Debug)]
pub(crate) struct Notation<D: Datatype> {
    /// The variant of the data type.
    pub kind: D::Kind,
    /// The number of replicas.
    pub nodes: u16,
    /// Whether merges use tags, timestamps and ids. Naive replication ignores them.
    pub has_metadata: bool,
}

/// A replica as the diagram shows it.
#[derive(Debug)]
pub(crate) struct ReplicaView<'a, D: Datatype> {
    /// The prefix for the keys of the replica's diagram elements.
    pub key: String,
    /// The replica's current state.
    pub now: &'a D,
    /// The replica's state after the messages in flight have arrived.
    pub next: &'a D,
    /// The state `next`, plus the updates that the replica is missing. An update is missing if it is on the other side
    /// of a partition, or if a mutant (a deliberately injected bug) has made the replica lose it.
    pub whole: &'a D,
    /// The states of all replicas, now and at the end of the run. All cards are drawn to the same scale, which
    /// must fit each of these states. For example, a counter's stacks have room for the largest count.
    pub scale: &'a [&'a D],
    /// For each source of updates, the effect of the last update that this replica has from that source.
    pub latest: Vec<&'a D::Effect>,
    /// Like `latest`, after the messages in flight have arrived.
    pub next_latest: Vec<&'a D::Effect>,
}

/// Returns whether a message has an update that its receiver lacks.
pub(super) fn has_news<D: Datatype>(world: &World<Crdt<D>>, to: ProcessId, message: &Message<D>) -> bool {
    let Some(clock) = world.disk(to).map(|disk| &disk.state.clock) else { return false };
    match message {
        Message::State(state) | Message::Delta(state, _) => !clock.covers(&state.clock),
        Message::Operations(updates) => updates.iter().any(|update| update.number() > clock.get(update.source)),
        Message::Ack(..) | Message::SyncRequest(_) => false,
    }
}

/// Returns whether a message carries a state that will arrive and be joined into the receiver's. This is false if any
/// mutant is active, because a mutant may merge states differently.
pub(super) fn will_join<D: Datatype>(world: &World<Crdt<D>>, flight: &Flight, message: &Message<D>) -> bool {
    let is_accepted = world.node(flight.to).is_some_and(|node| match message {
        Message::State(_) => true,
        Message::Delta(..) => !node.durable.identity.has_lost_disk(),
        Message::Operations(_) | Message::Ack(..) | Message::SyncRequest(_) => false,
    });
    let has_any_mutant = (0_u8..).zip(D::MUTANTS).any(|(index, _mutant)| AnyWorld::has_mutant(world, index));
    is_accepted && !has_any_mutant && will_arrive(world, flight)
}

fn will_arrive(world: &AnyWorld, flight: &Flight) -> bool {
    flight.fate == Fate::Travelling && world.network().can_reach(flight.from, flight.to)
}

/// Returns the state of a running replica after the next few messages to it.
pub(super) fn next_state<D: Datatype>(world: &World<Crdt<D>>, id: ProcessId) -> Option<Rc<State<D>>> {
    let node = world.node(id)?;
    let mut due: Vec<_> = in_flight(world)
        .filter(|(flight, message)| flight.to == id && will_arrive(world, flight) && has_news(world, id, message))
        .collect();
    due.sort_by_key(|(flight, _)| flight.arrives_at);
    let mut next = Rc::clone(&node.durable.state);
    for (flight, message) in due.into_iter().take(MESSAGES_MAX) {
        match message {
            Message::State(state) | Message::Delta(state, _) if will_join(world, flight, message) => {
                Rc::make_mut(&mut next).join(state);
            }
            Message::Operations(updates) => {
                deliver(Rc::make_mut(&mut next), updates.iter().chain(node.buffered.values()).collect());
            }
            Message::State(_) | Message::Delta(..) | Message::Ack(..) | Message::SyncRequest(_) => {}
        }
    }
    Some(next)
}

/// Returns the state for [`ReplicaView::whole`], or `None` if nothing is missing from `next`.
pub(super) fn whole_state<D: Datatype>(world: &World<Crdt<D>>, id: ProcessId, next: &State<D>) -> Option<D> {
    // Without metadata, states have no join.
    if world.node(id).is_none() || has_mutant(world, Mutant::Naive) {
        return None;
    }
    // The replicas on the other side of a partition may have updates that `next` lacks.
    let cut_off = nodes(world).filter(|other| !world.network().can_reach(*other, id));
    let cut_off_states = cut_off.filter_map(|other| Some(&*world.disk(other)?.state));
    let states_with_news = cut_off_states.filter(|state| !next.clock.covers(&state.clock));
    // If the replica has violated a property, the monitor's expected state supplies the updates that it has lost.
    let is_in_violation = world.violations().iter().any(|violation| violation.nodes.contains(&id));
    let expected =
        if is_in_violation { world.monitor().expected.get(id.index()).map(|(_, state)| state) } else { None };
    // `next` is cloned only if there is a state to join into it.
    let mut whole = None;
    for other in states_with_news.chain(expected) {
        whole.get_or_insert_with(|| next.data.clone()).join(&other.data);
    }
    whole
}

/// Applies updates in causal order. An update is skipped if the state already has it, or lacks one of its dependencies.
fn deliver<D: Datatype>(state: &mut State<D>, mut updates: Vec<&Rc<Update<D>>>) {
    // An update has more dependencies than any update that it depends on, so sorting by the number of dependencies
    // gives a causal order.
    updates.sort_by_key(|update| update.dependencies.total());
    for update in updates {
        if update.number() > state.clock.get(update.source) && state.clock.covers(&update.dependencies) {
            state.apply(update);
        }
    }
}
