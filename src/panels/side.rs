//! The panels: what each is called and holds, and the tabs that choose among them.

use super::feed::Feed;
use super::story::Story;
use super::tabs::{TabRow, tabs};
use crate::later::{Piece, later};
use crate::part::{Page, part};
use crate::store::{Drawer, Panel, ViewChange};
use consistory_session::Selection;
use yew::prelude::*;

/// The views that the tabs of the side panel choose among.
const VIEWS: [Panel; 7] =
    [Panel::Log, Panel::Diagram, Panel::Messages, Panel::History, Panel::Rules, Panel::Compare, Panel::Dials];

/// The visible name of a panel.
fn panel_word(page: &Page, panel: Panel) -> &'static str {
    match panel {
        Panel::Story => "panel.story",
        Panel::Feed => "panel.events",
        Panel::Inspector => "panel.inspector",
        Panel::Log => page.read(|session| session.held()).unwrap_or("panel.log"),
        Panel::Diagram => "panel.diagram",
        Panel::Messages => "panel.messages",
        Panel::History => "panel.history",
        Panel::Compare => "panel.compare",
        Panel::Safety => "panel.safety",
        Panel::Dials => "panel.dials",
        Panel::Rules => "panel.rules",
    }
}

/// A panel's content.
pub(crate) fn panel_content(page: &Page, panel: Panel) -> Html {
    match panel {
        Panel::Story => part(page, "story", |_| Box::new(Story::default())),
        Panel::Feed => part(page, "feed", |page| Box::new(Feed::new(page))),
        Panel::Inspector => later(page, Piece::Inspector),
        Panel::Log => later(page, Piece::Log),
        Panel::Diagram => later(page, Piece::Diagram),
        Panel::History => later(page, Piece::History),
        Panel::Compare => later(page, Piece::Compare),
        Panel::Safety => later(page, Piece::Checks),
        Panel::Messages => later(page, Piece::Flights),
        Panel::Dials => later(page, Piece::Dials),
        Panel::Rules => later(page, Piece::Rules),
    }
}

/// Tabs that choose among panels, and open that drawer if there is one. Who draws them reads the view.
pub(crate) fn panel_tabs(
    page: &Page,
    id: &'static str,
    label: &'static str,
    panels: &'static [Panel],
    opened: Option<Drawer>,
) -> Html {
    let panel = page.look(|view| view.panel);
    // Panels that have a place of their own leave the tabs as they were at first.
    let selected = panels.iter().position(|tab| *tab == panel).unwrap_or(0);
    let titles = panels.iter().map(|tab| page.word(panel_word(page, *tab))).collect();
    let store = page.store().clone();
    let on_select = Callback::from(move |position: usize| {
        if let Some(panel) = panels.get(position) {
            store.change(ViewChange::Panel(*panel));
            if opened.is_some() {
                store.change(ViewChange::Drawer(opened));
            }
        }
    });
    let row = TabRow { id, label: page.word(label), titles, selected };
    tabs(&row, &on_select, panel_content(page, panels[selected]))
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
pub(crate) fn side_panel(page: &Page, details: Details) -> Html {
    let when = |here: Details| if here == details { panel_content(page, Panel::Inspector) } else { Html::default() };
    html! {
        <>
            { when(Details::Above) }
            { panel_tabs(page, VIEWS_ID, "panel.views", &VIEWS, None) }
            { when(Details::Below) }
            { panel_content(page, Panel::Safety) }
        </>
    }
}
