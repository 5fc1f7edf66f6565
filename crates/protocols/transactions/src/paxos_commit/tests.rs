//! Tests of Paxos Commit on the kernel. Random faults and mutants are tested in `crates/tools/lab`.

use super::formula::{formula, two_phase};
use super::message::Message;
use super::roles::{Layout, Roles};
use super::{Begin, Config, MANAGER, PaxosCommit};
use crate::atomic_commit::Directive;
use crate::atomic_commit::harness::{CommitRun, assert_executed_once, assert_vote_no_aborts_once, writes};
use consistory_kernel::{ClientPolicy, Edit, Flight, Latency, MS, MessageAction, Opaque, ProcessId};
use consistory_protocol_api::testing::Run;
use consistory_protocol_api::{Render, Spec};

const BEGINS: [Begin; 2] = [Begin::Coordinator, Begin::Participant];
const LAYOUTS: [Layout; 3] = [Layout::Apart, Layout::Leader, Layout::Together];

/// Creates a run with `rms` RMs, 2F + 1 acceptors and a latency of 10 ms.
fn new_run(config: Config, rms: u16) -> Run<PaxosCommit> {
    let acceptors = u16::try_from(2 * config.faults + 1).expect("a small number");
    let nodes = match config.layout {
        Layout::Apart => 1 + rms + acceptors,
        Layout::Leader => rms + acceptors,
        Layout::Together => rms,
    };
    Run::with_nodes(nodes, config)
}

fn roles(run: &Run<PaxosCommit>) -> Roles {
    run.world.config().roles(run.world.node_count())
}

/// Returns the messages and delays given by the paper's figure for N RMs and F faults.
fn figure(config: &Config, rms: u32) -> (u32, u32) {
    let faults = config.faults;
    let usual = (rms + 1) * (faults + 3);
    let faster = rms * (2 * faults + 3);
    let orders = match (config.layout, config.begin) {
        (Layout::Together, _) | (Layout::Apart | Layout::Leader, Begin::Coordinator) => 1,
        // A sole RM needs no prepare request.
        (Layout::Apart | Layout::Leader, Begin::Participant) => 2 * u32::from(rms > 1),
    };
    let is_two_phase = faults == 0 && config.layout != Layout::Apart;
    let delays = orders + if config.fast || is_two_phase { 2 } else { 3 };
    match (config.fast, config.layout, config.begin) {
        (_, Layout::Together, _) if rms == 1 => (0, 0),
        (false, Layout::Apart, _) => (usual - 2, delays),
        (false, Layout::Leader, Begin::Participant) => (usual - 4, delays),
        (false, Layout::Leader, Begin::Coordinator) => (usual - 3, delays),
        (false, Layout::Together, _) => (rms * (faults + 3) - 3, delays),
        (true, Layout::Apart, Begin::Participant) => (faster, delays),
        (true, Layout::Apart, Begin::Coordinator) => (faster + faults + 1, delays),
        (true, Layout::Leader, Begin::Participant) => (faster - 1, delays),
        (true, Layout::Leader, Begin::Coordinator) => (faster + faults, delays),
        (true, Layout::Together, _) => ((rms - 1) * (2 * faults + 3), delays),
    }
}

/// Returns every combination of initiator, layout and variant.
fn configs() -> Vec<Config> {
    let mut configs = Vec::new();
    for begin in BEGINS {
        for layout in LAYOUTS {
            for fast in [false, true] {
                configs.push(Config { begin, layout, fast, ..Config::default() });
            }
        }
    }
    configs
}

#[test]
fn costs_match_the_papers_figure() {
    for faults in 0..=2 {
        for config in configs().into_iter().map(|config| Config { faults, ..config }) {
            for rms in 1..=5 {
                if config.layout == Layout::Together && u32::from(rms) < 2 * faults + 1 {
                    continue;
                }
                let mut run = new_run(config.clone(), rms);
                run.submit(&writes(rms));
                run.run_until(500 * MS);
                let costs = run.costs();
                let actual = (costs.messages, u32::from(costs.delays), costs.forced);
                let (messages, delays) = figure(&config, u32::from(rms));
                let about = format!("{rms} RMs, {config:?}");
                assert_eq!(actual, (messages, delays, u32::from(rms) + faults + 1), "{about}");
                let expected = formula(&config, run.world.node_count(), &costs).expect("the transaction committed");
                let expected = (expected.messages.value, expected.delays.value, expected.forced.value);
                assert_eq!(actual, expected, "{about}");
                assert!(run.holds("quiet") && run.world.violations().is_empty(), "{about}");
            }
        }
    }
}

/// The paper's example (§5): five RMs and one fault cost 17 messages, 20 in the faster variant, 12 in two-phase commit.
#[test]
fn five_resource_managers_cost_what_the_paper_says() {
    for (fast, messages) in [(false, 17), (true, 20)] {
        let mut run = new_run(Config { layout: Layout::Together, fast, ..Config::default() }, 5);
        run.submit(&writes(5));
        run.run_until(500 * MS);
        assert_eq!(run.costs().messages, messages);
        assert_eq!(two_phase(run.world.config(), run.world.node_count(), 5).messages.value, 12);
    }
}

/// With F = 0, the acceptor on the manager's node is the coordinator of two-phase commit.
#[test]
fn tolerating_zero_faults_is_two_phase_commit() {
    for begin in BEGINS {
        let config = Config { begin, layout: Layout::Leader, faults: 0, ..Config::default() };
        let mut run = new_run(config.clone(), 4);
        run.submit(&writes(4));
        run.run_until(500 * MS);
        let costs = run.costs();
        let expected = two_phase(&config, run.world.node_count(), 4);
        let actual = (costs.messages, costs.forced, u32::from(costs.delays));
        assert_eq!(actual, (expected.messages.value, expected.forced.value, expected.delays.value), "{begin:?}");
    }
}

/// One node crashes at any time and restarts. The transaction is atomic and terminates.
#[test]
fn a_crash_at_any_time_preserves_atomicity() {
    for config in configs().into_iter().map(|config| Config { stagger: 3 * MS, ..config }) {
        let rms = if config.layout == Layout::Together { 3 } else { 2 };
        let nodes = new_run(config.clone(), rms).world.node_count();
        for crashed in (0..nodes).map(ProcessId) {
            for time in (10..150).step_by(5) {
                let mut run = new_run(config.clone(), rms);
                run.submit("txn write x 1, write y 1");
                run.run_until(time * MS);
                run.crash(crashed);
                run.run_until((time + 70) * MS);
                run.apply(&Edit::Restart(crashed));
                run.run_until(4_000 * MS);
                run.assert_settled(&format!("{config:?} {crashed} at {time}"));
            }
        }
    }
}

/// The manager or any acceptor crashes permanently at any time. No RM blocks.
#[test]
fn one_permanent_failure_does_not_block() {
    let mut outcomes = [0, 0];
    for config in configs().into_iter().filter(|config| config.layout != Layout::Together) {
        for crashed in roles(&new_run(config.clone(), 2)).candidates() {
            for time in (10..150).step_by(5) {
                let mut run = new_run(config.clone(), 2);
                run.submit("txn write x 1, write y 1");
                run.run_until(time * MS);
                run.crash(crashed);
                run.run_until(4_000 * MS);
                run.assert_settled(&format!("{config:?} {crashed} at {time}"));
                outcomes[usize::from(run.value("x").is_some())] += 1;
            }
        }
    }
    assert!(outcomes[0] > 20 && outcomes[1] > 200, "{outcomes:?}");
}

/// F acceptors and the manager crash permanently at any time.
#[test]
fn losing_two_acceptors_and_the_manager_does_not_block() {
    for time in (35..120).step_by(5) {
        let mut run = new_run(Config { faults: 2, ..Config::default() }, 2);
        run.submit("txn write x 1, write y 1");
        run.run_until(time * MS);
        let acceptors: Vec<ProcessId> = roles(&run).acceptors().take(2).collect();
        for id in acceptors.into_iter().chain([MANAGER]) {
            run.crash(id);
        }
        run.run_until(5_000 * MS);
        run.assert_settled(&format!("at {time}"));
    }
}

/// With F + 1 acceptors down, the RMs block until one restarts.
#[test]
fn a_majority_of_acceptors_is_needed() {
    let mut run = new_run(Config::default(), 2);
    run.submit("txn write x 1, write y 1");
    run.run_until(45 * MS);
    let acceptors: Vec<ProcessId> = roles(&run).acceptors().skip(1).collect();
    for id in &acceptors {
        run.crash(*id);
    }
    run.run_until(3_000 * MS);
    assert!(run.holds("blocked rm1") && run.holds("blocked rm2") && !run.holds("quiet"));
    run.apply(&Edit::Restart(acceptors[0]));
    run.run_until(4_500 * MS);
    run.assert_settled("one acceptor restarted");
    assert_eq!(run.value("x"), Some(1), "the first acceptor had accepted it");
}

/// A restarted manager re-executes a retried request, unless the first execution can still commit.
#[test]
fn a_repeated_request_takes_effect_once() {
    for config in configs() {
        for time in (10..130).step_by(3) {
            let mut run = new_run(config.clone(), 3);
            let client = ProcessId(run.world.node_count());
            let policy = ClientPolicy { retry_after: 60 * MS, give_up_after: 3_000 * MS };
            run.apply(&Edit::Patience(client, policy));
            run.submit("txn add x 1, add y 1");
            run.run_until(time * MS);
            run.crash(MANAGER);
            run.apply(&Edit::Restart(MANAGER));
            run.run_until(5_000 * MS);
            let about = format!("{config:?} at {time}");
            run.assert_settled(&about);
            assert!(run.value("x").is_none_or(|value| value == 1), "{about}: {:?}", run.value("x"));
            assert_eq!(run.world.counters().operations_ok, 1, "{about}");
        }
    }
}

#[test]
fn a_duplicate_request_is_executed_once() {
    for config in configs() {
        assert_executed_once::<PaxosCommit>(config);
    }
}

#[test]
fn a_transaction_reported_as_aborted_is_never_executed() {
    for config in configs() {
        let rms = if config.layout == Layout::Together { 3 } else { 2 };
        let about = format!("{config:?}");
        new_run(config, rms).assert_abort_is_final(&about);
    }
}

/// rm1 prepares, rm2 makes the transaction abort, and then rm1 receives a duplicate prepare request.
#[test]
fn a_resource_manager_proposes_one_value_in_ballot_0() {
    let rm1 = ProcessId(1);
    let rm2 = ProcessId(2);
    let mut setup = PaxosCommit::defaults();
    setup.directives.push((rm2, Directive::VoteNo));
    let mut run = Run::new(&setup);
    run.submit("txn write x 1, write y 1");
    let order = |run: &Run<PaxosCommit>| {
        let mut orders = run.world.flights().filter(|flight| flight.to == rm1);
        orders
            .find(|flight| matches!(flight.body.message().map(Opaque::get), Some(Message::Prepare { .. })))
            .map(|flight| flight.id)
    };
    while order(&run).is_none() {
        run.run_for(MS);
    }
    let original = order(&run).expect("the prepare request is in flight");
    run.apply(&Edit::Message(original, MessageAction::Duplicate));
    let copy = run.world.flights().map(|flight| flight.id).max().expect("the copy");
    run.apply(&Edit::Message(copy, MessageAction::Hold));
    run.run_for(1_000 * MS);
    assert!(run.holds("aborted 1") && run.holds("quiet"));
    run.apply(&Edit::Message(copy, MessageAction::Release));
    for _ in 0..50 {
        run.run_for(MS);
        let proposes =
            |flight: &Flight| matches!(flight.body.message().map(Opaque::get), Some(Message::Phase2a { .. }));
        assert!(!run.world.flights().any(|flight| flight.from == rm1 && proposes(flight)), "it was prepared");
    }
}

#[test]
fn the_vote_no_directive_aborts_one_transaction() {
    assert_vote_no_aborts_once::<PaxosCommit>();
}

/// After the manager crashes, an acceptor becomes leader, and later transactions go directly to it.
#[test]
fn the_next_transaction_begins_with_the_new_leader() {
    let mut run = new_run(Config { begin: Begin::Participant, ..Config::default() }, 2);
    run.submit("txn write x 1, write y 1");
    run.run_until(65 * MS);
    run.crash(MANAGER);
    run.run_until(1_500 * MS);
    assert!(run.holds("leader rm1 a1") && run.holds("value x 1"));
    run.submit("txn write x 2, write y 2");
    run.run_until(1_620 * MS);
    assert_eq!((run.value("x"), run.value("y")), (Some(2), Some(2)));
    assert!(run.holds("quiet") && run.world.violations().is_empty());
}

#[test]
fn every_node_has_a_role_at_any_cluster_size() {
    for nodes in 1..=PaxosCommit::NODES_MAX {
        for layout in LAYOUTS {
            for faults in 0..=2 {
                let roles = Roles::new(nodes, layout, faults);
                let about = format!("{nodes} {layout:?} {faults}");
                assert!(roles.rm_count() >= 1, "{about}");
                assert_eq!(roles.names().nodes(), nodes, "{about}");
                let mut acceptors: Vec<ProcessId> = roles.acceptors().collect();
                acceptors.dedup();
                assert_eq!(acceptors.len(), usize::from(2 * roles.faults + 1), "{about}");
                assert!(acceptors.iter().all(|id| id.0 < nodes), "{about}");
                assert_eq!(roles.candidates().len(), roles.candidate_count(), "{about}");
                let is_all =
                    |id: ProcessId| roles.is_acceptor(id) || roles.placement().has(id) || roles.is_candidate(id);
                assert!((0..nodes).map(ProcessId).all(is_all), "{about}");
            }
        }
    }
    let roles = Roles::new(12, Layout::Apart, 2);
    assert_eq!((roles.rm_count(), roles.faults), (6, 2));
}

#[test]
fn cards_show_instances() {
    let mut run = new_run(Config::default(), 2);
    run.apply(&Edit::LinkLatency(ProcessId(2), ProcessId(3), Latency::Constant(50 * MS)));
    run.submit("txn write x 1, read y");
    run.run_until(52 * MS);
    assert_eq!([1, 3, 4].map(|id| run.log_labels(id)), ["P", "", "V"]);
    assert_eq!(run.node_card(3).dots.map(|dots| (dots.have, dots.quorum)), Some((1, 2)));
    assert_eq!(run.node_card(0).dots.map(|dots| (dots.have, dots.quorum)), Some((0, 2)));
    assert_eq!(run.node_card(4).fields.len(), 1);
    assert_eq!(PaxosCommit::matrix(&run.world).expect("logs").rows.len(), 6);
}

#[test]
fn names_follow_the_layout() {
    let mut config = Config::default();
    let name = |config: &Config, id: u16| PaxosCommit::names(7, config).name(ProcessId(id));
    assert_eq!([0, 1, 4].map(|id| name(&config, id)), ["tm", "rm1", "a1"]);
    config.layout = Layout::Leader;
    assert_eq!([0, 1, 5].map(|id| name(&config, id)), ["tm", "rm1", "a1"]);
    config.layout = Layout::Together;
    assert_eq!([0, 6].map(|id| name(&config, id)), ["rm1", "rm7"]);
}
