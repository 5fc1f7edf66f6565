//! Form controls, and helpers that read their values from events.

use super::hooks::state_setter;
use crate::browser::dropped;
use crate::store::Store;
use wasm_bindgen::JsCast;
use web_sys::{File, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Renders a form's primary button, which stays focusable while disabled. `described_by` is the id of a text that
/// explains what it requires.
pub(crate) fn primary_button(
    store: &Store,
    title: &'static str,
    enabled: bool,
    described_by: Option<&'static str>,
    onclick: Callback<MouseEvent>,
) -> Html {
    let onclick = if enabled { onclick } else { Callback::noop() };
    let disabled = (!enabled).then_some("true");
    html! {
        <button type="button" class="button button-primary" aria-disabled={disabled} aria-describedby={described_by} {onclick}>
            { store.word(title) }
        </button>
    }
}

/// Renders the label of the field with the id `field`. The class may be empty.
pub(crate) fn label(store: &Store, class: &'static str, field: &'static str, title: &'static str) -> Html {
    html! { <label {class} for={field}>{ store.word(title) }</label> }
}

/// An option's value and its display name.
pub(crate) type Choice = (String, String);

/// Renders a `<select>`. Pass `id` if a label refers to it, and otherwise `name` as its accessible name.
pub(crate) fn choices(
    id: Option<String>,
    name: Option<String>,
    list: Vec<Choice>,
    chosen: &str,
    onchange: Callback<Event>,
) -> Html {
    let option = |(value, text): Choice| {
        let selected = value == chosen;
        html! { <option key={value.as_str()} {value} {selected}>{ text }</option> }
    };
    // An option's `selected` attribute is ignored once the user has made a choice, so the `value` property is set too.
    html! {
        <select {id} class="select" aria-label={name.clone()} title={name} ~value={chosen.to_owned()} {onchange}>
            { for list.into_iter().map(option) }
        </select>
    }
}

/// Renders a `<select>` after its label.
pub(crate) fn labelled_choices(
    store: &Store,
    [id, title]: [&'static str; 2],
    list: Vec<Choice>,
    chosen: &str,
    onchange: Callback<Event>,
) -> Html {
    html! { <>{ label(store, "", id, title) }{ choices(Some(id.to_owned()), None, list, chosen, onchange) }</> }
}

/// Gives its text to a field that reports only `change`. With `value`, every render would erase what is being typed.
pub(crate) fn with_text(text: &str, mut field: Html) -> Html {
    if let Html::VTag(tag) = &mut field {
        std::rc::Rc::make_mut(tag).add_property("value", text);
    }
    field
}

/// Returns the `keydown` handler of a field that is submitted with Enter.
pub(crate) fn on_enter(submit: Callback<()>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            // Submitting may move the focus to a button, which this key would then press.
            event.prevent_default();
            submit.emit(());
        }
    })
}

/// Returns the files of the input that fired an event. It is cleared, so that an edited file can be chosen again.
pub(crate) fn take_files(event: &Event) -> Vec<File> {
    let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return Vec::new() };
    let files = input.files().as_ref().and_then(dropped::files_of);
    input.set_value("");
    files.unwrap_or_default()
}

/// Returns the value of the input or select that fired an event.
pub(crate) fn input_value(event: &Event) -> String {
    let Some(field) = event.target() else { return String::new() };
    if let Some(input) = field.dyn_ref::<HtmlInputElement>() {
        return input.value();
    }
    field.dyn_ref::<HtmlSelectElement>().map(HtmlSelectElement::value).unwrap_or_default()
}

/// Returns whether the checkbox that fired an event is checked.
pub(crate) fn is_checked(event: &Event) -> bool {
    event.target_dyn_into::<HtmlInputElement>().is_some_and(|input| input.checked())
}

/// Renders a labelled switch that shows and sets a state.
pub(crate) fn switch(store: &Store, title: &'static str, state: &UseStateHandle<bool>) -> Html {
    switch_with(store, None, title, **state, state_setter(state, |event| is_checked(&event)))
}

/// Renders a labelled switch whose value is kept elsewhere.
pub(crate) fn switch_with(
    store: &Store,
    id: Option<&'static str>,
    title: &'static str,
    checked: bool,
    onchange: Callback<Event>,
) -> Html {
    html! {
        <label class="switch">
            <input {id} type="checkbox" role="switch" {checked} {onchange} />
            <span>{ store.word(title) }</span>
        </label>
    }
}
