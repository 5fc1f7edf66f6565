//! Compiles the translations of this crate into tables, and keeps the relocations that code splitting needs.

use std::error::Error;

fn main() -> Result<(), Box<dyn Error>> {
    // The splitter follows relocations to find what each chunk reaches.
    if cfg!(feature = "split") && std::env::var("CARGO_CFG_TARGET_FAMILY")? == "wasm" {
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
    consistory_words::compile(&["src/i18n/words.yml", "src/cluster/words.yml"], "words.rs")?;
    consistory_words::compile(&["src/i18n/tools/words.yml"], "tools_words.rs")?;
    consistory_words::compile(&["src/i18n/lazy/words.yml"], "lazy_words.rs")?;
    consistory_words::compile(&["src/course/words.yml"], "course_words.rs")?;
    consistory_words::compile(&["src/lab/words.yml"], "lab_words.rs")?;
    consistory_words::compile(&["src/code/words.yml"], "code_words.rs")?;
    consistory_words::compile(&["src/node_view/words.yml"], "node_view_words.rs")?;
    Ok(())
}
