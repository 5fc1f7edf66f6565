//! Code that several built-in families share. It is public only for their crates, and may change in any release.

pub mod actors;
pub mod axes;
pub mod conflict;
pub mod kv_labels;
pub mod log_diagram;
pub mod log_evidence;
pub mod memo;
pub mod overlay_diagram;
pub mod quorum_diagram;
mod released;
pub mod situations;
pub mod store_rows;
pub mod timeline_diagram;
