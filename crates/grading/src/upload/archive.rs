//! Unpacks ZIP archives in memory, within limits. Archives inside them stay closed.

use super::{BYTES_MAX, FILES_MAX, File, UNPACKED_MAX, has_extension, select};
use crate::spreadsheet::{SheetError, decode};
use std::io::{Cursor, Read};
use zip::ZipArchive;

pub(super) struct Archive<'a> {
    zip: ZipArchive<Cursor<&'a [u8]>>,
    /// The path and the declared size of each entry.
    entries: Vec<(String, u64)>,
}

impl<'a> Archive<'a> {
    /// Opens an archive. Returns `None` for any other file.
    pub(super) fn open(bytes: &'a [u8]) -> Result<Option<Self>, SheetError> {
        if !matches!(bytes, [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..]) {
            return Ok(None);
        }
        require_small(bytes.len() <= BYTES_MAX)?;
        let mut zip = ZipArchive::new(Cursor::new(bytes)).or(Err(SheetError::Damaged))?;
        require_small(zip.len() <= FILES_MAX)?;
        let entries = (0..zip.len()).map(|index| {
            let entry = zip.by_index_raw(index).or(Err(SheetError::Damaged))?;
            // Windows writes names in its own code page.
            let name = decode(entry.name_raw(), None)
                .map_or_else(|_| String::from_utf8_lossy(entry.name_raw()), |(name, _)| name);
            Ok((name.replace('\\', "/"), entry.size()))
        });
        let entries = entries.collect::<Result<_, _>>()?;
        Ok(Some(Self { zip, entries }))
    }

    /// Returns the index of the entry with this path.
    pub(super) fn find(&self, path: &str) -> Option<usize> {
        self.entries.iter().position(|(own, _)| own == path)
    }

    /// Unpacks an entry, which must be no larger than it declares.
    pub(super) fn unpack(&mut self, index: usize) -> Result<Vec<u8>, SheetError> {
        let (size, mut bytes) = (self.entries[index].1, Vec::new());
        require_small(size <= UNPACKED_MAX as u64)?;
        let entry = self.zip.by_index(index).or(Err(SheetError::Damaged))?;
        let is_whole = entry.take(size + 1).read_to_end(&mut bytes).is_ok_and(|length| length as u64 == size);
        is_whole.then_some(bytes).ok_or(SheetError::Damaged)
    }

    /// Checks that a reader without limits of its own may unpack everything.
    pub(super) fn verify(&mut self) -> Result<(), SheetError> {
        require_small(self.entries.iter().map(|(_, size)| *size).fold(0, u64::saturating_add) <= UNPACKED_MAX as u64)?;
        (0..self.entries.len()).try_for_each(|index| self.unpack(index).map(drop))
    }

    /// Returns the only entry, if it is a CSV file.
    pub(super) fn only_list(&mut self) -> Result<Option<Vec<u8>>, SheetError> {
        matches!(&self.entries[..], [(path, _)] if has_extension(path, "csv")).then(|| self.unpack(0)).transpose()
    }

    /// Returns all entries, with the content of those that may hold a link.
    pub(super) fn files(&mut self) -> Result<Vec<File>, SheetError> {
        let selected = select(&self.entries)?.into_iter().enumerate();
        selected
            .map(|(index, is_read)| {
                Ok((self.entries[index].0.clone(), is_read.then(|| self.unpack(index)).transpose()?))
            })
            .collect()
    }
}

fn require_small(is_small: bool) -> Result<(), SheetError> {
    is_small.then_some(()).ok_or(SheetError::ArchiveTooLarge)
}
