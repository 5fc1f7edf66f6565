//! Draws the tasks on each worker: input splits with their key–value pairs, the shuffle, and the sums.
//!
//! The output of a map task has one partition for each reduce task. Both kinds of task share one numbering, with the
//! map tasks first. For example, if there are 3 map tasks, then task 3 is the first reduce task and sums partition 0.
//!
//! A pair is a word with its count. An [`AttemptSpan`] is one execution of a task by a worker. The functions named
//! `…_key` return the ids by which arrows refer to the elements of the figure.

use super::{clipped, reduce_tone, task_name, worker_that_lost_output};
use crate::map_reduce::MapReduce;
use crate::map_reduce::job::Counts;
use crate::map_reduce::master::Durable;
use crate::map_reduce::node::{Node, TaskOutcome};
use crate::map_reduce::properties::AttemptSpan;
use crate::map_reduce::worker::{Stage, Worker};
use consistory_kernel::{Map, ProcessId, World};
use consistory_protocol_api::blocks::cards::percent_text;
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_scene::diagram::{Arrow, Block, Chip, Label, Stroke};
use consistory_scene::{Text, Tone, text};
use core::cmp::Reverse;

/// The greatest number of lines in a reduce task's output.
const LINES_MAX: usize = 3;
/// The greatest number of pairs in a line.
const PAIRS_MAX: usize = 2;
/// The greatest number of letters that are shown of a word.
const WORD_LETTERS_MAX: usize = 11;
/// The greatest number of letters that are shown of an input split, and of a word in a tooltip.
const SPLIT_LETTERS_MAX: usize = 15;
/// The number of lines that the partitions of a map output share. Each partition gets at least one line.
const OUTPUT_LINES: usize = 2;
/// The greatest number of pairs in a tooltip.
const TOOLTIP_PAIRS_MAX: usize = 12;
/// The number of letters of a word in a narrow box.
const BRIEF_LETTERS_MAX: usize = 4;
/// The greatest number of combinations of a map and a reduce task for which the shuffle has arrows.
const ARROWS_MAX: u32 = 32;
/// The speed of a worker that is not slowed down, in percent.
const NORMAL_SPEED: u32 = 100;

fn task_key(worker: ProcessId, task: u32) -> String {
    format!("task/{}/{task}", worker.0)
}

pub(super) fn worker(world: &World<MapReduce>, id: ProcessId) -> Option<&Worker> {
    world.node(id)?.worker()
}

/// The figure under construction.
pub(super) struct Flow<'a> {
    pub(super) world: &'a World<MapReduce>,
    pub(super) disk: &'a Durable,
    /// The sender and the receiver of each map output in flight.
    pub(super) transfers: Vec<[ProcessId; 2]>,
    pub(super) arrows: Vec<Arrow>,
}

impl Flow<'_> {
    /// Returns the blocks of a worker's map tasks and of its reduce tasks, and adds the arrows that lead to the reduce
    /// tasks. `assigned` is a task whose assignment is still in flight to the worker.
    pub(super) fn tasks(&mut self, id: ProcessId, assigned: Option<u32>) -> [Vec<Block>; 2] {
        let first_reduce = self.world.config().maps;
        let all_spans = &self.world.monitor().spans;
        let attempts = || all_spans.iter().filter(|span| span.worker == id);
        // A later attempt of a task replaces the earlier attempts in this map.
        let latest_attempts: Map<u32, &AttemptSpan> = attempts().map(|span| (span.attempt.task, span)).collect();
        let is_reduce = |task: &u32| *task >= first_reduce;
        let last_started_reduce = attempts().map(|span| span.attempt.task).rfind(is_reduce);
        let last_reduce = assigned.filter(is_reduce).or(last_started_reduce);
        // List each task once, with its latest attempt. The assigned task has not started, so it comes last and has no
        // attempt.
        let is_latest = |span: &&AttemptSpan| latest_attempts[&span.attempt.task].attempt == span.attempt;
        let started = attempts().filter(is_latest).map(|span| span.attempt.task);
        let tasks = started.filter(|task| Some(*task) != assigned).chain(assigned);
        let mut maps = Vec::new();
        let mut reduces = Vec::new();
        // All map tasks are drawn. Of the reduce tasks, only the worker's last one and the committed ones are drawn.
        for task in tasks {
            let span = if Some(task) == assigned { None } else { Some(latest_attempts[&task]) };
            if task < first_reduce {
                maps.push(self.map_task(id, task, span));
            } else if Some(task) == last_reduce || self.is_committed(id, task) {
                reduces.push(self.reduce_task(id, task, span.is_some()));
            }
        }
        [maps, reduces]
    }

    /// Returns a text about a task. The argument `task` is the task's name. For a map task, the argument `words` is the
    /// beginning of its input split.
    pub(super) fn text(&self, key: &'static str, task: u32) -> Text {
        let config = self.world.config();
        let words = if task < config.maps { self.disk.job.split(task, config.maps) } else { &[] };
        // Join only the first words of a long split. Each word has at least one letter, so the limit on letters is also
        // a limit on words.
        let words = clipped(&words[..words.len().min(SPLIT_LETTERS_MAX)].join(" "), SPLIT_LETTERS_MAX);
        text!(key, task = task_name(config, task), words)
    }

    /// Draws a split beside its output, which has a partition for each reduce task. `span` is `None` until the task
    /// starts.
    fn map_task(&self, id: ProcessId, task: u32, span: Option<&AttemptSpan>) -> Block {
        let config = self.world.config();
        let worker = worker(self.world, id);
        let reduces = config.maps..config.maps + config.reduces;
        let has_ended = span.is_some_and(|span| span.ended_at.is_some());
        let output: Vec<Chip> = if !has_ended {
            let unusual_speed = worker.map(|worker| worker.speed).filter(|percent| *percent != NORMAL_SPEED);
            let speed_chip =
                unusual_speed.map(|speed| Chip::from(percent_text("map-reduce.diagram.slow", speed)).tone(Tone::Bad));
            speed_chip.into_iter().chain([Chip::new(Text::key("map-reduce.diagram.no_output")).dashed()]).collect()
        } else if let Some(partitions) = worker.and_then(|worker| worker.outputs.get(&task)) {
            let lines_per_partition = if partitions.is_empty() { 1 } else { (OUTPUT_LINES / partitions.len()).max(1) };
            let mut boxes = Vec::new();
            for (reduce, counts) in reduces.zip(partitions.iter()) {
                let pairs = by_count(counts);
                // `chunks` needs a size of at least 1, even for an empty partition.
                let pairs_per_line = pairs.len().div_ceil(lines_per_partition).max(1);
                for line in pairs.chunks(pairs_per_line) {
                    boxes.push(self.pairs_chip(reduce, line).solid().key(partition_key(id, task, reduce)));
                }
            }
            boxes
        } else {
            let lost = Chip::new(Text::key("map-reduce.diagram.output_lost")).tone(Tone::Bad);
            vec![lost.key(task_key(id, task) + "/lost")]
        };
        let is_repeated = match span {
            Some(span) => span.is_repeated,
            None => self.world.monitor().spans.iter().any(|earlier| earlier.attempt.task == task),
        };
        let (key, shorter, tone) = if is_repeated {
            ("map-reduce.diagram.again", self.text("map-reduce.diagram.again_brief", task), Tone::Bad)
        } else {
            ("map-reduce.diagram.split", Text::plain(config.name(task).to_string()), Tone::Neutral)
        };
        let title = Label::heading(self.text(key, task)).or_shorter(shorter).key(task_key(id, task)).tone(tone);
        Block::across([title.into(), Block::down(output.into_iter().map(Block::cell))])
    }

    /// Returns whether the worker `id` has produced the committed output of a reduce task.
    fn is_committed(&self, id: ProcessId, reduce: u32) -> bool {
        let partition = reduce - self.world.config().maps;
        self.world.monitor().reducers.0.get(&partition) == Some(&id)
    }

    /// Draws the title of a reduce task above its sums.
    fn reduce_task(&mut self, id: ProcessId, task: u32, has_started: bool) -> Block {
        let partition = task - self.world.config().maps;
        let is_committed = self.is_committed(id, task);
        let stage = worker(self.world, id).and_then(|worker| worker.stage.as_ref());
        let nothing = Counts::new();
        // The map outputs that the task has yet to fetch, each as its holder and its map task.
        let mut missing: &[(ProcessId, u32)] = &[];
        // Choose the translation key of the title, and the counts to show. A discarded task has no counts.
        let (key, sum): (&str, Option<&Counts>) = if is_committed {
            ("map-reduce.diagram.committed", self.disk.output.get(&partition).map(AsRef::as_ref))
        } else if !has_started {
            ("map-reduce.diagram.partial", Some(&nothing))
        } else {
            match stage {
                Some(Stage::Fetching { sum, missing: unfetched, .. }) => {
                    missing = unfetched;
                    ("map-reduce.diagram.partial", Some(sum))
                }
                Some(Stage::Reducing(sum) | Stage::Ended(TaskOutcome::Reduced(sum))) => {
                    ("map-reduce.diagram.uncommitted", Some(sum))
                }
                Some(Stage::Mapping(_) | Stage::Ended(_)) | None => ("map-reduce.diagram.discarded", None),
            }
        };
        let name = Text::plain(self.world.config().name(task).to_string());
        let Some(sum) = sum else {
            return Label::new(self.text(key, task)).or_shorter(name).key(task_key(id, task)).into();
        };
        let title = if missing.iter().any(|(_, map)| worker_that_lost_output(self.world, *map).is_some()) {
            Chip::from(self.text("map-reduce.diagram.waits", task)).tone(Tone::Bad)
        } else {
            Chip::from(self.text(key, task)).tone(reduce_tone(task))
        };
        // The task is redundant if another worker has already committed its partition. It then gets no arrows.
        let is_needed = is_committed || !self.disk.output.contains_key(&partition);
        let inputs = if is_needed { inputs(self.world, id, partition) } else { Vec::new() };
        let mut pairs = by_count(sum);
        // A word that has not arrived yet gets a count of 0, so that its arrow has a line to point to.
        for word in inputs.iter().filter_map(|input| input.word) {
            if pairs.iter().all(|(listed, _)| *listed != word) {
                pairs.push((word, 0));
            }
        }
        let lines = output_lines(&mut pairs);
        let line_key = |index| line_key(id, task, index);
        if has_started {
            for input in &inputs {
                let line = lines.clone().position(|line| line.iter().any(|(word, _)| Some(*word) == input.word));
                let is_missing = missing.iter().any(|(_, map)| *map == input.map);
                let end = line.map_or_else(|| task_key(id, task), line_key);
                self.add_arrow(input, id, task, end, is_missing);
            }
        }
        let sums = lines.enumerate().map(|(index, line)| self.pairs_chip(task, line).key(line_key(index)));
        let sums = sums.map(|chip| if is_committed { chip.solid() } else { chip.dashed() });
        let title = title.or_shorter(name).key(task_key(id, task)).strong();
        Block::down([title].into_iter().chain(sums).map(Block::cell))
    }

    /// Adds the arrow from a map task's partition to a reduce task. `end` is the id of the line or title that the arrow
    /// points to. The arrow is dashed until the pairs have been fetched.
    fn add_arrow(&mut self, input: &Input<'_>, reducer: ProcessId, task: u32, end: String, is_missing: bool) {
        let stroke = Stroke::thin(reduce_tone(task));
        let stroke = if is_missing { stroke.dashed() } else { stroke };
        let arrow = Arrow::new(partition_key(input.holder, input.map, task), end, stroke).flowing();
        let is_in_transfer = is_missing && self.transfers.contains(&[input.holder, reducer]);
        self.arrows.push(if is_in_transfer { arrow.carrying(input.holder, reducer) } else { arrow });
    }

    /// Returns a box with key–value pairs for a reduce task.
    fn pairs_chip(&self, reduce: u32, pairs: &[(&str, u32)]) -> Chip {
        // Formats the first `shown` pairs as "word: count", with each word cut to `letters` letters.
        let text = |shown: usize, letters: usize| {
            let texts = pairs.iter().take(shown).map(|(word, count)| format!("{}: {count}", clipped(word, letters)));
            let ellipsis = if pairs.len() > shown { "…" } else { "" };
            Text::plain(texts.collect::<Vec<_>>().join(", ") + ellipsis)
        };
        let words = pairs.iter().take(PAIRS_MAX).map(|(word, _)| format!("“{word}”"));
        let names: Vec<String> = words.chain([self.world.config().name(reduce).to_string()]).collect();
        let chip = Chip::new(text(PAIRS_MAX, WORD_LETTERS_MAX)).or_shorter(text(1, BRIEF_LETTERS_MAX));
        let chip = chip.title(text(TOOLTIP_PAIRS_MAX, SPLIT_LETTERS_MAX));
        // A caption that mentions any of these names highlights the box. `|` separates the alternatives.
        chip.tone(reduce_tone(reduce)).mentioned_as(names.join("|"))
    }
}

/// Divides the words and counts of a reduce task's output into lines.
fn output_lines<T: Ord>(pairs: &mut [T]) -> core::slice::Chunks<'_, T> {
    if pairs.len() <= LINES_MAX {
        // If each word has its own line, sort by word, so that the lines do not swap as the counts grow.
        pairs.sort_unstable();
    }
    pairs.chunks(pairs.len().div_ceil(LINES_MAX).max(1))
}

/// Returns the key of the line that has a word in a reduce task's output, or else the key of the task.
pub(super) fn word_key(worker: ProcessId, task: u32, output: &Counts, word: &str) -> String {
    let line = output_lines(&mut by_count(output)).position(|line| line.iter().any(|(listed, _)| *listed == word));
    line.map_or_else(|| task_key(worker, task), |index| line_key(worker, task, index))
}

fn line_key(worker: ProcessId, task: u32, index: usize) -> String {
    format!("{}/{index}", task_key(worker, task))
}

fn partition_key(worker: ProcessId, map: u32, reduce: u32) -> String {
    format!("{}/{reduce}", task_key(worker, map))
}

/// Returns the pairs by descending count. If counts are equal, the shorter word comes first.
fn by_count(counts: &Counts) -> Vec<(&str, u32)> {
    let mut pairs: Vec<(&str, u32)> = counts.iter().map(|(word, count)| (&**word, *count)).collect();
    pairs.sort_by_key(|(word, count)| (Reverse(*count), word.len()));
    pairs
}

/// A partition of a map task's output.
struct Input<'a> {
    holder: ProcessId,
    map: u32,
    /// The partition's word, if it has only one.
    word: Option<&'a str>,
}

/// Returns the partitions that a reducer reads, unless the job has too many for arrows.
fn inputs(world: &World<MapReduce>, reducer: ProcessId, partition: u32) -> Vec<Input<'_>> {
    let Some(master) = world.node(MASTER).and_then(Node::master) else { return Vec::new() };
    if world.config().maps * world.config().reduces > ARROWS_MAX {
        return Vec::new();
    }
    let inputs = master.mapped.iter().filter_map(|(&map, holders)| {
        // Returns the worker `id` with its copy of the partition, if the worker has one.
        let copy_at = |id: ProcessId| {
            let partitions = worker(world, id)?.outputs.get(&map)?;
            Some((id, partitions.get(partition as usize)?))
        };
        // The reducer's own copy is preferred.
        let (holder, counts) = copy_at(reducer).or_else(|| holders.iter().copied().find_map(copy_at))?;
        // An empty partition is left out.
        let first_word: &str = counts.keys().next()?;
        Some(Input { holder, map, word: (counts.len() == 1).then_some(first_word) })
    });
    inputs.collect()
}
