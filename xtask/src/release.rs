//! `cargo xtask release`: one archive of the page that any static host serves, with the page as one file for a disk in it.

use std::fs::File;
use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result};
use consistory_site::{gzip, page_in_one_file};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::repository::files;
use crate::{page, progress, repository};

/// The page in one file, as it is called in the archive.
const SINGLE: &str = "consistory.html";

/// What is worth compressing.
const TEXTS: [&str; 4] = ["html", "js", "css", "wasm"];

/// Builds the page and packs it.
pub(crate) fn run() -> Result<()> {
    page::run()?;
    let target = repository::root().join("target");
    let (archive, page) = (target.join("consistory.zip"), target.join(SINGLE));
    progress::step("pack the release", || pack(&repository::dist(), &archive, &page))?;
    println!("{}\n{}", archive.display(), page.display());
    Ok(())
}

fn pack(dist: &Path, archive: &Path, page: &Path) -> Result<()> {
    let files = files(dist)?;
    let single = page_in_one_file(dist)?;
    std::fs::write(page, &single).with_context(|| format!("could not write {}", page.display()))?;
    let file = File::create(archive).with_context(|| format!("could not make {}", archive.display()))?;
    let mut zip = ZipWriter::new(file);
    let packed = SimpleFileOptions::default().compression_method(CompressionMethod::Deflated);
    let stored = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    let mut add = |name: &str, bytes: &[u8], how| -> Result<()> {
        zip.start_file(name, how)?;
        Ok(zip.write_all(bytes)?)
    };
    for (name, bytes) in &files {
        add(name, bytes, packed)?;
        if Path::new(name).extension().is_some_and(|end| TEXTS.iter().any(|text| end == *text)) {
            add(&format!("{name}.br"), &brotli(bytes)?, stored)?;
            add(&format!("{name}.gz"), &gzip(bytes)?, stored)?;
        }
    }
    add(SINGLE, single.as_bytes(), packed)?;
    zip.finish()?;
    Ok(())
}

fn brotli(bytes: &[u8]) -> Result<Vec<u8>> {
    let parameters = brotli::enc::BrotliEncoderParams { size_hint: bytes.len(), ..Default::default() };
    let mut packed = Vec::new();
    brotli::BrotliCompress(&mut &*bytes, &mut packed, &parameters)?;
    Ok(packed)
}
