//! `counterexample --goal` and `--from`.

use crate::command::{consistory, run_cli, run_cli_with_input, temp_file};
use crate::shards::assert_refused;
use serde_json::json;

#[test]
fn the_result_is_a_scenario_that_meets_the_goal() {
    let output = consistory(["counterexample", "raft", "--goal", "Leaders 2", "--goal", "not idle", "--json"]);
    let report = output.json();
    let scenario = report["scenario"].as_str().expect("a scenario");
    assert!(scenario.ends_with("expect leaders 2\nexpect not idle\n"), "{scenario}");
    assert_eq!((output.status, run_cli_with_input("run -", scenario).status), (1, 0));
}

#[test]
fn a_search_starts_where_its_source_says() {
    let file = temp_file("goal-origin.scn", "protocol raft\nrun 70ms\n");
    for (from, time) in [
        (file.as_str(), 70_000),
        ("raft/figure-8", 0),
        ("#/p/raft/figure-8?t=90ms", 90_000),
        ("raft --at 1s", 1_000_000),
    ] {
        let output = run_cli(&format!("counterexample --from {from} --faults 0 --within 1s --runs 2 --json"));
        assert_eq!(
            (output.status, &output.json()["tried"]),
            (3, &json!({"from_us": time, "within_us": 1_000_000, "faults": 0}))
        );
    }
}

#[test]
fn a_search_begins_with_its_seed() {
    for options in ["--mutant vote-twice", "--mutant vote-twice --set nodes=3"] {
        let first = run_cli(&format!("counterexample raft {options} --seed 500 --json")).json();
        let again = run_cli(&format!("counterexample raft {options} --seed {} --runs 1 --json", first["seed"])).json();
        assert!(first["seed"].as_u64() >= Some(500), "{first}");
        assert_eq!((&again["property"], &again["link"]), (&json!("election-safety"), &first["link"]));
    }
}

#[test]
fn a_wrong_goal_is_refused_before_the_search() {
    for goal in [
        "",
        "#",
        "not",
        "leeder",
        "leaders many",
        "nothing violated",
        "metric nothing 1..",
        "outcome c9 ok",
        "leader\ncrash n1",
    ] {
        assert_refused(&consistory(["counterexample", "raft", "--runs", "1", "--goal", goal]), "--goal ");
    }
    assert_refused(&run_cli("counterexample paxos --from raft/figure-8"), "a run of raft");
}
