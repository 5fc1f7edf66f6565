//! Keyboard navigation of the cards with a roving tabindex: arrow keys move between cards, and Enter moves to a card's
//! buttons.

use crate::browser::focus;
use crate::store::{Store, ViewChange};
use consistory_kernel::ProcessId;
use consistory_scene::figure::Layout;
use consistory_session::Selection;
use std::rc::Rc;
use web_sys::{Element, Event};
use yew::prelude::*;

/// Returns the key handler for the cards and their buttons.
pub(crate) fn on_key(store: &Store, layout: &Rc<Layout>, root: &NodeRef) -> Callback<KeyboardEvent> {
    let (store, layout, root) = (store.clone(), layout.clone(), root.clone());
    Callback::from(move |event: KeyboardEvent| {
        let Some(card) = card_of(&event) else { return };
        let Some(id) = process_of(&card) else { return };
        let is_on_card = event.target_dyn_into::<Element>().as_ref() == Some(&card);
        let position = layout.cards.iter().position(|(other, _)| *other == id).unwrap_or(0);
        let count = layout.cards.len().max(1);
        let next = match event.key().as_str() {
            "ArrowRight" | "ArrowDown" => (position + 1) % count,
            "ArrowLeft" | "ArrowUp" => (position + count - 1) % count,
            "Home" => 0,
            "End" => count - 1,
            "Enter" if is_on_card => {
                event.prevent_default();
                store.update_view(ViewChange::Select(Some(Selection::Process(id))));
                focus::set(card.query_selector(".card-actions button").ok().flatten());
                return;
            }
            "Escape" if !is_on_card => {
                event.prevent_default();
                focus::set(Some(card));
                return;
            }
            _ => return,
        };
        if event.shift_key() || !is_on_card {
            return;
        }
        event.prevent_default();
        let next = layout.cards.get(next).map(|(id, _)| format!("[data-process=\"{}\"]", id.0));
        let root = root.cast::<Element>();
        focus::set(next.and_then(|selector| root?.query_selector(&selector).ok().flatten()));
    })
}

/// Returns the focus handler that makes the focused card the tab stop.
pub(crate) fn on_focus(tab_stop: UseStateSetter<Option<ProcessId>>) -> Callback<FocusEvent> {
    Callback::from(move |event: FocusEvent| {
        if let Some(id) = card_of(&event).and_then(|card| process_of(&card)) {
            tab_stop.set(Some(id));
        }
    })
}

fn card_of(event: &Event) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest(".card").ok().flatten()
}

fn process_of(card: &Element) -> Option<ProcessId> {
    card.get_attribute("data-process")?.parse().ok().map(ProcessId)
}
