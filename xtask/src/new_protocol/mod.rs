//! `cargo xtask new-protocol NAME`: creates and registers a working protocol to use as a starting point.
//!
//! The command copies `crates/protocols/template`, which is compiled and tested as `newcomer`, and substitutes the
//! name.

mod names;
#[cfg(test)]
mod tests;

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::process;
use crate::repository;
use crate::repository::{read_text, write};
use crate::tidy;
use crate::workspace::FAMILIES_FOLDER;
use names::Name;

const TEMPLATE: &str = "crates/protocols/template";
/// The list of protocols.
const LIST: &str = "crates/protocols/src/protocol_list.rs";

/// Creates the protocol and prints the next steps.
pub(crate) fn run(name: &str, family: &str) -> Result<()> {
    let folder = create(repository::root(), name, family)?;
    let folder = folder.strip_prefix(repository::root()).unwrap_or(&folder).display();
    let id = Name::parse(name)?.id();
    println!(
        "Created and registered {folder}, a working primary-backup protocol. Next steps:

  cargo xtask bless {id}
      writes its transcript, thumbnail, references and entry in docs/protocols.md
  cargo xtask test --protocol {id}
      runs its own tests and the generic ones
  docs/adding-a-protocol.md
      explains each file; replace the template code one file at a time"
    );
    Ok(())
}

/// Copies the template to a new protocol folder under `root`, registers it, and returns the folder. Writes nothing if
/// the name or the family is rejected.
fn create(root: &Path, name: &str, family: &str) -> Result<PathBuf> {
    let name = Name::parse(name)?;
    let sources = root.join(FAMILIES_FOLDER).join(family).join("src");
    let registry = root.join(LIST);
    let registry_text = read_text(&registry)?;
    let mut families: Vec<_> = registry_text.lines().flat_map(families).collect();
    families.sort_unstable();
    ensure!(families.contains(&family), "unknown family `{family}`; choose one of {}", families.join(", "));
    let registered = register(&registry_text, &name, family)
        .with_context(|| format!("could not find the list of protocols in {}", registry.display()))?;
    let family_module = sources.join("lib.rs");
    let declared = declare(&read_text(&family_module)?, &name)
        .with_context(|| format!("could not find the modules in {}", family_module.display()))?;
    let template = read_template(root)?;
    name.ensure_unused(root, &template)?;
    let folder = sources.join(name.module());
    for (path, text) in template {
        write(&folder.join(path), name.substitute(&text).as_bytes())?;
    }
    write(&registry, registered.as_bytes())?;
    write(&family_module, declared.as_bytes())?;
    // Sorts the new module declaration into place.
    process::run(Command::new("rustfmt").args(["--edition", "2024"]).arg(&family_module))?;
    Ok(folder)
}

/// Returns the template's files as pairs of relative path and contents.
fn read_template(root: &Path) -> Result<Vec<(String, String)>> {
    let folder = root.join(TEMPLATE);
    let paths = tidy::paths_below(&folder)?;
    ensure!(!paths.is_empty(), "{} is empty", folder.display());
    paths.into_iter().map(|path| Ok((path.clone(), read_text(&folder.join(path))?))).collect()
}

/// Returns the families that a line names if it opens a group: `"title" for consensus replication {`.
fn families(line: &str) -> Vec<&str> {
    let families = line.strip_suffix(" {").and_then(|line| line.split_once("\" for "));
    families.map_or_else(Vec::new, |(_, families)| families.split(' ').collect())
}

/// Appends the protocol to its family's group. Returns `None` if the group is not found.
fn register(list: &str, name: &Name, family: &str) -> Option<String> {
    let mut lines: Vec<String> = list.lines().map(str::to_owned).collect();
    let start = lines.iter().position(|line| families(line).contains(&family))?;
    let end = start + lines[start..].iter().position(|line| line.trim() == "}")?;
    lines.insert(end, format!("    {}", lines[end].replace('}', name.module())));
    Some(lines.join("\n") + "\n")
}

/// Declares the protocol's module in its family. The position does not matter, since rustfmt sorts modules.
fn declare(family: &str, name: &Name) -> Option<String> {
    let (before, after) = family.rsplit_once("\npub mod ")?;
    Some(format!("{before}\npub mod {};\npub mod {after}", name.module()))
}
