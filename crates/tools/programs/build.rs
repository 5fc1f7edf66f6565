//! Compiles this crate's translations into a table.

fn main() -> Result<(), consistory_words::CompileError> {
    consistory_words::compile(&["src/words.yml", "src/raft/words.yml", "src/imported/words.yml"], "words.rs")
}
