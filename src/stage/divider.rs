//! The button with which a finger, which otherwise scrolls the page, draws the next line.

use super::figures::Tenths;
use super::geometry::Plan;
use super::grab::Gesture;
use crate::part::{Page, Seen, State};
use crate::store::{Dialog, ViewChange};
use consistory_scene::Rect;
use consistory_scene::layout::Point;
use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

/// The height of the button, and its width with the long word and with the short one, in CSS pixels of usual letters.
const HEIGHT: f64 = 32.0;
const WIDTHS: [(f64, &str); 2] = [(136.0, "stage.divide"), (64.0, "stage.divide-short")];

/// Whether the next line divides, and what ends that.
pub(crate) struct Divider {
    /// Whether any pointer draws a line now.
    pub(crate) on: State<bool>,
    heard: Seen<bool>,
    escape: Option<EventListener>,
}

impl Divider {
    /// Pointers do what they do.
    pub(crate) fn new(page: &Page) -> Self {
        Self { on: page.state(false), heard: Seen::default(), escape: None }
    }

    /// The button, where the corner is free. The style sheet shows it where there are fingers.
    pub(crate) fn button(&self, page: &Page, plan: &Plan) -> Html {
        let is_on = self.on.get();
        let is_free = |(width, _): &&(f64, &str)| {
            let room = Rect { centre: Point { x: width / 2.0, y: HEIGHT / 2.0 }, width: *width, height: HEIGHT };
            plan.boxes().all(|(_, rect)| rect.gap(room.magnified(plan.scale)) >= 0.0)
        };
        let word = if is_on { Some("stage.divide-now") } else { WIDTHS.iter().find(is_free).map(|(_, word)| *word) };
        let Some(word) = word.filter(|_| plan.cards.len() > 1) else { return Html::default() };
        let (on, store) = (self.on.clone(), page.store().clone());
        let onclick = Callback::from(move |event: MouseEvent| {
            // Who presses it without a pointer divides by lists.
            if event.detail() == 0 && !is_on {
                store.change(ViewChange::Open(Dialog::Faults));
            } else {
                on.set(!is_on);
            }
        });
        let name = page.word(if is_on { "stage.divide-cancel" } else { "stage.divide" });
        html! { <button key="divide" type="button" class="button stage-divide" aria-label={name} {onclick}>{ page.word(word) }</button> }
    }

    /// Listens to Escape as long as there is something to cancel.
    pub(crate) fn drawn(&mut self) {
        let is_on = self.on.get();
        if !self.heard.is_new(is_on) {
            return;
        }
        let window = web_sys::window().filter(|_| is_on);
        self.escape = window.map(|window| {
            let on = self.on.clone();
            EventListener::new(&window, "keydown", move |event| {
                if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape") {
                    on.set(false);
                }
            })
        });
    }
}

/// A ring around a finger that rests: it closes while the finger waits, and stays as long as something is held.
pub(crate) fn fingertip(gesture: Gesture) -> Html {
    let Gesture::Finger { start, holds, .. } = gesture else { return Html::default() };
    let class = if holds { "fingertip fingertip-holds" } else { "fingertip" };
    html! { <circle key="fingertip" {class} pathLength="1" cx={Tenths(start.x).to_string()} cy={Tenths(start.y).to_string()} r="34" /> }
}
