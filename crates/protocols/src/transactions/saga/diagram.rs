//! The diagram: one transaction's chain of steps and compensations, and what another transaction saw meanwhile.

use super::coordinator::{Phase, placement};
use super::node::{Message, StepEvent};
use super::participant::StepStatus;
use super::step_names::StepName;
use super::trace::{Bystander, Progress, Step, Trace};
use super::{COORDINATOR, Saga, Style, properties};
use crate::ClientOp;
use crate::api::diagram::DiagramContext;
use crate::blocks::kv::Key;
use crate::blocks::labels::{named, named_list, named_text};
use crate::blocks::numbers::round_to_u64;
use crate::blocks::why::{names, nodes, number};
use crate::transactions::atomic_commit::diagram::layout::{NARROW_WIDTH, among_clients};
use crate::transactions::atomic_commit::op::{Action, Reply, Transaction, actions_label, values_text};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_scene::diagram::{
    Alert, Arrow, Block, CardDetail, Chip, Chips, Diagram, Frame, Graph, Label, Priority, Stroke,
};
use consistory_scene::figure::Font;
use consistory_scene::{Arg, Text, Tone};

/// The greatest number of participants that fit side by side in any view.
const ABREAST_MAX: usize = 3;
/// The number of values in the history of a key.
const VALUES_MAX: usize = 4;
/// The number of characters of a whole transaction that are shown.
const TXN_LENGTH_MAX: usize = 22;

pub(super) fn diagram(cx: &DiagramContext<'_, Saga>) -> Diagram {
    let (world, trace) = (cx.world, Trace::new(cx));
    let trace = trace.as_ref();
    let holders: Vec<ProcessId> = placement(world.node_count()).holders().collect();
    let row = |is_narrow| Block::row(holders.iter().map(|id| participant(world, trace, *id, is_narrow)));
    let summary = Block::of(summary(trace)).width(40);
    let coordinator = if holders.contains(&COORDINATOR) {
        Frame::titled("coordinator", Text::key("saga.role.coordinator"), summary)
    } else {
        Frame::card(COORDINATOR, summary)
    };
    let values = nodes(world).filter_map(|id| world.disk(id)).flat_map(|disk| disk.participant.values.values());
    let sum = Text::key("saga.diagram.sum").with("sum", Arg::Plain(signed(values.copied().fold(0, i64::wrapping_add))));
    let meanwhile = Block::of(meanwhile(trace.and_then(Trace::bystander))).width(48);
    let clients: Vec<ProcessId> = cx.clients().collect();
    let root = Block::column([
        among_clients(coordinator.into(), &clients),
        Block::message_room(1),
        Block::either(row(false), row(true)),
        Block::row([meanwhile, Block::of(Label::new(sum)).width(24).priority(Priority::Detail)]),
    ]);
    let diagram = Diagram::new(root).cards(CardDetail::Heading);
    let Some(trace) = trace else { return diagram.note(Text::key("saga.diagram.note.empty")) };
    let arrows = if holders.len() <= 2 * ABREAST_MAX { chain(trace, world.config().style) } else { Vec::new() };
    diagram.arrows(arrows).note(note(world, trace))
}

fn step_key(id: ProcessId) -> String {
    format!("step/{}", id.0)
}

fn undo_key(id: ProcessId) -> String {
    format!("undo/{}", id.0)
}

fn signed(value: i64) -> String {
    value.to_string().replace('-', "−")
}

/// Formats as many actions as fit into `length` characters.
fn actions_text(actions: &[Action], length: usize) -> Arg {
    let texts = actions.iter().map(|action| match *action {
        Action::Read(key) => format!("read {key}"),
        Action::Write(key, value) => format!("{key} ← {}", signed(value)),
        Action::Add(key, by) => format!("{key} {} {}", if by < 0 { '−' } else { '+' }, by.unsigned_abs()),
    });
    let text = texts.collect::<Vec<_>>().join(", ");
    let is_long = text.chars().count() > length;
    Arg::Plain(if is_long { text.chars().take(length - 1).chain(['…']).collect() } else { text })
}

/// Draws the coordinator's entry for the transaction.
fn summary(trace: Option<&Trace<'_>>) -> Chips {
    let chips = trace.into_iter().flat_map(|trace| {
        let (key, tone) = match (trace.phase, trace.has_ended) {
            (Phase::Forward, _) => ("saga.diagram.running", Tone::Neutral),
            (Phase::Confirming, false) => ("saga.diagram.confirming", Tone::Good),
            (Phase::Confirming, true) => ("saga.diagram.complete", Tone::Good),
            (Phase::Backward, false) => ("saga.diagram.rolling_back", Tone::Warning),
            (Phase::Backward, true) => ("saga.void", Tone::Warning),
        };
        let (name, state) = (Text::key("saga.diagram.txn").with("id", number(trace.id)), Chip::new(Text::key(key)));
        let name = Chip::from(name.with("actions", actions_text(trace.op.actions(), TXN_LENGTH_MAX)));
        [name.title(trace.op.label()), if trace.has_ended { state.solid() } else { state.dashed() }.tone(tone)]
    });
    Chips::new("txn", chips).when_empty(Text::key("saga.diagram.no_txn"))
}

fn participant(world: &World<Saga>, trace: Option<&Trace<'_>>, id: ProcessId, is_narrow: bool) -> Frame {
    let style = world.config().style;
    let step = trace.and_then(|trace| (1..).zip(&trace.steps).find(|(_, step)| step.node == id));
    let name = step.and_then(|(_, step)| StepName::of_actions(world, &step.actions));
    let mut graph = Graph::new(2, 2, 1);
    match (step, trace, StepName::of(world, id)) {
        (Some((index, step)), ..) if style == Style::Saga => saga_step(&mut graph, (index, step), name, is_narrow),
        (Some((_, step)), Some(trace), _) => tcc_step(&mut graph, (step, name), trace.phase, is_narrow),
        (_, None, Some(name)) => graph.node(step_key(id), Chip::plain(&name.step).faint(), (0.5, 0)),
        _ => graph.node(step_key(id), Chip::from(Text::key("saga.diagram.no_step")).tone(Tone::Muted), (0.5, 0)),
    }
    let balance =
        Block::of(balance(world, trace, id, step.map(|(_, step)| step))).height(if is_narrow { 2 } else { 1 });
    let mut lines = vec![graph.into(), balance];
    lines.extend((style == Style::Tcc).then(|| reservations(world, id).into()));
    let width = names_width(world, is_narrow).max(if is_narrow { NARROW_WIDTH } else { 24 });
    Frame::card(id, Block::column(lines).width(width)).linked_at_card()
}

/// Returns the width of the widest chip with a name of the user's, in digits.
fn names_width(world: &World<Saga>, is_narrow: bool) -> u16 {
    let prefix = if world.config().style == Style::Tcc && !is_narrow { "Try " } else { "" };
    let names = world.config().steps.iter().flat_map(|name| [Some(&name.step), name.compensation.as_ref()]).flatten();
    let digits = |name| Font::REGULAR.width(&format!(" {prefix}{name} ✓ ")) / Font::REGULAR.advance('0');
    names.map(|name| u16::try_from(round_to_u64(digits(name).ceil())).unwrap_or(u16::MAX)).max().unwrap_or(0)
}

/// Draws a step, a confirmation or an undo, with a mark for its progress.
fn progress_chip(text: Text, progress: Progress, tone: Tone) -> Chip {
    let marked = |mark: &str| {
        let text = Text::key("saga.diagram.marked").with("text", Arg::Text(Box::new(text.clone())));
        Chip::new(text.with("mark", Arg::Plain(mark.to_owned())))
    };
    match progress {
        Progress::Unreached => Chip::new(text).faint(),
        Progress::Requested => Chip::new(text).tone(tone).dashed(),
        Progress::Failed => marked("✗").tone(Tone::Bad).tinted(),
        Progress::Done => marked("✓").tone(tone).tinted(),
    }
}

/// Draws a step's chip, which is struck through once the step is undone.
fn forward_chip(text: Text, step: &Step) -> Chip {
    let chip = progress_chip(text, step.forward, Tone::Good);
    let chip = if (step.forward, step.undo) == (Progress::Done, Progress::Done) { chip.struck() } else { chip };
    match Transaction::new(&step.actions) {
        Some(part) => chip.title(part.label()),
        None => chip,
    }
}

fn saga_step(graph: &mut Graph, (index, step): (u32, &Step), name: Option<&StepName>, is_narrow: bool) {
    let numbered = |key| Text::key(key).with("index", number(index));
    let forward = if let Some(name) = name {
        Text::plain(&name.step)
    } else if is_narrow {
        numbered("saga.diagram.step_brief").with("actions", actions_text(&step.actions, 7))
    } else {
        numbered("saga.diagram.step").with("actions", actions_text(&step.actions, 14))
    };
    graph.node(step_key(step.node), forward_chip(forward, step), (0.5, 0));
    let is_no_op = step.forward == Progress::Failed && step.undo == Progress::Done;
    let undo = match step.actions[..] {
        _ if is_narrow => numbered("saga.diagram.undo_brief"),
        _ if is_no_op => numbered("saga.diagram.undo_nothing"),
        [Action::Add(key, by)] => {
            numbered("saga.diagram.undo").with("actions", actions_text(&[Action::Add(key, by.wrapping_neg())], 14))
        }
        _ => numbered("saga.diagram.undo_brief"),
    };
    let compensation = name.and_then(|name| name.compensation.as_ref()).filter(|_| !is_no_op);
    let undo = compensation.map_or(undo, Text::plain);
    graph.node(undo_key(step.node), progress_chip(undo, step.undo, Tone::Warning), (0.5, 1));
}

fn tcc_step(graph: &mut Graph, (step, name): (&Step, Option<&StepName>), phase: Phase, is_narrow: bool) {
    let tried = |actions| Text::key("saga.diagram.try").with("actions", actions);
    let text = match name {
        Some(name) if is_narrow => Text::plain(&name.step),
        Some(name) => tried(Arg::Plain(name.step.clone())),
        None => tried(actions_text(&step.actions, if is_narrow { 7 } else { 14 })),
    };
    graph.node(step_key(step.node), forward_chip(text, step), (0.5, 0));
    let endings = [
        ("Confirm", format!("confirm/{}", step.node.0), step.confirm, Tone::Good, 0.0),
        ("Cancel", undo_key(step.node), step.undo, Tone::Warning, 1.0),
    ];
    for (index, (name, key, progress, tone, column)) in endings.into_iter().enumerate() {
        // A narrow frame has room only for the ending that applies.
        if is_narrow && index != usize::from(phase == Phase::Backward) {
            continue;
        }
        let place = (if is_narrow { 0.5 } else { column }, 1);
        graph.node(key.clone(), progress_chip(Text::plain(name), progress, tone), place);
        graph.arrow(Arrow::new(step_key(step.node), key, stroke(progress, tone)));
    }
}

fn stroke(progress: Progress, tone: Tone) -> Stroke {
    match progress {
        Progress::Unreached => Stroke::FAINT,
        Progress::Requested => Stroke::thick(tone).dashed(),
        Progress::Failed | Progress::Done => Stroke::thick(tone),
    }
}

/// Connects the steps in their order, and a saga's compensations in the reverse order.
fn chain(trace: &Trace<'_>, style: Style) -> Vec<Arrow> {
    // An arrow that skips a participant curves into the space between the two rows.
    let bend = |from: &Step, to: &Step| match from.node.0.abs_diff(to.node.0) {
        0 | 1 => 0,
        _ if from.node < to.node => -2,
        _ => 2,
    };
    let mut arrows = Vec::new();
    for (earlier, later) in trace.steps.iter().zip(trace.steps.iter().skip(1)) {
        let forward = Arrow::new(step_key(earlier.node), step_key(later.node), stroke(later.forward, Tone::Good));
        arrows.push(forward.bent(bend(earlier, later)));
        if style == Style::Saga {
            let is_turn = later.forward == Progress::Failed && later.undo == Progress::Unreached;
            let from = if is_turn { step_key(later.node) } else { undo_key(later.node) };
            let progress =
                if is_turn || later.undo != Progress::Unreached { earlier.undo } else { Progress::Unreached };
            let backward = Arrow::new(from, undo_key(earlier.node), stroke(progress, Tone::Warning));
            arrows.push(if is_turn { backward } else { backward.bent(-bend(later, earlier)) });
        }
    }
    // After a timeout, the unanswered step is the first to be undone.
    let last = trace.steps.iter().rfind(|step| step.forward != Progress::Unreached);
    if let Some(step) = last.filter(|step| style == Style::Saga && step.undo != Progress::Unreached) {
        arrows.push(Arrow::new(step_key(step.node), undo_key(step.node), stroke(step.undo, Tone::Warning)));
    }
    arrows
}

/// Shows the values that the step's key has had since the transaction began, or else the participant's first key.
fn balance(world: &World<Saga>, trace: Option<&Trace<'_>>, id: ProcessId, step: Option<&Step>) -> Label {
    let nothing = || Label::heading(Text::key("saga.diagram.no_data")).tone(Tone::Muted);
    let Some(stored) = world.disk(id).map(|disk| &disk.participant.values) else { return nothing() };
    let own = step.and_then(|step| step.actions.iter().min_by_key(|action| !action.changes()));
    let key: Option<Key> = own.map(|action| action.key()).or_else(|| stored.keys().next().copied());
    let Some(key) = key else { return nothing() };
    let current = stored.get(&key).copied().unwrap_or(0);
    let values = trace.map_or_else(|| vec![current], |trace| trace.values(id, key, current));
    let recent: Vec<String> = values[values.len().saturating_sub(VALUES_MAX)..].iter().copied().map(signed).collect();
    let others = stored.keys().filter(|other| **other != key).count();
    let more = if others == 0 { String::new() } else { format!(" (+{others})") };
    let label = Label::heading(Text::plain(format!("{key} = {}{more}", recent.join(" → "))));
    if current < 0 { label.tone(Tone::Bad) } else { label }
}

/// Lists the changes that a participant has reserved, for all transactions.
fn reservations(world: &World<Saga>, id: ProcessId) -> Chips {
    let records = world.disk(id).into_iter().flat_map(|disk| &disk.participant.records);
    let reserved = records.filter(|(_, record)| record.status == StepStatus::Reserved);
    let chips = reserved.flat_map(|(txn, record)| {
        record.actions.iter().filter_map(move |action| {
            let change = match *action {
                Action::Add(_, by) if by >= 0 => format!("+{by}"),
                Action::Add(_, by) => signed(by),
                Action::Write(_, value) => format!("←{}", signed(value)),
                Action::Read(_) => return None,
            };
            let title = Text::key("saga.diagram.txn").with("id", number(*txn));
            let chip = Chip::new(Text::key("saga.diagram.reserved").with("change", Arg::Plain(change)));
            Some(chip.tone(Tone::Warning).dashed().title(title.with("actions", actions_text(&[*action], usize::MAX))))
        })
    });
    Chips::new(format!("reserved/{}", id.0), chips).when_empty(Text::key("saga.diagram.unreserved"))
}

/// Says what another transaction did with the same keys while this one was open.
fn meanwhile(bystander: Option<Bystander<'_>>) -> Chip {
    let Some(Bystander { request, is_dirty }) = bystander else {
        return Chip::from(Text::key("saga.diagram.alone")).tone(Tone::Muted);
    };
    let actions = request.op.actions();
    let (key, detail) = match request.reply {
        Some(Reply::Committed(reads)) if !reads.is_empty() => {
            let results = actions.iter().filter(|action| !action.changes()).zip(reads).take(2);
            let text = |(action, read): (&Action, &Option<i64>)| {
                format!("{} = {}", action.key(), read.map_or("∅".to_owned(), signed))
            };
            let more = if reads.len() > 2 { ", …" } else { "" };
            ("saga.diagram.read", Arg::Plain(results.map(text).collect::<Vec<_>>().join(", ") + more))
        }
        Some(Reply::Committed(_)) => ("saga.diagram.ran", actions_text(actions, 16)),
        Some(Reply::Aborted) => ("saga.diagram.refused", actions_text(actions, 16)),
        None => ("saga.diagram.runs", actions_text(actions, 16)),
    };
    let text = Text::key(key).with("client", Arg::Process(request.client)).with("actions", detail);
    if is_dirty {
        Chip::new(Text::key("saga.diagram.dirty").with("text", Arg::Text(Box::new(text)))).tone(Tone::Bad)
    } else {
        Chip::new(text)
    }
}

fn note(world: &World<Saga>, trace: &Trace<'_>) -> Text {
    let holders = |is_wanted: fn(&Step) -> bool| -> Vec<ProcessId> {
        trace.steps.iter().filter(|step| is_wanted(step)).map(|step| step.node).collect()
    };
    let in_effect = holders(|step| step.forward == Progress::Done && step.undo != Progress::Done);
    let undone = holders(|step| step.forward == Progress::Done && step.undo == Progress::Done);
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
    Text::key(key).with("id", number(trace.id)).with("nodes", names(world, &nodes))
}

pub(super) fn message_label(world: &World<Saga>, message: &Message) -> Text {
    let is_saga = world.config().style == Style::Saga;
    let with_id = |key, id: &u32| Text::key(key).with("id", number(*id));
    match message {
        Message::Do(_, actions, _) => {
            let name = if is_saga { "Step" } else { "Try" };
            match StepName::of_actions(world, actions) {
                Some(names) => named(name, &names.step),
                None => named_text(name, actions_label(actions, 17)),
            }
        }
        Message::Undo(id) => named(if is_saga { "Undo" } else { "Cancel" }, format_args!("T{id}")),
        Message::Confirm(id) => named("Confirm", format_args!("T{id}")),
        Message::Done(id, Some(reads)) if !reads.is_empty() => {
            named_list(&format!("T{id}:"), reads.iter().map(|read| values_text(&[*read])))
        }
        Message::Done(id, Some(_)) | Message::Settled(id, true) => with_id("saga.diagram.succeeded", id),
        Message::Done(id, None) => with_id("saga.diagram.rejected", id),
        Message::Settled(id, false) => with_id("saga.diagram.undo_failed", id),
    }
}

pub(super) fn violation(world: &World<Saga>, violation: &Violation) -> Option<Alert> {
    let id = *violation.nodes.first()?;
    let (txn, event) = world.node(id)?.event.0.as_ref()?;
    let (key, node) = match (violation.property, event) {
        (properties::COVERED, _) => ("saga.diagram.overdrawn", id),
        (properties::ALL_OR_NOTHING, StepEvent::Ended { commits }) => {
            (if *commits { "saga.diagram.not_once" } else { "saga.diagram.not_undone" }, world.monitor().mismatched.0?)
        }
        (properties::ALL_OR_NOTHING, _) if world.monitor().is_open(*txn) => ("saga.diagram.wrong_values", id),
        (properties::ALL_OR_NOTHING, _) => ("saga.diagram.stray", id),
        _ => return None,
    };
    let sentence = Text::key(key).with("node", Arg::Process(node)).with("id", number(*txn));
    Some(Alert::new(sentence).marking([step_key(node)]))
}
