//! Looks up translated strings, and formats numbers and times.

use consistory_kernel::{ProcessId, Time};
use consistory_protocols::words::{GALLERY, WORDS as PROTOCOL_WORDS};
use consistory_scene::{Arg, Text, text};
use consistory_session::Session;
use consistory_session::words::{self, Language, Table};
use std::cell::RefCell;

pub(crate) use consistory_session::words::args::count;

thread_local! {
    /// The strings that have been downloaded since the start.
    static TABLES: RefCell<Vec<(Language, Table)>> = const { RefCell::new(Vec::new()) };
    /// A direct-mapped cache of templates, indexed by the key's address. The same few hundred keys are looked up
    /// constantly.
    static CACHE: RefCell<[Option<CacheEntry>; 256]> = const { RefCell::new([None; 256]) };
}

/// A key with its template in a language.
type CacheEntry = (Language, &'static str, &'static str);

/// The names of a run's processes.
pub(crate) type Names = [(ProcessId, String)];

/// Formats a text of the page or of the simulator. Falls back to English until the language has been loaded.
pub(crate) fn text(language: Language, names: &Names, text: &Text) -> String {
    let Some(template) = template(language, text.key) else { return text.key.to_owned() };
    words::fill(template, |placeholder| {
        let arg = text.arg(placeholder)?;
        Some(argument(language, names, arg))
    })
}

/// Returns the string of a key that takes no arguments.
pub(crate) fn word(language: Language, key: &'static str) -> String {
    text(language, &[], &Text::key(key))
}

/// Formats a virtual time or duration, for example "734.2 ms".
pub(crate) fn milliseconds(language: Language, time: Time) -> String {
    let tenths = time.saturating_add(50) / 100;
    let digits = format!("{}.{}", group_thousands(tenths / 10), tenths % 10);
    text(language, &[], &text!("app.milliseconds", figure = digits))
}

/// Formats an integer with thousands separators, which are the same in both languages.
pub(crate) fn number(value: i64) -> String {
    let sign = if value < 0 { "-" } else { "" };
    format!("{sign}{}", group_thousands(value.unsigned_abs()))
}

/// Inserts thousands separators. `Intl` is avoided because its first use blocks a phone for 100 ms during startup.
fn group_thousands(value: u64) -> String {
    if value < 1_000 { value.to_string() } else { format!("{},{:03}", group_thousands(value / 1_000), value % 1_000) }
}

/// Returns the name of a node in a cluster whose nodes all have the same role.
fn default_node_name(id: ProcessId) -> String {
    format!("n{}", u32::from(id.0) + 1)
}

/// Lists the names of a run's processes. Of a large cluster's nodes, it lists only those without the default name.
pub(crate) fn process_names(session: &dyn Session) -> Vec<(ProcessId, String)> {
    let (scene, all) = (session.scene(), session.names());
    let cards = scene.cards.iter().map(|card| (card.id, card.name.clone()));
    let clients = scene.clients.iter().map(|client| (client.id, client.name.clone()));
    let nodes = (0..all.nodes()).filter(|_| scene.crowd.is_some()).map(ProcessId).map(|id| (id, all.name(id)));
    cards.chain(clients).chain(nodes.filter(|(id, name)| *name != default_node_name(*id))).collect()
}

/// Returns the name of a process: the listed one, or else the default.
pub(crate) fn name_of(names: &Names, id: ProcessId) -> String {
    let found = names.iter().find(|(other, _)| *other == id);
    found.map_or_else(|| default_node_name(id), |(_, name)| name.clone())
}

const WORDS: consistory_words::Words = include!(concat!(env!("OUT_DIR"), "/words.rs"));

/// The strings of captions, actions and whatever else a tour and free play show.
const TOOLS_WORDS: consistory_words::Words = include!(concat!(env!("OUT_DIR"), "/tools_words.rs"));
/// The strings of menus, panels and dialogs.
const LAZY_WORDS: consistory_words::Words = include!(concat!(env!("OUT_DIR"), "/lazy_words.rs"));

/// The English strings of the first load. Each of the following lists is downloaded with the code that names it.
const STARTUP: [Table; 3] = [WORDS.en, words::STARTUP_WORDS.en, PROTOCOL_WORDS.en];
pub(crate) const TOOLS: &[Table] = &[TOOLS_WORDS.en, words::RUN_WORDS.en];
pub(crate) const PANELS: &[Table] = &[LAZY_WORDS.en, GALLERY.en, words::WORDS.en];
pub(crate) const HISTORY_FILES: &[Table] = &[words::HISTORY_WORDS.en];
pub(crate) const CHINESE: &[Table] =
    &[WORDS.zh, words::WORDS.zh, PROTOCOL_WORDS.zh, TOOLS_WORDS.zh, LAZY_WORDS.zh, GALLERY.zh, words::HISTORY_WORDS.zh];

/// Adds strings that have been downloaded.
pub(crate) fn register(language: Language, tables: &[Table]) {
    TABLES.with_borrow_mut(|known| {
        for table in tables {
            if known.iter().all(|(_, other)| other.0 != table.0) {
                known.push((language, *table));
            }
        }
    });
    // The cache may hold English fallbacks.
    CACHE.set([None; 256]);
}

/// Returns whether the strings of a language have been loaded.
pub(crate) fn is_loaded(language: Language) -> bool {
    language == Language::English || TABLES.with_borrow(|known| known.iter().any(|(other, _)| *other == language))
}

fn template(language: Language, key: &'static str) -> Option<&'static str> {
    let address = key.as_ptr().addr();
    let slot = (address ^ (address >> 8)) % 256;
    let found = CACHE.with_borrow(|found| found[slot]);
    let is_hit =
        |(cached_language, cached_key, _): &CacheEntry| *cached_language == language && std::ptr::eq(*cached_key, key);
    if let Some((_, _, template)) = found.filter(is_hit) {
        return Some(template);
    }
    let template = look_up(language, key)?;
    CACHE.with_borrow_mut(|found| found[slot] = Some((language, key, template)));
    Some(template)
}

/// Returns the template of a key.
pub(crate) fn look_up(language: Language, key: &str) -> Option<&'static str> {
    let language = if is_loaded(language) { language } else { Language::English };
    let startup = if language == Language::English { &STARTUP[..] } else { &[] };
    let found = TABLES.with_borrow(|known| {
        let downloaded = known.iter().filter(|(other, _)| *other == language).map(|(_, table)| table);
        startup.iter().chain(downloaded).find_map(|table| table.template(key))
    });
    // A protocol's own strings are registered when it is loaded.
    found.or_else(|| consistory_session::loaded_template(language, key))
}

/// Formats one argument of a text.
pub(crate) fn argument(language: Language, names: &Names, arg: &Arg) -> String {
    match arg {
        Arg::Number(value) => number(*value),
        Arg::Process(id) => name_of(names, *id),
        Arg::Time(time) => milliseconds(language, *time),
        Arg::Plain(text) => text.clone(),
        Arg::Word(key) => word(language, key),
        Arg::Text(inner) => text(language, names, inner),
    }
}

/// Estimates the width of a text in Latin characters. A non-ASCII character counts as two.
pub(crate) fn text_width(text: &str) -> u32 {
    text.chars().map(|character| if character.is_ascii() { 1 } else { 2 }).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_grouped_by_thousands() {
        assert_eq!([0, 999, 1_000, -12_005, 1_000_070].map(number), ["0", "999", "1,000", "-12,005", "1,000,070"]);
    }

    #[test]
    fn times_are_rounded_to_tenths_of_a_millisecond() {
        let english = [0, 49, 50, 734_240, 999_950].map(|time| milliseconds(Language::English, time));
        assert_eq!(english, ["0.0 ms", "0.0 ms", "0.1 ms", "734.2 ms", "1,000.0 ms"]);
        register(Language::Chinese, CHINESE);
        assert_eq!(milliseconds(Language::Chinese, 60_000_000), "60,000.0毫秒");
    }
}
