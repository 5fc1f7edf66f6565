//! The address follows the run, and the device keeps what no link carries: the other branches, and very long runs.

use crate::browser::{storage, url};
use crate::i18n::count;
use crate::store::{NoticeKind, Store, ViewChange, WeakStore};
use consistory_kernel::Digest;
use consistory_scene::Text;
use consistory_session::{Opened, Problem, Topics, open, open_whole};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use std::cell::{Cell, RefCell};
use std::hash::Hasher;
use std::rc::Rc;

/// Least time between two writes, in milliseconds: Safari refuses more than 100 in 30 s, and opening runs needs some too.
const PAUSE_MS: u32 = 600;
/// While time runs the address follows it that often.
const PLAYING_MS: u32 = 5_000;
/// Longer addresses are cut by what they are pasted into.
const LINK_MAX: usize = 8_000;

/// Where the device keeps runs: a line for each, its key and its text, the newest first.
const KEY: &str = "consistory.runs";
/// At most so many runs are kept, and so many characters: a small part of what browsers permit.
const RUNS_MAX: usize = 24;
const CHARACTERS_MAX: usize = 600_000;

/// Opens what a fragment names, with all branches where this device keeps them.
pub(crate) fn restore(fragment: &str) -> Result<Opened, Problem> {
    // A link of a run that somebody changed leads to it also from a bookmark.
    let key = url::history_key().or_else(|| fragment.starts_with("#/s/").then(|| key_of(fragment)));
    match key.and_then(|key| find(&key)) {
        Some(link) if link.starts_with('#') => open(&link),
        // A newer page may replay it otherwise; then the link says so.
        Some(text) => open_whole(&text).or_else(|_| open(fragment)),
        None => open(fragment),
    }
}

fn key_of(link: &str) -> String {
    let mut digest = Digest::default();
    digest.write(link.as_bytes());
    format!("{:016x}", digest.value())
}

fn kept() -> String {
    web_sys::window().and_then(|window| storage::get(&window, KEY)).unwrap_or_default()
}

fn find(key: &str) -> Option<String> {
    kept().lines().find_map(|line| Some(line.strip_prefix(key)?.strip_prefix(' ')?.to_owned()))
}

/// Keeps a run in the place of what was kept of it before; false where the device does not permit it.
fn keep_run(key: &str, text: &str, before: Option<&str>) -> bool {
    let Some(window) = web_sys::window() else { return false };
    let known = kept();
    let newest = [key, " ", text].concat();
    storage::set(&window, KEY, &with_newest(&known, &newest, before)) || storage::set(&window, KEY, &newest)
}

/// The lines with another one in front, without those that it replaces and the oldest.
fn with_newest(known: &str, newest: &str, before: Option<&str>) -> String {
    let key_in = |line: &str| line.split(' ').next().map(str::to_owned);
    let key = key_in(newest);
    let others = known.lines().filter(|line| key_in(line) != key && key_in(line).as_deref() != before);
    let mut lines = newest.to_owned();
    for line in others.take(RUNS_MAX - 1) {
        if lines.len() + line.len() > CHARACTERS_MAX {
            break;
        }
        lines.push('\n');
        lines.push_str(line);
    }
    lines
}

/// Has the address follow the run; gives what writes it down at once, and lasts as long as the page needs it.
pub(crate) fn start(store: &Store) -> Rc<dyn Fn()> {
    let (link, shown) = (store.link().unwrap_or_default(), url::hash());
    // What was done before is not in the address. A run that only began to play needs no address of that moment.
    let is_behind =
        link != shown && url::is_shared(&link) && (link.starts_with("#/s/") || !store.read_view(|view| view.playing));
    let keeper = Rc::new(Autosave {
        store: store.downgrade(),
        run: Cell::new(store.run_id()),
        link: RefCell::new(if is_behind { String::new() } else { link }),
        shown: RefCell::new(shown),
        key: RefCell::default(),
        was_told: Cell::default(),
        is_due: Cell::default(),
        is_followed: Cell::default(),
        is_waiting: Cell::default(),
    });
    let of = || keeper.clone();
    if is_behind {
        of().changed();
    }
    let (on_view, on_topics, on_reading, on_hidden) = (of(), of(), of(), of());
    let told = [
        store.subscribe_view(move || on_view.clone().changed()),
        // Every user action notifies all topics; the passing of time never notifies this one.
        store.subscribe_to(Topics::DIALS, move || on_topics.clone().changed()),
        store.clock().subscribe_ticks(move |_| {
            if on_reading.plays() {
                on_reading.clone().played();
            } else {
                on_reading.clone().changed();
            }
        }),
    ];
    let document = web_sys::window().and_then(|window| window.document());
    // A phone may end a page that nobody sees.
    let hidden = document.map(|document| {
        EventListener::new(&document.clone(), "visibilitychange", move |_| {
            if document.hidden() {
                on_hidden.write();
            }
        })
    });
    Rc::new(move || {
        let _lasting = (&told, &hidden);
        keeper.write();
    })
}

struct Autosave {
    store: WeakStore,
    /// Which opened run the rest is about.
    run: Cell<u32>,
    /// The run's link as it was written last, and what the address bar showed then.
    link: RefCell<String>,
    shown: RefCell<String>,
    /// Under which key this page has kept the run.
    key: RefCell<Option<String>>,
    /// The run whose length was told of.
    was_told: Cell<Option<u32>>,
    /// Whether it looks again soon.
    is_due: Cell<bool>,
    /// Whether it looks, in a while, how far time has run.
    is_followed: Cell<bool>,
    /// Whether a change is not written yet.
    is_waiting: Cell<bool>,
}

impl Autosave {
    fn plays(&self) -> bool {
        self.store.upgrade().is_some_and(|store| store.read_view(|view| view.playing))
    }

    /// Writes it down soon: the first of many changes at once, the others after a while.
    fn changed(self: Rc<Self>) {
        self.is_waiting.set(true);
        if !self.is_due.replace(true) {
            self.wait(0);
        }
    }

    /// Writes down in a while how far time has run, if it still does.
    fn played(self: Rc<Self>) {
        if self.is_followed.replace(true) {
            return;
        }
        let look = move || {
            self.is_followed.set(false);
            if self.plays() {
                self.changed();
            }
        };
        Timeout::new(PLAYING_MS, look).forget();
    }

    fn wait(self: Rc<Self>, time: u32) {
        let look = move || {
            if self.is_waiting.replace(false) {
                self.write();
                self.wait(PAUSE_MS);
            } else {
                self.is_due.set(false);
            }
        };
        Timeout::new(time, look).forget();
    }

    /// Writes the run's link into the address, and keeps what the link does not carry.
    fn write(&self) {
        let Some(store) = self.store.upgrade() else { return };
        let Some(link) = store.link() else { return };
        if self.run.replace(store.run_id()) != store.run_id() {
            // What was kept belongs to the entry of the history that leads back to the run before.
            self.key.replace(None);
        }
        if *self.link.borrow() == link && *self.shown.borrow() == url::hash() {
            return;
        }
        let is_long = link.len() > LINK_MAX;
        let has_branches = store.read(|session| session.timeline().branches.len() > 1);
        let key = (is_long || has_branches || link.starts_with("#/s/")).then(|| key_of(&link));
        let text = key.as_ref().map(|_| store.snapshot().unwrap_or_else(|| link.clone()));
        let key = key.zip(text).and_then(|(key, text)| {
            let before = self.key.borrow().clone();
            keep_run(&key, &text, before.as_deref()).then_some(key)
        });
        let shown = if is_long { beginning(&store) } else { link.clone() };
        if !store.address().write(&shown, key.as_deref(), false) {
            return;
        }
        if is_long && self.was_told.replace(Some(store.run_id())) != Some(store.run_id()) {
            let sentence = if key.is_some() { "kept.long" } else { "kept.long-lost" };
            let problem = Problem::new(Text::key(sentence).with("count", count(link.len())));
            store.update_view(ViewChange::Notice(NoticeKind::Info, problem));
        }
        self.key.replace(key);
        self.link.replace(link);
        // As the browser writes it.
        self.shown.replace(url::hash());
    }
}

/// The address of what the run began as.
fn beginning(store: &Store) -> String {
    store.read(|session| match (session.scenario(), session.as_contest()) {
        (Some(contest), Some(_)) => format!("#/vs/{contest}"),
        (Some(scenario), None) => format!("#/p/{scenario}"),
        (None, Some(_)) => "#".to_owned(),
        (None, None) => format!("#/p/{}", session.protocol()),
    })
}

#[cfg(test)]
mod tests {
    use super::{CHARACTERS_MAX, RUNS_MAX, with_newest};

    #[test]
    fn the_newest_run_takes_the_place_of_what_it_was() {
        assert_eq!(with_newest("", "a 1", None), "a 1");
        assert_eq!(with_newest("a 1\nb 2", "c 3", Some("a")), "c 3\nb 2");
        assert_eq!(with_newest("a 1\nb 2", "b 3", None), "b 3\na 1");
    }

    #[test]
    fn the_oldest_are_thrown_away() {
        let many = (0..100).fold(String::new(), |lines, key| with_newest(&lines, &format!("{key} x"), None));
        assert_eq!(many.lines().count(), RUNS_MAX);
        assert!(many.starts_with("99 x\n98 x"));
        let long = "y".repeat(CHARACTERS_MAX / 2);
        let few = (0..9).fold(String::new(), |lines, key| with_newest(&lines, &format!("{key} {long}"), None));
        assert_eq!(few.lines().count(), 1);
    }
}
