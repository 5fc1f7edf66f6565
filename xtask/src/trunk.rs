//! Runs stock Trunk, which builds the page as one wasm file, with the tools that it needs installed and on its `PATH`.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};

use crate::{page, process, tools};

/// Builds the page into `dist`. Without options, it is unoptimised.
pub(crate) fn build(dist: &Path, options: &[&str]) -> Result<()> {
    process::run(trunk("build")?.arg("--dist").arg(dist).args(options))
}

/// Serves the page without these chunks until interrupted, and reloads it whenever a source file changes.
pub(crate) fn serve(port: u16, omitted_chunks: &[String]) -> Result<()> {
    let mut command = trunk("serve")?;
    command.args(["--port", &port.to_string(), "--cargo-profile", page::PROFILE]);
    // The profile itself is not incremental, because that slows down the first build.
    command.env("CARGO_INCREMENTAL", "1");
    process::run(command.env("CONSISTORY_OMITTED_CHUNKS", format!(" {} ", omitted_chunks.join(" "))))
}

fn trunk(subcommand: &str) -> Result<Command> {
    tools::ensure_wasm_target()?;
    let mut command = tools::TRUNK.command()?;
    tools::WASM_BINDGEN.ensure()?;
    // Trunk downloads wasm-bindgen only if it does not find the right version on the PATH.
    let inherited = std::env::var_os("PATH").unwrap_or_default();
    let folders = tools::WASM_BINDGEN.bin_dirs().into_iter().chain(std::env::split_paths(&inherited));
    let path = std::env::join_paths(folders).context("the path of the tools folder contains a path separator")?;
    command.args(["--skip-version-check", subcommand]).env("PATH", path);
    // Trunk rejects the usual `NO_COLOR=1`: it accepts only `true` and `false`.
    if std::env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty()) {
        command.env("NO_COLOR", "true");
    }
    Ok(command)
}
