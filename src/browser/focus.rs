//! Keeps the keyboard focus from falling back to the document body.
//!
//! When the focused element is removed or hidden, for example because a dialog closes or a message arrives, the focus
//! moves to its neighbour, to a previously focused element or to the main region. A component's own effect may come too
//! late for that: after a long render, Yew lets the browser paint and handle keys before it runs the effects.

use gloo::events::EventListener;
use gloo::utils::document;
use js_sys::{Array, Reflect};
use std::cell::RefCell;
use std::iter::successors;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, FocusOptions, HtmlElement, MutationObserver, MutationObserverInit, NodeList};

/// The maximum length of the focus history.
const HISTORY_MAX: usize = 8;

/// Selects the elements in the tab order.
const TAB_STOPS: &str = "a[href], button:not([tabindex='-1']), input, select, textarea, summary, [tabindex='0']";

/// An element that had the focus.
struct FocusRecord {
    element: Element,
    parent: Option<Element>,
    /// Its position among its parent's children.
    position: u32,
}

thread_local! {
    /// The recently focused elements, newest last. Cleared when the user deliberately blurs the focused element.
    static HISTORY: RefCell<Vec<FocusRecord>> = const { RefCell::new(Vec::new()) };
}

/// Keeps the focus on the page until dropped.
pub(crate) struct FocusKeeper {
    _listeners: [EventListener; 2],
    observer: MutationObserver,
    _callback: Closure<dyn Fn(Array)>,
}

impl Drop for FocusKeeper {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Starts to record the focus history and to watch for removed and hidden elements.
pub(crate) fn listen() -> Option<FocusKeeper> {
    // Restore the focus before the next paint, because rendering may go on for longer.
    let callback = Closure::<dyn Fn(Array)>::new(|mutations| restore(&mutations));
    let observer = MutationObserver::new(callback.as_ref().unchecked_ref()).ok()?;
    let options = MutationObserverInit::new();
    options.set_child_list(true);
    options.set_attribute_filter(&Array::of1(&JsValue::from_str("hidden")));
    options.set_subtree(true);
    observer.observe_with_options(&document(), &options).ok()?;
    if let Some(element) = document().active_element()
        && !is_focus_lost()
    {
        remember(element);
    }
    let gained = EventListener::new(&document(), "focusin", |event| {
        let Some(element) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else { return };
        remember(element);
    });
    let pending = observer.clone();
    let lost = EventListener::new(&document(), "focusout", move |_| {
        // Some browsers fire this event while an element is being removed. The removal completes before this task runs.
        let pending = pending.clone();
        spawn_local(async move {
            restore(&pending.take_records());
            let was_blurred =
                HISTORY.with_borrow(|history| history.last().is_some_and(|record| record.element.is_connected()));
            if was_blurred && is_focus_lost() {
                HISTORY.with_borrow_mut(Vec::clear);
            }
        });
    });
    Some(FocusKeeper { _listeners: [gained, lost], observer, _callback: callback })
}

fn remember(element: Element) {
    let position = successors(element.previous_element_sibling(), Element::previous_element_sibling).map(|_| 1).sum();
    HISTORY.with_borrow_mut(|history| {
        history.retain(|record| record.element != element);
        if history.len() >= HISTORY_MAX {
            history.remove(0);
        }
        history.push(FocusRecord { parent: element.parent_element(), position, element });
    });
}

/// Gives the focus back to an element that lost it by being moved, as a row of a list is. If the element has been
/// removed or hidden, moves the focus to a fallback.
fn restore(mutations: &Array) {
    let Some(last) = HISTORY.with_borrow(|history| Some(history.last()?.element.clone())) else { return };
    if !is_focus_lost() {
        return;
    }
    // The body also has the focus while the user is moving it.
    if last.is_connected() && !is_hidden(&last) && !mutations.iter().any(|mutation| has_removed(&mutation, &last)) {
        return;
    }
    set(Some(last));
    if !is_focus_lost() {
        return;
    }
    let mut history = HISTORY.take();
    let neighbour = history.pop().and_then(|record| neighbour(&record));
    let previous = history.into_iter().rev().map(|record| record.element).filter(|element| element.is_connected());
    for element in neighbour.into_iter().chain(previous) {
        // The element may have been removed because the user has scrolled away from it.
        set_in_place(element.dyn_into().ok());
        if !is_focus_lost() {
            return;
        }
    }
    // Do not fall back to a button: the key that closed a dialog would activate it.
    if let Some(main) = document().query_selector("main").ok().flatten() {
        // If this fails, the focus stays on the body.
        let _ = main.set_attribute("tabindex", "-1");
        set_in_place(main.dyn_into().ok());
    }
}

/// Returns whether a `MutationRecord` has taken an element out of the document, if only to insert it elsewhere.
fn has_removed(mutation: &JsValue, element: &Element) -> bool {
    let Ok(nodes) = Reflect::get(mutation, &JsValue::from_str("removedNodes")) else { return false };
    let nodes: NodeList = nodes.unchecked_into();
    (0..nodes.length()).filter_map(|index| nodes.get(index)).any(|node| node.contains(Some(element)))
}

/// Returns whether no element has the focus, or only a hidden one, which loses it in the next frame.
fn is_focus_lost() -> bool {
    let is_body = |element: &Element| element.dyn_ref::<HtmlElement>() == document().body().as_ref();
    document().active_element().is_none_or(|element| is_body(&element) || is_hidden(&element))
}

fn is_hidden(element: &Element) -> bool {
    element.closest("[hidden]").is_ok_and(|ancestor| ancestor.is_some())
}

/// Returns the tab stop that now occupies a removed element's position, or the one before it.
fn neighbour(record: &FocusRecord) -> Option<Element> {
    let children = record.parent.as_ref().filter(|parent| parent.is_connected())?.children();
    let near = [Some(record.position), record.position.checked_sub(1)];
    near.into_iter().flatten().filter_map(|position| children.item(position)).find_map(|child| {
        if child.matches(TAB_STOPS) == Ok(true) { Some(child) } else { child.query_selector(TAB_STOPS).ok()? }
    })
}

/// Focuses an element, if it is focusable.
pub(crate) fn set(element: Option<Element>) {
    if let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        // If the element is not focusable, the focus does not move.
        let _ = element.focus();
    }
}

/// Focuses an element without scrolling to it.
pub(crate) fn set_in_place(element: Option<HtmlElement>) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    // If the element is not focusable, the focus does not move.
    let _ = element.map(|element| element.focus_with_options(&options));
}
