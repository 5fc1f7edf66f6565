//! The run on paper: the still picture of its stage, what is being told, and the link that opens it.

use crate::dialogs::{base, colours};
use crate::i18n::{Names, milliseconds, text};
use crate::store::Store;
use crate::store::settings::Theme;
use consistory_scene::Text;
use consistory_session::Session;
use consistory_session::export::Wording;
use consistory_session::still::{self, Colours};
use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement};

/// The sheet's id; the style sheet shows it on paper only.
const SHEET: &str = "still";
/// On the root element while there is a sheet: then nothing else is printed.
const MARK: &str = "data-still";

/// Lays the sheet out whenever somebody is about to print, as long as the page lasts.
pub(crate) fn listen(store: &Store) {
    let Some(window) = web_sys::window() else { return };
    let prepare = {
        let store = store.clone();
        move || {
            // Without it, the page is printed as it is.
            let _ = lay_out(&store);
        }
    };
    let before = prepare.clone();
    EventListener::new(&window, "beforeprint", move |_| before()).forget();
    EventListener::new(&window, "afterprint", |_| take_away()).forget();
    // Some frames are told only so that their page is printed.
    if let Ok(Some(paper)) = window.match_media("print") {
        let media = paper.clone();
        EventListener::new(&paper, "change", move |_| if media.matches() { prepare() } else { take_away() }).forget();
    }
}

fn document() -> Option<Document> {
    web_sys::window()?.document()
}

fn take_away() {
    let Some(document) = document() else { return };
    if let Some(sheet) = document.get_element_by_id(SHEET) {
        sheet.remove();
    }
    if let Some(root) = document.document_element() {
        // Removing an attribute fails for no name.
        let _ = root.remove_attribute(MARK);
    }
}

fn lay_out(store: &Store) -> Option<()> {
    take_away();
    let document = document()?;
    let sheet: HtmlElement = document.create_element("section").ok()?.unchecked_into();
    sheet.set_id(SHEET);
    document.body()?.append_child(&sheet).ok()?;
    // Paper is light, whatever the screen is; nobody sees the change.
    let root = document.document_element()?;
    root.set_attribute("data-theme", Theme::Light.tag()).ok()?;
    let colours = colours(&sheet);
    root.set_attribute("data-theme", store.settings().theme.tag()).ok()?;
    let colours = colours?;
    let language = store.settings().language;
    let (narrated, now, pictures) = store.read(|session| {
        let pictures = match session.as_contest() {
            None => vec![(None, still(store, session, &colours))],
            Some(contest) => {
                let runs = contest.entries().iter();
                runs.map(|run| (Some(run.name.clone()), still(store, &**run.session.borrow(), &colours))).collect()
            }
        };
        (session.story(), session.now(), pictures)
    });
    let add = |name: &str, text: &str, to: &Element| {
        let element = document.create_element(name).ok()?;
        element.set_text_content(Some(text));
        to.append_child(&element).ok()?;
        Some(element)
    };
    add("h1", &narrated.title.as_ref().map(|title| store.text(title)).unwrap_or_default(), &sheet)?;
    let told = narrated.until(now).last();
    let told = told.map(|line| store.text(&line.text)).unwrap_or_default();
    add("p", [milliseconds(language, now), told].join(" · ").trim_end_matches(" · "), &sheet)?;
    let row = add("div", "", &sheet)?;
    for (name, picture) in pictures {
        let figure = add("figure", "", &row)?;
        figure.set_inner_html(&picture);
        if let Some(name) = name {
            add("figcaption", &store.text(&name), &figure)?;
        }
    }
    let link = add("p", &[base(), store.link().unwrap_or_default()].concat(), &sheet)?;
    link.set_class_name("still-link");
    root.set_attribute(MARK, "").ok()
}

/// The stage of a run as it is now.
fn still(store: &Store, session: &dyn Session, colours: &Colours) -> String {
    let scene = session.scene();
    let cards = scene.cards.iter().map(|card| (card.id, card.name.clone()));
    let clients = scene.clients.iter().map(|client| (client.id, client.name.clone()));
    let names: Vec<_> = cards.chain(clients).collect();
    let names: &Names = &names;
    let language = store.settings().language;
    let name = |id| names.iter().find(|(of, _)| *of == id).map(|(_, name)| name.clone()).unwrap_or_default();
    let wording = Wording { sentence: &|of: &Text| text(language, names, of), name: &name };
    still::stage(&scene, session.now(), &wording, colours)
}
