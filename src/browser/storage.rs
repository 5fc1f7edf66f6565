//! Local storage, which may be unavailable or full.

use web_sys::Storage;

/// Returns the stored value of a key.
pub(crate) fn get(key: &str) -> Option<String> {
    local_storage()?.get_item(key).ok().flatten()
}

/// Stores a value. Returns false if storage is full or forbidden.
pub(crate) fn set(key: &str, value: &str) -> bool {
    local_storage().is_some_and(|storage| storage.set_item(key, value).is_ok())
}

/// Removes the keys that match.
pub(crate) fn remove(matches: impl Fn(&str) -> bool) {
    let Some(storage) = local_storage() else { return };
    // Removing a key may reorder the others, so they are listed first.
    let keys: Vec<String> = (0..).map_while(|index| storage.key(index).ok()?).filter(|key| matches(key)).collect();
    for key in keys {
        // Storage that can be read also allows this.
        let _ = storage.remove_item(&key);
    }
}

/// Returns `None` where the browser throws instead, as it may in a cross-origin iframe.
fn local_storage() -> Option<Storage> {
    gloo::utils::window().local_storage().ok().flatten()
}
