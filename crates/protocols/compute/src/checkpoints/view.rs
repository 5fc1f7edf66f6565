//! Renders each node's step and checkpoints, the job's progress, and efficiency by checkpoint interval.

use super::node::{Durable, Message, Node, Task, Timer};
use super::{Checkpoints, diagram, phases, why};
use consistory_kernel::{ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::{count_badge, plain_card, timer_arc};
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::blocks::numbers::{permille, round_to_u64, to_f64};
use consistory_protocol_api::blocks::why::{node_text, nodes, obstacle};
use consistory_protocol_api::capabilities::{DiagramOptions, Narration};
use consistory_protocol_api::internal::axes;
use consistory_protocol_api::internal::timeline_diagram::REDRAW_INTERVAL;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::Situation;
use consistory_protocol_api::{Glyph, Render, forward, metrics};
use consistory_scene::diagram::Chart;
use consistory_scene::{Board, Card, Cell, Curve, Emphasis, QuorumProgress, Strip, Text, Tone, Widget};
use std::rc::Rc;

impl Render for Checkpoints {
    const NARRATION: Narration<Self> = Narration { data: why::data, situation, ..Narration::DECISIONS };
    const DIAGRAM_OPTIONS: DiagramOptions<Self> = DiagramOptions {
        redraw_interval: REDRAW_INTERVAL,
        optional_details: &[diagram::CHART],
        ..DiagramOptions::DEFAULT
    };
    const BOARD_TITLE: Option<&'static str> = Some("checkpoints.held");

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let (role, tone) = if node.state.is_none() && node.task.is_none() {
            ("checkpoints.role.lost", Tone::Bad)
        } else {
            look(node.task)
        };
        let total = world.node_count() - 1;
        let have = u16::try_from(node.done.len()).unwrap_or(total);
        let is_master = id == MASTER;
        let (role, emphasis) =
            if is_master { ("checkpoints.role.master", Emphasis::Strong) } else { (role, Emphasis::Plain) };
        Card {
            tone: if is_master { Tone::Neutral } else { tone },
            badge: node.state.map_or(Text::plain(""), |(step, _)| count_badge("checkpoints.step", step)),
            strip: Some(strip(&node.durable, phases::saved(world))),
            timer: timer_arc(world, id, Timer::Finish, "checkpoints.timer"),
            dots: is_master.then_some(QuorumProgress { have, quorum: total, total }),
            ..plain_card(world, id, role, emphasis)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Retry => "kernel.timer.retry",
            Timer::Finish => "checkpoints.timer",
            Timer::Fail => "checkpoints.timer.fail",
        }))
    }

    fn stored(disk: &Rc<Durable>) -> Option<Strip> {
        Some(strip(disk, 0))
    }

    forward!(diagram::{diagram, violation});
    forward!(message_label => |_, message| diagram::message_label(message));

    fn glyph(message: &Message) -> Glyph {
        let tone = if let Message::Assign(_, task) = message { look(Some(*task)).1 } else { Tone::Neutral };
        message.look().glyph(message.sign(), tone)
    }

    fn curve(world: &World<Self>, _: Time) -> Option<Curve> {
        Some(world.monitor().curve.curve(Text::key("checkpoints.says.steps"), None))
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let widgets = chart(world).into_iter().chain([metrics::widget(world)]);
        Some(metrics::board("checkpoints.says.board", widgets.collect()))
    }
}

fn situation(world: &World<Checkpoints>) -> Option<Situation> {
    let missing = nodes(world).filter(|id| obstacle(world, MASTER, *id).is_some()).collect();
    Situation::of("stalled", missing, node_text("checkpoints.step.stalled", MASTER))
}

fn look(task: Option<Task>) -> (&'static str, Tone) {
    match task {
        Some(Task::Compute(_)) => ("checkpoints.role.computes", Tone::Epoch(1)),
        Some(Task::Save { .. }) => ("checkpoints.role.saves", Tone::Good),
        Some(Task::Restore(_)) => ("checkpoints.role.restores", Tone::Bad),
        None => ("checkpoints.role.waits", Tone::Neutral),
    }
}

fn strip(durable: &Durable, complete: u32) -> Strip {
    let cell = |step: u32| Cell::new(step.to_string(), Tone::Good, count_badge("checkpoints.step", step));
    let cells = durable.states.keys().map(|step| Cell { committed: *step <= complete, ..cell(*step) });
    Strip::last("checkpoints.cells", cells)
}

pub(super) fn useful_fraction(world: &World<Checkpoints>) -> Option<u64> {
    permille(u64::from(world.monitor().step) * world.config().work, world.time())
}

/// Returns the mean time between failures of the whole job.
fn job_mtbf(world: &World<Checkpoints>) -> Option<f64> {
    (world.config().mtbf > 0).then(|| to_f64(world.config().mtbf) / f64::from(world.node_count() - 1))
}

/// Returns Young's optimal checkpoint interval, √(2 · cost · MTBF), in steps.
pub(super) fn young_interval(world: &World<Checkpoints>) -> Option<u64> {
    let interval = libm::sqrt(2.0 * to_f64(world.config().cost) * job_mtbf(world)?);
    Some(round_to_u64(interval / to_f64(world.config().work)).max(1))
}

/// Returns the expected share of useful time, in thousandths, with a checkpoint after every `steps` steps.
pub(super) fn expected_useful_fraction(world: &World<Checkpoints>, steps: u64) -> Option<u64> {
    let work = steps * world.config().work;
    let job_mtbf = job_mtbf(world)?;
    let failures = libm::exp(to_f64(work + world.config().cost) / job_mtbf) - 1.0;
    Some(round_to_u64(1_000.0 * to_f64(work) / job_mtbf / failures))
}

fn chart(world: &World<Checkpoints>) -> Option<Widget> {
    let config = world.config();
    let right = axes::end((4 * young_interval(world)?).max(config.every.into()));
    let mut chart =
        Chart::new("chart", Text::key("checkpoints.says.chart"), (right, 1_000), [axes::count, axes::share]);
    let expected = |steps: u64| Some((steps, expected_useful_fraction(world, steps)?));
    chart.line(axes::theory(), (1..=40).filter_map(|part| expected((right * part).div_ceil(40))));
    chart.dot(axes::MEASURED, (config.every.into(), useful_fraction(world)?));
    Some(chart.into_widget())
}
