//! The diagram of a CRDT: each replica's value above its internal state, and a merge part by part.

use super::node::{Message, State};
use super::properties::{self, Arrival, Received};
use super::{Crdt, Datatype, Mutant, ReplicationMode};
use crate::api::message_style::StyledMessage;
use crate::api::spec::ClientOp;
use crate::blocks::labels::{named, shortened};
use crate::blocks::why::{has_mutant, names, node_text, nodes, number};
use consistory_kernel::{AnyWorld, Map, ProcessId, Set, Violation, World};
use consistory_scene::diagram::{Alert, Block, CardDetail, Chip, Diagram, Frame, Input, Label, Table};
use consistory_scene::{Arg, Text, Tone};
use std::borrow::Cow;

/// The longest value that follows a row of the merge, in characters.
const SHORT_VALUE_MAX: usize = 6;

pub(super) fn diagram<D: Datatype>(world: &World<Crdt<D>>) -> Diagram {
    let frames: Vec<Block> = nodes(world).map(|id| replica(world, id).into()).collect();
    let replicas = match &frames[..] {
        [left, right] => {
            let apart = Block::row([left.clone(), Block::space(D::FRAME_GAP, 0), right.clone()]);
            Block::either(apart, Block::row(frames))
        }
        _ => Block::row(frames),
    };
    let (title, rows) = merge(world);
    let compared = compared_parts(world, &rows);
    let table = parts_table(world, &rows, compared.as_ref().map(|(indices, _)| *indices));
    let lines = 3 + u16::try_from(D::ID_FIELDS.len()).unwrap_or(0);
    let frame =
        |width| Block::of(Frame::titled("merge", title.clone(), Block::of(table.clone()).width(width).height(lines)));
    let parts = [Block::clients(), Block::message_room(0), replicas.clone(), frame(30)];
    let mut root = Block::column(parts.clone()).or_slim(Block::list(parts));
    let client = |index| Some(ProcessId(world.node_count() + index)).filter(|id| world.client(*id).is_some());
    if let ([Some(left), Some(right), None], [_, ..]) = ([0, 1, 2].map(client), D::ID_FIELDS) {
        // The rows of ids get the height that the clients would take above the replicas.
        let [left, right] = [left, right].map(|id| Block::processes([id]).weight(0));
        root = Block::either(
            Block::column([Block::message_room(0), replicas, Block::row([left, frame(47), right])]),
            root,
        );
    }
    Diagram::new(root).cards(CardDetail::Heading).note(note(world, compared.map(|(_, sentence)| sentence)))
}

fn is_operation_based<D: Datatype>(world: &World<Crdt<D>>) -> bool {
    world.config().ship == ReplicationMode::Operations
}

fn value_key(id: ProcessId) -> String {
    format!("value/{}", id.0)
}

/// Returns the client that types into a replica, if the data type is a text: client i edits at replica i.
pub(super) fn typist<D: Datatype>(world: &World<Crdt<D>>, node: ProcessId) -> Option<ProcessId> {
    let client = ProcessId(world.node_count() + node.0);
    (world.client(client).is_some() && D::default().stretches().is_some()).then_some(client)
}

fn replica<D: Datatype>(world: &World<Crdt<D>>, id: ProcessId) -> Frame {
    let empty = State::default();
    let state = world.disk(id).map_or(&empty, |disk| &*disk.state);
    let value = Label::large(Text::plain(shortened(&state.data.value(), 60))).key(value_key(id));
    let internals = state.data.state_block(world.config().kind, &format!("state/{}", id.0), world.node_count());
    let value: Block = if typist(world, id).is_some() { Input::new(id, value).into() } else { value.into() };
    // The merge repeats the ids that decide it.
    let internals = if D::ID_FIELDS.is_empty() { internals } else { internals.or_abridged(Block::space(20, 0)) };
    let mut parts = vec![value, internals];
    if is_operation_based(world) {
        let buffered = world.node(id).map(|node| &node.buffered);
        let first = buffered.and_then(|buffered| Some((buffered.values().next()?, buffered.len() - 1)));
        let label = if let Some((update, others)) = first {
            let more = if others > 0 { format!(" +{others}") } else { String::new() };
            Label::new(
                Text::key("crdt.diagram.buffered")
                    .with("ops", operation(&update.op, 16))
                    .with("more", Arg::Plain(more)),
            )
            .tone(Tone::Warning)
        } else {
            let vector = Arg::Plain(state.clock.text(world.node_count()));
            Label::new(Text::key("crdt.diagram.vector").with("vector", vector))
        };
        parts.push(label.into());
    }
    Frame::card(id, Block::column(parts.clone()).or_slim(Block::list(parts).weight(0)))
}

/// The states of a merge with their headings: first the one merged into, last the result. Empty if there is no merge.
type Rows<'a, D> = Vec<(Text, Cow<'a, D>)>;

/// Returns the title and the states of the merge that explains the replicas' values: the one that is due if they
/// differ, and otherwise the latest.
fn merge<D: Datatype>(world: &World<Crdt<D>>) -> (Text, Rows<'_, D>) {
    let arrival = world.monitor().arrival.0.as_ref();
    let is_current =
        |arrival: &Arrival<D>| world.disk(arrival.at).is_some_and(|disk| disk.state.clock == arrival.after.clock);
    // Copying the result of the latest merge would show less than that merge does.
    let due = due_merge(world).filter(|(is_concurrent, _)| *is_concurrent || !arrival.is_some_and(is_current));
    match (due, arrival) {
        (Some((_, [one, other])), _) => preview(world, one, other),
        (None, Some(arrival)) => {
            let (title, rows) = past_merge(world, arrival);
            let dated = || node_text("crdt.diagram.earlier", arrival.at).with("time", Arg::Time(arrival.time));
            (if is_current(arrival) { title } else { dated() }, rows)
        }
        (None, None) => {
            let title =
                if is_operation_based(world) { "crdt.diagram.last_operation" } else { "crdt.diagram.last_merge" };
            (Text::key(title), Vec::new())
        }
    }
}

/// A replica with its state.
type Replica<'a, D> = (ProcessId, &'a State<D>);

/// Returns two replicas that have different updates, and whether each lacks some of the other's. Such a pair is
/// preferred. With a disabled rule the result of their merge is not a join, so none is returned.
fn due_merge<D: Datatype>(world: &World<Crdt<D>>) -> Option<(bool, [Replica<'_, D>; 2])> {
    if (0..).take(D::MUTANTS.len()).any(|mutant| AnyWorld::has_mutant(world, mutant)) {
        return None;
    }
    let replicas: Vec<Replica<'_, D>> = nodes(world).filter_map(|id| Some((id, &*world.disk(id)?.state))).collect();
    let pairs = replicas.iter().enumerate().flat_map(|(at, one)| replicas[at + 1..].iter().map(|other| [*one, *other]));
    let lacks = |one: &State<D>, other: &State<D>| !one.clock.covers(&other.clock);
    let different = pairs.filter(|[(_, one), (_, other)]| lacks(one, other) || lacks(other, one));
    let ranked = different.map(|pair @ [(_, one), (_, other)]| (lacks(one, other) && lacks(other, one), pair));
    ranked.min_by_key(|(is_concurrent, _)| !is_concurrent)
}

/// Returns the title and the states of the merge of two replicas as they are now.
fn preview<'a, D: Datatype>(world: &World<Crdt<D>>, one: Replica<'a, D>, other: Replica<'a, D>) -> (Text, Rows<'a, D>) {
    let mut merged = one.1.data.clone();
    merged.join(&other.1.data);
    let rows = vec![
        (node_text("crdt.diagram.has", one.0), Cow::Borrowed(&one.1.data)),
        (node_text("crdt.diagram.has", other.0), Cow::Borrowed(&other.1.data)),
        (Text::key("crdt.diagram.result"), Cow::Owned(merged)),
    ];
    let title = Text::key("crdt.diagram.preview").with("rule", Arg::Word(D::rules(world.config().kind)[0]));
    (title, rows)
}

/// Returns the title and the states of a merge, or of the effect of remote operations.
fn past_merge<'a, D: Datatype>(world: &World<Crdt<D>>, arrival: &'a Arrival<D>) -> (Text, Rows<'a, D>) {
    let Arrival { at, before, received, after, .. } = arrival;
    let mut rows = vec![(node_text("crdt.diagram.had", *at), Cow::Borrowed(&before.data))];
    let title = match received {
        Received::State(from, state) => {
            rows.push((node_text("crdt.diagram.sent", *from), Cow::Borrowed(&state.data)));
            let rule = if has_mutant(world, Mutant::Naive) {
                "crdt.diagram.overwrites"
            } else if has_mutant(world, Mutant::LongerWins) {
                "crdt.diagram.longer_wins"
            } else {
                D::rules(world.config().kind)[0]
            };
            node_text("crdt.diagram.merge", *at).with("rule", Arg::Word(rule))
        }
        Received::Operations(updates) => match &updates[..] {
            [update] => node_text("crdt.diagram.applied", *at).with("op", operation(&update.op, 20)),
            _ => node_text("crdt.diagram.applied_many", *at).with("count", number(updates.len())),
        },
    };
    rows.push((Text::key("crdt.diagram.result"), Cow::Borrowed(&after.data)));
    (title, rows)
}

/// Returns the two parts of a merge's result that it ordered by their ids, and a sentence that compares them.
fn compared_parts<D: Datatype>(world: &World<Crdt<D>>, rows: &Rows<'_, D>) -> Option<([usize; 2], Text)> {
    let [(_, before), .., (_, result)] = &rows[..] else { return None };
    result.compared_parts(before).filter(|_| !has_mutant(world, Mutant::Naive))
}

/// Aligns as many parts as the view has room for.
fn parts_table<D: Datatype>(world: &World<Crdt<D>>, rows: &Rows<'_, D>, compared: Option<[usize; 2]>) -> Table {
    if rows.is_empty() {
        let none = if is_operation_based(world) { "crdt.diagram.no_operation" } else { "crdt.diagram.no_merge" };
        let mut table = Table::new("merge/parts", []);
        table.push([Chip::from(Text::key(none)).tone(Tone::Muted)]);
        return table;
    }
    let aligned = |room| aligned_parts(world, rows, compared, room);
    aligned(D::PARTS_MAX).or_narrower(aligned((2 * D::PARTS_MAX).div_ceil(3)))
}

/// Aligns up to `room` parts of some states, of which the last is the result. A part that the result does not keep is
/// faint, and one that is new in it is bold. The parts' ids follow, with those of the `compared` parts filled.
fn aligned_parts<D: Datatype>(
    world: &World<Crdt<D>>,
    rows: &Rows<'_, D>,
    compared: Option<[usize; 2]>,
    room: usize,
) -> Table {
    let lists: Vec<_> = rows.iter().map(|(_, data)| data.parts(world.config().kind, world.node_count())).collect();
    let maps: Vec<Map<&String, &Chip>> =
        lists.iter().map(|parts| parts.iter().map(|(name, chip)| (name, chip)).collect()).collect();
    let (last, mut seen) = (rows.len() - 1, Set::new());
    let (before, result) = (&maps[0], &maps[last]);
    let dropped = lists.iter().flatten().filter(|(name, _)| !result.contains_key(name));
    let columns: Vec<&String> =
        dropped.chain(&lists[last]).map(|(name, _)| name).filter(|name| seen.insert(*name)).collect();
    let is_compared = |name: &String| compared.iter().flatten().any(|index| lists[last][*index].0 == *name);
    let changed = || columns.iter().position(|name| before.get(name) != result.get(name));
    let focus = columns.iter().position(|name| is_compared(name)).or_else(changed).unwrap_or(0);
    let first = focus.saturating_sub(1).min(columns.len().saturating_sub(room));
    let shown = first..columns.len().min(first + room);
    let values: Vec<String> = rows.iter().map(|(_, data)| data.value()).collect();
    let has_values = values.iter().all(|value| value.chars().count() <= SHORT_VALUE_MAX);
    let muted = |sign: &str| Chip::plain(sign).bare().tone(Tone::Muted);
    let line = |heading: Chip, cell: &dyn Fn(&&String) -> Chip| {
        let mut cells = vec![heading];
        cells.extend((shown.start > 0).then(|| muted("…")));
        cells.extend(columns[shown.clone()].iter().map(cell));
        cells.extend((shown.end < columns.len()).then(|| muted("…")));
        cells
    };
    let mut table = Table::new("merge/parts", []);
    for (row, (heading, _)) in rows.iter().enumerate() {
        let cell = |name: &&String| match maps[row].get(name) {
            None => muted("–"),
            Some(chip) if result.get(name) != Some(chip) => Chip::clone(chip).faint(),
            Some(chip) if row == last && before.get(name) != Some(chip) => Chip::clone(chip).strong(),
            Some(chip) => Chip::clone(chip),
        };
        let emphasised = |chip: Chip| if row == last { chip.strong() } else { chip.tone(Tone::Muted) };
        let mut cells = line(emphasised(heading.clone().into()), &cell);
        cells.extend(has_values.then(|| emphasised(Chip::plain(format_args!("→ {}", values[row])).bare())));
        table.push(cells);
    }
    for (field, heading) in D::ID_FIELDS.iter().enumerate() {
        let cell = |name: &&String| {
            let mut states = lists.iter().zip(rows);
            let id = states
                .find_map(|(parts, (_, data))| Some(data.part_id(parts.iter().position(|part| part.0 == **name)?)));
            let chip = Chip::plain(id.and_then(|id| id.into_iter().nth(field)).unwrap_or_default());
            if is_compared(name) { chip.solid() } else { chip.bare() }
        };
        table.push(line(Chip::from(Text::key(heading)).tone(Tone::Muted), &cell));
    }
    table
}

/// Says who is behind, followed by the `comparison` that decides the merge, or else by the data type's rule.
fn note<D: Datatype>(world: &World<Crdt<D>>, comparison: Option<Text>) -> Text {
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
        .with("rule", comparison.map_or(Arg::Word(rule), |sentence| Arg::Text(Box::new(sentence))))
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
    let (sentence, own, other) = match (violation.property, &violation.nodes[..]) {
        (properties::STRONG_CONVERGENCE, &[one, other]) => {
            (node_text("crdt.diagram.diverged", one).with("other", Arg::Process(other)), value(one)?, value(other)?)
        }
        (properties::EVERY_UPDATE_COUNTS, &[id]) => {
            let (_, expected) = world.monitor().expected.get(id.index())?;
            (node_text("crdt.diagram.wrong", id), value(id)?, expected.data.value())
        }
        _ => return None,
    };
    let short = |value: &str| Arg::Plain(shortened(value, 16));
    let sentence = sentence.with("value", short(&own)).with("second", short(&other));
    (own != other).then(|| Alert::new(sentence).marking(violation.nodes.iter().map(|id| value_key(*id))))
}
