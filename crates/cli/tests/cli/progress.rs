//! Long commands show progress on a terminal, and only there.

use crate::command::run_cli;

/// A search that takes this long on any machine.
const SEARCH: &str = "counterexample raft --budget 2s";

#[test]
fn a_pipe_gets_no_progress() {
    let output = run_cli(SEARCH);
    assert_eq!((output.status, output.err.as_str()), (3, ""));
}

/// The `script` of util-linux provides the pseudo-terminal. Some distributions lack it, so only CI requires it.
#[cfg(target_os = "linux")]
#[test]
fn a_terminal_gets_progress_that_is_erased_before_the_result() {
    let command = format!(r#""$CONSISTORY" {SEARCH}"#);
    let mut script = std::process::Command::new("script");
    script.args(["--quiet", "--command", &command, "/dev/null"]).env("TERM", "xterm").env_remove("NO_COLOR");
    script.env("CONSISTORY", env!("CARGO_BIN_EXE_consistory")).env("SHELL", "/bin/sh");
    let output = script.output();
    if output.is_err() && std::env::var_os("CI").is_none() {
        eprintln!("skipped: `script` is not installed");
        return;
    }
    let screen = String::from_utf8(output.expect("script is installed").stdout).expect("text");
    let (progress, result) = screen.rsplit_once("\x1b[2K").expect("the line is erased");
    assert!(progress.contains("searching [") && progress.contains(" runs"), "{progress:?}");
    assert!(result.starts_with("No counterexample found"), "{result:?}");
}
