//! Collaborative text editing. `rga` is the sequence CRDT and `op` defines the client operations.

mod diagram;
mod markers;
mod op;
mod oracle;
mod rga;
mod why;

use crate::crdt;
use crate::crdt::{AcceptedUpdate, Config, Crdt, Datatype, Mutant, Notation, ReplicaView, ReplicationMode, Source};
use consistory_kernel::{ChoiceEnum, Cx, Parameter, ParameterKind};
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::decisions::Decision;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::notation::quoted;
use consistory_protocol_api::{MutantInfo, folder};
use consistory_scene::diagram::{Block, Chip};
use consistory_scene::{Cell, Text, Tone};
pub(crate) use op::Op;
use op::Reply;
pub(crate) use rga::Element;
pub use rga::Rga;

pub(crate) type Registered = Crdt<Rga>;

consistory_protocol_api::register!();

/// The number of characters, tombstones included, beyond which a replica rejects inserts. The limit exists because a
/// run compares and renders whole texts on every edit.
pub(crate) const CHARS_MAX: u32 = 2_000;

/// An edit: the inserted or deleted characters.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Effect {
    elements: Vec<Element>,
    position: u32,
    /// Set in the naive variant, where every replica applies the edit at the same index regardless of concurrent edits.
    by_position: bool,
}

impl Datatype for Rga {
    type Op = Op;
    type Kind = ();
    type Effect = Effect;

    folder!("crdt-text" and crdt);
    // The derived list starts with `kind`, but there is only one kind of text.
    const PARAMETERS: &'static [Parameter<Config<()>>] = &[
        Parameter::fixed("ship", "crdt.parameter.ship", ParameterKind::Choice(ReplicationMode::CHOICES), |config| {
            &mut config.ship
        }),
        Parameter::live("every", "crdt.parameter.every", crdt::SYNC_INTERVAL, |config| &mut config.every),
    ];
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[KeySetting::new("ship")];
    const READS_TIME: bool = false;
    const SAYS: &'static str = "crdt-text.cells";
    const DONE: Reply = None;

    fn query(&self, op: &Op, updates: u32) -> Option<Reply> {
        (*op == Op::Read).then(|| Some((self.text(), updates)))
    }

    fn prepare(&self, (): (), op: &Op, source: Source<'_>) -> Result<Effect, &'static str> {
        let (position, elements) = match op {
            Op::Read => unreachable!("a read is a query"),
            Op::Type(_, text) if self.elements().count() + text.chars().count() > CHARS_MAX as usize => {
                return Err("crdt-text.full");
            }
            Op::Type(position, text) => (*position, self.prepare_insert(source.node, *position as usize, text)),
            Op::Erase(position, count) => (*position, self.prepare_delete(*position as usize, *count as usize)),
        };
        Ok(Effect { elements, position, by_position: false })
    }

    fn naive(&self, (): (), effect: &Effect) -> Effect {
        Effect { by_position: true, ..effect.clone() }
    }

    fn apply(&mut self, Effect { elements, position, by_position }: &Effect) {
        let relocated = elements.first().filter(|_| *by_position).map(|first| {
            if first.is_removed {
                return self.prepare_delete(*position as usize, elements.len());
            }
            let text: String = elements.iter().map(|element| element.character).collect();
            self.prepare_insert(first.writer(), *position as usize, &text)
        });
        for element in relocated.as_ref().unwrap_or(elements) {
            self.integrate(*element);
        }
    }

    fn delta(&self, effect: &Effect) -> Self {
        let mut delta = Self::default();
        delta.merge(effect.elements.iter());
        delta
    }

    fn join(&mut self, other: &Self) {
        self.merge(other.elements());
    }

    fn is_correct_read((): (), updates: &[AcceptedUpdate<'_, Op>], _: &Op, reply: &Reply) -> bool {
        reply.as_ref().is_some_and(|(text, edits)| *text == oracle::text(updates) && *edits as usize == updates.len())
    }

    fn trace_request(&self, cx: &Cx<'_, Registered>, op: &Op, effect: Option<&Effect>) {
        markers::request(cx, self, op, effect);
    }

    fn trace_apply(&self, cx: &Cx<'_, Registered>, effect: &Effect) {
        let mut after = self.clone();
        after.apply(effect);
        markers::merge(cx, self, &after);
    }

    fn trace_join(&self, cx: &Cx<'_, Registered>, other: &Self) {
        let mut after = self.clone();
        after.join(other);
        markers::merge(cx, self, &after);
    }

    fn update_rule(&self, _: &Cx<'_, Registered>, _: &Op, effect: &Effect) -> Option<Decision> {
        Some(why::update_rule(&effect.elements))
    }

    fn merge_rule(&self, _: &Cx<'_, Registered>, _: &Self, merged: &Self) -> Option<Text> {
        why::merge_rule(self, merged)
    }

    fn bytes(&self) -> usize {
        self.elements().map(|element| 13 + element.character.len_utf8()).sum()
    }

    fn value(&self) -> String {
        quoted(&self.text())
    }

    fn summary(&self, _: u16) -> String {
        quoted(&shortened(&self.text(), 16))
    }

    fn cells(&self) -> Vec<Cell> {
        let cell = |element: &Element| {
            let cell = crdt::authored_cell(element.character.into(), element.writer());
            if element.is_removed { cell.uncommitted() } else { cell }
        };
        self.elements().map(cell).collect()
    }

    fn stretches(&self) -> Option<Vec<(String, Tone, bool)>> {
        let mut stretches: Vec<(String, Tone, bool)> = Vec::new();
        for element in self.elements() {
            let style = (crdt::author_tone(element.writer()), element.is_removed);
            match stretches.last_mut() {
                Some((text, tone, is_removed)) if (*tone, *is_removed) == style => text.push(element.character),
                Some(_) | None => stretches.push((element.character.into(), style.0, style.1)),
            }
        }
        Some(stretches)
    }

    fn draw(replica: &ReplicaView<'_, Self>, notation: &Notation<Self>) -> Block {
        diagram::draw(replica, notation)
    }

    fn tiles(&self, notation: &Notation<Self>) -> Vec<Chip> {
        diagram::tiles(self.elements(), notation)
    }

    fn effect_tiles(effect: &Effect, notation: &Notation<Self>) -> Vec<Chip> {
        // An edit by position does not identify its characters.
        if effect.by_position { Vec::new() } else { diagram::edit_tiles(&effect.elements, notation) }
    }

    fn rules((): ()) -> [&'static str; 2] {
        ["crdt-text.diagram.union", "crdt-text.diagram.order"]
    }
}
