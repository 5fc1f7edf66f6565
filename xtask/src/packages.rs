//! Checks that the workspace can be packaged, and that its packages are complete.

use std::process::Command;

use anyhow::Result;

use crate::{process, repository, workspace};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Writes every package to `target/package`, without building it.
pub(crate) fn create() -> Result<()> {
    // Offline, cargo can resolve only crates that have been fetched.
    process::run(&mut process::cargo(["fetch"]))?;
    let mut package = process::cargo(["package", "--workspace"]);
    process::run(package.args(["--no-verify", "--offline", "--allow-dirty", "--quiet"]))
}

/// Installs the command from the packages alone, as from a registry, and runs it.
pub(crate) fn test_installation() -> Result<()> {
    create()?;
    let target = repository::root().join("target");
    // Outside the checkout, so that no package can use the workspace's files.
    let folder = std::env::temp_dir().join(format!("consistory-packages-{}", std::process::id()));
    repository::empty(&folder)?;
    let mut patches = String::from("[patch.crates-io]\n");
    for package in workspace::packages()?.iter().filter(|package| package.name.starts_with("consistory-")) {
        let name = &package.name;
        let archive = target.join(format!("package/{name}-{VERSION}.crate"));
        process::run(Command::new("tar").arg("-xzf").arg(archive).current_dir(&folder))?;
        patches.extend([name, " = { path = \"", name, "-", VERSION, "\" }\n"]);
    }
    repository::write(&folder.join(".cargo/config.toml"), patches.as_bytes())?;
    let mut install = process::cargo(["install", "--debug", "--offline", "--root=.", "--path"]);
    install.arg(format!("consistory-cli-{VERSION}")).arg("--target-dir").arg(target.join("installed"));
    process::run(install.current_dir(&folder))?;
    process::run(Command::new(folder.join("bin/consistory")).args(["run", "raft/start"]))?;
    Ok(std::fs::remove_dir_all(folder)?)
}
