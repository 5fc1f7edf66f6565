//! Hostile input: arbitrary bytes and tokens never panic, and every error has a message in both languages.

use consistory_session::{open, open_scenario, open_text};
use consistory_testing::{check_translated, english};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

/// Returns the configuration of a property test that tries the same cases every time.
pub(crate) fn seeded(cases: u32) -> ProptestConfig {
    ProptestConfig { cases, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() }
}

fn try_scenario(text: &str) {
    if let Err(error) = open_scenario(text) {
        check_translated(&error);
    }
}

/// Generates valid and invalid tokens of the scenario language.
fn word() -> impl Strategy<Value = String> {
    let known = prop::sample::select(vec![
        "at",
        "run",
        "await",
        "within",
        "expect",
        "not",
        "holds",
        "violated",
        "reached",
        "crash",
        "restart",
        "pause",
        "resume",
        "timeout",
        "rearm",
        "skew",
        "cut",
        "mend",
        "partition",
        "heal",
        "latency",
        "drop",
        "hold",
        "release",
        "deliver",
        "delay",
        "duplicate",
        "client",
        "via",
        "set",
        "mutant",
        "say",
        "title",
        "en",
        "zh",
        "\"",
        "\"a\"",
        "\\",
        "cursor",
        "log",
        "term",
        "spread",
        "align",
        "lose-disk",
        "n1",
        "n2",
        "n5",
        "n6",
        "c1",
        "c3",
        "m3",
        "->",
        "--",
        "{",
        "}",
        "10ms",
        "1.5s",
        "500us",
        "+15%",
        "-200%",
        "2%",
        "AppendEntries",
        "write",
        "read",
        "x",
        "1",
        "99",
        "leader",
        "idle",
        "committed",
        "election-safety",
        "nodes=3",
        "loss=5%",
        "heartbeat=20ms",
        "nodes=",
        "=3",
        "count-old-terms",
        "50ms/2",
        "#",
    ]);
    let typed = "[“”「」＂＝=，,＃｛｝％→–…。\r\u{200B}\u{FEFF}\u{3000}Ｎ１]{1,3}|ms|steps=|versus";
    prop_oneof![
        7 => known.clone().prop_map(str::to_owned),
        1 => known.prop_map(str::to_uppercase),
        2 => typed,
        1 => "\\PC{0,12}",
    ]
}

proptest! {
    #![proptest_config(seeded(400))]

    #[test]
    fn any_text_as_an_address(text in "\\PC{0,200}") {
        for prefix in ["", "#/s/", "#/s/1", "#/v/", "#/v/1", "#/vs/", "#/p/", "#/p/raft/", "#/p/raft/start?"] {
            if let Err(error) = open(&format!("{prefix}{text}")) {
                check_translated(&error);
            }
        }
    }

    #[test]
    fn any_bytes_with_a_valid_checksum(bytes in prop::collection::vec(any::<u8>(), 0..300), flag in 0_u8..3) {
        for version in ['1', '2'] {
            let link = consistory_session::link_from_versioned_bytes(version, &bytes, flag);
            for link in [link.replace("#/s/", "#/v/"), link] {
                if let Err(error) = open(&link) {
                    check_translated(&error);
                }
            }
        }
    }

    #[test]
    fn any_tokens_as_a_scenario(lines in prop::collection::vec(prop::collection::vec(word(), 0..7), 0..12)) {
        let lines: Vec<String> = lines.into_iter().map(|words| words.join(" ")).collect();
        try_scenario(&format!("protocol raft\n{}", lines.join("\n")));
    }

    #[test]
    fn any_tokens_as_a_comparison(lines in prop::collection::vec(prop::collection::vec(word(), 0..7), 0..12)) {
        let lines: Vec<String> = lines.into_iter().map(|words| words.join(" ")).collect();
        if let Err(error) = open_text(&format!("versus raft, primary-backup\n{}", lines.join("\n"))) {
            check_translated(&error);
        }
    }

    #[test]
    fn any_characters_after_a_keyword(
        keyword in "set|versus|say en|title zh|at|cut|partition|client c1|await|expect count|log",
        rest in "([ “”「\"\\\\＝=，,#{}%→–.*+\r\u{200B}Ｎ1s你]|steps|within|zh){0,16}",
    ) {
        for first in ["", "protocol raft\n", "versus raft, saga\n"] {
            if let Err(error) = open_text(&format!("{first}{keyword} {rest}")) {
                check_translated(&error);
            }
        }
    }

    #[test]
    fn any_text_as_a_scenario(text in "\\PC{0,300}") {
        try_scenario(&text);
    }

    #[test]
    fn a_changed_link_of_a_real_run(index in 0_usize..400, replacement in "[A-Za-z0-9_-]") {
        let last = include_str!("../links/golden-links.txt").lines().last().unwrap_or_default();
        let mut link = last.split_once(' ').map(|(_, link)| link.to_owned()).unwrap_or_default();
        let index = index % link.len().max(1);
        link.replace_range(index..=index, &replacement);
        if let Err(error) = open(&link) {
            check_translated(&error);
        }
    }
}

#[test]
fn a_rejected_action_names_its_process_as_the_text_does() {
    for (text, expected) in
        [("protocol raft\ncrash c1", "c1 is a client"), ("protocol two-phase-commit\nrestart rm2", "rm2 ")]
    {
        let error = open_scenario(text).err().expect("the action is rejected");
        assert!(english(&error.text).starts_with(expected), "{}", english(&error.text));
    }
}

#[test]
fn errors_have_positions() {
    for (text, line, column, key) in [
        ("", 1, 1, "problem.scenario.no_protocol"),
        ("set nodes=3", 1, 1, "problem.scenario.unexpected"),
        ("protocol pastry", 1, 10, "problem.protocol"),
        ("protocol raft\ncrash", 2, 6, "problem.scenario.missing"),
        ("protocol raft\nrun 300", 2, 5, "problem.scenario.unexpected"),
        ("protocol raft\nset nodes=12", 2, 11, "problem.parameter.range"),
        ("protocol raft\n\ncrash n9", 3, 7, "problem.scenario.unexpected"),
        ("protocol raft\ncut n1 => n2", 2, 8, "problem.scenario.unexpected"),
        ("protocol raft\nheal now", 2, 6, "problem.scenario.surplus"),
        ("protocol raft\nat 50ms heal\nat 20ms heal", 3, 9, "problem.scenario.past"),
        ("protocol raft\nrun 5ms\nlog n1 1 1 4", 3, 1, "problem.scenario.too_late"),
        ("protocol raft\nmutant no-such-rule", 2, 8, "problem.scenario.unexpected"),
        ("protocol raft\nclient c1 sing", 2, 11, "problem.operation"),
        ("protocol raft\nrestart n1", 2, 1, "problem.edit.is_up"),
        ("protocol raft\npartition {n1 n2", 2, 17, "problem.scenario.missing"),
        ("protocol raft\nexpect joy holds", 2, 8, "problem.scenario.unexpected"),
        ("protocol raft\nlog n1 3 2 1", 2, 1, "problem.scenario.directive"),
        ("protocol raft\ndance n1", 2, 1, "problem.scenario.unexpected"),
    ] {
        let error = open_scenario(text).err().unwrap_or_else(|| panic!("{text:?} is accepted"));
        assert_eq!((error.line, error.column, error.text.key), (Some(line), Some(column), key), "{text:?}");
        check_translated(&error);
    }
}
