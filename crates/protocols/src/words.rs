//! The protocols' translations, in English and Chinese.

use consistory_protocol_api::{Words, words};

/// The translations that all protocols share, and those of the first protocol.
pub const WORDS: Words = words!("first-load");

/// The first protocol's explanations, which would otherwise be part of the page's first load.
pub const EXPLANATIONS: Words = words!("explanations");

/// The titles and summaries of the other protocols, and the titles of their scenarios.
pub const GALLERY: Words = words!("gallery");

/// The summaries of the other protocols' scenarios, for the catalog's search. Each is in its protocol's download too.
pub const SUMMARIES: Words = words!("summaries");
