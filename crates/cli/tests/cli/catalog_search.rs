//! `consistory search`: its table, its options, and texts without results.

use crate::command::{consistory, run_cli};

#[test]
fn a_result_has_a_kind_a_title_a_summary_and_a_link() {
    let output = run_cli("search cluster start-up --limit 1");
    assert_eq!((output.status, output.err.as_str()), (0, ""));
    let [title, summary, link] = output.out.lines().collect::<Vec<_>>()[..] else { panic!("{}", output.out) };
    assert_eq!((title, link), ("scenario  Raft › Cluster start-up", "          #/p/raft/start"));
    assert!(summary.ends_with('.'), "{summary}");
}

#[test]
fn the_language_of_the_results_is_independent_of_the_text() {
    let first_title = |line: &str| run_cli(line).json()["results"][0]["title"].clone();
    assert_eq!(first_title("search 脑裂 --json"), "Split brain");
    assert_eq!(first_title("search split brain --lang zh --json"), "脑裂");
}

#[test]
fn the_number_of_results_is_limited() {
    let count = |line: &str| run_cli(line).json()["results"].as_array().map(Vec::len);
    assert_eq!((count("search raft --json"), count("search raft --limit 12 --json")), (Some(10), Some(12)));
}

#[test]
fn links_are_accepted_by_run_and_versus() {
    for (command, text) in [("run", "fencing token"), ("versus", "CAP theorem")] {
        let results = consistory(["search", text, "--json"]).json();
        let output = consistory([command, results["results"][0]["link"].as_str().expect("a link")]);
        assert_eq!((output.status, output.err.as_str()), (0, ""), "{text}");
    }
}

#[test]
fn a_text_without_results_is_escaped_and_points_to_the_list() {
    let output = consistory(["search", "zzzz\u{1b}\nqqqq"]);
    let expected = "No results for \"zzzz\\u001b\\u000aqqqq\". `consistory list` shows all protocols and scenarios.\n";
    assert_eq!((output.status, output.out.as_str()), (0, expected));
    assert_eq!(run_cli("search zzzz --json").out, "{\"results\":[]}\n");
}

#[test]
fn invalid_arguments_name_the_fix() {
    let long = format!("search {}", "a".repeat(201));
    let cases = [
        ("search", "TEXT"),
        ("search raft --limit 0", "positive integer"),
        ("search raft --lang de", "en, zh"),
        (&long, "200 characters"),
    ];
    for (line, fix) in cases {
        let output = run_cli(line);
        assert_eq!((output.status, output.out.as_str(), output.err.lines().count()), (2, "", 1), "{line}");
        assert!(output.err.contains(fix), "{line}: {}", output.err);
    }
}

#[test]
fn lessons_and_challenges_are_among_the_first_results() {
    for (query, address) in [
        ("Raft elections", "lesson/raft-elections"),
        ("脑裂", "challenge/split-brain"),
        ("脑裂", "lesson/"),
        ("block 2PC", "challenge/block-2pc"),
    ] {
        let output = run_cli(&format!("search {query}")).out;
        assert!(output.contains(&format!("#/course/{address}")), "{query}: {output}");
    }
}
