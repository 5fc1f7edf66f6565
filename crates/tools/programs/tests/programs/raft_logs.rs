//! Tests the import of log files with Raft records. Each broken rule must be found, correct variants of Raft must raise
//! no alarm, and lines may be wrapped, damaged or out of order.

use crate::english;
use crate::raft_state::walkthrough;
use consistory_programs::{LogFile, LoggedRun, RaftLogs};
use consistory_scene::figure::{Figure, Step, Viewport};
use consistory_session::scenario::slices;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The output of a faulty Raft program, in which n2 becomes leader although it lacks a committed entry. Line 25 shows
/// the violation.
const EXAMPLE: &str = include_str!("../../../../../starters/raft-report/example.txt");
/// Records in the short notation of [`expand`]. Three nodes start, and node 0 is elected for term 1. Nodes 0 and 1 then
/// store the entry "a", and node 0 commits it. Node 2 lacks the entry.
pub(crate) const COMMITTED: &str = r#"0 start; 1 start; 2 start; 0 candidate term=1 vote=0; 1 term=1 vote=0; 0 leader
    0 from=1 entries=[[1,"a"]]; 1 from=1 entries=[[1,"a"]]; 0 commit=1"#;

pub(crate) fn read(texts: &[&str]) -> RaftLogs {
    let files = texts
        .iter()
        .enumerate()
        .map(|(index, text)| LogFile::new(&format!("{index}.log"), text.as_bytes().into()).unwrap());
    slices::complete(RaftLogs::read(files.collect())).unwrap()
}

pub(crate) fn notes(run: &LoggedRun) -> String {
    run.doubts().iter().chain(&run.notes()).map(english).collect()
}

/// Expands a short notation into printed records, which are separated by `;` or line breaks.
///
/// Each record begins with its node. `name=value` sets a field, and any other word is the role, as in `1 leader
/// term=2`.
///
/// - `from=2 entries=[…]` replaces the log from index 2 on. Without `entries`, the log is only truncated.
/// - An entry is `[term,command]`, or only its term.
/// - `snapshot=[index,term]` gives the last entry that a snapshot includes.
/// - The word `start` means that the node has started or restarted, and has its initial state.
/// - The word `lost` uses up a sequence number without printing a record, as if a line had been lost.
pub(crate) fn expand(script: &str) -> String {
    let mut sequence_numbers: BTreeMap<&str, u32> = BTreeMap::new();
    let mut text = String::new();
    for (node, words) in script.split([';', '\n']).map(|record| record.trim().split_once(' ').unwrap()) {
        let sequence_number = sequence_numbers.entry(node).or_default();
        let mut record = json!({ "raft": node, "members": 3 });
        for word in words.split(' ') {
            match word.split_once('=') {
                Some((name, value)) => record[name] = value.parse::<Value>().unwrap(),
                None if word == "start" => {
                    *sequence_number = 0;
                    record =
                        json!({ "raft": node, "role": "follower", "term": 0, "vote": null, "from": 1, "commit": 0 });
                }
                None => record["role"] = json!(word),
            }
        }
        record["seq"] = json!(sequence_number);
        *sequence_number += 1;
        if words != "lost" {
            text += &(record.to_string() + "\n");
        }
    }
    text
}

/// Returns the rule that is broken if the records in `script` follow those in `COMMITTED`. Also asserts that a
/// violation has an alert in the diagram and a translated text.
fn rule_after_commit(script: &str) -> Option<&'static str> {
    let logs = read(&[&expand(&format!("{COMMITTED}; {script}"))]);
    assert_eq!(logs.lines.damaged, 0);
    let violation = logs.runs[0].violation()?;
    consistory_programs::register();
    let session = slices::complete(logs.runs[0].open()).unwrap().session;
    assert!(session.diagram(None).unwrap().recent_alert().is_some());
    // An untranslated text would show its translation key.
    assert!(!english(&violation.text).contains("reported."));
    Some(violation.rule)
}

#[test]
fn each_rule_is_checked() {
    for (script, rule) in [
        // Node 2 also leads term 1.
        ("2 leader term=1 vote=2", "election-safety"),
        // The leader appends an entry and then deletes it.
        ("0 from=2 entries=[1]; 0 from=2", "leader-append-only"),
        // Entry 1 of term 1 has two different commands.
        (r#"2 term=1 from=1 entries=[[1,"b"]]"#, "log-matching"),
        // Two logs agree on entry 2, but not on entry 1.
        ("1 term=3 from=2 entries=[3]; 2 term=3 from=1 entries=[2,3]", "log-matching"),
        // Node 2 is elected without the committed entry.
        ("2 candidate term=2 vote=2; 1 term=2 vote=2; 2 leader", "leader-completeness"),
        // Node 2 commits a different entry 1, or has it in a snapshot.
        ("2 term=2 from=1 entries=[2] commit=1", "state-machine-safety"),
        ("2 term=2 snapshot=[1,2]", "state-machine-safety"),
        // Node 1 votes for two candidates in one term.
        ("1 vote=null; 1 vote=2", "one-vote"),
        (
            "0 candidate term=2 vote=0; 2 candidate term=2 vote=2; 1 term=2 vote=0; 1 vote=2; 2 follower; 2 term=3",
            "one-vote",
        ),
        // Node 1 leads term 2, although no other node has voted for it.
        (
            "1 leader term=2 vote=1; 0 follower term=2 vote=null; 0 term=3 vote=null; 2 term=3 vote=null",
            "majority-vote",
        ),
        // Node 1 goes back from term 1 to term 0.
        ("1 term=0", "monotonic-terms"),
        // Node 1 leads term 2, although the other nodes have skipped that term.
        ("1 leader term=2 vote=1; 0 follower term=3 vote=null; 2 term=3 vote=null", "majority-vote"),
        // The leader commits an entry that no other node stores.
        ("0 from=2 entries=[1]; 0 commit=2; 1 term=2; 2 term=2", "majority-commit"),
        // Node 1 deletes its whole log.
        ("1 from=1", "durable-commit"),
        // In these three cases, a restart loses the term, the vote and a committed entry respectively.
        ("1 start", "persistence"),
        ("1 start term=1 entries=[1]", "persistence"),
        ("1 commit=1; 1 start term=1 vote=0", "persistence"),
    ] {
        assert_eq!(rule_after_commit(script), Some(rule), "{script}");
    }
}

#[test]
fn correct_variations_and_gaps_raise_no_alarm() {
    for (why, script) in [
        ("Pre-Vote", "2 pre-candidate; 1 candidate; 1 follower"),
        ("a restart that resets the commit index", "1 commit=1; 1 start term=1 vote=0 entries=[1]"),
        (
            "a snapshot",
            "0 snapshot=[1,1] from=1 entries=[[1,null]]; 2 term=1 snapshot=[1,1] from=2; 2 leader term=2 vote=2",
        ),
        // Some programs store the current leader in the field for their vote.
        ("the leader as the vote", "2 candidate term=1 vote=2; 2 follower vote=0"),
        // Node 0 prints a record after it has updated its term, but before it has updated its role.
        ("a line between two assignments", "0 leader term=2 vote=null; 0 follower vote=1; 1 leader term=2 vote=1"),
        // Node 1 prints its new term while its vote is still that of the previous term.
        ("a vote of the last term", "1 term=2 vote=0; 1 candidate vote=1; 2 leader term=2 vote=2 from=1 entries=[1]"),
        ("a crash during the last write", "1 term=2 vote=1; 1 start term=1 vote=0 entries=[1]"),
        ("a vote in a lost line", "1 leader term=2 vote=1; 0 follower term=3 vote=null; 2 lost; 2 term=3 vote=null"),
        ("an entry in a lost line", "2 lost; 2 leader term=2 vote=2"),
        ("a file that ends early", "0 from=2 entries=[1]; 0 commit=2; 1 term=2"),
        ("fewer members", "0 members=1 from=2 entries=[1]; 0 members=1 commit=2; 1 term=2; 2 term=2"),
    ] {
        assert_eq!(rule_after_commit(script), None, "{why}");
    }
}

#[test]
fn a_violation_has_its_steps_and_their_lines() {
    let logs = read(&[EXAMPLE]);
    let run = &logs.runs[0];
    let violation = run.violation().unwrap();
    assert!(english(&violation.text).ends_with("entry 2 of term 1 (x = 2). n1 has that entry, and voted for n2."));
    assert_eq!(violation.steps.iter().map(|step| step.line.number).collect::<Vec<_>>(), [9, 17, 18, 19, 22, 24, 25]);
    // The step from line 24 is n1's vote.
    let vote = &violation.steps[5];
    let line_before_vote = run.lines_at(vote.time).nth(1).unwrap();
    assert!(line_before_vote.text.starts_with("server 1: RequestVote"));
    consistory_programs::register();
    let walkthrough = walkthrough(slices::complete(run.open()).unwrap().session.as_ref());
    assert!(
        walkthrough.contains("n1 votes for n2 in term 2.\nn2 becomes the leader of term 2.\n“Leader Completeness”"),
        "{walkthrough}"
    );
}

#[test]
fn the_commit_line_includes_the_entry_that_the_verdict_calls_committed() {
    consistory_programs::register();
    // Node 0 commits entry 2. It then steps down, or restarts and forgets its commit index.
    for end_of_term in ["0 follower term=2", r#"0 start term=1 vote=0 entries=[[1,"a"],1]"#] {
        let commit = "2 term=1 from=1 entries=[1] commit=1; 0 from=2 entries=[1]; 1 from=2 entries=[1]; 0 commit=2";
        let election = "2 candidate term=2 vote=2; 1 term=2 vote=2; 2 leader";
        let logs = read(&[&expand(&format!("{COMMITTED}; {commit}; {end_of_term}; {election}"))]);
        assert!(english(&logs.runs[0].violation().unwrap().text).contains("committed entry 2"));
        let session = slices::complete(logs.runs[0].open()).unwrap().session;
        let viewport = Viewport::new(900.0, 600.0);
        let figure =
            Figure::new(&session.scene(), session.diagram(None).as_deref(), viewport, &Step::default(), &english);
        let lines = figure.items().filter(|item| item.key.starts_with("boundary/")).flat_map(|item| &item.texts);
        let labels: String = lines.map(|line| line.text.as_str()).collect();
        assert_eq!(labels, "← commit index 2");
    }
}

#[test]
fn lines_are_read_after_other_tools_have_encoded_or_wrapped_them() {
    let wrap_lines =
        |wrap: &dyn Fn(&str) -> String| EXAMPLE.lines().map(|line| wrap(line) + "\n").collect::<String>().into_bytes();
    for bytes in [
        // UTF-16 with a byte order mark and Windows line endings.
        format!("\u{FEFF}{}", EXAMPLE.replace('\n', "\r\n")).encode_utf16().flat_map(u16::to_le_bytes).collect(),
        // Invalid UTF-8, and carriage returns as line endings.
        [b"\xFF", EXAMPLE.replace('\n', "\r").as_bytes()].concat(),
        // A prefix, colour codes, and braces before the record.
        wrap_lines(&|line| format!("raft-1 | \x1B[32m2026/01/02 10:00:00 {{main}} {line}\x1B[0m")),
        // The output of `go test -json`.
        wrap_lines(&|line| json!({ "Action": "output", "Output": format!("{line}\n") }).to_string()),
        wrap_lines(&|line| json!({ "level": "info", "msg": line }).to_string()),
    ] {
        let logs = slices::complete(RaftLogs::read(vec![LogFile::new("test.log", bytes).unwrap()])).unwrap();
        assert_eq!(logs.runs[0].violation().unwrap().line.number, 25);
    }
}

#[test]
fn tests_are_kept_apart() {
    // Each test has nine records. `start` is the first record, and `rest` has the other eight.
    let test = expand(COMMITTED);
    let (start, rest) = test.split_once('\n').unwrap();
    let named = |name: &str| test.replace("\"raft\"", &format!("\"run\":\"{name}\",\"raft\""));
    for (text, names) in [
        // `go test`, with the same test twice.
        (format!("=== RUN   TestA\n{test}--- PASS: TestA\n=== RUN   TestA\n{test}"), ["TestA"; 2]),
        (
            // The tester of MIT's 6.5840, which prints a title after the first node has started.
            format!("{start}\nTest (3A): a ...\n{rest}  ... Passed -- 1\n{start}\nTest: b ...\n{rest}"),
            ["Test (3A): a", "Test: b"],
        ),
        // `cargo test`, followed by pytest.
        (format!("test raft::a ... {test}ok\ntest_raft.py::b {test}"), ["raft::a", "b"]),
        // Titles without any line that ends a test. A `start` record comes both before and after the second title.
        (format!("{start}\nTest: a ...\n{rest}{start}\nTest: b ...\n{start}\n{rest}"), ["Test: a", "Test: b"]),
        // No markers, but records that name their test.
        (named("a") + &named("b"), ["a", "b"]),
    ] {
        let logs = read(&[&text]);
        assert_eq!(logs.runs.iter().map(LoggedRun::name).collect::<Vec<_>>(), names);
        assert!(logs.runs.iter().all(|run| run.violation().is_none() && run.records() == 9));
    }
    // Within a named test, all nodes can only have lost their state. A note points to the other explanation.
    assert!(notes(&read(&[&named("a").repeat(2)]).runs[0]).contains("If another test begins"));
}

#[test]
fn lines_from_before_a_restart_are_ignored_once_the_node_has_restarted() {
    let line = |boot, seq, term| format!("{}\n", json!({ "raft": 0, "boot": boot, "seq": seq, "term": term }));
    let first_start = line(1, 0, 1);
    let restart = line(2, 0, 1);
    // This line is from boot 1, but comes after the restart. If it counted, the term would seem to fall from 5 to 2.
    let outdated_in_term_5 = line(1, 1, 5);
    let current_in_term_2 = line(2, 1, 2);
    let logs = read(&[&[first_start, restart, outdated_in_term_5, current_in_term_2].concat()]);
    assert!(logs.runs[0].violation().is_none() && logs.lines.other == 1);
}

#[test]
fn causes_come_first_whatever_the_clocks_say() {
    // Returns the records of one node, with `skew` milliseconds added to their times.
    let file = |node: u32, skew: i64| {
        let records =
            EXAMPLE.lines().filter_map(|line| line.parse::<Value>().ok()).filter(|record| record["raft"] == node);
        let shifted = records.map(|mut record| {
            record["ms"] = json!(record["ms"].as_i64().unwrap() + skew);
            record.to_string() + "\n"
        });
        shifted.collect::<String>()
    };
    let step_texts = |logs: &RaftLogs| {
        logs.runs[0].violation().unwrap().steps.iter().map(|step| english(&step.text)).collect::<Vec<_>>()
    };
    // The clocks are up to an hour apart, and node 1's file is given twice.
    let skewed = read(&[&file(2, 0), &file(0, 3_600_000), &file(1, 5_000), &file(1, 5_000)]);
    assert_eq!(step_texts(&skewed), step_texts(&read(&[EXAMPLE])));
    // After the clocks are adjusted, the violation is within the run's first second.
    assert!(skewed.runs[0].violation().unwrap().time < 1_000_000);
    assert!(notes(&skewed.runs[0]).contains("clocks were adjusted"));
    // If a node's file is missing, a note points that out.
    assert!(notes(&read(&[&file(0, 0), &file(2, 0)]).runs[0]).contains("no lines from n1"));
}

#[test]
fn damaged_lines_are_counted_and_unusable_files_refused() {
    // The example has 25 records and 5 other lines. Add two damaged lines: one with an invalid role, and one that is
    // cut off.
    let logs = read(&[&format!("{{\"raft\":0,\"role\":2}}\n{EXAMPLE}{{\"raft\":1,\"te")]);
    assert_eq!([logs.lines.understood, logs.lines.damaged, logs.lines.other], [25, 2, 5]);
    assert!(notes(&logs.runs[0]).contains("0.log:1: its “role” must be like \"follower\""));
    let gzip_header = b"\x1F\x8B\x08";
    let too_many_nodes: Vec<String> = (0..26).map(|node| json!({ "raft": node }).to_string()).collect();
    for (bytes, expected) in
        [(&b"hello"[..], "No line has"), (gzip_header, "Unpack it"), (too_many_nodes.join("\n").as_bytes(), "25 nodes")]
    {
        let refusal = LogFile::new("a", bytes.into())
            .and_then(|file| slices::complete(RaftLogs::read(vec![file])))
            .err()
            .unwrap();
        assert!(english(&refusal.text).contains(expected), "{expected}");
    }
}

#[test]
fn extreme_values_open_without_a_panic() {
    consistory_programs::register();
    let records: Vec<Value> = EXAMPLE.lines().filter_map(|line| line.parse().ok()).collect();
    let big = i32::MAX;
    let values = [
        json!(-1),
        json!(0),
        json!(1_000),
        json!(big),
        json!(u32::MAX),
        json!(u64::MAX),
        json!(7e13),
        json!(null),
        json!("é"),
        json!([big, big]),
        json!([]),
    ];
    for field in ["raft", "members", "seq", "ms", "term", "vote", "from", "entries", "commit", "snapshot"] {
        // Put each value into every second record, and then into every seventh.
        for (value, period) in values.iter().flat_map(|value| [(value, 2), (value, 7)]) {
            let mut changed = records.clone();
            changed.iter_mut().step_by(period).for_each(|record| record[field] = value.clone());
            let logs = read(&[&changed.iter().map(|record| record.to_string() + "\n").collect::<String>()]);
            assert!(slices::complete(logs.runs[0].open()).unwrap().session.diagram(None).is_some(), "{field}: {value}");
        }
    }
}

#[test]
fn repeated_and_joined_lines_change_no_verdict() {
    let test = expand(COMMITTED).replace("\"raft\"", "\"boot\":1,\"raft\"");
    // Every line occurs twice, with the same `boot` and sequence number.
    assert!(read(&[&test.repeat(2)]).runs[0].violation().is_none());
    // The line breaks between records are missing.
    assert!(read(&[&EXAMPLE.replace("}\n{", "}{")]).runs[0].violation().is_some());
}

#[test]
fn files_that_ran_a_test_a_different_number_of_times_are_not_joined() {
    let test = |record| format!("=== RUN TestA\n{}", expand(record));
    let file_with_two_runs = test("0 leader term=1") + &test("0 follower term=1");
    let file_with_one_run = test("1 leader term=1");
    // If the files were joined, term 1 would have two leaders.
    let logs = read(&[&file_with_two_runs, &file_with_one_run]);
    assert!(logs.runs.iter().all(|run| run.violation().is_none()));
}
