//! Separates Rust source into code, comments and literals, so that a rule can search only the relevant part.

/// Three views of a source file. Each has the original's characters and lines, with the other two kinds of text blanked
/// out.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct SourceViews {
    pub(super) code: String,
    pub(super) comments: String,
    pub(super) strings: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum TokenKind {
    Code,
    Comment,
    Literal,
}

/// Separates `text` into its three views. Accepts invalid Rust too, but may then misclassify parts of it.
pub(super) fn classify(text: &str) -> SourceViews {
    let mut views = SourceViews::default();
    let mut rest = text;
    let mut is_in_word = false;
    while let Some(first) = rest.chars().next() {
        let (kind, length) = next_token(rest, is_in_word).unwrap_or((TokenKind::Code, first.len_utf8()));
        let (token, after) = rest.split_at(length);
        views.push(kind, token);
        is_in_word = token.ends_with(|ch: char| ch.is_alphanumeric() || ch == '_');
        rest = after;
    }
    views
}

impl SourceViews {
    fn push(&mut self, kind: TokenKind, text: &str) {
        for ch in text.chars() {
            let mask = |view_kind: TokenKind| {
                if view_kind == kind || ch == '\n' { ch } else { ' ' }
            };
            self.code.push(mask(TokenKind::Code));
            self.comments.push(mask(TokenKind::Comment));
            self.strings.push(mask(TokenKind::Literal));
        }
    }
}

/// Returns the kind and byte length of the comment or literal at the start of `text`, or `None` if it starts with code.
fn next_token(text: &str, is_in_word: bool) -> Option<(TokenKind, usize)> {
    if text.starts_with("//") {
        return Some((TokenKind::Comment, text.find('\n').unwrap_or(text.len())));
    }
    if text.starts_with("/*") {
        return Some((TokenKind::Comment, block_comment_len(text)));
    }
    if text.starts_with('"') {
        return Some((TokenKind::Literal, quoted_len(text, '"')));
    }
    if text.starts_with('\'') {
        return char_literal_len(text).map(|length| (TokenKind::Literal, length));
    }
    // Matches `r"…"`, `br#"…"#` and `cr"…"`, but neither the end of a longer identifier nor `r#type`.
    let prefix = ["br", "cr", "r"].into_iter().find(|prefix| text.starts_with(prefix))?;
    let hashes = &text[prefix.len()..];
    let hashes = &hashes[..hashes.len() - hashes.trim_start_matches('#').len()];
    let opening = prefix.len() + hashes.len();
    if is_in_word || !text[opening..].starts_with('"') {
        return None;
    }
    let closing = format!("\"{hashes}");
    let inside = &text[opening + 1..];
    let length = inside.find(&closing).map_or(text.len(), |end| opening + 1 + end + closing.len());
    Some((TokenKind::Literal, length))
}

/// Returns the byte length of a block comment, which may contain nested ones.
fn block_comment_len(text: &str) -> usize {
    let mut depth = 0_usize;
    let mut position = 0;
    while position < text.len() {
        let rest = &text[position..];
        if rest.starts_with("/*") {
            depth += 1;
            position += 2;
        } else if rest.starts_with("*/") {
            depth -= 1;
            position += 2;
            if depth == 0 {
                return position;
            }
        } else {
            position += rest.chars().next().map_or(1, char::len_utf8);
        }
    }
    text.len()
}

/// Returns the byte length of a quoted literal with backslash escapes.
fn quoted_len(text: &str, quote: char) -> usize {
    let mut is_escaped = false;
    for (position, ch) in text.char_indices().skip(1) {
        if !is_escaped && ch == quote {
            return position + quote.len_utf8();
        }
        is_escaped = !is_escaped && ch == '\\';
    }
    text.len()
}

/// Returns the byte length of a character literal such as `'x'` or `'\n'`, or `None` for a lifetime.
fn char_literal_len(text: &str) -> Option<usize> {
    let mut chars = text.chars().skip(1);
    let (first, second) = (chars.next()?, chars.next()?);
    (first == '\\' || second == '\'').then(|| quoted_len(text, '\''))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, code: &str, comments: &str, strings: &str) {
        let views = classify(text);
        let squeeze = |view: &str| view.split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!(squeeze(&views.code), code, "code of {text}");
        assert_eq!(squeeze(&views.comments), comments, "comments of {text}");
        assert_eq!(squeeze(&views.strings), strings, "strings of {text}");
        for view in [&views.code, &views.comments, &views.strings] {
            assert_eq!(view.chars().count(), text.chars().count(), "length of {text}");
            assert_eq!(view.lines().count(), text.lines().count(), "lines of {text}");
        }
    }

    #[test]
    fn each_token_is_in_one_view() {
        check("a // b \"c\"\nd", "a d", "// b \"c\"", "");
        check("a /* b /* c */ d */ e", "a e", "/* b /* c */ d */", "");
        check(r#"a("b // c \" d") // é"#, "a( )", "// é", r#""b // c \" d""#);
        check("a(\"b\nc\");", "a( );", "", "\"b c\"");
    }

    #[test]
    fn raw_strings_end_at_their_own_hashes() {
        check("a(r#\"b\"c\"#, d)", "a( , d)", "", "r#\"b\"c\"#");
        check("a(br\"\\\", d)", "a( , d)", "", "br\"\\\"");
        check("r#type + for\"b\"", "r#type + for", "", "\"b\"");
    }

    #[test]
    fn lifetimes_are_code_and_characters_are_not() {
        check("fn a<'b>(c: &'b str)", "fn a<'b>(c: &'b str)", "", "");
        check(r"['a', '\'', '\n', '\u{1}', '“']", "[ , , , , ]", "", r"'a' '\'' '\n' '\u{1}' '“'");
        check("'\"' + a", "+ a", "", "'\"'");
    }

    #[test]
    fn an_unterminated_token_extends_to_the_end() {
        check("\"a", "", "", "\"a");
        check("/* a", "", "/* a", "");
        check("r#\"a\"", "", "", "r#\"a\"");
        check("'", "'", "", "");
    }
}
