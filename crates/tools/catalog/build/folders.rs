//! Finds and reads the files of the protocols.

use crate::Result;
use serde::de::DeserializeOwned;
use std::path::{Path, PathBuf};

pub(crate) struct Folder {
    pub(crate) id: String,
    pub(crate) path: PathBuf,
}

/// Returns the source folder of `consistory-protocols`.
pub(crate) fn sources() -> Result<PathBuf> {
    Ok(PathBuf::from(std::env::var("DEP_CONSISTORY_PROTOCOLS_SOURCES")?))
}

/// Returns the source folder of `consistory-protocol-api`.
pub(crate) fn api() -> Result<PathBuf> {
    Ok(PathBuf::from(std::env::var("DEP_CONSISTORY_PROTOCOLS_API")?))
}

/// Returns the source folder of each family, sorted.
pub(crate) fn families() -> Result<Vec<PathBuf>> {
    Ok(std::env::split_paths(&std::env::var("DEP_CONSISTORY_PROTOCOLS_FAMILIES")?).collect())
}

/// Returns the folders of all protocols, sorted by id.
pub(crate) fn protocols() -> Result<Vec<Folder>> {
    let sources = sources()?;
    // A new protocol is added to the registry.
    watch(&sources.join("protocol_list.rs"));
    let mut folders = Vec::new();
    for family in &families()? {
        // A folder without scenarios holds code that several protocols share.
        for path in entries(family)?.into_iter().filter(|path| path.join("scenarios").is_dir()) {
            folders.push(Folder { id: id_of(&path.file_name().unwrap_or_default().to_string_lossy()), path });
        }
    }
    folders.sort_by(|one, other| one.id.cmp(&other.id));
    Ok(folders)
}

/// Returns the id of the protocol in the folder with this name.
pub(crate) fn id_of(folder: &str) -> String {
    folder.replace('_', "-")
}

/// Reads a text file with Unix line endings, and reruns the build script when it changes.
pub(crate) fn read(file: &Path) -> Result<String> {
    watch(file);
    let text = std::fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))?;
    Ok(text.trim_start_matches('\u{FEFF}').replace("\r\n", "\n"))
}

/// Returns the files of a folder that have this extension, sorted, and reruns the build script when one is added.
pub(crate) fn files(folder: &Path, extension: &str) -> Result<Vec<PathBuf>> {
    watch(folder);
    let mut files = entries(folder)?;
    files.retain(|file| file.extension().is_some_and(|found| found == extension));
    files.sort();
    Ok(files)
}

pub(crate) fn read_yaml<T: DeserializeOwned>(file: &Path) -> Result<T> {
    Ok(serde_saphyr::from_str(&read(file)?).map_err(|error| format!("{}: {error}", file.display()))?)
}

fn watch(path: &Path) {
    println!("cargo::rerun-if-changed={}", path.display());
}

pub(crate) fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    let entries = std::fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    Ok(entries.map(|entry| Ok(entry?.path())).collect::<std::io::Result<_>>()?)
}
