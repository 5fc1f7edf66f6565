//! The page's only animation loop, which advances virtual time during playback and triggers painting.
//!
//! Frames are requested during playback and once after each change. There are none while the run is idle or paused, or
//! the tab is hidden.

use super::budget::Budget;
use super::listeners::Listeners;
use super::loader::TASK_MS;
use super::pace::Pace;
use super::replay::Version;
use super::view::SPEED_FOR_LONG_RUNS;
use super::{NoticeKind, SPEEDS, Store, ViewChange, WeakStore};
use consistory_kernel::Time;
use consistory_scene::{Text, round_to_u64};
use consistory_session::scenario::TIME_MAX;
use consistory_session::{Command, Session, SessionError, Topics};
use gloo::utils::window;
use std::cell::{Cell, RefCell};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

/// The maximum real time that one frame catches up on, in milliseconds, so that a run does not jump after its tab was
/// hidden.
const FRAME_MAX_MS: f64 = 100.0;
/// The most events between two checks of the budget. The first batches are smaller, because events may be slow.
const EVENTS_PER_BATCH: u32 = 100;

/// The animation frame callback, which receives the real time in milliseconds.
type FrameCallback = Closure<dyn FnMut(f64)>;
type Preparation = fn(&dyn Session) -> bool;

/// Virtual time, driven by the browser's frames.
#[derive(Default)]
pub(crate) struct Clock {
    /// Created once and reused, so that frames produce no garbage.
    callback: RefCell<Option<FrameCallback>>,
    /// The id of the pending frame request.
    frame_id: Cell<Option<i32>>,
    /// The real time of the previous frame, during continuous playback.
    last: Cell<Option<f64>>,
    /// The fraction of a microsecond left over from the previous frame.
    carry: Cell<f64>,
    /// The changed topics whose subscribers have not been notified yet.
    pending: Cell<Topics>,
    scene_notified_at: Cell<f64>,
    panels_notified_at: Cell<f64>,
    /// Whether the previous frame notified subscribers, which then rendered.
    has_rendered: Cell<bool>,
    /// Whether the previous frame was fast-forwarded.
    was_fast_forwarding: Cell<bool>,
    budget: Cell<Budget>,
    /// Called with the cursor's time in every frame.
    pub(crate) frames: Listeners<Time>,
    /// Called with the cursor's time at most ten times a second during playback, and after each change while paused.
    pub(crate) ticks: Listeners<Time>,
    pace: Pace,
    /// Works for a short time on what the run needs in order to continue. Returns whether more is left to do.
    pub(crate) preparation: Cell<Option<Preparation>>,
    /// The version of the run for which that work is done.
    prepared: Cell<Option<Version>>,
    /// The store whose clock drives this one and requests frames for both.
    leader: RefCell<Option<WeakStore>>,
}

impl Clock {
    /// Delegates frame requests to another store's clock. The caller must forward that clock's frames and ticks.
    pub(crate) fn follow(&self, leader: &Store) {
        self.leader.replace(Some(leader.downgrade()));
    }

    /// Returns the playback pacing.
    pub(crate) fn pace(&self) -> &Pace {
        &self.pace
    }

    /// Returns whether playback is too fast or too busy to animate changes: the next one would come before the animation
    /// ends, or frames are being dropped.
    pub(crate) fn skips_animations(&self, store: &Store) -> bool {
        let (playing, speed) = store.read_view(|view| (view.playing, view.speed));
        playing && (speed > SPEED_FOR_LONG_RUNS || self.budget.get().is_in_debt())
    }

    /// Returns whether time is passing, which for a run of a comparison is up to the comparison.
    pub(crate) fn is_playing(&self, store: &Store) -> bool {
        let leader = self.leader.borrow().as_ref().and_then(WeakStore::upgrade);
        leader.as_ref().unwrap_or(store).read_view(|view| view.playing)
    }

    /// Requests an animation frame. More follow as long as the run is playing.
    pub(crate) fn request_frame(&self, store: &Store) {
        let leader = self.leader.borrow().as_ref().and_then(WeakStore::upgrade);
        if let Some(leader) = leader {
            return leader.request_frame();
        }
        if self.frame_id.get().is_some() {
            return;
        }
        let mut callback = self.callback.borrow_mut();
        let callback = callback.get_or_insert_with(|| {
            let store = store.downgrade();
            Closure::new(move |at: f64| {
                if let Some(store) = store.upgrade() {
                    store.clock().frame(&store, at);
                }
            })
        });
        let frame_id = window().request_animation_frame(callback.as_ref().unchecked_ref());
        self.frame_id.set(frame_id.ok());
    }

    fn frame(&self, store: &Store, at: f64) {
        self.frame_id.set(None);
        // By hand, time passes only with a decision.
        if store.is_by_hand() {
            store.update_view(ViewChange::Play(false));
        }
        let (playing, speed) = store.read_view(|view| (view.playing, view.speed));
        if let Some(to) = self.pace.destination.take() {
            store.seek_gradually(to);
        } else if self.prepare(store) || store.is_changing() {
            self.request_frame(store);
        } else if playing {
            self.play(store, at, speed);
        } else {
            self.last.set(None);
            self.pace.end_approach();
        }
        let is_idle = store.read(super::pace::next_event).is_none() && self.pace.next_pause(store).is_none();
        self.notify(store, at, playing && !is_idle);
        if playing && is_idle {
            self.last.set(None);
        }
        if (playing && !is_idle) || self.pending.get() != Topics::NONE {
            self.request_frame(store);
        }
    }

    /// Returns whether simulating the run any further would first have to do all of its preparation.
    pub(super) fn is_preparing(&self, store: &Store) -> bool {
        self.preparation.get().is_some() && self.prepared.get() != store.version()
    }

    /// Continues the run's preparation, and returns whether more is left to do.
    fn prepare(&self, store: &Store) -> bool {
        if self.is_preparing(store) && self.preparation.get().is_some_and(|prepare| !store.read(prepare)) {
            self.prepared.set(store.version());
            // The caption has waited for this.
            self.pending.set(self.pending.get().and(Topics::FEED));
        }
        self.is_preparing(store)
    }

    fn play(&self, store: &Store, at: f64, speed: usize) {
        let Some(last) = self.last.replace(Some(at)) else {
            return;
        };
        let mut budget = self.budget.get();
        budget.record(at - last, self.has_rendered.get());
        self.budget.set(budget);
        let real = (at - last).clamp(0.0, FRAME_MAX_MS);
        let (numerator, denominator) = SPEEDS[speed.min(SPEEDS.len() - 1)];
        let chosen = 1000.0 * f64::from(numerator) / f64::from(denominator);
        let (pace, limit) = self.pace.speed(store, chosen, at - last);
        let exact = real * pace + self.carry.get();
        self.carry.set(exact.fract());
        let elapsed = round_to_u64(exact.floor());
        let target = (store.read(|session| session.now()) + elapsed).min(limit).min(TIME_MAX);
        match advance(store, target, budget.limits().simulation_ms) {
            Ok(_) => {
                let now = store.read(|session| session.now());
                if now >= TIME_MAX {
                    store.update_view(ViewChange::Play(false));
                    let problem = SessionError::new(Text::key("app.end-of-time"));
                    store.update_view(ViewChange::Notice(NoticeKind::Halted, problem));
                } else if self.pace.next_pause(store).is_some_and(|stop| stop <= now) {
                    self.pace.pause(store);
                }
            }
            Err(problem) => {
                store.update_view(ViewChange::Play(false));
                store.show_problem(problem);
            }
        }
    }

    /// Notifies the subscribers that are due. If no more frames follow, all of them are.
    fn notify(&self, store: &Store, at: f64, is_running: bool) {
        let pending = self.pending.get();
        let limits = self.budget.get().limits();
        // A fast-forward can be shorter than the panels' interval, and its indicator must not be missed.
        let is_fast_forwarding = self.pace.is_fast_forwarding();
        let has_pace_changed = self.was_fast_forwarding.replace(is_fast_forwarding) != is_fast_forwarding;
        let panels_due =
            !is_running || has_pace_changed || at - self.panels_notified_at.get() >= limits.panels_interval_ms;
        let scene_due = !is_running || at - self.scene_notified_at.get() >= limits.scene_interval_ms;
        let mut due = Topics::NONE;
        if panels_due {
            due = pending;
            self.panels_notified_at.set(at);
        } else if scene_due && pending.has(Topics::SCENE) {
            due = Topics::SCENE;
        }
        if due.has(Topics::SCENE) {
            self.scene_notified_at.set(at);
        }
        self.pending.set(Topics(pending.0 & !due.0));
        self.has_rendered.set(due != Topics::NONE);
        store.notify_topics(due);
        let now = store.read(|session| session.now());
        self.frames.notify(now);
        if panels_due {
            self.ticks.notify(now);
        }
    }
}

impl Drop for Clock {
    fn drop(&mut self) {
        if let Some(frame_id) = self.frame_id.get() {
            // Cancelling a frame that has already run is harmless.
            let _ = window().cancel_animation_frame(frame_id);
        }
    }
}

impl Store {
    /// Seeks to a time. If it takes long to simulate the run that far, the cursor gets there over several frames.
    pub(crate) fn seek_gradually(&self, to: Time) {
        let (clock, known) = (self.clock(), self.read(|session| session.timeline_outline().until));
        if to > known && self.read_view(|view| view.question.is_none()) {
            self.apply(Command::Seek { to: known });
            let is_unfinished = clock.prepare(self) || advance(self, to.min(TIME_MAX), TASK_MS) == Ok(false);
            self.notify_topics(clock.pending.take());
            if is_unfinished {
                return clock.pace.destination.set(Some(to));
            }
        }
        self.apply(Command::Seek { to });
    }
}

/// Advances towards `target` in batches of events until `budget` milliseconds are spent, and returns whether it has
/// arrived. The clock collects the changed topics, so that their subscribers are notified once.
fn advance(store: &Store, target: Time, budget: f64) -> Result<bool, SessionError> {
    let (clock, pending) = (window().performance(), &store.clock().pending);
    let now = || clock.as_ref().map_or(0.0, web_sys::Performance::now);
    let (started, mut events) = (now(), 1);
    while store.read(|session| session.now() < target || session.next_event().is_some_and(|next| next <= target)) {
        pending.set(pending.get().and(store.apply_up_to_question(Command::Play { to: target, events })?));
        if now() - started > budget {
            return Ok(false);
        }
        events = EVENTS_PER_BATCH.min(2 * events);
    }
    Ok(true)
}
