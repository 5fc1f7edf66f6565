//! The framework shared by all conflict-free replicated data types (Shapiro et al. 2011). Each replica accepts updates
//! without coordination, and propagates them by state-based, operation-based or delta-state replication.
//!
//! Each data type implements [`Datatype`]. `node` replicates its updates, `properties` checks convergence,
//! `oracle` checks the final values, `why` explains a run, and `view`, `diagram` and `preview` render the replicas.

mod diagram;
mod node;
mod oracle;
mod preview;
pub(crate) mod properties;
mod spec;
#[cfg(test)]
mod tests;
mod view;
mod why;

use consistory_kernel::{Cx, MS, Operation, Parameter, ParameterKind, ProcessId, Protocol, Time, World, choices};
use consistory_protocol_api::blocks::causality::VectorClock;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::versions::Version;
use consistory_protocol_api::decisions::Decision;
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::{ClientOp, MutantInfo, Parameters, Property, Words, forward, mutants, words};
use consistory_scene::diagram::{Block, Chip, Logs};
use consistory_scene::{Cell, Text, Tone};
use core::fmt::Debug;
use core::hash::Hash;
use core::marker::PhantomData;
pub(crate) use diagram::{NARROW_CARD, WIDE_CARD, author_tone, authored_cell, tile_list};
use node::{Durable, Message, Node};
pub(crate) use oracle::AcceptedUpdate;
pub(crate) use preview::{Notation, ReplicaView};

pub(crate) const WORDS: Words = words!("crdt");

/// The valid range of [`Config::every`].
pub(crate) const SYNC_INTERVAL: ParameterKind = ParameterKind::Duration(MS, 600_000 * MS);

/// The result of an operation on the data type `D`.
type Reply<D> = <<D as Datatype>::Op as Operation>::Reply;

/// A replicated data type. A value is the state of one replica.
pub(crate) trait Datatype: Clone + Debug + Default + Hash + PartialEq + 'static {
    type Op: ClientOp;
    /// Selects the variant of the data type, such as G-Counter or PN-Counter.
    type Kind: Copy + Debug + Default;
    /// The effect of an update, applied at every replica. Effects of concurrent updates commute.
    type Effect: Clone + Debug + Hash;

    /// See [`consistory_protocol_api::Spec::ID`]. `folder!` generates this constant and the next five.
    const ID: &'static str;
    /// The translation key of the data type's name.
    const TITLE: &'static str;
    /// The translation key of a one-sentence summary.
    const SUMMARY: &'static str;
    /// The source texts of the scenarios.
    const SCENARIOS: &'static [&'static str];
    /// The names of the scenarios.
    const SCENARIO_FILES: &'static [consistory_protocol_api::ScenarioFile];
    /// The translations needed to display a run.
    const WORDS: &'static [Words];
    const PARAMETERS: &'static [Parameter<Config<Self::Kind>>];
    /// The prefix of [`Mutant::ROWS`] that breaks this data type.
    const MUTANTS: &'static [MutantInfo];
    /// See [`consistory_protocol_api::Spec::KEY_SETTINGS`].
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("kind"),
        KeySetting::new("ship"),
        KeySetting::new("naive").label("crdt.key.naive").lesson_only(),
    ];
    /// The prefix of [`properties::ROWS`] that applies to this data type.
    const PROPERTIES: &'static [Property] = properties::ROWS.split_at(properties::LOST_UPDATE as usize).0;
    /// Whether [`Datatype::prepare`] uses [`Source::now`].
    const READS_TIME: bool = true;
    /// The translation key of the text that explains the cells and the merge rule.
    const SAYS: &'static str;
    /// The response to a successful update.
    const DONE: Reply<Self>;

    /// Returns the result of a read-only operation, or `None` for an update. `updates` is the number of updates that
    /// the replica has applied.
    fn query(&self, op: &Self::Op, updates: u32) -> Option<Reply<Self>>;
    /// Computes the effect of an update at its source replica, or returns the translation key of the reason for
    /// rejecting it.
    fn prepare(&self, kind: Self::Kind, op: &Self::Op, source: Source<'_>) -> Result<Self::Effect, &'static str>;
    /// Returns the effect that a naive, non-convergent implementation would send instead of `effect`.
    fn naive(&self, kind: Self::Kind, effect: &Self::Effect) -> Self::Effect;
    /// Applies an effect. The caller guarantees exactly-once, causal delivery.
    fn apply(&mut self, effect: &Self::Effect);
    /// Returns the delta state for an effect that this replica has just applied. Joining it into any replica applies
    /// the update there.
    #[must_use]
    fn delta(&self, effect: &Self::Effect) -> Self {
        let mut delta = Self::default();
        delta.apply(effect);
        delta
    }
    /// Merges `other` by taking the least upper bound. Must be commutative, associative and idempotent.
    fn join(&mut self, other: &Self);

    /// The specification: returns whether `reply` is a correct result of `read` at a replica that has applied exactly
    /// `updates`, which are in a causal order.
    fn is_correct_read(
        kind: Self::Kind,
        updates: &[AcceptedUpdate<'_, Self::Op>],
        read: &Self::Op,
        reply: &Reply<Self>,
    ) -> bool;
    /// For a type that consists of registers, returns the key that an operation accesses.
    fn key(_op: &Self::Op) -> Option<Key> {
        None
    }
    /// For a type that consists of registers, returns the stored versions.
    fn versions(&self) -> &[Version] {
        &[]
    }

    /// Passes the [markers](consistory_kernel::trace!) of the data type's handler for `op`. `effect` is `None` for a
    /// read and for a rejected update. This method and the next two are called only while a step is traced, and before
    /// the state changes.
    fn trace_request(&self, cx: &Cx<'_, Crdt<Self>>, op: &Self::Op, effect: Option<&Self::Effect>);
    /// Passes the markers of [`Datatype::apply`].
    fn trace_apply(&self, cx: &Cx<'_, Crdt<Self>>, effect: &Self::Effect);
    /// Passes the markers of [`Datatype::join`].
    fn trace_join(&self, cx: &Cx<'_, Crdt<Self>>, other: &Self);

    /// Returns the rule by which a replica with this state applies its own update, as a clause. It is a step if the
    /// update has no effect.
    fn update_rule(&self, cx: &Cx<'_, Crdt<Self>>, op: &Self::Op, effect: &Self::Effect) -> Option<Decision>;
    /// Returns the rule that resolves a conflict with the concurrent state or delta `remote`, as a clause.
    fn merge_rule(&self, cx: &Cx<'_, Crdt<Self>>, remote: &Self, merged: &Self) -> Option<Text>;

    /// Returns the encoded size in bytes.
    fn bytes(&self) -> usize;
    /// Returns the client-visible value as text.
    fn value(&self) -> String;
    /// Returns the value as it appears in the heading of a replica's card.
    fn headline(&self) -> String {
        self.value()
    }
    /// Returns the internal state, including merge metadata, as cells for display.
    fn cells(&self) -> Vec<Cell>;
    /// Returns a one-line summary of the internal state.
    fn kept(&self) -> String {
        self.value()
    }

    /// Returns the state of a cluster of `nodes` replicas in about 18 characters, for the label of a message.
    fn summary(&self, nodes: u16) -> String;
    /// For a text type, returns the runs that an [`consistory_scene::Editor`] displays: text, author's colour, and
    /// whether the run is deleted.
    fn stretches(&self) -> Option<Vec<(String, Tone, bool)>> {
        None
    }
    /// Draws a replica's state, with what the messages in flight will change. The keys of the block's elements must
    /// start with [`ReplicaView::key`].
    fn draw(replica: &ReplicaView<'_, Self>, notation: &Notation<Self>) -> Block;
    /// If the type is a key-value store, returns the replicas as rows, for a comparison with replicated logs.
    fn rows(_cx: &DiagramContext<'_, Crdt<Self>>) -> Option<Logs> {
        None
    }
    /// Returns the tiles that draw this state in a message. If there are none, the message shows its label.
    fn tiles(&self, notation: &Notation<Self>) -> Vec<Chip>;
    /// Returns the tiles that draw an effect in a message.
    fn effect_tiles(effect: &Self::Effect, notation: &Notation<Self>) -> Vec<Chip> {
        Self::default().delta(effect).tiles(notation)
    }
    /// Returns the translation keys of the merge rule in a few words, and of a sentence on how the state gives the value.
    fn rules(kind: Self::Kind) -> [&'static str; 2];
}

/// The context in which an update originates.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Source<'a> {
    /// The actor id of the source replica: its node id, or a replacement id if it has lost its disk.
    pub node: ProcessId,
    /// The replica's version vector, including this update.
    pub clock: &'a VectorClock,
    /// The replica's local time.
    pub now: Time,
}

/// The replication protocol for data type `D`.
#[derive(Clone, Debug)]
pub(crate) struct Crdt<D>(PhantomData<fn() -> D>);

impl<D: Datatype> Crdt<D> {
    /// Returns the state on a replica's disk.
    pub(crate) fn data(world: &World<Self>, id: ProcessId) -> Option<&D> {
        Some(&world.disk(id)?.state.data)
    }
}

impl<D: Clone> Copy for Crdt<D> {}

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "crdt")]
pub(crate) struct Config<K> {
    /// The variant of the data type.
    #[parameter(fixed, choice, default = K::default())]
    pub kind: K,
    /// The replication style.
    #[parameter(fixed, choice, default = ReplicationMode::States)]
    pub ship: ReplicationMode,
    /// The maximum interval between synchronisation rounds, in microseconds. Each round contacts the next peer.
    #[parameter(live, kind = SYNC_INTERVAL, default = 100 * MS)]
    pub every: Time,
}

/// The replication style: what replicas send to each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ReplicationMode {
    /// State-based: the full state, sent periodically.
    States,
    /// Operation-based: each effect, sent by reliable causal broadcast.
    Operations,
    /// Delta-state: the join of the deltas that a peer has not acknowledged (Almeida, Shoker and Baquero 2018,
    /// Algorithm 2).
    Deltas,
}

choices! { ReplicationMode {
    States = "states", "crdt.parameter.ship.states";
    Operations = "operations", "crdt.parameter.ship.operations";
    Deltas = "deltas", "crdt.parameter.ship.deltas";
} }

mutants! { "crdt.mutant." {
    /// A received state overwrites the local one, and an operation is applied in its [`Datatype::naive`] form.
    Naive = "naive" breaks "strong-convergence",
    /// A merge keeps the state with more updates and discards the other.
    LongerWins = "longer-wins" breaks "every-update-counts",
    /// Operations are applied on arrival, without deduplication or causal ordering.
    AnyDelivery = "any-delivery" breaks "every-update-counts",
    /// Delta-based: a replica forwards the version vector of a received delta, but not its data.
    OwnDeltasOnly = "own-deltas-only" breaks "every-update-counts",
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

    forward!(start => Node::start, step => Node::step);
}
