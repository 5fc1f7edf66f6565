//! G-Set, 2P-Set and OR-Set (Shapiro et al. 2011).
//!
//! Each add creates a tag, and a remove tombstones the tags that it has observed. In a 2P-Set, all adds of an element
//! share one tag, so removal is permanent. A G-Set does not support removal.

mod diagram;
mod markers;
mod op;
mod oracle;
mod why;

use crate::crdt;
use crate::crdt::{AcceptedUpdate, Config, Crdt, Datatype, Mutant, Notation, ReplicaView, Source};
use consistory_kernel::{Cx, Map, Parameter, ProcessId, choices};
use consistory_protocol_api::blocks::cards::first_entries;
use consistory_protocol_api::blocks::causality::VectorClock;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::listed;
use consistory_protocol_api::decisions::Decision;
use consistory_protocol_api::{MutantInfo, folder};
use consistory_scene::diagram::{Block, Chip};
use consistory_scene::{Arg, Cell, Text, Tone, text};
use op::{Op, Reply, format_elements};

pub(crate) type Registered = Crdt<TaggedSet>;

consistory_protocol_api::register!();

/// The tags of every element that has ever been added.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct TaggedSet(Map<Key, Tags>);

/// The added and removed tags of one element. A tag is a replica id and a sequence number. Observing a tag implies
/// having observed that replica's earlier ones, so a vector clock represents a set of tags.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Tags {
    added: VectorClock,
    removed: VectorClock,
}

impl Tags {
    fn is_present(&self) -> bool {
        !self.removed.covers(&self.added)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Kind {
    /// G-Set: elements cannot be removed.
    Growing,
    /// 2P-Set: a removed element cannot be added again.
    TwoPhase,
    /// OR-Set: an add survives every remove that has not observed it.
    #[default]
    ObservedRemove,
}

choices! { Kind {
    Growing = "g-set", "crdt-set.parameter.kind.g";
    TwoPhase = "2p-set", "crdt-set.parameter.kind.two";
    ObservedRemove = "or-set", "crdt-set.parameter.kind.or";
} }

/// The effect of an add or a remove.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Effect {
    /// Adds or tombstones tags.
    Tag(TaggedSet),
    /// Naive variant: overwrites the state of these elements, ignoring concurrent updates.
    Plain(TaggedSet),
    /// Naive variant of the G-Set: replaces the whole set.
    Whole(TaggedSet),
}

impl TaggedSet {
    fn present(&self) -> Vec<Key> {
        self.0.iter().filter(|(_, tags)| tags.is_present()).map(|(member, _)| *member).collect()
    }
}

impl Datatype for TaggedSet {
    type Op = Op;
    type Kind = Kind;
    type Effect = Effect;

    folder!("crdt-set" and crdt);
    const PARAMETERS: &'static [Parameter<Config<Kind>>] = Config::PARAMETERS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS.split_at(2).0;
    const READS_TIME: bool = false;
    const SAYS: &'static str = "crdt-set.cells";
    const DONE: Reply = None;

    fn query(&self, op: &Op, _: u32) -> Option<Reply> {
        (*op == Op::Read).then(|| Some(self.present()))
    }

    fn prepare(&self, kind: Kind, op: &Op, source: Source<'_>) -> Result<Effect, &'static str> {
        let (Op::Add(member) | Op::Remove(member)) = *op else { unreachable!("a read is a query") };
        let mut tags = Tags::default();
        match (matches!(op, Op::Add(_)), kind) {
            (true, Kind::ObservedRemove) => tags.added.raise(source.node, source.clock.get(source.node)),
            (true, Kind::Growing | Kind::TwoPhase) => tags.added.tick(ProcessId(0)),
            (false, Kind::Growing) => return Err("crdt.only_grows"),
            (false, Kind::TwoPhase | Kind::ObservedRemove) => {
                tags.removed = self.0.get(&member).map(|tags| tags.added.clone()).unwrap_or_default();
            }
        }
        Ok(Effect::Tag(Self([(member, tags)].into())))
    }

    fn naive(&self, kind: Kind, effect: &Effect) -> Effect {
        let mut changed = self.delta(effect);
        if kind != Kind::Growing {
            return Effect::Plain(changed);
        }
        changed.join(self);
        Effect::Whole(changed)
    }

    fn apply(&mut self, effect: &Effect) {
        match effect {
            Effect::Tag(changed) => self.join(changed),
            Effect::Plain(changed) => self.0.extend(changed.0.clone()),
            Effect::Whole(set) => self.clone_from(set),
        }
    }

    fn join(&mut self, other: &Self) {
        for (member, remote) in &other.0 {
            let local = self.0.entry(*member).or_default();
            local.added.join(&remote.added);
            local.removed.join(&remote.removed);
        }
    }

    fn is_correct_read(kind: Kind, updates: &[AcceptedUpdate<'_, Op>], _: &Op, reply: &Reply) -> bool {
        *reply == Some(oracle::elements(kind, updates))
    }

    fn trace_request(&self, cx: &Cx<'_, Registered>, op: &Op, effect: Option<&Effect>) {
        markers::request(cx, self, *op, effect);
    }

    fn trace_apply(&self, cx: &Cx<'_, Registered>, effect: &Effect) {
        markers::apply(cx, self, effect);
    }

    fn trace_join(&self, cx: &Cx<'_, Registered>, other: &Self) {
        markers::join(cx, self, other);
    }

    fn update_rule(&self, cx: &Cx<'_, Registered>, op: &Op, effect: &Effect) -> Option<Decision> {
        why::update_rule(cx.config().kind, self, *op, &self.delta(effect))
    }

    fn merge_rule(&self, cx: &Cx<'_, Registered>, remote: &Self, merged: &Self) -> Option<Text> {
        why::merge_rule(cx.config().kind, self, remote, merged)
    }

    fn bytes(&self) -> usize {
        self.0.values().map(|tags| 8 + tags.added.bytes() + tags.removed.bytes()).sum()
    }

    fn value(&self) -> String {
        format_elements(&self.present())
    }

    fn headline(&self) -> String {
        if self.present().is_empty() { self.value() } else { format!("{{{}}}", self.value()) }
    }

    fn cells(&self) -> Vec<Cell> {
        let cell = |(member, tags): (&Key, &Tags)| {
            let title = text!("crdt-set.tags", added = tags.added.text(1));
            let label = if tags.is_present() { member.to_string() } else { format!("✗ {member}") };
            let cell = Cell::new(label, Tone::Neutral, title.with("buried", Arg::Plain(tags.removed.text(1))));
            if tags.is_present() { cell } else { cell.uncommitted() }
        };
        self.0.iter().map(cell).collect()
    }

    fn kept(&self) -> String {
        first_entries(
            self.0.iter().map(|(member, tags)| format!("{member} {}", if tags.is_present() { '✓' } else { '✗' })),
        )
    }

    fn summary(&self, _: u16) -> String {
        let sign = |is_present| if is_present { '+' } else { '−' };
        let members = listed(self.0.iter().map(|(member, tags)| format!("{}{member}", sign(tags.is_present()))), 16);
        if members.is_empty() { "∅".to_owned() } else { members }
    }

    fn draw(replica: &ReplicaView<'_, Self>, notation: &Notation<Self>) -> Block {
        diagram::draw(replica, notation)
    }

    fn tiles(&self, notation: &Notation<Self>) -> Vec<Chip> {
        diagram::tiles(self, notation)
    }

    fn rules(kind: Kind) -> [&'static str; 2] {
        match kind {
            Kind::Growing => ["crdt-set.diagram.union", "crdt-set.diagram.grow_only"],
            Kind::TwoPhase => ["crdt-set.diagram.union_with_tombstones", "crdt-set.diagram.two_phase"],
            Kind::ObservedRemove => ["crdt-set.diagram.union_with_tombstones", "crdt-set.diagram.observed_remove"],
        }
    }
}
