//! Each mutant violates its property, and the counterexample is a shortest one.

use crate::naive::{check_violation, explored};
use consistory_lab::explore::models::chang_roberts::{self, ChangRoberts};
use consistory_lab::explore::models::paxos::{self, Paxos};
use consistory_lab::explore::models::transaction_commit::{self, TransactionCommit};
use consistory_lab::explore::models::two_phase::{self, TwoPhase};

/// One resource manager aborts while another prepares and commits alone.
#[test]
fn a_resource_manager_that_commits_alone() {
    let model = variant!(TransactionCommit::new(3), mutant = Some(transaction_commit::Mutant::CommitAlone));
    check_violation(&model, "consistent", 3);
}

/// One resource manager aborts while another prepares, is counted, and commits with the transaction manager.
#[test]
fn a_transaction_manager_that_commits_after_one() {
    for managers in 2..=4 {
        let model = variant!(TwoPhase::new(managers), mutant = Some(two_phase::Mutant::CommitAfterOne));
        check_violation(&model, "consistent", 5);
    }
    let explored = explored(&variant!(TwoPhase::new(2), mutant = Some(two_phase::Mutant::CommitAfterOne)));
    let trace = &explored.findings[0].trace;
    assert_eq!(trace[0], "rmState = [rm1: working, rm2: working], tmState = init, tmPrepared = {}, msgs = {}");
    for action in ["RMChooseToAbort(", "RMPrepare(", "TMRcvPrepared(", "TMCommit", "RMRcvCommitMsg("] {
        assert_eq!(trace[1..].iter().filter(|step| step.starts_with(action)).count(), 1, "{action} in {trace:?}");
    }
}

/// Each of two leaders has a quorum of its own.
#[test]
fn quorums_that_do_not_intersect() {
    check_violation(&Paxos::new(3, 2, 2).mutated(paxos::Mutant::LoneQuorums), "agreement", 8);
    check_violation(&Paxos::new(2, 2, 2).mutated(paxos::Mutant::LoneQuorums), "agreement", 8);
}

#[test]
fn a_leader_that_ignores_reported_votes() {
    check_violation(&Paxos::new(3, 2, 2).mutated(paxos::Mutant::AnyValue), "votes-safe", 10);
}

#[test]
fn a_leader_that_proposes_twice() {
    check_violation(&Paxos::new(3, 2, 2).mutated(paxos::Mutant::SecondProposal), "one-value-per-ballot", 7);
}

/// These mutants only affect which value is proposed, so they are harmless with a single value.
#[test]
fn one_value_alone_is_always_agreed_on() {
    for mutant in [paxos::Mutant::LoneQuorums, paxos::Mutant::AnyValue, paxos::Mutant::SecondProposal] {
        let explored = explored(&Paxos::new(3, 1, 2).mutated(mutant));
        assert!(explored.complete && explored.findings.is_empty(), "{mutant:?}");
    }
}

/// The larger identity completes the ring before the smaller one arrives.
#[test]
fn a_candidate_that_forwards_larger_identities() {
    for (nodes, length) in [(2, 4), (3, 6), (4, 8), (5, 10)] {
        let model = variant!(ChangRoberts::new(nodes), mutant = Some(chang_roberts::Mutant::ForwardLarger));
        check_violation(&model, "correctness", length);
    }
}
