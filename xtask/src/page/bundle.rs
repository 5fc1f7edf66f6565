//! Turns the compiled wasm into the files of `dist/`: split, optimised, minified, and named by their content.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hasher};
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::page::PROTOCOL_PREFIX;
use crate::page::html::Plan;
use crate::page::loader::ChunkUsers;
use crate::page::webkit::pad_results;
use crate::page::{bindgen, split};
use crate::repository::{read_text, write};
use crate::{process, repository, tools};

/// The service worker, in `src/` and in `dist/`.
pub(super) const SERVICE_WORKER: &str = "offline.js";

/// Makes the page's files of what the compiler left, and puts them into `dist/`. Tells who loads which of them later.
pub(crate) fn run(compiled: &Path) -> Result<ChunkUsers> {
    let chunk_users = split::run(compiled)?;
    let bindgen::Bound { script, wasm, mut chunks } = bindgen::run()?;
    let wasm = pad_results(&wasm)?;
    for (_, bytes) in &mut chunks {
        *bytes = pad_results(bytes)?;
    }
    let bundle = Bundle { script, link: read_text(&split::folder().join(split::LINK_SCRIPT))? };
    let digest = digest(&[&wasm, bundle.script.as_bytes(), bundle.link.as_bytes()], &chunks);
    let name = |end: &str| format!("consistory-{digest:016x}{end}");
    let (script_name, wasm_name, link_name) = (name(".js"), name("_bg.wasm"), name("-link.js"));
    let bundle = bundle.renamed(&script_name, &link_name, &chunks, &name);

    // Beside `dist/`, which goes on being served meanwhile.
    let folder = repository::root().join("target/page-files");
    repository::empty(&folder)?;
    for (old, bytes) in &chunks {
        write(&folder.join(name(&format!("-{old}"))), bytes)?;
    }
    write(&folder.join(&wasm_name), &wasm)?;
    write(&folder.join(&script_name), bundle.script.as_bytes())?;
    write(&folder.join(&link_name), bundle.link.as_bytes())?;
    Plan::read()?.assemble(repository::root(), &folder, &script_name, &wasm_name)?;
    write(&folder.join(SERVICE_WORKER), read_text(&repository::root().join("src").join(SERVICE_WORKER))?.as_bytes())?;
    if tools::ESBUILD.is_obtainable() {
        minify(&folder, &script_name, &link_name)?;
    }
    let chunk_users = chunk_users.into_iter().map(|(old, readers)| (name(&format!("-{old}")), readers)).collect();
    list_for_offline(&folder, &chunk_users)?;
    publish(&folder, &repository::dist())?;
    Ok(chunk_users)
}

/// Replaces the files of `dist`: the new ones come before the start page that names them, and the old ones go after it.
fn publish(folder: &Path, dist: &Path) -> Result<()> {
    std::fs::create_dir_all(dist).with_context(|| format!("could not make {}", dist.display()))?;
    let mut files = repository::files(folder)?;
    files.sort_by_key(|(name, _)| name == "index.html");
    for (name, bytes) in &files {
        write(&dist.join(name), bytes)?;
    }
    let entries = std::fs::read_dir(dist).with_context(|| format!("could not read {}", dist.display()))?;
    for entry in entries {
        let entry = entry?;
        if !files.iter().any(|(name, _)| entry.file_name() == name.as_str()) {
            let path = entry.path();
            let removed = if path.is_dir() { std::fs::remove_dir_all(&path) } else { std::fs::remove_file(&path) };
            removed.with_context(|| format!("could not remove {}", path.display()))?;
        }
    }
    Ok(())
}

/// Whether something is loaded only when somebody opens a protocol.
fn is_of_protocols(readers: &BTreeSet<String>) -> bool {
    readers.iter().all(|split_point| split_point.starts_with(PROTOCOL_PREFIX))
}

/// Tells the script that keeps the page for visits without a network what there is to keep of it, whatever is opened.
fn list_for_offline(dist: &Path, chunk_users: &ChunkUsers) -> Result<()> {
    let script = dist.join(SERVICE_WORKER);
    let mut contents = repository::files(dist)?;
    contents.retain(|(name, _)| name != SERVICE_WORKER && !chunk_users.get(name).is_some_and(is_of_protocols));
    // The page itself is what its folder answers with.
    let names = contents.iter().map(|(name, _)| if name == "index.html" { "./" } else { name.as_str() });
    let names = names.collect::<Vec<_>>().join("\",\"");
    let text = read_text(&script)?;
    ensure!(text.contains("FILES") && text.contains("VERSION"), "src/offline.js has no place for the files");
    let version = format!("{:016x}", digest(&[], &contents));
    write(&script, text.replace("VERSION", &version).replace("FILES", &names).as_bytes())
}

/// The page's script and the one that loads the later files; each imports the other.
struct Bundle {
    script: String,
    link: String,
}

impl Bundle {
    fn renamed(
        self,
        script_name: &str,
        link_name: &str,
        chunks: &[(String, Vec<u8>)],
        name: &impl Fn(&str) -> String,
    ) -> Self {
        // The same name as a key stands for what the wasm calls it, and stays.
        let imported = |file: &str| format!("from \"./{file}\"");
        let script = self.script.replace(&imported(split::LINK_SCRIPT), &imported(link_name));
        let mut link = self.link.replace(split::PAGE_SCRIPT, &format!("./{script_name}"));
        for (old, _) in chunks {
            link = link.replace(&format!("./{old}"), &format!("./{}", name(&format!("-{old}"))));
        }
        Self { script, link }
    }
}

/// Tells one content from another.
pub(crate) fn digest(pieces: &[&[u8]], chunks: &[(String, Vec<u8>)]) -> u64 {
    // Only to tell one version of a file from another in a cache; the standard hasher starts from the same state each time.
    let mut hasher = DefaultHasher::new();
    for piece in pieces.iter().copied().chain(chunks.iter().map(|(_, bytes)| bytes.as_slice())) {
        hasher.write(piece);
    }
    hasher.finish()
}

/// What scripts and style sheets are written for; `src/boot.js` says the same to older browsers.
const OLDEST_BROWSERS: &str = "--target=chrome111,firefox115,safari16.4";

/// The two scripts become one, and every script and style sheet loses comments, spaces and long names.
fn minify(dist: &Path, script: &str, link: &str) -> Result<()> {
    let esbuild = |arguments: &[&str], input: &Path| {
        let mut command = Command::new(tools::ESBUILD.program("esbuild"));
        // Each function that loads something is an import of its own, from the same script: the warning is of that.
        let options =
            ["--log-override:duplicate-object-key=silent", "--log-level=warning", "--minify", "--allow-overwrite"];
        command.args(options).arg(OLDEST_BROWSERS).args(arguments).arg(input);
        process::run(command.arg(format!("--outfile={}", input.display())))
    };
    esbuild(&["--bundle", "--format=esm"], &dist.join(script))?;
    std::fs::remove_file(dist.join(link)).with_context(|| format!("could not remove {link}"))?;
    let entries = std::fs::read_dir(dist).with_context(|| format!("could not read {}", dist.display()))?;
    for entry in entries {
        let path = entry?.path();
        match path.extension().and_then(|end| end.to_str()) {
            Some("js") if file_name(&path) != script => esbuild(&[], &path)?,
            Some("css") => esbuild(&[], &path)?,
            Some(_) | None => {}
        }
    }
    Ok(())
}

fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_folder_holds_the_new_page_and_nothing_of_the_old_one() {
        let (folder, dist) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        std::fs::create_dir(dist.path().join("old")).unwrap();
        for (place, name, text) in
            [(&dist, "old/a.js", "1"), (&dist, "index.html", "old"), (&folder, "index.html", "new")]
        {
            std::fs::write(place.path().join(name), text).unwrap();
        }
        publish(folder.path(), dist.path()).unwrap();
        assert_eq!(repository::files(dist.path()).unwrap(), [("index.html".to_owned(), b"new".to_vec())]);
    }
}
