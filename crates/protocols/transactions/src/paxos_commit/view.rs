//! Renders node cards, message glyphs, inspector fields and logs.

use super::acceptor::AcceptorState;
use super::ballot::{Accepted, Ballot, Value, Votes};
use super::formula::{formula, two_phase};
use super::leader::{LeaderState, Stage};
use super::message::{Message, TxnHeader};
use super::node::{Node, ParticipantTxn, Phase};
use super::record::Record;
use super::roles::{Layout, Roles};
use super::{MANAGER, PaxosCommit, Timer, diagram};
use crate::atomic_commit::costs::{Costs, Formula, Term};
use crate::atomic_commit::diagram::{CommitDiagram, blocked};
use crate::atomic_commit::members::render_members;
use crate::atomic_commit::site::LogRecord;
use crate::atomic_commit::view::{CommitView, OUTBOX_TIMER_KEY, RecordStyle, RoleStyle, outcome_tone};
use crate::atomic_commit::{TxnId, TxnOutcome, view, why};
use consistory_kernel::{Map, ProcessId, World};
use consistory_protocol_api::blocks::cards::{field, process_text, sign, text_field, word_field};
use consistory_protocol_api::blocks::why::{names, number};
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::{Glyph, Render, forward, names_of};
use consistory_scene::{Arg, Card, Emphasis, Field, QuorumProgress, Text, Tone, text};

impl Render for PaxosCommit {
    const NARRATION: Narration<Self> = Narration { data: why::data, situation: blocked, ..Narration::DECISIONS };
    render_members!();

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let roles = world.config().roles(world.node_count());
        let mut card = view::card(world, id, node, role(roles, id, node), dots(roles, node));
        card.fields.extend(newest(node).into_iter().map(|acceptor_state| acceptance_field(world, acceptor_state)));
        card
    }

    forward!(diagram::{message_label, violation});

    fn glyph(message: &Message) -> Glyph {
        if let Message::Decision { outcome, .. } = message {
            return message.look().glyph(message.sign(), outcome_tone(*outcome));
        }
        let sign = if let Message::Phase1b { accepted, .. } = message
            && !accepted.is_empty()
        {
            sign(accepted.values().all(|(_, value)| *value == Value::Prepared))
        } else {
            message.sign()
        };
        message.look().glyph(sign, Self::tone_of(message))
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        let mut fields = vec![view::txn_field(message.txn())];
        match message {
            Message::Work { actions, .. } => fields.push(view::work_field(actions)),
            Message::Worked { life, reads, .. } => fields.extend(view::worked_fields(*life, reads.as_deref())),
            Message::Earlier { head, outcome, .. } => {
                fields.push(field("paxos-commit.field.earlier", head.txn.name()));
                fields.extend(outcome.map(view::decision_field));
            }
            Message::BeginCommit { head, vote } => {
                fields.extend(head_fields(head));
                fields.extend(vote.map(|vote| word_field("paxos-commit.field.vote", vote.word())));
            }
            Message::Prepare { head } | Message::DecisionReq { head } => fields.extend(head_fields(head)),
            Message::Phase1a { head, ballot } => {
                fields.push(ballot_field(*ballot));
                fields.extend(head_fields(head));
            }
            Message::Phase1b { ballot, accepted, .. } => {
                fields.push(ballot_field(*ballot));
                fields.extend(accepted_fields(accepted));
            }
            Message::Phase2a { ballot, votes, .. } | Message::Phase2b { ballot, votes, .. } => {
                fields.push(ballot_field(*ballot));
                fields.extend(vote_fields(votes));
            }
            Message::Nack { ballot, promised, .. } => {
                fields.push(ballot_field(*ballot));
                fields.push(text_field("paxos-commit.field.promised", ballot_text(*promised)));
            }
            Message::Decision { outcome, .. } => fields.push(view::decision_field(*outcome)),
        }
        fields
    }

    fn node_fields(world: &World<Self>, id: ProcessId, node: &Node) -> Vec<Field> {
        let mut fields = view::running_fields(world, node);
        let mut add = |txn: &TxnId, value: Text| fields.push(view::txn_state_field(*txn, value));
        for (txn, lead) in &node.leading {
            add(txn, lead_text(world, lead));
        }
        for (txn, part) in &node.site.parts {
            add(txn, joined_text(part));
        }
        for (txn, acceptor_state) in &node.ballots {
            let (votes, ballot) = (instances(world, acceptor_state), ballot_text(acceptor_state.promised));
            add(txn, text!("paxos-commit.state.acceptor", votes, ballot));
        }
        fields.extend(view::wait_fields(&node.site.store));
        let leader = names_of(world).name(node.leader);
        fields.push(field("paxos-commit.field.leader", leader));
        fields.extend(view::life_fields(world, id, node));
        for (txn, measured) in view::displayed_costs(world, node) {
            fields.extend(view::cost_fields(world, txn, &measured));
            fields.push(two_phase_field(world, &measured));
        }
        fields
    }
}

impl CommitView for PaxosCommit {
    fn look(record: &Record) -> RecordStyle {
        let (label, tone, key) = match record {
            Record::Prepared { .. } => ("P", Tone::Warning, "paxos-commit.record.prepared"),
            Record::Learned { outcome: TxnOutcome::Commit, .. } => ("c", Tone::Good, "transaction.record.commit"),
            Record::Learned { outcome: TxnOutcome::Abort, .. } => ("a", Tone::Bad, "transaction.record.abort"),
            Record::Accepted { ballot, .. } => ("V", ballot.tone(), "paxos-commit.record.accepted"),
            Record::Promised { ballot, .. } => ("B", ballot.tone(), "paxos-commit.record.promised"),
            Record::Decided { outcome: TxnOutcome::Commit, .. } => {
                ("C", Tone::Good, "paxos-commit.record.decided_commit")
            }
            Record::Decided { outcome: TxnOutcome::Abort, .. } => ("A", Tone::Bad, "paxos-commit.record.decided_abort"),
        };
        let title = text!(key, txn = record.txn().arg());
        let title = match record {
            Record::Accepted { ballot, .. } | Record::Promised { ballot, .. } => {
                title.with("ballot", Arg::Text(Box::new(ballot_text(*ballot))))
            }
            Record::Prepared { .. } | Record::Learned { .. } | Record::Decided { .. } => title,
        };
        RecordStyle { label, tone, title }
    }

    fn timer_key(timer: Timer) -> &'static str {
        match timer {
            Timer::Work(_) => "paxos-commit.timer.work",
            Timer::Request(_) => "paxos-commit.timer.request",
            Timer::Lock(_) => "transaction.timer.lock",
            Timer::Ballot(_) => "paxos-commit.timer.ballot",
            Timer::Doubt(_) => "transaction.timer.doubt",
            Timer::Outbox => OUTBOX_TIMER_KEY,
        }
    }

    fn formula(world: &World<Self>, measured: &Costs) -> Option<Formula> {
        formula(world.config(), world.node_count(), measured)
    }
}

/// Returns a node's most significant activity: being blocked, leading, being in doubt, or executing.
fn role(roles: Roles, id: ProcessId, node: &Node) -> RoleStyle {
    let is_blocked = |part: &ParticipantTxn| part.is_blocked(roles.candidate_count());
    if node.site.parts.values().any(is_blocked) {
        return ("transaction.role.blocked", Emphasis::Tentative, Tone::Warning);
    }
    if let Some(lead) = node.leading.values().max_by_key(|lead| lead.ballot) {
        let is_own = lead.ballot > Ballot::ZERO;
        let key = if is_own { "paxos-commit.role.new_leader" } else { "paxos-commit.role.collecting" };
        return (
            key,
            Emphasis::Strong,
            if is_own { crate::atomic_commit::diagram::Phase::Takeover.tone() } else { Tone::Neutral },
        );
    }
    if node.site.has_doubt() {
        return ("paxos-commit.role.in_doubt", Emphasis::Tentative, Tone::Warning);
    }
    if !node.site.parts.is_empty() {
        return ("transaction.role.working", Emphasis::Plain, Tone::Neutral);
    }
    if !node.site.running.is_empty() {
        return ("transaction.role.executing", Emphasis::Strong, Tone::Neutral);
    }
    let key = idle_role(roles, id, view::last_decision::<PaxosCommit>(node).is_some());
    (key, if id == MANAGER { Emphasis::Strong } else { Emphasis::Plain }, view::idle_tone::<PaxosCommit>(node))
}

/// Returns the translation key of an idle node's role, abbreviated if the badge of a decision needs the room.
fn idle_role(roles: Roles, id: ProcessId, has_decided: bool) -> &'static str {
    match (roles.layout, id == MANAGER, roles.is_acceptor(id)) {
        (Layout::Apart, true, _) => "paxos-commit.role.manager",
        (Layout::Leader, true, _) => "paxos-commit.role.manager_acceptor",
        (Layout::Together, true, _) => "paxos-commit.role.everything",
        (Layout::Apart | Layout::Leader, false, true) => "paxos-commit.role.acceptor",
        (Layout::Together, false, true) => "paxos-commit.role.rm_acceptor",
        (_, false, false) if has_decided => "paxos-commit.role.rm_short",
        (_, false, false) => "paxos-commit.role.rm",
    }
}

/// Returns the acceptor state of each client's latest transaction.
fn newest(node: &Node) -> Vec<&AcceptorState> {
    let newest: Map<ProcessId, &AcceptorState> = node.ballots.iter().map(|(txn, state)| (txn.client, state)).collect();
    newest.into_values().collect()
}

/// Formats the instances as `rm1 ✓ rm2 (✓) rm3 ·` (accepted, pending, unknown), with the highest promised ballot.
fn acceptance_field(world: &World<PaxosCommit>, acceptor_state: &AcceptorState) -> Field {
    let name = Text::plain(acceptor_state.head.txn.name());
    let votes = instances(world, acceptor_state);
    let value = if acceptor_state.promised == Ballot::ZERO {
        Text::plain(votes)
    } else {
        text!("paxos-commit.instances", votes, ballot = ballot_text(acceptor_state.promised))
    };
    Field { name, value }
}

/// Formats an acceptor's state in each instance of a transaction.
fn instances(world: &World<PaxosCommit>, acceptor_state: &AcceptorState) -> String {
    let names = names_of(world);
    let instance = |id: ProcessId| {
        let accepted = acceptor_state.accepted.get(&id);
        let pending = acceptor_state.pending.get(&id);
        let state = match (accepted, pending) {
            (Some((_, value)), _) => value_sign(*value).to_owned(),
            (None, Some(value)) => format!("({})", value_sign(*value)),
            (None, None) => "·".to_owned(),
        };
        format!("{} {state}", names.name(id))
    };
    acceptor_state.head.ids().map(instance).collect::<Vec<_>>().join(", ")
}

fn value_sign(value: Value) -> &'static str {
    match value {
        Value::Prepared => "✓",
        Value::Aborted => "✗",
    }
}

pub(super) fn ballot_text(ballot: Ballot) -> Text {
    if ballot == Ballot::ZERO {
        return Text::key("paxos-commit.ballot_zero");
    }
    text!("paxos-commit.ballot", round = ballot.round, leader = ballot.leader)
}

/// Returns the progress dots: at a leader, the acceptors that have responded, of which it needs a majority; at an
/// acceptor, the RMs that have proposed, of which it needs all.
fn dots(roles: Roles, node: &Node) -> Option<QuorumProgress> {
    let count = |number: usize| u16::try_from(number).unwrap_or(u16::MAX);
    if let Some(answered) = node.leading.values().max_by_key(|lead| lead.ballot).map(LeaderState::answered) {
        let quorum = roles.quorum();
        let total = roles.acceptor_count();
        return Some(QuorumProgress { have: count(answered.len()), quorum, total });
    }
    let waiting = node.ballots.values().find(|acceptor_state| !acceptor_state.pending.is_empty())?;
    let total = waiting.head.members.len();
    Some(QuorumProgress { have: count(total - waiting.missing()), quorum: count(total), total: count(total) })
}

/// Returns the fields for a transaction's number of RMs, home node and leader.
fn head_fields(head: &TxnHeader) -> [Field; 3] {
    let process = |name, id| text_field(name, process_text(id));
    [
        field("paxos-commit.field.participants", head.members.len()),
        process("paxos-commit.field.home", head.home),
        process("paxos-commit.field.leader", head.leader),
    ]
}

/// Returns a field for the value in each instance.
fn vote_fields(votes: &Votes) -> Vec<Field> {
    votes.iter().map(|(rm, value)| Field { name: process_text(*rm), value: Text::key(value.word()) }).collect()
}

/// Returns a field for the accepted value and ballot in each instance.
fn accepted_fields(accepted: &Accepted) -> Vec<Field> {
    let instance_field = |(rm, (ballot, value)): (&ProcessId, &(Ballot, Value))| {
        let value = text!("paxos-commit.accepted_in", value = Arg::Word(value.word()), ballot = ballot_text(*ballot));
        Field { name: process_text(*rm), value }
    };
    accepted.iter().map(instance_field).collect()
}

fn ballot_field(ballot: Ballot) -> Field {
    text_field("paxos-commit.field.ballot", ballot_text(ballot))
}

/// Returns a field with the cost of the same transaction under two-phase commit.
fn two_phase_field(world: &World<PaxosCommit>, measured: &Costs) -> Field {
    let other = two_phase(world.config(), world.node_count(), measured.count());
    let term = |term: &Term| Arg::Plain(format!("{} = {}", term.text, term.value));
    let (messages, forced) = (term(&other.messages), term(&other.forced));
    let text = text!("paxos-commit.two_phase", messages, forced, delays = other.delays.text);
    text_field("paxos-commit.field.two_phase", text)
}

/// Describes what a leader is waiting for.
fn lead_text(world: &World<PaxosCommit>, lead: &LeaderState) -> Text {
    let key = match &lead.stage {
        Stage::Promises { .. } => "paxos-commit.state.promises",
        Stage::Acceptances { .. } => "paxos-commit.state.acceptances",
    };
    text!(key, ballot = ballot_text(lead.ballot), answered = names(world, &lead.answered()))
}

fn joined_text(part: &ParticipantTxn) -> Text {
    match part.phase {
        Phase::Working => text!("paxos-commit.state.working", home = part.home),
        Phase::Prepared { asked } => text!("paxos-commit.state.in_doubt", asked = number(asked)),
    }
}
