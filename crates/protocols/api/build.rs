//! Compiles the translations that all protocols share, and tells `consistory-protocols` where they are.

use std::error::Error;

fn main() -> Result<(), Box<dyn Error>> {
    // The build scripts of dependent crates get this path as `DEP_CONSISTORY_PROTOCOL_API_SOURCES`.
    println!("cargo::metadata=sources={}", std::env::current_dir()?.join("src").display());
    Ok(consistory_words::compile(&["src/words.yml"], "words.rs")?)
}
