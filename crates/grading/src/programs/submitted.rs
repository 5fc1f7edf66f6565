//! The programs in a submission, and the challenge to which each belongs.

use super::about;
use crate::Submission;
use crate::links::program_links;
use crate::note::enumerate;
use crate::upload::has_extension;
use consistory_programs::{Address, CHALLENGES, Challenge, Script};
use consistory_scene::Text;
use consistory_session::SessionError;
use consistory_session::words::args::{nested, plain};

/// A program as it was handed in.
#[derive(Clone, Debug)]
pub(crate) enum Submitted {
    /// The URL fragment of a link.
    Link(String),
    /// A file. It has no text if it is too large or binary.
    File { name: String, text: Option<String> },
    /// A workbook's cell that shows one link and opens another.
    Mismatch,
}

/// A program that has been read.
struct Candidate {
    /// The challenge that its link or its file's name gives.
    challenge: Option<&'static Challenge>,
    source: Result<String, SessionError>,
}

impl Submitted {
    /// Returns the programs that a text links to.
    pub(crate) fn in_text(text: &str) -> impl Iterator<Item = Self> + use<> {
        program_links(text).into_iter().map(Self::Link)
    }

    fn read(&self) -> Candidate {
        match self {
            Self::Link(link) => read_link(link),
            Self::Mismatch => {
                Candidate { challenge: None, source: Err(SessionError::new(Text::key("grading.link.mismatch"))) }
            }
            Self::File { name, text } => {
                let source = match text {
                    Some(text) => Script::decode(text.as_bytes()).map_err(|problem| problem.text),
                    None => Err(Text::key("grading.program.unread")),
                };
                let located = Text::key("grading.reason").with("subject", plain(name));
                let source = source.map_err(|reason| SessionError::new(located.with("reason", nested(reason))));
                Candidate { challenge: named_in(name), source }
            }
        }
    }
}

/// Returns the submission's program for each challenge. If only one is assigned, a program need not name it.
///
/// # Errors
///
/// If there is none at all, or one cannot be read or placed. Such a submission needs a look rather than a 0.
pub(super) fn sources(
    challenges: &[&'static Challenge],
    submission: &Submission,
) -> Result<Vec<Option<String>>, SessionError> {
    let candidates: Vec<Candidate> = submission.programs.iter().map(Submitted::read).collect();
    let mut sources = Vec::new();
    for challenge in challenges.iter().copied() {
        let is_named = candidates.iter().any(|candidate| candidate.challenge == Some(challenge));
        let own = candidates.iter().filter(|candidate| candidate.challenge == is_named.then_some(challenge));
        let mut own = own.map(|candidate| candidate.source.clone()).collect::<Result<Vec<_>, _>>()?;
        own.dedup();
        let problem = match own.len() {
            1.. if !is_named && challenges.len() > 1 => Some("grading.program.unnamed"),
            2.. => Some("grading.program.several"),
            _ => None,
        };
        if let Some(key) = problem {
            return Err(SessionError::new(about(challenge.title, Text::key(key).with("id", plain(challenge.id)))));
        }
        sources.push(own.pop());
    }
    if sources.iter().all(Option::is_none) {
        return Err(SessionError::new(absence(&candidates)));
    }
    Ok(sources)
}

/// Says why a submission has no program to grade.
fn absence(candidates: &[Candidate]) -> Text {
    let others: Vec<Text> = candidates.iter().filter_map(|one| Some(Text::key(one.challenge?.title))).collect();
    if others.is_empty() {
        return Text::key("grading.program.none");
    }
    Text::key("grading.program.other").with("titles", enumerate(others.into_iter()))
}

fn read_link(link: &str) -> Candidate {
    let named = link.split_once('?').and_then(|(path, _)| named_in(path));
    match Address::parse(link) {
        Ok(Address::Shared { options, source, .. }) => {
            let of_run = || CHALLENGES.iter().find(|challenge| challenge.stage_of(&options).is_some());
            Candidate { challenge: named.or_else(of_run), source: Ok(source) }
        }
        Ok(_) => Candidate { challenge: named, source: Err(SessionError::new(Text::key("grading.program.none"))) },
        Err(problem) => Candidate { challenge: named, source: Err(problem) },
    }
}

/// Returns the challenge whose id is among the words of a name: the last, and of `efficient-broadcast` the whole.
fn named_in(name: &str) -> Option<&'static Challenge> {
    let words = format!("-{}-", name.to_ascii_lowercase().replace(|one: char| !one.is_ascii_alphabetic(), "-"));
    let end = |challenge: &Challenge| Some(words.rfind(&format!("-{}-", challenge.id))? + challenge.id.len());
    let found = CHALLENGES.iter().filter(|challenge| end(challenge).is_some());
    found.max_by_key(|challenge| (end(challenge), challenge.id.len()))
}

/// Returns whether a path is that of a program.
pub(crate) fn is_program_file(path: &str) -> bool {
    has_extension(path, &["js", "mjs", "cjs"])
}

/// Removes a challenge's id from the end of a path, so that `s01_echo` and `s01_raft` are one student's.
pub(crate) fn without_challenge(stem: &str) -> &str {
    let rest = named_in(stem).and_then(|challenge| stem.strip_suffix(challenge.id));
    rest.map_or(stem, |rest| rest.trim_end_matches(['_', '-', ' ', '.']))
}
