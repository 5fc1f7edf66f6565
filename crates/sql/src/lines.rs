//! Finds the names of sessions on each line of a script, and decides which of them are marks.
//!
//! - A *mark* is a name that assigns statements to a session, as in `T1: BEGIN`.
//! - A *remark* is a name in a comment that assigns nothing, for example because the script's marks have another style.
//! - A *mention* is a sentence about a session, such as `-- T2 cannot see this`. A mention serves as a mark only for a
//!   statement that has no other mark.
//! - An *instant* is a comment such as `-- t1` that denotes a point in time, and not a session.
//! - A *title* is a name on a line of its own. It is the mark of the lines below it.
//!
//! A *certain* name is any name that is not just a mention. A name's *style* is its form, such as `Session A` or `T1`.
//! The style of `T1` is the *standard* style. The special mark `either` says that any session may send a statement.
//!
//! The input is a list of [`Piece`]s, the lines of SQL that were extracted from the pasted text. The tokenizer has read
//! one line for each piece.

use crate::errors::{Result, at};
use crate::names::{Label, Mark, Name, Style};
use crate::paste::{Hint, Piece, Switch, hint_after};
use consistory_scene::Text;
use consistory_session::SessionError;
use sqlparser::tokenizer::{Token, TokenWithSpan, Whitespace};

/// The greatest number of tokens in a name at the start of a line.
const NAME_TOKENS_MAX: usize = 8;
/// Comments such as `-- t1` count as instants only if a script has at least this many of them.
const INSTANTS_MIN: usize = 3;
/// The number of comments that are examined to decide whether `t1`, `t2`, … are instants.
const INSTANTS_MAX: usize = 16;

/// A line of a script.
pub(crate) struct Line<'a> {
    pub(crate) piece: &'a Piece,
    /// Its tokens after any mark. A line without a statement has none.
    pub(crate) code: &'a [TokenWithSpan],
    /// The mark before its statements. On a line without statements, this is a title for the lines below.
    pub(crate) leading: Option<Mark>,
    /// The mark in a comment after its statements.
    pub(crate) trailing: Option<Mark>,
    /// A sentence about a session, which is a mark only where no other applies.
    pub(crate) mention: Option<Mark>,
    /// A name that is not taken for a mark.
    pub(crate) remark: Option<Mark>,
    /// The change of session that the prose at this place asks for.
    pub(crate) switch: Option<Switch>,
    /// Its first comment.
    pub(crate) comment: Option<&'a str>,
    /// Whether the script marks its sessions with `T1` and `T2`.
    pub(crate) is_standard: bool,
    /// Whether its session is guessed from a mention.
    pub(crate) is_guess: bool,
}

/// A line with the names that it has, before it is known which of them are marks.
struct RawLine<'a> {
    piece: &'a Piece,
    code: &'a [TokenWithSpan],
    prefix: Option<Name>,
    comment: Option<Label>,
}

pub(crate) fn is_blank(token: &TokenWithSpan) -> bool {
    matches!(token.token, Token::Whitespace(_))
}

/// Returns the piece for a token's line number, which counts from 1.
pub(crate) fn piece_at(pieces: &[Piece], line: u64) -> &Piece {
    let number = usize::try_from(line).unwrap_or(usize::MAX);
    &pieces[number.clamp(1, pieces.len()) - 1]
}

/// Groups the tokens into lines, and finds the marks of each line.
pub(crate) fn read<'a>(tokens: &'a [TokenWithSpan], pieces: &'a [Piece]) -> Result<Vec<Line<'a>>> {
    let mut raw_lines = Vec::new();
    let mut comments = Vec::new();
    let mut is_within_statement = false;
    for tokens in tokens.chunk_by(|one, other| one.span.start.line == other.span.start.line) {
        let piece = piece_at(pieces, tokens[0].span.start.line);
        // This piece cannot continue the previous statement, even if the semicolon is missing.
        if piece.starts_statement {
            is_within_statement = false;
        }
        let line = RawLine::read(piece, tokens, is_within_statement);
        // Column titles such as `T1    T2` mean that sessions are still side by side here, which is refused.
        if line.comment == Some(Label::Columns) && line.code.is_empty() {
            return Err(at(SessionError::new(Text::key("sql.side_by_side")), piece.place.locate(1)));
        }
        if let Some(last) = line.code.iter().rfind(|token| !is_blank(token)) {
            is_within_statement = last.token != Token::SemiColon;
        }
        raw_lines.push(line);
        comments.push(tokens.iter().find_map(comment_of));
    }
    forget_instants(&mut raw_lines);
    let convention = Convention::of(&raw_lines);
    Ok(raw_lines.iter().zip(comments).map(|(line, comment)| Line { comment, ..convention.apply(line) }).collect())
}

/// Ignores the comments `t1`, `t2`, … if they are instants: there are at least three, none is repeated, and the
/// sessions have names in another style.
fn forget_instants(lines: &mut [RawLine<'_>]) {
    let instant = |line: &RawLine<'_>| {
        line.comment.and_then(Label::certain).filter(|name| name.style == Style::STANDARD && !line.code.is_empty())
    };
    let marks: Vec<Mark> = lines.iter().filter_map(instant).map(|name| name.mark).take(INSTANTS_MAX).collect();
    let are_distinct = marks.iter().enumerate().all(|(index, mark)| !marks[..index].contains(mark));
    let has_other_style = lines.iter().filter_map(RawLine::certain).any(|name| name.style != Style::STANDARD);
    if marks.len() >= INSTANTS_MIN && are_distinct && has_other_style {
        for line in lines.iter_mut().filter(|line| instant(line).is_some()) {
            line.comment = None;
        }
    }
}

impl<'a> RawLine<'a> {
    fn read(piece: &'a Piece, tokens: &'a [TokenWithSpan], is_within_statement: bool) -> Self {
        // The piece replaces dropped prose such as "In session 2, run this". Treat the name in that prose as a title.
        if let Some(Hint::Title(name) | Hint::Subject(name)) = piece.hint {
            return Self { piece, code: &[], prefix: None, comment: Some(Label::Bare(name)) };
        }
        let comment = tokens.iter().filter_map(comment_of).find_map(Label::read);
        // A prompt or a table's column has already given the line its session.
        if piece.name.is_some() {
            let has_code = !tokens.iter().all(is_blank);
            return Self { piece, code: tokens, prefix: piece.name, comment: if has_code { comment } else { None } };
        }
        let Some(start) = tokens.iter().position(|token| !is_blank(token)) else {
            let comment = comment.or_else(|| mention_in_comment(tokens));
            return Self { piece, code: &[], prefix: None, comment };
        };
        let (indent, code) = tokens.split_at(start);
        // Comments count as blank, so the indent may hold a name, as in `/* T1 */ BEGIN`.
        let name_in_indent = indent.iter().filter_map(comment_of).find_map(|text| Label::read(text)?.certain());
        let (prefix, code) = match read_prefix(code, is_within_statement) {
            Some((name, rest)) => (Some(name), rest),
            None => (name_in_indent, code),
        };
        if prefix.is_some() {
            let comment = code.iter().filter_map(comment_of).find_map(Label::read);
            return Self { piece, code: if code.iter().all(is_blank) { &[] } else { code }, prefix, comment };
        }
        // The whole line may be a title such as `Session 1`, without being a comment.
        let text = text_of(code);
        // Within a statement, however, a single ASCII word such as `t1` is the name of a table or a column.
        let is_single_ascii_word = text.is_ascii() && !text.trim().contains(' ');
        let is_identifier = is_within_statement && is_single_ascii_word;
        let may_be_title = !is_identifier && !text.contains(['(', ')']);
        match Label::read(&text) {
            // The line is just one name, or the names of several columns.
            Some(title @ (Label::Bare(_) | Label::Columns)) if may_be_title => {
                Self { piece, code: &[], prefix: None, comment: Some(title) }
            }
            _ => Self { piece, code, prefix, comment },
        }
    }

    /// Returns the name in the line's prefix or comment, unless that is only a mention.
    fn certain(&self) -> Option<Name> {
        self.prefix.or_else(|| self.comment?.certain())
    }

    fn mention(&self) -> Option<Name> {
        let Some(Label::Mention(name)) = self.comment else { return None };
        // A sentence such as "user 1 has no money" is usually about a row of a table, and not about a session.
        (name.style.noun != "user").then_some(name)
    }
}

/// Returns the session that the first comment among `tokens` is about, when it is read as prose.
fn mention_in_comment(tokens: &[TokenWithSpan]) -> Option<Label> {
    let comment = tokens.iter().find_map(comment_of)?;
    let earlier_hint = None;
    match hint_after(earlier_hint, comment)? {
        Hint::Title(name) | Hint::Subject(name) => Some(Label::Mention(name)),
        Hint::Switch(_) | Hint::Unclear => None,
    }
}

fn comment_of(token: &TokenWithSpan) -> Option<&str> {
    match &token.token {
        Token::Whitespace(Whitespace::SingleLineComment { comment, .. } | Whitespace::MultiLineComment(comment)) => {
            Some(comment)
        }
        _ => None,
    }
}

fn text_of(tokens: &[TokenWithSpan]) -> String {
    tokens.iter().filter(|token| comment_of(token).is_none()).map(ToString::to_string).collect()
}

/// Splits a line after a `T1:`, `T1>` or `[T1]` at its start.
fn read_prefix(code: &[TokenWithSpan], is_within_statement: bool) -> Option<(Name, &[TokenWithSpan])> {
    let is_end = |token: &TokenWithSpan| match token.token {
        Token::Colon => true,
        // Within a statement, `t1 >` is a comparison and `[t1]` is a subscript.
        Token::Gt | Token::RBracket => !is_within_statement,
        _ => false,
    };
    let end = code.iter().take(NAME_TOKENS_MAX).position(is_end)?;
    let Label::Bare(name) = Label::read(&text_of(&code[..end]))? else { return None };
    let rest = &code[end + 1..];
    // Markdown's emphasis may close after the colon.
    let asterisks = rest.iter().take_while(|token| token.token == Token::Mul).count();
    Some((name, &rest[asterisks..]))
}

/// How a script marks its sessions.
struct Convention {
    /// The style of the names that count as marks, or `None` if the script has no marks.
    style: Option<Style>,
    /// Whether a mention on a line of its own serves as a title. This is only the case in a script without marks.
    has_mentions_as_titles: bool,
    /// Whether only prose names the sessions. Prose mixes styles: `session 1` here, and `the second terminal` there.
    is_in_prose: bool,
}

impl Convention {
    fn of(lines: &[RawLine<'_>]) -> Self {
        let certain: Vec<Name> = lines.iter().filter_map(RawLine::certain).collect();
        if let Some(style) = usual_style(&certain) {
            let is_in_prose = lines.iter().all(|line| line.certain().is_none() || line.piece.hint.is_some());
            return Self { style: Some(style), has_mentions_as_titles: false, is_in_prose };
        }
        // There are no certain marks, so fall back on the mentions.
        let mentions: Vec<Name> = lines.iter().filter_map(RawLine::mention).collect();
        let names_several_sessions = |style: &Style| {
            let mut marks = mentions.iter().filter(|name| name.style == *style).map(|name| name.mark);
            let Some(first) = marks.next() else { return false };
            marks.any(|other| other != first)
        };
        // Mentions in a style other than `T1` count only if they name at least two sessions.
        let style = usual_style(&mentions).filter(|style| *style == Style::STANDARD || names_several_sessions(style));
        // The mentions serve as titles if at least half of them are on lines without a statement.
        let standalone_mentions = lines.iter().filter(|line| line.code.is_empty() && line.mention().is_some()).count();
        let has_mentions_as_titles = 2 * standalone_mentions >= mentions.len();
        Self { style, has_mentions_as_titles, is_in_prose: false }
    }

    /// Decides which of a line's names are marks under this convention.
    fn apply<'a>(&self, raw: &RawLine<'a>) -> Line<'a> {
        let follows_convention =
            |name: Name| Some(name.style) == self.style || name.mark == Mark::Either || self.is_in_prose;
        let as_mark = |name: Name| follows_convention(name).then_some(name.mark);
        // Prose such as "in another session" is ignored if the script itself has marks like `T1`.
        let switch = match raw.piece.hint {
            Some(Hint::Switch(switch)) if self.style != Some(Style::STANDARD) || self.is_in_prose => Some(switch),
            _ => None,
        };
        let name_in_comment = raw.comment.and_then(Label::certain);
        let mention = raw.mention().and_then(as_mark);
        let mut line = Line {
            piece: raw.piece,
            code: raw.code,
            leading: raw.prefix.map(|name| name.mark),
            trailing: None,
            mention: None,
            remark: name_in_comment.filter(|name| as_mark(*name).is_none()).map(|name| name.mark),
            switch,
            comment: None,
            is_standard: self.style == Some(Style::STANDARD),
            is_guess: self.has_mentions_as_titles && mention.is_some(),
        };
        if !raw.code.is_empty() {
            // The comment is about the statements on this line.
            line.trailing = name_in_comment.and_then(as_mark);
            line.mention = mention;
        } else if self.has_mentions_as_titles {
            // The line is only a comment, and the script uses mentions as titles.
            line.leading = mention.filter(|mark| *mark != Mark::Either);
        } else {
            // The line has no statement. A name makes it a title, but a mention is only a remark.
            line.leading = line.leading.or(name_in_comment.and_then(as_mark));
            line.remark = line.remark.or(mention);
        }
        line
    }
}

/// Returns the most frequent style among the names. The standard style wins a tie.
fn usual_style(names: &[Name]) -> Option<Style> {
    let mut counts: Vec<(Style, usize)> = Vec::new();
    for name in names {
        match counts.iter_mut().find(|(style, _)| *style == name.style) {
            Some((_, count)) => *count += 1,
            None => counts.push((name.style, 1)),
        }
    }
    counts.into_iter().max_by_key(|(style, count)| (*count, *style == Style::STANDARD)).map(|(style, _)| style)
}
