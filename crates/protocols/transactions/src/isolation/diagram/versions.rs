//! Draws the database's card: each row's chain of versions, which transaction sees which version, and the locks.
//!
//! The card reserves room for everything that appears by the end of the run (`cx.end()`), so that its size stays
//! constant.
//!
//! A block can have smaller forms. Its "abridged" form is used if the view is too low. Its "slim" form is used in a
//! narrow view, or if nothing else avoids scrolling.
//!
//! The monitor's `terminals` record the clients' statements and their results.

use super::indexes::State;
use super::{lock_text, name, tone};
use crate::isolation::catalog::{Catalog, has_bit};
use crate::isolation::database::Database;
use crate::isolation::key::{Key, Range};
use crate::isolation::language::Mode;
use crate::isolation::locks::{Lock, Resource};
use crate::isolation::store::{VERSIONS_KEPT, Version};
use crate::isolation::terminals::Terminals;
use crate::isolation::view::{row_text, shown_columns, version_text};
use crate::isolation::why::{key_arg, txn_text};
use crate::isolation::{DATABASE, Engine, Isolation, TxnId};
use consistory_kernel::{ChoiceEnum, Set, World};
use consistory_protocol_api::blocks::cards::count_badge;
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::blocks::why::{comma_list, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_scene::diagram::{Arrow, Block, Chip, Chips, IndexLane, IndexLine, Label, Stroke};
use consistory_scene::{Text, Tone, sort, text};
use core::cmp::Reverse;

/// The number of rows and indexes that the card shows, in total.
const ROWS_MAX: usize = 3;
/// At most this many of the [`ROWS_MAX`] places are given to indexes.
const INDEXES_MAX: usize = 2;
/// The length to which the values of a version are cut if they do not fit, in characters.
const VALUE_LENGTH: usize = 8;
/// The number of clients that have a lane below an index.
const LANES_MAX: usize = 4;
/// With more lanes than this, the smallest card has no room for a row above its index.
const LANES_BELOW_ROW_MAX: usize = 2;
/// The greatest length of a key that is not long, in characters.
const SHORT_KEY_LENGTH: usize = 6;
/// The length to which a row's name is cut if it does not fit, in characters.
const NAME_LENGTH: usize = 14;

/// How much room a row's name gets.
#[derive(Clone, Copy)]
enum NameWidth {
    Narrow,
    Wide,
}

/// Whether the card draws the locked indexes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Indexes {
    Drawn,
    Hidden,
}

struct Rows {
    keys: Vec<Key>,
    /// A block for each key, followed by any blank rows.
    blocks: Vec<Block>,
}

impl Rows {
    /// Returns a list of the rows, followed by further blocks.
    fn above(&self, further: impl IntoIterator<Item = Block>) -> Block {
        Block::list(self.blocks.iter().cloned().chain(further))
    }
}

struct IndexLines {
    all: Vec<Block>,
    /// The index to show if there is room for only one.
    main: Block,
}

/// Returns whether an index whose locks have been drawn has a long key.
pub(super) fn has_long_keys(world: &World<Isolation>) -> bool {
    let Some(database) = world.node(DATABASE) else { return false };
    let is_long = |key: &Key| database.catalog.value_of(key).len() > SHORT_KEY_LENGTH;
    Terminals::of(world).totals.locked_indexes.iter().any(|index| database.store.keys(&Range::all(*index)).any(is_long))
}

/// Returns the card's content, and the arrows from each version to the next.
pub(super) fn card_content(cx: &DiagramContext<'_, Isolation>) -> (Block, Vec<Arrow>) {
    let recovered;
    let database = if let Some(database) = cx.world.node(DATABASE) {
        database
    } else {
        // While the database is down, show what it would recover from its disk.
        recovered = cx.world.disk(DATABASE).map(|disk| Database::stored(disk, cx.world.config())).unwrap_or_default();
        &recovered
    };
    let totals = &Terminals::of(cx.end()).totals;
    let index_count = totals.locked_indexes.len().min(INDEXES_MAX);
    let room_for_rows = (ROWS_MAX - index_count).max(1);
    let (rows, arrows) = draw_rows(cx, database, room_for_rows);
    let without_indexes = rows.above([other_locks(database, &rows.keys, Indexes::Hidden).into()]);
    // The engine's name is usually in the card's heading. A slim card has no room for it there, so it moves into the
    // content.
    let engine = Label::heading(Text::key(cx.world.config().engine.choice().label));
    let below_engine = |content: Block| Block::list([engine.clone().into(), content]);
    let content = if index_count == 0 {
        without_indexes.clone().or_slim(below_engine(without_indexes))
    } else {
        let IndexLines { all, main } = index_lines(cx, database, index_count);
        let predicate_locks: Option<Block> =
            totals.has_had_predicate_locks.then(|| other_locks(database, &rows.keys, Indexes::Drawn).into());
        let regular = rows.above(all.into_iter().chain(predicate_locks.clone()));
        // In the slim layout, the card is above the schedule, and has room for only the main index.
        let main_index = || [main.clone()].into_iter().chain(predicate_locks.clone());
        let slim = rows.above(main_index());
        // On a phone, the card cannot have both an index and several rows. The index is kept if it explains a wait.
        let smallest = if !totals.has_waited {
            below_engine(without_indexes)
        } else if cx.clients().count() > LANES_BELOW_ROW_MAX {
            Block::list(main_index())
        } else {
            let (single_row, _no_further_arrows) = draw_rows(cx, database, 1);
            below_engine(single_row.above(main_index()))
        };
        regular.or_slim(below_engine(slim).or_abridged(smallest))
    };
    (content, arrows)
}

/// Draws at most `count` rows. Also returns the arrows from each version to the next.
fn draw_rows(cx: &DiagramContext<'_, Isolation>, database: &Database, count: usize) -> (Rows, Vec<Arrow>) {
    let totals = &Terminals::of(cx.end()).totals;
    let keys = shown_keys(cx, database, count);
    let mut arrows = Vec::new();
    let mut blocks = Vec::new();
    for key in &keys {
        let used_columns = totals.used_columns.get(&key.index.table).copied().unwrap_or(0);
        let columns = shown_columns(&database.catalog, key, used_columns);
        blocks.push(row(cx.world, database, key, columns, &mut arrows));
    }
    // Blank rows reserve the room for rows that appear later in the run.
    let blank = row_block(Chip::plain("").bare(), NameWidth::Narrow, None, Vec::new());
    blocks.resize(totals.most_rows.clamp(1, count).max(keys.len()), blank);
    (Rows { keys, blocks }, arrows)
}

/// Chooses `count` rows to show, and returns their keys in order. The priorities are:
///
/// 1. a row that the last statement has read without seeing the row's newer version;
/// 2. the rows that were written last;
/// 3. the first row that the last statement has used.
fn shown_keys(cx: &DiagramContext<'_, Isolation>, database: &Database, count: usize) -> Vec<Key> {
    // The last statement is considered only in a run with `CREATE TABLE`.
    let has_declared_tables = !database.catalog.declared().is_empty();
    let terminals = Terminals::of(cx.world);
    let last = if has_declared_tables { terminals.lines.back() } else { None };
    let summary = last.and_then(|line| line.summary());
    let unseen = summary.and_then(|summary| summary.unseen.as_ref()).map(|unseen| &unseen.key);
    let used = summary.and_then(|summary| summary.rows.first()).map(|(key, _)| key);
    let rank = |(key, chain): &(&Key, &Vec<Version>)| {
        let is_unseen = Some(*key) == unseen;
        let is_used = Some(*key) == used;
        // With declared tables, the writes of the setup transaction do not count.
        let is_ignored = |version: &Version| has_declared_tables && terminals.is_setup(version.writer);
        let last_write = chain.last().filter(|version| !is_ignored(version));
        // The tuple has the three priorities. `Reverse` sorts the greatest tuple first.
        Reverse((is_unseen, last_write.map(|version| version.number), is_used))
    };
    let mut rows: Vec<_> = database.store.rows().collect();
    sort::by_key(&mut rows, rank);
    let sorted_keys: Set<Key> = rows.into_iter().take(count).map(|(key, _)| key.clone()).collect();
    sorted_keys.into_iter().collect()
}

/// Draws `count` indexes. They normally show the present locks. In two cases they show the locks at the last wait
/// instead: if the latest statement has caused a deadlock, and if no locks are left.
fn index_lines(cx: &DiagramContext<'_, Isolation>, database: &Database, count: usize) -> IndexLines {
    let terminals = Terminals::of(cx.world);
    let mut state =
        State { catalog: &database.catalog, store: &database.store, locks: &database.locks, cycle: &[], moment: None };
    if let Some((statement_number, contention)) = &terminals.contention {
        let is_deadlock = !contention.cycle.is_empty();
        let is_latest_statement = *statement_number == terminals.statements;
        let has_just_deadlocked = is_deadlock && is_latest_statement;
        if database.locks.is_empty() || has_just_deadlocked {
            let moment = if is_deadlock { "isolation.index.at_deadlock" } else { "isolation.index.at_wait" };
            let moment = Some(text!(moment, number = number(*statement_number)));
            state =
                State { store: &contention.store, locks: &contention.locks, cycle: &contention.cycle, moment, ..state };
        }
    }
    let owners: Set<TxnId> = state.locks.all().map(|lock| lock.owner).collect();
    let mut txns: Vec<Option<TxnId>> = owners.into_iter().map(Some).collect();
    txns.resize(cx.clients().take(LANES_MAX).count(), None);
    let mut indexes: Set<_> = state.locked_indexes(count).into_iter().collect();
    // Fill any remaining room with indexes that are locked at another time of the run, if they already exist.
    let ever_locked = &Terminals::of(cx.end()).totals.locked_indexes;
    for index in ever_locked {
        let exists = database.catalog.tables.get(index.table).is_some_and(|table| index.position < table.indexes.len());
        if indexes.len() < count && exists {
            indexes.insert(*index);
        }
    }
    // Choose the main index. That is the index with a waiting request, or else the most recently locked index. If
    // nothing is locked, it is the last index that is drawn.
    let last_shown = ever_locked.iter().rev().find(|index| indexes.contains(*index)).copied();
    let main = state.locked_indexes(1).first().copied().or(last_shown);
    // Empty lines reserve the room for indexes that do not exist yet.
    let mut empty = IndexLine::new("index".to_owned(), Chip::plain(""), Vec::new());
    for _ in &txns {
        empty.push(IndexLane::new(String::new(), Tone::Muted));
    }
    let empty = Block::of(empty);
    let line = |index| Block::of(state.line(index, &txns));
    let mut all: Vec<Block> = indexes.into_iter().map(line).collect();
    all.resize(count, empty.clone());
    IndexLines { all, main: main.map_or(empty, line) }
}

/// Returns a chip above a label, with room for an arrow at each side.
fn labelled_chip(chip: Chip, label: Label) -> Block {
    let chip = Block::of(chip.clone().large()).or_abridged(chip);
    // A weight is a share of the spare width. The chip gets 8 shares, and each empty cell gets 1.
    Block::list([Block::across([Block::cell(None), chip.weight(8), Block::cell(None)]), label.into()])
}

/// Lays out a row. Its name and the holder of its exclusive lock go above its versions, or beside them if space is
/// short.
fn row_block(name: Chip, name_width: NameWidth, holder: Option<TxnId>, mut versions: Vec<Block>) -> Block {
    // Blank cells give every row the same number of versions.
    versions.resize(VERSIONS_KEPT, labelled_chip(Chip::plain("").bare(), Label::heading(Text::plain(""))));
    let versions = Block::across(versions);
    let lock = holder.map(|txn| Chip::from(txn_text("isolation.diagram.locked", txn)).strong().tone(tone(txn)));
    let above = match name_width {
        NameWidth::Wide => Block::across([Block::cell(name.clone()).weight(2), Block::cell(lock.clone())]),
        NameWidth::Narrow => Block::across([Some(name.clone()), lock.clone(), None].map(Block::cell)),
    };
    let above = above.height(1);
    // Side by side, the name and the versions share the spare width in the ratio 2 to 5.
    let beside = Block::down([Some(name), lock].map(Block::cell)).weight(2);
    Block::list([above, versions.clone()]).or_abridged(Block::across([beside, versions.weight(5)]))
}

/// Draws a row's versions with the given set of `columns`, and adds the arrows between the versions.
fn row(world: &World<Isolation>, database: &Database, key: &Key, columns: u128, arrows: &mut Vec<Arrow>) -> Block {
    // A transaction whose read would wait for a lock sees no version.
    let is_blocked = |txn: TxnId| {
        let lock = Lock::row(txn, key, Mode::Shared);
        let reads_take_locks = world.config().engine == Engine::MySql && database.locks_reads(txn);
        reads_take_locks && database.locks.must_wait(&lock)
    };
    let readers = database.open.keys().copied().filter(|txn| !is_blocked(*txn));
    let visible_versions: Vec<_> =
        readers.filter_map(|txn| Some((txn, database.store.visible(key, database.current_snapshot(txn))?))).collect();
    let readers_of = |version: &Version| -> Vec<TxnId> {
        let matching = visible_versions.iter().filter(|(_, visible)| visible.number == version.number);
        matching.map(|(txn, _)| *txn).collect()
    };
    // Show the newest version, then prefer older ones that a transaction still sees.
    let mut shown: Vec<&Version> = database.store.chain(key).iter().rev().collect();
    if let Some(older) = shown.get_mut(1..) {
        // `false` sorts first, so the versions with readers move to the front.
        sort::by_key(older, |version| readers_of(version).is_empty());
    }
    shown.truncate(VERSIONS_KEPT);
    sort::by_key(&mut shown, |version| version.number);
    arrows.extend(shown.windows(2).map(|pair| Arrow::new(version_key(pair[0]), version_key(pair[1]), Stroke::FAINT)));
    let catalog = &database.catalog;
    let table = catalog.table_of(key);
    let positions: Vec<usize> = (0..table.columns().len()).filter(|column| has_bit(columns, *column)).collect();
    let names = table.names_of(&positions, ", ");
    let heading = if !table.is_short && !names.is_empty() {
        "isolation.diagram.columns"
    } else if table.is_short && key.integer().is_some() {
        // An integer key gets its own heading, since "Versions of 1" would seem to be about the value 1.
        "isolation.diagram.key"
    } else {
        "isolation.diagram.versions"
    };
    let name = Chip::from(text!(heading, key = key_arg(catalog, key), columns = names));
    let described = catalog.describe(key);
    let is_long = described.chars().count() > NAME_LENGTH;
    let shorter = if is_long { shortened(&catalog.value_of(key), NAME_LENGTH) } else { described.clone() };
    let name = name.or_shorter(Text::plain(shorter)).strong().key(format!("row/{described}"));
    let is_exclusive = |resource: &Resource| matches!(resource, Resource::Row(_, Mode::Exclusive));
    let lock = database.locks.at(key).iter().find(|held| is_exclusive(&held.lock.resource));
    let terminals = Terminals::of(world);
    let draw = |version: &&Version| {
        version_block(terminals, version, version_chip(catalog, key, version, columns), &readers_of(version))
    };
    let versions = shown.iter().map(draw).collect();
    let name_width = if table.is_short { NameWidth::Narrow } else { NameWidth::Wide };
    row_block(name, name_width, lock.map(|held| held.lock.owner), versions)
}

fn version_key(version: &Version) -> String {
    format!("version/{}", version.number)
}

/// Returns a chip with a version's values in a set of columns.
fn version_chip(catalog: &Catalog, key: &Key, version: &Version, columns: u128) -> Chip {
    let text = match &version.row {
        // Several values are listed without their column names, because the row's heading has those names.
        Some(row) if columns.count_ones() > 1 => {
            let values = row.iter().enumerate().filter(|(column, _)| has_bit(columns, *column));
            values.map(|(_, value)| value.to_string()).collect::<Vec<_>>().join(", ")
        }
        row => row_text(catalog, key, row.as_ref(), columns),
    };
    let short = shortened(&text, VALUE_LENGTH);
    let chip = Chip::plain(&text).title(Text::plain(version_text(catalog, key, version)));
    if short == text { chip } else { chip.or_shorter(Text::plain(short)) }
}

/// Draws a version's chip above a label that names its readers or, if it has none, its writer.
fn version_block(terminals: &Terminals, version: &Version, chip: Chip, readers: &[TxnId]) -> Block {
    let chip = chip.tone(tone(version.writer)).key(version_key(version));
    // Commits are numbered from 1.
    let is_first_commit = version.commit == Some(1);
    let is_initial_data = terminals.is_setup(version.writer) && is_first_commit;
    let origin = if is_initial_data {
        Label::heading(Text::key("isolation.diagram.initial")).tone(Tone::Muted)
    } else {
        txn_label("isolation.diagram.writer", version.writer)
    };
    // While the user is being asked a question, the readers are hidden, since they could give away the answer.
    let label = match readers {
        [] => origin,
        [txn] => txn_label("isolation.diagram.sees", *txn).or_during_question(origin),
        _ => several_readers(readers).or_during_question(origin),
    };
    labelled_chip(if version.commit.is_some() { chip.solid() } else { chip.dashed() }, label)
}

fn several_readers(txns: &[TxnId]) -> Label {
    let names = comma_list(txns.iter().copied().map(name));
    // The label needs a shorter form for narrow cells. Two short names such as "T1, T2" fit there. For any other
    // readers, the shorter form gives only their number.
    let are_two_short_names = txns.len() == 2 && txns.iter().all(|txn| *txn < 10);
    let shorter = if are_two_short_names {
        // The translation `plain` shows its argument unchanged.
        text!("plain", text = names.clone())
    } else {
        count_badge("isolation.diagram.readers", txns.len())
    };
    Label::heading(text!("isolation.diagram.see", transactions = names)).or_shorter(shorter)
}

/// Returns a text about a transaction in its colour, or only its name if that is too long.
fn txn_label(key: &'static str, txn: TxnId) -> Label {
    Label::heading(txn_text(key, txn)).or_shorter(Text::plain(name(txn))).tone(tone(txn))
}

/// Lists the predicate locks, and the locks that are not drawn elsewhere. The rows in `keys` already show their
/// exclusive locks. If indexes are drawn, they already show all locks except the predicate locks.
///
/// Without indexes, the list also counts the rows that are left out. An index indicates its own omitted entries.
fn other_locks(database: &Database, keys: &[Key], indexes: Indexes) -> Chips {
    let has_indexes = indexes == Indexes::Drawn;
    let omitted_rows = if has_indexes { 0 } else { database.store.rows().count() - keys.len() };
    let is_shown = |lock: &Lock| {
        has_indexes || matches!(&lock.resource, Resource::Row(key, Mode::Exclusive) if keys.contains(key))
    };
    let granted = database.locks.granted().into_iter().map(|held| &held.lock).filter(|lock| !is_shown(lock));
    let mut chips: Vec<Chip> =
        granted.map(|lock| Chip::new(lock_text(&database.catalog, lock)).tone(tone(lock.owner)).tinted()).collect();
    // `conflicts` has the predicate locks of each serializable transaction.
    for (txn, predicate_locks) in database.conflicts.0.iter() {
        let tables = predicate_locks.tables.iter().map(|table| database.catalog.tables[*table].name().to_string());
        let ranges = predicate_locks.ranges.iter().map(|range| {
            let table = database.catalog.table_of(&range.start);
            let columns = table.names_of(&table.indexes[range.start.index.position].columns, ",");
            if table.is_short { range.to_string() } else { format!("{}({columns}) {range}", table.name()) }
        });
        let read_set: Vec<String> = tables.chain(ranges).collect();
        if !read_set.is_empty() {
            let text = txn_text("isolation.diagram.predicate", *txn).with("keys", comma_list(read_set.into_iter()));
            chips.push(Chip::new(text).tone(tone(*txn)));
        }
    }
    Chips::new("locks", chips).keeping_last().omitted(omitted_rows)
}
