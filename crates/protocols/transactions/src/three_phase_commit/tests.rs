//! Tests of three-phase commit on the kernel. Random crashes and mutants are tested in `crates/tools/lab`.

use super::node::{Report, SiteTxn, Stage};
use super::recovery::total_failure_outcome;
use super::{Config, MANAGER, ThreePhaseCommit};
use crate::atomic_commit::TxnOutcome;
use crate::atomic_commit::harness::{CommitRun, assert_executed_once, assert_vote_no_aborts_once, writes};
use crate::atomic_commit::view::CommitView;
use consistory_kernel::{Edit, Latency, MS, NodeSet, ProcessId};
use consistory_protocol_api::testing::Run;
use consistory_protocol_api::{Render, Spec};

const RM1: ProcessId = ProcessId(1);
const RM2: ProcessId = ProcessId(2);

/// Creates a run with the given number of participants and a latency of 10 ms.
fn new_run(participants: u16) -> Run<ThreePhaseCommit> {
    Run::with_nodes(participants + 1, Config::default())
}

#[test]
fn a_transaction_reported_as_aborted_is_never_executed() {
    Run::<ThreePhaseCommit>::with_nodes(3, Config::default()).assert_abort_is_final("three-phase commit");
}

#[test]
fn costs_match_the_formula() {
    for participants in 2..=5 {
        let mut run = new_run(participants);
        run.submit(&writes(participants));
        run.run_until(500 * MS);
        let costs = run.costs();
        let count = u32::from(participants);
        assert_eq!((costs.messages, costs.forced, costs.delays), (5 * count, 3 * count + 3, 5));
        let expected = ThreePhaseCommit::formula(&run.world, &costs).expect("the transaction committed");
        assert_eq!((expected.messages.value, expected.forced.value), (costs.messages, costs.forced));
        assert!(run.world.violations().is_empty());
    }
}

/// The coordinator crashes at any time and stays down: the participants decide without it.
#[test]
fn a_coordinator_crash_does_not_block() {
    let mut outcomes = [0, 0];
    for time in 10..160 {
        let mut run = new_run(2);
        run.submit("txn write x 1, write y 1");
        run.run_until(time * MS);
        run.crash(MANAGER);
        run.run_for(2_500 * MS);
        let about = format!("tm at {time}");
        run.assert_settled(&about);
        outcomes[usize::from(run.value("x").is_some())] += 1;
        run.apply(&Edit::Restart(MANAGER));
        run.run_for(1_000 * MS);
        run.assert_settled(&about);
    }
    assert!(outcomes[0] > 10 && outcomes[1] > 10, "{outcomes:?}");
}

#[test]
fn a_process_may_crash_and_restart_at_any_time() {
    for crashed in [MANAGER, RM1, RM2] {
        for time in 10..160 {
            for down in [0, 25, 300] {
                let mut run = new_run(2);
                run.submit("txn write x 1, write y 1");
                run.run_until(time * MS);
                run.crash(crashed);
                run.run_for(down * MS);
                run.apply(&Edit::Restart(crashed));
                run.run_for(3_000 * MS);
                run.assert_settled(&format!("{crashed} at {time} for {down}"));
            }
        }
    }
}

/// All permutations of the three processes.
const ORDERS: [[ProcessId; 3]; 6] = [
    [MANAGER, RM1, RM2],
    [MANAGER, RM2, RM1],
    [RM1, MANAGER, RM2],
    [RM1, RM2, MANAGER],
    [RM2, MANAGER, RM1],
    [RM2, RM1, MANAGER],
];

/// All processes crash and restart, in any order. Each learns any decision that another has made.
#[test]
fn a_total_failure_resolves_when_the_last_process_to_fail_recovers() {
    for failing in ORDERS {
        for returning in ORDERS {
            for time in (52..140).step_by(4) {
                for gap in [0, 6, 450] {
                    let mut run = new_run(2);
                    run.submit("txn write x 1, write y 1");
                    run.run_until(time * MS);
                    for id in failing {
                        run.crash(id);
                        run.run_for(gap * MS);
                    }
                    for id in returning {
                        run.apply(&Edit::Restart(id));
                        run.run_for(430 * MS);
                    }
                    run.run_for(3_000 * MS);
                    run.assert_settled(&format!("{failing:?} {returning:?} at {time}, {gap} apart"));
                }
            }
        }
    }
}

/// Two of three processes crash and the third decides. The two restart after the third has crashed as well.
#[test]
fn the_surviving_process_decides() {
    for [first, second, third] in ORDERS {
        for time in (52..140).step_by(4) {
            for gap in [0, 6, 450] {
                let mut run = new_run(2);
                run.submit("txn write x 1, write y 1");
                run.run_until(time * MS);
                run.crash(first);
                run.run_for(gap * MS);
                run.crash(second);
                run.run_for(1_500 * MS);
                let about = format!("{first} and {second} at {time}, {gap} apart");
                assert!(run.holds("quiet"), "{about}: {third} waits");
                run.crash(third);
                run.apply(&Edit::Restart(first));
                run.apply(&Edit::Restart(second));
                run.run_for(700 * MS);
                run.apply(&Edit::Restart(third));
                run.run_for(3_000 * MS);
                run.assert_settled(&about);
            }
        }
    }
}

/// Creates the state of a recovered process that has received the given reports.
fn recovered(own: Report, others: &[(ProcessId, Report)]) -> SiteTxn {
    SiteTxn {
        stage: own.stage,
        coordinator: own.coordinator,
        up: own.up,
        has_failed: true,
        reports: others.iter().copied().collect(),
        ..SiteTxn::working()
    }
}

#[test]
fn total_failure_recovery_uses_the_latest_coordinators_followers() {
    use Stage::{Committable, Uncertain};
    let report = |stage, coordinator, up| Report { stage, coordinator, up };
    let tm_report = report(Committable, MANAGER, NodeSet::from_iter([MANAGER, RM1, RM2]));
    let decides = |own, others: &[(ProcessId, Report)]| total_failure_outcome(RM1, &recovered(own, others));
    // rm2 is in rm1's UP set, so it may have continued.
    assert_eq!(decides(tm_report, &[(MANAGER, tm_report)]), None);
    assert_eq!(decides(tm_report, &[(MANAGER, tm_report), (RM2, tm_report)]), Some(TxnOutcome::Commit));
    // rm2 followed a later coordinator than the others, which failed earlier.
    let later = report(Uncertain, RM1, NodeSet::from_iter([RM1, RM2]));
    assert_eq!(decides(tm_report, &[(RM2, later)]), Some(TxnOutcome::Abort));
    // The last process to fail can decide alone.
    assert_eq!(decides(report(Uncertain, RM1, NodeSet::single(RM1)), &[]), Some(TxnOutcome::Abort));
    assert_eq!(decides(report(Committable, RM1, NodeSet::single(RM1)), &[]), Some(TxnOutcome::Commit));
}

#[test]
fn timeouts_must_exceed_the_latency_bound() {
    let mut setup = ThreePhaseCommit::defaults();
    setup.network.latency = Latency::Constant(10 * MS);
    assert!(ThreePhaseCommit::promises(&setup));
    let config = Config::default();
    assert!(config.tolerates_latency(8, &Latency::Uniform(10 * MS, 20 * MS)));
    assert!(!config.tolerates_latency(8, &Latency::Uniform(10 * MS, 60 * MS)));
    assert!(!config.tolerates_latency(4, &Latency::Exponential(MS)));
    assert!(!Config { decision_timeout: 200 * MS, ..config }.tolerates_latency(4, &Latency::Constant(10 * MS)));
}

#[test]
fn a_single_node_commits_alone() {
    let mut run = new_run(0);
    run.submit("txn write x 1, read x, write y 1");
    run.run_until(200 * MS);
    run.assert_settled("alone");
    assert_eq!(run.value("x"), Some(1));
    run.crash(MANAGER);
    run.apply(&Edit::Restart(MANAGER));
    run.run_for(100 * MS);
    assert_eq!(run.value("x"), Some(1));
}

#[test]
fn cards_show_each_stage() {
    let mut run = new_run(2);
    run.submit("txn write x 1, read y");
    run.run_until(68 * MS);
    assert_eq!([0, 1].map(|id| run.log_labels(id)), ["SP", "Y"]);
    assert_eq!(run.node_card(1).role.key, "three-phase-commit.role.uncertain");
    assert_eq!(run.node_card(0).dots.map(|dots| (dots.have, dots.quorum)), Some((0, 2)));
    assert_eq!(ThreePhaseCommit::matrix(&run.world).expect("logs").rows.len(), 3);
}

#[test]
fn the_vote_no_directive_aborts_one_transaction() {
    assert_vote_no_aborts_once::<ThreePhaseCommit>();
}

#[test]
fn a_duplicate_request_is_executed_once() {
    // The default lock timeout would abort a second execution while it waits for the first.
    assert_executed_once::<ThreePhaseCommit>(Config { lock_timeout: 1_000 * MS, ..Config::default() });
}
