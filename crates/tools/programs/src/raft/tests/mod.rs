//! Tests the monitor on the built-in Rafts: it raises no alarm under random faults, and does raise one for their
//! mutants, which are variants with a deliberate bug.

mod feed;
// The code that users copy into their own Raft to print its state.
#[path = "../../../../../../starters/raft-report/report.rs"]
mod snippet;

use super::{Continuity, Monitor, Printed, Record, Rule, Source};
use crate::{LogFile, RaftLogs};
use consistory_kernel::{MS, ProcessId};
use consistory_lab::{DiskFaults, FaultInjector, Run, SEARCH_RUNS, Search, SearchTarget};
use consistory_protocols::consensus::raft::Raft;
use consistory_protocols::consensus::raft_production::RaftProduction;
use consistory_sampling as sampling;
use consistory_session::scenario::slices::complete;
use consistory_session::words::{Language, template};
use consistory_session::{Overrides, open_run};
use feed::{Line, Observed, lines};

/// The number of runs of each Raft, unless the variable `CONSISTORY_RAFT_RUNS` overrides it.
const RUNS: u64 = 100;
/// The empty bit set of mutants, which selects the correct protocol.
const NO_MUTANTS: u32 = 0;
/// Each node's clock is ahead of the simulated time by zero, one or two times this many milliseconds.
const CLOCK_SKEW_MS: u64 = 1_700;

fn spec<P: Observed>() -> &'static consistory_protocol_api::AnySpec {
    consistory_protocols::spec_of(P::ID).expect("it is built in")
}

fn random_run<P: Observed>(seed: u64, mutants: u32) -> Run {
    let mut injector = FaultInjector::new(spec::<P>(), seed, mutants, DiskFaults::Kept);
    injector.inject(&|_world| false); // The closure says whether to stop early.
    injector.into_run()
}

/// Checks lines as if a script had reported them.
fn check_in_order(lines: &[Line], nodes: u16) -> Monitor {
    let mut monitor = Monitor::new(nodes);
    for line in lines {
        let printed = Printed::find(&line.text).unwrap();
        let record = printed.record(Source::Script, |id| id.parse().ok().map(ProcessId)).unwrap();
        let continuity = if printed.sequence_number() == Some(0) { Continuity::Start } else { Continuity::Next };
        // The lines are complete and in their true order, so nothing is left unreported in any term.
        monitor.observe(line.node, &Record { continuity, settled_below: u32::MAX, ..record });
    }
    monitor
}

/// Writes the lines into one file per node, with clocks that are seconds apart, and returns the violation that reading
/// those files finds. `damage` gets each line with its number, and returns the part of it that is written.
fn check_as_files(lines: &[Line], nodes: u16, damage: impl Fn(usize, &Line) -> &str) -> Option<crate::LoggedViolation> {
    let mut texts = vec![String::new(); nodes.into()];
    for (number, line) in lines.iter().enumerate() {
        let skew_factor = u64::from(line.node.0 % 3);
        let time = line.time / MS + CLOCK_SKEW_MS * skew_factor;
        // Replace the line's real time by the simulated time. For example, `"ms":987` becomes `"ms":5,"real":987`, and
        // the reader ignores the field `real`.
        texts[line.node.index()] += &damage(number, line).replace("\"ms\"", &format!("\"ms\":{time},\"real\""));
        texts[line.node.index()].push('\n');
    }
    let files = texts.into_iter().map(|text| LogFile::new("node.log", text.into()).unwrap());
    complete(RaftLogs::read(files.collect())).ok()?.runs.iter().find_map(|run| run.violation().cloned())
}

/// Asserts that random runs of a correct Raft raise no alarm. Each of `expected_parts` must occur in some printed line,
/// to prove that the runs exercise the feature that it stands for.
fn assert_no_alarm<P: Observed>(expected_parts: &[&str]) {
    let runs = std::env::var("CONSISTORY_RAFT_RUNS").map_or(sampling::count(RUNS), |runs| runs.parse().unwrap());
    let mut unseen = expected_parts.to_vec();
    for seed in 1..=runs {
        let run = random_run::<P>(seed, NO_MUTANTS);
        let nodes = run.setup.nodes;
        let is_zero_based = seed % 2 == 0;
        let lines = lines::<P>(run, is_zero_based);
        unseen.retain(|part| !lines.iter().any(|line| line.text.contains(part)));
        let finding = check_in_order(&lines, nodes).finding;
        assert!(finding.is_none(), "seed {seed}: {finding:?}");
        let skewed = check_as_files(&lines, nodes, |_, line| &line.text);
        assert!(skewed.is_none(), "seed {seed}, with skew: {skewed:?}");
        // Damage the files in a way that varies with the seed. In every group of `period` lines, one line is lost and
        // one loses its last three characters. The period is between 3 and 42.
        let period = usize::try_from(3 + seed % 40).unwrap();
        // One node loses its whole file, and one loses the second half. For some seeds these ids are beyond the last
        // node, so that no node is affected.
        let node_without_file = seed % 7;
        let node_with_half_file = seed % 5;
        let damaged = check_as_files(&lines, nodes, |number, line| {
            let node = u64::from(line.node.0);
            let is_in_second_half = number > lines.len() / 2;
            if node == node_without_file || (node == node_with_half_file && is_in_second_half) {
                return "";
            }
            match number % period {
                0 => "",
                1 => &line.text[..line.text.len() - 3],
                _ => &line.text,
            }
        });
        assert!(damaged.is_none(), "seed {seed}, with gaps: {damaged:?}");
    }
    // With fewer runs than usual, a feature may be missing by chance.
    if runs >= RUNS {
        assert!(unseen.is_empty(), "no run has {unseen:?}");
    }
}

#[test]
fn raft_raises_no_alarm() {
    let snapshot = r#""snapshot":["#;
    let no_op = "NoOp";
    // A program that counts from 0 prints -1 until it has committed an entry.
    let nothing_committed = r#""commit":-1"#;
    assert_no_alarm::<Raft>(&[snapshot, no_op, nothing_committed]);
}

/// The pre-candidates of this Raft are reported as candidates that keep their term and vote, as many programs would
/// report them.
#[test]
fn raft_with_pre_vote_and_membership_changes_raises_no_alarm() {
    // A list of members that begins with the nodes 0 and 2 shows that the membership has changed.
    let members_without_node_1 = r#"members":[0,2"#;
    assert_no_alarm::<RaftProduction>(&[members_without_node_1]);
}

fn first_broken_rule<P: Observed>(run: Run) -> Option<Rule> {
    let nodes = run.setup.nodes;
    let is_zero_based = false;
    Some(check_in_order(&lines::<P>(run, is_zero_based), nodes).finding?.rule())
}

/// Returns the first rule that the monitor finds broken in a mutant's counterexample, or else in its random runs.
fn broken_rule<P: Observed>(mutant: &str) -> Option<Rule> {
    let spec = spec::<P>();
    let bit = spec.mutants.iter().position(|known| known.id == mutant)?;
    let mutants = 1 << bit;
    let target = SearchTarget::for_mutants(spec, mutants, DiskFaults::Kept);
    let counterexample = Search::Violation(spec, target).run(1..=SEARCH_RUNS).found?.1.run;
    // The counterexample ends as soon as the simulator detects the violation. The simulator knows of a commit before
    // any node does, but the monitor under test sees only the nodes' records. So let the run go on for two more
    // seconds.
    let continued = Run { until: counterexample.until + 2_000 * MS, ..counterexample };
    let random_runs = (1..=RUNS).map(|seed| random_run::<P>(seed, mutants));
    std::iter::once(continued).chain(random_runs).find_map(first_broken_rule::<P>)
}

fn assert_broken<P: Observed>(cases: &[(&str, Rule)]) {
    for (mutant, rule) in sampling::of(cases) {
        assert_eq!(broken_rule::<P>(mutant), Some(*rule), "{mutant}");
    }
}

/// Two of Raft's mutants are not listed here. They break the handling of clients, which the records do not show.
#[test]
fn the_mutants_of_raft_break_the_rule_that_they_disable() {
    assert_broken::<Raft>(&[
        ("vote-twice", Rule::OneVote),
        ("forget-vote", Rule::Persistence),
        ("skip-log-check", Rule::ElectionRestriction),
        ("count-old-terms", Rule::OwnTermCommit),
        ("small-quorum", Rule::MajorityVote),
        ("truncate-always", Rule::MajorityCommit),
        ("acknowledge-before-persisting", Rule::Persistence),
        ("skip-consistency-check", Rule::LogMatching),
        ("leader-drops-uncommitted", Rule::LeaderAppendOnly),
        ("apply-uncommitted", Rule::MajorityCommit),
        ("trust-log-on-restart", Rule::MajorityCommit),
        ("count-old-responses", Rule::MajorityVote),
    ]);
}

/// The mutants that are not listed break reads, leases or liveness. Majorities are not checked while members change, so
/// a wrong quorum is noticed only once it elects a second leader, or one that lacks a committed entry.
#[test]
fn wrong_quorums_are_found_under_membership_changes() {
    assert_broken::<RaftProduction>(&[
        ("count-learners", Rule::LeaderCompleteness),
        ("switch-directly", Rule::ElectionSafety),
        ("overlap-changes", Rule::LeaderCompleteness),
        ("count-old-responses", Rule::MajorityVote),
    ]);
    // Random faults do not make the mutant `change-before-commit` lose an entry, so use the scenario that does.
    let scenario =
        open_run(consistory_session::Source::Address("#/p/raft-production/bug-of-2015"), &Overrides::default())
            .unwrap()
            .session;
    let timeline = scenario.timeline();
    let edits = timeline.edits().map(|(_, moment, edit)| (moment, edit.clone())).collect();
    let run = Run { setup: scenario.setup().clone(), edits, until: timeline.tip().time() };
    assert_eq!(first_broken_rule::<RaftProduction>(run), Some(Rule::LeaderCompleteness));
}

#[test]
fn each_rule_has_its_texts() {
    for key in Rule::PROPERTIES.iter().flat_map(|rule| [rule.name, rule.says]) {
        let in_this_crate = crate::WORDS.template("en", key);
        let in_session_crate = template(Language::English, key);
        assert!(in_this_crate.is_some() || in_session_crate.is_some(), "{key}");
    }
}
