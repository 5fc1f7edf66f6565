//! The card with a term's definition. It opens on hover, on a click or tap, and with Enter or Space.

use super::{TERM, terms};
use crate::browser::{focus, url};
use crate::store::Store;
use crate::ui::hooks::{Watch, use_store};
use consistory_catalog::Term;
use consistory_session::Topics;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::timers::callback::Timeout;
use gloo::utils::document;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Selects the card.
const CARD: &str = ".definition";
/// How long the pointer must rest on a term, or be away from it and the card, in milliseconds.
const HOVER_MS: u32 = 300;
/// The least distance between the card and the window's edge, in pixels.
const MARGIN: f64 = 8.0;

/// The term whose card is open.
#[derive(Clone, PartialEq)]
struct Open {
    /// The marked text. The walkthrough may replace it while the card is open.
    anchor: Element,
    id: String,
    /// The anchor's top edge in the window when the card opened.
    top: f64,
    /// Whether the card has the focus and stays open when the pointer leaves.
    is_pinned: bool,
}

/// Opens and closes the card in response to the document's events, which also come from articles that Yew does not render.
struct Controller {
    open: RefCell<Option<Open>>,
    hover_timer: Cell<Option<Timeout>>,
    render: UseStateSetter<Option<Open>>,
}

fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}

impl Controller {
    fn show(&self, anchor: Option<Element>, is_pinned: bool) {
        self.hover_timer.take();
        let open = anchor.and_then(|anchor| {
            let id = anchor.get_attribute("data-term")?;
            let top = anchor.get_bounding_client_rect().top();
            Some(Open { anchor, id, top, is_pinned })
        });
        if self.open.replace(open.clone()) != open {
            self.render.set(open);
        }
    }

    fn pinned_anchor(&self) -> Option<Element> {
        self.open.borrow().as_ref().filter(|open| open.is_pinned).map(|open| open.anchor.clone())
    }

    fn on_pointer_over(self: &Rc<Self>, event: &Event) {
        let is_touch = event.dyn_ref::<PointerEvent>().is_some_and(|event| event.pointer_type() == "touch");
        let anchor = closest(event, TERM);
        self.hover_timer.take();
        let is_unchanged = closest(event, CARD).is_some() || anchor.is_none() && self.open.borrow().is_none();
        if !is_touch && !is_unchanged && self.pinned_anchor().is_none() {
            let this = Rc::downgrade(self);
            let show = move || _ = this.upgrade().inspect(|this| this.show(anchor, false));
            self.hover_timer.set(Some(Timeout::new(HOVER_MS, show)));
        }
    }

    fn on_click(self: &Rc<Self>, event: &Event) {
        if closest(event, CARD).is_none() {
            self.show(closest(event, TERM).filter(|anchor| self.pinned_anchor().as_ref() != Some(anchor)), true);
        }
    }

    /// Closes the card when something else is pressed.
    fn on_outside(self: &Rc<Self>, event: &Event) {
        if closest(event, CARD).or_else(|| closest(event, TERM)).is_none() {
            self.show(None, false);
        }
    }

    /// Closes the card if its term has moved. The event may be that of a scroll which ended before the card opened.
    fn on_scroll(self: &Rc<Self>, _: &Event) {
        let has_moved = |open: &Open| (open.anchor.get_bounding_client_rect().top() - open.top).abs() >= 1.0;
        if self.open.borrow().as_ref().is_some_and(has_moved) {
            self.show(None, false);
        }
    }

    fn on_key(self: &Rc<Self>, event: &Event) {
        let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
        // The card is at the end of the document, so tabbing out of it must lead back to its term.
        let edge = if key.shift_key() { ".definition, .definition a:first-child" } else { ".definition a:last-child" };
        let is_at_edge = || key.target_dyn_into::<Element>().is_some_and(|target| target.matches(edge) == Ok(true));
        match key.key().as_str() {
            "Enter" | " " if closest(event, TERM).is_some() => self.show(closest(event, TERM), true),
            "Escape" if self.open.borrow().is_some() => self.close_and_return(),
            "Tab" if is_at_edge() => self.close_and_return(),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    }

    fn close_and_return(&self) {
        focus::set(self.pinned_anchor());
        self.show(None, false);
    }

    fn listen(self: &Rc<Self>) -> [EventListener; 5] {
        type Handler = fn(&Rc<Controller>, &Event);
        let handlers: [(&str, Handler); 5] = [
            ("pointerover", Self::on_pointer_over),
            ("pointerdown", Self::on_outside),
            ("click", Self::on_click),
            ("scroll", Self::on_scroll),
            ("keydown", Self::on_key),
        ];
        handlers.map(|(name, handler)| {
            let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: name != "keydown" };
            let this = self.clone();
            EventListener::new_with_options(&document(), name, options, move |event| handler(&this, event))
        })
    }
}

/// The definition of the term that the user points at, with a link to a run that shows it.
#[component]
pub(crate) fn Definition() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let open = use_state(|| None);
    let card = use_node_ref();
    let controller =
        use_memo((), |()| Controller { open: RefCell::default(), hover_timer: Cell::default(), render: open.setter() });
    // The card's links open another run or a dialog.
    use_effect_with((store.run_id(), store.read_view(|view| view.dialog)), {
        let controller = controller.clone();
        move |_| controller.show(None, false)
    });
    use_effect_with((), move |()| {
        let listeners = controller.listen();
        // Terms are marked before this component is mounted, so the pointer may already rest on one.
        controller.show(document().query_selector(&[TERM, ":hover"].concat()).ok().flatten(), false);
        move || drop(listeners)
    });
    use_effect_with(((*open).clone(), card.clone()), |(open, card)| {
        if let Some((open, card)) = open.as_ref().zip(card.cast::<HtmlElement>()) {
            place(&card, &open.anchor);
            focus::set(open.is_pinned.then(|| card.into()));
        }
    });
    let term = open.as_ref().and_then(|open| terms(store.language()).iter().find(|term| term.id == open.id));
    term.map(|term| content(store, term, card)).unwrap_or_default()
}

fn content(store: &Store, term: &Term, card: NodeRef) -> Html {
    let link = |title, fragment: &str| {
        // An embed stays on the run that its host has chosen.
        let is_embedded = store.settings().embedded;
        let href = if is_embedded { url::full_page(fragment) } else { url::href(fragment) };
        html! { <a {href} target={is_embedded.then_some("_blank")} rel="noopener">{ store.word(title) }</a> }
    };
    html! {
        <div ref={card} class="definition" role="dialog" tabindex="-1" aria-label={term.name} aria-describedby="definition">
            <strong>{ term.name }</strong>
            <p id="definition">{ term.definition }</p>
            <p class="definition-links">
                { link("glossary.show", term.address) }
                { link("glossary.related", &url::catalog(term.name)) }
            </p>
        </div>
    }
}

/// Puts the card below its term, or above it if there is no room, and within the window.
fn place(card: &HtmlElement, anchor: &Element) -> Option<()> {
    let root = card.owner_document()?.document_element()?;
    let term = anchor.get_bounding_client_rect();
    let size = card.get_bounding_client_rect();
    let fits_below = term.bottom() + size.height() + MARGIN <= f64::from(root.client_height());
    let top = if fits_below { term.bottom() } else { term.top() - size.height() };
    let left = term.left().min(f64::from(root.client_width()) - size.width() - MARGIN);
    card.style().set_property("top", &format!("{:.0}px", top.max(MARGIN))).ok()?;
    card.style().set_property("left", &format!("{:.0}px", left.max(MARGIN))).ok()
}
