//! Tests the clients of the workload `kafka`, and each of its anomalies.
//!
//! The programs are variations of the starter, the example program that users begin with. In its handler of polls,
//! `pairs` holds a key's log as `[offset, message]` pairs, and `offsets[key]` is the requested offset.

use crate::{complete, english, logs, options, run, script, seek, solution, verdict};
use consistory_kernel::ProcessId;
use consistory_programs::{Address, Challenge, Inspection, Workload};
use consistory_session::scenario::slices;
use consistory_session::words::Language;
use consistory_session::{Command, EditCommand, Session};

const SETTINGS: &str = "workload=kafka node-count=1 concurrency=2 rate=100 key-count=2 max-writes-per-key=6";
/// The starter's code that appends a message and yields its offset.
const APPEND: &str = "(logs[key] ??= []).push(msg) - 1";
/// The starter's code that selects the messages for a poll.
const SLICE: &str = "pairs.slice(offsets[key])";

/// Returns the starter, which is correct for one node, with some of its code replaced.
fn changed(replacements: &[(&str, &str)]) -> String {
    replacements.iter().fold(Workload::Kafka.starter(Language::English), |source, (code, replacement)| {
        assert!(source.contains(code), "{code}");
        source.replace(code, replacement)
    })
}

#[test]
fn sparse_offsets_and_incomplete_or_refused_polls_are_allowed() {
    // Makes polls use the offsets 5, 15, 25 and so on.
    let sparse = "pairs.map(([at, msg]) => [10 * at + 5, msg]).filter(([at]) => at >= offsets[key])";
    // Refuses every other poll, by toggling a global flag.
    let refusal =
        r#"(globalThis.refuses = !globalThis.refuses) ? { type: "error", code: 11 } : { type: "poll_ok", msgs }"#;
    // Returns nothing for a key until 500 ms after the key's first poll.
    let delayed = "(() => {
        globalThis.firstPollTimes ??= {};
        firstPollTimes[key] ??= Date.now();
        return Date.now() > firstPollTimes[key] + 500 ? pairs.slice(offsets[key]) : [];
    })()";
    for replacements in [
        // The second replacement puts the same sparse offsets into the responses to sends.
        &[(SLICE, sparse), ("offset }", "offset: 10 * offset + 5 }")][..],
        // Returns one message per poll.
        &[(SLICE, "pairs.slice(offsets[key], offsets[key] + 1)")],
        // Returns `null` for the first five seconds.
        &[(SLICE, "performance.now() < 5000 ? null : pairs.slice(offsets[key])")],
        &[(SLICE, delayed)],
        // Lists `null` as a committed offset, and a key that was not requested.
        &[("offsets: committed", "offsets: { 0: null, other: 1 }")],
        &[(r#"{ type: "poll_ok", msgs }"#, refusal)],
    ] {
        assert_eq!(verdict(&complete(&changed(replacements), &[options(SETTINGS)])), "passed", "{replacements:?}");
    }
}

#[test]
fn a_node_may_refuse_to_poll_a_key_without_messages() {
    // Refuses all sends to key 0, so that key stays empty. Also refuses every poll that asks for key 0 from offset 0.
    // Error 20 means that the key does not exist.
    let refusal = "(request) => {
        if (request.body.key === '0' || request.body.offsets?.[0] === 0) return node.reply(request, { type: 'error', code: 20 });";
    assert_eq!(verdict(&complete(&changed(&[("(request) => {", refusal)]), &[options(SETTINGS)])), "passed");
}

#[test]
fn each_anomaly_is_named_with_its_operations() {
    // Each case has an anomaly's name, the number of operations that its report lists, and the change to the starter
    // that causes it. Anomalies whose names begin with `int-` (internal) occur within a single poll.
    for (anomaly, operations, code, replacement) in [
        // Gives every message the offset 0.
        ("inconsistent-offsets", 2, APPEND, "0"),
        // Appends each message twice, and responds with the offset of the first copy.
        ("duplicate", 2, "push(msg) - 1", "push(msg, msg) - 2"),
        // Gives later messages lower offsets.
        ("nonmonotonic-send", 2, APPEND, "100 - msg"),
        // Starts one message too late, except in a poll from offset 0.
        ("poll-skip", 2, SLICE, "pairs.slice(offsets[key] === 0 ? 0 : offsets[key] + 1)"),
        // Leaves out the second message of each poll.
        ("int-poll-skip", 2, SLICE, "pairs.slice(offsets[key]).toSpliced(1, 1)"),
        // Always returns the whole log.
        ("nonmonotonic-poll", 1, SLICE, "pairs"),
        // Returns the messages in reverse order.
        ("int-nonmonotonic-poll", 1, SLICE, "pairs.slice(offsets[key]).reverse()"),
        // Reports a send as failed, but keeps its message.
        ("G1a", 2, r#"type: "send_ok""#, r#"type: "error", code: 11"#),
        // Returns a message that nobody has sent.
        ("garbage-read", 1, SLICE, "[[99, 99]]"),
        // Never returns the message at offset 0.
        ("lost-write", 2, SLICE, "pairs.slice(Math.max(offsets[key], 1))"),
        // Never returns the messages of key 12. That key comes into use because each key is replaced after six writes.
        ("unseen", 2, SLICE, "key === '12' ? [] : pairs.slice(offsets[key])"),
    ] {
        let test = complete(&changed(&[(code, replacement)]), &[options(SETTINGS)]);
        let trial = test.failed().expect(anomaly);
        let failure = trial.failure.as_ref().unwrap();
        let listed = failure.details.iter().filter(|line| line.key.starts_with("program.call")).count();
        assert_eq!((failure.anomaly, listed), (Some(anomaly), operations), "{}", verdict(&test));
        let shown =
            Inspection::of(slices::complete(trial.open()).unwrap().session.as_ref()).unwrap().failure().unwrap();
        assert_eq!(english(&shown.text), verdict(&test));
    }
}

#[test]
fn invented_offsets_fail_except_in_an_earlier_link_or_stage() {
    let source =
        changed(&[("offsets: committed", "offsets: Object.fromEntries(request.body.keys.map((key) => [key, 99]))")]);
    let test = complete(&source, &[options(SETTINGS)]);
    assert!(verdict(&test).contains("anomaly uncommitted-offset"), "{}", verdict(&test));

    let link = Address::of_run(run(&source, SETTINGS, 1).as_ref()).unwrap().to_string();
    let Ok(Address::Shared { options, .. }) = Address::parse(&link.replace("version=5", "version=4")) else { panic!() };
    let mut earlier = slices::complete(script(&source).open(&options)).unwrap().session;
    seek(earlier.as_mut(), 3_000);
    assert_eq!(Inspection::of(earlier.as_ref()).unwrap().failure(), None);

    let source = solution("log").replace("offsets: committed", "offsets: { 0: 99, 1: 99, 2: 99 }");
    assert_eq!(verdict(&complete(&source, &Challenge::find("log").unwrap().stages()[..1])), "passed");
}

#[test]
fn a_skip_is_found_when_the_skipped_offset_is_assigned_later() {
    let source = changed(&[
        // The messages 0, 1 and 2 get the offsets 0, 2 and 1. The starter's line becomes two statements:
        // `const offset = [0, 2, 1][msg]; (logs[key] ??= [])[offset] = msg;`
        (APPEND, "[0, 2, 1][msg]; (logs[key] ??= [])[offset] = msg"),
        // Polls skip the hole at offset 1.
        (SLICE, "pairs.filter(([, msg]) => msg !== undefined)"),
    ]);
    let session = request(&source, &["send 7 0", "send 7 1", "poll 7", "send 7 2"]);
    let text = english(&Inspection::of(session.as_ref()).unwrap().failure().unwrap().text);
    assert!(text.ends_with("at offset 0 and then at 2, skipping message 2 at offset 1."), "{text}");
}

#[test]
fn a_slow_node_gets_enough_sends_per_key_to_reveal_a_reused_offset() {
    // Each request takes 100 ms, and the sixth message of a key gets the offset of the first.
    let slow = "async (request) => { await new Promise((resolve) => setTimeout(resolve, 100));";
    let source = changed(&[("(request) => {", slow), ("offset }", "offset: offset % 5 }")]);
    let verdict = verdict(&complete(&source, &[options(&format!("{SETTINGS} rate=1000"))]));
    assert!(verdict.contains("has two messages, 1 and 6"), "{verdict}");
}

#[test]
fn a_poll_of_many_keys_is_quoted_only_for_the_key_with_the_anomaly() {
    // The poll of key 4 returns the message 9, which nobody has sent.
    let session = request(&changed(&[(SLICE, "key === '4' ? [[0, 9]] : pairs")]), &["send 1 5", "poll 1 2 3 4"]);
    let poll = english(&Inspection::of(session.as_ref()).unwrap().failure().unwrap().details[0]);
    assert!(poll.ends_with(r#"poll({"4":0}) → {"4":[[0,9]]}"#), "{poll}");
}

/// Sends one client's operations, one after another. `send 7 0` sends the message 0 to key 7, and `poll 7` polls key 7.
fn request(source: &str, operations: &[&str]) -> Box<dyn Session> {
    let start_ms = 1;
    let mut session = run(source, "workload=kafka node-count=1 rate=0", start_ms);
    for operation in operations {
        // The only node has the id 0, and the clients follow it.
        let client = ProcessId(1);
        session
            .apply(Command::Edit(EditCommand::Invoke { client, operation: (*operation).to_owned(), target: None }))
            .unwrap();
    }
    let end_ms = 100;
    seek(session.as_mut(), end_ms);
    session
}

#[test]
fn a_client_commits_what_it_has_polled_and_continues_there() {
    let source =
        changed(&[("(request) => {", "(request) => { console.log(request.body.type, request.body.offsets ?? '');")]);
    let session = request(&source, &["send 7 5", "send 7 5", "poll 7", "poll 7", "list_committed_offsets 8", "poll 7"]);
    // The first poll gets the messages at the offsets 0 and 1, and the client commits offset 1.
    let poll_from_start = [r#"poll {"7":0}"#, r#"commit_offsets {"7":1}"#];
    let continued_poll_and_listing = [r#"poll {"7":2}"#, "list_committed_offsets "];
    // Listing the offsets of key 8 assigns the client that key instead of key 7. So the client forgets its position,
    // and its last poll of key 7 starts from offset 0 again.
    let expected = [poll_from_start, continued_poll_and_listing, poll_from_start].concat();
    let send_count = 2;
    assert_eq!(logs(session.as_ref())[send_count..], expected);
    assert_eq!(Inspection::of(session.as_ref()).unwrap().failure(), None);
}

#[test]
fn the_final_polls_continue_until_the_acknowledged_messages_appear() {
    let with_messages_hidden_for = |seconds: u32| {
        let milliseconds = seconds * 1_000;
        let slice = format!("performance.now() < {milliseconds} ? [] : {SLICE}");
        complete(&changed(&[(SLICE, &slice)]), &[options(&format!("{SETTINGS} time-limit=1 recovery-time=1"))])
    };
    // The final polls begin after about two seconds, and are repeated for ten more.
    assert_eq!(verdict(&with_messages_hidden_for(12)), "passed");
    assert!(verdict(&with_messages_hidden_for(14)).contains("anomaly unseen"));
}

#[test]
fn an_interactive_run_also_repeats_the_final_polls() {
    let source = changed(&[(SLICE, &format!("performance.now() < 5000 ? [] : {SLICE}"))]);
    // The messages appear after five seconds. There is no failure while the polls are still repeated, nor afterwards.
    for milliseconds in [4_000, 20_000] {
        let session = run(&source, &format!("{SETTINGS} time-limit=1 recovery-time=1"), milliseconds);
        assert_eq!(Inspection::of(session.as_ref()).unwrap().failure(), None);
    }
}
