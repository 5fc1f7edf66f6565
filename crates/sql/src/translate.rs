//! Translates one statement into an operation of the scenario language.

use crate::create;
use crate::errors::{Engine, Result, about, at, limit, require_only, unsupported};
use crate::expression::{Column, Scope, integer, text};
use crate::lines::is_blank;
use crate::split::Source;
use consistory_protocols::transactions::isolation::console::{KeyType, Schema, operation};
use consistory_scene::Text;
use sqlparser::ast::{
    AssignmentTarget, Delete, Expr, FromTable, FunctionArg, FunctionArgExpr, FunctionArguments, Insert, ObjectName,
    ObjectType, OrderBy, OrderByKind, Query, SelectItem, Set, SetExpr, Statement, TableFactor, TableObject,
    TableWithJoins, TransactionAccessMode, TransactionMode, Update,
};
use sqlparser::dialect::GenericDialect;
use sqlparser::parser::{Parser, ParserError};
use sqlparser::tokenizer::{Token, TokenWithSpan};
use std::fmt::Display;

/// The limits on a statement's words and operators and on its nesting, which bound the recursion over its syntax tree.
const WORDS_MAX: usize = 64;
const NESTING_MAX: usize = 12;

pub(crate) enum Translated {
    Operation(String),
    Create(Schema),
    Drop,
}

/// A translated statement.
pub(crate) struct Translation {
    pub(crate) result: Translated,
    /// What the translation has dropped.
    pub(crate) note: Option<Text>,
}

impl Scope<'_> {
    pub(crate) fn translate(self, source: &Source) -> Result<Translation> {
        self.translate_text(source, &source.text()).map_err(|error| source.locate(error))
    }

    fn translate_text(self, source: &Source, text: &str) -> Result<Translation> {
        if let Some(short) = self.autocommit(text)?.or_else(|| self.short_statement(text)) {
            return Ok(Translation { result: Translated::Operation(short), note: None });
        }
        let statement = self.parse(source)?;
        Ok(Translation { result: self.statement(&statement, text)?, note: self.note(&statement) })
    }

    /// Returns the standard form of a statement that is already in the scenario language.
    fn short_statement(self, text: &str) -> Option<String> {
        // Only `CREATE TABLE` starts a run with another table, and `set session` means something else in SQL.
        let is_sql = ["create", "set session transaction isolation"]
            .iter()
            .any(|start| text.to_ascii_lowercase().starts_with(start));
        if is_sql { None } else { operation(text, self.schema.key_type) }
    }

    /// Translates any spelling of `SET autocommit = 0`.
    fn autocommit(self, text: &str) -> Result<Option<String>> {
        let text = text.to_ascii_lowercase();
        let words: Vec<&str> = text.split([' ', '=', ':', '@', '.', '\'']).filter(|word| !word.is_empty()).collect();
        let (["set", "autocommit", value] | ["set", "session" | "local", "autocommit", value]) = words[..] else {
            return Ok(None);
        };
        let value = match value {
            "0" | "off" | "false" => "off",
            "1" | "on" | "true" => "on",
            _ => return Ok(None),
        };
        if self.engine == Engine::Postgres {
            return Err(about("sql.no_autocommit", text));
        }
        Ok(Some(format!("set autocommit {value}")))
    }

    /// Returns what an accepted statement has that its translation lacks.
    fn note(self, statement: &Statement) -> Option<Text> {
        match statement {
            Statement::CreateTable(create) if create::is_deferred(create) => Some(Text::key("sql.note.deferred")),
            Statement::Query(query) => {
                let SetExpr::Select(select) = &*query.body else { return None };
                let is_value_first = match &select.projection[..] {
                    [SelectItem::Wildcard(_)] => self.schema.is_value_first,
                    [SelectItem::UnnamedExpr(expr) | SelectItem::ExprWithAlias { expr, .. }, _] => {
                        self.column(expr) == Ok(Some(Column::Value))
                    }
                    _ => false,
                };
                is_value_first.then(|| Text::key("sql.note.column_order"))
            }
            _ => None,
        }
    }

    fn parse(self, source: &Source) -> Result<Statement> {
        let tokens = respelled(source)?;
        if word_count(&tokens, creates_table(source)) > WORDS_MAX {
            return Err(limit("sql.too_complex", WORDS_MAX));
        }
        let mut parser =
            Parser::new(&GenericDialect).with_recursion_limit(NESTING_MAX).with_tokens_with_locations(tokens);
        let unexpected = match parser.parse_statement() {
            Ok(statement) if parser.peek_token_ref().token == Token::EOF => return Ok(statement),
            Ok(_) => Some(parser.peek_token_ref()),
            Err(ParserError::RecursionLimitExceeded) => return Err(limit("sql.too_complex", WORDS_MAX)),
            // The error has its place only in its text.
            Err(ParserError::ParserError(message) | ParserError::TokenizerError(message)) => {
                source.tokens.iter().find(|token| message.ends_with(&token.span.start.to_string()))
            }
        };
        Err(match unexpected {
            Some(token) => at(self.engine.syntax_error(&token.to_string()), token.span.start),
            None => self.engine.syntax_error(""),
        })
    }

    fn statement(self, statement: &Statement, text: &str) -> Result<Translated> {
        let starts_with = |words: &str| text.to_ascii_uppercase().starts_with(words);
        let short = match statement {
            Statement::CreateTable(create) => return create::schema(create, self.engine).map(Translated::Create),
            Statement::Drop { object_type: ObjectType::Table, .. } => return Ok(Translated::Drop),
            Statement::StartTransaction { modes, modifier: None, statements, .. } if statements.is_empty() => {
                format!("begin {}", level(modes)?.unwrap_or_default())
            }
            // The syntax tree omits the word after `SET`.
            Statement::Set(Set::SetTransaction { modes, snapshot: None, .. }) if !starts_with("SET GLOBAL") => {
                let scope = if starts_with("SET SESSION CHARACTERISTICS") {
                    "characteristics"
                } else if starts_with("SET SESSION") {
                    "session-transaction"
                } else {
                    "transaction"
                };
                format!("set {scope} {}", level(modes)?.ok_or_else(|| unsupported(text))?)
            }
            Statement::Commit { chain: false, modifier: None, .. } => "commit".to_owned(),
            Statement::Rollback { chain: false, savepoint: None } => "rollback".to_owned(),
            Statement::Query(query) => self.select(query)?,
            Statement::Insert(insert) if starts_with("UPSERT") => format!("write {}", self.rows(insert)?),
            Statement::Insert(insert) => format!("insert {}", self.rows(insert)?),
            Statement::Update(update) => self.update(update)?,
            Statement::Delete(delete) => self.delete(delete)?,
            _ => return Err(about("sql.unsupported_statement", text)),
        };
        operation(&short, self.schema.key_type)
            .map(Translated::Operation)
            .ok_or_else(|| limit("sql.too_complex", WORDS_MAX))
    }

    fn select(self, query: &Query) -> Result<String> {
        let SetExpr::Select(select) = &*query.body else { return Err(unsupported(&query.body)) };
        let table = self.table(select.from.first().ok_or_else(|| unsupported(query))?)?;
        let columns = listed(&select.projection);
        let condition = clause("WHERE", select.selection.as_ref());
        let order = clause("", query.order_by.as_ref().filter(|order| self.is_by_key(order)));
        let lock = clause("FOR", query.locks.first().map(|lock| lock.lock_type));
        require_only(query, &format!("SELECT {columns} FROM {table} {condition} {order} {lock}"))?;
        let output = self.output(&select.projection)?.ok_or_else(|| about("sql.unsupported_columns", columns))?;
        Ok(format!("read all {} {lock} returning {output}", self.filter(select.selection.as_ref())?))
    }

    /// Returns whether an order is the one that rows have anyway.
    fn is_by_key(self, order: &OrderBy) -> bool {
        let OrderByKind::Expressions(terms) = &order.kind else { return false };
        let [term] = &terms[..] else { return false };
        self.column(&term.expr) == Ok(Some(Column::Key))
            && term.to_string().trim_end_matches(" ASC") == term.expr.to_string()
    }

    fn output(self, items: &[SelectItem]) -> Result<Option<&'static str>> {
        let mut columns = Vec::new();
        for item in items {
            let (SelectItem::UnnamedExpr(expr) | SelectItem::ExprWithAlias { expr, .. }) = item else {
                return Ok((listed(items) == "*").then_some("rows"));
            };
            match self.column(expr)? {
                Some(column) => columns.push(column),
                None if items.len() == 1 => return self.aggregate(expr),
                None => return Ok(None),
            }
        }
        Ok(match columns[..] {
            [Column::Key] => Some("key"),
            [Column::Value] => Some("value"),
            [one, other] if one != other => Some("rows"),
            _ => None,
        })
    }

    fn aggregate(self, expr: &Expr) -> Result<Option<&'static str>> {
        let Expr::Function(function) = expr else { return Ok(None) };
        let FunctionArguments::List(list) = &function.args else { return Ok(None) };
        let [FunctionArg::Unnamed(argument)] = &list.args[..] else { return Ok(None) };
        require_only(function, &format!("{}({argument})", function.name))?;
        let column = if let FunctionArgExpr::Expr(expr) = argument { self.column(expr)? } else { None };
        Ok(match function.name.to_string().to_ascii_lowercase().as_str() {
            "count" if column.is_some() || matches!(argument.to_string().as_str(), "*" | "1") => Some("count"),
            "sum" if column == Some(Column::Value) => Some("sum"),
            _ => None,
        })
    }

    /// Returns the keys and values of an `INSERT`, alternating.
    fn rows(self, insert: &Insert) -> Result<String> {
        let (TableObject::TableName(table), Some(source)) = (&insert.table, &insert.source) else {
            return Err(unsupported(insert));
        };
        let SetExpr::Values(values) = &*source.body else { return Err(unsupported(source)) };
        self.require_table(table)?;
        let into = if insert.into { "INTO" } else { "" };
        let names = if insert.columns.is_empty() { String::new() } else { format!("({})", listed(&insert.columns)) };
        require_only(insert, &format!("INSERT {into} {table} {names} {values}"))?;
        let columns: Vec<Column> = insert.columns.iter().map(|name| self.named_column(name)).collect::<Result<_>>()?;
        let is_value_first = match columns[..] {
            [] => self.schema.is_value_first,
            [first, second] if first != second => first == Column::Value,
            _ => return Err(about("sql.both_columns", names)),
        };
        let pair = |row: &[Expr]| match (row, is_value_first) {
            ([key, value], false) | ([value, key], true) => {
                let is_text = self.schema.key_type == KeyType::Text;
                let key = if is_text { text(key)?.to_owned() } else { integer(key)?.to_string() };
                Ok(format!("{key} {} ", integer(value)?))
            }
            _ => Err(about("sql.both_columns", format!("({})", listed(row)))),
        };
        values.rows.iter().map(|row| pair(&row.content)).collect()
    }

    fn update(self, update: &Update) -> Result<String> {
        let table = self.table(&update.table)?;
        let assignments = listed(&update.assignments);
        require_only(
            update,
            &format!("UPDATE {table} SET {assignments} {}", clause("WHERE", update.selection.as_ref())),
        )?;
        if let [assignment] = &update.assignments[..]
            && let AssignmentTarget::ColumnName(name) = &assignment.target
            && self.named_column(name)? == Column::Value
        {
            return Ok(format!(
                "update all {} {}",
                self.arithmetic(&assignment.value)?,
                self.filter(update.selection.as_ref())?
            ));
        }
        Err(about("sql.key_update", assignments))
    }

    fn delete(self, delete: &Delete) -> Result<String> {
        let (FromTable::WithFromKeyword(from) | FromTable::WithoutKeyword(from)) = &delete.from;
        let table = self.table(from.first().ok_or_else(|| unsupported(delete))?)?;
        require_only(delete, &format!("DELETE FROM {table} {}", clause("WHERE", delete.selection.as_ref())))?;
        Ok(format!("delete all {}", self.filter(delete.selection.as_ref())?))
    }

    fn table(self, from: &TableWithJoins) -> Result<&ObjectName> {
        let TableFactor::Table { name, .. } = &from.relation else { return Err(unsupported(from)) };
        self.require_table(name)?;
        Ok(name)
    }

    fn filter(self, condition: Option<&Expr>) -> Result<String> {
        Ok(clause("where", condition.map(|condition| self.condition(condition)).transpose()?))
    }
}

pub(crate) fn creates_table(source: &Source) -> bool {
    source.text().to_ascii_uppercase().starts_with("CREATE TABLE")
}

/// Counts the words and operators of a statement, or the most of any column if it creates a table.
fn word_count(tokens: &[TokenWithSpan], creates_table: bool) -> usize {
    let mut depth = 0_isize;
    let mut count = 0;
    let mut most = 0;
    for token in tokens {
        match token.token {
            Token::LParen => depth += 1,
            Token::RParen => depth -= 1,
            Token::Comma if creates_table && depth == 1 => count = 0,
            Token::Number(..) | Token::SingleQuotedString(_) | Token::Comma => {}
            _ => count += 1,
        }
        most = most.max(count);
    }
    most
}

/// Returns a statement's tokens, and deals with the phrases that the parser would take for syntax errors.
fn respelled(source: &Source) -> Result<Vec<TokenWithSpan>> {
    let mut tokens: Vec<TokenWithSpan> = source.tokens.iter().filter(|token| !is_blank(token)).cloned().collect();
    let text = source.text().to_ascii_uppercase();
    let spaced = format!("{} ", text.replace(',', " "));
    let unknown = [
        "FOR NO KEY UPDATE",
        "FOR KEY SHARE",
        "WITH CONSISTENT SNAPSHOT",
        "DEFERRABLE",
        "SHARE MODE NOWAIT",
        "SHARE MODE SKIP LOCKED",
    ];
    let found = unknown.into_iter().find(|phrase| spaced.contains(&format!(" {phrase} ")));
    if let Some(phrase) = found.filter(|_| !creates_table(source)) {
        return Err(unsupported(phrase.trim_start_matches("SHARE MODE ")));
    }
    // The diagram writes `write` like this.
    if text.starts_with("UPSERT ") {
        tokens[0].token = Token::make_keyword("INSERT");
    }
    if text.ends_with(" LOCK IN SHARE MODE")
        && let [.., first, second, _, _] = &mut tokens[..]
    {
        first.token = Token::make_keyword("FOR");
        second.token = Token::make_keyword("SHARE");
        tokens.truncate(tokens.len() - 2);
    }
    Ok(tokens)
}

/// Returns the isolation level among a transaction's modes.
fn level(modes: &[TransactionMode]) -> Result<Option<String>> {
    let mut chosen = None;
    for mode in modes.iter().filter(|mode| **mode != TransactionMode::AccessMode(TransactionAccessMode::ReadWrite)) {
        operation(&format!("begin {mode}"), KeyType::Text).ok_or_else(|| unsupported(mode))?;
        chosen = Some(mode.to_string());
    }
    Ok(chosen)
}

fn clause(keyword: &str, content: Option<impl Display>) -> String {
    content.map(|content| format!("{keyword} {content}")).unwrap_or_default()
}

fn listed(items: &[impl Display]) -> String {
    items.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}
