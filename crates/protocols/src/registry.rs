//! The list of all protocols, and lookup by id.

use crate::api::erased::Erased;
use crate::{AnyInspector, AnySpec, Instruments, Spec};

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
/// The first protocol is part of the page's initial load. The code of any other is linked only into code that refers to
/// its [`descriptors`] or to a list of all protocols.
macro_rules! registry {
    ($first:ident $($other:ident)*) => {
        /// The protocol that is part of the page's initial load.
        pub static FIRST: &AnySpec = &descriptors::$first::SPEC;

        registry! { @all $first $($other)* }
    };
    (@all $($folder:ident)*) => {
        /// The ids of all protocols, in teaching order.
        pub const IDS: &[&str] = &[$(descriptors::$folder::ID),*];

        /// The translation keys of each protocol's title and summary, in the order of [`IDS`].
        pub const TITLES: &[(&str, &str)] = &[$((folder::$folder::Registered::TITLE, folder::$folder::Registered::SUMMARY)),*];

        /// All protocols.
        pub static SPECS: &[&AnySpec] = &[$(&descriptors::$folder::SPEC),*];

        static INSPECTORS: &[&AnyInspector] = &[$(&descriptors::$folder::INSPECTOR),*];
        static INSTRUMENTS: &[&dyn Instruments] = &[$(&Erased::<folder::$folder::Registered>::INSTANCE),*];

        /// One module per protocol, named after its folder. Referring to one does not link the others, so the page can
        /// load them separately.
        pub mod descriptors {
            $(
                #[doc = concat!("The protocol of the folder `", stringify!($folder), "`.")]
                pub mod $folder {
                    use crate::registry::folder::$folder::Registered;
                    use crate::{AnyInspector, AnySpec, Spec};

                    /// The protocol's id.
                    pub const ID: &str = Registered::ID;
                    /// The code that runs and draws the protocol.
                    pub static SPEC: AnySpec = AnySpec::of::<Registered>();
                    /// The code that inspects and explains its runs.
                    pub static INSPECTOR: AnyInspector = AnyInspector::of::<Registered>();
                    #[doc(hidden)]
                    pub use INSPECTOR as ANSWERS;
                }
            )*
        }
    };
}

/// Returns the protocol with this id.
pub fn spec_of(id: &str) -> Option<&'static AnySpec> {
    SPECS.iter().find(|spec| spec.id == id).copied()
}

/// These methods link the code of every protocol, so the page avoids them.
impl AnySpec {
    /// Returns the code that inspects and explains the protocol's runs.
    pub fn inspector(&self) -> &'static AnyInspector {
        INSPECTORS[self.index()]
    }

    /// Returns the code that measures the protocol's runs.
    pub fn instruments(&self) -> &'static dyn Instruments {
        INSTRUMENTS[self.index()]
    }

    fn index(&self) -> usize {
        IDS.iter().position(|id| *id == self.id).expect("the protocol is registered")
    }
}

/// Invokes the macro `$to` with the names of the protocol folders, in teaching order.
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
