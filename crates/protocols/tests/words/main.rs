//! Checks the translations: every key is defined once, in both languages and with the same placeholders; every key is
//! used; and every used key is defined.

mod chinese;

use consistory_kernel::{Choice, ParameterKind};
use consistory_protocol_api::{AnyParameter, AnySpec};
use consistory_protocols::words;
use consistory_protocols::{IDS, SPECS};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::iter::once;
use std::path::{Path, PathBuf};

/// The languages of the page.
const LANGUAGES: [&str; 2] = ["en", "zh"];

/// The key prefixes of the core crates, besides the protocol ids. The page has its own keys.
const PREFIXES: [&str; 12] = [
    "crdt.",
    "dht.",
    "detection.",
    "consensus.",
    "transaction.",
    "kernel.",
    "feed.",
    "edit.",
    "message.",
    "kv.",
    "parameter.",
    "why.",
];

/// The folders below `crates` whose sources use these keys.
const SOURCES: [&str; 4] = ["simulator/kernel/src", "simulator/scene/src", PROTOCOLS, SESSION];

/// The folder that holds the protocols' texts.
const PROTOCOLS: &str = "protocols";

/// The folder that holds the texts of a session.
const SESSION: &str = "simulator/session/src";

/// The key suffixes that every scenario defines.
const SCENARIO_SUFFIXES: [&str; 3] = ["title", "summary", "hint"];

/// The translations in a file, by key and language.
type Words = BTreeMap<String, BTreeMap<String, String>>;

/// File paths with their contents.
type Named<T> = Vec<(String, T)>;

/// Parses a `words.yml`. A duplicate key is an error.
fn parse(text: &str) -> Result<Words, String> {
    serde_saphyr::from_str(text).map_err(|error| error.to_string())
}

/// Returns the keys that lack a language or have an unknown one.
fn untranslated(words: &Words) -> Vec<String> {
    let complete = |texts: &BTreeMap<String, String>| {
        texts.keys().eq(LANGUAGES) && texts.values().all(|text| !text.trim().is_empty())
    };
    words.iter().filter(|(_, texts)| !complete(texts)).map(|(key, _)| key.clone()).collect()
}

/// Returns the `%{name}` placeholders of a template, or an error if one is unclosed or has an invalid name.
fn placeholders(template: &str) -> Result<BTreeSet<&str>, String> {
    let named = |rest: &'static str| format!("{rest}: {template}");
    let mut placeholders = BTreeSet::new();
    for after in template.split('%').skip(1) {
        let placeholder = after.strip_prefix('{').and_then(|rest| rest.split_once('}'));
        let (placeholder, _) = placeholder.ok_or_else(|| named("a % that opens no placeholder"))?;
        if placeholder.is_empty() || !placeholder.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_') {
            return Err(named("a placeholder with an invalid name"));
        }
        placeholders.insert(placeholder);
    }
    Ok(placeholders)
}

/// Returns the keys whose placeholders are malformed or differ between languages.
fn mismatched(words: &Words) -> Vec<String> {
    let mismatched = |texts: &BTreeMap<String, String>| {
        let placeholders: BTreeSet<_> = texts.values().map(|text| placeholders(text)).collect();
        placeholders.len() > 1 || placeholders.iter().any(Result::is_err)
    };
    words.iter().filter(|(_, texts)| mismatched(texts)).map(|(key, _)| key.clone()).collect()
}

/// Returns the keys that more than one file defines, with those files.
fn repeated(files: &Named<Words>) -> Vec<String> {
    let mut definitions: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (path, words) in files {
        for key in words.keys() {
            definitions.entry(key).or_default().push(path);
        }
    }
    let repeated = definitions.into_iter().filter(|(_, paths)| paths.len() > 1);
    repeated.map(|(key, paths)| format!("{key} in {}", paths.join(", "))).collect()
}

/// Returns the string literals that could be keys: lowercase letters, digits, `_`, `-` and inner dots.
fn literals(source: &str) -> BTreeSet<&str> {
    let is_key = |text: &str| {
        let part = |part: &str| {
            let plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'_' || byte == b'-';
            !part.is_empty() && part.bytes().all(plain)
        };
        // Transcripts print keys, so an error's key ends in the name that its system gives it.
        let (prefix, error) = text.split_once(".error.").unwrap_or((text, "none"));
        prefix.split('.').chain(error.to_ascii_lowercase().split('.')).all(part)
    };
    // Try every quotation mark as the start of a literal, because comments and escapes break the pairing.
    let quoted = source.match_indices('"').filter_map(|(start, _)| source[start + 1..].split('"').next());
    quoted.filter(|text| is_key(text)).collect()
}

/// Returns whether a literal starts with a known key prefix.
fn has_prefix(literal: &str) -> bool {
    let has_protocol_prefix = |id: &&str| literal.strip_prefix(*id).is_some_and(|rest| rest.starts_with('.'));
    PREFIXES.iter().any(|prefix| literal.starts_with(prefix)) || IDS.iter().any(has_protocol_prefix)
}

/// Returns the keys that a scenario uses: its title, summary and hint, and those of its `say` statements.
fn scenario_keys(protocol: &str, file: &str, text: &str) -> BTreeSet<String> {
    let stem = file.strip_suffix(".scn").unwrap_or(file);
    let number = stem.split_once('-').filter(|(number, _)| number.bytes().all(|byte| byte.is_ascii_digit()));
    let name = number.map_or(stem, |(_, name)| name);
    let mut keys: BTreeSet<String> = SCENARIO_SUFFIXES.iter().map(|part| format!("{protocol}.{name}.{part}")).collect();
    for line in text.lines().take_while(|line| line.trim() != "----") {
        let directive = line.split('#').next().unwrap_or_default();
        let words: Vec<&str> = directive.split_whitespace().collect();
        let narrated = words.windows(2).filter(|pair| pair[0] == "say").map(|pair| pair[1].to_owned());
        keys.extend(narrated);
    }
    keys
}

/// Returns the keys that no source file or scenario uses.
fn unused(words: &Words, literals: &BTreeSet<&str>, scenario_keys: &BTreeSet<String>) -> Vec<String> {
    // The purpose of a rule is found by the key of the rule's sentence.
    let used =
        |key: &str| literals.contains(key.strip_suffix(".purpose").unwrap_or(key)) || scenario_keys.contains(key);
    words.keys().filter(|key| !used(key)).cloned().collect()
}

/// Returns the keys that a source file or scenario uses but no file defines.
fn undefined(words: &Words, literals: &BTreeSet<&str>, scenario_keys: &BTreeSet<String>) -> Vec<String> {
    let named = literals.iter().copied().filter(|literal| has_prefix(literal));
    let named: BTreeSet<&str> = named.chain(scenario_keys.iter().map(String::as_str)).collect();
    named.into_iter().filter(|key| !words.contains_key(*key)).map(str::to_owned).collect()
}

/// Returns the scenario keys that have placeholders, which nothing would fill. A caption gets values from its `say`.
fn unfillable(words: &Words, scenario_keys: &BTreeSet<String>) -> Vec<String> {
    let has_placeholder =
        |key: &&String| words.get(*key).is_some_and(|texts| texts.values().any(|text| text.contains("%{")));
    scenario_keys.iter().filter(|key| !key.contains(".say.")).filter(has_placeholder).cloned().collect()
}

/// Returns the key of the rule that a mutant disables.
fn rule_key(description: &str) -> Option<&'static str> {
    let mut keys = tables().flat_map(|words| words.en.entries()).map(|(key, _)| key);
    keys.find(|key| key.strip_suffix(".rule") == Some(description))
}

fn tables() -> impl Iterator<Item = &'static consistory_protocol_api::Words> {
    [&words::WORDS, &words::EXPLANATIONS, &words::GALLERY].into_iter().chain(SPECS.iter().flat_map(|spec| spec.words))
}

/// Looks a key up in all compiled tables.
fn template(language: &str, key: &str) -> Option<&'static str> {
    tables().find_map(|words| words.template(language, key))
}

fn crates() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// Returns the files below `folder` whose names end with `suffix`, sorted by their path relative to `crates`.
/// Folders with invented keys are left out.
fn files(folder: &Path, suffix: &str) -> Named<String> {
    let mut found = Vec::new();
    let mut folders = vec![folder.to_owned()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("a folder of the repository") {
            let path = entry.expect("a readable folder").path();
            if ["template", "derive", "examples"].iter().any(|name| path.ends_with(name)) {
                continue;
            }
            if path.is_dir() {
                folders.push(path);
            } else if path.to_string_lossy().ends_with(suffix) {
                let name = path.strip_prefix(crates()).unwrap_or(&path).to_string_lossy().into_owned();
                found.push((name, fs::read_to_string(&path).expect("a text file")));
            }
        }
    }
    found.sort();
    found
}

/// Returns the parsed translation files of a folder below `crates`.
fn word_files(name: &str) -> Named<Words> {
    let read = |(path, text): (String, String)| match parse(&text) {
        Ok(words) => (path, words),
        Err(error) => panic!("{path}: {error}"),
    };
    files(&crates().join(name), "words.yml").into_iter().map(read).collect()
}

fn all_words() -> Words {
    word_files(PROTOCOLS).into_iter().flat_map(|(_, words)| words).collect()
}

fn words_of_crates_and_page() -> impl Iterator<Item = (String, BTreeMap<String, String>)> {
    let found = [crates(), crates().join("../src")].into_iter().flat_map(|folder| files(&folder, "words.yml"));
    found.flat_map(|(path, text)| parse(&text).unwrap_or_else(|error| panic!("{path}: {error}")))
}

fn sources() -> String {
    let sources = SOURCES.iter().flat_map(|name| files(&crates().join(name), ".rs"));
    let is_test = |path: &str| Path::new(path).iter().any(|part| part == "tests");
    sources.filter(|(path, _)| !is_test(path)).map(|(_, text)| text + "\n").collect()
}

/// Returns the keys in a protocol's metadata: its title, summary, parameters, choices, messages, properties and mutants.
fn metadata_keys(spec: &AnySpec) -> Vec<&'static str> {
    let choice_key = |choice: &Choice| choice.label;
    let parameter_keys = |parameter: &AnyParameter| {
        let choices: &[Choice] = if let ParameterKind::Choice(choices) = parameter.kind { choices } else { &[] };
        choices.iter().map(choice_key).chain([parameter.label])
    };
    let property_keys = spec.properties.iter().flat_map(|property| [property.name, property.says]);
    let mutant_keys = spec.mutants.iter().flat_map(|mutant| once(mutant.says).chain(rule_key(mutant.says)));
    spec.parameters()
        .iter()
        .flat_map(parameter_keys)
        .chain(spec.messages.iter().map(|style| style.says))
        .chain(spec.instruments().message_field_keys().iter().copied())
        .chain(property_keys)
        .chain(mutant_keys)
        .chain([spec.title, spec.summary])
        .collect()
}

/// Returns the keys that appear in no string literal: those of scenarios and metadata.
fn indirect_keys() -> BTreeSet<String> {
    let rows = SPECS.iter().flat_map(|spec| metadata_keys(spec));
    let mut keys: BTreeSet<String> = rows.map(str::to_owned).collect();
    for (path, text) in files(&crates().join(PROTOCOLS), ".scn") {
        // The runs in `coverage` are not shown to users.
        let [.., folder, "scenarios", file] = path.split(['/', '\\']).collect::<Vec<_>>()[..] else { continue };
        keys.extend(scenario_keys(&folder.replace('_', "-"), file, &text));
    }
    keys
}

#[test]
fn every_key_has_every_language() {
    assert_eq!(untranslated(&all_words()), [""; 0]);
}

#[test]
fn all_languages_have_the_same_placeholders() {
    assert_eq!(mismatched(&all_words()), [""; 0]);
}

#[test]
fn no_key_is_defined_twice() {
    let files: Named<_> = [PROTOCOLS, SESSION].into_iter().flat_map(word_files).collect();
    assert_eq!(repeated(&files), [""; 0]);
}

#[test]
fn every_key_is_used() {
    assert_eq!(unused(&all_words(), &literals(&sources()), &indirect_keys()), [""; 0]);
}

#[test]
fn every_key_that_is_used_is_defined() {
    // The session defines the keys that its own sources use.
    let session_words = word_files(SESSION).into_iter().flat_map(|(_, words)| words);
    let words = all_words().into_iter().chain(session_words).collect();
    assert_eq!(undefined(&words, &literals(&sources()), &indirect_keys()), [""; 0]);
}

/// A native build links all translation tables, but the page downloads only those of the protocol that it shows.
#[test]
fn a_protocol_uses_no_key_that_only_another_downloads() {
    let has = |spec: &AnySpec, key: &str| spec.words.iter().any(|words| words.template("en", key).is_some());
    let mut foreign = Vec::new();
    for (path, text) in files(&crates().join(PROTOCOLS), ".rs") {
        // The protocol's folder is the part of the path that follows `src`.
        let folder = path.split(['/', '\\']).rev().take_while(|part| *part != "src").last().unwrap_or_default();
        let Some(spec) = SPECS.iter().find(|spec| spec.id == folder.replace('_', "-")) else { continue };
        let is_foreign = |key: &&str| !has(spec, key) && SPECS.iter().any(|other| has(other, key));
        foreign.extend(literals(&text).into_iter().filter(is_foreign).map(|key| format!("{path}: {key}")));
    }
    assert_eq!(foreign, [""; 0]);
}

#[test]
fn the_course_defines_exactly_the_keys_that_it_uses() {
    let folders = ["tools/course/src", "tools/grading/src", "tools/programs/src", "../src/course", "../src/code"]
        .map(|folder| crates().join(folder));
    let read = |suffix| folders.iter().flat_map(move |folder| files(folder, suffix)).map(|(_, text)| text);
    let words: Words = read("words.yml").flat_map(|text| parse(&text).expect("a well-formed file")).collect();
    assert_eq!([untranslated(&words), mismatched(&words)], [[""; 0]; 2]);
    let sources: String = read(".rs").collect();
    let is_own = |key: &&str| {
        ["course.", "exercise.", "game.", "grading.", "imported.", "log-page.", "program.", "reported.", "workspace."]
            .iter()
            .any(|prefix| key.starts_with(prefix))
    };
    let used: BTreeSet<&str> = literals(&sources).into_iter().filter(is_own).collect();
    let defined: BTreeSet<&str> = words.keys().map(String::as_str).collect();
    // The keys of the programming challenges and of Raft's rules are composed, and tested with them.
    let differing = used
        .symmetric_difference(&defined)
        .filter(|key| !key.starts_with("program.challenge.") && !key.starts_with("reported.rule."));
    assert_eq!(differing.collect::<Vec<_>>(), [&""; 0]);
}

#[test]
fn every_mutant_states_the_rule_that_it_disables() {
    for mutant in SPECS.iter().flat_map(|spec| spec.mutants) {
        let key = rule_key(mutant.says).unwrap_or_else(|| panic!("{}.rule is not defined", mutant.says));
        for language in LANGUAGES {
            assert_ne!(template(language, key), template(language, mutant.says), "{key}");
            assert!(words::WORDS.template(language, key).is_none(), "{key} is in the first load");
        }
    }
}

#[test]
fn the_template_states_the_rule_of_its_mutant() {
    let words = parse(include_str!("../../template/words.yml")).expect("a well-formed file");
    let mut descriptions =
        words.keys().filter(|key| key.contains(".mutant.") && key.split('.').count() == 3).peekable();
    assert!(descriptions.peek().is_some());
    assert!(descriptions.all(|key| words.contains_key(&format!("{key}.rule"))));
}

#[test]
fn scenario_texts_other_than_captions_have_no_placeholders() {
    assert_eq!(unfillable(&all_words(), &indirect_keys()), [""; 0]);
}

/// A key may be a prefix of another key. The compiled tables must match the files.
#[test]
fn every_key_resolves_in_every_language() {
    for (key, texts) in all_words() {
        for (language, text) in texts {
            assert_eq!(template(&language, &key), Some(text.as_str()), "{key} in {language}");
        }
    }
    assert_eq!(template("zh", "edit.crash"), Some("%{node} 崩溃"));
    assert_eq!(template("zh", "edit.crash.lose_disk"), Some("%{node} 崩溃并丢失磁盘"));
    assert_eq!(template("zh", "edit"), None);
    assert_eq!(template("en", "raft.no_such_key"), None);
}

mod samples {
    //! Tests that each check rejects a faulty sample.

    use super::{
        BTreeSet, Words, literals, mismatched, parse, placeholders, repeated, scenario_keys, undefined, unfillable,
        untranslated, unused,
    };

    fn sample(lines: &[&str]) -> Words {
        parse(&format!("{}\n", lines.join("\n"))).expect("a good sample")
    }

    #[test]
    fn a_file_is_read_only_if_it_is_well_formed() {
        for bad in [
            "kv.read: { en: a, zh: b }\nkv.read: { en: c, zh: d }\n",
            "kv.read: { en: a, en: b, zh: c }\n",
            "kv: { read: { en: a, zh: b } }\n",
            "kv.read: a\n",
        ] {
            assert!(parse(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn a_missing_an_empty_and_a_foreign_language_are_found() {
        let words =
            sample(&["a: { en: x, zh: y }", "b: { en: x }", "c: { en: x, zh: ' ' }", "d: { en: x, zh: y, fr: z }"]);
        assert_eq!(untranslated(&words), ["b", "c", "d"]);
    }

    #[test]
    fn mismatched_and_malformed_placeholders_are_found() {
        assert_eq!(placeholders("%{from} → %{to}, %{from}"), Ok(BTreeSet::from(["from", "to"])));
        for bad in ["100%", "%{to", "%{}", "%{To}", "% {to}"] {
            assert!(placeholders(bad).is_err(), "{bad}");
        }
        let words = sample(&[
            "a: { en: '%{x} %{y}', zh: '%{y} %{x}' }",
            "b: { en: '%{x}', zh: '%{y}' }",
            "c: { en: '%{x}', zh: '%{x} %{y}' }",
            "d: { en: '%{x', zh: '%{x' }",
        ]);
        assert_eq!(mismatched(&words), ["b", "c", "d"]);
    }

    #[test]
    fn a_key_in_two_files_is_found() {
        let one = ("one".to_owned(), sample(&["a: { en: x, zh: y }", "b: { en: x, zh: y }"]));
        let two = ("two".to_owned(), sample(&["b: { en: x, zh: y }"]));
        assert_eq!(repeated(&vec![one, two]), ["b in one, two"]);
    }

    #[test]
    fn unused_and_undefined_keys_are_found() {
        let source = r#"
            /// As in "kv.quoted.
            Text::key("kv.read").with("key", key); starts_with("kernel."); "raft/start"; "words.yml"; "kv.gone"; "kv";
            "say raft.x.y"; "raft.Upper"; "\"kv.lost\"";
        "#;
        let literals = literals(source);
        assert!(literals.contains("kv.read") && literals.contains("key"));
        let words = sample(&["kv.read: { en: x, zh: y }", "kv.old: { en: x, zh: y }", "key: { en: x, zh: y }"]);
        let nothing = BTreeSet::new();
        assert_eq!(unused(&words, &literals, &nothing), ["kv.old"]);
        assert_eq!(undefined(&words, &literals, &nothing), ["kv.gone"]);
    }

    #[test]
    fn scenario_keys_count_as_used_and_must_be_defined() {
        let text = "protocol raft # say raft.a.comment\nat 5ms say raft.a.say.step\nsay raft.a.say.other\n----\nsay raft.a.out";
        let scenario_keys = scenario_keys("raft", "07-a-b.scn", text);
        let expected = ["raft.a-b.hint", "raft.a-b.summary", "raft.a-b.title", "raft.a.say.other", "raft.a.say.step"];
        assert!(scenario_keys.iter().eq(expected), "{scenario_keys:?}");
        let words = sample(&["raft.a-b.title: { en: '%{x}', zh: '%{x}' }", "raft.a.say.out: { en: x, zh: y }"]);
        let nothing = BTreeSet::new();
        assert_eq!(unused(&words, &nothing, &scenario_keys), ["raft.a.say.out"]);
        let missing = ["raft.a-b.hint", "raft.a-b.summary", "raft.a.say.other", "raft.a.say.step"];
        assert_eq!(undefined(&words, &nothing, &scenario_keys), missing);
        assert_eq!(unfillable(&words, &scenario_keys), ["raft.a-b.title"]);
    }
}
