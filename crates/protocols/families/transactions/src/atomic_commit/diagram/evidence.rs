//! The evidence of a violated atomic commit property.

use super::{State, in_words};
use crate::atomic_commit::Outcome;
use crate::atomic_commit::checker::{ATOMICITY, STABLE_DECISION, STRICTNESS, VALIDITY};
use crate::atomic_commit::site::CommitProtocol;
use crate::atomic_commit::view::outcome_tone;
use consistory_kernel::{NodeSet, ProcessId, Violation, World};
use consistory_protocol_api::blocks::why::{names, node_text};
use consistory_protocol_api::internal::conflict::{Contradiction, Fact, stated, worded};
use consistory_scene::diagram::Alert;
use consistory_scene::{Arg, Text, Tone};

/// The keys of where a fact holds, and of the two outcomes.
const AT: &str = "transaction.conflict.at";
const COMMITTED: &str = "transaction.badge.committed";
const ABORTED: &str = "transaction.badge.aborted";

/// Describes a violation of one of the properties that all commit protocols have.
pub(crate) fn violation<P: CommitProtocol>(world: &World<P>, violation: &Violation) -> Option<Alert> {
    let judge = P::judge(world.monitor());
    let list = |nodes: NodeSet| names(world, &nodes.to_vec());
    let states = |nodes: NodeSet, outcome| nodes.nodes().map(move |id| State::Decided(outcome).key(id));
    let decided_at = |nodes, outcome| {
        let fact = worded(AT, if outcome == Outcome::Commit { COMMITTED } else { ABORTED });
        states(nodes, outcome).fold(fact.with("nodes", list(nodes)).tone(outcome_tone(outcome)), Fact::shown_by)
    };
    match violation.property {
        ATOMICITY => {
            let (txn, committed, aborted) = judge.split_decision()?;
            let sentence = Text::key("transaction.diagram.split").with("txn", in_words(txn));
            let alert = Alert::new(sentence.with("committed", list(committed)).with("aborted", list(aborted)));
            Some(alert.marking(states(committed, Outcome::Commit).chain(states(aborted, Outcome::Abort))).between(
                "transaction.conflict.split",
                decided_at(committed, Outcome::Commit),
                decided_at(aborted, Outcome::Abort),
            ))
        }
        VALIDITY => {
            let (txn, committed, missing) = judge.invalid_commit()?;
            let sentence = Text::key("transaction.diagram.invalid").with("txn", in_words(txn));
            let alert = Alert::new(sentence.with("committed", list(committed)).with("missing", list(missing)));
            Some(alert.marking(states(committed, Outcome::Commit)).despite(
                "transaction.conflict.invalid",
                worded(AT, "transaction.conflict.no_vote").with("nodes", list(missing)).tone(Tone::Bad),
                decided_at(committed, Outcome::Commit),
            ))
        }
        STABLE_DECISION => {
            let (txn, later) = judge.reversal.0?;
            let (key, earlier) = match later {
                Outcome::Abort => ("transaction.diagram.reversed", Outcome::Commit),
                Outcome::Commit => ("transaction.diagram.reversed_to_commit", Outcome::Abort),
            };
            let decided = |heading, outcome: Outcome| worded(heading, outcome.word()).tone(outcome_tone(outcome));
            let id = *violation.nodes.first()?;
            let alert = Alert::new(node_text(key, id).with("txn", in_words(txn)));
            Some(alert.contrasting([State::Decided(earlier).key(id)]).marking([State::Decided(later).key(id)]).between(
                "transaction.conflict.reversed",
                decided("conflict.first", earlier),
                decided("conflict.later", later),
            ))
        }
        STRICTNESS => dirty_access(world, *violation.nodes.first()?),
        _ => None,
    }
}

/// Describes a transaction's access to a key that another, undecided transaction has written.
fn dirty_access<P: CommitProtocol>(world: &World<P>, id: ProcessId) -> Option<Alert> {
    let store = &P::site(world.node(id)?).store;
    let pairs = store.works().iter().flat_map(|one| store.works().iter().map(move |other| (one, other)));
    let accesses = pairs.filter(|(one, other)| one.0 != other.0).filter_map(|((txn, work), (writer, written))| {
        Some((*txn, *writer, *work.touched().iter().find(|key| written.has_changed(**key))?))
    });
    // If both have written the key, the one that came second is the one that holds its lock.
    let locks = || store.entries().filter_map(|(.., lock)| lock).flat_map(|lock| lock.holders().iter());
    let (txn, writer, key) = accesses.max_by_key(|(txn, ..)| locks().any(|(holder, _)| holder == txn))?;
    let sentence = Text::key("transaction.diagram.dirty")
        .with("client", Arg::Process(txn.client))
        .with("other", Arg::Process(writer.client));
    let other = Text::key("transaction.diagram.other_of_client").with("client", Arg::Process(txn.client));
    let writer = if writer.client == txn.client { Arg::Text(Box::new(other)) } else { in_words(writer) };
    let sentence = sentence.with("txn", in_words(txn)).with("writer", writer);
    Some(Alert::new(sentence.with("key", Arg::Plain(key.to_string()))).marking([format!("data/{}", id.0)]).despite(
        "transaction.conflict.dirty",
        stated("transaction.conflict.written", "writer"),
        stated("transaction.conflict.accessed", "txn"),
    ))
}
