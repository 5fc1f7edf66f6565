//! The grades as rows of a table, and as CSV.

use crate::credit::rounded;
use crate::grader::GradedRun;
use crate::items::ItemResult;
use crate::programs::Program;
use crate::submissions::Submission;
use consistory_protocol_api::notation::is_control;
use consistory_scene::{Text, text};
use consistory_session::SessionError;
use consistory_session::words::args::plain;
use std::collections::{HashMap, HashSet};
use std::sync::Arc;

/// The titles of the columns, which are the same in every language.
pub(crate) const COLUMNS: [&str; 8] = ["place", "name", "met", "assigned", "reached", "why", "digest", "link"];

/// The title of the optional column with the partial credit.
const CREDIT_TITLE: &str = "credit";
/// The index at which that column is inserted, which is before `why`.
const CREDIT_INDEX: usize = 5;

/// A spreadsheet that expects another delimiter starts a cell after each of these.
pub(crate) const CELL_BREAKS: [char; 4] = [';', '\t', '\r', '\n'];

/// Renders a text in the user's language.
pub type Render<'a> = &'a dyn Fn(&Text) -> String;

/// A submission and its grade.
#[derive(Clone, Debug)]
pub struct Row {
    /// The submission.
    pub submission: Submission,
    /// Its grade, or the reason why it has none.
    pub outcome: Result<GradedRun, SessionError>,
    /// Whether it matches the assignment, if there is one.
    pub is_assigned: Option<bool>,
    /// Whether it meets the expectations, if there are any.
    pub is_reached: Option<bool>,
    /// Whether its grade is open: a test gave no verdict, a document is missing, or a claimed score awaits a choice.
    pub is_undecided: bool,
    /// The programs that were tested.
    pub programs: Vec<Program>,
    /// The result of each item, if the submission is for a whole assignment.
    pub items: Vec<ItemResult>,
}

impl Row {
    pub(crate) fn new(submission: &Submission, outcome: Result<GradedRun, SessionError>) -> Self {
        let submission = submission.clone();
        Self {
            submission,
            outcome,
            is_assigned: None,
            is_reached: None,
            is_undecided: false,
            programs: Vec::new(),
            items: Vec::new(),
        }
    }

    /// Returns whether the submission passes.
    pub fn is_met(&self) -> bool {
        self.outcome.as_ref().is_ok_and(GradedRun::is_met)
    }

    /// Returns the [partial credit](GradedRun::credit), if the submission could be graded.
    pub fn credit(&self) -> Option<f64> {
        let outcome = self.outcome.as_ref().ok()?;
        let has_no_objection = outcome.objections.is_empty();
        Some(if self.items.is_empty() { outcome.credit() } else { self.credit_of_items(|_| has_no_objection) })
    }

    /// Returns the reasons to look at the run even if it passes.
    pub fn flags(&self) -> &[Text] {
        self.outcome.as_ref().map_or(&[], |outcome| &outcome.flags)
    }

    /// Returns whether the run is flagged, or another student has handed it in too.
    pub fn needs_review(&self) -> bool {
        !self.flags().is_empty() || self.outcome.as_ref().is_ok_and(|outcome| outcome.is_repeated)
    }

    /// Returns why the submission could not be graded, with the line if it is a scenario file.
    pub fn error(&self) -> Option<Text> {
        let SessionError { text, line, .. } = self.outcome.as_ref().err()?.clone();
        Some(match line {
            Some(line) => text!("grading.line", line = plain(line), problem = text),
            None => text,
        })
    }

    /// Returns the reasons why the submission failed, followed by the flags and the notes.
    pub fn why(&self, render: Render<'_>) -> String {
        let Ok(outcome) = &self.outcome else { return self.error().as_ref().map(render).unwrap_or_default() };
        let flags = outcome.flags.iter().map(|flag| text!("grading.flagged", flag = flag.clone()));
        // The items are named first and in their order, whether or not they have full points.
        let items: Vec<Text> = self.items.iter().map(ItemResult::text).collect();
        let others = outcome.failures().cloned().chain(flags).chain(outcome.notes.iter().cloned());
        let reasons = items.iter().cloned().chain(others.filter(|text| !items.contains(text)));
        let separator = render(&Text::key("grading.separator"));
        // Some reasons are sentences, whose full stop is dropped before the separator.
        let join = |all: String, next: String| [all.strip_suffix(['.', '。']).unwrap_or(&all), &next].join(&separator);
        reasons.map(|reason| render(&reason)).reduce(join).unwrap_or_default()
    }

    /// Returns the first `count` of the [`COLUMNS`], followed by the input columns with these titles.
    pub(crate) fn cells(&self, count: usize, titles: &[&str], render: Render<'_>) -> Vec<String> {
        let answer = |answer: Option<bool>| answer.map_or("", |yes| if yes { "yes" } else { "no" });
        let Submission { place, name, link, .. } = &self.submission;
        let digest = self.outcome.as_ref().map_or("", |outcome| &outcome.digest);
        let met = if self.is_undecided { "undecided" } else { answer(Some(self.is_met())) };
        let why = self.why(render);
        let output: [&str; COLUMNS.len()] =
            [place, name, met, answer(self.is_assigned), answer(self.is_reached), &why, digest, link];
        let input: HashMap<&str, &str> = self.submission.columns().collect();
        let input_cells = titles.iter().map(|title| input.get(title).copied().unwrap_or_default());
        output.into_iter().take(count).chain(input_cells).map(str::to_owned).collect()
    }
}

/// Returns the column titles of all files, each once.
pub fn input_titles(rows: &[Row]) -> Vec<&str> {
    let files = rows.chunk_by(|one, next| Arc::ptr_eq(&one.submission.titles, &next.submission.titles));
    let mut seen = HashSet::new();
    let titles = files.flat_map(|file| file[0].submission.titles.iter().map(String::as_str));
    titles.filter(|title| seen.insert(*title)).collect()
}

/// Formats the rows as CSV, with the input columns of these titles and optionally a byte-order mark.
pub fn csv(rows: &[Row], titles: &[&str], has_bom: bool, render: Render<'_>) -> String {
    write_csv(table(rows, COLUMNS.len(), titles, false, render), has_bom)
}

/// Does the same as [`csv`](fn@csv), with the column `credit`.
pub fn csv_with_credit(rows: &[Row], titles: &[&str], has_bom: bool, render: Render<'_>) -> String {
    write_csv(table(rows, COLUMNS.len(), titles, true, render), has_bom)
}

/// Returns the header and each row's [cells](Row::cells), optionally with the column `credit`. An input column is
/// renamed if the output has one with its title.
pub fn table(
    rows: &[Row],
    count: usize,
    titles: &[&str],
    has_credit: bool,
    render: Render<'_>,
) -> impl Iterator<Item = Vec<String>> {
    let output_titles = || COLUMNS.into_iter().chain(has_credit.then_some(CREDIT_TITLE));
    let is_taken = |title: &str| output_titles().any(|column| column.eq_ignore_ascii_case(title));
    let input_title = |title: &&str| if is_taken(title) { format!("{title} (input)") } else { (*title).to_owned() };
    let head: Vec<String> =
        COLUMNS.into_iter().take(count).map(str::to_owned).chain(titles.iter().map(input_title)).collect();
    let body =
        rows.iter().map(move |row| (row.cells(count, titles, render), row.credit().map(rounded).unwrap_or_default()));
    std::iter::once((head, CREDIT_TITLE.to_owned())).chain(body).map(move |(mut cells, credit)| {
        if has_credit {
            cells.insert(CREDIT_INDEX.min(count), credit);
        }
        cells
    })
}

/// Formats rows of equal length as CSV in which no cell is a formula, or has control characters other than line breaks
/// and tabs.
pub(crate) fn write_csv(mut rows: impl Iterator<Item = Vec<String>>, has_bom: bool) -> String {
    let mut writer = csv::Writer::from_writer(Vec::from(if has_bom { "\u{FEFF}" } else { "" }));
    let is_replaced = |character| is_control(character) && !matches!(character, '\t' | '\r' | '\n');
    let escape = |cell: &String| escape_formulas(cell).replace(is_replaced, "\u{FFFD}");
    let written = rows.try_for_each(|cells| writer.write_record(cells.iter().map(escape)));
    let bytes = written.ok().and_then(|()| writer.into_inner().ok());
    String::from_utf8(bytes.expect("writing to memory cannot fail")).expect("all cells are UTF-8")
}

/// Escapes a cell so that a spreadsheet does not evaluate it as a formula.
fn escape_formulas(cell: &str) -> String {
    let mut escaped = String::from(if cell.starts_with(['\t', '\r', '\n']) { "'" } else { "" });
    for part in cell.split_inclusive(CELL_BREAKS) {
        if formula_start(part).is_some() {
            escaped.push('\'');
        }
        escaped.push_str(part);
    }
    escaped
}

/// Returns the character that makes a cell a formula, with its offset.
pub(crate) fn formula_start(cell: &str) -> Option<(usize, char)> {
    let is_ignored = |character: char| character.is_whitespace() || character.is_control() || character == '"';
    let first = cell.char_indices().find(|(_, character)| !is_ignored(*character));
    first.filter(|(_, sign)| ['=', '+', '-', '@', '＝', '＋', '－', '＠'].contains(sign))
}

#[cfg(test)]
mod tests {
    use super::escape_formulas;

    #[test]
    fn no_cell_becomes_a_formula() {
        for cell in ["=1+1", "+1", "-1", "@SUM(A1)", " =1", "\rx", "＝1", "\"=1", "\0=1"] {
            assert_eq!(escape_formulas(cell), format!("'{cell}"));
        }
        for cell in ["Ann", "", "#/s/1a", "a=1", "https://x.example/?s=1a", "a; b"] {
            assert_eq!(escape_formulas(cell), cell);
        }
        assert_eq!(escape_formulas("\t=1"), "'\t'=1");
        assert_eq!(escape_formulas("Ann;=1+1\n@A1"), "Ann;'=1+1\n'@A1");
    }
}
