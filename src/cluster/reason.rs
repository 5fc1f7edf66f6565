//! Says beside the selected client, node, entry or message why it is as it is.

use crate::store::{Panel, Store, ViewChange};
use crate::ui::elements::button;
use crate::ui::hooks::{Watch, use_store};
use consistory_scene::Rect;
use consistory_session::Topics;
use consistory_session::narration::answer;
use yew::prelude::*;

/// The width of the box, and its distance from the selection and from the edges of the view, in CSS pixels.
const WIDTH: f64 = 360.0;
const GAP: f64 = 8.0;
/// The height that the box needs below the selection, and that of a card's buttons, in CSS pixels.
const HEIGHT: f64 = 150.0;
const BUTTONS_HEIGHT: f64 = 40.0;

/// The properties of [`SelectionReason`].
#[derive(PartialEq, Properties)]
pub(crate) struct SelectionReasonProps {
    /// The box of the selection and that of the view. Without them, the text is a part of a message's toolbar.
    pub(crate) boxes: Option<[Rect; 2]>,
}

/// One or two sentences, with a button for the details. They make way when the user acts, or starts playback.
#[component]
pub(crate) fn SelectionReason(props: &SelectionReasonProps) -> Html {
    let store = &use_store(Watch::topics(Topics::FEED).and_view());
    let (selection, playing) = store.read_view(|view| (view.selection, view.playing));
    let (version, was_playing) = *use_memo(selection, |_| (store.version(), playing));
    let is_current = props.boxes.is_none() || version == store.version() && (was_playing || !playing);
    let found = selection.filter(|_| is_current).and_then(|selection| store.read_run(|run| answer(run, selection))?);
    let Some(answer) = found else { return Html::default() };
    let details = store.callback(|store: &Store, _| store.show_panel(Panel::Inspector));
    html! {
        <div class={classes!("reason", props.boxes.map(|_| "reason-beside"))} ~style={props.boxes.map(style).unwrap_or_default()}>
            <p role="status" aria-live={if playing { "off" } else { "polite" }}>
                <strong>{ store.text(&answer.state) }</strong>
                { answer.reason.map(|reason| store.text(&reason)) }
            </p>
            { button(store, "action-link", "reason.details", details) }
            { button(store, "action-link", "reason.close", store.action(ViewChange::Select(None))) }
        </div>
    }
}

/// Places the box below the selection, or else above it, or else at the bottom of the view.
fn style([selected, view]: [Rect; 2]) -> String {
    let width = WIDTH.min(view.width - 2.0 * GAP);
    let left = selected.left().min(view.width - width - GAP).max(GAP);
    // A card at the top of the view has its buttons below it.
    let top = selected.bottom() + if selected.top() < BUTTONS_HEIGHT { BUTTONS_HEIGHT } else { GAP };
    let above = selected.top() - BUTTONS_HEIGHT;
    let vertical = if top + HEIGHT <= view.height {
        format!("top:{top:.0}px")
    } else {
        format!("bottom:{:.0}px", if above >= HEIGHT { view.height - above } else { GAP })
    };
    format!("left:{left:.0}px;width:{width:.0}px;{vertical}")
}
