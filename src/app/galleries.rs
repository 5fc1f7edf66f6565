//! The contents of the header's menus: protocols, scenarios and comparisons.

use crate::browser::menus::show_if_open;
use crate::store::action::Action;
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::elements::{empty, row};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::menu::{item_words, menu_group, menu_item};
use consistory_session::contest::contests;
use consistory_session::{GalleryItem, Topics, family_of, gallery, summary_of};
use std::slice::from_ref;
use yew::prelude::*;

fn open_item(store: &Store, item: &GalleryItem) -> Callback<MouseEvent> {
    store.action(Action::Open(["#/p/", item.id].concat()))
}

/// Menu items for every protocol, and for the ways to compare protocols.
#[component]
pub(crate) fn ProtocolMenu() -> Html {
    let store = &use_store(Watch::topics(Topics::DIALS));
    let id = "protocol-menu";
    // The menu may have been opened before its items were loaded.
    use_effect_with(id, |id| show_if_open(id));
    let (protocol, is_contest) = store.read(|session| (session.protocol(), session.as_contest().is_some()));
    let mut first: Vec<&'static GalleryItem> = gallery().iter().collect();
    first.dedup_by_key(|item| item.protocol);
    let line = |item: &'static GalleryItem| {
        let summary = summary_of(item.protocol).map(|summary| store.text(&summary));
        let words = item_words(store.text(&item.protocol_title).into(), summary);
        menu_item(
            store,
            id,
            item.protocol,
            !is_contest && item.protocol == protocol,
            open_item(store, item),
            words,
            from_ref(&item.protocol),
        )
    };
    let mut lines = Vec::new();
    let words = item_words(store.word("header.guide").into(), Some(store.word("header.guide-says")));
    lines.push(menu_item(store, id, "guide", false, store.action(ViewChange::Open(Dialog::Guide)), words, &[]));
    for item in first {
        lines.extend(family_of(item.protocol).map(|family| menu_group(store, family)));
        lines.push(line(item));
    }
    lines.push(menu_group(store, "header.side-by-side"));
    let words = item_words(store.word("atlas.title").into(), Some(store.word("atlas.summary")));
    lines.push(menu_item(store, id, "atlas", false, store.action(ViewChange::Open(Dialog::Atlas)), words, &[]));
    let words = item_words(store.word("versus.open").into(), Some(store.word("versus.intro")));
    lines.push(menu_item(store, id, "own", false, store.action(ViewChange::Open(Dialog::Comparison)), words, &[]));
    row(lines)
}

/// Menu items for the scenarios of the current protocol, and for the comparisons.
#[component]
pub(crate) fn ScenarioMenu() -> Html {
    let store = &use_store(Watch::topics(Topics::DIALS));
    let id = "scenario-menu";
    // The menu may have been opened before its items were loaded.
    use_effect_with(id, |id| show_if_open(id));
    let (protocol, scenario, is_contest) =
        store.read(|session| (session.protocol(), session.scenario(), session.as_contest().is_some()));
    let line = |item: &'static GalleryItem| {
        let words = item_words(store.text(&item.title).into(), Some(store.text(&item.summary)));
        menu_item(
            store,
            id,
            item.id,
            Some(item.id) == scenario,
            open_item(store, item),
            words,
            from_ref(&item.protocol),
        )
    };
    let of_protocol = gallery().iter().filter(|item| !is_contest && item.protocol == protocol);
    let mut lines: Vec<Html> = of_protocol.map(line).collect();
    lines.push(menu_group(store, "header.side-by-side"));
    lines.extend(contests().map(|item| {
        let words = item_words(store.word(item.title).into(), Some(store.word(item.summary)));
        let open = store.action(Action::Open(["#/vs/", item.id].concat()));
        menu_item(store, id, item.id, is_contest && Some(item.id) == scenario, open, words, item.protocols)
    }));
    if lines.len() == 1 { empty(store, "header.scenarios-empty") } else { row(lines) }
}
