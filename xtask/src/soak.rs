//! `cargo xtask soak`: runs many seeds with random faults, using a release build of the CLI.

use std::ffi::OsString;

use anyhow::Result;

use crate::process;

/// Forwards the arguments to `consistory soak`.
pub(crate) fn run(arguments: &[OsString]) -> Result<()> {
    let mut command = process::cargo(["run", "--release", "--package=consistory-cli", "--", "soak"]);
    process::run(command.args(arguments))
}
