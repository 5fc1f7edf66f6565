//! Deserialises the keys that the program itself holds as constants. Each distinct key is allocated once and never
//! freed, so this is only for data from another copy of the program, such as a worker.

use serde::{Deserialize, Deserializer};
use std::cell::RefCell;
use std::collections::BTreeSet;

/// A word key or an id. Without this alias, serde would borrow such a field from its input.
pub type Key = &'static str;

thread_local! {
    static KNOWN: RefCell<BTreeSet<Key>> = RefCell::default();
}

fn intern(key: String) -> Key {
    KNOWN.with_borrow_mut(|known| {
        let key = known.get(key.as_str()).copied().unwrap_or_else(|| key.leak());
        known.insert(key);
        key
    })
}

/// Deserialises a key.
pub fn deserialize<'de, D: Deserializer<'de>>(input: D) -> Result<Key, D::Error> {
    String::deserialize(input).map(intern)
}

pub(crate) fn deserialize_pairs<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    input: D,
) -> Result<Vec<(Key, T)>, D::Error> {
    Ok(Vec::deserialize(input)?.into_iter().map(|(key, value)| (intern(key), value)).collect())
}
