//! Aliases that keep the names of earlier releases compiling. New code uses the names that they point to.

pub use crate::ENTRY_TERMINATOR as AFTER_ENTRY;
pub use crate::KEY_SEPARATOR as AFTER_KEY;
