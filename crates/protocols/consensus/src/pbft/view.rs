//! Cards, messages and the matrix of logs.

use super::log::Log;
use super::message::{Certificate, Message, Proposal, Request};
use super::replica::{Replica, Timer};
use super::{Pbft, diagram, notes, primary_of, why};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_protocol_api::blocks::cards::{
    field, first_entries, or_dash, plain_card, store_fields, text_field, timer_arc, word_field,
};
use consistory_protocol_api::blocks::kv::Op;
use consistory_protocol_api::blocks::labels::{named, named_list, named_text};
use consistory_protocol_api::blocks::log_view::{self, LogView};
use consistory_protocol_api::blocks::why::{nodes, number, obstacle};
use consistory_protocol_api::capabilities::{DiagramOptions, Narration};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::{Quorum, Situation};
use consistory_protocol_api::{ClientOp, EpochName, Glyph, Render, forward};
use consistory_scene::diagram::Alert;
use consistory_scene::{Card, Cell, Emphasis, Field, Matrix, Sign, Strip, Text, Tone, text};

pub(super) const VIEW: EpochName = EpochName { word: "pbft.view", number: "view" };

/// The tones of clients' requests, and of the null request.
const REQUEST_TONES: [Tone; 3] = [Tone::Epoch(4), Tone::Epoch(1), Tone::Epoch(0)];
const NULL_TONE: Tone = Tone::Epoch(2);

impl Render for Pbft {
    const NARRATION: Narration<Self> = Narration {
        data: why::data,
        situation,
        needed_quorum: |world| Some(Quorum::new(nodes(world), super::quorum(world.node_count()))),
        ..Narration::DECISIONS
    };
    const DIAGRAM_OPTIONS: DiagramOptions<Self> =
        DiagramOptions { callouts: &[(notes::PRIMARY, "diagram.callout.primary")], ..DiagramOptions::DEFAULT };
    const EPOCHS: Option<EpochName> = Some(VIEW);

    fn card(world: &World<Self>, id: ProcessId, replica: &Replica) -> Card {
        let log = &replica.log;
        let (role, emphasis) = match (log.is_changing(), primary_of(log.view, world.node_count()) == id) {
            (true, _) => ("pbft.role.changing", Emphasis::Tentative),
            (false, true) => ("pbft.role.primary", Emphasis::Strong),
            (false, false) => ("pbft.role.backup", Emphasis::Plain),
        };
        let is_faulty = world.behaviour(id).is_some();
        Card {
            tone: if is_faulty { Tone::Bad } else { Tone::Neutral },
            badge: VIEW.of(log.view.into()),
            timer: timer_arc(world, id, Timer::ViewChange, "pbft.timer.view_change"),
            strip: Some(cells(log, replica.state.executed).strip()),
            fields: store_fields(&replica.state.store),
            ..plain_card(world, id, if is_faulty { "pbft.role.faulty" } else { role }, emphasis)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::ViewChange => "pbft.timer.view_change",
            Timer::Status => "kernel.timer.periodic",
        }))
    }

    fn stored(log: &Log) -> Option<Strip> {
        Some(cells(log, 0).strip())
    }

    fn glyph(message: &Message) -> Glyph {
        message.look().glyph(Sign::None, message_tone(message))
    }

    forward!(diagram => diagram::diagram);

    fn message_label(_: &World<Self>, message: &Message) -> Option<Text> {
        let name = message.look().name;
        Some(match message {
            Message::Relay(request) => named_text(name, request_text(Some(*request))),
            Message::PrePrepare(proposal) | Message::Prepare(proposal) | Message::Commit(proposal) => {
                request_text(proposal.request)
            }
            Message::Checkpoint(checkpoint) => named(name, checkpoint.sequence),
            Message::ViewChange(change) => {
                let view = VIEW.of(change.view.into());
                change.prepared.last().map_or(view, |last| named_text(name, request_text(last.subject.request)))
            }
            Message::NewView(start) => named(name, start.view),
            Message::Status(status) => named(name, status.executed),
            Message::Certificates(all) => named_list(name, all.iter().map(|one| one.subject.sequence)),
            Message::FetchState(sequence) => named(name, sequence),
            Message::State(_, state) => named(name, state.executed),
        })
    }

    fn violation(world: &World<Self>, violation: &Violation) -> Option<Alert> {
        world.monitor().evidence.0.get(&violation.property).map(diagram::alert)
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        let sequence = |number| field("pbft.field.sequence", number);
        let certified = |all: &[Certificate<Proposal>]| proposals_field(all.iter().map(|one| one.subject));
        let mut fields = Vec::from_iter(view_of(message).map(|view| field("pbft.field.view", view)));
        match message {
            Message::Relay(request) => fields.extend(request_fields(Some(*request))),
            Message::PrePrepare(proposal) | Message::Prepare(proposal) | Message::Commit(proposal) => {
                fields.extend([sequence(proposal.sequence)].into_iter().chain(request_fields(proposal.request)));
            }
            Message::Checkpoint(checkpoint) => {
                fields.push(sequence(checkpoint.sequence));
                fields.push(field("pbft.field.digest", format!("{:016x}", checkpoint.digest)));
            }
            Message::ViewChange(change) => {
                fields
                    .extend([field("pbft.field.stable", change.stable.subject.sequence), certified(&change.prepared)]);
            }
            Message::NewView(start) => fields.push(proposals_field(start.pre_prepares.iter().copied())),
            Message::Status(status) => fields.push(field("pbft.field.executed", status.executed)),
            Message::Certificates(certificates) => fields.push(certified(certificates)),
            Message::FetchState(number) => fields.push(sequence(*number)),
            Message::State(_, state) => {
                fields.extend([sequence(state.executed)].into_iter().chain(store_fields(&state.store)));
            }
        }
        fields
    }

    fn node_fields(world: &World<Self>, id: ProcessId, replica: &Replica) -> Vec<Field> {
        let own = [
            field("pbft.field.view", replica.log.view),
            field("pbft.field.executed", replica.state.executed),
            field("pbft.field.stable", replica.log.low_water_mark()),
            field("pbft.field.waiting", replica.waiting.len()),
        ];
        let behaviour = world.behaviour(id).map(|behaviour| word_field("pbft.role.faulty", behaviour.word()));
        behaviour.into_iter().chain(own).chain(store_fields(&replica.state.store)).collect()
    }

    fn matrix(world: &World<Self>) -> Option<Matrix> {
        let lengths = nodes(world).filter_map(|id| world.disk(id)).map(Log::last);
        Some(log_view::matrix(world, lengths, ["pbft.field.executed", "pbft.field.stable"], |id| {
            let log = world.disk(id);
            let executed = world.node(id).map(|replica| replica.state.executed);
            (log.map(|log| cells(log, executed.unwrap_or(0))), [executed, log.map(Log::low_water_mark)].map(or_dash))
        }))
    }
}

fn situation(world: &World<Pbft>) -> Option<Situation> {
    let size = super::quorum(world.node_count());
    let byzantine = world.byzantine_nodes();
    let correct = || nodes(world).filter(|id| !byzantine.contains(*id));
    let has_quorum = |id| correct().filter(|other| obstacle(world, id, *other).is_none()).count() >= size.into();
    if correct().any(has_quorum) {
        return None;
    }
    let text = text!("pbft.step.no_correct_quorum", size = number(size));
    Situation::of("no-correct-quorum", byzantine.nodes().collect(), text)
}

fn view_of(message: &Message) -> Option<u32> {
    match message {
        Message::ViewChange(change) => Some(change.view),
        Message::NewView(start) => Some(start.view),
        Message::Status(status) => Some(status.view),
        _ => message.vote().map(|(_, proposal)| proposal.view),
    }
}

/// Returns the tone of the last request in a message, or red for a state with a wrong digest.
pub(super) fn message_tone(message: &Message) -> Tone {
    let proposal = match message {
        Message::State(proof, state) if state.checkpoint() != proof.subject => return Tone::Bad,
        Message::Relay(request) => return request_tone(Some(*request)),
        Message::ViewChange(change) => change.prepared.last().map(|certificate| certificate.subject),
        Message::Certificates(all) => all.last().map(|certificate| certificate.subject),
        Message::NewView(start) => start.pre_prepares.last().copied(),
        _ => message.vote().map(|(_, proposal)| proposal),
    };
    proposal.map_or(Tone::Neutral, |proposal| request_tone(proposal.request))
}

/// Returns a tone that distinguishes a request from the ones just before it. A forged request is red.
pub(super) fn request_tone(request: Option<Request>) -> Tone {
    let Some(Request { body, is_signed }) = request else { return NULL_TONE };
    let number = if let Op::Write(_, value) = body.op { value } else { body.serial.into() };
    let index = usize::from(u16::try_from(number).unwrap_or(0)) % REQUEST_TONES.len();
    if is_signed { REQUEST_TONES[index] } else { Tone::Bad }
}

pub(super) fn request_text(request: Option<Request>) -> Text {
    request.map_or(Text::key("pbft.null"), |request| request.body.op.caption())
}

/// Returns a text with the arguments `view`, `sequence` and `request`.
pub(super) fn proposal_text(key: &'static str, proposal: Proposal) -> Text {
    text!(key, view = proposal.view, sequence = proposal.sequence, request = request_text(proposal.request))
}

fn request_fields(request: Option<Request>) -> impl Iterator<Item = Field> {
    let invalid =
        request.filter(|request| !request.is_signed).map(|_| word_field("pbft.field.signature", "pbft.invalid"));
    [text_field("pbft.field.request", request_text(request))].into_iter().chain(invalid)
}

fn proposals_field(proposals: impl Iterator<Item = Proposal>) -> Field {
    let entry =
        |Proposal { sequence, request, .. }| format!("{sequence}: {}", or_dash(request.map(|request| request.body.op)));
    field("pbft.field.requests", first_entries(proposals.map(entry)))
}

fn cells(log: &Log, executed: u32) -> LogView<impl Fn(u32) -> Cell> {
    let cell = move |index: u32| {
        let slot = log.slot(index);
        let cell = match slot.committed.map(|certificate| certificate.subject).or(slot.accepted) {
            Some(Proposal { view, request, .. }) => {
                Cell::new(view.to_string(), Tone::nth(view.into()), request_text(request))
            }
            None if index <= log.low_water_mark() => {
                Cell::new("·".to_owned(), Tone::Muted, Text::key("pbft.cell.discarded"))
            }
            None => Cell::new("?".to_owned(), Tone::Muted, Text::key("pbft.cell.missing")),
        };
        let committed = slot.committed.is_some() || index <= log.low_water_mark();
        Cell { index, committed, applied: index <= executed, ..cell }
    };
    LogView { last: log.last(), cell }
}
