//! The tables of all protocols, generated from `protocol_list.rs`, and lookup by id.

use crate::{scenarios, words};
use consistory_protocol_api::{AnySpec, Listing, Registry};

/// The registry of the page, which links the first protocol, and loads the others and the translations on demand.
pub static ON_DEMAND: Registry = Registry {
    groups: GROUPS,
    linked: &[FIRST],
    words: &[],
    shared_english: words::WORDS.en,
    introductions: scenarios::INTRODUCTIONS,
    open_ended: scenarios::OPEN_ENDED,
    rings: scenarios::RINGS,
};

/// Links every protocol and translation, and makes them known to sessions.
pub fn install() {
    static ALL: Registry =
        Registry { linked: SPECS, words: &[words::WORDS, words::EXPLANATIONS, words::GALLERY], ..ON_DEMAND };
    ALL.install();
}

/// Returns the protocol with this id.
pub fn spec_of(id: &str) -> Option<&'static AnySpec> {
    SPECS.iter().find(|spec| spec.id == id).copied()
}

/// Invokes the macro `$to` with the names of the protocol folders, in teaching order.
#[macro_export]
macro_rules! folders {
    ($to:ident) => {
        $crate::protocol_list! { $crate::folders_of_groups, $to }
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! folders_of_groups {
    ($to:ident $($title:literal for $($family:ident)+ { $($folder:ident)+ })+) => {
        $to! { $($($folder)+)+ }
    };
}

macro_rules! groups {
    ($($title:literal for $($family:ident)+ { $($folder:ident)+ })+) => {
        /// One module per protocol, named after its folder, with what `register!` defines. Referring to one does not
        /// link the others, so the page can load them separately.
        pub mod descriptors {
            $($(pub use crate::$family::*;)+)+
        }

        const GROUPS: &[(&str, &[Listing])] = &[$(($title, &[$(descriptors::$folder::LISTING),+])),+];
    };
}

macro_rules! lists {
    ($($folder:ident)*) => {
        /// The ids of all protocols, in teaching order.
        pub const IDS: &[&str] = &[$(descriptors::$folder::LISTING.id),*];
        /// All protocols.
        pub const SPECS: &[&AnySpec] = &[$(&descriptors::$folder::SPEC),*];
    };
}

crate::protocol_list!(groups);
folders!(lists);

/// The protocol that is part of the page's first load.
pub const FIRST: &AnySpec = SPECS[0];
