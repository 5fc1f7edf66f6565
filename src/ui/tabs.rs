//! Tabs with the keyboard behaviour of the ARIA tabs pattern.

use super::elements::aria_bool;
use crate::browser::focus;
use web_sys::Element;
use yew::prelude::*;

/// A tab list and its selection.
pub(crate) struct TabRow {
    /// The prefix of the element ids.
    pub(crate) id: &'static str,
    /// The accessible name of the tab list.
    pub(crate) label: String,
    pub(crate) titles: Vec<String>,
    /// The index of the selected tab.
    pub(crate) selected: usize,
}

/// Returns the index of the tab that a key selects.
fn index_for_key(key: &str, selected: usize, count: usize) -> Option<usize> {
    match key {
        "ArrowRight" => Some((selected + 1) % count),
        "ArrowLeft" => Some((selected + count - 1) % count),
        "Home" => Some(0),
        "End" => Some(count - 1),
        _ => None,
    }
}

/// Returns the tab at `position` in the tab list that received the event.
fn tab_at(event: &KeyboardEvent, position: usize) -> Option<Element> {
    let list = event.target_dyn_into::<Element>()?.closest("[role=tablist]").ok()??;
    list.children().item(u32::try_from(position).ok()?)
}

fn select_by_key(row: &TabRow, on_select: &Callback<usize>) -> Callback<KeyboardEvent> {
    let on_select = on_select.clone();
    let selected = row.selected;
    let count = row.titles.len().max(1);
    Callback::from(move |event: KeyboardEvent| {
        let Some(next) = index_for_key(&event.key(), selected, count) else { return };
        event.prevent_default();
        // Keep the global shortcuts from also stepping through events.
        event.stop_propagation();
        on_select.emit(next);
        focus::set(tab_at(&event, next));
    })
}

/// Renders the tabs and the selected panel, which is created anew whenever another tab is selected. Arrow keys, Home and
/// End select a tab, and `on_select` receives its index.
pub(crate) fn tabs(row: &TabRow, on_select: &Callback<usize>, panel: Html) -> Html {
    let tab_id = |position: usize| format!("{}-tab-{position}", row.id);
    let panel_id = format!("{}-panel", row.id);
    let list = html! {
        <div key="list" class="tab-list" role="tablist" aria-label={row.label.clone()} onkeydown={select_by_key(row, on_select)}>
            for (position, title) in row.titles.iter().enumerate() {
                <button
                    key={position}
                    type="button"
                    role="tab"
                    class="tab"
                    id={tab_id(position)}
                    aria-selected={aria_bool(position == row.selected)}
                    aria-controls={(position == row.selected).then(|| panel_id.clone())}
                    tabindex={if position == row.selected { "0" } else { "-1" }}
                    onclick={on_select.reform(move |_: MouseEvent| position)}
                >
                    { title.clone() }
                </button>
            }
        </div>
    };
    html! {
        <div class="tabs">
            { list }
            <div key={row.selected} id={panel_id} class="tab-panel" role="tabpanel" aria-labelledby={tab_id(row.selected)} tabindex="0">
                { panel }
            </div>
        </div>
    }
}
