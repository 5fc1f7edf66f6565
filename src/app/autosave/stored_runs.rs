//! The latest edited runs in local storage, by link, so that a bookmark or a new tab opens their other branches too.

use crate::browser::storage;
use crate::drafts::digest;

/// The storage key of the runs. The value has one line per run, newest first, holding its key and its text.
const STORAGE_KEY: &str = "consistory.runs";
/// The storage key of the layout's version. It is absent in version 1, whose runs `open_saved` migrates as it reads them.
const VERSION_KEY: &str = "consistory.version";
const VERSION: &str = "2";
/// Limits on the number and total length of the runs, well below the browsers' quota.
const RUNS_MAX: usize = 24;
const CHARACTERS_MAX: usize = 600_000;
/// The length of the longest run that is stored. A longer one would displace the others.
const RUN_CHARACTERS_MAX: usize = 128 * 1024;

/// Returns the key under which the run with this link is stored.
pub(super) fn key_of(link: &str) -> String {
    format!("{:016x}", digest(link))
}

/// Returns all stored runs, or `None` if a newer release has written them. This one must then leave them alone.
fn read() -> Option<String> {
    let is_known = storage::get(VERSION_KEY).is_none_or(|version| version == VERSION);
    is_known.then(|| storage::get(STORAGE_KEY).unwrap_or_default())
}

/// Returns the text of a stored run.
pub(super) fn find(key: &str) -> Option<String> {
    read()?.lines().find_map(|line| Some(line.strip_prefix(key)?.strip_prefix(' ')?.to_owned()))
}

/// Stores a run, replacing the version stored under `previous_key`. Returns false if storage is full or unavailable.
pub(super) fn store(key: &str, text: &str, previous_key: Option<&str>) -> bool {
    let Some(stored) = read() else { return false };
    text.len() <= RUN_CHARACTERS_MAX
        && storage::set(VERSION_KEY, VERSION)
        && storage::set(STORAGE_KEY, &prepend_run(&stored, &[key, " ", text].concat(), previous_key))
}

/// Prepends `newest` to the saved runs, and drops the entries that it replaces and the oldest ones beyond the limits.
fn prepend_run(saved: &str, newest: &str, previous_key: Option<&str>) -> String {
    let key_in = |line: &str| line.split(' ').next().map(str::to_owned);
    let key = key_in(newest);
    let others = saved.lines().filter(|line| key_in(line) != key && key_in(line).as_deref() != previous_key);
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

#[cfg(test)]
mod tests {
    use super::{CHARACTERS_MAX, RUNS_MAX, key_of, prepend_run};

    /// Commit ff659a0 stored the run of this link under this key, and a bookmark must still find it.
    #[test]
    fn a_released_link_keeps_its_key() {
        let link = "#/s/1AARyYWZ0AAEEc2VlZAE0AAACocQNAAADAMLaBAAFAQCSh1wAgLSVjuWLj_XHAQcGR";
        assert_eq!(key_of(link), "77612fcfbdddcad5");
    }

    #[test]
    fn a_run_replaces_its_previous_version() {
        assert_eq!(prepend_run("", "a 1", None), "a 1");
        assert_eq!(prepend_run("a 1\nb 2", "c 3", Some("a")), "c 3\nb 2");
        assert_eq!(prepend_run("a 1\nb 2", "b 3", None), "b 3\na 1");
    }

    #[test]
    fn the_oldest_runs_are_evicted() {
        let many = (0..100).fold(String::new(), |lines, key| prepend_run(&lines, &format!("{key} x"), None));
        assert_eq!(many.lines().count(), RUNS_MAX);
        assert!(many.starts_with("99 x\n98 x"));
        let long = "y".repeat(CHARACTERS_MAX / 2);
        let few = (0..9).fold(String::new(), |lines, key| prepend_run(&lines, &format!("{key} {long}"), None));
        assert_eq!(few.lines().count(), 1);
    }
}
