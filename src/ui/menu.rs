//! Dropdown menus as native popovers, which the browser positions, stacks and dismisses.

use super::icons::{Icon, icon};
use crate::store::Store;
use yew::prelude::*;

pub(crate) struct MenuButton {
    /// The popover's id, which its items use to close it.
    pub(crate) id: &'static str,
    /// The button's visible text.
    pub(crate) title: Option<String>,
    /// The icon before the text.
    pub(crate) icon: Option<Icon>,
    /// The accessible name of the button and the popover.
    pub(crate) label: String,
    /// An extra class for the button. May be empty.
    pub(crate) class: &'static str,
}

pub(crate) fn menu(button: MenuButton, content: Html) -> Html {
    menu_with(button, None, content)
}

/// Renders a button and its popover, with an optional click handler for the button.
pub(crate) fn menu_with(button: MenuButton, onclick: Option<Callback<MouseEvent>>, content: Html) -> Html {
    let MenuButton { id, title, label, .. } = button;
    let only_icon = title.is_none();
    html! {
        <div class="menu-anchor">
            <button
                type="button"
                class={classes!("button", only_icon.then_some("button-icon"), button.class)}
                popovertarget={id}
                aria-label={label.clone()}
                title={only_icon.then(|| label.clone())}
                {onclick}
            >
                if let Some(kind) = button.icon {
                    { icon(kind) }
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

/// Renders an item that closes the popover `menu` when clicked. `current` marks what the page is showing. Hovering or
/// focusing the item prefetches `protocols`.
pub(crate) fn menu_item(
    store: &Store,
    menu: &'static str,
    key: &str,
    current: bool,
    onclick: Callback<MouseEvent>,
    content: Html,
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
            { content }
        </button>
    }
}

/// Renders the heading of a group of items.
pub(crate) fn menu_group(store: &Store, key: &'static str) -> Html {
    let title = store.word(key);
    html! { <p {key} class="menu-group">{ title }</p> }
}

/// Renders an item's content: a title, and an optional summary below it.
pub(crate) fn item_content(title: Html, summary: Option<String>) -> Html {
    html! {
        <>
            <span class="menu-title">{ title }</span>
            if let Some(summary) = summary {
                <span class="menu-summary">{ summary }</span>
            }
        </>
    }
}
