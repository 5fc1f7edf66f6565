//! Translations: renders a [`Text`] as a sentence in the user's language.

pub mod args;

use crate::registry::{find_in_words, loaded_template};
use consistory_kernel::ProcessId;
use consistory_protocol_api::Registry;
use consistory_protocol_api::notation::duration_text;
use consistory_scene::{Arg, Text};
use consistory_words::Words;

pub use consistory_words::Table;

/// The translations of this crate, except those of the guide and of a node's view.
pub const WORDS: Words = include!(concat!(env!("OUT_DIR"), "/words.rs"));
/// The translations about history files.
pub const HISTORY_WORDS: Words = consistory_histories::WORDS;
/// The part of [`WORDS`] that the page needs before its tools have loaded.
pub const STARTUP_WORDS: Words = include!(concat!(env!("OUT_DIR"), "/startup_words.rs"));
/// The further part of [`WORDS`] that a single run needs for its link, its actions and its captions.
pub const RUN_WORDS: Words = include!(concat!(env!("OUT_DIR"), "/run_words.rs"));
/// The part of [`WORDS`] that a history's figure and verdicts need.
pub const ANALYSIS_WORDS: Words = include!(concat!(env!("OUT_DIR"), "/analysis.rs"));

/// A language of the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Language {
    /// English.
    #[default]
    English,
    /// Simplified Chinese.
    Chinese,
}

impl Language {
    /// Returns the BCP 47 language tag.
    pub fn tag(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::Chinese => "zh",
        }
    }
}

/// Returns the template of a key, with its `%{name}` placeholders, or `None` if neither this crate nor a protocol has it.
pub fn template(language: Language, key: &str) -> Option<&'static str> {
    let own = [WORDS, HISTORY_WORDS].iter().find_map(|words| words.template(language.tag(), key));
    own.or_else(|| loaded_template(language, key))
}

/// Returns the key of the rule that a mutant disables: the key of the mutant's description, followed by `.rule`.
pub fn rule_key(description: &str) -> Option<&'static str> {
    let is_rule = |key: &&str| key.strip_suffix(".rule") == Some(description);
    find_in_words(&|words| words.en.entries().map(|(key, _)| key).find(is_rule))
}

/// Returns the keys that all protocols share, and those of the first protocol.
pub(crate) fn shared_keys() -> impl Iterator<Item = &'static str> {
    Registry::installed().shared_english.entries().map(|(key, _)| key)
}

/// Renders a text, using `name` for process names. An unknown key is rendered as itself.
pub fn sentence(language: Language, text: &Text, name: &dyn Fn(ProcessId) -> String) -> String {
    sentence_with(language, &[], text, name)
}

/// Renders a text as [`sentence`] does, with the translations of further crates.
pub fn sentence_with(language: Language, more: &[Words], text: &Text, name: &dyn Fn(ProcessId) -> String) -> String {
    let found = |key: &str| more.iter().find_map(|words| words.template(language.tag(), key));
    render(&|key| found(key).or_else(|| template(language, key)), text, name)
}

/// Renders a text as [`sentence`] does, with only the templates that `template` finds.
pub fn render(
    template: &dyn Fn(&str) -> Option<&'static str>,
    text: &Text,
    name: &dyn Fn(ProcessId) -> String,
) -> String {
    let Some(found) = template(text.key) else { return text.key.to_owned() };
    fill(found, |placeholder| {
        Some(match text.arg(placeholder)? {
            Arg::Number(number) => number.to_string(),
            Arg::Process(id) => name(*id),
            Arg::Time(time) => duration_text(*time),
            Arg::Plain(plain) => plain.clone(),
            Arg::Word(key) => render(template, &Text::key(key), name),
            Arg::Text(text) => render(template, text, name),
        })
    })
}

/// Substitutes a template's placeholders. A placeholder without a value is replaced by its name.
pub fn fill(template: &str, value: impl Fn(&str) -> Option<String>) -> String {
    let mut filled = String::with_capacity(template.len());
    let mut rest = template;
    while let Some((before, after)) = rest.split_once("%{") {
        filled.push_str(before);
        let Some((placeholder, after)) = after.split_once('}') else { break };
        filled.push_str(value(placeholder).as_deref().unwrap_or(placeholder));
        rest = after;
    }
    filled.push_str(rest);
    filled
}

#[cfg(test)]
mod tests {
    use super::fill;

    #[test]
    fn placeholders_are_filled_in_any_order() {
        let value = |placeholder: &str| (placeholder == "a").then(|| "1".to_owned());
        assert_eq!(fill("%{a} and %{b}, %{a}", value), "1 and b, 1");
        assert_eq!(fill("100 %", value), "100 %");
    }
}
