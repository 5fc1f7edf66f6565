//! The small program that makes the history of a plain HTML page editable without the simulator.

use std::path::Path;

use anyhow::{Result, ensure};
use consistory_site::gzip;

use super::{BINARYEN, optimise};
use crate::page::bindgen;
use crate::page::files::content_hash;
use crate::page::webkit::pad_results;
use crate::{process, repository};

pub(super) const PACKAGE: &str = "consistory-history-editor";
/// The start of the names of its files. The plain pages load the script by this name.
const STEM: &str = "history-editor";

/// Writes the program and a script that starts it into `folder`.
pub(super) fn add(compiled: &Path, folder: &Path) -> Result<()> {
    let (script, wasm) = bindgen::run(compiled, &repository::root().join("target/history-editor-bound"))?;
    if BINARYEN.is_obtainable() {
        process::run(&mut optimise::command(&wasm, &wasm))?;
    }
    let wasm = pad_results(&repository::read(&wasm)?)?;
    let name = format!("{STEM}-{:016x}.wasm", content_hash(&[&wasm], &[]));
    ensure!(script.contains("function __wbg_init("), "wasm-bindgen has renamed the function that starts a module");
    let script = format!("{script}\n__wbg_init({{ module_or_path: new URL(\"{name}\", import.meta.url) }});\n");
    repository::write(&folder.join(name), &wasm)?;
    repository::write(&folder.join(format!("{STEM}.js")), script.as_bytes())
}

/// Returns the size of its files in `dist` after gzip.
pub(super) fn size(dist: &Path) -> Result<usize> {
    let files = repository::files(dist)?.into_iter().filter(|(name, _)| name.starts_with(STEM));
    files.map(|(_, bytes)| Ok(gzip(&bytes)?.len())).sum()
}
