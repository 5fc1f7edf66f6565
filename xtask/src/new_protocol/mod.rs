//! `cargo xtask new-protocol NAME`: a folder with a sketch that works, registered, for somebody to replace.
//!
//! The sketch is `crates/protocols/template`, which compiles and is tested under the name `newcomer` there; here its files
//! are copied under another name.

mod names;
#[cfg(test)]
mod tests;

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::process;
use crate::repository;
use crate::tidy;
use names::Name;

/// Where the protocols are.
const SOURCES: &str = "crates/protocols/src";
/// What is copied.
const TEMPLATE: &str = "crates/protocols/template";
/// What begins the list of the protocols.
const REGISTRY: &str = "        $to! {";

/// Makes the protocol, and says what to do next.
pub(crate) fn run(name: &str, family: &str) -> Result<()> {
    let folder = create(repository::root(), name, family)?;
    let folder = folder.strip_prefix(repository::root()).unwrap_or(&folder);
    println!(
        "{folder} is registered: a sketch of a primary with backups that runs and is tested. Next:

  UPDATE_EXPECT=1 cargo test -p consistory-protocols --lib bibliography
                              adds the references of its documentation to the bibliography
  UPDATE_EXPECT=1 cargo test -p consistory-session --test session gallery::
                              writes the transcript of its scenario; read it
  cargo test -p consistory-protocols -p consistory-session -p consistory-lab
                              every generic test, of the sketch as well
  docs/adding-a-protocol.md   what each file is for: replace the sketch file by file",
        folder = folder.display()
    );
    Ok(())
}

/// Copies the sketch below `root` under that name and registers it; returns its folder. Nothing is written if it may not
/// have that name.
fn create(root: &Path, name: &str, family: &str) -> Result<PathBuf> {
    let name = Name::parse(name)?;
    let sources = root.join(SOURCES);
    let registry = sources.join("registry.rs");
    let registry_text = read(&registry)?;
    let families = families(&registry_text);
    ensure!(families.contains(&family), "there is no family `{family}`; choose one of {}", families.join(", "));
    let registered = register(&registry_text, &name)
        .with_context(|| format!("could not find the list of protocols in {}", registry.display()))?;
    let family_module = sources.join(family).join("mod.rs");
    let declared = declare(&read(&family_module)?, &name)
        .with_context(|| format!("could not find the modules in {}", family_module.display()))?;
    let sketch = sketch(root)?;
    name.must_be_free(root, &sketch)?;
    let folder = sources.join(family).join(name.module());
    for (path, text) in sketch {
        let file = folder.join(path);
        let parent = file.parent().unwrap_or(&folder);
        std::fs::create_dir_all(parent).with_context(|| format!("could not make {}", parent.display()))?;
        write(&file, &name.instead_of_the_template_s(&text))?;
    }
    write(&registry, &registered)?;
    write(&family_module, &declared)?;
    // Another name gives another order of names and other lengths of lines.
    process::run(Command::new("rustfmt").args(["--edition", "2024"]).arg(&family_module))?;
    Ok(folder)
}

/// The files of the sketch, by their paths in its folder.
fn sketch(root: &Path) -> Result<Vec<(String, String)>> {
    let folder = root.join(TEMPLATE);
    let paths = tidy::paths_below(&folder)?;
    ensure!(!paths.is_empty(), "{} is empty", folder.display());
    paths.into_iter().map(|path| Ok((path.clone(), read(&folder.join(path))?))).collect()
}

/// The families whose folders the registry imports.
fn families(registry: &str) -> Vec<&str> {
    registry
        .lines()
        .filter_map(|line| line.trim().strip_prefix("pub(super) use crate::")?.strip_suffix("::*;"))
        .collect()
}

/// Appends the protocol to the registry's list. Returns `None` if the list is not found.
fn register(registry: &str, name: &Name) -> Option<String> {
    let (before, list) = registry.split_once(&format!("\n{REGISTRY}"))?;
    let (list, after) = list.split_once("\n        }")?;
    Some(format!("{before}\n{REGISTRY}{list}\n            {}\n        }}{after}", name.module()))
}

/// Declares the protocol's module in its family. The position does not matter, since rustfmt sorts modules.
fn declare(family: &str, name: &Name) -> Option<String> {
    let (before, after) = family.split_once("\npub mod ")?;
    Some(format!("{before}\npub mod {};\npub mod {after}", name.module()))
}

fn read(file: &Path) -> Result<String> {
    std::fs::read_to_string(file).with_context(|| format!("could not read {}", file.display()))
}

fn write(file: &Path, text: &str) -> Result<()> {
    std::fs::write(file, text).with_context(|| format!("could not write {}", file.display()))
}
