//! Compiles this crate's translations into tables, and lists the built-in lessons, incidents and challenges.

use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};

/// The folders of `content`, each with the prefix of its documents' addresses. Examples have no address.
const KINDS: [(&str, Option<&str>); 4] = [
    ("lessons", Some("#/course/lesson")),
    ("incidents", Some("#/course/read")),
    ("challenges", Some("#/course/challenge")),
    ("examples", None),
];

/// A document in both languages.
struct CourseEntry {
    id: String,
    lesson: u8,
    english: String,
    chinese: String,
}

fn main() -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    consistory_words::compile(&["src/words.yml", "src/exercise/words.yml", "src/exercise/game/words.yml"], "words.rs")?;
    let write_slice =
        |name: &str, items: &str| std::fs::write(out.join(format!("{name}.rs")), format!("&[\n{items}]\n"));
    let mut outlines = String::new();
    let mut incidents = String::new();
    for (kind, prefix) in KINDS {
        let mut list = String::new();
        for CourseEntry { id, lesson, english, chinese } in entries(&Path::new("content").join(kind))? {
            writeln!(
                list,
                "CourseEntry {{ id: {id:?}, lesson: {lesson}, english: {english:?}, chinese: {chinese:?} }},"
            )?;
            let Some(address) = prefix.map(|prefix| format!("{prefix}/{id}")) else { continue };
            writeln!(outlines, "({address:?}, [{:?}, {:?}]),", outline(&english), outline(&chinese))?;
            if kind == "incidents" {
                let protocol = english.lines().find_map(|line| line.strip_prefix("protocol "));
                writeln!(incidents, "({address:?}, {:?}),", protocol.unwrap_or_default())?;
            }
        }
        write_slice(kind, &list)?;
    }
    write_slice("outlines", &outlines)?;
    write_slice("incident_outlines", &incidents)?;
    Ok(())
}

/// Reads the documents in `folder`, whose files are named like `09-id.en.md`. The first two digits are the number of
/// the lesson. An optional third digit orders the challenges of that lesson.
fn entries(folder: &Path) -> Result<Vec<CourseEntry>, Box<dyn Error>> {
    println!("cargo::rerun-if-changed={}", folder.display());
    let mut stems = Vec::new();
    for file in std::fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))? {
        if let Some(stem) = file?.file_name().to_string_lossy().strip_suffix(".en.md") {
            stems.push(stem.to_owned());
        }
    }
    stems.sort();
    let mut entries = Vec::new();
    for stem in stems {
        let numbered = stem.split_once('-').and_then(|(number, id)| Some((number.get(..2)?.parse::<u8>().ok()?, id)));
        let (lesson, id) = numbered.ok_or_else(|| format!("{stem}: begin the name with a number and a hyphen"))?;
        let read = |language: &str| {
            let path = folder.join(format!("{stem}.{language}.md"));
            std::fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))
        };
        entries.push(CourseEntry { id: id.to_owned(), lesson, english: read("en")?, chinese: read("zh")? });
    }
    Ok(entries)
}

/// Returns a document's title, the last sentence of its first paragraph, and the terms that it puts in bold.
fn outline(text: &str) -> [String; 3] {
    let mut lines = text.lines().filter(|line| !line.is_empty()).map(|line| line.replace(['#', '*', '`'], ""));
    let title = lines.next().unwrap_or_default();
    let paragraph = lines.next().unwrap_or_default();
    let sentence =
        paragraph.split_inclusive(". ").flat_map(|part| part.split_inclusive('。')).last().unwrap_or_default();
    // Every second piece lies between an opening and a closing `**`.
    let bold_terms: Vec<_> = text.split("**").skip(1).step_by(2).collect();
    [title.trim().to_owned(), sentence.to_owned(), bold_terms.join("|")]
}
