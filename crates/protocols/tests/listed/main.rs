//! Tests that need the list of all protocols.
//!
//! The module `newcomer` is the template that `cargo xtask new-protocol` copies. It is included so that it is compiled.

mod consensus;
mod folders;
#[path = "../../template/mod.rs"]
pub mod newcomer;
mod references;
mod released_names;
