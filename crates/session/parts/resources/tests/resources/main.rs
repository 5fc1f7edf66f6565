//! The kinds of errors, the gallery's introductions, and the registry with its index.

mod added_protocols;
mod error_kinds;
mod protocol_index;
mod stories;
