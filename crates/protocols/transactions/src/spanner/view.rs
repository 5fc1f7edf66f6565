//! Cards, messages and the table of versions.

use super::clock::{self, Interval};
use super::layout::Shard;
use super::message::{Access, Command, Message, Version};
use super::node::{Node, Timer};
use super::{MASTER, Spanner, clock_diagram, diagram, stalls, why};
use crate::atomic_commit::op::values_text;
use consistory_kernel::{MS, ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::{field, first_entries, plain_card, text_field, timer_arc};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::{key_value, listed, named, named_list, named_text, plain_list};
use consistory_protocol_api::blocks::raft::rules::AppendResult;
use consistory_protocol_api::blocks::replica_table;
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::{DiagramOptions, Narration};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::timeline_diagram::duration;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{Render, forward, metrics, names_of};
use consistory_scene::diagram::Diagram;
use consistory_scene::{Board, Card, Cell, Emphasis, Field, Text, Tone, text};

impl Render for Spanner {
    const NARRATION: Narration<Self> = Narration { data: why::data, run_notes, ..Narration::DECISIONS };
    const DIAGRAM_OPTIONS: DiagramOptions<Self> =
        DiagramOptions { redraw_interval: Some(MS), ..DiagramOptions::DEFAULT };
    const BOARD_TITLE: Option<&'static str> = replica_table::TITLE;

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let (role, emphasis) = match &node.leader {
            _ if id == MASTER => return plain_card(world, id, "spanner.role.master", Emphasis::Plain),
            _ if node.clock.is_none() => ("spanner.role.unsynchronised", Emphasis::Tentative),
            Some(_) if has_lease(world, id, node) => ("raft.role.leader", Emphasis::Strong),
            Some(_) => ("spanner.role.no_lease", Emphasis::Tentative),
            None if node.votes.is_empty() => ("raft.role.follower", Emphasis::Plain),
            None => ("raft.role.candidate", Emphasis::Tentative),
        };
        let now = true_time(world, id, world.time()).map(|now| field("spanner.field.now", interval_text(now)));
        let safe = text_field("spanner.field.safe", duration(node.store.safe_time()));
        Card {
            timer: timer_arc(world, id, Timer::Election, "spanner.timer.election"),
            fields: now.into_iter().chain([safe]).collect(),
            ..plain_card(world, id, role, emphasis)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Respond => "kernel.timer.work",
            Timer::Poll => "kernel.timer.periodic",
            Timer::Election => "spanner.timer.election",
            Timer::Heartbeat => "kernel.timer.heartbeat",
            Timer::Reads => "kernel.timer.retry",
            Timer::CommitWait => "kernel.timer.wait",
        }))
    }

    fn node_fields(world: &World<Self>, id: ProcessId, node: &Node) -> Vec<Field> {
        let mut fields = Self::card(world, id, node).fields;
        if id != MASTER {
            fields.push(field("spanner.field.term", node.durable.term));
            let applied = format!("{} / {}", node.store.applied, node.durable.log.last_index());
            fields.push(field("spanner.field.applied", applied));
            fields.push(text_field("spanner.field.lease_vote", duration(node.durable.lease_vote)));
        }
        fields
    }

    fn diagram(cx: &DiagramContext<'_, Self>) -> Option<Diagram> {
        let is_about_clocks = cx.world.node_count() == 2 && cx.clients().next().is_none();
        Some(if is_about_clocks { clock_diagram::diagram(cx) } else { diagram::diagram(cx) })
    }

    fn message_label(world: &World<Self>, message: &Message) -> Option<Text> {
        let name = message.look().name;
        let at = |time: &Time| format!("@{}", stamp(*time));
        let record = |key| named_text(name, Text::key(key));
        let access = |access: &Access| match access.write {
            Some(value) => key_value(access.key, Some(value)),
            None => access.key.to_string(),
        };
        Some(match message {
            Message::GetTime(sent) | Message::Time([.., sent]) => named(name, stamp(*sent)),
            Message::RequestVote(term, _) | Message::Vote(term) => named(name, term),
            Message::Append(append) => match append.entries.last()?.command {
                Command::NoOp => record("spanner.diagram.message.no_op"),
                Command::Prepare(_) => record("spanner.diagram.message.prepare"),
                Command::Commit(..) | Command::Finish(_, Some(_)) => record("spanner.diagram.message.commit"),
                Command::Finish(_, None) => record("spanner.diagram.message.abort"),
            },
            Message::Appended(_, AppendResult::Accepted { matched }, _) => named(name, matched),
            Message::Appended(..) => Text::key("diagram.rejection"),
            Message::Read(_, accesses) => named_list(name, accesses.iter().map(|access| access.key)),
            Message::Prepare(_, accesses) => named_list(name, accesses.iter().map(access)),
            Message::Values(_, versions) | Message::Snapshot(_, versions) => {
                plain_list(versions.iter().map(|(key, version)| key_value(key, version.value)))
            }
            Message::Prepared(_, timestamp) => named(name, at(timestamp)),
            Message::Wound(txn) | Message::Inquire(txn) => named(name, names_of(world).name(txn.client)),
            Message::Decision(_, Some(timestamp)) => {
                text!("spanner.diagram.message.commit_at", timestamp = at(timestamp))
            }
            Message::Decision(_, None) => record("spanner.diagram.message.abort"),
            Message::ReadAt(id, keys) => named(name, format_args!("{} {}", listed(keys, 8), at(&id.timestamp))),
        })
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        Vec::from_iter(contents(message).map(|contents| field("spanner.field.contents", contents)))
    }

    forward!(violation => diagram::violation);

    fn board(world: &World<Self>) -> Option<Board> {
        let cells = |id| {
            let Some(node) = world.node(id) else { return Vec::new() };
            let cell = |key: &Key| {
                let version = node.store.versions.latest(*key);
                let title = Text::plain(version_text(*key, version));
                (*key, Cell::new(values_text(&[version.value]), tone(node.shard), title))
            };
            node.store.versions.0.keys().map(cell).collect()
        };
        let board = replica_table::board("spanner.says.board", world.node_count(), &cells);
        Some(Board { exhibits: vec![metrics::widget(world)], ..board })
    }
}

fn run_notes(world: &World<Spanner>, notes: &mut SettingNotes) {
    if stalled(world).next().is_some() {
        notes.advise("backoff", "spanner.setting.stalled");
    }
}

/// Returns a server's `TT.now()` at a time between the last step and the present.
pub(super) fn true_time(world: &World<Spanner>, id: ProcessId, time: Time) -> Option<Interval> {
    Some(world.node(id)?.clock?.at(clock::reading(world.config(), id, world.process(id)?.local_time(time))))
}

/// Returns the leader of a shard that has a lease.
pub(super) fn leader(world: &World<Spanner>, shard: Shard) -> Option<(ProcessId, &Node)> {
    alive(world)
        .filter(|(id, node)| node.shard == shard && has_lease(world, *id, node))
        .max_by_key(|(_, node)| node.durable.term)
}

/// Returns the shards and the clients that are stalled for lack of backoff.
pub(super) fn stalled(world: &World<Spanner>) -> impl Iterator<Item = stalls::Subject> {
    world.monitor().stalls.0.subjects().filter(|_| !world.config().backoff)
}

fn has_lease(world: &World<Spanner>, id: ProcessId, node: &Node) -> bool {
    let lease = node.leader.as_ref().zip(true_time(world, id, world.time()));
    node.is_ready() && lease.is_some_and(|(leader, now)| now.latest < leader.lease_end())
}

pub(super) fn tone(shard: Shard) -> Tone {
    Tone::epoch(u64::from(shard) + 1)
}

/// Rounds a timestamp to milliseconds.
pub(super) fn stamp(time: Time) -> u64 {
    (time + MS / 2) / MS
}

pub(super) fn interval_text(interval: Interval) -> String {
    format!("[{}, {}]", stamp(interval.earliest), stamp(interval.latest))
}

pub(super) fn version_text(key: Key, version: Version) -> String {
    format!("{key}={} @{}", values_text(&[version.value]), stamp(version.timestamp))
}

fn contents(message: &Message) -> Option<String> {
    let at = |time: &Time| format!("@{}", stamp(*time));
    let access =
        |access: &Access| access.write.map_or(access.key.to_string(), |value| format!("{}={value}", access.key));
    Some(match message {
        Message::GetTime(t1) => stamp(*t1).to_string(),
        Message::Time(times) => first_entries(times.iter().map(|time| stamp(*time).to_string())),
        Message::Append(append) => match append.entries.last()?.command {
            Command::NoOp => return None,
            Command::Prepare(_) => "prepare".to_owned(),
            Command::Commit(..) | Command::Finish(_, Some(_)) => "commit".to_owned(),
            Command::Finish(_, None) => "abort".to_owned(),
        },
        Message::Read(_, accesses) | Message::Prepare(_, accesses) => first_entries(accesses.iter().map(access)),
        Message::Values(_, versions) | Message::Snapshot(_, versions) => {
            first_entries(versions.iter().map(|(key, version)| format!("{key}={}", values_text(&[version.value]))))
        }
        Message::Prepared(_, timestamp) | Message::Decision(_, Some(timestamp)) => at(timestamp),
        Message::Decision(_, None) => "abort".to_owned(),
        Message::ReadAt(id, _) => at(&id.timestamp),
        Message::RequestVote(..)
        | Message::Vote(_)
        | Message::Appended(..)
        | Message::Wound(_)
        | Message::Inquire(_) => return None,
    })
}
