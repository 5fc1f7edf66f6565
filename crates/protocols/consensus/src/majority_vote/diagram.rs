//! The diagram of majority vote. Each process has a card with its vote, and a bracket marks the processes that form a
//! majority.
//!
//! A card also has tallies. A *tally* shows the votes for one value that the process has received. It is drawn as
//! [`Seats`], a row of places that fill as votes arrive. If room is short, it is one line of text instead.

use super::node::majority;
use super::{MajorityVote, properties};
use crate::single_value;
use crate::single_value::tone;
use consistory_kernel::{Map, NodeSet, ProcessId, Violation, World};
use consistory_protocol_api::blocks::conflict::{Contradiction, fact, stated};
use consistory_protocol_api::blocks::why::{alive, names, nodes, number, obstacle};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::quorum_diagram;
use consistory_protocol_api::steps::Situation;
use consistory_scene::diagram::{Alert, Block, Bracket, CardDetail, Chip, Diagram, Replica, Replicas, Seats};
use consistory_scene::{Arg, Text, Tone, text};
use core::cmp::Reverse;

/// The greatest number of processes that fit into one row on a phone. With more, each tally is only one line of text.
const ROW_MAX: u16 = 7;
/// A card has room for this many tallies if they are drawn as seats.
const SEATS_MAX: usize = 2;
/// A card has room for this many tallies if they are lines of text.
const TALLIES_MAX: usize = 3;

pub(super) fn diagram(cx: &DiagramContext<'_, MajorityVote>) -> Diagram {
    let world = cx.world;
    let needed = majority(world.node_count());
    // Show tallies for the values that have the most votes at the end of the run. Using the end keeps the tallies in
    // the same order while the run plays.
    let final_ranking = ranking(cx.end());
    let mut values: Vec<Option<i64>> = final_ranking.iter().map(|(value, _)| Some(*value)).collect();
    // Keep at most `TALLIES_MAX` values. If there are fewer than `SEATS_MAX`, pad the list with `None`, which is drawn
    // as an empty space.
    let tally_count = final_ranking.len().clamp(SEATS_MAX, TALLIES_MAX);
    values.resize(tally_count, None);
    let ranking = ranking(world);
    let mut majorities = ranking.iter().filter(|(_, members)| members.count() >= needed).map(|&(value, members)| {
        Bracket::new(members.nodes(), value_text("majority-vote.diagram.majority", value), tone(value))
    });
    // The processes that have voted for both of the two values with the most votes.
    let voted_twice = if let [(_, one), (_, other), ..] = ranking[..] { one & other } else { NodeSet::EMPTY };
    let card = |id| {
        let card = process_card(world, id, &values);
        if final_ranking.len() > values.len() { card.line(other_votes(world, id, &values).height(1)) } else { card }
    };
    // A second majority exists only if a process has voted twice.
    let first_majority = majorities.next();
    let second_majority = majorities.next();
    let row = Replicas::new(nodes(world).map(card))
        .quorums(first_majority, second_majority)
        .overlap((!voted_twice.is_empty()).then(|| quorum_diagram::overlap(world, voted_twice).tone(Tone::Bad)));
    // Only the latest sender's broadcast has arrows. All other messages are drawn as small dots.
    let sender = quorum_diagram::messages(cx).max_by_key(|sent| sent.id).map(|sent| sent.from);
    let others = quorum_diagram::messages(cx).filter(|sent| Some(sent.from) != sender);
    let (sentence, tone) = note(world, &ranking);
    Diagram::new(row).cards(CardDetail::Name).receding(others.map(|sent| sent.id)).toned_note(sentence, tone)
}

/// Returns a process's vote. The vote of a crashed process is read from its disk.
fn vote(world: &World<MajorityVote>, id: ProcessId) -> Option<i64> {
    let vote = match world.node(id) {
        Some(node) => node.vote,
        None => world.disk(id)?.vote,
    };
    vote.map(|vote| vote.value)
}

/// Returns each value with its voters, the most votes first. A process that voted twice is listed for both values.
fn ranking(world: &World<MajorityVote>) -> Vec<(i64, NodeSet)> {
    let mut voters: Map<i64, NodeSet> = Map::new();
    for id in nodes(world) {
        for value in world.monitor().first_vote(id).into_iter().chain(vote(world, id)) {
            voters.entry(value).or_default().insert(id);
        }
    }
    let mut ranking: Vec<_> = voters.into_iter().collect();
    ranking.sort_by_key(|(_, voters)| Reverse(voters.count()));
    ranking
}

fn value_text(key: &'static str, value: i64) -> Text {
    text!(key, value = Arg::Number(value))
}

/// Returns a process's card: its vote or its decision, and its tally for each of the leading values.
fn process_card(world: &World<MajorityVote>, id: ProcessId, values: &[Option<i64>]) -> Replica {
    let chip =
        |key, value| Chip::new(value_text(key, value)).tone(tone(value)).or_shorter(Text::plain(value.to_string()));
    let current_vote = vote(world, id);
    let forgotten = world.monitor().first_vote(id).filter(|first| Some(*first) != current_vote);
    let forgotten = forgotten.map(|first| Chip::plain(first).tone(tone(first)).struck());
    let current = match (world.node(id).and_then(|node| node.decision), current_vote) {
        (Some(decision), Some(value)) => chip("majority-vote.diagram.decided", decision.value)
            .tag(value_text("majority-vote.diagram.had_voted", value))
            .solid(),
        (None, Some(value)) => chip("majority-vote.diagram.voted", value).dashed(),
        (_, None) if world.node(id).is_none() => quorum_diagram::no_value(Text::key("stage.crashed")).tone(Tone::Bad),
        (_, None) => quorum_diagram::no_value(Text::key("majority-vote.diagram.no_vote")),
    };
    let is_brief = world.node_count() > ROW_MAX || values.len() > SEATS_MAX;
    let empty = || Block::space(0, 0).height(if is_brief { 1 } else { 2 });
    let tallies = values.iter().map(|value| tally(world, id, *value, is_brief).unwrap_or_else(empty));
    tallies.fold(Replica::new(id).values(forgotten.into_iter().chain([current])), Replica::line)
}

/// Returns the votes for a value that a running process has received.
fn tally(world: &World<MajorityVote>, id: ProcessId, value: Option<i64>, is_brief: bool) -> Option<Block> {
    let value = value?;
    let voters = world.node(id)?.voters(value).nodes();
    let needed = majority(world.node_count());
    let [full, brief] =
        ["majority-vote.diagram.tally", "majority-vote.diagram.brief"].map(|key| value_text(key, value));
    if is_brief {
        // Count at most as many votes as a majority needs.
        let count = number(voters.take(needed.into()).count());
        let chip = Chip::from(brief.with("count", count).with("needed", number(needed))).tone(tone(value));
        return Some(Block::of(chip).height(1));
    }
    let seats = Seats::new(format!("seats/{}/{value}", id.0), voters, needed.into(), tone(value));
    // The first label that fits is shown.
    Some(Block::of(seats.label(full).label(brief)).height(2))
}

/// Counts the votes that a running process has received for values without a tally.
fn other_votes(world: &World<MajorityVote>, id: ProcessId, tallied: &[Option<i64>]) -> Block {
    let votes = world.node(id).into_iter().flat_map(|node| node.votes.values());
    let count = votes.filter(|vote| !tallied.contains(&Some(vote.value))).count();
    if count == 0 {
        return Block::space(0, 0);
    }
    let text = text!("majority-vote.diagram.others", count = number(count));
    Block::of(Chip::from(text).or_shorter(Text::plain(format!("+{count}"))))
}

/// Returns whether some value has a majority, or would have one if all processes that have not voted yet chose it.
fn can_be_won(world: &World<MajorityVote>, ranking: &[(i64, NodeSet)]) -> bool {
    let yet_to_vote: NodeSet = nodes(world).filter(|id| vote(world, *id).is_none()).collect();
    ranking.iter().any(|(_, voters)| (*voters | yet_to_vote).count() >= majority(world.node_count()))
}

/// Counts the votes that `collector` could still get for a value. They come from the value's `voters`, and from the
/// processes that have not voted yet. A process counts if `collector` can reach it, or if its vote has arrived or is
/// on its way.
fn possible_votes(world: &World<MajorityVote>, collector: ProcessId, voters: NodeSet) -> usize {
    let has_arrived = |id| world.node(collector).is_some_and(|node| node.votes.contains_key(&id));
    let is_travelling = |id| {
        world.flights().any(|flight| flight.from == id && flight.to == collector && world.loss_of(flight).is_none())
    };
    let reachable =
        nodes(world).filter(|id| obstacle(world, collector, *id).is_none() || has_arrived(*id) || is_travelling(*id));
    reachable.filter(|id| voters.contains(*id) || vote(world, *id).is_none()).count()
}

/// Finds the situation in which a vote is missing for a decision. The votes differ, and no running process has decided.
/// In addition, no running process can reach enough voters to collect a majority.
pub(super) fn missing_vote(world: &World<MajorityVote>) -> Option<Situation> {
    let ranking = ranking(world);
    let has_voted = |id: &ProcessId| vote(world, *id).is_some();
    let needed = usize::from(majority(world.node_count()));
    let can_collect_majority = |id| ranking.iter().any(|(_, voters)| possible_votes(world, id, *voters) >= needed);
    if ranking.len() < 2 || alive(world).any(|(id, node)| node.decision.is_some() || can_collect_majority(id)) {
        return None;
    }
    let voters = alive(world).map(|(id, _)| id).filter(has_voted).collect();
    Situation::of("missing-vote", voters, Text::key("majority-vote.step.missing_vote"))
}

/// Finds the situation in which no value can get a majority any more.
pub(super) fn split_vote(world: &World<MajorityVote>) -> Option<Situation> {
    if can_be_won(world, &ranking(world)) {
        return None;
    }
    let voters = nodes(world).filter(|id| vote(world, *id).is_some()).collect();
    Situation::of("split-vote", voters, Text::key("majority-vote.step.split_vote"))
}

/// Says which value must be decided, or why none can be.
fn note(world: &World<MajorityVote>, ranking: &[(i64, NodeSet)]) -> (Text, Tone) {
    let needed = majority(world.node_count());
    let quorum_text = |key| text!(key, quorum = number(needed), total = number(world.node_count()));
    let Some(&(value, voters)) = ranking.first() else {
        return (quorum_text("majority-vote.diagram.idle"), Tone::Neutral);
    };
    let leading_text = |key| quorum_text(key).with("value", Arg::Number(value)).with("count", number(voters.count()));
    if voters.count() < needed {
        return if can_be_won(world, ranking) {
            (leading_text("majority-vote.diagram.open"), Tone::Neutral)
        } else {
            (leading_text("majority-vote.diagram.split"), Tone::Warning)
        };
    }
    // The outcome is in doubt if the majority depends on crashed voters whose votes no running process has received.
    let is_known = |id: &ProcessId| alive(world).any(|(_, node)| node.votes.contains_key(id));
    let hidden: Vec<ProcessId> = voters.nodes().filter(|id| world.node(*id).is_none() && !is_known(id)).collect();
    let known_votes = usize::from(voters.count()) - hidden.len();
    if !hidden.is_empty() && known_votes < usize::from(needed) {
        return (leading_text("majority-vote.diagram.in_doubt").with("nodes", names(world, &hidden)), Tone::Warning);
    }
    (leading_text("majority-vote.diagram.won"), Tone::Neutral)
}

pub(super) fn violation(world: &World<MajorityVote>, violation: &Violation) -> Option<Alert> {
    let monitor = world.monitor();
    let first_decision =
        |id| monitor.consensus.decisions().find(|(other, _)| *other == id).map(|(_, decision)| decision.value);
    let decision = |id| world.node(id)?.decision.map(|decision| decision.value);
    Some(match (violation.property, &violation.nodes[..]) {
        (properties::AGREEMENT, &[one, other]) => {
            let first = first_decision(one)?;
            let second = decision(other)?;
            let sentence = text!("majority-vote.diagram.disagree", node = one, value = first, other, second);
            let side = |id, value| fact("majority-vote.conflict.decided", Arg::Number(value)).at(id).tone(tone(value));
            Alert::new(sentence).between("majority-vote.conflict.disagree", side(one, first), side(other, second))
        }
        (properties::INTEGRITY, &[id]) => {
            let (value, second) = (first_decision(id)?, decision(id)?);
            let alert = Alert::new(text!("majority-vote.diagram.changed", node = id, value, second));
            // The two strings name the sentence's arguments that hold the first decision and the later decision.
            single_value::changed(alert, ["value", "second"])
        }
        (properties::ONE_VOTE, &[id]) => {
            let first = monitor.first_vote(id)?;
            let second = vote(world, id).filter(|second| *second != first)?;
            Alert::new(text!("majority-vote.diagram.voted_twice", node = id, value = first, second)).between(
                "majority-vote.conflict.voted_twice",
                stated("conflict.first", "value").tone(tone(first)),
                stated("conflict.later", "second").tone(tone(second)),
            )
        }
        (properties::VALIDITY, &[id]) => {
            let alert = Alert::new(text!("majority-vote.diagram.invented", node = id, value = decision(id)?));
            single_value::invented(alert, &monitor.consensus)
        }
        _ => return None,
    })
}
