//! The course's addresses: the URL fragments that start with `#/course`.

mod assignment;

pub use assignment::Assignment;

use crate::content::{CHALLENGES, CourseEntry, INCIDENTS, LESSONS, PREFIX};
use crate::curriculum::Path;
use crate::document::{BYTES_MAX, Document};
use crate::own_game::OwnGame;
use crate::quiz::{Quiz, digest};
use consistory_programs::Challenge;
use consistory_scene::Text;
use consistory_session::words::Language;
use consistory_session::{SessionError, pack_text, unpack_text};
use form_urlencoded::Serializer;
use std::fmt;

/// A page of the course.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Address {
    /// `#/course`: the list of everything.
    Overview,
    /// A lesson or a challenge, optionally with the id or number of a step.
    Document(Origin, Option<String>),
    /// `#/course/quiz?topics=vector-clocks,fingers&count=5&seed=7`
    Quiz(Quiz),
    /// `#/course/editor`
    Editor,
    /// `#/course/grade`
    Grading,
    /// `#/course/path/term`: the overview with one path.
    Path(&'static Path),
    /// `#/course/assignment?title=Week+4&item=lesson/paxos&item=challenge/adopt-a-value`
    Assignment(Assignment),
    /// `#/course/assign`, with the same parameters: the form that edits an assignment.
    Assigning(Assignment),
    /// `#/course/program/raft`: a programming challenge, whose score is reported like that of any other page.
    Program(&'static Challenge),
    /// `#/course/read/paxos` or `#/course/read?url=…`: a lesson as one page, optionally with the step to scroll to.
    Essay(Origin, Option<String>),
    /// `#/course/play`: the list of the games, in which the learner plays as one node.
    Games,
    /// `#/course/play/raft?as=n2&run=p/raft/split-vote`: a game in a given run.
    OwnGame(OwnGame),
    /// `#/course/bank?topics=cuts,fingers`: the form that exports exercises for Moodle.
    Bank(Quiz),
    /// `#/course/hand-in?text=…`: a student's [work on an assignment](crate::hand_in), packed.
    HandIn(String),
    /// `#/course/question/acks-all`: the catalog's question with this id, if there is one.
    Question(String),
}

/// Where a document comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// `#/course/lesson/paxos/2`
    Lesson(&'static CourseEntry),
    /// `#/course/challenge/block-2pc`
    Challenge(&'static CourseEntry),
    /// `#/course/open?url=…&step=2`: a file on another site.
    Url(String),
    /// `#/course/open?text=…&step=2`: the document itself, as zlib in base64url.
    Packed(String),
}

impl Address {
    /// Returns the key under which [progress](crate::Progress) with this page is recorded. It is the same for all steps.
    pub fn key(&self) -> String {
        match self {
            Self::Document(Origin::Lesson(entry) | Origin::Challenge(entry), _) => entry.id.to_owned(),
            Self::Document(Origin::Url(url), _) => format!("url:{url}"),
            Self::Document(Origin::Packed(packed), _) => format!("text:{:016x}", digest(packed)),
            Self::Essay(origin, _) => Self::Document(origin.clone(), None).key(),
            Self::Assignment(assignment) => assignment.id(),
            Self::Program(challenge) => program_key(challenge),
            Self::OwnGame(game) => format!("game:{:016x}", digest(&game.address())),
            other => other.path(),
        }
    }

    /// Returns what follows `#/course/`.
    pub(crate) fn path(&self) -> String {
        self.to_string().split_off(PREFIX.len()).trim_start_matches('/').to_owned()
    }

    /// Returns whether the page has a quiz without a seed, so that the learner is asked for one.
    pub(crate) fn needs_seed(&self) -> bool {
        match self {
            Self::Quiz(quiz) => quiz.seed.is_none(),
            Self::Assignment(assignment) => assignment.seed.is_none() && assignment.items.iter().any(Self::needs_seed),
            _ => false,
        }
    }

    /// Parses the fragment in a URL. Returns `None` if it names no page of the course.
    pub fn parse(url: &str) -> Option<Self> {
        Self::read(url).ok()
    }

    /// Parses the fragment in a URL.
    ///
    /// # Errors
    ///
    /// If it names no page of the course, or an assignment that is not valid.
    pub fn read(url: &str) -> Result<Self, SessionError> {
        let (path, query) = split(url).ok_or_else(Self::unknown)?;
        Ok(match path.as_str() {
            _ if let Some(id) = path.strip_prefix("/question/") => Self::Question(id.to_owned()),
            "/assign" => Self::Assigning(Assignment::from_query(&query)?),
            "/assignment" => {
                let assignment = Assignment::from_query(&query)?;
                if assignment.items.is_empty() {
                    return Err(SessionError::new(Text::key("course.assignment.empty")));
                }
                Self::Assignment(assignment)
            }
            _ => match Self::parse_page(url).ok_or_else(Self::unknown)? {
                Self::Document(origin, step) if path.starts_with("/read") => Self::Essay(origin, step),
                page => page,
            },
        })
    }

    /// Returns the error for an address that names no page.
    pub fn unknown() -> SessionError {
        SessionError::new(Text::key("course.unknown"))
    }

    /// Parses any address except that of an assignment, so that assignments cannot be nested. The address of an essay
    /// gives the same lesson as a [`Self::Document`], because an assignment shows lessons step by step.
    pub(crate) fn parse_page(url: &str) -> Option<Self> {
        let (path, _) = split(url)?;
        let value = |name: &str| parameter(url, name);
        let find = |entries: &'static [CourseEntry], id: &str| entries.iter().find(|entry| entry.id == id);
        Some(match path.split('/').collect::<Vec<_>>().as_slice() {
            [""] => Self::Overview,
            ["", "editor"] => Self::Editor,
            ["", "grade"] => Self::Grading,
            ["", "path", id] => Self::Path(Path::from_id(id)?),
            ["", "lesson" | "read", id, step @ ..] if step.len() <= 1 => {
                let entry = find(LESSONS, id).or_else(|| find(INCIDENTS, id))?;
                Self::Document(Origin::Lesson(entry), step.first().map(|step| (*step).to_owned()))
            }
            ["", "challenge", id] => Self::Document(Origin::Challenge(find(CHALLENGES, id)?), None),
            ["", "program", id] => Self::Program(Challenge::find(id)?),
            ["", "open" | "read"] => {
                Self::Document(value("url").map(Origin::Url).or(value("text").map(Origin::Packed))?, value("step"))
            }
            ["", "hand-in"] => Self::HandIn(value("text")?),
            ["", "play"] => Self::Games,
            ["", "play", protocol] => Self::OwnGame(OwnGame::new(protocol, &value("as")?, &value("run")?)?),
            ["", "quiz"] => Self::Quiz(parse_quiz(url)?),
            ["", "bank"] => Self::Bank(parse_quiz(url)?),
            _ => return None,
        })
    }
}

/// Returns the key of a programming challenge's record. That record stores the learner's program as its `attempt`.
pub fn program_key(challenge: &Challenge) -> String {
    format!("code/challenge/{}", challenge.id)
}

/// Reads the parameters of a quiz from a URL. Returns `None` if the count is not a number.
fn parse_quiz(url: &str) -> Option<Quiz> {
    let list = parameter(url, "topics").unwrap_or_default();
    let topics = list.split(',').map(str::trim).filter(|id| !id.is_empty()).map(str::to_owned).collect();
    let count = parameter(url, "count").map(|count| count.parse()).transpose().ok()?;
    Some(Quiz { topics, count, seed: parameter(url, "seed") })
}

/// Returns the first non-empty value of the query parameter `name`.
pub(crate) fn parameter(url: &str, name: &str) -> Option<String> {
    parameters(url, name).into_iter().next()
}

/// Returns all non-empty values of the query parameter `name`.
pub(crate) fn parameters(url: &str, name: &str) -> Vec<String> {
    let (_, query) = split(url).unwrap_or_default();
    let pairs = form_urlencoded::parse(query.as_bytes());
    pairs.filter(|(key, value)| key == name && !value.is_empty()).map(|(_, value)| value.into_owned()).collect()
}

/// Returns the path after [`PREFIX`] in lower case, and the query.
fn split(url: &str) -> Option<(String, String)> {
    let rest = url.split_once(PREFIX)?.1.trim_end();
    let (path, query) = rest.split_once('?').unwrap_or((rest, ""));
    // A link in a sentence may take its punctuation along.
    let path = path.trim_end_matches(|character: char| !character.is_ascii_alphanumeric());
    Some((path.to_ascii_lowercase(), query.replace("&amp;", "&")))
}

impl fmt::Display for Address {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let rest = match self.clone() {
            Self::Overview => String::new(),
            Self::Editor => "/editor".to_owned(),
            Self::Grading => "/grade".to_owned(),
            Self::Program(challenge) => format!("/program/{}", challenge.id),
            Self::Path(path) => format!("/path/{}", path.id),
            Self::Assignment(assignment) => with_query("assignment", &assignment.to_query()).replace("%2F", "/"),
            Self::Assigning(assignment) => with_query("assign", &assignment.to_query()).replace("%2F", "/"),
            Self::Document(origin, step) => document_path("lesson", "open", origin, step),
            Self::Essay(origin, step) => document_path("read", "read", origin, step),
            Self::Quiz(quiz) => quiz_path("quiz", quiz),
            Self::Bank(quiz) => quiz_path("bank", quiz),
            Self::HandIn(packed) => with_query("hand-in", &[("text", Some(packed))]),
            Self::Question(id) => format!("/question/{id}"),
            Self::Games => "/play".to_owned(),
            Self::OwnGame(game) => return formatter.write_str(&game.address()),
        };
        write!(formatter, "{PREFIX}{rest}")
    }
}

/// Returns `/path?query`. Parameters without a value are left out.
fn with_query(path: &str, parameters: &[(&str, Option<String>)]) -> String {
    let pairs = parameters.iter().filter_map(|(name, value)| Some((name, value.as_ref()?)));
    let query = Serializer::new(String::new()).extend_pairs(pairs).finish().replace("%2C", ",");
    format!("/{path}?{query}").trim_end_matches('?').to_owned()
}

/// Returns the path and query of a document. The first segment is `built_in` for a built-in lesson, and `external` for
/// a document that is downloaded or packed into the address.
fn document_path(built_in: &str, external: &str, origin: Origin, step: Option<String>) -> String {
    match origin {
        Origin::Lesson(entry) => {
            format!("/{built_in}/{}{}", entry.id, step.map(|step| format!("/{step}")).unwrap_or_default())
        }
        Origin::Challenge(entry) => format!("/challenge/{}", entry.id),
        Origin::Url(url) => with_query(external, &[("url", Some(url)), ("step", step)]),
        Origin::Packed(text) => with_query(external, &[("text", Some(text)), ("step", step)]),
    }
}

/// Returns `path` with the parameters of a quiz as its query.
fn quiz_path(path: &str, Quiz { topics, count, seed }: Quiz) -> String {
    let topics = Some(topics.join(",")).filter(|topics| !topics.is_empty());
    with_query(path, &[("topics", topics), ("count", count.map(|count| count.to_string())), ("seed", seed)])
}

impl Origin {
    /// Packs a document into an address, without the solutions of a challenge.
    pub fn pack(text: &str) -> Self {
        Self::Packed(pack_text(&Document::without_solutions(text)))
    }

    /// Returns the document's text, or `None` if it must be downloaded.
    pub fn text(&self, language: Language) -> Option<Result<String, SessionError>> {
        match self {
            Self::Lesson(entry) | Self::Challenge(entry) => Some(Ok(entry.text(language).to_owned())),
            Self::Packed(packed) => Some(unpack_text(packed, BYTES_MAX, Document::too_large)),
            Self::Url(_) => None,
        }
    }
}
