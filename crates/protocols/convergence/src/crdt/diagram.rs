//! The diagram of a CRDT: a card for each replica, and the messages between them. State is drawn as tiles, each in the
//! colour of the replica that made the update. A tile that a message in flight will change is dashed.
//!
//! Widths are measured in digits: one unit is the width of a digit.

use super::node::{Message, State};
use super::preview::{self, Notation, ReplicaView};
use super::{Crdt, Datatype, Mutant, ReplicationMode, properties};
use consistory_kernel::{Flight, ProcessId, Violation, World};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::cards::tone_of;
use consistory_protocol_api::blocks::conflict::{Contradiction, stated};
use consistory_protocol_api::blocks::labels::{named, shortened};
use consistory_protocol_api::blocks::why::{has_mutant, names, node_text, nodes, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::actors;
use consistory_protocol_api::internal::overlay_diagram::in_flight;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Alert, Block, Callout, CardDetail, Chip, Diagram, Frame, Input, Label, Tiles};
use consistory_scene::figure::LABELLED_MESSAGES_MAX;
use consistory_scene::{Arg, Cell, Text, Tone, text};

/// The width of a card's content in digits, if there are at most two replicas.
pub(crate) const WIDE_CARD: u16 = 38;
/// The width of a card's content in digits, if there are more replicas.
pub(crate) const NARROW_CARD: u16 = 23;
/// The least width of the whole diagram, in digits.
const WIDTH_MIN: u16 = 40;
/// The least height of a card's content, in lines.
const LINES: u16 = 3;
/// The least width of an editor beside a replica's name, in digits.
const EDITOR_WIDTH: u16 = 24;
/// The greatest number of rows and of columns in a [`tile_list`]. On a phone, the limit is `LIST_SIDE - 1`.
const LIST_SIDE: usize = 3;
/// If a message has more new operations than this, it shows their number instead of their tiles.
const OPERATIONS_MAX: usize = 4;
/// The greatest number of characters of a replica's value on its card.
const HEADLINE_LENGTH_MAX: usize = 60;
/// The greatest number of characters of a value in an editor that is short of room.
const EDITOR_LENGTH_MAX: usize = 12;
/// The greatest number of characters of an operation or a value that a sentence quotes.
const QUOTE_LENGTH_MAX: usize = 16;

pub(super) fn diagram<D: Datatype>(cx: &DiagramContext<'_, Crdt<D>>) -> Diagram {
    let world = cx.world;
    let has_metadata = !has_mutant(world, Mutant::Naive);
    let notation = Notation { kind: world.config().kind, nodes: world.node_count(), has_metadata };
    // All cards are drawn to the same scale, so that the replicas can be compared by eye. The scale must fit
    // every replica's state, both now and at the end of the run.
    let states_of = |id| [Crdt::data(world, id), Crdt::data(cx.end(), id)];
    let states_to_fit: Vec<&D> = nodes(world).flat_map(states_of).flatten().collect();
    // A message is prominent if it brings its receiver a new update. Two kinds of message are always prominent:
    // - a state sent between only two replicas, to show that merging a state again changes nothing;
    // - an operation under the mutant `AnyDelivery`, because the receiver applies even duplicates.
    let (prominent, routine): (Vec<_>, Vec<_>) = in_flight(world).partition(|(flight, message)| {
        preview::has_news(world, flight.to, message)
            || (notation.nodes == 2 && matches!(message, Message::State(_)))
            || (has_mutant(world, Mutant::AnyDelivery) && matches!(message, Message::Operations(_)))
    });
    let labelled = prominent.into_iter().take(LABELLED_MESSAGES_MAX);
    let diagram = Diagram::new(Block::peers(nodes(world).map(|id| replica(world, id, &states_to_fit, &notation))))
        .cards(CardDetail::Name)
        .without_badges()
        .narrowest(WIDTH_MIN)
        .payloads(labelled.map(|(flight, message)| (flight.id, payload(world, flight, message, &notation))))
        .receding(routine.into_iter().map(|(flight, _)| flight.id))
        .callouts(nodes(world).filter_map(|id| buffered(world, id)))
        .note(note(world));
    // A key-value store can also be drawn as rows. Those rows replace the cards in a comparison with replicated logs.
    match D::rows(cx) {
        Some(rows) => diagram.compared_as(rows),
        None => diagram,
    }
}

/// Returns the colour of an actor's updates.
pub(crate) fn author_tone(actor: ProcessId) -> Tone {
    tone_of(actors::node_of(actor))
}

/// Returns a cell that has the colour of `actor`, and names it as the author.
pub(crate) fn authored_cell(label: String, actor: ProcessId) -> Cell {
    Cell::new(label, author_tone(actor), node_text("crdt.from", actors::node_of(actor)))
}

/// Arranges tiles in a square grid. If they do not all fit, the last place shows how many are left out. `when_empty` is
/// the translation key of the text for an empty list.
pub(crate) fn tile_list(tiles: impl ExactSizeIterator<Item = Chip>, when_empty: &'static str) -> Block {
    let total = tiles.len();
    if total == 0 {
        // The column makes the card as high as a card with tiles. A bare label would reserve less height.
        return Block::column([Label::new(Text::key(when_empty))]);
    }
    let first_tiles: Vec<_> = tiles.take(LIST_SIDE.pow(2)).collect();
    let grid = |side: usize| {
        let shown = if total > side * side { side * side - 1 } else { total };
        let mut chips: Vec<Chip> = first_tiles.iter().take(shown).cloned().collect();
        if shown < total {
            chips.push(Chip::more(total - shown));
        }
        // This is the square root of `shown`, rounded up.
        let columns = (shown - 1).isqrt() + 1;
        Block::of(Tiles::new(chips, columns))
    };
    Block::either(grid(LIST_SIDE).width(NARROW_CARD), grid(LIST_SIDE - 1))
}

fn value_key(id: ProcessId) -> String {
    format!("value/{}", id.0)
}

/// Returns the client that types into a replica, if the data type is a text. The i-th client edits at the i-th replica.
pub(super) fn typist<D: Datatype>(world: &World<Crdt<D>>, node: ProcessId) -> Option<ProcessId> {
    let client = ProcessId(world.node_count() + node.0);
    // Only a text has stretches (runs of characters).
    let is_text = || D::default().stretches().is_some();
    (world.client(client).is_some() && is_text()).then_some(client)
}

/// Draws a replica's card. The card is scaled so that it could show any state in `states_to_fit`.
fn replica<D: Datatype>(world: &World<Crdt<D>>, id: ProcessId, states_to_fit: &[&D], notation: &Notation<D>) -> Frame {
    let empty = State::default();
    let state = world.disk(id).map_or(&empty, |disk| &*disk.state);
    // The card previews the state that the replica will have after the next few messages to it.
    let next = preview::next_state(world, id);
    let next = next.as_deref().unwrap_or(state);
    // Returns the effect of the last update that a state has from each source.
    let latest_effects = |state: &State<D>| {
        let updates = state.clock.counts().filter_map(|(source, count)| world.monitor().updates.get(source, count));
        updates.map(|update| &update.effect).collect()
    };
    let with_missing_updates = preview::whole_state(world, id, next);
    let view = ReplicaView {
        key: format!("state/{}", id.0),
        now: &state.data,
        next: &next.data,
        whole: with_missing_updates.as_ref().unwrap_or(&next.data),
        scale: states_to_fit,
        latest: latest_effects(state),
        next_latest: latest_effects(next),
    };
    let content = D::draw(&view, notation).height(LINES);
    let is_merging = notation.nodes == 2
        && in_flight(world).any(|(flight, message)| flight.to == id && preview::will_join(world, flight, message));
    let caption = if is_merging {
        let [merge_rule, _explanation] = D::rules(notation.kind);
        Label::heading(Text::key(merge_rule))
    } else if let Some(text) = withheld(world, id) {
        Label::heading(text).tone(Tone::Bad)
    } else {
        // An empty caption keeps the card's height constant.
        Label::heading(Text::plain(""))
    };
    let has_caption = notation.nodes == 2 && world.config().ship != ReplicationMode::Operations;
    let content = if has_caption {
        Block::column([content.clone(), caption.key("rule").into()]).or_abridged(content)
    } else {
        content
    };
    let content = if notation.nodes <= 2 {
        // A wide card reserves one more line, which it gives up when room is short.
        content.heights(LINES + 1, LINES).width(WIDE_CARD)
    } else {
        content.width(NARROW_CARD)
    };
    let frame = Frame::card(id, content);
    let frame = if world.node(id).is_some() { frame.tone(tone_of(id)) } else { frame };
    let [value, next_value] = [view.now, view.next].map(|data| shortened(&data.headline(), HEADLINE_LENGTH_MAX));
    if typist(world, id).is_some() {
        let short_value = Text::plain(shortened(&value, EDITOR_LENGTH_MAX));
        let input = Input::new(id, Label::large(Text::plain(value)).or_shorter(short_value).key(value_key(id)));
        return frame.headline(Block::of(input).width(EDITOR_WIDTH));
    }
    let is_settled = value == next_value && !is_merging;
    frame.value(value_key(id), Text::plain(if is_settled { value } else { format!("{value} → {next_value}") }))
}

/// Returns the tiles that are drawn on a message in flight.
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
            if new.len() > OPERATIONS_MAX {
                return Vec::new();
            }
            new.iter().flat_map(|update| D::effect_tiles(update.applied_effect(), notation)).collect()
        }
        Message::Ack(..) | Message::SyncRequest(_) => Vec::new(),
    }
}

/// Points out the operations that a replica holds back.
fn buffered<D: Datatype>(world: &World<Crdt<D>>, id: ProcessId) -> Option<Callout> {
    let buffered = &world.node(id)?.buffered;
    let first = buffered.values().next()?;
    let text = |operations| text!("crdt.diagram.buffered", ops = operations);
    let short_text = text(number(buffered.len()));
    let full_text = if buffered.len() == 1 { text(operation(&first.op, QUOTE_LENGTH_MAX)) } else { short_text.clone() };
    Some(Callout::new(id, full_text, short_text, author_tone(first.source)))
}

/// Names the updates that a partition keeps from a replica. An update is withheld if no replica on the same side of
/// the partition has it.
fn withheld<D: Datatype>(world: &World<Crdt<D>>, id: ProcessId) -> Option<Text> {
    let network = world.network();
    if world.node(id).is_none() || network.groups().is_empty() {
        return None;
    }
    // The number of a source's updates that some replica on this side has.
    let known_count = |source| {
        let reachable = nodes(world).filter(|other| *other == id || network.can_reach(*other, id));
        reachable.filter_map(|other| Some(world.disk(other)?.state.clock.get(source))).max().unwrap_or(0)
    };
    let updates = &world.monitor().updates;
    // Each lacking update is identified by its source and its number.
    let lacking_from = |(source, count)| (known_count(source) + 1..=count).map(move |number| (source, number));
    // This vector clock has the number of updates that each source has made.
    let global_clock = updates.counts();
    let mut lacking = global_clock.counts().flat_map(lacking_from);
    let (source, first) = lacking.next()?;
    let text = text!("crdt.diagram.lacks_one", update = operation(&updates.get(source, first)?.op, QUOTE_LENGTH_MAX));
    Some(match lacking.count() {
        0 => text,
        after_first => Text { key: "crdt.diagram.lacks", ..text }.with("count", number(1 + after_first)),
    })
}

/// Returns the sentence below the diagram: which replicas lack updates, and how the data type resolves conflicts.
fn note<D: Datatype>(world: &World<Crdt<D>>) -> Text {
    if let Some(id) = nodes(world).find(|id| world.node(*id).is_some_and(|node| !node.buffered.is_empty())) {
        return node_text("crdt.diagram.waits", id);
    }
    let all_updates = world.monitor().updates.counts();
    let is_behind = |id: &ProcessId| world.disk(*id).is_some_and(|disk| !disk.state.clock.covers(all_updates));
    let behind: Vec<ProcessId> = nodes(world).filter(is_behind).collect();
    let key = match behind.len() {
        _ if all_updates.total() == 0 => "crdt.diagram.no_updates",
        0 => "crdt.diagram.complete",
        1 => "crdt.diagram.one_behind",
        _ => "crdt.diagram.many_behind",
    };
    let [_merge_rule, explanation] = D::rules(world.config().kind);
    let rule = if has_mutant(world, Mutant::Naive) { "crdt.diagram.naive" } else { explanation };
    text!(key, nodes = names(world, &behind), count = number(behind.len()), rule = Arg::Word(rule))
}

/// Quotes an operation in a sentence, normally by its caption. If the operation's statement has more than `length_max`
/// characters, the start of the statement is quoted instead.
fn operation(op: &impl ClientOp, length_max: usize) -> Arg {
    let statement = op.text();
    if statement.chars().count() > length_max {
        Arg::Plain(shortened(&statement, length_max))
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
            _ => text!("crdt.diagram.operations", count = number(updates.len())),
        },
        Message::Ack(clock, _) | Message::SyncRequest(clock) => named(name, clock.text(nodes)),
    }
}

pub(super) fn violation<D: Datatype>(world: &World<Crdt<D>>, violation: &Violation) -> Option<Alert> {
    let value = |id: ProcessId| world.disk(id).map(|disk| disk.state.data.value());
    // The alert's sentence quotes two values, in its arguments "value" and "second". Each of the alert's two facts
    // repeats one of these arguments under a heading.
    let reads = |argument, id| stated("crdt.conflict.reads", argument).at(id).shown_by(value_key(id));
    let alert = |sentence: Text, first: &str, second: &str| {
        let [first, second] = [first, second].map(|value| Arg::Plain(shortened(value, QUOTE_LENGTH_MAX)));
        Alert::new(sentence.with("value", first).with("second", second))
            .marking(violation.nodes.iter().map(|id| value_key(*id)))
    };
    match (violation.property, &violation.nodes[..]) {
        (properties::STRONG_CONVERGENCE, &[one, other]) => {
            let (first, second) = (value(one)?, value(other)?);
            if first == second {
                return None;
            }
            let sentence = text!("crdt.diagram.diverged", node = one, other);
            // Both facts are neutral: a colour would suggest an author, or that one of the values is the right one.
            Some(alert(sentence, &first, &second).between(
                "crdt.conflict.diverged",
                reads("value", one).tone(Tone::Neutral),
                reads("second", other).tone(Tone::Neutral),
            ))
        }
        (properties::EVERY_UPDATE_COUNTS, &[id]) => {
            let actual = value(id)?;
            let (_, expected_state) = world.monitor().expected.get(id.index())?;
            let expected = expected_state.data.value();
            if actual == expected {
                return None;
            }
            Some(alert(node_text("crdt.diagram.wrong", id), &actual, &expected).between(
                "crdt.conflict.wrong",
                stated("crdt.conflict.expected", "second"),
                reads("value", id),
            ))
        }
        _ => None,
    }
}
