//! A read-only text field with a button that copies it to the clipboard.

use crate::ui::form::label;
use crate::ui::hooks::{Watch, use_store};
use gloo::utils::{document, window};
use js_sys::Reflect;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Writes to the clipboard. Returns `false` if the browser or the embedding page forbids it.
async fn write(text: String) -> bool {
    let navigator = window().navigator();
    // An insecure context has no clipboard, and calling it would throw.
    let is_available =
        Reflect::get(&navigator, &JsValue::from_str("clipboard")).is_ok_and(|clipboard| !clipboard.is_undefined());
    is_available && JsFuture::from(navigator.clipboard().write_text(&text)).await.is_ok()
}

/// Selects all text in the field with the given id.
fn select(id: &str) {
    let Some(field) = document().get_element_by_id(id) else { return };
    if let Some(field) = field.dyn_ref::<HtmlInputElement>() {
        field.select();
    } else if let Some(field) = field.dyn_ref::<HtmlTextAreaElement>() {
        field.select();
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct CopyFieldProps {
    pub(crate) id: &'static str,
    /// The key of the label.
    pub(crate) label: &'static str,
    /// The key of the button's label.
    #[prop_or("share.copy-link")]
    pub(crate) button: &'static str,
    /// The note below the field.
    #[prop_or_default]
    pub(crate) note: String,
    /// The number of lines. A single line is rendered as an `<input>`.
    #[prop_or(1)]
    pub(crate) rows: u32,
    /// Whether the button is the dialog's primary action.
    #[prop_or_default]
    pub(crate) primary: bool,
    /// The text to copy.
    pub(crate) value: String,
}

/// A read-only field with a copy button. The result of copying is shown below it.
#[component]
pub(crate) fn CopyField(props: &CopyFieldProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    // The key of the message about the last attempt to copy.
    let outcome = use_state_eq(|| None);
    let &CopyFieldProps { id, ref note, rows, primary, .. } = props;
    let value = AttrValue::from(props.value.clone());
    let onclick = {
        let (outcome, value) = (outcome.clone(), value.clone());
        Callback::from(move |_: MouseEvent| {
            let (outcome, value) = (outcome.clone(), value.to_string());
            spawn_local(async move {
                let copied = write(value).await;
                if !copied {
                    // The user can then copy the text by hand.
                    select(id);
                }
                outcome.set(Some(if copied { "dialog.copied" } else { "dialog.copy-failed" }));
            });
        })
    };
    let onfocus = Callback::from(move |_: FocusEvent| select(id));
    let status = outcome.map(|key| store.word(key));
    html! {
        <div class="copy">
            { label(store, "copy-label", id, props.label) }
            <div class={if rows == 1 { "copy-line" } else { "copy-block" }}>
                if rows == 1 {
                    <input {id} class="input copy-field" readonly=true {value} {onfocus} />
                } else {
                    <textarea {id} class="input copy-field" readonly=true rows={rows.to_string()} {value} {onfocus} spellcheck="false" />
                }
                <button type="button" class={classes!("button", primary.then_some("button-primary"))} autofocus={primary} {onclick}>
                    { store.word(props.button) }
                </button>
            </div>
            <p class="note">
                <span>{ note }</span>
                <span role="status" class="copy-said">{ status }</span>
            </p>
        </div>
    }
}
