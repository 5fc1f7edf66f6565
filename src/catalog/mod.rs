//! The catalog: a search field above either its results or a list of everything that the page offers.
//!
//! It is shown over the open run. Its entries are ordinary links, and the page closes it when it has opened their run.

mod address;
mod overview;
mod results;
mod thumbnail;
mod tools;

pub(crate) use thumbnail::Thumbnail;

use crate::browser::focus;
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::form::input_value;
use crate::ui::hooks::{Watch, state_setter, use_store};
use address::use_address;
use overview::Overview;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The catalog.
#[component]
pub(crate) fn Catalog() -> Html {
    let store = &use_store(Watch::VIEW);
    let typed = store.read_view(|view| view.typed_query.clone());
    let query = use_state_eq(|| typed.clone().unwrap_or_else(address::query));
    let (root, field) = (use_node_ref(), use_node_ref());
    let save_query = use_address(store, &query);
    results::use_prepared_index();
    use_effect_with(typed, {
        let (store, query, field) = (store.clone(), query.setter(), field.clone());
        move |typed| {
            if typed.is_some() {
                take_over_typing(&store, &query, &field);
            }
        }
    });

    let oninput = state_setter(&query, |event: InputEvent| input_value(&event));
    let clear = Callback::from({
        let (query, field) = (query.setter(), field.clone());
        move |_| {
            query.set(String::new());
            focus::set(field.cast());
        }
    });
    let onkeydown = Callback::from({
        let root = root.clone();
        move |event: KeyboardEvent| {
            if root.cast().and_then(|root| handle_key(&root, &event)).is_some() {
                event.prevent_default();
            }
        }
    });
    let is_searching = !query.trim().is_empty();
    let (status, list) = if is_searching { results::render(store, &query, clear) } else { Default::default() };
    html! {
        <div ref={root} class="catalog" onclick={save_query} {onkeydown}>
            <div class="catalog-search" role="search">
                <input
                    ref={field}
                    type="search"
                    class="input"
                    value={(*query).clone()}
                    aria-label={store.word("catalog.field")}
                    placeholder={store.word("catalog.examples")}
                    autocomplete="off"
                    autocapitalize="none"
                    spellcheck="false"
                    enterkeyhint="go"
                    {oninput}
                />
            </div>
            <p class="catalog-status" role="status">{ status }</p>
            <div>{ list }</div>
            <div hidden={is_searching}><Overview /></div>
        </div>
    }
}

/// Focuses the field, and gives it what the user has typed while it was being downloaded.
fn take_over_typing(store: &Store, query: &UseStateSetter<String>, field: &NodeRef) {
    let typed = store.read_view(|view| view.typed_query.clone()).unwrap_or_default();
    store.update_view(ViewChange::Open(Dialog::Catalog));
    let Some(field) = field.cast::<HtmlInputElement>() else { return };
    focus::set(Some(field.clone().into()));
    if typed.is_empty() {
        field.select();
    } else {
        // Setting the value puts the caret at its end.
        field.set_value("");
        field.set_value(&typed);
        query.set(typed);
    }
}

/// Moves the focus between the field and the results, and opens the first result on Enter. Returns `None` for other keys.
fn handle_key(root: &Element, event: &KeyboardEvent) -> Option<()> {
    // An input method uses these keys to choose its candidates. Safari ends the composition first, but sets this code.
    const COMPOSING: u32 = 229;
    if event.is_composing() || event.key_code() == COMPOSING {
        return None;
    }
    let stops = root.query_selector_all("input, .hit").ok()?;
    let stop = |index: u32| stops.get(index)?.dyn_into::<HtmlElement>().ok();
    let target = event.target_dyn_into::<HtmlElement>();
    let current = (0..stops.length()).find(|index| stop(*index) == target);
    match (event.key().as_str(), current) {
        ("ArrowDown", Some(current)) => stop(current + 1)?.focus().ok(),
        ("ArrowUp", Some(current)) => stop(current.checked_sub(1)?)?.focus().ok(),
        ("Enter", Some(0)) => stop(1).map(|first| first.click()),
        _ => None,
    }
}
