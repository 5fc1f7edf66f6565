//! Tests the import of etcd's server logs in their various formats. `cargo xtask etcd` tests the logs of a real
//! cluster.
//!
//! The members with the ids a1, b2 and c3 are shown as n1, n2 and n3.

use crate::english;
use crate::raft_logs::{notes, read};
use consistory_kernel::MS;
use consistory_programs::RaftLogs;
use consistory_session::scenario::slices;
use serde_json::json;

/// The log of the member b2, which takes over when the leader a1 fails. Each line has its time, in seconds after 10:00
/// UTC, and its message.
const SUCCESSOR: &[(&str, &str)] = &[
    ("01.000", "b2 became follower at term 12"),
    ("01.000", "b2 [logterm: 1, index: 3, vote: 0] cast MsgVote for a1 [logterm: 1, index: 3] at term 12"),
    ("01.002", "raft.node: b2 elected leader a1 at term 12"),
    ("05.000", "lost the TCP streaming connection with peer a1 (stream Message reader)"),
    ("06.200", "b2 became pre-candidate at term 12"),
    ("06.201", "b2 received MsgPreVoteResp from c3 at term 12"),
    ("06.201", "b2 became candidate at term 13"),
    ("06.250", "b2 received MsgVoteResp from c3 at term 13"),
    ("06.250", "b2 became leader at term 13"),
];
/// The log of the member c3, which votes for b2.
const VOTER: &[(&str, &str)] = &[
    ("06.200", "c3 [logterm: 12, index: 4, vote: 0] cast MsgPreVote for b2 [logterm: 12, index: 4] at term 12"),
    ("06.250", "c3 became follower at term 13"),
    ("06.250", "c3 [logterm: 12, index: 4, vote: 0] voted for b2 [logterm: 12, index: 4] at term 13"),
    ("06.251", "raft.node: c3 changed leader from a1 to b2 at term 13"),
];
/// The descriptions of the two elections in those logs.
const LEADERS: [&str; 2] = [
    "n1 leads term 12, with the votes of n1, n2.",
    "n2 leads term 13, with the votes of n2, n3. Before that, n2 had no leader for at least 1.25s.",
];

/// Formats a log line, given its time in seconds after 10:00 UTC and its message.
type Format = fn(&str, &str) -> String;

/// The JSON format of the logging library zap, in a time zone eight hours ahead of UTC.
fn zap(second: &str, message: &str) -> String {
    format!("{{\"level\":\"info\",\"ts\":\"2026-03-04T18:00:{second}+0800\",\"msg\":\"{message}\"}}\n")
}

/// The plain format of older etcd versions. Its times have microseconds, hence the three extra zeros.
fn plain(second: &str, message: &str) -> String {
    format!("2026-03-04 10:00:{second}000 I | raft: {message}\n")
}

/// journalctl's JSON format, whose times are microseconds since 1970.
fn journal_json(second: &str, message: &str) -> String {
    // 2026-03-04 10:00:00 UTC, in seconds since 1970.
    const TEN_O_CLOCK: u64 = 1_772_618_400;
    let milliseconds: u64 = second.replace('.', "").parse().unwrap();
    let time = TEN_O_CLOCK * 1_000_000 + milliseconds * 1_000;
    json!({ "__REALTIME_TIMESTAMP": time.to_string(), "MESSAGE": message }).to_string() + "\n"
}

fn log(lines: &[(&str, &str)], format: Format) -> String {
    lines.iter().map(|(second, message)| format(second, message)).collect()
}

/// Returns the description of each leader's election. Also asserts that the logs form one run without a violation.
fn leaders(logs: &RaftLogs) -> Vec<String> {
    let [run] = &logs.runs[..] else { panic!("there are several runs") };
    assert!(run.violation().is_none() && notes(run).contains("no log entries"));
    run.tenures().iter().map(|tenure| english(&tenure.text(run.names()))).collect()
}

#[test]
fn every_format_gives_the_same_leaders() {
    let formats: [Format; 7] = [
        zap,
        plain,
        // All entries pasted into one line.
        |second, message| zap(second, message).replace('\n', " "),
        // journalctl's prefix before zap's JSON.
        |second, message| format!("Mar 04 18:00:{} host etcd[71]: {}", &second[..2], zap(second, message)),
        // journalctl's prefix before a bare message, with Windows line endings.
        |second, message| format!("Mar  4 10:00:{second}000 host etcd[71]: {message}\r\n"),
        // Docker's JSON log.
        |second, message| json!({ "log": zap(second, message), "stream": "stderr" }).to_string() + "\n",
        journal_json,
    ];
    for format in formats {
        let logs = read(&[&log(VOTER, format), &log(SUCCESSOR, format)]);
        assert_eq!(leaders(&logs), LEADERS, "{}", log(VOTER, format));
        assert!(logs.runs[0].tenures()[1].clock.as_ref().unwrap().ends_with("10:00:06.250"));
    }
}

#[test]
fn one_members_log_also_reveals_what_the_other_members_did() {
    let logs = read(&[&log(SUCCESSOR, zap)]);
    assert_eq!(leaders(&logs), LEADERS);
    assert!(notes(&logs.runs[0]).contains("no lines from n1, n3"));
    consistory_programs::register();
    let mut session = slices::complete(logs.runs[0].open()).unwrap().session;
    let after_last_line_ms = 9_000;
    crate::seek(session.as_mut(), after_last_line_ms);
    let walkthrough = crate::raft_state::walkthrough(session.as_ref());
    assert!(walkthrough.contains("n2 loses its connection to the leader n1"), "{walkthrough}");
}

#[test]
fn rotated_overlapping_and_reversed_files_are_put_in_order() {
    let earlier_file = log(&SUCCESSOR[..7], zap);
    let overlapping_later_file = log(&SUCCESSOR[4..], zap);
    assert_eq!(leaders(&read(&[&overlapping_later_file, &earlier_file])), LEADERS);
    let reversed_file: String = log(SUCCESSOR, plain).split_inclusive('\n').rev().collect();
    assert_eq!(leaders(&read(&[&reversed_file])), LEADERS);
}

#[test]
fn a_vote_precedes_its_receipt_within_a_millisecond() {
    // c3 votes at the same logged time at which b2 receives the vote and wins. Nine unrelated lines are put before c3's
    // log, so that sorting by line number would put the vote last.
    let padded_voter_log = "other\n".repeat(9) + &log(VOTER, zap);
    let second_election = &SUCCESSOR[6..];
    let logs = read(&[&log(second_election, zap), &padded_voter_log]);
    let run = &logs.runs[0];
    let elected_at = run.tenures()[0].time;
    let line_before_election = run.lines_at(elected_at - 1).next().unwrap();
    assert!(line_before_election.text.contains("voted for b2"));
}

#[test]
fn two_leaders_are_reported_unless_a_line_is_truncated_or_a_new_cluster_starts() {
    let read_with_appended = |messages: &[&str]| {
        let appended: String = messages.iter().map(|message| plain("09.000", message)).collect();
        read(&[&(log(SUCCESSOR, plain) + &appended)])
    };
    assert_eq!(
        read_with_appended(&["c3 became leader at term 13"]).runs[0].violation().unwrap().rule,
        "election-safety"
    );
    // The second appended line has lost its final digit: its term is really 120.
    let cut = read_with_appended(&["b2 became candidate at term 120", "b2 became leader at term 12"]);
    assert!(cut.runs[0].violation().is_none() && cut.lines.damaged == 1);
    // The first appended line has lost its final digit. The second line reveals that the term is really 131.
    let first_cut = read_with_appended(&["c3 became leader at term 13", "c3 became follower at term 131"]);
    assert!(first_cut.runs[0].violation().is_none());
    // Term 0 marks the start of a new cluster, which is a run of its own.
    let again = read_with_appended(&["b2 became follower at term 0", "b2 became leader at term 12"]);
    assert!(again.runs.len() == 2 && again.runs.iter().all(|run| run.violation().is_none()));
}

#[test]
fn logs_of_several_days_fit_a_run() {
    // The first three lines are three days older than the others. The run must still last less than 20 seconds.
    let logs = read(&[&(log(&SUCCESSOR[..3], plain).replace("03-04", "03-01") + &log(&SUCCESSOR[3..], plain))]);
    assert_eq!(leaders(&logs), LEADERS);
    assert!(logs.runs[0].tenures()[1].time < 20_000 * MS && notes(&logs.runs[0]).contains("shortens each pause"));
}
