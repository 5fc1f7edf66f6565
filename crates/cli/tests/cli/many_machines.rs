//! The shell scripts of `docs/many-machines.md` work as described.

use crate::command::{run_cli, temp_file};
use std::process::Command;

const MANY_MACHINES: &str = include_str!("../../../../docs/many-machines.md");

/// Returns the documentation's code block that starts with `first`, scaled down to three shards of twelve seeds.
fn example(first: &str) -> String {
    let block = MANY_MACHINES
        .split("\n```")
        .find_map(|block| block.split_once('\n').filter(|(_, text)| text.starts_with(first)));
    let (_, text) = block.unwrap_or_else(|| panic!("no example begins with {first}"));
    assert!(text.contains("1..100000") && text.contains("/64"), "{text}");
    text.replace("1..100000", "1..12").replace("/64", "/3")
}

/// Runs a script once per task, as a batch system would, and checks that the merged shards equal the full sweep.
fn check_shards(name: &str, script: &str, variable: &str, tasks: std::ops::Range<u32>) {
    let binary = std::path::Path::new(env!("CARGO_BIN_EXE_consistory"));
    let folder = std::path::PathBuf::from(temp_file(&format!("{name}.sh"), script)).with_extension("shards");
    std::fs::create_dir_all(&folder).expect("a writable folder");
    let path = std::env::var("PATH").unwrap_or_default();
    let path = format!("{}:{path}", binary.parent().expect("a folder").display());
    for task in tasks {
        let mut shell = Command::new("/bin/sh");
        shell.args(["-e", "-c", script]).env(variable, task.to_string()).env("PATH", &path).current_dir(&folder);
        assert!(shell.status().expect("a shell").success(), "{name}, task {task}");
    }
    let shards: Vec<String> =
        (1..=3).map(|number| folder.join(format!("shard-{number}.json")).display().to_string()).collect();
    let merged = run_cli(&format!("sweep-merge {}", shards.join(" ")));
    let whole = run_cli("sweep raft/wide-area --seeds 1..12 --metric time_to_leader_ms --json");
    assert_eq!((merged.err.as_str(), merged.out), ("", whole.out), "{name}");
}

#[test]
fn shards_of_batch_systems_make_the_whole_sweep() {
    check_shards("slurm", &example("#!/bin/sh"), "SLURM_ARRAY_TASK_ID", 1..4);
    let job = example("apiVersion: batch/v1");
    let script =
        job.split_once("- |\n").and_then(|(_, rest)| rest.split_once("          volumeMounts")).expect("a script").0;
    check_shards("kubernetes", script, "JOB_COMPLETION_INDEX", 0..3);
}

#[test]
fn the_wait_for_a_kubernetes_job_ends_when_it_fails() {
    let block = MANY_MACHINES.split("```sh\n").find(|block| block.contains("kubectl get")).expect("the example");
    let (script, _) = block.split_once("```").expect("its end");
    for (conditions, expected) in [("SuccessCriteriaMet Complete", "merged\n"), ("FailureTarget Failed", "")] {
        // The job has no conditions at first. A second wait means that the script missed its end.
        let mocks = format!(
            "kubectl() {{ echo \"$state\"; }}; consistory() {{ echo merged; }}; state=\n\
             sleep() {{ [ -z \"$state\" ] || exit 9; state='{conditions}'; }}\n"
        );
        let output = Command::new("/bin/sh").args(["-c", &(mocks + script)]).output().expect("a shell");
        assert_eq!(String::from_utf8_lossy(&output.stdout), expected);
        assert_eq!(output.status.code(), Some(i32::from(expected.is_empty())), "{conditions}");
    }
}
