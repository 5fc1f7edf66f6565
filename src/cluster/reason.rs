//! A box that explains how the selected client, node, log entry or message got into its state.

use crate::store::{Panel, Store, ViewChange};
use crate::ui::elements::button;
use crate::ui::hooks::{Watch, use_store};
use consistory_scene::Rect;
use consistory_session::Topics;
use consistory_session::narration::answer;
use yew::prelude::*;

/// The width of the box, in CSS pixels.
const WIDTH: f64 = 360.0;
/// The box's distance from the selection and from the edges of the view.
const GAP: f64 = 8.0;
/// The height that the box needs.
const HEIGHT: f64 = 150.0;
/// The height of a card's buttons.
const BUTTONS_HEIGHT: f64 = 40.0;

/// The properties of [`SelectionReason`].
#[derive(PartialEq, Properties)]
pub(crate) struct SelectionReasonProps {
    /// The rectangles `[selection, view]`, which position the explanation in a box beside the selection.
    ///
    /// This is `None` if the explanation is part of a message's toolbar, and so needs no position.
    pub(crate) selection_and_view: Option<[Rect; 2]>,
}

/// The explanation, with a button for the details. If the explanation is in a box beside the selection, the box
/// disappears when the user changes the run or starts playback.
#[component]
pub(crate) fn SelectionReason(props: &SelectionReasonProps) -> Html {
    let store = &use_store(Watch::topics(Topics::FEED).and_view());
    let (selection, playing) = store.read_view(|view| (view.selection, view.playing));
    let (version_when_selected, was_playing) = *use_memo(selection, |_| (store.version(), playing));
    let has_started_playing = playing && !was_playing;
    let is_outdated = version_when_selected != store.version() || has_started_playing;
    let is_beside_selection = props.selection_and_view.is_some();
    if is_beside_selection && is_outdated {
        return Html::default();
    }
    let Some(selection) = selection else { return Html::default() };
    let Some(answer) = store.read_run(|run| answer(run, selection)).flatten() else { return Html::default() };
    let details = store.callback(|store: &Store, _| store.show_panel(Panel::Inspector));
    let class = classes!("reason", is_beside_selection.then_some("reason-beside"));
    let position = props.selection_and_view.map(position_style).unwrap_or_default();
    html! {
        <div {class} ~style={position}>
            <p role="status" aria-live={if playing { "off" } else { "polite" }}>
                <strong>{ store.text(&answer.state) }</strong>
                { answer.reason.map(|reason| store.text(&reason)) }
            </p>
            { button(store, "action-link", "reason.details", details) }
            { button(store, "action-link", "reason.close", store.action(ViewChange::Select(None))) }
        </div>
    }
}

/// Returns the CSS that places the box below the selection, or else above it, or else at the bottom of the view.
fn position_style([selected, view]: [Rect; 2]) -> String {
    let width = WIDTH.min(view.width - 2.0 * GAP);
    let left_max = view.width - width - GAP;
    let left = selected.left().min(left_max).max(GAP);
    // The box must not cover a card's buttons. They are usually above the card, but are below a card at the view's top.
    let gap_below = if selected.top() < BUTTONS_HEIGHT { BUTTONS_HEIGHT } else { GAP };
    let top = selected.bottom() + gap_below;
    let buttons_top = selected.top() - BUTTONS_HEIGHT;
    let vertical = if top + HEIGHT <= view.height {
        format!("top:{top:.0}px")
    } else {
        let fits_above = buttons_top >= HEIGHT;
        // CSS measures `bottom` upwards from the bottom edge of the view.
        let bottom = if fits_above { view.height - buttons_top } else { GAP };
        format!("bottom:{bottom:.0}px")
    };
    format!("left:{left:.0}px;width:{width:.0}px;{vertical}")
}
