//! The list of all protocols, and lookup by id.

use crate::api::erased::Of;
use crate::{AnyAnswers, AnySpec, Instruments, Spec};

/// The folders of all families, in one namespace.
mod folder {
    pub(super) use crate::compute::*;
    pub(super) use crate::consensus::*;
    pub(super) use crate::convergence::*;
    pub(super) use crate::membership::*;
    pub(super) use crate::ordering::*;
    pub(super) use crate::partitioning::*;
    pub(super) use crate::replication::*;
    pub(super) use crate::transactions::*;
}

/// Registers the protocol folders. Each folder exports its protocol as `Registered`.
///
/// The first is part of a page's first load. The code of the others comes with those who name it: their [`kits`], or a list
/// of all.
macro_rules! registry {
    ($first:ident $($other:ident)*) => {
        /// The protocol that a page has at once.
        pub static FIRST: &AnySpec = &kits::$first::SPEC;

        registry! { @all $first $($other)* }
    };
    (@all $($folder:ident)*) => {
        /// The ids of all protocols, in the order of teaching.
        pub const IDS: &[&str] = &[$(kits::$folder::ID),*];

        /// The word keys of the name of each, and of a sentence about it.
        pub const TITLES: &[(&str, &str)] = &[$((folder::$folder::Registered::TITLE, folder::$folder::Registered::SUMMARY)),*];

        /// All protocols.
        pub static SPECS: &[&AnySpec] = &[$(&kits::$folder::SPEC),*];

        static ANSWERS: &[&AnyAnswers] = &[$(&kits::$folder::ANSWERS),*];
        static INSTRUMENTS: &[&dyn Instruments] = &[$(&Of::<folder::$folder::Registered>::TABLE),*];

        /// Each protocol as a page loads it, by the name of its folder: whoever names one names no other.
        pub mod kits {
            $(
                #[doc = concat!("The protocol of the folder `", stringify!($folder), "`.")]
                pub mod $folder {
                    use crate::registry::folder::$folder::Registered;
                    use crate::{AnyAnswers, AnySpec, Spec};

                    /// Its id.
                    pub const ID: &str = Registered::ID;
                    /// What it takes to show its runs.
                    pub static SPEC: AnySpec = AnySpec::of::<Registered>();
                    /// What readers ask of them.
                    pub static ANSWERS: AnyAnswers = AnyAnswers::of::<Registered>();
                }
            )*
        }
    };
}

/// The protocol of that id.
pub fn spec_of(id: &str) -> Option<&'static AnySpec> {
    SPECS.iter().find(|spec| spec.id == id).copied()
}

/// These two bring the code of every protocol along: a page does without them.
impl AnySpec {
    /// What it answers.
    pub fn answers(&self) -> &'static AnyAnswers {
        ANSWERS[self.number()]
    }

    /// What measures its runs.
    pub fn instruments(&self) -> &'static dyn Instruments {
        INSTRUMENTS[self.number()]
    }

    fn number(&self) -> usize {
        IDS.iter().position(|id| *id == self.id).expect("the protocol is registered")
    }
}

/// Hands the names of the protocol folders to a macro, in the order of teaching.
#[macro_export]
macro_rules! folders {
    ($to:ident) => {
        $to! {
            raft
            primary_backup
            abd
            quorum_store
            majority_vote
            paxos
            multi_paxos
            raft_production
            two_phase_commit
            three_phase_commit
            paxos_commit
            saga
            clocks
            broadcast
            chandy_lamport
            epidemics
            data_sync
            crdt_counter
            crdt_register
            crdt_set
            crdt_text
            placement
            chord
            kademlia
            load_balancing
            heartbeats
            swim
            election
            leases
            chain_replication
            chunk_store
            checkpoints
            map_reduce
        }
    };
}
folders!(registry);
