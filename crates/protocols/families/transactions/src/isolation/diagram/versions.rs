//! The database's card: each row's chain of versions, who sees which, and the locks.

use super::{lock_text, name, tone};
use crate::isolation::database::Database;
use crate::isolation::key::Key;
use crate::isolation::locks::{Lock, Resource};
use crate::isolation::statement::Mode;
use crate::isolation::table::{Table, VERSIONS_KEPT, Version};
use crate::isolation::view::{value_text, version_text};
use crate::isolation::why::txn_text;
use crate::isolation::{DATABASE, Engine, Isolation, TxnId};
use consistory_kernel::ChoiceEnum;
use consistory_protocol_api::blocks::cards::count_badge;
use consistory_protocol_api::blocks::why::comma_list;
use consistory_protocol_api::diagram::DiagramContext;
use consistory_scene::diagram::{Arrow, Block, Chip, Chips, Frame, Label, Stroke};
use consistory_scene::{Text, Tone};
use core::cmp::Reverse;

/// The number of rows that are shown: those that were written last.
const ROWS_MAX: usize = 3;

/// Returns the card, and the arrows from each version to the next.
pub(super) fn card(cx: &DiagramContext<'_, Isolation>) -> (Block, Vec<Arrow>) {
    let recovered;
    let database = if let Some(database) = cx.world.node(DATABASE) {
        database
    } else {
        let table = cx.world.disk(DATABASE).map(|disk| Table::recover(&disk.rows)).unwrap_or_default();
        recovered = Database { table, ..Database::default() };
        &recovered
    };
    let mut keys: Vec<Key> = database.table.chains.keys().copied().collect();
    keys.sort_by_cached_key(|key| Reverse(database.table.latest(*key).map(|version| version.number)));
    keys.truncate(ROWS_MAX);
    keys.sort_unstable();
    let reserved = cx.end().monitor().most_rows.0.clamp(1, ROWS_MAX);
    let mut arrows = Vec::new();
    let mut rows: Vec<Block> =
        keys.iter().map(|key| row(cx.world.config().engine, database, *key, &mut arrows)).collect();
    rows.resize(reserved.max(keys.len()), headed(Chip::plain("").bare(), None, Vec::new()));
    rows.push(other_locks(database, &keys).omitted(database.table.chains.len() - keys.len()).into());
    // A card of one line has no room for the engine's name.
    let engine = Label::heading(Text::key(cx.world.config().engine.choice().label));
    let rows = Block::list(rows);
    let content = rows.clone().or_slim(Block::list([engine.into(), rows]));
    (Frame::card(DATABASE, content.width(36).weight(0)).into(), arrows)
}

/// Returns a chip above a label, with room for an arrow at each side.
fn place(chip: Chip, label: Label) -> Block {
    let chip = Block::of(chip.clone().large()).or_abridged(chip);
    Block::list([Block::across([Block::cell(None), chip.weight(8), Block::cell(None)]), label.into()])
}

/// Puts a row's name and the holder of its exclusive lock above its versions, or beside them if space is short.
fn headed(name: Chip, holder: Option<TxnId>, mut versions: Vec<Block>) -> Block {
    versions.resize(VERSIONS_KEPT, place(Chip::plain("").bare(), Label::heading(Text::plain(""))));
    let versions = Block::across(versions);
    let lock = holder.map(|txn| Chip::from(txn_text("isolation.diagram.locked", txn)).strong().tone(tone(txn)));
    let above = Block::across([Some(name.clone()), lock.clone(), None].map(Block::cell)).height(1);
    let beside = Block::down([Some(name), lock].map(Block::cell)).weight(2);
    Block::list([above, versions.clone()]).or_abridged(Block::across([beside, versions.weight(5)]))
}

fn row(engine: Engine, database: &Database, key: Key, arrows: &mut Vec<Arrow>) -> Block {
    let is_blocked = |txn: TxnId| {
        let lock = Lock { owner: txn, resource: Resource::Row(key, Mode::Shared) };
        engine == Engine::MySql && database.locks_reads(txn) && database.locks.must_wait(lock)
    };
    let readers = database.open.keys().copied().filter(|txn| !is_blocked(*txn));
    let seen: Vec<_> =
        readers.filter_map(|txn| Some((txn, database.table.visible(key, database.view(txn))?))).collect();
    let readers_of = |version: &Version| -> Vec<TxnId> {
        seen.iter().filter(|(_, own)| own == version).map(|(txn, _)| *txn).collect()
    };
    // An old version stays in view for as long as a transaction sees it.
    let mut shown: Vec<&Version> = database.table.chain(key).iter().rev().collect();
    if let Some(older) = shown.get_mut(1..) {
        older.sort_by_cached_key(|version| readers_of(version).is_empty());
    }
    shown.truncate(VERSIONS_KEPT);
    shown.sort_by_key(|version| version.number);
    arrows.extend(shown.windows(2).map(|pair| Arrow::new(version_key(pair[0]), version_key(pair[1]), Stroke::FAINT)));
    // "Versions of 1" would seem to be about a value.
    let heading = if key.integer().is_some() { "isolation.diagram.key" } else { "isolation.diagram.versions" };
    let name = Chip::from(Text::key(heading).with("key", key.fact().into()));
    let name = name.or_shorter(Text::plain(key.to_string())).strong().key(format!("row/{key}"));
    let lock = database.locks.granted.iter().find(|lock| lock.resource == Resource::Row(key, Mode::Exclusive));
    headed(name, lock.map(|lock| lock.owner), shown.iter().map(|own| version(own, &readers_of(own))).collect())
}

fn version_key(version: &Version) -> String {
    format!("version/{}", version.number)
}

fn version(version: &Version, readers: &[TxnId]) -> Block {
    let chip = Chip::plain(value_text(version.value)).tone(tone(version.writer)).key(version_key(version));
    let chip = chip.title(Text::plain(version_text(version)));
    let label = match readers {
        [] if version.writer == 0 && version.commit == Some(1) => {
            Label::heading(Text::key("isolation.diagram.initial")).tone(Tone::Muted)
        }
        [] => about("isolation.diagram.writer", version.writer),
        [txn] => about("isolation.diagram.sees", *txn),
        _ => several_readers(readers),
    };
    place(if version.commit.is_some() { chip.solid() } else { chip.dashed() }, label)
}

fn several_readers(txns: &[TxnId]) -> Label {
    let names = comma_list(txns.iter().copied().map(name));
    // Two names of one digit always fit.
    let shorter = if matches!(txns, [0..10, 0..10]) {
        Text::key("plain").with("text", names.clone())
    } else {
        count_badge("isolation.diagram.readers", txns.len())
    };
    Label::heading(Text::key("isolation.diagram.see").with("transactions", names)).or_shorter(shorter)
}

/// Returns a text about a transaction in its colour, or only its name if that is too long.
fn about(key: &'static str, txn: TxnId) -> Label {
    Label::heading(txn_text(key, txn)).or_shorter(Text::plain(name(txn))).tone(tone(txn))
}

/// Lists the locks that the rows with these keys do not show.
fn other_locks(database: &Database, keys: &[Key]) -> Chips {
    let is_shown = |lock: &Lock| matches!(lock.resource, Resource::Row(key, Mode::Exclusive) if keys.contains(&key));
    let granted = database.locks.granted.iter().filter(|lock| !is_shown(lock));
    let mut chips: Vec<Chip> =
        granted.map(|lock| Chip::new(lock_text(*lock)).tone(tone(lock.owner)).tinted()).collect();
    for (txn, member) in database.conflicts.0.iter().filter(|(_, member)| !member.ranges.is_empty()) {
        let keys = comma_list(member.ranges.iter().map(ToString::to_string));
        chips.push(Chip::new(txn_text("isolation.diagram.predicate", *txn).with("keys", keys)).tone(tone(*txn)));
    }
    Chips::new("locks", chips).keeping_last()
}
