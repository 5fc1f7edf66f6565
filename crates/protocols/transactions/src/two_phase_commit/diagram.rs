//! The diagram of two-phase commit. The coordinator and each participant have a lane, with the messages between them.
//!
//! A [`Focus`] is the transaction that the diagram shows. A [`Doubt`] says why a participant does not know the
//! decision, and an "informant" is a reachable node that knows it. A "note" is an entry that a node adds to the
//! run's journal.

use super::message::{Message, MessageKind};
use super::record::Record;
use super::{Begin, COORDINATOR, Presume, TwoPhaseCommit, notes};
use crate::atomic_commit::diagram::{
    CommitDiagram, Content, Doubt, Focus, Kind, Phase, State, bare_label, decision_in, work_label, worked_label,
};
use crate::atomic_commit::notes::ASKS;
use crate::atomic_commit::{TxnId, TxnOutcome, Vote};
use consistory_kernel::{Fact, ProcessId, World};
use consistory_protocol_api::blocks::cards::count_badge;
use consistory_protocol_api::blocks::labels::named_text;
use consistory_protocol_api::diagram::PastNote;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::{Arg, Text, text};

impl CommitDiagram for TwoPhaseCommit {
    fn state_after(record: &Record) -> Option<State> {
        match record {
            Record::Yes { .. } => Some(State::Prepared),
            Record::Learned { outcome, .. } => Some(State::Decided(*outcome)),
            Record::Start { .. } | Record::Decided { .. } | Record::End { .. } => None,
        }
    }

    /// Returns the state that a node is in after it has recorded this note.
    fn state_noted(note: &PastNote<'_>) -> Option<State> {
        Some(match note.key {
            notes::VOTES_YES | notes::VOTES_YES_UNLOGGED | notes::RELOCKS => State::Prepared,
            notes::VOTES_READ_ONLY => State::ReadOnly,
            notes::DECIDES_COMMIT | notes::DECIDES_SILENCE_IS_YES => State::Decided(TxnOutcome::Commit),
            notes::VOTES_LOST
            | notes::DECIDES_NO
            | notes::DECIDES_SILENCE
            | notes::DECIDES_RECOVERY
            | notes::ABORTS_IN_DOUBT => State::Decided(TxnOutcome::Abort),
            notes::LEARNS_PEER => decision_in(note)?,
            _ => return None,
        })
    }

    fn txn_of(message: &Message) -> Option<TxnId> {
        message.txn()
    }

    fn kind(index: u8) -> Option<Kind> {
        let kind = MessageKind::from_index(index)?;
        let phase = match kind {
            MessageKind::Work | MessageKind::Worked => Phase::Execution,
            MessageKind::BeginCommit | MessageKind::VoteReq | MessageKind::Vote => Phase::Voting,
            MessageKind::Decision | MessageKind::Ack => Phase::Decision,
            MessageKind::Hello | MessageKind::DecisionReq | MessageKind::Uncertain => Phase::Inquiry,
        };
        let content = match kind {
            MessageKind::Vote => Content::Vote,
            MessageKind::Decision => Content::Decision,
            _ => Content::Other,
        };
        Some(Kind { name: kind.name(), phase, content })
    }

    fn blocked_on(focus: &Focus<'_, Self>, id: ProcessId) -> Option<Arg> {
        let is_blocked = !focus.reaches(id, COORDINATOR) && help_from_peer(focus, id).is_none();
        is_blocked.then_some(Arg::Process(COORDINATOR))
    }

    fn doubt(focus: &Focus<'_, Self>) -> Option<Doubt> {
        let world = focus.world;
        let txn = focus.txn?;
        let waiting = focus.in_doubt();
        let coordinator_text = |key| text!(key, node = COORDINATOR);
        if let Some(cut_off) = waiting.iter().find(|id| !focus.reaches(**id, COORDINATOR)) {
            let key = match world.node(COORDINATOR) {
                None => "two-phase-commit.diagram.down",
                Some(_) => "two-phase-commit.diagram.cut_off",
            };
            let blocked = Doubt { cause: coordinator_text(key), is_blocked: true };
            return Some(help_from_peer(focus, *cut_off).unwrap_or(blocked));
        }
        if waiting.is_empty() {
            return None;
        }
        if let Some(outcome) = focus.decision(COORDINATOR) {
            return Some(Doubt::uninformed((COORDINATOR, outcome)));
        }
        Some(match world.node(COORDINATOR)?.coordinated.get(&txn) {
            Some(state) => {
                let missing: Vec<ProcessId> =
                    focus.members.nodes().filter(|id| !state.votes.contains_key(id)).collect();
                // The coordinator is still collecting votes.
                focus.collecting("transaction.diagram.missing_votes", COORDINATOR, &missing)
            }
            None => Doubt::transient(coordinator_text("two-phase-commit.diagram.unknown")),
        })
    }

    /// Returns the voter and the vote, if the note says that the coordinator has received a vote.
    fn vote_noted(world: &World<Self>, note: &PastNote<'_>) -> Option<(ProcessId, Vote)> {
        let is_noted_vote = |vote: &Vote| note.fact("vote") == Some(Fact::Word(vote.word()));
        match note.key {
            notes::VOTED => {
                let participant = note.process("participant")?;
                let vote = [Vote::Yes, Vote::No, Vote::ReadOnly].into_iter().find(is_noted_vote)?;
                Some((participant, vote))
            }
            // A participant that starts the commit sends its own yes vote in `BeginCommit`, except under presumed
            // commit. On receiving that message, the coordinator asks for the other votes, and records the note `ASKS`.
            ASKS if world.config().begin == Begin::Participant && world.config().presume != Presume::Commit => {
                Some((note.step.record.peer, Vote::Yes))
            }
            _ => None,
        }
    }
}

/// Describes how another participant can resolve the doubt of `id`, which cannot reach the coordinator: the peer either
/// knows the decision, or has not voted and can still abort. Returns `None` if no peer can help.
fn help_from_peer(focus: &Focus<'_, TwoPhaseCommit>, id: ProcessId) -> Option<Doubt> {
    if !focus.world.config().cooperative {
        return None;
    }
    if let Some(informant) = focus.informant(id) {
        return Some(Doubt::uninformed(informant));
    }
    let waiting = focus.in_doubt();
    // A peer that knows the transaction and is not in doubt has not voted yet.
    let knows_transaction = |peer: ProcessId| focus.part(peer).is_some();
    let can_abort = |peer: &ProcessId| focus.reaches(id, *peer) && knows_transaction(*peer) && !waiting.contains(peer);
    let peer = focus.members.nodes().find(can_abort)?;
    Some(Doubt::transient(text!("two-phase-commit.diagram.unvoted_peer", node = peer)))
}

pub(super) fn message_label(world: &World<TwoPhaseCommit>, message: &Message) -> Text {
    let name = message.look().name;
    match message {
        Message::Work { actions, .. } => work_label(actions),
        Message::Worked { reads, .. } => worked_label(reads.as_deref()),
        Message::BeginCommit { vote: Some(vote), .. } | Message::Vote { vote, .. } => {
            named_text(name, Text::key(vote.word()))
        }
        Message::Decision { outcome, .. } => Text::key(outcome.word()),
        Message::Hello { life: incarnation } => count_badge("transaction.diagram.incarnation", *incarnation),
        Message::BeginCommit { vote: None, .. }
        | Message::VoteReq { .. }
        | Message::Ack { .. }
        | Message::Uncertain { .. }
        | Message::DecisionReq { .. } => bare_label(world, name, message.txn()),
    }
}
