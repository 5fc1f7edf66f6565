//! Renders the server queues, and the measured response time distribution beside the theoretical one.

use super::balancer::Backend;
use super::breaker::BreakerState;
use super::node::{BALANCER, Job, Message, Node, Timer, USERS};
use super::server::Server;
use super::{LoadBalancing, diagram, theory};
use consistory_kernel::{MS, ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::{arc, count_badge, field, plain_card, text_field};
use consistory_protocol_api::blocks::numbers::{permille, saturating_u32};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::{LargeCluster, Narration};
use consistory_protocol_api::internal::axes;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::{Glyph, Render, forward, metrics};
use consistory_scene::diagram::{Chart, Stroke};
use consistory_scene::{
    Bar, BarChart, Board, Card, Cell, Curve, Emphasis, Field, NodeGlyph, NodeStyle, Sign, Strip, Text, Tone, Widget,
    text,
};
use core::cmp::Reverse;

/// The greatest length of a queue that is not drawn as a warning.
const QUEUE_SHORT: usize = 3;
/// The step in which the scale of the queues' chart grows, so that it seldom changes.
const QUEUE_SCALE: u32 = 30;

impl Render for LoadBalancing {
    const NARRATION: Narration<Self> = Narration { data: requests, ..Narration::DECISIONS };
    const BOARD_TITLE: Option<&'static str> = Some("load-balancing.held");
    const LARGE_CLUSTER: LargeCluster<Self> = LargeCluster {
        looks: &[
            NodeStyle { says: "load-balancing.role.idle", tone: Tone::Muted, sign: NodeGlyph::Point },
            NodeStyle { says: "load-balancing.role.busy", tone: Tone::Epoch(1), sign: NodeGlyph::Small },
            NodeStyle { says: "load-balancing.look.some", tone: Tone::Epoch(1), sign: NodeGlyph::Hollow },
            NodeStyle { says: "load-balancing.look.many", tone: Tone::Warning, sign: NodeGlyph::Full },
            NodeStyle { says: "load-balancing.look.other", tone: Tone::Client, sign: NodeGlyph::Full },
        ],
        look_of,
        bar_chart,
        ..LargeCluster::DEFAULT
    };

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        match node {
            Node::Users(users) => {
                let (role, emphasis) = match users.breaker.state {
                    BreakerState::Closed => ("load-balancing.role.users", Emphasis::Plain),
                    BreakerState::Open => ("load-balancing.role.tripped", Emphasis::Tentative),
                    BreakerState::HalfOpen | BreakerState::AwaitingTrial => {
                        ("load-balancing.role.half_open", Emphasis::Tentative)
                    }
                };
                Card {
                    fields: vec![field("load-balancing.open", users.open.len())],
                    ..plain_card(world, id, role, emphasis)
                }
            }
            Node::Balancer(balancer) => Card {
                fields: vec![field("load-balancing.usable", balancer.usable.len())],
                ..plain_card(world, id, "load-balancing.role.balancer", Emphasis::Strong)
            },
            Node::Server(server) => server_card(world, id, server),
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Arrival => "load-balancing.timer.arrival",
            Timer::Deadline => "kernel.timer.timeout",
            Timer::Breaker | Timer::Return(_) => "kernel.timer.wait",
            Timer::Checks | Timer::Loads => "kernel.timer.periodic",
            Timer::Finish(_) => "load-balancing.timer",
        }))
    }

    fn glyph(message: &Message) -> Glyph {
        let (sign, tone) = match message {
            Message::Request(job) => (Sign::None, tone(job)),
            Message::Response { is_success: false, .. } => (Sign::Minus, Tone::Bad),
            Message::Response { is_success: true, .. } | Message::Healthy(_) => (Sign::Plus, Tone::Muted),
            _ => (Sign::None, Tone::Muted),
        };
        message.look().glyph(sign, tone)
    }

    forward!(diagram::{diagram, violation});
    forward!(message_label => |_, message| diagram::message_label(message));

    fn message_fields(message: &Message) -> Vec<Field> {
        let Message::Request(job) = message else { return Vec::new() };
        let service = text_field("load-balancing.parameter.service", axes::time(job.work));
        vec![service, field("load-balancing.says.attempt", job.attempt.1)]
    }

    fn curve(world: &World<Self>, _: Time) -> Option<Curve> {
        Some(world.monitor().curve.curve(Text::key("load-balancing.says.waiting"), None))
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let offers = [
            ("load-balancing.says.burst", "burst 50"),
            ("load-balancing.says.halve", "speed n1 50%"),
            ("load-balancing.says.restore", "speed n1 100%"),
            ("load-balancing.says.weight", "weight n1 50%"),
        ];
        let offers = Widget::Offers(offers.map(|(name, statement)| (name, statement.into())).into());
        let widgets = [Some(offers), times(world), Some(metrics::widget(world))];
        Some(metrics::board("load-balancing.says.board", widgets.into_iter().flatten().collect()))
    }
}

/// Counts the requests by outcome, and says where the unanswered ones are.
fn requests(world: &World<LoadBalancing>) -> Option<Text> {
    let (monitor, config) = (world.monitor(), world.config());
    let open = world.node(USERS)?.users()?.open.len();
    let (good, failed, queued) = (monitor.times.count(), monitor.failed, monitor.waiting);
    let text = text!("load-balancing.end.requests", good, failed, open, queued);
    let held =
        alive(world).filter_map(|(_, node)| node.server()).map(|server| server.queue.len() + server.serving.len());
    let messages = world.flights().filter_map(|flight| flight.body.message());
    let in_flight = messages.filter(|message| matches!(message.get(), Message::Request(_) | Message::Response { .. }));
    let lost = open.saturating_sub(held.sum::<usize>() + in_flight.count());
    let is_unnoticed = lost > 0 && config.timeout == 0 && config.hedge == 0;
    Some(if is_unnoticed { text!("load-balancing.end.lost", text, lost) } else { text })
}

fn look_of(_: &World<LoadBalancing>, _: ProcessId, node: &Node) -> u8 {
    // The result is an index into `LOOKS`.
    let Some(server) = node.server() else { return 4 };
    match server.queue.len() {
        0 if server.serving.is_empty() => 0,
        0 => 1,
        1..=QUEUE_SHORT => 2,
        _ => 3,
    }
}

fn bar_chart(world: &World<LoadBalancing>) -> Option<BarChart> {
    let bar = |(id, node): (ProcessId, &Node)| {
        let length = node.server()?.queue.len();
        Some(Bar::new(id, saturating_u32(length), if length > QUEUE_SHORT { Tone::Warning } else { Tone::Epoch(1) }))
    };
    let mut bars: Vec<Bar> = alive(world).filter_map(bar).collect();
    bars.sort_by_key(|bar| Reverse(bar.value));
    let scale = bars.first()?.value.max(1).next_multiple_of(QUEUE_SCALE);
    let title = Text::key("load-balancing.chart.queued");
    let axis = Text::key("load-balancing.chart.servers");
    Some(BarChart::new(title, axis, bars, scale))
}

pub(super) fn backend(world: &World<LoadBalancing>, id: ProcessId) -> Option<&Backend> {
    world.node(BALANCER)?.balancer()?.backends.get(id.index())
}

pub(super) fn tone(job: &Job) -> Tone {
    if job.attempt.1 > 1 { Tone::Warning } else { Tone::Epoch(1) }
}

fn server_card(world: &World<LoadBalancing>, id: ProcessId, server: &Server) -> Card {
    let cell = |job: &Job| Cell::new((job.work / MS).to_string(), tone(job), axes::time(job.work));
    let running = server.serving.values().map(|running| cell(&running.job));
    let cells = running.chain(server.queue.iter().map(|(job, _)| cell(job).uncommitted()));
    let mut strip =
        Strip::queue("load-balancing.cells", cells.take(Strip::CELLS_MAX as usize).collect::<Vec<_>>().into_iter());
    strip.hidden = saturating_u32(server.serving.len() + server.queue.len() - strip.cells.len());
    let (role, emphasis) = if backend(world, id).is_some_and(Backend::is_out_of_service) {
        ("load-balancing.role.out", Emphasis::Tentative)
    } else if server.serving.is_empty() {
        ("load-balancing.role.idle", Emphasis::Plain)
    } else {
        ("load-balancing.role.busy", Emphasis::Plain)
    };
    let mean = world.config().mean();
    let speed = (server.speed != 100).then(|| field("load-balancing.speed", format!("{}%", server.speed)));
    let is_long = server.queue.len() > QUEUE_SHORT && emphasis == Emphasis::Plain;
    let height = |job: &Job| saturating_u32(job.work * 1_000 / (mean * u64::from(server.speed))).clamp(1, 1_000);
    // Only the balancer knows how many requests it has assigned.
    let sent = backend(world, id).filter(|_| !world.is_node_view()).map(|backend| backend.sent);
    Card {
        badge: count_badge("load-balancing.queue", server.queue.len()),
        tone: if is_long { Tone::Warning } else { Tone::Neutral },
        strip: Some(strip),
        pile: server.queue.iter().take(200).map(|(job, _)| height(job)).collect(),
        timer: world.timers(id).first().map(|armed| arc("load-balancing.timer", armed)),
        fields: sent.map(|sent| field("load-balancing.sent", sent)).into_iter().chain(speed).collect(),
        ..plain_card(world, id, role, emphasis)
    }
}

fn times(world: &World<LoadBalancing>) -> Option<Widget> {
    let times = &world.monitor().times;
    let has_theory = theory::expected(world).is_some();
    let says = if has_theory { "load-balancing.says.chart_theory" } else { "load-balancing.says.chart" };
    let right = axes::end(times.percentile(99)?);
    let mut chart = Chart::new("chart", Text::key(says), (right, 1_000), [axes::time, axes::share]);
    let samples = (0..=40).map(|step| right * step / 40);
    chart.line(axes::theory(), samples.filter_map(|time| Some((time, theory::response_time_cdf(world, time)?))));
    let all = times.count() + world.monitor().failed + world.monitor().open.len() as u64;
    let first = times.buckets().take(1).map(|(time, _)| (time, 0));
    let measured = first.chain(times.buckets()).scan(0, |below, (time, count)| {
        *below += count;
        Some((time, permille(*below, all)?))
    });
    chart.line(Stroke::thick(axes::MEASURED), measured);
    Some(chart.into_widget())
}
