//! The public items of `consistory-words`.

paths!(consistory_words: CompileErrorKind);

use consistory_words as api;

fn root() {
    methods!(api::CompileError: kind);
    variants!(api::CompileErrorKind: Read Invalid Write);
}
