//! Building blocks of the user interface: hooks, lazy loading, buttons, forms, menus and tabs.

pub(crate) mod byzantine;
pub(crate) mod draft;
pub(crate) mod elements;
pub(crate) mod form;
pub(crate) mod hooks;
pub(crate) mod icons;
pub(crate) mod lazy;
pub(crate) mod menu;
pub(crate) mod tabs;

use crate::browser::stylesheets;
use consistory_session::register_words;
use consistory_words::Words;
use std::sync::Once;

/// Adds the strings and the style sheet of lazily loaded code to the page, unless `once` has been used before.
pub(crate) fn install(once: &Once, words: &[Words], style_sheet: &str) {
    once.call_once(|| {
        words.iter().copied().for_each(register_words);
        stylesheets::install(style_sheet);
    });
}
