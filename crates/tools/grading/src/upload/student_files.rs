//! Turns the files that students handed in into submissions. An "answer" is a file with something to grade: a link, a
//! scenario or a program.

use super::folders::{self, file_name, without_extension};
use super::pattern::Pattern;
use super::{File, Upload, platforms};
use crate::links::{fragments, hand_in_links, is_hand_in, opens_run, program_links};
use crate::note::{Note, Remedy};
use crate::programs::{Submitted, is_program_file, without_challenge};
use crate::spreadsheet::{Options, SheetError, decode};
use crate::student::Student;
use crate::submissions::source_of;
use crate::{RunSource, Submission};
use consistory_scene::{Text, text};
use consistory_session::is_script;
use consistory_session::words::args::plain;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// How an HTML page begins, in lower case.
const DOCTYPE: &str = "<!doctype html";

pub(super) struct FileEntry<'a> {
    pub(super) path: &'a str,
    /// Its content, if that was read and is text.
    pub(super) text: Option<Cow<'a, str>>,
    /// Whether it is a README among other files.
    pub(super) is_readme: bool,
    answer: Option<Answer>,
    /// Its links to runs, or to hand-ins for a whole assignment.
    links: Vec<String>,
    /// The path without its extension and, for a program, without the challenge's id. Files with the same stem form one
    /// submission.
    pub(super) stem: String,
}

/// What a file holds that can be graded. If a student has several kinds, the earliest variant is graded.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Answer {
    Link,
    Scenario,
    /// A program, or links to programs. When programs are graded, [`Self::Link`] means a hand-in for a whole
    /// assignment.
    Program,
}

/// The files that a student handed in together. There is at least one.
pub(super) struct Group<'a> {
    pub(super) student: Student,
    pub(super) entries: Vec<&'a FileEntry<'a>>,
}

/// Returns whether a text is one student's submission rather than a list: a Blackboard receipt, or an HTML page.
pub(super) fn is_one_submission(text: &str) -> bool {
    let start = format!("{:.*}", DOCTYPE.len(), text.trim_start()).to_ascii_lowercase();
    let is_page = start == DOCTYPE || (start.starts_with("<html") && !text.contains("<tr"));
    (is_page || platforms::receipt(text).is_some()) && fragments(text).len() <= 2
}

pub(super) fn read(name: &str, files: &[&File], options: Options<'_>) -> Result<Upload, SheetError> {
    let entries: Vec<FileEntry<'_>> = files.iter().map(|file| FileEntry::new(file, files.len(), options)).collect();
    let mut rest: Vec<&FileEntry<'_>> = entries.iter().collect();
    let mut groups;
    let skipped;
    if let Some(pattern) = options.student_pattern {
        groups = take_matching(&mut rest, pattern)?;
        skipped = Note::naming("grading.files.unmatched", &rest.iter().map(|entry| entry.path).collect::<Vec<_>>());
    } else {
        groups = platforms::take_groups(&mut rest);
        let (others, readmes) = folders::groups(&rest);
        groups.extend(others);
        skipped = Note::naming("grading.files.readme", &readmes);
    }
    groups.sort_by_key(|group| group.entries[0].path);
    let unused: Vec<&str> = groups.iter().flat_map(Group::unused).collect();
    let mut notes = origins(&groups);
    notes.extend(skipped);
    notes.extend(Note::naming("grading.files.unused", &unused));
    Ok(Upload::new(name, groups.into_iter().map(Group::into_submission).collect(), notes))
}

/// Returns the stems of the files that have an answer of the preferred kind.
pub(super) fn answers<'a>(entries: &[&'a FileEntry<'a>]) -> BTreeSet<&'a str> {
    with_answers(entries).map(|entry| entry.stem.as_str()).collect()
}

/// Maps the stem of each of one student's [`answers`] to the stem of the first answer with the same links. A report
/// that repeats the student's link thus does not count as a second answer.
pub(super) fn first_stems<'a>(entries: &[&'a FileEntry<'a>]) -> BTreeMap<&'a str, &'a str> {
    let mut by_links = BTreeMap::new();
    let first_stem = |entry: &'a FileEntry<'a>| {
        let stem = entry.stem.as_str();
        (stem, if entry.links.is_empty() { stem } else { *by_links.entry(&entry.links).or_insert(stem) })
    };
    with_answers(entries).map(first_stem).collect()
}

/// Returns the files that have an answer of the most preferred kind among `entries`.
fn with_answers<'a>(entries: &[&'a FileEntry<'a>]) -> impl Iterator<Item = &'a FileEntry<'a>> {
    let best = entries.iter().filter_map(|entry| entry.answer).min();
    entries.iter().copied().filter(move |entry| best.is_some() && entry.answer == best)
}

/// Removes the words and the punctuation that follow a link.
fn without_prose(link: &str) -> &str {
    link.split(' ').next().unwrap_or_default().trim_end_matches(|next: char| !next.is_ascii_alphanumeric())
}

/// Removes the files that match a pattern from `entries`, and returns them by student.
fn take_matching<'a>(entries: &mut Vec<&'a FileEntry<'a>>, text: &str) -> Result<Vec<Group<'a>>, SheetError> {
    let pattern = Pattern::parse(text).ok_or(SheetError::Pattern)?;
    let origin = Note::new(text!("grading.origin.pattern", pattern = plain(text)), Remedy::StudentPattern);
    let mut groups = BTreeMap::new();
    entries.retain(|entry| {
        let Some(student) = pattern.student(entry.path) else { return true };
        let key = [&student.number, &student.name, &student.email, &student.login].map(String::clone);
        let student = Student { origin: Some(origin.clone()), ..student };
        groups.entry(key).or_insert(Group { student, entries: Vec::new() }).entries.push(*entry);
        false
    });
    match entries.first() {
        Some(entry) if groups.is_empty() => Err(SheetError::NoMatch(entry.path.to_owned())),
        _ => Ok(groups.into_values().flat_map(Group::split).collect()),
    }
}

/// Says what the students were read from, with an example of each kind.
fn origins(groups: &[Group<'_>]) -> Vec<Note> {
    let mut seen = Vec::new();
    let mut notes = Vec::new();
    for Group { student, entries } in groups {
        let Some(origin) = student.origin.as_ref().filter(|origin| !seen.contains(origin)) else { continue };
        seen.push(origin);
        let path = plain(entries[0].path);
        let text = text!("grading.origin.example", origin = &origin.text, path, student = student.label());
        notes.push(Note { text, remedy: origin.remedy });
    }
    notes
}

impl<'a> FileEntry<'a> {
    fn new((path, bytes): &'a File, file_count: usize, options: Options<'_>) -> Self {
        // Valid UTF-8 is read as such even if an encoding is given: students use different editors, and the given
        // encoding may be meant only for the file names.
        let encoding = |bytes| if str::from_utf8(bytes).is_ok() { None } else { options.encoding };
        let text = bytes.as_ref().and_then(|bytes| decode(bytes, encoding(bytes)).ok()).map(|(text, _)| text);
        let all_links = text.as_deref().map(fragments).unwrap_or_default();
        let is_gradable = |link: &&String| is_hand_in(link) || (!options.has_programs && opens_run(link));
        let links: Vec<String> =
            all_links.iter().filter(is_gradable).map(|fragment| without_prose(fragment).to_owned()).collect();
        let answer = match &text {
            _ if !links.is_empty() => Some(Answer::Link),
            _ if options.has_programs => {
                let has_links = || text.as_ref().is_some_and(|text| !program_links(text).is_empty());
                (is_program_file(path) || has_links()).then_some(Answer::Program)
            }
            Some(text) if is_script(text) => Some(Answer::Scenario),
            _ => None,
        };
        let stem = without_extension(path);
        let stem = if answer == Some(Answer::Program) { without_challenge(stem) } else { stem.to_owned() };
        Self { path, text, is_readme: file_count > 1 && folders::is_readme(path), answer, links, stem }
    }

    fn programs(&self) -> Vec<Submitted> {
        if self.answer != Some(Answer::Program) {
            return Vec::new();
        }
        let text = self.text.as_deref();
        if is_program_file(self.path) {
            return vec![Submitted::File { name: file_name(self.path).to_owned(), text: text.map(str::to_owned) }];
        }
        text.into_iter().flat_map(Submitted::in_text).collect()
    }
}

impl<'a> Group<'a> {
    /// Makes each answer a submission of its own. The other files stay with the first.
    pub(super) fn split(self) -> Vec<Self> {
        let stems = first_stems(&self.entries);
        let mut parts = BTreeMap::<_, Vec<_>>::new();
        for entry in self.entries {
            let answer_stem = stems.get(entry.stem.as_str()).or(stems.values().next());
            parts.entry(answer_stem).or_default().push(entry);
        }
        parts.into_values().map(|entries| Self { student: self.student.clone(), entries }).collect()
    }

    /// Returns the file that is graded.
    fn answer(&self) -> Option<&'a FileEntry<'a>> {
        self.entries.iter().copied().filter(|entry| entry.answer.is_some()).min_by_key(|entry| entry.answer)
    }

    /// Returns the paths of the attachments and scenarios that are passed over for the graded file.
    fn unused(&self) -> Vec<&'a str> {
        let Some(graded) = self.answer() else { return Vec::new() };
        let passed_over =
            self.entries.iter().filter(|entry| entry.text.is_none() || entry.answer == Some(Answer::Scenario));
        passed_over.map(|entry| entry.path).filter(|path| *path != graded.path).collect()
    }

    fn into_submission(self) -> Submission {
        let graded = self.answer();
        let unread = self.entries.iter().copied().find(|entry| entry.text.is_none());
        // The texts are joined with a tag, because no link continues across one.
        let joined = self.entries.iter().filter_map(|entry| entry.text.as_deref()).collect::<Vec<_>>().join("<p>");
        let source = match (graded, unread) {
            (Some(FileEntry { answer: Some(Answer::Scenario), text: Some(text), .. }), _) => {
                Ok(RunSource::Text(text.to_string()))
            }
            (Some(_), _) if fragments(&joined).iter().filter(|fragment| opens_run(fragment)).count() > 1 => {
                Err(Text::key("grading.link.in-files"))
            }
            (None, Some(unread)) => Err(text!("grading.link.unread", file = plain(unread.path))),
            _ => source_of(&joined).unwrap_or_else(|| Err(Text::key("grading.link.none"))),
        };
        let link = if let Ok(RunSource::Address(link)) = &source { link.clone() } else { String::new() };
        let place = graded.or(unread).unwrap_or(self.entries[0]).path;
        let mut submission = Submission::new(place.to_owned(), &link, source);
        submission.name = self.student.label();
        submission.student = self.student;
        submission.programs = self.entries.iter().flat_map(|entry| entry.programs()).collect();
        submission.assignment_links = hand_in_links(&joined);
        submission
    }
}
