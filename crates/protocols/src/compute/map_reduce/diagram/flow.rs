//! The data flow: input splits, map tasks with their key–value pairs, the shuffle, and reduce tasks.

use super::task_name;
use super::tasks::{MapState, ReduceState, attempts, clipped};
use crate::blocks::cards::count_badge;
use crate::blocks::why::{node_text, number};
use crate::compute::map_reduce::MapReduce;
use crate::compute::map_reduce::job::{self, Counts};
use crate::compute::map_reduce::master::Durable;
use consistory_kernel::{ProcessId, World};
use consistory_scene::diagram::{Arrow, Block, Chip, Chips, Frame, Label, Priority, Stroke};
use consistory_scene::{Arg, Text, Tone};
use core::cmp::Reverse;
use core::ops::Range;
use std::rc::Rc;

/// The tone of a task that is executed again.
pub(super) const REPEATED: Tone = Tone::Warning;
/// The greatest number of map and reduce tasks that are shown at a time.
const MAPS_MAX: u32 = 8;
const REDUCES_MAX: u32 = 4;
/// With at most this many map tasks, each has a frame instead of a line.
const FRAMES_MAX: u32 = 3;
/// The greatest number of chips per task, and of letters in a word.
const CHIPS_MAX: usize = 16;
const LETTERS_MAX: usize = 11;
/// In a text of at most this many words, a reduce task lists the values that it adds.
const LISTED_WORDS_MAX: usize = 8;
/// The key of the outline around all map tasks in a narrow view.
const ALL_MAPS: &str = "maps";

pub(super) fn partition_tone(part: u32) -> Tone {
    Tone::Epoch([1, 4, 3, 5][part as usize % 4])
}

pub(super) fn reduce_key(part: u32) -> String {
    format!("reduce/{part}")
}

/// Returns the page of tasks with the first unfinished one.
fn page(total: u32, size: u32, is_done: impl Fn(u32) -> bool) -> Range<u32> {
    let first = (0..total).find(|task| !is_done(*task)).unwrap_or(0) / size * size;
    let end = (first + size).min(total);
    end.saturating_sub(size)..end
}

struct Flow<'a> {
    world: &'a World<MapReduce>,
    disk: &'a Durable,
    /// The shown map tasks, each with its index and its output per partition.
    maps: Vec<(u32, MapState, Vec<Counts>)>,
    reduces: Vec<(u32, ReduceState<'a>)>,
}

pub(super) fn figure(world: &World<MapReduce>, disk: &Durable, states: &[MapState]) -> (Block, Vec<Arrow>) {
    let config = world.config();
    let maps = page(config.maps, MAPS_MAX, |task| matches!(states[task as usize], MapState::Done(_)))
        .map(|task| (task, states[task as usize], job::map(disk.job.split(task, config.maps), config.reduces)));
    let reduces = page(config.reduces, REDUCES_MAX, |part| disk.output.contains_key(&part))
        .map(|part| (part, ReduceState::of(world, disk, part)));
    let flow = Flow { world, disk, maps: maps.collect(), reduces: reduces.collect() };
    let upright = Block::either(flow.narrow(true).width(70), flow.narrow(false));
    (Block::either(flow.wide(), upright), flow.arrows())
}

impl Flow<'_> {
    fn has_frames(&self) -> bool {
        self.world.config().maps <= FRAMES_MAX
    }

    fn wide(&self) -> Block {
        let (split, map, shuffle, reduce) = if self.has_frames() { (14, 24, 8, 26) } else { (17, 41, 6, 25) };
        let pair = |left: Block, right: Block| Block::row([left.width(split), right.width(map).weight(2)]);
        let line = |left: Block, middle: Block, right: Block| {
            Block::row([left.width(split + map + 2), middle.width(shuffle), right.width(reduce)])
        };
        let task = |index: usize| {
            let task = if self.has_frames() { self.map_frame(index, 1) } else { self.map_line(index, true) };
            pair(self.split(index, usize::from(split)), task)
        };
        let config = self.world.config();
        let headings = line(
            pair(caption("map-reduce.diagram.splits"), heading("map-reduce.diagram.map", self.maps.len(), config.maps)),
            caption("map-reduce.diagram.shuffle"),
            heading("map-reduce.diagram.reduce", self.reduces.len(), config.reduces),
        );
        let lines = [5, 2, 1, 1][self.reduces.len() - 1];
        let reduces = Block::list(self.reduces.iter().map(|(part, state)| self.reduce(*part, state, lines)));
        Block::list([
            headings,
            line(Block::list((0..self.maps.len()).map(task)), Block::space(0, 0).weight(1), reduces),
        ])
    }

    /// Arranges the stages from top to bottom. If `is_broad`, the reduce tasks and the shuffle need less height.
    fn narrow(&self, is_broad: bool) -> Block {
        let tasks = 0..self.maps.len();
        let maps = if self.has_frames() {
            Block::row(
                tasks.map(|index| Block::list([self.split(index, 12), Block::space(0, 1), self.map_frame(index, 2)])),
            )
        } else {
            Block::list(tasks.map(|index| self.map_line(index, false))).outlined(ALL_MAPS, None)
        };
        let lines = if self.has_frames() || is_broad { 2 } else { 3 };
        let reduces = Block::row(self.reduces.iter().map(|(part, state)| self.reduce(*part, state, lines).width(22)));
        let title = heading("map-reduce.diagram.map", self.maps.len(), self.world.config().maps);
        let footer = heading("map-reduce.diagram.shuffled", self.reduces.len(), self.world.config().reduces);
        Block::list([
            title.priority(Priority::Legend),
            maps,
            Block::space(0, 0).heights(if is_broad { 1 } else { 2 }, 1),
            reduces,
            footer.priority(Priority::Legend),
        ])
    }

    fn words(&self, task: u32, letters: usize) -> String {
        let words = self.disk.job.split(task, self.world.config().maps);
        if words.is_empty() { "–".to_owned() } else { clipped(&words[..words.len().min(letters)].join(" "), letters) }
    }

    fn split(&self, index: usize, letters: usize) -> Block {
        let task = self.maps[index].0;
        Chip::plain(self.words(task, letters))
            .title(Text::plain(self.words(task, 80)))
            .key(format!("split/{task}"))
            .into()
    }

    fn name(&self, task: u32, worker: Option<ProcessId>) -> Text {
        let config = self.world.config();
        match worker {
            Some(id) => node_text("map-reduce.diagram.task", id).with("task", task_name(config, task)),
            None => Text::plain(config.name(task).to_string()),
        }
    }

    /// Returns a map task's name, the tone of its border, and its key–value pairs.
    fn map(&self, index: usize) -> (Text, Option<Tone>, Chips) {
        let (task, state, parts) = &self.maps[index];
        let is_repeated = attempts(self.world, *task).nth(1).is_some();
        let (status, tone) = match state {
            MapState::Idle => ("map-reduce.state.idle", None),
            MapState::Running(_) if is_repeated => ("map-reduce.diagram.again", Some(REPEATED)),
            MapState::Running(_) => ("map-reduce.state.running", None),
            MapState::Done(_) => ("map-reduce.diagram.no_words", is_repeated.then_some(REPEATED)),
            MapState::Lost(_) => ("map-reduce.diagram.output_lost", Some(Tone::Bad)),
        };
        let output = (0..).zip(parts).filter(|_| matches!(state, MapState::Done(_)));
        let pairs = output.flat_map(|(part, counts)| counts.iter().map(move |(word, count)| (part, word, count)));
        let pairs: Vec<_> = pairs.collect();
        let chips = pairs.iter().take(CHIPS_MAX).map(|(part, word, count)| {
            Chip::plain(format!("{}, {count}", clipped(word, LETTERS_MAX))).tone(partition_tone(*part)).tinted()
        });
        let chips = Chips::new(format!("pairs/{task}"), chips).omitted(pairs.len().saturating_sub(CHIPS_MAX));
        (self.name(*task, state.worker()), tone, chips.when_empty(Text::key(status)))
    }

    fn map_frame(&self, index: usize, lines: u16) -> Block {
        let (name, tone, chips) = self.map(index);
        let frame = Frame::titled(format!("map/{}", self.maps[index].0), name, Block::of(chips).height(lines));
        tone.into_iter().fold(frame, Frame::tone).into()
    }

    fn map_line(&self, index: usize, has_split: bool) -> Block {
        let ((name, tone, mut chips), (task, state, _)) = (self.map(index), &self.maps[index]);
        // Without a column for the splits, a task shows its split until it has output.
        if !has_split && tone.is_none() && !matches!(state, MapState::Done(_)) {
            chips = chips.when_empty(Text::plain(format!("“{}”", self.words(*task, 26))));
        }
        let name = Block::of(Chip::from(name).tone(tone.unwrap_or_default()).strong());
        let width = if self.world.config().maps > 9 || self.world.node_count() > 10 { 11 } else { 8 };
        let line =
            Block::row([name.width(width).weight(0), Block::of(chips.heading(Text::plain(""))).width(38 - width)]);
        line.outlined(format!("{}/{task}", if has_split { "map" } else { "line" }), tone)
    }

    fn reduce(&self, part: u32, state: &ReduceState<'_>, lines: u16) -> Block {
        let mut counts: Vec<_> = state.sum.into_iter().flat_map(consistory_kernel::Map::iter).collect();
        counts.sort_by_key(|(_, count)| Reverse(**count));
        let chips = counts.iter().take(CHIPS_MAX).map(|(word, count)| {
            let chip = Chip::plain(self.total(part, state, word, **count)).tone(partition_tone(part));
            let chip = chip.mentioned_as(format!("“{word}”"));
            if state.is_committed { chip.solid() } else { chip.dashed() }
        });
        let status = match state.sum {
            None if self.maps.iter().all(|(_, map, _)| matches!(map, MapState::Done(_))) => "map-reduce.state.idle",
            None => "map-reduce.diagram.waits",
            Some(_) if state.missing.is_empty() => "map-reduce.diagram.no_words",
            Some(_) => "map-reduce.role.fetches",
        };
        let chips = Chips::new(format!("sums/{part}"), chips).omitted(counts.len().saturating_sub(CHIPS_MAX));
        let content = Block::of(chips.when_empty(Text::key(status))).width(20).heights(lines, 2);
        let name = self.name(self.world.config().maps + part, state.worker);
        let qualified = |key| Text::key(key).with("task", Arg::Text(Box::new(name.clone())));
        let title = match (state.is_committed || counts.is_empty(), state.missing.is_empty()) {
            (true, _) => name,
            (false, true) => qualified("map-reduce.diagram.uncommitted"),
            (false, false) => qualified("map-reduce.diagram.partial"),
        };
        Frame::titled(reduce_key(part), title, content).tone(partition_tone(part)).into()
    }

    /// Returns a word with its sum so far and, in a short text, the values that make it up.
    fn total(&self, part: u32, state: &ReduceState<'_>, word: &Rc<str>, count: u32) -> String {
        let name = clipped(word, LETTERS_MAX);
        if self.disk.job.words.len() > LISTED_WORDS_MAX || self.world.config().maps > MAPS_MAX {
            return format!("{name}, {count}");
        }
        let fetched = self.maps.iter().filter(|(task, ..)| state.has_fetched(*task));
        let values: Vec<String> =
            fetched.filter_map(|(.., parts)| Some(parts[part as usize].get(word)?.to_string())).collect();
        let values = values.join(",");
        if state.missing.is_empty() {
            format!("{name} [{values}] → {count}")
        } else {
            format!("{name} [{values},…]")
        }
    }

    /// Returns the arrows of both arrangements. A shuffle arrow is dashed until its reduce task has fetched the pairs.
    fn arrows(&self) -> Vec<Arrow> {
        let shuffle = |from: String, part: u32, is_fetched: bool| {
            let stroke = Stroke::thin(partition_tone(part));
            Arrow::new(from, reduce_key(part), if is_fetched { stroke } else { stroke.dashed() }).flowing()
        };
        let mut arrows = Vec::new();
        for (task, state, parts) in &self.maps {
            arrows.push(Arrow::new(format!("split/{task}"), format!("map/{task}"), Stroke::FAINT).flowing());
            let targets = self.reduces.iter().filter(|(part, _)| !parts[*part as usize].is_empty());
            for (part, reduce) in targets.filter(|_| matches!(state, MapState::Done(_))) {
                arrows.push(shuffle(format!("map/{task}"), *part, reduce.has_fetched(*task)));
            }
        }
        let is_fetched = |state: &ReduceState<'_>| state.sum.is_some() && state.missing.is_empty();
        arrows.extend(self.reduces.iter().map(|(part, state)| shuffle(ALL_MAPS.to_owned(), *part, is_fetched(state))));
        arrows
    }
}

fn caption(key: &'static str) -> Block {
    Label::new(Text::key(key)).into()
}

/// Returns the heading of a stage, which says so if only some of its tasks are shown.
fn heading(key: &'static str, shown: usize, total: u32) -> Block {
    if shown == total as usize {
        return caption(key);
    }
    let text = count_badge("map-reduce.diagram.some", shown).with("total", number(total));
    Label::new(text.with("heading", Arg::Word(key))).into()
}
