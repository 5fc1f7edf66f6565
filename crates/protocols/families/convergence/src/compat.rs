//! Paths and methods of earlier releases, which `consistory-protocols` re-exports. New code should not use them.

pub mod crdt {
    pub use crate::crdt::*;
    pub use ReplicationMode as Ship;
}

pub mod crdt_set {
    pub use crate::crdt_set::*;
    pub use TaggedSet as Members;
}

pub mod crdt_text {
    pub use crate::crdt_text::*;
    pub use {CHARS_MAX as LETTERS_MAX, Element as Letter};
    #[doc(hidden)]
    impl Rga {
        pub fn typed(&self, writer: consistory_kernel::ProcessId, position: usize, text: &str) -> Vec<Element> {
            self.prepare_insert(writer, position, text)
        }
        pub fn erased(&self, position: usize, count: usize) -> Vec<Element> {
            self.prepare_delete(position, count)
        }
    }
}

pub mod epidemics {
    pub use crate::epidemics::*;
    pub use {Dissemination as Spread, StopRule as Stop};
    pub mod item {
        pub use crate::epidemics::item::*;
        pub use {StoredItem as Known, Timestamp as Stamp};
    }
    pub mod neighbours {
        pub use crate::epidemics::topology::Topology as Peers;
        use consistory_kernel::ProcessId;
        #[doc(hidden)]
        impl Peers {
            pub fn of(self, node: ProcessId, nodes: u16) -> impl Iterator<Item = ProcessId> {
                self.peers_of(node, nodes)
            }
            pub fn place(self, nodes: u16) -> consistory_scene::Placement {
                self.layout(nodes)
            }
        }
    }
    pub mod node {
        pub use crate::epidemics::node::{MonitorEvent as Deed, Node};
        #[doc(hidden)]
        impl Node {
            pub fn known(&self, key: consistory_protocol_api::blocks::kv::Key) -> Option<&super::item::StoredItem> {
                self.get(key)
            }
        }
    }
}
