//! The marks above the track. On request, each is a button that goes to a notable event.

use super::layout::{Cluster, percent, scaled_position};
use crate::browser::focus;
use crate::i18n::count;
use crate::store::{Store, ViewChange};
use crate::ui::icons::shape;
use consistory_kernel::{MarkKind, StepId, Time};
use consistory_scene::{Arg, TimelineMark, text};
use consistory_session::{Command, Selection};
use web_sys::HtmlElement;
use yew::prelude::*;

/// The number of hidden marks that a tooltip lists. The rest are only counted.
const MAX_LISTED: usize = 6;

/// Returns the CSS class, the SVG path and the label key of a kind of mark, so that it is never shown by colour alone.
pub(crate) fn mark_style(kind: MarkKind) -> (&'static str, &'static str, &'static str) {
    match kind {
        MarkKind::Leader => {
            ("mark-leader", "M8 2l1.8 4 4.2.4-3.1 2.9.9 4.2L8 11.3l-3.8 2.2.9-4.2L2 6.4 6.2 6z", "timeline.leader")
        }
        MarkKind::Fault => ("mark-fault", "M8 2.5 14 13H2z", "timeline.fault"),
        MarkKind::Network => ("mark-network", "M5 2.5h2v11H5zM9 2.5h2v11H9z", "timeline.network"),
        MarkKind::Client => ("mark-client", "M8 4a4 4 0 1 1 0 8 4 4 0 0 1 0-8z", "timeline.client"),
        MarkKind::Finding => ("mark-finding", "M4 2h1.6v1H13l-2 3 2 3H5.6v5H4z", "timeline.finding"),
        MarkKind::Milestone => ("mark-milestone", "M8 3l5 5-5 5-5-5z", "timeline.milestone"),
        MarkKind::Commit => ("mark-commit", "M3 8.2l1.7-1.7 2.2 2.3 4.6-5L13.2 5.4 7 12.3z", "timeline.commit"),
        MarkKind::Loss => (
            "mark-loss",
            "M4.2 2.8 8 6.6l3.8-3.8 1.4 1.4L9.4 8l3.8 3.8-1.4 1.4L8 9.4l-3.8 3.8-1.4-1.4L6.6 8 2.8 4.2z",
            "kernel.loss",
        ),
    }
}

fn sentence(store: &Store, mark: &TimelineMark) -> String {
    let (_, _, kind) = mark_style(mark.kind);
    let sentence =
        text!("timeline.mark", kind = Arg::Word(kind), label = store.text(&mark.says), time = Arg::Time(mark.time));
    store.text(&sentence)
}

/// Returns the tooltip of a cluster, with one line per mark.
fn title(store: &Store, cluster: &Cluster) -> String {
    let listed = [&cluster.lead].into_iter().chain(cluster.others.iter().take(MAX_LISTED));
    let mut lines: Vec<String> = listed.map(|mark| sentence(store, mark)).collect();
    let rest = cluster.hidden_count() - cluster.others.len().min(MAX_LISTED);
    if rest > 0 {
        lines.push(store.text(&text!("timeline.mark-more", count = count(rest))));
    }
    lines.join("\n")
}

fn go(store: &Store, step: StepId) {
    store.navigate(Command::SeekStep { step });
    store.update_view(ViewChange::Select(Some(Selection::Step(step))));
}

/// Renders one mark. Only one mark is a tab stop, and the arrow keys reach the others.
fn mark(store: &Store, cluster: &Cluster, span: Time, is_tab_stop: bool) -> Html {
    let lead = &cluster.lead;
    let at = lead.step;
    let (kind, outline, _) = mark_style(lead.kind);
    let title = title(store, cluster);
    let others = cluster.hidden_count();
    let more = (others > 0).then(|| store.text(&text!("timeline.plus", count = count(others))));
    html! {
        <button
            key={at.0}
            type="button"
            class={classes!("mark", kind, store.step_highlight(at))}
            ~style={format!("left: {};", percent(scaled_position(lead.time, span)))}
            tabindex={if is_tab_stop { "0" } else { "-1" }}
            aria-label={title.clone()}
            {title}
            onclick={store.callback(move |store, _: MouseEvent| go(store, at))}
            onmouseenter={store.action(ViewChange::Point(Some(Selection::Step(at))))}
            onmouseleave={store.action(ViewChange::Point(None))}
        >
            { shape("mark-shape", outline) }
            if cluster.labelled {
                // The style sheet draws the count, because the accessible name already lists the other marks.
                <span class="mark-label" data-more={more}>{ store.text(&lead.label) }</span>
            }
        </button>
    }
}

/// Moves the focus to the previous or next mark on an arrow key.
fn focus_neighbour(event: &KeyboardEvent) {
    let forward = match event.key().as_str() {
        "ArrowRight" => true,
        "ArrowLeft" => false,
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    let Some(mark) = event.target_dyn_into::<HtmlElement>() else { return };
    focus::set(if forward { mark.next_element_sibling() } else { mark.previous_element_sibling() });
}

/// Renders only the symbols of marks, which leave the pointer to the slider.
pub(crate) fn symbols(clusters: &[Cluster], span: Time) -> Html {
    let symbol = |cluster: &Cluster| {
        let (kind, outline, _) = mark_style(cluster.lead.kind);
        let style = format!("left: {};", percent(scaled_position(cluster.lead.time, span)));
        html! { <span class={classes!("mark-symbol", kind)} ~style={style}>{ shape("mark-shape", outline) }</span> }
    };
    html! { <div class="marks">{ for clusters.iter().map(symbol) }</div> }
}

/// Renders all marks on a track that covers `span`.
pub(crate) fn marks(store: &Store, clusters: &[Cluster], span: Time) -> Html {
    if clusters.is_empty() {
        return html! { <p class="track-empty">{ store.word("timeline.no-marks") }</p> };
    }
    let onkeydown = Callback::from(|event: KeyboardEvent| focus_neighbour(&event));
    html! {
        <div class="marks" role="toolbar" aria-label={store.word("timeline.marks")} {onkeydown}>
            for (position, cluster) in clusters.iter().enumerate() {
                { mark(store, cluster, span, position == 0) }
            }
        </div>
    }
}
