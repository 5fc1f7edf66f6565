//! The database's card and its inspector.

use super::database::Database;
use super::table::Version;
use super::{Isolation, diagram, why};
use consistory_kernel::{ChoiceEnum, ProcessId, Violation, World};
use consistory_protocol_api::blocks::cards::{data_field, first_entries, plain_card, text_field};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::steps::StepRule;
use consistory_protocol_api::{Render, metrics};
use consistory_scene::diagram::{Alert, Diagram};
use consistory_scene::{Board, Card, Emphasis, Explanation, Field, Subject, Text};

/// The number of rows that fit into a badge.
const BADGE_ROWS_MAX: usize = 2;

impl Render for Isolation {
    const STEP_RULES: &'static [StepRule] = &[
        StepRule::event("isolation.waits"),
        StepRule::event("isolation.fails"),
        StepRule::event("isolation.dooms"),
        StepRule::event("isolation.aborts"),
        StepRule::event("isolation.commits"),
    ];
    const BOARD_TITLE: Option<&'static str> = Some("isolation.board");
    consistory_protocol_api::released_names!(BOARD_TITLE);

    fn card(world: &World<Self>, id: ProcessId, database: &Database) -> Card {
        let committed = |chain: &[Version]| chain.iter().rfind(|version| version.commit.is_some())?.value;
        let rows = || database.table.chains.iter().filter_map(|(key, chain)| Some((key, committed(chain)?)));
        let values: Vec<_> = rows().map(|(key, value)| format!("{key}={value}")).collect();
        Card {
            // The small cards of a comparison have no fields.
            badge: Text::plain(if values.len() <= BADGE_ROWS_MAX { values.join(" ") } else { String::new() }),
            fields: rows().map(|(key, value)| data_field(key, value)).collect(),
            ..plain_card(world, id, world.config().engine.choice().label, Emphasis::Plain)
        }
    }

    fn node_fields(_: &World<Self>, _: ProcessId, database: &Database) -> Vec<Field> {
        let chains = database.table.chains.iter();
        let chains = chains.map(|(key, chain)| data_field(key, first_entries(chain.iter().rev().map(version_text))));
        let locks =
            database.locks.granted.iter().map(|lock| text_field("isolation.diagram.locks", diagram::lock_text(*lock)));
        chains.chain(locks).collect()
    }

    fn diagram(cx: &DiagramContext<'_, Self>) -> Option<Diagram> {
        Some(diagram::diagram(cx))
    }

    fn violation(world: &World<Self>, violation: &Violation) -> Option<Alert> {
        diagram::violation(world, violation)
    }

    fn board(world: &World<Self>) -> Option<Board> {
        Some(metrics::board("isolation.says.board", vec![metrics::widget(world)]))
    }

    fn why(world: &World<Self>, subject: Subject) -> Vec<Explanation> {
        why::explain(world, subject)
    }
}

pub(super) fn value_text(value: Option<i64>) -> String {
    value.map_or("∅".to_owned(), |value| value.to_string())
}

/// Formats a version as `T1: 10`.
pub(super) fn version_text(version: &Version) -> String {
    format!("T{}: {}", version.writer, value_text(version.value))
}
