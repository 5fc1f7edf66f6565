//! Multi-Paxos on the simulator. Random faults and mutants are tested in `crates/tools/lab`.

use super::log::Command;
use super::{Directive, MultiPaxos};
use consistory_kernel::{DiskOutcome, Edit, MS, ProcessId, Setup};
use consistory_protocol_api::testing::scene_of;
use consistory_protocol_api::testing::{N1, N2, N3, N4, N5, Run, number};
use consistory_protocol_api::{Names, Render, Spec};
use consistory_scene::Text;

/// The first clients, after five nodes.
const C1: ProcessId = ProcessId(5);
const C2: ProcessId = ProcessId(6);

/// Starts five nodes. n1 campaigns at once, and leads from 20 ms on.
fn elected(configure: impl Fn(&mut Setup<MultiPaxos>)) -> Run<MultiPaxos> {
    let mut run = Run::with(configure);
    run.apply(&Edit::Rearm(N1, 0));
    run.run_until(100 * MS);
    assert!(run.node(N1).is_leader());
    run
}

fn completed(run: &Run<MultiPaxos>) -> u64 {
    run.world.counters().operations_ok
}

/// Parses a `log` directive.
fn log(spans: &str) -> Directive {
    let words: Vec<&str> = spans.split(' ').collect();
    (MultiPaxos::DIRECTIVES.parse)("log", &words, Names::plain(5)).expect("a log")
}

#[test]
fn a_command_is_one_forced_write_at_each_node() {
    let mut run = elected(|_| {});
    let before = run.world.counters().forced_writes;
    run.invoke(C1, "write x 1", N1);
    run.run_until(250 * MS);
    assert_eq!(run.world.counters().forced_writes - before, 5);
    assert_eq!(completed(&run), 1);
    for id in [N1, N2, N3, N4, N5] {
        let values: Vec<String> = run.node(id).store.values().map(|(key, value)| format!("{key}={value}")).collect();
        assert_eq!(values, ["x=1"]);
    }
    assert!(run.holds("committed 1 everywhere") && run.holds("logs equal"));
    assert!(MultiPaxos::eventually(&run.world, 15));
    assert_eq!((run.samples("elections"), run.samples("split_votes")), (vec![1], vec![0]));
    assert_eq!(run.samples("commit_latency_ms"), [20 * MS], "one round trip from the proposal to the choice");
    assert!(run.world.violations().is_empty());
}

#[test]
fn chosen_marks_are_persisted_with_the_next_forced_write() {
    let mut run = elected(|_| {});
    run.invoke(C1, "write x 1", N1);
    run.run_until(250 * MS);
    run.invoke(C1, "write x 2", N1);
    run.run_until(350 * MS);
    let on_disk = |run: &Run<MultiPaxos>| run.world.disk(N2).map(|disk| (disk.log.prefix(), disk.log.last()));
    assert_eq!((run.node(N2).applied, on_disk(&run)), (2, Some((1, 2))));
    run.apply(&Edit::Crash(N2, DiskOutcome::Kept));
    run.apply(&Edit::Restart(N2));
    assert_eq!(run.node(N2).applied, 1);
    let messages = run.world.counters().messages;
    run.run_until(385 * MS);
    assert_eq!(run.node(N2).applied, 2, "it has accepted the leader's own proposal there");
    // Four heartbeats and four replies: no catch-up request was needed.
    assert_eq!(run.world.counters().messages - messages, 8);
}

/// The paper's example (Paxos Made Simple, §3), with its numbers.
#[test]
fn a_new_leader_adopts_what_is_reported_and_fills_the_gap() {
    let mut run = Run::<MultiPaxos>::with(|setup| {
        setup.config.lease = 0;
        for (id, spans) in [
            (N1, "1-134:1* 135-140:1"),
            (N2, "1-134:1* 138-139:1*"),
            (N3, "1-134:1* 135:1 138-139:1"),
            (N4, "1-134:1* 138-140:1"),
            (N5, "1-134:1*"),
        ] {
            setup.directives.push((id, log(spans)));
        }
    });
    run.apply(&Edit::Crash(N1, DiskOutcome::Kept));
    run.apply(&Edit::Rearm(N2, 0));
    run.run_until(25 * MS);
    let state = run.node(N2).leader_state().expect("n2 leads");
    assert_eq!(state.flight.keys().copied().collect::<Vec<_>>(), [135, 136, 137, 140]);
    assert_eq!((state.next, run.node(N2).applied), (141, 134));
    run.run_until(45 * MS);
    let node = run.node(N2);
    assert_eq!((node.log.prefix(), node.applied), (140, 140));
    let commands: Vec<Command> =
        (135..=140).filter_map(|slot| node.log.proposal(slot)).map(|stored| stored.command).collect();
    let given = |slot| Command::given(slot, 1);
    assert_eq!(commands, [given(135), Command::NoOp, Command::NoOp, given(138), given(139), given(140)]);
    run.apply(&Edit::Restart(N1));
    run.run_until(300 * MS);
    assert!(run.holds("committed 140 everywhere") && run.holds("logs equal"));
    assert!(run.world.violations().is_empty());
}

/// A proposal that only the old leader accepted is replaced, not mistaken for the chosen value.
#[test]
fn a_proposal_of_an_older_ballot_is_not_learned() {
    let mut run = elected(|setup| setup.config.lease = 0);
    run.apply(&Edit::Partition(vec![vec![N1, C1], vec![N2, N3, N4, N5, C2]]));
    run.invoke(C1, "write x 1", N1);
    run.apply(&Edit::Rearm(N2, 0));
    run.run_until(150 * MS);
    run.invoke(C2, "write x 2", N2);
    run.run_until(200 * MS);
    assert!(run.holds("leader n1") && run.holds("leader n2") && completed(&run) == 1);
    let command = |run: &Run<MultiPaxos>, id| run.node(id).log.proposal(1).map(|stored| stored.command);
    assert_ne!(command(&run, N1), command(&run, N2));
    run.apply(&Edit::Partition(vec![vec![N1, N2, N3, N4, N5], vec![C1]]));
    run.run_until(300 * MS);
    assert!(run.holds("not-leader n1") && run.holds("logs equal"));
    assert_eq!(command(&run, N1), command(&run, N2));
    assert!(run.world.violations().is_empty());
}

#[test]
fn the_window_bounds_what_is_in_flight() {
    let mut run = elected(|setup| {
        setup.config.window = 1;
        setup.clients = 3;
    });
    for client in [C1, C2, ProcessId(7)] {
        run.invoke(client, "write x 1", N1);
    }
    run.run_until(115 * MS);
    let state = run.node(N1).leader_state().expect("n1 leads");
    assert_eq!((state.flight.len(), state.queue.len()), (1, 2));
    run.run_until(200 * MS);
    assert_eq!((completed(&run), run.node(N1).log.prefix()), (3, 3));
}

/// A node that has granted a lease does not campaign, since its own promise would count toward the majority.
#[test]
fn a_grant_postpones_a_candidacy() {
    let mut run = elected(|_| {});
    run.apply(&Edit::Crash(N1, DiskOutcome::Kept));
    run.apply(&Edit::Rearm(N3, 0));
    // The last heartbeat was sent at 70 ms and received at 80 ms.
    run.run_until(199 * MS);
    assert!(run.node(N3).eager && run.node(N3).candidate_ballot().is_none());
    run.run_until(205 * MS);
    assert!(run.node(N3).candidate_ballot().is_some());
    run.run_until(230 * MS);
    assert!(run.node(N3).is_leader());
    run.apply(&Edit::Restart(N1));
    assert!(run.node(N1).bound, "it may have granted a lease before");
}

/// Isolates the leader. Its lease lasts until 178 ms, since the heartbeat at 70 ms is the last to be acknowledged.
fn cut_off() -> Run<MultiPaxos> {
    let mut run = elected(|_| {});
    run.apply(&Edit::Partition(vec![vec![N1, C1], vec![N2, N3, N4, N5]]));
    assert!(run.holds("leased n1"));
    run
}

/// Setting the clock does not affect the timer.
#[test]
fn a_lease_ends_although_the_clock_is_set_back() {
    let mut run = cut_off();
    run.run_until(110 * MS);
    run.apply(&Edit::Jump(N1, -50_000));
    run.run_until(140 * MS);
    run.invoke(C1, "read x", N1);
    run.run_until(165 * MS);
    assert_eq!(completed(&run), 1, "the lease is still valid");
    run.run_until(190 * MS);
    assert!(run.node(N1).clock < 178 * MS && !run.holds("leased n1"));
    run.invoke(C1, "read x", N1);
    run.run_until(240 * MS);
    assert_eq!(completed(&run), 1, "the read goes through the log");
    assert_eq!(run.node(N1).log.last(), 1);
}

/// After a pause, the read is handled before the lease timer, so only the clock shows the expiry.
#[test]
fn a_lease_ends_although_its_timer_is_late() {
    let mut run = cut_off();
    run.apply(&Edit::Pause(N1));
    run.run_until(140 * MS);
    run.invoke(C1, "read x", N1);
    run.run_until(210 * MS);
    run.apply(&Edit::Resume(N1));
    run.run_until(240 * MS);
    assert_eq!(completed(&run), 0, "the read goes through the log");
    assert_eq!(run.node(N1).log.last(), 1);
}

#[test]
fn directives_round_trip() {
    for (keyword, text) in [("log", "1-134:1* 135:2 136-137:- 999:1000"), ("log", "3:-"), ("promised", "7 n5")] {
        let words: Vec<&str> = text.split(' ').collect();
        let directive = (MultiPaxos::DIRECTIVES.parse)(keyword, &words, Names::plain(5)).expect(text);
        assert_eq!((MultiPaxos::DIRECTIVES.text)(&directive), (keyword, text.to_owned()));
    }
    for (keyword, text) in [
        ("log", "0:1"),
        ("log", "1000:1"),
        ("log", "2-1:1"),
        ("log", "1:0"),
        ("log", "1:1 1:2"),
        ("log", "2:1 1:1"),
        ("log", "1"),
        ("log", "1:x"),
        ("log", "1:-*"),
        ("promised", "0 n1"),
        ("promised", "1 n6"),
        ("promised", "1"),
        ("term", "1"),
    ] {
        let words: Vec<&str> = text.split(' ').collect();
        assert_eq!((MultiPaxos::DIRECTIVES.parse)(keyword, &words, Names::plain(5)), None, "{keyword} {text}");
    }
}

#[test]
fn a_crashed_node_shows_its_disk() {
    let mut run = Run::<MultiPaxos>::with(|setup| {
        setup.directives.push((N2, log("1:1* 3:2")));
        setup.directives.push((N3, log("1:1*")));
    });
    run.apply(&Edit::Crash(N2, DiskOutcome::Kept));
    run.apply(&Edit::Crash(N3, DiskOutcome::Lost));
    let scene = scene_of(&run.world);
    let shown = |id| {
        let strip = scene.card(id).and_then(|card| card.strip.as_ref()).expect("every card shows a log");
        strip.cells.iter().map(|cell| (cell.label.as_str(), cell.committed)).collect::<Vec<_>>()
    };
    assert_eq!(shown(N2), [("1", true), ("·", false), ("2", false)]);
    assert_eq!(shown(N3), []);
    let matrix = MultiPaxos::matrix(&run.world).expect("a node has a log");
    assert_eq!((matrix.first, matrix.columns, matrix.rows[1].cells.len()), (1, 3, 3));
    assert_eq!(matrix.rows[1].extra, ["2 n1", "1"]);
}

#[test]
fn the_diagram_states_the_quorum_that_is_in_force() {
    for (mutants, quorum) in [(0, 3), (1 << u8::from(super::Mutant::SmallQuorum), 2)] {
        let run = Run::<MultiPaxos>::with(|setup| setup.mutants = mutants);
        let note = Text::key("multi-paxos.diagram.no_leader").with("quorum", number(quorum));
        assert_eq!(super::diagram::note(&run.world, None), note);
    }
}
