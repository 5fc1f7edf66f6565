//! The caption and the timeline of a node's view. Both show only that node's events. The "track" is the timeline's bar.

use super::figure::use_history;
use crate::app::shortcuts::is_shortcut_candidate;
use crate::store::pace::Goal;
use crate::store::{NoticeKind, Store, ViewChange};
use crate::timeline::narration::{back_button, next_button};
use crate::timeline::{NodeTrack, Readout, Track, playback, speed_selector};
use crate::ui::hooks::{Watch, use_revision, use_store};
use consistory_kernel::ProcessId;
use consistory_scene::text;
use consistory_session::node_view::History;
use consistory_session::words::Language;
use consistory_session::{Command, Direction, SessionError, Topics};
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The caption with its buttons, and the playback controls with the track.
#[component]
pub(crate) fn NodeTimeline() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED.and(Topics::TIMELINE)).and_view().and_clock());
    // Hooks must be called in every render, so node 0 stands in while no node is viewed.
    let node = store.viewer().map_or(ProcessId(0), |viewer| viewer.node);
    let (history, is_current) = use_history(store, node);
    let on_move = store.callback({
        let history = history.clone();
        move |store, direction| move_cursor(store, &history, node, direction)
    });
    let (listening, on_arrow) = (store.clone(), on_move.clone());
    use_effect_with((store.run_id(), node), move |_| {
        let listener = listen_to_arrows(listening, on_arrow);
        move || drop(listener)
    });
    let history = history.borrow();
    let revision = use_revision(store, Topics::TIMELINE);
    let node_track = use_memo((revision, node, history.as_ref().map(History::observed_steps)), |_| {
        let history = history.as_ref()?;
        let timeline = store.read_run(|run| history.timeline(run))?;
        Some(Rc::new(NodeTrack { timeline, steps: history.notable_times().into() }))
    });
    // Render nothing without the node's track, because `Track` would fall back to showing the whole run.
    let (Some(history), Some(node_track)) = (history.as_ref(), (*node_track).clone()) else { return Html::default() };
    // A question may ask the learner what the node does with its next input. Such a question has a caption of its own.
    let is_at_decision = store.is_at_decision();
    let caption_of = if is_at_decision { History::caption_of_decision } else { History::caption };
    let caption = is_current.then(|| store.read_run(|run| caption_of(history, run))).flatten();
    let sentences: Vec<String> = caption.unwrap_or_default().iter().map(|sentence| store.text(sentence)).collect();
    // Chinese has no spaces between sentences.
    let separator = if store.language() == Language::Chinese { "" } else { " " };
    let is_playing = store.read_view(|view| view.playing);
    let has_event_buttons = false;
    let has_begun = store.read(|session| session.now()) > 0;
    html! {
        <>
            <div class="step step-guided node-caption" role="group" aria-label={store.word("panel.story")}>
                <div class="step-body">
                    <p class="step-text" role="status" aria-live={if is_playing { "off" } else { "polite" }} tabindex="0">
                        <span class="step-sentence">{ sentences.join(separator) }</span>
                    </p>
                </div>
                <div class="step-buttons">
                    { back_button(store, has_begun.then(|| on_move.reform(|_| Direction::Back))) }
                    { next_button(store, "story.next", on_move.reform(|_| Direction::Forward)) }
                </div>
            </div>
            <div class="transport" role="group" aria-label={store.word("timeline.controls")}>
                { playback(store, has_event_buttons) }
                <Readout />
                <Track has_events=false of_node={Some(node_track)} />
                <div class="timeline-facts">{ speed_selector(store) }</div>
            </div>
        </>
    }
}

/// Moves the cursor to the node's next or previous notable event.
fn move_cursor(store: &Store, history: &RefCell<Option<History>>, node: ProcessId, direction: Direction) {
    let target = store.read_run(|run| {
        let mut history = history.borrow_mut();
        let history = history.as_mut()?;
        history.update(run);
        if direction == Direction::Forward { history.next(run) } else { history.previous(run) }
    });
    match (target.flatten(), direction) {
        (Some(position), Direction::Forward) => store.go_to(Goal { time: position.time, after: position.step }),
        (Some(position), Direction::Back) => store.navigate(Command::SeekStep { step: position.step }),
        (None, Direction::Back) => store.navigate(Command::Seek { to: 0 }),
        (None, Direction::Forward) => {
            let text = text!("node-view.nothing-ahead", node);
            store.update_view(ViewChange::Notice(NoticeKind::Info, SessionError::new(text)));
        }
    }
}

/// Takes over the arrow keys, which would otherwise stop at the events of other nodes.
fn listen_to_arrows(store: Store, on_move: Callback<Direction>) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(&gloo::utils::document(), "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        let is_on_track =
            event.target_dyn_into::<Element>().is_some_and(|target| target.class_list().contains("scrubber"));
        let direction = match event.key().as_str() {
            "ArrowRight" => Direction::Forward,
            "ArrowLeft" => Direction::Back,
            "ArrowUp" if is_on_track => Direction::Forward,
            "ArrowDown" if is_on_track => Direction::Back,
            _ => return,
        };
        if is_on_track || is_shortcut_candidate(&store, event) {
            event.prevent_default();
            event.stop_propagation();
            on_move.emit(direction);
        }
    })
}
