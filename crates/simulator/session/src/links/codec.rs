//! The text form of share links: a version (`1` or `2`), the base64url of a flag byte and the payload, and a check
//! character.
//!
//! The payload is postcard, compressed with raw deflate if that is shorter. The check character is a base-62 checksum.
//! It is always a letter or digit, so the decoder can detect a truncated link and ignore trailing punctuation. Decoding
//! is bounded in memory and time, and never panics.

use crate::links::payload::RunV2;
use crate::links::saved::{SavedRunV1, SavedRunV2, SavedRunV3};
use crate::{ErrorMessage, SessionError};
use base64ct::{Base64UrlUnpadded, Encoding};
use consistory_kernel::Digest;
use core::hash::Hasher;
use serde::{Deserialize, Serialize};

/// What a kind of text may be.
struct Limits {
    characters: usize,
    inflated_bytes: usize,
    newest_version: char,
}

const LINK: Limits = Limits { characters: 16 * 1024, inflated_bytes: 256 * 1024, newest_version: VERSION_CUSTOM_TEXT };
/// A saved run goes into a history entry, which Firefox limits to 16 MiB.
const SAVED_RUN: Limits = Limits { characters: 4 << 20, inflated_bytes: 16 << 20, newest_version: SAVED_VERSION };
/// The maximum number of pieces of a link: enough for the longest link wrapped into the lines of an email.
const PIECES_MAX: usize = 256;
/// The maximum number of edits in a link.
const EDITS_MAX: usize = 20_000;

/// The version of links without custom text.
const VERSION: char = '1';
/// The version of links with a custom title or narration. A decoder that predates it reports that the link is newer.
const VERSION_CUSTOM_TEXT: char = '2';
/// The version in which runs are saved.
const SAVED_VERSION: char = '3';
const PLAIN: u8 = 0;
const DEFLATED: u8 = 1;
const CHECK_ALPHABET: &[u8; 62] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

/// Encodes and decodes link payloads. It is passed as a value so that the page can load the code behind it lazily.
#[derive(Clone, Copy, Debug)]
pub struct Codec {
    encode: fn(&RunV2) -> String,
    encode_saved: fn(&SavedRunV3) -> Option<String>,
    decode: fn(&str) -> Result<RunV2, SessionError>,
}

/// Returns the codec. Calling this links the encoder and decoder into the caller's module.
pub fn codec() -> Codec {
    Codec { encode, encode_saved, decode }
}

impl Codec {
    /// Encodes a run as the text of a link.
    pub fn encode(self, run: &RunV2) -> String {
        (self.encode)(run)
    }

    /// Encodes a run with all its branches, unless it is too large to be decoded again.
    pub(crate) fn encode_saved(self, run: &SavedRunV3) -> Option<String> {
        (self.encode_saved)(run)
    }

    /// Decodes the text of a link.
    pub fn decode(self, text: &str) -> Result<RunV2, SessionError> {
        (self.decode)(text)
    }
}

/// Returns a link of the given version with a valid checksum around arbitrary bytes, for testing the decoder.
pub fn link_from_versioned_bytes(version: char, bytes: &[u8], flag: u8) -> String {
    format!("#/s/{}", seal(version, flag, bytes))
}

/// Encodes `bytes` as link text: the version, the flag and the bytes in base64url, and the check character.
fn seal(version: char, flag: u8, bytes: &[u8]) -> String {
    let mut text = String::from(version);
    text.push_str(&Base64UrlUnpadded::encode_string(&[&[flag], bytes].concat()));
    text.push(check_char(&text));
    text
}

/// Encodes a run. Returns an empty string if serialisation fails, which it does not for the runs of a session.
fn encode(run: &RunV2) -> String {
    if run.words.is_empty() { serialize(VERSION, &run.run) } else { serialize(VERSION_CUSTOM_TEXT, run) }
}

/// Encodes a run with all its branches, unless it is too large to be decoded again.
fn encode_saved(run: &SavedRunV3) -> Option<String> {
    Some(serialize(SAVED_VERSION, run)).filter(|text| unpack(text, &SAVED_RUN).is_ok())
}

/// Decodes a saved run.
pub(crate) fn decode_saved(text: &str) -> Result<SavedRunV3, SessionError> {
    let run = match unpack(text, &SAVED_RUN)? {
        ('1', plain) => SavedRunV2::from(deserialize_exact::<SavedRunV1>(&plain)?),
        ('2', plain) => deserialize_exact(&plain)?,
        (_, plain) => return deserialize_exact(&plain),
    };
    Ok(SavedRunV3 { run, plans: Vec::new() })
}

/// Encodes a comparison's canonical text as the text of a link.
pub(crate) fn encode_comparison(comparison: &str, has_custom_text: bool) -> String {
    serialize(if has_custom_text { VERSION_CUSTOM_TEXT } else { VERSION }, &comparison)
}

/// Serialises a value into link text, deflated if that is shorter.
fn serialize(version: char, value: &impl Serialize) -> String {
    let Ok(plain) = postcard::to_allocvec(value) else { return String::new() };
    let deflated = miniz_oxide::deflate::compress_to_vec(&plain, 9);
    if deflated.len() < plain.len() { seal(version, DEFLATED, &deflated) } else { seal(version, PLAIN, &plain) }
}

/// Decodes the link of a run.
fn decode(text: &str) -> Result<RunV2, SessionError> {
    let run = decode_prefix(text, |version, plain| match version {
        VERSION_CUSTOM_TEXT => deserialize_exact(plain),
        _ => Ok(RunV2 { run: deserialize_exact(plain)?, words: String::new() }),
    })?;
    if run.run.edits.len() > EDITS_MAX {
        return Err(ErrorMessage::LinkTooLong.error());
    }
    Ok(run)
}

/// Decodes the link of a comparison into its canonical text.
pub(crate) fn decode_comparison(text: &str) -> Result<String, SessionError> {
    decode_prefix(text, |_, plain| deserialize_exact(plain))
}

/// Decodes the shortest prefix of `text` that is a valid link.
fn decode_prefix<T>(text: &str, value: impl Fn(char, &[u8]) -> Result<T, SessionError>) -> Result<T, SessionError> {
    let (joined, ends) = split_candidates(text);
    let mut first_error = None;
    for end in ends {
        let unpacked = unpack(joined[..end].trim_end_matches(['-', '_']), &LINK);
        match unpacked.and_then(|(version, plain)| value(version, &plain)) {
            Ok(value) => return Ok(value),
            // Report the first candidate's error: the later pieces may not belong to the link.
            Err(error) => first_error = first_error.or(Some(error)),
        }
    }
    Err(first_error.unwrap_or_else(|| ErrorMessage::DamagedLink.error()))
}

/// Returns the leading characters of `text` that can belong to a link, and the offsets at which the link may end.
///
/// Email wraps and quotes long lines, word processors turn `--` into a dash, and some applications insert invisible
/// characters.
fn split_candidates(text: &str) -> (String, Vec<usize>) {
    let mut joined = String::new();
    let mut ends = Vec::new();
    for character in text.trim_start().chars() {
        match character {
            'A'..='Z' | 'a'..='z' | '0'..='9' | '-' | '_' => joined.push(character),
            '\u{AD}' | '\u{200B}'..='\u{200F}' | '\u{2060}' | '\u{FEFF}' => {}
            '\u{2011}' => joined.push('-'),
            '–' | '—' => {
                ends.push(joined.len());
                joined.push_str("--");
            }
            '=' | '>' => ends.push(joined.len()),
            _ if character.is_whitespace() => ends.push(joined.len()),
            _ => break,
        }
    }
    ends.push(joined.len());
    ends.dedup();
    ends.truncate(PIECES_MAX);
    (joined, ends)
}

/// Deserialises a value that must consume the entire payload.
fn deserialize_exact<'a, T: Deserialize<'a>>(plain: &'a [u8]) -> Result<T, SessionError> {
    let (value, rest) = postcard::take_from_bytes(plain).map_err(|_| ErrorMessage::DamagedLink.error())?;
    if rest.is_empty() { Ok(value) } else { Err(ErrorMessage::DamagedLink.error()) }
}

/// Verifies the text of a link, and returns its version and payload.
fn unpack(text: &str, limits: &Limits) -> Result<(char, Vec<u8>), SessionError> {
    if text.len() > limits.characters {
        return Err(ErrorMessage::LinkTooLong.error());
    }
    let version = match text.chars().next() {
        Some(supported @ '1'..='9') if supported <= limits.newest_version => supported,
        Some('1'..='9') => return Err(ErrorMessage::NewerLink.error()),
        Some(_) | None => return Err(ErrorMessage::DamagedLink.error()),
    };
    let Some((last, _)) = text.char_indices().next_back() else { return Err(ErrorMessage::DamagedLink.error()) };
    let (body, sum) = text.split_at(last);
    if !sum.starts_with(check_char(body)) {
        return Err(ErrorMessage::DamagedLink.error());
    }
    let bytes = Base64UrlUnpadded::decode_vec(&body[1..]).map_err(|_| ErrorMessage::DamagedLink.error())?;
    Ok((version, inflate(&bytes, limits.inflated_bytes)?))
}

fn inflate(bytes: &[u8], max_len: usize) -> Result<Vec<u8>, SessionError> {
    let damaged = || ErrorMessage::DamagedLink.error();
    let (flag, payload) = bytes.split_first().ok_or_else(damaged)?;
    match *flag {
        PLAIN => Ok(payload.to_vec()),
        DEFLATED => miniz_oxide::inflate::decompress_to_vec_with_limit(payload, max_len).map_err(|_| damaged()),
        _ => Err(damaged()),
    }
}

fn check_char(body: &str) -> char {
    let mut digest = Digest::default();
    digest.write(body.as_bytes());
    let index = usize::try_from(digest.value() % 62).unwrap_or(0);
    char::from(CHECK_ALPHABET[index])
}

#[cfg(test)]
mod tests {
    use super::{decode, encode};
    use crate::links::payload::{ActionV1, EditV1, RunV1, RunV2};

    fn run(edits: u64) -> RunV2 {
        let edit = |number: u64| EditV1 { after: 1_234 * number, ties: 0, action: ActionV1::Restart(2) };
        let run = RunV1 {
            protocol: "raft".into(),
            scenario: String::new(),
            settings: vec![("seed".into(), "7".into())],
            mutants: 0,
            directives: Vec::new(),
            edits: (0..edits).map(edit).collect(),
            cursor: (734_200, 0),
            digest: 0x0123_4567_89AB_CDEF,
            view: (0, 3),
        };
        RunV2 { run, words: String::new() }
    }

    #[test]
    fn links_round_trip_plain_and_deflated() {
        for edits in [0, 1, 40, 2_000] {
            let run = run(edits);
            assert_eq!(decode(&encode(&run)).expect("our own link"), run);
        }
    }

    #[test]
    fn only_custom_text_uses_version_2() {
        let mut run = run(3);
        assert!(encode(&run).starts_with('1'));
        run.words = "title en \"Three\"\n".to_owned();
        let link = encode(&run);
        assert!(link.starts_with('2'));
        assert_eq!(decode(&link).expect("our own link"), run);
    }

    #[test]
    fn any_cut_or_changed_character_is_noticed() {
        let link = encode(&run(5));
        let mut accepted = 0;
        for length in 0..link.len() {
            accepted += u32::from(decode(&link[..length]).is_ok());
        }
        for index in 0..link.len() {
            let other = if link.as_bytes()[index] == b'A' { 'B' } else { 'A' };
            let mut changed = link.clone();
            changed.replace_range(index..=index, &other.to_string());
            accepted += u32::from(decode(&changed).is_ok());
        }
        // The checksum matches by chance once in 62 times, and the payload is then almost always invalid.
        assert!(accepted <= 3, "{accepted} damaged links were read");
    }

    #[test]
    fn newer_versions_are_distinguished_from_damage() {
        assert_eq!(decode("3AAAA0").expect_err("a newer version").text.key, "problem.link.newer");
        assert_eq!(decode("hello").expect_err("no link").text.key, "problem.link.damaged");
        assert_eq!(decode("").expect_err("empty").text.key, "problem.link.damaged");
        assert_eq!(decode(&"1".repeat(20_000)).expect_err("too long").text.key, "problem.link.too_long");
    }
}
