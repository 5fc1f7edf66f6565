//! Draws the spread of the latest update as an epidemic: who infected whom, which nodes are susceptible, infective or
//! removed, and a chart of the number of nodes reached, beside the number that theory predicts.

use super::item::{Item, Timestamp};
use super::message::Message;
use super::node::MonitorEvent;
use super::properties::Update;
use super::{Config, Dissemination, Epidemics, Rounds, StopRule, properties, theory};
use consistory_kernel::{MessageId, ProcessId, ProcessStatus, Time, Violation, World};
use consistory_protocol_api::blocks::conflict::{Contradiction, fact, stated, worded};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::{named_list, plain_list};
use consistory_protocol_api::blocks::why::{nodes, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::axes;
use consistory_protocol_api::internal::overlay_diagram::{Traffic, in_flight};
use consistory_protocol_api::internal::timeline_diagram::{duration, round_up};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Alert, Block, CardDetail, Chart, Chip, Diagram, Mesh, Peer, Stroke, Tie};
use consistory_scene::{Arg, Text, Tone, text};

/// The least length of the chart's time axis, in rounds.
const ROUNDS_MIN: u64 = 10;
/// If the protocol has rounds, the chart's time axis counts thousandths of a round.
const UNITS_PER_ROUND: u64 = 1_000;
/// With at most this many nodes, there is room to label the arrows, and the theoretical curve is left out because it
/// assumes many nodes.
const FEW_NODES: u16 = 6;
/// The least width of the network of nodes in a wide view, in digits.
const MESH_WIDTH: u16 = 54;
/// The width of the column with the clients and the chart in a wide view, in digits.
const SIDE_WIDTH: u16 = 30;
/// The width of the gap between the network and the chart, in digits.
const GAP_WIDTH: u16 = 2;
/// The height of the chart in a wide view, in lines.
const CHART_LINES: u16 = 7;
/// The height of the chart in a narrow view, in lines.
const NARROW_CHART_LINES: u16 = 5;

/// A node's state with respect to the latest update.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Susceptible,
    Infective,
    Removed,
}

impl State {
    /// Returns the state of a node, whether it is running or down. Returns `None` if the node is not a member.
    pub(super) fn of(world: &World<Epidemics>, id: ProcessId) -> Option<Self> {
        if world.process(id)?.status == ProcessStatus::Absent {
            return None;
        }
        let Some(((key, stamp), update)) = world.monitor().newest() else { return Some(Self::Susceptible) };
        let is_spreading = || match world.config().spread {
            Dissemination::AntiEntropy => world.node(id).is_some(),
            Dissemination::Rumour => {
                world.node(id).is_some_and(|node| node.rumours.iter().any(|rumour| rumour.key == key))
            }
            Dissemination::DirectMail | Dissemination::Flood => carriers(world, stamp).any(|(from, _)| from == id),
        };
        Some(match stored(world, id, key) {
            Some(item) if item.stamp >= stamp && is_spreading() => Self::Infective,
            Some(item) if item.stamp >= stamp => Self::Removed,
            // The update is a deletion. The node has received the tombstone, and has since discarded it.
            None if update.value.is_none() && update.was_received_by(id) => Self::Removed,
            _ => Self::Susceptible,
        })
    }

    pub(super) fn letter(self) -> &'static str {
        match self {
            Self::Susceptible => "S",
            Self::Infective => "I",
            Self::Removed => "R",
        }
    }

    /// Returns the state's colour. This protocol has no epochs; `Tone::Epoch` only selects a colour.
    pub(super) const fn tone(self) -> Tone {
        match self {
            Self::Susceptible => Tone::Neutral,
            Self::Infective => Tone::Epoch(2),
            Self::Removed => Tone::Epoch(1),
        }
    }
}

fn stored(world: &World<Epidemics>, id: ProcessId, key: Key) -> Option<Item> {
    match world.node(id) {
        Some(node) => node.item(key),
        None => world.disk(id)?.items.iter().find(|item| item.key == key).copied(),
    }
}

/// Returns the sender and the recipient of each message in flight that carries an update.
fn carriers(world: &World<Epidemics>, stamp: Timestamp) -> impl Iterator<Item = (ProcessId, ProcessId)> {
    let carrying = in_flight(world).filter(move |(_, message)| message.items().iter().any(|item| item.stamp == stamp));
    carrying.map(|(flight, _)| (flight.from, flight.to))
}

/// Returns a label for each push (a `Tell` message) that brings its recipient nothing new.
fn redundant_pushes(world: &World<Epidemics>) -> impl Iterator<Item = (MessageId, Vec<Chip>)> {
    let redundant = in_flight(world).filter(|(flight, message)| {
        let is_known =
            |item: &Item| stored(world, flight.to, item.key).is_some_and(|stored| stored.stamp >= item.stamp);
        matches!(message, Message::Tell { .. }) && message.items().iter().all(is_known)
    });
    redundant.map(|(flight, _)| (flight.id, vec![Text::key("epidemics.diagram.redundant").into()]))
}

/// Formats a write. A dagger stands for a deletion.
fn assignment(key: Key, value: Option<i64>) -> String {
    value.map_or_else(|| format!("{key} †"), |value| format!("{key} = {value}"))
}

pub(super) fn has_rounds(config: &Config) -> bool {
    matches!(config.spread, Dissemination::Rumour | Dissemination::AntiEntropy)
}

pub(super) fn round_text(round: u64) -> Text {
    text!("epidemics.round", round = number(round))
}

/// Names an update in a sentence.
fn update_name(key: Key, value: Option<i64>) -> Arg {
    if value.is_some() {
        return Arg::Plain(assignment(key, value));
    }
    Arg::Text(Box::new(text!("epidemics.diagram.deletion", key = key.to_string())))
}

/// The members, each with its state.
struct Population<'a> {
    world: &'a World<Epidemics>,
    states: Vec<(ProcessId, State)>,
}

pub(super) fn diagram(cx: &DiagramContext<'_, Epidemics>) -> Diagram {
    let world = cx.world;
    let states = nodes(world).filter_map(|id| Some((id, State::of(world, id)?))).collect();
    let population = Population { world, states };
    // The diagram follows the latest update. If that is a deletion, it also follows older values of the key, because
    // they may bring the key back.
    let is_followed = |item: &Item| {
        let newest = world.monitor().newest();
        newest.is_some_and(|((key, stamp), update)| item.key == key && (item.stamp == stamp || update.value.is_none()))
    };
    let is_unrelated = |message: &Message| !message.items().is_empty() && !message.items().iter().any(is_followed);
    let unrelated = in_flight(world).filter(|(_, message)| is_unrelated(message)).map(|(flight, _)| flight.id);
    let gets_arrow = |message: &Message| match message {
        // Feedback gets an arrow only if no item was new to the peer. Such feedback counts towards stopping a rumour.
        Message::Feedback { heard } => !heard.iter().any(|(.., was_new)| *was_new),
        _ => !message.items().is_empty() && !is_unrelated(message),
    };
    let traffic = Traffic::new(cx, |_, message| gets_arrow(message));
    let is_small = world.node_count() <= FEW_NODES;
    let mesh = Mesh::new(nodes(world).map(|id| peer(world, id)), infections(world).into_iter().chain(traffic.live));
    let mesh = Block::of(if is_small { mesh.wide() } else { mesh });
    let now = cx.steps().next().map_or(0, |step| step.record.time);
    let curve = Block::of(chart(world, now)).weight(0);
    let side = Block::column([Block::clients(), curve.clone().height(CHART_LINES)]).width(SIDE_WIDTH).weight(0);
    // A narrow view of a few nodes leaves out the chart, because the labelled arrows say the same and need the height.
    // With more nodes, the chart goes below the mesh. If the view is too low, the chart's height drops to 0.
    let chart_below = (!is_small).then(|| curve.heights(NARROW_CHART_LINES, 0));
    let gap = Block::space(GAP_WIDTH, 0);
    let root = Block::either(
        Block::row([mesh.clone().width(MESH_WIDTH), gap, side]),
        Block::column([Block::clients(), mesh].into_iter().chain(chart_below)),
    );
    let (note, tone) = population.note();
    // `receding` and `unrelated` name the messages that are drawn as small dots, without an arrow.
    Diagram::new(root)
        .payloads(redundant_pushes(world))
        .cards(CardDetail::Name)
        .with_progress_curve()
        .receding(traffic.receding)
        .unrelated(unrelated)
        .toned_note(note, tone)
}

/// Draws a node in the colour of its state, with its value.
///
/// With [`StopRule::Counter`], a node counts the rounds in which it has spread the rumour in vain, and stops after `k`
/// such rounds. An infective node then also shows its count, as in "1/3".
fn peer(world: &World<Epidemics>, id: ProcessId) -> Peer {
    let state = State::of(world, id).unwrap_or(State::Susceptible);
    let name = Text::key(match state {
        State::Susceptible => "epidemics.role.not_heard",
        State::Infective => "epidemics.role.spreads",
        State::Removed => "epidemics.role.knows",
    });
    let mut peer = Peer::new(id).filled(state.tone()).state(name.clone()).named(name);
    let Some(((key, _), _)) = world.monitor().newest() else { return peer };
    if let Some(item) = stored(world, id, key) {
        peer = peer.value(assignment(key, item.value));
    }
    let config = world.config();
    let is_counting = config.spread == Dissemination::Rumour && config.stop == StopRule::Counter;
    let rumour = world.node(id).and_then(|node| node.rumours.iter().find(|rumour| rumour.key == key));
    match (state, rumour) {
        // A removed node is a square, so that the states differ by more than their colour.
        (State::Removed, _) => peer.angular(),
        (State::Infective, Some(rumour)) if is_counting && rumour.vain > 0 => {
            let count = format!("{}/{}", rumour.vain, config.k);
            let text = text!("epidemics.diagram.counting", count = count.clone());
            peer.state(Chip::from(text).or_shorter(Text::plain(count)))
        }
        _ => peer,
    }
}

/// Returns an arrow to each node from the node that gave it the latest update. With few nodes and synchronous rounds,
/// each arrow is labelled with its round.
fn infections(world: &World<Epidemics>) -> Vec<Tie> {
    let Some(((key, stamp), update)) = world.monitor().newest() else { return Vec::new() };
    let config = world.config();
    let is_labelled = has_rounds(config) && config.rounds == Rounds::Synchronous && world.node_count() <= FEW_NODES;
    let trail = |id| {
        let received = world.node(id)?.get(key).filter(|stored| stored.item.stamp == stamp)?;
        let trail = Tie::trail(received.from?, id, Tone::Muted);
        let round = (received.since / config.every).saturating_sub(update.written_at / config.every);
        Some(if is_labelled { trail.label(Chip::new(round_text(round)).faint()) } else { trail })
    };
    nodes(world).filter_map(trail).collect()
}

impl Population<'_> {
    fn in_state(&self, state: State) -> impl Iterator<Item = ProcessId> {
        self.states.iter().filter(move |(_, node_state)| *node_state == state).map(|(id, _)| *id)
    }

    /// Counts the susceptible nodes that an infective node or a message in flight can still reach, directly or not.
    fn count_reachable(&self, stamp: Timestamp) -> usize {
        let world = self.world;
        let spread = world.config().spread;
        // A graph search. `sources` holds the nodes that have been reached and have yet to pass the update on.
        let mut unreached: Vec<ProcessId> =
            self.in_state(State::Susceptible).filter(|id| world.node(*id).is_some()).collect();
        let total = unreached.len();
        let mut sources = Vec::new();
        for (from, to) in carriers(world, stamp) {
            // Move the message's recipient from `unreached` to `sources`, unless a partition is in the way.
            sources.extend(unreached.extract_if(.., |id| *id == to && world.network().can_reach(from, to)));
        }
        match spread {
            Dissemination::Rumour | Dissemination::AntiEntropy => sources.extend(self.in_state(State::Infective)),
            // With direct mail, a recipient does not pass the update on, so the search ends here.
            Dissemination::DirectMail => sources.clear(),
            Dissemination::Flood => {}
        }
        while let Some(source) = sources.pop() {
            let peers = world.config().peers.peers_of(source, world.node_count());
            let peers: Vec<ProcessId> = peers.filter(|peer| world.network().can_reach(source, *peer)).collect();
            sources.extend(unreached.extract_if(.., |id| peers.binary_search(id).is_ok()));
        }
        total - unreached.len()
    }

    fn note(&self) -> (Text, Tone) {
        let Some(((key, stamp), update)) = self.world.monitor().newest() else {
            return (Text::key("epidemics.diagram.note.idle"), Tone::Neutral);
        };
        let susceptible = self.in_state(State::Susceptible).count();
        let infective = self.in_state(State::Infective).count();
        let is_anti_entropy = self.world.config().spread == Dissemination::AntiEntropy;
        let reachable = self.count_reachable(stamp);
        let (sentence, tone) = match (susceptible, infective) {
            (0, 0) => ("epidemics.diagram.note.done", Tone::Neutral),
            (0, _) => ("epidemics.diagram.note.redundant", Tone::Neutral),
            // Anti-entropy never stops, so the update is certain to reach every node.
            _ if reachable == susceptible && is_anti_entropy => ("epidemics.diagram.note.will", Tone::Neutral),
            // With the other methods, the update may reach every node, but that is not certain.
            _ if reachable == susceptible => ("epidemics.diagram.note.can", Tone::Neutral),
            // No running node has the deletion's tombstone any more.
            (_, 0) if update.value.is_none() && is_anti_entropy => ("epidemics.diagram.note.expired", Tone::Bad),
            // The residue is the nodes that the update will never reach.
            (_, 0) if reachable == 0 && !is_anti_entropy => ("epidemics.diagram.note.residue", Tone::Bad),
            _ => ("epidemics.diagram.note.cut_off", Tone::Neutral),
        };
        let (update, key) = (update_name(key, update.value), key.to_string());
        let (cut, total) = (susceptible - reachable, self.states.len());
        (text!(sentence, update, key, count = susceptible, cut, total), tone)
    }
}

/// Draws the number of nodes that have received the latest update, against the mean-field model if one applies.
fn chart(world: &World<Epidemics>, now: Time) -> Chart {
    let config = world.config();
    let newest = world.monitor().newest();
    let has_rounds = has_rounds(config);
    let is_synchronous = has_rounds && config.rounds == Rounds::Synchronous;
    let written_at = newest.map_or(0, |(_, update)| update.written_at);
    // The time axis starts at the write or, with synchronous rounds, at the start of the write's round.
    let origin = if is_synchronous { written_at - written_at % config.every } else { written_at };
    let on_axis = |time: Time| if has_rounds { time * UNITS_PER_ROUND / config.every } else { time };
    let mut expected: Vec<(u64, u64)> =
        theory::expected_in(world).into_iter().map(|(time, count)| (on_axis(time), count.into())).collect();
    // The model's counts are rounded, so they can repeat. Removing the repeats keeps the curve free of flat steps.
    expected.dedup_by_key(|(_, count)| *count);
    let measured =
        newest.map_or(Vec::new(), |(_, update)| staircase(update, |time| on_axis(time.saturating_sub(origin))));
    let last_receipt = measured.last().map_or(0, |(x, _)| *x);
    let (end, format_time): (u64, fn(u64) -> Text) = if has_rounds {
        let last_expected = expected.last().map_or(0, |(x, _)| *x);
        // The axis covers both curves, and grows in steps of `ROUNDS_MIN` rounds.
        let rounds_needed = last_receipt.max(last_expected).div_ceil(UNITS_PER_ROUND);
        let rounds = rounds_needed.next_multiple_of(ROUNDS_MIN);
        (UNITS_PER_ROUND * rounds.max(ROUNDS_MIN), |x| round_text(x / UNITS_PER_ROUND))
    } else {
        (round_up(last_receipt.max(config.every)), duration)
    };
    let title = newest.map_or(Text::key("epidemics.diagram.no_update"), |((key, _), update)| {
        text!("epidemics.diagram.curve", update = update_name(key, update.value))
    });
    let axis_ends = (end, u64::from(world.node_count()));
    let mut chart = Chart::new("curve", title, axis_ends, [format_time, axes::count]);
    if let Some(&(_, final_count)) = expected.last()
        && world.node_count() > FEW_NODES
    {
        // With synchronous rounds, each of the model's counts holds for a whole round, so its point is drawn in the
        // middle of that round.
        let shift = if is_synchronous { UNITS_PER_ROUND / 2 } else { 0 };
        let points = expected.iter().map(|(x, count)| (x + shift, *count)).chain([(end, final_count)]);
        chart.line(Stroke::FAINT.dashed(), points);
        chart.label((end, final_count), Chip::from(Text::key("epidemics.diagram.theory")).tone(Tone::Muted));
    }
    if let Some(&(_, count)) = measured.last() {
        let present = (on_axis(now.saturating_sub(origin)).max(last_receipt), count);
        let tone = State::Infective.tone();
        chart.line(Stroke::thick(tone), measured.into_iter().chain([present]));
        chart.dot(tone, present);
    }
    chart
}

/// Returns the corners of an update's curve, which is constant between receipts. `on_axis` maps a time to the chart's
/// axis.
fn staircase(update: &Update, on_axis: impl Fn(Time) -> u64) -> Vec<(u64, u64)> {
    let mut corners = Vec::new();
    let mut before = 0;
    for (time, count) in update.curve.points() {
        corners.extend([(on_axis(*time), before), (on_axis(*time), u64::from(*count))]);
        before = u64::from(*count);
    }
    corners
}

pub(super) fn message_label(message: &Message) -> Text {
    let name = message.look().name;
    let entry = |item: &Item| assignment(item.key, item.value);
    match message {
        Message::Feedback { heard } => {
            Text::key(if heard.iter().any(|(.., was_new)| *was_new) { "epidemics.news" } else { "epidemics.no_news" })
        }
        Message::Answer { rumours, .. } if rumours.is_empty() => Text::key("epidemics.diagram.no_rumours"),
        Message::Answer { rumours, .. } => plain_list(rumours.iter().map(entry)),
        Message::Busy { refused } => named_list(name, refused.iter().map(|item| item.key)),
        Message::Compare { stamps, .. } => named_list(name, stamps.iter().map(|(key, _)| key)),
        Message::Want { keys } => named_list(name, keys.iter()),
        Message::Tell { .. } | Message::Ask { .. } | Message::Update { .. } | Message::Mail(_) => {
            named_list(name, message.items().iter().map(entry))
        }
    }
}

pub(super) fn violation(world: &World<Epidemics>, violation: &Violation) -> Option<Alert> {
    let id = *violation.nodes.first()?;
    // `deeds` are the events that the node's last step has reported to the monitor.
    let monitor_events = &world.node(id)?.deeds;
    monitor_events.iter().find_map(|event| {
        let MonitorEvent::Heard(item, previous_stamp) = event else { return None };
        let written = |stamp| world.monitor().updates.get(&(item.key, stamp));
        let alert = |key| {
            Alert::new(text!(key, node = id, update = update_name(item.key, item.value), key = item.key.to_string()))
        };
        // Returns a fact that shows an update's value and the time of its write.
        let write_fact = |heading, update: &Update| {
            let value = update_name(item.key, update.value);
            worded(heading, "epidemics.conflict.dated").with("value", value).with("time", Arg::Time(update.written_at))
        };
        match violation.property {
            properties::NEVER_OLDER if previous_stamp.is_some_and(|stamp| stamp > item.stamp) => {
                let overwritten_stamp = (*previous_stamp)?;
                Some(alert("epidemics.diagram.violation.older").between(
                    "conflict.went_back",
                    write_fact("epidemics.conflict.before", written(overwritten_stamp)?),
                    write_fact("epidemics.conflict.after", written(item.stamp)?),
                ))
            }
            properties::ONLY_WRITTEN if written(item.stamp).map(|update| update.value) != Some(item.value) => {
                let original = written(item.stamp)?;
                let is_faithful = |copy: Item| copy.stamp == item.stamp && copy.value == original.value;
                let mut expected = fact("epidemics.conflict.written", update_name(item.key, original.value))
                    .with("time", Arg::Time(original.written_at));
                if let Some(holder) =
                    nodes(world).find(|other| stored(world, *other, item.key).is_some_and(is_faithful))
                {
                    expected = expected.shown_by(holder);
                }
                Some(alert("epidemics.diagram.violation.unwritten").between(
                    "epidemics.conflict.unwritten",
                    expected,
                    stated("epidemics.conflict.stored", "update"),
                ))
            }
            _ => None,
        }
    })
}
