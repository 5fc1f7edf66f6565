//! One storm, then calm: nothing may break, and everything must come to an end.

use crate::{Disks, Run, Storm};
use consistory_kernel::{AnyWorld, Counters, Limit, MS, Time};
use consistory_protocols::{AnySpec, Property};
use consistory_scene::Expectation;
use core::fmt;

/// After the faults have stopped, everything must be well within this virtual time, in microseconds. A client's
/// operation may take its two seconds of patience before the next one begins.
const CALM: Time = 20_000 * MS;

/// What a storm that did no harm was like.
#[derive(Clone, Copy, Debug)]
pub struct Soaked {
    /// Events of the run.
    pub events: u32,
    /// Edits of the run.
    pub edits: usize,
    /// What was counted.
    pub counters: Counters,
    /// The `Sometimes` properties that came true, one bit each.
    pub reached: u64,
}

/// A storm that did harm.
#[derive(Clone)]
pub struct Failure {
    /// Its seed.
    pub seed: u64,
    /// What went wrong.
    pub trouble: Trouble,
    /// Its run.
    pub run: Box<Run>,
}

/// What can go wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// An `Always` property was broken.
    Violated(&'static str),
    /// A limit ended the run.
    Halted(Limit),
    /// An `Eventually` property did not come true although all faults had stopped.
    NeverReached(&'static str),
    /// A client waits, although it must have given up.
    Waits(String),
    /// A write after all faults had stopped did not succeed.
    WriteFailed,
    /// A client that reached a working majority got no answer, because some servers were cut off.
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

/// The storm of a seed on the protocol, with rules switched off as their bits say.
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
        // What was asked before may be lost with those who heard it, and then nothing is decided.
        write(storm)?;
    }
    eventually(storm)?;
    do_without(storm)?;
    unbroken(spec, storm.world())
}

/// Cuts off the leader with as many others as can be missed: a client that reaches them all is answered by the rest.
fn do_without(storm: &mut Storm) -> Result<(), Trouble> {
    let spec = storm.spec();
    let missed = spec.instruments().dispensable(storm.world());
    if missed.is_empty() {
        return Ok(());
    }
    storm.cut_off(missed);
    write(storm).map_err(|trouble| if trouble == Trouble::WriteFailed { Trouble::Unanswered } else { trouble })
}

/// Writes until a write succeeds. One may fail: a timer that was armed under the storm's parameters may yet end a term.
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

/// Waits for each `Eventually` property.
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

/// The first client that waits for an answer.
fn waiting(spec: &'static AnySpec, world: &AnyWorld) -> Option<String> {
    let waits = |id: &_| world.client(*id).is_some_and(|client| client.pending.is_some());
    world.process_ids().find(waits).map(|id| spec.names_of(world).name(id))
}
