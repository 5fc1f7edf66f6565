//! Renders the coordinator's open transactions, the participants' values and steps, and the sum of all values.

use super::coordinator::Phase;
use super::node::{Durable, Message, Node};
use super::participant::{Record, StepStatus};
use super::{COORDINATOR, Saga, diagram, step_names, why};
use crate::atomic_commit::op::{Action, Transaction, values_text};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::cards::{arc, data_field, field, first_entries, plain_card};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::replica_table;
use consistory_protocol_api::blocks::why::nodes;
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::Goal;
use consistory_protocol_api::{ClientOp, Glyph, Render, forward};
use consistory_scene::{Board, Card, Cell, Emphasis, Field, Strip, Text, Tone, Widget};

impl Message {
    pub(super) fn id(&self) -> u32 {
        let (Self::Do(id, ..) | Self::Done(id, _) | Self::Undo(id) | Self::Confirm(id) | Self::Settled(id, _)) = self;
        *id
    }
}

impl Render for Saga {
    const NARRATION: Narration<Self> = Narration {
        data: why::data,
        goal: Some(Goal::new("settled", "saga.step.reached", "saga.step.pending")),
        ..Narration::DECISIONS
    };
    const BOARD_TITLE: Option<&'static str> = Some("saga.held");

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let Durable { txns, participant, .. } = &node.durable;
        let (role, emphasis) = match txns.values().any(|txn| txn.phase == Phase::Backward) {
            _ if id != COORDINATOR => ("saga.role.participant", Emphasis::Plain),
            true => ("saga.role.undoing", Emphasis::Tentative),
            false => ("saga.role.coordinator", Emphasis::Strong),
        };
        let first_value = participant.values.first_key_value().map(|(key, value)| format!("{key}={value}"));
        Card {
            badge: Text::plain(first_value.unwrap_or_default()),
            timer: world.timers(id).first().map(|armed| arc("saga.timer", armed)),
            strip: Self::stored(&node.durable),
            fields: participant.values.iter().map(|(key, value)| data_field(key, value)).collect(),
            ..plain_card(world, id, role, emphasis)
        }
    }

    fn timer_name(_: Self::Timer) -> Option<Text> {
        Some(Text::key("kernel.timer.retry"))
    }

    fn stored(disk: &Durable) -> Option<Strip> {
        let cell = |id: u32, title: Text| Cell::new(format!("T{id}"), Tone::epoch(id.into()), title);
        let open = disk.txns.iter().map(|(id, txn)| cell(*id, txn.op.label()).uncommitted());
        let step = |(id, Record { status, actions, .. }): (&u32, &Record)| {
            let title = Transaction::new(actions).map_or_else(|| Text::key("saga.void"), |step| step.label());
            let cell = cell(*id, title);
            match status {
                StepStatus::Done => cell,
                StepStatus::Reserved => cell.uncommitted(),
                StepStatus::Void => Cell { label: format!("T{id}✗"), tone: Tone::Muted, ..cell },
            }
        };
        let cells: Vec<_> = open.chain(disk.participant.records.iter().map(step)).collect();
        Some(Strip::last("saga.cells", cells.into_iter()))
    }

    forward!(diagram::{diagram, message_label, violation});

    fn glyph(message: &Message) -> Glyph {
        let tone = match message {
            Message::Done(_, Some(reads)) if !reads.is_empty() => Tone::Client,
            Message::Do(..) | Message::Done(..) => diagram::STEP_TONE,
            Message::Undo(_) => diagram::UNDO_TONE,
            Message::Confirm(_) => Tone::Good,
            Message::Settled(..) => Tone::Neutral,
        };
        message.look().glyph(message.sign(), tone)
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        let mut fields = vec![field("saga.field.id", format!("T{}", message.id()))];
        match message {
            Message::Do(_, actions, _) => {
                fields.push(field("saga.field.step", first_entries(actions.iter().map(Action::to_string))));
            }
            Message::Done(_, Some(reads)) if !reads.is_empty() => {
                fields.push(field("saga.field.reads", values_text(reads)));
            }
            Message::Done(..) | Message::Undo(_) | Message::Confirm(_) | Message::Settled(..) => {}
        }
        fields
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let held = |id| {
            let Some(Durable { participant, .. }) = world.disk(id) else { return Vec::new() };
            let value = |(key, value): (&Key, &i64)| {
                let tone = if *value < 0 { Tone::Bad } else { Tone::Neutral };
                (*key, Cell::new(value.to_string(), tone, Text::plain(key.to_string())))
            };
            let mut cells: Vec<_> = participant.values.iter().map(value).collect();
            for (id, record) in participant.records.iter().filter(|(_, record)| record.status == StepStatus::Reserved) {
                for action in &record.actions {
                    let label = match action {
                        Action::Add(_, by) => format!("{by:+}"),
                        Action::Write(_, value) => format!("←{value}"),
                        Action::Read(_) => continue,
                    };
                    let cell = Cell::new(label, Tone::epoch((*id).into()), Text::plain(format!("T{id}")));
                    cells.push((action.key(), cell.uncommitted()));
                }
            }
            cells
        };
        let values = nodes(world).filter_map(|id| world.disk(id)).flat_map(|disk| disk.participant.values.values());
        let total = values.copied().fold(0, i64::wrapping_add);
        let figures = vec![field("saga.says.sum", total), field("saga.says.open", world.disk(COORDINATOR)?.txns.len())];
        Some(Board {
            exhibits: step_names::buttons(world).into_iter().chain([Widget::Figures(figures)]).collect(),
            ..replica_table::board("saga.says.board", world.node_count(), &held)
        })
    }
}
