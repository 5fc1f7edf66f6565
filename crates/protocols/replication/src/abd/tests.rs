//! Tests of ABD on the kernel. Random faults and mutants are tested in `crates/tools/lab`.

use super::message::{Tag, Version};
use super::node::Node;
use super::properties::{ATOMICITY, UNIQUE_TAGS};
use super::{Abd, Directive, Mutant, WRITER, Writers};
use consistory_kernel::{
    ClientPolicy, DiskOutcome, Edit, Journal, MS, MessageAction, MessageId, Moment, PPM, ProcessId, Setup, StepId,
    World,
};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::Op;
use consistory_protocol_api::testing::scene_of;
use consistory_protocol_api::{ClientOp, Names, Spec};

/// The first client, after five replicas.
const CLIENT: ProcessId = ProcessId(5);

fn key() -> Key {
    Key::parse("x").expect("a key")
}

fn version(value: i64, number: u32, writer: ProcessId) -> Version {
    Version { tag: Tag { number, writer }, value: Some(value) }
}

/// A run, with its journal.
struct Run {
    world: World<Abd>,
    journal: Journal,
}

impl Run {
    fn new(setup: &Setup<Abd>) -> Self {
        let mut journal = Journal::from_step(StepId(0));
        let world = World::new(setup, &mut journal).expect("a valid setup");
        Self { world, journal }
    }

    fn apply(&mut self, edit: &Edit) {
        self.world.apply(edit, &mut self.journal).expect("a valid edit");
    }

    fn wait(&mut self, time: u64) {
        let until = Moment::after(self.world.time() + time);
        self.world.run_to(until, &mut self.journal);
    }

    /// Invokes an operation from the first client at a replica, and waits for it to complete.
    fn invoke(&mut self, at: ProcessId, op: &str) {
        let op = Op::parse(op).expect("an operation");
        self.apply(&Edit::invoke(CLIENT, op, Some(at)));
        self.wait(300 * MS);
    }

    /// Invokes an operation from `client` at a replica, and waits for it to complete.
    fn invoke_as(&mut self, client: ProcessId, at: ProcessId, op: &str) {
        let op = Op::parse(op).expect("an operation");
        self.apply(&Edit::invoke(client, op, Some(at)));
        self.wait(300 * MS);
    }

    /// Invokes an operation from the first client, and holds a duplicate of the request.
    fn hold_duplicate(&mut self, at: ProcessId, op: &str) -> MessageId {
        let op = Op::parse(op).expect("an operation");
        self.apply(&Edit::invoke(CLIENT, op, Some(at)));
        let last = |run: &Self| run.world.flights().map(|flight| flight.id).max().expect("the request");
        self.apply(&Edit::Message(last(self), MessageAction::Duplicate));
        let copy = last(self);
        self.apply(&Edit::Message(copy, MessageAction::Hold));
        copy
    }

    fn node(&self, id: ProcessId) -> &Node {
        self.world.node(id).expect("the node is up")
    }

    /// Returns every replica's copy. All replicas must be up.
    fn copies(&self) -> Vec<Version> {
        (0..self.world.node_count()).map(|id| self.node(ProcessId(id)).durable.version(key())).collect()
    }
}

#[test]
fn a_write_is_stored_everywhere_and_read_anywhere() {
    let mut run = Run::new(&Abd::defaults());
    run.invoke(ProcessId(1), "write x 1");
    run.invoke(ProcessId(3), "read x");
    assert_eq!(run.world.counters().operations_ok, 2);
    assert_eq!(run.copies(), [version(1, 1, ProcessId(1)); 5]);
    assert_eq!(run.node(ProcessId(3)).answered[&CLIENT].1.to_string(), "1");
    assert_eq!(Abd::condition(&run.world, &["quiet"]), Some(true));
    assert!(run.world.violations().is_empty());
}

/// The initial copy stands for a write whose coordinator reached no other replica.
#[test]
fn a_read_writes_back_a_minority_version() {
    let holder = ProcessId(2);
    let mut setup = Abd::defaults();
    setup.directives.push((holder, Directive { key: key(), version: version(7, 4, holder) }));
    let mut run = Run::new(&setup);
    run.invoke(holder, "read x");
    assert_eq!(run.copies(), [version(7, 4, holder); 5]);
    run.invoke(ProcessId(0), "write x 8");
    assert_eq!(run.copies(), [version(8, 5, ProcessId(0)); 5]);
    assert!(run.world.violations().is_empty());
}

#[test]
fn a_duplicate_request_is_executed_once() {
    let mut setup = Abd::defaults();
    setup.network.duplicate = PPM;
    let mut run = Run::new(&setup);
    run.invoke(ProcessId(0), "write x 1");
    assert_eq!(run.world.counters().operations_ok, 1);
    assert_eq!(run.node(ProcessId(0)).durable.number, 1);
    assert!(run.node(ProcessId(0)).running.is_empty());
}

/// The network delivers a duplicate write after its coordinator has restarted, and after another write.
#[test]
fn a_duplicate_write_after_a_restart_takes_effect_once() {
    let one = ProcessId(0);
    let other = ProcessId(1);
    let mut run = Run::new(&Abd::defaults());
    let copy = run.hold_duplicate(one, "write x 1");
    run.wait(300 * MS);
    run.invoke_as(ProcessId(6), other, "write x 2");
    run.apply(&Edit::Crash(one, DiskOutcome::Kept));
    run.apply(&Edit::Restart(one));
    run.apply(&Edit::Message(copy, MessageAction::Release));
    run.wait(300 * MS);
    assert_eq!(run.world.counters().operations_ok, 2);
    assert_eq!(run.copies(), [version(2, 2, other); 5]);
    assert!(run.node(one).running.is_empty() && run.world.violations().is_empty());
}

/// A client times out and retries at a second replica, which executes the write. After another client's write, the
/// first replica executes it too. The tags increase, but a reader sees the register revert.
#[test]
fn a_write_executed_twice_breaks_atomicity_once_it_is_read() {
    let one = ProcessId(0);
    let other = ProcessId(1);
    let writer = ProcessId(6);
    let mut setup = Abd::defaults();
    setup.policy = ClientPolicy { retry_after: 200 * MS, give_up_after: 2_000 * MS };
    assert!(!Abd::promises(&setup));
    let mut run = Run::new(&setup);
    let copy = run.hold_duplicate(other, "write x 1");
    run.apply(&Edit::Crash(other, DiskOutcome::Kept));
    run.wait(100 * MS);
    run.apply(&Edit::Restart(other));
    run.wait(500 * MS);
    assert_eq!(run.world.counters().operations_ok, 1);
    run.invoke_as(writer, one, "write x 2");
    run.apply(&Edit::Message(copy, MessageAction::Release));
    run.wait(300 * MS);
    assert_eq!(run.node(one).durable.version(key()).value, Some(1));
    assert!(run.world.violations().is_empty(), "no client has read it");
    run.invoke_as(writer, one, "read x");
    assert_eq!(run.world.violations().first().map(|violation| violation.property), Some(ATOMICITY));
}

#[test]
fn a_coordinator_retries_until_a_majority_responds() {
    let coordinator = ProcessId(0);
    let mut run = Run::new(&Abd::defaults());
    let minority = vec![coordinator, ProcessId(1), CLIENT];
    run.apply(&Edit::Partition(vec![minority]));
    run.invoke(coordinator, "write x 1");
    assert!(run.node(coordinator).is_querying());
    assert_eq!(scene_of(&run.world).card(coordinator).expect("a card").dots.map(|dots| dots.have), Some(2));
    run.apply(&Edit::Heal);
    run.wait(300 * MS);
    assert_eq!(run.world.counters().operations_ok, 1);
    assert_eq!(run.copies(), [version(1, 1, coordinator); 5]);
}

/// Sends two writes to the single writer by way of a redirect, and restarts the writer between them.
fn two_writes_of_a_single_writer(mutants: u32) -> Run {
    let mut setup = Abd::defaults();
    setup.config.writers = Writers::One;
    setup.mutants = mutants;
    let mut run = Run::new(&setup);
    run.invoke(ProcessId(2), "write x 1");
    run.apply(&Edit::Crash(WRITER, DiskOutcome::Kept));
    run.apply(&Edit::Restart(WRITER));
    run.invoke(ProcessId(2), "write x 2");
    assert_eq!(run.world.counters().operations_ok, 2);
    run
}

#[test]
fn a_single_writer_keeps_its_counter_across_a_restart() {
    let run = two_writes_of_a_single_writer(0);
    assert_eq!(run.copies(), [version(2, 2, WRITER); 5]);
    assert_eq!(run.world.client(CLIENT).map(|client| client.target), Some(WRITER));
    assert!(run.world.violations().is_empty());
}

#[test]
fn a_single_writer_that_forgets_uses_a_tag_twice() {
    let run = two_writes_of_a_single_writer(1 << u8::from(Mutant::ForgetNumber));
    assert_eq!(run.world.violations().first().map(|violation| violation.property), Some(UNIQUE_TAGS));
}

#[test]
fn texts_round_trip() {
    for text in ["read x", "write key_1 -3"] {
        assert_eq!(Op::parse(text).expect(text).to_string(), text);
    }
    for text in ["", "read", "write x", "write x y", "cas x 1 2", "append x 1"] {
        assert_eq!(Op::parse(text), None, "{text}");
    }
    let directive = Directive { key: key(), version: version(5, 3, ProcessId(1)) };
    assert_eq!((Abd::DIRECTIVES.text)(&directive), ("register", "x 5 3 n2".to_owned()));
    assert_eq!((Abd::DIRECTIVES.parse)("register", &["x", "5", "3", "n2"], Names::plain(5)), Some(directive));
    for words in [["x", "5", "0", "n2"], ["x", "5", "3", "n6"], ["x", "y", "3", "n2"], ["x!", "5", "3", "n2"]] {
        assert_eq!((Abd::DIRECTIVES.parse)("register", &words, Names::plain(5)), None, "{words:?}");
    }
}
