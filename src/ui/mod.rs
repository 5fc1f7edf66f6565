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

/// Implements `PartialEq`, which Yew's properties and hooks need, by the address of a value or of what its field points to.
macro_rules! eq_by_address {
    ($type:ty $(, $field:tt)?) => {
        impl PartialEq for $type {
            fn eq(&self, other: &Self) -> bool {
                std::ptr::eq(&raw const *self$(.$field)?, &raw const *other$(.$field)?)
            }
        }
    };
}
pub(crate) use eq_by_address;

/// Adds the strings and the style sheet of lazily loaded code to the page, unless `once` has been used before.
pub(crate) fn install(once: &Once, words: &[Words], style_sheet: &str) {
    once.call_once(|| {
        words.iter().copied().for_each(register_words);
        stylesheets::install(style_sheet);
    });
}
