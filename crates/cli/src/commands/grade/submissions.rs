//! Collects the submissions to grade: links given as arguments, or lists of them from spreadsheets, emails and pipes.

use crate::arguments::with_option;
use crate::output::CliError;
use crate::source::{is_file, load, read_at_most};
use consistory_grading::spreadsheet::{Options, Sheet, SheetError};
use consistory_grading::upload::{self, BYTES_MAX, FILES_MAX, File, Upload};
use consistory_grading::{Submission, english, unwrapped};
use consistory_scene::Text;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The submissions of all arguments.
#[derive(Default)]
pub(crate) struct Submissions {
    pub(crate) all: Vec<Submission>,
    /// Whether a list was not saved in Unicode. The spreadsheet that saved it needs a byte-order mark to read UTF-8.
    pub(crate) has_legacy_encoding: bool,
    /// The guesses about lists' encodings, headers and link columns. They are among the `notes` too.
    pub(crate) guesses: Vec<String>,
    /// What was guessed about each file and what was skipped, by the index of its first submission.
    pub(crate) notes: BTreeMap<usize, Vec<String>>,
}

impl Submissions {
    fn add(&mut self, file: &str, upload: Result<Upload, SheetError>, options: Options<'_>) -> Result<(), CliError> {
        let upload = upload.map_err(|error| CliError::new(format!("{file}: {}", describe(&error))))?;
        let mut notes: Vec<String> = upload.sheets().flat_map(|sheet| guesses(file, sheet, options)).collect();
        self.guesses.extend_from_slice(&notes);
        notes.extend(upload.notes.iter().map(|note| format!("{file}: {}", with_option(note))));
        if !notes.is_empty() {
            self.notes.insert(self.all.len(), notes);
        }
        self.has_legacy_encoding |= upload.sheets().any(|sheet| sheet.legacy_encoding().is_some());
        self.all.extend(upload.submissions);
        Ok(())
    }
}

/// Resolves the arguments to submissions.
pub(crate) fn submissions<'a>(
    arguments: impl Iterator<Item = &'a String>,
    options: Options<'_>,
) -> Result<Submissions, CliError> {
    let mut collected = Submissions::default();
    for (argument, number) in arguments.zip(1..) {
        // A folder may have the name of a built-in scenario.
        if Path::new(argument).is_dir() && consistory_session::find(argument).is_none() {
            collected.add(argument, upload::read_files(argument, &folder(Path::new(argument))?, options), options)?;
            continue;
        }
        if argument != "-" && !is_file(argument) {
            if options.has_programs && !unwrapped(argument).contains('#') {
                return Err(CliError::new(format!(
                    "LINK {argument:.80}: not a file, a folder or a link; check the path."
                )));
            }
            let source = load(&unwrapped(argument)).map_err(|error| Text::plain(error.message()));
            let source = source.map(|loaded| loaded.to_run_source());
            collected.all.push(Submission::new(format!("{number}"), argument, source));
            continue;
        }
        // Read one byte past the limit, to detect a file that is too large.
        let (file, bytes) = read_at_most(argument, BYTES_MAX as u64 + 1)?;
        collected.add(&file, upload::read(&file, &bytes, options), options)?;
    }
    Ok(collected)
}

/// Reads the files in a folder and below it. Symbolic links are listed, but not followed.
fn folder(root: &Path) -> Result<Vec<File>, CliError> {
    // The folders still to list, each with its path relative to `root`.
    let mut pending = vec![(root.to_owned(), String::new())];
    // The relative name and the size of each file, and at the same index its full path.
    let mut listed = Vec::new();
    let mut paths = Vec::new();
    while listed.len() <= FILES_MAX
        && let Some((folder, prefix)) = pending.pop()
    {
        let failed = |error| CliError::io(&folder, &error);
        for entry in folder.read_dir().map_err(failed)?.take(FILES_MAX + 1) {
            let entry = entry.map_err(failed)?;
            let name = format!("{prefix}{}", entry.file_name().display());
            let metadata = entry.metadata().map_err(failed)?;
            if metadata.is_dir() {
                pending.push((entry.path(), name + "/"));
            } else {
                // Anything but a regular file gets a size that is too large, so that it is never read.
                listed.push((name, if metadata.is_file() { metadata.len() } else { u64::MAX }));
                paths.push(entry.path());
            }
        }
    }
    let selected =
        upload::select(&listed).map_err(|error| CliError::new(format!("{}: {}", root.display(), describe(&error))))?;
    let read = |path: &PathBuf| std::fs::read(path).map_err(|error| CliError::io(path, &error));
    let file = |(index, (name, _)): (usize, _)| Ok((name, selected[index].then(|| read(&paths[index])).transpose()?));
    listed.into_iter().enumerate().map(file).collect()
}

/// Describes why a file cannot be read, with the option that helps if there is one.
fn describe(error: &SheetError) -> String {
    match error {
        SheetError::Malformed(name) => {
            format!("not valid {name}; save the file as UTF-8, or name its encoding with --encoding.")
        }
        SheetError::NoColumn(columns) => {
            format!("--column must name one column by its title or number; links are in {}.", english(columns))
        }
        SheetError::NoStudentColumn(columns) => {
            format!("--student-column must name one column by its title or number; choose from {}.", english(columns))
        }
        SheetError::Pattern | SheetError::NoMatch(_) => format!("--student-pattern: {}", english(&error.text())),
        SheetError::InFile(path, error) => format!("{path}: {}", describe(error)),
        other => english(&other.text()),
    }
}

/// Says what was guessed about a list, and which option overrides it.
fn guesses(file: &str, sheet: &Sheet, options: Options<'_>) -> Vec<String> {
    let list = sheet.place(file);
    let mut notes = Vec::new();
    if let (Some(encoding), None) = (sheet.legacy_encoding(), options.encoding) {
        notes.push(format!("{list} is read as {encoding}; if names look wrong, use --encoding."));
    }
    if let Some(line) = sheet.uncertain_header() {
        notes.push(format!(
            "{list} is graded below line {line}, which is read as its header; if it has none, use --no-header."
        ));
    }
    if sheet.link_columns().len() > 1 && options.column.is_none() && !sheet.has_joined_columns() {
        let [all, graded] = [sheet.link_columns(), &[sheet.column()]].map(|columns| english(&sheet.describe(columns)));
        notes.push(format!("{list} has links in {all}. Only {graded} is graded; select another with --column."));
    }
    notes
}
