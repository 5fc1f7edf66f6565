//! Measures what the page downloads after its first load: the compressed size of each split point's files.

use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

use anyhow::{Result, anyhow};

use crate::release::first_load::{Quality, brotli_size};
use crate::release::loader::ChunkUsers;
use crate::repository;

/// The download of each split point, keyed by its name.
#[derive(Debug, Default)]
pub(crate) struct LazyLoads(pub(crate) BTreeMap<String, Load>);

/// The download of one split point. Sizes are in bytes after brotli compression.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Load {
    /// The total size. A shared file counts in full for every split point that uses it.
    pub(crate) bytes: usize,
    pub(crate) files: usize,
    pub(crate) largest: usize,
}

impl fmt::Display for LazyLoads {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(out, "{:<40} {:>9} {:>9} {:>9}", "lazy loads, brotli bytes", "files", "largest", "total")?;
        self.0.iter().try_for_each(|(split_point, Load { bytes, files, largest })| {
            writeln!(out, "{split_point:<40} {files:>9} {largest:>9} {bytes:>9}")
        })
    }
}

/// Measures the chunks of a built page.
pub(crate) fn measure(dist: &Path, chunk_users: &ChunkUsers, quality: Quality) -> Result<LazyLoads> {
    let compressed_size = |file: &String| {
        let path = dist.join(file);
        let content = repository::read(&path)?;
        brotli_size(&content, quality)
    };
    // Brotli at the quality that a host uses takes a second for a large file, so files are compressed in parallel.
    let sizes = std::thread::scope(|threads| {
        let handles: Vec<_> = chunk_users.keys().map(|file| threads.spawn(move || compressed_size(file))).collect();
        let results =
            handles.into_iter().map(|size| size.join().map_err(|_| anyhow!("a compression thread panicked"))?);
        results.collect::<Result<Vec<_>>>()
    })?;
    let mut loads = BTreeMap::new();
    for (users, size) in chunk_users.values().zip(sizes) {
        for split_point in users {
            let load: &mut Load = loads.entry(split_point.clone()).or_default();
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
    fn a_shared_file_counts_for_every_user() {
        let dist = tempfile::tempdir().unwrap();
        for (name, length) in [("own.wasm", 40_u32), ("shared.wasm", 90)] {
            let bytes: Vec<u8> = (0..length).flat_map(|number| (number * number).to_le_bytes()).collect();
            std::fs::write(dist.path().join(name), bytes).unwrap();
        }
        let users = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<BTreeSet<_>>();
        let chunk_users =
            ChunkUsers::from([("own.wasm".to_owned(), users(&["a"])), ("shared.wasm".to_owned(), users(&["a", "b"]))]);
        let LazyLoads(loads) = measure(dist.path(), &chunk_users, Quality::Best).unwrap();
        assert!(loads["a"].bytes > loads["b"].bytes && loads["b"].bytes > 90, "{loads:?}");
        assert_eq!((loads["a"].files, loads["a"].largest), (2, loads["b"].bytes));
        std::fs::remove_file(dist.path().join("own.wasm")).unwrap();
        assert!(
            format!("{:#}", measure(dist.path(), &chunk_users, Quality::Best).unwrap_err())
                .starts_with("could not read")
        );
    }
}
