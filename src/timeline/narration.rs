//! The line of the story that the run is at, large below the stage, with the way on.

use crate::store::pace::stops;
use crate::store::{Drawer, Panel, Store, ViewChange};
use crate::ui::elements::{empty, sentence_button};
use crate::ui::hooks::{Watch, use_store};
use consistory_session::Topics;
use yew::prelude::*;

/// Plays on, or stops: one button, which keeps the focus.
pub(crate) fn go_on(store: &Store) -> Html {
    let playing = store.read_view(|view| view.playing);
    let word = store.word(if playing { "story.stop" } else { "story.go-on" });
    sentence_button("button button-primary go-on", "go-on", word, store.action(ViewChange::Play(!playing)))
}

/// The current narration line. It keeps its space as long as playback stops at each line, so the layout does not shift.
#[component]
pub(crate) fn Narration() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED.and(Topics::TIMELINE)).and_view());
    // There the story itself is below the stage.
    let is_told = store.read_view(|view| view.drawer == Some(Drawer::Sheet) && view.panel == Panel::Story);
    // In a frame the sentence stands under the stage, where its address asks for it.
    if is_told || store.settings().embedded || !stops(store) {
        return Html::default();
    }
    let (story, now) = store.read(|session| (session.story(), session.now()));
    if !story.is_narrated {
        return Html::default();
    }
    let told = story.until(now).last().map(|line| &line.text);
    html! {
        <div class="telling">
            if let Some(text) = told.or(story.summary.as_ref()) {
                <p class="telling-text" role="status">{ store.text(text) }</p>
            } else {
                { empty(store, "story.empty") }
            }
            { go_on(store) }
        </div>
    }
}
