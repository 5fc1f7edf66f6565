//! The page's script: wasm-bindgen writes it for the part that is loaded at once, and `wasm-opt` makes every part smaller.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, anyhow};
use wasm_bindgen_cli_support::Bindgen;

use crate::page::split;
use crate::{process, repository, tools};

/// What both files are called until they are named by what is in them.
const NAME: &str = "page";

/// The page as the compiler, wasm-bindgen and `wasm-opt` leave it.
pub(crate) struct Bound {
    /// Loads the first part.
    pub(crate) script: String,
    /// What is loaded at once.
    pub(crate) wasm: Vec<u8>,
    /// What is loaded later: names and contents.
    pub(crate) chunks: Vec<(String, Vec<u8>)>,
}

/// Binds what [`split::run`] left.
pub(crate) fn run() -> Result<Bound> {
    let folder = repository::root().join("target/page-bound");
    let mut bindgen = Bindgen::new();
    bindgen.web(true)?.out_name(NAME).typescript(false).input_path(split::main());
    // The parts that are loaded later share the table of functions.
    bindgen.keep_lld_exports(true).generate(&folder)?;
    let script = repository::read_text(&folder.join(format!("{NAME}.js")))?;
    let main = folder.join(format!("{NAME}_bg.wasm"));
    let chunks = split::chunks()?;
    let main = if tools::BINARYEN.is_obtainable() { optimised(&main, &chunks)? } else { main };
    let chunk = |path: &PathBuf| Ok((file_name(path), read(path)?));
    let chunks = chunks.iter().map(chunk).collect::<Result<_>>()?;
    Ok(Bound { script, wasm: read(&main)?, chunks })
}

/// Makes the main file smaller, which gets a name of its own, and meanwhile the others.
fn optimised(main: &Path, chunks: &[PathBuf]) -> Result<PathBuf> {
    let smaller = main.with_extension("small");
    let mut of_main = Command::new(tools::BINARYEN.program("wasm-opt"));
    of_main.arg("-O3").arg(main).arg("-o").arg(&smaller);
    let mut of_chunks = Command::new("node");
    of_chunks.arg(repository::root().join("xtask/src/optimise.js")).arg(tools::BINARYEN.file("index.js")).args(chunks);
    std::thread::scope(|threads| {
        let main = threads.spawn(|| process::run(&mut of_main));
        process::run(&mut of_chunks)?;
        main.join().map_err(|_| anyhow!("a thread ended early"))?
    })?;
    Ok(smaller)
}

fn read(wasm: &Path) -> Result<Vec<u8>> {
    std::fs::read(wasm).with_context(|| format!("could not read {}", wasm.display()))
}

fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}
