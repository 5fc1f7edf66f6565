//! The side panel: a column beside the cluster view, a drawer over it in a narrow window, and a bottom sheet on a phone.

mod panels;

pub(super) use panels::{panel_buttons, panel_menu};

use crate::browser::focus;
use crate::store::{Layout, Panel, View};
use crate::ui::elements::symbol_button;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::icons::{Icon, icon};
use crate::ui::lazy::{LazyId, lazy};
use consistory_session::Topics;
use gloo::utils::document;
use panels::{PanelStack, panel_title, tab_switch};
use web_sys::Element;
use yew::prelude::*;

/// The side panel. It stays mounted while it is closed, so that its panels keep their state.
#[component]
pub(crate) fn SidePanel() -> Html {
    // The name of the log panel depends on the protocol.
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let (layout, is_open) = store.read_view(|view| (view.layout, view.is_side_open));
    let panel = store.read_view(|view| view.panel);
    let has_selection = store.read_view(|view| view.selection.is_some());
    let node = use_node_ref();
    let is_drawer = layout == Layout::Medium && panel != Panel::Script;
    use_drawer_focus(&node, is_drawer && is_open);
    use_effect_with(has_selection, |_| _ = reveal_focused_row());

    let onkeydown = store.callback(move |store, event: KeyboardEvent| {
        let enclosing_menu = || event.target_dyn_into::<Element>()?.closest("[popover]").ok()?;
        if is_drawer && event.key() == "Escape" && enclosing_menu().is_none() {
            event.stop_propagation();
            store.choose_panel(None);
        }
    });
    let class = match layout {
        Layout::Medium if is_drawer => "side column drawer",
        Layout::Wide | Layout::Medium => "side column",
        Layout::Phone => "side sheet",
    };
    let close = store.callback(|store, _| store.choose_panel(None));
    // The details are below the panel, so that a clicked row does not move.
    let has_details = store.read_view(View::has_details) && panel != Panel::Inspector;
    html! {
        <aside ref={node} {class} hidden={!is_open} aria-label={store.word("panel.side")} {onkeydown}>
            <div class="side-bar">
                <span class="side-title">{ panel_title(store, panel) }</span>
                { symbol_button(store, "button button-icon button-quiet", "panel.close", None, icon(Icon::Close), close) }
            </div>
            { tab_switch(store, panel) }
            <PanelStack />
            if has_details {
                <div class="side-details">{ lazy(LazyId::Inspector) }</div>
            }
        </aside>
    }
}

/// Moves the focus into a drawer when it opens, and back when it closes.
#[hook]
fn use_drawer_focus(drawer: &NodeRef, is_open: bool) {
    let opener = use_mut_ref(|| None);
    use_effect_with((is_open, drawer.clone()), move |(is_open, drawer)| {
        if *is_open {
            let active = document().active_element();
            // A menu closes with the click on its item, so the focus has to return to the menu's button.
            let menu = active.as_ref().and_then(|active| active.closest(".menu-anchor").ok()?);
            opener.replace(menu.and_then(|menu| menu.first_element_child()).or(active));
            focus::set(drawer.cast().and_then(|drawer: Element| drawer.query_selector(".side-bar button").ok()?));
        } else {
            focus::set(opener.take());
        }
    });
}

/// Scrolls the active panel if the details, which take its lower half, have covered the row that was just selected.
fn reveal_focused_row() -> Option<()> {
    let row = document().active_element()?.closest(".side-panel button").ok()??;
    let panel = row.closest(".side-panel").ok()??;
    let covered = row.get_bounding_client_rect().bottom() - panel.get_bounding_client_rect().bottom();
    panel.scroll_by_with_x_and_y(0.0, covered.max(0.0));
    Some(())
}
