//! Soak tests: inject faults and check safety, then heal and check liveness.

use crate::{Disks, Run, Storm};
use consistory_kernel::{AnyWorld, Counters, Limit, MS, Time};
use consistory_protocols::{AnySpec, Property};
use consistory_scene::Expectation;
use core::fmt;

/// The virtual time allowed for recovery after the faults are cleared, in microseconds. Each client operation may take
/// its two-second timeout before the next one starts.
const CALM: Time = 20_000 * MS;

/// Statistics of a soak run that passed.
#[derive(Clone, Copy, Debug)]
pub struct Soaked {
    /// The number of events.
    pub events: u32,
    /// The number of edits.
    pub edits: usize,
    /// The run's counters.
    pub counters: Counters,
    /// A bit mask of the reachability (`Sometimes`) properties that were reached.
    pub reached: u64,
}

/// A soak run that failed.
#[derive(Clone)]
pub struct Failure {
    /// Its seed.
    pub seed: u64,
    /// What went wrong.
    pub trouble: Trouble,
    /// The run that reproduces it.
    pub run: Box<Run>,
}

/// The ways in which a soak run can fail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// A safety (`Always`) property was violated.
    Violated(&'static str),
    /// The run halted at a limit.
    Halted(Limit),
    /// A liveness (`Eventually`) property did not hold after all faults were cleared.
    NeverReached(&'static str),
    /// This client is still waiting although it should have timed out.
    Waits(String),
    /// No write succeeded after all faults were cleared.
    WriteFailed,
    /// A client that could reach a working majority got no response while a minority was isolated.
    Unanswered,
}

impl fmt::Display for Trouble {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Violated(property) => write!(formatter, "{property} is violated"),
            Self::Halted(limit) => write!(formatter, "the run reached its limit of {limit:?}"),
            Self::NeverReached(property) => {
                write!(formatter, "{property} does not come true after the faults have stopped")
            }
            Self::Waits(client) => write!(formatter, "{client} waits for an answer without giving up"),
            Self::WriteFailed => write!(formatter, "a write after the faults have stopped does not succeed"),
            Self::Unanswered => write!(formatter, "a client that reaches a working majority gets no answer"),
        }
    }
}

/// Runs one soak test with the given seed and bit mask of mutants.
pub fn soak(spec: &'static AnySpec, seed: u64, mutants: u32) -> Result<Soaked, Failure> {
    let mut storm = Storm::new(spec, seed, mutants, Disks::Kept);
    match weather(&mut storm) {
        Ok(()) => {
            let world = storm.world();
            let (events, counters, reached) = (world.steps().0, world.counters(), world.reached());
            Ok(Soaked { events, edits: storm.into_run().edits.len(), counters, reached })
        }
        Err(trouble) => Err(Failure { seed, trouble, run: Box::new(storm.into_run()) }),
    }
}

fn weather(storm: &mut Storm) -> Result<(), Trouble> {
    let spec = storm.spec();
    storm.rage(&|world| broken(spec, world).is_some());
    unbroken(spec, storm.world())?;
    storm.calm();
    if !storm.run_until(CALM, |world| waiting(spec, world).is_none()) {
        return Err(Trouble::Waits(waiting(spec, storm.world()).unwrap_or_default()));
    }
    let is_live = spec.properties.iter().all(|property| !is_eventual(property) || property.beyond.is_none());
    if is_live && spec.has_clients() {
        // Earlier requests may have been lost with the nodes that received them, leaving nothing to decide.
        write(storm)?;
    }
    eventually(storm)?;
    do_without(storm)?;
    unbroken(spec, storm.world())
}

/// Isolates the leader and as many other nodes as the protocol tolerates, and checks that the rest still serve a
/// client.
fn do_without(storm: &mut Storm) -> Result<(), Trouble> {
    let spec = storm.spec();
    let missed = spec.instruments().dispensable(storm.world());
    if missed.is_empty() {
        return Ok(());
    }
    storm.cut_off(missed);
    write(storm).map_err(|trouble| if trouble == Trouble::WriteFailed { Trouble::Unanswered } else { trouble })
}

/// Retries a write until it succeeds. One may fail because a timer armed under the earlier parameters can still end a
/// term.
fn write(storm: &mut Storm) -> Result<(), Trouble> {
    let spec = storm.spec();
    let deadline = storm.world().time() + CALM;
    let before = storm.world().counters().operations_ok;
    while storm.world().counters().operations_ok == before {
        if !storm.write() || storm.world().time() > deadline {
            return Err(Trouble::WriteFailed);
        }
        storm.run_until(CALM, |world| waiting(spec, world).is_none());
        unbroken(spec, storm.world())?;
    }
    Ok(())
}

/// Waits for each liveness (`Eventually`) property.
fn eventually(storm: &mut Storm) -> Result<(), Trouble> {
    let spec = storm.spec();
    for (number, property) in spec.properties.iter().enumerate() {
        let is_promised = is_eventual(property) && property.beyond.is_none();
        if is_promised && !storm.run_until(CALM, |world| spec.eventually(world, number)) {
            return Err(Trouble::NeverReached(property.id));
        }
    }
    Ok(())
}

fn is_eventual(property: &Property) -> bool {
    property.expectation == Expectation::Eventually
}

fn unbroken(spec: &'static AnySpec, world: &AnyWorld) -> Result<(), Trouble> {
    match broken(spec, world) {
        Some(trouble) => Err(trouble),
        None => Ok(()),
    }
}

fn broken(spec: &'static AnySpec, world: &AnyWorld) -> Option<Trouble> {
    let property = world.findings().first().map(|finding| spec.properties[usize::from(finding.property)].id);
    property.map(Trouble::Violated).or_else(|| world.halted().map(Trouble::Halted))
}

/// Returns the name of the first client that has a pending operation.
fn waiting(spec: &'static AnySpec, world: &AnyWorld) -> Option<String> {
    let waits = |id: &_| world.client(*id).is_some_and(|client| client.pending.is_some());
    world.process_ids().find(waits).map(|id| spec.names_of(world).name(id))
}
