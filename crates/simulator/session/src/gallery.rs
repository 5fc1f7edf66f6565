//! The gallery: the scenarios of every protocol.

use crate::{added, added_protocols, registry};
use consistory_protocol_api::{AnySpec, Registry, ScenarioFile};
use consistory_scene::figure::Step;
use consistory_scene::{Arg, Text};
use std::sync::OnceLock;

/// The id of the scenario that the page plays when its URL names no run.
pub const TOUR: &str = "raft/tour";

/// One scenario of the gallery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GalleryItem {
    /// For example `raft/split-vote`.
    pub id: &'static str,
    /// The protocol's id.
    pub protocol: &'static str,
    /// The protocol's name.
    pub protocol_title: Text,
    /// The scenario's title.
    pub title: Text,
    /// A one-sentence summary.
    pub summary: Text,
    /// A suggestion of what to try.
    pub hint: Text,
    /// The file's name.
    name: &'static str,
}

impl GalleryItem {
    /// Returns the name of the scenario's file.
    pub fn name(&self) -> &'static str {
        self.name
    }

    /// Returns the scenario's text without its transcript, or an empty string if the protocol is not loaded.
    pub fn text(&self) -> &'static str {
        registry::runnable_spec(self.protocol).ok().and_then(|spec| spec.scenario(self.name)).unwrap_or_default()
    }
}

/// Returns every scenario of every protocol, in teaching order. Those of added protocols come last.
pub fn gallery() -> &'static [GalleryItem] {
    added::current().gallery.unwrap_or_else(built_in)
}

pub(crate) fn built_in() -> &'static [GalleryItem] {
    static GALLERY: OnceLock<Vec<GalleryItem>> = OnceLock::new();
    GALLERY.get_or_init(|| {
        let listings = Registry::installed().listings();
        listings.flat_map(|listing| listing.scenario_files.iter().map(|file| item(*file, listing.title))).collect()
    })
}

/// Finds a scenario by id. A protocol's id selects its first scenario.
pub fn find(id: &str) -> Option<&'static GalleryItem> {
    gallery().iter().find(|item| item.id == id || item.protocol == id)
}

/// Returns a protocol's scenarios in the order of menus: first the introduction, then the scenarios in which the user
/// enters the requests, then the rest.
///
/// The introduction may differ from the scenario that [`find`] returns for the protocol's id.
pub fn scenarios_of(protocol: &str) -> impl Iterator<Item = &'static GalleryItem> {
    let rank = |id| {
        if is_introduction(id) {
            0
        } else if Registry::installed().open_ended.contains(&id) {
            1
        } else {
            2
        }
    };
    // One pass over the gallery per rank sorts the scenarios without allocating.
    (0..=2).flat_map(move |current_rank| {
        gallery().iter().filter(move |item| item.protocol == protocol && rank(item.id) == current_rank)
    })
}

/// Returns whether the scenario with this id is listed as its protocol's introduction.
pub fn is_introduction(id: &str) -> bool {
    Registry::installed().introductions.contains(&id)
}

/// Returns whether the diagram of the scenario with this id starts with the nodes in a ring, instead of rows of logs.
pub(crate) fn opens_as_ring(id: &str) -> bool {
    Registry::installed().rings.contains(&id)
}

/// Returns the address of a protocol's introduction.
pub fn introduction_address(protocol: &str) -> String {
    // If the protocol has no introduction, the address has only the protocol's id.
    let first = scenarios_of(protocol).next().map(|item| item.id).filter(|id| is_introduction(id));
    format!("#/p/{}", first.unwrap_or(protocol))
}

/// Returns a one-sentence summary of a protocol.
pub fn summary_of(protocol: &str) -> Option<Text> {
    let key = match Registry::installed().listings().find(|listing| listing.id == protocol) {
        Some(listing) => listing.summary,
        None => added::find(protocol)?.summary,
    };
    Some(Text::key(key))
}

/// Returns the heading that precedes `protocol` in a list of protocols in teaching order. The heading is the
/// translation key of the family's name. Only the first protocol of each family has a heading.
pub fn family_of(protocol: &str) -> Option<&'static str> {
    if added_protocols().first().is_some_and(|first| first.id == protocol) {
        return Some("family.added");
    }
    Registry::installed().groups.iter().find(|(_, listings)| listings[0].id == protocol).map(|(title, _)| *title)
}

pub(crate) fn item(file: ScenarioFile, protocol_title: &'static str) -> GalleryItem {
    let ScenarioFile { protocol, name } = file;
    // The gallery is built once and lives as long as the program, so its strings are leaked.
    let key = |suffix: &str| Text::key(format!("{protocol}.{name}.{suffix}").leak());
    GalleryItem {
        id: format!("{protocol}/{name}").leak(),
        protocol,
        protocol_title: Text::key(protocol_title),
        title: key("title"),
        summary: key("summary"),
        hint: key("hint"),
        name,
    }
}

/// Returns the text of a built-in caption. `said` is the caption's translation key, followed by the values of its
/// arguments, as in `KEY votes=3`.
///
/// The key must occur in one of the protocol's scenarios, in a line of this form:
/// `say KEY [name=value ...] [declaration] [# comment]`. Two things are taken from that line:
///
/// - The names of the text's arguments. If `said` has no value for an argument, the argument becomes "?".
/// - The [declaration](Step), such as `focus n1 show timers`, which says what the diagram highlights and shows.
pub fn caption(spec: &AnySpec, said: &str) -> Option<Text> {
    let key = said.split(' ').next()?;
    let statement = format!("say {key}");
    // Finds the key's `say` line in a scenario, and returns the rest of the line after "say ".
    let find_say_line = |scenario: &'static str| {
        let mut lines =
            scenario.match_indices(&statement).filter_map(|(at, _)| scenario[at + "say ".len()..].lines().next());
        // Skip the lines of longer keys that merely start with this key.
        lines.find(|line| line.split(' ').next() == Some(key))
    };
    let line = spec.scenarios.iter().copied().find_map(find_say_line)?;
    let uncommented = line.split(" #").next().unwrap_or(line);
    let declaration_start = Step::KEYWORDS.iter().filter_map(|keyword| uncommented.find(&format!(" {keyword} "))).min();
    let (key_and_values, declaration) = uncommented.split_at(declaration_start.unwrap_or(uncommented.len()));
    let mut words = key_and_values.split(' ');
    let mut text = Text::key(words.next()?);
    for (name, _) in words.filter_map(|word| word.split_once('=')) {
        let value = said.split(' ').find_map(|word| word.strip_prefix(name)?.strip_prefix('='));
        text = text.with(name, Arg::Plain(value.unwrap_or("?").to_owned()));
    }
    Some(if declaration.is_empty() { text } else { text.with(Step::DECLARATION, Arg::Plain(declaration.to_owned())) })
}

/// Returns the English template for one of a protocol's translation keys. English templates are loaded with their
/// protocol, so they are available whatever the page's language.
pub(crate) fn english_template(spec: &AnySpec, key: &str) -> Option<&'static str> {
    Registry::installed()
        .shared_english
        .template(key)
        .or_else(|| spec.words.iter().find_map(|words| words.en.template(key)))
}
