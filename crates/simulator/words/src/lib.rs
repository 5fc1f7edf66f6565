//! Translation tables that are compiled at build time, and the decoding of text files.
//!
//! **Library.** Programs may depend on it.
//!
//! A crate with user-visible text has `words.yml` files and a build script that calls `compile`. It
//! includes the generated tables and looks keys up by binary search. A table is static data, so nothing is built at
//! start-up.
//!
//! # Example
//!
//! ```
//! use consistory_words::{Table, Words};
//!
//! // A build script normally generates this value.
//! const WORDS: Words = Words {
//!     en: Table("raft.leader\x01Leader\0raft.term\x01term %{term}\0"),
//!     zh: Table("raft.leader\x01领导者\0raft.term\x01任期 %{term}\0"),
//! };
//!
//! assert_eq!(WORDS.template("en", "raft.term"), Some("term %{term}"));
//! assert_eq!(WORDS.template("zh", "raft.leader"), Some("领导者"));
//! assert_eq!(WORDS.template("en", "raft.unknown"), None);
//! ```

#![forbid(unsafe_code)]

use core::cmp::Ordering;

#[cfg(feature = "compile")]
mod compile;
mod decoding;

#[cfg(feature = "compile")]
pub use compile::{CompileError, compile, compile_where};
pub use decoding::{DecodeError, decode, decode_lossy};

/// One crate's strings in every language. The linker drops unreferenced tables, so a page can load other languages
/// lazily.
#[derive(Clone, Copy, Debug)]
pub struct Words {
    /// English.
    pub en: Table,
    /// Simplified Chinese.
    pub zh: Table,
}

impl Words {
    /// Returns the template of `key` in a language (`en` or `zh`), with its `%{name}` placeholders, or `None` if there
    /// is no such key.
    pub fn template(self, language: &str, key: &str) -> Option<&'static str> {
        if language == "zh" { self.zh.template(key) } else { self.en.template(key) }
    }
}

/// The keys, such as `raft.role.leader`, and their templates in one language.
///
/// It is a single string of `KEY\x01TEMPLATE\0` entries sorted by key, so it needs no pointer or length per entry.
#[derive(Clone, Copy, Debug)]
pub struct Table(pub &'static str);

/// The separator between a key and its template.
pub const KEY_SEPARATOR: char = '\x01';
/// The terminator of an entry.
pub const ENTRY_TERMINATOR: char = '\0';

impl Table {
    /// Iterates over the keys and templates in key order.
    pub fn entries(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.0.split_terminator(ENTRY_TERMINATOR).filter_map(|entry| entry.split_once(KEY_SEPARATOR))
    }

    /// Returns the template of `key`, with its `%{name}` placeholders, or `None` if there is no such key.
    pub fn template(self, key: &str) -> Option<&'static str> {
        let bytes = self.0.as_bytes();
        let is_end = |byte: &u8| *byte == ENTRY_TERMINATOR as u8;
        // Invariant: both are at the start of an entry or at the end of the table.
        let mut low = 0;
        let mut high = bytes.len();
        while low < high {
            let middle = low + (high - low) / 2;
            let begin = bytes.get(low..middle)?.iter().rposition(is_end).map_or(low, |end| low + end + 1);
            let end = begin + bytes.get(begin..high)?.iter().position(is_end)?;
            let (entry_key, template) = self.0.get(begin..end)?.split_once(KEY_SEPARATOR)?;
            match entry_key.cmp(key) {
                Ordering::Less => low = end + 1,
                Ordering::Equal => return Some(template),
                Ordering::Greater => high = begin,
            }
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::{Table, Words};

    #[test]
    fn keys_are_found_in_both_languages() {
        const WORDS: Words =
            Words { en: Table("a\x01one\0a.b\x01two\0c\x01three\0"), zh: Table("a\x01一\0a.b\x01二\0c\x01三\0") };
        assert_eq!(WORDS.template("en", "a.b"), Some("two"));
        assert_eq!(WORDS.template("zh", "c"), Some("三"));
        assert_eq!(WORDS.template("en", "b"), None);
    }

    #[test]
    fn every_key_of_a_table_of_any_size_is_found_and_no_other() {
        for size in 0..40 {
            let entry = |number: usize| format!("key{number:02}\x01{}\0", "长 text ".repeat(number % 5));
            let text: &'static str = String::leak((0..size).map(|number| entry(2 * number)).collect());
            for number in 0..2 * size + 2 {
                let found = Table(text).template(&format!("key{number:02}"));
                let expected = (number % 2 == 0 && number < 2 * size).then(|| "长 text ".repeat(number % 5));
                assert_eq!(found.map(str::to_owned), expected, "{number} of {size}");
            }
        }
    }
}
