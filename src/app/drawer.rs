//! The columns beside the cluster view, which become drawers in narrow layouts.

use super::side::{InspectorPosition, panel_content, side_panel};
use crate::browser::focus;
use crate::store::{Drawer, Layout, Panel, Store, ViewChange};
use crate::ui::elements::symbol_button;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::icons::{Icon, icon};
use consistory_session::Topics;
use web_sys::Element;
use yew::prelude::*;

fn focused() -> Option<Element> {
    web_sys::window()?.document()?.active_element()
}

#[derive(PartialEq, Properties)]
struct ColumnProps {
    drawer: Drawer,
    class: &'static str,
    /// The key of the accessible name.
    label: &'static str,
    children: Html,
}

/// A column in the wide layout. In narrower ones it is a drawer, which closes on Escape and then restores the focus.
#[component]
fn Column(props: &ColumnProps) -> Html {
    let store = &use_store(Watch::VIEW);
    let node = use_node_ref();
    let opener = use_mut_ref(|| None);
    let (is_drawer, is_chosen) =
        store.read_view(|view| (view.layout != Layout::Wide, view.drawer == Some(props.drawer)));

    use_effect_with((is_drawer && is_chosen, node.clone()), move |(is_open, node)| {
        if *is_open {
            opener.replace(focused());
            // The first child of a drawer is its close button.
            focus::set(node.cast().and_then(|drawer: Element| drawer.first_element_child()));
        } else {
            focus::set(opener.take());
        }
    });

    if is_drawer && !is_chosen {
        return Html::default();
    }
    let onkeydown = store.callback(move |store, event: KeyboardEvent| {
        if is_drawer && event.key() == "Escape" {
            event.stop_propagation();
            store.update_view(ViewChange::Drawer(None));
        }
    });
    html! {
        <aside
            ref={node}
            class={classes!("column", props.class, is_drawer.then_some("drawer"))}
            aria-label={store.word(props.label)}
            {onkeydown}
        >
            if is_drawer {
                { close_button(store) }
            }
            { props.children.clone() }
        </aside>
    }
}

fn close_button(store: &Store) -> Html {
    let close = store.action(ViewChange::Drawer(None));
    symbol_button(store, "button button-icon drawer-close", "panel.close", None, icon(Icon::Close), close)
}

/// The left column: narration and events.
#[component]
pub(crate) fn LeftPanel() -> Html {
    html! {
        <Column drawer={Drawer::Story} class="column-left" label="panel.left">
            { panel_content(Panel::Story) }
            { panel_content(Panel::Feed) }
        </Column>
    }
}

/// The right column: the inspector, the tabbed panels and the checks.
#[component]
pub(crate) fn RightPanel() -> Html {
    // The name of the first tab depends on the protocol.
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let inspector =
        *use_memo(store.read_view(|view| view.selection), |selection| InspectorPosition::for_selection(*selection));
    html! {
        <Column drawer={Drawer::Side} class="column-right" label="panel.right">{ side_panel(store, inspector) }</Column>
    }
}
