//! Renders node cards, message glyphs, inspector fields and logs.

use super::message::{Message, State};
use super::node::{CoordinatorState, Node, SiteTxn, Stage};
use super::record::Record;
use super::{MANAGER, ThreePhaseCommit, Timer, diagram};
use crate::atomic_commit::costs::{Costs, Formula, Term};
use crate::atomic_commit::diagram::{CommitDiagram, Phase, evidence};
use crate::atomic_commit::members::render_members;
use crate::atomic_commit::site::LogRecord;
use crate::atomic_commit::view::{CommitView, OUTBOX_TIMER_KEY, RecordStyle, RoleStyle, outcome_tone};
use crate::atomic_commit::{TxnOutcome, view};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::cards::{field, process_text, text_field, word_field};
use consistory_protocol_api::blocks::why::comma_list;
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::{Glyph, Render, forward, names_of};
use consistory_scene::{Arg, Card, Emphasis, Field, QuorumProgress, Sign, Text, Tone, text};

impl Render for ThreePhaseCommit {
    const NARRATION: Narration<Self> = Narration { data: crate::atomic_commit::why::data, ..Narration::DECISIONS };
    render_members!();

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        view::card(world, id, node, role(id, node), dots(id, node))
    }

    forward!(message_label => diagram::message_label, violation => evidence::violation);

    fn glyph(message: &Message) -> Glyph {
        if let Message::Decision { outcome, .. } = message {
            return message.look().glyph(message.sign(), outcome_tone(*outcome));
        }
        let sign = if let Message::State { state, .. } = message { state_sign(*state) } else { message.sign() };
        message.look().glyph(sign, Self::tone_of(message))
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        let mut fields = vec![view::txn_field(message.txn())];
        match message {
            Message::Work { actions, .. } => fields.push(view::work_field(actions)),
            Message::Worked { life, reads, .. } => fields.extend(view::worked_fields(*life, reads.as_deref())),
            Message::VoteReq { members, .. } => fields.push(view::members_field(members)),
            Message::Vote { vote, .. } => fields.push(word_field("transaction.field.vote", vote.word())),
            Message::Decision { outcome, .. } => fields.push(view::decision_field(*outcome)),
            Message::State { state, .. } => fields.push(word_field("three-phase-commit.field.state", state.word())),
            Message::Recovering { report, .. } => {
                fields.push(word_field("three-phase-commit.field.state", stage_key(report.stage)));
                let coordinator = process_text(report.coordinator);
                fields.push(text_field("three-phase-commit.field.coordinator", coordinator));
                fields.push(field("three-phase-commit.field.up", report.up.count()));
            }
            Message::PreCommit { .. }
            | Message::Ack { .. }
            | Message::Elected { .. }
            | Message::StateReq { .. }
            | Message::DecisionReq { .. } => {}
        }
        fields
    }

    fn node_fields(world: &World<Self>, id: ProcessId, node: &Node) -> Vec<Field> {
        let parts = node.site.parts.iter().map(|(txn, part)| (*txn, part_text(world, part)));
        view::node_fields(world, id, node, parts)
    }
}

impl CommitView for ThreePhaseCommit {
    fn look(record: &Record) -> RecordStyle {
        let (label, tone, title) = match record {
            Record::Start { .. } => ("S", Tone::Neutral, "three-phase-commit.record.start"),
            Record::Yes { .. } => ("Y", Tone::Warning, "three-phase-commit.record.yes"),
            Record::PreCommit { .. } => ("P", Tone::Neutral, "three-phase-commit.record.pre_commit"),
            Record::View { .. } => ("V", Tone::Muted, "three-phase-commit.record.view"),
            Record::Decided { outcome: TxnOutcome::Commit, .. } => {
                ("C", Tone::Good, "three-phase-commit.record.commit")
            }
            Record::Decided { outcome: TxnOutcome::Abort, .. } => ("A", Tone::Bad, "three-phase-commit.record.abort"),
        };
        RecordStyle { label, tone, title: text!(title, txn = record.txn().arg()) }
    }

    fn timer_key(timer: Timer) -> &'static str {
        match timer {
            Timer::Work(_) => "transaction.timer.work",
            Timer::Request(_) => "transaction.timer.request",
            Timer::Lock(_) => "transaction.timer.lock",
            Timer::Round(_) => "three-phase-commit.timer.round",
            Timer::Doubt(_) => "three-phase-commit.timer.doubt",
            Timer::Ask(_) => "three-phase-commit.timer.ask",
            Timer::Next(_) => OUTBOX_TIMER_KEY,
        }
    }

    /// A failure-free commit takes five rounds of N messages. The manager forces start, PRE-COMMIT and decision
    /// records; each participant forces yes, PRE-COMMIT and decision records.
    fn formula(_: &World<Self>, measured: &Costs) -> Option<Formula> {
        let count = measured.count();
        (measured.outcome != Some(TxnOutcome::Abort)).then(|| Formula {
            messages: Term::linear(5, 0, count),
            forced: Term::linear(3, 3, count),
            delays: Term::constant(5),
        })
    }
}

/// Returns a node's most significant activity.
fn role(id: ProcessId, node: &Node) -> RoleStyle {
    if node.has(|part| part.has_failed) {
        return ("three-phase-commit.role.recovering", Emphasis::Tentative, Tone::Warning);
    }
    if node.has(|part| matches!(part.lead, Some(CoordinatorState::States { .. }))) {
        return ("three-phase-commit.role.new_coordinator", Emphasis::Strong, Phase::Takeover.tone());
    }
    if node.has(|part| matches!(part.lead, Some(CoordinatorState::Acks { .. }))) {
        return ("three-phase-commit.role.pre_commits", Emphasis::Strong, Tone::Neutral);
    }
    if node.has(|part| matches!(part.lead, Some(CoordinatorState::Votes(_)))) {
        return ("transaction.role.collecting", Emphasis::Strong, Tone::Neutral);
    }
    if node.has(|part| part.stage == Stage::Uncertain) {
        return ("three-phase-commit.role.uncertain", Emphasis::Tentative, Tone::Warning);
    }
    if node.has(|part| part.stage == Stage::Committable) {
        return ("three-phase-commit.role.committable", Emphasis::Tentative, Phase::PreCommit.tone());
    }
    if node.has(|part| part.stage == Stage::Working) {
        return ("transaction.role.working", Emphasis::Plain, Tone::Neutral);
    }
    if !node.site.running.is_empty() {
        return ("transaction.role.executing", Emphasis::Strong, Tone::Neutral);
    }
    let tone = view::idle_tone::<ThreePhaseCommit>(node);
    if id == MANAGER {
        ("transaction.role.coordinator", Emphasis::Strong, tone)
    } else {
        ("transaction.role.participant", Emphasis::Plain, tone)
    }
}

/// Returns the progress dots for the votes, states or acknowledgements that a coordinator is collecting.
fn dots(id: ProcessId, node: &Node) -> Option<QuorumProgress> {
    let (part, lead) = node.site.parts.values().find_map(|part| Some((part, part.lead.as_ref()?)))?;
    let participants = part.group().without(MANAGER);
    let (have, total) = match lead {
        CoordinatorState::Votes(yes) => (*yes, participants),
        CoordinatorState::Acks { waiting } => {
            ((participants & part.up.without(id)) - *waiting, participants & part.up.without(id))
        }
        CoordinatorState::States { waiting, .. } => (part.up - *waiting, part.up),
    };
    Some(QuorumProgress { have: have.count(), quorum: total.count(), total: total.count() })
}

fn state_sign(state: State) -> Sign {
    match state {
        State::Committable | State::Committed => Sign::Plus,
        State::Aborted => Sign::Minus,
        State::Uncertain | State::Failed => Sign::None,
    }
}

pub(super) fn stage_key(stage: Stage) -> &'static str {
    match stage {
        Stage::Working => "three-phase-commit.stage.working",
        Stage::Uncertain => State::Uncertain.word(),
        Stage::Committable => State::Committable.word(),
    }
}

/// Describes a process's stage, coordinator and UP set.
fn part_text(world: &World<ThreePhaseCommit>, part: &SiteTxn) -> Text {
    let key = if part.has_failed { "three-phase-commit.part.failed" } else { "three-phase-commit.part" };
    let up = part.up.nodes().map(|id| names_of(world).name(id));
    text!(key, stage = Arg::Word(stage_key(part.stage)), coordinator = part.coordinator, up = comma_list(up))
}
