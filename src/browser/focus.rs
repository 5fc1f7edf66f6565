//! Keeps the keyboard focus from falling back to the document body.
//!
//! When the focused element is removed, for example because a dialog closes or a message arrives, the focus moves to
//! its neighbour, to a previously focused element or to the main region.

use gloo::events::EventListener;
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Document, Element, HtmlElement, MutationObserver, MutationObserverInit};

/// The maximum length of the focus history.
const TRAIL_MAX: usize = 8;

/// Selects the elements in the tab order.
const STOPS: &str = "a[href], button:not([tabindex='-1']), input, select, textarea, summary, [tabindex='0']";

/// An element that had the focus.
struct FocusRecord {
    element: Element,
    parent: Option<Element>,
    /// Its position among its parent's children.
    position: u32,
}

thread_local! {
    /// The recently focused elements, newest last. Cleared when the user deliberately blurs the focused element.
    static TRAIL: RefCell<Vec<FocusRecord>> = const { RefCell::new(Vec::new()) };
}

/// Keeps the focus on the page until dropped.
pub(crate) struct FocusKeeper {
    _heard: [EventListener; 2],
    watch: MutationObserver,
    _seen: Closure<dyn Fn()>,
}

impl Drop for FocusKeeper {
    fn drop(&mut self) {
        self.watch.disconnect();
    }
}

/// Starts to record the focus history and to watch for removed elements.
pub(crate) fn listen() -> Option<FocusKeeper> {
    let document = web_sys::window()?.document()?;
    // Restore the focus before the next paint, because rendering may go on for longer.
    let seen = Closure::<dyn Fn()>::new(keep);
    let watch = MutationObserver::new(seen.as_ref().unchecked_ref()).ok()?;
    let of = MutationObserverInit::new();
    of.set_child_list(true);
    of.set_subtree(true);
    watch.observe_with_options(&document, &of).ok()?;
    if let Some(element) = document.active_element().filter(|_| !is_nowhere(&document)) {
        remember(element);
    }
    let gained = EventListener::new(&document, "focusin", |event| {
        let Some(element) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else { return };
        remember(element);
    });
    let lost = EventListener::new(&document, "focusout", |_| {
        // Some browsers fire this event while an element is being removed. The removal completes before this task runs.
        spawn_local(async {
            let is_let_go = TRAIL.with_borrow(|trail| trail.last().is_some_and(|place| place.element.is_connected()));
            if is_let_go && web_sys::window().and_then(|window| window.document()).is_some_and(|page| is_nowhere(&page))
            {
                TRAIL.with_borrow_mut(Vec::clear);
            }
        });
    });
    Some(FocusKeeper { _heard: [gained, lost], watch, _seen: seen })
}

fn remember(element: Element) {
    let mut before = element.previous_element_sibling();
    let mut position = 0;
    while let Some(sibling) = before {
        (position, before) = (position + 1, sibling.previous_element_sibling());
    }
    TRAIL.with_borrow_mut(|trail| {
        trail.retain(|place| place.element != element);
        if trail.len() >= TRAIL_MAX {
            trail.remove(0);
        }
        trail.push(FocusRecord { parent: element.parent_element(), position, element });
    });
}

/// Moves the focus to a fallback element if the focused one has been removed.
fn keep() {
    if TRAIL.with_borrow(|trail| trail.last().is_none_or(|place| place.element.is_connected())) {
        return;
    }
    let Some(document) = web_sys::window().and_then(|window| window.document()) else { return };
    if !is_nowhere(&document) {
        return;
    }
    let mut trail = TRAIL.take();
    let neighbour = trail.pop().and_then(|place| neighbour(&place));
    let before = trail.into_iter().rev().map(|place| place.element).filter(|element| element.is_connected());
    for element in neighbour.into_iter().chain(before) {
        set(Some(element));
        if !is_nowhere(&document) {
            return;
        }
    }
    // Do not fall back to a button: the key that closed a dialog would activate it.
    if let Some(stage) = document.query_selector("main").ok().flatten() {
        // If this fails, the focus stays on the body.
        let _ = stage.set_attribute("tabindex", "-1");
        set(Some(stage));
    }
}

/// Returns whether no element has the focus.
fn is_nowhere(document: &Document) -> bool {
    document.active_element().is_none_or(|element| element.dyn_ref::<HtmlElement>() == document.body().as_ref())
}

/// Returns the tab stop that now occupies a removed element's position, or the one before it.
fn neighbour(place: &FocusRecord) -> Option<Element> {
    let children = place.parent.as_ref().filter(|parent| parent.is_connected())?.children();
    let near = [Some(place.position), place.position.checked_sub(1)];
    near.into_iter().flatten().filter_map(|position| children.item(position)).find_map(|child| {
        if child.matches(STOPS).unwrap_or(false) { Some(child) } else { child.query_selector(STOPS).ok().flatten() }
    })
}

/// Focuses an element, if it is focusable.
pub(crate) fn set(element: Option<Element>) {
    if let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        // If the element is not focusable, the focus does not move.
        let _ = element.focus();
    }
}
