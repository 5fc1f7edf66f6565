//! Compiles `questions.yml` and `tools.yml`, each of which is a list of cards.

use crate::{Result, SEPARATOR, folders};
use serde::Deserialize;
use std::fmt::Write;
use std::path::Path;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Card {
    id: String,
    address: String,
    source: Option<String>,
    en: Translation,
    zh: Translation,
    /// Related phrases in either language, which find the card in a search.
    #[serde(default)]
    keywords: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Translation {
    title: String,
    summary: String,
}

/// Returns a Rust expression with the cards of a file.
pub(crate) fn compile(file: &str) -> Result<String> {
    let mut code = String::from("&[\n");
    for Card { id, address, source, en, zh, keywords } in folders::read_yaml::<Vec<Card>>(Path::new(file))? {
        write!(code, "Card {{ id: {id:?}, address: {address:?}, source: {source:?}, ")?;
        write!(code, "titles: {:?}, summaries: {:?}, ", [en.title, zh.title], [en.summary, zh.summary])?;
        writeln!(code, "keywords: {:?} }},", keywords.join(SEPARATOR))?;
    }
    Ok(code + "]\n")
}
