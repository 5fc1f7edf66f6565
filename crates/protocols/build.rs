//! Bundles the data files of the protocol folders: translations into lookup tables, and scenarios into lists.
//!
//! The script watches only the files that it reads, so editing documentation recompiles nothing.

use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};

/// The line that separates a scenario from its golden transcript, which only tests read.
const TRANSCRIPT_SEPARATOR: &str = "----";

/// The id of the protocol in `template/`.
const TEMPLATE_ID: &str = "newcomer";

/// The translations that all protocols share.
const SHARED_WORDS: &str = "src/api/words.yml";

#[path = "src/protocol_list.rs"]
mod protocol_list;

macro_rules! first_folder {
    ($title:literal for $($family:ident)+ { $first:ident $($other:ident)* } $($rest:tt)*) => {
        /// The folder of the protocol that is part of the page's first load. Its translations go into the shared table,
        /// whose two languages the page loads separately.
        const FIRST_FOLDER: &str = stringify!($first);
    };
}
protocol_list!(first_folder);

/// Whether a key belongs to the protocol of the first load.
fn is_first_key(key: &str) -> bool {
    key.split('.').next() == Some(&id_of(Path::new(FIRST_FOLDER)))
}

/// Whether a key is the title or summary of a protocol or scenario. The gallery shows those before the protocol is loaded.
fn is_gallery_key(key: &str) -> bool {
    matches!(key.split('.').collect::<Vec<_>>()[..], [_, "title" | "summary"] | [_, _, "title" | "summary"])
}

/// Whether a key is an explanation that only lazily loaded panels show, and belongs to the protocol of the first load.
fn is_deferred_key(key: &str) -> bool {
    is_first_key(key) && matches!(key.split('.').collect::<Vec<_>>()[..], [_, "why", ..] | [_, "property", _, "says"])
}

/// Whether a key is the statement of the rule that a mutant disables. Only the page's Rules panel shows those.
fn is_rule_key(key: &str) -> bool {
    matches!(key.split('.').collect::<Vec<_>>()[..], [_, "mutant", _, "rule"])
}

fn main() -> Result<(), Box<dyn Error>> {
    // A new protocol changes `protocol_list.rs`. That is part of this script, which then runs again and finds the folder.
    println!("cargo::metadata=sources={}", std::env::current_dir()?.join("src").display());
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    let mut folders = Vec::new();
    for family in entries(Path::new("src"))?.iter().filter(|path| path.is_dir()) {
        folders.extend(entries(family)?.into_iter().filter(|folder| folder.join("words.yml").is_file()));
    }
    folders.sort_by(|one, other| one.file_name().cmp(&other.file_name()));

    let first =
        folders.iter().find(|folder| folder.ends_with(FIRST_FOLDER)).ok_or("the first protocol has no folder")?;
    let first_words = first.join("words.yml").to_string_lossy().into_owned();
    let is_in_first_load = |key: &str| !is_rule_key(key) && !is_deferred_key(key);
    consistory_words::compile_where(&[SHARED_WORDS, &first_words], &out.join("words.rs"), &is_in_first_load)?;
    consistory_words::compile(&["template/words.yml"], &out.join(format!("{TEMPLATE_ID}.words.rs")))?;
    // The template's scenario is bundled only once the template has been copied to a protocol.
    std::fs::write(out.join(format!("{TEMPLATE_ID}.rs")), "&[]")?;

    let (mut all_files, mut gallery_files) = (Vec::new(), Vec::new());
    let mut scenario_names = String::from("&[\n");
    for folder in &folders {
        let id = id_of(folder);
        let words = folder.join("words.yml");
        let is_first = folder == first;
        let words = words.to_string_lossy().into_owned();
        let is_own = |key: &str| !is_first && !is_rule_key(key);
        consistory_words::compile_where(&[&words], &out.join(format!("{id}.words.rs")), &is_own)?;
        all_files.push(words.clone());
        // A folder without scenarios holds code that several protocols share.
        if folder.join("scenarios").is_dir() {
            std::fs::write(out.join(format!("{id}.rs")), scenarios(folder, &id, &mut scenario_names)?)?;
            gallery_files.push(words);
        }
    }
    scenario_names.push_str("]\n");
    std::fs::write(out.join("scenarios.rs"), scenario_names)?;
    let gallery_files: Vec<&str> = gallery_files.iter().map(String::as_str).collect();
    let is_in_gallery = |key: &str| if is_first_key(key) { is_deferred_key(key) } else { is_gallery_key(key) };
    consistory_words::compile_where(&gallery_files, &out.join("gallery.rs"), &is_in_gallery)?;
    let all_files: Vec<&str> = all_files.iter().map(String::as_str).collect();
    consistory_words::compile_where(&all_files, &out.join("rules.rs"), &is_rule_key)?;
    Ok(())
}

/// Returns a Rust expression with a protocol's scenarios, without their transcripts, and appends their names to `names`.
fn scenarios(folder: &Path, protocol: &str, names: &mut String) -> Result<String, Box<dyn Error>> {
    let folder = folder.join("scenarios");
    println!("cargo::rerun-if-changed={}", folder.display());
    let mut texts = String::from("&[\n");
    for file in entries(&folder)?.iter().filter(|file| file.extension().is_some_and(|extension| extension == "scn")) {
        let stem = file.file_stem().unwrap_or_default().to_string_lossy();
        let number = stem.split_once('-').filter(|(number, _)| number.bytes().all(|byte| byte.is_ascii_digit()));
        let name = number.map_or(&*stem, |(_, name)| name);
        let text = std::fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))?;
        let script: String =
            text.split_inclusive('\n').take_while(|line| line.trim_end() != TRANSCRIPT_SEPARATOR).collect();
        writeln!(names, "    ScenarioFile {{ protocol: {protocol:?}, name: {name:?} }},")?;
        writeln!(texts, "    {script:?},")?;
    }
    texts.push_str("]\n");
    Ok(texts)
}

/// The id of a folder's protocol: the folder's name with hyphens.
fn id_of(folder: &Path) -> String {
    folder.file_name().unwrap_or_default().to_string_lossy().replace('_', "-")
}

/// The entries of a folder, sorted by name.
fn entries(folder: &Path) -> Result<Vec<PathBuf>, Box<dyn Error>> {
    let paths = std::fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let mut paths = paths.map(|entry| Ok(entry?.path())).collect::<std::io::Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}
