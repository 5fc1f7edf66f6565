//! What a page downloads after its first load: the files behind each border, weighed compressed.

use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

use anyhow::{Context, Result, anyhow};

use crate::page::first_load::brotli_size;
use crate::page::loader::ChunkUsers;

/// By the names of borders, what comes when one is crossed.
#[derive(Debug, Default)]
pub(crate) struct LazyLoads(pub(crate) BTreeMap<String, Load>);

/// What comes at a border, in bytes after brotli.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Load {
    /// All of it: what several borders share counts for each.
    pub(crate) bytes: usize,
    pub(crate) files: usize,
    pub(crate) largest: usize,
}

impl fmt::Display for LazyLoads {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(out, "{:<40} {:>9} {:>9} {:>9}", "later, bytes after brotli", "files", "largest", "all")?;
        self.0.iter().try_for_each(|(border, Load { bytes, files, largest })| {
            writeln!(out, "{border:<40} {files:>9} {largest:>9} {bytes:>9}")
        })
    }
}

/// Weighs the files of a built page.
pub(crate) fn weigh(dist: &Path, chunk_users: &ChunkUsers) -> Result<LazyLoads> {
    let weighed = |file: &String| {
        let path = dist.join(file);
        let content = std::fs::read(&path).with_context(|| format!("could not read {}", path.display()))?;
        brotli_size(&content)
    };
    // Compressing as well as a host does takes a second for a large file.
    let sizes = std::thread::scope(|threads| {
        let weighing: Vec<_> = chunk_users.keys().map(|file| threads.spawn(move || weighed(file))).collect();
        let ended = weighing.into_iter().map(|size| size.join().map_err(|_| anyhow!("a thread ended early"))?);
        ended.collect::<Result<Vec<_>>>()
    })?;
    let mut loads = BTreeMap::new();
    for (readers, size) in chunk_users.values().zip(sizes) {
        for border in readers {
            let load: &mut Load = loads.entry(border.clone()).or_default();
            *load = Load { bytes: load.bytes + size, files: load.files + 1, largest: load.largest.max(size) };
        }
    }
    Ok(LazyLoads(loads))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn what_is_shared_counts_for_everybody() {
        let dist = tempfile::tempdir().unwrap();
        for (name, length) in [("own.wasm", 40_u32), ("shared.wasm", 90)] {
            let bytes: Vec<u8> = (0..length).flat_map(|number| (number * number).to_le_bytes()).collect();
            std::fs::write(dist.path().join(name), bytes).unwrap();
        }
        let readers = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<BTreeSet<_>>();
        let chunk_users = ChunkUsers::from([
            ("own.wasm".to_owned(), readers(&["a"])),
            ("shared.wasm".to_owned(), readers(&["a", "b"])),
        ]);
        let LazyLoads(loads) = weigh(dist.path(), &chunk_users).unwrap();
        assert!(loads["a"].bytes > loads["b"].bytes && loads["b"].bytes > 90, "{loads:?}");
        assert_eq!((loads["a"].files, loads["a"].largest), (2, loads["b"].bytes));
        std::fs::remove_file(dist.path().join("own.wasm")).unwrap();
        assert!(format!("{:#}", weigh(dist.path(), &chunk_users).unwrap_err()).starts_with("could not read"));
    }
}
