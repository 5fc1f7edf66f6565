//! A node's card.

use super::diagram::face;
use super::processes::Processes;
use crate::browser::focus;
use crate::store::Store;
use crate::ui::byzantine::offers_behaviours;
use crate::ui::elements::{style_of, tone_class};
use consistory_grading::Kind;
use consistory_kernel::{DiskOutcome, Edit, ProcessId, ProcessStatus};
use consistory_scene::figure::{Face, Focus, Variant};
use consistory_scene::{Card, Emphasis, Rect, text};
use consistory_session::EditCommand;
use web_sys::Element;
use yew::prelude::*;

/// Opens a node's menu next to the clicked button.
type OnMore = Callback<(ProcessId, Element)>;

/// Renders a node's card with its action buttons. The last button opens the menu of further actions.
pub(super) fn node_card(processes: &Processes<'_>, card: &Card, rect: Rect, on_more: &OnMore) -> Html {
    let Processes { store, figure, selected, dragged, tab_stop, .. } = *processes;
    let offset = dragged.filter(|(id, _)| *id == card.id).map(|(_, offset)| offset);
    let rect = offset.map_or(rect, |offset| rect.translated(offset));
    let class = classes!(
        "card",
        status_classes(card),
        (selected == Some(card.id)).then_some("card-selected"),
        offset.is_some().then_some("card-dragged")
    );
    let scale = figure.layout.font_scale();
    let buttons_class = actions_class(rect.scaled(1.0 / scale), figure.layout.width / scale);
    html! {
        <article
            key={card.id.0}
            {class}
            ~style={style_of(rect)}
            data-process={card.id.0.to_string()}
            tabindex={if tab_stop == Some(card.id) { "0" } else { "-1" }}
            aria-label={summary(store, card)}
        >
            { processes.face(card.id) }
            <div class={buttons_class} role="group" aria-label={store.text(&text!("stage.actions", node = card.id))}>
                { actions(store, card.id, card.status, on_more) }
            </div>
        </article>
    }
}

/// Renders a non-interactive card at a font scale, as in the zoomed view of a large cluster. It has no timer.
pub(crate) fn static_card(
    store: &Store,
    card: &Card,
    rect: Rect,
    variant: Variant,
    scale: f64,
    is_selected: bool,
) -> Html {
    let unscaled = rect.scaled(1.0 / scale);
    let drawn = Face::of_card(&Card { timer: None, ..card.clone() }, unscaled, variant, &|text| store.text(text));
    let class = classes!("card", status_classes(card), is_selected.then_some("card-selected"));
    html! { <div key={card.id.0} {class} ~style={style_of(rect)}>{ face(&drawn, unscaled, &Focus::default()) }</div> }
}

/// Half the maximum width of a card's buttons, in unscaled CSS pixels.
const ACTIONS_HALF_WIDTH: f64 = 160.0;

/// The width beyond which a card is the head of a frame.
const WIDE_CARD: f64 = 232.0;

/// Returns the classes that keep a card's buttons in view: below the card near the top, and flush with it near the
/// sides.
fn actions_class(rect: Rect, view_width: f64) -> Classes {
    let side = if rect.centre.x < ACTIONS_HALF_WIDTH || rect.width > view_width / 2.0 {
        "card-actions-start"
    } else if rect.centre.x > view_width - ACTIONS_HALF_WIDTH {
        "card-actions-end"
    } else {
        ""
    };
    // A wide card is the head of a frame. Buttons below it would cover the frame's content, so they stay above it
    // closer to the top of the view.
    let top_min = if rect.width > WIDE_CARD { 32.0 } else { 60.0 };
    classes!("card-actions", (rect.top() < top_min).then_some("card-actions-below"), side)
}

/// Returns a click handler that applies an edit. It focuses the card first, because the edit may replace the button.
fn edit_callback(store: &Store, edit: EditCommand) -> Callback<MouseEvent> {
    store.callback(move |store, event: MouseEvent| {
        let button = event.target_dyn_into::<Element>();
        focus::set(button.and_then(|button| button.closest(".card").ok().flatten()));
        store.edit(edit.clone());
    })
}

/// Renders a card's buttons.
fn actions(store: &Store, id: ProcessId, status: ProcessStatus, on_more: &OnMore) -> Html {
    let edits: &[(&'static str, EditCommand)] = match status {
        ProcessStatus::Up => &[
            ("stage.crash", Edit::Crash(id, DiskOutcome::Kept).into()),
            ("stage.pause", Edit::Pause(id).into()),
            ("stage.time-out", Edit::Rearm(id, 0).into()),
        ],
        ProcessStatus::Paused => {
            &[("stage.crash", Edit::Crash(id, DiskOutcome::Kept).into()), ("stage.resume", Edit::Resume(id).into())]
        }
        ProcessStatus::Crashed => &[("stage.restart", Edit::Restart(id).into())],
        ProcessStatus::Absent => &[("stage.join", Edit::Join(id).into())],
    };
    // By hand, each timer has a button of its own.
    let is_offered = |edit: &EditCommand| {
        store.offers_edit(edit) && !(matches!(edit, EditCommand::Plain(Edit::Rearm(..))) && store.is_by_hand())
    };
    let on_more = on_more.clone();
    let more = Callback::from(move |event: MouseEvent| {
        if let Some(button) = event.target_dyn_into::<Element>() {
            on_more.emit((id, button));
        }
    });
    // "View as this node" is not offered in a comparison, a question or a challenge.
    let is_unrestricted = store.read_view(|view| view.question.is_none() && view.allowed.is_none());
    let has_view =
        is_unrestricted && !store.is_run_in_comparison() && store.read(|session| session.scene().has_node_views());
    let label = store.text(&text!("stage.more", node = id));
    html! {
        <>
            for (title, edit) in edits.iter().filter(|(_, edit)| is_offered(edit)).cloned() {
                <button key={title} type="button" class="card-button" onclick={edit_callback(store, edit)}>
                    { store.word(title) }
                </button>
            }
            if has_view {
                <button key="view" type="button" class="card-button" onclick={store.callback(move |store, _| store.request_view_as(id))}>
                    { store.text(&text!("stage.view-as", node = id)) }
                </button>
            }
            if store.offers(&[Kind::DiskLoss, Kind::Membership, Kind::Clock, Kind::Network]) || offers_behaviours(store) {
                <button key="more" type="button" class="card-button" onclick={more} aria-haspopup="dialog" aria-label={label}>
                    { "…" }
                </button>
            }
        </>
    }
}

fn summary(store: &Store, card: &Card) -> String {
    let badge = store.text(&card.badge);
    // A node that is down may have no badge.
    let key = if badge.is_empty() { "stage.card-down" } else { "stage.card" };
    let summary = text!(key, node = card.name.clone(), role = store.text(&card.shown_role()), badge);
    let mut summary = store.text(&summary);
    for fault in card.health.labels() {
        summary.push_str(", ");
        summary.push_str(&store.text(&fault.text));
    }
    summary
}

/// Returns the classes of a card's tone, emphasis and status.
pub(crate) fn status_classes(card: &Card) -> Classes {
    classes!(tone_class(card.tone), emphasis_class(card.emphasis), status_class(card.status))
}

fn emphasis_class(emphasis: Emphasis) -> &'static str {
    match emphasis {
        Emphasis::Plain => "card-plain",
        Emphasis::Tentative => "card-tentative",
        Emphasis::Strong => "card-strong",
    }
}

fn status_class(status: ProcessStatus) -> &'static str {
    match status {
        ProcessStatus::Up => "card-up",
        ProcessStatus::Crashed => "card-crashed",
        ProcessStatus::Paused => "card-paused",
        ProcessStatus::Absent => "card-absent",
    }
}
