//! The size limits of the page's downloads, after Brotli.
//!
//! They catch accidents, such as a reference that pulls every protocol into the first load. Each is at most 5%
//! above the size that it limits.

use anyhow::{Result, ensure};

use crate::release::first_load::FirstLoad;
use crate::release::lazy_loads::LazyLoads;
use crate::release::{PROTOCOL_PREFIX, TOOLS};

const FIRST_LOAD_BYTES_MAX: usize = 620_000;
/// The limit for the tools, which every visitor downloads after the first load.
const TOOLS_BYTES_MAX: usize = 263_000;
/// The limit for the glossary and the words and styles of later chunks, which follow the tools. It includes the tools.
const TEXTS_BYTES_MAX: usize = 351_000;
/// The limit for the menus and the usual panels, which follow the texts. It includes the tools, but not the texts.
const PANELS_BYTES_MAX: usize = 466_000;
/// The limit for opening a protocol, shared files included.
const PROTOCOL_BYTES_MAX: usize = 220_000;
/// The limit for opening the protocol `isolation`, which executes SQL on typed tables with indexes.
const ISOLATION_BYTES_MAX: usize = 290_000;

/// The limit for making the history of a plain page editable, after gzip.
const HISTORY_EDITOR_BYTES_MAX: usize = 300_000;

pub(super) fn check_history_editor(bytes: usize) -> Result<()> {
    ensure!(bytes <= HISTORY_EDITOR_BYTES_MAX, "the history editor is {bytes} bytes after gzip, over its limit");
    Ok(())
}

/// Fails if a download is over its limit.
pub(super) fn check(first: &FirstLoad, LazyLoads(lazy): &LazyLoads) -> Result<()> {
    check_one("the first load", first.total().brotli, FIRST_LOAD_BYTES_MAX)?;
    lazy.iter().try_for_each(|(split_point, load)| check_lazy(split_point, load.bytes))
}

/// Fails if a split point has a limit, and this size is over it.
pub(super) fn check_lazy(split_point: &str, bytes: usize) -> Result<()> {
    match split_point {
        TOOLS => check_one(split_point, bytes, TOOLS_BYTES_MAX),
        "texts" => check_one(split_point, bytes, TEXTS_BYTES_MAX),
        "panels" => check_one(split_point, bytes, PANELS_BYTES_MAX),
        "protocol_isolation" => check_one(split_point, bytes, ISOLATION_BYTES_MAX),
        _ if split_point.starts_with(PROTOCOL_PREFIX) => check_one(split_point, bytes, PROTOCOL_BYTES_MAX),
        _ => Ok(()),
    }
}

fn check_one(name: &str, bytes: usize, limit: usize) -> Result<()> {
    ensure!(
        bytes <= limit,
        "{name} is {bytes} bytes after Brotli, over the limit of {limit}; look for a reference to lazily loaded code"
    );
    Ok(())
}
