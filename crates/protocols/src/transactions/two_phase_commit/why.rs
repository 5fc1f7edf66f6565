//! Explains why a transaction is undecided, why a participant is blocked, what each node waits for, and why a log
//! record is or is not on disk.
//!
//! Explanations use global state that no node has. A node counts as reachable if it is running and the link works in
//! both directions; random loss and latency are ignored.

use super::node::{Coordination, Joined, Node, Phase};
use super::{COORDINATOR, Presume, Timer, TwoPhaseCommit};
use crate::blocks::why::{about, answer, names, number, obstacles};
use crate::transactions::atomic_commit::site::Undecided;
use crate::transactions::atomic_commit::why::{
    Rules, all_works, armed, at, entry, executes, is_down, of_node, of_operation, of_txn,
};
use crate::transactions::atomic_commit::{Outcome, TxnId};
use consistory_kernel::{ProcessId, World};
use consistory_scene::{Arg, Subject, Text, Why};

/// The citation for the protocol's rules.
const TWO_PHASE: &str = "Bernstein, Hadzilacos, Goodman 1987, §7.4";
/// The citation for the logging rules.
pub(super) const PRESUMPTIONS: &str = "Mohan, Lindsay, Obermarck 1986";

/// Explains the current state of a subject. Returns nothing if the subject does not exist.
pub(super) fn why(world: &World<TwoPhaseCommit>, subject: Subject) -> Vec<Why> {
    match subject {
        Subject::Node(id) => of_node(world, id, &Rules::of(TWO_PHASE), down, undecided),
        Subject::Entry(id, index) => entry(world, id, index).into_iter().collect(),
        Subject::Operation(client) => of_operation(world, client, &Rules::of(TWO_PHASE), meant),
    }
}

fn down(world: &World<TwoPhaseCommit>, id: ProcessId) -> Why {
    let rule = match id {
        COORDINATOR => "two-phase-commit.why.rule.down_tm",
        ProcessId(_) => "two-phase-commit.why.rule.down_rm",
    };
    is_down(world, id, Text::key(rule), TWO_PHASE)
}

/// Explains a node's open transactions, most significant first.
fn undecided(world: &World<TwoPhaseCommit>, id: ProcessId, node: &Node) -> Vec<Why> {
    let mut answers = doubts(world, id, node, &|_| true);
    answers.extend(node.coordinated.iter().map(|(txn, known)| coordinates(world, id, *txn, known)));
    answers.extend(node.site.running.keys().map(|txn| executes(world, id, node, *txn)));
    answers.extend(all_works(world, id, node));
    answers
}

/// Explains the transactions at a node that are selected by `filter`.
fn meant(world: &World<TwoPhaseCommit>, id: ProcessId, node: &Node, is_meant: &dyn Fn(&TxnId) -> bool) -> Vec<Why> {
    let known = node.coordinated.iter().filter(|(txn, _)| is_meant(txn));
    let coordinated = known.map(|(txn, known)| coordinates(world, id, *txn, known));
    coordinated.chain(doubts(world, id, node, is_meant)).collect()
}

fn doubts(world: &World<TwoPhaseCommit>, id: ProcessId, node: &Node, is_meant: &dyn Fn(&TxnId) -> bool) -> Vec<Why> {
    let doubts = node.site.parts.iter().filter(|(txn, joined)| is_meant(txn) && joined.is_in_doubt());
    doubts.map(|(txn, joined)| in_doubt(world, id, *txn, joined)).collect()
}

/// Explains why a participant does not know the decision, and whether another node does.
fn in_doubt(world: &World<TwoPhaseCommit>, id: ProcessId, txn: TxnId, joined: &Joined) -> Why {
    let key = if joined.is_blocked() { "two-phase-commit.why.blocked" } else { "two-phase-commit.why.in_doubt" };
    let mut facts = vec![could_tell(world, COORDINATOR, txn)];
    let mut asked = vec![COORDINATOR];
    if world.config().cooperative {
        let others = joined.members.iter().map(|member| member.id).filter(|other| *other != id);
        let others: Vec<ProcessId> = others.filter(|other| *other != COORDINATOR).collect();
        facts.extend(others.iter().map(|other| could_tell(world, *other, txn)));
        asked.extend(others);
    } else {
        facts.push(Text::key("two-phase-commit.why.asks_nobody_else"));
    }
    facts.extend(obstacles(world, id, &asked));
    if let Phase::Prepared { asked, .. } = &joined.phase {
        facts.push(about("transaction.why.asked", id).with("count", number(*asked)));
    }
    let timer = armed(world, id, Timer::Doubt(txn));
    facts.extend(timer.map(|armed| at("transaction.why.asks_next", id, armed)));
    let rule = Text::key("two-phase-commit.why.rule.in_doubt");
    let since = timer.map(|armed| armed.cause);
    Why { since, ..answer(of_txn(key, id, txn), rule, TWO_PHASE, facts) }
}

/// Describes how a node would respond to a decision request.
fn could_tell(world: &World<TwoPhaseCommit>, id: ProcessId, txn: TxnId) -> Text {
    let Some(node) = world.node(id) else { return of_txn("two-phase-commit.why.tells_nothing", id, txn) };
    let known = node.coordinated.get(&txn).map(|known| known.decided.as_ref().map(|(outcome, _)| *outcome));
    let told = |outcome: Outcome| Arg::Word(outcome.word());
    match known {
        Some(Some(outcome)) => of_txn("transaction.why.knows", id, txn).with("outcome", told(outcome)),
        Some(None) => of_txn("two-phase-commit.why.tells_later", id, txn),
        None if id == COORDINATOR => {
            of_txn("two-phase-commit.why.presumes", id, txn).with("outcome", told(world.config().presumed()))
        }
        None => match (node.site.parts.get(&txn), node.site.recorded(txn)) {
            (Some(joined), _) if joined.is_in_doubt() => of_txn("two-phase-commit.why.in_doubt", id, txn),
            (_, Some(outcome)) => of_txn("transaction.why.knows", id, txn).with("outcome", told(outcome)),
            (_, None) => of_txn("two-phase-commit.why.has_not_voted", id, txn),
        },
    }
}

/// Explains why a coordinator has not decided, or has not yet forgotten its decision.
fn coordinates(world: &World<TwoPhaseCommit>, id: ProcessId, txn: TxnId, known: &Coordination) -> Why {
    match &known.decided {
        None => {
            let voted = |other: &ProcessId| known.votes.contains_key(other);
            let members: Vec<ProcessId> = known.members.iter().map(|member| member.id).collect();
            let (have, missing): (Vec<ProcessId>, Vec<ProcessId>) = members.iter().copied().partition(voted);
            let mut facts = vec![
                about("two-phase-commit.why.have_voted", id).with("nodes", names(world, &have)),
                about("two-phase-commit.why.have_not_voted", id).with("nodes", names(world, &missing)),
            ];
            facts.extend(obstacles(world, id, &missing));
            let timer = armed(world, id, Timer::Votes(txn));
            facts.extend(timer.map(|armed| at("transaction.why.aborts_at", id, armed)));
            let rule = Text::key("two-phase-commit.why.rule.votes").with("count", number(members.len()));
            let since = timer.map(|armed| armed.cause);
            Why { since, ..answer(of_txn("transaction.why.collecting", id, txn), rule, TWO_PHASE, facts) }
        }
        Some((outcome, waiting)) => {
            let mut facts = vec![about("two-phase-commit.why.unacknowledged", id).with("nodes", names(world, waiting))];
            facts.extend(obstacles(world, id, waiting));
            let timer = armed(world, id, Timer::Resend(txn));
            facts.extend(timer.map(|armed| at("two-phase-commit.why.resends_at", id, armed)));
            let claim = of_txn("two-phase-commit.why.telling", id, txn).with("outcome", Arg::Word(outcome.word()));
            answer(claim, Text::key(forgetting(world)), PRESUMPTIONS, facts)
        }
    }
}

/// Returns the translation key of the rule for when a coordinator may forget a transaction.
fn forgetting(world: &World<TwoPhaseCommit>) -> &'static str {
    match world.config().presume {
        Presume::Nothing => "two-phase-commit.why.rule.forget_nothing",
        Presume::Abort => "two-phase-commit.why.rule.forget_abort",
        Presume::Commit => "two-phase-commit.why.rule.forget_commit",
    }
}
