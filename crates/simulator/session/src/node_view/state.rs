//! [`NodeState`]: what a protocol shows of one node, drawn from a world without the other nodes.
//!
//! A card is a protocol's drawing of one node. Its strip is a row of cells, such as the entries of a log. A protocol's
//! inspector provides further details.

use crate::inspector;
use crate::node_view::timers::{self, Timer};
use crate::words::args::{list, plain};
use consistory_kernel::{AnyWorld, Body, Flight, ProcessId, StepId};
use consistory_protocol_api::AnySpec;
use consistory_protocol_api::scene_builder::draw_card;
use consistory_scene::{Card, Cell, Field, StripKind, Text, text};

/// A node's card, the fields of its state, and its timers.
pub struct NodeState {
    pub(crate) card: Card,
    pub(crate) fields: Vec<Field>,
    pub(crate) timers: Vec<Timer>,
    /// The card's cells, if they are a log.
    pub(crate) entries: Vec<StateEntry>,
}

impl NodeState {
    /// Returns the state of a node in a world. `initial` is the world of the same run just after the nodes have first
    /// started.
    pub fn of(spec: &'static AnySpec, world: &AnyWorld, initial: &AnyWorld, node: ProcessId) -> Self {
        let own_world = world.with_only_node(node, initial);
        let card = draw_card(spec, &own_world, node);
        let inspected = inspector(spec.id).and_then(|inspector| inspector.node_fields(&own_world, node));
        let mut fields = inspected.unwrap_or_default();
        for field in &card.fields {
            if fields.iter().all(|known| known.name != field.name) {
                fields.push(field.clone());
            }
        }
        // A field that shows a timer's deadline is moved from `fields` to `timers`.
        let timers = timers::extract(spec.id, &own_world, &card, &mut fields);
        // Some protocols draw a single value in the style of a log, so the strip alone does not prove that there is a
        // log. A protocol with real logs also has a matrix in its inspector: a table that compares all nodes' logs.
        let has_log = inspector(spec.id).is_some_and(|inspector| inspector.matrix(&own_world).is_some());
        let entries = match &card.strip {
            Some(strip) if has_log && strip.holds == StripKind::Log => {
                strip.cells.iter().map(|cell| StateEntry::of(spec, cell)).collect()
            }
            _ => Vec::new(),
        };
        Self { card, fields, timers, entries }
    }

    /// Returns the name of the timer that was armed in a step.
    pub fn timer_armed_in(&self, cause: StepId) -> Option<Text> {
        self.timers.iter().find(|timer| timer.cause == cause).map(|timer| timer.arc.name.clone())
    }

    /// Returns whether the card shows all of its cells.
    pub fn is_complete(&self) -> bool {
        self.card.strip.as_ref().is_none_or(|strip| strip.hidden == 0)
    }

    /// Returns table rows for the node's role, its fields and its progress towards a quorum. If the card's strip is
    /// not a log, a last row lists the strip's cells.
    pub fn facts(&self) -> Vec<Field> {
        let row = |name, value| Field { name: Text::key(name), value };
        let mut rows = vec![row("node-view.row.role", self.card.shown_role())];
        rows.extend(self.fields.iter().cloned());
        rows.extend(quorum_text(&self.card).map(|quorum| row("node-view.row.quorum", quorum)));
        if self.entries.is_empty()
            && let Some(strip) = &self.card.strip
            && let Some(items) = list(strip.cells.iter().map(|cell| cell.title.clone()))
        {
            rows.push(row("node-view.row.items", items));
        }
        rows
    }

    /// Returns the entries of the card's log.
    pub fn entries(&self) -> &[StateEntry] {
        &self.entries
    }

    /// Returns the rows of [`Self::facts`], with the card's badge and the log added. Timers are not included.
    pub fn rows(&self) -> Vec<Field> {
        let log = list(self.entries().iter().map(StateEntry::text));
        let mut rows = self.facts();
        // The first row is the role. Add the card's badge to it, as in "Leader, term 2".
        let parts = [self.card.shown_role(), self.card.badge.clone()];
        if let Some(role) = list(parts.into_iter().filter(|part| *part != Text::plain(""))) {
            rows[0].value = role;
        }
        rows.extend(log.map(|value| Field { name: Text::key("node-view.row.log"), value }));
        rows
    }
}

/// An entry of a node's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateEntry {
    /// Its index, from 1.
    pub index: u32,
    /// What it holds.
    pub title: Text,
    /// The term in which it was appended, if the protocol has terms.
    pub(crate) epoch: Option<Text>,
}

impl StateEntry {
    fn of(spec: &AnySpec, cell: &Cell) -> Self {
        // In a protocol that has terms, a cell's label is the number of its term.
        // `spec.epoch` is the protocol's word for a term.
        let epoch = spec.epoch.zip(cell.label.parse().ok()).map(|(name, number)| name.of(number));
        Self { index: cell.index, title: cell.title.clone(), epoch }
    }

    /// Returns the entry's position in the log, as in "3, term 2".
    pub(crate) fn place(&self) -> Text {
        match &self.epoch {
            Some(epoch) => text!("node-view.place", index = plain(self.index), epoch),
            None => Text::plain(self.index.to_string()),
        }
    }

    fn text(&self) -> Text {
        text!("node-view.entry", place = self.place(), title = self.title.clone())
    }
}

/// Says how far a node is from the quorum that it is collecting.
pub(crate) fn quorum_text(card: &Card) -> Option<Text> {
    // A card draws the collected votes as dots.
    let votes = card.dots?;
    Some(text!("node-view.quorum", have = plain(votes.have), quorum = plain(votes.quorum)))
}

/// Returns the fields of a message between nodes. A message to or from a client has none, because its label shows all
/// of its content.
pub fn message_fields(spec: &AnySpec, flight: &Flight) -> Vec<Field> {
    match (&flight.body, inspector(spec.id)) {
        (Body::Peer { message, .. }, Some(inspector)) => inspector.message_fields(message),
        _ => Vec::new(),
    }
}
