//! G-Counter and PN-Counter (Shapiro et al. 2011). Each replica has its own count, and the value is the sum.

mod diagram;
mod markers;

use crate::crdt;
use crate::crdt::{AcceptedUpdate, Config, Crdt, Datatype, Mutant, Notation, ReplicaView, ReplicationMode, Source};
use consistory_kernel::{Cx, Map, Parameter, ProcessId, Set, choices};
use consistory_protocol_api::blocks::counter::Op;
use consistory_protocol_api::blocks::labels::listed;
use consistory_protocol_api::blocks::register::Reply;
use consistory_protocol_api::decisions::Decision;
use consistory_protocol_api::internal::actors;
use consistory_protocol_api::{MutantInfo, folder};
use consistory_scene::diagram::{Block, Chip};
use consistory_scene::{Cell, Text, text};

pub(crate) type Registered = Crdt<Counter>;

consistory_protocol_api::register!();

/// The total increments and total decrements of each replica. Both grow monotonically.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Counter(Map<(ProcessId, bool), i64>);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Kind {
    /// G-Counter: increments only.
    Growing,
    /// PN-Counter: the difference of two G-Counters.
    #[default]
    Signed,
}

choices! { Kind {
    Growing = "g-counter", "crdt-counter.parameter.kind.g";
    Signed = "pn-counter", "crdt-counter.parameter.kind.pn";
} }

/// An increment or decrement by one replica.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Effect {
    source: ProcessId,
    amount: i64,
    /// Set in the naive variant, where `amount` is the new total.
    is_total: bool,
}

impl Counter {
    /// Returns the total of a replica's increments, or of its decrements.
    fn count(&self, share: (ProcessId, bool)) -> i64 {
        self.0.get(&share).copied().unwrap_or(0)
    }

    fn shares(&self) -> impl Iterator<Item = (ProcessId, i64)> {
        self.0.iter().map(|((node, subtracts), amount)| (*node, if *subtracts { -amount } else { *amount }))
    }

    fn sum(&self) -> i64 {
        self.shares().map(|(_, share)| share).sum()
    }
}

impl Datatype for Counter {
    type Op = Op;
    type Kind = Kind;
    type Effect = Effect;

    folder!("crdt-counter" and crdt);
    const PARAMETERS: &'static [Parameter<Config<Kind>>] = Config::PARAMETERS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const READS_TIME: bool = false;
    const SAYS: &'static str = "crdt-counter.cells";
    const DONE: Reply = Reply::Written;

    fn query(&self, op: &Op, _: u32) -> Option<Reply> {
        (*op == Op::Read).then(|| Reply::Read(Some(self.sum())))
    }

    fn prepare(&self, kind: Kind, op: &Op, source: Source<'_>) -> Result<Effect, &'static str> {
        match *op {
            Op::Add(amount) if amount >= 0 || kind == Kind::Signed => {
                Ok(Effect { source: source.node, amount: amount.into(), is_total: false })
            }
            Op::Add(_) | Op::Read => Err("crdt.only_grows"),
        }
    }

    fn naive(&self, _: Kind, effect: &Effect) -> Effect {
        Effect { amount: self.sum() + effect.amount, is_total: true, ..*effect }
    }

    fn apply(&mut self, effect: &Effect) {
        if effect.is_total {
            self.0.clear();
        }
        *self.0.entry((effect.source, effect.amount < 0)).or_default() += effect.amount.abs();
    }

    /// Returns the source's entire count. The increment alone would not be idempotent.
    fn delta(&self, effect: &Effect) -> Self {
        let key = (effect.source, effect.amount < 0);
        Self([(key, self.count(key))].into())
    }

    fn join(&mut self, other: &Self) {
        for (key, remote) in &other.0 {
            let local = self.0.entry(*key).or_default();
            *local = (*local).max(*remote);
        }
    }

    fn is_correct_read(_: Kind, updates: &[AcceptedUpdate<'_, Op>], _: &Op, reply: &Reply) -> bool {
        let amounts = updates.iter().map(|update| if let Op::Add(amount) = *update.op { i64::from(amount) } else { 0 });
        *reply == Reply::Read(Some(amounts.sum()))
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

    fn update_rule(&self, cx: &Cx<'_, Registered>, _: &Op, effect: &Effect) -> Option<Decision> {
        let mut after = self.clone();
        after.apply(effect);
        Some(Decision::cause(text!("crdt-counter.why.own_count", counts = after.summary(cx.node_count()))))
    }

    fn merge_rule(&self, cx: &Cx<'_, Registered>, remote: &Self, merged: &Self) -> Option<Text> {
        if cx.config().ship == ReplicationMode::Operations {
            return Some(Text::key("crdt-counter.why.commutes"));
        }
        let [local, remote, merged] = [self, remote, merged].map(|counter| counter.summary(cx.node_count()));
        Some(text!("crdt-counter.why.maximum", local, remote, merged))
    }

    fn bytes(&self) -> usize {
        11 * self.0.len()
    }

    fn value(&self) -> String {
        self.sum().to_string()
    }

    fn cells(&self) -> Vec<Cell> {
        self.shares().map(|(actor, share)| crdt::authored_cell(format!("{share:+}"), actor)).collect()
    }

    fn kept(&self) -> String {
        let shares: Vec<String> =
            self.shares().map(|(actor, share)| format!("{}:{share:+}", actors::name(actor))).collect();
        format!("{} ({})", self.sum(), shares.join(" "))
    }

    /// Lists each replica's increments, minus its decrements if it has any, as in `[11, 3−1]`.
    fn summary(&self, nodes: u16) -> String {
        let actors: Set<ProcessId> = (0..nodes).map(ProcessId).chain(self.shares().map(|(actor, _)| actor)).collect();
        let entry = |actor: ProcessId| {
            let added = self.0.get(&(actor, false)).unwrap_or(&0);
            self.0.get(&(actor, true)).map_or_else(|| added.to_string(), |subtracted| format!("{added}−{subtracted}"))
        };
        format!("[{}]", listed(actors.into_iter().map(entry), 15))
    }

    fn draw(replica: &ReplicaView<'_, Self>, notation: &Notation<Self>) -> Block {
        if notation.has_metadata { diagram::draw(replica, notation.nodes) } else { diagram::draw_total(replica) }
    }

    fn tiles(&self, notation: &Notation<Self>) -> Vec<Chip> {
        diagram::tiles(self, notation.nodes)
    }

    fn effect_tiles(effect: &Effect, _: &Notation<Self>) -> Vec<Chip> {
        vec![diagram::effect_tile(*effect)]
    }

    fn rules(kind: Kind) -> [&'static str; 2] {
        match kind {
            Kind::Growing => ["crdt-counter.diagram.maximum", "crdt-counter.diagram.sum"],
            Kind::Signed => ["crdt-counter.diagram.maximum", "crdt-counter.diagram.difference"],
        }
    }
}
