//! Blog and forum posts, where prose, labels and remarks determine the sessions, the order of statements, and how a
//! wait ends.
//!
//! [`check`] expects each statement as `session@line text`. [`check_results`] expects the results of the statements
//! that read or write rows, in the order in which the results appear. A write gives a count such as `2 rows`,
//! and a blocked statement gives `waits`. A query gives its rows: `5 6` are two rows with one column, and `1=5` is a
//! row with the key 1 and the value 5.

use crate::paste::check;
use crate::support::{check_script, english, report};
use consistory_sql::{Engine, Script};

const MYSQL: &str = "engine=mysql level=repeatable-read";
const SETUP: &str = "CREATE TABLE t (k int PRIMARY KEY, v int); INSERT INTO t VALUES (1, 5), (2, 6);\n";
const TIMEOUT: &str = "ERROR 1205 (HY000): Lock wait timeout exceeded; try restarting transaction";

#[track_caller]
fn check_results(text: &str, expected: &str) {
    check_script(MYSQL, &format!("{SETUP}{text}"), expected);
}

fn notes(text: &str) -> String {
    report(MYSQL, &format!("{SETUP}{text}")).notes.iter().map(english).collect()
}

#[test]
fn prose_between_statements_needs_no_fences() {
    check(
        "
Case two
Session A: reads a row
BEGIN
And it isn't done with that yet
Commit Transactions:
Session B — ends first; nothing waits
COMMIT;",
        "1@4 BEGIN | 2@8 COMMIT",
    );
}

#[test]
fn prose_may_say_another_session_or_both_sessions() {
    check(
        "\nBEGIN;\nThen, in a different session, I run:\nBEGIN;\nBack in the other session:\nCOMMIT;",
        "1@2 BEGIN | 2@4 BEGIN | 1@6 COMMIT",
    );
    check("\n-- In both sessions:\nBEGIN;\n-- 2nd terminal\nCOMMIT;", "1@3 BEGIN | 2@3 BEGIN | 2@5 COMMIT");
    check("\nBEGIN;\n-- from another session: DELETE FROM t;\nCOMMIT;", "1@2 BEGIN | 2@3 DELETE FROM t | 1@4 COMMIT");
}

#[test]
fn sessions_may_have_labels_of_their_own() {
    for [one, two] in
        [["[ann] ", "[bo] "], ["1.mysql> ", "2.mysql> "], ["T1$ ", "T2$ "], ["ann=> ", "bo=> "], ["事务0：", "事务1："]]
    {
        let text = format!("\n{one}begin;\n{two}begin;\n{one}commit;\n{two}commit;");
        check(&text, "1@2 begin | 2@3 begin | 1@4 commit | 2@5 commit");
    }
    // People's names as headings.
    check("\n-- Ann:\nbegin;\n-- Bo:\nbegin;\n-- Ann:\ncommit;", "1@3 begin | 2@5 begin | 1@7 commit");
    // People's names as the titles of columns.
    check("\n| Ann | Bo |\n|-|-|\n| begin; | |\n| | commit; | |", "1@4 begin | 2@5 commit");
    // A number before an abbreviation of "session".
    check("\n-- 2 ses\nbegin;\n-- 1 ses\nbegin;", "2@3 begin | 1@5 begin");
    // No labels at all: the second session is only indented.
    check("\nbegin;\n                    begin;\ncommit;", "1@2 begin | 2@3 begin | 1@4 commit");
    // A column that names the session of each row.
    check("\n| Session | SQL |\n|-|-|\n| B | begin; |\n| A | commit; |", "2@4 begin | 1@5 commit");
    // A heading and a trailing comment that name the same session in different styles.
    check(
        "\n-- Transaction 1\nbegin; -- T1\ndelete from t;\nbegin; -- T2",
        "1@3 begin | 1@4 delete from t | 2@5 begin",
    );
    // Block comments after a bare prompt.
    check("\n> /* t1 */ begin;\n> /* t2 */ begin;", "1@2 begin | 2@3 begin");
}

#[test]
fn a_table_may_be_in_html() {
    check(
        "
<table><tr><th>Client 1</th><th>Client 2</th></tr>
<tr><td></td><td><pre>
psql> begin;
psql> delete from t where k < 2;
</pre><i>It has the lock.</i></td></tr>
<tr><td>commit;</td></tr></table>",
        "2@3 begin | 2@3 delete from t where k < 2 | 1@7 commit",
    );
}

#[test]
fn copied_text_may_begin_within_a_code_block_or_lack_line_breaks() {
    check("\n-- T1\nbegin;\n```\nAnd:\n```sql\n-- T2\nbegin;", "1@3 begin | 2@8 begin");
    // The line breaks between the prompts, the output and the next title have been lost.
    check(
        "\nSession 1\nmysql>begin;Query OK (0.00 sec) mysql>commit;Session 2\nbegin;",
        "1@3 begin | 1@3 commit | 2@4 begin",
    );
}

#[test]
fn step_numbers_and_sleeps_interleave_sessions_that_are_listed_one_after_another() {
    // Each layout is a template, in which `STATEMENT` and the step number `N` are filled in.
    for layout in ["STATEMENT -- step N", "STATEMENT -- (N)", "STATEMENT -- tN", "N. STATEMENT"] {
        let line = |statement, number| layout.replace("STATEMENT", statement).replace('N', number);
        let lines = [line("begin;", "1"), line("commit;", "3"), line("begin;", "2"), line("commit;", "4")];
        let text = format!("\n-- Session A\n{}\n-- Session B\n{}", lines[..2].join("\n"), lines[2..].join("\n"));
        check(&text, "1@3 begin | 2@6 begin | 1@4 commit | 2@7 commit");
    }
    check(
        "\nSession 1\nbegin; delete from t; select sleep(2); commit;\nSession 2\ndo sleep(1); begin;",
        "1@3 begin | 1@3 delete from t | 2@5 begin | 1@3 commit",
    );
}

#[test]
fn numbers_beside_queries_are_not_taken_for_step_numbers() {
    // If the numbers were steps, the query of T2 would run second, and the results would be 5, 6, 5.
    let text = "-- T1\nselect v from t where k = 1; -- 1\nselect v from t where k = 1; -- 3\n-- T2\nselect v from t where k = 2; -- 2";
    check_results(text, "5 | 5 | 6");
}

#[test]
fn a_statement_that_is_said_to_wait_comes_before_the_other_commit() {
    let text = "-- Session 1\nbegin; delete from t; commit;\n-- Session 2\nbegin;\ndelete from t; -- blocks\ncommit;";
    check_results(text, "2 rows | waits | 0 rows");
    // A script that names its sessions `T1` and `T2` always runs in the written order, so here nothing waits.
    let marked = text.replace("Session ", "T");
    check_results(&marked, "2 rows | 0 rows");
    assert!(notes(&marked).contains("one session after the other"));
}

#[test]
fn a_statement_that_is_printed_again_with_its_output_runs_once() {
    let update = "mysql> update t set v = v + 1 where k = 1;";
    let text = format!(
        "Session 1\nmysql> begin;\n{update}\nQuery OK\nSession 2\nmysql> begin;\n{update}\nSession 1\nmysql> commit;
         Session 2\nmysql> begin;\n{update}\nQuery OK\n{update}\nQuery OK\nmysql> select v from t where k = 1;"
    );
    // Session 2's first update is printed twice: once as it blocks, and again with its output. So there are three
    // updates in all, which take the value from 5 to 8.
    check_results(&text, "1 row | waits | 1 row | 1 row | 8");
}

#[test]
fn a_wait_ends_as_the_text_says() {
    let lock_row_in_session_1 = "Session 1\nbegin; delete from t where k = 1;\nSession 2\n";
    let next = "delete from t where k = 2;";
    let interrupted = "ERROR 1317 (70100): Query execution was interrupted";
    for (blocked_statement, error) in [
        (format!("mysql> delete from t where k = 1;\n{TIMEOUT}"), TIMEOUT),
        ("mysql> delete from t where k = 1;\n^C".to_owned(), interrupted),
        ("delete from t where k = 1 UNTIL TIMEOUT;".to_owned(), TIMEOUT),
        ("set innodb_lock_wait_timeout = 1; delete from t where k = 1;".to_owned(), TIMEOUT),
        ("delete from t where k = 1; -- blocked".to_owned(), interrupted),
    ] {
        check_results(
            &format!("{lock_row_in_session_1}{blocked_statement}\n{next}"),
            &format!("1 row | {error} | 1 row"),
        );
    }
    // If the text does not say how the wait ends, a note suggests a way to say it.
    assert!(notes(&format!("{lock_row_in_session_1}delete from t; {next}")).contains("UNTIL TIMEOUT"));
}

#[test]
fn a_timeout_of_zero_is_no_timeout() {
    let waits = "1 row | waits";
    let times_out = "1 row | ERROR: canceling statement due to lock timeout | 1 row";
    for (in_setup, in_session, expected) in [
        ("SET statement_timeout = 0; SET lock_timeout = 0;", "", waits),
        ("", "SET lock_timeout = '0s';", waits),
        ("", "SET lock_timeout = '0.5s';", times_out),
        ("", "SET lock_timeout = '1s'; SET lock_timeout TO DEFAULT;", waits),
        ("", "SET lock_timeout = '1s'; SET statement_timeout = 0;", times_out),
        ("SET lock_timeout = '1s';", "", times_out),
        ("SET lock_timeout = '1s';", "SET lock_timeout = 0;", waits),
    ] {
        let text = format!(
            "{SETUP}{in_setup}\nT1: begin; delete from t where k = 1;
             T2: {in_session} delete from t where k = 1; delete from t where k = 2;"
        );
        check_script("engine=postgres level=read-committed", &text, expected);
    }
}

#[test]
fn a_timeout_keeps_earlier_locks_only_in_mysql() {
    let text = "T1: begin; delete from t where k = 1\nT2: begin; delete from t where k = 2
        T2: delete from t where k = 1 UNTIL TIMEOUT\nT1: delete from t where k = 2";
    check_results(text, &format!("1 row | 1 row | {TIMEOUT} | waits"));
    let expected = "1 row | 1 row | ERROR: canceling statement due to lock timeout | 1 row";
    check_script("engine=postgres level=read-committed", &format!("{SETUP}{text}"), expected);
}

#[test]
fn an_isolation_level_in_the_setup_applies_to_every_session() {
    for scope in ["SESSION", "GLOBAL"] {
        let text = format!(
            "SET {scope} TRANSACTION ISOLATION LEVEL READ UNCOMMITTED;\nT1: begin; update t set v = 9\nT2: select v from t"
        );
        check_results(&text, "2 rows | 9 9");
    }
}

#[test]
fn other_spellings_of_simple_statements_run() {
    check_results("T1: insert into t select 3, 7; select 'the rows:' as title; table t;", "1 row | 1=5 2=6 3=7");
    check_script("engine=postgres", &format!("{SETUP}T1: select xmin, v from t"), "5 6");
    assert!(notes("T1: delete from t where 'é' = 'e'").contains("accents"));
}

#[test]
fn a_plain_key_value_table_runs_on_postgres_despite_mysql_syntax() {
    let engine = |text: &str| {
        let (_, engine) = Script::read_for_any_engine(text).expect(text);
        engine
    };
    let key_value_table = "CREATE TABLE `a` (k int PRIMARY KEY, v int) ENGINE=InnoDB;\n";
    assert_eq!(engine(key_value_table), Engine::Postgres);
    // A prompt of `mysql` settles the engine.
    assert_eq!(engine(&format!("{key_value_table}mysql> begin;")), Engine::MySql);
    // With a secondary index, the table is no longer a plain key-value table.
    assert_eq!(engine(&key_value_table.replace("v int", "v int, KEY (v)")), Engine::MySql);
}
