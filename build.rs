//! Compiles the translations of this crate into tables, and keeps the relocations that code splitting needs.

use std::error::Error;
use std::path::PathBuf;

fn main() -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    // The splitter follows relocations to find what each chunk reaches.
    if cfg!(feature = "split") && std::env::var("CARGO_CFG_TARGET_FAMILY")? == "wasm" {
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
    consistory_words::compile(&["src/i18n/words.yml", "src/cluster/words.yml"], &out.join("words.rs"))?;
    consistory_words::compile(&["src/i18n/tools/words.yml"], &out.join("tools_words.rs"))?;
    consistory_words::compile(&["src/i18n/lazy/words.yml"], &out.join("lazy_words.rs"))?;
    consistory_words::compile(&["src/course/words.yml"], &out.join("course_words.rs"))?;
    consistory_words::compile(&["src/lab/words.yml"], &out.join("lab_words.rs"))?;
    consistory_words::compile(&["src/code/words.yml"], &out.join("code_words.rs"))?;
    consistory_words::compile(&["src/node_view/words.yml"], &out.join("node_view_words.rs"))?;
    Ok(())
}
