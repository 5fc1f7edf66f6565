//! Collects the submissions to grade: links given as arguments, or lists of them from spreadsheets, emails and pipes.

use crate::output::{CliError, note};
use crate::source::{is_file, load, read_at_most};
use consistory_grading::spreadsheet::{Options, Sheet, SheetError};
use consistory_grading::upload::{self, BYTES_MAX, FILES_MAX, File};
use consistory_grading::{Submission, english, unwrapped};
use consistory_scene::Text;
use std::path::Path;

/// The submissions of all arguments.
#[derive(Default)]
pub(crate) struct Submissions {
    pub(crate) all: Vec<Submission>,
    /// Whether a list was not saved in Unicode. The spreadsheet that saved it needs a byte-order mark to read UTF-8.
    pub(crate) has_legacy_encoding: bool,
}

/// Resolves the arguments to submissions.
pub(crate) fn submissions<'a>(
    arguments: impl Iterator<Item = &'a String>,
    options: Options<'_>,
) -> Result<Submissions, CliError> {
    let mut found = Submissions::default();
    for (argument, number) in arguments.zip(1..) {
        // A folder may have the name of a built-in scenario.
        if Path::new(argument).is_dir() && consistory_session::find(argument).is_none() {
            found.all.extend(upload::read_folder(argument, &folder(Path::new(argument))?, options).submissions);
            continue;
        }
        if argument != "-" && !is_file(argument) {
            let source = load(&unwrapped(argument)).map_err(|error| Text::plain(error.message()));
            found.all.push(Submission::new(format!("{number}"), argument, source.map(|loaded| loaded.to_run_source())));
            continue;
        }
        // One more byte shows that there are too many.
        let (file, bytes) = read_at_most(argument, BYTES_MAX as u64 + 1)?;
        let invalid = |error| CliError::new(format!("{file}: {}", describe(&error)));
        let upload = upload::read(&file, &bytes, options).map_err(invalid)?;
        if let Some(sheet) = &upload.sheet {
            note_guesses(&file, sheet, options);
            found.has_legacy_encoding |= sheet.legacy_encoding().is_some();
        }
        found.all.extend(upload.submissions);
    }
    Ok(found)
}

/// Reads the files in a folder and below it. Symbolic links are listed, but not followed.
fn folder(root: &Path) -> Result<Vec<File>, CliError> {
    let (mut open, mut paths, mut listed) = (vec![(root.to_owned(), String::new())], Vec::new(), Vec::new());
    while let Some((folder, prefix)) = open.pop().filter(|_| listed.len() <= FILES_MAX) {
        let failed = |error| CliError::io(&folder, &error);
        for entry in folder.read_dir().map_err(failed)?.take(FILES_MAX + 1) {
            let entry = entry.map_err(failed)?;
            let (name, metadata) =
                (format!("{prefix}{}", entry.file_name().display()), entry.metadata().map_err(failed)?);
            if metadata.is_dir() {
                open.push((entry.path(), name + "/"));
            } else {
                listed.push((name, if metadata.is_file() { metadata.len() } else { u64::MAX }));
                paths.push(entry.path());
            }
        }
    }
    let selected =
        upload::select(&listed).map_err(|error| CliError::new(format!("{}: {}", root.display(), describe(&error))))?;
    let contents = paths.iter().zip(selected).map(|(path, is_read)| {
        is_read.then(|| std::fs::read(path).map_err(|error| CliError::io(path, &error))).transpose()
    });
    listed.into_iter().zip(contents).map(|((name, _), content)| Ok((name, content?))).collect()
}

/// Describes why a file cannot be read, with the option that helps if there is one.
fn describe(error: &SheetError) -> String {
    match error {
        SheetError::Malformed(name) => {
            format!("not valid {name}; save the file as UTF-8, or name its encoding with --encoding.")
        }
        SheetError::NoColumn(found) => {
            format!("--column must name one column by its title or number; links are in {}.", english(found))
        }
        other => english(&other.text()),
    }
}

/// Tells the user what was guessed about a file, and which option overrides it.
fn note_guesses(file: &str, sheet: &Sheet, options: Options<'_>) {
    if let Some(encoding) = sheet.legacy_encoding().filter(|_| options.encoding.is_none()) {
        note(&format!("{file} is read as {encoding}; if names look wrong, use --encoding."));
    }
    if let Some(line) = sheet.uncertain_header() {
        note(&format!(
            "{file} is graded below line {line}, which is read as its header; if it has none, use --no-header."
        ));
    }
    if sheet.link_columns().len() > 1 && options.column.is_none() {
        let [all, graded] = [sheet.link_columns(), &[sheet.column()]].map(|columns| english(&sheet.describe(columns)));
        note(&format!("{file} has links in {all}. Only {graded} is graded; select another with --column."));
    }
}
