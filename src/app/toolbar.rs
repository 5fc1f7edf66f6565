//! The row above the diagram: its settings on the left, and what acts on the run or opens a panel on the right.

use super::side::{panel_button, panel_menu};
use crate::store::{Dialog, Layout, Panel, ViewChange};
use crate::ui::elements::button;
use crate::ui::hooks::{Watch, use_store};
use consistory_session::Topics;
use yew::prelude::*;

/// The properties of [`Toolbar`].
#[derive(PartialEq, Properties)]
pub(super) struct ToolbarProps {
    /// The settings of the diagram, on the left side.
    #[prop_or_default]
    pub(super) children: Html,
}

/// The toolbar of a single run.
#[component]
pub(super) fn Toolbar(props: &ToolbarProps) -> Html {
    // The name of the log panel depends on the protocol.
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let is_phone = store.read_view(|view| view.layout) == Layout::Phone;
    let with_button: &[Panel] = if is_phone { &[] } else { &[Panel::Feed, Panel::Algorithm] };
    // An open side panel shows the details by itself.
    let offers_details = !is_phone && store.read_view(|view| view.selection.is_some() && !view.is_side_open);
    let dialog = |title, dialog| button(store, "button", title, store.action(ViewChange::Open(dialog)));
    html! {
        <section class="toolbar" aria-label={store.word("panel.toolbar")}>
            <div class="toolbar-settings">{ props.children.clone() }</div>
            if offers_details {
                { panel_button(store, Panel::Inspector) }
            }
            <div class="toolbar-actions">
                { dialog("header.request", Dialog::Request) }
                { dialog("header.faults", Dialog::Faults) }
            </div>
            <div class="toolbar-panels">
                for panel in with_button {
                    { panel_button(store, *panel) }
                }
                { panel_menu(store, if is_phone { "panel.tabs" } else { "header.more" }, with_button) }
            </div>
        </section>
    }
}
