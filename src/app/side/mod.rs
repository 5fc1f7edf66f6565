//! The side panel: a column beside the cluster view, a drawer over it in a narrow window, and a bottom sheet on a phone.

mod panels;

use crate::browser::focus;
use crate::store::{Layout, Panel, Store, ViewChange};
use crate::ui::elements::symbol_button;
use crate::ui::hooks::{IsShown, Watch, use_store};
use crate::ui::icons::{Icon, icon};
use crate::ui::lazy::{LazyId, lazy};
use consistory_session::Topics;
use panels::{PanelStack, use_tab_bar};
use web_sys::Element;
use yew::prelude::*;

/// The side panel. It stays mounted while it is closed, so that its panels keep their state.
#[component]
pub(crate) fn SidePanel() -> Html {
    // The name of the log tab depends on the protocol.
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let (layout, is_open) = store.read_view(|view| (view.layout, view.is_side_open));
    let node = use_node_ref();
    let is_drawer = layout == Layout::Medium;
    use_drawer_focus(&node, is_drawer && is_open);
    use_effect_with(store.read_view(|view| view.selection.is_some()), |_| {
        reveal_focused_row();
    });
    let (tab_bar, labelled_by) = use_tab_bar(store);

    let onkeydown = store.callback(move |store, event: KeyboardEvent| {
        let is_in_menu = || event.target_dyn_into::<Element>()?.closest("[popover]").ok()?;
        if is_drawer && event.key() == "Escape" && is_in_menu().is_none() {
            event.stop_propagation();
            store.update_view(ViewChange::SideOpen(false));
        }
    });
    let class = match layout {
        Layout::Wide => "side column",
        Layout::Medium => "side column drawer",
        Layout::Phone if is_open => "side sheet sheet-open",
        Layout::Phone => "side sheet",
    };
    // A closed sheet still shows its tabs.
    let hidden = !is_open && layout != Layout::Phone;
    html! {
        <aside ref={node} {class} {hidden} aria-label={store.word("panel.side")} {onkeydown}>
            <div class="side-bar">
                { tab_bar }
                { toggle(store, layout, is_open) }
            </div>
            <PanelStack {labelled_by} />
            if layout != Layout::Phone {
                <ContextProvider<IsShown> context={IsShown(is_open)}>{ footer(store) }</ContextProvider<IsShown>>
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
            opener.replace(web_sys::window().and_then(|window| window.document()?.active_element()));
            focus::set(drawer.cast().and_then(|drawer: Element| drawer.query_selector("[aria-selected=true]").ok()?));
        } else {
            focus::set(opener.take());
        }
    });
}

/// Scrolls the active panel if the details, which take its lower half, have covered the row that was just selected.
fn reveal_focused_row() -> Option<()> {
    let row = web_sys::window()?.document()?.active_element()?.closest(".side > .tab-panel button").ok()??;
    let panel = row.closest(".tab-panel").ok()??;
    let covered = row.get_bounding_client_rect().bottom() - panel.get_bounding_client_rect().bottom();
    panel.scroll_by_with_x_and_y(0.0, covered.max(0.0));
    Some(())
}

/// Renders the button that closes the drawer or toggles the sheet. A column's button is in the header.
fn toggle(store: &Store, layout: Layout, is_open: bool) -> Html {
    let onclick = store.action(ViewChange::SideOpen(!is_open));
    match layout {
        Layout::Wide => Html::default(),
        Layout::Medium => symbol_button(store, "side-button", "panel.close", None, icon(Icon::Close), onclick),
        Layout::Phone => {
            let title = if is_open { "panel.sheet-close" } else { "panel.sheet-open" };
            symbol_button(store, "side-button sheet-handle", title, Some(is_open), icon(Icon::Down), onclick)
        }
    }
}

/// Renders the details of the selection and the status of the properties, unless their own panel is active.
///
/// They are below the panel, so that a row that is clicked in it does not move. The pseudocode needs the whole height.
fn footer(store: &Store) -> Html {
    let (panel, has_selection) = store.read_view(|view| (view.panel, view.selection.is_some()));
    html! {
        <>
            if has_selection && !matches!(panel, Panel::Inspector | Panel::Algorithm) {
                <div class="side-details">{ lazy(LazyId::Inspector) }</div>
            }
            <div class="side-status" hidden={panel == Panel::Safety}>{ lazy(LazyId::CheckStatus) }</div>
        </>
    }
}
