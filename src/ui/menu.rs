//! A button that opens a popover below it: the browser places, closes and stacks it.

use super::icons::{Icon, icon};
use crate::store::Store;
use yew::prelude::*;

/// A button with a popover.
pub(crate) struct MenuButton {
    /// The popover's id; buttons inside name it to close it.
    pub(crate) id: &'static str,
    /// The visible word of the button.
    pub(crate) title: Option<String>,
    /// The icon before the word.
    pub(crate) icon: Option<Icon>,
    /// What the button and the popover are called, where that differs from the word.
    pub(crate) label: String,
    /// One more class of the button, if not empty.
    pub(crate) class: &'static str,
}

/// A button with a popover, and what that holds.
pub(crate) fn menu(of: MenuButton, content: Html) -> Html {
    menu_with(of, None, content)
}

/// The same, which does something besides when the button is pressed.
pub(crate) fn menu_with(of: MenuButton, onclick: Option<Callback<MouseEvent>>, content: Html) -> Html {
    let MenuButton { id, title, label, .. } = of;
    let only_icon = title.is_none();
    html! {
        <div class="menu-anchor">
            <button
                type="button"
                class={classes!("button", only_icon.then_some("button-icon"), of.class)}
                popovertarget={id}
                aria-label={label.clone()}
                title={only_icon.then(|| label.clone())}
                {onclick}
            >
                if let Some(shown) = of.icon {
                    { icon(shown) }
                }
                if let Some(title) = title {
                    <span>{ title }</span>
                    { icon(Icon::Down) }
                }
            </button>
            <div {id} class="menu" popover="auto" role="group" aria-label={label}>{ content }</div>
        </div>
    }
}

/// A line of a menu, which closes the popover `menu`; `current` if it is what the page shows now. What it takes to open
/// `protocols` is fetched as soon as somebody points at it.
pub(crate) fn menu_item(
    store: &Store,
    menu: &'static str,
    key: &str,
    current: bool,
    onclick: Callback<MouseEvent>,
    words: Html,
    protocols: &'static [&'static str],
) -> Html {
    let loader = store.loader();
    let onpointerenter = Callback::from(move |_: PointerEvent| loader.prefetch_on_hover(protocols));
    let onfocus = Callback::from(move |_: FocusEvent| loader.prefetch_on_hover(protocols));
    html! {
        <button
            {key}
            type="button"
            class="menu-item"
            popovertarget={menu}
            popovertargetaction="hide"
            aria-current={current.then_some("true")}
            {onclick}
            {onpointerenter}
            {onfocus}
        >
            { words }
        </button>
    }
}

/// The heading of lines that belong together.
pub(crate) fn menu_group(store: &Store, key: &'static str) -> Html {
    let title = store.word(key);
    html! { <p {key} class="menu-group">{ title }</p> }
}

/// The words of a menu's line: a title, and a sentence below it.
pub(crate) fn item_words(title: Html, summary: Option<String>) -> Html {
    html! {
        <>
            <span class="menu-title">{ title }</span>
            if let Some(summary) = summary {
                <span class="menu-summary">{ summary }</span>
            }
        </>
    }
}
