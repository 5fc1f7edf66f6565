//! Paxos's diagram: the acceptors' state, the quorum of each phase, and how the latest proposer picks its value.
//!
//! What Paxos calls a proposal, a ballot with a value, has the type [`Vote`]. The value is wrapped in a [`Proposal`],
//! so `vote.value.value` is the proposed number.

use super::message::{Message, MessageKind, Vote};
use super::node::Durable;
use super::proposer::Phase as ProposerPhase;
use super::roles::{Quorums, Roles};
use super::view::{badge, ballot_text};
use super::{Learning, Paxos, notes, properties};
use crate::ballot::Ballot;
use crate::single_value::{self, Proposal, tone};
use consistory_kernel::{NodeSet, ProcessId, Violation, World};
use consistory_protocol_api::blocks::conflict::{Contradiction, Fact, broken_promise, fact, stated, worded};
use consistory_protocol_api::blocks::labels::named;
use consistory_protocol_api::blocks::why::{alive, names, node_text, nodes, number};
use consistory_protocol_api::diagram::{DiagramContext, PastNote, PastStep};
use consistory_protocol_api::internal::quorum_diagram::{self, Exchange, Operation, Phase, Trace, nested};
use consistory_protocol_api::internal::store_rows;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::names_of;
use consistory_scene::diagram::{
    Alert, Block, Bracket, Chip, Coordinator, Diagram, DrawnEntry, Label, Replica, Replicas,
};
use consistory_scene::{Arg, Text, Tone, text};
use core::cmp::Reverse;

/// The notes that end phase 1.
const PHASE_1_ENDS: &[&str] = &[notes::ADOPTS, notes::IS_FREE, notes::IGNORES, notes::HAS_NO_VALUE, notes::GIVES_UP];

/// The messages of phase 1.
const PHASE_1: Exchange = Exchange {
    requests: &[MessageKind::Prepare.name()],
    responses: &[MessageKind::Promise.name(), MessageKind::Nack.name()],
};
/// The messages of phase 2.
const PHASE_2: Exchange = Exchange {
    requests: &[MessageKind::Accept.name()],
    responses: &[MessageKind::Accepted.name(), MessageKind::Nack.name()],
};
/// The messages of both phases. `Accepted` is also listed among the requests, the messages that a proposer sends. The
/// reason is that a proposer can be an acceptor too, and then sends its own `Accepted` together with its `Accept`.
const BOTH: Exchange = Exchange {
    requests: &[MessageKind::Prepare.name(), MessageKind::Accept.name(), MessageKind::Accepted.name()],
    responses: &[MessageKind::Promise.name(), MessageKind::Accepted.name(), MessageKind::Nack.name()],
};

/// The width that the text of a promise needs to fit into one line. The unit is the width of one digit.
const PROMISE_DIGITS: u16 = 11;

/// Phase 1 of a ballot, as its proposer saw it.
struct Preparation {
    proposer: ProcessId,
    ballot: Ballot,
    /// The acceptors that promised and what each had accepted.
    promises: Vec<(ProcessId, Option<Vote>)>,
    /// The value that the proposer then proposed.
    proposed: Option<i64>,
}

impl Preparation {
    /// Reconstructs phase 1 of the ballot that the note `start` begins.
    fn new(cx: &DiagramContext<'_, Paxos>, start: PastNote<'_>) -> Option<Self> {
        let ballot = ballot_in(&start, "round", "proposer")?;
        let response = MessageKind::Promise as u8;
        let phase = Phase::follow(cx, start, Trace { response, retry: None, ends: PHASE_1_ENDS });
        // The proposer's own acceptor promises in the first step.
        let mut promises: Vec<_> = phase.responses.into_iter().chain([start.step]).filter_map(promise_in).collect();
        promises.sort_by_key(|(id, _)| *id);
        let proposed = phase.end.and_then(|end| end.number("value"));
        Some(Self { proposer: start.actor(), ballot, promises, proposed })
    }

    fn members(&self) -> NodeSet {
        self.promises.iter().map(|(id, _)| *id).collect()
    }

    /// Returns the highest-numbered proposal that the promises report, and an acceptor that reported it.
    fn highest(&self) -> Option<(ProcessId, Vote)> {
        let reported = self.promises.iter().filter_map(|&(id, vote)| Some((id, vote?)));
        // If several acceptors report the highest proposal, return the first. `max_by_key` would return the last.
        reported.min_by_key(|(_, vote)| Reverse(*vote))
    }

    /// Returns the proposer's phase in this ballot, or `None` if the proposer is down or has left the ballot.
    fn phase(&self, world: &World<Paxos>) -> Option<ProposerPhase> {
        let attempt = world.node(self.proposer)?.proposer.attempt?;
        (attempt.ballot == self.ballot).then_some(attempt.phase)
    }

    fn text(&self, key: &'static str) -> Text {
        node_text(key, self.proposer).with("ballot", nested(badge(self.ballot)))
    }
}

/// Reads a ballot from a note. `round` and `proposer` are the names of the facts that hold its parts.
fn ballot_in(note: &PastNote<'_>, round: &str, proposer: &str) -> Option<Ballot> {
    Some(Ballot { round: note.number(round)?.try_into().ok()?, proposer: note.process(proposer)? })
}

/// Returns the acceptor that promised in a step, and the proposal that it reported.
fn promise_in(step: PastStep<'_>) -> Option<(ProcessId, Option<Vote>)> {
    let note = step.notes().find(|note| matches!(note.key, notes::PROMISED | notes::PROMISED_ACCEPTED))?;
    let reported = ballot_in(&note, "other_round", "other_proposer").zip(note.number("value"));
    Some((note.actor(), reported.map(|(ballot, value)| Vote { ballot, value: Proposal::unattributed(value) })))
}

pub(super) fn diagram(cx: &DiagramContext<'_, Paxos>) -> Diagram {
    let world = cx.world;
    let roles = Roles::new(world.node_count(), world.config());
    // Take the quorum sizes from any running node, or from the configuration if all nodes are down.
    let quorums = alive(world).next().map_or_else(|| Quorums::new(roles, world.config()), |(_, node)| node.quorums);
    // A `PREPARES` note marks the start of a ballot. The latest notes come first.
    let starts = || cx.notes().filter(|note| note.key == notes::PREPARES);
    let latest_start_of = |id| starts().find(|note| note.actor() == id);
    let busy_proposers = alive(world).filter(|(_, node)| node.proposer.attempt.is_some()).map(|(id, _)| id).collect();
    let selected_start = cx.selected.and_then(latest_start_of);
    // The main ballot is the selected node's, or else the latest. The ballots of other busy proposers follow it.
    let current = quorum_diagram::current(selected_start.into_iter().chain(starts()), busy_proposers);
    let preparations: Vec<Preparation> = current.into_iter().filter_map(|start| Preparation::new(cx, start)).collect();
    let operations: Vec<Operation> = if roles.are_colocated() {
        // Every node can propose, so only the current ballots are shown.
        preparations.iter().map(|preparation| operation(world, preparation)).collect()
    } else {
        // Each dedicated proposer is always shown, with its latest ballot if it has one.
        let last_operation = |id| Some(operation(world, &Preparation::new(cx, latest_start_of(id)?)?));
        roles.proposers().map(|id| last_operation(id).unwrap_or_else(|| idle_proposer(world, id))).collect()
    };
    let learners = roles.learners().filter(|id| !roles.is_acceptor(*id)).map(|id| learner(world, id));
    let row = Replicas::new(roles.acceptors().map(|id| acceptor(world, id)).chain(learners));
    let row = with_quorums(row, world, preparations.first(), quorums);
    // The diagram shrinks each of the `messages` to a small dot, unless the message belongs to a proposer's current
    // phase. With a distinguished learner, `Accepted` goes to that learner instead of the proposer, and would always
    // shrink. So in that case, leave `Accepted` out of `messages`.
    let is_accepted_broadcast = world.config().learning == Learning::All;
    let messages =
        quorum_diagram::messages(cx).filter(|sent| is_accepted_broadcast || sent.name != MessageKind::Accepted.name());
    // When Paxos is compared with a replicated log, it is drawn as logs with a single slot.
    let slots = 1;
    let rows = store_rows::rows(cx, slots, |id| entry(world, id).into_iter().collect());
    let (sentence, tone) = explanation(world, preparations.first(), quorums);
    quorum_diagram::diagram(row, &operations, BOTH, messages).compared_as(rows).toned_note(sentence, tone)
}

fn chosen(world: &World<Paxos>) -> Option<Vote> {
    world.monitor().chosen.map(|chosen| Vote { ballot: chosen.ballot, value: chosen.value })
}

/// Adds two brackets below the acceptors.
///
/// The upper bracket spans the acceptors of the chosen value. While no value is chosen, it spans the acceptors of the
/// highest proposal. The lower bracket spans the quorum of the `latest` ballot. It is left out if the upper bracket
/// already shows that this ballot chose the value.
fn with_quorums(row: Replicas, world: &World<Paxos>, latest: Option<&Preparation>, quorums: Quorums) -> Replicas {
    let acceptors = |ballot| world.monitor().acceptors_of(ballot);
    let is_chosen = |ballot| acceptors(ballot).count() >= quorums.phase2;
    let phase_2_bracket = |vote: Vote| -> Bracket {
        let name = Text::key(if is_chosen(vote.ballot) { "paxos.diagram.chosen" } else { "paxos.diagram.phase2" });
        let name = with_vote(name, vote);
        quorum_diagram::bracket(acceptors(vote.ballot), quorums.phase2.into(), name, tone(vote.value.value))
    };
    let upper = chosen(world).or_else(|| world.monitor().highest()).map(phase_2_bracket);
    let Some(latest) = latest else { return row.quorums(upper, None) };
    if chosen(world).is_some_and(|vote| vote.ballot == latest.ballot) {
        return row.quorums(upper, None);
    }
    // If a quorum has accepted the latest ballot too, show that quorum instead of the ballot's promises.
    if let Some(value) = latest.proposed
        && is_chosen(latest.ballot)
    {
        let vote = Vote { ballot: latest.ballot, value: Proposal::unattributed(value) };
        return row.quorums(upper, Some(phase_2_bracket(vote)));
    }
    let is_complete = latest.members().count() >= quorums.phase1;
    let name = latest.text(if is_complete { "paxos.diagram.phase1" } else { "paxos.diagram.received" });
    let lower = quorum_diagram::bracket(latest.members(), quorums.phase1.into(), name, Tone::Neutral);
    // Safety rests on phase 1 of a later ballot meeting an acceptor of the chosen value, so show where the two overlap.
    let chosen_earlier = chosen(world).filter(|vote| vote.ballot < latest.ballot && latest.proposed.is_some());
    let overlap = chosen_earlier.map(|vote| quorum_diagram::overlap(world, acceptors(vote.ballot) & latest.members()));
    row.quorums(upper, Some(lower)).overlap(overlap)
}

fn with_vote(text: Text, vote: Vote) -> Text {
    text.with("value", Arg::Number(vote.value.value)).with("accepted", nested(badge(vote.ballot)))
}

/// Returns a node's persistent state. The state of a crashed node is read from its disk.
fn durable(world: &World<Paxos>, id: ProcessId) -> Option<&Durable> {
    world.node(id).map(|node| &node.durable).or_else(|| world.disk(id))
}

fn learned(world: &World<Paxos>, id: ProcessId) -> Option<i64> {
    Some(world.node(id)?.learner.decided?.value)
}

fn learned_text(value: i64) -> Text {
    text!("paxos.diagram.learned", value = Arg::Number(value))
}

/// Returns the value on a card, or a placeholder if there is none.
fn value_chip(value: Option<i64>) -> Chip {
    let Some(value) = value else { return quorum_diagram::no_value(Text::key("paxos.diagram.no_value")) };
    let name = text!("paxos.diagram.value", value = Arg::Number(value));
    Chip::plain(value).tone(tone(value)).solid().named(name)
}

fn acceptor(world: &World<Paxos>, id: ProcessId) -> Replica {
    let state = durable(world, id);
    let promised = state.map(|state| state.promised).filter(|ballot| *ballot > Ballot::NONE);
    let accepted = state.and_then(|state| state.accepted);
    let highest_promise = nodes(world).filter_map(|other| Some(durable(world, other)?.promised)).max();
    let with_ballot = |key, ballot| text!(key, ballot = badge(ballot));
    let promise_text = |key| promised.map_or_else(|| Text::plain(""), |ballot| with_ballot(key, ballot));
    let full = promise_text("paxos.diagram.promised");
    let short = promise_text("paxos.diagram.at_least");
    let tone = if promised == highest_promise { Tone::Neutral } else { Tone::Muted };
    let promise = Block::of(Label::new(full).tone(tone).or_shorter(short));
    let ballot = accepted.map_or(Text::plain(""), |vote| with_ballot("paxos.diagram.in_ballot", vote.ballot));
    // The promise takes one line on a wide card, and two lines on a narrow card. If the diagram is then too tall for
    // the view, the promise gives up its second line.
    let one_line = promise.clone().width(PROMISE_DIGITS);
    let two_lines = promise.clone().height(2).or_abridged(promise);
    // The badge with the learned value has a long and a short wording.
    let wordings = |value| [learned_text(value), Text::plain(format!("✓ {value}"))];
    let badge_texts = learned(world, id).into_iter().flat_map(wordings);
    let has_learned_chosen = learned(world, id) == chosen(world).map(|vote| vote.value.value);
    let badge_tone = if has_learned_chosen { Tone::Good } else { Tone::Bad };
    Replica::new(id)
        .badge(badge_texts, badge_tone)
        .line(Block::either(one_line, two_lines))
        .values([value_chip(accepted.map(|vote| vote.value.value)).tag(ballot)])
}

/// Returns the only entry of a node's row in the comparison with a log: the learned value, which is drawn as committed,
/// or else the accepted value.
fn entry(world: &World<Paxos>, id: ProcessId) -> Option<DrawnEntry> {
    let learned = learned(world, id);
    let value = learned.or_else(|| Some(durable(world, id)?.accepted?.value.value))?;
    Some(DrawnEntry::new(1, Text::plain(value.to_string()), tone(value)).committed(learned.is_some()))
}

fn learner(world: &World<Paxos>, id: ProcessId) -> Replica {
    Replica::new(id)
        .line(Label::new(Text::key("paxos.role.learner")).or_shorter(Text::plain("")))
        .values([value_chip(learned(world, id))])
}

/// Returns a dedicated proposer that has no ballot.
fn idle_proposer(world: &World<Paxos>, node: ProcessId) -> Operation {
    let chip = match learned(world, node) {
        Some(value) => Chip::new(learned_text(value)).tone(Tone::Good),
        None => Chip::new(Text::key("paxos.role.proposer")).tone(Tone::Muted),
    };
    Operation { node, figure: Coordinator::new(node, chip, None), phase: PHASE_2 }
}

/// Shows the value that a proposer wants, and after phase 1 the one that it proposes.
fn operation(world: &World<Paxos>, preparation: &Preparation) -> Operation {
    let node = preparation.proposer;
    let wanted = world.node(node).and_then(|state| state.proposer.own);
    let value_text = |key, value| preparation.text(key).with("value", Arg::Number(value));
    let tagged_chip =
        |key, value| Chip::new(value_text(key, value)).tone(tone(value)).tag(ballot_text(preparation.ballot));
    let chip = match (preparation.phase(world), preparation.proposed, wanted) {
        (Some(ProposerPhase::Preempted { .. }), ..) => {
            Chip::new(preparation.text("paxos.diagram.rejected")).tone(Tone::Bad)
        }
        (_, Some(value), Some(wanted)) if wanted.value != value => {
            tagged_chip("paxos.diagram.proposes", value).tag(value_text("paxos.diagram.instead", wanted.value))
        }
        (_, Some(value), _) => tagged_chip("paxos.diagram.proposes", value),
        (_, None, Some(wanted)) => tagged_chip("paxos.diagram.wants", wanted.value),
        (_, None, None) => Chip::new(ballot_text(preparation.ballot)),
    };
    let figure = Coordinator::new(node, chip, wanted.map(|wanted| wanted.client));
    Operation { node, figure, phase: if preparation.proposed.is_some() { PHASE_2 } else { PHASE_1 } }
}

/// Says why the proposer uses its value, or what it is waiting for.
fn explanation(world: &World<Paxos>, preparation: Option<&Preparation>, quorums: Quorums) -> (Text, Tone) {
    let settled = chosen(world).map(|vote| with_vote(Text::key("paxos.diagram.settled"), vote));
    let Some(preparation) = preparation else {
        // The arguments `first` and `second` are the quorum sizes of the two phases.
        let idle = text!("paxos.diagram.idle", first = quorums.phase1, second = quorums.phase2);
        return (settled.unwrap_or(idle), Tone::Neutral);
    };
    let proposed = match (preparation.phase(world), preparation.proposed) {
        (Some(ProposerPhase::Preempted { by }), _) => {
            return (preparation.text("paxos.diagram.preempted").with("other", nested(badge(by))), Tone::Warning);
        }
        (_, Some(proposed)) => proposed,
        (Some(_), None) => {
            return (preparation.text("paxos.diagram.waits").with("quorum", number(quorums.phase1)), Tone::Neutral);
        }
        (None, None) => return (settled.unwrap_or_else(|| preparation.text("paxos.diagram.abandoned")), Tone::Neutral),
    };
    let proposal_text = |key| preparation.text(key).with("proposed", Arg::Number(proposed));
    // Phase 1 misses the chosen value if no acceptor of that value is among the nodes that promised. The proposer may
    // then propose a different value.
    let missed = chosen(world).filter(|vote| {
        let shared = world.monitor().acceptors_of(vote.ballot) & preparation.members();
        vote.ballot < preparation.ballot && vote.value.value != proposed && shared.is_empty()
    });
    match (missed, preparation.highest()) {
        (Some(vote), _) => (with_vote(proposal_text("paxos.diagram.misses"), vote), Tone::Bad),
        (None, Some((id, vote))) if vote.value.value == proposed => {
            (with_vote(proposal_text("paxos.diagram.adopts"), vote).with("acceptor", Arg::Process(id)), Tone::Neutral)
        }
        (None, Some((_, vote))) => (with_vote(proposal_text("paxos.diagram.ignores"), vote), Tone::Bad),
        (None, None) => match settled {
            Some(settled) if preparation.phase(world).is_none() => (settled, Tone::Neutral),
            _ => (proposal_text("paxos.diagram.free"), Tone::Neutral),
        },
    }
}

pub(super) fn message_label(world: &World<Paxos>, message: &Message) -> Option<Text> {
    let name = message.look().name;
    let short = |ballot: &Ballot| format!("{}.{}", ballot.round, names_of(world).name(ballot.proposer));
    Some(match message {
        Message::Prepare { ballot } | Message::Promise { ballot, accepted: None } => named(name, short(ballot)),
        Message::Promise { accepted: Some(vote), .. } => with_vote(Text::key("paxos.diagram.promise"), *vote),
        Message::Accept(vote) | Message::Accepted(vote) => {
            named(name, format_args!("{}: {}", short(&vote.ballot), vote.value.value))
        }
        Message::Nack { ballot, promised } => named(name, format_args!("{} < {}", short(ballot), short(promised))),
        Message::Chosen { value, .. } | Message::Forward { value } => named(name, value.value),
        Message::Ask | Message::Nothing | Message::Urge | Message::Alive => return None,
    })
}

const CHOSEN: &str = "paxos.conflict.chosen";
const PROPOSED: &str = "paxos.conflict.proposed";

/// Returns one side of a conflict: a proposal, with its acceptors as evidence. `heading` is [`CHOSEN`] or [`PROPOSED`].
fn vote_fact(world: &World<Paxos>, heading: &'static str, vote: Vote) -> Fact {
    let acceptors = world.monitor().acceptors_of(vote.ballot);
    let mut side = fact(heading, Arg::Number(vote.value.value))
        .with("ballot", nested(badge(vote.ballot)))
        .tone(tone(vote.value.value))
        .with("nodes", names(world, &acceptors.to_vec()));
    // For a chosen proposal, all its acceptors are evidence. For any other proposal, an acceptor is evidence only while
    // it still holds the proposal.
    for id in acceptors.nodes() {
        let still_has_vote = durable(world, id).is_some_and(|state| state.accepted == Some(vote));
        if heading == CHOSEN || still_has_vote {
            side = side.shown_by(id);
        }
    }
    if heading == CHOSEN { side.detail("paxos.conflict.acceptors") } else { side }
}

pub(super) fn violation(world: &World<Paxos>, violation: &Violation) -> Option<Alert> {
    let culprit = *violation.nodes.last()?;
    let accepted = |id: ProcessId| durable(world, id)?.accepted;
    let learned_sentence = |key| Some(node_text(key, culprit).with("value", number(learned(world, culprit)?)));
    // The proposals that proposers are currently sending in phase 2.
    let issued = alive(world).filter_map(|(_, node)| {
        let attempt = node.proposer.attempt?;
        let ProposerPhase::Accept { value, .. } = attempt.phase else { return None };
        Some(Vote { ballot: attempt.ballot, value })
    });
    let votes: Vec<Vote> = nodes(world).filter_map(accepted).chain(issued).collect();
    let acceptors = |vote: Vote| names(world, &world.monitor().acceptors_of(vote.ballot).to_vec());
    let side = |heading, vote| vote_fact(world, heading, vote);
    // Returns an alert about two conflicting proposals, which marks the acceptors that hold either proposal.
    let conflict = |key, one: Vote, other: Vote| {
        let proposal = |vote| nested(with_vote(Text::key("paxos.diagram.value_in_ballot"), vote));
        let text = text!(key, one = proposal(one), other = proposal(other));
        let holders = nodes(world).filter(|id| accepted(*id).is_some_and(|vote| vote == one || vote == other));
        Alert::new(text).marking(holders.map(Replica::value_key))
    };
    Some(match violation.property {
        properties::AGREEMENT => {
            let first = chosen(world)?;
            let (_, any_node) = alive(world).next()?;
            let quorum = any_node.quorums.phase2;
            let is_chosen = |vote: &&Vote| world.monitor().acceptors_of(vote.ballot).count() >= quorum;
            let second = *votes.iter().filter(is_chosen).find(|vote| vote.value != first.value)?;
            let with_quorums = |text: Text| text.with("first", acceptors(first)).with("second", acceptors(second));
            let alert = conflict("paxos.diagram.two_chosen", first, second).reworded(with_quorums);
            alert.between("paxos.conflict.two_chosen", side(CHOSEN, first), side(CHOSEN, second))
        }
        properties::CHOSEN_IS_KEPT => {
            let first = chosen(world)?;
            let later = *votes.iter().find(|vote| vote.ballot > first.ballot && vote.value != first.value)?;
            let alert = conflict("paxos.diagram.not_kept", first, later);
            alert.between("paxos.conflict.not_kept", side(CHOSEN, first), side(PROPOSED, later))
        }
        properties::UNIQUE_BALLOTS => {
            let rival = |one: &Vote| votes.iter().find(|other| other.ballot == one.ballot && other.value != one.value);
            let (one, other) = votes.iter().find_map(|one| Some((*one, *rival(one)?)))?;
            let alert = conflict("paxos.diagram.shared_ballot", one, other);
            alert.between("paxos.conflict.shared_ballot", side(PROPOSED, one), side(PROPOSED, other))
        }
        properties::PROMISE_KEPT => {
            let sentence = with_vote(node_text("paxos.diagram.broken_promise", culprit), accepted(culprit)?);
            let sentence = sentence.with("promised", nested(badge(world.monitor().promise_of(culprit)?)));
            // The two strings name the sentence's arguments that hold the promised ballot and the lower, accepted
            // ballot.
            broken_promise(Alert::new(sentence).marking([Replica::value_key(culprit)]), "promised", "accepted")
        }
        properties::LEARNED_WAS_CHOSEN => {
            let nothing = worded("paxos.conflict.chosen_so_far", "paxos.diagram.no_value");
            Alert::new(learned_sentence("paxos.diagram.not_chosen")?).between(
                "paxos.conflict.not_chosen",
                chosen(world).map_or(nothing, |vote| side(CHOSEN, vote)),
                stated("paxos.conflict.learned", "value"),
            )
        }
        properties::INTEGRITY => {
            let (_, first) = world.monitor().consensus.decisions().find(|(id, _)| *id == culprit)?;
            let sentence = learned_sentence("paxos.diagram.changed")?.with("first", Arg::Number(first.value));
            // The two strings name the sentence's arguments that hold the first decision and the later decision.
            single_value::changed(Alert::new(sentence), ["first", "value"])
        }
        properties::VALIDITY => {
            let alert = Alert::new(with_vote(Text::key("paxos.diagram.invented"), chosen(world)?));
            single_value::invented(alert, &world.monitor().consensus)
        }
        _ => return None,
    })
}
