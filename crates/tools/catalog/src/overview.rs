//! What the catalog lists: the protocols by family, their thumbnails, and the real systems that use them.

use consistory_protocol_api::{Listing, Registry};
use consistory_session::words::Language;

/// The id of each protocol, and its systems in English and in Chinese.
static SYSTEMS: &[(&str, [&str; 2])] = include!(concat!(env!("OUT_DIR"), "/systems.rs"));
static THUMBNAILS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/thumbnails.rs"));

/// Protocols that solve related problems.
#[derive(Clone, Copy, Debug)]
pub struct Family {
    /// The translation key of its name.
    pub title: &'static str,
    /// Its protocols.
    pub protocols: &'static [Listing],
}

/// Returns all families, in teaching order.
pub fn families() -> impl Iterator<Item = Family> {
    Registry::installed().groups.iter().map(|&(title, protocols)| Family { title, protocols })
}

/// Returns the real systems that use a protocol, as its article names them.
pub fn systems_of(protocol: &str, language: Language) -> impl Iterator<Item = &'static str> + use<> {
    let lists = SYSTEMS.iter().find(|(id, _)| *id == protocol).map_or([""; 2], |(_, lists)| *lists);
    crate::items(crate::select(lists, language))
}

/// Returns a small picture of a protocol's diagram, as an `<svg>` element for use inside HTML.
///
/// It serves every theme, because its colours are the page's custom properties.
pub fn thumbnail_of(protocol: &str, language: Language) -> Option<&'static str> {
    let (_, picture) = THUMBNAILS.iter().find(|(name, _)| name.split_once('.') == Some((protocol, language.tag())))?;
    Some(picture)
}
