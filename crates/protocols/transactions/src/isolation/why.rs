//! The sentence below the diagram: what a transaction sees, what it waits for, and why it was aborted.

use super::catalog::Catalog;
use super::database::Database;
use super::key::Key;
use super::locks::{Lock, Resource};
use super::summary::Unseen;
use super::terminals::Finding;
use super::{DATABASE, Engine, Isolation, Level, TxnId, properties};
use consistory_kernel::World;
use consistory_protocol_api::blocks::why::number;
use consistory_scene::{Arg, Text, Tone, text};

pub(super) fn txn_text(key: &'static str, txn: TxnId) -> Text {
    text!(key, txn = number(txn))
}

/// Returns the sentence below the diagram.
pub(super) fn summary(world: &World<Isolation>) -> (Text, Tone) {
    let terminals = &world.monitor().terminals.0;
    let config = world.config();
    let Some(database) = world.node(DATABASE) else { return (Text::key("isolation.note.down"), Tone::Neutral) };
    if let Some(waiting) = database.locks.waiting.last().and_then(|request| waiting(database, request)) {
        return (waiting, Tone::Warning);
    }
    if let Some((txn, _)) = database.conflicts.0.iter().find(|(_, member)| member.is_doomed) {
        return (txn_text("isolation.note.doomed", *txn), Tone::Warning);
    }
    match &terminals.finding {
        Some(Finding::Anomaly(property)) => {
            let property = &properties::ROWS[usize::from(*property)];
            let key = if terminals.has_kept_updates() { "isolation.note.kept" } else { "isolation.note.anomaly" };
            (text!(key, name = Arg::Word(property.name), definition = Arg::Word(property.says)), Tone::Bad)
        }
        Some(Finding::Error(txn, error)) => {
            let [_, cause] = error.translation_keys();
            (txn_text(cause, *txn), Tone::Warning)
        }
        None if !database.catalog.declared().is_empty()
            && let Some(line) = terminals.lines.back()
            && let Some(unseen) = line.summary().and_then(|summary| summary.unseen.as_ref()) =>
        {
            (unseen_text(&database.catalog, line.txn, unseen), Tone::Neutral)
        }
        None => {
            let latest = terminals.lines.back().and_then(|line| terminals.clients.get(&line.client));
            (rule(config.engine, latest.map_or(config.effective(None), |terminal| terminal.level)), Tone::Neutral)
        }
    }
}

/// Names a key in a sentence.
pub(super) fn key_arg(catalog: &Catalog, key: &Key) -> Arg {
    if catalog.table_of(key).is_short { key.fact().into() } else { Arg::Plain(catalog.describe(key)) }
}

fn waiting(database: &Database, request: &Lock) -> Option<Text> {
    let key =
        if matches!(request.resource, Resource::Insertion(_)) { "isolation.note.gap" } else { "isolation.note.row" };
    let holder = *database.locks.blockers(request).first()?;
    Some(text!(key, txn = request.owner, holder, key = key_arg(&database.catalog, request.resource.key())))
}

/// Says which version a read has seen, and why it has not seen the newer one.
pub(super) fn unseen_text(catalog: &Catalog, reader: TxnId, Unseen { key, seen, newer }: &Unseen) -> Text {
    let reason =
        if newer.commit.is_some() { "isolation.note.unseen.later" } else { "isolation.note.unseen.uncommitted" };
    let sentence = match seen {
        Some(writer) => txn_text("isolation.note.older", reader).with("writer", number(*writer)),
        None => txn_text("isolation.note.absent", reader),
    };
    sentence.with("key", key_arg(catalog, key)).with("reason", Arg::Text(txn_text(reason, newer.writer).into()))
}

fn rule(engine: Engine, level: Level) -> Text {
    Text::key(match (engine, level) {
        (_, Level::ReadUncommitted) => "isolation.rule.read_uncommitted",
        (_, Level::ReadCommitted) => "isolation.rule.read_committed",
        (Engine::Postgres, Level::RepeatableRead) => "isolation.rule.snapshot",
        (Engine::MySql, Level::RepeatableRead) => "isolation.rule.read_view",
        (Engine::Postgres, Level::Serializable) => "isolation.rule.ssi",
        (Engine::MySql, Level::Serializable) => "isolation.rule.locking",
    })
}
