//! Keeps the paths and methods of earlier releases working, by forwarding them to the current names. New code should
//! use the current names. The crate `consistory-protocols` re-exports these modules.

pub mod primary_backup {
    pub use crate::primary_backup::*;
    #[doc(hidden)]
    impl log::Log {
        pub fn chain(&self, index: u32) -> u64 {
            self.prefix_digest(index)
        }
    }
}

pub mod abd {
    pub use crate::abd::*;
    pub mod node {
        pub use crate::abd::node::{ClientRequest as Asked, NumberedWrite as Numbered, *};
    }
}

pub mod quorum_store {
    pub use crate::quorum_store::*;
    pub use crate::quorum_store::{Fanout as Asks, Versioning as Versions};
    pub mod node {
        pub use crate::quorum_store::node::{StepEffects as Last, *};
    }
    pub mod op {
        pub use crate::quorum_store::op::{ClientContexts as Memory, *};
    }
    pub mod ring {
        pub use crate::quorum_store::ring::{
            owner_count as copies, preference_list as order, render as drawn, segment as place, *,
        };
    }
    pub use crate::quorum_store::anti_entropy as trees;
    pub mod version {
        pub use crate::quorum_store::version::{NewVersion as New, VersionSet as Kept, *};
    }
    #[doc(hidden)]
    impl node::Durable {
        pub fn copy(&self, key: consistory_protocol_api::blocks::kv::Key) -> std::rc::Rc<version::VersionSet> {
            self.replica(key)
        }
    }
    #[doc(hidden)]
    impl op::ClientContexts {
        pub fn keep(&mut self, op: &op::Op, reply: &op::Reply) {
            self.update(op, reply);
        }
        pub fn of(&self, key: consistory_protocol_api::blocks::kv::Key) -> version::Context {
            self.context(key)
        }
    }
}
