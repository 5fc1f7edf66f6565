//! Merges the splitter's modules into the files that [`chunks`] chooses, and rewrites the script that loads them.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::page::chunks::{self, Chunk};
use crate::page::merge::{self, merge};
use crate::page::split::LINK_SCRIPT;
use crate::repository::{read_text, write};

/// By the name of each border, the pieces that are loaded when it is crossed, as the splitter tells them.
pub(crate) type Needs = BTreeMap<String, Vec<String>>;

/// Defines `fetchChunk`.
const FETCH_CHUNK: &str = include_str!("fetch_chunk.js");

/// By the names of files, the borders at which they are loaded.
pub(crate) type ChunkUsers = BTreeMap<String, BTreeSet<String>>;

/// Packs the pieces in a folder, and writes the script that loads them. Tells who loads which file.
pub(crate) fn run(folder: &Path, needs: &Needs) -> Result<ChunkUsers> {
    let read = |piece: &str| {
        let file = folder.join(format!("{piece}.wasm"));
        std::fs::read(&file).with_context(|| format!("could not read {}", file.display()))
    };
    let (mut pieces, mut contents) = (Vec::new(), BTreeMap::new());
    for (piece, readers) in readers(needs) {
        let bytes = read(piece)?;
        pieces.push(Chunk { modules: vec![piece], users: readers, size: merge::payload_size(&bytes)? });
        contents.insert(piece, bytes);
    }
    let files = chunks::group(pieces);
    let mut of = BTreeMap::new();
    for (file, names) in &files {
        let bytes: Vec<Vec<u8>> = names.iter().filter_map(|name| contents.remove(name)).collect();
        let merged = merge(&bytes)?;
        for name in names {
            of.insert(*name, file.as_str());
            let old = folder.join(format!("{name}.wasm"));
            std::fs::remove_file(&old).with_context(|| format!("could not remove {}", old.display()))?;
        }
        write(&folder.join(format!("{file}.wasm")), &merged)?;
    }
    let script = folder.join(LINK_SCRIPT);
    write(&script, loading(&read_text(&script)?, needs, &of)?.as_bytes())?;
    let mut chunk_users = ChunkUsers::new();
    for (border, pieces) in needs {
        for piece in pieces {
            let file = of.get(piece.as_str()).map_or(piece.as_str(), |file| file);
            chunk_users.entry(format!("{file}.wasm")).or_default().insert(border.clone());
        }
    }
    Ok(chunk_users)
}

/// The pieces with their readers.
fn readers(needs: &Needs) -> BTreeMap<&str, BTreeSet<&str>> {
    let mut readers: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (border, pieces) in needs {
        for piece in pieces {
            readers.entry(piece).or_default().insert(border);
        }
    }
    readers
}

/// The link script with other files: what it imports and how it remembers stays, how it loads is ours.
fn loading(script: &str, needs: &Needs, files: &BTreeMap<&str, &str>) -> Result<String> {
    let begin = [script.find("\n/* "), script.find("\nexport const ")].into_iter().flatten().min();
    let (kept, _) = script.split_at(begin.context("the link script exports nothing")?);
    for function in ["makeLoad(fetcher, deps)", "wrapAsyncCb(callee)", "getSharedImports()"] {
        ensure!(kept.contains(function), "the link script has no {function} any more; see what it has instead");
    }
    let mut text = format!("{kept}\n{FETCH_CHUNK}");
    let shared: BTreeSet<&str> = files.values().copied().collect();
    for file in &shared {
        // Writing to a string cannot fail, here and below.
        let _ = writeln!(text, "const load_{file} = makeLoad(fetchChunk(\"./{file}.wasm\"), []);");
    }
    for (border, pieces) in needs {
        let of_border: BTreeSet<&str> = pieces.iter().filter_map(|piece| files.get(piece.as_str()).copied()).collect();
        let of_border = of_border.iter().map(|file| format!("load_{file}")).collect::<Vec<_>>().join(", ");
        let _ = writeln!(
            text,
            "export const __wasm_split_load_{border} = wrapAsyncCb(makeLoad(() => async () => ({{}}), [{of_border}]));"
        );
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn needs() -> Needs {
        let of = |pieces: &[&str]| pieces.iter().map(|piece| (*piece).to_owned()).collect();
        BTreeMap::from([
            ("abd".to_owned(), of(&["chunk_1", "split_abd"])),
            ("paxos".to_owned(), of(&["chunk_1", "chunk_2", "chunk_3", "split_paxos"])),
            ("multi_paxos".to_owned(), of(&["chunk_1", "chunk_2", "chunk_3"])),
        ])
    }

    #[test]
    fn each_border_waits_for_all_that_it_needs() {
        let script = "import { initSync } from \"./page.js\";\nfunction getSharedImports() {}\nfunction makeLoad(fetcher, deps) \
                      {}\nfunction wrapAsyncCb(callee) {}\n/* abd, raft */\nconst __chunk_1 = obsolete;\n";
        let pieces = [
            ("chunk_1", "shared"),
            ("chunk_2", "chunk_2"),
            ("chunk_3", "chunk_2"),
            ("split_abd", "split_abd"),
            ("split_paxos", "chunk_2"),
        ];
        let files = BTreeMap::from(pieces);
        let written = loading(script, &needs(), &files).unwrap();
        let awaited = |border: &str| {
            let line = written.lines().find(|line| line.contains(&format!("_load_{border} = wrapAsyncCb("))).unwrap();
            line[line.rfind('[').unwrap()..].to_owned()
        };
        assert_eq!(awaited("abd"), "[load_shared, load_split_abd]));");
        assert_eq!(awaited("paxos"), "[load_chunk_2, load_shared]));");
        assert_eq!(awaited("multi_paxos"), "[load_chunk_2, load_shared]));");
        assert!(
            written.contains("const load_shared = makeLoad(fetchChunk(\"./shared.wasm\"), []);")
                && !written.contains("obsolete")
        );
        assert!(loading("import x", &needs(), &files).is_err());
    }
}
