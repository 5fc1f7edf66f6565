//! Tests of the explanations for coordinators, replicas and clients.

use super::message::{Tag, Version};
use super::why::why;
use super::{Abd, Directive, WRITER, Writers};
use crate::api::spec::{ClientOp, Spec};
use crate::api::words;
use crate::blocks::kv::Key;
use crate::blocks::register::Op;
use consistory_kernel::{
    DiskOutcome, Edit, Journal, Latency, MS, Moment, ProcessId, StepId, StepKind, StepRecord, Time, World,
};
use consistory_scene::{Arg, Explanation, Subject, Text};

const N1: ProcessId = ProcessId(0);
const N2: ProcessId = ProcessId(1);
const N3: ProcessId = ProcessId(2);
const N4: ProcessId = ProcessId(3);
const C1: ProcessId = ProcessId(5);

struct Run {
    world: World<Abd>,
    journal: Journal,
}

impl Run {
    /// Creates five replicas with a latency of 10 ms and the given initial copies.
    fn new(writers: Writers, directives: Vec<(ProcessId, Directive)>) -> Self {
        let mut setup = Abd::defaults();
        setup.network.latency = Latency::Constant(10 * MS);
        setup.config.writers = writers;
        setup.directives = directives;
        let mut journal = Journal::from_step(StepId(0));
        let world = World::new(&setup, &mut journal).expect("a valid setup");
        Self { world, journal }
    }

    fn edit(&mut self, edit: &Edit) {
        self.world.apply(edit, &mut self.journal).expect("a valid edit");
    }

    fn until(&mut self, time: Time) {
        self.world.run_to(Moment::after(time), &mut self.journal);
    }

    fn invoke(&mut self, op: &str, target: ProcessId) {
        let op = Op::parse(op).expect("an operation");
        self.edit(&Edit::invoke(C1, op, Some(target)));
    }

    /// Returns the explanations for a subject. There must be exactly `COUNT`.
    fn ask<const COUNT: usize>(&self, subject: Subject) -> [Explanation; COUNT] {
        why(&self.world, subject).try_into().expect("the expected number of explanations")
    }

    fn step(&self, why: &Explanation) -> &StepRecord {
        why.since.and_then(|step| self.journal.step(step)).expect("a step of the run")
    }
}

/// c1 writes at n1, which has the request at 10 ms, a majority's responses at 30 ms, and the last ones at 50 ms.
fn writing(time: Time) -> Run {
    let mut run = Run::new(Writers::Many, Vec::new());
    run.invoke("write x 1", N1);
    run.until(time);
    run
}

/// Like [`writing`], but n1 can reach only n2.
fn partitioned() -> Run {
    let mut run = Run::new(Writers::Many, Vec::new());
    run.edit(&Edit::Partition(vec![vec![N1, N2, C1]]));
    run.invoke("write x 1", N1);
    run.until(35 * MS);
    run
}

/// n2 has written x: n1 still has tag number 3, and n2, n3 and n4 have number 5. Only n3 has a value for y.
fn prepared() -> Run {
    let copy = |id: ProcessId, key: &str, value: i64, number: u32, writer: ProcessId| {
        let version = Version { tag: Tag { number, writer }, value: Some(value) };
        (id, Directive { key: Key::parse(key).expect("a key"), version })
    };
    let newest = [N2, N3, N4].map(|id| copy(id, "x", 50, 5, N2));
    let others = [copy(N1, "x", 30, 3, N2), copy(N3, "y", 7, 6, N3)];
    Run::new(Writers::Many, newest.into_iter().chain(others).collect())
}

/// Strips the protocol's prefix, or the shared one, from an explanation's key.
fn short(key: &'static str) -> &'static str {
    let shared = || key.strip_prefix("why.");
    key.strip_prefix("abd.why.").or_else(shared).expect("an explanation key")
}

fn keys(why: &Explanation) -> Vec<&'static str> {
    why.facts.iter().map(|fact| short(fact.key)).collect()
}

fn claim(why: &Explanation) -> &'static str {
    short(why.claim.key)
}

/// Returns a placeholder's argument in the first fact with the given key.
fn fact_arg(why: &Explanation, key: &str, placeholder: &str) -> Arg {
    let index = keys(why).iter().position(|known| *known == key).expect("a fact with that key");
    let arg = why.facts[index].args.iter().find(|(name, _)| *name == placeholder).expect("an argument of that name");
    arg.1.clone()
}

fn number(value: i64) -> Arg {
    Arg::Number(value)
}

fn names(names: &str) -> Arg {
    Arg::Plain(names.to_owned())
}

#[test]
fn a_coordinator_without_a_majority_waits() {
    let run = partitioned();
    let [query] = run.ask(Subject::Node(N1));
    assert_eq!(claim(&query), "querying");
    assert_eq!(keys(&query), ["answered", "greatest", "cut_off", "possible", "asks_again"]);
    assert_eq!(
        (fact_arg(&query, "answered", "nodes"), fact_arg(&query, "answered", "quorum")),
        (names("n1, n2"), number(3))
    );
    assert_eq!(fact_arg(&query, "greatest", "value"), Arg::Word("abd.nothing"));
    assert_eq!(fact_arg(&query, "cut_off", "nodes"), names("n3, n4, n5"));
    assert_eq!(fact_arg(&query, "possible", "count"), number(2));
    assert_eq!(fact_arg(&query, "asks_again", "time"), Arg::Time(110 * MS));
    let [operation, phase] = run.ask(Subject::Operation(C1));
    assert_eq!((claim(&operation), keys(&operation)), ("no_answer", vec!["asked", "patience"]));
    assert_eq!((claim(&phase), phase.facts), ("querying", query.facts));
}

#[test]
fn the_update_phase_waits_for_a_majority() {
    let run = writing(45 * MS);
    let [update] = run.ask(Subject::Node(N1));
    assert_eq!((claim(&update), keys(&update)), ("updating", vec!["answered", "due", "possible", "asks_again"]));
    assert_eq!(fact_arg(&update, "answered", "nodes"), names("n1"));
    assert_eq!(fact_arg(&update, "due", "nodes"), names("n2, n3, n4, n5"));
    assert_eq!(fact_arg(&update, "possible", "count"), number(5));
    let [copies] = run.ask(Subject::Node(N2));
    assert_eq!((claim(&copies), keys(&copies)), ("idle", vec!["settled"]));
    assert_eq!((fact_arg(&copies, "settled", "count"), fact_arg(&copies, "settled", "value")), (number(5), number(1)));
}

#[test]
fn a_stale_replica_is_explained() {
    let run = prepared();
    let [copies] = run.ask(Subject::Node(N1));
    assert_eq!((claim(&copies), keys(&copies)), ("outdated", vec!["older", "settled", "lacks", "unsettled"]));
    assert_eq!((fact_arg(&copies, "older", "value"), fact_arg(&copies, "older", "number")), (number(30), number(3)));
    assert_eq!(
        (fact_arg(&copies, "settled", "number"), fact_arg(&copies, "settled", "nodes")),
        (number(5), names("n2, n3, n4"))
    );
    assert_eq!((fact_arg(&copies, "lacks", "key"), fact_arg(&copies, "unsettled", "nodes")), (names("y"), names("n3")));
    let [copies] = run.ask(Subject::Node(N3));
    assert_eq!((claim(&copies), keys(&copies)), ("idle", vec!["settled", "unsettled"]));
}

#[test]
fn a_crashed_coordinator_loses_its_operations() {
    let mut run = writing(5 * MS);
    let [operation] = run.ask(Subject::Operation(C1));
    assert_eq!(keys(&operation), ["asked", "travels", "patience"]);
    assert_eq!(fact_arg(&operation, "travels", "time"), Arg::Time(10 * MS));
    assert_eq!(run.step(&operation).kind, StepKind::Edit);
    run.until(15 * MS);
    run.edit(&Edit::Crash(N1, DiskOutcome::Kept));
    let [operation] = run.ask(Subject::Operation(C1));
    assert_eq!(keys(&operation), ["asked", "down", "forgotten", "patience"]);
    let [down, copies] = run.ask(Subject::Node(N1));
    assert_eq!((claim(&down), fact_arg(&down, "running", "count")), ("is_down", number(4)));
    assert_eq!((claim(&copies), copies.facts.len()), ("idle", 0));
    run.edit(&Edit::Restart(N1));
    let [operation] = run.ask(Subject::Operation(C1));
    assert_eq!(keys(&operation), ["asked", "forgotten", "patience"]);
}

#[test]
fn a_coordinator_that_is_paused_or_has_answered() {
    let mut run = writing(45 * MS);
    run.edit(&Edit::Pause(N1));
    let [paused, update] = run.ask(Subject::Node(N1));
    assert_eq!((claim(&paused), claim(&update)), ("is_paused", "updating"));
    assert_eq!(keys(&update), ["answered", "paused", "due", "possible", "asks_again"]);
    let run = writing(55 * MS);
    let [operation] = run.ask(Subject::Operation(C1));
    assert_eq!(keys(&operation), ["asked", "travels", "done", "patience"]);
    assert_eq!(fact_arg(&operation, "travels", "time"), Arg::Time(60 * MS));
}

#[test]
fn only_the_single_writer_writes() {
    let mut run = Run::new(Writers::One, Vec::new());
    run.invoke("write x 1", N3);
    run.until(5 * MS);
    let [operation] = run.ask(Subject::Operation(C1));
    assert_eq!(keys(&operation), ["asked", "travels", "redirects", "patience"]);
    assert_eq!(fact_arg(&operation, "redirects", "writer"), Arg::Process(WRITER));
}

#[test]
fn unknown_subjects_have_no_explanation() {
    let run = prepared();
    for subject in [Subject::Node(C1), Subject::Entry(N1, 1), Subject::Operation(N1), Subject::Operation(C1)] {
        assert!(why(&run.world, subject).is_empty(), "{subject:?}");
    }
}

#[test]
fn every_explanation_is_translated() {
    for run in [partitioned(), prepared(), writing(5 * MS), writing(45 * MS), writing(55 * MS)] {
        for id in run.world.process_ids() {
            for subject in [Subject::Node(id), Subject::Operation(id)] {
                for Explanation { claim, rule, facts, .. } in why(&run.world, subject) {
                    facts.iter().chain([&claim, &rule]).for_each(check_words);
                }
            }
        }
    }
}

/// Asserts that the text exists in both languages and that every placeholder has an argument.
fn check_words(text: &Text) {
    for language in ["en", "zh"] {
        let template = words::template(language, text.key).unwrap_or_else(|| panic!("{}: {language}", text.key));
        let placeholders = template.split("%{").skip(1).filter_map(|rest| rest.split_once('}'));
        for (placeholder, _) in placeholders {
            assert!(text.args.iter().any(|(name, _)| *name == placeholder), "{}: {placeholder}", text.key);
        }
    }
}
