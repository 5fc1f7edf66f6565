//! Compiles this crate's `words.yml` into a lookup table.

fn main() -> Result<(), consistory_words::CompileError> {
    consistory_words::compile(&["src/words.yml"], "words.rs")
}
