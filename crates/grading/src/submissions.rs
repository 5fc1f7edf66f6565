//! The submissions to grade: single links, or the rows of a list.

use crate::criteria::RunSource;
use crate::links::fragments;
use crate::spreadsheet::{Row, Sheet};
use crate::student::Student;
use consistory_scene::Text;
use consistory_session::words::args::nested;
use csv::StringRecord;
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
    /// The titles of its file's columns, all different.
    pub(crate) titles: Arc<[String]>,
    /// The cells of its row.
    cells: StringRecord,
    pub(crate) student: Student,
}

impl Submission {
    /// Creates a submission that is not part of a list.
    pub fn new(place: String, link: &str, source: Result<RunSource, Text>) -> Self {
        let (name, titles, cells, student) = Default::default();
        Self { place, name, link: link.to_owned(), source, titles, cells, student }
    }

    pub(crate) fn by(self, student: Student) -> Self {
        Self { name: student.label(), student, ..self }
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
    /// Returns a submission for each row. An empty file gives one that says so.
    pub fn submissions(&self, file: &str) -> Vec<Submission> {
        if self.rows.is_empty() {
            return vec![Submission::new(file.to_owned(), "", Err(Text::key("grading.sheet.empty")))];
        }
        let titles = titles(self);
        let lower: Vec<String> = titles.iter().map(|title| title.to_lowercase()).collect();
        self.rows.iter().map(|row| submission(file, self, row, &titles, &lower)).collect()
    }
}

/// Returns a title for each column. A missing or repeated one gets the column's number.
fn titles(sheet: &Sheet) -> Arc<[String]> {
    let width = sheet.rows.iter().chain(&sheet.header).map(|row| row.cells.len()).max().unwrap_or(0);
    let mut titles: Vec<String> = Vec::with_capacity(width);
    for column in 0..width {
        let mut title = sheet.title(column).map_or_else(|| format!("column {}", column + 1), str::to_owned);
        while titles.contains(&title) {
            title = format!("{title} ({})", column + 1);
        }
        titles.push(title);
    }
    titles.into()
}

/// Returns the run that a text links to, or `None` if it has no link.
pub(crate) fn source_of(text: &str) -> Option<Result<RunSource, Text>> {
    let mut links = fragments(text);
    links.retain(|link| !link.starts_with("#/course"));
    Some(match links.as_slice() {
        [] if text.contains("#/course") => Err(Text::key("grading.link.course")),
        [] => return None,
        [fragment] => Ok(RunSource::Address(fragment.clone())),
        [_, _] => Err(Text::key("grading.link.two")),
        _ => Err(Text::key("grading.link.several")),
    })
}

fn submission(file: &str, sheet: &Sheet, row: &Row, titles: &Arc<[String]>, lower_titles: &[String]) -> Submission {
    let graded = row.graded_cell(sheet);
    let link = row.cells.get(graded).unwrap_or_default();
    let others: Vec<usize> = row.link_cells().filter(|column| *column != graded).collect();
    let source = match source_of(link) {
        Some(source) => source,
        None if !others.is_empty() => Err(Text::key("grading.link.elsewhere")
            .with("graded", nested(sheet.describe(&[graded])))
            .with("others", nested(sheet.describe(&others)))),
        None if link.is_empty() => Err(Text::key("grading.link.none")),
        None => Err(Text::key("grading.link.invalid")),
    };
    let is_name = |(column, cell): &(usize, &str)| *column != graded && !others.contains(column) && !cell.is_empty();
    let named: Vec<(usize, &str)> = row.cells.iter().enumerate().filter(is_name).collect();
    let name: Vec<&str> = named.iter().map(|(_, cell)| *cell).collect();
    Submission {
        place: format!("{file}:{}", row.line),
        name: name.join(", "),
        link: link.to_owned(),
        source,
        titles: Arc::clone(titles),
        cells: row.cells.clone(),
        student: Student::of_row(lower_titles, &named),
    }
}
