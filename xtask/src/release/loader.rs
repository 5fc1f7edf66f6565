//! Merges the splitter's modules into the files that [`chunks`] chooses, and rewrites the script that loads them.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::progress;
use crate::release::chunks::{self, Chunk};
use crate::release::merge::{self, merge};
use crate::release::split::LINK_SCRIPT;
use crate::repository::{read, read_text, write};

/// The modules that each split point needs, as reported by the splitter, keyed by split point.
pub(crate) type Dependencies = BTreeMap<String, Vec<String>>;

/// Defines `fetchChunk`.
const FETCH_CHUNK: &str = include_str!("fetch_chunk.js");

/// The split points that load each chunk, keyed by file name.
pub(crate) type ChunkUsers = BTreeMap<String, BTreeSet<String>>;

/// Merges the modules in `folder` and rewrites the link script. Returns the split points that load each chunk.
pub(crate) fn run(folder: &Path, dependencies: &Dependencies) -> Result<ChunkUsers> {
    let (mut unmerged, mut contents) = (Vec::new(), BTreeMap::new());
    for (module, users) in users_by_module(dependencies) {
        let bytes = read(&folder.join(format!("{module}.wasm")))?;
        unmerged.push(Chunk { modules: vec![module], users, size: merge::payload_size(&bytes)? });
        contents.insert(module, bytes);
    }
    let files = chunks::group(unmerged);
    let most = dependencies.values().map(Vec::len).max().unwrap_or(0);
    progress::note(&format!(
        "merging {} modules into {} files; one split point has {most} modules.",
        contents.len(),
        files.len()
    ));
    let mut file_by_module = BTreeMap::new();
    for (file, names) in &files {
        let bytes: Vec<Vec<u8>> = names.iter().filter_map(|name| contents.remove(name)).collect();
        let merged = merge(&bytes)?;
        for name in names {
            file_by_module.insert(*name, file.as_str());
            let old = folder.join(format!("{name}.wasm"));
            std::fs::remove_file(&old).with_context(|| format!("could not remove {}", old.display()))?;
        }
        write(&folder.join(format!("{file}.wasm")), &merged)?;
    }
    let script = folder.join(LINK_SCRIPT);
    write(&script, rewrite_link_script(&read_text(&script)?, dependencies, &file_by_module)?.as_bytes())?;
    let mut chunk_users = ChunkUsers::new();
    for (split_point, modules) in dependencies {
        for module in modules {
            let file = file_by_module.get(module.as_str()).map_or(module.as_str(), |file| file);
            chunk_users.entry(format!("{file}.wasm")).or_default().insert(split_point.clone());
        }
    }
    Ok(chunk_users)
}

/// Returns the split points that use each module.
fn users_by_module(dependencies: &Dependencies) -> BTreeMap<&str, BTreeSet<&str>> {
    let mut users: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (split_point, modules) in dependencies {
        for module in modules {
            users.entry(module).or_default().insert(split_point);
        }
    }
    users
}

/// Rewrites the link script to load the merged files. Keeps its imports and helper functions, and replaces its loaders.
fn rewrite_link_script(script: &str, dependencies: &Dependencies, files: &BTreeMap<&str, &str>) -> Result<String> {
    let loaders_start = [script.find("\n/* "), script.find("\nexport const ")].into_iter().flatten().min();
    let (prelude, _) = script.split_at(loaders_start.context("the link script exports nothing")?);
    for function in ["makeLoad(fetcher, deps)", "wrapAsyncCb(callee)", "getSharedImports()"] {
        ensure!(
            prelude.contains(function),
            "the link script no longer defines {function}; update xtask/src/release/loader.rs"
        );
    }
    let mut text = format!("{prelude}\n{FETCH_CHUNK}");
    let shared: BTreeSet<&str> = files.values().copied().collect();
    for file in &shared {
        // Writing to a `String` cannot fail, here or below.
        let _ = writeln!(text, "const load_{file} = makeLoad(fetchChunk(\"./{file}.wasm\"), []);");
    }
    for (split_point, modules) in dependencies {
        let loaders: BTreeSet<&str> = modules.iter().filter_map(|module| files.get(module.as_str()).copied()).collect();
        let loaders = loaders.iter().map(|file| format!("load_{file}")).collect::<Vec<_>>().join(", ");
        let _ = writeln!(
            text,
            "export const __wasm_split_load_{split_point} = wrapAsyncCb(makeLoad(() => async () => ({{}}), [{loaders}]));"
        );
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dependencies() -> Dependencies {
        let names = |modules: &[&str]| modules.iter().map(|module| (*module).to_owned()).collect();
        BTreeMap::from([
            ("abd".to_owned(), names(&["chunk_1", "split_abd"])),
            ("paxos".to_owned(), names(&["chunk_1", "chunk_2", "chunk_3", "split_paxos"])),
            ("multi_paxos".to_owned(), names(&["chunk_1", "chunk_2", "chunk_3"])),
        ])
    }

    #[test]
    fn each_split_point_awaits_all_its_files() {
        let script = "import { initSync } from \"./page.js\";\nfunction getSharedImports() {}\nfunction makeLoad(fetcher, deps) \
                      {}\nfunction wrapAsyncCb(callee) {}\n/* abd, raft */\nconst __chunk_1 = obsolete;\n";
        let modules = [
            ("chunk_1", "shared"),
            ("chunk_2", "chunk_2"),
            ("chunk_3", "chunk_2"),
            ("split_abd", "split_abd"),
            ("split_paxos", "chunk_2"),
        ];
        let files = BTreeMap::from(modules);
        let rewritten = rewrite_link_script(script, &dependencies(), &files).unwrap();
        let awaited = |split_point: &str| {
            let line =
                rewritten.lines().find(|line| line.contains(&format!("_load_{split_point} = wrapAsyncCb("))).unwrap();
            line[line.rfind('[').unwrap()..].to_owned()
        };
        assert_eq!(awaited("abd"), "[load_shared, load_split_abd]));");
        assert_eq!(awaited("paxos"), "[load_chunk_2, load_shared]));");
        assert_eq!(awaited("multi_paxos"), "[load_chunk_2, load_shared]));");
        assert!(
            rewritten.contains("const load_shared = makeLoad(fetchChunk(\"./shared.wasm\"), []);")
                && !rewritten.contains("obsolete")
        );
        assert!(rewrite_link_script("import x", &dependencies(), &files).is_err());
    }
}
