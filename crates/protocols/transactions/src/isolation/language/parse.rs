//! Reads the SQL that `print` writes.
//!
//! Every method returns `None` for a syntax error. [`Reader::skip`] takes a list of tokens separated by spaces, as in
//! `count ( * )`, and consumes them only if they all come next. [`Reader::one_of`] chooses among alternatives, and
//! consumes only the first that matches.

use super::reader::Reader;
use super::{
    Aggregate, Assignment, CheckDefinition, ColumnDefinition, ColumnType, Contention, Expression, Generation,
    IndexDefinition, IndexKind, Insertion, Interruption, Locking, Mode, Name, OnConflict, Order, Output, Query,
    Selection, Statement, TableDefinition, Value, Verb,
};

/// Parses a whole statement, which may end with a semicolon.
pub(super) fn statement(text: &str) -> Option<Statement> {
    let mut reader = Reader::new(text.trim_end().trim_end_matches(';'));
    let statement = if reader.skip("create table") {
        Statement::Define(reader.table()?.into())
    } else if reader.skip("start transaction with consistent snapshot") {
        Statement::BeginWithSnapshot
    } else if reader.skip("select version ( )") {
        // This spelling stands for any `SELECT` without a table.
        Statement::SelectConstant
    } else if reader.skip("values") {
        Statement::SelectLiterals(reader.enclosed(Reader::literal)?.into())
    } else if reader.skip("select") {
        Statement::Query(reader.select()?.into())
    } else {
        Statement::Query(reader.modification()?.into())
    };
    reader.is_at_end().then_some(statement)
}

impl Reader<'_> {
    /// Reads what follows the keyword `SELECT`.
    fn select(&mut self) -> Option<Query> {
        let outputs = self.list(Self::output)?;
        self.expect("from")?;
        let table = self.name()?;
        let index = self.index_hint()?;
        let selection = Selection { index, ..self.selection()? };
        let locking = self.optional_clause("for", Self::locking)?;
        Some(Query { table, verb: Verb::Select(locking), selection, outputs, until: self.interruption() })
    }

    /// Reads an `UPDATE`, a `DELETE`, an `INSERT` or a `REPLACE`.
    fn modification(&mut self) -> Option<Query> {
        let starts = ["update", "delete from", "insert into", "insert ignore into", "replace into"];
        let start = starts.into_iter().find(|start| self.skip(start))?;
        let table = self.name()?;
        let index = self.index_hint()?;
        let verb = match start {
            "update" => {
                self.expect("set")?;
                Verb::Update(self.assignments()?)
            }
            "delete from" => Verb::Delete,
            "insert into" => Verb::Insert(self.insertion(None)?),
            "insert ignore into" => Verb::Insert(self.insertion(Some(OnConflict::Ignore))?),
            "replace into" => Verb::Insert(self.insertion(Some(OnConflict::Replace))?),
            _ => return None,
        };
        let selection = if matches!(verb, Verb::Insert(_)) { Selection::default() } else { self.selection()? };
        let outputs = self.optional_clause("returning", |reader| reader.list(Self::output))?.unwrap_or_default();
        Some(Query { table, verb, selection: Selection { index, ..selection }, outputs, until: self.interruption() })
    }

    /// Reads `UNTIL TIMEOUT` or `UNTIL CANCEL`, or returns `None` if neither follows. These clauses are the simulator's
    /// own. They make a statement fail instead of waiting for a lock.
    fn interruption(&mut self) -> Option<Interruption> {
        self.one_of(&Interruption::CLAUSES)
    }

    fn output(&mut self) -> Option<Output> {
        if self.skip("*") {
            return Some(Output::All);
        }
        if self.skip("count ( * )") {
            // `count(*)` is represented as `count(1)`.
            return Some(Output::Aggregate(Aggregate::Count, Expression::Literal(Value::Integer(1))));
        }
        match Aggregate::NAMES.into_iter().find(|(name, _)| self.skip_function_name(name)) {
            Some((_, aggregate)) => Some(Output::Aggregate(aggregate, self.enclosed_expression()?)),
            None => self.expression().map(Output::Value),
        }
    }

    fn literal(&mut self) -> Option<Value> {
        if let Expression::Literal(value) = self.expression()? { Some(value) } else { None }
    }

    /// Reads an expression in parentheses.
    fn enclosed_expression(&mut self) -> Option<Expression> {
        self.expect("(")?;
        let expression = self.expression()?;
        self.expect(")")?;
        Some(expression)
    }

    /// Reads `FORCE INDEX (name)` or `USE INDEX ()`. Returns `Some(None)` if the clause is absent.
    #[expect(clippy::option_option, reason = "every method returns `None` for a syntax error")]
    fn index_hint(&mut self) -> Option<Option<Name>> {
        if self.skip("use index ( )") {
            return Some(Some("".into()));
        }
        self.optional_clause("force index (", |reader| {
            let name = reader.name()?;
            reader.expect(")")?;
            Some(name)
        })
    }

    /// Reads the clauses from `WHERE` to `OFFSET`, all of which are optional.
    fn selection(&mut self) -> Option<Selection> {
        let term = |reader: &mut Self| Some(Order { value: reader.expression()?, is_descending: reader.skip("desc") });
        Some(Selection {
            index: None,
            condition: self.optional_clause("where", Self::expression)?,
            order: self.optional_clause("order by", |reader| reader.list(term))?.unwrap_or_default(),
            limit: self.optional_clause("limit", Self::integer)?,
            offset: self.optional_clause("offset", Self::integer)?.unwrap_or(0),
        })
    }

    fn locking(&mut self) -> Option<Locking> {
        let mode = self.one_of(&[("share", Mode::Shared), ("update", Mode::Exclusive)])?;
        let contention = self.one_of(&[("nowait", Contention::Fail), ("skip locked", Contention::Skip)]);
        Some(Locking { mode, contention: contention.unwrap_or(Contention::Wait) })
    }

    fn assignments(&mut self) -> Option<Vec<Assignment>> {
        self.list(|reader| {
            let column = reader.name()?;
            reader.expect("=")?;
            Some(Assignment { column, value: reader.expression()? })
        })
    }

    /// Reads a list of names in parentheses. Returns an empty list if no parenthesis follows.
    fn names(&mut self) -> Option<Vec<Name>> {
        if self.is_next('(') { self.enclosed(Self::name) } else { Some(Vec::new()) }
    }

    /// Reads what follows the table's name in an insertion. `REPLACE` and `INSERT IGNORE` already say how a conflict
    /// is handled, and pass that as `implied`. With `None`, a conflict clause may follow the values.
    fn insertion(&mut self, implied: Option<OnConflict>) -> Option<Insertion> {
        let columns = self.names()?;
        self.expect("values")?;
        let rows = self.list(|reader| reader.enclosed(Self::expression))?;
        let on_conflict = match implied {
            Some(on_conflict) => on_conflict,
            None => self.on_conflict()?,
        };
        Some(Insertion { columns, rows, on_conflict })
    }

    /// Reads `PostgreSQL`'s `ON CONFLICT` or `MySQL`'s `ON DUPLICATE KEY UPDATE`. With neither clause, a conflict makes
    /// the statement fail.
    fn on_conflict(&mut self) -> Option<OnConflict> {
        let mut target = Vec::new();
        if self.skip("on conflict") {
            target = self.names()?;
            if self.skip("do nothing") {
                return Some(OnConflict::Nothing { target });
            }
            self.expect("do update set")?;
        } else if !self.skip("on duplicate key update") {
            return Some(OnConflict::Fail);
        }
        // Both `DO UPDATE SET` and `ON DUPLICATE KEY UPDATE` continue with assignments.
        let assignments = self.assignments()?;
        Some(OnConflict::Update { target, assignments, condition: self.optional_clause("where", Self::expression)? })
    }

    fn table(&mut self) -> Option<TableDefinition> {
        let mut table = TableDefinition::new(self.name()?);
        self.enclosed(|reader| reader.table_part(&mut table))?;
        table.first_id = self.optional_clause("auto_increment", Self::integer)?.unwrap_or(table.first_id);
        // `SESSIONS` is the simulator's own clause. It gives the number of sessions in an imported SQL script.
        table.sessions = self.optional_clause("sessions", Self::integer)?.unwrap_or(0);
        Some(table)
    }

    /// Reads an index, a constraint or a column, and adds it to the table.
    fn table_part(&mut self, table: &mut TableDefinition) -> Option<()> {
        let mut name = self.optional_clause("constraint", Self::name)?;
        let kinds = [("primary key", IndexKind::Primary), ("unique", IndexKind::Unique), ("key", IndexKind::Plain)];
        if let Some(kind) = self.one_of(&kinds) {
            // The index's name may also follow the keyword, as in `KEY name (column)`.
            if !self.is_next('(') {
                name = Some(self.name()?);
            }
            table.indexes.push(IndexDefinition { name, kind, columns: self.enclosed(Self::name)? });
        } else if self.skip("check") {
            table.checks.push(CheckDefinition { name, condition: self.enclosed_expression()? });
        } else {
            table.columns.push(self.column()?);
        }
        Some(())
    }

    fn column(&mut self) -> Option<ColumnDefinition> {
        let name = self.name()?;
        // Rebuild the type as the single word that `ColumnType::parse` takes.
        let mut word = self.take(char::is_alphabetic).to_ascii_lowercase();
        if self.skip("(") {
            let arguments = self.list(|reader| Some(reader.take(|next| next.is_ascii_digit())))?;
            word = format!("{word}({})", arguments.join(","));
            self.expect(")")?;
        }
        if self.skip("unsigned") {
            word.push_str("-unsigned");
        }
        let mut column = ColumnDefinition::new(name, ColumnType::parse(&word)?);
        column.is_binary = self.skip("binary");
        column.declared.0 = self.optional_clause("declared", Self::name)?;
        column.is_required = self.skip("not null");
        column.generation = self.one_of(&[
            ("auto_increment", Generation::AutoIncrement),
            ("generated by default as identity", Generation::ByDefault),
            ("generated always as identity", Generation::Always),
        ]);
        column.has_update_time = self.skip("on update now ( )");
        column.default = self.optional_clause("default", Self::expression)?;
        Some(column)
    }
}
