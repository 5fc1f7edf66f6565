//! Small pieces of markup that several components share.

use crate::store::{Dialog, Store, ViewChange};
use consistory_scene::{Rect, Tone};
use yew::prelude::*;
use yew::virtual_dom::VList;

/// Renders a button labelled with the string of `title`, which is also its element key.
pub(crate) fn button(store: &Store, class: &'static str, title: &'static str, onclick: Callback<MouseEvent>) -> Html {
    text_button(class, title, store.word(title), onclick)
}

/// Renders a button with an already formatted label.
pub(crate) fn text_button(
    class: &'static str,
    key: &'static str,
    label: String,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! { <button {key} type="button" {class} {onclick}>{ label }</button> }
}

/// Renders a button that shows whether its choice applies.
pub(crate) fn toggle_button(class: &'static str, label: String, is_on: bool, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {class} aria-pressed={aria_bool(is_on)} {onclick}>{ label }</button> }
}

/// Renders a button that opens a dialog.
pub(crate) fn dialog_button(store: &Store, class: &'static str, title: &'static str, dialog: Dialog) -> Html {
    button(store, class, title, store.action(ViewChange::Open(dialog)))
}

/// Renders a link within the page. A plain click calls `onclick`. A click with a modifier key is left to the browser.
pub(crate) fn page_link(
    class: &'static str,
    href: String,
    is_current: bool,
    content: Html,
    onclick: Callback<MouseEvent>,
) -> Html {
    let onclick = Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key()) {
            event.prevent_default();
            onclick.emit(event);
        }
    });
    html! { <a {class} {href} aria-current={is_current.then_some("true")} {onclick}>{ content }</a> }
}

/// Renders a button that shows only a symbol, with `title` as its accessible name and tooltip. `expanded` is set if it
/// toggles a container.
pub(crate) fn symbol_button(
    store: &Store,
    class: &'static str,
    title: &'static str,
    expanded: Option<bool>,
    symbol: Html,
    onclick: Callback<MouseEvent>,
) -> Html {
    let title = store.word(title);
    // No key: the title may change with the state, and the button must keep the focus.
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

/// Renders a list row as a button. A row that selects has `pressed`; a row that does something else has a `title`.
pub(crate) fn row_button(
    class: &'static str,
    title: Option<String>,
    pressed: Option<bool>,
    content: Html,
    onclick: Callback<MouseEvent>,
) -> Html {
    roving_row_button(class, title, pressed, true, content, onclick)
}

/// Renders a row of a long list as a button. Only rows with `is_tab_stop` are in the tab order; `app::shortcuts`
/// handles the arrow keys.
pub(crate) fn roving_row_button(
    class: &'static str,
    title: Option<String>,
    pressed: Option<bool>,
    is_tab_stop: bool,
    content: Html,
    onclick: Callback<MouseEvent>,
) -> Html {
    let tabindex = (!is_tab_stop).then_some("-1");
    html! {
        <button type="button" {class} {title} {tabindex} aria-pressed={pressed.map(aria_bool)} {onclick}>{ content }</button>
    }
}

/// Renders a text whose technical terms show their definitions. It is plain until the library has been loaded, so the
/// caller must watch the view.
pub(crate) fn with_terms(store: &Store, text: String) -> Html {
    match store.library() {
        Some(library) => (library.mark_terms)(store, &text),
        None => text.into(),
    }
}

/// Renders an empty-state message.
pub(crate) fn empty(store: &Store, key: &'static str) -> Html {
    html! { <p class="empty">{ store.word(key) }</p> }
}

/// Renders a heading inside a panel.
pub(crate) fn subtitle(store: &Store, title: &'static str) -> Html {
    html! { <h3 class="panel-subtitle">{ store.word(title) }</h3> }
}

/// Renders content that scrolls sideways, also with the keyboard. `title` is its accessible name.
pub(crate) fn scroll_region(store: &Store, title: &'static str, content: Html) -> Html {
    html! { <div class="scroll-x" tabindex="0" role="region" aria-label={store.word(title)}>{ content }</div> }
}

/// Renders a table in a [`scroll_region`]. `body` has its `<tbody>` elements.
pub(crate) fn scrolling_table(
    store: &Store,
    class: &'static str,
    title: &'static str,
    headings: Vec<String>,
    body: Html,
) -> Html {
    scroll_region(store, title, html! { <table {class}>{ table_head(headings) }{ body }</table> })
}

/// Renders the headings of a table's columns.
pub(crate) fn table_head(headings: Vec<String>) -> Html {
    html! { <thead><tr>for heading in headings { <th scope="col">{ heading }</th> }</tr></thead> }
}

/// Concatenates nodes into a fragment. Nodes that come and go need keys.
pub(crate) fn row(nodes: Vec<Html>) -> Html {
    VList::from(nodes).into()
}

/// Returns the class that sets a tone's colours: `--tone`, `--tone-ink` and `--tone-wash`.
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

/// Returns the inline style that positions an element at `rect`.
pub(crate) fn style_of(rect: Rect) -> String {
    let left = rect.left();
    let top = rect.top();
    let width = rect.width;
    let height = rect.height;
    // A transform would create a stacking context, and the element's overflowing children could not rise above the
    // canvas.
    format!("left:{left:.1}px;top:{top:.1}px;width:{width:.1}px;height:{height:.1}px")
}
