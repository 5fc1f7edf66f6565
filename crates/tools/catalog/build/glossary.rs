//! Compiles `glossary/*.yml`, in which each key is the id of a term.

use crate::{Result, SEPARATOR, folders};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;

/// The terms, by id.
pub(crate) type Glossary = BTreeMap<String, Term>;

/// A term. If it has the id of a protocol, its names also find that protocol and its scenarios.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Term {
    /// The address of a run at the moment that shows the term.
    run: String,
    /// The protocols in whose texts the term is linked, if its name means something else in others.
    #[serde(default)]
    only: Vec<String>,
    en: Translation,
    zh: Translation,
    /// Products and related phrases in either language. They find the term in a search, but are not linked to it in a text.
    #[serde(default)]
    keywords: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Translation {
    /// The name, followed by its synonyms, abbreviations and other spellings.
    names: Vec<String>,
    definition: String,
}

pub(crate) fn read() -> Result<Glossary> {
    let mut glossary = Glossary::new();
    for file in folders::files(Path::new("glossary"), "yml")? {
        for (id, term) in folders::read_yaml::<Glossary>(&file)? {
            if glossary.insert(id.clone(), term).is_some() {
                return Err(format!("{}: {id} is defined in another file too; remove one", file.display()).into());
            }
        }
    }
    Ok(glossary)
}

/// Returns a Rust expression with the terms of one language.
pub(crate) fn compile(glossary: &Glossary, language: &str) -> Result<String> {
    let mut code = String::from("&[\n");
    for (id, Term { run, only, en, zh, .. }) in glossary {
        let Translation { names, definition } = if language == "zh" { zh } else { en };
        let (name, aliases) = names.split_first().ok_or_else(|| format!("glossary: give {id} a name in {language}"))?;
        let aliases = aliases.join(SEPARATOR);
        write!(code, "Term {{ id: {id:?}, name: {name:?}, definition: {definition:?}, ")?;
        writeln!(code, "address: {run:?}, aliases: {aliases:?}, only: {:?} }},", only.join(SEPARATOR))?;
    }
    Ok(code + "]\n")
}

/// Returns a Rust expression with the keywords of each term.
pub(crate) fn compile_keywords(glossary: &Glossary) -> String {
    format!("&{:?}\n", glossary.values().map(|term| term.keywords.join(SEPARATOR)).collect::<Vec<_>>())
}
