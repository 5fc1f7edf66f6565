//! What protocols can add beside the released types: attributes, fingerprints, sizes and kinds of faults.

use crate::harness::id;
use crate::test_protocols::probe;
use consistory_kernel::{
    Attributes, Body, Cx, DiskOutcome, Edit, Event, Fact, Fault, FaultSet, FaultsSeen, Fingerprint, Journal, MS, Meter,
    Moment, MonitorReport, Never, Observation, Observer, Opaque, Operation, Protocol, Response, Setup, World,
};
use core::hash::{Hash, Hasher};

/// One node adds up the attribute `amount` of its requests, and returns the total as an attribute. A request
/// without an amount fails.
#[derive(Clone, Copy, Debug)]
struct Adder;

#[derive(Clone, Debug, Hash, PartialEq)]
struct Add;

impl Operation for Add {
    type Reply = ();
    // Not empty, so that the kernel rebuilds each operation before it is sent.
    type Memory = u8;
}

/// The total, which `Hash` skips.
#[derive(Clone)]
struct Total(i64);

impl Hash for Total {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// Reports property 0 when the total is negative.
#[derive(Clone, Default, Hash)]
struct NonNegative;

impl Observer<Adder> for NonNegative {
    fn observe(&mut self, observation: &Observation<'_, Adder>, report: &mut MonitorReport) {
        report.check(0, observation.node().is_none_or(|total| total.0 >= 0), &[observation.changed]);
    }
}

impl Protocol for Adder {
    type Config = ();
    type Node = Total;
    type Durable = ();
    type Message = probe::Packet;
    type Timer = Never;
    type Op = Add;
    type Mutant = Never;
    type Monitor = NonNegative;

    fn start(_: &mut Cx<'_, Self>, (): &()) -> Total {
        Total(0)
    }

    fn step(cx: &mut Cx<'_, Self>, total: &mut Total, event: Event<Self>) {
        let Event::Client(request) = event else { return };
        let Some(Fact::Number(amount)) = cx.request_attributes().and_then(|all| all.values("amount").next()) else {
            return cx.reply(request.client, request.serial, Response::Failed);
        };
        total.0 += amount;
        cx.reply_with(request.client, request.serial, (), number("total", total.0));
    }

    fn fingerprint_node(total: &Total, fingerprint: &mut Fingerprint) {
        fingerprint.add(&total.0);
    }

    fn measure_node(total: &Total, meter: &mut Meter) {
        meter.add_bytes(total.0.unsigned_abs());
    }
}

fn number(name: &'static str, value: i64) -> Attributes {
    Attributes::default().with(name, Fact::Number(value))
}

fn add(amount: i64) -> Edit {
    Edit::Invoke { client: id(1), op: Opaque::with_attributes(Add, number("amount", amount)), target: None }
}

/// Applies the edits 100 ms apart.
fn after(edits: &[Edit]) -> World<Adder> {
    let Setup { network, policy, limits, .. } = probe::setup(1, 1);
    let setup = Setup {
        nodes: 1,
        clients: 1,
        config: (),
        network,
        mutants: 0,
        seed: 1,
        directives: Vec::new(),
        policy,
        limits,
    };
    let mut journal = Journal::disabled();
    let mut world = World::new(&setup, &mut journal).unwrap();
    for edit in edits {
        world.apply(edit, &mut journal).unwrap();
        let until = Moment::after(world.time() + 100 * MS);
        world.run_to(until, &mut journal);
    }
    world
}

#[test]
fn attributes_travel_with_a_request_and_its_reply() {
    let (mut world, mut journal) = (after(&[add(2)]), Journal::disabled());
    world.apply(&add(3), &mut journal).unwrap();
    let reply = loop {
        assert!(world.step(&mut journal), "the node responds");
        if let Some(Body::Response { answer: Response::Done(reply), .. }) = world.flights().next().map(|one| &one.body)
        {
            break reply.clone();
        }
    };
    assert_eq!(reply.attributes(), Some(&number("total", 5)));
}

#[test]
fn attributes_count_in_the_digest_unless_there_are_none() {
    assert_ne!(add(1).digest(), add(2).digest());
    let empty = Edit::Invoke { client: id(1), op: Opaque::with_attributes(Add, Attributes::default()), target: None };
    assert_eq!(empty.digest(), Edit::invoke(id(1), Add, None).digest());
}

#[test]
fn the_fingerprint_takes_what_the_protocol_adds() {
    let fingerprint = |one, other| after(&[add(one), add(other)]).fingerprint();
    assert_eq!(fingerprint(1, 2), fingerprint(2, 1));
    assert_ne!(fingerprint(1, 2), fingerprint(2, 2));
}

/// Monitors ask which operation of a client was acknowledged last.
#[test]
fn the_fingerprint_tells_a_failed_operation_from_an_acknowledged_one() {
    assert_ne!(after(&[add(0)]).fingerprint(), after(&[Edit::invoke(id(1), Add, None)]).fingerprint());
}

#[test]
fn the_memory_estimate_takes_what_the_protocol_adds() {
    // The state is first measured after 1,024 steps.
    let memory = |amount| after(&vec![add(amount); 500]).memory();
    assert!(memory(10_000) > memory(0) + 1_000_000);
}

#[test]
fn a_run_knows_its_faults_and_those_before_a_violation() {
    let world = after(&[Edit::Pause(id(0)), Edit::Resume(id(0)), add(-1), Edit::Crash(id(0), DiskOutcome::Kept)]);
    let paused = FaultSet::NONE.with(Fault::Pause);
    assert_eq!((world.faults_before_violation(0), world.faults_before_violation(1)), (Some(paused), None));
    assert_eq!(world.faults(), paused.with(Fault::Crash));
    assert_eq!(world.faults_seen(), FaultsSeen { crashes: true, delays: true, amnesia: false });
}
