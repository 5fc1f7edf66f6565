//! The commands of `consistory` know the protocol.

use std::process::Command;

/// Runs the command, checks its exit status, and returns what it printed. The status is 1 if the command has found a
/// violation, and 0 if it has found none.
#[track_caller]
fn run(arguments: &str, status: i32) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_mutex")).args(arguments.split(' ')).output().expect("it starts");
    assert_eq!(output.status.code(), Some(status), "{arguments}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

#[test]
fn commands_list_run_and_draw_the_protocol() {
    for (arguments, expected) in [
        ("list", "no-tie-break"),
        ("search Ricart", "Mutual exclusion without a coordinator"),
        ("search simultaneous requests", "Two nodes request the lock"),
        ("run mutex/tie --json", "\"protocol\""),
        ("sweep mutex/tie --seeds 1..3 --metric messages", "messages"),
        ("export mutex/tie --format cluster --until 40ms", "Has lock"),
    ] {
        let output = run(arguments, 0);
        assert!(output.contains(expected), "{arguments}: {output}");
    }
}

#[test]
fn soak_and_model_checking_find_no_violation() {
    run("soak --protocol mutex --seeds 1..5", 0);
    run("model-check mutex", 0);
}

#[test]
fn the_search_and_the_model_checker_catch_the_mutant() {
    for arguments in ["counterexample mutex --mutant no-tie-break", "model-check mutex --set mutant=no-tie-break"] {
        let output = run(arguments, 1);
        assert!(output.contains("mutual-exclusion"), "{arguments}: {output}");
    }
}
