//! Announces the state of the run to screen readers: leaders, commits, violations and progress counts.
//!
//! Only the latest state is announced, at most once every two seconds, and never while the user is scrubbing. This
//! component also installs the focus keeper, on which screen reader users depend.

use crate::browser::focus;
use crate::store::Store;
use crate::timeline::curve::progress_text;
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::ProcessStatus;
use consistory_scene::{Arg, CheckState, Emphasis, LogKind, Text, text};
use consistory_session::Topics;
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The minimum real time between two announcements, in milliseconds.
const PAUSE_MS: u32 = 2_000;

/// A live region. It stays silent until the first pause has passed.
#[component]
pub(crate) fn Announcer() -> Html {
    let store = use_store(Watch::SETTINGS);
    let announcement = use_state_eq(String::new);

    use_effect_with(store, {
        let announcement = announcement.setter();
        move |store| {
            let announced = RefCell::new(status_sentences(store));
            let throttle =
                Rc::new(Throttle { store: store.clone(), announcement, announced, timer: RefCell::default() });
            throttle.schedule();
            let listeners = (store.subscribe_to(Topics::FEED, move || throttle.schedule()), focus::listen());
            move || drop(listeners)
        }
    });

    html! { <div class="sr-only" role="status" aria-live="polite">{ announcement.as_str() }</div> }
}

/// Delays announcements until the pause has passed.
struct Throttle {
    store: Store,
    announcement: UseStateSetter<String>,
    /// The status sentences at the time of the last announcement.
    announced: RefCell<Vec<String>>,
    timer: RefCell<Option<Timeout>>,
}

impl Throttle {
    fn schedule(self: &Rc<Self>) {
        let is_playing = self.store.read_view(|view| view.playing);
        let mut timer = self.timer.borrow_mut();
        // Throttle during playback. While the user moves the cursor, debounce, so that only the final state is
        // announced.
        if timer.is_some() && is_playing {
            return;
        }
        // A weak reference lets the timer be dropped with the announcer.
        let throttle = Rc::downgrade(self);
        *timer = Some(Timeout::new(PAUSE_MS, move || {
            if let Some(throttle) = throttle.upgrade() {
                throttle.announce();
            }
        }));
    }

    fn announce(&self) {
        self.timer.replace(None);
        let current = status_sentences(&self.store);
        let previous = self.announced.replace(current.clone());
        let new: Vec<String> = current.into_iter().filter(|sentence| !previous.contains(sentence)).collect();
        if !new.is_empty() {
            self.announcement.set(new.join(" "));
        }
    }
}

/// Returns one sentence for each notable fact about the current state.
fn status_sentences(store: &Store) -> Vec<String> {
    if store.hides_cluster() {
        return Vec::new();
    }
    let (scene, checks, matrix) = store.read(|session| (session.scene(), session.checks(), session.matrix()));
    let violations = checks.iter().filter(|check| matches!(check.state, CheckState::Violated { .. }));
    let violations = violations.map(|check| text!("announce.broken", property = check.name.clone()));
    let leaders =
        scene.cards.iter().filter(|card| card.emphasis == Emphasis::Strong && card.status == ProcessStatus::Up);
    let leaders = leaders.map(|card| {
        let badge = store.text(&card.badge);
        let sentence = Text::key(if badge.is_empty() { "announce.acts" } else { "announce.leads" });
        let sentence = sentence.with("node", Arg::Process(card.id)).with("badge", Arg::Plain(badge));
        sentence.with("role", Arg::Text(Box::new(card.role.clone())))
    });
    // Only replicated entries count: that a local record is on disk is not worth announcing.
    let logs = matrix.filter(|matrix| matrix.kind == LogKind::Entries);
    let cells = logs.iter().flat_map(|matrix| &matrix.rows).flat_map(|row| &row.cells).filter(|cell| cell.committed);
    let committed = cells.max_by_key(|cell| cell.index).map(|cell| {
        let sentence = text!("announce.committed", entry = Arg::Number(i64::from(cell.index)));
        sentence.with("what", Arg::Text(Box::new(cell.title.clone())))
    });
    let counts = store.read(|session| Some(progress_text(&session.curve()?, session.now())));
    violations.chain(leaders).chain(committed).chain(counts).map(|sentence| store.text(&sentence)).collect()
}
