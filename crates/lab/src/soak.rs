//! Soak tests: inject faults and check safety, then heal and check liveness.

use crate::{DiskFaults, FaultInjector, Run};
use consistory_kernel::{AnyWorld, Counters, Limit, MS, Time};
use consistory_protocols::{AnySpec, Property};
use consistory_scene::Expectation;
use core::fmt;

/// The virtual time allowed for recovery after the faults are cleared, in microseconds. Each client operation may take
/// its two-second timeout before the next one starts.
const RECOVERY_TIME: Time = 20_000 * MS;

/// Statistics of a soak run that passed.
#[derive(Clone, Copy, Debug)]
pub struct SoakReport {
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
pub struct SoakError {
    /// Its seed.
    pub seed: u64,
    /// What went wrong.
    pub trouble: SoakErrorKind,
    /// The run that reproduces it.
    pub run: Box<Run>,
}

impl fmt::Debug for SoakError {
    /// Omits the run, which the seed reproduces.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("SoakError")
            .field("seed", &self.seed)
            .field("trouble", &self.trouble)
            .finish_non_exhaustive()
    }
}

impl fmt::Display for SoakError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "seed {}: {}", self.seed, self.trouble)
    }
}

impl core::error::Error for SoakError {}

/// The ways in which a soak run can fail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SoakErrorKind {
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

impl fmt::Display for SoakErrorKind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Violated(property) => write!(formatter, "{property} is violated"),
            Self::Halted(limit) => write!(formatter, "the run reached its limit of {limit:?}"),
            Self::NeverReached(property) => {
                write!(formatter, "{property} is not satisfied after fault injection ends")
            }
            Self::Waits(client) => write!(formatter, "{client} waits for a response and never times out"),
            Self::WriteFailed => write!(formatter, "a write does not succeed after fault injection ends"),
            Self::Unanswered => write!(formatter, "a client that can reach a live majority gets no response"),
        }
    }
}

impl core::error::Error for SoakErrorKind {}

/// Runs one soak test with the given seed and bit mask of mutants.
pub fn soak(spec: &'static AnySpec, seed: u64, mutants: u32) -> Result<SoakReport, SoakError> {
    let mut injector = FaultInjector::new(spec, seed, mutants, DiskFaults::Kept);
    match run_phases(&mut injector) {
        Ok(()) => {
            let world = injector.world();
            let (events, counters, reached) = (world.steps().0, world.counters(), world.reached());
            Ok(SoakReport { events, edits: injector.into_run().edits.len(), counters, reached })
        }
        Err(trouble) => Err(SoakError { seed, trouble, run: Box::new(injector.into_run()) }),
    }
}

fn run_phases(injector: &mut FaultInjector) -> Result<(), SoakErrorKind> {
    let spec = injector.spec();
    injector.inject(&|world| first_failure(spec, world).is_some());
    check_safety(spec, injector.world())?;
    injector.heal();
    if !injector.run_until(RECOVERY_TIME, |world| waiting(spec, world).is_none()) {
        return Err(SoakErrorKind::Waits(waiting(spec, injector.world()).unwrap_or_default()));
    }
    let is_live = spec.properties.iter().all(|property| !is_eventual(property) || property.beyond.is_none());
    if is_live && spec.has_clients() {
        // Earlier requests may have been lost with the nodes that received them, leaving nothing to decide.
        write(injector)?;
    }
    eventually(injector)?;
    check_majority_available(injector)?;
    check_safety(spec, injector.world())
}

/// Isolates the leader and as many other nodes as the protocol tolerates, and checks that the rest still serve a
/// client.
fn check_majority_available(injector: &mut FaultInjector) -> Result<(), SoakErrorKind> {
    let spec = injector.spec();
    let minority = spec.instruments().dispensable(injector.world());
    if minority.is_empty() {
        return Ok(());
    }
    injector.isolate(minority);
    write(injector).map_err(|kind| if kind == SoakErrorKind::WriteFailed { SoakErrorKind::Unanswered } else { kind })
}

/// Retries a write until it succeeds. One may fail because a timer armed under the earlier parameters can still end a
/// term.
fn write(injector: &mut FaultInjector) -> Result<(), SoakErrorKind> {
    let spec = injector.spec();
    let deadline = injector.world().time() + RECOVERY_TIME;
    let before = injector.world().counters().operations_ok;
    while injector.world().counters().operations_ok == before {
        if !injector.write() || injector.world().time() > deadline {
            return Err(SoakErrorKind::WriteFailed);
        }
        injector.run_until(RECOVERY_TIME, |world| waiting(spec, world).is_none());
        check_safety(spec, injector.world())?;
    }
    Ok(())
}

/// Waits for each liveness (`Eventually`) property.
fn eventually(injector: &mut FaultInjector) -> Result<(), SoakErrorKind> {
    let spec = injector.spec();
    for (number, property) in spec.properties.iter().enumerate() {
        let is_promised = is_eventual(property) && property.beyond.is_none();
        if is_promised && !injector.run_until(RECOVERY_TIME, |world| spec.eventually(world, number)) {
            return Err(SoakErrorKind::NeverReached(property.id));
        }
    }
    Ok(())
}

fn is_eventual(property: &Property) -> bool {
    property.expectation == Expectation::Eventually
}

fn check_safety(spec: &'static AnySpec, world: &AnyWorld) -> Result<(), SoakErrorKind> {
    match first_failure(spec, world) {
        Some(kind) => Err(kind),
        None => Ok(()),
    }
}

fn first_failure(spec: &'static AnySpec, world: &AnyWorld) -> Option<SoakErrorKind> {
    let property = world.violations().first().map(|violation| spec.properties[usize::from(violation.property)].id);
    property.map(SoakErrorKind::Violated).or_else(|| world.halted().map(SoakErrorKind::Halted))
}

/// Returns the name of the first client that has a pending operation.
fn waiting(spec: &'static AnySpec, world: &AnyWorld) -> Option<String> {
    let waits = |id: &_| world.client(*id).is_some_and(|client| client.pending.is_some());
    world.process_ids().find(waits).map(|id| spec.names_of(world).name(id))
}

#[cfg(test)]
mod tests {
    use super::{SoakError, SoakErrorKind};
    use crate::Run;

    #[test]
    fn the_message_names_the_seed_and_the_property() {
        let setup = consistory_protocols::spec_of("raft").expect("Raft is registered").defaults();
        let run = Box::new(Run { setup, edits: Vec::new(), until: 0 });
        let error: &dyn core::error::Error =
            &SoakError { seed: 7, trouble: SoakErrorKind::Violated("election-safety"), run };
        assert_eq!(error.to_string(), "seed 7: election-safety is violated");
    }
}
