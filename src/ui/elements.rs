//! Small pieces of markup that several components share.

use crate::store::Store;
use consistory_scene::Tone;
use yew::prelude::*;
use yew::virtual_dom::VList;

/// A button that shows a word, whose key tells it from its neighbours.
pub(crate) fn button(store: &Store, class: &'static str, title: &'static str, onclick: Callback<MouseEvent>) -> Html {
    sentence_button(class, title, store.word(title), onclick)
}

/// A button that shows a sentence.
pub(crate) fn sentence_button(
    class: &'static str,
    key: &'static str,
    sentence: String,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! { <button {key} type="button" {class} {onclick}>{ sentence }</button> }
}

/// A button that shows only a symbol; its word is said, and shown where the pointer rests. It may open and close
/// something, and then says whether that is open.
pub(crate) fn symbol_button(
    store: &Store,
    class: &'static str,
    title: &'static str,
    expanded: Option<bool>,
    symbol: Html,
    onclick: Callback<MouseEvent>,
) -> Html {
    let title = store.word(title);
    // No key: its word may change with what it does, and it keeps the focus then.
    html! {
        <button
            type="button"
            {class}
            aria-label={title.clone()}
            {title}
            aria-expanded={expanded.map(aria_bool)}
            {onclick}
        >
            { symbol }
        </button>
    }
}

/// A line of a list that is a button: pressed or not where it selects, with a title where it does something else.
pub(crate) fn line_button(
    class: &'static str,
    title: Option<String>,
    pressed: Option<bool>,
    content: Html,
    onclick: Callback<MouseEvent>,
) -> Html {
    listed_button(class, title, pressed, true, content, onclick)
}

/// The same in a list that grows with the run: Tab reaches one line, and the arrow keys the others (see `app::shortcuts`).
pub(crate) fn listed_button(
    class: &'static str,
    title: Option<String>,
    pressed: Option<bool>,
    is_stop: bool,
    content: Html,
    onclick: Callback<MouseEvent>,
) -> Html {
    let tabindex = (!is_stop).then_some("-1");
    html! {
        <button type="button" {class} {title} {tabindex} aria-pressed={pressed.map(aria_bool)} {onclick}>{ content }</button>
    }
}

/// Says why there is nothing.
pub(crate) fn empty(store: &Store, why: &'static str) -> Html {
    html! { <p class="empty">{ store.word(why) }</p> }
}

/// A heading inside a panel.
pub(crate) fn subtitle(store: &Store, title: &'static str) -> Html {
    html! { <h3 class="panel-subtitle">{ store.word(title) }</h3> }
}

/// Pieces one after the other; those that come and go have keys.
pub(crate) fn row(pieces: Vec<Html>) -> Html {
    VList::from(pieces).into()
}

/// The class that gives an element the colours of a tone: `--tone`, `--tone-ink` and `--tone-wash`.
pub(crate) fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Neutral => "tone-neutral",
        Tone::Muted => "tone-muted",
        Tone::Epoch(0) => "tone-epoch-0",
        Tone::Epoch(1) => "tone-epoch-1",
        Tone::Epoch(2) => "tone-epoch-2",
        Tone::Epoch(3) => "tone-epoch-3",
        Tone::Epoch(4) => "tone-epoch-4",
        Tone::Epoch(_) => "tone-epoch-5",
        Tone::Good => "tone-good",
        Tone::Bad => "tone-bad",
        Tone::Warning => "tone-warning",
        Tone::Client => "tone-client",
    }
}

/// Formats the value of a boolean ARIA attribute.
pub(crate) fn aria_bool(value: bool) -> &'static str {
    if value { "true" } else { "false" }
}
