//! What is done to the page's files before they go into `dist/`: names that only machines read become short, scripts and
//! styles lose what only people read, and each file is named by what is in it.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hasher};
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, anyhow, ensure};
use wasm_encoder::reencode::{self, Reencode};
use wasmparser::{Imports, Parser, Payload};

use crate::arguments::Profile;
use crate::assemble::Plan;
use crate::bind;
use crate::narrow::narrow;
use crate::pack::Borders;
use crate::process;
use crate::repository::{self, read_text, write};
use crate::split;
use crate::tools;

/// What wasm-bindgen calls the functions that the page imports begins with this; the rest is long and ends in a hash.
const IMPORTED: &str = "__wb";

/// Makes the page's files of what the compiler left, and puts them into `dist/`. Tells who loads which of them later.
pub(crate) fn run(compiled: &Path, profile: Profile) -> Result<Borders> {
    let borders = split::run(compiled)?;
    let bind::Bound { mut script, wasm, mut chunks } = bind::run(profile)?;
    let mut wasm = narrow(&wasm)?;
    for (_, bytes) in &mut chunks {
        *bytes = narrow(bytes)?;
    }
    if profile == Profile::Release {
        let names = short_names(&wasm)?;
        wasm = with_names(&wasm, &names)?;
        script = renamed(&script, &names);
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
    if profile == Profile::Release && tools::ESBUILD.is_obtainable() {
        minify(&folder, &script_name, &link_name)?;
    }
    let borders = borders.into_iter().map(|(old, readers)| (name(&format!("-{old}")), readers)).collect();
    list_for_offline(&folder, &borders)?;
    publish(&folder, &repository::dist())?;
    Ok(borders)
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
    let is_protocol = |border: &String| {
        let folder = border.strip_suffix("_asked").unwrap_or(border);
        repository::root().join("crates/protocols/src").join(folder).join("scenarios").is_dir()
    };
    readers.iter().all(is_protocol)
}

/// Tells the script that keeps the page for visits without a network what there is to keep of it, whatever is opened.
fn list_for_offline(dist: &Path, borders: &Borders) -> Result<()> {
    let script = dist.join("offline.js");
    let mut contents = repository::files(dist)?;
    contents.retain(|(name, _)| name != "offline.js" && !borders.get(name).is_some_and(is_of_protocols));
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

/// A short name for each imported function of wasm-bindgen.
fn short_names(wasm: &[u8]) -> Result<BTreeMap<String, String>> {
    let mut names = BTreeMap::new();
    for payload in Parser::new(0).parse_all(wasm) {
        if let Payload::ImportSection(section) = payload? {
            for import in section.into_imports() {
                let name = import?.name;
                if name.starts_with(IMPORTED) {
                    let short = short(names.len());
                    names.insert(name.to_owned(), short);
                }
            }
        }
    }
    Ok(names)
}

/// `a`, `b`, … `z`, `aa`, `ab`, …
fn short(mut number: usize) -> String {
    let mut letters = Vec::new();
    loop {
        letters.push(char::from(b'a' + u8::try_from(number % 26).unwrap_or(0)));
        number /= 26;
        if number == 0 {
            break;
        }
        number -= 1;
    }
    letters.iter().rev().collect()
}

fn with_names(wasm: &[u8], names: &BTreeMap<String, String>) -> Result<Vec<u8>> {
    struct Renaming<'a>(&'a BTreeMap<String, String>);

    impl Reencode for Renaming<'_> {
        type Error = std::convert::Infallible;

        fn parse_imports(
            &mut self,
            section: &mut wasm_encoder::ImportSection,
            imports: Imports<'_>,
        ) -> Result<(), reencode::Error<Self::Error>> {
            let imports = match imports {
                Imports::Single(place, import) => {
                    let name = self.0.get(import.name).map_or(import.name, String::as_str);
                    Imports::Single(place, wasmparser::Import { name, ..import })
                }
                // Neither the compiler nor wasm-bindgen writes these.
                compact => compact,
            };
            reencode::utils::parse_imports(self, section, imports)
        }
    }

    let mut module = wasm_encoder::Module::new();
    Renaming(names)
        .parse_core_module(&mut module, Parser::new(0), wasm)
        .map_err(|error| anyhow!("could not write the wasm with short names: {error}"))?;
    Ok(module.finish())
}

/// The script with the same names: they stand where a JavaScript identifier ends before and after.
fn renamed(script: &str, names: &BTreeMap<String, String>) -> String {
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || letter == '_' || letter == '$';
    let mut text = String::with_capacity(script.len());
    let mut rest = script;
    while let Some(start) = rest.find(IMPORTED) {
        let is_start = !rest[..start].ends_with(is_part);
        let (before, from) = rest.split_at(start);
        let length = from.find(|letter| !is_part(letter)).unwrap_or(from.len());
        let (word, after) = from.split_at(length);
        text.push_str(before);
        text.push_str(names.get(word).filter(|_| is_start).map_or(word, String::as_str));
        rest = after;
    }
    text.push_str(rest);
    text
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

    #[test]
    fn short_names_are_all_different() {
        let names: Vec<String> = (0..2000).map(short).collect();
        assert_eq!(names[..3], ["a", "b", "c"]);
        assert_eq!((names[25].as_str(), names[26].as_str(), names[27].as_str()), ("z", "aa", "ab"));
        let different: std::collections::BTreeSet<_> = names.iter().collect();
        assert_eq!(different.len(), names.len());
    }

    #[test]
    fn only_whole_names_are_replaced() {
        let names = BTreeMap::from([("__wbg_now_1".to_owned(), "a".to_owned())]);
        let script = "const x = { __wbg_now_1: () => my__wbg_now_1(), __wbg_now_12: 0, '__wbg_now_1': 1 };";
        let expect = "const x = { a: () => my__wbg_now_1(), __wbg_now_12: 0, 'a': 1 };";
        assert_eq!(renamed(script, &names), expect);
    }

    #[test]
    fn imports_of_wasm_bindgen_are_renamed_and_others_are_not() {
        let mut types = wasm_encoder::TypeSection::new();
        types.ty().function([], []);
        let mut imports = wasm_encoder::ImportSection::new();
        for name in ["__wbg_now_1", "memory_of_another", "__wbindgen_throw_2"] {
            imports.import("./page.js", name, wasm_encoder::EntityType::Function(0));
        }
        let mut module = wasm_encoder::Module::new();
        module.section(&types).section(&imports);
        let wasm = module.finish();
        let names = short_names(&wasm).unwrap();
        let renamed = with_names(&wasm, &names).unwrap();
        let text = String::from_utf8_lossy(&renamed);
        assert!(text.contains("memory_of_another") && !text.contains("__wb"), "{text:?}");
        assert_eq!(short_names(&renamed).unwrap(), BTreeMap::new());
        assert!(wasmparser::validate(&renamed).is_ok());
    }
}
