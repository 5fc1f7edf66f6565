//! Checks the translations of the texts that describe a protocol. The checks of transcripts and diagrams cover the
//! texts that appear in its runs.

use crate::figures::LANGUAGES;
use crate::suite::Suite;
use consistory_kernel::ParameterKind;
use consistory_protocol_api::AnySpec;
use consistory_protocol_api::message_style::legend;
use consistory_session::scenarios_of;
use consistory_session::words::{Language, template};
use std::collections::BTreeSet;

/// Checks each translation key of a protocol. It must have a text in both languages, and both texts must have the same
/// placeholders. The simulator must not define the same key, because its text would hide the protocol's.
pub fn translations_are_complete(suite: &Suite) -> Vec<String> {
    let spec = suite.spec;
    let mut defects: Vec<String> = declared_keys(spec).into_iter().filter_map(untranslated).collect();
    // Besides its description (`says`), each mutant has a text for the rule that it disables.
    defects.extend(spec.mutants.iter().filter_map(|mutant| untranslated(&format!("{}.rule", mutant.says))));
    for table in spec.words {
        for ((key, english), (_, chinese)) in table.en.entries().zip(table.zh.entries()) {
            if placeholders(english) != placeholders(chinese) {
                defects.push(format!("give both texts of `{key}` in words.yml the same placeholders"));
            }
            let is_hidden_by_simulator = template(Language::English, key) != Some(english);
            if is_hidden_by_simulator {
                defects.push(format!("the simulator has another text for `{key}`; choose another key or protocol id"));
            }
        }
    }
    defects
}

/// Returns a defect if a key has no text in some language.
pub(super) fn untranslated(key: &str) -> Option<String> {
    let is_missing = |language| template(language, key).is_none_or(|text| text.trim().is_empty());
    LANGUAGES.into_iter().any(is_missing).then(|| format!("give `{key}` an `en` and a `zh` text in words.yml"))
}

/// Returns the translation keys that a protocol's spec refers to. The field `says` is the key of a description.
/// The field `beyond` is the key of a caveat, which says when a property fails by design.
fn declared_keys(spec: &AnySpec) -> BTreeSet<&'static str> {
    let mut keys = BTreeSet::from([spec.title, spec.summary]);
    for parameter in spec.parameters() {
        keys.insert(parameter.label);
        if let ParameterKind::Choice(choices) = parameter.kind {
            keys.extend(choices.iter().map(|choice| choice.label));
        }
    }
    for property in spec.properties {
        keys.extend([property.name, property.says]);
        keys.extend(property.beyond);
    }
    keys.extend(spec.mutants.iter().map(|mutant| mutant.says));
    keys.extend(legend(spec).iter().flat_map(|entry| [entry.name.key, entry.says.key]));
    keys.extend(spec.instruments().message_field_keys());
    keys.extend(scenarios_of(spec.id).flat_map(|item| [item.title.key, item.summary.key, item.hint.key]));
    keys
}

/// Returns the name in each `%{name}` of a template.
fn placeholders(template: &str) -> BTreeSet<&str> {
    template.split("%{").skip(1).filter_map(|rest| rest.split_once('}')).map(|(name, _)| name).collect()
}
