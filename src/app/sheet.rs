//! The phone's bottom sheet, which has a tab for every panel and slides over the cluster view.

use super::side::panel_tabs;
use crate::store::{Drawer, Panel, ViewChange};
use crate::ui::elements::symbol_button;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::icons::{Icon, icon};
use consistory_session::Topics;
use yew::prelude::*;

/// The tabs, in the order in which a new user needs them.
const TABS: [Panel; 11] = [
    Panel::Story,
    Panel::Feed,
    Panel::Inspector,
    Panel::Log,
    Panel::Diagram,
    Panel::Messages,
    Panel::History,
    Panel::Compare,
    Panel::Safety,
    Panel::Rules,
    Panel::Parameters,
];

/// The phone's bottom sheet. Collapsed, it shows the tabs and the first lines; expanded, it covers half of the cluster view.
#[component]
pub(crate) fn BottomSheet() -> Html {
    // The name of the log tab depends on the protocol.
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let is_open = store.read_view(|view| view.drawer == Some(Drawer::Sheet));
    let toggle = store.action(ViewChange::Drawer((!is_open).then_some(Drawer::Sheet)));
    let title = if is_open { "panel.sheet-close" } else { "panel.sheet-open" };
    html! {
        <aside class={if is_open { "sheet sheet-open" } else { "sheet" }} aria-label={store.word("panel.sheet")}>
            { symbol_button(store, "sheet-handle", title, Some(is_open), icon(Icon::Down), toggle) }
            { panel_tabs(store, "sheet", "panel.sheet", &TABS, Some(Drawer::Sheet)) }
        </aside>
    }
}
