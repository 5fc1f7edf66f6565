//! The protocols that a program adds to the built-in ones.

use crate::gallery::{self, GalleryItem};
use consistory_protocol_api::{AnySpec, Registry};
use std::sync::{PoisonError, RwLock};

/// Protocols cannot be added to the page if it is built with code splitting. `LINKS_TOOLS` identifies that build,
/// because it is true in every other build.
const CAN_ADD_PROTOCOLS: bool = AnySpec::LINKS_TOOLS;

/// The added protocols. Callers keep references to the lists, so each addition replaces them and leaks the old ones.
#[derive(Clone, Copy)]
pub(crate) struct Added {
    pub(crate) specs: &'static [&'static AnySpec],
    /// The built-in scenarios, followed by those of `specs`. It is `None` until a protocol is added.
    pub(crate) gallery: Option<&'static [GalleryItem]>,
}

const NONE: Added = Added { specs: &[], gallery: None };

static ADDED: RwLock<Added> = RwLock::new(NONE);

/// Why a protocol could not be added. Each variant holds the protocol's id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AddProtocolError {
    /// Another protocol has the same id.
    #[error("the protocol id `{0}` is already in use; choose another")]
    DuplicateId(&'static str),
    /// The id cannot be written in a scenario or an address.
    #[error("invalid protocol id `{0}`; use lowercase letters, digits and hyphens")]
    InvalidId(&'static str),
    /// This build cannot add protocols. That is the case only for the web page when it is built with code splitting.
    #[error("cannot add `{0}`; build the page without the feature `split`")]
    Unsupported(&'static str),
}

/// Registers a protocol for all threads. Scenarios, links, the gallery and the translations can then find it by its id.
///
/// Adding a protocol again, or adding a built-in one, has no effect.
pub fn add_protocol(spec: &'static AnySpec) -> Result<(), AddProtocolError> {
    if !CAN_ADD_PROTOCOLS {
        return Err(AddProtocolError::Unsupported(spec.id));
    }
    if spec.id.is_empty() || !spec.id.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-')) {
        return Err(AddProtocolError::InvalidId(spec.id));
    }
    let mut added = ADDED.write().unwrap_or_else(PoisonError::into_inner);
    let registry = Registry::installed();
    if registry.linked.iter().chain(added.specs).any(|known| std::ptr::eq(*known, spec)) {
        return Ok(());
    }
    let mut ids = registry.listings().map(|listing| listing.id).chain(added.specs.iter().map(|known| known.id));
    if ids.any(|id| id == spec.id) {
        return Err(AddProtocolError::DuplicateId(spec.id));
    }
    let mut items = added.gallery.unwrap_or_else(gallery::built_in).to_vec();
    items.extend(spec.scenario_files().iter().map(|file| gallery::item(*file, spec.title)));
    *added = Added { specs: [added.specs, &[spec]].concat().leak(), gallery: Some(items.leak()) };
    Ok(())
}

/// Returns the protocols that have been added, in the order of their addition.
pub fn added_protocols() -> &'static [&'static AnySpec] {
    current().specs
}

pub(crate) fn current() -> Added {
    // The early return lets the compiler leave the code for added protocols out of the page's download.
    if !CAN_ADD_PROTOCOLS {
        return NONE;
    }
    *ADDED.read().unwrap_or_else(PoisonError::into_inner)
}

pub(crate) fn find(id: &str) -> Option<&'static AnySpec> {
    added_protocols().iter().find(|spec| spec.id == id).copied()
}
