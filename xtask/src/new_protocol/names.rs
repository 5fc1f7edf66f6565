//! Validates protocol names. A name is used as a folder, a Rust module, a word key prefix and a part of URLs.

use std::path::Path;

use anyhow::{Result, bail, ensure};

use super::{FAMILIES_FOLDER, TEMPLATE};
use crate::repository::read_text;
use crate::tidy;

/// The placeholder name that the template uses.
const TEMPLATE_ID: &str = "newcomer";
const TEMPLATE_TYPE: &str = "Newcomer";

const LENGTH_MAX: usize = 24;

/// Names that a module cannot have: Rust's keywords, its reserved words, and the built-in crates.
const RESERVED: [&str; 54] = [
    "abstract", "alloc", "as", "async", "await", "become", "box", "break", "const", "continue", "core", "crate", "do",
    "dyn", "else", "enum", "extern", "false", "final", "fn", "for", "gen", "if", "impl", "in", "let", "loop", "macro",
    "match", "mod", "move", "mut", "override", "priv", "pub", "ref", "return", "self", "static", "std", "struct",
    "super", "trait", "true", "try", "type", "typeof", "unsafe", "unsized", "use", "virtual", "where", "while",
    "yield",
];

/// A syntactically valid protocol name.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Name(String);

impl Name {
    /// Parses a name given on the command line.
    pub(super) fn parse(input: &str) -> Result<Self> {
        let is_allowed = |ch: char| ch.is_ascii_lowercase() || ch.is_ascii_digit();
        let is_word = |word: &str| !word.is_empty() && word.chars().all(is_allowed);
        ensure!(
            input.starts_with(|first: char| first.is_ascii_lowercase()) && input.split('_').all(is_word),
            "invalid protocol name `{input}`: use lowercase letters and digits, starting with a letter, with single \
             underscores between words, such as two_phase_commit"
        );
        ensure!(
            input.len() <= LENGTH_MAX,
            "invalid protocol name `{input}`: it has {} characters; the maximum is {LENGTH_MAX}",
            input.len()
        );
        ensure!(!RESERVED.contains(&input), "invalid protocol name `{input}`: it is reserved in Rust; choose another");
        Ok(Self(input.to_owned()))
    }

    /// Returns the folder and module name: `two_phase_commit`.
    pub(super) fn module(&self) -> &str {
        &self.0
    }

    /// Returns the protocol id, which is also the prefix of its word keys: `two-phase-commit`.
    pub(super) fn id(&self) -> String {
        self.0.replace('_', "-")
    }

    /// Returns the type name: `TwoPhaseCommit`.
    fn type_name(&self) -> String {
        let capitalised = |word: &str| {
            let (first, rest) = word.split_at(1);
            first.to_ascii_uppercase() + rest
        };
        self.0.split('_').map(capitalised).collect()
    }

    /// Replaces the template's placeholder names in `text` with this name.
    pub(super) fn substitute(&self, text: &str) -> String {
        text.replace(TEMPLATE_TYPE, &self.type_name()).replace(TEMPLATE_ID, &self.id())
    }

    /// Fails if the name conflicts with a module or word key under `root`, or with a module or type of the template.
    pub(super) fn ensure_unused(&self, root: &Path, template: &[(String, String)]) -> Result<()> {
        let id = self.module();
        let families = tidy::paths_below(&root.join(FAMILIES_FOLDER))?;
        let blocks = tidy::paths_below(&root.join("crates/protocols/api/src"))?;
        // Protocol ids are unique across families, and a family's name is taken too.
        let has_module =
            |name: &str| families.iter().chain(&blocks).any(|path| path.split('/').take(3).any(|part| part == name));
        ensure!(!has_module(id), "invalid protocol name `{id}`: it already exists in crates/protocols; choose another");
        let is_module = id == TEMPLATE_ID || has_module(&format!("{id}.rs"));
        let mut code = template.iter().filter(|(path, _)| Path::new(path).extension().is_some_and(|end| end == "rs"));
        let is_in_template = code.any(|(path, text)| *path == format!("{id}.rs") || has_word(text, &self.type_name()));
        if is_module || is_in_template {
            bail!("invalid protocol name `{id}`: it conflicts with a module or type; choose another");
        }
        let paths = tidy::paths_below(root)?;
        for path in paths.iter().filter(|path| !path.starts_with(TEMPLATE)).filter(|path| path.ends_with("words.yml")) {
            let text = read_text(&root.join(path))?;
            let prefix = format!("{}.", self.id());
            ensure!(
                !text.lines().any(|line| line.starts_with(&prefix)),
                "invalid protocol name `{id}`: keys in {path} already start with `{prefix}`; choose another"
            );
        }
        Ok(())
    }
}

/// Returns whether `text` contains `word` as a whole word.
fn has_word(text: &str, word: &str) -> bool {
    text.split(|ch: char| !ch.is_alphanumeric() && ch != '_').any(|found| found == word)
}
