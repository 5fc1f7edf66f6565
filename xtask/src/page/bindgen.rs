//! Generates the JavaScript bindings of a wasm module.

use std::path::{Path, PathBuf};

use anyhow::Result;
use wasm_bindgen_cli_support::Bindgen;

use crate::repository;

/// The file stem of the script and the wasm file until they get content-hashed names.
const NAME: &str = "page";

/// Runs wasm-bindgen in `folder`. Returns the script, and the path of the module that it instantiates.
pub(crate) fn run(input: &Path, folder: &Path) -> Result<(String, PathBuf)> {
    let mut bindgen = Bindgen::new();
    bindgen.web(true)?.out_name(NAME).typescript(false).input_path(input);
    // The chunks of a split page share the main module's function table, so it must stay exported.
    bindgen.keep_lld_exports(true).generate(folder)?;
    Ok((repository::read_text(&folder.join(format!("{NAME}.js")))?, folder.join(format!("{NAME}_bg.wasm"))))
}
