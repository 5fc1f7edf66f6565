//! Maelstrom's contract, from its `doc/protocol.md`, `doc/workloads.md` and `doc/services.md`.

mod json;
mod label;
mod log;
mod message;
mod operation;
mod scan;
mod services;
mod transaction;
mod workload;

pub(crate) use json::AsJson;
pub(crate) use label::HEADER;
pub(crate) use log::{LogOp, Offsets, records};
pub use message::LINE_BYTES_MAX;
pub(crate) use message::{Message, envelope, with_id};
pub(crate) use operation::Op;
pub(crate) use scan::Scan;
pub(crate) use services::{SERVICES, Services};
pub(crate) use transaction::{Access, Transaction};
pub(crate) use workload::Topology;
pub use workload::Workload;
