//! Decides which submissions belong to one student.
//!
//! A [`Row`] is one graded submission. An identifier is a field such as an email address or a student id, but not a
//! name. A list is an uploaded table with one submission in each line.

use crate::cells::{comparable, numbers};
use crate::note::{Note, enumerate};
use crate::report::Row;
use crate::student::{Field, SHORT_ID_MAX, Student};
use crate::submissions::Submission;
use consistory_scene::{Arg, Text, text};
use consistory_session::words::args::plain;
use std::collections::{HashMap, HashSet};

/// The most characters of a name or a cell that a note quotes.
const VALUE_CHARS_MAX: usize = 80;
/// The most characters of a column's title that a note quotes.
const TITLE_CHARS_MAX: usize = 60;

/// The rows of a class, grouped by student.
///
/// Rows belong to one student if they share an identifier and do not contradict each other. Rows are ambiguous in
/// these cases:
///
/// - They share only a name.
/// - They agree in one field, such as the student id, but differ in another, such as the email address.
/// - They differ in a column whose meaning is unknown.
/// - They come from different lists, and share only a short id, such as `7`.
///
/// The last two cases do not apply if every row identifies its student reliably. That is so if the user has chosen the
/// identifying field, or if the rows have both a name and an email address, for example.
#[derive(Debug)]
pub struct Roster<'a> {
    rows: &'a [Row],
    pub(crate) groups: Vec<Group>,
    /// The index of each row's group. An anonymous row has none.
    group_of: Vec<Option<usize>>,
}

/// The rows that are, or may be, one student's.
#[derive(Debug, Default)]
pub(crate) struct Group {
    /// Everything that the rows say about the student.
    pub(crate) student: Student,
    /// The indices of the rows, in order.
    pub(crate) rows: Vec<usize>,
    differences: Vec<Difference>,
    doubt: Option<Doubt>,
}

/// Two different values that a group's rows have in the column with this title.
#[derive(Debug)]
struct Difference {
    title: String,
    values: [String; 2],
}

/// Why the rows of a group may belong to several students.
#[derive(Debug)]
enum Doubt {
    /// Two rows disagree about one field. These are their values.
    Contradiction([String; 2]),
    /// One of the rows has a name but no identifier.
    OnlyName,
    /// The rows differ in columns that are not known to identify a student.
    Differences,
    /// The rows are in different lists and share only a short id. Two classes may each have a student number 7.
    ShortId,
}

impl<'a> Roster<'a> {
    /// Groups rows by student.
    pub fn new(rows: &'a [Row]) -> Self {
        let students: Vec<&Student> = rows.iter().map(|row| &row.submission.student).collect();
        let mut roster = Self { rows, groups: Vec::new(), group_of: vec![None; rows.len()] };
        // `first` is the earliest row that is connected to this one, or this row itself.
        for (index, first) in first_connected(&students).into_iter().enumerate() {
            let student = students[index];
            if let Some(group) = roster.group_of[first] {
                roster.group_of[index] = Some(group);
                roster.groups[group].add(index, student);
            } else if student.key().is_some() {
                // The student is not anonymous, so the row starts a new group.
                roster.group_of[index] = Some(roster.groups.len());
                roster.groups.push(Group { student: student.clone(), rows: vec![index], ..Group::default() });
            }
        }
        for group in roster.groups.iter_mut().filter(|group| group.rows.len() > 1) {
            group.look_for_second_student(rows);
        }
        roster
    }

    /// If the row at `index` certainly belongs to a student with an earlier row, returns that student's first row.
    pub fn same_as(&self, index: usize) -> Option<&'a Row> {
        let group = self.group(index)?;
        let first = group.rows[0];
        if group.doubt.is_none() && first != index { Some(&self.rows[first]) } else { None }
    }

    /// If it is unclear which student the row at `index` belongs to, returns a note that says why.
    pub fn ambiguity(&self, index: usize) -> Option<Note> {
        let group = self.group(index)?;
        // The student's fields may have been read from the wrong place in the upload. That doubt is reported first.
        if let Some(doubt) = &self.rows[index].submission.student.doubt {
            return Some(doubt.clone());
        }
        let text = match group.doubt.as_ref()? {
            Doubt::Contradiction([one, other]) => {
                text!("grading.roster.contradiction", one = quoted(one), other = quoted(other))
            }
            Doubt::OnlyName => text!("grading.roster.only-name", name = quoted(&group.student.name)),
            Doubt::Differences => {
                text!("grading.roster.differences", student = group.label(), differences = group.describe_differences())
            }
            Doubt::ShortId => text!("grading.roster.short-id", student = group.label()),
        };
        let remedy = group.student.origin.as_ref().and_then(|origin| origin.remedy);
        Some(Note { text: text.with("places", self.places(group)), remedy })
    }

    /// Returns a note for each set of ambiguous rows.
    pub fn ambiguities(&self) -> impl Iterator<Item = Note> {
        let mut notes: Vec<Note> = self.groups.iter().filter_map(|group| self.ambiguity(group.rows[0])).collect();
        // If the layout of an archive is unclear, all its students have the same note.
        notes.dedup();
        notes.into_iter()
    }

    /// Returns a note for each student who has several rows.
    pub fn merges(&self) -> impl Iterator<Item = Note> {
        self.groups.iter().filter(|group| group.rows.len() > 1 && group.doubt.is_none()).map(|group| {
            let text = if group.differences.is_empty() {
                Text::key("grading.roster.merged")
            } else {
                text!("grading.roster.merged-different", differences = group.describe_differences())
            };
            text.with("student", group.label()).with("places", self.places(group)).into()
        })
    }

    /// Returns an author number for each row, for the detection of copies.
    ///
    /// The rows of a group count as one author, even if they are linked only by a name. If the group has any other
    /// [`Doubt`], each of its rows counts as a separate author.
    pub(crate) fn authors(&self) -> Vec<usize> {
        let is_one_author = |group: &&Group| matches!(group.doubt, None | Some(Doubt::OnlyName));
        let author = |index| self.group(index).filter(is_one_author).map_or(index, |group| group.rows[0]);
        (0..self.rows.len()).map(author).collect()
    }

    fn group(&self, index: usize) -> Option<&Group> {
        let group_index = self.group_of.get(index).copied().flatten()?;
        Some(&self.groups[group_index])
    }

    /// Lists where the group's rows are in the upload, such as `file:2`.
    fn places(&self, group: &Group) -> Arg {
        enumerate(group.rows.iter().map(|index| Text::plain(&self.rows[*index].submission.place)))
    }
}

impl Group {
    /// Adds a row, fills in what it newly says about the student, and records any doubt that it raises.
    fn add(&mut self, index: usize, other: &Student) {
        self.rows.push(index);
        // Whether the user has chosen the column or the pattern that identifies students.
        let is_chosen = self.student.is_chosen && other.is_chosen;
        if !is_chosen && (!self.student.has_identifier() || !other.has_identifier()) {
            self.doubt.get_or_insert(Doubt::OnlyName);
        }
        for field in Field::IDENTIFIERS.into_iter().chain([Field::Name]) {
            // If the user has chosen the identifier, the name is only displayed, and may differ.
            let may_differ = is_chosen && field == Field::Name;
            match (self.student.comparable(field), other.comparable(field)) {
                // The group does not know this field yet, so it is copied from the new row.
                (None, _) => other.field(field).clone_into(self.student.field_mut(field)),
                (Some(known), Some(new)) if known != new && !may_differ => {
                    let values = [&self.student, other].map(|student| student.field(field).to_owned());
                    self.doubt = Some(Doubt::Contradiction(values));
                }
                (Some(_), _) => {}
            }
        }
    }

    /// Looks for signs of a second student: differences in the rows' other columns, or a short id in several lists.
    fn look_for_second_student(&mut self, rows: &[Row]) {
        let submissions: Vec<&Submission> = self.rows.iter().map(|index| &rows[*index].submission).collect();
        self.differences = differences(&submissions);
        if submissions.iter().all(|submission| submission.student.is_chosen || submission.student.is_certain()) {
            return;
        }
        let spans_lists = || submissions.iter().any(|submission| !submission.shares_list_with(submissions[0]));
        let has_short_id = || submissions.iter().any(|submission| is_short_id(&submission.student.label()));
        if !self.differences.is_empty() {
            self.doubt.get_or_insert(Doubt::Differences);
        } else if spans_lists() && has_short_id() {
            self.doubt = Some(Doubt::ShortId);
        }
    }

    fn label(&self) -> Arg {
        plain(quoted(&self.student.label()))
    }

    fn describe_differences(&self) -> Arg {
        enumerate(self.differences.iter().map(|Difference { title, values: [one, other] }| {
            text!("grading.roster.difference", title = plain(title), one = plain(one), other = plain(other))
        }))
    }
}

fn quoted(value: &str) -> String {
    format!("{value:.VALUE_CHARS_MAX$}")
}

/// Returns whether a student's label is short and contains a number, as `7` and `s12` do.
fn is_short_id(label: &str) -> bool {
    label.len() <= SHORT_ID_MAX && numbers(label).next().is_some()
}

/// Returns the first pair of different values in each column. Empty cells are ignored.
fn differences(submissions: &[&Submission]) -> Vec<Difference> {
    let mut first_by_title = HashMap::new();
    let mut reported_titles = HashSet::new();
    let mut differences = Vec::new();
    for (title, cell) in submissions.iter().flat_map(|submission| submission.details()) {
        let value = comparable(cell);
        let (first_cell, first_value) = first_by_title.entry(title).or_insert_with(|| (cell, value.clone()));
        if *first_value != value && reported_titles.insert(title) {
            let values = [*first_cell, cell].map(quoted);
            differences.push(Difference { title: format!("{title:.TITLE_CHARS_MAX$}"), values });
        }
    }
    differences
}

/// Returns, for each student, the index of the first student who is connected to them by a chain of shared identifiers.
///
/// A shared name usually does not connect students. It does if one student with that name has no identifier, because a
/// learning platform would have to match that student's grade by name.
fn first_connected(students: &[&Student]) -> Vec<usize> {
    let unidentified = students.iter().filter(|student| !student.has_identifier());
    let names_without_id: HashSet<String> =
        unidentified.filter_map(|student| student.comparable(Field::Name)).collect();
    // A union-find forest in which the root of each set is its lowest index.
    let mut parents: Vec<usize> = (0..students.len()).collect();
    let mut first_with = HashMap::new();
    for (index, student) in students.iter().enumerate() {
        for field in Field::IDENTIFIERS.into_iter().chain([Field::Name]) {
            let Some(value) = student.comparable(field) else { continue };
            if field != Field::Name || names_without_id.contains(&value) {
                let first_with_value = *first_with.entry((field, value)).or_insert(index);
                // Unite the two sets, by attaching the higher root to the lower root.
                let other_root = root(&mut parents, first_with_value);
                let own_root = root(&mut parents, index);
                parents[other_root.max(own_root)] = other_root.min(own_root);
            }
        }
    }
    (0..students.len()).map(|index| root(&mut parents, index)).collect()
}

/// Finds the root in a union-find forest, and halves the path to it.
fn root(parents: &mut [usize], mut index: usize) -> usize {
    while parents[index] != index {
        parents[index] = parents[parents[index]];
        index = parents[index];
    }
    index
}
