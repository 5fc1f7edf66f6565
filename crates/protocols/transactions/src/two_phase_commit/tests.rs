//! Tests of two-phase commit on the kernel. Random faults and mutants are tested in `crates/tools/lab`.

use super::formula::formula;
use super::node::Node;
use super::{Begin, COORDINATOR, Config, Presume, TwoPhaseCommit};
use crate::atomic_commit::checker::ABORTED_DESPITE_YES;
use crate::atomic_commit::harness::{CommitRun, assert_executed_once, assert_vote_no_aborts_once, writes};
use consistory_kernel::{Edit, MS, ProcessId};
use consistory_protocol_api::testing::Run;
use consistory_protocol_api::{Render, Spec};

const BEGINS: [Begin; 3] = [Begin::Coordinator, Begin::Participant, Begin::Together];
const PRESUMPTIONS: [Presume; 3] = [Presume::Nothing, Presume::Abort, Presume::Commit];

/// Creates a run with the given number of participants and a latency of 10 ms.
fn new_run(config: Config, participants: u16) -> Run<TwoPhaseCommit> {
    Run::with_nodes(if config.begin == Begin::Together { participants } else { participants + 1 }, config)
}

#[test]
fn costs_match_the_formulas() {
    for participants in 2..=5 {
        let count = u32::from(participants);
        for begin in BEGINS {
            for presume in PRESUMPTIONS {
                let mut run = new_run(Config { begin, presume, ..Config::default() }, participants);
                run.submit(&writes(participants));
                run.run_until(300 * MS);
                let is_collecting = u32::from(presume == Presume::Commit);
                let messages = match begin {
                    Begin::Coordinator => 3 * count,
                    Begin::Participant if presume == Presume::Commit => 3 * count + 1,
                    Begin::Participant => 3 * count - 1,
                    Begin::Together => 3 * count - 3,
                };
                let learned = if begin == Begin::Coordinator && presume != Presume::Commit { count } else { 0 };
                let forced = count + 1 + is_collecting + learned;
                let delays = if begin == Begin::Participant { 4 } else { 3 };
                let costs = run.costs();
                let actual = (costs.messages, costs.forced, costs.delays);
                assert_eq!(actual, (messages, forced, delays), "{participants} {begin:?} {presume:?}");
                let expected =
                    formula(run.world.config(), run.world.node_count(), &costs).expect("the transaction committed");
                let expected = (expected.messages.value, expected.forced.value, expected.delays.value);
                assert_eq!(expected, (messages, forced, u32::from(delays)), "{participants} {begin:?} {presume:?}");
                assert!(run.world.violations().is_empty());
            }
        }
    }
}

#[test]
fn read_only_participants_cost_what_the_formulas_say() {
    let ops = ["txn read x, write y 1, read z", "txn write x 1, read y, read z", "txn read x, read y, read z"];
    for op in ops {
        for begin in BEGINS {
            for presume in PRESUMPTIONS {
                let mut run = new_run(Config { begin, presume, read_only: true, ..Config::default() }, 3);
                run.submit(op);
                run.run_until(300 * MS);
                let costs = run.costs();
                let expected =
                    formula(run.world.config(), run.world.node_count(), &costs).expect("the transaction committed");
                let actual = (costs.messages, costs.forced, u32::from(costs.delays));
                let expected = (expected.messages.value, expected.forced.value, expected.delays.value);
                assert_eq!(actual, expected, "{op} {begin:?} {presume:?}");
                assert!(run.holds("quiet") && run.world.violations().is_empty());
            }
        }
    }
}

/// One node crashes at any time and restarts. The transaction is atomic and terminates.
#[test]
fn a_crash_at_any_time_preserves_atomicity() {
    let configs = BEGINS.iter().flat_map(|begin| PRESUMPTIONS.iter().map(move |presume| (*begin, *presume)));
    for (index, (begin, presume)) in configs.enumerate() {
        let config = Config {
            begin,
            presume,
            read_only: index % 2 == 0,
            cooperative: index % 3 == 0,
            stagger: 3 * MS,
            ..Config::default()
        };
        for crashed in (0..3).map(ProcessId) {
            for time in (10..130).step_by(3) {
                let mut run = new_run(config.clone(), if begin == Begin::Together { 3 } else { 2 });
                run.submit("txn write x 1, write y 1, read w");
                run.run_until(time * MS);
                run.crash(crashed);
                run.run_until((time + 70) * MS);
                run.apply(&Edit::Restart(crashed));
                run.run_until(4_000 * MS);
                let about = format!("{begin:?} {presume:?} {crashed} at {time}");
                run.assert_settled(&about);
            }
        }
    }
}

/// A read-only vote is not logged, so after a restart rm1 cannot tell it from no vote, which would mean abort.
#[test]
fn a_restarted_read_only_participant_does_not_report_an_abort() {
    let mut run = new_run(Config { read_only: true, cooperative: true, ..Config::default() }, 2);
    run.submit("txn read x, write y 1");
    run.run_until(42 * MS);
    let reader = ProcessId(1);
    run.apply(&Edit::Cut(COORDINATOR, ProcessId(2)));
    run.crash(reader);
    run.apply(&Edit::Restart(reader));
    run.run_until(1_000 * MS);
    assert!(run.holds("in-doubt rm2"));
    run.apply(&Edit::Heal);
    run.run_until(2_000 * MS);
    assert!(run.holds("value y 1") && run.world.violations().is_empty());
}

#[test]
fn a_duplicate_request_is_executed_once() {
    for begin in BEGINS {
        assert_executed_once::<TwoPhaseCommit>(Config { begin, ..Config::default() });
    }
}

#[test]
fn a_transaction_reported_as_aborted_is_never_executed() {
    for begin in [Begin::Coordinator, Begin::Participant, Begin::Together] {
        for presume in [Presume::Nothing, Presume::Abort, Presume::Commit] {
            let config = Config { begin, presume, ..Config::default() };
            new_run(config, 2).assert_abort_is_final(&format!("{begin:?} {presume:?}"));
        }
    }
}

/// AC4: if nothing fails and all vote yes, the decision is commit, provided that the vote timeout is long enough.
#[test]
fn a_short_vote_timeout_aborts_despite_unanimous_yes() {
    for (timeout, is_aborted) in [(15 * MS, true), (150 * MS, false)] {
        let mut run = new_run(Config { vote_timeout: timeout, ..Config::default() }, 2);
        run.submit("txn write x 1, write y 1");
        run.run_until(1_000 * MS);
        assert_eq!(run.world.reached() >> ABORTED_DESPITE_YES & 1 == 1, is_aborted, "{timeout}");
        assert_eq!(run.holds("committed 1"), !is_aborted, "{timeout}");
    }
}

#[test]
fn the_vote_no_directive_aborts_one_transaction() {
    assert_vote_no_aborts_once::<TwoPhaseCommit>();
}

/// rm1 is in doubt and restarts with its log intact. Another transaction on the same key must wait.
#[test]
fn an_in_doubt_transaction_is_relocked_after_a_restart() {
    let mut run = new_run(Config { lock_timeout: 2_000 * MS, ..Config::default() }, 2);
    run.submit("txn write x 1, write y 1");
    run.run_until(42 * MS);
    let rm1 = ProcessId(1);
    assert!(run.holds("in-doubt 2"));
    run.apply(&Edit::Partition(vec![vec![rm1], vec![COORDINATOR, ProcessId(2)]]));
    run.crash(rm1);
    run.apply(&Edit::Restart(rm1));
    assert!(run.holds("in-doubt rm1") && !run.holds("value x 1"));
    assert_eq!(run.value("x"), Some(1), "the uncommitted write is restored");
    let node: &Node = run.world.node(rm1).expect("the node is up");
    assert_eq!(node.site.store.entries().filter(|(_, _, lock)| lock.is_some()).count(), 1);
    run.apply(&Edit::Heal);
    run.run_until(1_000 * MS);
    assert!(run.holds("quiet") && run.holds("value x 1") && run.holds("value y 1"));
    assert!(run.world.violations().is_empty());
}

#[test]
fn a_single_node_has_every_role() {
    let mut run = new_run(Config { begin: Begin::Participant, ..Config::default() }, 0);
    run.submit("txn write x 1, write y 1, read x");
    run.run_until(200 * MS);
    assert_eq!((run.value("x"), run.value("y")), (Some(1), Some(1)));
    assert!(run.holds("cost messages 0") && run.holds("cost delays 0") && run.holds("quiet"));
}

#[test]
fn cards_show_logs_and_locks() {
    let mut run = new_run(Config::default(), 2);
    run.submit("txn write x 1, read y");
    run.run_until(42 * MS);
    assert_eq!([0, 1].map(|id| run.log_labels(id)), ["(S)", "Y"]);
    assert_eq!(run.node_card(1).fields.len(), 1);
    assert_eq!(run.node_card(0).dots.map(|dots| (dots.have, dots.quorum)), Some((0, 2)));
    assert_eq!(TwoPhaseCommit::matrix(&run.world).expect("logs").rows.len(), 3);
}

#[test]
fn names_follow_the_layout() {
    let mut config = Config::default();
    let names = |config: &Config| TwoPhaseCommit::names(4, config);
    assert_eq!(names(&config).name(COORDINATOR), "tm");
    config.begin = Begin::Together;
    assert_eq!(names(&config).name(COORDINATOR), "rm1");
    assert_eq!(TwoPhaseCommit::names(1, &Config::default()).nodes(), 1);
}
