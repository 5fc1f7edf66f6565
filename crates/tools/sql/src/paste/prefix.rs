//! Reads what precedes a statement on its line: a bullet, a step's number, a mark and a client's prompt.

use super::Reading;
use super::names::{Label, Name, bare_name, read_step, split_digits};
use super::prompts::Prompt;
use super::words::{head, may_begin_statement};
use crate::typed::folded;

/// The start of a line.
#[derive(Default)]
pub(super) struct Prefix<'a> {
    /// The mark in `T1:`, `T1>`, `[T1]` or `/* T1 */`.
    pub(super) name: Option<Name>,
    /// The number in `3.`, `(3)` or `Step 3:`.
    pub(super) step: Option<u32>,
    pub(super) prompt: Option<Prompt<'a>>,
    /// Whether a block comment that is no mark precedes the statement.
    pub(super) has_comment: bool,
    /// The rest of the line.
    pub(super) rest: &'a str,
}

impl<'a> Prefix<'a> {
    pub(super) fn read(line: &'a str, reading: &mut Reading) -> Self {
        const PARTS_MAX: usize = 4;
        let mut prefix = Self { rest: line.trim(), ..Self::default() };
        for _ in 0..PARTS_MAX {
            let Some(rest) = prefix.read_part(reading) else { break };
            prefix.rest = rest.trim_start();
        }
        prefix
    }

    /// Returns whether the line certainly begins a statement of its own, and does not continue one.
    pub(super) fn interrupts(line: &str) -> bool {
        let start = folded(head(line.trim_start()));
        // Within a statement, `t1 > 5` is a comparison.
        let is_comparison = |prompt: &Prompt<'_>| prompt.name.is_some() && !may_begin_statement(prompt.input);
        let has_mark = start.split_once(':').is_some_and(|(name, rest)| !rest.starts_with(':') && is_name(name));
        has_mark || Prompt::read(line).is_some_and(|prompt| !is_comparison(&prompt))
    }

    /// Reads one part, and returns what follows it.
    fn read_part(&mut self, reading: &mut Reading) -> Option<&'a str> {
        let line = self.rest;
        if let Some(prompt) = Prompt::read(line).filter(|_| self.prompt.is_none()) {
            // A prompt that is only a name, such as `T1>`, is a mark that the user has typed.
            self.name = self.name.or(prompt.name.filter(|_| prompt.engine.is_none()));
            return Some(self.prompt.insert(prompt).input);
        }
        if let Some(rest) = ["- ", "* ", "+ ", "> "].iter().find_map(|bullet| line.strip_prefix(bullet)) {
            return Some(rest);
        }
        // A block comment that nothing follows is not a prefix.
        if let Some((comment, rest)) = line.strip_prefix("/*").and_then(|rest| rest.split_once("*/")) {
            if rest.trim().is_empty() {
                return None;
            }
            match Label::read(&folded(comment)) {
                Some(Label::Bare(name) | Label::Remarked(name)) => self.name = Some(name),
                _ => self.has_comment = !comment.starts_with('!'),
            }
            return Some(rest);
        }
        if line.starts_with(['-', '#', '/']) {
            return None;
        }
        if let Some((step, rest)) = read_step(line).or_else(|| numbered(line)) {
            self.step = Some(step);
            return Some(rest.trim_start_matches('：'));
        }
        let (label, rest) = line.split_at(head(line).find([':', '：', ']'])?);
        let after = &rest[rest.ceil_char_boundary(1)..];
        if let Some(label) = label.strip_prefix('[').filter(|label| !is_name(label) && may_begin_statement(after)) {
            self.name = Some(reading.label(label));
        } else if is_name(label) && !after.starts_with(':') {
            self.name = bare_name(&folded(label));
        } else {
            return None;
        }
        // Markdown's emphasis may close after the colon.
        Some(after.trim_start_matches('*'))
    }
}

/// Returns whether a text is a session's name, and not a comment with one.
fn is_name(text: &str) -> bool {
    !text.starts_with(['-', '#', '/']) && bare_name(&folded(text)).is_some()
}

/// Reads the number of an item in a list, and returns it with the rest of the line.
fn numbered(line: &str) -> Option<(u32, &str)> {
    let (digits, rest) = split_digits(line.strip_prefix('(').unwrap_or(line));
    let rest = rest.strip_prefix(['.', ')', '、']).filter(|rest| split_digits(rest).0.is_empty())?;
    Some((digits.parse().ok()?, rest))
}
