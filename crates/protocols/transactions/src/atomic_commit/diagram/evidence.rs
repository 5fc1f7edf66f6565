//! Builds the alert for a violated atomic commit property: a sentence, and the two facts that contradict each other.

use super::{State, in_words};
use crate::atomic_commit::checker::{ATOMICITY, STABLE_DECISION, STRICTNESS, VALIDITY};
use crate::atomic_commit::site::CommitProtocol;
use crate::atomic_commit::view::outcome_tone;
use crate::atomic_commit::{TxnId, TxnOutcome};
use consistory_kernel::{NodeSet, ProcessId, Violation, World};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::conflict::{Contradiction, Fact, stated, worded};
use consistory_protocol_api::blocks::why::{names, node_text};
use consistory_scene::diagram::Alert;
use consistory_scene::{Arg, IntoArg, Tone, text};

/// The translation key of the heading that names the nodes at which a fact holds.
const AT: &str = "transaction.conflict.at";
const COMMITTED: &str = "transaction.badge.committed";
const ABORTED: &str = "transaction.badge.aborted";

/// Describes a violation of one of the properties that all commit protocols have.
pub(crate) fn violation<P: CommitProtocol>(world: &World<P>, violation: &Violation) -> Option<Alert> {
    let checker = P::judge(world.monitor());
    let list = |nodes: NodeSet| names(world, &nodes.to_vec());
    // The keys of the diagram's bars that show an outcome at these nodes.
    let state_keys = |nodes: NodeSet, outcome| nodes.nodes().map(move |id| State::Decided(outcome).key(id));
    // The fact that these nodes have decided on an outcome. The alert draws a line from the fact to each node's bar.
    let decided_at = |nodes, outcome| {
        let outcome_word = if outcome == TxnOutcome::Commit { COMMITTED } else { ABORTED };
        let fact = worded(AT, outcome_word).with("nodes", list(nodes)).tone(outcome_tone(outcome));
        state_keys(nodes, outcome).fold(fact, Fact::shown_by)
    };
    match violation.property {
        ATOMICITY => {
            let (txn, committed, aborted) = checker.split_decision()?;
            let sentence = text!("transaction.diagram.split", txn = in_words(txn));
            let alert = Alert::new(sentence.with("committed", list(committed)).with("aborted", list(aborted)));
            let bars = state_keys(committed, TxnOutcome::Commit).chain(state_keys(aborted, TxnOutcome::Abort));
            let (commits, aborts) = (decided_at(committed, TxnOutcome::Commit), decided_at(aborted, TxnOutcome::Abort));
            Some(alert.marking(bars).between("transaction.conflict.split", commits, aborts))
        }
        VALIDITY => {
            let (txn, committed, without_yes_vote) = checker.invalid_commit()?;
            let sentence = text!("transaction.diagram.invalid", txn = in_words(txn));
            let alert = Alert::new(sentence.with("committed", list(committed)).with("missing", list(without_yes_vote)));
            Some(alert.marking(state_keys(committed, TxnOutcome::Commit)).despite(
                "transaction.conflict.invalid",
                worded(AT, "transaction.conflict.no_vote").with("nodes", list(without_yes_vote)).tone(Tone::Bad),
                decided_at(committed, TxnOutcome::Commit),
            ))
        }
        STABLE_DECISION => {
            // A node has decided twice on this transaction, and `later` is its second decision.
            let Unhashed(Some((txn, later))) = checker.reversal else { return None };
            let (sentence, earlier) = match later {
                TxnOutcome::Abort => ("transaction.diagram.reversed", TxnOutcome::Commit),
                TxnOutcome::Commit => ("transaction.diagram.reversed_to_commit", TxnOutcome::Abort),
            };
            let decided = |heading, outcome: TxnOutcome| worded(heading, outcome.word()).tone(outcome_tone(outcome));
            let id = *violation.nodes.first()?;
            let alert = Alert::new(node_text(sentence, id).with("txn", in_words(txn)));
            let alert = alert.contrasting([State::Decided(earlier).key(id)]).marking([State::Decided(later).key(id)]);
            let (first, second) = (decided("conflict.first", earlier), decided("conflict.later", later));
            Some(alert.between("transaction.conflict.reversed", first, second))
        }
        STRICTNESS => dirty_access(world, *violation.nodes.first()?),
        _ => None,
    }
}

/// Describes a transaction's access to a key that another, undecided transaction has written.
fn dirty_access<P: CommitProtocol>(world: &World<P>, id: ProcessId) -> Option<Alert> {
    let store = &P::site(world.node(id)?).store;
    // Each undecided transaction, with the keys that it has accessed at this node.
    let undecided = store.works();
    // Check every pair of transactions for a key that the first has accessed and the second has written.
    let pairs = undecided.iter().flat_map(|accessor| undecided.iter().map(move |writer| (accessor, writer)));
    let pairs = pairs.filter(|((txn, _), (writer, _))| txn != writer);
    let accesses = pairs.filter_map(|((txn, work), (writer, writer_work))| {
        let key = work.touched().iter().find(|key| writer_work.has_changed(**key))?;
        Some((*txn, *writer, *key))
    });
    // If both transactions have written the key, each appears to have accessed the other's write. The transaction that
    // really came second holds the lock, so prefer an access by a lock holder.
    let holds_lock = |txn: &TxnId| {
        let locks = store.entries().filter_map(|(.., lock)| lock);
        locks.flat_map(|lock| lock.holders().iter()).any(|(holder, _)| holder == txn)
    };
    let (txn, writer, key) = accesses.max_by_key(|(txn, ..)| holds_lock(txn))?;
    let sentence = text!("transaction.diagram.dirty", client = txn.client, other = writer.client);
    // Transactions are named after their clients. If both have the same client, the writer needs another name.
    let other_of_client = || text!("transaction.diagram.other_of_client", client = txn.client).into_arg();
    let writer_name = if writer.client == txn.client { other_of_client() } else { in_words(writer) };
    let sentence = sentence.with("txn", in_words(txn)).with("writer", writer_name);
    let chips_on_card = format!("data/{}", id.0);
    // The alert's two facts name the transactions, by repeating the sentence's arguments "writer" and "txn".
    Some(Alert::new(sentence.with("key", Arg::Plain(key.to_string()))).marking([chips_on_card]).despite(
        "transaction.conflict.dirty",
        stated("transaction.conflict.written", "writer"),
        stated("transaction.conflict.accessed", "txn"),
    ))
}
