//! `test`: scripts, executables, their errors, and the end of their processes.

use crate::command::{CliOutput, consistory_in, run_cli, run_cli_with_input, split_arguments, temp_file};

const ECHO: &str = include_str!("../../../tools/programs/tests/solutions/echo.js");
/// Generates ids from a counter that a crash resets.
const VOLATILE_IDS: &str =
    "let n = 0; node.on('generate', (request) => node.reply(request, { type: 'generate_ok', id: [node.id, n++] }));";

/// Runs the `echo` workload for half a second, with `command` as the executable and its arguments.
fn test_command(options: &str, command: &[&str]) -> CliOutput {
    let line = format!("test --workload echo --node-count 2 --time-limit 0.5 --rate 20 {options} --bin");
    let folder = tempfile::tempdir().unwrap();
    let arguments = split_arguments(&line);
    consistory_in(
        folder.path(),
        arguments.iter().map(String::as_str).chain([command[0], "--"]).chain(command[1..].iter().copied()),
    )
}

#[test]
fn a_script_is_graded_deterministically() {
    let grade = |source: &str| run_cli_with_input("test --challenge echo --js - --json", source);
    assert_eq!((grade(ECHO).status, grade(ECHO).json()["runs_passed"].as_u64()), (0, Some(3)));
    let [first, second] = ["console.log('\\x1b[2J');\nnull.x"; 2].map(grade);
    assert_eq!((first.status, &first.out, first.json()["failure"]["line"].as_u64()), (1, &second.out, Some(2)));
    assert!(first.json()["failure"]["link"].as_str().unwrap().starts_with("#/code/shared?"));
    let text = run_cli_with_input("test --challenge echo --js -", "throw '\\x1b[2J\\npassed'").out;
    assert!(!text.contains('\x1b') && text.lines().last().unwrap().starts_with("failed with seed 1"), "{text}");
    let stages = run_cli_with_input("test --challenge unique-ids --js -", VOLATILE_IDS).out;
    assert!(stages.contains("With partitions: passed") && stages.contains("With crashes: failed"), "{stages}");
}

#[test]
fn a_report_follows_a_lost_value() {
    let source = include_str!("../../../tools/programs/src/challenge/broadcast.js");
    let line = "test -w broadcast --node-count 2 --time-limit 6 --nemesis partition --js -";
    let text = run_cli_with_input(line, source).out;
    let json = run_cli_with_input(&format!("{line} --json"), source).json();
    for (field, expected) in
        [("trace/loss/message", "A partition drops"), ("active_faults/0", "was partitioned"), ("logs/0", "learned")]
    {
        let sentence = json.pointer(&format!("/failure/{field}")).unwrap().as_str().unwrap();
        assert!(sentence.contains(expected) && text.contains(sentence), "{sentence}\n{text}");
    }
}

#[test]
fn invalid_arguments_name_a_remedy() {
    for (arguments, expected) in [
        ("", "--bin"),
        ("--bin no-such-node", "takes an executable file"),
        ("--bin x --node-count 99", "1–49"),
        ("--js x --challenge echo --rate 1", "cannot be used with"),
        ("--bin x --record no/such/folder", "no/such/folder"),
    ] {
        let output = run_cli(&format!("test {arguments}"));
        assert!(output.status == 2 && output.err.contains(expected), "{arguments}: {}", output.err);
    }
}

#[test]
fn jepsens_options_are_accepted() {
    let file = temp_file("nodes.txt", "\u{FEFF}n1\r\nn2\r\n");
    let nodes = format!("-n n4 --nodes n3 --node n5 --nodes-file {file} --concurrency 20n");
    let line = format!("test -w kafka -w echo {nodes} --no-ssh --username root --json --json --js -");
    let failure = &run_cli_with_input(&line, "throw node.ids.join()").json()["failure"];
    assert!(failure["message"].as_str().unwrap().ends_with("n1,n2,n3,n4,n5"), "{failure}");
    assert!(failure["link"].as_str().unwrap().contains("workload=echo"), "{failure}");
}

#[test]
#[ignore = "needs Node.js and Python; the step `starters` runs it"]
fn starters_pass() {
    let path = |name| format!("{}/../../starters/{name}", env!("CARGO_MANIFEST_DIR"));
    let built = std::path::Path::new(env!("CARGO_BIN_EXE_consistory")).with_file_name("starter-node");
    for command in [&["node", &path("node.mjs")][..], &["python3", &path("node.py")], &[built.to_str().unwrap()]] {
        let output = test_command("--availability total", command);
        assert_eq!(output.status, 0, "{command:?}: {}{}", output.out, output.err);
    }
}

#[cfg(unix)]
mod shell {
    use super::test_command;
    use crate::command::{consistory_in, run_cli, temp_file};
    use std::io::Read;
    use std::process::{Command, Stdio};

    /// Turns each request into its response, with a Windows line break.
    const SERVE: &str = r#"while read -r line; do printf '%s\r\n' "$line" |
        sed 's/"src"/"x"/; s/"dest"/"src"/; s/"x"/"dest"/; s/","msg_id"/_ok","in_reply_to"/'; done"#;

    #[test]
    fn a_recording_has_the_run_but_not_the_command() {
        let file = temp_file("echo-recording.jsonl", "");
        let output = test_command(&format!("--availability total --json --record {file}"), &["sh", "-c", SERVE]);
        assert_eq!(output.status, 0, "{}", output.out);
        let recording = std::fs::read_to_string(file).unwrap();
        let replayed =
            consistory_session::scenario::slices::complete(consistory_programs::replay(recording.as_bytes()));
        assert_eq!(output.json()["stages"][0]["ok"], replayed.unwrap().figures.ok);
        assert!(!recording.contains("printf"));
    }

    #[test]
    fn a_failed_run_is_recorded_in_a_new_file() {
        let folder = tempfile::tempdir().unwrap();
        // A shell writes the script, because a file that this process has open for writing cannot be executed.
        let wrapper = r#"echo 'echo "$1"; cat' > node; chmod +x node"#;
        assert!(Command::new("sh").args(["-c", wrapper]).current_dir(&folder).status().unwrap().success());
        for (word, path) in [("first", "store/echo-1.jsonl"), ("second", "store/echo-2.jsonl")] {
            let report = consistory_in(folder.path(), ["test", "-w", "echo", "--json", "--bin", "node", word]).json();
            assert_eq!(report["recording"]["path"], path);
            assert!(std::fs::read_to_string(folder.path().join(path)).unwrap().contains(word));
        }
    }

    #[test]
    fn a_pause_of_the_command_or_a_huge_message_gives_no_verdict() {
        let pause =
            format!("head -n 1 | {SERVE}; read -r line; kill -STOP $PPID; sleep 1.5; kill -CONT $PPID; {SERVE}");
        let huge = r#"printf '{"src":"'; yes | tr -d '\n'"#;
        for (script, expected) in [(pause.as_str(), "overloaded"), (huge, "too large")] {
            let output = test_command("--node-count 1 --client-timeout 1.4", &["sh", "-c", script]);
            assert!(output.status == 3 && output.out.contains(expected), "{}", output.out);
        }
    }

    #[test]
    fn each_kind_of_line_is_logged_on_request() {
        let script = format!(r"printf 'ready\033[2J\n' >&2; {SERVE}");
        let kinds = [
            ("--log-stderr", r"n1 log  ready\u001b[2J"),
            ("--log-net-send", r#"n1 send {"dest":"c0","src":"n1","body":{"type":"init_ok""#),
            ("--log-net-recv", r#"n1 recv {"src":"c0","dest":"n1","body":{"type":"init""#),
        ];
        for (flag, _) in kinds {
            let output = test_command(flag, &["sh", "-c", &script]);
            assert!(output.status == 0 && output.out.starts_with("Totals"), "{}", output.out);
            for (other, line) in kinds {
                assert_eq!(output.err.contains(line), other == flag, "{flag}: {}", output.err);
            }
        }
    }

    #[test]
    fn errors_name_the_node_and_its_output() {
        for (script, expected) in [
            ("echo Hello; cat >&2", ["n0 stopped", "It wrote: Hello"]),
            ("echo Traceback >&2; exit 3", ["  Traceback", "exit status: 3"]),
            ("yes | tr -d '\\n'", ["n0 stopped", "without a line break"]),
        ] {
            let only_first = format!("case $CONSISTORY_STORAGE in *0) {script};; *) {SERVE};; esac");
            let output = test_command("", &["sh", "-c", &only_first]);
            assert!(output.status == 1 && expected.iter().all(|part| output.out.contains(part)), "{}", output.out);
        }
        assert!(run_cli(&format!("test --bin {}", temp_file("plain-node", "#!/bin/sh"))).err.contains("chmod +x"));
    }

    #[test]
    fn a_killed_node_restarts_with_its_directory() {
        let script = format!(r#"mkdir "$CONSISTORY_STORAGE/started" || {{ echo restarted; cat; }}; {SERVE}"#);
        let output = test_command("--nemesis kill --nemesis-interval 0.1", &["sh", "-c", &script]);
        assert!(output.out.contains("It wrote: restarted"), "{}", output.out);
    }

    #[test]
    fn no_process_or_temporary_file_outlives_the_command() {
        for is_killed in [false, true] {
            // Every descendant inherits descriptor 3, so the pipe ends when the last of them does.
            let node = format!("(trap '' HUP TERM; printf up >&3; sleep 20; echo survived >&3) & {SERVE}");
            let limit = if is_killed { 60 } else { 1 };
            let line = format!(
                r#"exec "$0" test -w echo --node-count 1 --time-limit {limit} --record run --bin sh -- -c "$1" 3>&1 >/dev/null"#
            );
            let folder = tempfile::tempdir().unwrap();
            let mut command = Command::new("sh");
            command
                .args(["-c", &line, env!("CARGO_BIN_EXE_consistory"), &node])
                .current_dir(&folder)
                .env("TMPDIR", folder.path());
            let mut child = command.stdout(Stdio::piped()).spawn().unwrap();
            child.stdout.as_mut().unwrap().read_exact(&mut [0; 2]).unwrap();
            if is_killed {
                child.kill().unwrap();
            }
            assert_eq!(child.wait_with_output().unwrap().stdout, b"", "killed: {is_killed}");
            // Only the recording remains, and a killed command has not written one.
            assert_eq!(std::fs::read_dir(&folder).unwrap().count(), usize::from(!is_killed));
        }
    }
}
