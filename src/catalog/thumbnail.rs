//! Shows the pre-rendered picture of a protocol. Pages outside the catalog load the component [`Thumbnail`] lazily.

use crate::store::Store;
use crate::ui::hooks::{Watch, use_has_had_frame, use_store};
use crate::ui::lazy::Pictured;
use consistory_catalog::thumbnail_of;
use yew::prelude::*;

/// The picture of a protocol. An ancestor component says which protocol, by providing a [`Pictured`] context.
#[component]
pub(crate) fn Thumbnail() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let has_had_frame = use_has_had_frame();
    let pictured = use_context::<Pictured>().filter(|_| has_had_frame);
    pictured.and_then(|Pictured(protocol)| picture(store, protocol)).unwrap_or_default()
}

/// Renders the picture of a protocol, if it has one.
pub(super) fn picture(store: &Store, protocol: &str) -> Option<Html> {
    // The SVG needs no sanitising, because it comes from the repository and not from a user.
    thumbnail_of(protocol, store.language()).map(|svg| Html::from_html_unchecked(svg.into()))
}
