//! Invalid input gives exit status 2 and one line on standard error that names the argument, the position and the fix.

use crate::command::{run_cli, run_cli_with_input, temp_file};

/// Asserts that the command fails with a one-line error containing all of `words`.
fn check(line: &str, words: &[&str]) {
    let output = run_cli(line);
    assert_eq!((output.status, output.out.as_str()), (2, ""), "{line}: {}", output.err);
    assert_eq!(output.err.lines().count(), 1, "{line} prints more than one line: {}", output.err);
    for word in words {
        assert!(output.err.contains(word), "{line} does not mention {word}: {}", output.err);
    }
}

#[test]
fn invalid_arguments_are_rejected() {
    check("", &["missing command", "--help"]);
    check("dance", &["dance", "--help"]);
    check("run", &["SCENARIO", "--help"]);
    check("run raft --sed 3", &["--sed", "--seed"]);
    check("run raft --seed x", &["--seed", "x"]);
    check("run raft --until 5", &["--until", "500us"]);
    check("run raft --until 2000000s", &["--until", "3600s"]);
    check("run raft --set loss", &["--set", "loss=2%"]);
    check("run raft --set seed=2", &["--set", "--seed N"]);
    check("sweep raft --seeds 5..1 --metric messages", &["--seeds", "5..1"]);
    check("sweep raft --seeds 1..5", &["--metric"]);
    check("sweep raft --seeds 1..5 --metric messages --shard 3/2", &["--shard", "3/2"]);
    check("sweep raft --seeds 1..5 --metric messages --csv --json", &["--csv", "--json"]);
    check("sweep raft --seeds 1..5 --metric messages --at-most messages", &["--at-most", "=650"]);
    check("counterexample raft --runs 5 --budget 1s", &["--runs", "--budget"]);
}

#[test]
fn unknown_names_are_rejected() {
    check("run no-such-thing", &["SCENARIO no-such-thing", "consistory list"]);
    check("run raft/no-such-thing", &["SCENARIO raft/no-such-thing"]);
    check("run raft --set colour=red", &["--set colour=red", "election_timeout"]);
    check("run raft --set loss=2", &["--set loss=2", "2%"]);
    check("run raft --set nodes=12", &["--set nodes=12", "1 – 9"]);
    check("run raft --mutant lazy", &["--mutant lazy", "count-old-terms"]);
    check("sweep raft --seeds 1..2 --metric colour", &["--metric colour", "time_to_leader_ms"]);
    check("sweep raft --seeds 1..2 --metric messages --at-most colour=1", &["--at-most colour"]);
    check("counterexample paxos9", &["PROTOCOL paxos9", "raft"]);
    check("counterexample raft --mutant lazy", &["--mutant lazy", "count-old-terms"]);
    check("counterexample raft --property lazy", &["--property lazy", "election-safety"]);
    check("soak --protocol paxos9", &["--protocol paxos9", "raft"]);
    check("bench colour", &["NAME colour", "seek_ms, seek_ms_median"]);
    check("bench seek_ms_at_night", &["NAME seek_ms_at_night", "seek_ms, seek_ms_median"]);
    check("bench colour --list", &["NAME colour", "seek_ms, seek_ms_median"]);
    check("link encode no-such-file", &["no-such-file"]);
    check("sweep-merge no-such-file", &["no-such-file"]);
}

#[test]
fn run_refers_a_comparison_to_versus() {
    let file = temp_file("contest-to-run.vs", "# Two.\nversus raft, abd\nrun 10ms\n");
    for name in ["partition", "#/vs/partition", &file] {
        check(&format!("run {name}"), &["consistory versus"]);
        assert_eq!(run_cli(&format!("versus {name}")).status, 0, "{name}");
    }
}

#[test]
fn scenario_errors_have_positions() {
    let file = temp_file("mistake.scn", "protocol raft\nset nodes=3\nat 5ms dance n1\n");
    check(&format!("run {file}"), &["mistake.scn:3:8", "dance"]);
    let output = run_cli_with_input("transcript -", "protocol raft\ncrash n9\n");
    assert_eq!(output.status, 2);
    assert!(output.err.starts_with("consistory: standard input:2:7: "), "{}", output.err);
    let directive = temp_file("directive.scn", "protocol raft\nlog n5 1 1\nrun 10ms\n");
    check(&format!("run {directive} --set nodes=3"), &["directive.scn:2:5", "n5"]);
    let path = temp_file("bytes.scn", "");
    std::fs::write(&path, [b'p', 0xFF]).expect("a writable folder");
    check(&format!("run {path}"), &["bytes.scn", "byte 2", "UTF-8"]);
}

#[test]
fn damaged_links() {
    check("link decode 1AAAAAAAAAAAAAAAAAAAAAAAAAAA", &["damaged"]);
    check("run https://example.org/#/s/1AAAA", &["damaged"]);
    check("link decode hello", &["LINK", "#"]);
}

#[test]
fn unimplemented_commands_are_rejected() {
    check("grade raft --gradebook moodle", &["Email address"]);
}

#[test]
fn shards_that_do_not_belong_together() {
    let shard = |seeds: &str, number: &str| {
        let output = run_cli(&format!("sweep raft --seeds {seeds} --metric messages --shard {number}"));
        temp_file(&format!("{}-{}.json", seeds.replace('.', "_"), number.replace('/', "_")), &output.out)
    };
    let (one, two, other) = (shard("1..4", "1/2"), shard("1..4", "2/2"), shard("1..6", "2/2"));
    check(&format!("sweep-merge {one}"), &["shard 2/2"]);
    check(&format!("sweep-merge {one} {two} {two}"), &["shard 2/2"]);
    check(&format!("sweep-merge {one} {other}"), &["different sweep"]);
    let text = temp_file("no-shard.json", "{\"runs\": 3}");
    check(&format!("sweep-merge {text}"), &["no-shard.json", "sweep --shard"]);
    let text = temp_file("no-json.json", "hello");
    check(&format!("sweep-merge {text}"), &["no-json.json:1:1"]);
}
