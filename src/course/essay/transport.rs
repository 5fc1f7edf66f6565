//! The playback controls of a figure.

use crate::i18n::milliseconds;
use crate::timeline::{Readout, playback};
use crate::ui::form::input_value;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::icons::{Icon, icon_button};
use consistory_kernel::Time;
use consistory_session::Command;
use std::cell::Cell;
use std::ops::Range;
use yew::prelude::*;

/// The scrubber's last position. 100 is the default `max` of a range input.
const LAST_POSITION: u64 = 100;

#[derive(PartialEq, Properties)]
pub(super) struct TransportProps {
    /// The period of the run that the scrubber covers. It is extended if the reader plays beyond its end.
    pub(super) span: Range<Time>,
    pub(super) on_replay: Callback<MouseEvent>,
}

/// The buttons that play and replay, the scrubber and the time.
#[component]
pub(super) fn Transport(TransportProps { span, on_replay }: &TransportProps) -> Html {
    let store = &use_store(Watch::VIEW.and_clock());
    let now = store.read(|session| session.now());
    // The latest time that the reader has reached in this run. The memo resets it for a new run.
    let latest_reached = use_memo(store.run_id(), |_| Cell::new(0));
    latest_reached.set(latest_reached.get().max(now));
    let start = span.start.min(now);
    let length = span.end.max(latest_reached.get()) - start;
    let position = nearest_position(now - start, length);
    let oninput = store.callback(move |store, event: InputEvent| {
        if let Ok(position) = input_value(&event).parse::<u64>() {
            store.navigate(Command::Seek { to: start + length * position / LAST_POSITION });
        }
    });
    let has_event_buttons = false;
    html! {
        <div class="essay-transport">
            { playback(store, has_event_buttons) }
            { icon_button(store, Icon::Replay, "course.replay", on_replay.clone()) }
            <input
                type="range"
                value={position.to_string()}
                aria-label={store.word("timeline.time")}
                aria-valuetext={milliseconds(store.language(), now)}
                {oninput}
            />
            <Readout />
        </div>
    }
}

/// Converts the time that has `elapsed` in a period of this `length` to the nearest position of the scrubber.
fn nearest_position(elapsed: Time, length: Time) -> u64 {
    if length == 0 {
        return LAST_POSITION;
    }
    // Adding half of the divisor makes the division round to the nearest integer.
    (elapsed * LAST_POSITION + length / 2) / length
}
