//! The database's card, which is its box in the figure, and the fields of its inspector.
//!
//! A set of columns is a `u128` in which bit `n` stands for the column at position `n`.

use super::catalog::{ALL_COLUMNS, Catalog, bits, has_bit};
use super::database::Database;
use super::key::Key;
use super::store::{Row, Version};
use super::terminals::Terminals;
use super::{DATABASE, Isolation, decisions, diagram};
use consistory_kernel::{ChoiceEnum, ProcessId, World};
use consistory_protocol_api::blocks::cards::{data_field, first_entries, plain_card, text_field};
use consistory_protocol_api::blocks::labels::listed;
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{Render, forward, metrics};
use consistory_scene::{Board, Card, Emphasis, Field, Text};

/// The number of rows that fit into a badge.
const BADGE_ROWS_MAX: usize = 2;
/// The number of rows that the card has fields for.
const FIELD_ROWS_MAX: usize = 100;

impl Render for Isolation {
    const NARRATION: Narration<Self> =
        Narration { data: decisions::data, situation: decisions::cycle, run_notes, ..Narration::DECISIONS };
    const BOARD_TITLE: Option<&'static str> = Some("isolation.board");

    fn card(world: &World<Self>, id: ProcessId, database: &Database) -> Card {
        let catalog = &database.catalog;
        let committed_row_text = |(key, chain): (&Key, &Vec<Version>)| {
            let row = chain.iter().rfind(|version| version.commit.is_some())?.row.as_ref()?;
            Some((catalog.describe(key), row_text(catalog, key, Some(row), ALL_COLUMNS)))
        };
        let rows = || database.store.rows().filter_map(committed_row_text).take(FIELD_ROWS_MAX);
        // One extra row reveals whether there are too many for the badge.
        let values: Vec<_> = rows().take(BADGE_ROWS_MAX + 1).map(|(key, value)| format!("{key}={value}")).collect();
        let has_sql_tables = !catalog.declared().is_empty();
        let has_badge = values.len() <= BADGE_ROWS_MAX && !has_sql_tables;
        Card {
            // When several runs are compared, the cards are small and show no fields. So the badge repeats the rows.
            badge: Text::plain(if has_badge { values.join(" ") } else { String::new() }),
            fields: rows().map(|(key, value)| data_field(key, value)).collect(),
            ..plain_card(world, id, world.config().engine.choice().label, Emphasis::Plain)
        }
    }

    fn node_fields(_: &World<Self>, _: ProcessId, database: &Database) -> Vec<Field> {
        let catalog = &database.catalog;
        let chains = database.store.rows().map(|(key, chain)| {
            let versions = chain.iter().rev().map(|version| version_text(catalog, key, version));
            data_field(catalog.describe(key), first_entries(versions))
        });
        let granted = database.locks.granted().into_iter();
        let locks = granted.map(|held| text_field("isolation.diagram.locks", diagram::lock_text(catalog, &held.lock)));
        chains.chain(locks).collect()
    }

    forward! {
        diagram => diagram::diagram,
        violation => diagram::violation,
    }

    fn board(world: &World<Self>) -> Option<Board> {
        Some(metrics::board("isolation.says.board", vec![metrics::widget(world)]))
    }
}

fn run_notes(world: &World<Isolation>, notes: &mut SettingNotes) {
    // Warn if a statement overrides the `level` setting, but only in a run with SQL. A run without SQL may be one
    // of the course's puzzles, and the warning would give away its solution.
    let totals = &Terminals::of(world).totals;
    if totals.has_sql && totals.has_own_level {
        notes.adjust("level", "isolation.setting.own_level");
    }
}

/// Formats the committed rows that have changed since the setup transaction T0. If there are very few rows, or none has
/// changed, the text also lists the unchanged rows.
pub(super) fn final_rows(world: &World<Isolation>) -> Option<String> {
    /// The greatest length of the text, in characters.
    const LENGTH_MAX: usize = 80;
    let disk = world.disk(DATABASE)?;
    let catalog = disk.catalog(world.config());
    // The monitor records the columns that statements have used in each table since the setup.
    let used_columns = &Terminals::of(world).totals.used_columns;
    let rows = || disk.rows.iter().filter(|(key, _)| key.index.is_primary());
    // The rows count as few if they would fit into a badge. Counting can stop at the first row too many.
    let has_few_rows = rows().take(BADGE_ROWS_MAX + 1).count() <= BADGE_ROWS_MAX;
    let is_from_setup = |version: &Version| Terminals::of(world).is_setup(version.writer);
    let lists_all = has_few_rows || rows().all(|(_, version)| is_from_setup(version));
    let texts = rows().filter(|(_, version)| lists_all || !is_from_setup(version)).map(|(key, version)| {
        let columns = used_columns.get(&key.index.table).copied().unwrap_or(0);
        let values = row_text(&catalog, key, version.row.as_ref(), shown_columns(&catalog, key, columns));
        if catalog.table_of(key).is_short {
            format!("{key}={values}")
        } else {
            format!("{} ({values})", catalog.describe(key))
        }
    });
    Some(listed(texts, LENGTH_MAX)).filter(|text| !text.is_empty())
}

/// Returns the set of columns to show for a row: the non-key columns in `used` or, if there are none, the first non-key
/// column.
pub(super) fn shown_columns(catalog: &Catalog, key: &Key, used: u128) -> u128 {
    let table = catalog.table_of(key);
    let all_columns: Vec<usize> = (0..table.columns().len()).collect();
    let non_key = bits(&all_columns) & !bits(&table.key().columns);
    let first_non_key = all_columns.into_iter().find(|column| has_bit(non_key, *column));
    let used_non_key = used & non_key;
    if used_non_key == 0 { first_non_key.map_or(0, |column| bits(&[column])) } else { used_non_key }
}

/// Formats a row's non-key columns that are in the set `columns`: as `10` for a single column, or as `state=done, n=2`
/// for several.
pub(super) fn row_text(catalog: &Catalog, key: &Key, row: Option<&Row>, columns: u128) -> String {
    let Some(row) = row else { return "∅".to_owned() };
    let table = catalog.table_of(key);
    let is_shown = |column: &usize| has_bit(columns, *column) && !table.key().columns.contains(column);
    let shown: Vec<usize> = (0..row.len()).filter(is_shown).collect();
    match shown[..] {
        // Without other columns, show the key itself.
        [] => catalog.value_of(key),
        [only] => row[only].to_string(),
        _ => {
            let named = shown.iter().map(|column| format!("{}={}", table.columns()[*column].name, row[*column]));
            named.collect::<Vec<_>>().join(", ")
        }
    }
}

/// Formats a version as `T1: 10`.
pub(super) fn version_text(catalog: &Catalog, key: &Key, version: &Version) -> String {
    format!("T{}: {}", version.writer, row_text(catalog, key, version.row.as_ref(), ALL_COLUMNS))
}
