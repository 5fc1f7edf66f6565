//! Parses the text of a comparison into a [`Draft`], which keeps token positions for error messages.

use crate::scenario::parse::{Line, Setting, Statement, Token, Tokens, line, read_title, setting};
use crate::scenario::spelling::StandardText;
use crate::scenario::{Caption, ClampedTimes, CustomText, Keyword, TIME_MAX, expected};
use crate::{ErrorMessage, SessionError};
use consistory_kernel::{Moment, Time};
use consistory_scene::{Arg, text};
use core::ops::RangeInclusive;

/// The maximum size of a text, in bytes and in lines.
const BYTES_MAX: usize = 64 * 1024;
const LINES_MAX: usize = 2_000;

/// The allowed number of participants.
const PARTICIPANTS: RangeInclusive<usize> = 2..=8;

/// A parsed comparison that borrows its text.
#[derive(Default)]
pub(crate) struct Draft<'a> {
    /// Comment lines at the top.
    pub(super) about: Vec<&'a str>,
    pub(super) title: Option<CustomText>,
    pub(super) participants: Vec<DraftParticipant<'a>>,
    /// The shared parameters.
    pub(super) settings: Vec<Setting<'a>>,
    /// The steps of the script, in time order.
    pub(super) steps: Vec<DraftStep<'a>>,
    /// The time that the lines so far have reached.
    pub(super) until: Time,
    /// The initial cursor time.
    pub(super) cursor: Option<Time>,
    /// The times that are beyond the longest run.
    pub(super) clamped: ClampedTimes,
}

/// A parsed participant.
pub(crate) struct DraftParticipant<'a> {
    pub(super) protocol: Token<'a>,
    pub(super) settings: Vec<Setting<'a>>,
}

/// A parsed step of the script.
pub(crate) struct DraftStep<'a> {
    /// The time, in microseconds.
    pub(super) at: Time,
    /// Its first token, for error positions.
    pub(super) token: Token<'a>,
    /// [`Statement::Act`], [`Statement::Directive`], [`Statement::Set`] or [`Statement::Say`].
    pub(super) statement: Statement<'a>,
    /// The statement in canonical form.
    pub(super) text: String,
}

/// Rewrites the text of a comparison in the standard spelling.
pub(super) fn standard_text(typed: &str) -> StandardText<'_> {
    StandardText::new(typed, BYTES_MAX, |text| parse_draft(text).map(|_| ()))
}

/// Parses the text of a comparison in the standard spelling.
pub(super) fn parse_draft(text: &str) -> Result<Draft<'_>, SessionError> {
    if text.len() > BYTES_MAX || text.lines().count() > LINES_MAX {
        return Err(ErrorMessage::ComparisonTooLong.error());
    }
    let mut about = Vec::new();
    let mut draft: Option<Draft<'_>> = None;
    let mut last = 1;
    for (number, text) in (1..).zip(text.lines()) {
        last = number;
        let mut tokens = Tokens::new(text, number);
        match &mut draft {
            None if tokens.is_empty() => about.extend(text.trim().strip_prefix('#').map(str::trim)),
            None => draft = Some(Draft::parse_versus(&mut tokens)?),
            Some(_) if tokens.is_empty() => {}
            Some(draft) => draft.parse_line(text, number, &mut tokens)?,
        }
    }
    let missing = || ErrorMessage::NoParticipants.error().at(last, 1);
    Ok(Draft { about, ..draft.ok_or_else(missing)? })
}

impl<'a> Draft<'a> {
    /// Parses the first line, such as `versus raft, primary-backup acks=1`.
    fn parse_versus(tokens: &mut Tokens<'a>) -> Result<Self, SessionError> {
        let keyword = tokens.require_word(Keyword::Versus.text(), expected::VERSUS)?;
        let mut participants = Vec::new();
        let mut open: Option<DraftParticipant<'a>> = None;
        for token in tokens.rest() {
            // A comma inside a token belongs to a value.
            let trimmed = Token { text: token.text.strip_suffix(',').unwrap_or(token.text), ..token };
            let ends = trimmed.text.len() < token.text.len();
            match &mut open {
                _ if trimmed.text.is_empty() => {}
                Some(participant) => participant.settings.push(setting(trimmed, expected::SETTING)?),
                None => open = Some(DraftParticipant { protocol: trimmed, settings: Vec::new() }),
            }
            if ends {
                participants.push(open.take().ok_or_else(|| token.unexpected("contest.expected.contestant"))?);
            }
        }
        participants.extend(open);
        if !PARTICIPANTS.contains(&participants.len()) {
            return Err(keyword.error(text!(ErrorMessage::ParticipantCount.key(), count = participants.len())));
        }
        Ok(Self { participants, ..Self::default() })
    }

    /// Parses a line after the first.
    fn parse_line(&mut self, text: &'a str, number: u32, tokens: &mut Tokens<'a>) -> Result<(), SessionError> {
        if read_title(tokens, &mut self.title)? {
            return tokens.finish();
        }
        let Line { token, at, statement } = line(tokens)?;
        tokens.finish()?;
        if let Some(moment) = at {
            self.advance_to(moment, token)?;
        }
        let is_start = at.is_none() && self.until == 0 && self.steps.is_empty();
        match statement {
            Statement::Set(settings) if is_start => self.settings.extend(settings),
            Statement::Set(_) | Statement::Act(_) | Statement::Directive(..) | Statement::Say(Caption::Own(_)) => {
                let words = Tokens::new(text, number).rest();
                // Skip `at` and its time.
                let prefix = if at.is_some() { 2 } else { 0 };
                let text = canonical(words.get(prefix..).unwrap_or_default());
                self.steps.push(DraftStep { at: self.until, token, statement, text });
            }
            Statement::Run(duration) => self.until = self.clamped.clamp("run", self.until.saturating_add(duration)),
            Statement::Cursor(moment) => self.cursor = Some(self.clamped.clamp("cursor", time_of(moment, token)?)),
            Statement::Await(..) | Statement::Expect(_) | Statement::Say(Caption::Key(_)) => {
                return Err(token.unexpected("contest.expected.line"));
            }
        }
        Ok(())
    }

    /// Advances to the time of a line.
    fn advance_to(&mut self, moment: Moment, token: Token<'_>) -> Result<(), SessionError> {
        let time = time_of(moment, token)?;
        if time < self.until || time > TIME_MAX {
            let now = Arg::Time(self.until);
            return Err(token.error(ErrorMessage::TimeInPast.text().with("time", now)));
        }
        self.until = time;
        Ok(())
    }
}

/// Returns a moment's time. A tie count is rejected, because each run has different events at that time.
fn time_of(moment: Moment, token: Token<'_>) -> Result<Time, SessionError> {
    if moment.ties == Moment::ALL { Ok(moment.time) } else { Err(token.error(ErrorMessage::TiesInComparison.text())) }
}

/// Joins tokens with single spaces, with none just inside the braces of a group.
pub(super) fn canonical(words: &[Token<'_>]) -> String {
    let mut text = String::new();
    for trimmed in words {
        if !(text.is_empty() || text.ends_with('{') || trimmed.text == "}") {
            text.push(' ');
        }
        text.push_str(trimmed.text);
    }
    text
}
