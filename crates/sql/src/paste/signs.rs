//! Tells which engine a text was written for.

use super::prompts::Prompt;
use super::shape::{begins_with, is_among, may_begin_statement, words};
use super::{Piece, normalize_line_endings, read};
use crate::errors::Engine;
use crate::typed::Scanner;

/// A comma-separated list of the phrases that only `MySQL` has. The last entry is the backtick.
const MYSQL: &str = "engine = innodb,engine innodb,auto_increment,on duplicate key,lock in share mode,insert ignore,`";
/// A comma-separated list of the phrases that only `PostgreSQL` has. A phrase is matched token by token, and every
/// punctuation character is a token. The cast operator `::` is therefore written `: :`.
const POSTGRES: &str = "on conflict,: :,generate_series (,pg_sleep (,for no key update,for key share,as identity,\
                        begin isolation level,begin transaction isolation level,bigserial,timestamptz,jsonb";

/// Returns whether a text has a prompt of `mysql` or one of `MySQL`'s upserts. Such a text is always run on `MySQL`,
/// unless the user chooses the engine.
pub(crate) fn has_mysql_prompt_or_upsert(text: &str) -> bool {
    let text = normalize_line_endings(text).to_ascii_lowercase();
    let has_prompt = text.lines().filter_map(Prompt::read).any(|prompt| prompt.engine == Some(Engine::MySql));
    has_prompt || ["on duplicate key", "insert ignore"].iter().any(|phrase| text.contains(phrase))
}

/// Returns the engine that a text's prompts and syntax point to. Returns `None` if they point to both engines, or to
/// neither.
///
/// Syntax counts only within statements, and not in prose, output, comments or literals.
pub(crate) fn engine_of(text: &str) -> Option<Engine> {
    let text = normalize_line_endings(text);
    let prompts = text.lines().filter_map(Prompt::read).filter(|prompt| may_begin_statement(prompt.input));
    let mut engines: Vec<Engine> = prompts.filter_map(|prompt| prompt.engine).collect();
    if let Some(code) = code_in_either_dialect(&text) {
        if has_phrase(&code, MYSQL) {
            engines.push(Engine::MySql);
        }
        if has_phrase(&code, POSTGRES) {
            engines.push(Engine::Postgres);
        }
    }
    let first = *engines.first()?;
    engines.iter().all(|other| *other == first).then_some(first)
}

/// Extracts the SQL from a text, without its comments and the contents of its literals. Returns `None` if the text
/// cannot be read. The engines have different rules for literals and comments, so the rules of both are tried.
fn code_in_either_dialect(text: &str) -> Option<String> {
    for engine in [Engine::MySql, Engine::Postgres] {
        if let Ok(pieces) = read(text, engine) {
            return Some(code_of(&pieces, engine));
        }
    }
    None
}

/// Returns the SQL of the pieces, with the comments removed and the literals emptied.
fn code_of(pieces: &[Piece], engine: Engine) -> String {
    let mut scanner = Scanner::new(engine);
    let mut code = String::new();
    for piece in pieces {
        let mut rest = piece.text.as_str();
        while !rest.is_empty() {
            let (part, after) = scanner.scan(rest);
            code.extend([&part.code, " "]);
            rest = after;
        }
    }
    code
}

/// Returns whether code has any of the comma-separated `phrases`.
fn has_phrase(code: &str, phrases: &str) -> bool {
    for (offset, word) in words(code) {
        // As an optimisation, a phrase is compared with the code here only if the phrase contains this word.
        let mut candidates = phrases.split(',').filter(|phrase| is_among(word, phrase));
        if candidates.any(|phrase| begins_with(&code[offset..], phrase)) {
            return true;
        }
    }
    false
}
