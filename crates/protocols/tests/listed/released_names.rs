//! Some constants of the trait `Spec` were renamed after a release, and their old names still exist. This checks that
//! each released protocol has the same value under both names. Newer protocols need only the new names.

use consistory_protocols::{
    Spec, compute, consensus, convergence, membership, ordering, partitioning, replication, transactions,
};

fn assert_names_agree<P: Spec>() {
    // The old names come first, and the current ones follow in the same order.
    assert_eq!(
        (P::BEARS, P::STAFF, P::HASTE, P::TRIED, P::HELD),
        (P::FAILURE_MODEL, P::CONTROL_NODES, P::SPEED_STEPS, P::RANDOM_COMMANDS, P::BOARD_TITLE),
        "{} overrides one of these constants, but does not list that constant in `released_names!`",
        P::ID
    );
}

#[test]
fn released_names_have_the_values_of_the_current_ones() {
    // `check!(compute: map_reduce)` checks the protocol in the module `compute::map_reduce`.
    macro_rules! check {
        ($family:ident: $($folder:ident)+) => { $(assert_names_agree::<$family::$folder::Registered>();)+ };
    }
    check!(compute: checkpoints map_reduce);
    check!(consensus: raft majority_vote paxos multi_paxos raft_production zab pbft);
    check!(convergence: epidemics data_sync crdt_counter crdt_register crdt_set crdt_text);
    check!(membership: heartbeats swim election leases);
    check!(ordering: clocks broadcast chandy_lamport);
    check!(partitioning: placement chord kademlia load_balancing);
    check!(replication: primary_backup abd quorum_store kafka cache chain_replication chunk_store);
    check!(transactions: two_phase_commit three_phase_commit paxos_commit saga isolation spanner);
}
