//! The diagram: one transaction's chain of steps and compensations, and what another transaction saw meanwhile.
//!
//! A [`Trace`] is the reconstructed progress of that transaction. In the style TCC (try, confirm, cancel), a step is a
//! reservation that is later confirmed or cancelled.

mod column;

use super::coordinator::{Phase, placement};
use super::node::{Message, StepEvent};
use super::step_names::StepName;
use super::trace::{Progress, Step, Trace};
use super::{COORDINATOR, Saga, Style, properties};
use crate::atomic_commit::op::{actions_label, values_text};
use column::{Account, Size, bystander_line, participant};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::conflict::{Contradiction, fact, worded};
use consistory_protocol_api::blocks::labels::{named, named_list, named_text};
use consistory_protocol_api::blocks::why::{names, number};
use consistory_protocol_api::diagram::{DiagramContext, sides};
use consistory_protocol_api::internal::overlay_diagram::in_flight;
use consistory_scene::diagram::{Alert, Arrow, Block, CardDetail, Chip, Diagram, Frame, Stroke};
use consistory_scene::{Arg, Text, Tone, separates, text};

/// The greatest number of participants whose steps are joined by arrows. The columns of more participants would wrap
/// into a second row in most views.
const CHAINED_MAX: usize = 6;
/// The greatest number of clients that are placed beside the coordinator.
const CLIENTS_BESIDE_MAX: usize = 4;
/// The width of a client's box, as a multiple of a digit's width.
const CLIENT_WIDTH: u16 = 22;
/// A participant's value is drawn as a bar of small boxes, called units. Every bar has room for at least this many
/// units. Otherwise the units of a small value would change their size with every step.
const SCALE_MIN: u32 = 5;
/// The number of characters that a message's label has for a step's actions.
const ACTIONS_LENGTH: usize = 17;
/// How far an arrow curves to pass a participant, in lines of text.
const BEND_LINES: i8 = 2;
/// The tone of compensations and cancellations.
pub(super) const UNDO_TONE: Tone = Tone::Warning;
/// The tone of values and of the steps that change them.
pub(super) const STEP_TONE: Tone = Tone::Epoch(1);

/// The three sizes of a participant's column, in multiples of a digit's width. The diagram uses the widest that fits.
const WIDE: Size = Size { width: 22, gap: 7, is_large: true };
const MEDIUM: Size = Size { width: 17, gap: 2, is_large: true };
const NARROW: Size = Size { width: 13, gap: 0, is_large: false };

pub(super) fn diagram(cx: &DiagramContext<'_, Saga>) -> Diagram {
    let world = cx.world;
    let trace = Trace::new(cx);
    let trace = trace.as_ref();
    // Order the columns like the steps of the run's longest transaction, so that the columns never move.
    let Unhashed(order) = &cx.end().monitor().longest_chain;
    let mut participants: Vec<ProcessId> = placement(world.node_count()).holders().collect();
    participants.sort_by_key(|id| order.iter().position(|other| other == id).unwrap_or(usize::MAX));
    // Every bar gets room for as many units as the longest bar has, so that all units are equally large.
    let accounts = participants.iter().filter_map(|id| Account::of(world, trace, *id));
    let scale = accounts.map(Account::extent).fold(SCALE_MIN, u32::max);
    let row = |size: Size| {
        let columns =
            participants.iter().flat_map(|id| [Block::space(size.gap, 0), participant(world, trace, *id, size, scale)]);
        // Each column is preceded by a gap. Leave out the first of these gaps.
        Block::row(columns.skip(1))
    };
    let summary = Block::of(summary(trace)).width(MEDIUM.width);
    let coordinator = if participants.contains(&COORDINATOR) {
        Frame::titled("coordinator", Text::key("saga.role.coordinator"), summary)
    } else {
        Frame::card(COORDINATOR, summary)
    };
    // The last client usually reads the key of the first step, and that step's column is at the left. Reversing the
    // clients puts the last client at the left too.
    let mut clients: Vec<ProcessId> = cx.clients().collect();
    clients.reverse();
    let root = Block::column([
        among_clients(coordinator.into(), &clients),
        Block::message_room(0),
        Block::either(row(WIDE), Block::either(row(MEDIUM), row(NARROW))),
    ]);
    let diagram = Diagram::new(root).cards(CardDetail::Name).without_badges();
    let Some(trace) = trace else { return diagram.note(Text::key("saga.diagram.note.empty")) };
    let arrows =
        if participants.len() <= CHAINED_MAX { chain(trace, &participants, world.config().style) } else { Vec::new() };
    let line_to_bystander = trace.steps.iter().find_map(|step| bystander_line(world, trace, step));
    // The messages of other transactions.
    let unrelated = in_flight(world).filter(|(_, message)| message.id() != trace.id).map(|(flight, _)| flight.id);
    diagram
        .unrelated(unrelated)
        .arrows(arrows)
        .arrows(line_to_bystander)
        .arrows(blocked_request(world, trace))
        .note(note(world, trace))
}

/// Returns an arrow for a request that a partition has stopped. Returns `None` while a retry is in flight.
fn blocked_request(world: &World<Saga>, trace: &Trace<'_>) -> Option<Arrow> {
    if world.node(COORDINATOR).is_none() || world.network().groups().is_empty() {
        return None;
    }
    let step =
        trace.steps.iter().find(|step| [step.forward, step.confirm, step.undo].contains(&Progress::Requested))?;
    let partition_sides = sides(world);
    let is_stopped =
        separates(&partition_sides, COORDINATOR, step.node) && world.flights().all(|flight| flight.to != step.node);
    let label = Chip::from(Text::key("saga.diagram.unanswered")).tone(Tone::Bad);
    is_stopped.then(|| Arrow::new(COORDINATOR, step.node, Stroke::thin(Tone::Bad)).label(label))
}

/// Places the coordinator between its clients, or below them if there is no room for that.
fn among_clients(coordinator: Block, clients: &[ProcessId]) -> Block {
    let flexible_space = || Block::space(1, 0).weight(1);
    let coordinator = Block::row([flexible_space(), coordinator.weight(0), flexible_space()]);
    let stacked = Block::column([
        Block::processes(clients.iter().copied()),
        Block::space(0, 1).or_slim(Block::space(0, 0)),
        coordinator.clone(),
    ]);
    if clients.len() > CLIENTS_BESIDE_MAX {
        return stacked;
    }
    let side = |ids: &[ProcessId]| Block::processes(ids.iter().copied()).width(CLIENT_WIDTH).weight(0);
    let (left, right) = clients.split_at(clients.len().div_ceil(2));
    Block::either(Block::row([side(left), coordinator, side(right)]), stacked)
}

/// Returns the diagram key of a participant's step.
fn step_key(id: ProcessId) -> String {
    format!("step/{}", id.0)
}

/// Returns the diagram key of the chip below a step. That chip is the step's compensation, cancellation or
/// confirmation.
fn undo_key(id: ProcessId) -> String {
    format!("undo/{}", id.0)
}

/// Draws the coordinator's entry for the transaction.
fn summary(trace: Option<&Trace<'_>>) -> Chip {
    let Some(trace) = trace else { return Chip::from(Text::key("saga.diagram.no_txn")).tone(Tone::Muted) };
    let (status_key, tone) = match (trace.phase, trace.has_ended) {
        (Phase::Forward, _) => ("saga.diagram.running", STEP_TONE),
        (Phase::Confirming, false) => ("saga.diagram.confirming", Tone::Good),
        (Phase::Confirming, true) => ("saga.diagram.complete", Tone::Good),
        (Phase::Backward, false) => ("saga.diagram.rolling_back", UNDO_TONE),
        (Phase::Backward, true) => ("saga.void", UNDO_TONE),
    };
    let text = match trace.client() {
        // The text is "for %{client}: %{actions}". Here, the status fills the placeholder `actions`.
        Some(client) => text!("saga.diagram.txn", client, actions = Arg::Word(status_key)),
        None => Text::key(status_key),
    };
    Chip::from(text).or_shorter(Text::key(status_key)).strong().tone(tone).title(trace.op.label()).key("txn")
}

fn stroke(progress: Progress, tone: Tone) -> Stroke {
    match progress {
        Progress::Unreached => Stroke::FAINT,
        Progress::Requested => Stroke::thick(tone).dashed(),
        Progress::Failed | Progress::Done => Stroke::thick(tone),
    }
}

/// Connects the steps in their order, and a saga's compensations in the reverse order. The steps form one row of the
/// diagram, and the compensations form a second row below them.
fn chain(trace: &Trace<'_>, columns: &[ProcessId], style: Style) -> Vec<Arrow> {
    let column = |step: &Step| columns.iter().position(|id| *id == step.node).unwrap_or(0);
    // An arrow that skips a column must curve around that column's chip. `Arrow::bent` curves to the left of the
    // arrow's direction. So a downward curve is negative for an arrow that points right, and positive otherwise.
    let downward_bend = |from: &Step, to: &Step| {
        if column(from).abs_diff(column(to)) <= 1 {
            0
        } else if column(from) < column(to) {
            -BEND_LINES
        } else {
            BEND_LINES
        }
    };
    let mut arrows = Vec::new();
    for (earlier, later) in trace.steps.iter().zip(trace.steps.iter().skip(1)) {
        let forward = Arrow::new(step_key(earlier.node), step_key(later.node), stroke(later.forward, Tone::Good));
        arrows.push(forward.bent(downward_bend(earlier, later)));
        if style == Style::Saga {
            // A rejected step has no compensation, so the backward arrow starts at the step itself.
            let is_rejected = later.forward == Progress::Failed && later.undo == Progress::Unreached;
            let from = if is_rejected { step_key(later.node) } else { undo_key(later.node) };
            let is_undo_reached = is_rejected || later.undo != Progress::Unreached;
            let progress = if is_undo_reached { earlier.undo } else { Progress::Unreached };
            let backward = Arrow::new(from, undo_key(earlier.node), stroke(progress, UNDO_TONE));
            // The compensations are the lower row, so their arrows curve upward, into the space between the rows.
            let upward_bend = -downward_bend(later, earlier);
            arrows.push(if is_rejected { backward } else { backward.bent(upward_bend) });
        }
    }
    if style == Style::Tcc {
        for step in &trace.steps {
            let line = match trace.phase {
                Phase::Backward if step.undo == Progress::Unreached => continue,
                Phase::Backward => stroke(step.undo, UNDO_TONE),
                Phase::Forward | Phase::Confirming => stroke(step.confirm, Tone::Good),
            };
            arrows.push(Arrow::new(step_key(step.node), undo_key(step.node), line));
        }
    }
    // After a timeout, the unanswered step is the first to be undone.
    let last_started = trace.steps.iter().rfind(|step| step.forward != Progress::Unreached);
    if style == Style::Saga
        && let Some(step) = last_started
        && step.undo != Progress::Unreached
    {
        arrows.push(Arrow::new(step_key(step.node), undo_key(step.node), stroke(step.undo, UNDO_TONE)));
    }
    arrows
}

/// Returns the sentence below the diagram, which names the participants whose steps are in effect or have been undone.
fn note(world: &World<Saga>, trace: &Trace<'_>) -> Text {
    let participants_where = |is_wanted: fn(&Step) -> bool| -> Vec<ProcessId> {
        trace.steps.iter().filter(|step| is_wanted(step)).map(|step| step.node).collect()
    };
    let in_effect = participants_where(|step| step.forward == Progress::Done && step.undo != Progress::Done);
    let undone = participants_where(|step| step.forward == Progress::Done && step.undo == Progress::Done);
    let is_saga = world.config().style == Style::Saga;
    let (key, nodes) = match trace.phase {
        Phase::Forward if in_effect.is_empty() => ("saga.diagram.note.starting", in_effect),
        Phase::Forward if is_saga => ("saga.diagram.note.visible", in_effect),
        Phase::Forward => ("saga.diagram.note.reserved", in_effect),
        Phase::Confirming if trace.has_ended => ("saga.diagram.note.complete", in_effect),
        Phase::Confirming => ("saga.diagram.note.confirming", in_effect),
        Phase::Backward if !in_effect.is_empty() => ("saga.diagram.note.undoing", in_effect),
        Phase::Backward if undone.is_empty() => ("saga.diagram.note.nothing", undone),
        Phase::Backward if is_saga => ("saga.diagram.note.compensated", undone),
        Phase::Backward => ("saga.diagram.note.cancelled", undone),
    };
    text!(key, nodes = names(world, &nodes))
}

pub(super) fn message_label(world: &World<Saga>, message: &Message) -> Text {
    let is_saga = world.config().style == Style::Saga;
    match message {
        Message::Do(_, actions, _) => {
            let name = if is_saga { "Step" } else { "Try" };
            match StepName::of_actions(world, actions) {
                Some(names) => named(name, &names.step),
                None => named_text(name, actions_label(actions, ACTIONS_LENGTH)),
            }
        }
        Message::Undo(_) => Text::plain(if is_saga { "Undo" } else { "Cancel" }),
        Message::Confirm(_) => Text::plain("Confirm"),
        // `Done` has the values that a step read, or `None` if the step was rejected. `Settled` says whether an undo or
        // a confirmation succeeded.
        Message::Done(_, Some(reads)) if !reads.is_empty() => {
            named_list("read", reads.iter().map(|read| values_text(&[*read])))
        }
        Message::Done(_, Some(_)) | Message::Settled(_, true) => Text::key("saga.diagram.succeeded"),
        Message::Done(_, None) => Text::key("saga.diagram.rejected"),
        Message::Settled(_, false) => Text::key("saga.diagram.undo_failed"),
    }
}

pub(super) fn violation(world: &World<Saga>, violation: &Violation) -> Option<Alert> {
    let id = *violation.nodes.first()?;
    // What the node has just done, and for which transaction.
    let Unhashed(last_event) = &world.node(id)?.event;
    let (txn, event) = last_event.as_ref()?;
    // The first participant whose step was in the wrong state when its transaction ended.
    let Unhashed(mismatched) = world.monitor().mismatched;
    let alert = |key, node| Alert::new(text!(key, node)).marking([step_key(node)]);
    // Builds an alert that contrasts the state of the transaction with the state of one step. Both states are given as
    // translation keys.
    let mismatch = |key, node, [transaction_state, step_state]: [&'static str; 2]| {
        alert(key, node).despite(
            "saga.conflict.partial",
            worded("saga.conflict.txn", transaction_state).shown_by("txn"),
            worded("saga.conflict.step", step_state),
        )
    };
    Some(match (violation.property, event) {
        (properties::COVERED, _) => {
            let lowest = world.disk(id)?.participant.values.iter().min_by_key(|(_, value)| **value);
            // Show a typographic minus sign instead of a hyphen.
            let balance = lowest.map_or(String::new(), |(key, value)| format!("{key} = {value}").replace('-', "−"));
            alert("saga.diagram.overdrawn", id).despite(
                "saga.conflict.overdrawn",
                fact("saga.conflict.least", number(0)),
                fact("conflict.log.at", Arg::Plain(balance)),
            )
        }
        (properties::ALL_OR_NOTHING, StepEvent::Ended { commits: true }) => {
            mismatch("saga.diagram.not_once", mismatched?, ["saga.diagram.complete", "saga.conflict.not_once"])
        }
        (properties::ALL_OR_NOTHING, StepEvent::Ended { commits: false }) => {
            mismatch("saga.diagram.not_undone", mismatched?, ["saga.void", "saga.conflict.not_undone"])
        }
        (properties::ALL_OR_NOTHING, _) if world.monitor().is_open(*txn) => {
            mismatch("saga.diagram.wrong_values", id, ["saga.diagram.running", "saga.conflict.wrong_values"])
        }
        (properties::ALL_OR_NOTHING, _) => {
            mismatch("saga.diagram.stray", id, ["saga.conflict.ended", "saga.conflict.stray"])
        }
        _ => return None,
    })
}
