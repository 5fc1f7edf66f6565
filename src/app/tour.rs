//! The tour: a walkthrough that plays by itself when the page's URL names no run.

use crate::store::Store;
use gloo::events::{EventListener, EventListenerOptions};

/// Plays the open walkthrough from step to step, until it ends or the user presses anything.
pub(crate) fn play(store: &Store) {
    store.clock().pace().set_touring(true);
    store.play_to_next_step();
    // `click` is listed too, because assistive technology activates controls without a `pointerdown`.
    for name in ["pointerdown", "click", "keydown", "popstate"] {
        let store = store.clone();
        let end_tour = move |_: &_| store.clock().pace().set_touring(false);
        EventListener::once_with_options(
            &gloo::utils::window(),
            name,
            EventListenerOptions::run_in_capture_phase(),
            end_tour,
        )
        .forget();
    }
}
