//! The public paths of `consistory-words` in the first release.

paths!(consistory_words: AFTER_ENTRY AFTER_KEY CompileError Table Words compile compile_where);

use consistory_words as api;

fn root() {
    methods!(api::Words: template);
    fields!(api::Words: en zh);
    methods!(api::Table: entries template);
}
