//! Checks that the paths that `ARCHITECTURE.md` mentions exist.

use std::collections::BTreeSet;

use super::{IGNORED_FOLDERS, TEXT_EXTENSIONS, Violation, check_each_line, extension};

pub(super) const PATH: &str = "ARCHITECTURE.md";

/// Checks the document against the repository's file paths.
pub(super) fn check(text: &str, paths: &BTreeSet<String>) -> Vec<Violation> {
    check_each_line(PATH, text, |line| {
        // Every second segment is between backticks.
        let names = line.split('`').skip(1).step_by(2).filter(|name| looks_like_a_path(name, paths));
        names.filter(|name| !exists(name, paths)).map(|name| format!("`{name}` does not exist"))
    })
}

/// Returns whether `name` ends with a slash, has a known file extension, or starts with a top-level folder.
fn looks_like_a_path(name: &str, paths: &BTreeSet<String>) -> bool {
    let has_only_path_chars = name.chars().all(|ch| ch.is_alphanumeric() || "-_./".contains(ch));
    let first = name.split('/').next().unwrap_or(name);
    if name.is_empty() || !has_only_path_chars || name.starts_with('/') || IGNORED_FOLDERS.contains(&first) {
        return false;
    }
    let is_file_name = TEXT_EXTENSIONS.contains(&extension(name)) || extension(name) == "md";
    let is_in_top_level_folder = name.contains('/') && paths.iter().any(|path| path.starts_with(&format!("{first}/")));
    name.ends_with('/') || is_file_name || is_in_top_level_folder
}

/// Returns whether the path of a file or folder equals `name` or ends with it, as with `raft/node.rs` or `node.rs`.
fn exists(name: &str, paths: &BTreeSet<String>) -> bool {
    let name = name.trim_end_matches('/');
    let with_slashes = format!("/{name}/");
    paths.iter().any(|path| format!("/{path}/").contains(&with_slashes))
}

#[cfg(test)]
mod tests {
    use super::super::tests::lines;
    use super::*;

    fn check_lines(text: &str, expect: &[usize]) {
        let paths = ["src/main.rs", "crates/protocols/consensus/src/raft/node.rs", ".ci/run", "Trunk.toml"];
        let paths = paths.map(str::to_owned).into();
        assert_eq!(lines(&check(text, &paths)), expect, "{text}");
    }

    #[test]
    fn accepts_existing_paths() {
        check_lines("`src/`, `src/main.rs`, `raft/node.rs`, `node.rs`, `.ci/run`, `crates/protocols`", &[]);
    }

    #[test]
    fn reports_missing_paths() {
        check_lines("`src/gone.rs`\n\n`gone/` and `view.rs`", &[1, 3, 3]);
        check_lines("`crates/gone`\n`Gone.toml`", &[1, 2]);
    }

    #[test]
    fn other_words_in_backticks_are_not_paths() {
        check_lines("`raft/split-vote` `?embed=1` `#/s/x` `dyn Session` `scenarios/*.scn` `dist/` `cx.now()` ``", &[]);
        check_lines("gone/ and src/gone.rs without backticks", &[]);
    }
}
