//! Renders how close each node is to declaring a peer dead, and the growth of φ.

use super::node::{Message, Node, PeerState, Timer};
use super::{Heartbeats, Method, diagram};
use crate::detection;
use consistory_kernel::{MS, ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::timer_arc;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::blocks::why::{alive, local_time, node_text};
use consistory_protocol_api::capabilities::{DiagramOptions, Narration};
use consistory_protocol_api::internal::axes;
use consistory_protocol_api::internal::timeline_diagram::REDRAW_INTERVAL;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::{Glyph, Render, forward};
use consistory_scene::diagram::{Chart, Stroke};
use consistory_scene::{Arg, Board, Card, Field, Gauge, Sign, Text, Widget, text};

impl Render for Heartbeats {
    const NARRATION: Narration<Self> = Narration { data: detection::summary, ..Narration::DECISIONS };
    const DIAGRAM_OPTIONS: DiagramOptions<Self> =
        DiagramOptions { redraw_interval: REDRAW_INTERVAL, ..DiagramOptions::DEFAULT };
    const BOARD_TITLE: Option<&'static str> = detection::BOARD_TITLE;

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let gauge = |(peer, state): (&ProcessId, &PeerState)| {
            let config = world.config();
            let silence = local_time(world, id).saturating_sub(state.last_heartbeat_at);
            let (have, mark, says) = match config.detector {
                Method::Timeout => {
                    let time = Arg::Time(silence / MS * MS);
                    (silence, config.timeout, text!("heartbeats.silent", node = peer, time))
                }
                Method::Phi => {
                    let have = state.arrivals.phi(config, silence);
                    let phi = format!("{}.{}", have / 1_000, have % 1_000 / 100);
                    (have, 1_000 * u64::from(config.threshold), text!("heartbeats.phi", node = peer, phi))
                }
            };
            Gauge { says, have: saturating_u32(have), mark: saturating_u32(mark), of: saturating_u32(mark * 5 / 4) }
        };
        Card {
            gauge: node.peers.iter().min_by_key(|(_, state)| state.last_heartbeat_at).map(gauge),
            timer: timer_arc(world, id, Timer::Heartbeat, "heartbeats.timer"),
            ..detection::card(world, id, node)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(match timer {
            Timer::Heartbeat => Text::key("heartbeats.timer"),
            Timer::Timeout(node) => text!("kernel.timer.timeout_for", node),
        })
    }

    forward!(diagram => diagram::diagram, violation => |_, violation| diagram::violation(violation));

    fn glyph(message: &Message) -> Glyph {
        message.look().glyph(Sign::None, diagram::HEARTBEAT)
    }

    fn node_fields(world: &World<Self>, _: ProcessId, node: &Node) -> Vec<Field> {
        let patience = |(peer, state): (&ProcessId, &PeerState)| Field {
            name: node_text("heartbeats.says.patience", *peer),
            value: axes::time(state.timeout(world.config())),
        };
        node.peers.iter().map(patience).collect()
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let chart = if world.config().detector == Method::Phi { phi_chart(world) } else { None };
        Some(detection::board(world, chart))
    }
}

/// Returns the observer, peer, detector state and duration of the longest current silence.
pub(super) fn longest_silence(world: &World<Heartbeats>) -> Option<(ProcessId, ProcessId, &PeerState, Time)> {
    let all = alive(world).flat_map(|(id, node)| {
        let now = local_time(world, id);
        node.peers.iter().map(move |(peer, state)| (id, *peer, state, now.saturating_sub(state.last_heartbeat_at)))
    });
    all.max_by_key(|(.., silence)| *silence)
}

fn phi_chart(world: &World<Heartbeats>) -> Option<Widget> {
    let (id, peer, state, silence) = longest_silence(world)?;
    let config = world.config();
    let end = state.timeout(config);
    let threshold = 1_000 * u64::from(config.threshold);
    let says = node_text("heartbeats.says.growth", id).with("other", Arg::Process(peer));
    let ends = (axes::end(end), axes::end((threshold + 2_000).next_multiple_of(2_000)));
    let mut chart = Chart::new("chart", says, ends, [axes::time, |phi| axes::count(phi / 1_000)]);
    chart.line(axes::theory(), [(0, threshold), (u64::MAX, threshold)]);
    for (style, until) in [(axes::theory(), end), (Stroke::thick(axes::MEASURED), silence.min(end))] {
        chart.line(style, (0..=40).map(|step| until * step / 40).map(|time| (time, state.arrivals.phi(config, time))));
    }
    Some(chart.into_widget())
}
