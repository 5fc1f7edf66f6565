//! `cargo xtask tidy`: checks the repository rules that the compiler and linters do not cover.

mod architecture;
mod browser_support;
mod colours;
mod crate_docs;
mod dependency_order;
mod import_cycles;
mod lexer;
mod manifests;
mod packaging;
mod rust;
mod translation_keys;
mod tutorial;

use std::collections::BTreeSet;
use std::fmt;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::repository;
use crate::workspace;

/// Folders that hold build output, downloaded packages or git's data.
const IGNORED_FOLDERS: [&str; 4] = [".git", "dist", "node_modules", "target"];
/// The extensions of the files whose contents are checked.
const TEXT_EXTENSIONS: [&str; 7] = ["rs", "css", "js", "html", "toml", "scn", "yml"];
/// Comment markers for unfinished work.
const TODO_MARKERS: [&str; 2] = ["TODO", "FIXME"];

/// The line number of a violation that concerns the whole file.
const WHOLE_FILE: usize = 0;

/// A broken rule and its location.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Violation {
    path: String,
    /// The 1-based line number, or [`WHOLE_FILE`].
    line: usize,
    message: String,
}

impl Violation {
    fn new(path: &str, line: usize, message: impl Into<String>) -> Self {
        Self { path: path.to_owned(), line, message: message.into() }
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            WHOLE_FILE => write!(out, "{}: {}", self.path, self.message),
            line => write!(out, "{}:{line}: {}", self.path, self.message),
        }
    }
}

/// Checks the checkout and prints every violation.
pub(crate) fn run() -> Result<()> {
    let root = repository::root();
    let Listing { files: paths, symlinks } = list(root)?;
    let mut violations = check_symlinks(&symlinks);
    let mut imports = import_cycles::Imports::default();
    let word_files = paths.iter().filter(|path| path.ends_with("words.yml"));
    let mut keys = BTreeSet::new();
    for words in word_files.filter_map(|path| std::fs::read_to_string(root.join(path)).ok()) {
        keys.extend(translation_keys::defined(&words));
    }
    let mut example_files = Vec::new();
    for path in paths.iter().filter(|path| TEXT_EXTENSIONS.contains(&extension(path))) {
        // Skips a file that was deleted after it was listed, or that is not UTF-8.
        if let Ok(text) = std::fs::read_to_string(root.join(path)) {
            violations.extend(check_text(path, &text));
            if extension(path) == "rs" {
                imports.add(path, &text);
                violations.extend(translation_keys::check(path, &text, &keys));
            }
            if path.starts_with(crate::example::FOLDER) {
                example_files.push((path.as_str(), text));
            }
        }
    }
    violations.extend(imports.check());
    violations.extend(tutorial::check(&repository::read_text(&root.join(tutorial::PATH))?, &example_files));
    if let Ok(text) = std::fs::read_to_string(root.join(architecture::PATH)) {
        violations.extend(architecture::check(&text, &paths));
    }
    violations.extend(dependency_order::check(&workspace::packages()?));
    for violation in &violations {
        println!("{violation}");
    }
    ensure!(violations.is_empty(), "found {} violations, listed above", violations.len());
    println!("    checked {} files, no violations", paths.len());
    Ok(())
}

/// Applies every rule for the contents of one file.
fn check_text(path: &str, text: &str) -> Vec<Violation> {
    let mut violations = check_todo_markers(path, text);
    match extension(path) {
        "rs" => {
            violations.extend(crate_docs::check(path, text));
            violations.extend(rust::check(path, text));
            violations.extend(packaging::check_rust(path, text));
            violations.extend(colours::check(path, text));
        }
        "css" => {
            violations.extend(colours::check(path, text));
            violations.extend(browser_support::check(path, text));
        }
        "toml" if path.ends_with("Cargo.toml") => {
            violations.extend(manifests::check(path, text));
            violations.extend(packaging::check_manifest(path, text));
        }
        _ => {}
    }
    violations
}

/// Reports every symbolic link. By default, git on Windows checks one out as a text file that holds the target's path.
fn check_symlinks(symlinks: &BTreeSet<String>) -> Vec<Violation> {
    let message = "symbolic links break on Windows: use a regular file or folder";
    symlinks.iter().map(|path| Violation::new(path, 0, message)).collect()
}

fn check_todo_markers(path: &str, text: &str) -> Vec<Violation> {
    if !TODO_MARKERS.iter().any(|marker| text.contains(marker)) {
        return Vec::new();
    }
    // In Rust only comments are searched, so that a string literal may contain a marker.
    let searched = if extension(path) == "rs" { &lexer::classify(text).comments } else { text };
    check_each_line(path, searched, |line| {
        let is_in_line = move |marker: &&str| line.split(|ch: char| !ch.is_alphanumeric()).any(|word| word == *marker);
        TODO_MARKERS.into_iter().filter(is_in_line).map(|marker| format!("{marker}: resolve it, or open an issue"))
    })
}

/// Reports each message that `rule` returns for a line of `text`.
fn check_each_line<'a, M>(path: &str, text: &'a str, mut rule: impl FnMut(&'a str) -> M) -> Vec<Violation>
where
    M: IntoIterator<Item: Into<String>>,
{
    let messages = numbered(text).flat_map(|(number, line)| std::iter::repeat(number).zip(rule(line)));
    messages.map(|(number, message)| Violation::new(path, number, message)).collect()
}

/// Returns the lines with their 1-based numbers.
fn numbered(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.lines().enumerate().map(|(index, line)| (index + 1, line))
}

fn extension(path: &str) -> &str {
    path.rsplit_once('.').map_or("", |(_, extension)| extension)
}

/// Returns the regular files under `root` as `/`-separated relative paths, skipping [`IGNORED_FOLDERS`].
pub(crate) fn paths_below(root: &Path) -> Result<BTreeSet<String>> {
    Ok(list(root)?.files)
}

/// The contents of a folder tree, as `/`-separated relative paths.
#[derive(Default)]
struct Listing {
    files: BTreeSet<String>,
    symlinks: BTreeSet<String>,
}

/// Lists the tree under `root`, skipping [`IGNORED_FOLDERS`] even if they are links to another location.
fn list(root: &Path) -> Result<Listing> {
    let mut listing = Listing::default();
    let mut pending = vec![String::new()];
    while let Some(folder) = pending.pop() {
        let absolute = root.join(&folder);
        let entries = std::fs::read_dir(&absolute).with_context(|| format!("could not list {}", absolute.display()))?;
        for entry in entries {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            let path = if folder.is_empty() { name.clone() } else { format!("{folder}/{name}") };
            // `file_type` does not follow symbolic links.
            let kind = entry.file_type()?;
            let is_ignored = IGNORED_FOLDERS.contains(&name.as_str());
            if kind.is_dir() && !is_ignored {
                pending.push(path);
            } else if kind.is_file() {
                listing.files.insert(path);
            } else if kind.is_symlink() && !is_ignored {
                listing.symlinks.insert(path);
            }
        }
    }
    Ok(listing)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the line numbers of the violations.
    pub(super) fn lines(violations: &[Violation]) -> Vec<usize> {
        violations.iter().map(|violation| violation.line).collect()
    }

    #[test]
    fn reports_todo_markers() {
        let text = "//! A file.\n// TODO: more\nconst NAME: &str = \"TODO\"; // FIXME\n// TODOS are fine\n";
        assert_eq!(lines(&check_text("src/a.rs", text)), [2, 3]);
        assert_eq!(lines(&check_text("index.html", "<p>\n<!-- FIXME -->")), [2]);
        assert_eq!(lines(&check_text("a.scn", "# TODO")), [1]);
    }

    #[test]
    fn rules_depend_on_the_file_name() {
        assert_eq!(lines(&check_text("crates/a/src/a.rs", "fn a() {}\n")), [1]);
        assert_eq!(lines(&check_text("styles/a.css", "a { color: #fff }")), [1]);
        assert_eq!(lines(&check_text("crates/a/Cargo.toml", "[dependencies]\na = \"1\"")), [2]);
        assert_eq!(lines(&check_text("deny.toml", "[dependencies]\na = \"1\"")), [0; 0]);
    }

    #[test]
    fn ignored_folders_are_not_listed() {
        let folder = tempfile::tempdir().unwrap();
        for path in ["a/b.rs", "c.rs", "target/d.rs", "a/node_modules/e.js", ".ci/run"] {
            let path = folder.path().join(path);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, "").unwrap();
        }
        let paths: Vec<String> = paths_below(folder.path()).unwrap().into_iter().collect();
        assert_eq!(paths, [".ci/run", "a/b.rs", "c.rs"]);
    }

    #[cfg(unix)]
    #[test]
    fn reports_symlinks_outside_ignored_folders() {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path();
        std::fs::create_dir(root.join("a")).unwrap();
        std::fs::create_dir(root.join("node_modules")).unwrap();
        std::fs::write(root.join("a/file.css"), "").unwrap();
        for (link, target) in [
            ("a/link.css", "file.css"),
            ("dangling", "missing"),
            ("folder", "a"),
            ("node_modules/link", "../a"),
            ("target", "a"),
        ] {
            std::os::unix::fs::symlink(target, root.join(link)).unwrap();
        }
        let listing = list(root).unwrap();
        let reported: Vec<String> =
            check_symlinks(&listing.symlinks).into_iter().map(|violation| violation.path).collect();
        assert_eq!(reported, ["a/link.css", "dangling", "folder"]);
        assert_eq!(Vec::from_iter(listing.files), ["a/file.css"]);
    }

    #[test]
    fn a_violation_displays_its_location() {
        assert_eq!(Violation::new("a.rs", 3, "bad").to_string(), "a.rs:3: bad");
        assert_eq!(Violation::new("a.rs", 0, "bad").to_string(), "a.rs: bad");
    }
}
