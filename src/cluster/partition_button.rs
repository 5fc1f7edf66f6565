//! The button that makes the next touch drag draw a partition line instead of scrolling the page.

use super::gesture::Gesture;
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::hooks::{Watch, use_store};
use consistory_scene::Rect;
use consistory_scene::figure::Figure;
use consistory_session::Session;
use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

/// The button's height, in unscaled CSS pixels.
const HEIGHT: f64 = 32.0;
/// The button's width in unscaled CSS pixels with each label, and the label's key. The longer label is first.
const WIDTHS: [(f64, &str); 2] = [(144.0, "stage.divide"), (86.0, "stage.divide-short")];

#[derive(PartialEq, Properties)]
pub(crate) struct PartitionButtonProps {
    /// The key of its label, or `None` if its corner is not free.
    pub(crate) label: Option<&'static str>,
    /// Whether the next drag draws a partition line.
    pub(crate) is_drawing: UseStateHandle<bool>,
}

/// Returns the key of the longest label that fits in the figure's top left corner. Returns `None` between the first and
/// the last step of a walkthrough, so that the button does not distract from its pictures, and by hand, where the
/// messages need the room.
pub(super) fn fitting_label(store: &Store, Figure { layout, drawing, .. }: &Figure) -> Option<&'static str> {
    let has_more_steps =
        |session: &dyn Session| session.story().lines.last().is_some_and(|last| session.now() <= last.time);
    let is_at_step = || store.read(|session| session.current_step().is_some() && has_more_steps(session));
    if store.is_by_hand() || super::has_caption(store) && is_at_step() {
        return None;
    }
    let is_free = |(width, _): &&(f64, &str)| {
        let room = Rect::from_top_left(0.0, 0.0, *width, HEIGHT).scaled(layout.font_scale());
        let mut others = layout.boxes().map(|(_, rect)| rect).chain(&drawing.covered);
        layout.boxes().count() > 1 && !layout.overlaps_content(room) && others.all(|rect| rect.gap(room) >= 0.0)
    };
    WIDTHS.iter().find(is_free).map(|(_, word)| *word)
}

/// Toggles the drawing of a partition line; Escape cancels it. The button appears if its corner is free, and the style
/// sheet shows it only on touch screens.
#[component]
pub(crate) fn PartitionButton(PartitionButtonProps { label, is_drawing }: &PartitionButtonProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let is_on = **is_drawing;

    use_effect_with(is_on, {
        let is_drawing = is_drawing.setter();
        move |is_on| {
            let escape = is_on.then(|| {
                EventListener::new(&gloo::utils::window(), "keydown", move |event| {
                    if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape") {
                        is_drawing.set(false);
                    }
                })
            });
            move || drop(escape)
        }
    });

    let Some(word) = (if is_on { Some("stage.divide-now") } else { *label }) else { return Html::default() };
    let on = is_drawing.setter();
    let onclick = store.callback(move |store, event: MouseEvent| {
        // Keyboard users cannot draw a line, so they get the faults dialog.
        if event.detail() == 0 && !is_on {
            store.update_view(ViewChange::Open(Dialog::Faults));
        } else {
            on.set(!is_on);
        }
    });
    let name = store.word(if is_on { "stage.divide-cancel" } else { "stage.divide" });
    html! { <button type="button" class="button stage-divide" aria-label={name} {onclick}>{ store.word(word) }</button> }
}

/// Renders the long-press ring around a finger. It closes during the press and stays while something is held.
pub(crate) fn fingertip(gesture: Gesture) -> Html {
    let Gesture::Finger { start, holds, .. } = gesture else { return Html::default() };
    let class = if holds { "fingertip fingertip-holds" } else { "fingertip" };
    html! { <circle key="fingertip" {class} pathLength="1" cx={format!("{:.1}", start.x)} cy={format!("{:.1}", start.y)} r="34" /> }
}
