//! The diagram: the messages of the three phases and of the termination protocol, with a lane for each process.
//!
//! A process's "UP set" is the set of processes that it believes to be running. After a total failure, a process that
//! is in every UP set may have been the last to fail. The other processes must wait for that process to recover.
//!
//! A [`Focus`] is the transaction that the diagram shows, and a node's "part" is its state in that transaction. A
//! [`Doubt`] says why a participant does not know the decision, and an "informant" is a reachable node that knows it.

use super::message::{Message, MessageKind};
use super::node::CoordinatorState;
use super::record::Record;
use super::view::stage_key;
use super::{ThreePhaseCommit, notes};
use crate::atomic_commit::diagram::{
    CommitDiagram, Content, Doubt, Focus, Kind, Phase, State, bare_label, seat, work_label, worked_label,
};
use crate::atomic_commit::{TxnId, TxnOutcome, Vote};
use consistory_kernel::{NodeSet, ProcessId, World};
use consistory_protocol_api::blocks::labels::named_text;
use consistory_protocol_api::blocks::why::{names, nodes};
use consistory_protocol_api::diagram::PastNote;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::Chip;
use consistory_scene::{Arg, Text, text};

impl CommitDiagram for ThreePhaseCommit {
    const HAS_PRE_COMMIT: bool = true;
    const TAKEOVER_NOTE: Option<&'static str> = Some(notes::TAKES_OVER);

    fn state_after(record: &Record) -> Option<State> {
        match record {
            Record::Yes { .. } => Some(State::Prepared),
            Record::PreCommit { .. } => Some(State::Committable),
            Record::Decided { outcome, .. } => Some(State::Decided(*outcome)),
            Record::Start { .. } => Some(State::Collecting),
            Record::View { .. } => None,
        }
    }

    fn state_noted(note: &PastNote<'_>) -> Option<State> {
        Some(match note.key {
            notes::VOTES_YES => State::Prepared,
            notes::PRE_COMMITS | notes::COMMITTABLE | notes::RULE_COMMITTABLE | notes::DECIDES_SILENCE_IS_YES => {
                State::Committable
            }
            notes::DECIDES_COMMIT
            | notes::DECIDES_SKIPS
            | notes::DECIDES_UNCERTAIN
            | notes::RULE_COMMITTED
            | notes::TOTAL_FAILURE_COMMIT => State::Decided(TxnOutcome::Commit),
            notes::VOTES_LOST
            | notes::DECIDES_NO
            | notes::DECIDES_SILENCE
            | notes::DECIDES_RECOVERY
            | notes::RULE_ABORTED
            | notes::RULE_UNCERTAIN
            | notes::RULE_OFF
            | notes::TOTAL_FAILURE_ABORT => State::Decided(TxnOutcome::Abort),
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
            MessageKind::VoteReq | MessageKind::Vote => Phase::Voting,
            MessageKind::PreCommit | MessageKind::Ack => Phase::PreCommit,
            MessageKind::Decision => Phase::Decision,
            MessageKind::Elected | MessageKind::StateReq | MessageKind::State => Phase::Takeover,
            MessageKind::DecisionReq | MessageKind::Recovering => Phase::Inquiry,
        };
        let content = match kind {
            MessageKind::Vote => Content::Vote,
            MessageKind::Decision => Content::Decision,
            MessageKind::State => Content::State,
            _ => Content::Other,
        };
        Some(Kind { name: kind.name(), phase, content })
    }

    fn blocked_on(focus: &Focus<'_, Self>, id: ProcessId) -> Option<Arg> {
        let missing = unreachable_last_to_fail(focus, id)?;
        let is_blocked = !missing.is_empty() && focus.informant(id).is_none() && Self::doubt(focus)?.is_blocked;
        is_blocked.then(|| names(focus.world, &missing.to_vec()))
    }

    fn doubt(focus: &Focus<'_, Self>) -> Option<Doubt> {
        let waiting: Vec<_> = focus.in_doubt().into_iter().filter_map(|id| Some((id, focus.part(id)?))).collect();
        // The diagram describes only one of the waiting participants. It prefers a participant that has not failed,
        // and secondly a participant without an informant. The minimum does that, since `false` is less than `true`.
        let &(waiter, part) = waiting.iter().min_by_key(|(id, part)| {
            let has_informant = focus.informant(*id).is_some();
            (part.has_failed, has_informant)
        })?;
        let reachable: NodeSet = nodes(focus.world).filter(|id| focus.reaches(waiter, *id)).collect();
        // A node's `lead` is its state as a coordinator. If several coordinators are reachable, describe the last.
        let coordinators = reachable.nodes().filter_map(|id| Some((id, focus.part(id)?.lead.as_ref()?)));
        if let Some((id, coordinator_state)) = coordinators.last() {
            let (key, missing) = match coordinator_state {
                CoordinatorState::Votes(yes_voters) => {
                    ("transaction.diagram.missing_votes", focus.members - *yes_voters)
                }
                CoordinatorState::Acks { waiting } => ("three-phase-commit.diagram.missing_acks", *waiting),
                CoordinatorState::States { waiting, .. } => ("three-phase-commit.diagram.missing_states", *waiting),
            };
            return Some(focus.collecting(key, id, &missing.to_vec()));
        }
        if let Some(informant) = focus.informant(waiter) {
            return Some(Doubt::uninformed(informant));
        }
        if !part.has_failed {
            let cause = text!("three-phase-commit.diagram.electing", node = part.coordinator);
            return Some(Doubt::transient(cause));
        }
        let missing = unreachable_last_to_fail(focus, waiter)?;
        if missing.is_empty() {
            return Some(Doubt::transient(Text::key("three-phase-commit.diagram.recovering")));
        }
        let cause = text!("three-phase-commit.diagram.last_to_fail", missing = names(focus.world, &missing.to_vec()));
        Some(Doubt { cause, is_blocked: true })
    }

    /// Returns the chips on a coordinator's card: one for each participant's acknowledgement of the pre-commit. `None`
    /// keeps the card's usual content.
    fn card_chips(focus: &Focus<'_, Self>, id: ProcessId) -> Option<Vec<Chip>> {
        let CoordinatorState::Acks { waiting } = focus.part(id)?.lead.as_ref()? else { return None };
        let ack_chip = |member| {
            if waiting.contains(member) {
                seat(member, "?").faint()
            } else {
                seat(member, "✓").tone(Phase::PreCommit.tone()).solid()
            }
        };
        // If the coordinator is also a participant, its card shows the data that it stores instead of the chips.
        let is_participant = focus.placement.has(id);
        // The card keeps showing the votes until the first acknowledgement arrives.
        let has_any_ack = *waiting != focus.members;
        (!is_participant && has_any_ack).then(|| focus.members.nodes().map(ack_chip).collect())
    }

    fn vote_noted(_: &World<Self>, note: &PastNote<'_>) -> Option<(ProcessId, Vote)> {
        let vote = match note.key {
            notes::VOTED => Vote::Yes,
            notes::DECIDES_NO => Vote::No,
            _ => return None,
        };
        Some((note.process("participant")?, vote))
    }
}

/// Returns the processes that may have failed last, and that `id` cannot reach. A process may have failed last if it is
/// in the UP set of every node that `id` can reach.
fn unreachable_last_to_fail(focus: &Focus<'_, ThreePhaseCommit>, id: ProcessId) -> Option<NodeSet> {
    let reachable: NodeSet = nodes(focus.world).filter(|other| focus.reaches(id, *other)).collect();
    let up_sets = reachable.nodes().filter_map(|other| focus.part(other)).map(|part| part.up);
    let in_every_up_set = up_sets.fold(focus.part(id)?.up, |common, up| common & up);
    Some(in_every_up_set - reachable)
}

pub(super) fn message_label(world: &World<ThreePhaseCommit>, message: &Message) -> Text {
    let name = message.look().name;
    match message {
        Message::Work { actions, .. } => work_label(actions),
        Message::Worked { reads, .. } => worked_label(reads.as_deref()),
        Message::Vote { vote, .. } => named_text(name, Text::key(vote.word())),
        Message::Decision { outcome, .. } => Text::key(outcome.word()),
        Message::State { state, .. } => Text::key(state.word()),
        Message::Recovering { report, .. } => named_text(name, Text::key(stage_key(report.stage))),
        Message::VoteReq { .. }
        | Message::PreCommit { .. }
        | Message::Ack { .. }
        | Message::Elected { .. }
        | Message::StateReq { .. }
        | Message::DecisionReq { .. } => bare_label(world, name, Some(message.txn())),
    }
}
