//! A run's tape, link and scenario text each reproduce it, event for event.

use consistory_kernel::Chooser;
use consistory_lab::{DiskFaults, FaultInjector, Run, share_link};
use consistory_protocols::AnySpec;
use consistory_session::{Command, Session, ViewState, codec, open, open_scenario};

/// Returns a run with random faults, a mutant and lost disks, to cover everything that a run can contain.
fn faulty_run(spec: &'static AnySpec, seed: u64) -> Run {
    let mutant = u32::try_from(seed % (spec.mutants.len() as u64 + 1)).expect("few mutants");
    let mutants = (1_u32 << mutant) >> 1;
    let mut injector = FaultInjector::new(spec, seed, mutants, DiskFaults::SometimesLost);
    injector.inject(&|_| false);
    injector.heal();
    injector.run_until(300_000, |_| false);
    injector.into_run()
}

/// Returns the first line in which two transcripts differ.
fn difference(one: &str, other: &str) -> String {
    let differs = one.lines().zip(other.lines()).find(|(one, other)| one != other);
    differs.map_or_else(|| "one is longer".to_owned(), |(one, other)| format!("{one}\nor {other}"))
}

fn transcript_of(run: &Run) -> String {
    open_scenario(&run.text()).expect("generated scenario is valid").session.transcript()
}

#[test]
fn a_tape_gives_the_same_run() {
    for spec in crate::specs() {
        for seed in 1..=60 {
            let run = faulty_run(spec, seed);
            let (recorded, executed) = run.execute_with(Chooser::recording(seed), |_| false);
            assert_eq!(executed.edits.len(), run.edits.len(), "seed {seed}: an edit was left out");
            let digest = recorded.digest();
            let tape = recorded.into_chooser().into_tape().expect("it was recording");
            // Use a different seed, so that only the tape can reproduce the run.
            let (replayed, _) = run.execute_with(Chooser::tape(seed + 1_000, tape), |_| false);
            assert_eq!(replayed.digest(), digest, "{}, seed {seed}: the tape gives another run", spec.id);
            assert!(!replayed.into_chooser().diverged());
            let (again, _) = run.execute(|_| false);
            assert_eq!(again.digest(), digest, "{}, seed {seed}: the seed gives another run", spec.id);
        }
    }
}

#[test]
fn a_text_gives_the_same_run_at_the_cursor() {
    for spec in crate::specs() {
        for seed in 1..=60 {
            let run = faulty_run(spec, seed);
            let (world, _) = run.execute(|_| false);
            let mut opened = open_scenario(&run.text()).expect("generated scenario is valid").session;
            if opened.digest() != world.digest() {
                let recorded = consistory_session::scenario::transcript(&run.setup, &run.timeline());
                let read = transcript_of(&run);
                panic!("{}, seed {seed}: the text gives another run:\n{}", spec.id, difference(&recorded, &read));
            }
            for to in cursors(&*opened) {
                opened.apply(Command::Seek { to }).expect("a time of the run");
                let again = open_scenario(&opened.scenario_text()).expect("generated scenario is valid").session;
                assert_eq!((again.digest(), again.now()), (opened.digest(), to), "{}, seed {seed}", spec.id);
            }
        }
    }
}

#[test]
fn a_link_gives_the_same_run_at_the_cursor() {
    for spec in crate::specs() {
        for seed in 1..=60 {
            let run = faulty_run(spec, seed);
            let (world, _) = run.execute(|_| false);
            let opened =
                open(&share_link(&run.text()).expect("generated scenario is valid")).expect("generated link is valid");
            assert_eq!(opened.notice, None, "{}, seed {seed}", spec.id);
            assert_eq!(opened.session.digest(), world.digest(), "{}, seed {seed}: the link gives another run", spec.id);
            let mut session = opened.session;
            for to in cursors(&*session) {
                session.apply(Command::Seek { to }).expect("a time of the run");
                let again = open(&session.link(ViewState::default(), codec())).expect("generated link is valid");
                assert_eq!(again.notice, None, "{}, seed {seed}", spec.id);
                assert_eq!((again.session.digest(), again.session.now()), (session.digest(), to));
            }
        }
    }
}

/// Returns three cursor times within a run.
fn cursors(session: &dyn Session) -> [u64; 3] {
    let until = session.timeline().until;
    [until / 3, until / 2, until * 4 / 5]
}
