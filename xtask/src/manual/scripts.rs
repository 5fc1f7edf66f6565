//! Moves the inline scripts of the manual's pages into files. The Content Security Policy in `docs/hosting.md` would
//! block inline scripts.

use std::path::Path;

use anyhow::Result;

use super::{path_to_top, replace_between, write};
use crate::page::files::content_hash;

/// Writes each inline script of a page to a file in the folder `manual`. Returns the HTML that refers to these files.
pub(super) fn move_to_files(manual: &Path, page: &str, html: &str) -> Result<String> {
    replace_between(html, "<script>", "</script>", |script| {
        let no_chunks = &[];
        let hash = content_hash(&[script.as_bytes()], no_chunks);
        // The name is just `HASH.js`. With a name like `script-HASH.js`, the service worker would mistake the file
        // for one of the simulator's files, and cache it.
        let file = format!("scripts/{hash:016x}.js");
        write(&manual.join(&file), script.as_bytes())?;
        Ok(format!("<script src=\"{}{file}\"></script>", path_to_top(page)))
    })
}
