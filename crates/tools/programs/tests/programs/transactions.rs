//! Tests the transactional workloads: the names of consistency models, the report of each kind of failure, and the
//! final reads.

use crate::{assert_verdict, complete, english, options, solution, verdict};
use consistory_programs::{Inspection, Options, Workload};
use consistory_session::scenario::slices;
use consistory_session::words::Language;

const REGISTERS: &str = "workload=txn-rw-register rate=40 key-count=3";
const LISTS: &str = "workload=txn-list-append rate=40 key-count=3";

/// Returns a program whose nodes never replicate.
fn unreplicated(workload: Workload) -> String {
    workload.starter(Language::English)
}

/// Asserts that a program fails with these parts in its report, that the failing run is reduced to fewer than eight
/// requests and faults, and that replaying it gives the same failure.
#[track_caller]
fn assert_report(source: &str, settings: &str, parts: &[&str]) {
    consistory_programs::register();
    let test = complete(source, &[options(settings)]);
    let trial = test.failed().expect("the program fails");
    let failure = trial.failure.as_ref().unwrap();
    let report = [&failure.text].into_iter().chain(&failure.details).map(english).collect::<Vec<_>>().join("\n");
    assert!(parts.iter().all(|part| report.contains(part)), "{report}");
    // A report mentions Maelstrom if Maelstrom lacks the failed check. That must happen only where a test expects it.
    let should_mention_maelstrom = parts.concat().contains("Maelstrom");
    assert_eq!(report.contains("Maelstrom"), should_mention_maelstrom, "{report}");
    assert!((1..8).contains(&trial.story().len()), "{report}");
    let session = slices::complete(trial.open()).unwrap().session;
    assert_eq!(english(&Inspection::of(session.as_ref()).unwrap().failure().unwrap().text), verdict(&test));
}

#[test]
fn consistency_models_are_named_as_in_the_elle_checker() {
    let parse = |names| Options::parse([("consistency-models", names)]);
    assert!(parse("strong-serializable , PL-2.99,read-atomic").is_ok());
    let refusal = english(&parse("read-committed,prefix").unwrap_err().text);
    assert!(refusal.contains("“prefix”") && refusal.contains("snapshot-isolation"), "{refusal}");
}

#[test]
fn a_single_node_is_strictly_serializable() {
    let single_node = "node-count=1 concurrency=4 final-reads=on";
    assert_verdict(&unreplicated(Workload::TxnRwRegister), &format!("{REGISTERS} {single_node}"), "passed");
    assert_verdict(&unreplicated(Workload::TxnListAppend), &format!("{LISTS} {single_node}"), "passed");
}

#[test]
fn a_cycle_is_listed_edge_by_edge() {
    let first_edge = "T1 must precede T2: T1 had ended before T2 began.";
    let start_of_second_edge = "T2 must precede T1: T2 did not see";
    let parts = ["G-single-realtime, stale read", first_edge, start_of_second_edge, "to key"];
    assert_report(&unreplicated(Workload::TxnRwRegister), REGISTERS, &parts);
    // One client alternates between the nodes.
    let settings = format!("{REGISTERS} concurrency=1 roaming=on consistency-models=strong-session-serializable");
    assert_report(&unreplicated(Workload::TxnRwRegister), &settings, &["G-single-process", first_edge]);
    // The report has a sentence such as "T3 read the 1 that T1 appended to key 0, without the 2 that T2 appended".
    let settings = format!("{LISTS} consistency-models=strong-read-uncommitted");
    assert_report(&unreplicated(Workload::TxnListAppend), &settings, &["G0", "without the"]);
}

#[test]
fn an_aborted_writer_is_listed() {
    // This program reports every transaction of two accesses as aborted (error 30), but still applies it.
    let source = unreplicated(Workload::TxnListAppend)
        .replace("reply(request, {", "reply(request, txn.length === 2 ? { type: 'error', code: 30 } : {");
    let settings = |model| format!("{LISTS} node-count=1 consistency-models={model}");
    // The line of T1 ends with "failed", and the line of T2 follows.
    assert_report(&source, &settings("read-committed"), &["G1a", ") failed\nT2", "although T1 was aborted"]);
    assert_verdict(&source, &settings("read-uncommitted"), "passed");
    // Error 13, `crash`, leaves the outcome unknown, so other transactions may see the write.
    let with_error_13 = source.replace("30", "13");
    assert_verdict(&with_error_13, &settings("strict-serializable"), "passed");
}

#[test]
fn a_check_that_maelstrom_lacks_says_so() {
    // This program returns 0 for a key that was never written.
    let source = unreplicated(Workload::TxnRwRegister).replace("?? null", "?? 0");
    let settings = format!("{REGISTERS} consistency-models=read-uncommitted");
    assert_report(&source, &settings, &["garbage-read", "T1 read 0 in key", "Maelstrom"]);
}

#[test]
fn only_final_reads_require_replication() {
    let settings = format!("{REGISTERS} consistency-models=read-committed");
    assert_verdict(&unreplicated(Workload::TxnRwRegister), &settings, "passed");
    let settings = format!("{settings} final-reads=on");
    assert_report(&unreplicated(Workload::TxnRwRegister), &settings, &["final read"]);
    // This program stops responding after five seconds, which is before the final reads.
    let falls_silent =
        solution("transactions").replace("const time", "if (performance.now() > 5000) return; const time");
    assert_verdict(&falls_silent, &settings, "had time to recover");
    // This program loses all its data after five seconds. In the settings, `LISTS` overrides the earlier workload.
    let forgetful = unreplicated(Workload::TxnListAppend) + "setTimeout(() => lists.clear(), 5000);";
    assert_report(&forgetful, &format!("{settings} {LISTS} node-count=1"), &["lost-write"]);
}
