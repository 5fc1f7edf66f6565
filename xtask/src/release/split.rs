//! Splits the compiled wasm, moving code that the first screen does not need into lazily loaded chunks.
//!
//! The split points are the page's functions marked `wasm_split`.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow};

use crate::release::loader::{self, ChunkUsers};
use crate::{repository, tidy};

/// The file name of the main module, which is part of the first load.
const MAIN: &str = "main.wasm";
/// The file name of the link script, which loads the chunks.
pub(crate) const LINK_SCRIPT: &str = "__wasm_split.js";
/// The path under which the link script imports the wasm-bindgen script.
pub(crate) const PAGE_SCRIPT: &str = "./page.js";

/// Returns the splitter's output folder.
pub(crate) fn folder() -> PathBuf {
    repository::root().join("target/page-split")
}

/// Returns the path of the main module, which is the input of wasm-bindgen.
pub(crate) fn main() -> PathBuf {
    folder().join(MAIN)
}

/// Splits `input` into [`folder`]. Returns the split points that load each chunk.
pub(crate) fn run(input: &Path) -> Result<ChunkUsers> {
    let folder = folder();
    repository::empty(&folder)?;
    let wasm = repository::read(input)?;
    let main = main();
    let mut options = wasm_split_cli_support::Options::new(&wasm);
    options.output_dir = &folder;
    options.main_out_path = &main;
    options.main_module = PAGE_SCRIPT;
    // The splitter's error type is not `anyhow`'s, so only its message is kept.
    let split = wasm_split_cli_support::transform(options)
        .map_err(|error| anyhow!("{error:#}"))
        .with_context(|| format!("could not split {}", input.display()))?;
    loader::run(&folder, &split.prefetch_map.into_iter().collect())
}

/// Returns the paths of the chunks, sorted.
pub(crate) fn chunks() -> Result<Vec<PathBuf>> {
    let folder = folder();
    let files = tidy::paths_below(&folder)?.into_iter().filter(|name| name != MAIN).map(|name| folder.join(name));
    Ok(files.filter(|path| path.extension().is_some_and(|extension| extension == "wasm")).collect())
}
