//! Compiles `words.yml` files to Rust source, for use in build scripts.

use crate::{ENTRY_TERMINATOR, KEY_SEPARATOR};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fmt::{self, Write};
use std::path::{Path, PathBuf};

/// The translations of one key in a `words.yml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Templates {
    en: String,
    zh: String,
}

/// A words file could not be read or parsed, or the output could not be written.
#[derive(Debug)]
pub struct CompileError {
    kind: CompileErrorKind,
    file: PathBuf,
    reason: String,
}

/// The category of a [`CompileError`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CompileErrorKind {
    /// A words file is missing, inaccessible or not UTF-8.
    Read,
    /// A words file is malformed, lacks a translation or repeats a key.
    Invalid,
    /// The output could not be written.
    Write,
}

impl CompileError {
    fn new(kind: CompileErrorKind, file: impl Into<PathBuf>, reason: &dyn fmt::Display) -> Self {
        Self { kind, file: file.into(), reason: reason.to_string() }
    }
}

impl fmt::Display for CompileError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let remedy = match self.kind {
            CompileErrorKind::Read => "check that the file exists and is saved as UTF-8",
            CompileErrorKind::Invalid => "give each key an `en` and a `zh` text, once",
            CompileErrorKind::Write => "check that its folder exists and is writable",
        };
        write!(formatter, "{}: {}; {remedy}", self.file.display(), self.reason)
    }
}

impl std::error::Error for CompileError {}

/// Reads `files` and writes the Rust expression of their tables, a `consistory_words::Words`, to the file
/// `name` in the build script's `OUT_DIR`. Cargo reruns the script when one of the files changes.
pub fn compile(files: &[&str], name: &str) -> Result<(), CompileError> {
    compile_where(files, &Path::new(&std::env::var_os("OUT_DIR").unwrap_or_default()).join(name), &|_| true)
}

/// Compiles like [`compile`], but only the keys that `filter` accepts. This splits words into tables that load
/// separately.
pub fn compile_where(files: &[&str], out: &Path, filter: &dyn Fn(&str) -> bool) -> Result<(), CompileError> {
    let mut words: BTreeMap<String, Templates> = BTreeMap::new();
    for file in files {
        println!("cargo::rerun-if-changed={file}");
        let text =
            std::fs::read_to_string(file).map_err(|error| CompileError::new(CompileErrorKind::Read, file, &error))?;
        let read: BTreeMap<String, Templates> = serde_saphyr::from_str(&text)
            .map_err(|error| CompileError::new(CompileErrorKind::Invalid, file, &error))?;
        for (key, templates) in read {
            if words.insert(key.clone(), templates).is_some() {
                let reason = format!("the key {key} is defined in another file too");
                return Err(CompileError::new(CompileErrorKind::Invalid, file, &reason));
            }
        }
    }
    let mut source = String::from("consistory_words::Words {\n");
    for (language, select) in
        [("en", (|templates| &templates.en) as fn(&Templates) -> &String), ("zh", |templates| &templates.zh)]
    {
        let entry = |(key, templates): (&String, &Templates)| {
            format!("{key}{KEY_SEPARATOR}{}{ENTRY_TERMINATOR}", select(templates))
        };
        let table: String = words.iter().filter(|(key, _)| filter(key)).map(entry).collect();
        // Writing to a string cannot fail.
        let _ = writeln!(source, "    {language}: consistory_words::Table({table:?}),");
    }
    source.push_str("}\n");
    std::fs::write(out, source).map_err(|error| CompileError::new(CompileErrorKind::Write, out, &error))
}

#[cfg(test)]
mod tests {
    use super::{CompileError, CompileErrorKind, compile};

    #[test]
    fn the_message_names_the_file_and_the_fix() {
        let error = CompileError::new(CompileErrorKind::Invalid, "words.yml", &"missing field `zh`");
        assert_eq!(error.to_string(), "words.yml: missing field `zh`; give each key an `en` and a `zh` text, once");
    }

    #[test]
    fn each_failure_has_its_kind_and_remedy() {
        for (files, kind, remedy) in [
            (&["missing.yml"][..], CompileErrorKind::Read, "saved as UTF-8"),
            (&["Cargo.toml"], CompileErrorKind::Invalid, "text, once"),
            (&[], CompileErrorKind::Write, "is writable"),
        ] {
            let error = compile(files, "missing/words.rs").unwrap_err();
            assert_eq!(error.kind, kind);
            assert!(error.to_string().ends_with(remedy), "{error}");
        }
    }
}
