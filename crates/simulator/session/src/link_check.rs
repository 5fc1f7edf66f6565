//! Checks that a link which a session has made can be opened.

use crate::api::Comparison;
use crate::comparison::links_of;
use crate::links::address::check_length;
use crate::links::codec::{codec, decode_comparison};
use crate::links::payload::{self, RunV2};
use crate::registry;
use crate::scenario::TIME_MAX;
use crate::{ErrorMessage, SessionError};

/// Checks that the result of `Session::link` can be opened, by reading it back without replaying it.
///
/// # Errors
///
/// If the run exceeds a limit of links. The message offers the scenario file instead.
pub fn check_link(fragment: &str) -> Result<(), SessionError> {
    let is_readable = if let Some(text) = fragment.strip_prefix("#/s/") {
        codec().decode(text).and_then(|link| is_within_limits(&link)).unwrap_or(false)
    } else if let Some(text) = fragment.strip_prefix("#/v/") {
        decode_comparison(text).is_ok_and(|text| links_of(&text).is_some() || Comparison::parse(&text).is_ok())
    } else {
        check_length(fragment).is_ok()
    };
    if is_readable { Ok(()) } else { Err(ErrorMessage::TooLargeForLink.error()) }
}

fn is_within_limits(link: &RunV2) -> Result<bool, SessionError> {
    let RunV2 { run, words } = link;
    payload::decode_narration(words)?;
    let setup = payload::decode_setup(registry::runnable_spec(&run.protocol)?, run)?;
    let edits = payload::decode_edits(&setup, &run.edits)?;
    Ok(edits.last().map_or(0, |(moment, _)| moment.time).max(run.cursor.0) <= TIME_MAX)
}
