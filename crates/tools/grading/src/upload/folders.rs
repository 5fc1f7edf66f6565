//! Finds the students in an archive that does not come from a learning platform. Either its files or its folders are
//! named after them.
//!
//! In `A/s01.txt`, the folder `A` may be a student. It may also be a section of the class, in which `s01` is a student.
//!
//! A file's "owner" is the part of its path that may stand for a student. The owner of `A/s01.txt` is `A` at depth 0,
//! and `A/s01` at depth 1 or deeper. An "answer" is a file with something to grade.

use super::student_files::{FileEntry, Group, answers, first_stems};
use crate::cells::{is_email, numbers};
use crate::note::{Note, Remedy};
use crate::student::Student;
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use std::collections::{BTreeMap, HashSet};

/// The deepest level at which folders may be named after students.
const DEPTH_MAX: usize = 16;
/// Folders with at least this many answers on average are probably sections, and not one student's attempts.
const SECTION_MIN: usize = 3;

/// Files by their owner, which is the path of a folder, or the path of a file without its extension.
type Owners<'a> = BTreeMap<&'a str, Vec<&'a FileEntry<'a>>>;

/// What the folders at some depth stand for.
enum Level {
    /// The class, or its sections.
    Sections,
    Students,
    /// Either sections or students. The note proposes a file name pattern for each reading.
    Unclear(Note),
}

/// Groups files by student. Also returns the paths of the skipped READMEs, which are outside all students' folders.
pub(super) fn groups<'a>(entries: &[&'a FileEntry<'a>]) -> (Vec<Group<'a>>, Vec<&'a str>) {
    // Descend through the levels of sections until the level of the students.
    let mut depth = 0;
    let doubt = loop {
        match level(entries, depth) {
            Level::Sections if depth < DEPTH_MAX => depth += 1,
            Level::Sections | Level::Students => break None,
            Level::Unclear(note) => break Some(note),
        }
    };
    let groups = owners(entries, depth).into_iter().flat_map(|(owner, entries)| {
        let is_folder = entries.iter().any(|entry| is_in_folder(entry, depth));
        let origin = Text::key(if is_folder { "grading.origin.folder" } else { "grading.origin.file" });
        let origin = Some(Note::new(origin, Remedy::StudentPattern));
        // The student's name is the last part of the owner that is not empty. An owner can end with an empty part,
        // because a challenge's id is removed from a file's name: the owner of `ann/echo.js` can be `ann/`.
        let name = owner.rsplit('/').find(|part| !part.is_empty()).unwrap_or(entries[0].path);
        let student = Student { name: name.to_owned(), origin, doubt: doubt.clone(), ..Student::default() };
        Group { student, entries }.split()
    });
    let skipped = entries.iter().filter(|entry| is_skipped(entry, depth));
    (groups.collect(), skipped.map(|entry| entry.path).collect())
}

/// Decides what the folders at a depth stand for, by comparing their names with those of the files and folders inside.
fn level<'a>(entries: &[&'a FileEntry<'a>], depth: usize) -> Level {
    let in_folders: Vec<&FileEntry<'_>> = entries.iter().copied().filter(|entry| is_in_folder(entry, depth)).collect();
    let is_all_in_one_folder = !in_folders.is_empty() && owners(entries, depth).len() == 1;
    if is_all_in_one_folder {
        return Level::Sections;
    }
    let folders = owners(&in_folders, depth);
    // The files and subfolders that are directly inside those folders.
    let children = owners(&in_folders, depth + 1);
    let answer_counts: Vec<usize> = folders.values().map(|entries| answers(entries).len()).collect();
    let has_several_answers = folders.values().any(|entries| distinct_answer_count(entries) > 1);
    let has_several_children = folders.values().any(|entries| owners(entries, depth + 1).len() > 1);
    // If a name such as `run.txt` occurs in several folders, the children are not students, and so the folders are not
    // sections.
    let mut names = HashSet::new();
    let are_child_names_unique = children.keys().all(|path| names.insert(file_name(path)));
    // Folders may be sections if they could hold several students, and are not named like students' ids themselves.
    let may_be_sections = has_several_children && are_child_names_unique && !are_ids(&folders);
    let has_many_answers = answer_counts.iter().sum::<usize>() >= SECTION_MIN * folders.len();
    // They are taken to be sections if their children are named like ids, or if they hold many answers.
    if may_be_sections && (are_ids(&children) || has_many_answers) {
        return Level::Sections;
    }
    // Children that are named like ids, as in `A/s01.txt`, suggest sections. The exception is `s01/s01.txt`, where
    // each folder is named like an id too, and has only one child.
    let has_id_children = are_ids(&children) && (has_several_children || !are_ids(&folders));
    let is_unclear = may_be_sections || has_id_children || has_several_answers;
    if !is_unclear {
        return Level::Students;
    }
    Level::Unclear(propose_patterns(&in_folders, depth, &folders, &children))
}

/// Returns the number of different answers among some files. Files with the same links count as one answer.
fn distinct_answer_count<'a>(entries: &[&'a FileEntry<'a>]) -> usize {
    let representatives: HashSet<&str> = first_stems(entries).into_values().collect();
    representatives.len()
}

/// Returns a note with two file name patterns. The first is right if the folders at this depth are students, and the
/// second is right if they are sections. `in_folders` are the files inside these folders.
fn propose_patterns(in_folders: &[&FileEntry<'_>], depth: usize, folders: &Owners<'_>, children: &Owners<'_>) -> Note {
    let above = "*/".repeat(depth);
    // If the folders are sections, the students are their children. A pattern such as `{id}` finds a student in a
    // file's name at any depth. To find a student in a subfolder's name, it needs a `*/` for each folder above.
    let has_subfolders = in_folders.iter().any(|entry| is_in_folder(entry, depth + 1));
    let section_prefix = if has_subfolders { format!("{above}*/") } else { String::new() };
    let example = in_folders.iter().find(|entry| !is_skipped(entry, depth + 1)).unwrap_or(&in_folders[0]);
    let students = format!("{above}{}/", pattern_field(folders));
    let sections = section_prefix + pattern_field(children);
    Note::new(text!("grading.files.unclear", path = plain(example.path), students, sections), Remedy::StudentPattern)
}

/// Returns whether all the owners' names look like distinct ids. An id is an email address, or a name that contains
/// exactly one number of at least two digits, such as `s01`. A date or a time has several numbers, so it is not an id.
fn are_ids(owners: &Owners<'_>) -> bool {
    let mut seen = HashSet::new();
    let is_new_id = |name| {
        if is_email(name) {
            return seen.insert(name);
        }
        match numbers(name).collect::<Vec<_>>()[..] {
            [number] => number.len() > 1 && seen.insert(number),
            _ => false,
        }
    };
    !owners.is_empty() && owners.keys().map(|path| file_name(path)).all(is_new_id)
}

/// Returns the placeholder that best describes the owners' names in a file name pattern.
fn pattern_field(owners: &Owners<'_>) -> &'static str {
    if owners.keys().all(|path| is_email(file_name(path))) {
        "{email}"
    } else if are_ids(owners) {
        "{id}"
    } else {
        "{name}"
    }
}

/// Groups files by their owner at this depth.
fn owners<'a>(entries: &[&'a FileEntry<'a>], depth: usize) -> Owners<'a> {
    let mut owners = Owners::new();
    for entry in entries.iter().filter(|entry| !is_skipped(entry, depth)) {
        let folder = entry.path.match_indices('/').nth(depth).map(|(end, _)| &entry.path[..end]);
        owners.entry(folder.unwrap_or(&entry.stem)).or_default().push(entry);
    }
    owners
}

/// Returns whether a file is inside a folder at this depth. `A/s01.txt` is inside a folder at depth 0, but not at 1.
fn is_in_folder(entry: &FileEntry<'_>, depth: usize) -> bool {
    entry.path.matches('/').count() > depth
}

/// Returns whether a file is a README that is outside all folders at this depth, and so belongs to no student.
fn is_skipped(entry: &FileEntry<'_>, depth: usize) -> bool {
    entry.is_readme && !is_in_folder(entry, depth)
}

pub(super) fn is_readme(path: &str) -> bool {
    ["readme", "read me", "说明"].contains(&without_extension(file_name(path)).to_lowercase().as_str())
}

pub(super) fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

pub(super) fn without_extension(path: &str) -> &str {
    match path.rsplit_once('.') {
        Some((stem, extension)) if !extension.contains('/') => stem,
        _ => path,
    }
}
