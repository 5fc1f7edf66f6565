//! The expected cost of a failure-free commit, according to the papers.
//!
//! With N participants, a commit initiated by the coordinator takes 3N messages in three rounds (Bernstein, Hadzilacos
//! and Goodman, §7.4). It takes 3N − 1 messages and four delays if a participant initiates, and 3N − 3 messages and
//! three delays if the coordinator is on the first participant's node; both need N + 1 forced writes (Gray and Lamport,
//! §3). A read-only participant saves its decision message and all its writes. If the coordinator initiates,
//! participants force the decision before they acknowledge it (Mohan, Lindsay and Obermarck). Under presumed commit a
//! commit is not acknowledged, but the coordinator first forces the list of participants.

use super::{Begin, COORDINATOR, Config, Presume};
use crate::atomic_commit::TxnOutcome;
use crate::atomic_commit::costs::{Costs, Formula, Term};

/// Returns the expected cost of the transaction measured in `costs`, in a cluster of `nodes` nodes. Returns `None` for
/// an aborted transaction, whose cost in the papers depends on when and why it aborts.
pub(crate) fn formula(config: &Config, nodes: u16, costs: &Costs) -> Option<Formula> {
    if costs.outcome == Some(TxnOutcome::Abort) {
        return None;
    }
    let (count, read_only) = (costs.count(), costs.read_only.count());
    let begin = config.begin(nodes);
    let is_asked_first = config.presume == Presume::Commit && begin == Begin::Participant;
    let has_own = begin == Begin::Together && costs.members.contains(COORDINATOR);
    let own_read_only = u16::from(has_own && costs.read_only.contains(COORDINATOR));
    let extra = match begin {
        Begin::Participant if is_asked_first => 1,
        Begin::Participant => -1,
        Begin::Together if has_own => -3,
        Begin::Coordinator | Begin::Together => 0,
    };
    let others = count - u16::from(has_own);
    let notified = others - (read_only - own_read_only);
    let delays = match begin {
        Begin::Participant if count == 1 && !is_asked_first => 2,
        Begin::Participant => 4,
        Begin::Together if has_own && others == 0 => 0,
        // The participant on the coordinator's node learns the outcome when the last vote arrives.
        Begin::Together if has_own && notified == 0 => 2,
        Begin::Coordinator | Begin::Together => 3,
    };
    Some(Formula {
        messages: Term::linear(3, extra - i32::from(read_only - own_read_only), count),
        forced: forced(config, nodes, count, read_only),
        // If all votes are read-only, no participant learns the outcome.
        delays: Term::constant(if read_only == count { 0 } else { delays }),
    })
}

fn forced(config: &Config, nodes: u16, count: u16, read_only: u16) -> Term {
    let start = i32::from(config.presume == Presume::Commit);
    if read_only == count {
        return Term::linear(0, start, count);
    }
    // Each participant forces its yes record, and in some variants its decision record.
    let (per, saved) = if config.forces_learned(nodes, TxnOutcome::Commit) { (2, 2) } else { (1, 1) };
    Term::linear(per, 1 + start - saved * i32::from(read_only), count)
}
