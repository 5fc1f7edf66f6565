//! Local storage, which may be unavailable or full.

use web_sys::{Storage, Window};

/// Returns the stored value of a key.
pub(crate) fn get(window: &Window, key: &str) -> Option<String> {
    local_storage(window)?.get_item(key).ok().flatten()
}

/// Stores a value. Returns false if storage is full or forbidden.
pub(crate) fn set(window: &Window, key: &str, value: &str) -> bool {
    local_storage(window).is_some_and(|storage| storage.set_item(key, value).is_ok())
}

/// Returns `None` where the browser throws instead, as it may in a cross-origin iframe.
fn local_storage(window: &Window) -> Option<Storage> {
    window.local_storage().ok().flatten()
}
