//! Compiles the translations into tables, and the bundled comparisons into lists.

use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};

fn main() -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    // The page has the first file in its first load, and downloads the next four with its captions.
    let files = [
        "src/words/words.yml",
        "src/words/link/words.yml",
        "src/words/live/words.yml",
        "src/words/steps/words.yml",
        "src/words/what_if/words.yml",
        "src/words/comparison/words.yml",
        "src/words/analysis/words.yml",
        "src/words/export/words.yml",
    ];
    consistory_words::compile(&files, "words.rs")?;
    consistory_words::compile(&files[..1], "startup_words.rs")?;
    consistory_words::compile(&files[1..5], "run_words.rs")?;
    consistory_words::compile(&["src/words/analysis/words.yml"], "analysis.rs")?;
    consistory_words::compile(&["src/guide/words.yml"], "guide.rs")?;
    consistory_words::compile(&["src/node_view/words.yml"], "node_view.rs")?;
    let (items, texts) = comparisons(Path::new("comparisons"))?;
    std::fs::write(out.join("comparisons.rs"), items)?;
    std::fs::write(out.join("comparison-texts.rs"), texts)?;
    Ok(())
}

/// Returns Rust expressions for the list of comparisons in `folder` and for their texts, sorted by file name.
fn comparisons(folder: &Path) -> Result<(String, String), Box<dyn Error>> {
    println!("cargo::rerun-if-changed={}", folder.display());
    let paths = std::fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let mut paths = paths.map(|entry| Ok(entry?.path())).collect::<std::io::Result<Vec<_>>>()?;
    paths.sort();
    let (mut items, mut texts) = (String::from("&[\n"), String::from("&[\n"));
    for file in paths.iter().filter(|path| path.extension().is_some_and(|ending| ending == "vs")) {
        let stem = file.file_stem().unwrap_or_default().to_string_lossy();
        // A numeric prefix such as `01-` only orders the files; it is not part of the id.
        let number = stem.split_once('-').filter(|(number, _)| number.bytes().all(|byte| byte.is_ascii_digit()));
        let id = number.map_or(&*stem, |(_, id)| id);
        let text = std::fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))?;
        let versus = text.lines().find_map(|line| line.strip_prefix("versus "));
        let versus = versus.ok_or_else(|| format!("{}: begin a line with versus", file.display()))?;
        let protocols: Vec<&str> = versus.split(',').filter_map(|side| side.split_whitespace().next()).collect();
        let (title, summary) = (format!("contest.{id}.title"), format!("contest.{id}.summary"));
        writeln!(
            items,
            "    ComparisonItem {{ id: {id:?}, title: {title:?}, summary: {summary:?}, protocols: &{protocols:?} }},"
        )?;
        writeln!(texts, "    ({id:?}, {text:?}),")?;
    }
    items.push_str("]\n");
    texts.push_str("]\n");
    Ok((items, texts))
}
