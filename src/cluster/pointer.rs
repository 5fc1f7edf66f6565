//! Handles mouse, pen and touch input in the cluster view.

use super::diagram::selection_of;
use super::gesture::{Gesture, GestureOutcome, Lasso};
use super::lanes::LaneGesture;
use super::renderer::{Renderer, hit_radius, pointer_position};
use crate::browser::focus;
use crate::store::{Store, ViewChange};
use consistory_kernel::{Edit, MessageId, ProcessId};
use consistory_scene::figure::{Figure, Layout, Target};
use consistory_scene::layout::Point;
use consistory_session::{EditCommand, Selection};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::{Element, HtmlElement, PointerEvent};
use yew::prelude::*;

/// The state that the pointer event handlers share.
pub(crate) struct Pointer {
    /// Receives edits and selections.
    pub(crate) store: Store,
    /// Hit-tests messages.
    pub(crate) renderer: Renderer,
    /// Hit-tests cards.
    pub(crate) layout: Rc<Layout>,
    /// Hit-tests lanes.
    pub(crate) figure: Rc<Figure>,
    /// The view's root element.
    pub(crate) root: NodeRef,
    /// The gesture in progress.
    pub(crate) gesture: UseStateHandle<Gesture>,
    /// The path of the gesture, if that is a line.
    pub(crate) lasso: Rc<RefCell<Lasso>>,
    /// Whether the partition button is on, so that any drag draws a line.
    pub(crate) is_drawing: UseStateHandle<bool>,
    /// The pending long-press timer.
    pub(crate) long_press: Rc<RefCell<Option<Timeout>>>,
}

/// The duration of a long press, in milliseconds.
const LONG_PRESS_MS: u32 = 400;

/// A pointer event handler.
type OnPointer = Callback<PointerEvent>;

/// Returns the handlers for `pointerdown`, `pointermove`, `pointerup` and `pointercancel`.
pub(crate) fn callbacks(pointer: &Rc<Pointer>) -> (OnPointer, OnPointer, OnPointer, OnPointer) {
    let handler = |handle: fn(&Pointer, &PointerEvent)| {
        let pointer = pointer.clone();
        Callback::from(move |event: PointerEvent| handle(&pointer, &event))
    };
    let cancel = |pointer: &Pointer, _: &PointerEvent| pointer.gesture.set(Gesture::None);
    (handler(Pointer::on_down), handler(Pointer::on_move), handler(Pointer::on_up), handler(cancel))
}

impl Pointer {
    /// Selects a message, or starts a gesture on a card or on the background.
    fn on_down(&self, event: &PointerEvent) {
        self.lasso.take();
        if !event.is_primary() {
            // A second finger starts a pinch zoom.
            self.gesture.set(Gesture::None);
            return;
        }
        let is_drawing = *self.is_drawing;
        if event.button() != 0 || is_on(event, if is_drawing { "button" } else { CONTROLS }) {
            return;
        }
        let Some(view) = self.root.cast::<HtmlElement>() else { return };
        let point = pointer_position(&view, event);
        let message = if is_drawing { None } else { self.message_at(point, event) };
        let card = if is_drawing || message.is_some() { None } else { self.layout.card_at(point) };
        if event.pointer_type() == "touch" && !is_drawing {
            let on = card.map(Selection::Process).or(message.map(Selection::Message));
            // In an embed, a swipe over a card must scroll the host's page.
            let holds = card.is_some() && self.store.is_full_page();
            self.gesture.set(Gesture::Finger { on, start: point, holds });
            let gesture = self.gesture.clone();
            let long_pressed = Timeout::new(LONG_PRESS_MS, move || gesture.set(gesture.long_pressed()));
            self.long_press.replace(Some(long_pressed));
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
        let _ = view.set_pointer_capture(event.pointer_id());
    }

    /// Returns the message at a point. On a card, only a direct hit counts.
    fn message_at(&self, point: Point, event: &PointerEvent) -> Option<MessageId> {
        self.renderer.hit(point, if self.layout.card_at(point).is_some() { 0.0 } else { hit_radius(event) })
    }

    /// Returns the process and the items at a point.
    fn targets_at(&self, point: Point) -> Vec<Target> {
        let processes =
            self.layout.boxes().filter(|(_, rect)| rect.contains(point)).map(|(id, _)| Target::Process(*id));
        processes.chain(self.figure.items_at(point).map(|item| Target::Item(item.key.clone()))).collect()
    }

    /// Continues the gesture, or updates the hover state if there is none.
    fn on_move(&self, event: &PointerEvent) {
        let Some(view) = self.root.cast::<HtmlElement>() else { return };
        let point = pointer_position(&view, event);
        let gesture = *self.gesture;
        if gesture == Gesture::None {
            let message = self.message_at(point, event);
            let is_on_lane = self.figure.drawing.controls.iter().any(|lane| lane.area.contains(point));
            let cursor = match message {
                Some(_) => "pointer",
                None if is_on_lane => "crosshair",
                None => "",
            };
            // Only a mouse can hover.
            if event.pointer_type() == "mouse" {
                let hovered = message.map(Selection::Message).or(self.layout.card_at(point).map(Selection::Process));
                self.store.update_view(ViewChange::Point(hovered));
                let targets = match message {
                    Some(id) => vec![Target::Message(id)],
                    None => self.targets_at(point),
                };
                self.store.pointing().point_at_element(targets);
            }
            // An empty value removes the property.
            let _ = view.style().set_property("cursor", cursor);
        } else {
            let moved = gesture.moved(point);
            if let Gesture::Line { start, now } = moved {
                self.lasso.borrow_mut().extend(start, now);
            }
            self.gesture.set(moved);
        }
    }

    /// Ends the gesture and applies its outcome.
    fn on_up(&self, event: &PointerEvent) {
        let gesture = *self.gesture;
        self.gesture.set(Gesture::None);
        let Some(view) = self.root.cast::<HtmlElement>() else { return };
        let point = pointer_position(&view, event);
        let gesture = gesture.moved(point);
        if let Some(lane) = LaneGesture::of(&self.figure.drawing.controls, gesture)
            && !*self.is_drawing
        {
            if let Some(statement) = lane.statement {
                self.store.edit(EditCommand::Statement(statement.to_owned()));
            }
            return;
        }
        let scene = self.store.read(|session| session.scene());
        let outcome = self.lasso.take().outcome(&self.layout).unwrap_or_else(|| gesture.outcome(&self.layout, &scene));
        // Drawing mode stays on after a line that was too short.
        if matches!(outcome, GestureOutcome::Partition(_)) {
            self.is_drawing.set(false);
        }
        self.apply(outcome, point);
    }

    /// Applies the outcome of a gesture that has ended at `point` in the view.
    fn apply(&self, outcome: GestureOutcome, point: Point) {
        match outcome {
            GestureOutcome::Nothing => {}
            GestureOutcome::Click(id) => self.click(id, point),
            GestureOutcome::Select(selection) => self.store.update_view(ViewChange::Select(selection)),
            GestureOutcome::Link(a, b) if !self.store.offers_edit(&EditCommand::Plain(Edit::Cut(a, b))) => {}
            GestureOutcome::Link(a, b) => {
                let cuts = &self.store.read(|session| session.scene()).cuts;
                let edit = if cuts.contains(&(a, b)) && cuts.contains(&(b, a)) { Edit::Mend } else { Edit::Cut };
                self.store.edit_together([edit(a, b), edit(b, a)]);
            }
            GestureOutcome::Partition(groups) if groups.len() < 2 => self.store.edit(Edit::Heal),
            GestureOutcome::Partition(groups) => self.store.edit(Edit::Partition(groups)),
        }
    }

    /// Selects a node, or the entry of its log that is at `point`.
    fn click(&self, id: ProcessId, point: Point) {
        let entry = self.figure.items_at(point).filter(|item| item.owner == Some(id)).filter_map(selection_of).last();
        self.store.update_view(ViewChange::Select(entry.or(Some(Selection::Process(id)))));
        let view = self.root.cast::<Element>();
        let selector = format!("[data-process=\"{}\"]", id.0);
        focus::set(view.and_then(|view| view.query_selector(&selector).ok().flatten()));
    }
}

/// Prevents scrolling while a finger holds something. The browser decides whether to scroll at the first move, so the
/// listeners must exist before the touch starts.
pub(crate) fn prevent_scrolling(view: &Element, gesture: &UseStateHandle<Gesture>) -> [EventListener; 2] {
    // A long press would also open the browser's context menu.
    ["touchmove", "contextmenu"].map(|name| {
        let gesture = gesture.clone();
        EventListener::new_with_options(view, name, EventListenerOptions::enable_prevent_default(), move |event| {
            // A handle retains every value that is read through it, so this long-lived one is read through a clone.
            if gesture.clone().holds() {
                event.prevent_default();
            }
        })
    })
}

/// Selects the elements that handle pointer events themselves.
const CONTROLS: &str = "button, a, input, select, .prompt, .client, .message-toolbar, .stage-menu, .card-actions, .drawing-control, .choice-stack";

fn is_on(event: &PointerEvent, controls: &str) -> bool {
    event.target_dyn_into::<Element>().is_some_and(|target| target.closest(controls).ok().flatten().is_some())
}
