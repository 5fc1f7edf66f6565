//! Compiles the translations into tables.

use std::error::Error;
use std::path::PathBuf;

fn main() -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    // Only the first file is part of the page's first load.
    let files = [
        "src/words/words.yml",
        "src/words/comparison/words.yml",
        "src/words/analysis/words.yml",
        "src/words/export/words.yml",
        "src/words/link/words.yml",
        "src/words/live/words.yml",
        "src/words/steps/words.yml",
        "src/words/what_if/words.yml",
    ];
    consistory_words::compile(&files, &out.join("words.rs"))?;
    consistory_words::compile(&files[..1], &out.join("startup_words.rs"))?;
    Ok(())
}
