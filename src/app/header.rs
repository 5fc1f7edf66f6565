//! The header: the current protocol and scenario, navigation menus and page-wide commands.

use crate::browser::url::{CODE, COURSE, LAB};
use crate::store::action::Action;
use crate::store::settings::{SettingChange, Theme};
use crate::store::{Dialog, Layout, Store, ViewChange};
use crate::ui::elements::{button, row, symbol_button};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::icons::{Icon, icon, icon_button};
use crate::ui::lazy::{LazyId, lazy};
use crate::ui::menu::{MenuButton, item_content, menu, menu_item, menu_with};
use consistory_session::scenario::CustomText;
use consistory_session::words::Language;
use consistory_session::{GalleryItem, Topics, gallery};
use yew::prelude::*;

/// The gallery and the current position in it.
struct Location {
    items: &'static [GalleryItem],
    protocol: &'static str,
    scenario: Option<&'static str>,
    /// Whether a comparison is open.
    is_comparison: bool,
}

impl Location {
    fn read(store: &Store) -> Self {
        store.read(|session| Self {
            items: gallery(),
            protocol: session.protocol(),
            scenario: session.scenario(),
            is_comparison: session.as_contest().is_some(),
        })
    }

    /// Returns the gallery item that the run started from.
    fn current(&self) -> Option<&'static GalleryItem> {
        self.items.iter().find(|item| Some(item.id) == self.scenario)
    }
}

/// Returns the display names of the protocol and of the scenario or comparison.
fn names(store: &Store, location: &Location) -> [String; 2] {
    let protocol = location.items.iter().find(|item| item.protocol == location.protocol);
    let protocol = match protocol {
        _ if location.is_comparison => store.word("header.side-by-side"),
        Some(item) => store.text(&item.protocol_title),
        None => location.protocol.to_owned(),
    };
    let title = match location.current() {
        Some(item) => Some(item.title.clone()),
        None => store
            .read(|session| session.story().title)
            .filter(|title| location.is_comparison || CustomText::is_custom(title)),
    };
    [protocol, title.map_or_else(|| store.word("header.own-run"), |title| store.text(&title))]
}

/// Returns the document title.
pub(crate) fn title(store: &Store) -> String {
    let [protocol, scenario] = names(store, &Location::read(store));
    [scenario.as_str(), protocol.as_str(), "Consistory"].join(" – ")
}

fn breadcrumb(store: &Store, [protocol, scenario]: [String; 2]) -> Html {
    html! {
        <nav class="breadcrumb" aria-label={store.word("header.breadcrumb")}>
            <ol>
                <li>{ protocol }</li>
                <li aria-current="page">{ scenario }</li>
            </ol>
        </nav>
    }
}

/// Renders a gallery menu with lazily loaded items. In layouts without a breadcrumb, its button shows `name`.
fn gallery_menu(store: &Store, lazy_id: LazyId, name: Option<String>) -> Html {
    let (id, title, label, class) = match lazy_id {
        LazyId::ProtocolMenu => ("protocol-menu", "header.protocol", "header.choose-protocol", "button-name"),
        _ => ("scenario-menu", "header.scenario", "header.choose-scenario", "button-name button-sentence"),
    };
    let label = store.word(label);
    let button = match name {
        Some(name) => {
            let label = [name.as_str(), label.as_str()].join(": ");
            MenuButton { id, title: Some(name), icon: None, label, class }
        }
        None => MenuButton { id, title: Some(store.word(title)), icon: None, label, class: "" },
    };
    menu_with(button, Some(store.callback(|store, _| store.request_library(true))), lazy(lazy_id))
}

/// A header command, which opens a dialog or the course, or switches the language.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Entry {
    Catalog,
    Course,
    Lab,
    Code,
    Faults,
    Request,
    Embed,
    Share,
    Help,
    Language,
}

impl Entry {
    fn title(self) -> &'static str {
        match self {
            Self::Catalog => "header.catalog",
            Self::Course => "header.course",
            Self::Code => "header.code",
            Self::Lab => "header.lab",
            Self::Faults => "header.faults",
            Self::Request => "header.request",
            Self::Embed => "header.embed",
            Self::Share => "header.share",
            Self::Help => "header.help",
            Self::Language => "header.language",
        }
    }

    fn onclick(self, store: &Store) -> Callback<MouseEvent> {
        let dialog = match self {
            Self::Catalog => Dialog::Catalog,
            Self::Course => return store.action(Action::Open(COURSE.to_owned())),
            Self::Code => return store.action(Action::Open(CODE.to_owned())),
            Self::Lab => return store.action(ViewChange::Lab(LAB.to_owned())),
            Self::Faults => Dialog::Faults,
            Self::Request => Dialog::Request,
            Self::Embed => Dialog::Embed,
            Self::Share => Dialog::Share,
            Self::Help => Dialog::Help,
            Self::Language => {
                let other = match store.language() {
                    Language::English => Language::Chinese,
                    Language::Chinese => Language::English,
                };
                return store.action(SettingChange::Language(other));
            }
        };
        store.action(ViewChange::Open(dialog))
    }
}

fn entry_button(store: &Store, entry: Entry) -> Html {
    let (title, onclick) = (entry.title(), entry.onclick(store));
    if entry == Entry::Language {
        return html! {
            <button
                key={title}
                type="button"
                class="button"
                lang={store.word("header.language-tag")}
                aria-label={store.word("header.language-label")}
                {onclick}
            >
                { store.word(title) }
            </button>
        };
    }
    let class = if entry == Entry::Share { "button button-primary" } else { "button" };
    button(store, class, title, onclick)
}

fn more_menu(store: &Store, entries: &[Entry]) -> Html {
    let id = "more-menu";
    let button = MenuButton { id, title: None, icon: Some(Icon::More), label: store.word("header.more"), class: "" };
    let item =
        |title, onclick| menu_item(store, id, title, false, onclick, item_content(store.word(title).into(), None), &[]);
    let (_, theme, next) = theme(store);
    let theme = item(theme, store.action(SettingChange::Theme(next)));
    menu(button, row(entries.iter().map(|entry| item(entry.title(), entry.onclick(store))).chain([theme]).collect()))
}

fn help_button(store: &Store) -> Html {
    let (title, onclick) = (Entry::Help.title(), Entry::Help.onclick(store));
    let symbol = html! { <span aria-hidden="true">{ "?" }</span> };
    symbol_button(store, "button button-icon", title, None, symbol, onclick)
}

/// Renders the buttons that open the catalog, which has the search, and the course. A narrow window has room for only one.
fn catalog_buttons(store: &Store, layout: Layout) -> Html {
    if layout != Layout::Wide {
        return icon_button(store, Icon::Browse, "header.browse", Entry::Catalog.onclick(store));
    }
    let course = button(store, "button header-course", Entry::Course.title(), Entry::Course.onclick(store));
    html! {
        <>
            <button type="button" class="button" title={store.word("header.search")} onclick={Entry::Catalog.onclick(store)}>
                { icon(Icon::Search) }
                <span>{ store.word(Entry::Catalog.title()) }</span>
            </button>
            { course }
        </>
    }
}

/// Returns the current theme's icon and title key, and the next theme in the cycle.
fn theme(store: &Store) -> (Icon, &'static str, Theme) {
    match store.settings().theme {
        Theme::Auto => (Icon::Auto, "header.theme-auto", Theme::Light),
        Theme::Light => (Icon::Light, "header.theme-light", Theme::Dark),
        Theme::Dark => (Icon::Dark, "header.theme-dark", Theme::Auto),
    }
}

/// Renders the theme and help buttons.
fn page_buttons(store: &Store) -> Html {
    let (symbol, title, next) = theme(store);
    row(vec![icon_button(store, symbol, title, store.action(SettingChange::Theme(next))), help_button(store)])
}

/// Renders the commands that a first visit needs as buttons, as far as they fit, and the others in a menu.
fn commands(store: &Store, layout: Layout, is_comparison: bool) -> Html {
    use Entry::{Catalog, Code, Course, Embed, Faults, Help, Lab, Language, Request, Share};
    let (buttons, overflow): (&[Entry], &[Entry]) = match layout {
        Layout::Wide => (&[Faults, Request, Share, Language], &[Lab, Code, Course, Embed, Help]),
        Layout::Medium => (&[Faults, Request, Share], &[Lab, Code, Course, Embed, Catalog, Help, Language]),
        Layout::Phone => (&[], &[Share, Faults, Request, Lab, Code, Embed, Course, Catalog, Help, Language]),
    };
    // A comparison has its own fault controls next to the runs.
    let is_offered = |entry: &&Entry| !is_comparison || **entry != Faults;
    let overflow: Vec<Entry> = overflow.iter().filter(is_offered).copied().collect();
    html! {
        <>
            for entry in buttons.iter().filter(is_offered) {
                { entry_button(store, *entry) }
            }
            { more_menu(store, &overflow) }
        </>
    }
}

/// Renders the button that opens and closes the side panel.
fn side_button(store: &Store) -> Html {
    let is_open = store.read_view(|view| view.is_side_open);
    let toggle = store.action(ViewChange::SideOpen(!is_open));
    symbol_button(store, "button button-icon", "panel.side", Some(is_open), icon(Icon::SidePanel), toggle)
}

/// Renders the link to the first scenario.
fn brand(store: &Store) -> Html {
    let onclick = store.callback(move |store, event: MouseEvent| {
        event.prevent_default();
        store.open("");
    });
    html! { <a class="brand" href="./" aria-label={store.word("header.home")} {onclick}>{ "Consistory" }</a> }
}

/// Renders the product's name and the way to the course, for which a phone's header has no room.
pub(crate) fn phone_title(store: &Store) -> Html {
    html! {
        <div class="welcome-title">
            <strong>{ "Consistory" }</strong>
            { button(store, "button button-small", Entry::Course.title(), Entry::Course.onclick(store)) }
        </div>
    }
}

/// Renders a header that has `navigation` instead of the menus and commands of a run.
pub(crate) fn plain_header(store: &Store, navigation: Html, has_side_panel: bool) -> Html {
    let is_phone = store.read_view(|view| view.layout) == Layout::Phone;
    html! {
        <header class="header">
            { brand(store) }
            { navigation }
            <span class="header-space"></span>
            { entry_button(store, Entry::Catalog) }
            { entry_button(store, Entry::Language) }
            { if is_phone { more_menu(store, &[Entry::Help]) } else { page_buttons(store) } }
            if has_side_panel {
                { side_button(store) }
            }
        </header>
    }
}

/// The page header.
#[component]
pub(crate) fn Header() -> Html {
    // The header depends only on which run is open, and opening a run notifies every topic.
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let layout = store.read_view(|view| view.layout);
    let location = Location::read(store);
    let names = names(store, &location);
    let (breadcrumb_names, [protocol, scenario]) =
        if layout == Layout::Wide { (Some(names), [None, None]) } else { (None, names.map(Some)) };
    // A comparison has no side panel, and a phone's sheet has its own handle.
    let has_side_button = layout != Layout::Phone && !location.is_comparison;
    html! {
        <header class="header">
            { brand(store) }
            if let Some(names) = breadcrumb_names {
                { breadcrumb(store, names) }
            }
            { gallery_menu(store, LazyId::ProtocolMenu, protocol) }
            { gallery_menu(store, LazyId::ScenarioMenu, scenario) }
            { catalog_buttons(store, layout) }
            <span class="header-space"></span>
            { commands(store, layout, location.is_comparison) }
            if has_side_button {
                { side_button(store) }
            }
        </header>
    }
}
