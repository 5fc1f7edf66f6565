//! The submissions to grade: single links, or the rows of a list.

use crate::cells::{is_incidental, is_placeholder};
use crate::criteria::RunSource;
use crate::links::{fragments, hand_in_links, holds_program, is_hand_in};
use crate::note::{Note, enumerate};
use crate::programs::Submitted;
use crate::spreadsheet::{Flaw, Row, Sheet};
use crate::student::Student;
use crate::student_columns::Students;
use consistory_programs::Challenge;
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use csv::StringRecord;
use std::collections::HashSet;
use std::sync::Arc;

/// A submitted link.
#[derive(Clone, Debug)]
pub struct Submission {
    /// Where it was found, such as a file and a line.
    pub place: String,
    /// The other cells of its row, which identify the author.
    pub name: String,
    /// The link as given.
    pub link: String,
    /// The run, or the reason why there is none.
    pub source: Result<RunSource, Text>,
    /// The programs in its links and files.
    pub(crate) programs: Vec<Submitted>,
    /// The links in it with which a whole assignment is handed in.
    pub(crate) assignment_links: Vec<String>,
    /// The titles of its file's columns, all different.
    pub(crate) titles: Arc<[String]>,
    /// The cells of its row.
    cells: StringRecord,
    /// The columns in which its row may tell students apart: all but links, times, counters and placeholders.
    details: Vec<usize>,
    pub(crate) is_hidden: bool,
    /// The link columns of its list, if it is [uncertain](Sheet::is_column_uncertain) which one is to be graded.
    pub(crate) rival_columns: Option<Arc<Text>>,
    pub(crate) student: Student,
}

impl Submission {
    /// Creates a submission that is not part of a list.
    pub fn new(place: String, link: &str, source: Result<RunSource, Text>) -> Self {
        Self {
            place,
            name: String::new(),
            link: link.to_owned(),
            source,
            programs: Submitted::in_text(link).collect(),
            assignment_links: hand_in_links(link),
            titles: Arc::default(),
            cells: StringRecord::new(),
            details: Vec::new(),
            is_hidden: false,
            rival_columns: None,
            student: Student::default(),
        }
    }

    /// Returns the URL fragments of its links that hand in a whole assignment.
    pub fn assignment_links(&self) -> &[String] {
        &self.assignment_links
    }

    /// Returns a copy of the submission whose only program is `source`, handed in for `challenge`.
    #[must_use]
    pub fn with_program(&self, challenge: &Challenge, source: &str) -> Self {
        let file = Submitted::File { name: format!("{}.js", challenge.id), text: Some(source.to_owned()) };
        Self { programs: vec![file], ..self.clone() }
    }

    /// Returns the name and one identifier of its author, unless it is anonymous.
    pub fn author(&self) -> Option<String> {
        self.student.key().map(|_| self.student.label())
    }

    /// Returns where the author's identity was read from, such as some columns or the name of the file.
    pub fn identified_by(&self) -> Option<&Text> {
        self.student.origin.as_ref().map(|origin| &origin.text)
    }

    /// Returns its cell in the column with this title, if its list has one.
    pub(crate) fn column(&self, title: &str) -> Option<&str> {
        Some(self.cells.get(self.titles.iter().position(|known| known == title)?).unwrap_or_default())
    }

    /// Returns the titles and cells that may tell its author from another.
    pub(crate) fn details(&self) -> impl Iterator<Item = (&str, &str)> {
        self.details.iter().map(|column| (self.titles[*column].as_str(), &self.cells[*column]))
    }

    /// Returns whether both are rows of one list, or neither is a row of any.
    pub(crate) fn shares_list_with(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.titles, &other.titles) || (self.titles.is_empty() && other.titles.is_empty())
    }

    /// Returns its author and its place, for a message.
    pub(crate) fn describe(&self) -> String {
        match self.student.label().as_str() {
            "" => self.place.clone(),
            author => format!("{author:.80} ({})", self.place),
        }
    }

    /// Returns the titles and cells of its row.
    pub fn columns(&self) -> impl Iterator<Item = (&str, &str)> {
        self.titles.iter().map(String::as_str).zip(&self.cells)
    }
}

impl Sheet {
    /// Returns a submission for each row. An empty file gives one that says so. Adds notes on how the students were
    /// identified and what was skipped.
    pub fn submissions(&self, file: &str, notes: &mut Vec<Note>) -> Vec<Submission> {
        let file = self.place(file);
        if self.rows.is_empty() {
            let key = if self.header.is_some() { "grading.sheet.only-header" } else { "grading.sheet.empty" };
            return vec![Submission::new(file, "", Err(Text::key(key)))];
        }
        let Students { all, origin, counters, notes: passed_over, .. } = Students::of(self);
        if let Some(Note { text, remedy }) = origin.clone() {
            notes.push(Note { text: text!("grading.origin", origin = self.locate(text)), remedy });
        }
        notes.extend(passed_over);
        notes.extend(self.layout_notes());
        let titles = titles(self);
        let rival_columns =
            self.is_column_uncertain().then(|| Arc::new(self.locate(self.describe(&self.link_columns))));
        let submissions = self.rows.iter().zip(all).map(|(row, student)| {
            let origin = if student.key().is_some() { origin.clone() } else { None };
            let student = Student { origin, ..student };
            let submission = submission(&file, self, row, &counters);
            Submission { titles: Arc::clone(&titles), rival_columns: rival_columns.clone(), student, ..submission }
        });
        submissions.collect()
    }

    /// Names the links that are not graded, and the rows and columns that are read although they are hidden.
    fn layout_notes(&self) -> Vec<Note> {
        let hidden_lines: Vec<usize> = self.rows.iter().filter(|row| row.is_hidden).map(|row| row.line).collect();
        let hidden_columns: Vec<usize> = self.hidden_columns.range(..self.width()).copied().collect();
        let line = |line: &usize| self.locate(text!("grading.sheet.line", line = plain(line)));
        let about_lines =
            |key, lines: &[usize]| (!lines.is_empty()).then(|| text!(key, lines = enumerate(lines.iter().map(line))));
        let about_columns = |key, columns: &[usize]| {
            (!columns.is_empty()).then(|| text!(key, columns = self.locate(self.describe(columns))))
        };
        let notes = [
            about_lines("grading.sheet.above-header", &self.skipped_lines),
            about_lines("grading.sheet.hidden-rows", &hidden_lines),
            about_columns("grading.sheet.feedback", &self.feedback_columns),
            about_columns("grading.sheet.hidden-columns", &hidden_columns),
        ];
        notes.into_iter().flatten().map(Note::from).collect()
    }
}

/// Returns a title for each column. A missing or repeated one gets the column's number.
fn titles(sheet: &Sheet) -> Arc<[String]> {
    let mut taken = HashSet::new();
    let title = |column: usize| {
        let mut title = sheet.title(column).map_or_else(|| format!("column {}", column + 1), str::to_owned);
        while !taken.insert(title.clone()) {
            title = format!("{title} ({})", column + 1);
        }
        title
    };
    (0..sheet.width()).map(title).collect()
}

/// Returns the run that a text links to, or the reason why its links cannot be graded. Returns `None` if it has no
/// link.
pub(crate) fn source_of(text: &str) -> Option<Result<RunSource, Text>> {
    let mut links = fragments(text);
    let has_hand_in = links.iter().any(|link| is_hand_in(link));
    links.retain(|link| !link.starts_with("#/course"));
    Some(match links.as_slice() {
        [] if has_hand_in => Err(Text::key("grading.link.hand-in")),
        [] if text.contains("#/course") => Err(Text::key("grading.link.course")),
        [] => return None,
        [first, ..] if holds_program(first) => Err(Text::key("grading.link.program")),
        [fragment] => Ok(RunSource::Address(fragment.clone())),
        [_, _] => Err(Text::key("grading.link.two")),
        _ => Err(Text::key("grading.link.several")),
    })
}

/// Returns the programs in the graded cells of a row.
fn programs(sheet: &Sheet, row: &Row) -> Vec<Submitted> {
    let graded = row.graded_cell(sheet);
    let is_joined = |column: &usize| sheet.has_joined_columns() && !sheet.hidden_columns.contains(column);
    let mut columns = row.answer_cells(sheet);
    columns.retain(|column| *column == graded || is_joined(column));
    if columns.iter().any(|column| row.flaws.get(column) == Some(&Flaw::Mismatch)) {
        return vec![Submitted::Mismatch];
    }
    columns.into_iter().flat_map(|column| Submitted::in_text(&row.cells[column])).collect()
}

/// Returns what a row says about its submission, except for the student.
fn submission(file: &str, sheet: &Sheet, row: &Row, counters: &[usize]) -> Submission {
    let graded = row.graded_cell(sheet);
    let link = row.cells.get(graded).unwrap_or_default();
    let others: Vec<usize> = row.answer_cells(sheet).into_iter().filter(|column| *column != graded).collect();
    let flaw = row.flaws.get(&graded);
    let source = match source_of(link) {
        _ if flaw == Some(&Flaw::Mismatch) => Err(Text::key("grading.link.mismatch")),
        Some(source) => source,
        None if !others.is_empty() => {
            Err(text!("grading.link.elsewhere", graded = sheet.describe(&[graded]), others = sheet.describe(&others)))
        }
        None if flaw == Some(&Flaw::Computed) => Err(Text::key("grading.link.computed")),
        None if link.is_empty() => Err(Text::key("grading.link.none")),
        None => Err(Text::key("grading.link.invalid")),
    };
    let name: Vec<&str> = row.plain_cells(sheet).map(|(_, cell)| cell).collect();
    let is_detail = |(column, cell): &(usize, &str)| {
        let is_link_or_counter = sheet.link_columns.contains(column) || counters.contains(column);
        !is_link_or_counter && !is_incidental(cell) && !is_placeholder(cell)
    };
    Submission {
        name: name.join(", "),
        link: link.to_owned(),
        programs: programs(sheet, row),
        assignment_links: if flaw == Some(&Flaw::Mismatch) { Vec::new() } else { hand_in_links(link) },
        cells: row.cells.clone(),
        details: row.plain_cells(sheet).filter(is_detail).map(|(column, _)| column).collect(),
        is_hidden: row.is_hidden,
        ..Submission::new(format!("{file}:{}", row.line), "", source)
    }
}
