//! The public items of `consistory-words`.

paths!(consistory_words: ENTRY_TERMINATOR KEY_SEPARATOR);

use consistory_words as api;

fn root() {
    all_fields!(api::Table: 0);
}
