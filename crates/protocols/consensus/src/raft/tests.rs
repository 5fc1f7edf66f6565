//! Raft on the simulator: elections, replication and rendering. Mutants are tested in the crate's `tests`.

use super::{Directive, Raft, Timer};
use consistory_kernel::{DiskOutcome, Edit, Journal, MS, Moment, ProcessId, StepId, World};
use consistory_protocol_api::blocks::kv::Op;
use consistory_protocol_api::testing::scene_of;
use consistory_protocol_api::testing::{Run, number};
use consistory_protocol_api::{ClientOp, Render, Spec};
use consistory_scene::Text;

#[test]
fn five_servers_elect_a_leader_and_commit_a_write() {
    let setup = Raft::defaults();
    let mut journal = Journal::from_step(StepId(0));
    let mut world = World::new(&setup, &mut journal).expect("the setup is valid");
    world.run_to(Moment::after(1_000 * MS), &mut journal);
    let leaders = (0..5).filter(|id| world.node(ProcessId(*id)).is_some_and(super::node::Node::is_leader)).count();
    assert_eq!(leaders, 1);
    let op = Op::parse("write x 1").expect("an operation");
    world.apply(&Edit::invoke(ProcessId(5), op, None), &mut journal).expect("c1 is idle");
    world.run_to(Moment::after(2_000 * MS), &mut journal);
    assert_eq!(world.counters().operations_ok, 1);
    for id in (0..5).map(ProcessId) {
        let node = world.node(id).expect("all servers are up");
        assert_eq!(node.store.values().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>(), ["x=1"]);
    }
    assert!(world.violations().is_empty());
}

/// "Stepping down on a higher term does not re-arm the election timer; granting a vote or hearing the leader does."
#[test]
fn denying_a_vote_does_not_reset_the_election_timer() {
    let refuser = ProcessId(0);
    let candidate = ProcessId(1);
    let voter = ProcessId(2);
    let mut setup = Raft::defaults();
    setup.directives.push((refuser, Directive::Log(vec![1, 1])));
    let mut journal = Journal::from_step(StepId(0));
    let mut world = World::new(&setup, &mut journal).expect("the setup is valid");
    let fires_at = |world: &World<Raft>, id| {
        let armed = world.timers(id).iter().find(|armed| armed.timer == Timer::Election);
        armed.map(|armed| armed.fires_at).expect("a follower has an election timer")
    };
    // The refuser starts in term 1, so only the candidate's second election has a higher term.
    for _ in 0..2 {
        world.apply(&Edit::Rearm(candidate, 0), &mut journal).expect("the server is up");
        let until = Moment::after(world.time());
        world.run_to(until, &mut journal);
    }
    let before = (fires_at(&world, refuser), fires_at(&world, voter));
    world.run_to(Moment::after(25 * MS), &mut journal);
    let stepped_down = world.node(refuser).expect("the server is up");
    assert_eq!(
        (stepped_down.term(), stepped_down.durable.vote),
        (2, None),
        "the server has stepped down and denied its vote"
    );
    assert_eq!(fires_at(&world, refuser), before.0);
    assert_eq!(world.node(voter).expect("the server is up").durable.vote, Some(candidate));
    assert_ne!(fires_at(&world, voter), before.1, "granting a vote resets the election timer");
}

#[test]
fn a_crashed_server_shows_its_disk() {
    let survivor = ProcessId(1);
    let lost = ProcessId(2);
    let mut setup = Raft::defaults();
    for id in [survivor, lost] {
        setup.directives.push((id, Directive::Log(vec![1, 1, 2])));
    }
    let mut journal = Journal::from_step(StepId(0));
    let mut world = World::new(&setup, &mut journal).expect("the setup is valid");
    world.apply(&Edit::Crash(survivor, DiskOutcome::Kept), &mut journal).expect("the server is up");
    world.apply(&Edit::Crash(lost, DiskOutcome::Lost), &mut journal).expect("the server is up");
    let scene = scene_of(&world);
    let shown = |id| {
        let strip = scene.card(id).and_then(|card| card.strip.as_ref()).expect("every card shows a log");
        let cells = &strip.cells;
        cells.iter().map(|cell| (cell.label.as_str(), cell.committed)).collect::<Vec<_>>()
    };
    assert_eq!(shown(survivor), [("1", false), ("1", false), ("2", false)]);
    assert_eq!(shown(lost), []);
    let matrix = Raft::matrix(&world).expect("a server has a log");
    assert_eq!(matrix.rows[1].cells.len(), 3);
}

#[test]
fn each_of_forty_servers_has_a_vote_of_its_own() {
    let commits_with = |up: u16| {
        let mut journal = Journal::from_step(StepId(0));
        let setup = consistory_kernel::Setup { nodes: 40, ..Raft::defaults() };
        let mut world = World::new(&setup, &mut journal).expect("the setup is valid");
        for id in (0..40 - up).map(ProcessId) {
            world.apply(&Edit::Crash(id, DiskOutcome::Kept), &mut journal).expect("the server is up");
        }
        world.apply(&Edit::Rearm(ProcessId(39), 0), &mut journal).expect("the server is up");
        world.run_to(Moment::after(100 * MS), &mut journal);
        let op = Op::parse("write x 1").expect("an operation");
        world.apply(&Edit::invoke(ProcessId(40), op, Some(ProcessId(39))), &mut journal).expect("c1 is idle");
        world.run_to(Moment::after(1_000 * MS), &mut journal);
        world.counters().operations_ok
    };
    assert_eq!([commits_with(20), commits_with(21)], [0, 1]);
}

#[test]
fn the_diagram_states_the_quorum_that_is_in_force() {
    for (mutants, quorum) in [(0, 3), (1 << u8::from(super::Mutant::SmallQuorum), 2)] {
        let run = Run::<Raft>::with(|setup| setup.mutants = mutants);
        assert_eq!(
            super::diagram::note(&run.world),
            Text::key("raft.diagram.no_leader").with("quorum", number(quorum))
        );
    }
}
