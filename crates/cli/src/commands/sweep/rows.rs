//! A sweep as CSV, with one row per run. The varied parameters come before the seed.
//!
//! Each row of a shard ends with the shard's label and a checksum. The file is therefore plain CSV whose rows may be
//! sorted or quoted, and yet a truncated row or a value that a spreadsheet rounded is noticed.

use super::label::Label;
use super::points::Settings;
use crate::output::{CliError, note, number};
use crate::tally::Tally;
use consistory_kernel::Digest;
use consistory_lab::{Grid, SeedOutcome};
use csv::{ReaderBuilder, StringRecord, Trim};
use std::hash::Hash;
use std::rc::Rc;

/// The column that says why a run failed. Outside shards it is present only if one did.
const NOTE: &str = "note";

/// The last column of a shard.
const SHARD: &str = "shard";

/// A combination of the varied parameters.
#[derive(PartialEq)]
pub(super) struct Point {
    /// Its position among them, from 1, and their number.
    number: usize,
    of: usize,
    values: Vec<String>,
}

impl Point {
    pub(super) fn all(points: &[Settings]) -> Vec<Rc<Self>> {
        let values = points.iter().map(|settings| settings.iter().map(|(_, value)| value.clone()).collect());
        (1..).zip(values).map(|(number, values)| Rc::new(Self { number, of: points.len(), values })).collect()
    }

    /// Reads the point of a record that begins with this many parameters.
    fn read(record: &StringRecord, varied: usize) -> Option<Self> {
        let position = if varied == 0 { "1/1" } else { record.iter().next_back()?.split(' ').nth(3)? };
        let (number, of) = position.split_once('/')?;
        let values = record.iter().take(varied).map(str::to_owned).collect();
        Some(Self { number: number.parse().ok()?, of: of.parse().ok()?, values })
    }
}

/// One run.
pub(super) struct Row {
    point: Rc<Point>,
    pub(super) seed: u64,
    /// One cell per metric, separated by commas. The values in a cell are separated by semicolons.
    cells: Box<str>,
    note: Box<str>,
}

impl Row {
    fn new(point: Rc<Point>, seed: u64, values: &[Vec<f64>], note: &str) -> Self {
        let cell =
            |values: &Vec<f64>| values.iter().map(|value| number(*value).to_string()).collect::<Vec<_>>().join(";");
        Self { point, seed, cells: values.iter().map(cell).collect::<Vec<_>>().join(",").into(), note: note.into() }
    }

    /// Returns the key by which rows are sorted.
    pub(super) fn position(&self) -> (usize, u64) {
        (self.point.number, self.seed)
    }

    /// Returns the number of values, counting an empty cell as one.
    pub(super) fn value_count(&self) -> u64 {
        self.cells.split([',', ';']).count() as u64
    }

    /// Returns the row's cell in the [`SHARD`] column.
    fn shard_cell(&self, label: &Label) -> String {
        let Point { number, of, values } = &*self.point;
        let point = if values.is_empty() { String::new() } else { format!(" {number}/{of}") };
        let text = format!("{} {} {}{point}", label.shard, label.seeds, label.sweep.as_deref().unwrap_or_default());
        let mut digest = Digest::default();
        (self.seed, &self.cells, &self.note, &text).hash(&mut digest);
        String::hash_slice(values, &mut digest);
        format!("{text} {:08x}", digest.value() >> 32)
    }
}

/// The rows of a sweep or a shard, by point and seed.
pub(super) struct Rows {
    pub(super) varied: Vec<String>,
    pub(super) metrics: Vec<String>,
    pub(super) runs: Vec<Row>,
}

impl Rows {
    pub(super) fn new(varied: Vec<String>, metrics: Vec<String>) -> Self {
        Self { varied, metrics, runs: Vec::new() }
    }

    pub(super) fn add(&mut self, point: &Rc<Point>, outcome: &SeedOutcome) {
        let seed = outcome.sample.seed;
        let halted = outcome.halt.map(|halt| Tally::halted(seed, halt));
        let failed = halted.or(outcome.unmet_line.map(|line| Tally::unmet(seed, line)));
        let note = failed.as_ref().map_or("", |tally| &tally.note);
        self.runs.push(Row::new(Rc::clone(point), seed, &outcome.sample.values, note));
    }

    fn failed_runs(&self) -> impl Iterator<Item = &Row> {
        self.runs.iter().filter(|row| !row.note.is_empty())
    }

    /// Points out the runs that failed on standard error. Returns whether there are any.
    pub(super) fn report_failed_runs(&self) -> bool {
        let Some(first) = self.failed_runs().next() else { return false };
        let (failed, total) = (self.failed_runs().count(), self.runs.len());
        note(&format!("{failed} of {total} runs failed; see the column `{NOTE}`. Seed {}: {}", first.seed, first.note));
        true
    }

    /// Formats the rows, as a shard if there is a label.
    pub(super) fn to_csv(&self, label: Option<&Label>) -> String {
        let has_notes = label.is_some() || self.failed_runs().next().is_some();
        let mut writer = csv::Writer::from_writer(Vec::new());
        let header =
            self.varied.iter().map(String::as_str).chain(["seed"]).chain(self.metrics.iter().map(String::as_str));
        let written = writer.write_record(header.chain(has_notes.then_some(NOTE)).chain(label.map(|_| SHARD)));
        let written = self.runs.iter().fold(written, |written, row| {
            let (seed, shard) = (row.seed.to_string(), label.map(|label| row.shard_cell(label)));
            let cells = row.point.values.iter().chain([&seed]).map(String::as_str).chain(row.cells.split(','));
            written.and(writer.write_record(cells.chain(has_notes.then_some(&*row.note)).chain(shard.as_deref())))
        });
        let bytes = written.ok().and_then(|()| writer.into_inner().ok());
        String::from_utf8(bytes.expect("every row has the header's columns")).expect("all cells are UTF-8")
    }
}

/// Returns whether a text starts like the CSV of a sweep. PowerShell may put a `#TYPE` line and quotes before it.
pub(super) fn is_csv(text: &str) -> bool {
    let header = text.lines().find(|line| !line.trim().is_empty() && !line.starts_with('#'));
    let cells = header.unwrap_or_default().split([',', ';', '\t']).map(|cell| cell.trim_start_matches('"'));
    cells.take(Grid::AXES_MAX + 1).take_while(|cell| !cell.contains('{')).any(|cell| cell.starts_with("seed"))
}

/// A CSV file whose rows have been checked.
pub(super) struct CsvFile {
    pub(super) rows: Rows,
    /// Whether it has the [`SHARD`] column, which whole sweeps and the shards of earlier versions lack.
    pub(super) is_shard: bool,
    /// `None` if it has no such column, or no rows.
    pub(super) label: Option<Label>,
}

impl CsvFile {
    /// Reads the file `name`. A shard must have exactly the seeds that its label names.
    pub(super) fn read(name: &str, text: &str) -> Result<Self, CliError> {
        let invalid = |cause: &str| CliError::new(format!("{name}: {cause}"));
        let mut builder = ReaderBuilder::new();
        let reader = builder.has_headers(false).flexible(true).trim(Trim::All).comment(Some(b'#'));
        // A flexible reader of valid UTF-8 in memory has no errors. A spreadsheet may add rows of empty cells.
        let records = reader.from_reader(text.as_bytes()).into_records().flatten();
        let mut records = records.filter(|record| record.iter().any(|cell| !cell.is_empty()));
        let header = records.next().unwrap_or_default();
        let mut columns = header.iter().map(str::to_owned);
        let varied: Vec<String> = columns.by_ref().take_while(|column| column != "seed").collect();
        let mut metrics: Vec<String> = columns.collect();
        let is_shard = metrics.pop_if(|last| *last == SHARD).is_some();
        let has_notes = metrics.pop_if(|last| *last == NOTE).is_some();
        // Without a checksum, only the line break shows that the last value is complete.
        if !is_shard && !text.ends_with(['\n', '\r']) {
            return Err(invalid("the file is truncated, because its last line has no line break; rerun this shard."));
        }
        if metrics.is_empty() {
            return Err(invalid("the columns are not separated by commas; pass the file as `sweep --csv` wrote it."));
        }
        if !is_shard && !varied.is_empty() {
            return Err(invalid("this is a whole sweep with --vary; pass the output of `sweep --shard`."));
        }
        let mut file = Self { rows: Rows::new(varied, metrics), is_shard, label: None };
        for (line, record) in (2_u64..).zip(records) {
            let row = (record.len() == header.len()).then(|| file.read_row(&record, has_notes)).flatten();
            file.rows.runs.push(row.ok_or_else(|| {
                invalid(&format!(
                    "row {line} is truncated, changed or from another file; pass the file as `sweep --csv` wrote it, \
                     or rerun this shard."
                ))
            })?);
        }
        file.rows.runs.sort_unstable_by_key(Row::position);
        let points = file.rows.runs.first().map_or(1, |row| row.point.of);
        let Some(label) = &file.label else { return Ok(file) };
        let expected = (1..=points).flat_map(|point| label.shard.select(label.seeds).map(move |seed| (point, seed)));
        if label.runs() == 0 || !file.rows.runs.iter().map(Row::position).eq(expected) {
            return Err(invalid(&format!(
                "shard {} is truncated or repeats a seed: it has {} rows for its {} seeds; rerun it.",
                label.shard,
                file.rows.runs.len(),
                label.runs().saturating_mul(points as u64)
            )));
        }
        Ok(file)
    }

    /// Reads a record that has the header's columns. The first row of a shard sets the label.
    fn read_row(&mut self, record: &StringRecord, has_notes: bool) -> Option<Row> {
        let point = Point::read(record, self.rows.varied.len())?;
        let shared = self.rows.runs.last().map(|last| &last.point).filter(|last| ***last == point).cloned();
        let mut cells = record.iter().skip(self.rows.varied.len());
        let seed = cells.next()?.parse().ok()?;
        let values: Vec<Vec<f64>> =
            cells.by_ref().take(self.rows.metrics.len()).map(parse_values).collect::<Option<_>>()?;
        let note = if has_notes { cells.next()? } else { "" };
        let row = Row::new(shared.unwrap_or_else(|| Rc::new(point)), seed, &values, note);
        let Some(shard_cell) = cells.next() else { return Some(row) };
        if self.label.is_none() {
            self.label = parse_label(shard_cell);
        }
        (row.shard_cell(self.label.as_ref()?) == shard_cell).then_some(row)
    }
}

fn parse_values(cell: &str) -> Option<Vec<f64>> {
    cell.split_terminator(';').map(|value| value.parse().ok().filter(|value: &f64| value.is_finite())).collect()
}

fn parse_label(cell: &str) -> Option<Label> {
    let mut words = cell.split(' ');
    let (shard, seeds) = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
    Some(Label { shard, seeds, sweep: Some(words.next()?.to_owned()) })
}
