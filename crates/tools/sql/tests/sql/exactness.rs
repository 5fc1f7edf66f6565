//! Each statement gives the result of a real server, or is refused with its cause. The expected results are those of
//! `PostgreSQL` 15 and `MySQL` 8.4.

use crate::support::{check_script, english, overrides};
use consistory_kernel::ProcessId;
use consistory_session::Session;
use consistory_session::scenario::slices::complete;
use consistory_sql::report::Report;
use consistory_sql::{Engine, Script, prompt, results};

const POSTGRES: &str = "engine=postgres level=repeatable-read";
const MYSQL: &str = "engine=mysql level=repeatable-read";
const UUID: &str = "'0b7e4c1a-52f3-4d6e-9a08-c3d1e5f7a9b2'";

/// Returns a script with the table `a(id, v)`, which has a row for each of the `values`. The statements are in line 3.
fn script(column: &str, values: &[&str], statements: &str) -> String {
    let rows: Vec<String> = (1..).zip(values).map(|(id, value)| format!("({id}, {value})")).collect();
    format!(
        "CREATE TABLE a (id int PRIMARY KEY, v {column});\nINSERT INTO a VALUES {};\nT1: {statements}",
        rows.join(", ")
    )
}

#[track_caller]
fn runs(settings: &str, column: &str, values: &[&str], statements: &str, expected: &str) {
    check_script(settings, &script(column, values, statements), expected);
}

/// Checks that the `statements` are refused, with a message that contains `cause`.
#[track_caller]
fn refuses(settings: &str, column: &str, values: &[&str], statements: &str, cause: &str) {
    let text = script(column, values, statements);
    let error = Script::read(&text, Engine::of(&overrides(settings).settings)).expect_err(&text);
    assert!(english(&error.text).contains(cause), "{}", english(&error.text));
    assert_eq!(error.line, text.lines().count().try_into().ok(), "{text}");
}

#[test]
fn a_constant_reads_no_row_but_takes_the_snapshot_in_postgresql() {
    let statements = "BEGIN; SELECT 1; SELECT 'a b' AS c, 2.5;\nT2: UPDATE a SET v = 8;\nT1: SELECT v FROM a";
    runs(MYSQL, "int", &["7"], statements, "1 | (a b, 2.5) | 1 row | 8");
    runs(POSTGRES, "int", &["7"], statements, "1 | (a b, 2.5) | 1 row | 7");
    let statements = "BEGIN; EXPLAIN SELECT * FROM a;\nT2: UPDATE a SET v = 8;\nT1: SELECT v FROM a";
    runs(POSTGRES, "int", &["7"], statements, "1 row | 7");
}

#[test]
fn a_statement_with_an_effect_is_never_skipped() {
    for (settings, statements, cause) in [
        (POSTGRES, "EXPLAIN ANALYSE DELETE FROM a", "EXPLAIN ANALYSE"),
        (POSTGRES, "SELECT pg_cancel_backend(pid) FROM pg_stat_activity", "pg_cancel_backend"),
        (POSTGRES, "SELECT * FROM pg_locks, a", "is not simulated"),
        (POSTGRES, "BEGIN; CREATE SCHEMA s", "within a transaction"),
        (MYSQL, "DESCRIBE ANALYZE SELECT * FROM a", "DESCRIBE ANALYZE"),
        (MYSQL, "BEGIN; EXPLAIN SELECT * FROM a WHERE id = 1; SELECT * FROM a", "may take the snapshot"),
        (MYSQL, "BEGIN; SHOW TABLES; DELETE FROM a; SELECT * FROM a", "“SHOW TABLES” may take the snapshot"),
        (MYSQL, "BEGIN; CREATE DATABASE d", "within a transaction"),
        (MYSQL, "SET autocommit = 0; DELETE FROM a; CREATE USER b", "within a transaction"),
        (POSTGRES, "INSERT INTO a VALUES (2, 1); CREATE UNIQUE INDEX b ON a (v)", "CREATE UNIQUE INDEX"),
        (MYSQL, "DROP DATABASE d", "DROP DATABASE"),
        (MYSQL, "CREATE DATABASE d COLLATE utf8mb4_bin", "utf8mb4_bin"),
        (MYSQL, "SET sql_safe_updates = 1", "sql_safe_updates"),
        (MYSQL, "SET foreign_key_checks = 0, autocommit = 0", "autocommit"),
        (MYSQL, "SET @autocommit = 0", "@autocommit"),
        (MYSQL, "SELECT * FROM a /*! FOR UPDATE */ LIMIT 1", "FOR UPDATE"),
    ] {
        refuses(settings, "int", &["1"], statements, cause);
    }
    let harmless = "CREATE DATABASE d DEFAULT CHARSET utf8mb4; SET sql_safe_updates = 0; EXPLAIN SELECT * FROM a; BEGIN; \
        EXPLAIN DELETE FROM a; SELECT @@autocommit; SELECT * FROM performance_schema.data_locks a; SELECT v FROM a; \
        SHOW TABLES; SELECT v FROM a; COMMIT; BEGIN; DESC a; DELETE FROM a";
    runs(MYSQL, "int", &["1"], harmless, "1 | 1 | 1 row");
}

#[test]
fn an_error_in_a_select_list_fails_the_statement() {
    let division = "BEGIN; SELECT 1 / v FROM a; COMMIT";
    runs(POSTGRES, "int", &["0"], division, "ERROR: division by zero | ROLLBACK");
    runs(MYSQL, "int", &["0"], division, "NULL");
    runs(MYSQL, "int", &["0"], "SELECT id FROM a WHERE 1 % v IS NULL", "1");
    runs(POSTGRES, "int", &["0"], "SELECT 1 / 0 FROM a WHERE id = 9", "ERROR: division by zero");
    runs(POSTGRES, "int", &["0"], "DELETE FROM a RETURNING 1 / v; SELECT v FROM a", "ERROR: division by zero | 0");
    let locked = "BEGIN; UPDATE a SET v = 5;\nT2: SELECT 1 / v FROM a FOR UPDATE";
    runs(POSTGRES, "int", &["0"], locked, "1 row | ERROR: division by zero");
    runs(POSTGRES, "int", &["2147483647"], "SELECT sum(v + 1) FROM a", "ERROR: integer out of range");
    runs(
        POSTGRES,
        "smallint",
        &["32767"],
        "SELECT v + 1 FROM a; SELECT v + v FROM a",
        "32768 | ERROR: smallint out of range",
    );
    runs(MYSQL, "int", &["2147483647"], "SELECT v + 1 FROM a", "2147483648");
    let overflow = "ERROR 1690 (22003): BIGINT value is out of range";
    runs(MYSQL, "bigint", &["9223372036854775807"], "SELECT v + 1 FROM a", overflow);
}

#[test]
fn a_quotient_has_the_digits_of_its_server() {
    let thirds = "0.33333333333333333333 3.3333333333333333 33333.333333333333";
    runs(POSTGRES, "numeric", &["1.0", "10.0", "100000.0"], "SELECT v / 3 FROM a", thirds);
    runs(MYSQL, "int", &["1"], "SELECT v / 3, v / 4 * 2 FROM a", "(0.3333, 0.5000)");
    refuses(MYSQL, "int", &["1"], "SELECT v / 3 * 3 FROM a", "hidden digits");
}

#[test]
fn a_cast_is_applied_or_refused() {
    let morning = ["'2021-06-05 07:00:00'"];
    runs(POSTGRES, "timestamp", &morning, "SELECT id FROM a WHERE v > '2021-06-05 09:00'::date", "1");
    runs(MYSQL, "datetime", &morning, "SELECT id FROM a WHERE v > CAST('2021-06-05 09:00' AS date)", "1");
    refuses(POSTGRES, "text", &["'ab'"], "SELECT id FROM a WHERE v = 'abc'::varchar(2)", "VARCHAR(2)");
    refuses(POSTGRES, "int", &["1"], "SELECT '7'::numeric / 2 FROM a", "NUMERIC");
}

#[test]
fn a_literal_that_a_server_converts_differently_is_refused() {
    for (settings, column, value) in [
        (POSTGRES, "timestamp", "'2021-06-05 07:00:00+02'"),
        (POSTGRES, "timestamp", "'infinity'"),
        (POSTGRES, "int", "'1.5'"),
        (POSTGRES, "boolean", "1"),
        (POSTGRES, "uuid", &UUID.to_uppercase()),
        (POSTGRES, "jsonb", "'{a}'"),
        (MYSQL, "timestamp", "'9999-01-01'"),
        (MYSQL, "enum('b', 'a')", "'c'"),
        (MYSQL, "enum('b', 'a')", "1"),
        (MYSQL, "varchar(2)", "'ab '"),
        (MYSQL, "text CHARACTER SET latin1", "'张'"),
        (MYSQL, "text CHARACTER SET gbk", "'가'"),
        (MYSQL, "bigint unsigned", "18446744073709551615"),
    ] {
        refuses(settings, column, &["NULL"], &format!("UPDATE a SET v = {value}"), value);
    }
    refuses(POSTGRES, "date", &["NULL"], "DELETE FROM a WHERE v = '2021-06-05 07:00'", "07:00");
    refuses(MYSQL, "text", &["'x'"], "DELETE FROM a WHERE v = 0", "used as a number");
    runs(MYSQL, "text", &["'13800000000'"], "DELETE FROM a WHERE v = 13800000000", "1 row");
}

#[test]
fn a_type_that_is_stored_as_text_is_compared_only_where_that_is_exact() {
    runs(POSTGRES, "uuid UNIQUE", &[UUID], &format!("SELECT id FROM a WHERE v = {UUID}::uuid"), "1");
    runs(POSTGRES, "jsonb", &["'[1]'"], "UPDATE a SET v = '[2]' WHERE v IS NOT NULL", "1 row");
    refuses(POSTGRES, "jsonb", &["'[1]'"], "DELETE FROM a WHERE v = '[ 1]'", "Comparing");
    let states = "enum('open', 'closed') NOT NULL";
    runs(MYSQL, states, &["'closed'"], "INSERT INTO a (id) VALUES (2); SELECT id FROM a WHERE v = 'open'", "1 row | 2");
    refuses(MYSQL, states, &["'open'", "'closed'"], "SELECT id FROM a ORDER BY v", "The order");
    refuses(MYSQL, &format!("{states}, KEY (v)"), &["'open'"], "UPDATE a SET v = 'closed'", "The order");
}

#[test]
fn texts_are_compared_only_where_the_usual_collations_agree() {
    for [stored, other] in
        [["'uber'", "'über'"], ["'A1'", "'Ａ1'"], ["'x'", "'x '"], ["'Да'", "'да'"], ["'a_'", "'ab'"]]
    {
        refuses(MYSQL, "varchar(9) UNIQUE", &[stored], &format!("INSERT INTO a VALUES (2, {other})"), "collation");
        runs(MYSQL, "varchar(9)", &[stored], &format!("INSERT INTO a VALUES (2, {other})"), "1 row");
    }
    refuses(MYSQL, "int", &["1"], "DELETE FROM a WHERE 'é' = 'e'", "'e', 'é'");
    runs(MYSQL, "text COLLATE utf8mb4_0900_ai_ci", &["'ab'", "'a_'"], "SELECT id FROM a ORDER BY v", "2 1");
    refuses(MYSQL, "text", &["'né'"], "SELECT id FROM a WHERE v LIKE '%e'", "collation");
    refuses(MYSQL, "text", &["'n'"], "UPDATE a SET v = concat(v, 'xé'); SELECT id FROM a WHERE v = 'nxe'", "collation");
    refuses(MYSQL, "text COLLATE utf8mb4_turkish_ci", &["'i'"], "SELECT id FROM a WHERE v = 'I'", "turkish");
    runs(MYSQL, "varchar(9) UNIQUE", &["'李四'", "'张三'", "'Zoë'", "'al'"], "SELECT id FROM a ORDER BY v", "4 3 2 1");
    runs(
        MYSQL,
        "varchar(9) COLLATE utf8mb4_bin UNIQUE",
        &["'é'", "'e'", "'E'"],
        "SELECT id FROM a ORDER BY v",
        "3 2 1",
    );
    runs(POSTGRES, "text UNIQUE", &["'é'", "'e'", "'E'"], "SELECT id FROM a WHERE v = 'e'", "2");
    refuses(POSTGRES, "text", &["'a'", "'B'"], "SELECT id FROM a ORDER BY v", "locale");
    runs(POSTGRES, "text COLLATE \"C\"", &["'a'", "'B'"], "SELECT id FROM a ORDER BY v", "2 1");
    refuses(POSTGRES, "char(3)", &["'a'"], "SELECT id FROM a WHERE v = 'a '", "padding");
}

#[test]
fn the_table_options_of_a_dump_are_read() {
    let script = |options| {
        format!(
            "CREATE TABLE a (v varchar(9), KEY (v)) {options};\nINSERT INTO a VALUES ('b');\nT1: SELECT v FROM a WHERE v = 'B'"
        )
    };
    let dumped = "ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci ROW_FORMAT=DYNAMIC COMMENT='a b'";
    check_script(MYSQL, &script(dumped), "b");
    check_script(MYSQL, &script("CHARACTER SET = utf8 COLLATE = utf8_general_ci"), "b");
    check_script(MYSQL, &script("DEFAULT CHARSET utf8 COLLATE utf8_bin"), "no rows");
}

#[test]
fn floats_run_unless_a_server_would_round_them() {
    runs(
        MYSQL,
        "float",
        &["1000", "0.5"],
        "UPDATE a SET v = v - 100.25; SELECT v FROM a WHERE v > 0.1",
        "2 rows | 899.75",
    );
    runs(MYSQL, "float", &["0.1"], "SELECT v FROM a", "0.1");
    runs(POSTGRES, "float", &["0.1"], "SELECT id FROM a WHERE v = 0.1", "1");
    runs(MYSQL, "double(8,2)", &["0.1"], "UPDATE a SET v = v + 0.2; SELECT v FROM a", "1 row | 0.30");
    refuses(MYSQL, "float", &["0.1"], "SELECT id FROM a WHERE v = 0.1", "“0.1”");
    refuses(POSTGRES, "double precision", &["0.1"], "UPDATE a SET v = v + 1", "“0.1”");
    refuses(POSTGRES, "double precision", &["1"], "UPDATE a SET v = v / 3", "“/”");
    refuses(POSTGRES, "real", &["5000"], "UPDATE a SET v = v * 5001 + 1", "6 digits");
}

#[test]
fn the_clock_is_compared_only_where_the_day_and_the_pace_do_not_matter() {
    let due = "SELECT id FROM a WHERE v <= now() ORDER BY v";
    runs(POSTGRES, "timestamp DEFAULT now()", &["DEFAULT", "'2019-01-01'", "'2999-01-01'"], due, "2 1");
    refuses(POSTGRES, "timestamp", &["'2028-01-01'"], due, "the day");
    refuses(POSTGRES, "timestamp", &["now() + INTERVAL '1 second'"], due, "exactly when");
    let renew = "UPDATE a SET v = now() + INTERVAL '5 minutes' WHERE v < now()";
    runs(POSTGRES, "timestamp", &["now()"], &format!("{renew};\nT2: {renew}"), "1 row | 0 rows");
    refuses(
        POSTGRES,
        "timestamp",
        &["NULL"],
        &format!("BEGIN;\nT2: UPDATE a SET v = now();\nT1: {due}"),
        "exactly when",
    );
}

#[test]
fn now_is_the_start_of_the_transaction_in_postgresql() {
    let statements = "BEGIN; INSERT INTO a VALUES (2, now()); SELECT id FROM a WHERE v = now()";
    runs(POSTGRES, "timestamp", &["NULL"], statements, "1 row | 2");
}

#[test]
fn a_typed_statement_is_checked_against_the_earlier_ones() {
    let text = script("enum('b', 'a')", &["'a'"], "BEGIN; INSERT INTO a VALUES (2, 'b')");
    let run = Script::read(&text, Engine::MySql).unwrap().open(&overrides(MYSQL)).unwrap().session;
    let error = prompt::read(&run, ProcessId(1), "SELECT id FROM a ORDER BY v").expect_err("a refusal");
    assert_eq!(error.text.key, "sql.inexact.enum");
}

#[test]
fn postgresql_takes_an_index_within_create_table() {
    let table = "CREATE TABLE a (id int, key varchar(9));\nCREATE TABLE b (n int, KEY by_n (n), INDEX (n));";
    check_script(
        POSTGRES,
        &format!("{table}\nT1: SELECT n FROM b FORCE INDEX (by_n); SELECT key FROM a"),
        "no rows | no rows",
    );
}

#[test]
fn a_line_break_is_shown_as_an_escape_of_sql() {
    let text = script("text", &["NULL"], "UPDATE a SET v = E'it''s\\nhere'");
    let mut run = Script::read(&text, Engine::Postgres).unwrap().open(&overrides(POSTGRES)).unwrap().session;
    let end = run.now();
    let (_, last) = complete(results::until(&mut run, end)).unwrap().pop().unwrap();
    assert_eq!(last.sql, "UPDATE a SET v=E'it\\'s\\nhere'");
}

#[test]
fn a_limit_is_named() {
    let doublings = "UPDATE a SET v = v || v || v || v || v || v || v || v;".repeat(5);
    let expected = "1 row | 1 row | 1 row | 1 row | not simulated: a computed text of more than 4,096 bytes";
    runs(POSTGRES, "text", &["'x'"], &doublings, expected);
    let long = Script::read(&script("text", &["'x'"], &doublings), Engine::Postgres).unwrap();
    assert!(complete(Report::new(&long, &mut long.open(&overrides(POSTGRES)).unwrap().session)).is_err());
    let columns: Vec<String> = (0..65).map(|number| format!("c{number} int")).collect();
    refuses(POSTGRES, "int", &["1"], &format!("CREATE TABLE b ({})", columns.join(", ")), "at most 64 columns");
}
