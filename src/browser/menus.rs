//! Behaviour shared by all menus: scroll restoration, keyboard navigation and returning the focus on close.

use super::focus;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::document;
use js_sys::{Date, JsString, Reflect};
use std::cell::RefCell;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, HtmlElement, KeyboardEvent};

/// The maximum pause between the keystrokes of one type-ahead search, in milliseconds.
const TYPE_AHEAD_MS: f64 = 700.0;

/// The type-ahead search: the typed prefix and the time of the last keystroke.
#[derive(Default)]
struct TypeAhead {
    prefix: String,
    typed_at: f64,
}

/// Handles the events of all current and future menus, for the lifetime of the page.
pub(crate) fn listen() {
    let Some(document) = web_sys::window().and_then(|window| window.document()) else { return };
    // Toggle events do not bubble, so they are captured.
    let options = EventListenerOptions::run_in_capture_phase();
    let before_toggle = EventListener::new_with_options(&document, "beforetoggle", options, |event| {
        if let Some(menu) = menu_of(event).filter(|_| !is_opening(event)) {
            // A hidden element loses its scroll position, so save it.
            let _ = Reflect::set(&menu, &JsValue::from_str("left"), &JsValue::from(menu.scroll_top()));
        }
    });
    let toggle = EventListener::new_with_options(&document, "toggle", options, |event| {
        let Some(menu) = menu_of(event) else { return };
        if is_opening(event) { show(&menu) } else { restore_focus(&menu) }
    });
    let type_ahead = RefCell::new(TypeAhead::default());
    let options = EventListenerOptions::enable_prevent_default();
    let keydown = EventListener::new_with_options(&document, "keydown", options, move |event| {
        if let Some(event) = event.dyn_ref::<KeyboardEvent>()
            && handle_key(event, &mut type_ahead.borrow_mut()).is_some()
        {
            event.prevent_default();
        }
    });
    for listener in [before_toggle, toggle, keydown] {
        listener.forget();
    }
}

fn menu_of(event: &Event) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok().filter(|menu| menu.class_list().contains("menu"))
}

/// Returns whether a toggle event opens the popover.
pub(crate) fn is_opening(event: &Event) -> bool {
    let state = Reflect::get(event, &JsValue::from_str("newState")).ok();
    state.and_then(|state| state.as_string()).is_some_and(|state| state == "open")
}

fn items(menu: &Element) -> Vec<HtmlElement> {
    let Ok(found) = menu.query_selector_all("button, a, input, select") else { return Vec::new() };
    (0..found.length()).filter_map(|index| found.get(index)?.dyn_into().ok()).collect()
}

/// Restores a menu's scroll position and focuses its current item.
pub(crate) fn show(menu: &Element) {
    let scroll_top = Reflect::get(menu, &JsValue::from_str("left")).ok().and_then(|scroll_top| scroll_top.as_f64());
    #[expect(clippy::cast_possible_truncation, reason = "the saved value is an integer")]
    menu.set_scroll_top(scroll_top.unwrap_or(0.0) as i32);
    let current = menu.query_selector("[aria-current]").ok().flatten();
    // Focusing scrolls the item into view by the shortest distance.
    focus::set(current.or_else(|| items(menu).into_iter().next().map(Into::into)));
}

/// Calls [`show`] if the menu is open. For menus whose items arrive after they were opened.
pub(crate) fn show_if_open(id: &str) {
    // A closed menu has no height.
    if let Some(menu) = document().get_element_by_id(id).filter(|menu| menu.client_height() > 0) {
        show(&menu);
    }
}

/// Returns the focus to a menu's button, unless it has moved elsewhere.
fn restore_focus(menu: &Element) {
    let active = document().active_element();
    let is_lost = active.is_none_or(|active| active.tag_name() == "BODY" || menu.contains(Some(&active)));
    if is_lost {
        let button = ["[popovertarget='", &menu.id(), "']:not([popovertargetaction])"].concat();
        focus::set(document().query_selector(&button).ok().flatten());
    }
}

/// Moves the focus within a menu in response to a key. Returns `None` if the key is not handled.
fn handle_key(event: &KeyboardEvent, type_ahead: &mut TypeAhead) -> Option<()> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let menu = target.closest(".menu[popover]").ok()??;
    if event.ctrl_key() || event.meta_key() || event.alt_key() || target.matches("input, select").ok()? {
        return None;
    }
    let items = items(&menu);
    let current = items.iter().position(|item| item.contains(Some(&target)))?;
    let last = items.len().checked_sub(1)?;
    let to = match event.key().as_str() {
        "ArrowDown" => (current + 1) % items.len(),
        "ArrowUp" => current.checked_sub(1).unwrap_or(last),
        "Home" => 0,
        "End" => last,
        key if key.chars().count() == 1 && key != " " => type_ahead.find(key, &items, current)?,
        _ => return None,
    };
    focus::set(items.get(to).cloned().map(Into::into));
    Some(())
}

impl TypeAhead {
    /// Appends a key to the prefix, and returns the index of the next item that starts with it.
    fn find(&mut self, key: &str, items: &[HtmlElement], current: usize) -> Option<usize> {
        let now = Date::now();
        if now - self.typed_at > TYPE_AHEAD_MS {
            self.prefix.clear();
        }
        self.typed_at = now;
        // `str::to_lowercase` would add its Unicode tables to the download.
        let lowercase = |text: &str| String::from(JsString::from(text).to_lower_case());
        self.prefix.push_str(&lowercase(key));
        let is_match = |index: &usize| {
            let text = items.get(*index).and_then(|item| item.text_content()).unwrap_or_default();
            lowercase(text.trim()).starts_with(&self.prefix)
        };
        // The first letter searches from the next item; further letters may still match the current one.
        let first = current + usize::from(self.prefix == lowercase(key));
        (first..items.len()).chain(0..first).find(is_match)
    }
}
