//! Collects the parameters from the `words.yml` files, because the protocols' own lists would link their code.
//!
//! A label has the key `parameter.NAME` or `PREFIX.parameter.NAME`, and the labels of its choices are below that key or below
//! `PREFIX.NAME`. The crate's tests compare the result with the protocols' lists.

use crate::folders::{self, Folder};
use crate::{Result, SEPARATOR};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;

/// The translations of one key.
#[derive(Deserialize)]
struct Label {
    en: String,
    zh: String,
}

type Words = BTreeMap<String, Label>;

struct Scenario<'a> {
    protocol: &'a Folder,
    name: String,
    /// The names of the parameters that it sets.
    settings: Vec<String>,
}

/// Returns a Rust expression with all parameters. One that several protocols share is listed once.
pub(crate) fn compile(protocols: &[Folder]) -> Result<String> {
    let sources = folders::sources()?;
    let scenarios = scenarios(protocols, &sources)?;
    // Each folder with translations, and the folder of the protocols that can use them.
    let mut scopes = Vec::new();
    for family in folders::families()? {
        for folder in folders::entries(&family)?.into_iter().filter(|path| path.join("words.yml").is_file()) {
            let is_protocol = protocols.iter().any(|protocol| protocol.path == folder);
            scopes.push((folder.clone(), if is_protocol { folder } else { family.clone() }));
        }
    }
    scopes.sort();
    // The empty path is a prefix of every folder, so all protocols can use the API's translations.
    scopes.insert(0, (folders::api()?, std::path::PathBuf::new()));
    let mut code = String::from("&[\n");
    for (folder, scope) in scopes {
        let words: Words = folders::read_yaml(&folder.join("words.yml"))?;
        let candidates = || scenarios.iter().filter(|scenario| scenario.protocol.path.starts_with(&scope));
        for (key, Label { en, zh }) in &words {
            let [.., "parameter", name] = key.split('.').collect::<Vec<_>>()[..] else { continue };
            let example = candidates().find(|scenario| scenario.settings.iter().any(|setting| setting == name));
            let example = example.or_else(|| candidates().next()).ok_or_else(|| format!("{key} has no scenario"))?;
            let scenario = format!("{}/{}", example.protocol.id, example.name);
            let choices = choices(&words, key);
            write!(code, "Parameter {{ name: {name:?}, labels: [{en:?}, {zh:?}], ")?;
            writeln!(code, "choices: {choices:?}, scenario: {scenario:?} }},")?;
        }
    }
    Ok(code + "]\n")
}

/// Returns the labels of a parameter's choices, in both languages.
fn choices(words: &Words, parameter: &str) -> String {
    let parents = [parameter.to_owned(), parameter.replace(".parameter.", ".")];
    let is_choice = |key: &str| {
        // A scenario can have the same name as a parameter.
        let parts = key.rsplit_once('.').filter(|(_, last)| !["title", "summary", "hint"].contains(last));
        parts.is_some_and(|(parent, _)| parents.iter().any(|one| one == parent))
    };
    // A text with a placeholder or a full stop is a sentence about something else of the same name.
    let is_label = |text: &str| !text.contains('%') && !text.ends_with('.');
    let labels = words.iter().filter(|(key, label)| is_choice(key) && is_label(&label.en));
    labels.flat_map(|(_, label)| [label.en.as_str(), label.zh.as_str()]).collect::<Vec<_>>().join(SEPARATOR)
}

/// Returns all scenarios in teaching order, which is that of the lines of the protocol list.
fn scenarios<'a>(protocols: &'a [Folder], sources: &Path) -> Result<Vec<Scenario<'a>>> {
    let registry = folders::read(&sources.join("protocol_list.rs"))?;
    let registered = registry.lines().map(|line| folders::id_of(line.trim()));
    let mut scenarios = Vec::new();
    for protocol in registered.filter_map(|id| protocols.iter().find(|protocol| protocol.id == id)) {
        for file in folders::files(&protocol.path.join("scenarios"), "scn")? {
            let stem = file.file_stem().unwrap_or_default().to_string_lossy();
            let name = stem.split_once('-').filter(|(number, _)| number.parse::<u32>().is_ok());
            let name = name.map_or(&*stem, |(_, name)| name).to_owned();
            let text = folders::read(&file)?;
            let pairs = text.lines().filter_map(|line| line.strip_prefix("set ")).flat_map(str::split_whitespace);
            let settings = pairs.filter_map(|pair| pair.split_once('=')).map(|(name, _)| name.to_owned()).collect();
            scenarios.push(Scenario { protocol, name, settings });
        }
    }
    Ok(scenarios)
}
