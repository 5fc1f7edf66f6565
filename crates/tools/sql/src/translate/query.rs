//! Translates `SELECT`, `INSERT`, `UPDATE` and `DELETE`.
//!
//! To detect unsupported clauses, the supported parts of a statement are printed again, and [`require_only`] compares
//! that text with the whole statement.

use super::expression::{Scope, arguments, is_system_column};
use super::{clause, listed, name};
use crate::errors::{Engine, Result, about, require_only, unsupported};
use consistory_scene::Text;
use consistory_transactions::isolation::language::{
    Aggregate, Assignment, Contention, Expression, Insertion, Locking, Mode, Name, OnConflict, Order, Output, Query,
    Selection, Tables, Value, Verb,
};
use sqlparser::ast::{
    self, AssignmentTarget, ConflictTarget, Expr, FromTable, LimitClause, LockClause, LockType, NonBlock,
    OnConflictAction, OnInsert, OrderByExpr, OrderByKind, OrderBySort, SelectItem, SetExpr, TableFactor, TableObject,
    TableWithJoins,
};

/// The table of a statement.
struct Target {
    table: Name,
    scope: Scope,
    /// The index that a `FORCE INDEX` or `USE INDEX` hint names.
    index: Option<Name>,
}

impl Target {
    fn of(from: &TableWithJoins, engine: Engine) -> Result<Self> {
        let TableFactor::Table { name: full_name, alias, .. } = &from.relation else { return Err(unsupported(from)) };
        let table = name(full_name)?;
        let mut scope = Scope::new(engine, &table);
        scope.table_names.extend(alias.iter().map(|alias| alias.name.value.as_str().into()));
        let text = from.to_string();
        // Split a text such as `t FORCE INDEX (i)` into `t` and `i)`. Only a hint with a single index is supported.
        let starts = [" FORCE INDEX (", " FORCE KEY (", " USE INDEX (", " USE KEY ("];
        let hint = starts.into_iter().find_map(|start| text.split_once(start));
        let index = hint.and_then(|(_, rest)| rest.strip_suffix(')')).filter(|index| !index.contains([',', ' ']));
        let without_hint = match hint {
            Some((before_hint, _)) if index.is_some() => before_hint,
            _ => text.as_str(),
        };
        let alias_text = clause("", alias.as_ref());
        require_only(without_hint, &format!("{full_name} {alias_text}"))?;
        Ok(Self { table, scope, index: index.map(|index| index.trim_matches('`').into()) })
    }

    fn query(self, verb: Verb, selection: Selection, outputs: Vec<Output>) -> Query {
        Query { table: self.table, verb, selection: Selection { index: self.index, ..selection }, outputs, until: None }
    }
}

/// Returns the values of a `SELECT` that has only numbers, texts and `NULL`, such as `SELECT 1`.
pub(super) fn literals(query: &ast::Query, engine: Engine) -> Option<Vec<Value>> {
    let SetExpr::Select(select) = &*query.body else { return None };
    require_only(query, &format!("SELECT {}", listed(&select.projection))).ok()?;
    let literal = |output| match output {
        Output::Value(Expression::Literal(Value::Boolean(_))) => None,
        Output::Value(Expression::Literal(value)) => Some(value),
        _ => None,
    };
    outputs(&Scope::new(engine, &"".into()), &select.projection).ok()?.into_iter().map(literal).collect()
}

pub(super) fn select(query: &ast::Query, engine: Engine, notes: &mut Vec<Text>) -> Result<Query> {
    let SetExpr::Select(select) = &*query.body else { return Err(unsupported(&query.body)) };
    let from = select.from.first().ok_or_else(|| unsupported(query))?;
    let lock = query.locks.first();
    // `ORDER BY`, `LIMIT`, `FETCH` and the lock print their own keywords, so `clause` is given none.
    let supported = [
        format!("SELECT {} FROM {from}", listed(&select.projection)),
        clause("WHERE", select.selection.as_ref()),
        clause("", query.order_by.as_ref()),
        clause("", query.limit_clause.as_ref()),
        clause("", query.fetch.as_ref().filter(|fetch| !fetch.with_ties && !fetch.percent)),
        clause("", lock),
    ];
    require_only(query, &supported.join(" "))?;
    let target = Target::of(from, engine)?;
    let scope = &target.scope;
    let terms = match query.order_by.as_ref().map(|order| &order.kind) {
        Some(OrderByKind::Expressions(terms)) => &terms[..],
        Some(_) => return Err(unsupported(clause("", query.order_by.as_ref()))),
        None => &[],
    };
    let (limit, offset) = match &query.limit_clause {
        Some(LimitClause::LimitOffset { limit, offset, limit_by }) if limit_by.is_empty() => {
            (limit.as_ref(), offset.as_ref().map(|offset| &offset.value))
        }
        Some(LimitClause::OffsetCommaLimit { offset, limit }) => (Some(limit), Some(offset)),
        Some(other) => return Err(unsupported(other)),
        None => (None, None),
    };
    let mut selection = selection(scope, select.selection.as_ref(), terms, &select.projection, limit)?;
    selection.offset = count(offset)?.unwrap_or(0);
    if let Some(fetch) = &query.fetch {
        // `FETCH FIRST ROW ONLY` has no number, and means one row.
        selection.limit = count(fetch.quantity.as_ref())?.or(Some(1));
    }
    // System columns such as `xmin` are dropped with a note. A query that selects only system columns keeps them, so
    // that `outputs` reports an error.
    let mut items = select.projection.clone();
    items.retain(|item| !matches!(item, SelectItem::UnnamedExpr(expr) if is_system_column(expr, engine)));
    if items.len() < select.projection.len() {
        notes.push(Text::key("sql.note.system_columns"));
    }
    let outputs = outputs(scope, if items.is_empty() { &select.projection } else { &items })?;
    Ok(target.query(Verb::Select(lock.map(locking)), selection, outputs))
}

pub(super) fn update(update: &ast::Update, engine: Engine) -> Result<Query> {
    let start = format!("UPDATE {} SET {}", update.table, listed(&update.assignments));
    let condition = update.selection.as_ref();
    let returning = update.returning.as_deref().unwrap_or_default();
    let end = final_clauses(condition, returning, &update.order_by, update.limit.as_ref());
    require_only(update, &format!("{start} {end}"))?;
    let target = Target::of(&update.table, engine)?;
    let verb = Verb::Update(assignments(&target.scope, &update.assignments)?);
    let selection = selection(&target.scope, condition, &update.order_by, &[], update.limit.as_ref())?;
    let outputs = outputs(&target.scope, returning)?;
    Ok(target.query(verb, selection, outputs))
}

pub(super) fn delete(delete: &ast::Delete, engine: Engine) -> Result<Query> {
    let (FromTable::WithFromKeyword(from) | FromTable::WithoutKeyword(from)) = &delete.from;
    let from = from.first().ok_or_else(|| unsupported(delete))?;
    let condition = delete.selection.as_ref();
    let returning = delete.returning.as_deref().unwrap_or_default();
    let end = final_clauses(condition, returning, &delete.order_by, delete.limit.as_ref());
    require_only(delete, &format!("DELETE FROM {from} {end}"))?;
    let target = Target::of(from, engine)?;
    let selection = selection(&target.scope, condition, &delete.order_by, &[], delete.limit.as_ref())?;
    let outputs = outputs(&target.scope, returning)?;
    Ok(target.query(Verb::Delete, selection, outputs))
}

/// Prints the supported clauses at the end of an `UPDATE` or a `DELETE`, in the order in which `sqlparser` prints them.
fn final_clauses(
    condition: Option<&Expr>,
    returning: &[SelectItem],
    order: &[OrderByExpr],
    limit: Option<&Expr>,
) -> String {
    let returning = clause("RETURNING", Some(listed(returning)).filter(|items| !items.is_empty()));
    let order = clause("ORDER BY", Some(listed(order)).filter(|items| !items.is_empty()));
    [clause("WHERE", condition), returning, order, clause("LIMIT", limit)].join(" ")
}

/// Translates an `INSERT`. `is_upsert` is set if it was written as `UPSERT`, which overwrites every column of a
/// conflicting row.
pub(super) fn insert(insert: &ast::Insert, engine: Engine, tables: &Tables, is_upsert: bool) -> Result<Query> {
    let TableObject::TableName(full_name) = &insert.table else { return Err(unsupported(insert)) };
    let column_aliases = insert.insert_alias.as_ref().and_then(|alias| alias.col_aliases.as_ref());
    let has_unsupported_clause = insert.or.is_some()
        || insert.overwrite
        || insert.by_name
        || insert.partitioned.is_some()
        || insert.overriding.is_some()
        || insert.output.is_some()
        || column_aliases.is_some_and(|names| !names.is_empty())
        || (insert.ignore && insert.on.is_some());
    if has_unsupported_clause {
        return Err(unsupported(insert));
    }
    let table = name(full_name)?;
    let mut scope = Scope::new(engine, &table);
    scope.table_names.extend(insert.table_alias.iter().map(|alias| alias.alias.value.as_str().into()));
    let mut columns: Vec<Name> = insert.columns.iter().map(name).collect::<Result<_>>()?;
    let rows = if let Some(source) = &insert.source {
        let SetExpr::Values(values) = &*source.body else { return Err(unsupported(source)) };
        require_only(source, &values.to_string())?;
        let row = |row: &[Expr]| row.iter().map(|value| scope.expression(value)).collect::<Result<_>>();
        values.rows.iter().map(|written| row(&written.content)).collect::<Result<_>>()?
    } else {
        // This is `MySQL`'s form `INSERT INTO t SET k = 1, v = 2`.
        let assigned = assignments(&scope, &insert.assignments)?;
        columns = assigned.iter().map(|assignment| assignment.column.clone()).collect();
        vec![assigned.into_iter().map(|assignment| assignment.value).collect()]
    };
    let outputs = outputs(&scope, insert.returning.as_deref().unwrap_or_default())?;
    scope.proposed = Some(match &insert.insert_alias {
        Some(alias) => name(&alias.row_alias)?,
        None => "excluded".into(),
    });
    let definition = tables.definitions().find(|known| known.name.eq_ignore_ascii_case(&table));
    let on_conflict = match &insert.on {
        Some(on) => on_conflict(on, &scope, &|constraint| tables.columns_of_index(&table, constraint))?,
        None if is_upsert => {
            let all = definition.iter().flat_map(|definition| &definition.columns);
            let overwrite =
                |name: &Name| Assignment { column: name.clone(), value: Expression::Proposed(name.clone()) };
            let assignments = all.map(|column| overwrite(&column.name)).collect();
            OnConflict::Update { target: Vec::new(), assignments, condition: None }
        }
        None if insert.replace_into => OnConflict::Replace,
        None if insert.ignore => OnConflict::Ignore,
        None => OnConflict::Fail,
    };
    let verb = Verb::Insert(Insertion { columns, rows, on_conflict });
    Ok(Query { table, verb, selection: Selection::default(), outputs, until: None })
}

/// Translates `ON CONFLICT` or `ON DUPLICATE KEY UPDATE`. `columns_of` returns the columns of a named constraint.
fn on_conflict(on: &OnInsert, scope: &Scope, columns_of: &dyn Fn(&str) -> Option<Vec<Name>>) -> Result<OnConflict> {
    let conflict = match on {
        OnInsert::DuplicateKeyUpdate(list) => {
            let assignments = assignments(scope, list)?;
            return Ok(OnConflict::Update { target: Vec::new(), assignments, condition: None });
        }
        OnInsert::OnConflict(conflict) => conflict,
        _ => return Err(unsupported(on)),
    };
    let target = match &conflict.conflict_target {
        Some(ConflictTarget::Columns { columns, predicate: None }) => {
            columns.iter().map(|column| column.value.as_str().into()).collect()
        }
        Some(target @ ConflictTarget::OnConstraint(constraint)) => {
            columns_of(&name(constraint)?).ok_or_else(|| unsupported(target))?
        }
        Some(other) => return Err(unsupported(other)),
        None => Vec::new(),
    };
    Ok(match &conflict.action {
        OnConflictAction::DoNothing => OnConflict::Nothing { target },
        OnConflictAction::DoUpdate(update) => OnConflict::Update {
            target,
            assignments: assignments(scope, &update.assignments)?,
            condition: scope.optional_expression(update.selection.as_ref())?,
        },
    })
}

fn assignments(scope: &Scope, list: &[ast::Assignment]) -> Result<Vec<Assignment>> {
    let translate = |assignment: &ast::Assignment| {
        let AssignmentTarget::ColumnName(column) = &assignment.target else { return Err(unsupported(assignment)) };
        Ok(Assignment { column: name(column)?, value: scope.expression(&assignment.value)? })
    };
    list.iter().map(translate).collect()
}

/// Translates `WHERE`, `ORDER BY` and `LIMIT`. A term of `ORDER BY` may be the position or the alias of one of the
/// `items`.
fn selection(
    scope: &Scope,
    condition: Option<&Expr>,
    terms: &[OrderByExpr],
    items: &[SelectItem],
    limit: Option<&Expr>,
) -> Result<Selection> {
    let mut order = Vec::new();
    for term in terms {
        let has_operator = matches!(term.options.sort, Some(OrderBySort::Using(_)));
        if term.options.nulls_first.is_some() || term.with_fill.is_some() || has_operator {
            return Err(unsupported(term));
        }
        let item = find_item(items, &term.expr.to_string());
        let value = scope.expression(item.unwrap_or(&term.expr))?;
        // A constant here is usually a position that could not be resolved, as in `SELECT * FROM t ORDER BY 2`.
        let is_constant = matches!(value, Expression::Literal(_));
        // A division by zero would go unnoticed in the rows that `LIMIT` leaves out.
        let may_fail = limit.is_some() && item.unwrap_or(&term.expr).to_string().contains(['/', '%']);
        if is_constant || may_fail {
            return Err(unsupported(format!("ORDER BY {term}")));
        }
        order.push(Order { value, is_descending: term.options.sort == Some(OrderBySort::Desc) });
    }
    let condition = scope.optional_expression(condition)?;
    Ok(Selection { condition, order, limit: count(limit)?, ..Selection::default() })
}

/// Returns the expression of the `SELECT` item that `reference` names: by its alias, or by its position from 1.
fn find_item<'a>(items: &'a [SelectItem], reference: &str) -> Option<&'a Expr> {
    (1_usize..).zip(items).find_map(|(position, item)| match item {
        SelectItem::ExprWithAlias { expr, alias } if alias.to_string() == reference => Some(expr),
        SelectItem::ExprWithAlias { expr, .. } | SelectItem::UnnamedExpr(expr) if position.to_string() == reference => {
            Some(expr)
        }
        _ => None,
    })
}

/// Reads the number of a `LIMIT`, `OFFSET` or `FETCH`.
fn count(number: Option<&Expr>) -> Result<Option<u32>> {
    number.map(|number| number.to_string().parse().map_err(|_| about("sql.count", number))).transpose()
}

fn locking(lock: &LockClause) -> Locking {
    let contention = match lock.nonblock {
        None => Contention::Wait,
        Some(NonBlock::Nowait) => Contention::Fail,
        Some(NonBlock::SkipLocked) => Contention::Skip,
    };
    Locking { mode: if lock.lock_type == LockType::Share { Mode::Shared } else { Mode::Exclusive }, contention }
}

fn outputs(scope: &Scope, items: &[SelectItem]) -> Result<Vec<Output>> {
    let translate_item = |item: &SelectItem| match item {
        SelectItem::UnnamedExpr(expr) | SelectItem::ExprWithAlias { expr, .. } => output(scope, expr),
        _ if is_wildcard(scope, &item.to_string()) => Ok(Output::All),
        _ => Err(unsupported(item)),
    };
    items.iter().map(translate_item).collect()
}

/// Returns whether an item of a `SELECT` is `*`, or `t.*` for the statement's table.
fn is_wildcard(scope: &Scope, item: &str) -> bool {
    item == "*" || item.strip_suffix(".*").is_some_and(|table| scope.is_table(table.trim_matches(['`', '"'])))
}

fn output(scope: &Scope, expr: &Expr) -> Result<Output> {
    let Expr::Function(function) = expr else { return scope.expression(expr).map(Output::Value) };
    let name = function.name.to_string();
    let Some((_, aggregate)) = Aggregate::NAMES.into_iter().find(|(known, _)| known.eq_ignore_ascii_case(&name)) else {
        return scope.expression(expr).map(Output::Value);
    };
    match arguments(function)?.as_deref() {
        Some([argument]) => Ok(Output::Aggregate(aggregate, scope.expression(argument)?)),
        None if expr.to_string().eq_ignore_ascii_case("count(*)") => {
            // `count(*)` is the same as `count(1)`.
            Ok(Output::Aggregate(aggregate, Expression::Literal(Value::Integer(1))))
        }
        _ => Err(unsupported(expr)),
    }
}
