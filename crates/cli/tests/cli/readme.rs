//! The commands in the README's terminal section run as shown.

use std::path::Path;
use std::process::Command;

const README: &str = include_str!("../../../../README.md");

#[test]
fn terminal_commands_run() {
    let (_, section) = README.split_once("## In a terminal").expect("the terminal section");
    let (block, _) = section.split_once("```sh\n").and_then(|(_, rest)| rest.split_once("```")).expect("a code block");
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("readme");
    std::fs::create_dir_all(&folder).expect("a writable folder");
    assert!(block.lines().count() > 1, "{block}");
    for line in block.lines() {
        let (command, comment) = line.split_once('#').unwrap_or((line, ""));
        let arguments = command.strip_prefix("consistory ").expect("a consistory command").split_whitespace();
        let output = Command::new(env!("CARGO_BIN_EXE_consistory")).args(arguments).current_dir(&folder).output();
        let output = output.expect("the command starts");
        let status = i32::from(comment.contains("status 1"));
        assert_eq!(output.status.code(), Some(status), "{line}: {}", String::from_utf8_lossy(&output.stderr));
        assert!(!output.stdout.is_empty(), "{line}");
    }
}
