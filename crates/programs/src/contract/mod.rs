//! Maelstrom's contract, from its `doc/protocol.md`, `doc/workloads.md` and `doc/services.md`.

mod label;
mod message;
mod operation;
mod services;
mod workload;

pub use message::LINE_BYTES_MAX;
pub(crate) use message::{Message, abridged, envelope};
pub(crate) use operation::Op;
pub(crate) use services::{SERVICES, Services};
pub(crate) use workload::Topology;
pub use workload::Workload;
