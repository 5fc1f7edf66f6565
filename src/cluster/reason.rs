//! A box that answers why the selected client, node, log entry, message or event is as it is.

use super::Shared;
use crate::i18n::{look_up, milliseconds};
use crate::store::{Layout, Panel, Store, ViewChange};
use crate::ui::elements::button;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::lazy::{LazyId, lazy};
use consistory_scene::Rect;
use consistory_scene::figure::Target;
use consistory_session::Topics;
use consistory_session::causes::{Answer, Cause};
use std::rc::Rc;
use yew::prelude::*;

/// The width of the box, in CSS pixels.
const WIDTH: f64 = 440.0;
/// The box's distance from the selection and from the edges of the view.
const GAP: f64 = 8.0;
/// The height that the box needs.
const HEIGHT: f64 = 300.0;
/// The box is placed to the left or right of the selection only if it can be this wide.
const WIDTH_MIN: f64 = 300.0;
/// The height of a card's buttons.
const BUTTONS_HEIGHT: f64 = 40.0;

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
    // A cause that is removed under the pointer reports no leaving.
    let pointing_store = store.clone();
    use_effect_with((selection, is_outdated), move |_| move || pointing_store.pointing().point_at_word(Vec::new()));
    let is_beside_selection = props.selection_and_view.is_some();
    if is_beside_selection && is_outdated {
        return Html::default();
    }
    let Some(answer) = store.answer() else { return Html::default() };
    let details = store.callback(|store: &Store, _| store.show_panel(Panel::Inspector));
    // A phone has no room beside the selection, so the box covers the controls instead of the figure.
    let is_docked = is_beside_selection && store.is_full_page() && store.read_view(|view| view.layout) == Layout::Phone;
    let class =
        classes!("reason", is_beside_selection.then_some("reason-beside"), is_docked.then_some("reason-docked"));
    let position = props.selection_and_view.filter(|_| !is_docked).map(position_style).unwrap_or_default();
    html! {
        <div {class} ~style={position}>
            { answer_html(store, &answer) }
            if store.is_full_page() {
                { button(store, "action-link", "reason.details", details) }
            }
            { button(store, "action-link", "reason.close", store.action(ViewChange::Select(None))) }
        </div>
    }
}

/// Renders an answer: the outcome, its numbered causes, the purpose of its rule, and what replays without them show.
pub(crate) fn answer_html(store: &Store, answer: &Rc<Answer>) -> Html {
    let is_playing = store.read_view(|view| view.playing);
    html! {
        <div class="answer">
            <CauseNumbers answer={Shared(answer.clone())} />
            <p class="answer-outcome" role="status" aria-live={if is_playing { "off" } else { "polite" }}>
                { store.text(&answer.outcome) }
            </p>
            if !answer.causes.is_empty() {
                <ol class="answer-causes">{ for answer.causes.iter().map(|cause| cause_html(store, cause)) }</ol>
            }
            if let Some(purpose) = answer.purpose(&|key| look_up(store.language(), key)) {
                <p class="answer-purpose">{ store.text(&purpose) }</p>
            }
            if answer.is_testable() && store.is_standalone_run() {
                { lazy(LazyId::Why) }
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct CauseNumbersProps {
    answer: Shared<Answer>,
}

/// Has the figure draw the causes of an answer for as long as the answer is on the screen.
#[component]
fn CauseNumbers(props: &CauseNumbersProps) -> Html {
    let store = use_store(Watch::topics(Topics::FEED).and_view());
    let paused_at =
        (!store.read_view(|view| view.playing)).then(|| store.read(|session| (session.step(), session.now())));
    use_effect_with((Shared(props.answer.0.clone()), paused_at), move |(Shared(answer), paused_at)| {
        store.pointing().annotate(paused_at.and_then(|_| store.read_run(|run| answer.annotations(run))));
        move || store.pointing().annotate(None)
    });
    Html::default()
}

/// Renders a cause as a button that goes to its moment. Pointing at it highlights its place in the view.
fn cause_html(store: &Store, cause: &Cause) -> Html {
    let point = |place: Vec<Target>| store.callback(move |store, ()| store.pointing().point_at_word(place.clone()));
    let (enter, leave) = (point(cause.place()), point(Vec::new()));
    let target = cause.clone();
    html! {
        <li>
            <button
                type="button"
                class="answer-cause"
                onclick={store.callback(move |store, _| store.go_to_cause(&target))}
                onmouseenter={enter.reform(drop)}
                onmouseleave={leave.reform(drop)}
                onfocus={enter.reform(drop)}
                onblur={leave.reform(drop)}
            >
                <span>{ store.text(&cause.text()) }</span>
                <span class="answer-time">{ milliseconds(store.language(), cause.time) }</span>
            </button>
        </li>
    }
}

/// Returns the CSS that places the box below the selection, or else above it, beside it, or at the bottom of the view.
fn position_style([selected, view]: [Rect; 2]) -> String {
    let width = WIDTH.min(view.width - 2.0 * GAP);
    let left = selected.left().min(view.width - width - GAP).max(GAP);
    // The box must not cover a card's buttons. They are usually above the card, but are below a card at the view's top.
    let gap_below = if selected.top() < BUTTONS_HEIGHT { BUTTONS_HEIGHT } else { GAP };
    let top = selected.bottom() + gap_below;
    let buttons_top = selected.top() - BUTTONS_HEIGHT;
    let [room_left, room_right] = [selected.left(), view.width - selected.right()].map(|room| room - 2.0 * GAP);
    let side_width = WIDTH.min(room_left.max(room_right));
    // CSS measures `bottom` upwards from the bottom edge of the view.
    let (left, width, edge, distance) = if top + HEIGHT <= view.height {
        (left, width, "top", top)
    } else if buttons_top >= HEIGHT {
        (left, width, "bottom", view.height - buttons_top)
    } else if side_width < WIDTH_MIN {
        (left, width, "bottom", GAP)
    } else if room_right > room_left {
        (selected.right() + GAP, side_width, "bottom", GAP)
    } else {
        (selected.left() - GAP - side_width, side_width, "bottom", GAP)
    };
    format!("left:{left:.0}px;width:{width:.0}px;{edge}:{distance:.0}px")
}
