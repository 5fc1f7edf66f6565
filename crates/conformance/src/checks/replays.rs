//! Checks that a run's tape (the record of its random draws), its link and its scenario text each reproduce it, event
//! for event.

use super::first_difference;
use crate::scenarios::{open_printed, seek};
use crate::suite::Suite;
use consistory_kernel::{AnyWorld, Chooser, MS};
use consistory_lab::{DiskFaults, FaultInjector, Run};
use consistory_protocol_api::AnySpec;
use consistory_sampling as sampling;
use consistory_session::{Session, ViewState, codec, open, scenario};

/// The number of runs to replay.
const SEEDS: u64 = 60;

const ADVICE: &str = "Take time and randomness only from `Cx`, and do not iterate over a `HashMap` or `HashSet`. \
    Make sure that the protocol can parse each operation and statement that it prints.";

/// Creates runs with random faults, and replays each run from its tape, its text and its link. A text and a link must
/// also preserve the cursor, which is the time that the run currently shows.
pub fn a_tape_a_text_and_a_link_give_the_same_run(suite: &Suite) -> Vec<String> {
    for seed in 1..=sampling::count(SEEDS) {
        if let Err(defect) = check_run(&faulty_run(suite.spec, seed), seed) {
            return vec![format!("seed {seed}: {defect}\n{ADVICE}")];
        }
    }
    Vec::new()
}

/// A stop condition that lets a run continue to its end.
fn never_stop(_: &AnyWorld) -> bool {
    false
}

/// Returns a run with random faults, a mutant and lost disks, to cover everything that a run can contain.
fn faulty_run(spec: &'static AnySpec, seed: u64) -> Run {
    // A mutant disables one rule of the protocol. Successive seeds enable each mutant in turn. `choice` is 0 for no
    // mutant, 1 for the first mutant, and so on. The mask has one bit for each mutant.
    let choice = u32::try_from(seed % (spec.mutants.len() as u64 + 1)).expect("few mutants");
    let mutant_mask = if choice == 0 { 0 } else { 1 << (choice - 1) };
    let mut injector = FaultInjector::new(spec, seed, mutant_mask, DiskFaults::SometimesLost);
    injector.inject(&never_stop);
    injector.heal();
    injector.run_until(300 * MS, never_stop);
    injector.into_run()
}

fn check_run(run: &Run, seed: u64) -> Result<(), String> {
    let (world, _) = run.execute(never_stop);
    check_tape(run, seed, world.digest())?;

    let mut from_text = open_printed(&run.text()).boxed().session;
    if from_text.digest() != world.digest() {
        let recorded = scenario::transcript(&run.setup, &run.timeline());
        return Err(format!("the text gives another run:\n{}", first_difference(&recorded, &from_text.transcript())));
    }
    let link = from_text.checked_link(ViewState::default(), codec()).map_err(|error| error.to_string())?;
    let mut from_link = open_link(&link)?;
    if from_link.digest() != world.digest() {
        return Err("the link gives another run".to_owned());
    }
    check_cursors("text", &mut *from_text, |session| Ok(open_printed(&session.scenario_text()).boxed().session))?;
    check_cursors("link", &mut *from_link, |session| open_link(&session.link(ViewState::default(), codec())))
}

/// Checks that the run's seed reproduces `digest`, and that the tape recorded from that seed does too.
fn check_tape(run: &Run, seed: u64, digest: u64) -> Result<(), String> {
    let (recorded, repeated_run) = run.execute_with(Chooser::recording(seed), never_stop);
    if recorded.digest() != digest || repeated_run.edits.len() != run.edits.len() {
        return Err("the same seed gives another run".to_owned());
    }
    let tape = recorded.into_chooser().into_tape().expect("it was recording");
    // Use a different seed, so that only the tape can reproduce the run.
    let (replayed, _) = run.execute_with(Chooser::tape(seed + 1_000, tape), never_stop);
    if replayed.digest() != digest || replayed.into_chooser().diverged() {
        return Err("the tape gives another run".to_owned());
    }
    Ok(())
}

/// Moves the cursor to three different times. At each, `reopen` must give the same run with the same cursor.
fn check_cursors(
    format: &str,
    session: &mut dyn Session,
    reopen: impl Fn(&dyn Session) -> Result<Box<dyn Session>, String>,
) -> Result<(), String> {
    let until = session.timeline().until;
    for time in [until / 3, until / 2, until * 4 / 5] {
        seek(session, time);
        let reopened = reopen(session)?;
        if reopened.digest() != session.digest() || reopened.now() != time {
            return Err(format!("the {format} gives another run with the cursor at {time} µs"));
        }
    }
    Ok(())
}

fn open_link(link: &str) -> Result<Box<dyn Session>, String> {
    let opened = open(link).map_err(|error| format!("the link does not open: {error}"))?;
    match opened.notice {
        Some(notice) => Err(format!("the link opens with a notice: {notice}")),
        None => Ok(opened.session),
    }
}
