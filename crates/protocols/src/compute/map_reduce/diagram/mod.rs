//! The diagram of a job: its data flow, as in Figure 1 of the paper, above a timeline of each worker's attempts.
//!
//! `tasks` derives the state of each task, and `flow` draws them.

mod flow;
mod tasks;

use super::node::{Message, Node, Outcome};
use super::properties::{self, AttemptSpan, Monitor};
use super::{Config, MapReduce, job};
use crate::api::diagram::DiagramContext;
use crate::api::message_style::StyledMessage;
use crate::blocks::cards::{count_badge, percent_text};
use crate::blocks::control_nodes::{MASTER, servers};
use crate::blocks::labels::{named, named_list, plain_list};
use crate::blocks::why::{comma_list, node_text, number};
use consistory_kernel::{MS, Violation, World};
use consistory_scene::diagram::{Alert, Block, CardDetail, Chip, Diagram, Label, Lanes};
use consistory_scene::{Arg, Text, Tone};
use tasks::MapState;

/// The greatest number of workers that have a timeline, and of attempts on it.
const LANES_MAX: u16 = 8;
const SPANS_MAX: usize = 120;
/// The greatest number of tasks that a note names.
const NAMED_MAX: usize = 8;

pub(super) fn diagram(cx: &DiagramContext<'_, MapReduce>) -> Option<Diagram> {
    let world = cx.world;
    let maps: Vec<MapState> = (0..world.config().maps).map(|task| MapState::of(world, task)).collect();
    let (flow, arrows) = flow::figure(world, world.disk(MASTER)?, &maps);
    let timeline = (2..=LANES_MAX + 1).contains(&world.node_count()).then(|| {
        let master = Block::list([Block::processes([MASTER]), Label::new(Text::key("map-reduce.role.master")).into()]);
        let workers = Block::of(timeline(cx, false).linked_at_cards()).width(50);
        let cards = Block::column([
            Block::processes(servers(world.node_count())),
            Block::message_room(0),
            Block::processes([MASTER]),
        ]);
        Block::either(Block::row([master.weight(0), Block::space(8, 0).weight(1), workers]), timeline(cx, true))
            .or_abridged(cards)
    });
    let (sentence, tone) = note(world, &maps);
    let diagram = Diagram::new(Block::column([flow.weight(2)].into_iter().chain(timeline)));
    Some(diagram.cards(CardDetail::Name).arrows(arrows).toned_note(sentence, tone))
}

/// Returns the colour of a task: that of its partition for a reduce task.
pub(super) fn task_tone(config: &Config, task: u32) -> Tone {
    task.checked_sub(config.maps).map_or(Tone::Neutral, flow::partition_tone)
}

fn task_name(config: &Config, task: u32) -> Arg {
    Arg::Plain(config.name(task).to_string())
}

/// Draws a lane per worker, and below them one for the master if `has_master`.
fn timeline(cx: &DiagramContext<'_, MapReduce>, has_master: bool) -> Lanes {
    let Monitor { spans, started: (_, started), took, .. } = cx.world.monitor();
    let spans = &spans[spans.len().saturating_sub(SPANS_MAX)..];
    let end_of = |span: &AttemptSpan| span.to.unwrap_or(cx.world.time()).saturating_sub(*started);
    let elapsed = took.unwrap_or(cx.world.time().saturating_sub(*started));
    let end = spans.iter().map(end_of).fold(elapsed, u64::max).max(300 * MS).next_multiple_of(100 * MS);
    let mut lanes = Lanes::timeline("timeline", 0..end, 0);
    for id in servers(cx.world.node_count()).chain(has_master.then_some(MASTER)) {
        lanes.card_lane(id);
    }
    let step = (end / 5).next_multiple_of(100 * MS);
    for time in (0..=end / step).map(|tick| tick * step) {
        lanes.tick(time, count_badge("map-reduce.diagram.ms", time / MS));
    }
    for span in spans {
        // An attempt that has just begun still needs a visible box.
        let from = span.from.saturating_sub(*started).min(end - end / 40);
        let during = from..end_of(span).max(from + end / 40);
        // Longer labels need two fifths of a narrow timeline.
        let chip = span_chip(cx.world, span, 5 * (during.end - during.start) > 2 * end);
        lanes.span(span.worker.index() - 1, during, chip);
    }
    for note in cx.notes().filter(|note| note.key == "map-reduce.misses").take(LANES_MAX.into()) {
        if let (Some(worker), Some(time)) = (note.process("worker"), note.time().checked_sub(*started)) {
            let label = Chip::from(Text::key("map-reduce.diagram.failed")).tone(Tone::Bad);
            lanes.event((worker.index() - 1, time), Tone::Bad, Some(label));
        }
    }
    lanes
}

fn span_chip(world: &World<MapReduce>, span: &AttemptSpan, is_long: bool) -> Chip {
    let (config, task) = (world.config(), span.attempt.task);
    let worker = world.node(span.worker).and_then(Node::worker);
    let text = match worker.map(|worker| worker.speed) {
        Some(speed) if is_long && speed != 100 => percent_text("map-reduce.diagram.slow", speed),
        _ if is_long && span.is_repeated => Text::key("map-reduce.diagram.backup"),
        _ => Text::plain(config.name(task).to_string()),
    };
    let title = node_text("map-reduce.diagram.attempt", span.worker).with("task", task_name(config, task));
    let chip = Chip::new(text.with("task", task_name(config, task))).title(title);
    let is_lost = span.to.is_some() && worker.is_none_or(|worker| !worker.outputs.contains_key(&task));
    match task.checked_sub(config.maps) {
        None if is_lost => chip.tone(Tone::Bad).struck(),
        _ if span.is_repeated => chip.tone(flow::REPEATED).dashed(),
        None => chip,
        Some(part) => chip.tone(flow::partition_tone(part)).tinted(),
    }
}

fn note(world: &World<MapReduce>, maps: &[MapState]) -> (Text, Tone) {
    let config = world.config();
    let named = |mut tasks: Vec<u32>| {
        tasks.sort_unstable();
        tasks.dedup();
        let names = tasks.iter().take(NAMED_MAX).map(|task| config.name(*task).to_string());
        comma_list(names.chain((tasks.len() > NAMED_MAX).then(|| "…".to_owned())))
    };
    let Some(master) = world.node(MASTER).and_then(Node::master) else {
        return (Text::key("map-reduce.diagram.master_down"), Tone::Warning);
    };
    let lost_on = |state: &MapState| if let MapState::Lost(worker) = state { Some(*worker) } else { None };
    let done = maps.iter().filter(|state| matches!(state, MapState::Done(_))).count();
    let sentence = if master.durable.job.words.is_empty() {
        Text::key("map-reduce.diagram.no_job")
    } else if master.is_finished(config) {
        let repeats = world.monitor().spans.iter().filter(|span| span.is_repeated);
        match repeats.map(|span| span.attempt.task).collect::<Vec<_>>() {
            tasks if tasks.is_empty() => Text::key("map-reduce.diagram.finished"),
            tasks => Text::key("map-reduce.diagram.repeated").with("tasks", named(tasks)),
        }
    } else if let Some(worker) = maps.iter().find_map(lost_on) {
        let tasks = (0..).zip(maps).filter(|(_, state)| lost_on(state) == Some(worker)).map(|(task, _)| task);
        return (node_text("map-reduce.diagram.lost", worker).with("tasks", named(tasks.collect())), Tone::Bad);
    } else if done < maps.len() {
        count_badge("map-reduce.diagram.mapping", done).with("total", number(maps.len()))
    } else {
        Text::key("map-reduce.diagram.reducing")
    };
    (sentence, Tone::Neutral)
}

pub(super) fn message_label(config: &Config, message: &Message) -> Option<Text> {
    let name = message.look().name;
    Some(match message {
        Message::Done(attempt, Outcome::Missing(_)) => named("Failed", config.name(attempt.task)),
        Message::Assign(attempt, _) | Message::Done(attempt, _) | Message::Release(attempt) => {
            named(name, config.name(attempt.task))
        }
        Message::Fetch(_, tasks) => named_list(name, tasks.iter().map(|task| config.name(*task))),
        Message::Part(_, parts) => {
            let counts = parts.iter().flat_map(|(_, counts)| counts.iter());
            plain_list(counts.map(|(word, count)| format!("{}: {count}", tasks::clipped(word, 8))))
        }
        Message::Submit(job) => named_list("Job:", job.words.iter().map(|word| tasks::clipped(word, 8))),
        Message::Heartbeat(_) | Message::Speed(_) => return None,
    })
}

pub(super) fn violation(world: &World<MapReduce>, violation: &Violation) -> Option<Alert> {
    let disk = world.disk(MASTER).filter(|_| violation.property == properties::COUNTED_ONCE)?;
    let (config, expected) = (world.config(), job::map(&disk.job.words, world.config().reduces));
    disk.output.iter().find_map(|(part, counts)| {
        let mut compared =
            expected[*part as usize].iter().map(|(token, due)| (token, *due, counts.get(token).copied()));
        let (token, due, count) = compared.find(|(_, due, count)| Some(*due) != *count)?;
        let sentence = count_badge("map-reduce.diagram.miscounted", count.unwrap_or(0))
            .with("task", task_name(config, config.maps + part))
            .with("word", Arg::Plain(tasks::clipped(token, 16)))
            .with("expected", number(due));
        Some(Alert::new(sentence).marking([flow::reduce_key(*part)]))
    })
}
