//! Translates a column of `CREATE TABLE`: its type and its options.

use super::expression::Scope;
use super::name;
use super::table::{Addition, optional_name, require_plain};
use crate::errors::{Engine, Result, about, unsupported};
use consistory_transactions::isolation::language::{
    ColumnDefinition, ColumnType, Expression, Function, Generation, IndexDefinition, IndexKind, Value,
};
use sqlparser::ast::{ColumnDef, ColumnOption, ColumnOptionDef, DataType, EnumMember, GeneratedAs};

/// The types that are stored as texts, and compared by their bytes.
const BYTE_TYPES: [&str; 9] =
    ["uuid", "json", "jsonb", "bytea", "blob", "tinyblob", "mediumblob", "longblob", "varbinary"];

/// The types besides [`BYTE_TYPES`] that are stored as a more general one.
const APPROXIMATED_TYPES: [&str; 2] = ["enum", "tinytext"];
/// The character sets, and the endings of their collations, that treat ASCII and Chinese text like `MySQL`'s default.
const USUAL_CHARACTER_SETS: [&str; 8] = ["", "utf8mb4", "utf8mb3", "utf8", "latin1", "ascii", "gbk", "gb2312"];
const USUAL_ENDINGS: [&str; 7] =
    ["", "0900_ai_ci", "general_ci", "unicode_ci", "unicode_520_ci", "swedish_ci", "chinese_ci"];

/// Returns whether a collation or a character set, in lower case, is a default of some server. An empty name is.
pub(super) fn is_usual_collation(name: &str) -> bool {
    let (character_set, ending) = name.split_once('_').unwrap_or((name, ""));
    let is_swedish_unicode = ending == "swedish_ci" && character_set != "latin1";
    USUAL_CHARACTER_SETS.contains(&character_set) && USUAL_ENDINGS.contains(&ending) && !is_swedish_unicode
}

/// Returns whether a time has an offset from UTC, such as `+08`.
pub(super) fn has_offset(time: &Value) -> bool {
    let text = time.to_string();
    let Some((date, rest)) = text.trim().split_once([' ', 'T']) else { return false };
    let local = format!("{date} {}", rest.split(['+', '-']).next().unwrap_or_default());
    Value::Text(local.into()).timestamp() != time.timestamp()
}

/// Converts a text to a type, and returns the result as a literal. Returns `None` unless the literal means the same
/// wherever it is used.
pub(super) fn cast(text: &Value, data_type: &DataType, engine: Engine) -> Option<Value> {
    let written = data_type.to_string().to_ascii_lowercase();
    // Without a length, `MySQL`'s `CAST(… AS char)` keeps the whole text.
    let column_type =
        column_type(if written == "char" && engine == Engine::MySql { "text" } else { &written }, engine)?;
    let converted = column_type.cast(text)?;
    match converted {
        Value::Time(_) if has_offset(text) && !has_time_zone(&written) => None,
        Value::Time(_) | Value::Text(_) => Some(Value::Text(converted.to_string().into())),
        Value::Boolean(_) => Some(converted),
        // A whole number would be divided as an integer.
        Value::Decimal(number) if number.scale() > 0 && float_type(&written, engine).is_none() => Some(converted),
        _ => None,
    }
}

fn has_time_zone(written: &str) -> bool {
    written.starts_with("timestamptz") || written.ends_with(" with time zone")
}

/// Returns the engine's name for a floating-point type of single precision, or `double`.
fn float_type(written: &str, engine: Engine) -> Option<&'static str> {
    let bits = written.strip_prefix("float(").and_then(|rest| rest.strip_suffix(')')?.parse::<u8>().ok());
    let is_single = match written.split(['(', ' ']).next()? {
        "float" => bits.map_or(engine == Engine::MySql || written.contains(','), |bits| bits <= 24),
        "real" => engine == Engine::Postgres,
        "float4" => true,
        "float8" | "double" => false,
        _ => return None,
    };
    let single = if engine == Engine::MySql { "float" } else { "real" };
    Some(if is_single { single } else { "double" })
}

/// Returns the type and the collation of a column as SQL, if `stored` says too little about them.
fn declared_type(data_type: &DataType, stored: ColumnType, collation: &str, engine: Engine) -> Option<String> {
    let written = data_type.to_string().to_ascii_lowercase();
    let base = written.split(['(', ' ']).next().unwrap_or_default();
    let stored_name = stored.to_string();
    if let Some(float) = float_type(&written, engine) {
        // `float(7,2)` is stored as `decimal(7,2)`.
        let name = format!("{float}{}", stored_name.strip_prefix("decimal").unwrap_or_default());
        return (name != stored_name).then_some(name);
    }
    // In `MySQL`, `datetime` has a wider range than `timestamp`.
    if base == "datetime" && engine == Engine::MySql {
        return Some(stored_name.replace("timestamp", base));
    }
    if has_time_zone(&written) && engine == Engine::Postgres {
        return Some(stored_name + " with time zone");
    }
    let is_approximated = BYTE_TYPES.contains(&base) || APPROXIMATED_TYPES.contains(&base);
    let name = if is_approximated { data_type.to_string() } else { stored_name };
    match collation {
        _ if !stored.is_text() => None,
        _ if BYTE_TYPES.contains(&base) => Some(name),
        "" | "default" | "utf8mb4" => is_approximated.then_some(name),
        _ if engine == Engine::Postgres => Some(format!("{name} COLLATE \"{collation}\"")),
        _ if collation.contains('_') => Some(format!("{name} COLLATE {collation}")),
        _ => Some(format!("{name} CHARACTER SET {collation}")),
    }
}

impl Addition {
    /// Reads a column, and collects the indexes and constraints among its options.
    /// `table_collation` is the table's collation or character set, or else empty.
    pub(super) fn read_column(&mut self, written: &ColumnDef, table_collation: &str) -> Result<ColumnDefinition> {
        let text = written.data_type.to_string().to_ascii_lowercase();
        let base = text.split(['(', ' ']).next().unwrap_or_default();
        let column_type =
            column_type(&text, self.engine).ok_or_else(|| about("sql.column_type", &written.data_type))?;
        let mut column = ColumnDefinition::new(written.name.value.as_str().into(), column_type);
        let mut collation = table_collation.to_owned();
        for option in &written.options {
            if let ColumnOption::CharacterSet(own) | ColumnOption::Collation(own) = &option.option {
                collation = name(own)?.to_string();
            }
        }
        // A *binary* column compares its texts by their bytes, and so is case-sensitive.
        column.is_binary =
            collation == "binary" || collation.to_ascii_lowercase().ends_with("_bin") || BYTE_TYPES.contains(&base);
        column.declared.0 = declared_type(&written.data_type, column_type, &collation, self.engine).map(Into::into);
        if base.contains("serial") {
            let is_mysql = self.engine == Engine::MySql;
            column.generation = Some(if is_mysql { Generation::AutoIncrement } else { Generation::ByDefault });
            // In `MySQL`, `SERIAL` implies a unique index, even beside a primary key.
            if is_mysql {
                self.add_index(&column, None, IndexKind::Unique);
            }
        }
        written.options.iter().try_for_each(|option| self.read_option(option, &mut column))?;
        // An `enum` that is `NOT NULL` defaults to its first value.
        if let DataType::Enum(labels, _) = &written.data_type
            && let Some(EnumMember::Name(first)) = labels.first()
            && column.is_required
        {
            column.default.get_or_insert(Expression::Literal(Value::Text(first.as_str().into())));
        }
        Ok(column)
    }

    fn add_index(&mut self, column: &ColumnDefinition, option: Option<&ColumnOptionDef>, kind: IndexKind) {
        let name = optional_name(option.and_then(|option| option.name.as_ref()));
        self.indexes.push(IndexDefinition { name, kind, columns: vec![column.name.clone()] });
    }

    fn read_option(&mut self, option: &ColumnOptionDef, column: &mut ColumnDefinition) -> Result<()> {
        let scope = Scope::new(self.engine, &self.table);
        match &option.option {
            // `read_column` has applied the collation.
            ColumnOption::Null
            | ColumnOption::Comment(_)
            | ColumnOption::CharacterSet(_)
            | ColumnOption::Collation(_) => {}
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
            ColumnOption::Check(check) => self.add_check(option.name.as_ref(), check)?,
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
    if !text.starts_with("timestamp") && has_time_zone(text) {
        return None;
    }
    let text = text.trim_end_matches(" with time zone").trim_end_matches(" without time zone");
    let bare_type = text.trim_end_matches(" zerofill").trim_end_matches(" unsigned");
    let is_unsigned = bare_type != text;
    let sign_suffix = if is_unsigned { "-unsigned" } else { "" };
    // For example, `decimal(10,2)` is split into the name `decimal` and the length `(10,2)`.
    let (name, length) = bare_type.split_at(bare_type.find('(').unwrap_or(bare_type.len()));
    let length = length.replace(' ', "");
    // The number of fractional digits of the seconds in a time. The engines have different defaults.
    let default_precision = if is_mysql { "(0)" } else { "(6)" };
    let precision = if length.is_empty() { default_precision } else { &length };
    // The type in the canonical spelling that `ColumnType::parse` accepts.
    let canonical = match name {
        "serial" if is_mysql => "bigint-unsigned".to_owned(),
        // A length such as the 11 in `integer(11)` is only a width for display, so it is dropped.
        "integer" | "int4" | "serial" | "serial4" => format!("int{sign_suffix}"),
        "int2" | "smallserial" => format!("smallint{sign_suffix}"),
        "int8" | "bigserial" | "serial8" => format!("bigint{sign_suffix}"),
        "bool" => "boolean".to_owned(),
        "decimal" | "numeric" | "dec" | "float" | "double" | "double precision" | "real" if is_unsigned => return None,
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
