//! Decides which submissions belong to one student.

use crate::cells::{comparable, numbers};
use crate::note::{Note, enumerate};
use crate::report::Row;
use crate::student::{Field, SHORT_ID_MAX, Student};
use crate::submissions::Submission;
use consistory_scene::{Arg, Text};
use consistory_session::words::args::plain;
use std::collections::{HashMap, HashSet};

/// The students who handed in some rows.
///
/// Rows are one student's if they share an identifier and contradict each other in nothing. Rows that share only a
/// name, or that agree in one field and differ in another, are ambiguous. So are those that differ in a column whose
/// meaning is unknown, unless the user has chosen what identifies a student, or the rows have more than one identifier.
#[derive(Debug)]
pub struct Roster<'a> {
    rows: &'a [Row],
    pub(crate) groups: Vec<Group>,
    /// The index of each row's group. An anonymous row has none.
    group_of: Vec<Option<usize>>,
}

/// The rows that are, or may be, one student's.
#[derive(Debug)]
pub(crate) struct Group {
    /// All that they say about the student.
    pub(crate) student: Student,
    /// Their indices, in order.
    pub(crate) rows: Vec<usize>,
    differences: Vec<Difference>,
    doubt: Option<Doubt>,
}

/// Two values that the rows of a group have under one title.
#[derive(Debug)]
struct Difference {
    title: String,
    values: [String; 2],
}

/// Why the rows of a group may be those of several students.
#[derive(Debug)]
enum Doubt {
    /// They have both of these values for one field.
    Contradiction([String; 2]),
    /// One has nothing but the name.
    OnlyName,
    /// They differ in other columns.
    Differences,
    /// They are in different lists, and have nothing but a short id.
    ShortId,
}

impl<'a> Roster<'a> {
    /// Groups rows by student.
    pub fn new(rows: &'a [Row]) -> Self {
        let students: Vec<&Student> = rows.iter().map(|row| &row.submission.student).collect();
        let mut roster = Self { rows, groups: Vec::new(), group_of: vec![None; rows.len()] };
        for (index, first) in first_connected(&students).into_iter().enumerate() {
            let student = students[index];
            if let Some(group) = roster.group_of[first] {
                roster.group_of[index] = Some(group);
                roster.groups[group].add(index, student);
            } else if student.key().is_some() {
                roster.group_of[index] = Some(roster.groups.len());
                roster.groups.push(Group {
                    student: student.clone(),
                    rows: vec![index],
                    differences: Vec::new(),
                    doubt: None,
                });
            }
        }
        for group in roster.groups.iter_mut().filter(|group| group.rows.len() > 1) {
            group.compare(rows);
        }
        roster
    }

    /// Returns the first row of the student who handed in the row with this index, if that is an earlier one.
    pub fn same_as(&self, index: usize) -> Option<&'a Row> {
        let group = self.group(index)?;
        (group.doubt.is_none() && group.rows[0] != index).then(|| &self.rows[group.rows[0]])
    }

    /// Says why the row with this index may or may not be the same student's as others, if that is so.
    pub fn ambiguity(&self, index: usize) -> Option<Note> {
        let group = self.group(index)?;
        if let Some(doubt) = &self.rows[index].submission.student.doubt {
            return Some(doubt.clone());
        }
        let text = match group.doubt.as_ref()? {
            Doubt::Contradiction([one, other]) => Text::key("grading.roster.contradiction")
                .with("one", plain(format!("{one:.80}")))
                .with("other", plain(format!("{other:.80}"))),
            Doubt::OnlyName => {
                Text::key("grading.roster.only-name").with("name", plain(format!("{:.80}", group.student.name)))
            }
            Doubt::Differences => Text::key("grading.roster.differences")
                .with("student", group.label())
                .with("differences", group.describe_differences()),
            Doubt::ShortId => Text::key("grading.roster.short-id").with("student", group.label()),
        };
        let remedy = group.student.origin.as_ref().and_then(|origin| origin.remedy);
        Some(Note { text: text.with("places", self.places(group)), remedy })
    }

    /// Returns a note for each set of ambiguous rows.
    pub fn ambiguities(&self) -> impl Iterator<Item = Note> {
        let mut notes: Vec<Note> = self.groups.iter().filter_map(|group| self.ambiguity(group.rows[0])).collect();
        // All the students of an archive share the doubt about its layout.
        notes.dedup();
        notes.into_iter()
    }

    /// Returns a note for each student who has several rows.
    pub fn merges(&self) -> impl Iterator<Item = Note> {
        self.groups.iter().filter(|group| group.rows.len() > 1 && group.doubt.is_none()).map(|group| {
            let text = if group.differences.is_empty() {
                Text::key("grading.roster.merged")
            } else {
                Text::key("grading.roster.merged-different").with("differences", group.describe_differences())
            };
            text.with("student", group.label()).with("places", self.places(group)).into()
        })
    }

    /// Returns for each row a number that it shares with the rows that nothing shows to be another student's.
    pub(crate) fn authors(&self) -> Vec<usize> {
        let author = |index| match self.group(index) {
            None | Some(Group { doubt: Some(Doubt::Contradiction(_) | Doubt::Differences | Doubt::ShortId), .. }) => {
                index
            }
            Some(group) => group.rows[0],
        };
        (0..self.rows.len()).map(author).collect()
    }

    fn group(&self, index: usize) -> Option<&Group> {
        Some(&self.groups[(*self.group_of.get(index)?)?])
    }

    fn places(&self, group: &Group) -> Arg {
        enumerate(group.rows.iter().map(|index| Text::plain(&self.rows[*index].submission.place)))
    }
}

impl Group {
    fn add(&mut self, index: usize, other: &Student) {
        self.rows.push(index);
        let is_chosen = self.student.is_chosen && other.is_chosen;
        if !is_chosen && (!self.student.has_identifier() || !other.has_identifier()) {
            self.doubt.get_or_insert(Doubt::OnlyName);
        }
        for field in Field::IDENTIFIERS.into_iter().chain([Field::Name]) {
            match (self.student.comparable(field), other.comparable(field)) {
                (None, _) => other.field(field).clone_into(self.student.field_mut(field)),
                // The name beside a chosen identifier is only shown.
                (Some(known), Some(new)) if known != new && !(is_chosen && field == Field::Name) => {
                    let values = [&self.student, other].map(|student| student.field(field).to_owned());
                    self.doubt = Some(Doubt::Contradiction(values));
                }
                (Some(_), _) => {}
            }
        }
    }

    /// Looks in the other columns of its rows, and at their lists, for signs of a second student.
    fn compare(&mut self, rows: &[Row]) {
        let own: Vec<&Submission> = self.rows.iter().map(|index| &rows[*index].submission).collect();
        self.differences = differences(&own);
        if own.iter().all(|one| one.student.is_chosen || one.student.is_certain()) {
            return;
        }
        let is_short_id = |label: String| label.len() <= SHORT_ID_MAX && numbers(&label).next().is_some();
        if !self.differences.is_empty() {
            self.doubt.get_or_insert(Doubt::Differences);
        } else if own.iter().any(|one| !one.shares_list_with(own[0]))
            && own.iter().any(|one| is_short_id(one.student.label()))
        {
            self.doubt = Some(Doubt::ShortId);
        }
    }

    fn label(&self) -> Arg {
        plain(format!("{:.80}", self.student.label()))
    }

    fn describe_differences(&self) -> Arg {
        enumerate(self.differences.iter().map(|Difference { title, values: [one, other] }| {
            Text::key("grading.roster.difference")
                .with("title", plain(title))
                .with("one", plain(one))
                .with("other", plain(other))
        }))
    }
}

/// Returns the first difference under each title. An empty cell differs from nothing.
fn differences(submissions: &[&Submission]) -> Vec<Difference> {
    let mut first = HashMap::new();
    let mut reported = HashSet::new();
    let mut differences = Vec::new();
    for (title, cell) in submissions.iter().flat_map(|one| one.details()) {
        let value = comparable(cell);
        let (shown, known) = first.entry(title).or_insert_with(|| (cell, value.clone()));
        if *known != value && reported.insert(title) {
            let values = [*shown, cell].map(|value| format!("{value:.80}"));
            differences.push(Difference { title: format!("{title:.60}"), values });
        }
    }
    differences
}

/// Returns for each student the index of the first one to whom shared values connect them. A name connects only if
/// it is all that is known about one of its bearers, because a platform then goes by it.
fn first_connected(students: &[&Student]) -> Vec<usize> {
    let unidentified = students.iter().filter(|student| !student.has_identifier());
    let bare_names: HashSet<String> = unidentified.filter_map(|student| student.comparable(Field::Name)).collect();
    let mut parents: Vec<usize> = (0..students.len()).collect();
    let mut first_with = HashMap::new();
    for (index, student) in students.iter().enumerate() {
        for field in Field::IDENTIFIERS.into_iter().chain([Field::Name]) {
            let Some(value) = student.comparable(field) else { continue };
            if field != Field::Name || bare_names.contains(&value) {
                let earlier = root(&mut parents, *first_with.entry((field, value)).or_insert(index));
                let own = root(&mut parents, index);
                parents[earlier.max(own)] = earlier.min(own);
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
