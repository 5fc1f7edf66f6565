//! Paxos's diagram: the acceptors' state, the quorum of each phase, and how the latest proposer picks its value.

use super::message::{Ballot, Message, Vote};
use super::node::Durable;
use super::proposer::Phase as ProposerPhase;
use super::roles::{Quorums, Roles};
use super::view::{badge, tone, vote_text};
use super::{Paxos, properties};
use crate::api::diagram::{DiagramContext, PastNote, PastStep};
use crate::api::message_style::StyledMessage;
use crate::api::spec::names_of;
use crate::blocks::labels::named;
use crate::blocks::quorum_diagram::{self, Phase, Quorum, Trace, nested};
use crate::blocks::why::{alive, names, node_text, nodes, number};
use crate::consensus::single_value::Proposal;
use consistory_kernel::{NodeSet, Payload, ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, Chip, Chips, Diagram, Frame, Label, Priority, Role};
use consistory_scene::{Arg, Text, Tone};
use core::cmp::Reverse;

/// The notes that end phase 1.
const ENDS: &[&str] = &["paxos.adopts", "paxos.is_free", "paxos.ignores", "paxos.has_no_value", "paxos.gives_up"];

/// The key of the proposer's frame, where that is opposite the acceptors.
const PROPOSER: &str = "proposer";

/// Phase 1 of a ballot, as its proposer saw it.
struct Preparation {
    proposer: ProcessId,
    ballot: Ballot,
    /// The acceptors that promised and what each had accepted, the highest ballot first.
    promises: Vec<(ProcessId, Option<Vote>)>,
    /// The value that the proposer then proposed.
    proposed: Option<i64>,
}

impl Preparation {
    /// Returns the last ballot of the selected node, or else the last of any node.
    fn latest(cx: &DiagramContext<'_, Paxos>) -> Option<Self> {
        let starts = || cx.notes().filter(|note| note.key == "paxos.prepares");
        let selected = cx.selected.and_then(|id| starts().find(|note| note.actor() == id));
        let start = selected.or_else(|| starts().next())?;
        let ballot = ballot_in(&start, "round", "proposer")?;
        let response = Message::Promise { ballot, accepted: None }.kind();
        let phase = Phase::follow(cx, start, Trace { response, retry: None, ends: ENDS });
        // The proposer's own acceptor promises in the first step.
        let mut promises: Vec<_> = phase.responses.into_iter().chain([start.step]).filter_map(promise_in).collect();
        promises.sort_by_key(|(id, vote)| (Reverse(*vote), *id));
        let proposed = phase.end.and_then(|end| end.number("value"));
        Some(Self { proposer: start.actor(), ballot, promises, proposed })
    }

    fn members(&self) -> NodeSet {
        self.promises.iter().map(|(id, _)| *id).collect()
    }

    /// Returns the highest-numbered proposal that the promises report, and an acceptor that reported it.
    fn highest(&self) -> Option<(ProcessId, Vote)> {
        self.promises.first().and_then(|(id, vote)| Some((*id, (*vote)?)))
    }

    fn text(&self, key: &'static str) -> Text {
        node_text(key, self.proposer).with("ballot", nested(badge(self.ballot)))
    }
}

fn ballot_in(note: &PastNote<'_>, round: &str, proposer: &str) -> Option<Ballot> {
    Some(Ballot { round: note.number(round)?.try_into().ok()?, proposer: note.process(proposer)? })
}

/// Returns the acceptor that promised in a step, and the proposal that it reported.
fn promise_in(step: PastStep<'_>) -> Option<(ProcessId, Option<Vote>)> {
    let note = step.notes().find(|note| matches!(note.key, "paxos.promised" | "paxos.promised.accepted"))?;
    let reported = ballot_in(&note, "other_round", "other_proposer").zip(note.number("value"));
    Some((note.actor(), reported.map(|(ballot, value)| Vote { ballot, value: Proposal::unattributed(value) })))
}

pub(super) fn diagram(cx: &DiagramContext<'_, Paxos>) -> Diagram {
    let world = cx.world;
    let roles = Roles::new(world.node_count(), world.config());
    let quorums = alive(world).next().map_or_else(|| Quorums::new(roles, world.config()), |(_, node)| node.quorums);
    let preparation = Preparation::latest(cx);
    let count = roles.acceptors().collect::<NodeSet>().count();
    let acceptors =
        quorum_diagram::row(roles.acceptors().map(|id| acceptor(world, id, count > quorum_diagram::ABREAST_MAX)));
    let choice = |key| choice(world, key, preparation.as_ref());
    let root = if roles.are_colocated() {
        Block::column([
            Block::clients(),
            Block::space(0, 1).or_abridged(Block::space(0, 0)),
            choice(PROPOSER),
            acceptors,
        ])
    } else {
        // Between the clients, the proposers are right above the acceptors.
        let (clients, proposers) = (cx.clients().collect::<Vec<_>>(), Block::processes(roles.proposers()));
        let (left, right) = clients.split_at(clients.len().div_ceil(2));
        let [left, right] = [left, right].map(|ids| Block::processes(ids.iter().copied()));
        let between = Block::row([left, proposers.clone(), right]);
        let proposers = Block::either(between, Block::column([Block::clients(), Block::message_room(0), proposers]));
        Block::column([proposers, acceptors, Block::row([choice("choice"), Block::processes(roles.learners())])])
    };
    let first = preparation.as_ref().map(|preparation| {
        let members = preparation.members();
        let is_reached = members.count() >= quorums.phase1;
        let label = preparation
            .text(if is_reached { "paxos.diagram.phase1_done" } else { "paxos.diagram.phase1" })
            .with("count", number(members.count()));
        let label = label.with("quorum", number(quorums.phase1));
        Quorum { members, label, is_reached, tone: None }
    });
    let (sentence, tone) = note(world, preparation.as_ref(), quorums);
    let proposer = preparation.filter(|_| roles.are_colocated()).map(|preparation| {
        Role::new(preparation.proposer, PROPOSER).sending(&["Prepare", "Accept"]).receiving(&["Promise", "Nack"])
    });
    quorum_diagram::diagram(root, count, first, second_quorum(world, quorums))
        .roles(proposer)
        .toned_note(sentence, tone)
}

fn chosen(world: &World<Paxos>) -> Option<Vote> {
    world.monitor().chosen.map(|chosen| Vote { ballot: chosen.ballot, value: chosen.value })
}

/// Returns the acceptors that chose a value, which every later phase 1 must meet, or else those of the highest ballot.
fn second_quorum(world: &World<Paxos>, quorums: Quorums) -> Option<Quorum> {
    let vote = chosen(world).or_else(|| world.monitor().highest())?;
    let members = world.monitor().acceptors_of(vote.ballot);
    let is_reached = members.count() >= quorums.phase2;
    let label = with_vote(Text::key(if is_reached { "paxos.diagram.chosen" } else { "paxos.diagram.phase2" }), vote);
    let label = label.with("count", number(members.count())).with("quorum", number(quorums.phase2));
    Some(Quorum { members, label, is_reached, tone: None })
}

fn with_vote(text: Text, vote: Vote) -> Text {
    text.with("value", Arg::Number(vote.value.value)).with("accepted", nested(badge(vote.ballot)))
}

/// Returns a node's persistent state, which is on its disk while it is down.
fn durable(world: &World<Paxos>, id: ProcessId) -> Option<&Durable> {
    world.node(id).map(|node| &node.durable).or_else(|| world.disk(id))
}

fn value_key(id: ProcessId) -> String {
    format!("accepted/{}", id.0)
}

fn acceptor(world: &World<Paxos>, id: ProcessId, is_narrow: bool) -> Frame {
    let state = durable(world, id);
    let promised = state.map(|state| state.promised).filter(|ballot| *ballot > Ballot::NONE);
    let accepted = state.and_then(|state| state.accepted);
    let line = |key, ballot: Option<Ballot>| {
        let label = Label::new(Text::key(key).with("ballot", nested(ballot.map_or_else(|| Text::plain("–"), badge))));
        let line = Block::of(label.tone(ballot.map_or(Tone::Muted, tone)));
        if is_narrow { line.clone().or_slim(line.height(2)) } else { line }
    };
    let value = accepted.map_or_else(
        || Chip::new(Text::key("paxos.diagram.no_value")).or_shorter(Text::key("paxos.nothing")).faint(),
        |vote| {
            let text = Text::key("paxos.diagram.value").with("value", Arg::Number(vote.value.value));
            let chip = Chip::new(text)
                .or_shorter(Text::plain(vote.value.value.to_string()))
                .tone(tone(vote.ballot))
                .title(vote_text(vote));
            if chosen(world).is_some_and(|chosen| chosen.value == vote.value) { chip.solid() } else { chip.dashed() }
        },
    );
    let lines = [
        line("paxos.diagram.promised", promised),
        line("paxos.diagram.accepted", accepted.map(|vote| vote.ballot)),
        Block::of(value.key(value_key(id))),
    ];
    Frame::card(id, Block::list(lines).weight(0).width(12))
}

/// Shows what the promises reported, and the value that follows. The acceptors may have moved on since.
fn choice(world: &World<Paxos>, key: &str, preparation: Option<&Preparation>) -> Block {
    let highest = preparation.and_then(Preparation::highest).map(|(_, vote)| vote);
    let report = |&(id, vote): &(ProcessId, Option<Vote>)| {
        let reported = vote.map_or_else(|| Text::key("paxos.nothing"), vote_text);
        let chip = Chip::new(node_text("paxos.diagram.report", id).with("vote", nested(reported)));
        match vote {
            Some(vote) if Some(vote) == highest => chip.tone(tone(vote.ballot)).tinted(),
            Some(_) | None => chip,
        }
    };
    let reports = Chips::new("reports", preparation.iter().flat_map(|it| &it.promises).map(report));
    let reports =
        reports.heading(Text::key("paxos.diagram.reports")).when_empty(Text::key("paxos.diagram.no_promises"));
    let mut values = Vec::new();
    if let Some(Preparation { proposer, ballot, proposed: Some(value), .. }) = preparation {
        values.push(Chip::plain(value).tone(tone(*ballot)).tinted().strong());
        let own = world.node(*proposer).and_then(|node| node.proposer.own).filter(|own| own.value != *value);
        let dropped = |own: Proposal| Text::key("paxos.diagram.own").with("value", Arg::Number(own.value));
        values.extend(own.map(|own| Chip::new(dropped(own)).struck()));
    }
    let values = Chips::new("proposed", values).heading(Text::key("paxos.diagram.proposes"));
    let values = values.when_empty(Text::key("paxos.diagram.not_yet"));
    let title = preparation.map_or_else(|| Text::key("paxos.role.proposer"), |it| it.text("paxos.diagram.choice"));
    // Separate proposers and learners need the height.
    let priority = if key == PROPOSER { Priority::Essential } else { Priority::Detail };
    let content = Block::row([Block::of(reports).width(42).weight(4), Block::of(values).width(20).priority(priority)]);
    Block::of(Frame::titled(key, title, content)).weight(4)
}

/// Says why the proposer uses its value, or what it is waiting for.
fn note(world: &World<Paxos>, preparation: Option<&Preparation>, quorums: Quorums) -> (Text, Tone) {
    let settled = chosen(world).map(|vote| with_vote(Text::key("paxos.diagram.settled"), vote));
    let Some(preparation) = preparation else {
        let idle = Text::key("paxos.diagram.idle").with("first", number(quorums.phase1));
        return (settled.unwrap_or_else(|| idle.with("second", number(quorums.phase2))), Tone::Neutral);
    };
    let attempt = world.node(preparation.proposer).and_then(|node| node.proposer.attempt);
    let phase = attempt.filter(|attempt| attempt.ballot == preparation.ballot).map(|attempt| attempt.phase);
    let proposed = match (phase, preparation.proposed) {
        (Some(ProposerPhase::Preempted { by }), _) => {
            return (preparation.text("paxos.diagram.preempted").with("other", nested(badge(by))), Tone::Warning);
        }
        (_, Some(proposed)) => proposed,
        (Some(_), None) => {
            return (preparation.text("paxos.diagram.waits").with("quorum", number(quorums.phase1)), Tone::Neutral);
        }
        (None, None) => return (settled.unwrap_or_else(|| preparation.text("paxos.diagram.abandoned")), Tone::Neutral),
    };
    let about = |key| preparation.text(key).with("proposed", Arg::Number(proposed));
    let missed = chosen(world).filter(|vote| {
        let shared = world.monitor().acceptors_of(vote.ballot) & preparation.members();
        vote.ballot < preparation.ballot && vote.value.value != proposed && shared.is_empty()
    });
    match (missed, preparation.highest()) {
        (Some(vote), _) => (with_vote(about("paxos.diagram.misses"), vote), Tone::Bad),
        (None, Some((id, vote))) if vote.value.value == proposed => {
            (with_vote(about("paxos.diagram.adopts"), vote).with("acceptor", Arg::Process(id)), Tone::Neutral)
        }
        (None, Some((_, vote))) => (with_vote(about("paxos.diagram.ignores"), vote), Tone::Bad),
        (None, None) => (about("paxos.diagram.free"), Tone::Neutral),
    }
}

pub(super) fn message_label(world: &World<Paxos>, message: &Message) -> Option<Text> {
    let name = message.look().name;
    let short = |ballot: &Ballot| format!("{}.{}", ballot.round, names_of(world).name(ballot.proposer));
    Some(match message {
        Message::Prepare { ballot } | Message::Promise { ballot, accepted: None } => named(name, short(ballot)),
        Message::Promise { ballot, accepted: Some(vote) } => Text::key("paxos.diagram.promise")
            .with("ballot", nested(badge(*ballot)))
            .with("value", Arg::Number(vote.value.value))
            .with("accepted", nested(badge(vote.ballot))),
        Message::Accept(vote) | Message::Accepted(vote) => {
            named(name, format_args!("{}: {}", short(&vote.ballot), vote.value.value))
        }
        Message::Nack { ballot, promised } => named(name, format_args!("{} < {}", short(ballot), short(promised))),
        Message::Chosen { value, .. } | Message::Forward { value } => named(name, value.value),
        Message::Ask | Message::Nothing | Message::Urge | Message::Alive => return None,
    })
}

pub(super) fn violation(world: &World<Paxos>, violation: &Violation) -> Option<Alert> {
    let culprit = *violation.nodes.last()?;
    let accepted = |id: ProcessId| durable(world, id)?.accepted;
    let learned =
        |key| Some(node_text(key, culprit).with("value", number(world.node(culprit)?.learner.decided?.value)));
    // The proposals that are accepted or that a proposer is issuing.
    let issued = alive(world).filter_map(|(_, node)| {
        let attempt = node.proposer.attempt?;
        let ProposerPhase::Accept { value, .. } = attempt.phase else { return None };
        Some(Vote { ballot: attempt.ballot, value })
    });
    let votes: Vec<Vote> = nodes(world).filter_map(accepted).chain(issued).collect();
    let conflict = |key, one: Vote, other: Vote| {
        let proposal = |vote| nested(with_vote(Text::key("paxos.diagram.value_in_ballot"), vote));
        let text = Text::key(key).with("one", proposal(one)).with("other", proposal(other));
        let holders = nodes(world).filter(|id| accepted(*id).is_some_and(|vote| vote == one || vote == other));
        Alert::new(text).marking(holders.map(value_key))
    };
    let sentence = match violation.property {
        properties::AGREEMENT => {
            let (first, quorum) = (chosen(world)?, alive(world).next()?.1.quorums.phase2);
            let is_chosen = |vote: &&Vote| world.monitor().acceptors_of(vote.ballot).count() >= quorum;
            let second = votes.iter().filter(is_chosen).find(|vote| vote.value != first.value)?;
            let acceptors = |vote: Vote| names(world, &world.monitor().acceptors_of(vote.ballot).to_vec());
            let with_quorums = |text: Text| text.with("first", acceptors(first)).with("second", acceptors(*second));
            return Some(conflict("paxos.diagram.two_chosen", first, *second).reworded(with_quorums));
        }
        properties::CHOSEN_IS_KEPT => {
            let first = chosen(world)?;
            let later = votes.iter().find(|vote| vote.ballot > first.ballot && vote.value != first.value)?;
            return Some(conflict("paxos.diagram.not_kept", first, *later));
        }
        properties::UNIQUE_BALLOTS => {
            let rival = |one: &Vote| votes.iter().find(|other| other.ballot == one.ballot && other.value != one.value);
            let (one, other) = votes.iter().find_map(|one| Some((*one, *rival(one)?)))?;
            return Some(conflict("paxos.diagram.shared_ballot", one, other));
        }
        properties::PROMISE_KEPT => with_vote(node_text("paxos.diagram.broken_promise", culprit), accepted(culprit)?)
            .with("promised", nested(badge(world.monitor().promise_of(culprit)?))),
        properties::LEARNED_WAS_CHOSEN => learned("paxos.diagram.not_chosen")?,
        properties::INTEGRITY => {
            let (_, first) = world.monitor().consensus.decisions().find(|(id, _)| *id == culprit)?;
            learned("paxos.diagram.changed")?.with("first", Arg::Number(first.value))
        }
        properties::VALIDITY => with_vote(Text::key("paxos.diagram.invented"), chosen(world)?),
        _ => return None,
    };
    Some(Alert::new(sentence))
}
