//! Every gallery scenario has the same digest in each engine as it has natively.

use std::path::{Path, PathBuf};
use std::time::Duration;

use consistory_browser_tests::{Browser, Engine, Page, Position, sites};

/// A scenario and the last line of its transcript.
pub(crate) struct Golden {
    /// The scenario's id, such as `raft/split-vote`.
    pub(crate) id: String,
    /// The end time as the transcript spells it, such as `281.729ms`.
    pub(crate) time: String,
    events: u64,
    pub(crate) digest: String,
}

pub(crate) fn digests_match_transcripts(engine: Engine) {
    let goldens = goldens();
    let site = sites::strict();
    let browser = Browser::start(engine).with_deadline(Duration::from_mins(15));
    // Run all scenarios in one window, to check that no state leaks from one into the next.
    let page = Page::open(&browser, &format!("{}?lang=en&autoplay=0", site.address()));
    let mut before = page.position();
    for Golden { id, time, events, digest } in &goldens {
        page.set_fragment(&format!("#/p/{id}?t={time}"));
        let time_us = microseconds(time);
        // The previous run may have ended at the same time, but never with the same digest.
        let opened = |position: &Position| position.time_us == time_us && position.digest != before.digest;
        let position = page.wait_for_position(&format!("{id} at {time}"), opened);
        assert_eq!((position.steps, &position.digest), (*events, digest), "{engine:?} {id} at {time}");
        page.assert_no_errors();
        before = position;
    }
}

/// Returns every scenario of the gallery, sorted by id.
pub(crate) fn goldens() -> Vec<Golden> {
    let protocols = consistory_site::repository::root().join("crates/protocols/src");
    let mut goldens: Vec<Golden> = files(&protocols)
        .iter()
        .filter(|family| family.is_dir())
        .flat_map(|family| files(family))
        .filter(|folder| folder.join("scenarios").is_dir())
        .flat_map(|folder| files(&folder.join("scenarios")))
        .filter(|file| file.extension().is_some_and(|extension| extension == "scn"))
        .map(|file| golden(&file))
        .collect();
    goldens.sort_by(|one, other| one.id.cmp(&other.id));
    assert!(!goldens.is_empty(), "no scenario below {}", protocols.display());
    goldens
}

fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    entries.map(|entry| entry.expect("the directory is readable").path()).collect()
}

/// Reads a scenario file. The id of `raft/scenarios/03-split-vote.scn` is `raft/split-vote`.
fn golden(file: &Path) -> Golden {
    let name = file.file_stem().expect("a scenario file has a name").to_string_lossy();
    let name = name.trim_start_matches(|character: char| character.is_ascii_digit()).trim_start_matches('-');
    let protocol = file.ancestors().nth(2).and_then(Path::file_name).expect("a scenario is in a protocol's directory");
    let text = std::fs::read_to_string(file).expect("a scenario is UTF-8");
    let last = text.lines().last().unwrap_or_default();
    let value = |key: &str| last.split_whitespace().find_map(|word| word.strip_prefix(key)).map(str::to_owned);
    let parts =
        || Some((last.split_whitespace().next()?.to_owned(), value("events=")?.parse().ok()?, value("digest=")?));
    let (time, events, digest) =
        parts().unwrap_or_else(|| panic!("{} does not end with its digest: {last}", file.display()));
    let protocol = protocol.to_string_lossy().replace('_', "-");
    Golden { id: format!("{protocol}/{name}"), time, events, digest }
}

/// Converts a time such as `281.729ms` or `1.08s` to microseconds.
fn microseconds(time: &str) -> u64 {
    let parse = |text: &str, decimals: usize| {
        let (integer, fraction) = text.split_once('.').unwrap_or((text, ""));
        format!("{integer}{fraction:0<decimals$}").parse().unwrap_or_else(|_| panic!("{time} is not a time"))
    };
    match time.strip_suffix("ms") {
        Some(text) => parse(text, 3),
        None => parse(time.strip_suffix('s').unwrap_or_else(|| panic!("{time} has no unit")), 6),
    }
}
