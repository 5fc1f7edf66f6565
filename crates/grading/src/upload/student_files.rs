//! Groups files by student, from the names that Moodle, Blackboard and Canvas give them.

use super::File;
use crate::links::fragments;
use crate::spreadsheet::{Options, decode};
use crate::student::Student;
use crate::submissions::source_of;
use crate::{RunSource, Submission};
use consistory_scene::Text;
use consistory_session::is_script;
use consistory_session::words::args::plain;
use std::collections::BTreeMap;

/// The length of the time in a Blackboard file's name: `2026-10-05-10-15-00`.
const TIME_LENGTH: usize = 19;

/// Returns whether a text is a Blackboard receipt or a page with one student's answer, and so no list.
pub(super) fn is_one_submission(text: &str) -> bool {
    let start = format!("{:.14}", text.trim_start()).to_ascii_lowercase();
    (receipt(text).is_some() || start == "<!doctype html" || start.starts_with("<html") && !text.contains("<tr"))
        && fragments(text).len() <= 2
}

pub(super) fn submissions(files: &[File], options: Options<'_>) -> Vec<Submission> {
    let is_hidden = |part: &str| {
        part.len() > 2 && part.starts_with('.') || ["__MACOSX", "Thumbs.db", "desktop.ini"].contains(&part)
    };
    let is_kept = |(path, _): &&File| files.len() == 1 || !path.ends_with('/') && !path.split('/').any(is_hidden);
    let mut files: Vec<&File> = files.iter().filter(is_kept).collect();
    files.sort_by_key(|(path, _)| path);
    let [first, last] = [files.first(), files.last()].map(|file| file.map_or("", |(path, _)| path).split('/'));
    let shared = first.zip(last).take_while(|(one, other)| one == other).count();
    let mut groups = BTreeMap::<&str, (Student, Vec<&File>)>::new();
    for file in files {
        let own = file.0.split('/').nth(shared).or(file.0.rsplit('/').next()).unwrap_or_default();
        let named =
            file.0.split('/').find_map(|part| moodle(part).or_else(|| blackboard(part))).or_else(|| canvas(own));
        let stem = own.rsplit_once('.').filter(|_| file.0.ends_with(own)).map_or(own, |(stem, _)| stem);
        let (key, student) = named.unwrap_or_else(|| (stem, Student { name: stem.to_owned(), ..Student::default() }));
        groups.entry(key).or_insert((student, Vec::new())).1.push(file);
    }
    groups.into_values().map(|(student, files)| submission(student, &files, options)).collect()
}

fn submission(mut student: Student, files: &[&File], options: Options<'_>) -> Submission {
    let (mut texts, mut unread) = (Vec::new(), None);
    for (path, bytes) in files {
        match bytes.as_ref().and_then(|bytes| decode(bytes, options.encoding).ok()) {
            Some((text, _)) => texts.push(text),
            None => unread = Some(Text::key("grading.link.unread").with("file", plain(path))),
        }
    }
    if let Some((name, login)) = texts.iter().find_map(|text| receipt(text)) {
        (student.name, student.login) = (name.to_owned(), login.to_owned());
    } else if let Some(name) =
        texts.iter().find_map(|text| page_author(text)).filter(|_| student.participant.is_empty())
    {
        student.name = name;
    }
    let script = || texts.iter().find(|text| is_script(text)).map(|text| Ok(RunSource::Text(text.to_string())));
    // No link continues across a tag.
    let source = source_of(&texts.join("<p>")).or_else(script);
    let source = source.unwrap_or_else(|| Err(unread.unwrap_or_else(|| Text::key("grading.link.none"))));
    let link = if let Ok(RunSource::Address(link)) = &source { link.clone() } else { String::new() };
    Submission::new(files[0].0.clone(), &link, source).by(student)
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Reads `NAME_PARTICIPANT_assignsubmission_…`, the name of a file or a folder.
fn moodle(part: &str) -> Option<(&str, Student)> {
    let (key, _) = part.split_once("_assignsubmission_")?;
    let (name, number) = key.rsplit_once('_').filter(|(_, number)| is_number(number)).unwrap_or((key, ""));
    Some((key, Student { name: name.to_owned(), participant: number.to_owned(), ..Student::default() }))
}

/// Reads `ASSIGNMENT_LOGIN_attempt_TIME…`, in which the third part is translated.
fn blackboard(file: &str) -> Option<(&str, Student)> {
    let is_time = |time: &str| time.split('-').filter(|part| is_number(part)).count() == 6;
    let (start, _) =
        file.match_indices('_').find(|(start, _)| file.get(start + 1..=start + TIME_LENGTH).is_some_and(is_time))?;
    let login = file[..start].rsplit('_').nth(1)?.to_owned();
    Some((&file[..=start + TIME_LENGTH], Student { login, ..Student::default() }))
}

/// Reads `NAME[_LATE]_USER_…`, which ends with `text.html`, `link.html`, or an attachment's id and name.
fn canvas(file: &str) -> Option<(&str, Student)> {
    file.match_indices('_').find_map(|(start, _)| {
        let (id, rest) = file[start + 1..].split_once('_').filter(|(id, _)| is_number(id))?;
        let is_known =
            matches!(rest, "text.html" | "link.html") || rest.split_once('_').is_some_and(|(id, _)| is_number(id));
        let name = file[..start].trim_end_matches("_LATE").to_owned();
        is_known.then(|| (&file[..=start + id.len()], Student { name, canvas_id: id.to_owned(), ..Student::default() }))
    })
}

/// Returns the name and the login in a Blackboard receipt, which begins with `Name: NAME (LOGIN)` and further fields.
fn receipt(text: &str) -> Option<(&str, &str)> {
    let mut values = text
        .lines()
        .map(|line| line.split_once([':', '：']).filter(|_| !line.contains("#/")).map(|(_, value)| value.trim()));
    let (name, login) = values.next()??.strip_suffix(')')?.rsplit_once('(')?;
    (values.take(3).flatten().count() == 3).then_some((name.trim(), login))
}

/// Returns the name in the title of a Canvas page: `ASSIGNMENT: NAME`.
fn page_author(text: &str) -> Option<String> {
    let (_, name) = text.split_once("<title>")?.1.split_once("</title>")?.0.rsplit_once(": ")?;
    Some(html_escape::decode_html_entities(name.trim()).into_owned())
}
