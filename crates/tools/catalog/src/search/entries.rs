//! Lists everything that can be found, from the static tables of this crate and of the gallery.

use super::HitKind;
use crate::{Bilingual, CHINESE_GLOSSARY, Card, ENGLISH_GLOSSARY, QUESTIONS, TOOLS, Term, items, systems_of};
use consistory_protocol_api::Registry;
use consistory_session::comparison::{comparisons, indistinguishable_pairs};
use consistory_session::words::{Language, template};
use consistory_session::{GalleryItem, added_protocols, find, gallery, introduction_address};

/// The keywords of each term, in the order of the glossary.
static KEYWORDS: &[&str] = include!(concat!(env!("OUT_DIR"), "/keywords.rs"));
static PARAMETERS: &[Parameter] = include!(concat!(env!("OUT_DIR"), "/parameters.rs"));

struct Parameter {
    /// The name in the scenario language.
    name: &'static str,
    labels: Bilingual,
    /// The labels of its choices, in both languages.
    choices: &'static str,
    /// The id of a scenario that sets it, or else of its protocol's first scenario.
    scenario: &'static str,
}

/// What a text is to its entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Role {
    Title,
    /// Another name for the same thing.
    Alias,
    /// The name of something closely related.
    Keyword,
    /// A real system that uses the protocol, usually among several others.
    System,
    /// A name of the protocol that the entry belongs to.
    Context,
    Description,
}

/// Something that can be found.
#[derive(Debug)]
pub(super) struct IndexEntry {
    pub(super) kind: HitKind,
    pub(super) id: &'static str,
    pub(super) title: Bilingual,
    pub(super) protocol: Option<Bilingual>,
    pub(super) summary: Bilingual,
    pub(super) address: String,
    /// The texts that find it.
    pub(super) texts: Vec<(Role, &'static str)>,
}

impl IndexEntry {
    fn new(kind: HitKind, id: &'static str, title: Bilingual, summary: Bilingual, address: String) -> Self {
        Self { kind, id, title, protocol: None, summary, address, texts: Vec::new() }.with(Role::Title, title)
    }

    /// Makes the entry's summary searchable.
    fn described(self) -> Self {
        let summary = self.summary;
        self.with(Role::Description, summary)
    }

    fn with(mut self, role: Role, texts: impl IntoIterator<Item = &'static str>) -> Self {
        self.texts.extend(texts.into_iter().map(|text| (role, text)));
        self
    }

    fn within(mut self, scenario: &GalleryItem) -> Self {
        let title = translate(scenario.protocol_title.key);
        self.protocol = Some(title);
        self.with(Role::Context, title).with(Role::Context, glossary_names(scenario.protocol))
    }
}

/// Returns all entries. Of two that match a query equally well, the earlier is listed first.
pub(super) fn all() -> Vec<IndexEntry> {
    let comparisons = comparisons().chain(indistinguishable_pairs()).map(|item| {
        let address = format!("#/vs/{}", item.id);
        let entry =
            IndexEntry::new(HitKind::Comparison, item.id, translate(item.title), translate(item.summary), address);
        entry.described().with(Role::Context, item.protocols.iter().copied())
    });
    let scenarios = gallery().iter().map(|item| {
        let title = translate(item.title.key);
        let summary = translate(item.summary.key);
        IndexEntry::new(HitKind::Scenario, item.id, title, summary, format!("#/p/{}", item.id)).described().within(item)
    });
    let tools = TOOLS.iter().map(|tool| card(HitKind::Tool, tool));
    let questions = QUESTIONS.iter().map(|question| card(HitKind::Question, question));
    let entries = protocols().chain(terms()).chain(tools).chain(questions);
    entries.chain(comparisons).chain(scenarios).chain(parameters()).collect()
}

pub(super) fn document(address: &'static str, [en, zh]: [[&'static str; 3]; 2]) -> IndexEntry {
    let (path, id) = address.rsplit_once('/').unwrap_or_default();
    let kind = if path.ends_with("challenge") { HitKind::Challenge } else { HitKind::Lesson };
    let [title_en, summary_en, keywords_en] = en;
    let [title_zh, summary_zh, keywords_zh] = zh;
    let entry =
        IndexEntry::new(kind, id, [title_en, title_zh], [summary_en, summary_zh], address.to_owned()).described();
    entry.with(Role::Keyword, items(keywords_en).chain(items(keywords_zh)).chain(glossary_names(id)).chain([id]))
}

fn card(kind: HitKind, card: &Card) -> IndexEntry {
    let entry = IndexEntry::new(kind, card.id, card.titles, card.summaries, card.address.to_owned());
    let scenario = card.address.strip_prefix("#/p/").and_then(find);
    let context = card.protocol.or(scenario.map(|scenario| scenario.protocol)).into_iter().flat_map(glossary_names);
    entry.described().with(Role::Keyword, card.keywords()).with(Role::Context, context)
}

fn protocols() -> impl Iterator<Item = IndexEntry> {
    let built_in = Registry::installed().listings().map(|listing| (listing.id, (listing.title, listing.summary)));
    let added = added_protocols().iter().map(|spec| (spec.id, (spec.title, spec.summary)));
    built_in.chain(added).map(|(id, (title, summary))| {
        let systems = systems_of(id, Language::English).chain(systems_of(id, Language::Chinese));
        IndexEntry::new(HitKind::Protocol, id, translate(title), translate(summary), introduction_address(id))
            .described()
            .with(Role::Alias, glossary_names(id).chain([id]))
            .with(Role::System, systems)
    })
}

fn terms() -> impl Iterator<Item = IndexEntry> {
    ENGLISH_GLOSSARY.iter().zip(CHINESE_GLOSSARY).zip(KEYWORDS).map(|((en, zh), keywords)| {
        let scenario = en.address.strip_prefix("#/p/").and_then(|path| find(path.split('?').next()?));
        IndexEntry::new(HitKind::Term, en.id, [en.name, zh.name], [en.definition, zh.definition], en.address.to_owned())
            .described()
            .with(Role::Alias, en.aliases().chain(zh.aliases()))
            .with(Role::Keyword, items(keywords))
            .with(Role::Context, scenario.map(|scenario| scenario.protocol))
    })
}

fn parameters() -> impl Iterator<Item = IndexEntry> {
    PARAMETERS.iter().filter_map(|Parameter { name, labels, choices, scenario }| {
        let scenario = find(scenario)?;
        let summary = translate(scenario.summary.key);
        let address = format!("#/p/{}", scenario.id);
        let entry = IndexEntry::new(HitKind::Parameter, name, *labels, summary, address).within(scenario);
        Some(entry.with(Role::Alias, [*name]).with(Role::Keyword, items(choices)))
    })
}

/// Returns the names, in both languages, of the term that has a protocol's id.
fn glossary_names(protocol: &'static str) -> impl Iterator<Item = &'static str> {
    let position = ENGLISH_GLOSSARY.binary_search_by_key(&protocol, |term| term.id).ok();
    let terms = position.map(|position| [&ENGLISH_GLOSSARY[position], &CHINESE_GLOSSARY[position]]);
    terms.into_iter().flatten().flat_map(Term::names)
}

fn translate(key: &'static str) -> Bilingual {
    [Language::English, Language::Chinese].map(|language| template(language, key).unwrap_or(key))
}
