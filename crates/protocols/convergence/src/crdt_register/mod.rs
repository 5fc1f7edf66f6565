//! A map of last-writer-wins or multi-value registers (Shapiro et al. 2011).

mod diagram;
mod markers;
mod oracle;

use crate::crdt::{AcceptedUpdate, Config, Crdt, Datatype, Mutant, Notation, ReplicaView, Source};
use crate::{crdt, multi_value, tracing, why};
use consistory_kernel::{Cx, Parameter, choices};
use consistory_protocol_api::blocks::causality::VectorClock;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::listed;
use consistory_protocol_api::blocks::register::{Op, Reply};
use consistory_protocol_api::blocks::versions::{Version, Versions};
use consistory_protocol_api::decisions::Decision;
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::{MutantInfo, Property, folder};
use consistory_scene::diagram::{Block, Chip, Logs};
use consistory_scene::{Arg, Cell, Text, text};

pub(crate) type Registered = Crdt<Versions>;

consistory_protocol_api::register!();

/// See [`why::conflict_rule`].
const CONFLICT_RULES: [&str; 4] =
    ["crdt-register.why.later", "crdt-register.why.tie", "crdt-register.why.seen", "crdt-register.why.concurrent"];

/// The rule that resolves concurrent writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Kind {
    /// The write with the latest timestamp wins.
    #[default]
    LastWriter,
    /// Concurrent values are retained until a write that has observed them replaces them.
    MultiValue,
}

choices! { Kind {
    LastWriter = "last-writer-wins", "crdt-register.parameter.kind.lww";
    MultiValue = "multi-value", "crdt-register.parameter.kind.mv";
} }

/// A write.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Effect {
    version: Version,
    /// Set in the naive variant, where the last write to arrive wins.
    overwrites: bool,
}

impl Datatype for Versions {
    type Op = Op;
    type Kind = Kind;
    type Effect = Effect;

    folder!("crdt-register" and crdt);
    const PARAMETERS: &'static [Parameter<Config<Kind>>] = Config::PARAMETERS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS.split_at(2).0;
    const PROPERTIES: &'static [Property] = crdt::properties::ROWS;
    const SAYS: &'static str = "crdt-register.cells";
    const DONE: Reply = Reply::Written;

    fn query(&self, op: &Op, _: u32) -> Option<Reply> {
        (!op.is_write()).then(|| self.read(op.key()))
    }

    fn prepare(&self, kind: Kind, op: &Op, source: Source<'_>) -> Result<Effect, &'static str> {
        let Op::Write(key, value) = *op else { unreachable!("a read is a query") };
        let seen = if kind == Kind::MultiValue { source.clock.clone() } else { VectorClock::default() };
        let time = self.stamp(key, source.now);
        let writer = source.node;
        let version = Version { key, time, writer, number: source.clock.get(writer), value, seen };
        Ok(Effect { version, overwrites: false })
    }

    fn naive(&self, _: Kind, effect: &Effect) -> Effect {
        Effect { overwrites: true, ..effect.clone() }
    }

    fn apply(&mut self, effect: &Effect) {
        if effect.overwrites {
            self.overwrite(&effect.version);
        } else {
            self.insert(&effect.version);
        }
    }

    fn join(&mut self, other: &Self) {
        for version in &other.0 {
            self.insert(version);
        }
    }

    fn is_correct_read(kind: Kind, updates: &[AcceptedUpdate<'_, Op>], read: &Op, reply: &Reply) -> bool {
        oracle::allows(kind, updates, read.key(), reply)
    }

    fn key(op: &Op) -> Option<Key> {
        Some(op.key())
    }

    fn versions(&self) -> &[Version] {
        &self.0
    }

    fn trace_request(&self, cx: &Cx<'_, Registered>, op: &Op, effect: Option<&Effect>) {
        markers::request(cx, self, op, effect);
    }

    fn trace_apply(&self, cx: &Cx<'_, Registered>, effect: &Effect) {
        tracing::insert_version(cx, self, &effect.version, effect.overwrites);
    }

    fn trace_join(&self, cx: &Cx<'_, Registered>, other: &Self) {
        markers::join(cx, self, other);
    }

    fn update_rule(&self, cx: &Cx<'_, Registered>, _: &Op, Effect { version, .. }: &Effect) -> Option<Decision> {
        let vector = version.seen.text(cx.node_count());
        Some(Decision::cause(match (cx.config().kind, self.for_key(version.key).count()) {
            (Kind::LastWriter, _) => text!("crdt-register.why.stamps", time = Arg::Time(version.time)),
            (Kind::MultiValue, count @ 2..) => text!("crdt-register.why.resolves", vector, count),
            (Kind::MultiValue, _) => text!("crdt-register.why.vector", vector),
        }))
    }

    fn merge_rule(&self, cx: &Cx<'_, Registered>, remote: &Self, _: &Self) -> Option<Text> {
        Some(why::conflict_rule(CONFLICT_RULES, why::rivals(self, remote)?, cx.node_count()))
    }

    fn bytes(&self) -> usize {
        self.0.iter().map(|version| 30 + version.seen.bytes()).sum()
    }

    fn value(&self) -> String {
        self.text()
    }

    fn cells(&self) -> Vec<Cell> {
        self.0.iter().map(|version| multi_value::cell(version, "crdt-register.version")).collect()
    }

    fn kept(&self) -> String {
        let has_vectors = self.0.iter().any(|version| version.seen.total() > 0);
        if has_vectors { multi_value::list(self.0.iter()) } else { self.text() }
    }

    fn summary(&self, _: u16) -> String {
        if self.0.is_empty() { self.text() } else { listed(self.assignments(), 16) }
    }

    fn draw(replica: &ReplicaView<'_, Self>, notation: &Notation<Self>) -> Block {
        diagram::draw(replica, notation)
    }

    fn rows(cx: &DiagramContext<'_, Registered>) -> Option<Logs> {
        Some(diagram::rows(cx))
    }

    fn tiles(&self, notation: &Notation<Self>) -> Vec<Chip> {
        self.0.iter().map(|version| diagram::tile(version, notation)).collect()
    }

    fn rules(kind: Kind) -> [&'static str; 2] {
        match kind {
            Kind::LastWriter => ["crdt-register.diagram.later_wins", "crdt-register.diagram.last_writer"],
            Kind::MultiValue => ["crdt-register.diagram.keep_concurrent", "crdt-register.diagram.siblings"],
        }
    }
}
