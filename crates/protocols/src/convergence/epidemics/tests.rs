//! Runs the protocol on the simulator. The generic registry tests cover random faults and mutants, and the lab's tests
//! compare with the published tables.

use super::neighbours::Peers;
use super::op::{Op, Reply};
use super::{Config, Direction, Epidemics, Rounds, Spread};
use crate::api::spec::{ClientOp, Spec};
use consistory_kernel::{
    DiskFate, Edit, Journal, MS, Moment, OperationStage, Outcome, ProcessId, Setup, StepId, Time, World,
};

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
        let world = World::new(&setup, &mut journal).expect("a setup that can run");
        Self { world, journal, client: ProcessId(nodes) }
    }

    fn edit(&mut self, edit: &Edit) {
        self.world.apply(edit, &mut self.journal).expect("an edit that can be done");
    }

    fn ask(&mut self, node: u16, text: &str) {
        let op = Op::parse(text).expect("an operation");
        self.edit(&Edit::invoke(self.client, op, Some(ProcessId(node))));
        self.run(50 * MS);
    }

    fn run(&mut self, time: Time) {
        let until = Moment::after(self.world.time() + time);
        self.world.run_to(until, &mut self.journal);
    }

    fn is(&self, condition: &str) -> bool {
        let words: Vec<&str> = condition.split_whitespace().collect();
        Epidemics::condition(&self.world, &words).expect("a condition")
    }

    fn last_answer(&self) -> Option<Reply> {
        let ended = self.journal.operations().iter().rev().find_map(|event| match &event.stage {
            OperationStage::Ended(Outcome::Ok(reply)) => Some(*reply.get()),
            OperationStage::Ended(_) | OperationStage::Invoked(_) => None,
        });
        ended.filter(|_| self.world.client(self.client).is_some_and(|client| client.pending.is_none()))
    }
}

#[test]
fn every_way_of_spreading_reaches_everybody() {
    for spread in [Spread::AntiEntropy, Spread::DirectMail, Spread::Flood] {
        for direction in [Direction::Push, Direction::Pull, Direction::PushPull] {
            for rounds in [Rounds::Synchronous, Rounds::Continuous] {
                let mut run = Run::new(30, |config| {
                    (config.spread, config.direction, config.rounds) = (spread, direction, rounds);
                });
                run.ask(3, "write x 1");
                run.run(3_000 * MS);
                assert!(run.is("heard all") && run.is("agreed"), "{spread:?} {direction:?} {rounds:?}");
            }
        }
    }
}

/// With a large `k`, rumour mongering also reaches every node, and then stops.
#[test]
fn a_rumour_ends() {
    for direction in [Direction::Push, Direction::Pull, Direction::PushPull] {
        for rounds in [Rounds::Synchronous, Rounds::Continuous] {
            let mut run = Run::new(30, |config| (config.direction, config.rounds, config.k) = (direction, rounds, 8));
            run.ask(3, "write x 1");
            assert!(!run.is("quiet"));
            run.run(10_000 * MS);
            assert!(run.is("heard all") && run.is("quiet"), "{direction:?} {rounds:?}");
        }
    }
}

/// Maelstrom's guide gives 2E − (n − 1) messages per broadcast, which is 56 on a grid of 25 nodes.
#[test]
fn flooding_costs_two_messages_a_link_but_one_for_each_newcomer() {
    for (peers, links) in [(Peers::Grid, 40), (Peers::Line, 24), (Peers::Tree, 24), (Peers::All, 300)] {
        let mut run = Run::new(25, |config| (config.spread, config.peers) = (Spread::Flood, peers));
        run.ask(0, "write x 1");
        run.run(2_000 * MS);
        assert!(run.is("heard all"));
        let sent = run.world.counters().messages;
        // The formula includes redundant messages that cross on a link. No other messages are sent.
        assert_eq!(sent, 2 * links - 24, "{peers:?}");
    }
}

#[test]
fn the_later_write_wins_everywhere() {
    let mut run = Run::new(8, |config| config.spread = Spread::AntiEntropy);
    run.ask(0, "write x 1");
    run.ask(5, "write x 2");
    run.run(3_000 * MS);
    run.ask(2, "read x");
    assert_eq!(run.last_answer(), Some(Reply::Read(Some(2))));
    assert!(run.world.findings().is_empty());
}

/// A fast clock wins conflicts, but a node that has received its timestamp issues a later one.
#[test]
fn a_write_replaces_what_its_node_has_whatever_the_clocks_show() {
    let mut run = Run::new(3, |config| config.spread = Spread::AntiEntropy);
    run.edit(&Edit::Jump(ProcessId(0), 5_000_000));
    run.ask(0, "write x 1");
    run.run(2_000 * MS);
    run.ask(1, "write x 2");
    run.run(2_000 * MS);
    run.ask(0, "read x");
    assert_eq!(run.last_answer(), Some(Reply::Read(Some(2))));
    assert!(run.world.findings().is_empty());
}

/// Without a death certificate, a replica that still has a deleted item resurrects it (§2).
#[test]
fn a_deleted_item_stays_away_as_long_as_its_certificate() {
    for (certificates, comes_back) in [(60_000 * MS, false), (200 * MS, true)] {
        let mut run = Run::new(6, |config| (config.spread, config.certificates) = (Spread::AntiEntropy, certificates));
        run.ask(0, "write x 1");
        run.run(2_000 * MS);
        run.edit(&Edit::Crash(ProcessId(5), DiskFate::Kept));
        run.ask(0, "delete x");
        run.run(2_000 * MS);
        run.edit(&Edit::Restart(ProcessId(5)));
        run.run(2_000 * MS);
        run.ask(0, "read x");
        let expected = if comes_back { Some(1) } else { None };
        assert_eq!(run.last_answer(), Some(Reply::Read(expected)), "certificates for {certificates} µs");
        let came_back = run.world.reached() >> super::properties::CAME_BACK & 1 == 1;
        assert_eq!(came_back, comes_back);
    }
}

/// With a connection limit, trying other peers after a rejection reaches more susceptible nodes.
#[test]
fn calls_beyond_the_limit_are_refused() {
    let heard = |hunt| {
        let runs = (0..12).map(|seed| {
            let mut run = Run::with(1_000, seed, |config| (config.connections, config.hunt, config.k) = (1, hunt, 1));
            run.ask(0, "write x 1");
            run.run(6_000 * MS);
            assert!(run.is("quiet"));
            run.world.monitor().newest().map_or(0, |(_, update)| update.count)
        });
        runs.sum::<u32>()
    };
    let (without, with) = (heard(0), heard(20));
    assert!(with > without + 100, "{with} and {without} of 12000");
}

#[test]
fn a_copy_of_a_request_writes_nothing() {
    let mut run = Run::new(3, |_| {});
    run.edit(&Edit::Duplication(1_000_000));
    run.ask(0, "write x 1");
    run.ask(1, "write x 2");
    run.run(500 * MS);
    assert_eq!(run.world.monitor().updates.len(), 2);
}

/// Only current members are counted: a leaving node no longer counts, and a joining node is susceptible.
#[test]
fn nodes_leave_and_join() {
    let mut run = Run::new(12, |config| config.spread = Spread::AntiEntropy);
    for node in 8..12 {
        run.edit(&Edit::Leave(ProcessId(node)));
    }
    run.ask(3, "write x 1");
    run.run(3_000 * MS);
    assert!(run.is("heard all") && run.is("heard 8") && !run.is("heard 9"));
    run.edit(&Edit::Join(ProcessId(9)));
    assert!(!run.is("heard all") && run.is("heard 8") && !run.is("heard n10"), "a new node has heard nothing");
    run.run(3_000 * MS);
    assert!(run.is("heard all") && run.is("heard 9") && run.is("heard n10") && run.is("agreed"));
    assert_eq!(Epidemics::metric(&run.world, 0), [0], "nobody who takes part has not heard");
    // An informed node leaves. Its replacement is a new machine, without the old skew and slowdown, and is infected
    // again.
    run.edit(&Edit::Slow(ProcessId(3), 10 * MS));
    run.edit(&Edit::Skew(ProcessId(3), 100_000));
    run.edit(&Edit::Leave(ProcessId(3)));
    assert!(run.is("heard all") && run.is("heard 8") && !run.is("heard 9"));
    run.edit(&Edit::Join(ProcessId(3)));
    let new = run.world.process(ProcessId(3)).expect("a node");
    assert_eq!((new.slow, new.skew_ppm), (0, 0));
    assert_eq!(Epidemics::metric(&run.world, 0), [1]);
    run.run(3_000 * MS);
    assert!(run.is("heard all") && run.is("heard 9"));
    assert!(run.world.findings().is_empty());
}

/// When the last susceptible node leaves, the update has reached every member.
#[test]
fn everybody_is_who_takes_part() {
    let mut run = Run::new(3, |config| (config.spread, config.every) = (Spread::DirectMail, 10 * MS));
    run.edit(&Edit::Cut(ProcessId(0), ProcessId(2)));
    run.ask(0, "write x 1");
    run.run(1_000 * MS);
    let everybody = 1 << super::properties::EVERYBODY;
    assert_eq!((run.is("heard 2"), run.world.reached() & everybody), (true, 0));
    run.edit(&Edit::Leave(ProcessId(2)));
    assert_eq!((run.is("heard all"), run.world.reached() & everybody), (true, everybody));
}
