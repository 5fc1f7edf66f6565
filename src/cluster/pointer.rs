//! Handles mouse, pen and touch input in the cluster view.

use super::geometry::Plan;
use super::gesture::{Gesture, Outcome};
use super::menu::MenuTarget;
use super::renderer::{Renderer, mouse_place, reach};
use crate::browser::focus;
use crate::store::{Store, ViewChange};
use consistory_kernel::ProcessId;
use consistory_scene::layout::Point;
use consistory_session::{EditCommand, Selection};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, PointerEvent};
use yew::prelude::*;

/// The state that the pointer event handlers share.
pub(crate) struct Pointer {
    /// Receives edits and selections.
    pub(crate) store: Store,
    /// Hit-tests messages.
    pub(crate) renderer: Renderer,
    /// Hit-tests cards.
    pub(crate) plan: Rc<Plan>,
    /// The view's root element.
    pub(crate) root: NodeRef,
    /// The gesture in progress.
    pub(crate) gesture: UseStateHandle<Gesture>,
    /// Whether the partition button is on, so that any drag draws a line.
    pub(crate) divides: UseStateHandle<bool>,
    /// The pending long-press timer.
    pub(crate) rest: Rc<RefCell<Option<Timeout>>>,
    /// The target of the context menu.
    pub(crate) menu: UseStateHandle<Option<MenuTarget>>,
}

/// The duration of a long press, in milliseconds.
const REST_MS: u32 = 400;

/// A pointer event handler.
type OnPointer = Callback<PointerEvent>;

/// Returns the handlers for `pointerdown`, `pointermove`, `pointerup` and `pointercancel`.
pub(crate) fn callbacks(pointer: &Rc<Pointer>) -> (OnPointer, OnPointer, OnPointer, OnPointer) {
    let answer = |how: fn(&Pointer, &PointerEvent)| {
        let pointer = pointer.clone();
        Callback::from(move |event: PointerEvent| how(&pointer, &event))
    };
    let cancel = |pointer: &Pointer, _: &PointerEvent| pointer.gesture.set(Gesture::None);
    (answer(Pointer::down), answer(Pointer::hover), answer(Pointer::up), answer(cancel))
}

impl Pointer {
    /// Selects a message, or starts a gesture on a card or on the background.
    fn down(&self, event: &PointerEvent) {
        if !event.is_primary() {
            // A second finger starts a pinch zoom.
            self.gesture.set(Gesture::None);
            return;
        }
        let divides = *self.divides;
        if event.button() != 0 || is_on(event, if divides { "button" } else { CONTROLS }) {
            return;
        }
        let Some(stage) = self.root.cast::<HtmlElement>() else {
            return;
        };
        let point = mouse_place(&stage, event);
        let card = self.plan.card_at(point).filter(|_| !divides);
        let message = if card.is_none() && !divides { self.renderer.hit(point, reach(event)) } else { None };
        if event.pointer_type() == "touch" && !divides {
            let on = card.map(Selection::Process).or(message.map(Selection::Message));
            self.gesture.set(Gesture::Finger { on, start: point, holds: false });
            let gesture = self.gesture.clone();
            let rested = Timeout::new(REST_MS, move || gesture.set(gesture.rested()));
            self.rest.replace(Some(rested));
            return;
        }
        if let Some(message) = message {
            self.store.update_view(ViewChange::Select(Some(Selection::Message(message))));
            return;
        }
        self.gesture.set(match card {
            Some(id) => Gesture::Card { id, start: point, now: point },
            None => Gesture::Line { start: point, now: point },
        });
        // Without pointer capture, a drag just ends at the edge of the view.
        let _ = stage.set_pointer_capture(event.pointer_id());
    }

    /// Continues the gesture, or updates the hover state if there is none.
    fn hover(&self, event: &PointerEvent) {
        let Some(stage) = self.root.cast::<HtmlElement>() else {
            return;
        };
        let point = mouse_place(&stage, event);
        let held = *self.gesture;
        if held == Gesture::None {
            let card = self.plan.card_at(point);
            let message = if card.is_none() { self.renderer.hit(point, reach(event)) } else { None };
            let cursor = if message.is_some() { "pointer" } else { "" };
            // Only a mouse can hover.
            if event.pointer_type() == "mouse" {
                let pointed = card.map(Selection::Process).or(message.map(Selection::Message));
                self.store.update_view(ViewChange::Point(pointed));
            }
            // An empty value removes the property.
            let _ = stage.style().set_property("cursor", cursor);
        } else {
            self.gesture.set(held.moved(point));
        }
    }

    /// Ends the gesture and applies its outcome.
    fn up(&self, event: &PointerEvent) {
        let held = *self.gesture;
        self.gesture.set(Gesture::None);
        let Some(stage) = self.root.cast::<HtmlElement>() else {
            return;
        };
        let scene = self.store.read(|session| session.scene());
        let outcome = held.moved(mouse_place(&stage, event)).outcome(&self.plan, &scene);
        let place = Point { x: f64::from(event.client_x()), y: f64::from(event.client_y()) };
        // Drawing mode stays on after a line that was too short.
        if matches!(outcome, Outcome::Divide(_)) {
            self.divides.set(false);
        }
        self.let_go(outcome, place);
    }

    fn let_go(&self, outcome: Outcome, place: Point) {
        match outcome {
            Outcome::Nothing => {}
            Outcome::Click(id) => self.click(id),
            Outcome::Select(selection) => self.store.update_view(ViewChange::Select(selection)),
            Outcome::Link(a, b) => self.menu.set(Some(MenuTarget { node: a, other: Some(b), place })),
            Outcome::Divide(groups) if groups.len() < 2 => self.store.edit(EditCommand::Heal),
            Outcome::Divide(groups) => self.store.edit(EditCommand::Partition(groups)),
        }
    }

    fn click(&self, id: ProcessId) {
        self.store.update_view(ViewChange::Select(Some(Selection::Process(id))));
        let stage = self.root.cast::<Element>();
        let selector = format!("[data-process=\"{}\"]", id.0);
        focus::set(stage.and_then(|stage| stage.query_selector(&selector).ok().flatten()));
    }
}

/// Prevents scrolling while a finger holds something. The browser decides whether to scroll at the first move, so the
/// listeners must exist before the touch starts.
pub(crate) fn hold_page(stage: &Element, gesture: &UseStateHandle<Gesture>) -> [EventListener; 2] {
    // A long press would also open the browser's context menu.
    ["touchmove", "contextmenu"].map(|name| {
        let gesture = gesture.clone();
        EventListener::new_with_options(stage, name, EventListenerOptions::enable_prevent_default(), move |event| {
            // A handle retains every value that is read through it, so this long-lived one is read through a clone.
            if gesture.clone().holds() {
                event.prevent_default();
            }
        })
    })
}

/// Selects the elements that handle pointer events themselves.
const CONTROLS: &str = "button, a, input, select, .client, .message-toolbar, .stage-menu, .card-actions";

fn is_on(event: &PointerEvent, controls: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| target.closest(controls).ok().flatten().is_some())
}
