//! Shows the pre-rendered picture of a protocol. Pages outside the catalog load the component [`Thumbnail`] lazily.

use crate::ui::lazy::Pictured;
use consistory_catalog::thumbnail_of;
use yew::prelude::*;

/// The picture of a protocol. An ancestor component says which protocol, by providing a [`Pictured`] context.
#[component]
pub(crate) fn Thumbnail() -> Html {
    use_context::<Pictured>().and_then(|Pictured(protocol)| picture(protocol)).unwrap_or_default()
}

/// Renders the picture of a protocol, if it has one.
pub(super) fn picture(protocol: &str) -> Option<Html> {
    // The SVG needs no sanitising, because it comes from the repository and not from a user.
    thumbnail_of(protocol).map(|svg| Html::from_html_unchecked(svg.into()))
}
