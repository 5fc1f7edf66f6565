//! Translates a column of `CREATE TABLE`: its type and its options.

use super::expression::Scope;
use super::table::{Addition, optional_name, require_plain};
use crate::errors::{Engine, Result, about, unsupported};
use consistory_protocols::transactions::isolation::language::{
    ColumnDefinition, ColumnType, Expression, Function, Generation, IndexDefinition, IndexKind, TableDefinition,
};
use consistory_scene::Text;
use sqlparser::ast::{ColumnDef, ColumnOption, ColumnOptionDef, GeneratedAs};

/// The types that are stored as texts, and compared by their bytes.
const BYTE_TYPES: [&str; 9] =
    ["uuid", "json", "jsonb", "bytea", "blob", "tinyblob", "mediumblob", "longblob", "varbinary"];

/// Returns whether a collation or character set of `MySQL` is case-sensitive.
pub(super) fn is_binary(collation: &str) -> bool {
    let name = collation.trim_matches(['`', '\'', '"']).to_ascii_lowercase();
    name == "binary" || name.ends_with("_bin") || name.ends_with("_cs")
}

/// Reads the columns of a table, and collects the indexes and constraints among their options.
pub(super) struct Reader<'a> {
    pub(super) engine: Engine,
    pub(super) table: &'a mut TableDefinition,
    /// Collects the indexes and constraints that will be added to the table.
    pub(super) addition: &'a mut Addition,
    pub(super) notes: &'a mut Vec<Text>,
}

impl Reader<'_> {
    pub(super) fn read(&mut self, written: &ColumnDef, is_table_binary: bool) -> Result<ColumnDefinition> {
        let text = written.data_type.to_string().to_ascii_lowercase();
        let base = text.split(['(', ' ']).next().unwrap_or_default();
        let column_type =
            column_type(&text, self.engine).ok_or_else(|| about("sql.column_type", &written.data_type))?;
        let mut column = ColumnDefinition::new(written.name.value.as_str().into(), column_type);
        // A *binary* column compares its texts by their bytes, and so is case-sensitive.
        column.is_binary = is_table_binary || BYTE_TYPES.contains(&base);
        if base.contains("serial") {
            let is_mysql = self.engine == Engine::MySql;
            column.generation = Some(if is_mysql { Generation::AutoIncrement } else { Generation::ByDefault });
            // In `MySQL`, `SERIAL` implies `UNIQUE`.
            if is_mysql && !written.to_string().contains("PRIMARY KEY") {
                self.add_index(&column, None, IndexKind::Unique);
            }
        }
        let note = match base {
            "float" | "float4" | "float8" | "double" | "real" => Some("sql.note.float"),
            "enum" => Some("sql.note.enum"),
            _ => None,
        };
        self.notes.extend(note.map(Text::key));
        written.options.iter().try_for_each(|option| self.read_option(option, &mut column))?;
        Ok(column)
    }

    fn add_index(&mut self, column: &ColumnDefinition, option: Option<&ColumnOptionDef>, kind: IndexKind) {
        let name = optional_name(option.and_then(|option| option.name.as_ref()));
        self.addition.indexes.push(IndexDefinition { name, kind, columns: vec![column.name.clone()] });
    }

    fn read_option(&mut self, option: &ColumnOptionDef, column: &mut ColumnDefinition) -> Result<()> {
        let scope = Scope::new(self.engine, &self.table.name);
        match &option.option {
            ColumnOption::Null | ColumnOption::Comment(_) => {}
            ColumnOption::NotNull => column.is_required = true,
            ColumnOption::Default(value) if value.to_string().starts_with("nextval(") => {
                column.generation = Some(Generation::ByDefault);
            }
            ColumnOption::Default(value) => column.default = Some(scope.expression(value)?),
            ColumnOption::PrimaryKey(_) => self.add_index(column, Some(option), IndexKind::Primary),
            ColumnOption::Unique(_) => {
                // Only a plain B-tree index is simulated.
                require_plain(option)?;
                self.add_index(column, Some(option), IndexKind::Unique);
            }
            ColumnOption::Check(check) => self.addition.add_check(option.name.as_ref(), check, self.engine)?,
            ColumnOption::CharacterSet(name) | ColumnOption::Collation(name) => {
                column.is_binary = is_binary(&name.to_string());
            }
            ColumnOption::OnUpdate(value) if matches!(scope.expression(value)?, Expression::Call(Function::Now, _)) => {
                column.has_update_time = true;
            }
            ColumnOption::Generated { generated_as, sequence_options, generation_expr: None, .. }
                if sequence_options.as_ref().is_none_or(Vec::is_empty) =>
            {
                column.generation =
                    Some(if *generated_as == GeneratedAs::Always { Generation::Always } else { Generation::ByDefault });
            }
            other if other.to_string() == "AUTO_INCREMENT" => column.generation = Some(Generation::AutoIncrement),
            _ => return Err(unsupported(option)),
        }
        Ok(())
    }
}

/// Converts a type, given as the parser prints it and in lower case. Returns `None` if it is not simulated.
fn column_type(text: &str, engine: Engine) -> Option<ColumnType> {
    let is_mysql = engine == Engine::MySql;
    let text = text.trim_end_matches(" with time zone").trim_end_matches(" without time zone");
    let bare_type = text.trim_end_matches(" zerofill").trim_end_matches(" unsigned");
    let is_unsigned = bare_type != text;
    let sign_suffix = if is_unsigned { "-unsigned" } else { "" };
    // For example, `decimal(10,2)` is split into the name `decimal` and the length `(10,2)`.
    let (name, length) = bare_type.split_at(bare_type.find('(').unwrap_or(bare_type.len()));
    let length = length.replace(' ', "");
    // The number of fractional digits of the seconds in a time. The engines have different defaults.
    let precision = if !length.is_empty() {
        &length
    } else if is_mysql {
        "(0)"
    } else {
        "(6)"
    };
    // The type in the canonical spelling that `ColumnType::parse` accepts.
    let canonical = match name {
        "serial" if is_mysql => "bigint-unsigned".to_owned(),
        // A length such as the 11 in `integer(11)` is only a width for display, so it is dropped.
        "integer" | "int4" | "serial" | "serial4" => format!("int{sign_suffix}"),
        "int2" | "smallserial" => format!("smallint{sign_suffix}"),
        "int8" | "bigserial" | "serial8" => format!("bigint{sign_suffix}"),
        "bool" => "boolean".to_owned(),
        "decimal" | "numeric" | "dec" if is_unsigned => return None,
        "decimal" | "numeric" | "dec" | "float" | "double" if length.contains(',') => format!("decimal{length}"),
        // `decimal(5)` means `decimal(5,0)`.
        "decimal" | "numeric" | "dec" if !length.is_empty() => format!("decimal{}", length.replace(')', ",0)")),
        "decimal" | "numeric" | "dec" if is_mysql => "decimal(10,0)".to_owned(),
        "decimal" | "numeric" | "dec" => "numeric".to_owned(),
        "float" | "float4" | "float8" | "real" | "double precision" => "double".to_owned(),
        "char" | "character" if length.is_empty() => "char(1)".to_owned(),
        "char" | "character" => format!("char{length}"),
        "varchar" | "character varying" | "varbinary" | "nvarchar" if !length.is_empty() => format!("varchar{length}"),
        "varchar" | "character varying" | "tinytext" | "mediumtext" | "longtext" | "enum" => "text".to_owned(),
        _ if BYTE_TYPES.contains(&name) => "text".to_owned(),
        "timestamp" | "timestamptz" | "datetime" => format!("timestamp{precision}"),
        "time" => format!("time{precision}"),
        _ => format!("{name}{sign_suffix}"),
    };
    ColumnType::parse(&canonical)
}
