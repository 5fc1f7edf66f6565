//! The list of all protocols. The registry and the catalog read it, and `cargo xtask new-protocol` extends it.

/// Invokes a macro with the protocol folders in teaching order, grouped as in the page's menu and catalog.
///
/// Each group has the translation key of its title, and the families whose new protocols it receives. The first protocol
/// is part of the page's first load. `build/src/built_in.rs` names it too, because the families are built before this list.
#[doc(hidden)]
#[macro_export]
macro_rules! protocol_list {
    ($to:path $(, $argument:tt)?) => {
        $to! {
            $($argument)?
            "family.copies" for consensus replication {
                raft
                primary_backup
                abd
                quorum_store
                majority_vote
                paxos
                multi_paxos
                raft_production
                zab
                kafka
                pbft
                cache
            }
            "family.transactions" for transactions {
                two_phase_commit
                three_phase_commit
                paxos_commit
                saga
                outbox
                isolation
                spanner
            }
            "family.time" for ordering {
                clocks
                broadcast
                chandy_lamport
            }
            "family.sync" for convergence {
                epidemics
                data_sync
                crdt_counter
                crdt_register
                crdt_set
                crdt_text
            }
            "family.load" for partitioning {
                placement
                chord
                kademlia
                load_balancing
            }
            "family.failures" for membership {
                heartbeats
                swim
                election
                leases
            }
            "family.recovery" for compute {
                chain_replication
                chunk_store
                checkpoints
                map_reduce
            }
        }
    };
}
