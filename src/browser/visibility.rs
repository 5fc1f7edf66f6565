//! Reports when an element scrolls into or out of view.

use js_sys::Array;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry, IntersectionObserverInit};

/// Reports whether an element is in view, until dropped.
pub(crate) struct VisibilityObserver {
    observer: IntersectionObserver,
    _callback: Closure<dyn FnMut(Array)>,
}

impl VisibilityObserver {
    /// Tells `on_change` whether the element is in view: once after the next frame, and then whenever that changes.
    ///
    /// The view is the visible part of `scroller`. Without a `scroller`, the view is the window. `margin` is a CSS
    /// margin that grows or shrinks the view.
    pub(crate) fn new(
        element: &Element,
        scroller: Option<&Element>,
        margin: &str,
        on_change: impl Fn(bool) + 'static,
    ) -> Option<Self> {
        let callback = Closure::<dyn FnMut(Array)>::new(move |entries: Array| {
            let latest: IntersectionObserverEntry = entries.at(-1).unchecked_into();
            on_change(latest.is_intersecting());
        });
        let options = IntersectionObserverInit::new();
        options.set_root(scroller);
        options.set_root_margin(margin);
        let observer = IntersectionObserver::new_with_options(callback.as_ref().unchecked_ref(), &options).ok()?;
        observer.observe(element);
        Some(Self { observer, _callback: callback })
    }
}

impl Drop for VisibilityObserver {
    fn drop(&mut self) {
        // Discard the queued entries first, because some browsers still deliver them after `disconnect`.
        self.observer.take_records();
        self.observer.disconnect();
    }
}
