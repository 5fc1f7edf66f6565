//! Symmetry reduction keeps the verdicts and visits one state per orbit.

use crate::naive::{check_violation, explored, naive};
use consistory_lab::explore::Space;
use consistory_lab::explore::models::paxos::{self, Paxos};
use consistory_lab::explore::models::transaction_commit::{self, TransactionCommit};
use consistory_lab::explore::models::two_phase::{self, TwoPhase};
use std::collections::BTreeSet;

/// `orbits` were counted by trying every permutation on every state.
fn check<S: Space<State: Ord + Clone>>(full: &S, reduced: &S, orbits: u32) {
    let (full_explored, reduced_explored) = (explored(full), explored(reduced));
    assert_eq!(reduced_explored.distinct, orbits);
    assert!(reduced_explored.complete && reduced_explored.findings.is_empty());
    assert_eq!(reduced_explored.depth, full_explored.depth);
    assert_eq!(reduced_explored.reached, full_explored.reached);
    assert_eq!(reduced_explored.unreached, full_explored.unreached);
    let orbits_of_all: BTreeSet<u64> = naive(full).states.iter().map(|state| reduced.fingerprint(state)).collect();
    assert_eq!(orbits_of_all.len(), orbits as usize, "every state has its orbit's fingerprint");
}

/// The orbits are the multisets of working, prepared and aborted states, or of prepared and committed states.
#[test]
fn transaction_commit() {
    for (managers, orbits) in [(2, 8), (3, 13), (4, 19), (5, 26)] {
        check(
            &TransactionCommit::new(managers),
            &variant!(TransactionCommit::new(managers), has_symmetry = true),
            orbits,
        );
    }
}

#[test]
fn two_phase() {
    for (managers, orbits) in [(1, 12), (2, 34), (3, 80), (4, 166), (5, 314)] {
        check(&TwoPhase::new(managers), &variant!(TwoPhase::new(managers), has_symmetry = true), orbits);
    }
}

#[test]
fn paxos() {
    let sizes = [((1, 2, 2), 27), ((2, 2, 2), 56), ((3, 1, 2), 373), ((3, 2, 1), 15), ((3, 2, 2), 443)];
    for ((acceptors, values, ballots), orbits) in sizes {
        let model = Paxos::new(acceptors, values, ballots);
        check(&model, &model.clone().symmetric(), orbits);
    }
}

/// Counterexamples are equally short and still replayable, although the search stores only orbits.
#[test]
fn violations_are_still_found() {
    let model = variant!(TransactionCommit::new(3), mutant = Some(transaction_commit::Mutant::CommitAlone));
    check_violation(&variant!(model, has_symmetry = true), "consistent", 3);
    check_violation(
        &variant!(TwoPhase::new(4), mutant = Some(two_phase::Mutant::CommitAfterOne), has_symmetry = true),
        "consistent",
        5,
    );
    let paxos = |mutant| Paxos::new(3, 2, 2).mutated(mutant).symmetric();
    check_violation(&paxos(paxos::Mutant::LoneQuorums), "agreement", 8);
    check_violation(&paxos(paxos::Mutant::AnyValue), "votes-safe", 10);
    check_violation(&paxos(paxos::Mutant::SecondProposal), "one-value-per-ballot", 7);
}
