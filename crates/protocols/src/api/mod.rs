//! The protocol API: what a protocol implements ([`Spec`](crate::Spec)), and the type-erased form in which other crates
//! use it ([`AnySpec`](crate::AnySpec)).

pub mod anomaly_matrix;
mod byzantine;
mod callouts;
pub mod diagram;
pub(crate) mod erased;
pub mod key_settings;
pub mod lists;
pub mod message_style;
pub(crate) mod metadata;
pub mod metrics;
pub(crate) mod names;
pub mod notation;
pub(crate) mod operations;
pub mod oracle;
pub mod parameter;
pub mod references;
pub mod scenarios;
pub mod scene_builder;
pub mod settings;
pub(crate) mod spec;
pub mod words;
