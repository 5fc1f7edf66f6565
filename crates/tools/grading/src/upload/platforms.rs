//! Groups files by student, from the names that Moodle, Blackboard and Canvas give them.

use super::folders::file_name;
use super::student_files::{FileEntry, Group};
use crate::cells::is_number;
use crate::note::{Note, Remedy};
use crate::student::Student;
use consistory_scene::text;
use consistory_session::words::args::plain;
use std::collections::{BTreeMap, HashMap};

/// The length of the time in a Blackboard file's name: `2026-10-05-10-15-00`.
const TIME_LENGTH: usize = 19;

/// The name of a file from Canvas, in one of these forms (see `lib/content_zipper.rb` in the source of Canvas):
///
/// - `NAME_USER_text.html` or `NAME_USER_link.html`, for a page that Canvas has generated.
/// - `NAME_USER_ATTACHMENT_FILENAME`, for an uploaded file.
///
/// A late submission has `_LATE` after `NAME`.
struct CanvasName<'a> {
    /// The whole name of the file or folder.
    whole: &'a str,
    student: &'a str,
    user: &'a str,
    /// The attachment's id. A page with a text or a link has none.
    attachment: Option<&'a str>,
}

/// Removes the files that a platform has named from `entries`, and returns them by student.
pub(super) fn take_groups<'a>(entries: &mut Vec<&'a FileEntry<'a>>) -> Vec<Group<'a>> {
    let mut groups = take_moodle(entries);
    groups.extend(take_blackboard(entries));
    groups.extend(take_canvas(entries));
    groups
}

/// Returns whether a path certainly comes from a platform's archive of submissions.
pub(super) fn is_exported(path: &str) -> bool {
    moodle_key(path).is_some()
}

/// Returns the name and the login in a Blackboard receipt, the text file that accompanies each attempt.
///
/// A receipt begins with `Name: NAME (LOGIN)` and at least three more fields. Blackboard translates labels such as
/// `Name`, so this function checks only the shape of the lines. Other texts may therefore match too.
pub(super) fn receipt(text: &str) -> Option<(&str, &str)> {
    let mut lines = text.lines();
    let (name, login) = field_value(lines.next()?)?.strip_suffix(')')?.rsplit_once('(')?;
    let has_more_fields = lines.take(3).filter_map(field_value).count() == 3;
    has_more_fields.then_some((name.trim(), login))
}

/// Returns the value in a line such as `Label: value`, unless the line has a link to the simulator (`#/…`).
fn field_value(line: &str) -> Option<&str> {
    if line.contains("#/") {
        return None;
    }
    line.split_once([':', '：']).map(|(_, value)| value.trim())
}

/// Returns a blank student for the caller to fill in. The student's `origin` tells the user that this platform's file
/// names identified the student.
fn named_by(platform: &str) -> Student {
    let origin = text!("grading.origin.platform", platform = plain(platform));
    Student { origin: Some(Note::new(origin, Remedy::StudentPattern)), ..Student::default() }
}

/// Applies `key` to each entry's path. Removes the entries for which it returns a key, and groups them by that key.
fn take_by<'a>(
    entries: &mut Vec<&'a FileEntry<'a>>,
    key: impl Fn(&'a str) -> Option<&'a str>,
) -> BTreeMap<&'a str, Vec<&'a FileEntry<'a>>> {
    let mut taken = BTreeMap::<_, Vec<_>>::new();
    entries.retain(|entry| {
        let Some(key) = key(entry.path) else { return true };
        taken.entry(key).or_default().push(*entry);
        false
    });
    taken
}

/// Returns `NAME_PARTICIPANT` from `NAME_PARTICIPANT_assignsubmission_…`, the name of a file or a folder.
fn moodle_key(path: &str) -> Option<&str> {
    path.split('/').find_map(|part| part.split_once("_assignsubmission_")).map(|(key, _)| key)
}

fn take_moodle<'a>(entries: &mut Vec<&'a FileEntry<'a>>) -> Vec<Group<'a>> {
    let groups = take_by(entries, moodle_key).into_iter().map(|(key, entries)| {
        let (name, number) = key.rsplit_once('_').filter(|(_, number)| is_number(number)).unwrap_or((key, ""));
        let student = Student { name: name.to_owned(), participant: number.to_owned(), ..named_by("Moodle") };
        Group { student, entries }
    });
    groups.collect()
}

/// Returns `ASSIGNMENT_LOGIN_attempt_TIME` from the start of a file's or folder's name. The word `attempt` may
/// be translated, so only the time is recognised.
fn blackboard_key(path: &str) -> Option<&str> {
    // A time has six numbers, from the year to the second.
    let is_time = |time: &str| time.split('-').filter(|part| is_number(part)).count() == 6;
    path.split('/').find_map(|part| {
        // Try the text after each underscore as the time.
        let mut starts = part.match_indices('_').map(|(underscore, _)| underscore + 1);
        let time_start = starts.find(|start| part.get(*start..start + TIME_LENGTH).is_some_and(is_time))?;
        Some(&part[..time_start + TIME_LENGTH])
    })
}

/// Takes the files of each attempt that has a receipt, or the English word `attempt` in its name.
fn take_blackboard<'a>(entries: &mut Vec<&'a FileEntry<'a>>) -> Vec<Group<'a>> {
    let attempts = take_by(entries, blackboard_key);
    // An attempt's prefix is `ASSIGNMENT_LOGIN`. It can be found only if the key has the English word `attempt`.
    let assignment_and_login = |key: &'a str| key[..key.len() - TIME_LENGTH].strip_suffix("_attempt_");
    let all_prefixes: Vec<&str> = attempts.keys().filter_map(|key| assignment_and_login(key)).collect();
    let mut groups = Vec::new();
    for (key, files) in attempts {
        let mut receipts = files.iter().filter(|entry| file_name(entry.path).strip_suffix(".txt") == Some(key));
        let receipt = receipts.find_map(|entry| receipt(entry.text.as_deref()?));
        let (name, login) = match (receipt, assignment_and_login(key)) {
            // A receipt is trusted only if its login also occurs in the file's name.
            (Some((name, login)), _) if key.contains(&format!("_{login}_")) => (name, login),
            (_, Some(prefix)) => ("", without_assignment(prefix, &all_prefixes)),
            (_, None) => {
                // These files are not from Blackboard after all.
                entries.extend(files);
                continue;
            }
        };
        let student = Student { name: name.to_owned(), login: login.to_owned(), ..named_by("Blackboard") };
        groups.push(Group { student, entries: files });
    }
    groups
}

/// Returns the login in `prefix`, which has the form `ASSIGNMENT_LOGIN`.
///
/// Both parts may contain underscores. The assignment is therefore recognised as the beginning that the prefixes of all
/// attempts share. For `Task_2_ann` and `Task_2_bob`, the logins are `ann` and `bob`.
fn without_assignment<'a>(prefix: &'a str, sorted_prefixes: &[&str]) -> &'a str {
    // The list is sorted, so any beginning that its first and last texts share is shared by all of its texts.
    let first = sorted_prefixes.first().copied().unwrap_or_default();
    let last = sorted_prefixes.last().copied().unwrap_or_default();
    let shared_length = first.bytes().zip(last.bytes()).take_while(|(one, other)| one == other).count();
    let separator = prefix.bytes().take(shared_length).rposition(|byte| byte == b'_');
    separator.map_or(prefix, |separator| &prefix[separator + 1..])
}

fn take_canvas<'a>(entries: &mut Vec<&'a FileEntry<'a>>) -> Vec<Group<'a>> {
    let names: Vec<CanvasName<'_>> = entries.iter().filter_map(|entry| CanvasName::of(entry.path)).collect();
    if !are_from_canvas(&names) {
        return Vec::new();
    }
    let students: HashMap<&str, &str> = names.iter().map(|name| (name.user, name.student)).collect();
    let groups = take_by(entries, |path| Some(CanvasName::of(path)?.user)).into_iter().map(|(user, entries)| {
        // A page that Canvas has generated has the student's full name in its title.
        let is_page = |entry: &FileEntry<'_>| CanvasName::of(entry.path).is_some_and(|name| name.attachment.is_none());
        let author =
            entries.iter().filter(|entry| is_page(entry)).find_map(|entry| page_author(entry.text.as_deref()?));
        let name = author.unwrap_or_else(|| students[user].to_owned());
        Group { student: Student { name, canvas_id: user.to_owned(), ..named_by("Canvas") }, entries }
    });
    groups.collect()
}

/// Returns whether the numbers in the names are really Canvas ids. They could also be dates, or the numbers of tasks.
fn are_from_canvas(names: &[CanvasName<'_>]) -> bool {
    let mut student_by_user_id = HashMap::new();
    let mut file_by_attachment_id = HashMap::new();
    // Each user id must go with one student's name, and each attachment id with one file.
    let is_consistent = names.iter().all(|&CanvasName { whole, student, user, attachment }| {
        *student_by_user_id.entry(user).or_insert(student) == student
            && attachment.is_none_or(|id| *file_by_attachment_id.entry(id).or_insert(whole) == whole)
    });
    is_consistent && !names.iter().all(CanvasName::may_be_date)
}

impl<'a> CanvasName<'a> {
    /// Looks for a Canvas name among the components of a path, and reads the first match.
    fn of(path: &'a str) -> Option<Self> {
        path.split('/').find_map(|component| {
            // The student's name may contain underscores, so try each underscore as the end of that name.
            component.match_indices('_').find_map(|(underscore, _)| Self::split_at(component, underscore))
        })
    }

    /// Reads a name, assuming that the user id follows the underscore at this offset.
    fn split_at(whole: &'a str, underscore: usize) -> Option<Self> {
        let (user, rest) = split_off_id(&whole[underscore + 1..])?;
        let attachment = match rest {
            "text.html" | "link.html" => None,
            _ => Some(split_off_id(rest).map(|(id, _)| id)?),
        };
        Some(Self { whole, student: whole[..underscore].trim_end_matches("_LATE"), user, attachment })
    }

    /// Returns whether the two supposed ids may be part of a date, as in `2026_10`, `20261005_101500` or `5_10_2026`.
    fn may_be_date(&self) -> bool {
        let Some(attachment) = self.attachment else { return false };
        let may_be_year = self.user.starts_with("20");
        let digit_counts = (self.user.len(), attachment.len());
        match digit_counts {
            // `2026_10` is a year and a month. `20261005_101500` is a date and a time.
            (4, ..=2) | (8, ..=6) => may_be_year,
            // `20_10` may be a two-digit year and a month. `5_10` looks like a date only with a third number, as in
            // `5_10_2026`.
            (..=2, ..=2) => {
                let number_count = self.whole.split(['_', '.']).filter(|part| is_number(part)).count();
                may_be_year || number_count > 2
            }
            _ => false,
        }
    }
}

/// Splits `ID_REST` at its first underscore, if `ID` is a number without a leading zero.
fn split_off_id(text: &str) -> Option<(&str, &str)> {
    text.split_once('_').filter(|(id, _)| is_number(id) && !id.starts_with('0'))
}

/// Returns the name in the title of a Canvas page: `ASSIGNMENT: NAME`.
fn page_author(text: &str) -> Option<String> {
    let (_, rest) = text.split_once("<title>")?;
    let (title, _) = rest.split_once("</title>")?;
    let (_, name) = title.rsplit_once(": ")?;
    Some(html_escape::decode_html_entities(name.trim()).into_owned())
}
