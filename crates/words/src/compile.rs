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
    file: PathBuf,
    reason: String,
}

impl fmt::Display for CompileError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}; give each key an `en` and a `zh` text, once", self.file.display(), self.reason)
    }
}

impl std::error::Error for CompileError {}

/// Reads `files` and writes the Rust expression of their tables, a `consistory_words::Words`, to `out`.
/// Cargo reruns the build script when one of the files changes.
pub fn compile(files: &[&str], out: &Path) -> Result<(), CompileError> {
    compile_where(files, out, &|_| true)
}

/// Compiles like [`compile`], but only the keys that `filter` accepts. This splits words into tables that load
/// separately.
pub fn compile_where(files: &[&str], out: &Path, filter: &dyn Fn(&str) -> bool) -> Result<(), CompileError> {
    let mut words: BTreeMap<String, Templates> = BTreeMap::new();
    for file in files {
        println!("cargo::rerun-if-changed={file}");
        let compile_error = |reason: String| CompileError { file: PathBuf::from(file), reason };
        let text = std::fs::read_to_string(file).map_err(|error| compile_error(error.to_string()))?;
        let read: BTreeMap<String, Templates> =
            serde_saphyr::from_str(&text).map_err(|error| compile_error(error.to_string()))?;
        for (key, templates) in read {
            if words.insert(key.clone(), templates).is_some() {
                return Err(compile_error(format!("the key {key} is defined in another file too")));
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
    std::fs::write(out, source).map_err(|error| CompileError { file: out.to_owned(), reason: error.to_string() })
}

#[cfg(test)]
mod tests {
    use super::CompileError;

    #[test]
    fn the_message_names_the_file_and_the_fix() {
        let error = CompileError { file: "words.yml".into(), reason: "missing field `zh`".to_owned() };
        assert_eq!(error.to_string(), "words.yml: missing field `zh`; give each key an `en` and a `zh` text, once");
    }
}
