//! The diagram: the coordinator's votes and decision above the participants' state machines.

use super::message::Message;
use super::record::Record;
use super::{COORDINATOR, Presume, TwoPhaseCommit};
use crate::api::diagram::DiagramContext;
use crate::api::message_style::StyledMessage;
use crate::blocks::cards::count_badge;
use crate::blocks::labels::{named, named_text};
use crate::transactions::atomic_commit::diagram::{
    CommitDiagram, Doubt, Focus, State, Tally, decision_label, work_label, worked_label,
};
use crate::transactions::atomic_commit::{TxnId, Vote};
use consistory_kernel::{Fact, Map, ProcessId};
use consistory_scene::diagram::Diagram;
use consistory_scene::{Arg, Text};

impl CommitDiagram for TwoPhaseCommit {
    fn record_name(record: &Record) -> Option<&'static str> {
        Some(match record {
            Record::Start { .. } => "transaction.diagram.start",
            Record::Yes { .. } => "transaction.diagram.prepared",
            Record::Decided { outcome, .. } | Record::Learned { outcome, .. } => outcome.word(),
            Record::End { .. } => "two-phase-commit.diagram.end",
        })
    }

    fn state_after(record: &Record) -> Option<State> {
        match record {
            Record::Yes { .. } => Some(State::Prepared),
            Record::Learned { outcome, .. } => Some(State::Decided(*outcome)),
            Record::Start { .. } | Record::Decided { .. } | Record::End { .. } => None,
        }
    }
}

pub(super) fn diagram(cx: &DiagramContext<'_, TwoPhaseCommit>) -> Diagram {
    let focus = Focus::new(cx);
    let tally = focus.txn.and_then(|txn| votes(cx, txn)).map(Tally::Votes);
    let clients: Vec<ProcessId> = cx.clients().collect();
    focus.coordinated(&clients, tally.as_ref(), doubt(&focus))
}

/// Returns the votes that the coordinator has received since it last started, or `None` if it collected none.
fn votes(cx: &DiagramContext<'_, TwoPhaseCommit>, txn: TxnId) -> Option<Map<ProcessId, Vote>> {
    if let Some(state) = cx.world.node(COORDINATOR)?.coordinated.get(&txn) {
        return (state.decided.is_none() || !state.votes.is_empty()).then(|| state.votes.clone());
    }
    // It forgets a finished transaction, but its notes remain.
    let (mut votes, mut has_asked, name) = (Map::new(), false, Some(txn.fact()));
    let since_start = cx.notes().take_while(|note| note.key != "transaction.recovers");
    for note in since_start.filter(|note| note.fact("txn") == name) {
        match note.key {
            "two-phase-commit.voted" => {
                let is_cast = |vote: &Vote| note.fact("vote") == Some(Fact::Word(vote.word()));
                let vote = [Vote::Yes, Vote::No, Vote::ReadOnly].into_iter().find(is_cast);
                votes.extend(note.process("participant").zip(vote));
            }
            "transaction.asks" => has_asked = true,
            // `BeginCommit` carries its sender's vote.
            "two-phase-commit.begins" if cx.world.config().presume != Presume::Commit => {
                votes.insert(note.actor(), Vote::Yes);
            }
            "transaction.executes" => break,
            _ => {}
        }
    }
    has_asked.then_some(votes)
}

fn doubt(focus: &Focus<'_, TwoPhaseCommit>) -> Option<Doubt> {
    let (world, txn, waiting) = (focus.world, focus.txn?, focus.in_doubt());
    let about = |key| Text::key(key).with("node", Arg::Process(COORDINATOR));
    if let Some(cut_off) = waiting.iter().find(|id| !focus.reaches(**id, COORDINATOR)) {
        if world.config().cooperative {
            if let Some(informant) = focus.informant(*cut_off) {
                return Some(Doubt::uninformed(informant));
            }
            let can_abort = |id: &ProcessId| focus.reaches(*cut_off, *id) && focus.part(*id).is_some();
            if let Some(peer) = focus.members.nodes().filter(can_abort).find(|id| !waiting.contains(id)) {
                let cause = Text::key("two-phase-commit.diagram.unvoted_peer").with("node", Arg::Process(peer));
                return Some(Doubt::passing(cause));
            }
        }
        let key = match world.node(COORDINATOR) {
            None => "two-phase-commit.diagram.down",
            Some(_) => "two-phase-commit.diagram.cut_off",
        };
        return Some(Doubt { cause: about(key), is_blocked: true, awaited: Some(COORDINATOR) });
    }
    waiting.first()?;
    if let Some(outcome) = focus.decision(COORDINATOR) {
        return Some(Doubt::uninformed((COORDINATOR, outcome)));
    }
    Some(match world.node(COORDINATOR)?.coordinated.get(&txn) {
        Some(state) => {
            let missing: Vec<ProcessId> = focus.members.nodes().filter(|id| !state.votes.contains_key(id)).collect();
            focus.collecting("transaction.diagram.missing_votes", COORDINATOR, &missing)
        }
        None => Doubt::passing(about("two-phase-commit.diagram.unknown")),
    })
}

pub(super) fn message_label(message: &Message) -> Text {
    let name = message.look().name;
    match message {
        Message::Work { actions, .. } => work_label(actions),
        Message::Worked { txn, reads, .. } => worked_label(*txn, reads.as_deref()),
        Message::BeginCommit { vote: Some(vote), .. } | Message::Vote { vote, .. } => {
            named_text(name, Text::key(vote.word()))
        }
        Message::Decision { outcome, .. } => decision_label(*outcome),
        Message::Hello { life } => count_badge("transaction.diagram.incarnation", *life),
        Message::BeginCommit { txn, vote: None, .. }
        | Message::VoteReq { txn, .. }
        | Message::Ack { txn }
        | Message::DecisionReq { txn, .. }
        | Message::Uncertain { txn } => named(name, txn.name()),
    }
}
