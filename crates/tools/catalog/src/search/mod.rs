//! Searches the protocols, scenarios, comparisons, parameters, glossary, questions and tools, in both languages at once.
//!
//! The index is derived from the static texts that the results show, so it needs no download of its own.

mod entries;
mod lexicon;
mod ranking;
mod words;

use consistory_session::words::Language;
use entries::IndexEntry;
use ranking::Ranking;

/// The maximum length of a query, in characters.
pub const QUERY_MAX: usize = 200;

/// What a [`Hit`] is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HitKind {
    /// A protocol.
    Protocol,
    /// A term of the glossary.
    Term,
    /// A comparison of several protocols.
    Comparison,
    /// A scenario of the gallery.
    Scenario,
    /// A parameter of one or more protocols.
    Parameter,
    /// A lesson of the course.
    Lesson,
    /// A challenge of the course.
    Challenge,
    /// A question, whose summary is its answer.
    Question,
    /// A tool of the web page.
    Tool,
}

impl HitKind {
    /// Returns its name in the command line's output.
    pub fn id(self) -> &'static str {
        match self {
            Self::Protocol => "protocol",
            Self::Term => "term",
            Self::Comparison => "comparison",
            Self::Scenario => "scenario",
            Self::Parameter => "parameter",
            Self::Lesson => "lesson",
            Self::Challenge => "challenge",
            Self::Question => "question",
            Self::Tool => "tool",
        }
    }
}

/// A result in one language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hit<'a> {
    /// What it is.
    pub kind: HitKind,
    /// Its id, or a parameter's name in the scenario language.
    pub id: &'static str,
    /// Its title.
    pub title: &'static str,
    /// For a scenario or a parameter, the title of the protocol that it opens.
    pub protocol: Option<&'static str>,
    /// Its summary or definition. A parameter has that of the scenario that it opens.
    pub summary: &'static str,
    /// The URL fragment that opens it.
    pub address: &'a str,
}

/// A query has more than [`QUERY_MAX`] characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the query is longer than {QUERY_MAX} characters; search for a few keywords")]
pub struct QueryTooLong;

/// The search index. Building it costs many times more than a query, so keep it between queries.
///
/// ```
/// use consistory_catalog::Index;
/// use consistory_session::words::Language;
/// # consistory_protocols::install();
///
/// let index = consistory_session::scenario::slices::complete(Index::with_course(&[]));
/// let hits = index.search("merkel tree", Language::Chinese).unwrap();
/// assert_eq!(hits[0].title, "默克尔树");
/// ```
#[derive(Debug)]
pub struct Index {
    entries: Vec<IndexEntry>,
    ranking: Ranking,
}

impl Index {
    /// Builds the index in slices, with the lessons and challenges of `consistory_course::OUTLINES`.
    pub async fn with_course(outlines: &[(&'static str, [[&'static str; 3]; 2])]) -> Self {
        let mut entries = entries::all();
        entries.extend(outlines.iter().map(|(address, texts)| entries::document(address, *texts)));
        Self { ranking: Ranking::new(&entries).await, entries }
    }

    /// Returns what matches a query in any language, best first and in `language`. The last word may be unfinished.
    ///
    /// # Errors
    ///
    /// Fails if the query has more than [`QUERY_MAX`] characters.
    pub fn search(&self, query: &str, language: Language) -> Result<Vec<Hit<'_>>, QueryTooLong> {
        if query.chars().nth(QUERY_MAX).is_some() {
            return Err(QueryTooLong);
        }
        Ok(self.ranking.rank(query).into_iter().map(|entry| hit(&self.entries[entry], language)).collect())
    }

    /// Returns everything that can be found.
    pub fn entries(&self, language: Language) -> impl Iterator<Item = Hit<'_>> {
        self.entries.iter().map(move |entry| hit(entry, language))
    }
}

fn hit(entry: &IndexEntry, language: Language) -> Hit<'_> {
    let select = |text| crate::select(text, language);
    Hit {
        kind: entry.kind,
        id: entry.id,
        title: select(entry.title),
        protocol: entry.protocol.map(select),
        summary: select(entry.summary),
        address: &entry.address,
    }
}
