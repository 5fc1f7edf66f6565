//! The time that each command takes, on a usual input and on one ten times as large.

use crate::laboratory::command;
use crate::setup::raft_run;
use crate::sql::setup;
use std::process::Command;
use std::time::Instant;

/// The commands, in which `{n}` is ten or a hundred. Each writes `last.txt`, and `{last}` is what that file had before.
const COMMANDS: [&str; 25] = [
    "list",
    "search why is my read stale",
    "run run.txt --history history.jsonl",
    "transcript run.txt",
    "explain run.txt",
    "explain run.txt --why c1",
    "export run.txt --format jsonl",
    "export run.txt --format shiviz",
    "export run.txt --format diagram",
    "export run.txt --format walkthrough --explain --dir slides",
    "link encode run.txt",
    "link decode {last}",
    "link encode run.txt",
    "grade last.txt --from run.txt",
    "lesson check lesson.md",
    "versus versus.txt",
    "model-check two-phase --set resource_managers=9 --max-states {n}0000",
    "check history.jsonl --model linearizable",
    "sweep raft/wide-area --seeds 1..{n}00 --metric messages",
    "sweep raft/wide-area --seeds 1..{n}00 --metric messages --shard 1/1",
    "sweep-merge last.txt",
    "counterexample raft --runs {n}0",
    "soak --protocol raft --seeds 1..{n}",
    "question-bank --seed 1 --variants {n}",
    "run orders.sql --all-orders",
];

/// Three sessions of four statements, which have 34,650 orders.
const SESSIONS: &str = "T1: BEGIN; SELECT n FROM a WHERE id=2; UPDATE a SET n=n+1 WHERE id=1; COMMIT;
T2: BEGIN; SELECT n FROM a WHERE id=3; UPDATE a SET n=n+1 WHERE id=2; COMMIT;
T3: BEGIN; SELECT n FROM a WHERE id=1; UPDATE a SET n=n+1 WHERE id=3; COMMIT;";

pub(crate) fn seconds() {
    let program = command();
    let [usual, large] = [10, 100].map(|n| measure(&program, n));
    println!("\n{:<70} {:>8} {:>8}   seconds", "command", "n = 10", "n = 100");
    for (line, (usual, large)) in COMMANDS.iter().zip(usual.iter().zip(large)) {
        println!("{line:<70} {usual:>8.2} {large:>8.2}");
    }
}

/// Times the commands on a run of 6n seconds and a table of 10n rows.
fn measure(program: &str, n: u16) -> [f64; COMMANDS.len()] {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let write = |name, text: &str| std::fs::write(folder.path().join(name), text).expect("the folder is writable");
    let run = raft_run(6 * u32::from(n));
    write("run.txt", &run);
    write("versus.txt", &run.replace("protocol raft", "versus raft, primary-backup"));
    write("lesson.md", &format!("# Raft\n\n## A run\n\n```scenario\n{run}```\n"));
    write("orders.sql", &(setup(10 * usize::from(n)) + SESSIONS));
    let mut last = String::new();
    COMMANDS.map(|line| {
        let line = line.replace("{n}", &n.to_string()).replace("{last}", last.trim());
        let mut command = Command::new(program);
        command.args(line.split(' ')).current_dir(&folder);
        let start = Instant::now();
        let output = command.output().expect("the command starts");
        let seconds = start.elapsed().as_secs_f64();
        // A search that finds nothing has the status 3.
        assert!(matches!(output.status.code(), Some(0 | 3)), "{line}: {}", String::from_utf8_lossy(&output.stderr));
        last = String::from_utf8_lossy(&output.stdout).into_owned();
        write("last.txt", &last);
        seconds
    })
}
