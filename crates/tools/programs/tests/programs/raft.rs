//! Tests the Raft challenge, in which a user fills in a skeleton program goal by goal. Its test consists of stages, and
//! the last stages use scripted faults.

use crate::{complete, english, options, pairs, script, seek, solution, verdict};
use consistory_programs::{Address, Challenge, Inspection, Options, Test};
use consistory_sampling as sampling;
use consistory_session::scenario::slices;
use consistory_session::words::Language;
use std::cell::Cell;

/// The number of the goal that completes the skeleton.
const LAST_GOAL: usize = 5;

// The indices of the stages with scripted faults.
const TWO_CANDIDATES: usize = 5;
const VOTER_RESTART: usize = 6;
const LATE_APPEND: usize = 7;
const FIGURE_8: usize = 8;
const SECOND_TERM: usize = 12;
const SHORTER_LOG: usize = 13;
const SPLIT_VOTE: usize = 14;
const CATCH_UP: usize = 15;

fn raft() -> &'static Challenge {
    Challenge::find("raft").unwrap()
}

/// Returns the skeleton, filled in up to and including the goal with this number, counted from 1.
///
/// `raft-goals.txt` lists the changes. Each begins with a line `@ GOAL TEXT`, and the following lines replace `TEXT` in
/// the skeleton. Within them, `$0` stands for `TEXT` itself.
fn filled_in(goal: usize) -> String {
    // The skeleton's unfinished handlers log every message. Remove that logging.
    let mut source = raft().starter(Language::English).replace("console.log(src, body);", "");
    for change in include_str!("../solutions/raft-goals.txt").split("\n@ ").skip(1) {
        let (header, replacement) = change.split_once('\n').unwrap();
        let (number, text) = header.split_once(' ').unwrap();
        if number.parse::<usize>().unwrap() <= goal {
            assert_eq!(source.matches(text).count(), 1, "{text}");
            source = source.replace(text, &replacement.trim_end().replace("$0", text));
        }
    }
    source
}

/// Advances a test until it ends or a run fails. It stops before the search for a smaller failing run, to save time.
fn until_failure(mut test: Test) -> Test {
    // `advance` works until its callback returns `true`. This callback returns `false` and `true` in turn, so each call
    // of `advance` makes exactly one step.
    let should_stop = Cell::new(false);
    let alternate = || {
        let stops_now = should_stop.get();
        should_stop.set(!stops_now);
        stops_now
    };
    while test.failed().is_none() {
        let has_ended = test.advance(&alternate);
        if has_ended {
            break;
        }
    }
    test
}

/// Returns the numbers of the goals that a program meets, counted from 1.
fn goals_met(source: &str, stages: &[Options]) -> Vec<usize> {
    let test = until_failure(raft().test_by_goals(&script(source), stages));
    (1..).zip(raft().goals()).filter(|(_, goal)| goal.is_met(&test)).map(|(number, _)| number).collect()
}

/// Returns the challenge's stages, each reduced to its first run.
fn first_runs() -> Vec<Options> {
    raft().stages().iter().map(|stage| stage.runs().next().unwrap()).collect()
}

#[test]
fn each_goal_is_met_once_it_is_filled_in() {
    // A quick test run checks only a sample of the goals.
    for goal in sampling::in_turn(1, 0..=raft().goals().len()) {
        // A program that meets three goals passes many stages, which takes long. For three or more goals, make only
        // the first run of each stage. That is enough to tell the goals apart.
        let stages = if goal < 3 { raft().stages() } else { first_runs() };
        assert_eq!(goals_met(&filled_in(goal), &stages), (1..=goal).collect::<Vec<_>>());
    }
    let all_start_as_leader = filled_in(0).replace("\"follower\"", "\"leader\"");
    assert_eq!(goals_met(&all_start_as_leader, &first_runs()), Vec::<usize>::new());
}

#[test]
fn the_third_goal_needs_the_repair_of_logs() {
    let ignores_rejected_appends = filled_in(LAST_GOAL).replace("!body.success &&", "false &&");
    assert_eq!(goals_met(&ignores_rejected_appends, &first_runs()), [1, 2]);
}

/// Rewrites a program to call `node.show` instead of `node.reportRaft`, as the skeleton of an earlier release did.
fn with_show(source: &str) -> String {
    let (before_report, from_report) = source.split_once("node.reportRaft(").unwrap();
    let (_, after_report) = from_report.split_once("\n});").unwrap();
    // Call `show()` at the two places where the state changes: after a message and after a timer.
    let end_of_timer_callback = "}, delay);";
    let before_report = before_report
        .replace("applyCommitted();", "applyCommitted(); show();")
        .replace(end_of_timer_callback, "show(); }, delay);");
    // The definition of `show` replaces the whole call of `node.reportRaft`.
    let show =
        "function show() { const { role, term, log, committed } = state; node.show({ role, term, log, committed }); }";
    format!("{before_report}{show}{after_report} show();")
}

/// Disables a program's call of `node.reportRaft`. JavaScript's `void (…)` discards the call's argument.
fn without_state(source: &str) -> String {
    source.replace("node.reportRaft(", "void (")
}

#[test]
fn scripted_faults_reveal_each_missing_rule_in_the_skeleton() {
    // Each case breaks one of Raft's rules, and runs the stage whose scripted faults should reveal that. A case has:
    // - the index of the stage,
    // - the code that implements the rule, and the faulty code that replaces it,
    // - a part of the expected verdict if the program calls `node.reportRaft`, and a part if it calls `node.show`.
    for (stage, rule, replacement, [verdict_with_report, verdict_with_show]) in [
        (TWO_CANDIDATES, r#" && [src, ""].includes(state.votedFor)"#, "", ["One vote", "Election Safety"]),
        (VOTER_RESTART, "{ term, votedFor, log });", "{ term, log });", ["Persistent state", "Election Safety"]),
        (
            LATE_APPEND,
            "if (conflict >= 0) state.log.length = previous + conflict;",
            "state.log.length = previous;",
            ["entries stay"; 2],
        ),
        (FIGURE_8, " && termAt(index) === state.term", "", ["leader's term", "Leader Completeness"]),
        (SECOND_TERM, r#""leader" || body.term < state.term"#, r#""leader""#, ["Commit by a majority"; 2]),
    ] {
        let source = filled_in(LAST_GOAL).replace(rule, replacement);
        for (source, expected) in [
            (with_show(&source), verdict_with_show),
            (without_state(&source), "not linearizable"),
            (source, verdict_with_report),
        ] {
            let test = until_failure(Test::new(&script(&source), &raft().stages()[stage..=stage]));
            assert!(verdict(&test).contains(expected), "{rule}: {}", verdict(&test));
        }
    }
}

#[test]
fn scripted_faults_reveal_mistakes_in_other_raft_programs() {
    // Each case has the index of a stage, the name of a correct program, a piece of its code, the faulty code that
    // replaces it, and a part of the expected verdict.
    for (stage, name, code, replacement, expected) in [
        (
            SHORTER_LOG,
            "raft-pre-vote",
            r#"set("size", log.length)"#,
            r#"set("size", Math.max(log.length, node.storage.get("size") ?? 0))"#,
            "which it had deleted",
        ),
        (SPLIT_VOTE, "raft", "restartElectionTimer();\n  requestVotes();", "requestVotes();", "a final request failed"),
        (CATCH_UP, "raft-snapshots", "data: { ...this.data } }", "data: this.data }", "not linearizable"),
        (CATCH_UP, "raft-snapshots", "this.data = { ...snapshot.data };", "", "not linearizable"),
    ] {
        let program = script(&solution(name).replace(code, replacement));
        let test = until_failure(Test::new(&program, &raft().stages()[stage..=stage]));
        assert!(verdict(&test).contains(expected), "{code}: {}", verdict(&test));
    }
}

#[test]
fn a_write_that_took_effect_after_its_refusal_is_named() {
    // The program applies every write, but reports the write of the value 7 as failed.
    let refusing = solution("raft").replace(
        "node.reply(request, result);",
        r#"node.reply(request, request.body.value === 7 ? { type: "error", code: 11 } : result);"#,
    );
    let test = complete(&refusing, &[options("workload=lin-kv node-count=3 time-limit=5 rate=40 availability=0")]);
    let failure = test.failed().and_then(|trial| trial.failure.as_ref()).unwrap();
    let details: String = failure.details.iter().map(english).collect();
    // The details name the operation `write(KEY, 7)`, whichever key it has.
    assert!(details.contains(", 7) can have stored that value"), "{}: {details}", verdict(&test));
}

#[test]
fn other_correct_programs_pass() {
    let released = solution("raft-released");
    let with_short_timeouts =
        released.replace("HEARTBEAT_MS = 100", "HEARTBEAT_MS = 50").replace("ELECTION_MS = 300", "ELECTION_MS = 150");
    for source in sampling::of([released, solution("raft-pre-vote"), solution("raft-snapshots"), with_short_timeouts]) {
        assert_eq!(verdict(&complete(&source, &first_runs())), "passed", "{source}");
    }
}

#[test]
fn a_scripted_run_plays_and_is_shared_like_any_other() {
    let stage = options("workload=lin-kv node-count=3 time-limit=60 nemesis=late-append");
    let program = script(
        &filled_in(LAST_GOAL)
            .replace("if (conflict >= 0) state.log.length = previous + conflict;", "state.log.length = previous;"),
    );
    let expected = verdict(&until_failure(Test::new(&program, std::slice::from_ref(&stage))));
    let mut played = slices::complete(program.open(&stage)).unwrap().session;
    let milliseconds = 6_000;
    seek(played.as_mut(), milliseconds);
    let link = Address::of_run(played.as_ref()).unwrap().to_string();
    let Ok(Address::Shared { options, run: Some(run), .. }) = Address::parse(&link) else { panic!("{link}") };
    for session in [played, slices::complete(program.open_shared(&options, &run)).unwrap().session] {
        assert_eq!(english(&Inspection::of(session.as_ref()).unwrap().failure().unwrap().text), expected);
    }
}

#[test]
fn a_fault_script_that_waits_in_vain_ends_at_the_time_limit() {
    let silent = solution("raft").replace("node.reply(request, result)", "");
    let test = complete(&silent, &[options("workload=lin-kv node-count=3 nemesis=figure-8")]);
    assert!(verdict(&test).contains("No request of this type"), "{}", verdict(&test));
}

#[test]
fn a_fault_script_is_refused_with_other_clusters_or_faults() {
    for change in ["node-count=5", "workload=echo", "nemesis=figure-8,kill"] {
        let error = Options::parse(pairs("node-count=3 nemesis=figure-8").chain(pairs(change))).unwrap_err();
        assert_eq!(error.text.key, "program.option.scripted");
    }
}
