//! The panels: what each is called and holds, and the tabs that choose among them.

use crate::panels::feed::Feed;
use crate::panels::story::Story;
use crate::store::{Drawer, Panel, Store, ViewChange};
use crate::ui::lazy::{LazyId, lazy};
use crate::ui::tabs::{TabRow, tabs};
use consistory_session::Selection;
use yew::prelude::*;

/// The views that the tabs of the side panel choose among.
const VIEWS: [Panel; 7] =
    [Panel::Log, Panel::Diagram, Panel::Messages, Panel::History, Panel::Rules, Panel::Compare, Panel::Parameters];

/// The visible name of a panel.
fn panel_word(store: &Store, panel: Panel) -> &'static str {
    match panel {
        Panel::Story => "panel.story",
        Panel::Feed => "panel.events",
        Panel::Inspector => "panel.inspector",
        Panel::Log => store.read(|session| session.held()).unwrap_or("panel.log"),
        Panel::Diagram => "panel.diagram",
        Panel::Messages => "panel.messages",
        Panel::History => "panel.history",
        Panel::Compare => "panel.compare",
        Panel::Safety => "panel.safety",
        Panel::Parameters => "panel.dials",
        Panel::Rules => "panel.rules",
    }
}

/// A panel's content.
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

/// Tabs that choose among panels, and open that drawer if there is one. Who draws them reads the view.
pub(crate) fn panel_tabs(
    store: &Store,
    id: &'static str,
    label: &'static str,
    panels: &'static [Panel],
    opened: Option<Drawer>,
) -> Html {
    let panel = store.read_view(|view| view.panel);
    // Panels that have a place of their own leave the tabs as they were at first.
    let selected = panels.iter().position(|tab| *tab == panel).unwrap_or(0);
    let titles = panels.iter().map(|tab| store.word(panel_word(store, *tab))).collect();
    let on_select = store.callback(move |store, position: usize| {
        if let Some(panel) = panels.get(position) {
            store.update_view(ViewChange::Panel(*panel));
            if opened.is_some() {
                store.update_view(ViewChange::Drawer(opened));
            }
        }
    });
    let row = TabRow { id, label: store.word(label), titles, selected };
    tabs(&row, &on_select, panel_content(panels[selected]))
}

/// What the tabs of the side panel are called in ids.
const VIEWS_ID: &str = "views";

/// Where the side panel says what is selected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Details {
    /// Nothing is.
    #[default]
    Nowhere,
    /// At the top, where they are seen.
    Above,
    /// Below the view in which it was selected: what somebody presses stays where it is.
    Below,
}

impl Details {
    /// Of a selection that has just been made.
    pub(crate) fn of(selection: Option<Selection>) -> Self {
        let focused =
            || web_sys::window()?.document()?.active_element()?.closest(&format!("#{VIEWS_ID}-panel")).ok()?;
        match selection {
            None => Self::Nowhere,
            Some(_) if focused().is_some() => Self::Below,
            Some(_) => Self::Above,
        }
    }
}

/// What is selected, one of the views, and the checks.
pub(crate) fn side_panel(store: &Store, details: Details) -> Html {
    let inspector_at = |here: Details| if here == details { panel_content(Panel::Inspector) } else { Html::default() };
    html! {
        <>
            { inspector_at(Details::Above) }
            { panel_tabs(store, VIEWS_ID, "panel.views", &VIEWS, None) }
            { inspector_at(Details::Below) }
            { panel_content(Panel::Safety) }
        </>
    }
}
