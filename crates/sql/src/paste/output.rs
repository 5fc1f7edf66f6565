//! Recognises what `psql` and `mysql` print.
//!
//! A *command tag* is the line with which `psql` confirms a statement, such as `COMMIT` or `UPDATE 1`.

use super::shape::{is_among, may_begin_statement, words};
use consistory_protocols::transactions::isolation::language::Interruption;

/// A comma-separated list of the prefixes by which messages are recognised. `ERROR 1` matches any of `MySQL`'s error
/// codes that begin with 1, such as `ERROR 1205`.
const MESSAGES: &str = "Query OK,Empty set,Rows matched:,Records:,Database changed,ERROR:,ERROR 1,ERROR 2,ERROR 3,\
                        ERROR 4,Error Code:,FATAL:,DETAIL:,HINT:,CONTEXT:,NOTICE:,WARNING:,LINE 1:,STATEMENT:,Time:,\
                        ^C,Ctrl-C,Cancel request sent,Timing is,Expanded display,You are now connected,\
                        No query specified";
/// A comma-separated list of the prefixes by which listings are recognised. A *listing* is either a row that is printed
/// with one line per column, or the log of a deadlock.
const LISTINGS: &str =
    "-[ RECORD,*** (,*** WE ROLL,LATEST DETECTED,RECORD LOCKS,Record lock,MySQL thread id,---TRANSACTION";

/// Returns whether a line is a message, a count of rows, or a command tag with a number.
pub(super) fn is_message(text: &str) -> bool {
    let parts: Vec<&str> = text.split_whitespace().take(4).collect();
    let is_number = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
    // For example, `Process 7 waits for ShareLock on transaction 1`.
    let is_deadlock_detail = text.starts_with("Process ") && text.contains(" waits for ") && text.contains("Lock on ");
    match parts[..] {
        ["UPDATE" | "DELETE" | "MERGE", count] => is_number(count),
        _ => is_deadlock_detail || is_count(text) || MESSAGES.split(',').any(|start| text.starts_with(start)),
    }
}

/// Returns what has ended a statement's wait, if a message says that.
pub(super) fn interruption(message: &str) -> Option<Interruption> {
    let has = |phrases: &[&str]| phrases.iter().any(|phrase| message.contains(phrase));
    if has(&["Lock wait timeout exceeded", "ERROR 1205", "due to lock timeout", "due to statement timeout"]) {
        return Some(Interruption::Timeout);
    }
    let cancels = ["execution was interrupted", "ERROR 1317", "due to user request", "Cancel request", "^C", "Ctrl-C"];
    has(&cancels).then_some(Interruption::Cancel)
}

/// Returns whether a message shows that its statement has waited: it reports a deadlock, an interruption, or a duration
/// of at least a second.
pub(super) fn has_waited(message: &str) -> bool {
    // `mysql` ends a message with the duration, as in `(0.01 sec)`.
    let seconds = message.strip_suffix(" sec)").and_then(|start| start.rsplit_once('('));
    let is_slow = seconds.is_some_and(|(_, seconds)| !seconds.starts_with("0."));
    is_slow || interruption(message).is_some() || message.to_ascii_lowercase().contains("deadlock")
}

/// Returns whether a line is the count below a result: `(2 rows)` or `2 rows in set`.
pub(super) fn is_count(text: &str) -> bool {
    let from_number = text.trim().trim_start_matches('(');
    let rest = from_number.trim_start_matches(|next: char| next.is_ascii_digit());
    let ends = [" row)", " rows)", " row in set", " rows in set", " row affected", " rows affected", " 行记录)"];
    let has_digits = rest.len() < from_number.len();
    has_digits && ends.iter().any(|end| rest.starts_with(end))
}

/// Returns whether a line begins output that lasts until an empty line.
pub(super) fn begins_listing(text: &str) -> bool {
    // `mysql` prints a header such as `*** 1. row ***` above each listed row.
    let is_row_header = text.starts_with("***") && text.contains(". row *");
    is_row_header || LISTINGS.split(',').any(|start| text.starts_with(start))
}

/// Returns whether a line is the tag that `psql` prints after a statement beginning with `verb`. Most tags look like
/// statements.
pub(super) fn is_tag(text: &str, verb: &str) -> bool {
    // Find the verbs that produce this tag, as a space-separated list. The list is compared in any letter case.
    let verbs = match text {
        // Each of these tags is the verb itself.
        "BEGIN" | "SET" | "SAVEPOINT" | "RELEASE" | "ANALYZE" | "VACUUM" => text,
        "COMMIT" => "commit end",
        // Committing a failed transaction also prints `ROLLBACK`.
        "ROLLBACK" => "commit end rollback abort",
        "START TRANSACTION" => "start",
        "CREATE TABLE" | "CREATE INDEX" | "CREATE DATABASE" => "create",
        "DROP TABLE" | "ALTER TABLE" | "TRUNCATE TABLE" | "LOCK TABLE" => text.trim_end_matches(" TABLE"),
        _ if text.strip_prefix("INSERT 0 ").is_some_and(|count| count.parse::<u64>().is_ok()) => "insert",
        _ => return false,
    };
    is_among(verb, verbs)
}

/// Returns whether a line is a *rule*: a horizontal border of a table, such as `----+----`.
pub(super) fn is_rule(line: &str) -> bool {
    // This range is Unicode's block of box-drawing characters.
    let is_drawing = |next: char| ('─'..='╿').contains(&next);
    let has_stroke = line.contains(['-', '=', '─', '━', '═']);
    has_stroke && line.chars().all(|next| "-=+|:".contains(next) || is_drawing(next) || next.is_whitespace())
}

/// If `lines` begin with a result table of `psql`, returns the number of lines in that table.
pub(super) fn result_length(lines: &[&str]) -> Option<usize> {
    let [titles, rule, rows @ ..] = lines else { return None };
    // The lines of a result are indented, so only an unindented line can be a statement.
    let is_statement =
        |line: &str| !line.starts_with(' ') && (may_begin_statement(line) || line.trim_end().ends_with(';'));
    // A first line with `>` or `#` is a prompt, and not the titles of a result.
    if !is_rule(rule) || is_rule(titles) || is_statement(titles) || titles.contains(['>', '#']) {
        return None;
    }
    let end = rows.iter().position(|row| is_count(row) || is_rule(row) || row.is_empty() || is_statement(row))?;
    let ends_with_count = is_count(rows[end]) && rows[end].trim_start().starts_with('(');
    // Besides its rows, the result has three lines: the titles, the border below them, and the count.
    ends_with_count.then_some(end + 3)
}

/// If a line is the start of the result of `SHOW CREATE TABLE`, returns the line from `CREATE TABLE` onwards.
pub(super) fn shown_table(line: &str) -> Option<&str> {
    let (before, statement) = line.split_at(line.find("CREATE TABLE ")?);
    // The line is either `Create Table: CREATE TABLE t …`, or a table row such as `| t | CREATE TABLE t …`.
    let cell = before.trim().trim_matches('|').trim();
    let is_row = before.trim_end_matches(' ').ends_with(['|', '\t']) && table_name(statement) == Some(cell);
    (cell == "Create Table:" || is_row).then_some(statement)
}

/// Returns the name in a `CREATE TABLE`.
pub(super) fn table_name(statement: &str) -> Option<&str> {
    let mut parts = words(statement).map(|(_, word)| word).skip_while(|word| !is_among(word, "table"));
    // The name is the first word that is neither a keyword nor a quote.
    parts.find(|word| !is_among(word, "table if not exists ` \""))
}
