//! Tests the Raft state that scripts and processes report: how it is checked, and how it appears in failures and in
//! walkthroughs, which are the generated narrations of runs.

use crate::{assert_verdict, complete, english, options, run, solution, verdict};
use consistory_kernel::ProcessId;
use consistory_programs::{Bridge, Figures, Inspection, Output, WORDS, replay};
use consistory_session::Session;
use consistory_session::narration::steps_until;
use consistory_session::scenario::slices;
use consistory_session::words::{Language, sentence_with};

const CLUSTER: &str = "workload=lin-kv node-count=3 time-limit=2 availability=0";

/// Returns the sentences of the walkthrough up to the session's current time, one per line.
pub(crate) fn walkthrough(session: &dyn Session) -> String {
    let run = session.as_run().unwrap();
    let sentence = |text| sentence_with(Language::English, &[WORDS], &text, &|id| run.names().name(id));
    steps_until(run, run.now()).iter().map(|step| sentence(step.text()) + "\n").collect()
}

/// Returns the Raft solution with the JavaScript `call` appended. The solution's own call `node.reportRaft(…)` is
/// replaced by `void (…)`, which does nothing.
fn reporting(call: &str) -> String {
    solution("raft").replace("node.reportRaft(", "void (") + call
}

#[test]
fn a_violation_names_the_faulty_handler_and_the_steps_that_led_to_it() {
    // The faulty leader takes any acknowledgement to mean that the follower has its whole log.
    let source = solution("raft").replace("Math.max(matchIndex[src], index)", "log.length");
    let test = complete(&source, &[options(&format!("{CLUSTER} rate=100 time-limit=1"))]);
    let trial = test.failed().unwrap();
    let failure = trial.failure.as_ref().unwrap();
    assert_eq!(failure.anomaly, Some("majority-commit"));
    let blamed_line = source.lines().nth(failure.line.unwrap() as usize - 1).unwrap();
    assert!(blamed_line.starts_with("onRaft(\"append_entries_ok\""));
    let step_texts: Vec<String> = trial.explanation().raft_steps.iter().map(|step| english(&step.text)).collect();
    let parts = ["becomes the leader of term 1, on request_vote_ok", "appends entry", "commits up to entry"];
    assert!(
        step_texts.len() == 3 && step_texts.iter().zip(parts).all(|(step, part)| step.contains(part)),
        "{step_texts:#?}"
    );

    consistory_programs::register();
    let session = slices::complete(trial.open()).unwrap().session;
    assert!(walkthrough(session.as_ref()).contains("“Commit by a majority” violated"));
    assert!(session.diagram(None).unwrap().recent_alert().is_some());
}

#[test]
fn a_correct_run_has_a_walkthrough() {
    let sentences = walkthrough(run(&solution("raft"), CLUSTER, 1_000).as_ref());
    for part in ["becomes a candidate in term 1", "votes for", "becomes the leader of term 1", "commits up to entry 2"]
    {
        assert!(sentences.contains(part), "{part}: {sentences}");
    }
    // Many requests must not make the walkthrough long.
    let under_load = walkthrough(run(&solution("raft"), &format!("{CLUSTER} rate=40"), 2_000).as_ref());
    assert!(under_load.lines().count() < 35, "{under_load}");
}

#[test]
fn missing_fields_are_said_to_be_unchecked() {
    let unchecked = |source: &str| {
        let test = complete(source, &[options(CLUSTER)]);
        assert_eq!(verdict(&test), "passed");
        Figures::unchecked_raft_rules(test.figures()).iter().map(english).collect::<String>()
    };
    assert_eq!(unchecked(&solution("raft")), "");
    let partial = unchecked(&reporting("node.reportRaft(() => ({ role, term: currentTerm }));"));
    assert!(
        partial.contains("entries: Leader Append-Only, Log Matching") && partial.contains("vote: One vote"),
        "{partial}"
    );
    // `node.peers` does not include the node itself, so each node reports a different list of members.
    let differing_members =
        solution("raft").replace("commit: commitIndex }));", "commit: commitIndex, members: node.peers }));");
    assert!(unchecked(&differing_members).contains("voting members change"));
}

#[test]
fn an_invalid_state_names_its_field() {
    for (argument, expected) in [
        ("{ role }", "call it once, with a function"),
        ("() => {}", "must return an object"),
        ("() => ({ role: 2 })", "“role”"),
        ("() => ({ vote: 'n7' })", "“vote”"),
        ("() => ({ log: [{ term: 1 }, { command: 1 }] })", "“log”"),
        ("() => ({ commit: NaN })", "“commit”"),
    ] {
        assert_verdict(&reporting(&format!("node.reportRaft({argument});")), CLUSTER, expected);
    }
}

#[test]
fn a_placeholder_and_copied_entries_are_understood() {
    // The reported log begins with a placeholder at index 0, and consists of fresh copies of the entries each time.
    let log = "[{ term: 0 }, ...log.map((entry) => ({ ...entry }))]";
    let source =
        reporting(&format!("node.reportRaft(() => ({{ role, term: currentTerm, log: {log}, commit: commitIndex }}));"));
    assert_verdict(&source, &format!("{CLUSTER} nemesis=partition,kill time-limit=4"), "passed");
}

#[test]
fn a_wrong_or_partial_state_in_node_show_does_not_fail_a_correct_program() {
    // Returns a correct Raft that passes `fields` to `node.show` every 20 ms.
    let showing =
        |fields: &str| reporting(&format!("setInterval(() => node.show({{ {fields}, committed: commitIndex }}), 20);"));
    assert_verdict(&showing("role: 'leader', term: 1, log"), CLUSTER, "passed");
    let is_shown_as_raft = |log: &str| {
        let session = run(&showing(&format!("role, term: currentTerm, log: {log}")), CLUSTER, 2_000);
        Inspection::of(session.as_ref()).unwrap().is_raft()
    };
    assert!(is_shown_as_raft("log"));
    // A program that shows only the end of its log is not drawn as Raft.
    assert!(!is_shown_as_raft("log.slice(-3)"));
    assert!(!is_shown_as_raft("log.slice(commitIndex)"));
}

#[test]
fn the_records_of_processes_are_checked_and_recorded() {
    let mut bridge = Bridge::new(&options(CLUSTER));
    bridge.advance(0);
    // Both nodes claim to lead term 1. Their lines are long, to test that records are not cut off like ordinary logs.
    let entries_with_commands = r#"[1,"a long command"],"#.repeat(200);
    let entry_with_only_a_term = "1";
    let entries = entries_with_commands + entry_with_only_a_term;
    for node in 0..2 {
        let line =
            format!(r#"INFO {{"raft":"n{node}","seq":0,"from":1,"entries":[{entries}],"role":"leader","term":1}}"#);
        bridge.receive(10, ProcessId(node), Output::Stderr(line));
    }
    let (trial, recording) = crate::judge_and_record(bridge);
    let replayed = slices::complete(replay(recording.as_bytes())).unwrap();
    for trial in [&trial, &replayed] {
        assert!(english(&trial.failure.as_ref().unwrap().text).ends_with("n0 and n1 both lead term 1."));
    }
    consistory_programs::register();
    assert!(
        walkthrough(slices::complete(replayed.open()).unwrap().session.as_ref())
            .contains("n1 becomes the leader of term 1")
    );
}

#[test]
fn an_invalid_record_of_a_process_is_not_skipped() {
    let mut bridge = Bridge::new(&options(CLUSTER));
    bridge.advance(0);
    bridge.receive(10, ProcessId(0), Output::Stderr(r#"{"raft":"n0","role":"boss","term":1}"#.to_owned()));
    let failure = english(&crate::judge_and_record(bridge).0.failure.unwrap().text);
    assert!(failure.contains("The field “role” of a printed Raft record must be like"), "{failure}");
}
