//! Form controls, and helpers that read their values from events.

use crate::store::Store;
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The button that a form is for, and the id of a sentence that says what it needs, if there is one. While it can do
/// nothing it keeps the focus all the same.
pub(crate) fn main_button(
    store: &Store,
    title: &'static str,
    enabled: bool,
    needs: Option<&'static str>,
    onclick: Callback<MouseEvent>,
) -> Html {
    let onclick = if enabled { onclick } else { Callback::noop() };
    let disabled = (!enabled).then_some("true");
    html! {
        <button type="button" class="button button-primary" aria-disabled={disabled} aria-describedby={needs} {onclick}>
            { store.word(title) }
        </button>
    }
}

/// The label of the field with that id; the class may be empty.
pub(crate) fn label(store: &Store, class: &'static str, field: &'static str, title: &'static str) -> Html {
    html! { <label {class} for={field}>{ store.word(title) }</label> }
}

/// A value that can be chosen, and its visible name.
pub(crate) type Choice = (String, String);

/// A list to choose from. It has an id where a label names it, and otherwise an accessible name of its own.
pub(crate) fn choices(
    id: Option<String>,
    name: Option<String>,
    list: Vec<Choice>,
    chosen: &str,
    onchange: Callback<Event>,
) -> Html {
    let option = |(value, shown): Choice| {
        let selected = value == chosen;
        html! { <option key={value.as_str()} {value} {selected}>{ shown }</option> }
    };
    // The attribute of an option counts only until the reader has chosen; after that it is the list's own property.
    html! {
        <select {id} class="select" aria-label={name.clone()} title={name} ~value={chosen.to_owned()} {onchange}>
            { for list.into_iter().map(option) }
        </select>
    }
}

/// What the field that an event comes from holds now.
pub(crate) fn entered(event: &Event) -> String {
    let Some(field) = event.target() else { return String::new() };
    if let Some(input) = field.dyn_ref::<HtmlInputElement>() {
        return input.value();
    }
    field.dyn_ref::<HtmlSelectElement>().map(HtmlSelectElement::value).unwrap_or_default()
}

/// Whether the box that an event comes from is ticked now.
pub(crate) fn is_ticked(event: &Event) -> bool {
    event.target_dyn_into::<HtmlInputElement>().is_some_and(|input| input.checked())
}
