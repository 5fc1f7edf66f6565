//! Runs the protocol on the simulator. The generic registry tests cover random faults and mutants, and the lab's tests
//! compare with the published tables.

use super::op::{Op, Reply};
use super::topology::Topology;
use super::{Config, Direction, Dissemination, Epidemics, Rounds};
use consistory_kernel::{
    DiskOutcome, Edit, Journal, MS, Moment, OperationStage, Outcome, ProcessId, Setup, StepId, Time, World,
};
use consistory_protocol_api::{ClientOp, Spec};

struct Run {
    world: World<Epidemics>,
    journal: Journal,
    client: ProcessId,
}

impl Run {
    fn new(nodes: u16, change: impl FnOnce(&mut Config)) -> Self {
        Self::with(nodes, 1, change)
    }

    fn with(nodes: u16, seed: u64, change: impl FnOnce(&mut Config)) -> Self {
        let mut setup = Setup { nodes, seed, ..Epidemics::defaults() };
        change(&mut setup.config);
        let mut journal = Journal::from_step(StepId(0));
        let world = World::new(&setup, &mut journal).expect("the setup is valid");
        Self { world, journal, client: ProcessId(nodes) }
    }

    fn susceptible(&self) -> Vec<u64> {
        let (_, samples) = Epidemics::METRICS[0];
        samples(&self.world)
    }

    fn edit(&mut self, edit: &Edit) {
        self.world.apply(edit, &mut self.journal).expect("the edit is valid");
    }

    fn request(&mut self, node: u16, text: &str) {
        let op = Op::parse(text).expect("the operation parses");
        self.edit(&Edit::invoke(self.client, op, Some(ProcessId(node))));
        self.run(50 * MS);
    }

    fn run(&mut self, time: Time) {
        let until = Moment::after(self.world.time() + time);
        self.world.run_to(until, &mut self.journal);
    }

    fn holds(&self, condition: &str) -> bool {
        let words: Vec<&str> = condition.split_whitespace().collect();
        Epidemics::condition(&self.world, &words).expect("the condition is supported")
    }

    fn last_reply(&self) -> Option<Reply> {
        let ended = self.journal.operations().iter().rev().find_map(|event| match &event.stage {
            OperationStage::Ended(Outcome::Ok(reply)) => Some(*reply.get()),
            OperationStage::Ended(_) | OperationStage::Invoked(_) => None,
        });
        ended.filter(|_| self.world.client(self.client).is_some_and(|client| client.pending.is_none()))
    }
}

#[test]
fn every_dissemination_method_reaches_all_nodes() {
    for spread in [Dissemination::AntiEntropy, Dissemination::DirectMail, Dissemination::Flood] {
        for direction in [Direction::Push, Direction::Pull, Direction::PushPull] {
            for rounds in [Rounds::Synchronous, Rounds::Continuous] {
                let mut run = Run::new(30, |config| {
                    (config.spread, config.direction, config.rounds) = (spread, direction, rounds);
                });
                run.request(3, "write x 1");
                run.run(3_000 * MS);
                assert!(run.holds("heard all") && run.holds("agreed"), "{spread:?} {direction:?} {rounds:?}");
            }
        }
    }
}

#[test]
fn no_node_has_heard_before_the_first_update() {
    let run = Run::new(8, |_| {});
    assert!(!run.holds("heard n7") && !run.holds("heard 1") && !run.holds("heard all"));
}

/// With a large `k`, rumour mongering also reaches every node, and then stops.
#[test]
fn rumour_mongering_terminates() {
    for direction in [Direction::Push, Direction::Pull, Direction::PushPull] {
        for rounds in [Rounds::Synchronous, Rounds::Continuous] {
            let mut run = Run::new(30, |config| (config.direction, config.rounds, config.k) = (direction, rounds, 8));
            run.request(3, "write x 1");
            assert!(!run.holds("quiet"));
            run.run(10_000 * MS);
            assert!(run.holds("heard all") && run.holds("quiet"), "{direction:?} {rounds:?}");
        }
    }
}

/// Maelstrom's guide gives 2E − (n − 1) messages per broadcast, which is 56 on a grid of 25 nodes.
#[test]
fn flooding_sends_the_predicted_number_of_messages() {
    for (peers, links) in [(Topology::Grid, 40), (Topology::Line, 24), (Topology::Tree, 24), (Topology::All, 300)] {
        let mut run = Run::new(25, |config| (config.spread, config.peers) = (Dissemination::Flood, peers));
        run.request(0, "write x 1");
        run.run(2_000 * MS);
        assert!(run.holds("heard all"));
        let sent = run.world.counters().messages;
        // The formula includes redundant messages that cross on a link. No other messages are sent.
        assert_eq!(sent, 2 * links - 24, "{peers:?}");
    }
}

#[test]
fn the_later_write_wins_everywhere() {
    let mut run = Run::new(8, |config| config.spread = Dissemination::AntiEntropy);
    run.request(0, "write x 1");
    run.request(5, "write x 2");
    run.run(3_000 * MS);
    run.request(2, "read x");
    assert_eq!(run.last_reply(), Some(Reply::Read(Some(2))));
    assert!(run.world.violations().is_empty());
}

/// A fast clock wins conflicts, but a node that has received its timestamp issues a later one.
#[test]
fn a_write_supersedes_the_local_version_despite_clock_skew() {
    let mut run = Run::new(3, |config| config.spread = Dissemination::AntiEntropy);
    run.edit(&Edit::Jump(ProcessId(0), 5_000_000));
    run.request(0, "write x 1");
    run.run(2_000 * MS);
    run.request(1, "write x 2");
    run.run(2_000 * MS);
    run.request(0, "read x");
    assert_eq!(run.last_reply(), Some(Reply::Read(Some(2))));
    assert!(run.world.violations().is_empty());
}

/// Without a death certificate, a replica that still has a deleted item resurrects it (§2).
#[test]
fn a_deleted_item_is_resurrected_only_after_its_certificate_expires() {
    for (certificates, comes_back) in [(60_000 * MS, false), (200 * MS, true)] {
        let mut run =
            Run::new(6, |config| (config.spread, config.certificates) = (Dissemination::AntiEntropy, certificates));
        run.request(0, "write x 1");
        run.run(2_000 * MS);
        run.edit(&Edit::Crash(ProcessId(5), DiskOutcome::Kept));
        run.request(0, "delete x");
        run.run(2_000 * MS);
        run.edit(&Edit::Restart(ProcessId(5)));
        run.run(2_000 * MS);
        run.request(0, "read x");
        let expected = if comes_back { Some(1) } else { None };
        assert_eq!(run.last_reply(), Some(Reply::Read(expected)), "certificates for {certificates} µs");
        let came_back = run.world.reached() >> super::properties::CAME_BACK & 1 == 1;
        assert_eq!(came_back, comes_back);
    }
}

/// With a connection limit, trying other peers after a rejection reaches more susceptible nodes.
#[test]
fn hunting_reaches_more_nodes_under_a_connection_limit() {
    let heard = |hunt| {
        let runs = (0..12).map(|seed| {
            let mut run = Run::with(1_000, seed, |config| (config.connections, config.hunt, config.k) = (1, hunt, 1));
            run.request(0, "write x 1");
            run.run(6_000 * MS);
            assert!(run.holds("quiet"));
            run.world.monitor().newest().map_or(0, |(_, update)| update.count)
        });
        runs.sum::<u32>()
    };
    let (without, with) = (heard(0), heard(20));
    assert!(with > without + 100, "{with} and {without} of 12000");
}

#[test]
fn duplicate_requests_are_not_executed() {
    let mut run = Run::new(3, |_| {});
    run.edit(&Edit::Duplication(1_000_000));
    run.request(0, "write x 1");
    run.request(1, "write x 2");
    run.run(500 * MS);
    assert_eq!(run.world.monitor().updates.len(), 2);
}

/// Only current members are counted: a leaving node no longer counts, and a joining node is susceptible.
#[test]
fn nodes_leave_and_join() {
    let mut run = Run::new(12, |config| config.spread = Dissemination::AntiEntropy);
    for node in 8..12 {
        run.edit(&Edit::Leave(ProcessId(node)));
    }
    run.request(3, "write x 1");
    run.run(3_000 * MS);
    assert!(run.holds("heard all") && run.holds("heard 8") && !run.holds("heard 9"));
    run.edit(&Edit::Join(ProcessId(9)));
    assert!(!run.holds("heard all") && run.holds("heard 8") && !run.holds("heard n10"), "a new node is susceptible");
    run.run(3_000 * MS);
    assert!(run.holds("heard all") && run.holds("heard 9") && run.holds("heard n10") && run.holds("agreed"));
    assert_eq!(run.susceptible(), [0], "no member is susceptible");
    // An informed node leaves. Its replacement is a new machine, without the old skew and slowdown, and is infected
    // again.
    run.edit(&Edit::Slow(ProcessId(3), 10 * MS));
    run.edit(&Edit::Skew(ProcessId(3), 100_000));
    run.edit(&Edit::Leave(ProcessId(3)));
    assert!(run.holds("heard all") && run.holds("heard 8") && !run.holds("heard 9"));
    run.edit(&Edit::Join(ProcessId(3)));
    let new = run.world.process(ProcessId(3)).expect("the node exists");
    assert_eq!((new.slow, new.skew_ppm), (0, 0));
    assert_eq!(run.susceptible(), [1]);
    run.run(3_000 * MS);
    assert!(run.holds("heard all") && run.holds("heard 9"));
    assert!(run.world.violations().is_empty());
}

/// When the last susceptible node leaves, the update has reached every member.
#[test]
fn full_coverage_counts_only_current_members() {
    let mut run = Run::new(3, |config| (config.spread, config.every) = (Dissemination::DirectMail, 10 * MS));
    run.edit(&Edit::Cut(ProcessId(0), ProcessId(2)));
    run.request(0, "write x 1");
    run.run(1_000 * MS);
    let reached_all = 1 << super::properties::EVERYBODY;
    assert_eq!((run.holds("heard 2"), run.world.reached() & reached_all), (true, 0));
    run.edit(&Edit::Leave(ProcessId(2)));
    assert_eq!((run.holds("heard all"), run.world.reached() & reached_all), (true, reached_all));
}
