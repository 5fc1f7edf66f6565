//! Extracts links from pasted text. Chat and email clients append punctuation, percent-encode links and wrap them in
//! redirect URLs.

use crate::scenario::parse::play_mode_named;
use crate::scenario::spelling::opening_keyword;
use crate::{ErrorMessage, SessionError};
use consistory_kernel::PlayMode;
use percent_encoding::percent_decode_str;

/// The name in an address's query that chooses a node's view.
const VIEWER: &str = "as";
/// The name in an address's query that gives the subject of a question.
const QUESTION: &str = "why";
/// The name in an address's query that chooses a way to play.
const PLAY: &str = "play";
/// The names in an address's query that do not affect the run up to its cursor.
pub(crate) const VIEW_NAMES: [&str; 3] = [VIEWER, QUESTION, PLAY];

/// The maximum size of an address with its escapes and any text after it, in bytes.
const ADDRESS_MAX: usize = 256 * 1024;
/// The maximum number of decoding passes: each mail server on the way may wrap the link again.
const WRAPS_MAX: usize = 3;

/// Returns the URL fragment of the link in `text`, in the form that `open` takes.
///
/// Returns `None` if there is no link, or if the text is a scenario or a comparison, which may mention one.
pub fn extract_fragment(text: &str) -> Option<String> {
    if is_script(text) {
        return None;
    }
    let mut text = text.to_owned();
    for _ in 0..WRAPS_MAX {
        let found = find_fragment(&text);
        if found.is_some() || !text.contains('%') {
            return found;
        }
        text = decoded(&text);
    }
    None
}

/// Returns the names and values in the query of a [decoded path](path_of). `form_urlencoded` would misread them, because
/// `+` and `%` stand for themselves there, as in `loss=5%`.
pub(crate) fn query_pairs(query: &str) -> impl Iterator<Item = (&str, &str)> {
    query.split('&').filter(|pair| !pair.is_empty()).map(|pair| pair.split_once('=').unwrap_or((pair, "")))
}

/// Returns the query of a bundled run's address, with its question mark, or nothing if the run is as it opens.
pub(crate) fn query_text(settings: &[(String, String)], cursor: Option<String>) -> String {
    let settings = settings.iter().map(|(name, value)| format!("{name}={value}"));
    let pairs: Vec<String> = settings.chain(cursor.map(|time| format!("t={time}"))).collect();
    if pairs.is_empty() { String::new() } else { format!("?{}", pairs.join("&")) }
}

/// Returns the name of the node whose view a URL fragment asks for, as in `#/p/raft?as=n2`.
pub fn viewer_of(fragment: &str) -> Option<String> {
    query_value(fragment, VIEWER)
}

/// Returns the URL fragment that shows the same run as one node sees it.
pub fn with_viewer(fragment: &str, node: &str) -> String {
    with_query(fragment, VIEWER, node)
}

/// Returns the [subject](crate::causes::parse_subject) that a URL fragment asks about, as in `#/p/raft?t=90ms&why=c1`.
pub fn question_of(fragment: &str) -> Option<String> {
    query_value(fragment, QUESTION)
}

/// Returns the URL fragment that shows the same run with the answer about a subject.
pub fn with_question(fragment: &str, subject: &str) -> String {
    with_query(fragment, QUESTION, subject)
}

/// Returns the way to play that a URL fragment asks for, as in `#/p/raft?play=free` and `#/p/paxos?play=by-hand`.
pub fn play_mode_of(fragment: &str) -> Option<PlayMode> {
    play_mode_named(&query_value(fragment, PLAY)?)
}

fn query_value(fragment: &str, name: &str) -> Option<String> {
    let path = path_of(fragment);
    let (_, query) = path.split_once('?')?;
    let (_, value) = query_pairs(query).find(|(other, _)| *other == name)?;
    let end = value.find(|next: char| !next.is_ascii_alphanumeric() && !"-_.".contains(next)).unwrap_or(value.len());
    Some(value[..end].trim_end_matches('.').to_owned())
}

fn with_query(fragment: &str, name: &str, value: &str) -> String {
    let separator = if fragment.contains('?') { '&' } else { '?' };
    format!("{fragment}{separator}{name}={value}")
}

/// Returns whether `text` is a scenario or a comparison: its first statement is `protocol` or `versus`.
pub fn is_script(text: &str) -> bool {
    opening_keyword(text).is_some()
}

/// Refuses an address that is too long to contain a link, before it is decoded.
pub(crate) fn check_length(address: &str) -> Result<(), SessionError> {
    if address.len() > ADDRESS_MAX { Err(ErrorMessage::LinkTooLong.error()) } else { Ok(()) }
}

fn find_fragment(text: &str) -> Option<String> {
    if let Some((_, fragment)) = text.split_once("#/") {
        return Some(format!("#/{}", fragment.trim_end()));
    }
    let (_, query) = text.split_once('?')?;
    let value = query.split(['&', ';', '#']).find_map(|pair| pair.strip_prefix("s="))?;
    let value = decoded(value);
    // A payload starts with its version; any other value names a gallery scenario or a comparison.
    Some(if value.starts_with(is_version) { format!("#/s/{value}") } else { format!("#/{value}") })
}

/// Returns whether a payload can start with this character.
fn is_version(character: char) -> bool {
    character.is_ascii_digit()
}

/// Returns the decoded path of a URL fragment, without the leading `#/` or any text that follows the link.
pub(crate) fn path_of(fragment: &str) -> String {
    let decoded = decoded(fragment).replace("&amp;", "&");
    let path = decoded.trim().trim_start_matches('#').trim_start_matches('/');
    let is_payload = path.starts_with("s/") || path.starts_with("v/") || path.starts_with(is_version);
    // The decoder finds the end of a payload itself, even across line breaks.
    let end = if is_payload { None } else { path.find(|character| !is_url_char(character)) };
    let path = &path[..end.unwrap_or(path.len())];
    path.trim_end_matches(|character| !can_end_path(character)).to_owned()
}

fn can_end_path(character: char) -> bool {
    character.is_ascii_alphanumeric() || character == '%'
}

/// Returns whether [`path_of`] leaves a parameter's value intact in the query of a gallery URL.
pub(crate) fn fits_query(value: &str) -> bool {
    let is_plain = |character| is_url_char(character) && !"&%".contains(character);
    value.ends_with(can_end_path) && value.strip_suffix('%').unwrap_or(value).chars().all(is_plain)
}

/// Returns whether the character can occur in a gallery URL.
fn is_url_char(character: char) -> bool {
    character.is_ascii_alphanumeric() || "/-_?&=%.,:*+".contains(character)
}

fn decoded(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}
