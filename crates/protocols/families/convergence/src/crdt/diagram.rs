//! The diagram of a CRDT: replicas that hold their state in its authors' colours, and messages that carry such state. What a
//! message will change is dashed.

use super::node::{Message, State};
use super::preview::{self, Notation, ReplicaView};
use super::{Crdt, Datatype, Mutant, ReplicationMode, properties};
use consistory_kernel::{Flight, ProcessId, Violation, World};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::cards::tone_of;
use consistory_protocol_api::blocks::labels::{named, shortened};
use consistory_protocol_api::blocks::why::{has_mutant, names, node_text, nodes, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::actors;
use consistory_protocol_api::internal::conflict::{Contradiction, stated};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Alert, Block, Callout, CardDetail, Chip, Diagram, Frame, Input, Label, Tiles};
use consistory_scene::figure::LABELLED_MESSAGES_MAX;
use consistory_scene::{Arg, Text, Tone};

/// The width of a card's content in digits: of two replicas, and of more.
pub(crate) const WIDE_CARD: u16 = 38;
pub(crate) const NARROW_CARD: u16 = 23;
/// The width of two cards side by side, in digits.
const WIDTH_MIN: u16 = 40;
/// The least height of a card's content, in lines.
const LINES: u16 = 3;
/// The least width of an editor beside a replica's name, in digits.
const EDITOR_WIDTH: u16 = 24;
/// The greatest number of listed tiles side by side. A phone has room for one less.
const LIST_SIDE: usize = 3;
/// A message with more new operations than this only counts them.
const OPERATIONS_MAX: usize = 4;

pub(super) fn diagram<D: Datatype>(cx: &DiagramContext<'_, Crdt<D>>) -> Diagram {
    let world = cx.world;
    let has_metadata = !has_mutant(world, Mutant::Naive);
    let notation = Notation { kind: world.config().kind, nodes: world.node_count(), has_metadata };
    let scale: Vec<&D> = nodes(world).flat_map(|id| [world, cx.end()].map(|at| Crdt::data(at, id))).flatten().collect();
    // Between two replicas there is room to show that a repeated state changes nothing. A repeated operation
    // matters only if it is applied again.
    let (prominent, routine): (Vec<_>, Vec<_>) = preview::messages(world).partition(|(flight, message)| {
        preview::has_news(world, flight.to, message)
            || notation.nodes == 2 && matches!(message, Message::State(_))
            || has_mutant(world, Mutant::AnyDelivery) && matches!(message, Message::Operations(_))
    });
    let labelled = prominent.into_iter().take(LABELLED_MESSAGES_MAX);
    let diagram = Diagram::new(Block::peers(nodes(world).map(|id| replica(world, id, &scale, &notation))))
        .cards(CardDetail::Name)
        .without_badges()
        .narrowest(WIDTH_MIN)
        .payloads(labelled.map(|(flight, message)| (flight.id, payload(world, flight, message, &notation))))
        .receding(routine.into_iter().map(|(flight, _)| flight.id))
        .callouts(nodes(world).filter_map(|id| buffered(world, id)))
        .note(note(world));
    match D::rows(cx) {
        Some(rows) => diagram.compared_as(rows),
        None => diagram,
    }
}

/// Returns the colour of an actor's updates.
pub(crate) fn author_tone(actor: ProcessId) -> Tone {
    tone_of(actors::node_of(actor))
}

/// Lists tiles on a card, and counts those without room. `when_empty` is a translation key.
pub(crate) fn tile_list(tiles: impl ExactSizeIterator<Item = Chip>, when_empty: &'static str) -> Block {
    let total = tiles.len();
    if total == 0 {
        // In a column, the label reserves lines as high as those of tiles.
        return Block::column([Label::new(Text::key(when_empty))]);
    }
    let first: Vec<_> = tiles.take(LIST_SIDE.pow(2)).collect();
    let list = |side: usize| {
        let shown = if total > side * side { side * side - 1 } else { total };
        let chips = first.iter().take(shown).cloned().chain((shown < total).then(|| Chip::more(total - shown)));
        Block::of(Tiles::new(chips.collect(), (shown - 1).isqrt() + 1))
    };
    Block::either(list(LIST_SIDE).width(NARROW_CARD), list(LIST_SIDE - 1))
}

fn value_key(id: ProcessId) -> String {
    format!("value/{}", id.0)
}

/// Returns the client that types into a replica, if the data type is a text: client i edits at replica i.
pub(super) fn typist<D: Datatype>(world: &World<Crdt<D>>, node: ProcessId) -> Option<ProcessId> {
    let client = ProcessId(world.node_count() + node.0);
    (world.client(client).is_some() && D::default().stretches().is_some()).then_some(client)
}

fn replica<D: Datatype>(world: &World<Crdt<D>>, id: ProcessId, scale: &[&D], notation: &Notation<D>) -> Frame {
    let empty = State::default();
    let state = world.disk(id).map_or(&empty, |disk| &*disk.state);
    let next = preview::next_state(world, id);
    let next = next.as_deref().unwrap_or(state);
    let latest = |state: &State<D>| {
        let updates = state.clock.counts().filter_map(|(source, count)| world.monitor().updates.get(source, count));
        updates.map(|update| &update.effect).collect()
    };
    let whole = preview::whole_state(world, id, next);
    let view = ReplicaView {
        key: format!("state/{}", id.0),
        now: &state.data,
        next: &next.data,
        whole: whole.as_ref().unwrap_or(&next.data),
        scale,
        latest: latest(state),
        next_latest: latest(next),
    };
    let content = D::draw(&view, notation).height(LINES);
    let is_merging = notation.nodes == 2
        && preview::messages(world)
            .any(|(flight, message)| flight.to == id && preview::will_join(world, flight, message));
    let rule = match withheld(world, id) {
        _ if is_merging => Label::heading(Text::key(D::rules(notation.kind)[0])),
        Some(lacking) => Label::heading(lacking).tone(Tone::Bad),
        None => Label::heading(Text::plain("")),
    };
    let has_rule = notation.nodes == 2 && world.config().ship != ReplicationMode::Operations;
    let content =
        if has_rule { Block::column([content.clone(), rule.key("rule").into()]).or_abridged(content) } else { content };
    let frame = Frame::card(
        id,
        if notation.nodes <= 2 {
            content.heights(LINES + 1, LINES).width(WIDE_CARD)
        } else {
            content.width(NARROW_CARD)
        },
    );
    let frame = if world.node(id).is_some() { frame.tone(tone_of(id)) } else { frame };
    let [value, next_value] = [view.now, view.next].map(|data| shortened(&data.headline(), 60));
    if typist(world, id).is_some() {
        let start = Text::plain(shortened(&value, 12));
        let input = Input::new(id, Label::large(Text::plain(value)).or_shorter(start).key(value_key(id)));
        return frame.headline(Block::of(input).width(EDITOR_WIDTH));
    }
    let is_settled = value == next_value && !is_merging;
    frame.value(value_key(id), Text::plain(if is_settled { value } else { format!("{value} → {next_value}") }))
}

fn payload<D: Datatype>(
    world: &World<Crdt<D>>,
    flight: &Flight,
    message: &Message<D>,
    notation: &Notation<D>,
) -> Vec<Chip> {
    match message {
        Message::State(state) | Message::Delta(state, _) => state.data.tiles(notation),
        Message::Operations(updates) => {
            // A retransmission repeats operations that its receiver will ignore.
            let applied = |source| world.disk(flight.to).map_or(0, |disk| disk.state.clock.get(source));
            let new: Vec<_> = updates.iter().filter(|update| update.number() > applied(update.source)).collect();
            let shown = if new.len() <= OPERATIONS_MAX { &new[..] } else { &[] };
            shown.iter().flat_map(|update| D::effect_tiles(update.applied_effect(), notation)).collect()
        }
        Message::Ack(..) | Message::SyncRequest(_) => Vec::new(),
    }
}

/// Points out the operations that a replica holds back.
fn buffered<D: Datatype>(world: &World<Crdt<D>>, id: ProcessId) -> Option<Callout> {
    let buffered = &world.node(id)?.buffered;
    let first = buffered.values().next()?;
    let text = |what| Text::key("crdt.diagram.buffered").with("ops", what);
    let count = text(number(buffered.len()));
    let full = if buffered.len() == 1 { text(operation(&first.op, 16)) } else { count.clone() };
    Some(Callout::new(id, full, count, author_tone(first.source)))
}

/// Names the updates that a partition keeps from a replica: those that no replica on its side has.
fn withheld<D: Datatype>(world: &World<Crdt<D>>, id: ProcessId) -> Option<Text> {
    let network = world.network();
    world.node(id).filter(|_| !network.groups().is_empty())?;
    let known = |source| {
        let reachable = nodes(world).filter(|other| *other == id || network.can_reach(*other, id));
        reachable.filter_map(|other| Some(world.disk(other)?.state.clock.get(source))).max().unwrap_or(0)
    };
    let updates = &world.monitor().updates;
    let numbers = |(source, count)| (known(source) + 1..=count).map(move |number| (source, number));
    let mut lacking = updates.counts().counts().flat_map(numbers);
    let (source, first) = lacking.next()?;
    let text = Text::key("crdt.diagram.lacks_one").with("update", operation(&updates.get(source, first)?.op, 16));
    Some(match lacking.count() {
        0 => text,
        more => Text { key: "crdt.diagram.lacks", ..text }.with("count", number(more + 1)),
    })
}

/// Says who is behind, followed by the data type's rule.
fn note<D: Datatype>(world: &World<Crdt<D>>) -> Text {
    if let Some(id) = nodes(world).find(|id| world.node(*id).is_some_and(|node| !node.buffered.is_empty())) {
        return node_text("crdt.diagram.waits", id);
    }
    let all = world.monitor().updates.counts();
    let is_behind = |id: &ProcessId| world.disk(*id).is_some_and(|disk| !disk.state.clock.covers(all));
    let behind: Vec<ProcessId> = nodes(world).filter(is_behind).collect();
    let key = match behind.len() {
        _ if all.total() == 0 => "crdt.diagram.no_updates",
        0 => "crdt.diagram.complete",
        1 => "crdt.diagram.one_behind",
        _ => "crdt.diagram.many_behind",
    };
    let rule = if has_mutant(world, Mutant::Naive) { "crdt.diagram.naive" } else { D::rules(world.config().kind)[1] };
    Text::key(key)
        .with("nodes", names(world, &behind))
        .with("count", number(behind.len()))
        .with("rule", Arg::Word(rule))
}

/// Returns an operation's caption, or the start of its statement if that has more than `length` characters.
fn operation(op: &impl ClientOp, length: usize) -> Arg {
    let statement = op.text();
    if statement.chars().count() > length {
        Arg::Plain(shortened(&statement, length))
    } else {
        Arg::Text(Box::new(op.caption()))
    }
}

pub(super) fn message_label<D: Datatype>(message: &Message<D>, nodes: u16) -> Text {
    let name = message.look().name;
    match message {
        Message::State(state) | Message::Delta(state, _) => named(name, state.data.summary(nodes)),
        Message::Operations(updates) => match &updates[..] {
            [update] => update.op.request_label(),
            _ => Text::key("crdt.diagram.operations").with("count", number(updates.len())),
        },
        Message::Ack(clock, _) | Message::SyncRequest(clock) => named(name, clock.text(nodes)),
    }
}

pub(super) fn violation<D: Datatype>(world: &World<Crdt<D>>, violation: &Violation) -> Option<Alert> {
    let value = |id: ProcessId| world.disk(id).map(|disk| disk.state.data.value());
    let reads = |argument, id| stated("crdt.conflict.reads", argument).at(id).shown_by(value_key(id));
    let (sentence, [own, other], subject, [expected, actual]) = match (violation.property, &violation.nodes[..]) {
        (properties::STRONG_CONVERGENCE, &[one, other]) => (
            node_text("crdt.diagram.diverged", one).with("other", Arg::Process(other)),
            [value(one)?, value(other)?],
            "crdt.conflict.diverged",
            // A hue stands for the author of an update, and neither value is the right one.
            [reads("value", one).tone(Tone::Neutral), reads("second", other).tone(Tone::Neutral)],
        ),
        (properties::EVERY_UPDATE_COUNTS, &[id]) => (
            node_text("crdt.diagram.wrong", id),
            [value(id)?, world.monitor().expected.get(id.index())?.1.data.value()],
            "crdt.conflict.wrong",
            [stated("crdt.conflict.expected", "second"), reads("value", id)],
        ),
        _ => return None,
    };
    let short = |value: &str| Arg::Plain(shortened(value, 16));
    let alert = Alert::new(sentence.with("value", short(&own)).with("second", short(&other)));
    let alert = alert.marking(violation.nodes.iter().map(|id| value_key(*id)));
    (own != other).then(|| alert.between(subject, expected, actual))
}
