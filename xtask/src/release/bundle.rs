//! Turns the compiled wasm into the files of `dist/`: split, optimised, minified, and named by their content.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::page::files::{content_hash, publish};
use crate::page::html::HtmlTemplate;
use crate::page::webkit::pad_results;
use crate::page::{SERVICE_WORKER, editor};
use crate::release::loader::ChunkUsers;
use crate::release::{PROTOCOL_PREFIX, import_names, optimise, split};
use crate::repository::{read_text, write};
use crate::tools::{ESBUILD, ESBUILD_TARGET};
use crate::{process, repository, tidy};

/// Builds the page's files from its compiled wasm and that of the history editor into `dist/`. Returns the split points that load each chunk.
pub(crate) fn run(compiled: &Path, history_editor: &Path) -> Result<ChunkUsers> {
    let chunk_users = split::run(compiled)?;
    let optimise::Output { script, wasm, mut chunks } = optimise::run()?;
    let wasm = pad_results(&wasm)?;
    let (script, wasm) = import_names::shorten(&script, &wasm)?;
    for (_, bytes) in &mut chunks {
        *bytes = pad_results(bytes)?;
    }
    ensure_no_tools([&wasm].into_iter().chain(chunks.iter().map(|(_, bytes)| bytes)))?;
    let link = read_text(&split::folder().join(split::LINK_SCRIPT))?;
    let hash = content_hash(&[&wasm, script.as_bytes(), link.as_bytes()], &chunks);
    let name = |suffix: &str| format!("consistory-{hash:016x}{suffix}");
    let script_name = name(".js");
    let wasm_name = name("_bg.wasm");
    let link_name = name("-link.js");

    // The wasm-bindgen script and the link script that loads the chunks import each other.
    // Only the import path changes. The same string is also a key of the wasm import object, and must stay.
    let imported = |file: &str| format!("from \"./{file}\"");
    let script = script.replace(&imported(split::LINK_SCRIPT), &imported(&link_name));
    let mut link = link.replace(split::PAGE_SCRIPT, &format!("./{script_name}"));

    // The files are staged outside `dist/`, which may be being served during the build.
    let folder = repository::root().join("target/page-files");
    repository::empty(&folder)?;
    for (old, bytes) in &chunks {
        let new = name(&format!("-{old}"));
        link = link.replace(&format!("./{old}"), &format!("./{new}"));
        write(&folder.join(new), bytes)?;
    }
    write(&folder.join(&wasm_name), &wasm)?;
    write(&folder.join(&script_name), script.as_bytes())?;
    write(&folder.join(&link_name), link.as_bytes())?;
    HtmlTemplate::read()?.with_service_worker().assemble(repository::root(), &folder, &script_name, &wasm_name)?;
    write(&folder.join(SERVICE_WORKER), read_text(&repository::root().join("src").join(SERVICE_WORKER))?.as_bytes())?;
    if ESBUILD.is_obtainable() {
        minify(&folder, &script_name, &link_name)?;
        editor::add(&folder, &editor::bundle()?)?;
    }
    let chunk_users = chunk_users.into_iter().map(|(old, users)| (name(&format!("-{old}")), users)).collect();
    write_precache_list(&folder, &chunk_users)?;
    // Only the plain pages use it, so it comes after the list of the files that are kept for offline use.
    super::history_editor::add(history_editor, &folder)?;
    publish(&folder, &repository::dist())?;
    Ok(chunk_users)
}

/// Fails if a module contains one of the stubs that panic under the feature `unlinked-tools`. They are found by their
/// panic message, which names the feature.
fn ensure_no_tools<'a>(mut modules: impl Iterator<Item = &'a Vec<u8>>) -> Result<()> {
    const FEATURE: &[u8] = b"`unlinked-tools`";
    ensure!(
        !modules.any(|module| module.windows(FEATURE.len()).any(|bytes| bytes == FEATURE)),
        "the page calls `AnySpec::inspector` or `instruments`, which it does not link; use the registry's `answers`"
    );
    Ok(())
}

/// Returns whether a chunk is loaded only when the user opens a protocol.
fn is_protocol_only(users: &BTreeSet<String>) -> bool {
    users.iter().all(|split_point| split_point.starts_with(PROTOCOL_PREFIX))
}

/// Fills in the service worker's placeholders: its version, the files to precache, and the files to cache on demand.
/// The editor and the chunks that only protocols use are cached on demand, and all other files are precached.
fn write_precache_list(dist: &Path, chunk_users: &ChunkUsers) -> Result<()> {
    let script = dist.join(SERVICE_WORKER);
    let mut contents = repository::files(dist)?;
    contents.retain(|(name, _)| name != SERVICE_WORKER && !chunk_users.get(name).is_some_and(is_protocol_only));
    let mut on_demand = protocol_files(chunk_users);
    let editors = contents.extract_if(.., |(name, _)| name.ends_with(editor::SUFFIX));
    on_demand.extend(editors.map(|(name, _)| format!("{} {name}", editor::SUFFIX)));
    // `index.html` is requested by its folder's URL.
    let names = contents.iter().map(|(name, _)| if name == "index.html" { "./" } else { name.as_str() });
    let names = names.collect::<Vec<_>>().join("\",\"");
    let mut text = read_text(&script)?;
    let version = format!("{:016x}", content_hash(&[], &contents));
    let values = [("VERSION", version), ("FILES", names), ("ON_DEMAND", on_demand.join("\",\""))];
    for (placeholder, value) in values {
        ensure!(text.contains(placeholder), "src/offline.js has no {placeholder} placeholder");
        text = text.replace(placeholder, &value);
    }
    write(&script, text.as_bytes())
}

/// Returns a line for each protocol: the suffix of its own chunk's name, followed by the chunks that it needs and that
/// are not precached. Spaces separate them.
fn protocol_files(chunk_users: &ChunkUsers) -> Vec<String> {
    let mut lines: BTreeMap<&String, String> = BTreeMap::new();
    for (name, users) in chunk_users.iter().filter(|(_, users)| is_protocol_only(users)) {
        for user in users {
            lines.entry(user).or_insert_with(|| format!("-{user}.wasm")).extend([" ", name]);
        }
    }
    lines.into_values().collect()
}

/// Bundles the two scripts into one, and minifies every script and style sheet.
fn minify(dist: &Path, script: &str, link: &str) -> Result<()> {
    let esbuild = |arguments: &[&str], input: &Path| {
        let mut command = Command::new(ESBUILD.program("esbuild"));
        // Each loader function is a separate import from the same script, which causes the duplicate key warning.
        let options =
            ["--log-override:duplicate-object-key=silent", "--log-level=warning", "--minify", "--allow-overwrite"];
        command.args(options).arg(ESBUILD_TARGET).args(arguments).arg(input);
        process::run(command.arg(format!("--outfile={}", input.display())))
    };
    esbuild(&["--bundle", "--format=esm"], &dist.join(script))?;
    std::fs::remove_file(dist.join(link)).with_context(|| format!("could not remove {link}"))?;
    for name in tidy::paths_below(dist)? {
        let path = dist.join(&name);
        match path.extension().and_then(|extension| extension.to_str()) {
            Some("js") if name != script => esbuild(&[], &path)?,
            Some("css") => esbuild(&[], &path)?,
            Some(_) | None => {}
        }
    }
    Ok(())
}

pub(super) fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}
