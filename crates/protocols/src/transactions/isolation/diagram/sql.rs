//! A statement in SQL, on a table `t` with the key `k` and the value `v`.

use crate::transactions::isolation::statement::{Action, Condition, Filter, Insert, Keys, Mode, Statement};

pub(super) fn sql(statement: Statement) -> String {
    match statement {
        // The heading of the column has the level.
        Statement::Begin(_) => "BEGIN".to_owned(),
        Statement::Commit | Statement::Rollback => statement.to_string().to_ascii_uppercase(),
        Statement::Insert(Insert { key, value, is_upsert }) => {
            format!("{} INTO t VALUES ('{key}',{value})", if is_upsert { "UPSERT" } else { "INSERT" })
        }
        Statement::Scan(action, filter) => {
            let rows = where_clause(filter);
            match action {
                Action::Read => format!("SELECT v FROM t{rows}"),
                Action::Lock(Mode::Shared) => format!("SELECT v FROM t{rows} FOR SHARE"),
                Action::Lock(Mode::Exclusive) => format!("SELECT v FROM t{rows} FOR UPDATE"),
                Action::Update(value) => format!("UPDATE t SET v={value}{rows}"),
                Action::Add(amount) => format!("UPDATE t SET v=v{amount:+}{rows}"),
                Action::Delete => format!("DELETE FROM t{rows}"),
            }
        }
    }
}

fn where_clause(Filter { keys, condition }: Filter) -> String {
    let range = match keys.single() {
        Some(key) => Some(format!("k='{key}'")),
        None => (keys != Keys::ALL).then(|| format!("k BETWEEN '{}' AND '{}'", keys.low, keys.high)),
    };
    let value = condition.map(|Condition { operator, operand }| format!("v{operator}{operand}"));
    let tests: Vec<String> = range.into_iter().chain(value).collect();
    if tests.is_empty() { String::new() } else { format!(" WHERE {}", tests.join(" AND ")) }
}
