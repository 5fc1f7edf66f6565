//! Moves the cursor along the track by pointer, touch and keyboard.

use super::layout::{snap, time_at};
use crate::store::{Store, ViewChange};
use consistory_kernel::{MS, Time};
use consistory_scene::{Arg, Band, Text, TimelineView, text};
use consistory_session::{Command, Direction};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// Page Up and Page Down move by the span divided by this number.
const PAGES: Time = 10;

/// A drag of the playhead.
pub(crate) struct Drag {
    store: Store,
    /// The track's span when the drag began, or `None` if there is no drag. The track keeps this span, so that it does
    /// not shrink under the pointer.
    span: UseStateHandle<Option<Time>>,
    /// Whether to resume playback when the drag ends.
    resume: Cell<bool>,
    /// The time under the pointer. The next frame seeks there, so that there is at most one seek per frame.
    target: Cell<Option<Time>>,
}

impl Drag {
    /// Creates an idle drag.
    pub(crate) fn new(store: &Store, span: UseStateHandle<Option<Time>>) -> Self {
        Self { store: store.clone(), span, resume: Cell::default(), target: Cell::default() }
    }

    /// Seeks to the pointer's last position, if it has moved.
    pub(crate) fn seek(&self) {
        if let Some(to) = self.target.take() {
            self.store.seek_gradually(to);
        }
    }

    fn track_pointer(&self, event: &PointerEvent, steps: &[Time]) {
        let (Some(span), Some(element)) = (*self.span, event.target_dyn_into::<Element>()) else { return };
        let area = element.get_bounding_client_rect();
        let fraction = (f64::from(event.client_x()) - area.left()) / area.width().max(1.0);
        let width = element.client_width().unsigned_abs();
        self.target.set(Some(snap(time_at(fraction, span), steps, span, width)));
        self.store.request_frame();
    }

    fn press(&self, event: &PointerEvent, span: Time, steps: &[Time]) {
        if event.button() != 0 {
            return;
        }
        if let Some(element) = event.target_dyn_into::<Element>() {
            // Without capture the drag ends at the edge of the track, which is still usable.
            let _ = element.set_pointer_capture(event.pointer_id());
        }
        self.span.set(Some(span));
        self.resume.set(self.store.read_view(|view| view.playing));
        self.store.update_view(ViewChange::Play(false));
        self.store.edit_view(|view| view.is_dragging = true);
        self.track_pointer(event, steps);
    }

    fn release(&self) {
        if (*self.span).is_none() {
            return;
        }
        self.span.set(None);
        self.seek();
        self.store.edit_view(|view| view.is_dragging = false);
        if self.resume.take() {
            self.store.update_view(ViewChange::Play(true));
        }
    }
}

/// The track can disappear under the pointer, which then reports no release.
impl Drop for Drag {
    fn drop(&mut self) {
        if self.store.read_view(|view| view.is_dragging) {
            self.store.edit_view(|view| view.is_dragging = false);
        }
    }
}

/// Returns the slider's accessible value: the time and the label of the current band, such as the term.
fn value_text(store: &Store, now: Time, bands: &[Band]) -> String {
    let sentence = match bands.iter().rev().find(|band| band.from <= now).and_then(|band| band.label.as_ref()) {
        Some(band) => text!("timeline.position-band", band = store.text(band)),
        None => Text::key("timeline.position-text"),
    };
    store.text(&sentence.with("time", Arg::Time(now)))
}

/// Returns the command for a key pressed on the slider.
fn key_command(event: &KeyboardEvent, now: Time, span: Time, until: Time) -> Option<Command> {
    let step_or_jump = |direction| if event.shift_key() { Command::Jump(direction) } else { Command::Step(direction) };
    match event.key().as_str() {
        "ArrowRight" | "ArrowUp" => Some(step_or_jump(Direction::Forward)),
        "ArrowLeft" | "ArrowDown" => Some(step_or_jump(Direction::Back)),
        "Home" => Some(Command::Seek { to: 0 }),
        "End" => Some(Command::Seek { to: until }),
        "PageUp" => Some(Command::Seek { to: (now + span / PAGES).min(span) }),
        "PageDown" => Some(Command::Seek { to: now.saturating_sub(span / PAGES) }),
        _ => None,
    }
}

/// Renders a slider over the whole track, which covers `span`. The pointer snaps to the times in `steps`.
pub(crate) fn scrubber(
    store: &Store,
    drag: &Rc<Drag>,
    span: Time,
    timeline: &TimelineView,
    steps: &Rc<[Time]>,
) -> Html {
    let now = store.read(|session| session.now());
    let (pressed, moved, released) = (drag.clone(), drag.clone(), drag.clone());
    let (steps_on_press, steps_on_move) = (steps.clone(), steps.clone());
    let onpointerdown = Callback::from(move |event: PointerEvent| pressed.press(&event, span, &steps_on_press));
    let onpointermove = Callback::from(move |event: PointerEvent| moved.track_pointer(&event, &steps_on_move));
    let release = Callback::from(move |_: PointerEvent| released.release());
    let until = timeline.until;
    let onkeydown = store.callback(move |store, event: KeyboardEvent| {
        let now = store.read(|session| session.now());
        let Some(command) = key_command(&event, now, span, until) else { return };
        event.prevent_default();
        event.stop_propagation();
        store.update_view(ViewChange::Play(false));
        match command {
            Command::Seek { to } => store.seek_gradually(to),
            other => store.navigate(other),
        }
    });
    html! {
        <div
            class="scrubber"
            role="slider"
            tabindex="0"
            aria-label={store.word("timeline.position")}
            aria-valuemin="0"
            aria-valuemax={(span / MS).to_string()}
            aria-valuenow={(now / MS).to_string()}
            aria-valuetext={value_text(store, now, &timeline.bands)}
            {onpointerdown}
            {onpointermove}
            onpointerup={release.clone()}
            onpointercancel={release}
            {onkeydown}
        ></div>
    }
}
