//! Tests `consistory grade` with a programming challenge.
//!
//! The exit status is 1 if a submission fails, 2 if the arguments are invalid, and 3 if a result is undecided.

use crate::command::{consistory, run_cli, temp_file};

const ECHO: &str = include_str!("../../../programs/tests/solutions/echo.js");

#[test]
fn programs_in_files_and_links_are_graded_by_running_them() {
    // The right solution starts with a byte order mark. The wrong one tries to clear the terminal and fake a pass.
    let right = temp_file("graded-right.js", &format!("\u{FEFF}{ECHO}"));
    let wrong = temp_file("graded-wrong.js", "throw '\\x1b[2J passed'");
    let assignment = "#/course/assignment?item=lesson/cap&item=program/echo";
    let output = consistory(["grade", &right, &wrong, "--from", assignment, "--json"]);
    let rows = output.json();
    assert_eq!(output.status, 1);
    assert_eq!(rows[0]["met"].as_bool(), Some(true));
    assert_eq!(rows[1]["met"].as_bool(), Some(false));
    let link = rows[0]["programs"][0]["link"].as_str().unwrap();
    assert_eq!(consistory(["grade", link, "--from", "#/code/challenge/echo"]).status, 0);
    let table = consistory(["grade", &wrong, "--from", assignment]).out;
    assert!(table.contains("Echo: fails stage 1 of 1") && !table.contains('\x1b'), "{table}");
}

#[test]
fn invalid_arguments_name_a_remedy() {
    // Each case has the id of a challenge with any further options, and a part of the expected error message.
    for (arguments, expected) in [
        // There is no such challenge.
        ("rat", "one of echo, "),
        // The option does not apply to programs.
        ("raft --until 1s", "omit"),
        // The challenge exists, but the file does not.
        ("raft", "check the path"),
    ] {
        let output = run_cli(&format!("grade missing.js --from #/code/challenge/{arguments}"));
        assert!(output.status == 2 && output.err.contains(expected), "{arguments}: {}", output.err);
    }
}

#[test]
fn a_slow_submission_does_not_keep_the_others_from_being_graded() {
    // An endless loop that spends nearly all its time inside a built-in function.
    let source = "const all = Array.from({ length: 300000 }, (_, index) => index); for (;;) all.toSorted();";
    let slow = temp_file("graded-slow.js", source);
    let right = temp_file("graded-beside-slow.js", ECHO);
    let output = consistory(["grade", &slow, &right, "--from", "#/code/challenge/echo", "--csv"]);
    let rows: Vec<&str> = output.out.lines().skip(1).collect();
    assert!(output.status == 3 && rows[0].contains(",undecided,") && rows[1].contains(",yes,"), "{}", output.out);
}
