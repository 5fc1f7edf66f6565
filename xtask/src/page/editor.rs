//! Bundles the editor and the JavaScript engine of `#/code`, the only part of the page that comes from npm.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::Value;

use super::files::content_hash;
use crate::process;
use crate::repository::{read_text, root, write};
use crate::tools::{ESBUILD, ESBUILD_TARGET};

/// The end of the bundle's name.
pub(crate) const SUFFIX: &str = "-editor.js";

/// Installs the packages of `package-lock.json`, unless that has been done. Returns the path of npm.
pub(crate) fn install_packages() -> Result<PathBuf> {
    let npm = process::find_on_path("npm").context("npm is not on PATH; install Node.js 20.19 or newer")?;
    let lock = read_text(&root().join("package-lock.json"))?;
    let installed = root().join("node_modules/.installed");
    if read_text(&installed).ok().as_ref() != Some(&lock) {
        let arguments = ["ci", "--no-audit", "--no-fund", "--ignore-scripts"];
        process::run(Command::new(&npm).args(arguments).current_dir(root()))?;
        write(&installed, lock.as_bytes())?;
    }
    Ok(npm)
}

/// Returns the bundled script.
pub(crate) fn bundle() -> Result<String> {
    install_packages()?;
    let mut esbuild = ESBUILD.command()?;
    esbuild.args(["src/code/scripts/main.js", "--bundle", "--minify", "--loader:.wasm=binary"]);
    Ok(process::capture(esbuild.args(["--log-level=warning", ESBUILD_TARGET]))? + &licences()?)
}

/// Writes the [`bundle`] into a folder, and its name into the `index.html` there.
pub(crate) fn add(folder: &Path, script: &str) -> Result<()> {
    let name = format!("consistory-{:016x}{SUFFIX}", content_hash(&[script.as_bytes()], &[]));
    write(&folder.join(&name), script.as_bytes())?;
    let index = folder.join("index.html");
    let meta = format!(r#"<meta name="consistory-editor" content="{name}"></head>"#);
    write(&index, read_text(&index)?.replacen("</head>", &meta, 1).as_bytes())
}

/// Returns the licences of the bundled packages, as comments.
fn licences() -> Result<String> {
    let lock: Value = serde_json::from_str(&read_text(&root().join("package-lock.json"))?)?;
    let mut comments = String::new();
    for (path, package) in lock["packages"].as_object().context("package-lock.json lists no packages")? {
        if !path.is_empty() && package["dev"].is_null() {
            write!(comments, "\n/*! {path}\n{}*/", read_text(&root().join(path).join("LICENSE"))?)?;
        }
    }
    Ok(comments)
}
