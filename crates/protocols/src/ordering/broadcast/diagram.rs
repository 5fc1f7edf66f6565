//! The space-time diagram of broadcasts and deliveries, and the hold-back queues with what they wait for.

use super::history::{Action, History};
use super::node::{Message, Post, PostId};
use super::{Broadcast, Order, properties};
use crate::ClientOp;
use crate::api::spec::names_of;
use crate::blocks::cards::tone_of;
use crate::blocks::labels::{named, plain_label};
use crate::blocks::why::{alive, names, node_text, nodes, number};
use crate::ordering::space_time::{Missing, TraceEvent, TraceMessage, arrange};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, Chip, Diagram, Gestures, Lanes, Stroke, Table};
use consistory_scene::{Arg, Text, Tone};
use std::rc::Rc;

/// The greatest number of nodes whose vectors fit beside the events.
const VECTORS_MAX: u16 = 3;
/// The greatest number of nodes for which the word "deliver" fits beside the events, in a wide and in a narrow view.
const WORDS_MAX: (u16, u16) = (5, 4);
/// The number of rows that the table of queues reserves at most.
const ROWS_MAX: u16 = 5;
/// The number of digits that fit into the table's column of deliveries.
const DELIVERED_WIDTH: usize = 9;
/// The number of each node's latest deliveries that the note compares.
const COMPARED_MAX: usize = 4;

type Event = TraceEvent<(Rc<Post>, Action)>;

fn history(world: &World<Broadcast>) -> &History {
    &world.monitor().history.0
}

fn name(world: &World<Broadcast>, post: PostId) -> Arg {
    Arg::Plain(history(world).name(post))
}

pub(super) fn diagram(world: &World<Broadcast>, selected: Option<ProcessId>) -> Diagram {
    let legend = Text::key(match world.config().order {
        Order::Fifo => "broadcast.diagram.legend.fifo",
        Order::Causal if world.node_count() <= VECTORS_MAX => "broadcast.diagram.legend.causal",
        Order::Total => "broadcast.diagram.legend.total",
        Order::Any | Order::Causal => "broadcast.diagram.legend.plain",
    });
    let note = selected.into_iter().chain(nodes(world)).find_map(|id| waiting_note(world, id));
    let note = note.or_else(|| order_note(world)).unwrap_or_else(|| progress_note(world));
    arrange(world, |is_wide| lanes(world, is_wide), queues(world), &legend).note(note)
}

/// Formats a post's name and the timestamp by which it is ordered.
fn stamped(world: &World<Broadcast>, post: &Post) -> String {
    let name = history(world).name(post.id());
    match world.config().order {
        Order::Fifo => format!("{name} #{}", post.number),
        Order::Causal if world.node_count() <= VECTORS_MAX => {
            let mut vector = post.dependencies.clone();
            vector.raise(post.sender, post.number);
            format!("{name} {}", vector.text(world.node_count()))
        }
        Order::Total => format!("{name} L{}", post.time),
        Order::Any | Order::Causal => name,
    }
}

fn label(world: &World<Broadcast>, event: &Event, is_wide: bool) -> Chip {
    let ((post, action), count) = (&event.data, world.node_count());
    let name = history(world).name(post.id());
    let with_post = |key, post: String| Chip::new(Text::key(key).with("post", Arg::Plain(post)));
    let chip = match action {
        Action::Posted { .. } => Chip::plain(stamped(world, post)).solid(),
        Action::Resent => with_post("broadcast.diagram.resend", name).bare(),
        Action::Held => with_post("broadcast.diagram.hold", if is_wide { stamped(world, post) } else { name }).dashed(),
        Action::Delivered(_) if count > if is_wide { WORDS_MAX.0 } else { WORDS_MAX.1 } => {
            Chip::plain(format!("✓{name}")).bare()
        }
        Action::Delivered(vector) => {
            let text = match world.config().order {
                _ if !is_wide || count > VECTORS_MAX => name,
                Order::Causal => format!("{name} {}", vector.text(count)),
                Order::Any | Order::Fifo | Order::Total => stamped(world, post),
            };
            with_post("broadcast.diagram.deliver", text).bare()
        }
    };
    chip.tone(tone_of(post.sender)).key(event.key()).title(post.op.label())
}

fn lanes(world: &World<Broadcast>, is_wide: bool) -> Lanes {
    let trace = &history(world).trace;
    let style = |message: &TraceMessage<PostId>| (Stroke::thin(tone_of(message.data.0)), None);
    let mut lanes = trace.lanes(world, Missing::Lost, ["broadcast.diagram.crash", "broadcast.diagram.restart"], style);
    for event in trace.events() {
        let (post, action) = &event.data;
        let is_sent_here = |message: &TraceMessage<PostId>| (message.from, message.sent) == (event.node, event.row);
        if matches!(action, Action::Resent) && !trace.messages().any(is_sent_here) {
            continue;
        }
        lanes.event(event.point(), tone_of(post.sender), Some(label(world, event, is_wide)));
        if matches!(action, Action::Held | Action::Posted { is_held: true }) {
            let end = delivery(world, event.node, post.id()).map_or(trace.present(), |delivery| delivery.row);
            let wait = Chip::new(Text::key("broadcast.diagram.held")).dashed().tone(tone_of(post.sender));
            lanes.span(event.node.index(), event.row..end.max(event.row), wait);
        }
    }
    if world.config().scripted {
        lanes.accept(Gestures::new("broadcast {from}", Text::key("broadcast.diagram.gestures")));
    }
    lanes
}

/// Returns the latest event in which a node delivered a post.
fn delivery(world: &World<Broadcast>, node: ProcessId, post: PostId) -> Option<&Event> {
    let is_delivery = |action: &Action| matches!(action, Action::Delivered(_) | Action::Posted { is_held: false });
    let mut events = history(world).trace.events();
    events.rfind(|event| (event.node, event.data.0.id()) == (node, post) && is_delivery(&event.data.1))
}

/// Returns a running node's first held-back post, and the peers from which it needs a message.
fn awaited(world: &World<Broadcast>, id: ProcessId) -> Option<(&Post, Vec<ProcessId>)> {
    let node = world.node(id)?;
    let post = node.durable.waiting.values().next()?;
    let peers = nodes(world).filter(|peer| *peer != id && node.waits_for(world.config().order, post, *peer));
    Some((post, peers.collect()))
}

/// Returns the next post of `sender` that a node has to deliver.
fn next_from(world: &World<Broadcast>, id: ProcessId, sender: ProcessId) -> PostId {
    (sender, world.disk(id).map_or(0, |disk| disk.delivered_up_to.get(sender)) + 1)
}

/// Returns the posts that a node has delivered last, the oldest first.
fn last_delivered(world: &World<Broadcast>, id: ProcessId) -> Vec<PostId> {
    let Some(disk) = world.disk(id) else { return Vec::new() };
    disk.delivered.iter_from(disk.delivered.len().saturating_sub(COMPARED_MAX)).map(|post| post.id()).collect()
}

/// Lists each node's latest deliveries, the head of its hold-back queue, and what that waits for.
fn queues(world: &World<Broadcast>) -> Block {
    let headings = ["broadcast.diagram.delivered", "broadcast.diagram.queue", "broadcast.diagram.awaited"];
    let mut table = Table::new("queues", [Text::plain("")].into_iter().chain(headings.map(Text::key)));
    let history = history(world);
    let none = || Chip::plain("–").bare().tone(Tone::Muted);
    let and_more = |first: String, count: usize| if count > 1 { format!("{first} +{}", count - 1) } else { first };
    for (id, disk) in nodes(world).filter_map(|id| Some((id, world.disk(id)?))) {
        let mut delivered: Vec<String> = last_delivered(world, id).into_iter().map(|post| history.name(post)).collect();
        let ellipsis = usize::from(disk.delivered.len() >= COMPARED_MAX);
        while delivered.len() > 1 && delivered.join(" ").len() + ellipsis >= DELIVERED_WIDTH {
            delivered.remove(0);
        }
        let earlier = if delivered.len() < disk.delivered.len() { "…" } else { "" };
        let delivered =
            (!delivered.is_empty()).then(|| Chip::plain(format!("{earlier}{}", delivered.join(" "))).bare());
        let queue = disk.waiting.values().next().map(|post| {
            Chip::plain(and_more(history.name(post.id()), disk.waiting.len())).dashed().tone(tone_of(post.sender))
        });
        let missing = awaited(world, id).and_then(|(_, peers)| {
            let first = *peers.first()?;
            let name = match world.config().order {
                Order::Total => names_of(world).name(first),
                Order::Any | Order::Fifo | Order::Causal => history.name(next_from(world, id, first)),
            };
            Some(Chip::plain(and_more(name, peers.len())).bare().strong().tone(tone_of(first)))
        });
        table.push([Some(id.into()), delivered, queue, missing].map(|cell| cell.unwrap_or_else(none)));
    }
    Block::of(table).height(world.node_count().min(ROWS_MAX))
}

/// Says why a node holds back a post.
fn waiting_note(world: &World<Broadcast>, id: ProcessId) -> Option<Text> {
    let (post, peers) = awaited(world, id)?;
    let about = |key| node_text(key, id).with("post", name(world, post.id()));
    let missing = name(world, next_from(world, id, *peers.first()?));
    let sender = Arg::Process(post.sender);
    Some(match world.config().order {
        Order::Any | Order::Fifo => {
            about("broadcast.diagram.waits.fifo").with("missing", missing).with("sender", sender)
        }
        Order::Causal => about("broadcast.diagram.waits.causal").with("missing", missing).with("sender", sender),
        Order::Total => {
            about("broadcast.diagram.waits.total").with("nodes", names(world, &peers)).with("stamp", number(post.time))
        }
    })
}

/// Names two nodes that have recently delivered two posts in opposite orders.
fn order_note(world: &World<Broadcast>) -> Option<Text> {
    let sequences: Vec<_> = nodes(world).map(|id| (id, last_delivered(world, id))).collect();
    let inversion = |own: &[PostId], other: &[PostId]| {
        let shared: Vec<_> =
            own.iter().filter_map(|post| Some((*post, other.iter().position(|one| one == post)?))).collect();
        shared.windows(2).find(|pair| pair[0].1 > pair[1].1).map(|pair| (pair[0].0, pair[1].0))
    };
    sequences.iter().find_map(|(id, own)| {
        let (peer, (first, second)) =
            sequences.iter().find_map(|(peer, other)| Some((*peer, inversion(own, other)?)))?;
        let text = node_text("broadcast.diagram.differ", *id).with("peer", Arg::Process(peer));
        Some(text.with("first", name(world, first)).with("second", name(world, second)))
    })
}

/// Names a post that has yet to reach a node, or says that there is none.
fn progress_note(world: &World<Broadcast>) -> Text {
    let outstanding = alive(world).find_map(|(id, node)| {
        let is_known =
            |post: &PostId| world.disk(post.0).is_some_and(|disk| disk.received.counts().get(post.0) >= post.1);
        let post =
            nodes(world).map(|sender| (sender, node.durable.received.counts().get(sender) + 1)).find(is_known)?;
        Some(node_text("broadcast.diagram.outstanding", id).with("post", name(world, post)))
    });
    let is_idle = history(world).count == 0;
    outstanding
        .unwrap_or_else(|| Text::key(if is_idle { "broadcast.diagram.idle" } else { "broadcast.diagram.agreed" }))
}

pub(super) fn message_label(world: &World<Broadcast>, message: &Message) -> Option<Text> {
    Some(match message {
        Message::Post(post) => plain_label(stamped(world, post)),
        Message::Ack(_, time) if world.config().order == Order::Total => named("Ack", format_args!("L{time}")),
        Message::Ack(received, _) => named("Ack", received.text(world.node_count())),
        Message::Command => return None,
    })
}

pub(super) fn violation(world: &World<Broadcast>, violation: &Violation) -> Option<Alert> {
    let (monitor, node) = (world.monitor(), *violation.nodes.first()?);
    let (sentence, post) = match violation.property {
        properties::AT_MOST_ONCE => (node_text("broadcast.diagram.twice", node), monitor.repeated.0?),
        properties::CHOSEN_ORDER => {
            let (post, skipped, order) = monitor.premature.0?;
            let key = if order == Order::Total { "broadcast.diagram.diverges" } else { "broadcast.diagram.premature" };
            (node_text(key, node).with("skipped", name(world, skipped)), post)
        }
        _ => return None,
    };
    Some(Alert::new(sentence.with("post", name(world, post))).marking(delivery(world, node, post).map(Event::key)))
}
