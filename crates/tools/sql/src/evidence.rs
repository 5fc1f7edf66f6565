//! Compares the output that was pasted with a statement with the simulation's result.

use crate::errors::quote;
use crate::paste::{begins_record, changed_count, is_error, is_rule, selected_count, verbs_of_tag};
use crate::results::{ConsoleEntry, Response, describe};
use crate::script::Statement;
use crate::translate::SYSTEM_COLUMNS;
use consistory_kernel::ChoiceEnum;
use consistory_scene::{Arg, Text, text};
use consistory_transactions::isolation::language::{self, Level};

/// How a statement has ended on the server.
enum Printed<'a> {
    Error(&'a str),
    /// `psql` has confirmed it with this word.
    Tag(&'a str),
    Changed(usize),
    /// A query's result. A text may give only the rows, or only their number.
    Selected {
        rows: Option<Vec<Vec<&'a str>>>,
        count: Option<usize>,
    },
}

impl<'a> Printed<'a> {
    /// Reads the last answer in a client's output. Earlier answers belong to earlier statements on the same line.
    fn read(output: &'a str) -> Option<Self> {
        let lines: Vec<&str> = output.lines().map(str::trim).collect();
        let mut answer = None;
        // The first line that may belong to a table.
        let mut start = 0;
        for (index, line) in lines.iter().enumerate() {
            let is_in_table = lines[start..index].iter().any(|line| is_rule(line) || begins_record(line));
            answer = Some(match (selected_count(line), changed_count(line)) {
                (count @ Some(_), _) => Self::Selected { rows: rows(&lines[start..index]), count },
                // With `RETURNING`, the tag follows the rows.
                (_, Some(_)) if matches!(answer, Some(Self::Selected { .. })) => continue,
                (_, Some(count)) => Self::Changed(count),
                _ if is_error(line) => Self::Error(line),
                _ if verbs_of_tag(line).is_some() && !is_in_table => Self::Tag(line),
                _ => continue,
            });
            start = index + 1;
        }
        rows(&lines[start..]).map(|rows| Self::Selected { rows: Some(rows), count: None }).or(answer)
    }

    fn text(&self) -> Text {
        match self {
            Self::Error(line) | Self::Tag(line) => Text::plain(*line),
            Self::Changed(rows) => describe(&Response::Changed(*rows)),
            Self::Selected { rows: Some(rows), .. } => {
                let row = |row: &Vec<&str>| {
                    if let [value] = row[..] { value.to_owned() } else { format!("({})", row.join(", ")) }
                };
                describe(&Response::Selected(rows.iter().map(row).map(quote).collect()))
            }
            Self::Selected { count: rows, .. } => text!("sql.result.rows", count = rows.unwrap_or(0)),
        }
    }
}

/// Returns the values of the table or the records that `lines` have, without the [`SYSTEM_COLUMNS`].
fn rows<'a>(lines: &[&'a str]) -> Option<Vec<Vec<&'a str>>> {
    let is_shown = |title: &str| !SYSTEM_COLUMNS.contains(&title.trim());
    if lines.iter().any(|line| begins_record(line)) {
        let field = |line: &&'a str| line.split_once(['|', ':']).filter(|(title, _)| is_shown(title));
        let record = |lines: &[&'a str]| lines.iter().filter_map(field).map(|(_, value)| value.trim()).collect();
        return Some(lines.split(|line| begins_record(line)).skip(1).map(record).collect());
    }
    let rule = lines.iter().position(|line| is_rule(line))?;
    // `mysql` draws a box. `psql` only underlines the titles.
    let is_boxed = lines[rule].starts_with('+');
    let cells = |line: &'a str| line.trim_matches(|next| is_boxed && next == '|').split('|').map(str::trim);
    let (titles, body): (Vec<&str>, _) = match &lines[rule + 1..] {
        below if !is_boxed => (cells(lines[..rule].last()?).collect(), below),
        [titles, rule, below @ ..] if is_rule(rule) && !below.is_empty() => (cells(titles).collect(), below),
        // `mysql --skip-column-names` prints no titles.
        below => (Vec::new(), below),
    };
    let body = body.iter().take_while(|line| !is_rule(line));
    let is_kept = |column: usize| titles.get(column).is_none_or(|title| is_shown(title));
    let row =
        |line: &&'a str| cells(line).enumerate().filter(|(column, _)| is_kept(*column)).map(|(_, cell)| cell).collect();
    Some(body.map(row).collect())
}

/// Returns a value in a spelling that the clients and the simulation share. `has_clock` says that times may come from
/// `now()`, and so cannot be compared.
fn canonical(value: &str, has_clock: bool) -> String {
    let value = value.trim();
    let has_digit = value.starts_with(|first: char| first.is_ascii_digit());
    let is_time = has_digit && value.matches([':', '-']).count() >= 2;
    match value {
        "NULL" | "null" | "(null)" => String::new(),
        "t" | "true" | "TRUE" => "1".to_owned(),
        "f" | "false" | "FALSE" => "0".to_owned(),
        _ if is_time && has_clock => "now()".to_owned(),
        // A time may have a zone, which the simulation does not know.
        _ if is_time => without_final_zeros(value.split('+').next().unwrap_or(value)).to_owned(),
        _ if value.parse::<f64>().is_ok() => without_final_zeros(value).to_owned(),
        // A server prints JSON with its own spaces.
        _ if value.starts_with(['{', '[']) => value.replace(' ', ""),
        _ => value.to_owned(),
    }
}

fn without_final_zeros(number: &str) -> &str {
    if number.contains('.') { number.trim_end_matches('0').trim_end_matches('.') } else { number }
}

/// Returns rows in a form that ignores their order, which a server may choose freely.
fn comparable<T: AsRef<str>>(rows: &[Vec<T>], has_clock: bool) -> Vec<Vec<String>> {
    // A bar within a value has split the printed value too.
    let values = |row: &Vec<T>| {
        row.iter().flat_map(|value| value.as_ref().split('|')).map(|value| canonical(value, has_clock)).collect()
    };
    let mut rows: Vec<Vec<String>> = rows.iter().map(values).collect();
    rows.sort();
    rows
}

/// Returns what identifies an error across versions: `MySQL`'s code, or the first words of `PostgreSQL`'s message.
fn error_kind(message: &str) -> Option<String> {
    let rest = message.strip_prefix("ERROR").or_else(|| message.strip_prefix("Error Code"))?;
    let mut words = rest.split([' ', ':', '.']).filter(|word| !word.is_empty()).peekable();
    let is_code = |word: &&str| word.starts_with(|first: char| first.is_ascii_digit());
    // `psql` may print a SQLSTATE, which has five characters, before the message.
    match words.next_if(is_code) {
        Some(code) if code.len() == 4 => Some(code.to_owned()),
        _ => Some(words.take(3).collect::<Vec<_>>().join(" ")),
    }
}

/// Returns a sentence on the difference, if a statement's output contradicts its final result.
pub(crate) fn contradiction(statement: &Statement, entry: &ConsoleEntry, has_clock: bool) -> Option<Text> {
    // A query without a table only takes a snapshot here.
    if matches!(statement.typed, language::Statement::SelectConstant | language::Statement::SelectLiterals(_)) {
        return None;
    }
    let printed = Printed::read(&statement.printed)?;
    // The simulation's messages for the engines are plain texts.
    let message =
        |text: &Text| if let Some(Arg::Plain(message)) = text.arg("text") { message.clone() } else { String::new() };
    let agrees = match (&printed, &entry.response) {
        (Printed::Error(line), Response::Error(text)) => {
            error_kind(line).is_none_or(|kind| Some(kind) == error_kind(&message(text)))
        }
        // `psql` reports the commit of an aborted transaction as a rollback.
        (Printed::Tag(tag), Response::Error(text)) => *tag == message(text),
        (Printed::Tag("ROLLBACK"), _) => entry.sql != "COMMIT",
        (Printed::Error(_), _) | (_, Response::Error(_) | Response::Waits) => false,
        (Printed::Changed(count), Response::Changed(changed)) => count == changed,
        (Printed::Selected { rows, count }, Response::Selected(_)) => {
            count.is_none_or(|count| count == entry.values.len())
                && rows.as_ref().is_none_or(|rows| comparable(rows, has_clock) == comparable(&entry.values, has_clock))
        }
        _ => true,
    };
    (!agrees).then(|| sentence(printed.text(), describe(&entry.response)))
}

/// Returns whether a client's output ends with rows.
pub(crate) fn has_rows(printed: &str) -> bool {
    matches!(Printed::read(printed), Some(Printed::Selected { rows: Some(rows), .. }) if !rows.is_empty())
}

/// Returns the last isolation level in a statement's output, as a value of the parameter `level`.
pub(crate) fn printed_level(printed: &str) -> Option<&'static str> {
    let text = printed.to_ascii_lowercase().replace(' ', "-");
    let found = Level::CHOICES.iter().filter_map(|level| Some((text.rfind(level.name)?, level.name)));
    found.max().map(|(_, level)| level).filter(|_| text.contains("isolation"))
}

pub(crate) fn sentence(printed: Text, simulated: Text) -> Text {
    text!("sql.contradiction", printed, simulated)
}
