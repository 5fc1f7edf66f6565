//! Tracks where an essay's elements are relative to the visible area (the view), so that figures can load and play as
//! the reader scrolls.

use crate::browser::visibility::VisibilityObserver;
use web_sys::{Element, ScrollBehavior, ScrollToOptions};
use yew::prelude::*;

/// An area of the page, defined relative to the view.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Zone {
    /// The view, and what a short scroll brings into it.
    Near,
    /// The view.
    Visible,
    /// The middle of the view, where the reader looks.
    Middle,
    /// The view, and everything below it. An element outside this zone has been scrolled past.
    Ahead,
}

impl Zone {
    /// Returns the CSS margin that grows or shrinks the view to this zone. The values are for the top, the sides and
    /// the bottom, as percentages of the view's size. A negative value shrinks the view.
    fn margin(self) -> &'static str {
        match self {
            Self::Near => "50% 0%",
            Self::Visible => "0%",
            Self::Middle => "-10% 0% -35%",
            // A margin of a thousand screens reaches the end of any essay.
            Self::Ahead => "0% 0% 100000%",
        }
    }
}

/// Returns whether any part of an element is in a zone, or `None` until the browser's first report.
#[hook]
pub(super) fn use_zone(node: &NodeRef, zone: Zone) -> Option<bool> {
    let is_within = use_state_eq(|| None);
    let setter = is_within.setter();
    use_effect_with((node.clone(), zone), move |(node, zone)| {
        let observer = node.cast::<Element>().and_then(|element| {
            VisibilityObserver::new(&element, scroller(&element).as_ref(), zone.margin(), move |intersects| {
                setter.set(Some(intersects));
            })
        });
        move || drop(observer)
    });
    *is_within
}

/// Scrolls down until the bottom of an element is in view. `scrollIntoView` would also scroll the page that embeds
/// the essay. Returns `None` if the element has no document.
pub(super) fn scroll_down_to(element: &Element, behavior: ScrollBehavior) -> Option<()> {
    let root = element.owner_document()?.document_element()?;
    let scroller = scroller(element);
    let view_bottom = match &scroller {
        Some(scroller) => scroller.get_bounding_client_rect().bottom(),
        None => root.client_height().into(),
    };
    let options = ScrollToOptions::new();
    options.set_top((element.get_bounding_client_rect().bottom() - view_bottom).max(0.0));
    options.set_behavior(behavior);
    scroller.unwrap_or(root).scroll_by_with_scroll_to_options(&options);
    Some(())
}

/// Returns the element that scrolls an essay. A static essay has none, and scrolls in the window.
fn scroller(element: &Element) -> Option<Element> {
    element.closest(".course-page").ok()?
}
