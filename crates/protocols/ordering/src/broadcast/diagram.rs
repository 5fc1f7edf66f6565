//! The space-time diagram of broadcasts and deliveries, with the intervals in which posts are held back.
//!
//! A post is a broadcast message. Its [`PostId`] consists of its sender and its sequence number at that sender. A node
//! holds a post back if it has received the post but may not deliver it yet.
//!
//! Each node has a lane. A row is a position along the lanes, in the direction of time.

use super::history::{Action, History};
use super::node::{Message, Post, PostId};
use super::{Broadcast, Order, properties};
use crate::space_time::{TraceEvent, TraceMessage, flights_where};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::cards::tone_of;
use consistory_protocol_api::blocks::conflict::{Contradiction, stated, worded};
use consistory_protocol_api::blocks::labels::{named, plain_label};
use consistory_protocol_api::blocks::why::{alive, names, node_text, nodes};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_scene::diagram::{Alert, CardDetail, Chip, Diagram, Gestures, LaneEvent, SpaceTime, Stroke};
use consistory_scene::{Arg, Text, Tone, text};
use std::rc::Rc;

/// Vector timestamps are shown only in clusters of at most this many nodes.
const VECTORS_MAX: u16 = 5;
/// The search for two nodes that deliver in different orders looks at this many of each node's latest deliveries.
const COMPARED_MAX: usize = 4;

type Event = TraceEvent<(Rc<Post>, Action)>;

impl Event {
    fn post(&self) -> &Post {
        &self.data.0
    }

    fn action(&self) -> &Action {
        &self.data.1
    }
}

fn history(world: &World<Broadcast>) -> &History {
    &world.monitor().history.0
}

fn name(world: &World<Broadcast>, post: PostId) -> Arg {
    Arg::Plain(history(world).name(post))
}

pub(super) fn diagram(cx: &DiagramContext<'_, Broadcast>) -> Diagram {
    let world = cx.world;
    let trace = &history(world).trace;
    let final_trace = &history(cx.end()).trace;
    let style = |&TraceMessage { data: (sender, _), .. }: &TraceMessage<PostId>| Stroke::thin(tone_of(sender)).into();
    let posts = flights_where(world, |message| matches!(message, Message::Post(_)));
    let mut lanes =
        trace.lanes(final_trace, cx, &posts, ["broadcast.diagram.crash", "broadcast.diagram.restart"], style);
    for event in trace.events() {
        let is_sent_here = |message: &TraceMessage<PostId>| (message.from, message.sent) == (event.node, event.row);
        // An event that resends a post is left out once the trace has forgotten all the messages that the event sent.
        if !matches!(event.action(), Action::Resent) || trace.messages().any(is_sent_here) {
            lanes.event(lane_event(world, event));
        }
    }
    for id in nodes(world) {
        add_waits(world, id, &mut lanes);
    }
    if world.config().scripted {
        // The user can make a node broadcast by dragging from its lane. `{from}` stands for that node.
        lanes.accept(Gestures::new("broadcast {from}", Text::key("broadcast.diagram.gestures")));
    }
    let note = cx.selected.into_iter().chain(nodes(world)).find_map(|id| waiting_note(world, id));
    // Acknowledgements are usually drawn as small dots. With total order, however, a held-back post waits for
    // acknowledgements, so they are then drawn in full.
    let needs_acks = world.config().order == Order::Total && note.is_some();
    let minor_acks =
        if needs_acks { Vec::new() } else { flights_where(world, |message| matches!(message, Message::Ack(..))) };
    let note = note.or_else(|| order_note(world)).unwrap_or_else(|| progress_note(world));
    Diagram::new(lanes).cards(CardDetail::Name).receding(minor_acks).note(note)
}

/// Formats a post's name and the timestamp by which it is ordered.
fn name_and_timestamp(world: &World<Broadcast>, post: &Post) -> String {
    let name = history(world).name(post.id());
    timestamp(world, post).map_or(name.clone(), |timestamp| format!("{name} {timestamp}"))
}

/// Formats the timestamp that orders a post: its sequence number, its vector, or its Lamport time (such as "L5").
fn timestamp(world: &World<Broadcast>, post: &Post) -> Option<String> {
    match world.config().order {
        Order::Fifo => Some(format!("#{}", post.number)),
        Order::Causal if world.node_count() <= VECTORS_MAX => {
            let mut vector = post.dependencies.clone();
            vector.raise(post.sender, post.number);
            Some(vector.text(world.node_count()))
        }
        Order::Total => Some(format!("L{}", post.time)),
        Order::Any | Order::Causal => None,
    }
}

/// Draws an event. The post's chip is solid where the post is delivered, so that the solid chips of a lane show that
/// node's order of delivery.
fn lane_event(world: &World<Broadcast>, event: &Event) -> LaneEvent {
    let (post, action) = &event.data;
    let name = Text::plain(history(world).name(post.id()));
    let tag = Text::plain(timestamp(world, post).unwrap_or_default());
    let chip = Chip::new(name.clone()).tone(tone_of(post.sender)).named(name).tag(tag);
    // Outside scripted runs, the label shows the client's operation that the post carries.
    let operation = (!world.config().scripted).then(|| Chip::from(post.op.caption()).tone(Tone::Client));
    match action {
        Action::Posted { is_held: false } => event.drawn(chip.solid()).remark(operation),
        Action::Posted { is_held: true } => event.drawn(chip.dashed()).remark(operation),
        Action::Held => event.drawn(chip.dashed()).remark(own_vector(world, event.node, post)),
        Action::Resent => event.drawn(chip.tag(Text::key("broadcast.diagram.resent"))),
        Action::Delivered => event.drawn(chip.solid().tag(Text::key("broadcast.diagram.delivered"))),
    }
}

/// Returns a label with a node's vector of delivered posts, if `post` is the first post that the node holds back.
fn own_vector(world: &World<Broadcast>, id: ProcessId, post: &Post) -> Option<Chip> {
    let has_vectors = world.config().order == Order::Causal && world.node_count() <= VECTORS_MAX;
    if !has_vectors || first_held_back(world, id)?.0.id() != post.id() {
        return None;
    }
    let vector = Arg::Plain(world.disk(id)?.delivered_up_to.text(world.node_count()));
    Some(Chip::from(node_text("broadcast.diagram.has", id).with("vector", vector)).strong())
}

/// Draws the intervals in which a node holds back a post. Each interval is labelled with what the post waits for.
fn add_waits(world: &World<Broadcast>, id: ProcessId, lanes: &mut SpaceTime) {
    let trace = &history(world).trace;
    // Intervals must not overlap on the lane, so each interval starts no earlier than the previous interval's end.
    let mut previous_end = 0;
    for event in trace.events().filter(|event| event.node == id) {
        let (post, Action::Held | Action::Posted { is_held: true }) = &event.data else { continue };
        let delivery_row = deliveries(world, id, post.id()).last().map(|delivery| delivery.row);
        let is_delivered = delivery_row.is_some();
        let end = delivery_row.unwrap_or(trace.present()) + 1;
        // An overlapping interval is left out if its post has been delivered, or if the previous interval covers it
        // completely. Any other overlapping interval is shortened.
        let overlaps_previous = event.row < previous_end;
        if overlaps_previous && (is_delivered || end <= previous_end) {
            continue;
        }
        let key = if is_delivered { "broadcast.diagram.waited" } else { "broadcast.diagram.waiting" };
        let text = match awaited(world, id, post, delivery_row) {
            Some(awaited) => text!(key, missing = awaited),
            None => Text::key("broadcast.diagram.held"),
        };
        let label = Chip::from(text.with("post", name(world, post.id()))).tone(tone_of(post.sender)).strong();
        lanes.wait(id.index(), event.row.max(previous_end)..end, if is_delivered { label } else { label.solid() });
        previous_end = end;
    }
}

/// Names what a post waits for at node `id`, or what it waited for there. `delivery_row` is the row in which the node
/// delivered the post, or `None` while the post is still held back.
fn awaited(world: &World<Broadcast>, id: ProcessId, post: &Post, delivery_row: Option<u64>) -> Option<Arg> {
    let order = world.config().order;
    let is_awaited =
        |peer: &ProcessId| *peer != id && world.node(id).is_some_and(|node| node.waits_for(order, post, *peer));
    let peers: Vec<ProcessId> = nodes(world).filter(is_awaited).collect();
    match delivery_row {
        // Under total order, the post waited for acknowledgements, which the trace does not record.
        Some(_) if order == Order::Total => None,
        // The post waited for its predecessors. Name the last predecessor that this node handled before the delivery.
        Some(row) => {
            let mut earlier = history(world).trace.events().filter(|cause| cause.node == id && cause.row < row);
            earlier.rfind(|cause| must_precede(order, cause.post(), post)).map(|cause| name(world, cause.post().id()))
        }
        // The post waits for acknowledgements. Name the peers that have yet to acknowledge it.
        None if order == Order::Total => (!peers.is_empty()).then(|| names(world, &peers)),
        // The post waits for its predecessors. Name a missing predecessor.
        None => peers.first().map(|peer| name(world, next_from(world, id, *peer))),
    }
}

/// Returns whether FIFO or causal order puts one post before another.
fn must_precede(order: Order, earlier: &Post, later: &Post) -> bool {
    if earlier.sender == later.sender {
        return earlier.number < later.number;
    }
    order == Order::Causal && earlier.number <= later.dependencies.get(earlier.sender)
}

fn deliveries(world: &World<Broadcast>, node: ProcessId, post: PostId) -> impl Iterator<Item = &Event> {
    let is_delivery = |action: &Action| matches!(action, Action::Delivered | Action::Posted { is_held: false });
    let events = history(world).trace.events();
    events.filter(move |event| event.node == node && event.post().id() == post && is_delivery(event.action()))
}

/// Returns a running node's first held-back post, and the peers whose messages that post waits for.
fn first_held_back(world: &World<Broadcast>, id: ProcessId) -> Option<(&Post, Vec<ProcessId>)> {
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

/// Says why a node holds back a post.
fn waiting_note(world: &World<Broadcast>, id: ProcessId) -> Option<Text> {
    let (post, peers) = first_held_back(world, id)?;
    let missing = name(world, next_from(world, id, *peers.first()?));
    let (sender, stamp, post) = (post.sender, post.time, name(world, post.id()));
    Some(match world.config().order {
        Order::Any | Order::Fifo => text!("broadcast.diagram.waits.fifo", node = id, post, missing, sender),
        Order::Causal => text!("broadcast.diagram.waits.causal", node = id, post, missing, sender),
        Order::Total => text!("broadcast.diagram.waits.total", node = id, post, nodes = names(world, &peers), stamp),
    })
}

/// Finds two posts that the two sequences have in opposite orders. The pair is returned in the order of `one`.
fn inversion(one: &[PostId], other: &[PostId]) -> Option<(PostId, PostId)> {
    let position_in_other = |post: &PostId| other.iter().position(|candidate| candidate == post);
    let shared: Vec<(PostId, usize)> = one.iter().filter_map(|post| Some((*post, position_in_other(post)?))).collect();
    let [(first, _), (second, _)] = shared.array_windows().find(|[(_, earlier), (_, later)]| earlier > later)?;
    Some((*first, *second))
}

/// Names two nodes that have recently delivered two posts in opposite orders.
fn order_note(world: &World<Broadcast>) -> Option<Text> {
    let sequences: Vec<_> = nodes(world).map(|id| (id, last_delivered(world, id))).collect();
    for (id, sequence) in &sequences {
        for (peer, peer_sequence) in &sequences {
            if let Some((first, second)) = inversion(sequence, peer_sequence) {
                let text = node_text("broadcast.diagram.differ", *id).with("peer", Arg::Process(*peer));
                return Some(text.with("first", name(world, first)).with("second", name(world, second)));
            }
        }
    }
    None
}

/// Names a post that has yet to reach a node, or says that there is none.
fn progress_note(world: &World<Broadcast>) -> Text {
    let outstanding = alive(world).find_map(|(id, node)| {
        // A sender counts its own posts as received, so its own count tells which posts exist.
        let was_posted = |&(sender, number): &PostId| {
            world.disk(sender).is_some_and(|disk| disk.received.counts().get(sender) >= number)
        };
        // For each sender, the first post that this node has not received.
        let mut next_posts = nodes(world).map(|sender| (sender, node.durable.received.counts().get(sender) + 1));
        let post = next_posts.find(was_posted)?;
        Some(node_text("broadcast.diagram.outstanding", id).with("post", name(world, post)))
    });
    let key = if history(world).count == 0 { "broadcast.diagram.idle" } else { "broadcast.diagram.agreed" };
    outstanding.unwrap_or_else(|| Text::key(key))
}

pub(super) fn message_label(world: &World<Broadcast>, message: &Message) -> Option<Text> {
    Some(match message {
        Message::Post(post) => plain_label(name_and_timestamp(world, post)),
        Message::Ack(_, time) if world.config().order == Order::Total => named("Ack", format_args!("L{time}")),
        Message::Ack(received, _) => named("Ack", received.text(world.node_count())),
        Message::Command => return None,
    })
}

pub(super) fn violation(world: &World<Broadcast>, violation: &Violation) -> Option<Alert> {
    let monitor = world.monitor();
    let node = *violation.nodes.first()?;
    let alert = |sentence: Text, post| {
        Alert::new(sentence.with("post", name(world, post))).marking(deliveries(world, node, post).map(Event::key))
    };
    Some(match violation.property {
        properties::AT_MOST_ONCE => alert(node_text("broadcast.diagram.twice", node), monitor.repeated.0?).between(
            "broadcast.conflict.twice",
            worded("broadcast.conflict.broadcast", "conflict.once"),
            worded("broadcast.conflict.delivered", "conflict.twice"),
        ),
        properties::CHOSEN_ORDER => {
            // The node has delivered `post`, although `skipped` was due first.
            let (post, skipped, order) = monitor.premature.0?;
            let key = if order == Order::Total { "broadcast.diagram.diverges" } else { "broadcast.diagram.premature" };
            let first_event_of_skipped = history(world).trace.events().find(|event| event.post().id() == skipped);
            let (skipped_sender, _) = skipped;
            let alert = alert(text!(key, node, skipped = name(world, skipped)), post);
            alert.contrasting(first_event_of_skipped.map(Event::key)).despite(
                "broadcast.conflict.premature",
                stated("broadcast.conflict.due", "skipped").tone(tone_of(skipped_sender)),
                stated("broadcast.conflict.delivers", "post"),
            )
        }
        _ => return None,
    })
}
