//! Text as people paste it: transcripts, sessions side by side, and posts in Markdown.

use consistory_sql::{Engine, Script};

/// The first line of most cases.
const SETUP: &str = "CREATE TABLE t (k int PRIMARY KEY, v int); INSERT INTO t VALUES (1, 5);";

/// Returns the statements after the setup, separated by ` | `. Each is written as `session@line text`, so `2@5 begin`
/// is a `begin` of session 2 on line 5. A statement without a session runs in an extra session, usually session 3.
#[track_caller]
fn read(engine: Engine, text: &str) -> String {
    let script = Script::read(text, engine).expect(text);
    let written = script.statements().iter().filter_map(|statement| {
        // Statements that are not in the text, such as implicit commits, have no line and are left out.
        let line = statement.line?;
        Some(format!("{}@{line} {}", statement.client.0, statement.text))
    });
    written.collect::<Vec<_>>().join(" | ")
}

/// Checks how both engines read a text after [`SETUP`]. The text begins with a line break, so its first line has the
/// number 2.
#[track_caller]
pub(crate) fn check(text: &str, expected: &str) {
    for engine in [Engine::Postgres, Engine::MySql] {
        assert_eq!(read(engine, &format!("{SETUP}{text}")), expected, "{text}");
    }
}

#[test]
fn a_transcript_of_psql_keeps_only_its_statements() {
    check(
        r"
-- T1
shop=# \timing
Timing is on.
shop=# BEGIN;
BEGIN
Time: 0.2 ms
shop=*# UPDATE t
shop-*# SET v = (1 +
shop(*# 1);
UPDATE 1
-- T2
shop=> select * from t \g
 c1 | c2
----+----
 T1 |  5
(1 row)

shop=> select k from t;
 A
---
 B
(1 row)
shop=> delete from t;
^CCancel request sent
ERROR:  canceling statement; it's too late
DETAIL:  Process 7 waits for ShareLock on transaction 1; blocked by process 2.
Process 2 waits for ShareLock on transaction 3; blocked by process 7.
shop=> delete
shop-> from t^C
-- T1
shop=!# COMMIT;
ROLLBACK
=> ROLLBACK;
ROLLBACK",
        "1@5 BEGIN | 1@8 UPDATE t SET v = (1 + 1) | 2@13 select * from t | 2@19 select k from t | 2@24 delete from t | \
         1@32 COMMIT | 1@34 ROLLBACK",
    );
}

#[test]
fn a_transcript_of_mysql_keeps_only_its_statements() {
    for prompt in
        ["mysql>", "MariaDB [t2]>", "mysql [localhost] {root} (t2) >", "root@db1:shop>", "root@shop 10:46:49>"]
    {
        let text = r"
Session 1
PROMPT use shop
Database changed
PROMPT update t
    -> set v = 2;
Query OK, 1 row affected (0.00 sec)
Rows matched: 1  Changed: 1  Warnings: 0
PROMPT select * from t\G
*************************** 1. row ***************************
c2: 1
Info: select 1 from t;
1 row in set (0.00 sec)
Session 2
PROMPT select * from t;
+----+------------------+
| c1 | c2               |
+----+------------------+
|  1 | delete from t;   |
+----+------------------+
1 row in set (0.00 sec)
PROMPT delete from t; (blocked)
it's still waiting
ERROR 1205 (HY000): Lock wait timeout exceeded; try restarting transaction
PROMPT";
        let expected = "1@5 update t set v = 2 | 1@9 select * from t | 2@15 select * from t | 2@22 delete from t";
        check(&text.replace("PROMPT", prompt), expected);
    }
}

#[test]
fn a_prompt_may_name_its_session() {
    for prompt in
        ["session1>", "T1 mysql>", "tx1=#", "mysql-A>", "mysql1>", "[session 1] shop=#", "Terminal #1>", "会话1>"]
    {
        let other = prompt.replace('1', "2").replace('A', "B");
        let text = format!("\n{other} begin;\nQuery OK\n{prompt} delete\n -> from t;\n{other} commit;");
        check(&text, "2@2 begin | 1@4 delete from t | 2@6 commit");
    }
    // A line without a prompt stays in the last prompt's session, until an empty line.
    check("\nT1> begin;\ncommit;\nT2> begin;\n\ncommit;", "1@2 begin | 1@3 commit | 2@4 begin | 3@6 commit");
    // Every prompt is `t1=#`, so `t1` is the name of the database and not of a session.
    check("\n-- T2\nt1=# begin;\n-- T1\nt1=# begin;", "2@3 begin | 1@5 begin");
}

#[test]
fn show_create_table_yields_its_table() {
    let create = "CREATE TABLE `b` (\n  `id` int NOT NULL,\n  `n` int NOT NULL,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB";
    let boxed =
        format!("+---+---+\n| Table | Create Table |\n+---+---+\n| b     | {create} |\n+---+---+\n1 row in set");
    let listed = format!("*** 1. row ***\n       Table: b\nCreate Table: {create}\n1 row in set");
    for result in [boxed, listed] {
        // The result may stand alone, follow its command, or repeat a table that the text has already created.
        for before in ["", "mysql> show create table b\\G\n", &format!("{create};\nSHOW CREATE TABLE b;\n")] {
            let text = format!("{before}{result}\nT1: select n from b;");
            assert_eq!(read(Engine::MySql, &text), format!("1@{} select n from b", text.lines().count()));
        }
    }
}

#[test]
fn a_table_is_read_row_by_row() {
    let rows = [["begin;", "begin"], ["", "delete from t"], ["commit", "(waiting)"], ["", "阻塞"], ["", "commit;"]];
    // Each case has the two lines above the rows, and the layout of a row, in which ONE and TWO stand for its cells.
    for (titles, layout) in [
        ("| Session 1 | Session 2 |\n|---|:-:|", "| ONE | TWO |"),
        ("Session A | Session B\n--- | ---", "ONE | TWO"),
        ("| 时间 | 事务A | 事务B | 说明 |\n|-|-|-|-|", "| T3 | ONE | TWO | select * from t 会等待 |"),
        ("+----+----+\n| T1 | T2 |", "| ONE | TWO |"),
        ("┌────┬────┐\n│ T1 │ T2 │", "│ ONE │ TWO │"),
        ("\nTransaction 1 (RR)\tTransaction 2 (RR)", "ONE\tTWO"),
        ("\nStep\tT1\tT2", "7\tONE\tTWO"),
    ] {
        let lines = rows.map(|[one, two]| layout.replace("ONE", one).replace("TWO", two)).join("\n");
        let expected = "1@4 begin | 2@4 begin | 2@5 delete from t | 1@6 commit | 2@8 commit | 3@10 select * from t";
        check(&format!("\n{titles}\n{lines}\n\nselect * from t;"), expected);
    }
}

#[test]
fn a_cell_may_have_markup_and_remarks_and_continue_below() {
    check(
        r"
| T2 | T1 |
|---|---|
| `BEGIN;`<br>`SELECT \* FROM t` blocks | mysql> begin;<br/>Query OK |
| update t | select v from t; → it's 5 \| 6 |
| set v = 2 -- T1 holds it | **delete from t where k&lt;2** (blocked) |
| where k = 1 | 1 row |
| `commit;<br>select k from t` | update blocks |",
        "2@4 BEGIN | 2@4 SELECT * FROM t | 1@4 begin | 2@5 update t set v = 2 where k = 1 | 1@5 select v from t | \
         1@6 delete from t where k<2 | 2@8 commit | 2@8 select k from t",
    );
}

#[test]
fn a_cell_may_have_several_lines() {
    let expected = "1@3 begin | 2@4 begin | 2@5 commit | 1@6 commit";
    // A table with bars.
    check("\n| T1 | T2 |\n| begin; | |\n| | begin;\ncommit; |\n| commit; | |", expected);
    // Aligned columns.
    check("\nT1\tT2\nbegin;\n        begin;\n        commit;\ncommit;", expected);
    // A quoted cell from a spreadsheet.
    check("\nT1\tT2\nbegin;\t\n\t\"begin;\ncommit;\"\ncommit;\t", expected);
    // A table with step numbers.
    check("\nStep\tT1\tT2\n1\tbegin;\t\n2\t\tbegin;\ncommit;\n3\tcommit;\t", expected);
}

#[test]
fn aligned_columns_are_read_by_their_positions() {
    let expected = "1@3 begin | 2@3 begin | 1@4 update t set v = 1 where k = 1 | 2@6 delete from t | 1@9 commit | \
                    3@11 select * from t";
    for titles in
        ["Session 1           Session 2", "-- T1               -- T2", "     事务A               事务B", "T1\t\t    T2"]
    {
        let rows = "
begin; -- 开始事务  begin;
update t set v = 1 where k = 1;

                    delete
  (1 row)           from t  -- blocks

commit;

select * from t;";
        check(&format!("\n{titles}{rows}"), expected);
    }
    check(
        "\nT1\t\t\tT2\nbegin;\n\t\t\tbegin;\ncommit;\t\t\tcommit;",
        "1@3 begin | 2@4 begin | 1@5 commit | 2@5 commit",
    );
}

#[test]
fn prose_names_the_session_of_the_next_block() {
    for [first, second] in [
        ["In session 1, run:", "It's open now. In session 2, read the row that session 1 locked:"],
        ["**事务A**", "**事务B**"],
        ["### Terminal 1\nSelect a row from the table.", "### Terminal 2\nThis has to wait for terminal 1."],
        ["事务 A 先执行：", "为了保证事务一致性，接着事务 B 执行如下语句："],
    ] {
        let text = format!(
            "\n{first}\n```sql\nBEGIN\n```\n{second}\n```\nBEGIN;\n```\n```java\nrun(t1);\n```\nAnd:\n~~~\nCOMMIT\n~~~"
        );
        // The statements are on lines 4, 8 and 15 if `first` and `second` have one line each. Any further lines move
        // the statements down.
        let first_shift = first.lines().count() - 1;
        let later_shift = first_shift + second.lines().count() - 1;
        check(
            &text,
            &format!("1@{} BEGIN | 2@{} BEGIN | 2@{} COMMIT", 4 + first_shift, 8 + later_shift, 15 + later_shift),
        );
    }
}

#[test]
fn a_post_keeps_the_statements_outside_its_fences_and_drops_the_log_of_a_deadlock() {
    check(
        "
# A deadlock
```
------------------------
LATEST DETECTED DEADLOCK
*** (1) TRANSACTION:
TRANSACTION 2, ACTIVE 0 sec
MySQL thread id 9, OS thread handle 6, query id 3 localhost root updating
delete from t where k = 2
*** (1) WAITING FOR THIS LOCK TO BE GRANTED:
 0: len 4; hex 80000002; asc     ;;
```
- T1: `BEGIN;`

Session 2:

    delete
    from t where k = 1;

So `delete from t where k = 1;` waits.",
        "1@13 BEGIN | 2@17 delete from t where k = 1",
    );
}

#[test]
fn statements_without_semicolons_are_split_at_their_verbs() {
    check(
        "\n-- T1\nBEGIN\nSELECT * FROM t FOR\nUPDATE\nUPDATE t\nSET v = 1\nCOMMIT\n\
         SET TRANSACTION ISOLATION LEVEL SERIALIZABLE",
        "1@3 BEGIN | 1@4 SELECT * FROM t FOR UPDATE | 1@6 UPDATE t SET v = 1 | 1@8 COMMIT | \
         1@9 SET TRANSACTION ISOLATION LEVEL SERIALIZABLE",
    );
    check("\n1. T1: begin\n(2) T2: begin;\n3、commit; -- T1", "1@2 begin | 2@3 begin | 1@4 commit");
}

#[test]
fn what_cannot_be_read_is_refused_at_its_line() {
    // Each case has a text, the translation key of its error without `sql.`, and the error's line. The text begins on
    // line 2.
    for (text, key, line) in [
        ("| Alice | Bob |\n|-|-|\n| begin; | |", "column_title", 4),
        ("-- Session 1\nbegin;\nNow commit session 1.\nselect * from t;", "step_in_words", 4),
        ("-- Session 1\ndelete from t;\n-- Session 2\n-- delete from t;", "commented", 5),
        ("-- Session 1\nbegin;\nCOMIT", "syntax", 4),
        ("| T1 | T2 | Carol |\n| begin; | | |\n| | | commit; |", "column_title", 4),
        ("| T1 | T2 |\n| select k || v from t | |", "cell_count", 3),
        ("| T1 | T2 |\n| begin; | first run delete from t |", "unread_line", 3),
        ("| T1 | T2 |\n| begin; | |\n| 提交 | |", "unread_line", 4),
        ("| T1 | T2 |\n| w(x, 1) | commit |", "unread_line", 3),
        ("| T1 | T2 |\n| select 'a | |\n| | select 'b |", "unclosed", 3),
        ("T1\tT2\nbegin;\t\n\tbegin;\ncommit;", "unclear_column", 5),
        ("T1                  T2\nbegin;              begin;\n            commit;", "unclear_column", 4),
        ("Session 1 Session 2\nbegin; begin;", "side_by_side", 2),
        ("=> BEGIN;\n| => BEGIN;", "unread_line", 3),
        ("mysql> begin;\nalice> commit;", "unread_line", 3),
        ("alice=> begin;\nbob=> begin;\nalice=> commit;", "unnamed_prompt", 4),
        ("shop=# \\set AUTOCOMMIT off", "client_command", 2),
        ("T1 waits until T2 ends:\n```\ncommit;\n```", "unclear_session", 4),
        ("Session 1\n```\nbegin;\n```\nThat blocks any other terminal.\n```\nbegin;\n```", "unclear_session", 8),
        ("```\nT1: commit;\n```\nIn session 2, run `COMMIT`.", "within_prose", 5),
        ("```\nT1: begin;\n```\nDelete\nfrom t where k = 1", "unread_line", 6),
        ("```\nT1: begin;\n```\nThen T2 runs `delete from t;` too.", "within_prose", 5),
    ] {
        let error = Script::read(&format!("{SETUP}\n{text}"), Engine::Postgres).expect_err(text);
        assert_eq!((error.text.key, error.line), (format!("sql.{key}").as_str(), Some(line)), "{text}");
    }
}

#[test]
fn a_literal_stays_as_it_was_typed() {
    let table = "CREATE TABLE n (k int PRIMARY KEY, s text);\n";
    // Outside literals, full-width and typographic characters become ASCII, and comments are removed.
    for (engine, typed, expected) in [
        (Engine::MySql, "＝ '（一）；“a” it’s — T2 # −1' # a comment", "= '（一）；“a” it’s — T2 # −1'"),
        (Engine::MySql, "= ‘你好，世界’；", "= '你好，世界'"),
        (Engine::MySql, r"= 'it\'s; \a\\'", r"= 'it''s; a\'"),
        (Engine::Postgres, r"= 'a\' -- it's", r"= 'a\'"),
        (Engine::Postgres, "= 'a\nmysql> b;\n| c |'", "= 'a\nmysql> b;\n| c |'"),
        (Engine::MySql, "= 'a' /*!40101 LIMIT 1 */;\n/*!40101 SET NAMES utf8 */;", "= 'a'"),
    ] {
        let text = format!("{table}T1: select k from n where s {typed}");
        assert_eq!(read(engine, &text), format!("1@2 select k from n where s {expected}"));
    }
}
