//! The note below the diagram: who is blocked, and on what.

use super::{CommitDiagram, Focus, Phase, State, in_words};
use crate::atomic_commit::TxnId;
use consistory_kernel::{Fate, ProcessId, World};
use consistory_protocol_api::blocks::why::{alive, is_paused, names};
use consistory_protocol_api::steps::Situation;
use consistory_scene::diagram::Diagram;
use consistory_scene::{Arg, Text, Tone, text};

/// Why the participants that are in doubt cannot finish.
pub(crate) struct Doubt {
    /// A sentence that says what they are waiting for.
    pub(crate) cause: Text,
    /// Whether waiting will not help until a fault is repaired.
    pub(crate) is_blocked: bool,
}

impl Doubt {
    /// Describes a wait that will end even if no fault is repaired.
    pub(crate) fn transient(cause: Text) -> Self {
        Self { cause, is_blocked: false }
    }

    /// Describes a wait for a decision that `node` knows.
    pub(crate) fn uninformed((node, outcome): (ProcessId, super::TxnOutcome)) -> Self {
        Self::transient(text!("transaction.diagram.uninformed", node, outcome))
    }
}

impl<P: CommitDiagram> Focus<'_, P> {
    /// Returns the running participants that are in doubt about the transaction.
    pub(crate) fn in_doubt(&self) -> Vec<ProcessId> {
        let running = alive(self.world).map(|(id, _)| id);
        running.filter(|id| self.state(*id).is_some_and(State::is_in_doubt)).collect()
    }

    /// Describes a wait for the coordinator `node`, which still needs responses from the nodes in `missing`.
    pub(crate) fn collecting(&self, key: &'static str, node: ProcessId, missing: &[ProcessId]) -> Doubt {
        Doubt::transient(text!(key, node, missing = names(self.world, missing)))
    }

    /// Adds the note to a diagram. `doubt` is `None` if no running participant is in doubt.
    pub(super) fn noted(&self, diagram: Diagram, doubt: Option<Doubt>) -> Diagram {
        let Some(txn) = self.txn else { return diagram.note(Text::key("transaction.diagram.note.empty")) };
        let txn_sentence = |key| text!(key, txn = in_words(txn));
        if let Some(Doubt { cause, is_blocked }) = doubt {
            let (key, tone) = if is_blocked {
                ("transaction.diagram.note.blocked", Tone::Bad)
            } else if P::HAS_PRE_COMMIT {
                // With three-phase commit, the waiting participants may include some that have pre-committed. The
                // note therefore calls them "undecided" instead of "in doubt".
                ("transaction.diagram.note.undecided", Tone::Neutral)
            } else {
                ("transaction.diagram.note.in_doubt", Tone::Neutral)
            };
            let note = txn_sentence(key).with("nodes", names(self.world, &self.in_doubt()));
            return diagram.toned_note(note.with("cause", Arg::Text(Box::new(cause))), tone);
        }
        // Finds a transaction that waits for a lock at a node, and the first transaction that blocks it.
        let first_lock_wait =
            |(id, node)| P::site(node).store.waits().find_map(|wait| Some((id, *wait.on.first()?, wait)));
        if let Some((id, blocker, wait)) = alive(self.world).find_map(first_lock_wait) {
            let note = text!("transaction.diagram.note.lock", txn = in_words(wait.txn), on = in_words(blocker));
            return diagram.note(note.with("node", Arg::Process(id)).with("key", Arg::Plain(wait.key.to_string())));
        }
        let members_where = |is_wanted: fn(State) -> bool| -> Vec<ProcessId> {
            self.members.nodes().filter(|id| self.state(*id).is_some_and(is_wanted)).collect()
        };
        // No running participant is in doubt at this point. A participant that is in doubt must therefore have crashed.
        let crashed = members_where(State::is_in_doubt);
        let working = members_where(|state| state == State::Working);
        let checker = P::judge(self.world.monitor());
        diagram.note(match checker.outcome(txn) {
            _ if !crashed.is_empty() => {
                txn_sentence("transaction.diagram.note.crashed").with("nodes", names(self.world, &crashed))
            }
            Some(outcome) if working.is_empty() => {
                text!("transaction.diagram.note.decided", txn = in_words(txn), outcome)
            }
            _ => txn_sentence("transaction.diagram.note.working"),
        })
    }
}

/// Finds a transaction that has blocked participants. Returns those participants, with a sentence that says which nodes
/// they are waiting for.
pub(crate) fn blocked<P: CommitDiagram>(world: &World<P>) -> Option<Situation> {
    let mut undecided_txns = alive(world).flat_map(|(_, node)| P::site(node).parts.keys());
    undecided_txns.find_map(|txn| {
        if is_advancing(world, *txn) {
            return None;
        }
        let focus = Focus::on(world, Some(*txn));
        let mut nodes = focus.in_doubt();
        nodes.retain(|id| P::blocked_on(&focus, *id).is_some());
        let awaited = P::blocked_on(&focus, *nodes.first()?)?;
        let key = if nodes.len() == 1 { "transaction.step.blocked_one" } else { "transaction.step.blocked" };
        Situation::of("blocked", nodes, text!(key, awaited))
    })
}

/// Returns whether a message that may still lead to a transaction's decision is about to arrive. Requests for the
/// decision and attempts to take over do not count, because blocked participants cause them again and again.
fn is_advancing<P: CommitDiagram>(world: &World<P>, txn: TxnId) -> bool {
    world.flights().any(|flight| {
        let Some(message) = flight.body.message() else { return false };
        let phase = P::kind(flight.body.kind()).map(|kind| kind.phase);
        let arrives =
            flight.fate == Fate::Travelling && world.loss_of(flight).is_none() && !is_paused(world, flight.to);
        arrives && P::txn_of(message.get()) == Some(txn) && !matches!(phase, Some(Phase::Inquiry | Phase::Takeover))
    })
}
