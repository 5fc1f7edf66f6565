//! The timeline at the bottom of the page: the playback controls, the track and the branch menu.

mod branches;
mod controls;
pub(crate) mod curve;
mod layout;
pub(crate) mod marks;
pub(crate) mod narration;
mod scrubber;
mod track;

pub(crate) use controls::speed_choices;
pub(crate) use layout::{scaled_position, span};
pub(crate) use track::{TRACK_SLOT, cursor};

use crate::store::Store;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::lazy::{LazyId, lazy};
use branches::branches;
use consistory_scene::{Arg, Text};
use consistory_session::Topics;
use controls::{Playback, Readout};
use narration::Narration;
use track::Track;
use yew::prelude::*;

/// Renders the timeline bar.
pub(crate) fn timeline_bar(store: &Store) -> Html {
    html! {
        <footer class="timeline" aria-label={store.word("timeline.label")}>
            if store.read_view(|view| view.futures.is_some()) {
                <div class="timeline-futures">{ lazy(LazyId::Futures) }</div>
            } else {
                <Narration />
            }
            <div class="timeline-controls" role="group" aria-label={store.word("timeline.controls")}>
                <Playback />
                <Readout />
            </div>
            <Track />
            <div class="timeline-facts"><RunInfo /></div>
        </footer>
    }
}

/// The branch menu, which also gives the number of events and the seed.
#[component]
fn RunInfo() -> Html {
    let store = &use_store(Watch::topics(Topics::TIMELINE.and(Topics::PARAMETERS)));
    let (timeline, seed) = store.read(|session| (session.timeline_outline(), session.seed()));
    let events = Text::key("timeline.events").with("count", Arg::Number(i64::from(timeline.steps)));
    // A seed is an identifier, so it has no thousands separators.
    let seed = Text::key("timeline.seed").with("seed", Arg::Plain(seed.to_string()));
    branches(store, &timeline.branches, [store.text(&events), store.text(&seed)].join(" · "))
}
