//! Tests of primary-backup replication on the kernel. Random faults and mutants are tested in `crates/tools/lab`.

use super::log::{Epoch, Position};
use super::node::Node;
use super::{Config, Directive, PrimaryBackup};
use consistory_kernel::{DiskOutcome, Edit, Journal, MS, Moment, ProcessId, Setting, Setup, StepId, Time, World};
use consistory_protocol_api::blocks::kv::Op;
use consistory_protocol_api::testing::scene_of;
use consistory_protocol_api::{ClientOp, Render, Spec};

const N1: ProcessId = ProcessId(0);
const N2: ProcessId = ProcessId(1);
const N3: ProcessId = ProcessId(2);
/// The first client, after three nodes.
const C1: ProcessId = ProcessId(3);

/// A run of three nodes, with its journal.
struct Run {
    world: World<PrimaryBackup>,
    journal: Journal,
}

impl Run {
    fn new(setup: &Setup<PrimaryBackup>) -> Self {
        let mut journal = Journal::from_step(StepId(0));
        let world = World::new(setup, &mut journal).expect("a valid setup");
        Self { world, journal }
    }

    fn apply(&mut self, edit: &Edit) {
        self.world.apply(edit, &mut self.journal).expect("a valid edit");
    }

    fn wait(&mut self, time: Time) {
        let until = Moment::after(self.world.time() + time);
        self.world.run_to(until, &mut self.journal);
    }

    /// Invokes an operation from the first client at a node, and waits for it to complete.
    fn invoke(&mut self, at: ProcessId, op: &str) {
        let op = Op::parse(op).expect("an operation");
        self.apply(&Edit::invoke(C1, op, Some(at)));
        self.wait(150 * MS);
    }

    fn node(&self, id: ProcessId) -> &Node {
        self.world.node(id).expect("the node is up")
    }

    /// Returns the contents of a node's store.
    fn values(&self, id: ProcessId) -> Vec<String> {
        self.node(id).store.values().map(|(key, value)| format!("{key}={value}")).collect()
    }

    fn holds(&self, condition: &str) -> bool {
        let words: Vec<&str> = condition.split(' ').collect();
        PrimaryBackup::condition(&self.world, &words).expect("a condition")
    }
}

#[test]
fn a_write_is_stored_by_the_backups_and_read_at_the_primary() {
    let mut run = Run::new(&PrimaryBackup::defaults());
    run.invoke(N1, "write x 1");
    run.invoke(N3, "read x");
    assert_eq!(run.world.counters().operations_ok, 2, "the backup redirects the client to the primary");
    for id in [N1, N2, N3] {
        assert_eq!(run.values(id), ["x=1"]);
    }
    assert!(run.holds("primary n1") && run.holds("acknowledged 1") && run.holds("logs equal"));
    assert!(PrimaryBackup::eventually(&run.world, 10));
    assert!(run.world.violations().is_empty());
}

#[test]
fn failover_keeps_acknowledged_writes() {
    let mut run = Run::new(&PrimaryBackup::defaults());
    run.invoke(N1, "write x 1");
    run.apply(&Edit::Crash(N1, DiskOutcome::Kept));
    run.wait(1_000 * MS);
    assert!(run.holds("epoch 2"));
    let primary = if run.node(N2).is_primary() { N2 } else { N3 };
    assert!(run.node(primary).is_primary());
    run.invoke(primary, "read x");
    assert_eq!(run.world.counters().operations_ok, 2);
    run.apply(&Edit::Restart(N1));
    run.wait(500 * MS);
    assert!(run.holds("backup n1") && run.holds("logs equal"));
    assert!(run.world.violations().is_empty());
}

/// The old primary is isolated with an unreplicated write, and rejoins a cluster with a different log.
#[test]
fn an_unreplicated_write_is_rolled_back() {
    let mut run = Run::new(&PrimaryBackup::defaults());
    run.invoke(N1, "write x 1");
    run.apply(&Edit::Partition(vec![vec![N1, C1], vec![N2, N3]]));
    run.invoke(N1, "write x 2");
    assert_eq!(run.node(N1).durable.log.last_index(), 2);
    assert_eq!((run.node(N1).acknowledged, run.values(N1)), (1, vec!["x=1".to_owned()]));
    run.wait(600 * MS);
    assert!(run.holds("epoch 2") && run.holds("acknowledged 2"));
    // Isolate the client, so that it cannot retry the write.
    run.apply(&Edit::Partition(vec![vec![N1, N2, N3], vec![C1]]));
    run.wait(500 * MS);
    assert!(run.holds("backup n1") && run.holds("logs equal"));
    assert_eq!(run.values(N1), ["x=1"]);
    assert_eq!(run.world.monitor().rollbacks, 1);
    assert!(run.world.violations().is_empty());
}

/// n3 is told to take over while n1 is up. It waits for the lease that it granted to expire, and then n1 steps down.
#[test]
fn a_candidate_waits_for_the_lease_it_granted() {
    let mut run = Run::new(&PrimaryBackup::defaults());
    run.wait(400 * MS);
    run.apply(&Edit::Rearm(N3, 0));
    run.wait(0);
    let until = run.node(N3).promised_until;
    assert!(until > run.world.time() && run.node(N3).epoch() == Epoch { round: 2, node: N3 });
    run.world.run_to(Moment::after(until - 1), &mut run.journal);
    assert!(!run.node(N3).is_primary());
    run.wait(200 * MS);
    assert!(run.node(N3).is_primary() && run.holds("backup n1") && run.holds("logs equal"));
    assert!(run.world.violations().is_empty());
}

/// The operator shortens the lease, and n3 restarts at once. n1 may still rely on the longer lease that n3 granted.
#[test]
fn a_restart_waits_for_the_longest_lease_that_may_be_in_force() {
    let mut run = Run::new(&PrimaryBackup::defaults());
    let restart = |run: &mut Run| {
        run.apply(&Edit::Crash(N3, DiskOutcome::Kept));
        run.apply(&Edit::Restart(N3));
        run.node(N3).promised_until - run.world.time()
    };
    run.wait(400 * MS);
    run.apply(&Edit::Tune(6, Setting::Duration(10 * MS)));
    assert_eq!(restart(&mut run), 150 * MS);
    run.wait(400 * MS);
    assert_eq!(restart(&mut run), 10 * MS, "the long leases have expired");
}

/// n3 lacks an entry that n2 has stored. n1 crashes, and n3 becomes a candidate.
#[test]
fn a_candidate_adopts_the_more_advanced_log() {
    let mut run = Run::new(&PrimaryBackup::defaults());
    run.apply(&Edit::Cut(N1, N3));
    run.invoke(N1, "write x 1");
    assert_eq!(run.world.counters().operations_ok, 1);
    run.apply(&Edit::Crash(N1, DiskOutcome::Kept));
    let behind = run.node(N3).durable.log.last();
    assert_eq!(behind, Position::default());
    run.apply(&Edit::Rearm(N3, 0));
    run.wait(600 * MS);
    assert!(run.holds("primary n3") && run.holds("logs equal"));
    assert_eq!(run.values(N3), ["x=1"]);
    assert!(run.world.violations().is_empty());
}

#[test]
fn fence_quorums_intersect_write_quorums() {
    for nodes in 1..=7 {
        for acks in 0..=6 {
            let config = Config { acks, ..Config::default() };
            let waits_for = config.acks_needed(nodes);
            let fenced = config.fence_quorum(nodes);
            assert!((1..=nodes).contains(&fenced) && waits_for < nodes);
            assert!(waits_for == 0 || waits_for + 1 + fenced > nodes, "{acks} of {nodes}");
            assert!(waits_for > 0 || 2 * fenced > nodes, "{acks} of {nodes}");
        }
    }
}

#[test]
fn a_crashed_node_shows_the_log_on_its_disk() {
    let mut setup = PrimaryBackup::defaults();
    for id in [N1, N2, N3] {
        setup.directives.push((id, Directive::Log(vec![1, 1, 2])));
    }
    let mut run = Run::new(&setup);
    run.apply(&Edit::Crash(N2, DiskOutcome::Kept));
    run.apply(&Edit::Crash(N3, DiskOutcome::Lost));
    let scene = scene_of(&run.world);
    let shown = |id| {
        let strip = scene.card(id).and_then(|card| card.strip.as_ref()).expect("every node has a log");
        strip.cells.iter().map(|cell| (cell.label.as_str(), cell.committed)).collect::<Vec<_>>()
    };
    assert_eq!(shown(N2), [("1", false), ("1", false), ("2", false)]);
    assert_eq!(shown(N3), []);
    let matrix = PrimaryBackup::matrix(&run.world).expect("a node has a log");
    assert_eq!(matrix.rows[1].cells.len(), 3);
}
