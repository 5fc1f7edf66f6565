//! The diagram: the votes accepted in each Paxos instance, above the RMs' state machines.

use super::ballot::{Accepted, Ballot, Value, Votes};
use super::message::Message;
use super::record::Record;
use super::roles::Roles;
use super::view::ballot_text;
use super::{MANAGER, PaxosCommit, properties};
use crate::api::diagram::DiagramContext;
use crate::api::message_style::StyledMessage;
use crate::api::spec::names_of;
use crate::blocks::labels::{named, named_text};
use crate::blocks::why::{names, node_text, nodes, number};
use crate::transactions::atomic_commit::Outcome;
use crate::transactions::atomic_commit::diagram::layout::{CLIENT_WIDTH, CLIENTS_BESIDE_MAX};
use crate::transactions::atomic_commit::diagram::{
    CommitDiagram, Doubt, Focus, State, decision_label, evidence, work_label, worked_label,
};
use consistory_kernel::{Map, NodeSet, ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, CardDetail, Chip, Diagram, Label, Priority, Table};
use consistory_scene::{Arg, Text, Tone};

/// The key of the table of instances.
const TABLE: &str = "instances";
/// The greatest number of RMs that leave room for the clients beside them, and for words in the table.
const FEW_RMS: usize = 3;
/// The number of cards that fit side by side on a phone.
const ABREAST_MAX: usize = 3;
/// The number of instances that the table has room for.
const INSTANCES_MAX: usize = 5;

impl CommitDiagram for PaxosCommit {
    const NO_VOTE_NOTE: &'static str = "paxos-commit.votes.aborted";

    fn record_name(record: &Record) -> Option<&'static str> {
        match record {
            Record::Prepared { .. } => Some("transaction.diagram.prepared"),
            Record::Learned { outcome, .. } => Some(outcome.word()),
            Record::Accepted { .. } | Record::Promised { .. } | Record::Decided { .. } => None,
        }
    }

    fn state_after(record: &Record) -> Option<State> {
        match record {
            Record::Prepared { .. } => Some(State::Prepared),
            Record::Learned { outcome, .. } => Some(State::Decided(*outcome)),
            Record::Accepted { .. } | Record::Promised { .. } | Record::Decided { .. } => None,
        }
    }
}

pub(super) fn diagram(cx: &DiagramContext<'_, PaxosCommit>) -> Diagram {
    let (focus, roles) = (Focus::new(cx), cx.world.config().roles(cx.world.node_count()));
    let chosen = chosen(&focus, roles);
    let rms: Vec<ProcessId> = focus.placement.holders().collect();
    let key = Block::of(Label::new(Text::key("paxos-commit.diagram.key"))).height(2);
    let table = Block::of(table(&focus, roles.acceptors(), &chosen)).or_slim(table(&focus, [], &chosen));
    let table = Block::list([table, key.priority(Priority::Legend)]).width(46);
    let acceptors: Vec<ProcessId> = roles.acceptors().filter(|id| *id != MANAGER && !rms.contains(id)).collect();
    let manager = Some(MANAGER).filter(|id| !rms.contains(id));
    let all_leaders = Block::processes(manager.into_iter().chain(acceptors.iter().copied()));
    // The manager stands aside, so that the votes pass it on their way to the acceptors.
    let aside = Block::row([Block::space(1, 0).weight(1), Block::processes(manager).weight(0), Block::space(4, 0)]);
    // It shares a row with the acceptors if they need a second one on a phone anyway.
    let together = (acceptors.len() > ABREAST_MAX).then(|| Block::processes(acceptors.iter().copied().chain(manager)));
    let (acceptors, participants) = (Block::processes(acceptors), focus.participants(&rms));
    let above = |leaders: Block| Block::row([table.clone(), leaders.width(46)]);
    let wide = if manager.is_some() && rms.len() <= FEW_RMS && cx.clients().count() <= CLIENTS_BESIDE_MAX {
        let bottom = Block::row([Block::clients().width(CLIENT_WIDTH).weight(0), participants.clone()]);
        Block::column([
            above(Block::column([acceptors.clone(), Block::message_room(0), aside.clone(), Block::message_room(0)])),
            bottom,
        ])
    } else {
        Block::column([
            above(Block::column([Block::clients(), all_leaders.clone()])),
            Block::message_room(1),
            participants.clone(),
        ])
    };
    let beside = Block::row([table.clone(), all_leaders.width(30)]);
    let medium = Block::column([Block::clients(), beside, Block::message_room(0), participants.clone()]);
    let leaders = together.unwrap_or_else(|| Block::column([acceptors, Block::message_room(0), aside]));
    let narrow = Block::column([Block::clients(), table, leaders, Block::message_room(1), participants]);
    // The RMs adapt to any width, so the choice of arrangement must not depend on them.
    let diagram =
        Diagram::new(Block::either(wide.width(96), Block::either(medium.width(78), narrow))).cards(CardDetail::Heading);
    focus.noted(diagram, doubt(&focus, roles, &chosen))
}

/// Returns the value of each instance in which a majority of the acceptors has accepted the same ballot.
fn chosen(focus: &Focus<'_, PaxosCommit>, roles: Roles) -> Votes {
    let mut tallies: Map<(Ballot, ProcessId, Value), NodeSet> = Map::new();
    for id in roles.acceptors() {
        for record in focus.records(id) {
            let Record::Accepted { ballot, votes, .. } = record else { continue };
            votes.iter().for_each(|(rm, value)| tallies.entry((*ballot, *rm, *value)).or_default().insert(id));
        }
    }
    let majorities = tallies.into_iter().filter(|(_, acceptors)| acceptors.count() >= roles.quorum());
    majorities.map(|((_, rm, value), _)| (rm, value)).collect()
}

/// Returns what an acceptor has promised and accepted, and the proposals that it has yet to accept.
fn acceptor_state(focus: &Focus<'_, PaxosCommit>, id: ProcessId) -> (Ballot, Accepted, Votes) {
    if let Some(state) = focus.world.node(id).and_then(|node| node.ballots.get(&focus.txn?)) {
        return (state.promised, state.accepted.clone(), state.pending.clone());
    }
    let (mut promised, mut accepted) = (Ballot::ZERO, Accepted::new());
    for record in focus.records(id) {
        if let Record::Accepted { ballot, .. } | Record::Promised { ballot, .. } = record {
            promised = promised.max(*ballot);
        }
        if let Record::Accepted { ballot, votes, .. } = record {
            accepted.extend(votes.iter().map(|(rm, value)| (*rm, (*ballot, *value))));
        }
    }
    (promised, accepted, Votes::new())
}

/// Draws a column per instance and a row per acceptor, and below them the chosen values.
fn table(focus: &Focus<'_, PaxosCommit>, acceptors: impl IntoIterator<Item = ProcessId>, chosen: &Votes) -> Table {
    let all = if focus.members.is_empty() { focus.placement.holders().collect() } else { focus.members.to_vec() };
    let instances = &all[..all.len().min(INSTANCES_MAX)];
    let names = names_of(focus.world);
    let mut headings = vec![Text::key("paxos-commit.diagram.instance")];
    headings.extend(instances.iter().map(|id| Text::plain(names.name(*id))));
    let mut acceptors = acceptors.into_iter().peekable();
    headings.extend(acceptors.peek().map(|_| Text::key("paxos-commit.diagram.promised")));
    let mut table = Table::new(TABLE, headings);
    // The padding keeps an empty column as wide as a filled one.
    let nothing = || Chip::plain("\u{a0}\u{a0}\u{a0}–\u{a0}\u{a0}\u{a0}").faint();
    for id in acceptors {
        let (promised, accepted, pending) = acceptor_state(focus, id);
        let cell = |rm: &ProcessId| match (accepted.get(rm), pending.get(rm)) {
            (Some(&(ballot, value)), _) => vote_chip("paxos-commit.diagram.accepted", ballot, value).tinted(),
            (None, Some(value)) => vote_chip("paxos-commit.diagram.pending", Ballot::ZERO, *value).dashed(),
            (None, None) => nothing(),
        };
        let promise = match promised {
            Ballot::ZERO => Chip::plain("–").tone(Tone::Muted),
            ballot => Chip::new(round_text(ballot)).title(ballot_text(ballot)),
        };
        let name = if focus.world.node(id).is_some() { Chip::from(id) } else { Chip::from(id).tone(Tone::Muted) };
        table.push([name].into_iter().chain(instances.iter().map(cell)).chain([promise.bare()]));
    }
    let result = |rm: &ProcessId| {
        let Some(&value) = chosen.get(rm) else {
            return Chip::new(Text::key("paxos-commit.diagram.unchosen")).dashed();
        };
        let (word, (sign, tone)) = (Text::key(value.word()), look(value));
        let chip = if instances.len() <= FEW_RMS { Chip::new(word) } else { Chip::plain(sign).title(word) };
        chip.tone(tone).solid()
    };
    let heading = Chip::from(Text::key("paxos-commit.diagram.chosen")).strong();
    let omitted =
        (all.len() > instances.len()).then(|| Chip::plain(format!("+{}", all.len() - instances.len())).bare());
    table.push([heading].into_iter().chain(instances.iter().map(result)).chain(omitted));
    table
}

fn look(value: Value) -> (&'static str, Tone) {
    match value {
        Value::Prepared => ("✓", Tone::Good),
        Value::Aborted => ("✗", Tone::Bad),
    }
}

fn vote_chip(title: &'static str, ballot: Ballot, value: Value) -> Chip {
    let (sign, tone) = look(value);
    let title = Text::key(title).with("value", Arg::Word(value.word()));
    let title = title.with("ballot", Arg::Text(Box::new(ballot_text(ballot))));
    let text = Text::key("paxos-commit.diagram.vote")
        .with("sign", Arg::Plain(sign.to_owned()))
        .with("round", number(ballot.round));
    Chip::new(text).or_shorter(Text::plain(format!("{sign} {}", ballot.round))).tone(tone).title(title)
}

fn round_text(ballot: Ballot) -> Text {
    Text::key("paxos-commit.diagram.ballot").with("round", number(ballot.round))
}

fn doubt(focus: &Focus<'_, PaxosCommit>, roles: Roles, chosen: &Votes) -> Option<Doubt> {
    let (world, txn, first) = (focus.world, focus.txn?, *focus.in_doubt().first()?);
    let reachable = || nodes(world).filter(move |id| focus.reaches(first, *id));
    if let Some(informant) = focus.informant(first).filter(|(id, _)| roles.is_candidate(*id)) {
        return Some(Doubt::uninformed(informant));
    }
    let count = reachable().filter(|id| roles.is_acceptor(*id)).count();
    if count < usize::from(roles.quorum()) {
        let cause = Text::key("paxos-commit.diagram.minority").with("count", number(count));
        let cause = cause.with("total", number(roles.acceptor_count())).with("quorum", number(roles.quorum()));
        return Some(Doubt { cause, is_blocked: true, awaited: None });
    }
    let leaders = reachable().filter_map(|id| Some((world.node(id)?.leading.get(&txn)?.ballot, id)));
    let open: Vec<ProcessId> = focus.members.nodes().filter(|id| !chosen.contains_key(id)).collect();
    let outcome = if chosen.values().any(|value| *value == Value::Aborted) {
        Some(Outcome::Abort)
    } else {
        open.is_empty().then_some(Outcome::Commit)
    };
    Some(Doubt::passing(match (leaders.max(), outcome) {
        (Some((ballot, id)), _) if ballot > Ballot::ZERO => {
            let key = if open.is_empty() { "paxos-commit.diagram.recovering" } else { "paxos-commit.diagram.choosing" };
            node_text(key, id).with("round", number(ballot.round)).with("missing", names(world, &open))
        }
        (None, _) if !focus.reaches(first, MANAGER) => Text::key("paxos-commit.diagram.leaderless"),
        (_, Some(outcome)) => Text::key("paxos-commit.diagram.unlearned").with("outcome", Arg::Word(outcome.word())),
        (_, None) => Text::key("paxos-commit.diagram.open").with("missing", names(world, &open)),
    }))
}

pub(super) fn message_label(message: &Message) -> Text {
    let name = message.look().name;
    match message {
        Message::Work { actions, .. } => work_label(actions),
        Message::Worked { txn, reads, .. } => worked_label(*txn, reads.as_deref()),
        Message::Earlier { head, .. }
        | Message::BeginCommit { head, vote: None }
        | Message::Prepare { head }
        | Message::DecisionReq { head } => named(name, head.txn.name()),
        Message::BeginCommit { vote: Some(vote), .. } => named_text(name, Text::key(vote.word())),
        Message::Phase1a { ballot, .. } | Message::Nack { promised: ballot, .. } => {
            named_text(name, round_text(*ballot))
        }
        Message::Phase1b { ballot, accepted, .. } => {
            named_text(name, votes_text(*ballot, accepted.values().map(|(_, value)| *value)))
        }
        Message::Phase2a { ballot, votes, .. } | Message::Phase2b { ballot, votes, .. } => {
            named_text(name, votes_text(*ballot, votes.values().copied()))
        }
        Message::Decision { outcome, .. } => decision_label(*outcome),
    }
}

/// Summarises the votes that a message of a ballot carries.
fn votes_text(ballot: Ballot, votes: impl Iterator<Item = Value>) -> Text {
    let votes: Vec<Value> = votes.collect();
    let key = match votes.len() {
        0 => return round_text(ballot),
        1 => "paxos-commit.diagram.one_vote",
        _ => "paxos-commit.diagram.votes",
    };
    // One vote to abort decides the transaction, so the others need no mention.
    let value = if votes.contains(&Value::Aborted) { Value::Aborted } else { Value::Prepared };
    let text = Text::key(key).with("count", number(votes.iter().filter(|vote| **vote == value).count()));
    text.with("round", number(ballot.round)).with("value", Arg::Word(value.word()))
}

pub(super) fn violation(world: &World<PaxosCommit>, violation: &Violation) -> Option<Alert> {
    let instances = &world.monitor().instances;
    let sentence = match violation.property {
        properties::INSTANCE_AGREEMENT => {
            let (rm, prepared, aborted) = instances.disagreement.0?;
            let sentence = node_text("paxos-commit.diagram.two_values", rm);
            sentence.with("prepared", names(world, &prepared.to_vec())).with("aborted", names(world, &aborted.to_vec()))
        }
        properties::PROMISE_KEPT => {
            let (ballot, promised) = instances.broken_promise.0?;
            let argument = |ballot| Arg::Text(Box::new(ballot_text(ballot)));
            let sentence = node_text("paxos-commit.diagram.broken_promise", *violation.nodes.first()?);
            sentence.with("ballot", argument(ballot)).with("promised", argument(promised))
        }
        _ => return evidence::violation(world, violation),
    };
    Some(Alert::new(sentence).marking([TABLE]))
}
