//! Decides whether a text states the session of every statement and the order of all of them.
//!
//! The *setup* is the statements before the first mark. In a text without marks, it is those that create and fill the
//! tables.

use super::words::words;
use super::{Item, Marking, Reading};
use crate::errors::{Engine, Result};
use crate::evidence::printed_level;
use crate::source::Source;
use consistory_session::SessionError;
use std::collections::BTreeSet;

const DEFINITIONS: &str = "create alter drop";
/// The verbs that fill the tables, or only show or select something other than rows.
const PREPARATIONS: &str = "insert write truncate use show desc describe \\";
const BEGINS: &str = "begin start";
const ENDS: &str = "commit rollback end abort";
const ON_ROWS: &str = "select insert replace update delete";

/// Why a text cannot run as it is.
pub(crate) enum Doubt {
    /// Every statement has its session, but the order among the sessions is not stated.
    Order(SessionError),
    Other(SessionError),
}

pub(crate) struct Schedule {
    pub(crate) setup: Vec<Item>,
    /// The other statements. Without a doubt, each has its session, and they are in the order in which they are sent.
    pub(crate) statements: Vec<Item>,
    pub(crate) doubt: Option<Doubt>,
}

impl Schedule {
    pub(super) fn of(reading: Reading) -> Self {
        let mut items = without_reprints(reading.items);
        // Sessions may be counted from 0.
        let number = |item: &Item| item.mark.and_then(|(name, _)| name.session);
        let shift = u8::from(items.iter().any(|item| number(item) == Some(0)));
        for item in &mut items {
            item.session = number(item).map(|number| number.saturating_add(shift));
        }
        let length = setup_length(&items);
        if let Some(error) = reading.prose.or_else(|| Some(first_unclear(&items, length)?.error("sql.doubt.session"))) {
            let (setup, statements) = certain_setup(items);
            return Self { setup, statements, doubt: Some(Doubt::Other(error)) };
        }
        let mut statements = items.split_off(length);
        for item in &mut items {
            item.session = None;
        }
        let extra_session = statements.iter().filter_map(|item| item.session).max().unwrap_or(0).saturating_add(1);
        for item in &mut statements {
            item.session.get_or_insert(extra_session);
        }
        let doubt = put_in_order(&mut statements).err().map(Doubt::Order);
        Self { setup: items, statements, doubt }
    }

    pub(crate) fn sources(&self, engine: Engine) -> Result<Vec<Source>> {
        let sources = self.setup.iter().chain(&self.statements).map(|item| item.sources(engine));
        Ok(sources.collect::<Result<Vec<_>>>()?.concat())
    }
}

fn setup_length(items: &[Item]) -> usize {
    // It does not matter which session creates the tables.
    let definitions = items.iter().take_while(|item| item.has_verb(DEFINITIONS)).count();
    let has_failed = |item: &Item| item.printed.lines().any(super::is_error);
    let prepares = |item: &&Item| item.has_verb(DEFINITIONS) || (item.has_verb(PREPARATIONS) && !has_failed(item));
    let first_mark = items.iter().position(|item| item.mark.is_some());
    first_mark.unwrap_or_else(|| items.iter().take_while(prepares).count()).max(definitions)
}

/// Splits off the statements that are the setup whatever the prose says: the first definitions with the insertions
/// directly below them, each table that is only shown later, and what shows the isolation level. Drops what only
/// shows the server's other state before the first of the other statements.
fn certain_setup(items: Vec<Item>) -> (Vec<Item>, Vec<Item>) {
    let (mut setup, mut others): (Vec<Item>, Vec<Item>) = Default::default();
    for mut item in items {
        let shows_level = printed_level(&item.printed).is_some();
        if others.is_empty() && item.has_verb("show desc describe use") && !shows_level {
            continue;
        }
        let fills = item.has_verb("insert") && item.mark.is_none() && !item.follows_prose && !setup.is_empty();
        let table = super::output::table_name(&item.text).filter(|_| item.has_verb("create"));
        let is_new_table = table.is_some() && setup.iter().all(|other| super::output::table_name(&other.text) != table);
        if is_new_table || shows_level || (others.is_empty() && (fills || item.has_verb(DEFINITIONS))) {
            item.session = None;
            setup.push(item);
        } else {
            others.push(item);
        }
    }
    (setup, others)
}

/// Returns the first statement whose session matters, but is not stated.
fn first_unclear(items: &[Item], setup_length: usize) -> Option<&Item> {
    let has_marks = items.iter().any(|item| item.mark.is_some());
    let has_autocommit = items.iter().any(|item| item.code.to_ascii_lowercase().contains("autocommit"));
    let mut noun = None;
    // The sessions that may be in a transaction. `None` stands for the statements without a mark.
    let mut open = BTreeSet::new();
    let mut unmarked_begin = None;
    for (index, item) in items.iter().enumerate() {
        let is_setup = index < setup_length;
        match item.mark {
            // The setup has left a transaction open, which therefore belongs to some session.
            Some(_) if open.contains(&None) && index == setup_length => return unmarked_begin,
            // `Session 1` and `Transaction 1` need not be the same.
            Some((name, _)) if name.session.is_some() && *noun.get_or_insert(name.noun) != name.noun => {
                return Some(item);
            }
            // A statement without a mark may run in an extra session only while there is no transaction to join.
            None if has_marks && !is_setup && (!open.is_empty() || item.has_verb("begin start set")) => {
                return Some(item);
            }
            None if !has_marks && index > setup_length && item.has_hint => return Some(item),
            None if item.has_verb(BEGINS) && unmarked_begin.is_some() => return Some(item),
            _ => {}
        }
        if item.has_verb(ENDS) {
            open.remove(&item.session);
            unmarked_begin = unmarked_begin.filter(|_| item.mark.is_some());
        } else if item.has_verb(BEGINS) || (has_autocommit && item.has_verb(ON_ROWS) && !is_setup) {
            open.insert(item.session);
            unmarked_begin = unmarked_begin.or(Some(item).filter(|_| item.mark.is_none() && item.has_verb(BEGINS)));
        }
    }
    None
}

/// Sorts the statements by their steps. Fails if neither steps nor the layout state the order.
fn put_in_order(items: &mut [Item]) -> Result<()> {
    let blocks: Vec<&[Item]> = items.chunk_by(|one, other| one.session == other.session).collect();
    let sessions: BTreeSet<_> = items.iter().map(|item| item.session).collect();
    if sessions.len() < 2 {
        return Ok(());
    }
    if let Some(steps) = steps(items) {
        for (item, step) in items.iter_mut().zip(steps) {
            item.step = Some(step);
        }
        items.sort_by_key(|item| item.step);
        return Ok(());
    }
    let numbered: Vec<&Item> = items.iter().filter(|item| item.step.is_some()).collect();
    let contradicted = numbered.windows(2).find(|pair| pair[1].step < pair[0].step).map(|pair| pair[1]);
    // Under headings, a session that never gets a second turn may only be listed as a whole.
    let is_marked = |block: &&&[Item]| block[0].mark.is_some_and(|(name, _)| name.session.is_some());
    let marked: Vec<&[Item]> = blocks.iter().filter(is_marked).copied().collect();
    let marked_sessions: BTreeSet<_> = marked.iter().map(|block| block[0].session).collect();
    let has_heading = items.iter().any(|item| matches!(item.mark, Some((_, Marking::Heading))));
    let listed = marked.get(1).filter(|_| has_heading && marked.len() == marked_sessions.len()).map(|block| &block[0]);
    match contradicted.or(listed).or_else(|| first_simultaneous(items)) {
        Some(item) => Err(item.error("sql.doubt.order")),
        None => Ok(()),
    }
}

/// Returns the step of every statement, if the steps state one order.
fn steps(items: &[Item]) -> Option<Vec<u32>> {
    let mut steps: Vec<u32> = Vec::new();
    for (index, item) in items.iter().enumerate() {
        // `BEGIN` and `SET` need no step, because they have no effect before their session's next statement.
        let is_numbered_or_due = |next: &&Item| next.step.is_some() || !next.has_verb("begin set");
        let step = items[index..].iter().filter(|next| next.session == item.session).find(is_numbered_or_due)?.step?;
        let fits = |(earlier, earlier_step): (&Item, &u32)| {
            if earlier.session == item.session { *earlier_step <= step } else { *earlier_step != step }
        };
        if !items.iter().zip(&steps).all(fits) {
            return None;
        }
        steps.push(step);
    }
    Some(steps)
}

/// Returns a statement that shares its row of a table with another session's, if their order may matter.
fn first_simultaneous(items: &[Item]) -> Option<&Item> {
    let has_effect =
        |item: &&Item| matches!(item.mark, Some((_, Marking::Column))) && !item.has_verb("begin start set");
    let in_columns: Vec<&Item> = items.iter().filter(has_effect).collect();
    let is_read = |item: &Item| item.has_verb("select") && !is_locking(item);
    in_columns.chunk_by(|one, other| one.start.line == other.start.line).find_map(|row| {
        let commutes = row.iter().all(|item| is_read(item)) || row.iter().all(|item| item.has_verb(ENDS));
        row.iter().find(|item| !commutes && item.session != row[0].session).copied()
    })
}

fn is_locking(item: &Item) -> bool {
    words(&item.code).any(|(_, word)| super::words::is_among(word, "insert replace update delete share"))
}

/// Merges the two copies of a statement that a transcript prints twice: as it blocks, and again with its output. A
/// client takes no input while it waits, so the second copy cannot be a further statement. The second copy may also
/// repeat what the session has sent before.
fn without_reprints(items: Vec<Item>) -> Vec<Item> {
    let tokens = |item: &Item| words(&item.text).map(|(_, word)| word.to_ascii_lowercase()).collect::<Vec<_>>();
    let mut merged: Vec<Item> = Vec::new();
    for item in items {
        merged.push(item);
        let [.., copy] = &merged[..] else { continue };
        if copy.printed.is_empty() || !copy.has_prompt || copy.mark.is_none() || !is_locking(copy) {
            continue;
        }
        let is_own = |index: &usize| merged[*index].mark == copy.mark;
        let own: Vec<usize> = (0..merged.len()).filter(is_own).collect();
        let block_length = (0..merged.len()).rev().take_while(is_own).count();
        let is_reprint = |length: &usize| {
            let (earlier, copies) = own.split_at(own.len() - length);
            let is_blocked = |last: &usize| merged[*last].has_prompt && merged[*last].printed.is_empty();
            let mut pairs = earlier.iter().rev().zip(copies.iter().rev());
            earlier.len() >= *length
                && earlier.last().is_some_and(is_blocked)
                && pairs.all(|(original, copy)| tokens(&merged[*original]) == tokens(&merged[*copy]))
        };
        if let Some(length) = (1..=block_length).find(is_reprint) {
            let printed = copy.printed.clone();
            merged[own[own.len() - length - 1]].printed = printed;
            merged.truncate(merged.len() - length);
        }
    }
    merged
}
