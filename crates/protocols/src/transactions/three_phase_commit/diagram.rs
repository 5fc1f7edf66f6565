//! The diagram: the first coordinator's votes and decision above the participants' state machines.

use super::message::Message;
use super::node::CoordinatorState;
use super::record::Record;
use super::view::stage_key;
use super::{MANAGER, ThreePhaseCommit};
use crate::api::diagram::DiagramContext;
use crate::api::message_style::StyledMessage;
use crate::blocks::labels::{named, named_text};
use crate::blocks::why::{names, nodes};
use crate::transactions::atomic_commit::Vote;
use crate::transactions::atomic_commit::diagram::{
    CommitDiagram, Doubt, Focus, State, Tally, decision_label, work_label, worked_label,
};
use consistory_kernel::{Map, NodeSet, ProcessId};
use consistory_scene::diagram::Diagram;
use consistory_scene::{Arg, Text};

impl CommitDiagram for ThreePhaseCommit {
    const HAS_PRE_COMMIT: bool = true;

    fn record_name(record: &Record) -> Option<&'static str> {
        Some(match record {
            Record::Start { .. } => "transaction.diagram.start",
            Record::Yes { .. } => Vote::Yes.word(),
            Record::PreCommit { .. } => "three-phase-commit.diagram.pre_commit",
            Record::View { .. } => "three-phase-commit.diagram.up_set",
            Record::Decided { outcome, .. } => outcome.word(),
        })
    }

    fn state_after(record: &Record) -> Option<State> {
        match record {
            Record::Yes { .. } => Some(State::Prepared),
            Record::PreCommit { .. } => Some(State::Committable),
            Record::Decided { outcome, .. } => Some(State::Decided(*outcome)),
            Record::Start { .. } | Record::View { .. } => None,
        }
    }
}

pub(super) fn diagram(cx: &DiagramContext<'_, ThreePhaseCommit>) -> Diagram {
    let focus = Focus::new(cx);
    let clients: Vec<ProcessId> = cx.clients().collect();
    focus.coordinated(&clients, tally(cx, &focus).as_ref(), doubt(&focus))
}

/// Returns the responses that the manager has received since it last started, or `None` if it collected none.
fn tally(cx: &DiagramContext<'_, ThreePhaseCommit>, focus: &Focus<'_, ThreePhaseCommit>) -> Option<Tally> {
    cx.world.node(MANAGER)?;
    match focus.part(MANAGER).and_then(|part| part.lead.as_ref()) {
        Some(CoordinatorState::Votes(yes)) => {
            return Some(Tally::Votes(yes.nodes().map(|id| (id, Vote::Yes)).collect()));
        }
        Some(CoordinatorState::Acks { waiting }) => return Some(Tally::Acks(waiting.to_vec())),
        Some(CoordinatorState::States { .. }) | None => {}
    }
    // It forgets a finished transaction, but its notes remain.
    let (mut votes, name) = (Map::new(), Some(focus.txn?.fact()));
    let since_start = cx.notes().take_while(|note| note.key != "transaction.recovers");
    for note in since_start.filter(|note| note.fact("txn") == name) {
        let vote = match note.key {
            "three-phase-commit.voted" => Some(Vote::Yes),
            "three-phase-commit.decides.no" => Some(Vote::No),
            "transaction.asks" => return Some(Tally::Votes(votes)),
            "transaction.executes" => break,
            _ => None,
        };
        votes.extend(note.process("participant").zip(vote));
    }
    None
}

fn doubt(focus: &Focus<'_, ThreePhaseCommit>) -> Option<Doubt> {
    let waiting: Vec<_> = focus.in_doubt().into_iter().filter_map(|id| Some((id, focus.part(id)?))).collect();
    let &(first, part) = waiting.iter().min_by_key(|(id, part)| (part.has_failed, focus.informant(*id).is_some()))?;
    let reachable: NodeSet = nodes(focus.world).filter(|id| focus.reaches(first, *id)).collect();
    if let Some((id, lead)) = reachable.nodes().filter_map(|id| Some((id, focus.part(id)?.lead.as_ref()?))).last() {
        let (key, missing) = match lead {
            CoordinatorState::Votes(yes) => ("transaction.diagram.missing_votes", focus.members - *yes),
            CoordinatorState::Acks { waiting } => ("three-phase-commit.diagram.missing_acks", *waiting),
            CoordinatorState::States { waiting, .. } => ("three-phase-commit.diagram.missing_states", *waiting),
        };
        return Some(focus.collecting(key, id, &missing.to_vec()));
    }
    if let Some(informant) = focus.informant(first) {
        return Some(Doubt::uninformed(informant));
    }
    if !part.has_failed {
        let cause = Text::key("three-phase-commit.diagram.electing").with("node", Arg::Process(part.coordinator));
        return Some(Doubt::passing(cause));
    }
    // After a total failure, the last process to fail is among those that are in every UP set.
    let ups = reachable.nodes().filter_map(|id| focus.part(id)).map(|other| other.up);
    let missing = ups.fold(part.up, |common, up| common & up) - reachable;
    if missing.is_empty() {
        return Some(Doubt::passing(Text::key("three-phase-commit.diagram.recovering")));
    }
    let cause =
        Text::key("three-phase-commit.diagram.last_to_fail").with("missing", names(focus.world, &missing.to_vec()));
    Some(Doubt { cause, is_blocked: true, awaited: None })
}

pub(super) fn message_label(message: &Message) -> Text {
    let name = message.look().name;
    match message {
        Message::Work { actions, .. } => work_label(actions),
        Message::Worked { txn, reads, .. } => worked_label(*txn, reads.as_deref()),
        Message::Vote { vote, .. } => named_text(name, Text::key(vote.word())),
        Message::Decision { outcome, .. } => decision_label(*outcome),
        Message::State { state, .. } => named_text(name, Text::key(state.word())),
        Message::Recovering { report, .. } => named_text(name, Text::key(stage_key(report.stage))),
        Message::VoteReq { txn, .. }
        | Message::PreCommit { txn }
        | Message::Ack { txn }
        | Message::Elected { txn }
        | Message::StateReq { txn }
        | Message::DecisionReq { txn } => named(name, txn.name()),
    }
}
