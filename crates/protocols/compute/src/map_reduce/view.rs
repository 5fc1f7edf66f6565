//! Renders the master's task list, a timeline of attempts, and the most frequent words.

use super::job::CHARS_MAX;
use super::node::{Input, Message, Node, TaskOutcome, Timer};
use super::properties::Monitor;
use super::worker::Stage;
use super::{Config, MapReduce, diagram, why};
use consistory_kernel::{MS, ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::{count_badge, data_field, field, plain_card, timer_arc};
use consistory_protocol_api::blocks::control_nodes;
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::internal::axes;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::Goal;
use consistory_protocol_api::{Glyph, Render, forward, metrics};
use consistory_scene::diagram::{Chip, Table};
use consistory_scene::{Board, Card, Cell, Curve, Emphasis, Field, LineStyle, Plot, Strip, Text, Tone, Widget};
use core::cmp::Reverse;

impl Render for MapReduce {
    const NARRATION: Narration<Self> = Narration {
        data: why::data,
        goal: Some(Goal::new("finished", "map-reduce.step.reached", "map-reduce.step.pending")),
        ..Narration::DECISIONS
    };
    const BOARD_TITLE: Option<&'static str> = Some("map-reduce.held");

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let config = world.config();
        let cell = |task: u32, state| Cell::new(config.name(task).to_string(), tone(config, task), Text::key(state));
        match node {
            Node::Master(master) => {
                let all = config.maps + config.reduces;
                let left: Vec<u32> = (0..all).filter(|task| !master.is_done(config, *task)).collect();
                let state = |task: &u32| {
                    if master.running.values().any(|(attempt, _)| attempt.task == *task) {
                        cell(*task, "map-reduce.state.running")
                    } else {
                        cell(*task, "map-reduce.state.idle").uncommitted()
                    }
                };
                Card {
                    badge: count_badge("map-reduce.left", left.len()),
                    strip: Some(Strip::queue("map-reduce.tasks", left.iter().map(state))),
                    ..plain_card(world, id, "map-reduce.role.master", Emphasis::Strong)
                }
            }
            Node::Worker(worker) => {
                let role = match worker.stage {
                    Some(Stage::Mapping(_)) => "map-reduce.role.maps",
                    Some(Stage::Fetching { .. }) => "map-reduce.role.fetches",
                    Some(Stage::Reducing(_)) => "map-reduce.role.reduces",
                    Some(Stage::Ended(_)) => "map-reduce.role.reports",
                    None => "map-reduce.role.idle",
                };
                let task = worker.current_attempt().map(|attempt| attempt.task);
                let outputs = worker.outputs.keys().map(|task| cell(*task, "map-reduce.state.done"));
                let speed = (worker.speed != 100).then(|| field("map-reduce.speed", format!("{}%", worker.speed)));
                Card {
                    tone: task.map_or(Tone::Neutral, |task| diagram::task_tone(config, task)),
                    badge: Text::plain(task.map(|task| config.name(task).to_string()).unwrap_or_default()),
                    timer: timer_arc(world, id, Timer::Finish, "map-reduce.timer"),
                    strip: Some(Strip::last("map-reduce.outputs", outputs)),
                    fields: Vec::from_iter(speed),
                    ..plain_card(world, id, role, Emphasis::Plain)
                }
            }
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Tick => "kernel.timer.periodic",
            Timer::Finish => "map-reduce.timer",
        }))
    }

    fn glyph(message: &Message) -> Glyph {
        let tone = match message {
            Message::Heartbeat(_) | Message::Release(_) => Tone::Muted,
            Message::Assign(_, Input::Words(_))
            | Message::Done(_, TaskOutcome::Mapped)
            | Message::Submit(_)
            | Message::Speed(_) => Tone::Neutral,
            Message::Assign(attempt, _)
            | Message::Done(attempt, _)
            | Message::Fetch(attempt, _)
            | Message::Part(attempt, _) => diagram::reduce_tone(attempt.task),
        };
        message.look().glyph(message.sign(), tone)
    }

    forward!(diagram::{diagram, message_label, violation});

    fn message_fields(message: &Message) -> Vec<Field> {
        message.words().into_iter().take(8).map(|(word, count)| data_field(word, count)).collect()
    }

    fn curve(world: &World<Self>, _: Time) -> Option<Curve> {
        let tasks = world.config().maps + world.config().reduces;
        Some(world.monitor().curve.curve(Text::key("map-reduce.says.curve"), Some(tasks)))
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let paste = Widget::Paste { says: "map-reduce.says.paste", keyword: "job", most: CHARS_MAX };
        let offers = Widget::Offers(vec![
            ("map-reduce.says.slow", "speed n1 25%".into()),
            ("map-reduce.says.fast", "speed n1 100%".into()),
        ]);
        let widgets = [lanes(world), paste, metrics::widget(world), offers].into_iter().chain(output(world));
        Some(metrics::board("map-reduce.says.board", widgets.collect()))
    }
}

fn tone(config: &Config, task: u32) -> Tone {
    Tone::Epoch(if task < config.maps { 1 } else { 3 })
}

fn lanes(world: &World<MapReduce>) -> Widget {
    let Monitor { spans, started: (_, started), took, .. } = world.monitor();
    let span = took.unwrap_or(world.time() - started).max(1).next_multiple_of(100 * MS);
    let mut plot = Plot::new(Text::key("map-reduce.says.lanes"));
    let lane = control_nodes::lanes(&mut plot, world.node_count());
    plot.columns = (0..=2).map(|half| (half * Plot::SIDE / 2, axes::time(span * half / 2))).collect();
    for attempt_span in spans {
        let [left, right] = [attempt_span.started_at, attempt_span.ended_at.unwrap_or(world.time())]
            .map(|time| (time - started).min(span) * Plot::SIDE / span);
        let (top, bottom) = lane(attempt_span.worker);
        let style = if attempt_span.is_repeated { LineStyle::Dashed } else { LineStyle::Thick };
        let outline = [(left, top), (right, top), (right, bottom), (left, bottom), (left, top)];
        plot.line(style, tone(world.config(), attempt_span.attempt.task), &outline);
    }
    Widget::Plot(plot)
}

fn output(world: &World<MapReduce>) -> Option<Widget> {
    let mut most_frequent: Vec<_> = world.disk(MASTER)?.output.values().flat_map(|counts| counts.iter()).collect();
    most_frequent.sort_by_key(|(_, count)| Reverse(**count));
    most_frequent.truncate(10);
    let mut table = Table::new("output", []);
    for (word, count) in &most_frequent {
        table.push([Chip::plain(word), Chip::plain(count)]);
    }
    let headings = &["map-reduce.says.word", "map-reduce.says.count"];
    (!most_frequent.is_empty()).then(|| table.into_widget(Text::key("map-reduce.says.output"), headings))
}
