//! Compresses responses with Brotli.

use std::collections::BTreeMap;
use std::io::{self, Cursor};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::SystemTime;

use hyper::body::Bytes;
use hyper::header;
use hyper::http::request::Parts;

/// Gives most of the size reduction in little time. Real hosts compress harder, ahead of time.
const BROTLI_QUALITY: i32 = 5;

/// Compressed files by path and modification time. All servers share the cache, because tests serve the same page repeatedly.
static COMPRESSED: Mutex<BTreeMap<(PathBuf, SystemTime), Bytes>> = Mutex::new(BTreeMap::new());

pub(super) fn accepts_brotli(request: &Parts) -> bool {
    let lists = request.headers.get_all(header::ACCEPT_ENCODING).iter().filter_map(|list| list.to_str().ok());
    lists.flat_map(|list| list.split(',')).any(|coding| coding.trim() == "br")
}

pub(super) fn read_compressed(path: &Path) -> io::Result<Bytes> {
    // A panic cannot leave the cache half updated.
    let cache = || COMPRESSED.lock().unwrap_or_else(PoisonError::into_inner);
    let key = (path.to_owned(), path.metadata()?.modified()?);
    if let Some(body) = cache().get(&key) {
        return Ok(body.clone());
    }
    let parameters = brotli::enc::BrotliEncoderParams { quality: BROTLI_QUALITY, ..Default::default() };
    let mut body = Vec::new();
    brotli::BrotliCompress(&mut Cursor::new(std::fs::read(path)?), &mut body, &parameters)?;
    Ok(cache().entry(key).or_insert(body.into()).clone())
}
