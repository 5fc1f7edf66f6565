//! The `schedule` of all transactions, beside the database's `versions` and locks.

mod schedule;
mod versions;

use super::locks::{Lock, Resource};
use super::properties::Evidence;
use super::statement::Mode;
use super::view::value_text;
use super::why::{summary, txn_text};
use super::{Isolation, TxnId, properties};
use crate::isolation::key::Key;
use consistory_kernel::{Violation, World};
use consistory_protocol_api::blocks::why::comma_list;
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::conflict::{Contradiction, fact};
use consistory_scene::diagram::{Alert, Block, CardDetail, Diagram};
use consistory_scene::{Arg, Text, Tone};

/// The width, in digits, below which cards have one line.
const NARROW: u16 = 60;
/// The least width at which two columns of statements are legible.
const WIDTH_MIN: u16 = 29;
/// The width of a schedule with room for SQL.
const SQL_WIDTH: u16 = 73;

pub(super) fn diagram(cx: &DiagramContext<'_, Isolation>) -> Diagram {
    let schedule = schedule::schedule(cx);
    let compared = with_database(cx, schedule.clone().into());
    with_database(cx, schedule.with_prompts().into()).compared_as_diagram(compared)
}

fn with_database(cx: &DiagramContext<'_, Isolation>, schedule: Block) -> Diagram {
    let (database, arrows) = versions::card(cx);
    // The spaces are for the messages, which pass above the clients.
    let beside =
        |schedule: Block| Block::column([Block::space(0, 1), Block::row([schedule, database.clone().weight(0)])]);
    let wide = beside(schedule.clone().width(SQL_WIDTH));
    let medium = beside(schedule.clone());
    let narrow = Block::column([database, Block::space(0, 1), schedule]);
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
    let [sentence, subject, earlier, later] = match violation.property {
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
        property => return Some(cycle(world, property)),
    };
    let Evidence { txn, key, values } = *world.monitor().evidence.0.get(&violation.property)?;
    let [old, new] = values.map(|value| Arg::Plain(value_text(value)));
    let sentence = txn_text(sentence, txn).with("key", key.fact().into()).with("name", Arg::Plain(name(txn)));
    let [first, second] = values.map(|value| schedule::result_key(world, key, value));
    let alert = Alert::new(sentence).contrasting(first).marking([second.unwrap_or(format!("row/{key}"))]);
    Some(alert.between(subject, fact(earlier, old), fact(later, new)))
}

/// Returns the alert of a cycle of waits or of dependencies, whose edges the schedule draws.
fn cycle(world: &World<Isolation>, property: u8) -> Alert {
    let key =
        if property == properties::NO_DEADLOCK { "isolation.violation.deadlock" } else { "isolation.violation.cycle" };
    let names = || world.monitor().terminals.0.edges.iter().map(|edge| name(edge.from));
    Alert::new(Text::key(key).with("transactions", comma_list(names()))).marking(names())
}

pub(super) fn lock_text(Lock { owner, resource }: Lock) -> Text {
    let end = |key: Option<Key>, infinity: &str| Arg::Plain(key.map_or(infinity.to_owned(), |key| key.to_string()));
    match resource {
        Resource::Row(key, Mode::Shared) => txn_text("isolation.diagram.shared", owner).with("key", key.fact().into()),
        Resource::Row(key, Mode::Exclusive) | Resource::Insertion(key) | Resource::End(_, key) => {
            txn_text("isolation.diagram.exclusive", owner).with("key", key.fact().into())
        }
        Resource::Gap(low, high) => {
            txn_text("isolation.diagram.gap", owner).with("low", end(low, "−∞")).with("high", end(high, "∞"))
        }
    }
}

fn name(txn: TxnId) -> String {
    format!("T{txn}")
}

fn tone(txn: TxnId) -> Tone {
    Tone::epoch(txn.into())
}
