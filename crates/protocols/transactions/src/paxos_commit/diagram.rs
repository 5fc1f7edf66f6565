//! The diagram: the rounds between the transaction manager, the RMs and the acceptors. The acceptors' cards show the
//! votes.
//!
//! An RM (resource manager) is a participant. Each RM's vote is decided by its own instance of Paxos, and is "chosen"
//! once a majority of the acceptors has accepted it. A "seat" is the chip for one RM on an acceptor's card.
//!
//! A [`Focus`] is the transaction that the diagram shows. A [`Doubt`] says why an RM does not know the decision.

use super::ballot::{Accepted, Ballot, Value, Votes};
use super::message::{Message, MessageKind};
use super::record::Record;
use super::roles::Roles;
use super::view::ballot_text;
use super::{MANAGER, PaxosCommit, notes, properties};
use crate::atomic_commit::diagram::{
    CommitDiagram, Content, Doubt, Focus, Kind, Phase, State, bare_label, coordinator, decision_in, evidence, seat,
    work_label, worked_label,
};
use crate::atomic_commit::{TxnId, TxnOutcome};
use consistory_kernel::{Map, NodeSet, ProcessId, Violation, World};
use consistory_protocol_api::blocks::cards::count_badge;
use consistory_protocol_api::blocks::conflict::{Contradiction, broken_promise, worded};
use consistory_protocol_api::blocks::labels::named_text;
use consistory_protocol_api::blocks::why::{names, node_text, nodes, number};
use consistory_protocol_api::diagram::PastNote;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Alert, Bracket, Chip};
use consistory_scene::{Arg, Text, Tone, text};

/// The greatest number of RMs that are listed by name, in a message's label or on a narrow card.
const NAMED_VOTERS_MAX: usize = 2;

impl CommitDiagram for PaxosCommit {
    const TAKEOVER_NOTE: Option<&'static str> = Some(notes::TAKES_OVER);

    fn state_after(record: &Record) -> Option<State> {
        match record {
            Record::Prepared { .. } => Some(State::Prepared),
            Record::Learned { outcome, .. } => Some(State::Decided(*outcome)),
            Record::Accepted { ballot, .. } => Some(State::Accepted(ballot.round)),
            Record::Promised { ballot, .. } => Some(State::Promised(ballot.round)),
            Record::Decided { .. } => None,
        }
    }

    fn state_noted(note: &PastNote<'_>) -> Option<State> {
        let round = note.number("round").and_then(|round| u32::try_from(round).ok()).unwrap_or(0);
        Some(match note.key {
            notes::ORDERS => State::Collecting,
            notes::VOTES_PREPARED | notes::VOTES_PREPARED_UNLOGGED | notes::RELOCKS => State::Prepared,
            notes::PROMISES => State::Promised(round),
            notes::BUNDLES | notes::ACCEPTS => State::Accepted(round),
            notes::DECIDES_COMMIT => State::Decided(TxnOutcome::Commit),
            notes::VOTES_ABORTED | notes::DECIDES_ABORT => State::Decided(TxnOutcome::Abort),
            notes::NEED_NOT_LEAD | notes::LEARNS_DIRECTLY => decision_in(note)?,
            _ => return None,
        })
    }

    fn txn_of(message: &Message) -> Option<TxnId> {
        Some(message.txn())
    }

    fn kind(index: u8) -> Option<Kind> {
        let kind = MessageKind::from_index(index)?;
        let phase = match kind {
            MessageKind::Work | MessageKind::Worked => Phase::Execution,
            MessageKind::BeginCommit | MessageKind::Prepare => Phase::Voting,
            MessageKind::Phase2a | MessageKind::Phase2b => Phase::Accepting,
            MessageKind::Decision => Phase::Decision,
            MessageKind::Phase1a | MessageKind::Phase1b | MessageKind::Nack => Phase::Takeover,
            MessageKind::Earlier | MessageKind::DecisionReq => Phase::Inquiry,
        };
        let content = if kind == MessageKind::Decision { Content::Decision } else { Content::Other };
        Some(Kind { name: kind.name(), phase, content })
    }

    fn blocked_on(focus: &Focus<'_, Self>, id: ProcessId) -> Option<Arg> {
        let doubt = doubt_of(focus, id)?;
        doubt.is_blocked.then_some(Arg::Word("paxos-commit.diagram.majority"))
    }

    fn doubt(focus: &Focus<'_, Self>) -> Option<Doubt> {
        doubt_of(focus, *focus.in_doubt().first()?)
    }

    /// Returns a bracket around the acceptors that have accepted every vote chosen so far, if they form a quorum.
    fn quorum(focus: &Focus<'_, Self>) -> Option<Bracket> {
        let roles = roles(focus.world);
        let chosen = chosen(focus, roles);
        let has_accepted_all_chosen = |id: &ProcessId| {
            let (accepted, _) = acceptor_state(focus, *id);
            let has_accepted = |(rm, value): (&ProcessId, &Value)| {
                accepted.get(rm).is_some_and(|(_ballot, accepted_value)| accepted_value == value)
            };
            !chosen.is_empty() && chosen.iter().all(has_accepted)
        };
        let mut members: Vec<ProcessId> = roles.acceptors().filter(has_accepted_all_chosen).collect();
        // A bracket without members is not drawn.
        if members.len() < usize::from(roles.quorum()) {
            members.clear();
        }
        Some(Bracket::new(members, Text::key("paxos-commit.diagram.quorum"), Phase::Accepting.tone()))
    }

    /// Returns the chips on a node's card, or `None` for an RM's default chips.
    fn card_chips(focus: &Focus<'_, Self>, id: ProcessId) -> Option<Vec<Chip>> {
        if roles(focus.world).is_acceptor(id) {
            return Some(seats(focus, id));
        }
        // A node that is neither an acceptor nor an RM is the manager. It gets no votes, so its card shows only its role.
        let is_rm = focus.placement.has(id);
        (!is_rm).then(|| vec![coordinator()])
    }
}

fn roles(world: &World<PaxosCommit>) -> Roles {
    world.config().roles(world.node_count())
}

/// Returns the value of each instance in which a majority of the acceptors has accepted the same ballot.
fn chosen(focus: &Focus<'_, PaxosCommit>, roles: Roles) -> Votes {
    let mut tallies: Map<(Ballot, ProcessId, Value), NodeSet> = Map::new();
    for id in roles.acceptors() {
        for record in focus.records(id) {
            let Record::Accepted { ballot, votes, .. } = record else { continue };
            for (rm, value) in votes.iter() {
                tallies.entry((*ballot, *rm, *value)).or_default().insert(id);
            }
        }
    }
    let majorities = tallies.into_iter().filter(|(_, acceptors)| acceptors.count() >= roles.quorum());
    majorities.map(|((_, rm, value), _)| (rm, value)).collect()
}

/// Returns what an acceptor has accepted, and the proposals that it has yet to accept.
fn acceptor_state(focus: &Focus<'_, PaxosCommit>, id: ProcessId) -> (Accepted, Votes) {
    if let Some(state) = focus.world.node(id).and_then(|node| node.ballots.get(&focus.txn?)) {
        return (state.accepted.clone(), state.pending.clone());
    }
    // The acceptor is down, or does not have the transaction in memory. Rebuild its state from its log.
    let mut accepted = Accepted::new();
    for record in focus.records(id) {
        if let Record::Accepted { ballot, votes, .. } = record {
            accepted.extend(votes.iter().map(|(rm, value)| (*rm, (*ballot, *value))));
        }
    }
    (accepted, Votes::new())
}

/// Draws each RM's vote as the acceptor `id` knows it. A vote is dashed while it is pending, tinted once it is
/// accepted, and solid once it is chosen.
fn seats(focus: &Focus<'_, PaxosCommit>, id: ProcessId) -> Vec<Chip> {
    let chosen = chosen(focus, roles(focus.world));
    let (accepted, pending) = acceptor_state(focus, id);
    if accepted.is_empty() && pending.is_empty() {
        return vec![Chip::from(Text::key("paxos-commit.diagram.acceptor")).tone(Tone::Muted)];
    }
    let seat_with_symbol = |rm| match (accepted.get(&rm), pending.get(&rm)) {
        (Some(&(ballot, value)), _) => {
            let chip = vote_chip("paxos-commit.diagram.accepted", rm, ballot, value);
            if chosen.get(&rm) == Some(&value) { chip.solid() } else { chip.tinted() }
        }
        (None, Some(value)) => vote_chip("paxos-commit.diagram.pending", rm, Ballot::ZERO, *value).dashed(),
        (None, None) => seat(rm, "?").faint(),
    };
    let has_room_for_names = usize::from(focus.members.count()) <= NAMED_VOTERS_MAX;
    let seat_of = |rm| {
        let accepted_value = accepted.get(&rm).map(|(_, value)| value);
        let is_prepared = accepted_value.or(pending.get(&rm)) == Some(&Value::Prepared);
        if is_prepared && has_room_for_names {
            // If the seat is too narrow for the RM's name and the tick, drop the tick. The colour still shows the vote.
            let name_only = plain_text(Arg::Process(rm));
            seat_with_symbol(rm).or_shorter(name_only)
        } else {
            seat_with_symbol(rm)
        }
    };
    focus.members.nodes().map(seat_of).collect()
}

/// Returns a text that consists of one argument and no other words.
fn plain_text(argument: Arg) -> Text {
    text!("plain", text = argument)
}

fn vote_chip(title: &'static str, rm: ProcessId, ballot: Ballot, value: Value) -> Chip {
    let chip = match value {
        Value::Prepared => seat(rm, "✓").tone(Phase::Accepting.tone()),
        Value::Aborted => seat(rm, "✗").tone(Tone::Bad),
    };
    chip.title(text!(title, value = Arg::Word(value.word()), ballot = ballot_text(ballot)))
}

/// Describes what an RM in doubt is waiting for.
fn doubt_of(focus: &Focus<'_, PaxosCommit>, rm: ProcessId) -> Option<Doubt> {
    let world = focus.world;
    let txn = focus.txn?;
    let roles = roles(world);
    let chosen = chosen(focus, roles);
    let reachable = || nodes(world).filter(move |id| focus.reaches(rm, *id));
    // An informant is a reachable node that knows the decision. It only helps if it can become leader, because an RM
    // asks no other nodes for the decision.
    if let Some(informant) = focus.informant(rm).filter(|(id, _)| roles.is_candidate(*id)) {
        return Some(Doubt::uninformed(informant));
    }
    let reachable_acceptors = reachable().filter(|id| roles.is_acceptor(*id)).count();
    if reachable_acceptors < usize::from(roles.quorum()) {
        let cause = text!("paxos-commit.diagram.minority", count = number(reachable_acceptors));
        let cause = cause.with("total", number(roles.acceptor_count())).with("quorum", number(roles.quorum()));
        return Some(Doubt { cause, is_blocked: true });
    }
    let leaders = reachable().filter_map(|id| Some((world.node(id)?.leading.get(&txn)?.ballot, id)));
    let unchosen: Vec<ProcessId> = focus.members.nodes().filter(|id| !chosen.contains_key(id)).collect();
    let outcome = if chosen.values().any(|value| *value == Value::Aborted) {
        Some(TxnOutcome::Abort)
    } else {
        unchosen.is_empty().then_some(TxnOutcome::Commit)
    };
    let highest_leader = leaders.max();
    // The RM is not blocked, so its doubt will pass.
    Some(Doubt::transient(match (highest_leader, outcome) {
        // A ballot above zero means that a leader has taken over.
        (Some((ballot, id)), _) if ballot > Ballot::ZERO => {
            let key =
                if unchosen.is_empty() { "paxos-commit.diagram.recovering" } else { "paxos-commit.diagram.choosing" };
            node_text(key, id).with("round", number(ballot.round)).with("missing", names(world, &unchosen))
        }
        (None, _) if !focus.reaches(rm, MANAGER) => Text::key("paxos-commit.diagram.leaderless"),
        (_, Some(outcome)) => text!("paxos-commit.diagram.unlearned", outcome),
        (_, None) => text!("paxos-commit.diagram.open", missing = names(world, &unchosen)),
    }))
}

pub(super) fn message_label(world: &World<PaxosCommit>, message: &Message) -> Text {
    let name = message.look().name;
    match message {
        Message::Work { actions, .. } => work_label(actions),
        Message::Worked { reads, .. } => worked_label(reads.as_deref()),
        Message::Earlier { .. }
        | Message::BeginCommit { vote: None, .. }
        | Message::Prepare { .. }
        | Message::DecisionReq { .. } => bare_label(world, name, PaxosCommit::txn_of(message)),
        Message::BeginCommit { vote: Some(vote), .. } => named_text(name, Text::key(vote.word())),
        Message::Phase1a { ballot, .. } | Message::Nack { promised: ballot, .. } => {
            named_text(name, count_badge("transaction.diagram.ballot", ballot.round))
        }
        Message::Phase1b { accepted, .. } => {
            votes_text(world, &accepted.iter().map(|(rm, (_, value))| (*rm, *value)).collect())
        }
        Message::Phase2a { ballot, votes, .. } if *ballot > Ballot::ZERO => named_text(name, votes_text(world, votes)),
        Message::Phase2a { votes, .. } | Message::Phase2b { votes, .. } => votes_text(world, votes),
        Message::Decision { outcome, .. } => Text::key(outcome.word()),
    }
}

/// Summarises the votes in a message. If any RMs have voted to abort, the text names those RMs. Otherwise it names the
/// prepared RMs. The text does not say which case applies, because the symbol that is drawn for the message shows that.
fn votes_text(world: &World<PaxosCommit>, votes: &Votes) -> Text {
    // `Aborted` sorts after `Prepared`, so the maximum is `Aborted` if any RM has voted to abort.
    let Some(value) = votes.values().max() else { return Text::key("paxos-commit.diagram.no_votes") };
    let rms: Vec<ProcessId> = votes.iter().filter(|(_, vote)| *vote == value).map(|(rm, _)| *rm).collect();
    if rms.len() <= NAMED_VOTERS_MAX {
        return plain_text(names(world, &rms));
    }
    text!("paxos-commit.diagram.votes", count = number(rms.len()), value = Arg::Word(value.word()))
}

pub(super) fn violation(world: &World<PaxosCommit>, violation: &Violation) -> Option<Alert> {
    let instances = &world.monitor().instances;
    let alert = match violation.property {
        properties::INSTANCE_AGREEMENT => {
            const CHOSEN: &str = "paxos-commit.conflict.chosen";
            // The monitor has recorded the RM for which both values were chosen, and the acceptors of each value.
            let (rm, accepted_prepared, accepted_aborted) = instances.disagreement.0?;
            let [prepared, aborted] =
                [accepted_prepared, accepted_aborted].map(|acceptors| names(world, &acceptors.to_vec()));
            let sentence = node_text("paxos-commit.diagram.two_values", rm);
            Alert::new(sentence.with("prepared", prepared.clone()).with("aborted", aborted.clone())).between(
                "paxos-commit.conflict.two_values",
                worded(CHOSEN, Value::Prepared.word()).with("nodes", prepared),
                worded(CHOSEN, Value::Aborted.word()).with("nodes", aborted),
            )
        }
        properties::PROMISE_KEPT => {
            // An acceptor has taken part in `ballot`, although it had promised the higher ballot `promised`.
            let (ballot, promised) = instances.broken_promise.0?;
            let (node, ballot, promised) = (*violation.nodes.first()?, ballot_text(ballot), ballot_text(promised));
            let sentence = text!("paxos-commit.diagram.broken_promise", node, ballot, promised);
            // `broken_promise` looks up the two ballots in the sentence, by the names of these arguments.
            broken_promise(Alert::new(sentence), "promised", "ballot")
        }
        _ => return evidence::violation(world, violation),
    };
    // `data/{id}` is the diagram key of the data on a node's card.
    Some(alert.marking(violation.nodes.iter().map(|id| format!("data/{}", id.0))))
}
