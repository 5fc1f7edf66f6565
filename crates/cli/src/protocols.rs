//! The protocols that commands accept: the built-in ones, and those passed to [`crate::run`].

use crate::output::CliError;
use consistory_protocol_api::AnySpec;
use consistory_session::{loaded_spec, protocol_ids};

/// Returns all protocols, in the order of `consistory list`.
pub(crate) fn all() -> impl Iterator<Item = &'static AnySpec> {
    protocol_ids().filter_map(|id| loaded_spec(id).ok())
}

/// Returns the protocol with this id.
pub(crate) fn find(id: &str) -> Option<&'static AnySpec> {
    all().find(|spec| spec.id == id)
}

/// Like [`find`], but fails with an error that blames `argument`.
pub(crate) fn require(argument: &str, id: &str) -> Result<&'static AnySpec, CliError> {
    find(id).ok_or_else(|| CliError::unknown(&format!("{argument} {id}"), "protocol", protocol_ids()))
}
