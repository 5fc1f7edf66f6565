//! SWIM's diagram: one probe with its ping, ping-req and ack, and what each node believes about the probe's target.
//!
//! The subject is the member that the diagram is about. A hop is one message of a probe. A trail is the arrow of a
//! message that has arrived or been lost. A helper is a node that pings the target on behalf of the prober.

use super::members::{MemberState, Update};
use super::node::{Message, MessageKind, MonitorEvent, Node, Timer};
use super::{Swim, notes, properties};
use crate::detection::Status;
use consistory_kernel::{Body, MessageId, Payload, ProcessId, StepId, StepKind, StepRecord, Time, Violation, World};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::conflict::{Contradiction, stated, worded};
use consistory_protocol_api::blocks::why::{alive, is_paused, node_text, nodes, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::overlay_diagram::{Traffic, flight_of};
use consistory_protocol_api::internal::timeline_diagram::History;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Alert, CardDetail, Chip, Diagram, Mesh, Peer, Tie};
use consistory_scene::{Arg, Text, Tone, text};

/// The colour of a probe that carries no news.
const PROBE: Tone = Tone::Epoch(1);
/// The narrowest view in which the diagram is legible, in digits. Two cards fit side by side in this width.
const WIDTH_MIN: u16 = 33;
/// A member stays the subject for this many protocol periods after a probe of it has failed or its state has changed.
const RECENT_PERIODS: u64 = 4;

/// A message of a probe.
struct Hop {
    from: ProcessId,
    to: ProcessId,
    kind: MessageKind,
    fate: Fate,
    /// The step that sent it.
    cause: StepId,
    /// The step that delivered or lost it, or [`StepId::NONE`] while it is in flight.
    end: StepId,
    /// The helper, if the message belongs to an indirect probe.
    via: Option<ProcessId>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    InFlight,
    Delivered,
    Lost,
}

/// Returns how many running nodes give a member this status.
fn count_believers(world: &World<Swim>, member: ProcessId, status: Status) -> usize {
    alive(world).filter(|(_, node)| status_of(node.state(member)) == status).count()
}

fn status_of((_, status): MemberState) -> Status {
    status
}

fn incarnation_of((incarnation, _): MemberState) -> u32 {
    incarnation
}

/// A probe, and the messages that it has caused so far.
struct Probe {
    prober: ProcessId,
    target: ProcessId,
    hops: Vec<Hop>,
}

pub(super) fn diagram(cx: &DiagramContext<'_, Swim>) -> Diagram {
    let world = cx.world;
    let history = History::new(cx);
    let doubted = member_in_doubt(world, &history);
    let probe = Probe::latest(cx, &history, doubted);
    let subject = probe.as_ref().map(|probe| probe.target).or(doubted).unwrap_or(ProcessId(0));
    let has_stopped = world.node(subject).is_none() || is_paused(world, subject);
    let count = |status| count_believers(world, subject, status);
    // The probe is not drawn while bad news about the subject spreads, because its arrows would distract from the
    // gossip. The news is that the subject is dead, or a false suspicion that more than one node holds.
    let is_spreading = count(Status::Dead) > 0 || (!has_stopped && count(Status::Suspect) > 1);
    // If there is a partition and nobody is probing the subject, show a probe of another member instead.
    let is_partitioned = !world.network().groups().is_empty();
    let probe = match probe {
        None if is_partitioned => Probe::latest(cx, &history, None),
        probe => probe,
    };
    // `NEWEST_WINS` is violated when gossip makes a node go back to an older state of a member. The probe has no part
    // in that violation, so the probe is hidden then too.
    let has_reverted_state = cx.violation().is_some_and(|violation| violation.property == properties::NEWEST_WINS);
    let is_probe_hidden = is_spreading || has_reverted_state;
    let hops = if is_probe_hidden { Vec::new() } else { probe.as_ref().map(Probe::shown_hops).unwrap_or_default() };
    // The messages in flight that get an arrow are the probe's hops and any news about the subject. During a partition,
    // messages to a stopped subject get an arrow too.
    let traffic = Traffic::new(cx, |flight, message| {
        // The state that the receiver believes the subject to have. The subject always believes itself alive.
        let belief =
            |node: &Node| if flight.to == subject { (node.incarnation, Status::Alive) } else { node.state(subject) };
        let believed = world.node(flight.to).map(belief);
        let is_news =
            |update: &Update| update.subject == subject && believed.is_some_and(|believed| update.state > believed);
        let is_hop =
            hops.iter().any(|hop| hop.fate == Fate::InFlight && hop.cause == flight.cause && hop.to == flight.to);
        let goes_to_stopped_subject = is_partitioned && has_stopped && flight.to == subject;
        is_hop || goes_to_stopped_subject || message.packet().updates.iter().any(is_news)
    });
    // Once the subject has refuted a suspicion, the messages sent before the refutation are not drawn.
    let refutation = history.noted(notes::REFUTES).rfind(|note| note.actor() == subject);
    let is_current = |hop: &Hop| refutation.is_none_or(|note| hop.cause >= note.step.id);
    let is_subject_silent = has_stopped && hops.iter().all(|hop| hop.from != subject);
    let trails = hops.iter().filter(|hop| is_current(hop)).filter_map(|hop| {
        let is_unanswered = is_subject_silent && hop.to == subject;
        hop.trail(probe.as_ref()?.prober, is_unanswered)
    });
    let mesh = Mesh::new(nodes(world).map(|id| peer(world, id, subject, history.now)), trails.chain(traffic.live));
    // Find the hops that a partition has dropped at the current time. Their trails already show the loss, so the
    // messages themselves "recede": they are drawn only as small dots.
    let current_steps = history.steps.iter().rev().take_while(|step| step.record.time >= history.now);
    let losses = current_steps.map(|step| step.record).filter(|record| {
        is_partitioned && record.kind == StepKind::Lose && hops.iter().any(|hop| hop.cause == record.cause)
    });
    // In the record of a loss, `item` is the id of the message.
    let losses = losses.map(|record| MessageId(record.item));
    let (sentence, tone) = caption(world, &history);
    Diagram::new(mesh.wide())
        .cards(CardDetail::Name)
        .narrowest(WIDTH_MIN)
        .receding(traffic.receding.into_iter().chain(losses))
        .toned_note(sentence, tone)
}

/// Returns a member that is suspected, or whose state has just changed. If there is none, returns a member that has
/// stopped but that some node does not yet consider dead.
fn member_in_doubt(world: &World<Swim>, history: &History<'_>) -> Option<ProcessId> {
    let recently = history.now.saturating_sub(RECENT_PERIODS * world.config().period);
    let in_question = alive(world).flat_map(|(_, node)| node.members.iter()).filter(|(_, entry)| match entry.state {
        // The initial state, which has never been in question.
        (0, Status::Alive) => false,
        (_, Status::Suspect) => true,
        (_, Status::Alive | Status::Dead) => entry.since >= recently,
    });
    // Prefer a suspected or dead member, and then the latest change.
    let latest = in_question.max_by_key(|(_, entry)| (status_of(entry.state) != Status::Alive, entry.since));
    if let Some((id, _)) = latest {
        return Some(*id);
    }
    let mut stopped = nodes(world).filter(|id| world.node(*id).is_none() || is_paused(world, *id));
    stopped.find(|id| alive(world).any(|(other, node)| other != *id && status_of(node.state(*id)) != Status::Dead))
}

/// Draws a node with its opinion of `subject`. A suspicion has a bar that shows the time left until its timeout.
fn peer(world: &World<Swim>, id: ProcessId, subject: ProcessId, now: Time) -> Peer {
    let Some(node) = world.node(id) else { return Peer::new(id) };
    if id == subject && node.incarnation == 0 {
        return Peer::new(id).filled(PROBE).state(Text::key("swim.diagram.target"));
    }
    if id == subject {
        let text = text!("swim.diagram.own", count = number(node.incarnation));
        return Peer::new(id).filled(Tone::Good).state(text.clone()).named(text);
    }
    let state = node.state(subject);
    let (incarnation, status) = state;
    let is_outdated = world.node(subject).is_some_and(|subject_node| subject_node.incarnation > incarnation);
    // A caption is linked to this node if the caption uses one of the phrases under this translation key.
    let mentions_key = match status {
        Status::Alive => "swim.diagram.words.alive",
        Status::Suspect => "swim.diagram.words.suspect",
        Status::Dead => "swim.diagram.words.dead",
    };
    let chip = Chip::new(opinion(subject, state, is_outdated)).tone(tone(state));
    let chip = match node.members.get(&subject) {
        Some(member) if status == Status::Suspect => {
            let timeout = member.timeout(world.config(), world.node_count());
            chip.strong().bar((member.since + timeout).saturating_sub(now), timeout)
        }
        _ if state == MemberState::default() => chip.bare(),
        _ => chip.solid(),
    };
    Peer::new(id).state(chip).named(Text::key(mentions_key))
}

/// Describes a member's state. `is_outdated` says that the member has since moved on to a later incarnation.
///
/// The text ends with the incarnation number, such as "#2". The suffix "#0" is omitted unless it is outdated.
fn opinion(member: ProcessId, (incarnation, status): MemberState, is_outdated: bool) -> Text {
    let key = match status {
        Status::Alive => "swim.diagram.alive",
        Status::Suspect => "swim.diagram.suspected",
        Status::Dead => "swim.diagram.dead",
    };
    let suffix = if incarnation == 0 && !is_outdated { String::new() } else { format!(" #{incarnation}") };
    node_text(key, member).with("incarnation", Arg::Plain(suffix))
}

fn tone(state: MemberState) -> Tone {
    match state {
        (0, Status::Alive) => Tone::Neutral,
        (_, Status::Alive) => Tone::Good,
        (_, Status::Suspect) => Tone::Warning,
        (_, Status::Dead) => Tone::Bad,
    }
}

/// Returns the name of a message. The requests of a probe are numbered in their order: the direct ping, the ping-req,
/// and the helper's ping.
fn numbered(kind: MessageKind, sender: ProcessId, prober: ProcessId) -> String {
    let name = kind.name();
    match kind {
        MessageKind::Ping if sender == prober => format!("1. {name}"),
        MessageKind::PingReq => format!("2. {name}"),
        MessageKind::Ping => format!("3. {name}"),
        MessageKind::Ack | MessageKind::Nack => name.to_owned(),
    }
}

impl Hop {
    /// Returns the arrow of a hop that is no longer in flight.
    fn trail(&self, prober: ProcessId, is_unanswered: bool) -> Option<Tie> {
        let name = numbered(self.kind, self.from, prober);
        let label = Chip::plain(&name).bare();
        match self.fate {
            Fate::InFlight => None,
            Fate::Delivered | Fate::Lost if is_unanswered => {
                let label = Chip::from(text!("swim.diagram.unanswered", name));
                Some(Tie::trail(self.from, self.to, Tone::Bad).label(label.tone(Tone::Bad)))
            }
            Fate::Delivered => Some(Tie::trail(self.from, self.to, PROBE).label(label.tone(PROBE))),
            Fate::Lost => Some(Tie::lost(self.from, self.to).label(label.tone(Tone::Bad))),
        }
    }
}

impl Probe {
    /// Returns a recent indirect probe, or else a current direct probe. If a member is `doubted`, only probes of that
    /// member qualify. Otherwise, if a node is selected, only probes sent by that node qualify.
    fn latest(cx: &DiagramContext<'_, Swim>, history: &History<'_>, doubted: Option<ProcessId>) -> Option<Self> {
        let world = cx.world;
        let is_wanted = |prober: ProcessId, target: Option<ProcessId>| match doubted {
            Some(member) => target == Some(member),
            None => cx.selected.is_none_or(|id| id == prober),
        };
        // A prober records the note `ASKS` when it starts an indirect probe. The note's fact "other" is the target.
        let indirect_probes_within = |periods: u64| {
            let recently = history.now.saturating_sub(periods * world.config().period);
            let asks = history.noted(notes::ASKS);
            asks.filter(move |note| note.time() > recently && is_wanted(note.actor(), note.process("other")))
        };
        // The notes are ordered from oldest to newest. Take the oldest indirect probe of the last period.
        let mut indirect = indirect_probes_within(1).next();
        if indirect.is_none() && doubted.is_some() {
            // The probe that raised the doubt may have ended already, so look further back and take the newest.
            indirect = indirect_probes_within(RECENT_PERIODS).next_back();
        }
        if let Some(note) = indirect {
            let mut probe = Self { prober: note.actor(), target: note.process("other")?, hops: Vec::new() };
            // The note was recorded when the direct ping timed out. The cause of a timeout is the step that set its
            // timer, and that step began the probe.
            let timeout = note.step;
            probe.collect_hops(world, history, timeout.record.cause, Some(timeout.id));
            return Some(probe);
        }
        alive(world).find_map(|(prober, node)| {
            let target = node.probe.as_ref().filter(|probe| is_wanted(prober, Some(probe.target)))?.target;
            let period = world.timers(prober).iter().find(|armed| armed.timer == Timer::Period)?;
            let mut probe = Self { prober, target, hops: Vec::new() };
            // The step that set the period's timer also began the probe.
            probe.collect_hops(world, history, period.cause, None);
            Some(probe)
        })
    }

    /// Collects the probe's hops: the messages caused, directly or not, by the step `start` that began the probe or by
    /// the step `timeout` in which the direct ping timed out.
    fn collect_hops(&mut self, world: &World<Swim>, history: &History<'_>, start: StepId, timeout: Option<StepId>) {
        let ended = history.steps.iter().filter(|step| step.id > start).filter_map(|step| {
            let StepRecord { cause, peer: from, actor: to, detail: kind, .. } = *step.record;
            let fate = match step.record.kind {
                StepKind::Deliver => Fate::Delivered,
                StepKind::Lose => Fate::Lost,
                _ => return None,
            };
            Some(Hop { from, to, kind: MessageKind::from_index(kind)?, fate, cause, end: step.id, via: None })
        });
        let in_flight = world.flights().filter_map(|flight| {
            let Body::Peer { kind, .. } = flight.body else { return None };
            let kind = MessageKind::from_index(kind)?;
            // A message that waits at a paused node has reached that node, so it is drawn as delivered.
            let is_waiting = is_paused(world, flight.to) && flight.arrives_at <= history.now;
            let fate = if is_waiting { Fate::Delivered } else { Fate::InFlight };
            let (from, to) = (flight.from, flight.to);
            Some(Hop { from, to, kind, fate, cause: flight.cause, end: StepId::NONE, via: None })
        });
        // The steps that belong to the probe. Each step is paired with its helper, or with `None` in the direct probe.
        let mut causes = vec![(start, None)];
        for hop @ Hop { cause, end, to, .. } in ended.chain(in_flight) {
            // The step that begins the probe may also ping a second member, which has been declared dead. That ping is
            // not part of the probe.
            if cause == start && to != self.target {
                continue;
            }
            let via = match causes.iter().find(|(id, _)| *id == cause) {
                Some((_, via)) => *via,
                // The timeout sends a ping-req to each helper.
                None if Some(cause) == timeout => Some(to),
                None => continue,
            };
            causes.push((end, via));
            self.hops.push(Hop { via, ..hop });
        }
    }

    /// Returns the messages of the direct probe and of one indirect probe, preferably one that was answered.
    fn shown_hops(&self) -> Vec<&Hop> {
        let answers = self.hops.iter().filter(|hop| hop.from == self.target);
        let answered_helper = answers.filter_map(|hop| hop.via).min();
        let helper = answered_helper.or_else(|| self.hops.iter().filter_map(|hop| hop.via).min());
        let mut hops: Vec<&Hop> = self.hops.iter().filter(|hop| hop.via.is_none() || hop.via == helper).collect();
        // The network may duplicate a message.
        hops.sort_by_key(|hop| (hop.from, hop.to));
        hops.dedup_by_key(|hop| (hop.from, hop.to));
        hops
    }
}

/// Returns the sentence that accompanies the diagram, and the sentence's tone.
fn caption(world: &World<Swim>, history: &History<'_>) -> (Text, Tone) {
    let entries =
        alive(world).flat_map(|(id, node)| node.members.iter().map(move |(other, entry)| (id, *other, entry)));
    // A mistake is a running member that some node suspects or considers dead.
    let mistakes =
        entries.filter(|(_, other, entry)| status_of(entry.state) != Status::Alive && world.node(*other).is_some());
    if let Some((observer, member, entry)) = mistakes.max_by_key(|(.., entry)| (status_of(entry.state), entry.since)) {
        let key = match status_of(entry.state) {
            Status::Dead => "swim.diagram.note.false_dead",
            _ if is_paused(world, member) => "swim.diagram.note.paused",
            _ => "swim.diagram.note.false_suspect",
        };
        let refuting_incarnation = incarnation_of(entry.state) + 1;
        return (text!(key, node = observer, other = member, count = refuting_incarnation), Tone::Bad);
    }
    let recently = history.now.saturating_sub(RECENT_PERIODS * world.config().period);
    let sentence = if let Some(crashed) = nodes(world).find(|id| world.node(*id).is_none()) {
        let suspect = count_believers(world, crashed, Status::Suspect);
        let dead = count_believers(world, crashed, Status::Dead);
        let key = if suspect + dead == 0 { "swim.diagram.note.undetected" } else { "swim.diagram.note.crashed" };
        text!(key, node = crashed, suspect, dead, total = alive(world).count())
    } else if let Some(note) = history.noted(notes::REFUTES).next_back().filter(|note| note.time() >= recently) {
        node_text("swim.diagram.note.refuted", note.actor()).with("count", number(note.number("count").unwrap_or(0)))
    } else {
        Text::key("swim.diagram.note.calm")
    };
    (sentence, Tone::Neutral)
}

/// Returns the update with the worst status that a ping or a response carries.
fn worst_update(message: &Message) -> Option<&Update> {
    if matches!(message, Message::PingReq(..)) {
        return None;
    }
    message.packet().updates.iter().max_by_key(|update| (status_of(update.state), update.subject))
}

pub(super) fn message_tone(message: &Message) -> Tone {
    worst_update(message).map_or(PROBE, |update| tone(update.state))
}

pub(super) fn message_label(world: &World<Swim>, message: &Message) -> Text {
    let name = message.look().name;
    if let Some(update) = worst_update(message) {
        let is_outdated = false;
        let news = opinion(update.subject, update.state, is_outdated);
        return text!("swim.diagram.message.news", name = name.to_owned(), news);
    }
    let name = match (flight_of(world, message), MessageKind::from_index(message.kind())) {
        (Some(flight), Some(kind)) => numbered(kind, flight.from, message.packet().prober),
        _ => name.to_owned(),
    };
    let Message::PingReq(_, target) = message else { return Text::plain(name) };
    node_text("swim.diagram.message.target", *target).with("name", Arg::Plain(name))
}

pub(super) fn violation(world: &World<Swim>, violation: &Violation) -> Option<Alert> {
    match (violation.property, &violation.nodes[..]) {
        (properties::SUSPECTED_FIRST, &[observer, member]) => {
            let sentence = text!("swim.diagram.violation.unsuspected", node = observer, other = member);
            Some(Alert::new(sentence).marking([observer]).despite(
                "swim.conflict.unsuspected",
                worded("swim.conflict.suspected", "swim.conflict.nobody"),
                stated("swim.conflict.declared", "node"),
            ))
        }
        (properties::NEWEST_WINS, &[observer]) => {
            let Unhashed(events) = &world.node(observer)?.monitor_events;
            events.iter().find_map(|event| {
                let MonitorEvent::Applied { before, update } = event else { return None };
                let (old, new) = (incarnation_of(*before), incarnation_of(update.state));
                let sentence =
                    text!("swim.diagram.violation.reverted", node = observer, other = update.subject, old, new);
                (new < old).then(|| {
                    Alert::new(sentence).marking([observer]).between(
                        "swim.conflict.reverted",
                        stated("conflict.before", "old"),
                        stated("conflict.after", "new"),
                    )
                })
            })
        }
        _ => None,
    }
}
