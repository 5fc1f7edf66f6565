//! The expected cost of a failure-free commit (Gray and Lamport, §4.3, §5, Fig. 4), and that of two-phase commit for
//! comparison.
//!
//! With N RMs, F faults and separate nodes for all roles, the messages are `BeginCommit` and N − 1 prepare requests (or
//! N if the manager initiates), N(F + 1) proposals, F + 1 bundles and N decisions: (N + 1)(F + 3) − 2 in total. If the
//! leader is an acceptor, its own bundle is local and an RM's `BeginCommit` carries its proposal: (N + 1)(F + 3) − 4,
//! as in the figure. If the acceptors are on the RMs' nodes and the first RM is on the leader's: N(F + 3) − 3. In
//! Faster Paxos Commit, bundles go to each RM and replace the decisions. N RMs and F + 1 acceptors each make one forced
//! write.

use super::roles::Layout;
use super::{Begin, Config};
use crate::atomic_commit::TxnOutcome;
use crate::atomic_commit::costs::{Costs, Formula, Term};
use consistory_kernel::NodeSet;

/// Returns the expected cost of the transaction measured in `costs`, in a cluster of `nodes` nodes.
///
/// Returns `None` for cases that the paper does not count: an aborted transaction, or one in which an RM that hosts an
/// active acceptor does not participate.
pub(crate) fn formula(config: &Config, nodes: u16, costs: &Costs) -> Option<Formula> {
    let roles = config.roles(nodes);
    let hosts = roles.active_acceptors().collect::<NodeSet>();
    let is_together = roles.layout == Layout::Together;
    if costs.outcome == Some(TxnOutcome::Abort) || is_together && costs.members & hosts != hosts {
        return None;
    }
    let (count, faults) = (i64::from(costs.count()), i64::from(roles.faults));
    Some(Formula {
        messages: messages(config, roles.layout, count, faults),
        forced: term("N + F + 1", count + faults + 1),
        delays: Term::constant(delays(config, roles.layout, count, faults)),
    })
}

fn messages(config: &Config, layout: Layout, count: i64, faults: i64) -> Term {
    let (usual, together) = ((count + 1) * (faults + 3), count * (faults + 3));
    let (faster, faster_together) = (count * (2 * faults + 3), (count - 1) * (2 * faults + 3));
    match (config.fast, layout, config.begin) {
        (false, Layout::Apart, _) => term("(N + 1)(F + 3) − 2", usual - 2),
        (false, Layout::Leader, Begin::Participant) => term("(N + 1)(F + 3) − 4", usual - 4),
        (false, Layout::Leader, Begin::Coordinator) => term("(N + 1)(F + 3) − 3", usual - 3),
        (false, Layout::Together, _) => term("N(F + 3) − 3", together - 3),
        (true, Layout::Apart, Begin::Participant) => term("N(2F + 3)", faster),
        (true, Layout::Apart, Begin::Coordinator) => term("N(2F + 3) + F + 1", faster + faults + 1),
        (true, Layout::Leader, Begin::Participant) => term("N(2F + 3) − 1", faster - 1),
        (true, Layout::Leader, Begin::Coordinator) => term("N(2F + 3) + F", faster + faults),
        (true, Layout::Together, _) => term("(N − 1)(2F + 3)", faster_together),
    }
}

/// Counts the message delays: prepare, proposals, bundles and decisions, preceded by `BeginCommit` if the initiating RM
/// is not on the leader's node. A sole RM that initiates needs no prepare request.
fn delays(config: &Config, layout: Layout, count: i64, faults: i64) -> u32 {
    let begins = match (layout, config.begin) {
        (Layout::Together, _) if count == 1 => return 0,
        (Layout::Apart | Layout::Leader, Begin::Participant) if count == 1 => 0,
        (Layout::Apart | Layout::Leader, Begin::Participant) => 2,
        (Layout::Apart | Layout::Leader, Begin::Coordinator) | (Layout::Together, _) => 1,
    };
    // A delay is saved if the only acceptor is on the leader's node, or if acceptors send directly to the RMs.
    let has_local_bundles = layout != Layout::Apart && faults == 0;
    begins + if config.fast || has_local_bundles { 2 } else { 3 }
}

/// Returns the cost of two-phase commit with `count` RMs (§3.2). Its coordinator takes the place of the acceptor of F =
/// 0.
pub(crate) fn two_phase(config: &Config, nodes: u16, count: u16) -> Formula {
    let layout = config.roles(nodes).layout;
    let (saved, delays) = match (layout, config.begin) {
        (Layout::Together, _) => (-3, 3),
        (Layout::Apart | Layout::Leader, Begin::Participant) => (-1, 4),
        (Layout::Apart | Layout::Leader, Begin::Coordinator) => (0, 3),
    };
    Formula {
        messages: Term::linear(3, saved, count),
        forced: Term::linear(1, 1, count),
        delays: Term::constant(delays),
    }
}

fn term(text: &str, value: i64) -> Term {
    Term { text: text.to_owned(), value: u32::try_from(value).unwrap_or(0) }
}
