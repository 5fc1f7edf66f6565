//! Compiles this crate's `words.yml` files into a lookup table.

fn main() -> Result<(), consistory_words::CompileError> {
    let files = ["src/words.yml", "src/editor/words.yml", "src/plans/words.yml", "src/translate/words.yml"];
    consistory_words::compile(&files, "words.rs")
}
