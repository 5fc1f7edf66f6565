//! The hint line that explains the drag gestures, and the badge that warns of disabled protocol rules.

use super::geometry::{LOW, Plan, style_of};
use super::gesture::Gesture;
use super::label;
use crate::i18n;
use crate::store::Store;
use consistory_scene::layout::Point;
use consistory_scene::{Arg, Rect, Text};
use yew::prelude::*;

/// The gap between the badge and a card or the edge of the view.
const EDGE: f64 = 6.0;
/// The height of the top bar with the hint line and the buttons.
const BAR: f64 = 28.0;

/// Renders the hint line, unless the view is too short for it.
pub(crate) fn hint(store: &Store, plan: &Plan, gesture: Gesture) -> Html {
    if plan.height < LOW * plan.scale {
        return Html::default();
    }
    let hint = match gesture {
        Gesture::Card { id, .. } if gesture.is_drag() => {
            store.text(&Text::key("stage.hint-card").with("node", Arg::Process(id)))
        }
        Gesture::Line { .. } if gesture.is_drag() => store.word("stage.hint-line"),
        Gesture::None | Gesture::Finger { .. } | Gesture::Card { .. } | Gesture::Line { .. } => {
            store.word("stage.hint")
        }
    };
    html! { <p key="hint" class="stage-hint">{ hint }</p> }
}

/// Renders the disabled-rules badge, with the longest wording that fits into a free corner.
pub(crate) fn rules_off(store: &Store, plan: &Plan, count: usize, taken: Option<Rect>) -> Html {
    if count == 0 {
        return Html::default();
    }
    let wordings = ["stage.rules-off", "stage.rules-off-short"];
    let wordings = wordings.map(|key| store.text(&Text::key(key).with("count", i18n::count(count))));
    let placed =
        wordings.into_iter().find_map(|words| Some((free_corner(plan, taken, label::size(&words, plan))?, words)));
    placed.map_or_else(Html::default, |(rect, words)| {
        html! { <p key="rules" class="stage-rules" ~style={style_of(rect)}>{ words }</p> }
    })
}

/// Returns a box of the given size in the first free corner below the top bar.
fn free_corner(plan: &Plan, taken: Option<Rect>, (width, height): (f64, f64)) -> Option<Rect> {
    let (left, top) = (EDGE + width / 2.0, EDGE + height / 2.0);
    let (right, bottom) = (plan.width - left, plan.height - top);
    let below = BAR * plan.scale + top;
    let corners = [(left, below), (left, bottom), (right, below), (right, bottom)];
    let is_free = |rect: &Rect| {
        plan.boxes().all(|(_, other)| rect.gap(*other) >= EDGE) && taken.is_none_or(|other| rect.gap(other) > 0.0)
    };
    corners.into_iter().map(|(x, y)| Rect { centre: Point { x, y }, width, height }).find(is_free)
}
