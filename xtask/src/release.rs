//! `cargo xtask release`: packs the page into an archive for static hosts, including a single-file version for local
//! use.

use std::fs::File;
use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result};
use consistory_site::{gzip, page_in_one_file};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::repository::files;
use crate::{page, progress, repository};

/// The name of the single-file page in the archive.
const SINGLE_FILE_PAGE: &str = "consistory.html";

/// The extensions of the files that get precompressed variants.
const COMPRESSIBLE_EXTENSIONS: [&str; 4] = ["html", "js", "css", "wasm"];

/// Builds the page and packs it.
pub(crate) fn run() -> Result<()> {
    page::run()?;
    let target = repository::root().join("target");
    let (archive, page) = (target.join("consistory.zip"), target.join(SINGLE_FILE_PAGE));
    progress::step("pack the release", || pack(&repository::dist(), &archive, &page))?;
    println!("{}\n{}", archive.display(), page.display());
    Ok(())
}

fn pack(dist: &Path, archive: &Path, page: &Path) -> Result<()> {
    let files = files(dist)?;
    let single = page_in_one_file(dist)?;
    std::fs::write(page, &single).with_context(|| format!("could not write {}", page.display()))?;
    let file = File::create(archive).with_context(|| format!("could not create {}", archive.display()))?;
    let mut zip = ZipWriter::new(file);
    let deflated = SimpleFileOptions::default().compression_method(CompressionMethod::Deflated);
    let stored = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    let mut add = |name: &str, bytes: &[u8], options| -> Result<()> {
        zip.start_file(name, options)?;
        Ok(zip.write_all(bytes)?)
    };
    for (name, bytes) in &files {
        add(name, bytes, deflated)?;
        if Path::new(name)
            .extension()
            .is_some_and(|extension| COMPRESSIBLE_EXTENSIONS.iter().any(|known| extension == *known))
        {
            add(&format!("{name}.br"), &brotli(bytes)?, stored)?;
            add(&format!("{name}.gz"), &gzip(bytes)?, stored)?;
        }
    }
    add(SINGLE_FILE_PAGE, single.as_bytes(), deflated)?;
    zip.finish()?;
    Ok(())
}

fn brotli(bytes: &[u8]) -> Result<Vec<u8>> {
    let parameters = brotli::enc::BrotliEncoderParams { size_hint: bytes.len(), ..Default::default() };
    let mut compressed = Vec::new();
    brotli::BrotliCompress(&mut &*bytes, &mut compressed, &parameters)?;
    Ok(compressed)
}
