//! Compiles this crate's translations into a table.

fn main() -> Result<(), consistory_words::CompileError> {
    consistory_words::compile(&["src/experiments/words.yml"], "words.rs")
}
