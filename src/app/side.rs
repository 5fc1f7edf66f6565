//! The side panels: their titles, their contents and the tabs that switch between them.

use crate::panels::feed::Feed;
use crate::panels::story::Story;
use crate::store::{Drawer, Panel, Store, ViewChange};
use crate::ui::lazy::{LazyId, lazy};
use crate::ui::tabs::{TabRow, tabs};
use consistory_session::Selection;
use yew::prelude::*;

/// The tabs of the side panel.
const VIEWS: [Panel; 7] =
    [Panel::Log, Panel::Diagram, Panel::Messages, Panel::History, Panel::Rules, Panel::Compare, Panel::Parameters];

/// Returns the key of a panel's title.
fn panel_title(store: &Store, panel: Panel) -> &'static str {
    match panel {
        Panel::Story => "panel.story",
        Panel::Feed => "panel.events",
        Panel::Inspector => "panel.inspector",
        Panel::Log => store.read(|session| session.state_label()).unwrap_or("panel.log"),
        Panel::Diagram => "panel.diagram",
        Panel::Messages => "panel.messages",
        Panel::History => "panel.history",
        Panel::Compare => "panel.compare",
        Panel::Safety => "panel.safety",
        Panel::Parameters => "panel.dials",
        Panel::Rules => "panel.rules",
    }
}

/// Renders a panel's content.
pub(crate) fn panel_content(panel: Panel) -> Html {
    match panel {
        Panel::Story => html! { <Story /> },
        Panel::Feed => html! { <Feed /> },
        Panel::Inspector => lazy(LazyId::Inspector),
        Panel::Log => lazy(LazyId::Log),
        Panel::Diagram => lazy(LazyId::Diagram),
        Panel::History => lazy(LazyId::History),
        Panel::Compare => lazy(LazyId::Compare),
        Panel::Safety => lazy(LazyId::Checks),
        Panel::Messages => lazy(LazyId::MessageList),
        Panel::Parameters => lazy(LazyId::Parameters),
        Panel::Rules => lazy(LazyId::Rules),
    }
}

/// Renders tabs that switch between `panels`. Selecting a tab also opens `drawer`, if given. The caller must watch the
/// view.
pub(crate) fn panel_tabs(
    store: &Store,
    id: &'static str,
    label: &'static str,
    panels: &'static [Panel],
    drawer: Option<Drawer>,
) -> Html {
    let panel = store.read_view(|view| view.panel);
    // If the current panel is shown elsewhere, select the first tab.
    let selected = panels.iter().position(|tab| *tab == panel).unwrap_or(0);
    let titles = panels.iter().map(|tab| store.word(panel_title(store, *tab))).collect();
    let on_select = store.callback(move |store, position: usize| {
        if let Some(panel) = panels.get(position) {
            store.update_view(ViewChange::Panel(*panel));
            if drawer.is_some() {
                store.update_view(ViewChange::Drawer(drawer));
            }
        }
    });
    let row = TabRow { id, label: store.word(label), titles, selected };
    tabs(&row, &on_select, panel_content(panels[selected]))
}

/// The prefix of the element ids of the side panel's tabs.
const VIEWS_ID: &str = "views";

/// Where the side panel shows the inspector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum InspectorPosition {
    /// Nothing is selected.
    #[default]
    Hidden,
    /// At the top, where it is most visible.
    Above,
    /// Below the tab panel in which the selection was made, so that the clicked element does not move.
    Below,
}

impl InspectorPosition {
    /// Returns the position for a selection that has just been made.
    pub(crate) fn for_selection(selection: Option<Selection>) -> Self {
        let focused =
            || web_sys::window()?.document()?.active_element()?.closest(&format!("#{VIEWS_ID}-panel")).ok()?;
        match selection {
            None => Self::Hidden,
            Some(_) if focused().is_some() => Self::Below,
            Some(_) => Self::Above,
        }
    }
}

/// Renders the inspector, the tabbed panels and the checks.
pub(crate) fn side_panel(store: &Store, inspector: InspectorPosition) -> Html {
    let inspector_at =
        |slot: InspectorPosition| if slot == inspector { panel_content(Panel::Inspector) } else { Html::default() };
    html! {
        <>
            { inspector_at(InspectorPosition::Above) }
            { panel_tabs(store, VIEWS_ID, "panel.views", &VIEWS, None) }
            { inspector_at(InspectorPosition::Below) }
            { panel_content(Panel::Safety) }
        </>
    }
}
