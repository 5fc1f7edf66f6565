//! Cards and messages, from what the program shows and sends.

use super::{FIRST_RULE, Host, Node};
use crate::contract::Message;
use crate::raft::figure::{self, Reporting, TERM};
use crate::script::Shown;
use consistory_kernel::{ProcessId, Violation, World};
use consistory_protocol_api::blocks::cards::{data_field, field, plain_card};
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::blocks::log_view::LogView;
use consistory_protocol_api::blocks::situations::stale_among;
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::Quorum;
use consistory_protocol_api::{Glyph, Render};
use consistory_scene::diagram::{Alert, Diagram};
use consistory_scene::{Card, Cell, Emphasis, Field, Sign, Strip, Text, Tone, text};

/// The maximum number of fields that are listed for a node, a disk or a message.
const FIELDS_MAX: usize = 20;
/// The lengths to which texts are cut, in characters.
const NAME_MAX: usize = 30;
const CARD_VALUE_MAX: usize = 16;
const NODE_VALUE_MAX: usize = 200;
const MESSAGE_VALUE_MAX: usize = 400;

impl Shown {
    pub(super) fn has_role(&self, role: &str) -> bool {
        self.role.as_ref().is_some_and(|shown_role| shown_role.eq_ignore_ascii_case(role))
    }

    fn strip(&self) -> Option<Strip> {
        let (last, entries) = self.log.as_ref()?;
        let cell = |index: u32| {
            // `entries` has only the end of the log, so count backwards from the last index.
            let entry = entries.iter().rev().nth((last - index) as usize).map_or("", String::as_str);
            let cell =
                Cell::new(entry.chars().take(3).collect(), Tone::epoch(entry.parse().unwrap_or(0)), Text::plain(entry));
            Cell { index, committed: self.committed.is_none_or(|committed| index <= committed), ..cell }
        };
        Some(LogView { last: *last, cell }.strip())
    }
}

/// Turns names and values into fields, with each value cut to `length` characters.
fn listed<N: AsRef<str>, V: AsRef<str>>(pairs: impl Iterator<Item = (N, V)>, length: usize) -> Vec<Field> {
    let field =
        |(name, value): (N, V)| data_field(shortened(name.as_ref(), NAME_MAX), shortened(value.as_ref(), length));
    pairs.take(FIELDS_MAX).map(field).collect()
}

impl Render for Host {
    const NARRATION: Narration<Self> = Narration {
        situation: |world| stale_among(figure::leaders(world), "reported.stale_leader"),
        needed_quorum,
        ..Narration::DECISIONS
    };

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let Some(server) = node.server() else {
            return plain_card(world, id, "program.role.services", Emphasis::Plain);
        };
        let shown = &server.shown;
        if let Some(replica) = Self::replica(world, id) {
            let fields = listed(shown.fields.iter().cloned(), CARD_VALUE_MAX);
            return Card { fields, ..figure::card(world, id, replica) };
        }
        let emphasis = if shown.has_role("leader") {
            Emphasis::Strong
        } else if shown.has_role("candidate") {
            Emphasis::Tentative
        } else {
            Emphasis::Plain
        };
        let card = plain_card(world, id, "program.role.node", emphasis);
        // A small card has no fields, so the first one takes the place of a missing role.
        let mut fields = shown.fields.iter().cloned();
        let first_field = || fields.next().map(|(name, value)| shortened(&format!("{name} = {value}"), NAME_MAX));
        let role = shown.role.clone().or_else(first_field);
        Card {
            role: role.map_or(card.role, Text::plain),
            badge: shown.term.map_or(card.badge, |term| TERM.of(term.into())),
            tone: Tone::epoch(shown.term.unwrap_or(0).into()),
            strip: shown.strip(),
            fields: listed(fields, CARD_VALUE_MAX),
            ..card
        }
    }

    fn node_fields(world: &World<Self>, id: ProcessId, node: &Node) -> Vec<Field> {
        let shown = node.server().into_iter().flat_map(|server| server.shown.fields.iter().cloned());
        let stored =
            world.disk(id).into_iter().flat_map(|disk| &disk.0).map(|(key, json)| (format!("storage.{key}"), json));
        let reported = Self::replica(world, id).map(|replica| figure::fields(world, replica));
        [reported.unwrap_or_default(), listed(shown, NODE_VALUE_MAX), listed(stored, NODE_VALUE_MAX)].concat()
    }

    fn diagram(cx: &DiagramContext<'_, Self>) -> Option<Diagram> {
        Some(super::diagram::diagram(cx))
    }

    fn violation(world: &World<Self>, violation: &Violation) -> Option<Alert> {
        if violation.property >= FIRST_RULE {
            return Some(figure::alert(world, Self::finding(world)?));
        }
        Some(Alert::new(text!("program.stopped", node = *violation.nodes.first()?)))
    }

    fn glyph(message: &Message) -> Glyph {
        let letter = message.name.chars().find(char::is_ascii_alphanumeric).unwrap_or('?').to_ascii_uppercase();
        let sign = if &*message.name == "error" { Sign::Minus } else { Sign::None };
        Glyph { letter, ..message.look().glyph(sign, Tone::Neutral) }
    }

    fn message_label(_world: &World<Self>, message: &Message) -> Option<Text> {
        Some(message.label())
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        let fields = listed(message.fields().into_iter().map(|(name, json)| (name, json.get())), MESSAGE_VALUE_MAX);
        message.line.map(|line| field("program.field.line", line)).into_iter().chain(fields).collect()
    }
}

/// Returns no quorum after a violation, because a program that has broken a rule may make progress without a
/// majority.
fn needed_quorum(world: &World<Host>) -> Option<Quorum> {
    let needs_majority = Host::majority(world).is_some() && world.violations().is_empty();
    needs_majority.then(|| Quorum::majority(world.config().servers()))
}
