//! The diagram of majority vote: each process's vote and tally, and the voters of the two leading values.

use super::node::majority;
use super::view::tone;
use super::{MajorityVote, Message, properties};
use crate::api::diagram::DiagramContext;
use crate::api::message_style::StyledMessage;
use crate::blocks::labels::named;
use crate::blocks::quorum_diagram::{self, Quorum};
use crate::blocks::why::{alive, names, node_text, nodes, number};
use consistory_kernel::{Map, NodeSet, ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, Chip, Chips, Diagram, Frame, Label};
use consistory_scene::{Arg, Text, Tone};
use core::cmp::Reverse;

pub(super) fn diagram(cx: &DiagramContext<'_, MajorityVote>) -> Diagram {
    let (world, needed) = (cx.world, majority(cx.world.node_count()));
    let lines = if cx.clients().count() > 2 { 3 } else { 2 };
    let processes = quorum_diagram::row(nodes(world).map(|id| process(world, id, lines)));
    let ranking = ranking(world);
    // Ordered by value, the two regions do not swap when the lead changes.
    let mut leading: Vec<_> = ranking.iter().take(2).collect();
    leading.sort_unstable();
    let mut quorums = leading.into_iter().map(|&(value, members)| {
        let is_reached = members.count() >= needed;
        let label =
            Text::key(if is_reached { "majority-vote.diagram.majority" } else { "majority-vote.diagram.votes" });
        let label = label.with("value", Arg::Number(value)).with("count", number(members.count()));
        Quorum { members, label: label.with("quorum", number(needed)), is_reached, tone: Some(tone(value)) }
    });
    let (sentence, tone) = note(world, &ranking);
    let root = Block::column([Block::clients(), processes]);
    quorum_diagram::diagram(root, world.node_count(), quorums.next(), quorums.next()).toned_note(sentence, tone)
}

/// Returns a process's vote, which is on its disk while it is down.
fn vote(world: &World<MajorityVote>, id: ProcessId) -> Option<i64> {
    world.node(id).map_or_else(|| world.disk(id)?.vote, |node| node.vote).map(|vote| vote.value)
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

fn process(world: &World<MajorityVote>, id: ProcessId, lines: u16) -> Frame {
    let own = match vote(world, id) {
        Some(value) => {
            let text = match world.monitor().first_vote(id).filter(|first| *first != value) {
                Some(first) => Text::key("majority-vote.diagram.voted_again").with("first", Arg::Number(first)),
                None => Text::key("majority-vote.diagram.voted"),
            };
            Label::heading(text.with("value", Arg::Number(value))).tone(tone(value))
        }
        None => Label::heading(Text::key("majority-vote.diagram.no_vote")).tone(Tone::Muted),
    };
    let node = world.node(id);
    let decided = node.and_then(|node| node.decision).map(|decision| decision.value);
    let mut tally: Vec<_> = node.into_iter().flat_map(super::node::Node::tally).collect();
    tally.sort_by_key(|(_, count)| Reverse(*count));
    let count = |(value, count): (i64, usize)| {
        let key = if count == 1 { "majority-vote.diagram.one" } else { "majority-vote.diagram.several" };
        let text = |key| Text::key(key).with("value", Arg::Number(value)).with("count", number(count));
        let chip = Chip::new(text(key)).or_shorter(text("majority-vote.diagram.brief"));
        if decided == Some(value) { chip.tone(tone(value)).solid() } else { chip.tone(tone(value)).dashed() }
    };
    let tally =
        Chips::new(format!("tally/{}", id.0), tally.into_iter().map(count)).when_empty(Text::key(if node.is_some() {
            "majority-vote.diagram.empty"
        } else {
            "majority-vote.diagram.lost"
        }));
    let heading = Label::new(Text::key("majority-vote.diagram.tally"));
    Frame::card(
        id,
        Block::column([
            Block::of(own.clone()).or_slim(Block::of(own).height(2)),
            Block::of(heading),
            Block::of(tally).height(lines),
        ]),
    )
}

/// Says which value must be decided, or why none can be.
fn note(world: &World<MajorityVote>, ranking: &[(i64, NodeSet)]) -> (Text, Tone) {
    let needed = majority(world.node_count());
    let about = |key| Text::key(key).with("quorum", number(needed)).with("total", number(world.node_count()));
    let Some(&(value, voters)) = ranking.first() else { return (about("majority-vote.diagram.idle"), Tone::Neutral) };
    let about = |key| about(key).with("value", Arg::Number(value)).with("count", number(voters.count()));
    let open: NodeSet = nodes(world).filter(|id| vote(world, *id).is_none()).collect();
    if voters.count() < needed {
        let can_win = ranking.iter().any(|(_, voters)| (*voters | open).count() >= needed);
        return if can_win {
            (about("majority-vote.diagram.open"), Tone::Neutral)
        } else {
            (about("majority-vote.diagram.split"), Tone::Warning)
        };
    }
    let down: Vec<ProcessId> = voters.nodes().filter(|id| world.node(*id).is_none()).collect();
    let is_known = |id: &ProcessId| alive(world).any(|(_, node)| node.votes.contains_key(id));
    let hidden: Vec<ProcessId> = down.into_iter().filter(|id| !is_known(id)).collect();
    if !hidden.is_empty() && usize::from(voters.count()) - hidden.len() < usize::from(needed) {
        return (about("majority-vote.diagram.in_doubt").with("nodes", names(world, &hidden)), Tone::Warning);
    }
    (about("majority-vote.diagram.won"), Tone::Neutral)
}

pub(super) fn message_label(message: &Message) -> Text {
    named(message.look().name, message.vote().value)
}

pub(super) fn violation(world: &World<MajorityVote>, violation: &Violation) -> Option<Alert> {
    let monitor = world.monitor();
    let first_decision = |id| monitor.consensus.decisions().find(|(other, _)| *other == id).map(|(_, it)| it.value);
    let decision = |id| world.node(id)?.decision.map(|decision| decision.value);
    let about = |key, id, value| node_text(key, id).with("value", Arg::Number(value));
    let sentence = match (violation.property, &violation.nodes[..]) {
        (properties::AGREEMENT, &[one, other]) => about("majority-vote.diagram.disagree", one, first_decision(one)?)
            .with("other", Arg::Process(other))
            .with("second", Arg::Number(decision(other)?)),
        (properties::INTEGRITY, &[id]) => {
            about("majority-vote.diagram.changed", id, first_decision(id)?).with("second", Arg::Number(decision(id)?))
        }
        (properties::ONE_VOTE, &[id]) => {
            let first = monitor.first_vote(id)?;
            let second = vote(world, id).filter(|second| *second != first)?;
            about("majority-vote.diagram.voted_twice", id, first).with("second", Arg::Number(second))
        }
        (properties::VALIDITY, &[id]) => about("majority-vote.diagram.invented", id, decision(id)?),
        _ => return None,
    };
    Some(Alert::new(sentence))
}
