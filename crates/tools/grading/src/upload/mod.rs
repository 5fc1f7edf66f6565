//! Reads whatever a learning platform exports: a list, a workbook, or the files that each student handed in.

mod archive;
mod budget;
#[cfg(test)]
mod file_tests;
#[cfg(test)]
pub(crate) mod fixtures;
mod folders;
mod grid;
#[cfg(test)]
mod layout_tests;
mod number_format;
mod ods;
mod pattern;
mod platforms;
mod student_files;
mod workbook;
#[cfg(test)]
mod workbook_tests;
mod xlsx;
mod xml;

use crate::links::fragments;
use crate::note::{Note, Remedy};
use crate::programs::is_program_file;
use crate::spreadsheet::{self, Options, Sheet, SheetError};
use crate::student_titles::has_student_titles;
use crate::{RunSource, Submission};
use archive::Archive;
use budget::Budget;
use consistory_scene::{Text, text};
use consistory_session::is_script;
use consistory_session::words::args::plain;

/// The maximum size of an archive, in bytes. Students attach pictures and documents, which are not unpacked.
pub const BYTES_MAX: usize = 128 << 20;
/// The maximum number of files in an archive or a folder.
pub const FILES_MAX: usize = 10_000;
/// The maximum size of all that is read from a workbook, an archive or a folder.
pub(crate) const UNPACKED_MAX: usize = 64 << 20;
pub(crate) const SHEETS_MAX: usize = 1_000;
/// The size above which a student's file is not read.
const STUDENT_FILE_MAX: u64 = 1 << 20;
/// The extensions of common attachments that are not text.
const ATTACHMENTS: [&str; 9] = ["pdf", "doc", "docx", "odt", "pptx", "png", "jpg", "jpeg", "zip"];
const LISTS: [&str; 4] = ["csv", "tsv", "xlsx", "ods"];

/// A file's path within its folder, with `/` between the parts, and its content unless it was not read.
pub type File = (String, Option<Vec<u8>>);

/// The submissions of a file or a folder.
#[derive(Debug)]
pub struct Upload {
    /// The submissions. There is at least one.
    pub submissions: Vec<Submission>,
    /// The list that the submissions come from, if any. If there are [several](Self::sheets), this is the first.
    pub sheet: Option<Sheet>,
    /// How the students were identified, and which sheets, lines and files were skipped.
    pub notes: Vec<Note>,
    further_sheets: Vec<Sheet>,
}

/// The lists of one or more files.
#[derive(Default)]
struct Lists {
    sheets: Vec<Sheet>,
    notes: Vec<Note>,
}

/// Reads a file, whose kind is detected from its content.
pub fn read(name: &str, bytes: &[u8], options: Options<'_>) -> Result<Upload, SheetError> {
    let mut budget = Budget::default();
    if let Some(mut archive) = Archive::open(bytes, options.encoding)? {
        if let Some(lists) = workbook::read(&mut archive, None, options, &mut budget)? {
            return lists.into_upload(name, options);
        }
        let mut upload = read_files(name, &archive.files()?, options)?;
        if let Some(encoding) = archive.guessed_encoding {
            let text = text!("grading.files.encoding", encoding = plain(encoding));
            upload.notes.push(Note::new(text, Remedy::Encoding));
        }
        return Ok(upload);
    }
    let (text, _) = spreadsheet::decode(bytes, options.encoding)?;
    let is_program = options.has_programs && is_program_file(name);
    // With a pattern, a file with at most one link is one student's, and its name says whose.
    let is_student_file = is_program || (options.student_pattern.is_some() && fragments(&text).len() <= 1);
    if is_script(&text) && !is_student_file {
        let submission = Submission::new(name.to_owned(), "", Ok(RunSource::Text(text.into_owned())));
        Ok(Upload::new(name, vec![submission], Vec::new()))
    } else if is_student_file || student_files::is_one_submission(&text) {
        student_files::read(name, &[&(name.replace('\\', "/"), Some(bytes.to_vec()))], options)
    } else {
        let sheets = vec![spreadsheet::from_text(bytes, None, options)?];
        Lists { sheets, notes: Vec::new() }.into_upload(name, options)
    }
}

/// Returns, for each of a folder's files, whether to read its content for [`read_files`]. Files are given by path and
/// size.
///
/// # Errors
///
/// If there are too many, or those to read are too large together.
pub fn select(files: &[(String, u64)]) -> Result<Vec<bool>, SheetError> {
    let has_lists = are_lists(files.iter().map(|(path, _)| path.as_str()));
    let size_max = if has_lists { spreadsheet::BYTES_MAX as u64 } else { STUDENT_FILE_MAX };
    let is_read = |(path, size): &(String, u64)| *size <= size_max && !has_extension(path, &ATTACHMENTS);
    let total: u64 = files.iter().filter(|file| is_read(file)).map(|(_, size)| size).sum();
    if files.len() > FILES_MAX || total > UNPACKED_MAX as u64 {
        return Err(SheetError::ArchiveTooLarge);
    }
    Ok(files.iter().map(is_read).collect())
}

/// Reads the files of a folder: lists, or what each student handed in.
pub fn read_files(name: &str, files: &[File], options: Options<'_>) -> Result<Upload, SheetError> {
    let files = files.iter().filter(|(path, _)| !path.ends_with('/'));
    let (system, mut files): (Vec<&File>, Vec<&File>) = files.partition(|(path, _)| is_system_file(path));
    files.sort_by_key(|(path, _)| path);
    let mut upload = match lists(&files, options)? {
        Some(lists) => lists.into_upload(name, options)?,
        None => student_files::read(name, &files, options)?,
    };
    let system: Vec<&String> = system.iter().map(|(path, _)| path).collect();
    upload.notes.extend(Note::naming("grading.files.system", &system));
    Ok(upload)
}

impl Upload {
    fn new(name: &str, mut submissions: Vec<Submission>, notes: Vec<Note>) -> Self {
        if submissions.is_empty() {
            submissions.push(Submission::new(name.to_owned(), "", Err(Text::key("grading.sheet.no-submission"))));
        }
        Self { submissions, sheet: None, notes, further_sheets: Vec::new() }
    }

    /// Returns the lists from which the submissions come.
    pub fn sheets(&self) -> impl Iterator<Item = &Sheet> {
        self.sheet.iter().chain(&self.further_sheets)
    }
}

impl Lists {
    /// Adds the lists in a file of an archive or a folder.
    fn add(
        &mut self,
        bytes: &[u8],
        name: Option<&str>,
        options: Options<'_>,
        budget: &mut Budget,
    ) -> Result<(), SheetError> {
        if let Some(mut archive) = Archive::open(bytes, None)? {
            let workbook_lists = workbook::read(&mut archive, name, options, budget)?.ok_or(SheetError::Binary)?;
            self.sheets.extend(workbook_lists.sheets);
            self.notes.extend(workbook_lists.notes);
        } else {
            let sheet = spreadsheet::from_text(bytes, name.map(str::to_owned), options)?;
            budget.add_rows(sheet.rows.len())?;
            self.sheets.push(sheet);
        }
        Ok(())
    }

    fn into_upload(mut self, name: &str, options: Options<'_>) -> Result<Upload, SheetError> {
        let mut submissions = Vec::new();
        for sheet in &mut self.sheets {
            sheet.choose_students(options)?;
            submissions.extend(sheet.submissions(name, &mut self.notes));
        }
        let upload = Upload::new(name, submissions, self.notes);
        let mut sheets = self.sheets.into_iter();
        Ok(Upload { sheet: sheets.next(), further_sheets: sheets.collect(), ..upload })
    }
}

/// Reads the files as lists. Returns `None` if they are what students handed in. Several files count as lists only if
/// each has a column that names the students.
fn lists(files: &[&File], options: Options<'_>) -> Result<Option<Lists>, SheetError> {
    if options.student_pattern.is_some() || !are_lists(files.iter().map(|(path, _)| path.as_str())) {
        return Ok(None);
    }
    let (readmes, files): (Vec<&File>, Vec<&File>) = files.iter().partition(|(path, _)| folders::is_readme(path));
    let mut budget = Budget::default();
    let mut lists = Lists::default();
    for (path, bytes) in &files {
        let name = (files.len() > 1).then_some(path.as_str());
        let added = match bytes {
            Some(bytes) => lists.add(bytes, name, options, &mut budget),
            None => Err(SheetError::TooLarge),
        };
        added
            .map_err(|error| if name.is_some() { SheetError::InFile(path.clone(), Box::new(error)) } else { error })?;
    }
    if files.len() > 1 && options.student_column.is_none() && !lists.sheets.iter().all(has_student_titles) {
        return Ok(None);
    }
    let readmes: Vec<&String> = readmes.iter().map(|(path, _)| path).collect();
    lists.notes.extend(Note::naming("grading.files.readme", &readmes));
    Ok(Some(lists))
}

/// Returns whether there are files besides READMEs and system files, and all of those have the names of lists.
fn are_lists<'a>(paths: impl Iterator<Item = &'a str>) -> bool {
    let mut paths = paths.filter(|path| !path.ends_with('/') && !is_system_file(path) && !folders::is_readme(path));
    let is_list = |path: &str| has_extension(path, &LISTS) && !platforms::is_exported(path);
    paths.next().is_some_and(is_list) && paths.all(is_list)
}

/// Returns whether a file is hidden, or was left by an operating system or an office program.
fn is_system_file(path: &str) -> bool {
    path.split('/').any(|part| {
        // The length excludes `.` and `..`.
        let is_hidden = part.len() > 2 && part.starts_with('.');
        is_hidden || part.starts_with("~$") || ["__MACOSX", "Thumbs.db", "desktop.ini"].contains(&part)
    })
}

pub(crate) fn has_extension(path: &str, extensions: &[&str]) -> bool {
    path.rsplit_once('.')
        .is_some_and(|(_, actual)| extensions.iter().any(|extension| actual.eq_ignore_ascii_case(extension)))
}
