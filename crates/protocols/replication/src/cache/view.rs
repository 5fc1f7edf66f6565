//! Cards, messages and the table of values.

use super::message::{Message, Value};
use super::node::{Node, Timer};
use super::{CACHE, Cache, FIRST_SERVER, PRIMARY, REPLICA, diagram, why};
use consistory_kernel::{MS, Map, ProcessId, World};
use consistory_protocol_api::blocks::cards::{arc, data_field, field, first_entries, plain_card};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::{key_value, named, named_list};
use consistory_protocol_api::blocks::replica_table;
use consistory_protocol_api::capabilities::{DiagramOptions, Narration};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::Goal;
use consistory_protocol_api::{ClientOp, Glyph, Render, forward, metrics};
use consistory_scene::{Board, Card, Cell, Emphasis, Field, Text, Tone};

impl Render for Cache {
    const NARRATION: Narration<Self> = Narration {
        data: why::data,
        goal: Some(Goal::new("converged", "cache.step.reached", "cache.step.pending")),
        ..Narration::DECISIONS
    };
    const DIAGRAM_OPTIONS: DiagramOptions<Self> =
        DiagramOptions { redraw_interval: Some(5 * MS), ..DiagramOptions::DEFAULT };
    const BOARD_TITLE: Option<&'static str> = replica_table::TITLE;

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let role = match id {
            PRIMARY => "cache.role.primary",
            REPLICA => "cache.role.replica",
            CACHE => "cache.role.cache",
            _ => "cache.role.application",
        };
        let arcs = world.timers(id).iter().filter_map(|armed| match armed.timer {
            Timer::Sleep(_) => Some(arc("cache.timer.sleep", armed)),
            Timer::Expiry(_) => Some(arc("cache.timer.expiry", armed)),
            Timer::Flush(_) => Some(arc("cache.timer.flush", armed)),
            Timer::Retry(_) | Timer::Access(_) | Timer::Replicate | Timer::Invalidate => None,
        });
        let tasks = node.application().into_iter().flat_map(|server| server.tasks.values());
        let tasks = tasks.filter_map(|task| {
            Some(Field { name: task.op.caption(), value: Text::plain(task.step(world.config())?.name()) })
        });
        Card {
            timer: arcs.min_by_key(|arc| arc.fires_at),
            fields: values(world, id).iter().map(|(key, value)| data_field(key, symbol(*value))).chain(tasks).collect(),
            ..plain_card(world, id, role, Emphasis::Plain)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Retry(_) | Timer::Access(_) | Timer::Replicate | Timer::Invalidate => "kernel.timer.retry",
            Timer::Sleep(_) => "cache.timer.sleep",
            Timer::Expiry(_) => "cache.timer.expiry",
            Timer::Flush(_) => "cache.timer.flush",
        }))
    }

    forward!(diagram::{diagram, violation});

    fn message_label(_: &World<Self>, message: &Message) -> Option<Text> {
        let name = message.look().name;
        Some(match message {
            Message::Replicate { rows, .. } => {
                named_list(name, rows.iter().map(|(key, row)| entry(*key, Some(row.value))))
            }
            Message::Invalidate { keys, .. } => named_list(name, keys),
            Message::Replicated(position) | Message::Invalidated(position) => named(name, position),
            _ => named(name, contents(message)?),
        })
    }

    fn glyph(message: &Message) -> Glyph {
        let tone = match message {
            Message::Hit(_, value) | Message::Result(_, value) | Message::Set { value, .. } => tone(*value),
            Message::Put(_, write) | Message::Update(_, write) => tone(Some(write.value)),
            Message::Replicate { rows, .. } => tone(rows.last().map(|(_, row)| row.value)),
            _ => Tone::Neutral,
        };
        message.look().glyph(message.sign(), tone)
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        if let Message::Replicated(position) | Message::Invalidated(position) = message {
            return vec![field("cache.field.position", position)];
        }
        Vec::from_iter(contents(message).map(|contents| field("cache.field.contents", contents)))
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let cell = |(key, value): (&Key, &Value)| {
            (*key, Cell::new(symbol(*value), tone(*value), Text::plain(entry(*key, *value))))
        };
        let board = replica_table::board("cache.says.board", FIRST_SERVER.0, &|id| {
            values(world, id).iter().map(cell).collect()
        });
        Some(Board { exhibits: vec![metrics::widget(world)], ..board })
    }
}

/// Returns the entries of the cache or the rows of a database, even if that is down.
pub(super) fn values(world: &World<Cache>, id: ProcessId) -> Map<Key, Value> {
    let durable = match world.node(id) {
        Some(Node::Cache(cache)) => return cache.entries.clone(),
        Some(Node::Database(database)) => Some(&database.durable),
        Some(Node::Application(_)) | None => world.disk(id),
    };
    durable.iter().flat_map(|durable| durable.rows.iter()).map(|(key, row)| (*key, Some(row.value))).collect()
}

pub(super) fn symbol(value: Value) -> String {
    value.map_or("∅".to_owned(), |value| value.to_string())
}

pub(super) fn entry(key: Key, value: Value) -> String {
    key_value(key, value)
}

/// Returns the colour of a value, which is the same wherever it is stored.
pub(super) fn tone(value: Value) -> Tone {
    Tone::epoch(value.map_or(0, i64::unsigned_abs))
}

fn contents(message: &Message) -> Option<String> {
    Some(match message {
        Message::Get(_, key) | Message::Delete(_, key) | Message::Query(_, key) | Message::Evict(key) => {
            key.to_string()
        }
        Message::Hit(_, value) | Message::Result(_, value) => symbol(*value),
        Message::Miss(_, token) => format!("#{}", token.as_ref()?.number),
        Message::Set { key, value, token: None } => entry(*key, *value),
        Message::Set { key, value, token: Some(token) } => format!("{}, #{}", entry(*key, *value), token.number),
        Message::Put(_, write) | Message::Update(_, write) => entry(write.key, Some(write.value)),
        Message::Replicate { rows, .. } => first_entries(rows.iter().map(|(key, row)| entry(*key, Some(row.value)))),
        Message::Invalidate { keys, .. } => first_entries(keys.iter().map(Key::to_string)),
        Message::Wait(_) | Message::Ack(_) | Message::Replicated(_) | Message::Invalidated(_) => return None,
    })
}
