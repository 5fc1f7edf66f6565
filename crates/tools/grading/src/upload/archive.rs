//! Unpacks ZIP archives in memory, within limits.

use super::budget::require;
use super::{BYTES_MAX, FILES_MAX, File, UNPACKED_MAX, has_extension, select};
use crate::spreadsheet::{Encoding, SheetError, guess_encoding};
use encoding_rs::GBK;
use std::io::{Cursor, Read};
use zip::{CompressionMethod, ZipArchive};

/// The bit of an entry's flags that marks its name as UTF-8.
const UTF_8_FLAG: u16 = 1 << 11;
/// The number of bytes beyond ASCII from which a guess among the two-byte encodings is reliable.
const SAMPLE_MIN: usize = 100;
/// The extensions of what a workbook embeds.
const MEDIA: [&str; 14] =
    ["png", "jpg", "jpeg", "gif", "bmp", "tif", "tiff", "svg", "emf", "wmf", "bin", "pdf", "docx", "mp4"];

pub(super) struct Archive<'a> {
    zip: ZipArchive<Cursor<&'a [u8]>>,
    /// The path and the declared size of each entry.
    entries: Vec<(String, u64)>,
    /// The name of the encoding of the paths, if it had to be guessed.
    pub(super) guessed_encoding: Option<&'static str>,
}

impl<'a> Archive<'a> {
    /// Opens an archive, whose names are in `encoding` if they are not UTF-8. Returns `None` for any other file.
    pub(super) fn open(bytes: &'a [u8], encoding: Option<&'static Encoding>) -> Result<Option<Self>, SheetError> {
        if !matches!(bytes, [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..]) {
            return Ok(None);
        }
        require(bytes.len() <= BYTES_MAX, SheetError::ArchiveTooLarge)?;
        let zip = ZipArchive::new(Cursor::new(bytes)).or(Err(SheetError::Damaged))?;
        require(zip.len() <= FILES_MAX, SheetError::ArchiveTooLarge)?;
        // Of entries with the same name, the library would silently keep only one.
        require(!zip.has_duplicate_names(), SheetError::RepeatedPath)?;
        // Windows writes all names in its own code page, and macOS writes UTF-8 without the flag.
        let legacy: Vec<&[u8]> = zip.file_names_raw().filter(|name| str::from_utf8(name).is_err()).collect();
        let is_legacy = !legacy.is_empty();
        let code_page = if is_legacy { encoding.or_else(|| guess_code_page(&legacy.join(&b'\n'))) } else { None };
        let guessed_encoding = (is_legacy && encoding.is_none()).then(|| code_page.map_or("IBM437", Encoding::name));
        let mut entries = Vec::new();
        for index in 0..zip.len() {
            let entry = zip.by_index_data(index).or(Err(SheetError::Damaged))?;
            let name = match code_page {
                Some(code_page) if entry.flags().as_u16() & UTF_8_FLAG == 0 => code_page
                    .decode_without_bom_handling_and_without_replacement(entry.name_raw())
                    .ok_or(SheetError::Malformed(code_page.name()))?,
                _ => entry.name().or(Err(SheetError::Damaged))?,
            };
            entries.push((name.replace('\\', "/"), entry.size()));
        }
        Ok(Some(Self { zip, entries, guessed_encoding }))
    }

    /// Returns the declared size of all entries that [`Self::find`] can return.
    pub(super) fn unpacked_size(&self) -> u64 {
        let parts = self.entries.iter().filter(|(path, _)| !has_extension(path, &MEDIA));
        parts.map(|(_, size)| *size).fold(0, u64::saturating_add)
    }

    /// Returns the index of the entry with this path, in any case, unless it is a picture or an embedded file.
    pub(super) fn find(&self, path: &str) -> Option<usize> {
        if has_extension(path, &MEDIA) {
            return None;
        }
        self.entries.iter().position(|(entry_path, _)| entry_path.eq_ignore_ascii_case(path))
    }

    /// Unpacks an entry, which must be no larger than it declares.
    pub(super) fn unpack(&mut self, index: usize) -> Result<Vec<u8>, SheetError> {
        let (_, size) = self.entries[index];
        require(size <= UNPACKED_MAX as u64, SheetError::ArchiveTooLarge)?;
        let entry = self.zip.by_index(index).or(Err(SheetError::Damaged))?;
        let is_known = matches!(entry.compression(), CompressionMethod::Stored | CompressionMethod::Deflated);
        require(is_known, SheetError::Compression)?;
        let mut bytes = Vec::new();
        let is_whole = entry.take(size + 1).read_to_end(&mut bytes).is_ok_and(|length| length as u64 == size);
        is_whole.then_some(bytes).ok_or(SheetError::Damaged)
    }

    /// Returns all entries, with the content of those that may hold a link.
    pub(super) fn files(&mut self) -> Result<Vec<File>, SheetError> {
        let mut files = Vec::new();
        for (index, is_read) in select(&self.entries)?.into_iter().enumerate() {
            let content = if is_read { Some(self.unpack(index)?) } else { None };
            let (path, _) = &self.entries[index];
            files.push((path.clone(), content));
        }
        Ok(files)
    }
}

/// Guesses the encoding of all names together. `None` stands for code page 437, the default of the ZIP format.
fn guess_code_page(names: &[u8]) -> Option<&'static Encoding> {
    let runs: Vec<&[u8]> = names.split(u8::is_ascii).filter(|run| !run.is_empty()).collect();
    let bytes = runs.concat();
    // Code page 437 has its accented letters at 0x80 to 0xA5, and ß at 0xE1.
    let is_western = bytes.iter().all(|byte| matches!(byte, 0x80..=0xA5 | 0xE1));
    // An accented letter usually stands alone between ASCII letters, whereas a Chinese character takes two bytes.
    let alone = runs.iter().filter(|run| run.len() == 1).count();
    let accented = bytes.iter().filter(|byte| **byte <= 0xA5).count();
    let is_mostly_western = alone * 2 > runs.len() && accented * 2 > bytes.len();
    if is_western || is_mostly_western {
        return None;
    }
    let decodes =
        |encoding: &&'static Encoding| encoding.decode_without_bom_handling_and_without_replacement(names).is_some();
    let preferred = (bytes.len() < SAMPLE_MIN && alone == 0).then_some(GBK);
    preferred.into_iter().chain([guess_encoding(names)]).find(decodes)
}
