//! Builds the optimised, split page into `dist/`: files that any static host can serve under any path.
//!
//! Trunk cannot split a wasm file, so this module runs the steps itself: cargo, [`split`], [`bindgen`], [`bundle`].

mod bindgen;
mod bundle;
mod chunks;
pub(crate) mod first_load;
mod html;
pub(crate) mod lazy_loads;
mod loader;
mod merge;
mod split;
mod webkit;

use std::path::PathBuf;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::{process, progress, repository, tools};
use first_load::FirstLoad;
use lazy_loads::LazyLoads;
use loader::ChunkUsers;

/// The package of the page.
const PAGE: &str = "consistory-web";
/// The split point that every visitor loads shortly after the start.
pub(crate) const TOOLS: &str = "tools";
/// The name of a protocol's split point is this prefix followed by the protocol's folder.
pub(crate) const PROTOCOL_PREFIX: &str = "protocol_";

/// Builds the page and prints its download sizes.
pub(crate) fn run() -> Result<()> {
    let (first, lazy) = build_and_measure()?;
    print!("{first}\n{lazy}");
    Ok(())
}

/// Whether `dist/` holds a page that this module built. Trunk writes to the same folder, but without a service worker.
pub(crate) fn is_built() -> bool {
    repository::dist().join(bundle::SERVICE_WORKER).is_file()
}

/// Installs any missing build tools.
pub(crate) fn ensure_tools() -> Result<()> {
    tools::ensure_wasm_target()?;
    for (tool, program) in [(&tools::BINARYEN, "wasm-opt"), (&tools::ESBUILD, "esbuild")] {
        if tool.is_obtainable() {
            tool.ensure()?;
        } else {
            progress::note(&format!(
                "npm is not installed, so {program} is skipped: the page will work but be somewhat larger."
            ));
        }
    }
    Ok(())
}

/// Builds the page and measures its downloads.
pub(crate) fn build_and_measure() -> Result<(FirstLoad, LazyLoads)> {
    let chunk_users = build()?;
    let dist = repository::dist();
    let first = first_load::measure(&dist).context("could not measure the first load")?;
    let lazy = lazy_loads::measure(&dist, &chunk_users).context("could not measure the lazily loaded files")?;
    Ok((first, lazy))
}

/// Builds the page into `dist/`. Returns the split points that load each lazily loaded file.
pub(crate) fn build() -> Result<ChunkUsers> {
    ensure_tools()?;
    let compiled = progress::step("compile the page", compile)?;
    progress::step("split, optimise and bundle the page", || bundle::run(&compiled))
}

/// Compiles the page and returns the path of its wasm file.
fn compile() -> Result<PathBuf> {
    let mut command = process::cargo(["build", "--package", PAGE, "--target=wasm32-unknown-unknown"]);
    command.args(["--features=split", "--profile=page", "--message-format=json-render-diagnostics"]);
    let messages = process::capture(&mut command)?;
    messages.lines().find_map(wasm_artifact).context("cargo did not report a wasm file for the page")
}

/// Returns the path of the page's wasm file if `line` is the cargo JSON message that reports it.
fn wasm_artifact(line: &str) -> Option<PathBuf> {
    let message: Value = serde_json::from_str(line).ok()?;
    let is_page = message["reason"] == "compiler-artifact" && message["target"]["name"] == PAGE;
    let files = message["filenames"].as_array().filter(|_| is_page)?;
    let mut names = files.iter().filter_map(Value::as_str).map(PathBuf::from);
    names.find(|name| name.extension().is_some_and(|extension| extension == "wasm"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_wasm_artifact_in_cargo_messages() {
        let line = |target: &str, file: &str| {
            format!(
                "{{\"reason\":\"compiler-artifact\",\"target\":{{\"name\":\"{target}\"}},\"filenames\":[\"{file}\"]}}"
            )
        };
        assert_eq!(
            wasm_artifact(&line(PAGE, "/t/page/consistory-web.wasm")),
            Some("/t/page/consistory-web.wasm".into())
        );
        assert_eq!(wasm_artifact(&line(PAGE, "/t/libpage.rlib")), None);
        assert_eq!(wasm_artifact(&line("yew", "/t/yew.wasm")), None);
        assert_eq!(wasm_artifact("{\"reason\":\"build-finished\",\"success\":true}"), None);
    }
}
