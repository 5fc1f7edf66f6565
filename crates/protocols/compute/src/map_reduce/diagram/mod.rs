//! The diagram of a job: the master with its tasks, and a row for each worker. Data flows along the rows as in
//! Figure 1 of Dean and Ghemawat's paper. The module `flow` draws the contents of the rows.
//!
//! Tasks are numbered from 0. The map tasks come first, so the reduce task for partition `p` is `config.maps + p`.

mod flow;

use super::node::{Message, Node, TaskOutcome};
use super::{Config, MapReduce, job, properties};
use consistory_kernel::{Map, ProcessId, Violation, World};
use consistory_protocol_api::blocks::cards::count_badge;
use consistory_protocol_api::blocks::conflict::{Contradiction, stated};
use consistory_protocol_api::blocks::control_nodes::{MASTER, servers};
use consistory_protocol_api::blocks::labels::{named, named_list, plain_list};
use consistory_protocol_api::blocks::why::{comma_list, node_text, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::overlay_diagram::in_flight;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Alert, Block, CardDetail, Chip, Diagram, Fan, FanRow, Frame, Stroke};
use consistory_scene::{Arg, Text, Tone, text};
use flow::Flow;

/// The greatest number of tasks that are named on the master's card, or in the sentence below the diagram.
const NAMED_MAX: usize = 8;
/// The greatest number of workers whose rows are two lines high. With more workers, each row has one line.
const TALL_ROWS_MAX: u16 = 6;
/// The greatest number of tasks that are stacked in one cell of a worker's row.
const STACKED_MAX: usize = 3;
/// The greatest length of a short word. If all of the job's words are short, the shuffle column is made wider.
const SHORT_WORD_MAX: usize = 3;
/// The palette indices of the colours that the reduce tasks get in turn.
const HUES: [u8; 4] = [0, 4, 2, 1];
/// The width of the master's card beside the workers' rows, in digits.
const MASTER_WIDTH_BESIDE: u16 = 11;
/// The width of the master's card above the workers' rows, in digits.
const MASTER_WIDTH_ABOVE: u16 = 40;
/// The greatest number of letters of a word in a message's label.
const LABEL_LETTERS_MAX: usize = 8;
/// The greatest number of letters of a word in an alert.
const ALERT_LETTERS_MAX: usize = 16;

pub(super) fn diagram(&DiagramContext { world, .. }: &DiagramContext<'_, MapReduce>) -> Option<Diagram> {
    let mut flow = Flow { world, disk: world.disk(MASTER)?, transfers: Vec::new(), arrows: Vec::new() };
    // The task whose assignment is in flight to each worker.
    let mut assigned = Map::new();
    // The messages that are drawn only as small dots.
    let mut receding = Vec::new();
    for (flight, message) in in_flight(world) {
        match message {
            Message::Part(_, parts) if parts.iter().any(|(_, counts)| !counts.is_empty()) => {
                flow.transfers.push([flight.from, flight.to]);
            }
            Message::Assign(attempt, _) => {
                assigned.insert(flight.to, attempt.task);
            }
            Message::Part(..)
            | Message::Fetch(..)
            | Message::Done(_, TaskOutcome::Mapped)
            | Message::Heartbeat(_)
            | Message::Release(_) => receding.push(flight.id),
            Message::Done(..) | Message::Submit(_) | Message::Speed(_) => {}
        }
    }
    let splits = split_chips(&flow).into_iter().map(|chip| Block::cell(chip).height(1));
    // The master's card has two forms. It is beside the workers' rows in a wide view, and above them in a narrow view.
    let beside = Block::list([heading("map-reduce.diagram.splits")].into_iter().chain(splits.clone()));
    let beside = Frame::card(MASTER, beside.width(MASTER_WIDTH_BESIDE).weight(0));
    let above = Frame::card(MASTER, Block::across(splits).width(MASTER_WIDTH_ABOVE));
    // Every node except the master is a worker.
    let worker_count = world.node_count() - 1;
    let is_crowded = worker_count > TALL_ROWS_MAX;
    let all_words = &flow.disk.job.words;
    let has_short_words = all_words.iter().all(|word| word.len() <= SHORT_WORD_MAX);
    // Lays out the three columns of a row. The weights are their shares of the width.
    let stages = |[map, shuffle, reduce]: [Block; 3]| {
        Block::across([map.weight(9), shuffle.weight(if has_short_words { 5 } else { 3 }), reduce.weight(4)])
    };
    let rows = servers(world.node_count()).map(|id| {
        let [maps, reduces] = flow.tasks(id, assigned.get(&id).copied()).map(|tasks| stack_latest(tasks, is_crowded));
        let content = stages([maps, Block::cell(None), reduces]).height(if is_crowded { 1 } else { 2 });
        FanRow::new(id, content).arrow(assigned.contains_key(&id).then_some(Stroke::thin(Tone::Neutral)))
    });
    let headings =
        stages(["map-reduce.diagram.map", "map-reduce.diagram.shuffle", "map-reduce.diagram.reduce"].map(heading));
    let fan = Fan::new(MASTER, beside.into(), above.into(), rows).heading(headings);
    let (sentence, tone) = note(world);
    let diagram = Diagram::new(fan).cards(CardDetail::Name).without_badges();
    Some(diagram.arrows(flow.arrows).receding(receding).toned_note(sentence, tone))
}

fn heading(key: &'static str) -> Block {
    Block::cell(Chip::from(Text::key(key)).tone(Tone::Muted))
}

/// Stacks a worker's last tasks. Earlier ones are replaced by a count such as "+2".
fn stack_latest(mut tasks: Vec<Block>, is_crowded: bool) -> Block {
    if is_crowded {
        return Block::down(tasks.pop());
    }
    if tasks.len() > STACKED_MAX {
        // The count takes the place of one task.
        let hidden = tasks.len() - (STACKED_MAX - 1);
        tasks.splice(..hidden, [Block::cell(Chip::plain(format!("+{hidden}")).bare().tone(Tone::Muted))]);
    }
    Block::down(tasks)
}

/// Returns chips for at most [`NAMED_MAX`] input splits. A split is dashed until it is mapped, and red if its output is
/// lost.
fn split_chips(flow: &Flow<'_>) -> Vec<Chip> {
    let config = flow.world.config();
    let master = flow.world.node(MASTER).and_then(Node::master);
    let is_done = |task: u32| master.is_some_and(|master| master.mapped.contains_key(&task));
    let first_unmapped = (0..config.maps).position(|task| !is_done(task)).unwrap_or(0);
    let chip = |task: u32| {
        let chip = Chip::new(flow.text("map-reduce.diagram.split", task)).key(format!("split/{task}"));
        let chip = chip.or_shorter(Text::plain(config.name(task).to_string()));
        match worker_that_lost_output(flow.world, task) {
            Some(_) => chip.tone(Tone::Bad).dashed(),
            None if is_done(task) => chip.tone(Tone::Good).tinted(),
            None => chip.dashed(),
        }
    };
    // Start at the first unmapped split. Near the end, start earlier, so that the list stays full.
    let skipped = first_unmapped.min((config.maps as usize).saturating_sub(NAMED_MAX));
    (0..config.maps).skip(skipped).take(NAMED_MAX).map(chip).collect()
}

/// If a map task's output is lost, returns the worker that ran the task last. The output is lost if all attempts to run
/// the task have ended, and none of their workers still has the output.
fn worker_that_lost_output(world: &World<MapReduce>, task: u32) -> Option<ProcessId> {
    // The monitor has one span for each attempt.
    let mut attempts = world.monitor().spans.iter().filter(|span| span.attempt.task == task);
    let has_output = |id| flow::worker(world, id).is_some_and(|worker| worker.outputs.contains_key(&task));
    let last = attempts.clone().next_back()?;
    attempts.all(|span| span.ended_at.is_some() && !has_output(span.worker)).then_some(last.worker)
}

/// Returns the colour of a reduce task and of its pairs.
pub(super) fn reduce_tone(task: u32) -> Tone {
    Tone::Epoch(HUES[task as usize % HUES.len()])
}

/// Returns the colour of any task.
pub(super) fn task_tone(config: &Config, task: u32) -> Tone {
    if task < config.maps { Tone::Neutral } else { reduce_tone(task) }
}

fn task_name(config: &Config, task: u32) -> Arg {
    Arg::Plain(config.name(task).to_string())
}

/// Shortens a text to about the width of `letters` Latin letters.
fn clipped(text: &str, letters: usize) -> String {
    let mut used = 0;
    let overflow = text.char_indices().find(|(_, character)| {
        // Characters of three or more bytes, such as Chinese ones, are about twice as wide.
        used += if character.len_utf8() > 2 { 2 } else { 1 };
        used > letters
    });
    overflow.map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", text[..end].trim_end()))
}

/// Returns the sentence below the diagram, which says how far the job has come, and its tone.
fn note(world: &World<MapReduce>) -> (Text, Tone) {
    let config = world.config();
    let task_list = |mut tasks: Vec<u32>| {
        tasks.sort_unstable();
        tasks.dedup();
        let names = tasks.iter().take(NAMED_MAX).map(|task| config.name(*task).to_string());
        comma_list(names.chain((tasks.len() > NAMED_MAX).then(|| "…".to_owned())))
    };
    let Some(master) = world.node(MASTER).and_then(Node::master) else {
        return (Text::key("map-reduce.diagram.master_down"), Tone::Warning);
    };
    let done = master.mapped.len();
    let sentence = if master.durable.job.words.is_empty() {
        Text::key("map-reduce.diagram.no_job")
    } else if master.is_finished(config) {
        let repeats = world.monitor().spans.iter().filter(|span| span.is_repeated);
        match repeats.map(|span| span.attempt.task).collect::<Vec<_>>() {
            tasks if tasks.is_empty() => Text::key("map-reduce.diagram.finished"),
            tasks => text!("map-reduce.diagram.repeated", tasks = task_list(tasks)),
        }
    } else if let Some(worker) = (0..config.maps).find_map(|task| worker_that_lost_output(world, task)) {
        let tasks = (0..config.maps).filter(|task| worker_that_lost_output(world, *task) == Some(worker));
        return (node_text("map-reduce.diagram.lost", worker).with("tasks", task_list(tasks.collect())), Tone::Bad);
    } else if done < config.maps as usize {
        count_badge("map-reduce.diagram.mapping", done).with("total", number(config.maps))
    } else {
        Text::key("map-reduce.diagram.reducing")
    };
    (sentence, Tone::Neutral)
}

pub(super) fn message_label(world: &World<MapReduce>, message: &Message) -> Option<Text> {
    let (config, name) = (world.config(), message.look().name);
    Some(match message {
        Message::Done(attempt, TaskOutcome::Missing(_)) => named("Failed", config.name(attempt.task)),
        Message::Assign(attempt, _) => Text::plain(config.name(attempt.task).to_string()),
        Message::Done(attempt, _) | Message::Release(attempt) => named(name, config.name(attempt.task)),
        Message::Fetch(_, tasks) => named_list(name, tasks.iter().map(|task| config.name(*task))),
        Message::Part(_, parts) => {
            let counts = parts.iter().flat_map(|(_, counts)| counts.iter());
            plain_list(counts.map(|(word, count)| format!("{}: {count}", clipped(word, LABEL_LETTERS_MAX))))
        }
        Message::Submit(job) => named_list("Job:", job.words.iter().map(|word| clipped(word, LABEL_LETTERS_MAX))),
        Message::Heartbeat(_) | Message::Speed(_) => return None,
    })
}

pub(super) fn violation(world: &World<MapReduce>, violation: &Violation) -> Option<Alert> {
    if violation.property != properties::COUNTED_ONCE {
        return None;
    }
    let disk = world.disk(MASTER)?;
    let config = world.config();
    let expected = job::map(&disk.job.words, config.reduces);
    // Report the first word whose committed count differs from its count in the input.
    disk.output.iter().find_map(|(part, counts)| {
        let mut expected_counts = expected[*part as usize].iter();
        let (token, &expected_count) =
            expected_counts.find(|(token, expected_count)| counts.get(*token) != Some(*expected_count))?;
        let count = counts.get(token).copied().unwrap_or(0);
        let reduce_task = config.maps + part;
        let task = task_name(config, reduce_task);
        let sentence = text!("map-reduce.diagram.miscounted", count, task, word = clipped(token, ALERT_LETTERS_MAX));
        let sentence = sentence.with("expected", number(expected_count));
        let reducer = world.monitor().reducers.0.get(part);
        let output = reducer.map(|id| flow::word_key(*id, reduce_task, counts, token));
        Some(Alert::new(sentence).marking(output).between(
            "map-reduce.conflict.miscounted",
            stated("map-reduce.conflict.input", "expected"),
            stated("map-reduce.conflict.output", "count"),
        ))
    })
}
