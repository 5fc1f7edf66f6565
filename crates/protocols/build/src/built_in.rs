//! Bundles the built-in protocols, whose translations are divided among the page's downloads.
//!
//! A table is a compiled set of translations. A family is a crate of related protocols, with one folder for each.
//!
//! Each protocol has its own table, which is downloaded with it. Four more tables span all families: `first-load` has
//! what the page needs at once, `explanations` has the rest of the first protocol's texts, `gallery` has the titles and
//! the other protocols' summaries, and `summaries` has those of their scenarios.
//!
//! Cargo is told to watch only the files that this code reads, so editing documentation recompiles nothing.

use crate::{Result, bundle_words, entries, report, scenarios};
use std::env;
use std::path::{Path, PathBuf};

/// The protocol that the page downloads at startup. Its translations go into the table `first-load` instead of a table
/// of its own.
const STARTUP_PROTOCOL: &str = "raft";

/// Bundles every folder of a family's crate.
pub fn bundle_family() {
    report(try_bundle_family());
}

/// Compiles the tables that span all families, for `consistory-protocols`.
pub fn bundle_shared_tables() {
    report(try_bundle_shared_tables());
}

fn try_bundle_family() -> Result<()> {
    // A new protocol is declared in `lib.rs`, so a change to that file may mean a new folder.
    println!("cargo::rerun-if-changed=src/lib.rs");
    // Announce this family's source folder. `family_sources` reads the announcement in another build script.
    println!("cargo::metadata=family={}", env::current_dir()?.join("src").display());
    for folder in translated_folders(Path::new("src"))? {
        let id = id_of(&folder);
        // The startup protocol's own table stays empty.
        bundle_words(&id, &[&folder], &|_| id != STARTUP_PROTOCOL)?;
        if id == STARTUP_PROTOCOL {
            // The protocol's unit tests cannot see the table `first-load`, so they get a complete table.
            bundle_words(&format!("{id}-complete"), &[&folder], &|_| true)?;
        }
        if is_protocol(&folder) {
            scenarios::bundle(&id, &folder)?;
        }
    }
    Ok(())
}

fn try_bundle_shared_tables() -> Result<()> {
    // Cargo passes the `cargo::metadata` of a dependency's build script in variables named `DEP_…`.
    let api = PathBuf::from(env::var("DEP_CONSISTORY_PROTOCOL_API_SOURCES")?);
    let families = family_sources();
    // Announce the source folders to the build script of `consistory-catalog`, which reads the protocols' documents.
    println!("cargo::metadata=sources={}", env::current_dir()?.join("src").display());
    println!("cargo::metadata=api={}", api.display());
    println!("cargo::metadata=families={}", env::join_paths(&families)?.display());

    let mut folders = Vec::new();
    for family in &families {
        folders.extend(translated_folders(family)?);
    }
    folders.retain(|folder| is_protocol(folder));
    bundle_words("gallery", &folders, &|key| !is_startup_protocol_key(key) && is_listing_key(key))?;
    bundle_words("summaries", &folders, &|key| !is_startup_protocol_key(key) && is_scenario_summary_key(key))?;
    let startup_folder =
        folders.iter().find(|folder| id_of(folder) == STARTUP_PROTOCOL).ok_or("the first protocol has no folder")?;
    bundle_words("explanations", &[startup_folder], &is_deferred_key)?;
    bundle_words("first-load", &[&api, startup_folder], &|key| !is_deferred_key(key))
}

/// Returns the source folders that the build scripts of the families have announced, sorted.
fn family_sources() -> Vec<PathBuf> {
    let is_family = |name: &str| name.starts_with("DEP_CONSISTORY_") && name.ends_with("_FAMILY");
    let variables = env::vars_os().filter(|(name, _)| name.to_str().is_some_and(is_family));
    let mut sources: Vec<PathBuf> = variables.map(|(_, path)| path.into()).collect();
    sources.sort();
    sources
}

fn translated_folders(sources: &Path) -> Result<Vec<PathBuf>> {
    Ok(entries(sources)?.into_iter().filter(|folder| folder.join("words.yml").is_file()).collect())
}

/// Whether a folder holds a protocol. A folder without scenarios holds code that several protocols share.
fn is_protocol(folder: &Path) -> bool {
    folder.join("scenarios").is_dir()
}

/// The id of a folder's protocol: the folder's name with hyphens.
fn id_of(folder: &Path) -> String {
    folder.file_name().unwrap_or_default().to_string_lossy().replace('_', "-")
}

/// Whether a key belongs to the startup protocol.
fn is_startup_protocol_key(key: &str) -> bool {
    key.split('.').next() == Some(STARTUP_PROTOCOL)
}

/// Whether a key is the title or summary of a protocol, or the title of a scenario. The page shows these texts before
/// the protocol is loaded.
fn is_listing_key(key: &str) -> bool {
    matches!(key.split('.').collect::<Vec<_>>()[..], [_, "title" | "summary"] | [_, _, "title"])
}

/// Whether a key is the summary of a scenario. Only the catalog needs it before the protocol is loaded.
fn is_scenario_summary_key(key: &str) -> bool {
    matches!(key.split('.').collect::<Vec<_>>()[..], [_, _, "summary"])
}

/// Whether a key belongs to the startup protocol, but is an explanation that only lazily loaded code shows: an answer to
/// "why?", the description of a property, or the rule that a mutant disables.
fn is_deferred_key(key: &str) -> bool {
    let parts: Vec<&str> = key.split('.').collect();
    matches!(
        parts[..],
        [STARTUP_PROTOCOL, "why", ..]
            | [STARTUP_PROTOCOL, "property", _, "says"]
            | [STARTUP_PROTOCOL, "mutant", _, "rule"]
    )
}
