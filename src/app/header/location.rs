//! Shows the names of the open protocol and scenario. A click on a name opens a menu of the alternatives.

use crate::store::Store;
use crate::ui::lazy::{LazyId, lazy};
use crate::ui::menu::{MenuButton, menu_with};
use consistory_scene::{Text, text};
use consistory_session::gallery;
use consistory_session::scenario::CustomText;
use yew::prelude::*;

/// Returns the display names of the protocol and of the scenario or comparison.
fn names(store: &Store) -> [String; 2] {
    let (protocol, is_comparison) = store.read(|session| (session.protocol(), session.as_contest().is_some()));
    let protocol_item = gallery().iter().find(|item| item.protocol == protocol);
    let protocol = if is_comparison {
        store.word("header.side-by-side")
    } else {
        protocol_item.map_or_else(|| protocol.to_owned(), |item| store.text(&item.protocol_title))
    };
    let scenario = match scenario_title(store) {
        Some(title) => store.text(&title),
        None => store.word("header.own-run"),
    };
    [protocol, scenario]
}

/// Returns the title of the scenario or comparison, or `None` if the user has made the run and given it no title.
fn scenario_title(store: &Store) -> Option<Text> {
    // When the user views the run as one node, the page hides everything that this node does not know. The scenario's
    // title is hidden too, because it often names the fault.
    if let Some(viewer) = store.viewer()
        && !viewer.is_revealed
    {
        return Some(text!("stage.view-as", node = viewer.node));
    }
    let (scenario, is_comparison) = store.read(|session| (session.scenario(), session.as_contest().is_some()));
    if let Some(item) = gallery().iter().find(|item| Some(item.id) == scenario) {
        return Some(item.title.clone());
    }
    // A single run without a title falls back to its protocol's title, which the header already shows.
    let title = store.read(|session| session.story().title)?;
    let is_written_by_user = CustomText::is_custom(&title);
    (is_comparison || is_written_by_user).then_some(title)
}

/// Returns the document title.
pub(crate) fn title(store: &Store) -> String {
    let [protocol, scenario] = names(store);
    [scenario.as_str(), protocol.as_str(), "Consistory"].join(" – ")
}

/// Renders the two menus, whose items are loaded on demand.
pub(super) fn menus(store: &Store) -> Html {
    let [protocol, scenario] = names(store);
    let menu = |id, label_key, name: String, items| {
        let label = format!("{}: {name}", store.word(label_key));
        let button = MenuButton { id, title: Some(name), icon: None, label, class: "button-quiet" };
        // The menu's items need the store's "library", which is code that is downloaded on demand. The user is waiting
        // for the items, so the store shows a notice if the download fails.
        let is_awaited = true;
        let load_items = store.callback(move |store, _| store.request_library(is_awaited));
        menu_with(button, Some(load_items), lazy(items))
    };
    html! {
        <div class="location">
            <div class="location-protocol">
                { menu("protocol-menu", "header.choose-protocol", protocol, LazyId::ProtocolMenu) }
            </div>
            { menu("scenario-menu", "header.choose-scenario", scenario, LazyId::ScenarioMenu) }
        </div>
    }
}
