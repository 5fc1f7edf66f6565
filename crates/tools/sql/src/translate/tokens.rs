//! Hands a statement's tokens to the parser, once they are known to be within its limits.

use crate::errors::{Engine, Result, at, limit, unsupported};
use crate::source::{Source, is_blank};
use consistory_scene::Text;
use consistory_session::SessionError;
use sqlparser::ast::Statement;
use sqlparser::dialect::{Dialect, GenericDialect, MySqlDialect, PostgreSqlDialect};
use sqlparser::parser::{Parser, ParserError};
use sqlparser::tokenizer::{Token, TokenWithSpan, Whitespace};

/// The maximum number of words and operators in an expression. It bounds the recursion over the expression's tree.
const WORDS_MAX: usize = 64;
const NESTING_MAX: usize = 12;

/// The keywords of features that are not simulated. They are refused before parsing, so that the error names just the
/// feature. Otherwise the user would get a syntax error, or an error that quotes much of the statement.
const REFUSED: [&str; 17] = [
    "join",
    "union",
    "intersect",
    "except",
    "group by",
    "foreign key",
    "references",
    "deferrable",
    "initially deferred",
    "for key share",
    "share mode nowait",
    "share mode skip locked",
    "create trigger",
    "create function",
    "create procedure",
    "lock table",
    "lock tables",
];
/// The keywords that begin a clause, and so end the expression before them.
const CLAUSES: [&str; 6] = ["from", "where", "set", "values", "order", "returning"];
/// The functions that read the clock.
pub(super) const CLOCKS: [&str; 8] = [
    "now",
    "current_timestamp",
    "localtimestamp",
    "clock_timestamp",
    "transaction_timestamp",
    "sysdate",
    "current_date",
    "curdate",
];

/// The tokens of a statement as words.
pub(super) struct Words {
    /// The tokens in lower case, without white space. A quoted name is an empty word, so that it matches no keyword.
    pub(super) list: Vec<String>,
}

impl Words {
    pub(super) fn of(source: &Source) -> Self {
        let word = |token: &TokenWithSpan| match &token.token {
            Token::Word(word) if word.quote_style.is_some() => String::new(),
            other => other.to_string().to_ascii_lowercase(),
        };
        Self { list: source.tokens.iter().filter(|token| !is_blank(token)).map(word).collect() }
    }

    /// Returns the position at which a phrase first occurs.
    pub(super) fn find(&self, phrase: &str) -> Option<usize> {
        self.positions(phrase).next()
    }

    /// Returns every position at which a phrase occurs.
    fn positions(&self, phrase: &str) -> impl Iterator<Item = usize> {
        let phrase: Vec<&str> = phrase.split(' ').collect();
        let windows = self.list.windows(phrase.len()).enumerate();
        windows.filter(move |(_, window)| *window == phrase).map(|(position, _)| position)
    }

    pub(super) fn starts_with(&self, phrase: &str) -> bool {
        phrase.split(' ').enumerate().all(|(index, word)| self.list.get(index).is_some_and(|actual| actual == word))
    }
}

/// Refuses the comments that `MySQL` reads as a part of the statement: `/*! … */` and the optimiser's `/*+ … */`.
pub(super) fn refuse_executable_comments(source: &Source, engine: Engine) -> Result<()> {
    let is_executable = |token: &&TokenWithSpan| {
        let Token::Whitespace(Whitespace::MultiLineComment(text)) = &token.token else { return false };
        // `SHOW CREATE TABLE` and `mysqldump` print these two, and neither affects a result.
        let is_harmless = text.contains("TABLESPACE") || text.contains("ENCRYPTION");
        engine == Engine::MySql && text.starts_with(['!', '+']) && !is_harmless
    };
    source.tokens.iter().find(is_executable).map_or(Ok(()), |comment| Err(unsupported(comment)))
}

/// Parses a statement in the engine's dialect, or else in the generic one, which accepts most of both engines.
pub(super) fn parse(source: &Source, words: &Words, engine: Engine) -> Result<Statement> {
    // The position of the `SELECT`, if the statement is like `INSERT INTO t SELECT 1, 2`.
    let constant_select = find_constant_select(words);
    refuse_phrases(words, constant_select)?;
    if longest_expression(words) > WORDS_MAX {
        return Err(limit("sql.too_complex", WORDS_MAX));
    }
    let mut tokens = respelled(source, words, engine);
    // Rewrite `SELECT 1, 2` to `VALUES (1, 2)`.
    if let Some(select) = constant_select {
        let span = tokens[select].span;
        let values = [Token::make_keyword("VALUES"), Token::LParen].map(|token| TokenWithSpan::new(token, span));
        tokens.splice(select..=select, values);
        tokens.push(TokenWithSpan::new(Token::RParen, span));
    }
    // Only `MySQL`'s dialect has index hints, with which a script chooses its plans in both engines.
    let has_hint = words.find("force index").or(words.find("use index")).is_some();
    let is_mysql = engine == Engine::MySql || has_hint || declares_plain_index(words);
    let dialect: &dyn Dialect = if is_mysql { &MySqlDialect {} } else { &PostgreSqlDialect {} };
    parse_in(dialect, &tokens, engine).or_else(|_| parse_in(&GenericDialect, &tokens, engine))
}

/// Returns whether `CREATE TABLE` has `MySQL`'s `KEY name (column)`, which `PostgreSQL`'s dialect takes for a column
/// called `key`. The parentheses of such a column's type would contain a number.
fn declares_plain_index(words: &Words) -> bool {
    let is_index = |start: usize| match &words.list[start + 2..] {
        [open, column, ..] | [_, open, column, ..] if open == "(" => {
            !column.starts_with(|first: char| first.is_ascii_digit())
        }
        _ => false,
    };
    words.starts_with("create table") && words.positions(", key").chain(words.positions(", index")).any(is_index)
}

fn parse_in(dialect: &dyn Dialect, tokens: &[TokenWithSpan], engine: Engine) -> Result<Statement> {
    let mut parser = Parser::new(dialect).with_recursion_limit(NESTING_MAX).with_tokens_with_locations(tokens.to_vec());
    let unexpected = match parser.parse_statement() {
        Ok(statement) if parser.peek_token_ref().token == Token::EOF => return Ok(statement),
        Ok(_) => Some(parser.peek_token_ref()),
        Err(ParserError::RecursionLimitExceeded) => return Err(limit("sql.too_complex", WORDS_MAX)),
        // The error has no field for its position, but its message ends with the line and column. Find the token that
        // starts there.
        Err(ParserError::ParserError(message) | ParserError::TokenizerError(message)) => {
            tokens.iter().find(|token| message.ends_with(&token.span.start.to_string()))
        }
    };
    Err(match unexpected {
        Some(token) => at(engine.syntax_error(&token.to_string()), token.span.start),
        None => engine.syntax_error(""),
    })
}

/// Returns the position of `SELECT` in `INSERT INTO t SELECT 1, 2`, which is another spelling of `VALUES`.
fn find_constant_select(words: &Words) -> Option<usize> {
    if !words.starts_with("insert") && !words.starts_with("replace") {
        return None;
    }
    let select = words.find("select")?;
    let is_clause = |word: &String| ["select", "from", "where", "on", "returning"].contains(&word.as_str());
    let is_row = !words.list[select + 1..].iter().any(is_clause) && words.find("values").is_none();
    is_row.then_some(select)
}

/// Refuses the [`REFUSED`] phrases and subqueries. `constant_select` is the result of [`find_constant_select`].
fn refuse_phrases(words: &Words, constant_select: Option<usize>) -> Result<()> {
    // A negated phrase, such as `NOT DEFERRABLE`, is harmless.
    let is_negated = |position: usize| position > 0 && words.list[position - 1] == "not";
    let is_used = |phrase: &str| words.positions(phrase).any(|position| !is_negated(position));
    if let Some(phrase) = REFUSED.into_iter().find(|phrase| is_used(phrase)) {
        // `SHARE MODE` itself is supported, so the error names only the option that follows it.
        return Err(unsupported(phrase.trim_start_matches("share mode ").to_ascii_uppercase()));
    }
    let has_subquery = words.starts_with("with") || words.list.iter().skip(1).any(|word| word == "select");
    if has_subquery && constant_select.is_none() { Err(SessionError::new(Text::key("sql.subquery"))) } else { Ok(()) }
}

/// Returns the greatest number of words and operators in a clause, a column or an item of a list.
fn longest_expression(words: &Words) -> usize {
    let has_parenthesised_list = ["create", "insert", "replace"].iter().any(|verb| words.starts_with(verb));
    // A comma ends an expression only up to this depth of parentheses: 1 in `VALUES (a, b)`, but 0 in `SELECT a, b`.
    let list_depth = isize::from(has_parenthesised_list);
    let mut depth = 0_isize;
    let mut count = 0;
    let mut longest = 0;
    for word in &words.list {
        match word.as_str() {
            "(" => depth += 1,
            ")" => depth -= 1,
            "," if depth <= list_depth => count = 0,
            // A keyword such as `FROM` ends the expression. But in `a IS DISTINCT FROM b`, the `FROM` is inside the
            // expression. If the statement uses that operator anywhere, no keyword resets the count. The result may
            // then be too high, but not too low.
            other if depth == 0 && CLAUSES.contains(&other) && words.find("distinct from").is_none() => count = 0,
            // Commas and literals are not counted, because a long list such as `IN (1, 2, 3)` is not a deep tree.
            other if other == "," || other.starts_with(|first: char| first == '\'' || first.is_ascii_digit()) => {}
            _ => count += 1,
        }
        longest = longest.max(count);
    }
    longest
}

/// Returns a statement's tokens, in the spellings that the parser knows.
fn respelled(source: &Source, words: &Words, engine: Engine) -> Vec<TokenWithSpan> {
    let mut tokens: Vec<TokenWithSpan> = source.tokens.iter().filter(|token| !is_blank(token)).cloned().collect();
    // In `MySQL`, double quotes enclose a string, and not a name.
    for token in &mut tokens {
        match &token.token {
            Token::Word(word) if engine == Engine::MySql && word.quote_style == Some('"') => {
                token.token = Token::SingleQuotedString(word.value.clone());
            }
            _ => {}
        }
    }
    // `TABLE t` means `SELECT * FROM t`.
    if words.starts_with("table") {
        let all = [Token::make_keyword("SELECT"), Token::Mul, Token::make_keyword("FROM")];
        tokens.splice(..1, all.map(|token| TokenWithSpan::new(token, source.tokens[0].span)));
        return tokens;
    }
    // `UPSERT` is parsed as `INSERT`. It is accepted because older diagrams print a scenario's `write` that way.
    if words.starts_with("upsert") {
        tokens[0].token = Token::make_keyword("INSERT");
    }
    // `LOCK IN SHARE MODE` becomes `FOR SHARE`, and `FOR NO KEY UPDATE` becomes `FOR UPDATE`. In both cases, two words
    // replace four. The two kinds of update lock differ only in their effect on `FOR KEY SHARE` and on foreign keys,
    // which are not simulated.
    for (phrase, mode) in [("lock in share mode", "SHARE"), ("for no key update", "UPDATE")] {
        if let Some(start) = words.find(phrase).filter(|start| start + 4 <= tokens.len()) {
            tokens[start].token = Token::make_keyword("FOR");
            tokens[start + 1].token = Token::make_keyword(mode);
            tokens.drain(start + 2..start + 4);
        }
    }
    tokens
}
