//! The diagram and the alerts for violations.
//!
//! The module `schedule` draws the statements of all transactions. Beside them is the database's card, on which
//! `versions` draws the rows and `indexes` the locks.

mod abbreviation;
mod indexes;
mod schedule;
mod versions;

use super::catalog::{ALL_COLUMNS, Catalog};
use super::language::Mode;
use super::locks::{Lock, Resource};
use super::properties::Evidence;
use super::view::row_text;
use super::why::{key_arg, summary};
use super::{DATABASE, Isolation, TxnId, properties};
use consistory_kernel::{Violation, World};
use consistory_protocol_api::blocks::conflict::{Contradiction, fact};
use consistory_protocol_api::decisions::joined;
use consistory_protocol_api::diagram::DiagramContext;
use consistory_scene::diagram::{Alert, Block, CardDetail, Diagram, Frame};
use consistory_scene::{Arg, Text, Tone, text};

/// In a view that is narrower than this many characters, cards are reduced to one line.
const NARROW: u16 = 60;
/// The narrowest view in which two columns of statements are legible, in digits.
const WIDTH_MIN: u16 = 29;
/// The width, in digits, of a schedule that has room for statements in full SQL.
const SQL_WIDTH: u16 = 73;
/// The least width of a schedule beside the card, if its statements are SQL, which wraps.
const WRAPPED_SQL_WIDTH: u16 = 38;
/// The width of the card's content, in digits.
const CARD_WIDTH: u16 = 36;
/// The width of the card's content in a wide view, if its indexes have long keys.
const LONG_KEYS_CARD_WIDTH: u16 = 54;

pub(super) fn diagram(cx: &DiagramContext<'_, Isolation>) -> Diagram {
    let schedule = schedule::schedule(cx);
    // When runs are compared side by side, there is no room for the prompts at which the user types statements.
    let compared = with_database(cx, schedule.clone().into());
    with_database(cx, schedule.with_prompts().into()).compared_as_diagram(compared)
}

/// Places the database's card beside the schedule, or above it in a narrow view.
fn with_database(cx: &DiagramContext<'_, Isolation>, schedule: Block) -> Diagram {
    let (content, arrows) = versions::card_content(cx);
    let card = |width: u16| Block::of(Frame::card(DATABASE, content.clone().width(width).weight(0)));
    // Every layout has a blank line above the schedule, along which messages travel between the clients and the
    // database. The card has weight 0, so the schedule gets all spare width.
    let beside = |schedule: Block, card_width: u16| {
        Block::column([Block::space(0, 1), Block::row([schedule, card(card_width).weight(0)])])
    };
    let wide_card_width = if versions::has_long_keys(cx.end()) { LONG_KEYS_CARD_WIDTH } else { CARD_WIDTH };
    let wide = beside(schedule.clone().width(SQL_WIDTH), wide_card_width);
    let has_sql = cx.end().monitor().terminals.0.totals.has_sql;
    let medium = beside(if has_sql { schedule.clone().width(WRAPPED_SQL_WIDTH) } else { schedule.clone() }, CARD_WIDTH);
    let narrow = Block::column([card(CARD_WIDTH), Block::space(0, 1), schedule]);
    let (note, tone) = summary(cx.world);
    Diagram::new(Block::either(wide, Block::either(medium, narrow)))
        .cards(CardDetail::Heading)
        .without_badges()
        .slim_below(NARROW)
        .narrowest(WIDTH_MIN)
        .arrows(arrows)
        .toned_note(note, tone)
}

pub(super) fn violation(world: &World<Isolation>, violation: &Violation) -> Option<Alert> {
    const OVERWRITES: &str = "isolation.conflict.overwrites";
    // Four translation keys: the alert's sentence, the title of the conflict, and the headings of the two conflicting
    // facts.
    let [sentence, title, earlier, later] = match violation.property {
        properties::NO_DIRTY_WRITE => {
            ["isolation.violation.dirty_write", "isolation.conflict.dirty_write", "figure.uncommitted", OVERWRITES]
        }
        properties::NO_DIRTY_READ => [
            "isolation.violation.dirty_read",
            "isolation.conflict.dirty_read",
            "figure.committed",
            "isolation.conflict.reads",
        ],
        properties::REPEATABLE_READS => {
            ["isolation.violation.unrepeatable", "isolation.conflict.unrepeatable", "conflict.first", "conflict.later"]
        }
        properties::NO_LOST_UPDATE => [
            "isolation.violation.lost_update",
            "isolation.conflict.lost_update",
            "isolation.conflict.unseen",
            OVERWRITES,
        ],
        properties::DURABILITY => [
            "isolation.violation.lost_commit",
            "isolation.conflict.lost_commit",
            "figure.committed",
            "conflict.after_crash",
        ],
        property => return Some(cycle_alert(world, property)),
    };
    let Evidence { txn, key, values } = world.monitor().evidence.0.get(&violation.property)?;
    let catalog = &world.disk(DATABASE)?.catalog(world.config());
    let [old, new] = values.each_ref().map(|row| Arg::Plain(row_text(catalog, key, row.as_ref(), ALL_COLUMNS)));
    let sentence = text!(sentence, txn = session(world, *txn), key = key_arg(catalog, key), name = name(*txn));
    // The schedule shows each statement's result. Find the diagram keys of the results that show the two values.
    let [old_result, new_result] = values.each_ref().map(|row| schedule::result_key(world, key, row.as_ref()));
    // If no result in the schedule shows the new value, the row on the database's card is marked instead.
    let alert = Alert::new(sentence)
        .contrasting(old_result)
        .marking([new_result.unwrap_or(format!("row/{}", catalog.describe(key)))]);
    Some(alert.between(title, fact(earlier, old), fact(later, new)))
}

/// Returns the alert for a deadlock or a dependency cycle. The alert only names the transactions, because the schedule
/// already draws the cycle.
fn cycle_alert(world: &World<Isolation>, property: u8) -> Alert {
    let key =
        if property == properties::NO_DEADLOCK { "isolation.violation.deadlock" } else { "isolation.violation.cycle" };
    // The monitor keeps the edges of the last cycle that it has found.
    let cycle = &world.monitor().terminals.0.edges;
    let names = || cycle.iter().map(|edge| name(edge.from));
    let transactions = joined(cycle.iter().map(|edge| session(world, edge.from)).collect());
    Alert::new(text!(key, transactions)).marking(names())
}

/// Names the client of a transaction, if the schedule still has it.
fn session(world: &World<Isolation>, txn: TxnId) -> Text {
    let terminals = &world.monitor().terminals.0;
    let current = terminals.clients.iter().find(|(_, terminal)| terminal.txn == txn).map(|(client, _)| *client);
    let client = current.or_else(|| terminals.lines.iter().rfind(|line| line.txn == txn).map(|line| line.client));
    client.map_or(Text::key("isolation.violation.earlier"), |client| text!("plain", text = client))
}

pub(super) fn lock_text(catalog: &Catalog, Lock { owner, resource }: &Lock) -> Text {
    match resource {
        Resource::Row(key, Mode::Shared) => text!("isolation.diagram.shared", txn = owner, key = key_arg(catalog, key)),
        Resource::Gap(low, high) => {
            text!("isolation.diagram.gap", txn = owner, low = catalog.value_of(low), high = catalog.value_of(high))
        }
        other => text!("isolation.diagram.exclusive", txn = owner, key = key_arg(catalog, other.key())),
    }
}

fn name(txn: TxnId) -> String {
    format!("T{txn}")
}

fn tone(txn: TxnId) -> Tone {
    Tone::epoch(txn.into())
}
