//! Element sizes, the font size and media queries.

use gloo::events::EventListener;
use gloo::utils::{document_element, window};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{HtmlElement, ResizeObserver};

/// Reports the size of an element until dropped.
pub(crate) struct SizeObserver {
    observer: ResizeObserver,
    _callback: Closure<dyn FnMut()>,
}

impl SizeObserver {
    /// Calls `on_resize` with the width and height in whole CSS pixels, immediately and after every change.
    pub(crate) fn new(element: HtmlElement, on_resize: impl Fn((i32, i32)) + 'static) -> Option<Self> {
        let target = element.clone();
        let measure = move || on_resize((element.client_width(), element.client_height()));
        measure();
        let callback = Closure::<dyn FnMut()>::new(measure);
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(&target);
        Some(Self { observer, _callback: callback })
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Returns the root's font size relative to the default of 16 pixels. The user's settings and full screen change it.
pub(crate) fn font_scale() -> f64 {
    const DEFAULT_PX: f64 = 16.0;
    let style = window().get_computed_style(&document_element()).ok().flatten();
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    // `parseFloat` ignores the unit, which is always `px`.
    let size = size.map(|size| js_sys::parse_float(&size)).filter(|size| size.is_finite());
    size.map_or(1.0, |size| (size / DEFAULT_PX).clamp(0.75, 3.0))
}

/// Returns whether a media query currently matches.
pub(crate) fn matches_media(media: &str) -> bool {
    window().match_media(media).ok().flatten().is_some_and(|list| list.matches())
}

/// Calls `listener` when the device switches between light and dark mode, or turns forced colours on or off.
pub(crate) fn on_colour_scheme_change(listener: impl Fn() + Clone + 'static) -> Vec<EventListener> {
    ["(prefers-color-scheme: dark)", "(forced-colors: active)"]
        .iter()
        .filter_map(|query| window().match_media(query).ok().flatten())
        .map(|list| {
            let listener = listener.clone();
            EventListener::new(&list, "change", move |_| listener())
        })
        .collect()
}
