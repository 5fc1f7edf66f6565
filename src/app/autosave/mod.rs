//! Keeps the URL in sync with the run, and saves what a link cannot carry: other branches and very long runs.
//!
//! That goes into the state of the history entry, which belongs to one tab and is never evicted.

mod entry;
mod stored_runs;

pub(crate) use entry::{decode, encode, open, restore};

use crate::browser::url::{self, WriteError};
use crate::i18n::count;
use crate::store::{Dialog, NoticeKind, Store, ViewChange, WeakStore};
use consistory_scene::{Text, text};
use consistory_session::{SessionError, Topics};
use entry::HistoryEntry;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::document;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The minimum time between two writes, in milliseconds. Safari allows 100 history calls in 30 s, and opening runs uses
/// some of them.
const THROTTLE_MS: u32 = 600;
/// The interval between URL updates during playback, in milliseconds.
const PLAYBACK_INTERVAL_MS: u32 = 5_000;
/// The maximum length of a link in the URL. Longer ones get truncated when pasted into other applications.
const LINK_MAX: usize = 8_000;

/// Starts to keep the URL in sync with the run. Returns a function that saves immediately and owns the subscriptions.
pub(crate) fn start(store: &Store) -> Rc<dyn Fn()> {
    let (link, fragment) = (store.link().unwrap_or_default(), url::hash());
    let branches = branch_count(store);
    // Edits made before now are missing from the URL. A run that has only been playing needs no update yet.
    let is_edited = link != fragment
        && url::is_shared(&link)
        && (link.starts_with("#/s/") || !store.read_view(|view| view.playing));
    // Branches that came from local storage must be copied to this tab, because another tab may replace them.
    let is_stale = is_edited || branches > 1;
    let autosave = Rc::new(Autosave {
        store: store.downgrade(),
        run: Cell::new(store.run_id()),
        written: RefCell::new((!is_stale).then_some(Written { link, branches, fragment })),
        key: RefCell::default(),
        warnings: RefCell::default(),
        is_throttled: Cell::default(),
        is_polling: Cell::default(),
        is_dirty: Cell::default(),
    });
    let handle = || autosave.clone();
    if is_stale {
        handle().schedule_save();
    }
    let (on_view, on_topics, on_tick, on_hidden) = (handle(), handle(), handle(), handle());
    let subscriptions = [
        store.subscribe_view(move || on_view.clone().schedule_save()),
        // Every user action notifies all topics; the passing of time never notifies this one.
        store.subscribe_to(Topics::PARAMETERS, move || on_topics.clone().schedule_save()),
        store.clock().ticks.subscribe(move |_| {
            if on_tick.is_playing() {
                on_tick.clone().schedule_playback_save();
            } else {
                on_tick.clone().schedule_save();
            }
        }),
    ];
    // A phone may kill a hidden page without warning.
    let hidden = EventListener::new(&document(), "visibilitychange", move |_| {
        if document().hidden() {
            on_hidden.write();
        }
    });
    Rc::new(move || {
        let _owned = (&subscriptions, &hidden);
        autosave.write();
    })
}

/// What was last written to the history entry.
#[derive(PartialEq)]
struct Written {
    link: String,
    branches: usize,
    /// The URL fragment as the browser has normalised it.
    fragment: String,
}

struct Autosave {
    store: WeakStore,
    /// The id of the run that the other fields describe.
    run: Cell<u32>,
    written: RefCell<Option<Written>>,
    /// The key under which this page last put the run into local storage.
    key: RefCell<Option<String>>,
    /// The word keys of the notices that were shown for the run.
    warnings: RefCell<Vec<&'static str>>,
    /// Whether the throttle timer is running.
    is_throttled: Cell<bool>,
    /// Whether the periodic save during playback is scheduled.
    is_polling: Cell<bool>,
    /// Whether there is an unsaved change.
    is_dirty: Cell<bool>,
}

impl Autosave {
    fn is_playing(&self) -> bool {
        self.store.upgrade().is_some_and(|store| store.read_view(|view| view.playing))
    }

    /// Schedules a save: immediately for the first change of a burst, throttled for the rest.
    fn schedule_save(self: Rc<Self>) {
        self.is_dirty.set(true);
        if !self.is_throttled.replace(true) {
            self.flush_after(0);
        }
    }

    /// Schedules a save after [`PLAYBACK_INTERVAL_MS`], if the run is still playing by then.
    fn schedule_playback_save(self: Rc<Self>) {
        if self.is_polling.replace(true) {
            return;
        }
        let on_timeout = move || {
            self.is_polling.set(false);
            if self.is_playing() {
                self.schedule_save();
            }
        };
        Timeout::new(PLAYBACK_INTERVAL_MS, on_timeout).forget();
    }

    fn flush_after(self: Rc<Self>, delay_ms: u32) {
        let on_timeout = move || {
            if self.is_dirty.replace(false) {
                self.write();
                self.flush_after(THROTTLE_MS);
            } else {
                self.is_throttled.set(false);
            }
        };
        Timeout::new(delay_ms, on_timeout).forget();
    }

    /// Writes the run to the history entry, and tells the user what could not be kept.
    fn write(&self) {
        let Some(store) = self.store.upgrade().filter(|store| !store.is_url_in_use()) else { return };
        if let Some(course) = store.course() {
            // A dialog may have left its own address behind.
            let _ = Dialog::in_url().map(|_| store.address().write(&course, None, false));
            return;
        }
        let Some(link) = store.link() else { return };
        if self.run.replace(store.run_id()) != store.run_id() {
            // The stored run is the previous one and must not be replaced.
            self.key.take();
            self.warnings.take();
        }
        let current = Written { link, branches: branch_count(&store), fragment: url::hash() };
        if self.written.borrow().as_ref() == Some(&current) {
            return;
        }
        let link = current.link.as_str();
        let (is_long, has_branches) = (link.len() > LINK_MAX, current.branches > 1);
        let entry = (is_long || has_branches || link.starts_with("#/s/")).then(|| HistoryEntry::of(&store));
        // Without branches, the link of a run that is too large to save loses nothing.
        let entry = entry.filter(|entry| is_long || has_branches || *entry != HistoryEntry::Lost);
        let fragment = if is_long { origin_fragment(&store) } else { link.to_owned() };
        let state = entry.as_ref().map(HistoryEntry::state);
        let warning = match (store.address().write(&fragment, state.as_deref(), false), entry) {
            (Err(WriteError::Superseded), _) => return,
            (Err(WriteError::Refused), _) => {
                let is_edited = has_branches || link.starts_with("#/s/") || link.starts_with("#/v/");
                return self.warn(&store, is_edited.then(|| Text::key("kept.refused")));
            }
            (Ok(()), Some(HistoryEntry::Lost)) if is_long => Some(text!("kept.long-lost", count = count(link.len()))),
            (Ok(()), Some(HistoryEntry::Lost)) => Some(Text::key("kept.branches-lost")),
            (Ok(()), _) if is_long => Some(text!("kept.long", count = count(link.len()))),
            (Ok(()), Some(HistoryEntry::Run(text))) if link.starts_with("#/s/") => {
                (!self.store_by_link(link, &text) && has_branches).then(|| Text::key("kept.tab-only"))
            }
            (Ok(()), _) => None,
        };
        self.written.replace(Some(Written { fragment: url::hash(), ..current }));
        self.warn(&store, warning);
    }

    /// Puts the run into local storage, in place of its previous version. Returns whether that succeeded.
    fn store_by_link(&self, link: &str, text: &str) -> bool {
        let key = stored_runs::key_of(link);
        let is_stored = stored_runs::store(&key, text, self.key.borrow().as_deref());
        if is_stored {
            self.key.replace(Some(key));
        }
        is_stored
    }

    /// Shows a notice, once per run.
    fn warn(&self, store: &Store, warning: Option<Text>) {
        let Some(text) = warning.filter(|text| !self.warnings.borrow().contains(&text.key)) else { return };
        self.warnings.borrow_mut().push(text.key);
        store.update_view(ViewChange::Notice(NoticeKind::Info, SessionError::new(text)));
    }
}

fn branch_count(store: &Store) -> usize {
    store.read(|session| session.timeline_outline().branches.len())
}

/// Returns the URL fragment of the scenario or protocol that the run started from.
fn origin_fragment(store: &Store) -> String {
    store.read(|session| match (session.scenario(), session.as_contest()) {
        (Some(contest), Some(_)) => format!("#/vs/{contest}"),
        (Some(scenario), None) => format!("#/p/{scenario}"),
        (None, Some(_)) => "#".to_owned(),
        (None, None) => format!("#/p/{}", session.protocol()),
    })
}
