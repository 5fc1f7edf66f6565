//! Finds the share links in a cell, which may be prose, HTML, or a URL that a mail filter has wrapped.

use crate::spreadsheet::Evidence;
use base64ct::{Base64UrlUnpadded, Encoding};
use consistory_session::extract_fragment;
use percent_encoding::percent_decode_str;

/// The maximum number of wrappers around a link: each mail server on the way may add one.
const WRAPPERS_MAX: usize = 4;
/// The number of different links in a cell after which the search stops.
const LINKS_MAX: usize = 10;
/// A length that every payload exceeds. The payload is the packed run after `#/s/` in a share link.
const PAYLOAD_MIN: usize = 20;
/// Replacements that join the parts of one link, and separate adjacent links.
const BREAKS: [(&str, &str); 6] =
    [("<wbr>", ""), ("<br>", "\n"), ("<br/>", "\n"), ("<br />", "\n"), (",http", ", http"), (";http", "; http")];
/// The start of the link with which a whole assignment is handed in.
pub const HAND_IN_PREFIX: &str = "#/course/hand-in?text=";
/// The last parameter of a link to a program or a hand-in. Its value is the packed text.
const TEXT_FIELD: &str = "text=";
const BASE64_URL: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

struct Link {
    fragment: String,
    /// The length of the fragment without the punctuation after it.
    length: usize,
    evidence: Evidence,
    /// The words after the link. They are part of it if an email has broken the link across lines.
    rest: String,
}

/// Returns how likely a cell is to contain a link.
pub(crate) fn evidence(cell: &str) -> Evidence {
    // Most cells are short names and numbers.
    if cell.len() <= PAYLOAD_MIN && !cell.contains(['#', '?', '%']) {
        return Evidence::None;
    }
    search(cell).iter().map(|link| link.evidence).max().unwrap_or(Evidence::None)
}

/// Returns whether a cell certainly links to a run or a program.
pub(crate) fn is_certain(cell: &str) -> bool {
    search(cell).iter().any(Link::is_certain)
}

/// Returns the URL fragments of the different links in a cell.
pub(crate) fn fragments(cell: &str) -> Vec<String> {
    let links = search(cell);
    let best = links.iter().map(|link| link.evidence).max();
    links.into_iter().filter(|link| Some(link.evidence) == best).map(|link| link.fragment + &link.rest).collect()
}

/// Returns the URL fragments of the different links to programs in a cell.
pub(crate) fn program_links(cell: &str) -> Vec<String> {
    links_with_text(cell, holds_program)
}

/// Returns the URL fragments of the different hand-ins in a cell.
pub(crate) fn hand_in_links(cell: &str) -> Vec<String> {
    links_with_text(cell, is_hand_in)
}

fn links_with_text(cell: &str, is_wanted: fn(&str) -> bool) -> Vec<String> {
    let complete = |link: Link| {
        let joined = link.fragment + &link.rest.replace(' ', "");
        let (start, rest) = joined.split_once(TEXT_FIELD)?;
        let packed = rest.split(|character| !BASE64_URL.contains(character)).next()?;
        // The words after a link may or may not continue it, so they are kept. Unpacking ignores extra characters, but
        // needs whole groups of four base64 digits.
        let width = packed.len().next_multiple_of(4);
        Some(format!("{start}{TEXT_FIELD}{packed}{}", "A".repeat(width - packed.len())))
    };
    search(cell).into_iter().filter(|link| is_wanted(&link.fragment)).filter_map(complete).collect()
}

/// Returns whether a link has the source code of a program.
pub(crate) fn holds_program(link: &str) -> bool {
    link.contains("#/code/") && link.contains(TEXT_FIELD)
}

/// Returns whether a link has a student's work on a whole assignment.
pub(crate) fn is_hand_in(link: &str) -> bool {
    link.contains(HAND_IN_PREFIX)
}

fn search(cell: &str) -> Vec<Link> {
    let joined = BREAKS.iter().fold(cell.to_owned(), |text, (from, to)| text.replace(from, to));
    let mut links: Vec<Link> = Vec::new();
    // No link continues across a tag or the end of an attribute.
    for part in joined.split(['<', '"']) {
        // The index of the link that the next word may continue.
        let mut last: Option<usize> = None;
        for word in html_escape::decode_html_entities(part).split(is_separator).filter(|word| !word.is_empty()) {
            // A later line of a broken link may look like a payload.
            let link = parse(word).filter(|link| last.is_none() || link.is_certain());
            let Some(link) = link else {
                if let Some(index) = last {
                    links[index].rest.extend([" ", word]);
                }
                // Punctuation ends a payload.
                if word.contains(['.', ',']) {
                    last = None;
                }
                continue;
            };
            match links.iter().position(|known| known.includes(&link) || link.includes(known)) {
                Some(index) if links[index].includes(&link) => last = None,
                Some(index) => {
                    links[index] = link;
                    last = Some(index);
                }
                None if links.len() == LINKS_MAX => return links,
                None => {
                    last = Some(links.len());
                    links.push(link);
                }
            }
        }
    }
    links
}

/// Returns whether a character separates words. Chinese text has no spaces around a link.
fn is_separator(character: char) -> bool {
    character.is_whitespace() || matches!(character, '>' | '\u{3000}'..='\u{9FFF}' | '\u{FF00}'..='\u{FFEF}')
}

impl Link {
    fn new(fragment: String, evidence: Evidence) -> Self {
        let length = fragment.trim_end_matches(|character: char| !character.is_ascii_alphanumeric()).len();
        Self { fragment, length, evidence, rest: String::new() }
    }

    fn is_certain(&self) -> bool {
        self.evidence == Evidence::Strong || holds_program(&self.fragment)
    }

    fn stem(&self) -> &str {
        &self.fragment[..self.length]
    }

    /// Returns whether `other` is the same link, or the shortened form that the text of an anchor shows.
    fn includes(&self, other: &Self) -> bool {
        let is_long = other.stem().starts_with("#/s/") || holds_program(&other.fragment) || is_hand_in(&other.fragment);
        self.stem() == other.stem() || (is_long && self.stem().starts_with(other.stem()))
    }
}

fn parse(word: &str) -> Option<Link> {
    let Some(fragment) = extract_fragment(&unwrapped(word)) else {
        return is_payload(word).then(|| Link::new(format!("#/s/{word}"), Evidence::Weak));
    };
    let evidence = if opens_run(&fragment) || is_hand_in(&fragment) { Evidence::Strong } else { Evidence::Weak };
    Some(Link::new(fragment, evidence))
}

/// Returns whether a URL fragment has the path of a share link.
pub(crate) fn opens_run(fragment: &str) -> bool {
    ["#/s/", "#/p/", "#/v/", "#/vs/"].iter().any(|path| fragment.starts_with(path))
}

/// Returns whether a word starts like a payload: with a version digit, and the `A` that encodes the zero bits of its
/// flag byte. Student numbers, UUIDs and hashes do not, or are all hexadecimal.
fn is_payload(word: &str) -> bool {
    let payload = &word[..word.find(|character| !BASE64_URL.contains(character)).unwrap_or(word.len())];
    matches!(payload.as_bytes(), [b'1'..=b'9', b'A', ..])
        && payload.len() > PAYLOAD_MIN
        && !payload.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-')
}

/// Removes the URLs that mail filters have wrapped around a link.
pub fn unwrapped(url: &str) -> String {
    let mut url = url.to_owned();
    for _ in 0..WRAPPERS_MAX {
        match proofpoint_v3_target(&url).or_else(|| query_target(&url)) {
            Some(target) => url = target,
            None => break,
        }
    }
    url
}

/// Returns the URL in a query parameter, where Microsoft's Safe Links, Google and most other filters put it.
fn query_target(url: &str) -> Option<String> {
    if url.contains("#/") {
        return None;
    }
    let (path, query) = url.split_once('?')?;
    query.split('&').filter_map(|pair| pair.split_once('=')).find_map(|(_, value)| {
        // Version 2 of Proofpoint's URL Defense writes `-` for `%` and `_` for `/`.
        let is_proofpoint = path.ends_with("/v2/url");
        let value = if is_proofpoint { value.replace('-', "%").replace('_', "/") } else { value.to_owned() };
        let target = percent_decode_str(&value).decode_utf8_lossy().into_owned();
        (target.starts_with("http") && target.contains("://")).then_some(target)
    })
}

/// Decodes version 3 of Proofpoint's URL Defense: `…/v3/__URL__;CHARACTERS!…`. In the URL, `*` stands for the next of
/// the base64url-encoded characters, and `**A`, `**B`, … for the next two, three, … of them.
fn proofpoint_v3_target(url: &str) -> Option<String> {
    let (_, wrapped) = url.split_once("/v3/__")?;
    let (masked, rest) = wrapped.split_once("__;")?;
    let (encoded, _) = rest.split_once('!')?;
    let removed = String::from_utf8(Base64UrlUnpadded::decode_vec(encoded).ok()?).ok()?;
    let mut removed = removed.chars();
    let mut masked = masked.chars().peekable();
    let mut target = String::new();
    while let Some(character) = masked.next() {
        if character != '*' {
            target.push(character);
            continue;
        }
        let count = if masked.next_if_eq(&'*').is_some() { BASE64_URL.find(masked.next()?)? + 2 } else { 1 };
        for _ in 0..count {
            target.push(removed.next()?);
        }
    }
    Some(target)
}

#[cfg(test)]
mod tests {
    use super::{Evidence, evidence, fragments};

    const FRAGMENT: &str = "#/s/1AV2LLQ6-EMBQ_Gv0dbspvUkKxY";

    #[test]
    fn mail_filters_are_undone() {
        let payload = &FRAGMENT[4..];
        let escaped = payload.replace('-', "-2D").replace('_', "-5F");
        let safe = format!("https://x.example/?url=https%3A%2F%2Fc.example%2F%23%2Fs%2F{payload}&data=05%7C02");
        for wrapped in [
            format!("https://x.example/v2/url?u=https-3A__c.example_-23_s_{escaped}&d=DwMF&c=a"),
            format!("https://x.example/v3/__https://c.example/*/s/{payload}__;Iw!!Fjc1!abc$"),
            format!("https://x.example/v3/__https://c.example/**As/{payload}__;Iy8!!Fjc1!abc$"),
            format!("https://y.example/url?q={}&sa=D", safe.replace('%', "%25").replace('&', "%26")),
            safe,
        ] {
            assert_eq!(fragments(&wrapped), [FRAGMENT], "{wrapped}");
        }
        let gallery = "https://x.example/?url=https%3A%2F%2Fc.example%2F%23%2Fp%2Fraft%3Fseed%3D3&amp;reserved=0";
        assert_eq!(fragments(gallery), ["#/p/raft?seed=3"]);
    }

    #[test]
    fn an_anchor_and_its_text_are_one_link() {
        let url = format!("https://c.example/{FRAGMENT}");
        for text in [url.as_str(), "my run", &format!("{}…", &url[..30])] {
            assert_eq!(fragments(&format!("<p><a href=\"{url}\">{text}</a>&nbsp;</p>")), [FRAGMENT], "{text}");
        }
        assert_eq!(fragments("<p>#/p/raft</p><p>#/p/raft/split-vote</p>"), ["#/p/raft", "#/p/raft/split-vote"]);
    }

    #[test]
    fn adjacent_links_are_told_apart() {
        for between in ["，答案", ",", ";"] {
            let cell = format!("https://c.example/#/p/raft{between}https://c.example/{FRAGMENT}");
            assert_eq!(fragments(&cell).len(), 2, "{cell}");
        }
    }

    #[test]
    fn ids_and_other_sites_are_not_links() {
        for id in
            ["3fa85f64-5717-4562-b3fc-2c963f66afa6", "1AB85F64-5717-4562-B3FC-2C963F66AFA6", "2024_informatics_0001234"]
        {
            assert_eq!(evidence(id), Evidence::None, "{id}");
        }
        assert_eq!(evidence("https://lms.example/#/user/3"), Evidence::Weak);
        assert_eq!(fragments(&format!("https://lms.example/#/user/3 {FRAGMENT}")), [FRAGMENT]);
        assert_eq!(fragments(&FRAGMENT[4..]), [FRAGMENT]);
    }
}
