//! Compiles this crate's translations into tables.

fn main() -> Result<(), consistory_words::CompileError> {
    consistory_words::compile(&["src/words.yml"], "words.rs")
}
