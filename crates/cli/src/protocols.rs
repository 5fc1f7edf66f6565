//! The protocols that commands accept: the built-in ones, and those passed to [`crate::run`].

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

/// Returns the ids of all protocols, separated by commas, for an error message.
pub(crate) fn listed() -> String {
    protocol_ids().collect::<Vec<_>>().join(", ")
}
