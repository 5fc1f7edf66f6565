//! The contents of the header's menus: protocols, scenarios and comparisons.

use crate::browser::menus::show_if_open;
use crate::store::action::Action;
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::elements::{empty, row};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::menu::{item_content, menu_group, menu_item};
use consistory_session::comparison::{comparisons, indistinguishable_pairs};
use consistory_session::{GalleryItem, Topics, family_of, gallery, scenarios_of, summary_of};
use std::slice::from_ref;
use yew::prelude::*;

fn open_item(store: &Store, item: &GalleryItem) -> Callback<MouseEvent> {
    store.action(Action::Open(["#/p/", item.id].concat()))
}

/// Menu items for every protocol, and for the ways to compare protocols.
#[component]
pub(crate) fn ProtocolMenu() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let id = "protocol-menu";
    // The menu may have been opened before its items were loaded.
    use_effect_with(id, |id| show_if_open(id));
    let (protocol, is_comparison) = store.read(|session| (session.protocol(), session.as_contest().is_some()));
    let mut protocols: Vec<&'static GalleryItem> = gallery().iter().collect();
    protocols.dedup_by_key(|item| item.protocol);
    let render_item = |item: &'static GalleryItem| {
        let summary = summary_of(item.protocol).map(|summary| store.text(&summary));
        let content = item_content(store.text(&item.protocol_title).into(), summary);
        let is_current = !is_comparison && item.protocol == protocol;
        menu_item(store, id, item.protocol, is_current, open_item(store, item), content, from_ref(&item.protocol))
    };
    let dialog_item = |key, title, summary, dialog| {
        let content = item_content(store.word(title).into(), Some(store.word(summary)));
        menu_item(store, id, key, false, store.action(ViewChange::Open(dialog)), content, &[])
    };
    let mut items = vec![dialog_item("guide", "header.guide", "header.guide-says", Dialog::Guide)];
    for item in protocols.iter().filter_map(|item| scenarios_of(item.protocol).next()) {
        items.extend(family_of(item.protocol).map(|family| menu_group(store, family)));
        items.push(render_item(item));
    }
    items.push(menu_group(store, "header.side-by-side"));
    items.push(dialog_item("atlas", "atlas.title", "atlas.summary", Dialog::Atlas));
    items.push(dialog_item("own", "versus.open", "versus.intro", Dialog::Comparison));
    row(items)
}

/// Menu items for the scenarios of the current protocol, and for the comparisons that include it.
#[component]
pub(crate) fn ScenarioMenu() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let id = "scenario-menu";
    // The menu may have been opened before its items were loaded.
    use_effect_with(id, |id| show_if_open(id));
    let (protocol, scenario, is_comparison) =
        store.read(|session| (session.protocol(), session.scenario(), session.as_contest().is_some()));
    let render_item = |item: &'static GalleryItem| {
        let content = item_content(store.text(&item.title).into(), Some(store.text(&item.summary)));
        let is_current = Some(item.id) == scenario && !store.hides_cluster();
        menu_item(store, id, item.id, is_current, open_item(store, item), content, from_ref(&item.protocol))
    };
    let scenarios = scenarios_of(protocol).filter(|_| !is_comparison);
    let mut items: Vec<Html> = scenarios.map(render_item).collect();
    items.push(menu_group(store, "header.side-by-side"));
    let related = comparisons().chain(indistinguishable_pairs());
    let related = related.filter(|item| is_comparison || item.protocols.contains(&protocol));
    let scenario_count = items.len();
    items.extend(related.map(|item| {
        let content = item_content(store.word(item.title).into(), Some(store.word(item.summary)));
        let open = store.action(Action::Open(["#/vs/", item.id].concat()));
        menu_item(store, id, item.id, is_comparison && Some(item.id) == scenario, open, content, item.protocols)
    }));
    if items.len() == scenario_count {
        // The heading has no items.
        items.pop();
    }
    if items.is_empty() { empty(store, "header.scenarios-empty") } else { row(items) }
}
