//! Reads whatever a learning platform exports: a list, a workbook, or the files that each student handed in.

mod archive;
mod ods;
mod student_files;
#[cfg(test)]
mod tests;
mod workbook;

use crate::spreadsheet::{self, Options, Sheet, SheetError};
use crate::{RunSource, Submission};
use archive::Archive;
use consistory_session::is_script;

/// The maximum size of an archive, in bytes. Students attach pictures and documents, which are not unpacked.
pub const BYTES_MAX: usize = 128 << 20;
/// The maximum number of files in an archive or a folder.
pub const FILES_MAX: usize = 10_000;
/// The maximum size of all that is read from a workbook, an archive or a folder.
pub(crate) const UNPACKED_MAX: usize = 64 << 20;
/// The size above which a student's file is not read.
const STUDENT_FILE_MAX: u64 = 1 << 20;
/// The extensions of common attachments that are not text.
const ATTACHMENTS: [&str; 9] = ["pdf", "doc", "docx", "odt", "pptx", "png", "jpg", "jpeg", "zip"];

/// A file's path within its folder, with `/` between the parts, and its content unless it was not read.
pub type File = (String, Option<Vec<u8>>);

/// The submissions of a file or a folder.
#[derive(Debug)]
#[non_exhaustive]
pub struct Upload {
    /// The submissions. There is at least one.
    pub submissions: Vec<Submission>,
    /// Their list, if they come from one.
    pub sheet: Option<Sheet>,
}

/// Reads a file, whose kind is detected from its content.
pub fn read(name: &str, bytes: &[u8], options: Options<'_>) -> Result<Upload, SheetError> {
    let listed = |sheet: Sheet| Upload { submissions: sheet.submissions(name), sheet: Some(sheet) };
    if let Some(mut archive) = Archive::open(bytes)? {
        if let Some(rows) = workbook::read(bytes, &mut archive)? {
            return spreadsheet::from_rows(rows, None, options).map(listed);
        }
        return match archive.only_list()? {
            Some(list) => spreadsheet::read(&list, options).map(listed),
            None => Ok(read_folder(name, &archive.files()?, options)),
        };
    }
    let (text, _) = spreadsheet::decode(bytes, options.encoding)?;
    if is_script(&text) {
        let submission = Submission::new(name.to_owned(), "", Ok(RunSource::Text(text.into_owned())));
        Ok(Upload { submissions: vec![submission], sheet: None })
    } else if student_files::is_one_submission(&text) {
        Ok(read_folder(name, &[(name.replace('\\', "/"), Some(bytes.to_vec()))], options))
    } else {
        spreadsheet::read(bytes, options).map(listed)
    }
}

/// Decides from their paths and sizes which of a folder's files to read for [`read_folder`].
///
/// # Errors
///
/// If there are too many, or those to read are too large together.
pub fn select(files: &[(String, u64)]) -> Result<Vec<bool>, SheetError> {
    let is_read = |(path, size): &(String, u64)| {
        *size <= STUDENT_FILE_MAX && !ATTACHMENTS.iter().any(|one| has_extension(path, one))
    };
    let total: u64 = files.iter().filter(|file| is_read(file)).map(|(_, size)| size).sum();
    if files.len() > FILES_MAX || total > UNPACKED_MAX as u64 {
        return Err(SheetError::ArchiveTooLarge);
    }
    Ok(files.iter().map(is_read).collect())
}

/// Reads the files of a folder. Those that a student handed in together are one submission.
pub fn read_folder(name: &str, files: &[File], options: Options<'_>) -> Upload {
    let mut submissions = student_files::submissions(files, options);
    if submissions.is_empty() {
        submissions.push(Submission::new(name.to_owned(), "", Err(consistory_scene::Text::key("grading.sheet.empty"))));
    }
    Upload { submissions, sheet: None }
}

fn has_extension(path: &str, extension: &str) -> bool {
    path.rsplit_once('.').is_some_and(|(_, own)| own.eq_ignore_ascii_case(extension))
}
