//! The command's output: text on standard output, one-line errors on standard error, and the exit status.
//!
//! All output passes through this file, which escapes the characters that would let a user's text control a terminal.

use clap::error::ErrorKind;
use consistory_protocol_api::notation::is_control;
use consistory_scene::Text;
use consistory_session::SessionError;
use consistory_session::scenario::SettingNotice;
use consistory_session::words::{Language, sentence, sentence_with};
use serde_json::{Value, json};
use std::borrow::Cow;
use std::fmt::{self, Write as _};
use std::io::{ErrorKind as IoErrorKind, IsTerminal, Write};
use std::path::Path;
use std::process::ExitCode;

/// The exit status of a command that ran.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub(crate) enum Status {
    /// No violation was found.
    Success = 0,
    /// A property was violated, an expectation of the scenario was not met, or a run stopped at a limit.
    Violated = 1,
    /// Undecided within the budget.
    Undecided = 3,
}

/// The exit status for invalid input.
pub(crate) const EXIT_INVALID_INPUT: u8 = 2;

/// An invalid input or an I/O failure, as one sentence that names the argument, the position and the fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CliError(String);

impl CliError {
    pub(crate) fn new(message: impl Into<String>) -> Self {
        Self(message.into())
    }

    /// Returns the message without the command name.
    pub(crate) fn message(&self) -> &str {
        &self.0
    }

    /// Creates the error for a file that cannot be read or written.
    pub(crate) fn io(path: &Path, error: &std::io::Error) -> Self {
        Self(format!("{}: {error}; check the path and its permissions.", path.display()))
    }

    /// Creates the error for a name that is not among the `known` ones. `argument` includes that name.
    pub(crate) fn unknown<'a>(argument: &str, what: &str, known: impl Iterator<Item = &'a str>) -> Self {
        Self(format!("{argument}: unknown {what}; available: {}.", known.collect::<Vec<_>>().join(", ")))
    }
}

impl fmt::Display for CliError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words: Vec<&str> = self.0.split_whitespace().collect();
        write!(formatter, "consistory: {}", escape_line(&words.join(" ")))
    }
}

impl std::error::Error for CliError {}

/// Prints an error to standard error, and returns the exit status for it.
pub(crate) fn report_error(error: &CliError) -> ExitCode {
    // If standard error is closed, the exit status has to suffice.
    let _ = writeln!(std::io::stderr(), "{error}");
    ExitCode::from(EXIT_INVALID_INPUT)
}

/// Reports a clap error on one line. Help and version requests are printed normally and succeed.
pub(crate) fn report_usage_error(error: &clap::Error) -> ExitCode {
    if matches!(error.kind(), ErrorKind::DisplayHelp | ErrorKind::DisplayVersion) {
        return match print(&error.render().to_string()) {
            Ok(()) => ExitCode::SUCCESS,
            Err(error) => report_error(&error),
        };
    }
    if error.kind() == ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand {
        return report_error(&CliError::new("missing command; see `consistory --help`."));
    }
    // The styles are plain, so any escape code is part of an argument, and is to be shown rather than stripped.
    let rendered = error.render().ansi().to_string();
    let paragraphs = rendered.split("\n\n").map(str::trim);
    let messages = paragraphs.filter(|text| !text.starts_with("Usage:") && !text.starts_with("For more information"));
    let messages: Vec<&str> = messages.map(|text| text.strip_prefix("error: ").unwrap_or(text)).collect();
    report_error(&CliError::new(format!("{}; see `consistory --help`.", messages.join("; "))))
}

/// Escapes control characters and bidirectional overrides, including line breaks and tabs.
pub(crate) fn escape_line(text: &str) -> Cow<'_, str> {
    escape(text, &[])
}

/// Escapes the control characters in JSON Lines, which keep their values.
pub(crate) fn escape_json(lines: &str) -> Cow<'_, str> {
    escape(lines, &['\n'])
}

/// Writes each control character and bidirectional override that is not `kept` as `\u001b`. In a JSON string, that
/// stands for the same character.
fn escape<'a>(text: &'a str, kept: &[char]) -> Cow<'a, str> {
    let is_escaped = |character: char| is_control(character) && !kept.contains(&character);
    if !text.contains(is_escaped) {
        return Cow::Borrowed(text);
    }
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        if is_escaped(character) {
            // Writing to a string cannot fail.
            let _ = write!(escaped, "\\u{:04x}", u32::from(character));
        } else {
            escaped.push(character);
        }
    }
    Cow::Owned(escaped)
}

/// Prints text for people to standard output, with control characters escaped.
pub(crate) fn print(text: &str) -> Result<(), CliError> {
    write_out(&escape(text, &['\n', '\t']))
}

/// Prints the content of a file to standard output. It is escaped only on a terminal.
pub(crate) fn print_data(data: &str) -> Result<(), CliError> {
    if std::io::stdout().is_terminal() { print(data) } else { write_out(data) }
}

/// Writes to standard output. A closed pipe is not an error.
fn write_out(text: &str) -> Result<(), CliError> {
    let mut out = std::io::stdout().lock();
    match out.write_all(text.as_bytes()).and_then(|()| out.flush()) {
        Err(error) if error.kind() != IoErrorKind::BrokenPipe => {
            Err(CliError::new(format!("standard output: {error}; check the pipe or redirection.")))
        }
        Ok(()) | Err(_) => Ok(()),
    }
}

/// Prints a JSON value on one line.
pub(crate) fn print_json(value: &Value) -> Result<(), CliError> {
    print(&format!("{value}\n"))
}

/// Joins lines, with all control characters in them escaped.
pub(crate) fn escaped_lines(lines: &[String]) -> String {
    lines.iter().map(|line| escape_line(line).into_owned() + "\n").collect()
}

/// Formats a JSON value. A string loses its quotation marks.
pub(crate) fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Translates a text that needs no names of processes.
pub(crate) fn in_english(text: &Text) -> String {
    sentence(Language::English, text, &|id| id.to_string())
}

/// Prefixes the message for a problem with the name of its input, and with its position if it has one.
pub(crate) fn located(name: &str, problem: &SessionError, message: &str) -> String {
    match problem.line.zip(problem.column) {
        Some((line, column)) => format!("{name}:{line}:{column}: {message}"),
        None => format!("{name}: {message}"),
    }
}

/// Returns the warnings about settings that do not take effect as written, in English.
pub(crate) fn setting_warnings(notices: &[SettingNotice]) -> Vec<String> {
    notices.iter().filter(|notice| notice.is_warning).map(|notice| in_english(&notice.text)).collect()
}

/// Prints those warnings to standard error.
pub(crate) fn warn_about_settings(notices: &[SettingNotice]) {
    for warning in setting_warnings(notices) {
        note(&warning);
    }
}

/// Prints a remark to standard error, where it does not disturb output that programs read.
pub(crate) fn note(text: &str) {
    let _ = writeln!(std::io::stderr(), "note: {}", escape_line(text));
}

/// Prints a problem, if there is one, as a [`note`].
pub(crate) fn note_problem(problem: Option<&SessionError>) {
    if let Some(problem) = problem {
        note(&describe_problem(problem));
    }
}

/// Formats a session error in English.
pub(crate) fn describe_problem(problem: &SessionError) -> String {
    sentence(Language::English, &problem.text, &|id| format!("n{}", id.0 + 1))
}

/// Converts a number to JSON, writing integers without a fraction.
pub(crate) fn number(value: f64) -> Value {
    #[expect(clippy::cast_possible_truncation, reason = "only for whole numbers far below 2^53")]
    if value.fract() == 0.0 && value.abs() < 1e15 {
        return json!(value as i64);
    }
    json!(value)
}

/// Translates a text of the course, the grader or a program's test.
pub(crate) fn english(text: &Text) -> String {
    let words = [&consistory_course::WORDS[..], &[consistory_programs::WORDS]].concat();
    // Process ids count from 0, but the names of nodes count from `n1`.
    sentence_with(Language::English, &words, text, &|id| format!("n{}", id.0 + 1))
}

/// Does the same for a problem.
pub(crate) fn message(problem: &SessionError) -> String {
    english(&problem.text)
}

#[cfg(test)]
mod tests {
    use super::{CliError, escape_line};
    use std::error::Error;

    #[test]
    fn an_error_is_one_line_after_the_command_name() {
        let error: Box<dyn Error> = CliError::new("--seed x:\n  not a number").into();
        assert_eq!(error.to_string(), "consistory: --seed x: not a number");
    }

    #[test]
    fn escaping_keeps_the_value_of_json() {
        let text = "安 é\u{1b}[31m\u{7f}\u{9b}\u{202e}\u{2066}\r\n";
        assert_eq!(escape_line(text), r"安 é\u001b[31m\u007f\u009b\u202e\u2066\u000d\u000a");
        let json = serde_json::to_string(text).expect("a string");
        assert_eq!(serde_json::from_str::<String>(&escape_line(&json)).expect("JSON"), text);
    }
}
