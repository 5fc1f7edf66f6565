//! SWIM's diagram: one probe with its ping, ping-req and ack, and the membership matrix with incarnation numbers.

use super::members::MemberState;
use super::node::{Message, MonitorEvent, Timer};
use super::{Swim, properties};
use crate::api::diagram::DiagramContext;
use crate::api::message_style::StyledMessage;
use crate::blocks::cards::process_text;
use crate::blocks::timeline_diagram::History;
use crate::blocks::why::{alive, is_paused, node_text, nodes, number};
use crate::membership::detection::{Status, status_text};
use consistory_kernel::{Body, ProcessId, StepId, StepKind, Violation, World};
use consistory_scene::diagram::{
    Alert, Arrow, Block, CardDetail, Chip, Chips, Diagram, Label, Priority, Stroke, Table,
};
use consistory_scene::{Arg, Subject, Text, Tone};

/// The greatest number of rows, and of columns, in the matrix.
const MEMBERS_MAX: usize = 6;
/// The greatest number of nodes between which a probe's arrows have room for labels.
const LABELLED_NODES_MAX: u16 = 12;
/// For how many protocol periods an indirect probe or a refutation stays the subject.
const RECENT_PERIODS: u64 = 4;

/// A message of a probe.
struct Hop {
    from: ProcessId,
    to: ProcessId,
    name: &'static str,
    fate: Fate,
    /// The member through which the probe goes, if it is indirect.
    via: Option<ProcessId>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    InFlight,
    Delivered,
    Lost,
}

/// A probe, and the messages that it has caused so far.
struct Probe {
    prober: ProcessId,
    target: ProcessId,
    hops: Vec<Hop>,
    has_failed: bool,
}

pub(super) fn diagram(cx: &DiagramContext<'_, Swim>) -> Diagram {
    let (world, history) = (cx.world, History::new(cx));
    let probe = Probe::latest(world, &history, cx.selected);
    let caption = probe.as_ref().map_or(Text::key("swim.diagram.probe.none"), Probe::caption);
    let cluster = if world.node_count() <= 8 { Block::cluster().width(40).height(7) } else { Block::cluster() };
    let probing = Block::column([Block::of(Label::heading(caption)), cluster]);
    let legend = [
        styled(Text::key("swim.diagram.alive"), Status::Alive),
        styled(Text::key("swim.diagram.suspected"), Status::Suspect),
        styled(Text::key("swim.diagram.dead"), Status::Dead),
    ];
    let lists = Block::column([
        Block::of(Label::heading(Text::key("swim.diagram.matrix"))).priority(Priority::Detail),
        Block::of(matrix(world, cx.selected)).width(40),
        Block::of(Chips::new("legend", legend)).priority(Priority::Detail),
        Block::of(Label::new(Text::key("swim.diagram.key"))).priority(Priority::Legend),
    ]);
    let arrows = probe.map(|probe| probe.arrows(world.node_count() <= LABELLED_NODES_MAX)).unwrap_or_default();
    let (note, tone) = note(world, &history);
    Diagram::new(Block::row([probing.weight(3), lists])).cards(CardDetail::Name).arrows(arrows).toned_note(note, tone)
}

impl Probe {
    /// Returns the latest indirect probe, or else a current direct one. If a node is selected, it is the prober.
    fn latest(world: &World<Swim>, history: &History<'_>, selected: Option<ProcessId>) -> Option<Self> {
        let is_wanted = |id: ProcessId| selected.is_none_or(|selected| selected == id);
        let recently = history.now.saturating_sub(RECENT_PERIODS * world.config().period);
        let asks = || history.noted("swim.asks").filter(|note| is_wanted(note.actor()) && note.time() >= recently);
        // A probe that has had a whole period shows its outcome.
        let settled = asks().rfind(|note| note.time() + world.config().period <= history.now + world.config().timeout);
        let (prober, target, start, timeout) = if let Some(note) = settled.or_else(|| asks().next()) {
            (note.actor(), note.process("other")?, note.step.record.cause, Some(note.step.id))
        } else {
            alive(world).filter(|(id, _)| is_wanted(*id)).find_map(|(id, node)| {
                let period = world.timers(id).iter().find(|armed| armed.timer == Timer::Period)?;
                Some((id, node.probe.as_ref()?.target, period.cause, None))
            })?
        };
        let has_failed = history.noted("swim.suspects").any(|note| note.step.record.cause == start);
        let mut probe = Self { prober, target, hops: Vec::new(), has_failed };
        probe.follow(world, history, start, timeout);
        Some(probe)
    }

    /// Collects the messages that descend from the step that began the probe, and from its timeout.
    fn follow(&mut self, world: &World<Swim>, history: &History<'_>, start: StepId, timeout: Option<StepId>) {
        let ended = history.steps.iter().filter(|step| step.id > start).filter_map(|step| {
            let record = step.record;
            let fate = [(StepKind::Deliver, Fate::Delivered), (StepKind::Lose, Fate::Lost)];
            let (_, fate) = fate.into_iter().find(|(kind, _)| *kind == record.kind)?;
            Some((record.cause, step.id, record.peer, record.actor, record.detail, fate))
        });
        let in_flight = world.flights().filter_map(|flight| {
            let Body::Peer { kind, .. } = flight.body else { return None };
            Some((flight.cause, StepId::NONE, flight.from, flight.to, kind, Fate::InFlight))
        });
        let mut causes = vec![(start, None)];
        for (cause, step, from, to, kind, fate) in ended.chain(in_flight) {
            let via = match causes.iter().find(|(id, _)| *id == cause) {
                // The same step also pings a member that was declared dead.
                _ if cause == start && to != self.target => continue,
                Some((_, via)) => *via,
                None if Some(cause) == timeout => Some(to),
                None => continue,
            };
            causes.push((step, via));
            let name = Message::LOOKS.get(usize::from(kind)).map_or("", |look| look.name);
            self.hops.push(Hop { from, to, name, fate, via });
        }
    }

    fn ack(&self) -> Option<&Hop> {
        self.hops.iter().find(|hop| hop.to == self.prober && hop.fate == Fate::Delivered)
    }

    fn caption(&self) -> Text {
        let text = |key| node_text(key, self.prober).with("other", Arg::Process(self.target));
        match self.ack().map(|ack| ack.via) {
            _ if self.has_failed => text("swim.diagram.probe.failed"),
            Some(Some(via)) => text("swim.diagram.probe.indirect").with("via", Arg::Process(via)),
            Some(None) => text("swim.diagram.probe.direct"),
            None => text("swim.diagram.probe.waiting"),
        }
    }

    /// Returns the arrows of the direct probe and of one indirect probe. The other ping-reqs are faint.
    fn arrows(&self, is_labelled: bool) -> Vec<Arrow> {
        let shown = self.ack().and_then(|ack| ack.via).or_else(|| self.hops.iter().find_map(|hop| hop.via));
        let (mut main, others): (Vec<&Hop>, Vec<&Hop>) =
            self.hops.iter().partition(|hop| hop.via.is_none() || hop.via == shown);
        main.sort_by_key(|hop| hop.via.is_some());
        let faint = others.iter().filter(|hop| hop.to != self.prober && hop.from != self.target);
        let mut arrows: Vec<Arrow> = faint.map(|hop| Arrow::new(hop.from, hop.to, Stroke::FAINT.dashed())).collect();
        let mut drawn = Vec::new();
        for hop in &main {
            // The network may duplicate a message.
            if drawn.contains(&(hop.from, hop.to)) {
                continue;
            }
            drawn.push((hop.from, hop.to));
            let tone = match hop.fate {
                Fate::Lost => Tone::Bad,
                _ if hop.from == self.target || hop.to == self.prober => Tone::Good,
                _ => Tone::Epoch(1),
            };
            let stroke = if hop.fate == Fate::Delivered { Stroke::thick(tone) } else { Stroke::thick(tone).dashed() };
            let has_reverse = main.iter().any(|other| (other.from, other.to) == (hop.to, hop.from));
            let arrow = Arrow::new(hop.from, hop.to, stroke).bent(has_reverse.into());
            let arrow = if hop.fate == Fate::InFlight { arrow.carrying(hop.from, hop.to) } else { arrow };
            let key = if hop.fate == Fate::Lost { "swim.diagram.hop.lost" } else { "swim.diagram.hop.sent" };
            let label = Text::key(key).with("order", number(drawn.len())).with("name", Arg::Plain(hop.name.to_owned()));
            arrows.push(if is_labelled { arrow.label(Chip::new(label).tone(tone)) } else { arrow });
        }
        arrows
    }
}

fn styled(text: Text, status: Status) -> Chip {
    match status {
        Status::Alive => Chip::new(text),
        Status::Suspect => Chip::new(text).tone(Tone::Warning).dashed(),
        Status::Dead => Chip::new(text).tone(Tone::Bad).solid(),
    }
}

fn cell_key(observer: ProcessId, member: ProcessId) -> String {
    format!("member/{}/{}", observer.0, member.0)
}

/// Returns the first few nodes in id order, preferring those for which `is_notable` holds.
fn notable(world: &World<Swim>, is_notable: impl Fn(ProcessId) -> bool) -> Vec<ProcessId> {
    let mut ids: Vec<ProcessId> = nodes(world).collect();
    ids.sort_by_cached_key(|id| !is_notable(*id));
    ids.truncate(MEMBERS_MAX);
    ids.sort_unstable();
    ids
}

/// Returns each node's membership list as a row, above a row with the members' actual states.
fn matrix(world: &World<Swim>, selected: Option<ProcessId>) -> Table {
    let is_doubted = |id| alive(world).any(|(_, node)| node.state(id).1 != Status::Alive);
    let members = notable(world, |id| world.node(id).is_none() || is_doubted(id));
    let headings = [Text::plain("")].into_iter().chain(members.iter().copied().map(process_text));
    let mut table = Table::new("members", headings);
    for observer in notable(world, |id| Some(id) == selected) {
        let cell = |member: &ProcessId| {
            let Some(node) = world.node(observer) else { return Chip::plain("–").faint() };
            let (incarnation, status): MemberState =
                if *member == observer { (node.incarnation, Status::Alive) } else { node.state(*member) };
            let mark = ["", " ?", " ×"][status as usize];
            let chip = styled(Text::plain(format!("{incarnation}{mark}")), status).title(status_text(*member, status));
            chip.key(cell_key(observer, *member))
        };
        let name = Chip::from(node_text("swim.diagram.row", observer)).subject(Subject::Node(observer));
        table.push([name].into_iter().chain(members.iter().map(cell)));
    }
    let truth = |id: &ProcessId| match world.node(*id) {
        None => Chip::from(Text::key("swim.diagram.down")).tone(Tone::Bad).strong(),
        Some(_) if is_paused(world, *id) => Chip::from(Text::key("swim.diagram.paused")).tone(Tone::Warning).strong(),
        Some(_) => Chip::from(Text::key("swim.diagram.up")),
    };
    table.push([Chip::from(Text::key("swim.diagram.truth")).strong()].into_iter().chain(members.iter().map(truth)));
    table
}

fn note(world: &World<Swim>, history: &History<'_>) -> (Text, Tone) {
    let entries =
        alive(world).flat_map(|(id, node)| node.members.iter().map(move |(other, entry)| (id, *other, entry)));
    let mistakes = entries.filter(|(_, other, entry)| entry.state.1 != Status::Alive && world.node(*other).is_some());
    if let Some((observer, member, entry)) = mistakes.max_by_key(|(.., entry)| (entry.state.1, entry.since)) {
        let key = match entry.state.1 {
            Status::Dead => "swim.diagram.note.false_dead",
            _ if is_paused(world, member) => "swim.diagram.note.paused",
            _ => "swim.diagram.note.false_suspect",
        };
        let text = node_text(key, observer).with("other", Arg::Process(member));
        return (text.with("count", number(entry.state.0 + 1)), Tone::Bad);
    }
    let recently = history.now.saturating_sub(RECENT_PERIODS * world.config().period);
    let note = if let Some(crashed) = nodes(world).find(|id| world.node(*id).is_none()) {
        let count = |status| alive(world).filter(|(_, node)| node.state(crashed).1 == status).count();
        let (suspect, dead) = (count(Status::Suspect), count(Status::Dead));
        let key = if suspect + dead == 0 { "swim.diagram.note.undetected" } else { "swim.diagram.note.crashed" };
        let text = node_text(key, crashed).with("suspect", number(suspect)).with("dead", number(dead));
        text.with("total", number(alive(world).count()))
    } else if let Some(note) = history.noted("swim.refutes").next_back().filter(|note| note.time() >= recently) {
        node_text("swim.diagram.note.refuted", note.actor()).with("count", number(note.number("count").unwrap_or(0)))
    } else {
        Text::key("swim.diagram.note.calm")
    };
    (note, Tone::Neutral)
}

pub(super) fn message_label(message: &Message) -> Text {
    let name = Arg::Plain(message.look().name.to_owned());
    let worst = message.packet().updates.iter().map(|update| (update.state.1, update.subject)).max();
    let (key, member) = match (message, worst) {
        (Message::PingReq(_, target), _) => ("swim.diagram.message.target", *target),
        (_, Some((Status::Suspect, member))) => ("swim.diagram.message.suspect", member),
        (_, Some((Status::Dead, member))) => ("swim.diagram.message.dead", member),
        (_, Some((Status::Alive, member))) => ("swim.diagram.message.alive", member),
        _ => return Text::plain(message.look().name),
    };
    node_text(key, member).with("name", name)
}

pub(super) fn violation(world: &World<Swim>, violation: &Violation) -> Option<Alert> {
    let about = |key, observer, member| node_text(key, observer).with("other", Arg::Process(member));
    match (violation.property, &violation.nodes[..]) {
        (properties::SUSPECTED_FIRST, &[observer, member]) => {
            let sentence = about("swim.diagram.violation.unsuspected", observer, member);
            Some(Alert::new(sentence).marking([cell_key(observer, member)]))
        }
        (properties::NEWEST_WINS, &[observer]) => world.node(observer)?.monitor_events.0.iter().find_map(|event| {
            let MonitorEvent::Applied { before, update } = event else { return None };
            let sentence = about("swim.diagram.violation.reverted", observer, update.subject);
            let sentence = sentence.with("old", number(before.0)).with("new", number(update.state.0));
            (update.state.0 < before.0).then(|| Alert::new(sentence).marking([cell_key(observer, update.subject)]))
        }),
        _ => None,
    }
}
