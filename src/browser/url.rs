//! The address: which run it names, and the browser's history.

use std::cell::RefCell;
use wasm_bindgen::JsValue;
use web_sys::{UrlSearchParams, Window};

/// The run that the address names: its hash, or the value of `?s=` where a chat application cut the hash off.
pub(crate) fn fragment() -> String {
    let Some(window) = web_sys::window() else {
        return String::new();
    };
    let hash = window.location().hash().unwrap_or_default();
    if hash.len() > 1 {
        return hash;
    }
    query(&window).and_then(|query| query.get("s")).unwrap_or_default()
}

/// Whether the address names a moment that somebody shared, rather than a fresh run.
pub(crate) fn is_shared(fragment: &str) -> bool {
    let is_gallery = fragment.starts_with("#/p/") || fragment.starts_with("#/vs/");
    let names_a_time = fragment.contains("?t=") || fragment.contains("&t=");
    !fragment.is_empty() && (!is_gallery || names_a_time)
}

/// Whether the address asks that nothing plays by itself.
pub(crate) fn is_autoplay_off() -> bool {
    value("autoplay").is_some_and(|value| is_no(&value))
}

/// What the address asks for under that name; nothing where it says no.
pub(crate) fn param(name: &str) -> Option<String> {
    value(name).filter(|value| !is_no(value))
}

/// Has the address ask for something from now on, or no longer; `None` where nothing was written.
pub(crate) fn set_param(name: &str, wanted: Option<&str>) -> Option<()> {
    let window = web_sys::window().filter(|_| value(name).as_deref() != wanted)?;
    let (url, history) = (web_sys::Url::new(&window.location().href().ok()?).ok()?, window.history().ok()?);
    match wanted {
        Some(wanted) => url.search_params().set(name, wanted),
        None => url.search_params().delete(name),
    }
    history.replace_state_with_url(&history.state().ok()?, "", Some(&url.href())).ok()
}

fn value(name: &str) -> Option<String> {
    query(&web_sys::window()?)?.get(name)
}

fn is_no(value: &str) -> bool {
    value == "0" || value == "false"
}

/// Whether the address asks that a run goes on by itself where its story stops it: nobody is there to press anything.
pub(crate) fn is_autoplay_on() -> bool {
    param("autoplay").is_some()
}

/// What this page has written into the present entry of the history: the key of a run that the device keeps.
pub(crate) fn history_key() -> Option<String> {
    web_sys::window()?.history().ok()?.state().ok()?.as_string()
}

/// The part of the address that names a run.
pub(crate) fn hash() -> String {
    web_sys::window().and_then(|window| window.location().hash().ok()).unwrap_or_default()
}

/// The address bar, as far as the page has written or read it.
pub(crate) struct AddressBar {
    known: RefCell<String>,
    /// Inside another page the history is that page's.
    is_free: bool,
}

impl AddressBar {
    /// The address that the page was opened with.
    pub(crate) fn new(is_free: bool) -> Self {
        Self { known: RefCell::new(hash()), is_free }
    }

    /// Whether the page may write there at all.
    pub(crate) fn is_free(&self) -> bool {
        self.is_free
    }

    /// Puts a fragment into the address bar, with a new entry in the history if it is another run's. False where that
    /// cannot be, or somebody has just gone elsewhere: what is there will be opened.
    pub(crate) fn write(&self, fragment: &str, key: Option<&str>, is_another: bool) -> bool {
        let before = hash();
        if !self.is_free || *self.known.borrow() != before {
            return false;
        }
        let Some(history) = web_sys::window().and_then(|window| window.history().ok()) else {
            return false;
        };
        let key = key.map_or(JsValue::NULL, JsValue::from_str);
        let url = Some(if fragment.starts_with('#') { fragment } else { "#" });
        // A sandbox may forbid it; then the address stays as it was, and the run is open all the same.
        let written = if is_another && before != fragment {
            history.push_state_with_url(&key, "", url)
        } else {
            history.replace_state_with_url(&key, "", url)
        };
        self.read();
        written.is_ok()
    }

    /// Takes what the address bar shows as known.
    pub(crate) fn read(&self) {
        self.known.replace(hash());
    }
}

/// The query of the address.
pub(crate) fn query(window: &Window) -> Option<UrlSearchParams> {
    let search = window.location().search().ok()?;
    UrlSearchParams::new_with_str(&search).ok()
}
