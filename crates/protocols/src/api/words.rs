//! Words of the protocols, in English and Chinese.

use crate::SPECS;

pub use consistory_words::Words;

/// What all protocols have in common, and those of the first one.
pub const WORDS: Words = include!(concat!(env!("OUT_DIR"), "/words.rs"));

/// What the gallery says of the others.
pub const GALLERY: Words = include!(concat!(env!("OUT_DIR"), "/gallery.rs"));

/// The words of a folder. They are constants of its protocol, so that a page loads them with its code.
macro_rules! words {
    ($folder:literal) => {
        include!(concat!(env!("OUT_DIR"), "/", $folder, ".words.rs"))
    };
}
pub(crate) use words;

/// The template of a word key in a language (`en` or `zh`), with its `%{name}` holes; `None` when there is no such key.
pub fn template(language: &str, key: &str) -> Option<&'static str> {
    let own = SPECS.iter().flat_map(|spec| spec.words.iter().chain(spec.answers().words));
    [WORDS, GALLERY].iter().chain(own).find_map(|words| words.template(language, key))
}
