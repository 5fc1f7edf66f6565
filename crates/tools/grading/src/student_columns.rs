//! Finds the student who handed in each row of a list. The user may choose the column that identifies students.
//! Otherwise, the columns are detected by their titles and values.
//!
//! A list is a spreadsheet of submissions. A column's subject is what its title asks for, such as `name` for "What is
//! your name?". A counter is a column that numbers the rows, and so identifies no student.

use crate::cells::{
    DIGITS_KEPT, is_email, is_incidental, is_number, is_placeholder, is_shortened, is_time, numbers, plain_id,
};
use crate::note::{Note, Remedy};
use crate::spreadsheet::{Row, Sheet};
use crate::student::{Field, Student};
use crate::student_titles::{ID, NAME_PARTS, TITLES, is_student_title, subject};
use consistory_scene::text;
use std::borrow::Cow;
use std::collections::{BTreeSet, HashSet};

/// What Moodle writes before the number of a participant, in English and Chinese.
const PARTICIPANT_PREFIXES: [&str; 3] = ["Participant ", "参与者", "参与人"];
/// A counter has gaps where responses were deleted. Its highest number may be twice the number of rows, plus this much.
const COUNTER_SLACK: usize = 10;
/// The most characters of a cell that a note quotes.
const QUOTED_CHARS_MAX: usize = 80;

/// The students of a list.
#[derive(Default)]
pub(crate) struct Students {
    pub(crate) all: Vec<Student>,
    /// A note that names the columns from which the students were read. `None` if all students are anonymous.
    pub(crate) origin: Option<Note>,
    /// Notes about the columns and values that were ignored.
    pub(crate) notes: Vec<Note>,
    /// The columns that number the rows.
    pub(crate) counters: Vec<usize>,
    used_columns: BTreeSet<usize>,
}

/// A list, and what each of its columns [asks for](subject).
struct Columns<'a> {
    sheet: &'a Sheet,
    /// The subject of each column's title.
    subjects: Vec<String>,
}

/// A column from which one field of a student, such as the email address, is read.
#[derive(Clone, Copy)]
struct Source<'a> {
    sheet: &'a Sheet,
    field: Field,
    column: usize,
    /// Whether the column's ids are numbers, so that a word such as `pending` is not an id.
    is_numeric: bool,
    /// Whether a spreadsheet program has rounded the ids: every long id has only zeros after its first [`DIGITS_KEPT`]
    /// digits.
    is_rounded: bool,
}

impl Students {
    pub(crate) fn of(sheet: &Sheet) -> Self {
        let subjects = (0..sheet.width()).map(|column| subject(sheet.title(column).unwrap_or_default())).collect();
        let columns = Columns { sheet, subjects };
        let counters = (0..columns.subjects.len()).filter(|column| columns.is_counter(*column)).collect();
        let mut students = Self { counters, ..Self::default() };
        let titled = columns.titled_sources(&students.counters);
        match sheet.student_column {
            Some(column) => students.read_chosen(&columns, &titled, column),
            None => students.read_detected(&columns, &titled),
        }
        if !students.used_columns.is_empty() {
            let used: Vec<usize> = students.used_columns.iter().copied().collect();
            students.origin = Some(Note::new(sheet.describe(&used), Remedy::StudentColumn));
        }
        students
    }

    /// Reads each row's student from the columns that were recognised by their titles or their values.
    fn read_detected(&mut self, columns: &Columns<'_>, titled: &[Source<'_>]) {
        let sheet = columns.sheet;
        // Only the first column with each title is read. A later column may describe another member of a group.
        let mut seen_subjects = HashSet::new();
        let mut sources = Vec::new();
        let mut repeated = Vec::new();
        for source in titled.iter().copied().filter(|source| source.has_values()) {
            if seen_subjects.insert(&columns.subjects[source.column]) {
                sources.push(source);
            } else {
                repeated.push(source);
            }
        }
        // The columns of the first and the last name, if the list has them.
        let name_parts = NAME_PARTS.map(|titles| {
            let column = columns.titled(titles).next()?;
            Some(Source::new(sheet, Field::Name, column))
        });
        let addresses = columns.addresses_by_value();
        // If no title names an identifier, but exactly one column holds email addresses, that column is the identifier.
        if let [only] = addresses[..]
            && sources.iter().all(|source| source.field == Field::Name)
        {
            // A title such as “Partner email” suggests that the addresses are other people's. Such a column is skipped
            // if the students can be identified by their names instead.
            let may_be_other_people = ["email", "邮箱"].iter().any(|word| columns.subjects[only.column].contains(word));
            let has_name = !sources.is_empty() || name_parts.iter().all(Option::is_some);
            let is_skipped = may_be_other_people && has_name;
            if !is_skipped {
                sources.push(only);
            }
        }
        // A column without a title may hold email addresses. Its other cells are ignored.
        let untitled = (0..columns.subjects.len()).filter(|column| sheet.title(*column).is_none());
        sources.extend(untitled.map(|column| Source::new(sheet, Field::Email, column)));

        for row in &sheet.rows {
            let mut student = Student::default();
            for source in &sources {
                if student.field(source.field).is_empty() {
                    *student.field_mut(source.field) = self.read(row, *source).unwrap_or_default().into_owned();
                }
            }
            if student.name.is_empty()
                && let [Some(first), Some(last)] = name_parts
            {
                student.name = self.read_name_parts(row, [first, last]);
            }
            self.all.push(student);
        }
        let has_used_titled_column = self.used_columns.iter().any(|column| sheet.title(*column).is_some());
        if !has_used_titled_column {
            self.name_by_all_cells(sheet, titled);
        }

        self.note_ignored_values(titled);
        let counters_titled_id = self.counters.iter().copied().filter(|column| columns.subjects[*column] == ID);
        self.note_columns(sheet, "grading.sheet.counter", &counters_titled_id.collect());
        // An unused column may list other people, such as team members. They get no grade, so the user is told.
        let lists_other_people = |source: &Source<'_>| {
            let differs = |(row, student): (&Row, &Student)| {
                source.value(row).is_some_and(|value| !value.eq_ignore_ascii_case(student.field(source.field)))
            };
            !self.used_columns.contains(&source.column) && sheet.rows.iter().zip(&self.all).any(differs)
        };
        let others =
            repeated.into_iter().chain(addresses).filter(lists_other_people).map(|source| source.column).collect();
        self.note_columns(sheet, "grading.sheet.other-people", &others);
    }

    /// Joins a row's first and last name. The result is empty if both are missing or placeholders.
    fn read_name_parts(&mut self, row: &Row, parts: [Source<'_>; 2]) -> String {
        // Read both parts, because `read` also records that a part's column is used.
        let values = parts.map(|part| self.read(row, part));
        if values.iter().all(Option::is_none) {
            return String::new();
        }
        // One part is a real name, so keep the other part even if it looks like a placeholder. “Null” is a surname.
        let cells = parts.into_iter().filter_map(|part| part.cell(row));
        cells.filter(|cell| cell.contains(char::is_alphanumeric)).collect::<Vec<_>>().join(" ")
    }

    /// Reads each row's student from the column that the user has chosen. The column's title says which field it
    /// holds. If the title is unknown, each cell is read as an email address or an id.
    fn read_chosen(&mut self, columns: &Columns<'_>, titled: &[Source<'_>], column: usize) {
        let of_column = titled.iter().copied().filter(|source| source.column == column);
        let guessed = [Field::Email, Field::Number].map(|field| Source::new(columns.sheet, field, column));
        let sources: Vec<Source<'_>> = of_column.chain(guessed).collect();
        // If a row describes a team, titles repeat for each member. The second “Email” column then goes with the second
        // “Name” column, and so on. `member` counts from 0.
        let member = columns.subjects[..column].iter().filter(|title| **title == columns.subjects[column]).count();
        let mut names: Vec<&Source<'_>> = titled.iter().filter(|source| source.field == Field::Name).collect();
        let has_repeated_title = member > 0 && !columns.subjects[column].is_empty();
        if has_repeated_title {
            names = names.get(member).copied().into_iter().collect();
        }
        for row in &columns.sheet.rows {
            let mut student = Student { is_chosen: true, ..Student::default() };
            if let Some((field, value)) =
                sources.iter().find_map(|source| Some((source.field, self.read(row, *source)?)))
            {
                student.name = names.iter().find_map(|source| source.value(row)).unwrap_or_default().into_owned();
                *student.field_mut(field) = value.into_owned();
            }
            self.all.push(student);
        }
        self.note_ignored_values(&sources);
    }

    /// Returns a row's value of a field, and records that its column is used.
    fn read<'a>(&mut self, row: &'a Row, source: Source<'_>) -> Option<Cow<'a, str>> {
        let value = source.value(row)?;
        self.used_columns.insert(source.column);
        Some(value)
    }

    /// Names each anonymous student by the cells of their row, for a list without known titles.
    fn name_by_all_cells(&mut self, sheet: &Sheet, titled: &[Source<'_>]) {
        let rounded: HashSet<usize> =
            titled.iter().filter(|source| source.is_rounded).map(|source| source.column).collect();
        let may_be_name = |(column, cell): &(usize, &str)| {
            !is_incidental(cell) && !is_placeholder(cell) && !cell.contains("://") && !rounded.contains(column)
        };
        for (student, row) in self.all.iter_mut().zip(&sheet.rows).filter(|(student, _)| student.key().is_none()) {
            let (counters, others): (Vec<_>, Vec<_>) =
                row.plain_cells(sheet).filter(may_be_name).partition(|(column, _)| self.counters.contains(column));
            // The number of the row serves as a name only if there is nothing else.
            let parts = if others.is_empty() { counters } else { others };
            self.used_columns.extend(parts.iter().map(|(column, _)| column));
            student.name = parts.iter().map(|(_, cell)| *cell).collect::<Vec<_>>().join(", ");
        }
    }

    fn note_ignored_values(&mut self, sources: &[Source<'_>]) {
        let mut rounded = BTreeSet::new();
        let mut placeholders = BTreeSet::new();
        for source in sources {
            let cells = source.sheet.rows.iter().filter_map(|row| source.cell(row));
            for cell in cells.filter(|cell| source.ignores(cell)) {
                let quoted: String = cell.chars().take(QUOTED_CHARS_MAX).collect();
                if is_shortened(&cell) || is_number(&cell) {
                    rounded.insert(quoted);
                } else {
                    placeholders.insert(quoted);
                }
            }
        }
        self.notes.extend(Note::naming("grading.sheet.rounded", &Vec::from_iter(rounded)));
        self.notes.extend(Note::naming("grading.sheet.placeholders", &Vec::from_iter(placeholders)));
    }

    fn note_columns(&mut self, sheet: &Sheet, key: &'static str, columns: &BTreeSet<usize>) {
        if !columns.is_empty() {
            let columns = sheet.locate(sheet.describe(&columns.iter().copied().collect::<Vec<_>>()));
            self.notes.push(Note::new(text!(key, columns), Remedy::StudentColumn));
        }
    }
}

impl<'a> Columns<'a> {
    /// Returns the columns whose subject is one of `titles`, in the order of `titles`.
    fn titled(&self, titles: &[&str]) -> impl Iterator<Item = usize> {
        titles.iter().flat_map(|title| (0..self.subjects.len()).filter(|column| self.subjects[*column] == *title))
    }

    fn cells(&self, column: usize) -> impl Iterator<Item = &'a str> {
        self.sheet.rows.iter().filter_map(move |row| row.plain_cell(self.sheet, column))
    }

    fn is_from_canvas(&self) -> bool {
        self.titled(&["section_id", "sis login id"]).next().is_some()
    }

    /// Returns the columns whose titles name a field, in order of preference.
    fn titled_sources(&self, counters: &[usize]) -> Vec<Source<'a>> {
        let mut sources = Vec::new();
        for (field, titles) in TITLES {
            sources.extend(self.titled(titles).map(|column| Source::new(self.sheet, field, column)));
        }
        // A column titled only “ID” is used if no other column provides that kind of id.
        let field = if self.is_from_canvas() { Field::CanvasId } else { Field::Number };
        if sources.iter().all(|source| source.field != field) {
            let ids = self.titled(&[ID]).filter(|column| !counters.contains(column));
            sources.extend(ids.map(|column| Source::new(self.sheet, field, column)));
        }
        // Move the hidden columns to the end.
        sources.sort_by_key(|source| self.sheet.hidden_columns.contains(&source.column));
        sources
    }

    /// Returns the columns that have an unknown title, but hold email addresses. More than half of a column's cells
    /// must be distinct addresses.
    fn addresses_by_value(&self) -> Vec<Source<'a>> {
        let has_addresses = |column: &usize| {
            let addresses: HashSet<&str> = self.cells(*column).filter(|cell| is_email(cell)).collect();
            addresses.len() * 2 > self.cells(*column).filter(|cell| !is_placeholder(cell)).count()
        };
        let is_unknown =
            |column: &usize| self.sheet.title(*column).is_some() && !is_student_title(&self.subjects[*column]);
        let columns = (0..self.subjects.len()).filter(is_unknown).filter(has_addresses);
        columns.map(|column| Source::new(self.sheet, Field::Email, column)).collect()
    }

    /// Returns whether a column numbers the responses to a form, or the rows.
    fn is_counter(&self, column: usize) -> bool {
        let rows = self.sheet.rows.len();
        if self.subjects[column] == ID {
            // Microsoft Forms exports its counter as the first column, followed by the start and end times.
            let has_times = |column| self.cells(column).filter(|cell| is_time(cell)).count() == rows;
            let has_start_time = self.titled(&["start time", "开始时间"]).next().is_some();
            let is_forms_counter = column == 0 && (has_start_time || (has_times(1) && has_times(2)));
            !self.is_from_canvas() && (is_forms_counter || self.has_serial_numbers(column))
        } else {
            // At least three rows are required. In two rows, the values 1 and 2 could be the students' sections.
            column == 0 && rows > 2 && !is_student_title(&self.subjects[column]) && self.has_serial_numbers(column)
        }
    }

    /// Returns whether a column has the numbers 1, 2, 3 and so on, in any order and with some gaps.
    fn has_serial_numbers(&self, column: usize) -> bool {
        let serial_max = 2 * self.sheet.rows.len() + COUNTER_SLACK;
        let mut seen = HashSet::new();
        // A number with a leading zero, such as `007`, is not a serial number.
        let is_new_serial_number = |cell: &str| {
            !cell.starts_with('0')
                && cell.parse().is_ok_and(|number: usize| number <= serial_max && seen.insert(number))
        };
        self.cells(column).all(is_new_serial_number) && !seen.is_empty()
    }
}

impl<'a> Source<'a> {
    fn new(sheet: &'a Sheet, field: Field, column: usize) -> Self {
        let source = Self { sheet, field, column, is_numeric: false, is_rounded: false };
        if !matches!(field, Field::Number | Field::Login) {
            return source;
        }
        let cells = sheet.rows.iter().filter_map(|row| source.cell(row)).filter(|cell| !is_placeholder(cell));
        // A cell with digits is taken for an id, and any other cell for a word such as `pending`.
        let has_digits = |cell: &str| numbers(cell).next().is_some();
        let (ids, words): (HashSet<_>, HashSet<_>) = cells.partition(|cell| has_digits(cell));
        // For each long id, the last digits, which a spreadsheet would have replaced with zeros.
        let mut endings = ids.iter().filter_map(|id| dropped_digits(id)).peekable();
        let has_long_ids = endings.peek().is_some();
        Self {
            is_numeric: field == Field::Number && ids.len() >= words.len() && ids.iter().all(|id| is_number(id)),
            is_rounded: has_long_ids && endings.all(|digits| digits.bytes().all(|digit| digit == b'0')),
            ..source
        }
    }

    /// Returns a row's cell, if it has the form of the field.
    fn cell(self, row: &Row) -> Option<Cow<'_, str>> {
        let cell = row.plain_cell(self.sheet, self.column)?;
        match self.field {
            Field::Participant => {
                PARTICIPANT_PREFIXES.iter().find_map(|prefix| cell.strip_prefix(prefix)).map(Cow::from)
            }
            Field::Email => is_email(cell).then_some(cell.into()),
            Field::CanvasId | Field::Login | Field::Number => Some(plain_id(cell)),
            Field::Name => Some(cell.into()),
        }
    }

    /// Returns whether a cell is useless as an identifier: a placeholder, a word among numbers, or a rounded number.
    fn ignores(self, cell: &str) -> bool {
        is_placeholder(cell)
            || (self.is_numeric && !is_number(cell))
            || (self.is_rounded && dropped_digits(cell).is_some())
    }

    fn value(self, row: &Row) -> Option<Cow<'_, str>> {
        self.cell(row).filter(|cell| !self.ignores(cell))
    }

    fn has_values(self) -> bool {
        self.sheet.rows.iter().any(|row| self.value(row).is_some())
    }
}

/// Returns the digits after the first [`DIGITS_KEPT`], which a spreadsheet rounds away. Returns `None` if the value is
/// not such a long number.
fn dropped_digits(value: &str) -> Option<&str> {
    (is_number(value) && value.len() > DIGITS_KEPT).then(|| &value[DIGITS_KEPT..])
}
