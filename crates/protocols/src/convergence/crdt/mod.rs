//! What all conflict-free replicated data types have in common (Shapiro et al. 2011): every node takes updates by itself, and
//! they travel as whole states, as operations or as deltas.
//!
//! A folder implements [`Datatype`]. `node` ships its updates, `properties` judges the copies, `view` draws them.

mod node;
pub mod properties;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use crate::api::metadata::mutants;
use crate::api::spec::{ClientOp, MutantInfo};
use crate::api::words::{Words, words};
use crate::blocks::causality::VectorClock;
use consistory_kernel::{Cx, Event, MS, Operation, Parameter, ParameterKind, ProcessId, Protocol, Time, choices};
use consistory_scene::{Cell, Tone};
use core::fmt::Debug;
use core::hash::Hash;
use core::marker::PhantomData;
use node::{Durable, Message, Node};

pub(crate) const WORDS: Words = words!("crdt");

/// The limits of [`Config::every`].
pub(crate) const EVERY: ParameterKind = ParameterKind::Duration(MS, 600_000 * MS);

/// A replicated data type, as the state of one copy.
pub trait Datatype: Clone + Debug + Default + Hash + PartialEq + 'static {
    /// What clients ask.
    type Op: ClientOp;
    /// Which of its variants a run has.
    type Kind: Copy + Debug + Default;
    /// What an update does to every copy. Those of concurrent updates commute.
    type Effect: Clone + Debug + Hash;

    /// See [`crate::Spec::ID`]; `folder!` writes it, and the next five.
    const ID: &'static str;
    /// The word key of its name.
    const TITLE: &'static str;
    /// The word key of a sentence about it.
    const SUMMARY: &'static str;
    /// Its scenarios.
    const SCENARIOS: &'static [&'static str];
    /// The words that its runs show.
    const WORDS: &'static [Words];
    /// The words that are asked for.
    const ANSWERS: &'static [Words] = &[];
    /// Its parameters.
    const PARAMETERS: &'static [Parameter<Config<Self::Kind>>];
    /// The first rows of [`Mutant`], as far as they harm it.
    const MUTANTS: &'static [MutantInfo];
    /// The word key of what its cells are, and how two copies merge.
    const SAYS: &'static str;
    /// What a client is told of an update.
    const DONE: <Self::Op as Operation>::Reply;

    /// The answer to an operation that only reads, at a copy of so many updates.
    fn query(&self, op: &Self::Op, updates: u32) -> Option<<Self::Op as Operation>::Reply>;
    /// The effect of an update, decided at its source; or the word key of why it is refused.
    fn prepare(&self, kind: Self::Kind, op: &Self::Op, source: Source<'_>) -> Result<Self::Effect, &'static str>;
    /// What somebody would send in its place who has not heard of such types.
    fn naive(&self, kind: Self::Kind, effect: &Self::Effect) -> Self::Effect;
    /// Performs an effect: once, and after all that its source had performed.
    fn apply(&mut self, effect: &Self::Effect);
    /// A small state that brings any copy the effect which this one has just performed.
    #[must_use]
    fn delta(&self, effect: &Self::Effect) -> Self {
        let mut delta = Self::default();
        delta.apply(effect);
        delta
    }
    /// The least upper bound: commutative, associative and idempotent.
    fn join(&mut self, other: &Self);

    /// Its size on the wire.
    fn bytes(&self) -> usize;
    /// All that a client could read of it.
    fn value(&self) -> String;
    /// What it keeps in order to merge.
    fn cells(&self) -> Vec<Cell>;
    /// The same in a line.
    fn kept(&self) -> String {
        self.value()
    }
    /// Of a text, what an [`Editor`] shows.
    fn stretches(&self) -> Option<Vec<(String, Tone, bool)>> {
        None
    }
}

/// Where and when an update is made.
#[derive(Clone, Copy, Debug)]
pub struct Source<'a> {
    /// The node.
    pub node: ProcessId,
    /// The updates that it has, this one included.
    pub clock: &'a VectorClock,
    /// What its own clock shows.
    pub now: Time,
}

/// The protocol that replicates a data type.
#[derive(Clone, Debug)]
pub struct Crdt<D>(PhantomData<fn() -> D>);

impl<D: Clone> Copy for Crdt<D> {}

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config<K> {
    /// The variant of the data type.
    pub kind: K,
    /// What travels.
    pub ship: Ship,
    /// How long a node waits at most before it turns to the next peer, in microseconds.
    pub every: Time,
}

/// What travels between the copies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ship {
    /// The whole state, again and again.
    States,
    /// Each effect, by reliable causal broadcast.
    Operations,
    /// The join of the deltas that a peer has not acknowledged (Almeida, Shoker and Baquero 2018, Algorithm 2).
    Deltas,
}

choices! { Ship {
    States = "states", "crdt.parameter.ship.states";
    Operations = "operations", "crdt.parameter.ship.operations";
    Deltas = "deltas", "crdt.parameter.ship.deltas";
} }

mutants! { "crdt.mutant." {
    /// What arrives is taken as it is: a state in the place of one's own, an operation as [`Datatype::naive`] has it.
    Naive = "naive" breaks "strong-convergence",
    /// Of two states the one with more updates stays, whole.
    LongerWins = "longer-wins" breaks "every-update-counts",
    /// Operations are performed as they arrive: twice, and before those that they follow.
    AnyDelivery = "any-delivery" breaks "every-update-counts",
} }

impl<D: Datatype> Protocol for Crdt<D> {
    type Config = Config<D::Kind>;
    type Node = Node<D>;
    type Durable = Durable<D>;
    type Message = Message<D>;
    type Timer = ();
    type Op = D::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor<D>;

    const PARAMETERS: &'static [Parameter<Self::Config>] = D::PARAMETERS;

    fn start(cx: &mut Cx<'_, Self>, durable: &Durable<D>) -> Node<D> {
        Node::start(cx, durable)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Node<D>, event: Event<Self>) {
        node.step(cx, event);
    }
}
