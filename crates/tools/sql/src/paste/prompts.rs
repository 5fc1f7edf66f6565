//! Reads the prompts of `psql` and `mysql`.

use super::names::{Name, bare_name, read_id};
use super::words::{head, is_among, may_begin_statement, words};
use crate::errors::Engine;

/// The greatest number of words in a prompt that has `mysql` in it, but no brackets.
const MYSQL_WORDS_MAX: usize = 3;
/// The greatest number of words in a custom prompt, such as `root@shop 10:46:49>`.
const CUSTOM_WORDS_MAX: usize = 5;

/// The prompt before the first line of a statement.
pub(super) struct Prompt<'a> {
    /// The prompt without its closing signs: `shop` for `shop=#`, and `mysql` for `mysql>`.
    pub(super) title: &'a str,
    pub(super) name: Option<Name>,
    /// The engine whose client it belongs to, if the prompt reveals that.
    pub(super) engine: Option<Engine>,
    /// The rest of the line.
    pub(super) input: &'a str,
}

impl<'a> Prompt<'a> {
    /// Reads the prompt at the start of a line, such as `shop=#`, `mysql>` or `T1>`, if there is one.
    pub(super) fn read(line: &'a str) -> Option<Self> {
        let line = line.trim_start();
        let end = end_of_prompt(line)?;
        let input = &line[end + 1..];
        let start = &line[..end];
        // A prompt of `psql` is the database, `=`, and a sign for the status of the transaction.
        let psql_database = start.trim_end_matches(['*', '!', '?']).strip_suffix('=');
        let title = psql_database.unwrap_or(start).trim();
        let is_plain = |next: char| next.is_ascii_alphanumeric() || " _-.@:[](){}/#".contains(next);
        let name = name_in(title);
        let is_only_name = bare_name(title).is_some();
        let word_count = title.split_whitespace().count();
        let is_comment = title.starts_with(['-', '#', '/']);
        // In `SELECT a > 1`, the `>` is an operator.
        let is_statement = may_begin_statement(title) && word_count > 1;
        let has_plausible_title = is_only_name || title.chars().all(is_plain);
        if is_comment || is_statement || !has_plausible_title {
            return None;
        }
        let is_mysql = words(title).any(|(_, word)| is_among(word.trim_end_matches(char::is_numeric), "mysql mariadb"));
        // As in `root@host`, but not the variable `@@autocommit`.
        let has_user = title.find('@').is_some_and(|offset| offset > 0) && !title.contains("@@");
        // As in `MariaDB [shop]`.
        let has_database = title.ends_with(']') && title.contains(" [");
        let is_short_custom_prompt = (has_user || has_database) && word_count <= CUSTOM_WORDS_MAX;
        let is_short_mysql_prompt = is_mysql && (word_count <= MYSQL_WORDS_MAX || title.contains('['));
        let engine = if psql_database.is_some() {
            if title.is_empty() {
                // A bare `=>` or `=#` does not reveal the engine.
                None
            } else if word_count == 1 || name.is_some() || has_user {
                Some(Engine::Postgres)
            } else {
                return None;
            }
        } else if is_short_mysql_prompt {
            Some(Engine::MySql)
        } else if is_only_name || is_among(title, "psql sql") || is_short_custom_prompt {
            // Prompts such as `T1>`, `sql>` and `root@host>` do not reveal the engine.
            None
        } else {
            return None;
        };
        Some(Self { title, name, engine, input })
    }
}

/// Returns the offset of the `>` or `#` that would end a prompt at the start of a line.
fn end_of_prompt(line: &str) -> Option<usize> {
    // A prompt is short, so only the start of the line is searched.
    let mut signs = head(line).match_indices(['>', '#']);
    // A `#` ends the prompts `shop=#` and `shop=*#`, but not the prompt `Terminal #1>`.
    let (offset, _) = signs.find(|(offset, sign)| *sign == ">" || line[..*offset].ends_with(['=', '*', '!', '?']))?;
    Some(offset)
}

/// Finds a session's name in a prompt such as `T1 mysql`, `mysql-A` or `[session 2] shop`.
fn name_in(title: &str) -> Option<Name> {
    // The name precedes the last word, as in `T1 mysql`.
    let leading = || title.rsplit_once([' ', ']', ')', ':', '-', '_', '@']).and_then(|(first, _)| bare_name(first));
    // The name follows the first word, as in `mysql T1`.
    let trailing = || {
        let (_, last) = title.split_once([' ', '-', '_', ':'])?;
        if last.contains(['[', '(']) { None } else { bare_name(last) }
    };
    // The name is in brackets, as in `[session 2] shop`. A one-letter noun does not count, because the `t1` in
    // `MariaDB [t1]` is a database.
    let is_spelled_out = |name: &Name| name.noun.len() > 1 && name.noun != "user";
    let enclosed = || title.split(['[', ']', '(', ')', '{', '}']).filter_map(bare_name).find(is_spelled_out);
    // The client is numbered, as in `mysql1`.
    let numbered = || match read_id("mysql", title.strip_prefix("mysql")?)? {
        (number, "") => Some(Name { session: Some(number), noun: "mysql" }),
        _ => None,
    };
    bare_name(title).or_else(leading).or_else(trailing).or_else(enclosed).or_else(numbered)
}

/// Returns what follows a continuation prompt, such as `->`, `'>`, `shop-#` or `shop(*#`.
pub(super) fn after_continuation<'a>(line: &'a str, title: &str) -> Option<&'a str> {
    let line = line.trim_start();
    // A continuation prompt such as `shop(*#` has up to four parts:
    // - `shop` is the title, which is optional.
    // - `(` shows what is still open, such as a parenthesis or a quote.
    // - `*` is the status of the transaction, which is optional.
    // - `#` or `>` ends the prompt.
    let rest = line.strip_prefix(title).unwrap_or(line).strip_prefix(['-', '(', '\'', '"', '`', '$', '*', '/'])?;
    let input = rest.trim_start_matches(['*', '!', '?']).strip_prefix(['>', '#'])?;
    Some(input.strip_prefix(' ').unwrap_or(input))
}
