//! The current line of narration, shown in large type below the cluster view with a button to continue.

use crate::store::pace::pauses_at_lines;
use crate::store::{Drawer, Panel, Store, ViewChange};
use crate::ui::elements::{empty, text_button};
use crate::ui::hooks::{Watch, use_store};
use consistory_session::Topics;
use yew::prelude::*;

/// Renders the continue or pause button. It is a single element, so that it keeps the focus.
pub(crate) fn continue_button(store: &Store) -> Html {
    let playing = store.read_view(|view| view.playing);
    let word = store.word(if playing { "story.stop" } else { "story.go-on" });
    text_button("button button-primary go-on", "go-on", word, store.action(ViewChange::Play(!playing)))
}

/// The current narration line. It keeps its space as long as playback stops at each line, so the layout does not shift.
#[component]
pub(crate) fn Narration() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED.and(Topics::TIMELINE)).and_view());
    // The sheet already shows the narration below the cluster view.
    let is_in_sheet = store.read_view(|view| view.drawer == Some(Drawer::Sheet) && view.panel == Panel::Story);
    // An embedded run has its own caption, if its URL asks for one.
    if is_in_sheet || store.settings().embedded || !pauses_at_lines(store) {
        return Html::default();
    }
    let (story, now) = store.read(|session| (session.story(), session.now()));
    if !story.is_narrated {
        return Html::default();
    }
    let current = story.until(now).last().map(|line| &line.text);
    html! {
        <div class="telling">
            if let Some(text) = current.or(story.summary.as_ref()) {
                <p class="telling-text" role="status">{ store.text(text) }</p>
            } else {
                { empty(store, "story.empty") }
            }
            { continue_button(store) }
        </div>
    }
}
