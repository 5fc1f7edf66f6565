//! Compiles this crate's translations into tables, and lists the built-in lessons and challenges.

use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};

fn main() -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    consistory_words::compile(&["src/words.yml", "src/exercise/words.yml"], &out.join("words.rs"))?;
    let mut outlines = String::from("&[\n");
    for kind in ["lessons", "challenges", "examples"] {
        std::fs::write(out.join(format!("{kind}.rs")), entries(&Path::new("content").join(kind), &mut outlines)?)?;
    }
    std::fs::write(out.join("outlines.rs"), outlines + "]\n")?;
    Ok(())
}

/// Returns a Rust expression for the documents in `folder`, whose files are named like `09-id.en.md`. The first two
/// digits are the lesson's number, and a third one orders its challenges. Adds those with an address to `outlines`.
fn entries(folder: &Path, outlines: &mut String) -> Result<String, Box<dyn Error>> {
    println!("cargo::rerun-if-changed={}", folder.display());
    let mut stems = Vec::new();
    for file in std::fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))? {
        stems.extend(file?.file_name().to_string_lossy().strip_suffix(".en.md").map(str::to_owned));
    }
    stems.sort();
    let mut list = String::from("&[\n");
    for stem in stems {
        let numbered = stem.split_once('-').and_then(|(number, id)| Some((number.get(..2)?.parse::<u8>().ok()?, id)));
        let (lesson, id) = numbered.ok_or_else(|| format!("{stem}: begin the name with a number and a hyphen"))?;
        let [english, chinese] = ["en", "zh"].map(|language| {
            let path = folder.join(format!("{stem}.{language}.md"));
            std::fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))
        });
        let (english, chinese) = (english?, chinese?);
        writeln!(list, "    Entry {{ id: {id:?}, lesson: {lesson}, english: {english:?}, chinese: {chinese:?} }},")?;
        if let Some(kind) = ["lesson", "challenge"].into_iter().find(|kind| folder.ends_with(format!("{kind}s"))) {
            writeln!(outlines, "    (\"#/course/{kind}/{id}\", [{:?}, {:?}]),", outline(&english), outline(&chinese))?;
        }
    }
    Ok(list + "]\n")
}

/// Returns a document's title, the last sentence of its first paragraph, and the terms that it puts in bold.
fn outline(text: &str) -> [String; 3] {
    let mut lines = text.lines().filter(|line| !line.is_empty()).map(|line| line.replace(['#', '*', '`'], ""));
    let [title, paragraph] = [(); 2].map(|()| lines.next().unwrap_or_default());
    let sentence =
        paragraph.split_inclusive(". ").flat_map(|part| part.split_inclusive('。')).last().unwrap_or_default();
    [title.trim().to_owned(), sentence.to_owned(), text.split("**").skip(1).step_by(2).collect::<Vec<_>>().join("|")]
}
