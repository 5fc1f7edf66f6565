//! Soak tests: inject faults and check safety, then heal, check liveness, and consult the end-to-end oracle.

use crate::coverage::{Coverage, ORACLE};
use crate::injector::OBJECTS;
use crate::{DiskFaults, FaultInjector, Run};
use consistory_kernel::{AnyWorld, Counters, Limit, MS, OpKind, ProcessId, Time};
use consistory_protocol_api::AnySpec;
use consistory_protocol_api::oracle::OracleError;
use consistory_scene::Expectation;
use core::fmt;

/// The virtual time allowed for recovery after the faults are cleared, in microseconds. Each client operation may take
/// its two-second timeout before the next one starts.
const RECOVERY_TIME: Time = 20_000 * MS;

/// The interval at which the oracle is consulted while it rejects the final state, in microseconds.
const ORACLE_INTERVAL: Time = 1_000 * MS;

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
#[derive(Clone, thiserror::Error)]
#[error("seed {seed}: {trouble}")]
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
        let Self { seed, trouble, .. } = self;
        formatter.debug_struct("SoakError").field("seed", seed).field("trouble", trouble).finish_non_exhaustive()
    }
}

/// The ways in which a soak run can fail.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SoakErrorKind {
    /// A safety (`Always`) property, or a requirement of the end-to-end oracle, was violated.
    #[error("{0} is violated")]
    Violated(&'static str),
    /// The run halted at a limit.
    #[error("the run reached its limit of {0:?}")]
    Halted(Limit),
    /// A liveness (`Eventually`) property did not hold after all faults were cleared.
    #[error("{0} is not satisfied after fault injection ends")]
    NeverReached(&'static str),
    /// This client is still waiting although it should have timed out.
    #[error("{0} waits for a response and never times out")]
    Waits(String),
    /// No write succeeded after all faults were cleared.
    #[error("a write does not succeed after fault injection ends")]
    WriteFailed,
    /// A client that could reach a working majority got no response while a minority was isolated.
    #[error("a client that can reach a live majority gets no response")]
    Unanswered,
}

/// Runs one soak test with the given seed and bit mask of mutants.
pub fn soak(spec: &'static AnySpec, seed: u64, mutants: u32) -> Result<SoakReport, SoakError> {
    soak_with_coverage(spec, seed, mutants).map(|(report, _)| report)
}

/// Runs one soak test like [`soak`], and also returns how often it evaluated each property.
pub fn soak_with_coverage(
    spec: &'static AnySpec,
    seed: u64,
    mutants: u32,
) -> Result<(SoakReport, Coverage), SoakError> {
    soak_run(FaultInjector::new(spec, seed, mutants, DiskFaults::Kept), seed)
}

fn soak_run(mut injector: FaultInjector, seed: u64) -> Result<(SoakReport, Coverage), SoakError> {
    let spec = injector.spec();
    let mut coverage = Coverage::new(spec);
    match run_phases(&mut injector, &mut coverage) {
        Ok(()) => {
            let world = injector.world();
            coverage.add_run(spec, world.evaluations());
            let (events, counters, reached) = (world.steps().0, world.counters(), world.reached());
            Ok((SoakReport { events, edits: injector.into_run().edits.len(), counters, reached }, coverage))
        }
        Err(trouble) => {
            // A halted run makes no progress, which is not the protocol's fault.
            let trouble = match (trouble, injector.world().halted()) {
                (trouble @ SoakErrorKind::Violated(_), _) | (trouble, None) => trouble,
                (_, Some(limit)) => SoakErrorKind::Halted(limit),
            };
            Err(SoakError { seed, trouble, run: Box::new(injector.into_run()) })
        }
    }
}

/// Injects and clears the faults of a seed, and returns the verdict of the protocol's oracle. Violations that the monitor
/// reports are disregarded, so this shows what the oracle finds by itself.
pub fn run_oracle(spec: &'static AnySpec, seed: u64, mutants: u32) -> Result<(), OracleError> {
    let mut injector = FaultInjector::new(spec, seed, mutants, DiskFaults::Kept);
    injector.inject(&|world| world.halted().is_some());
    heal(&mut injector);
    await_clients(&mut injector);
    // A mutant may never recover. The oracle is consulted all the same.
    let _ = await_liveness(&mut injector);
    consult_oracle(&mut injector)
}

fn run_phases(injector: &mut FaultInjector, coverage: &mut Coverage) -> Result<(), SoakErrorKind> {
    let spec = injector.spec();
    injector.inject(&|world| check_safety(spec, world).is_err());
    check_safety(spec, injector.world())?;
    heal(injector);
    if let Some(client) = await_clients(injector) {
        return Err(SoakErrorKind::Waits(spec.names_of(injector.world()).name(client)));
    }
    if spec.has_clients() && liveness_properties(spec).all(|index| liveness_excuse(injector, index).is_none()) {
        // Earlier requests may have been lost with the nodes that received them, leaving nothing to decide.
        write(injector)?;
    }
    await_liveness(injector)?;
    for index in liveness_properties(spec) {
        coverage.add_check(spec.properties[index].id, liveness_excuse(injector, index));
    }
    check_majority_available(injector)?;
    let verdict = consult_oracle(injector);
    check_safety(spec, injector.world())?;
    match verdict {
        Err(OracleError::Violated(requirement)) => return Err(SoakErrorKind::Violated(requirement)),
        Err(OracleError::Excused(reason)) => coverage.add_check(ORACLE, Some(reason)),
        _ => coverage.add_check(ORACLE, None),
    }
    Ok(())
}

/// Clears the faults, and lets the clients end their open work.
fn heal(injector: &mut FaultInjector) {
    injector.heal();
    let Some(operation) = injector.spec().instruments().closing_operation() else { return };
    let clients: Vec<_> = injector.world().process_ids().skip(injector.world().node_count().into()).collect();
    for client in clients {
        injector.send(client, operation);
    }
}

/// Reads every object, then waits for the protocol's oracle to accept the final state.
fn consult_oracle(injector: &mut FaultInjector) -> Result<(), OracleError> {
    let spec = injector.spec();
    let recovered = injector.world().steps();
    for key in 0..OBJECTS {
        for kind in [OpKind::Read, OpKind::ReadList] {
            if injector.read(kind, key) {
                await_clients(injector);
            }
        }
    }
    let deadline = injector.world().time() + RECOVERY_TIME;
    loop {
        if injector.world().halted().is_some() {
            return Err(OracleError::Excused("the run reached a limit"));
        }
        match spec.instruments().oracle(injector.world(), injector.record(recovered)) {
            Err(OracleError::Violated(_)) if injector.world().time() < deadline => {
                injector.run_until(ORACLE_INTERVAL, |_| false);
            }
            verdict => return verdict,
        }
    }
}

/// Isolates the leader and as many other nodes as the protocol tolerates, and checks that the rest still serve a
/// client. Then reconnects them.
fn check_majority_available(injector: &mut FaultInjector) -> Result<(), SoakErrorKind> {
    let spec = injector.spec();
    let minority = spec.instruments().dispensable(injector.world());
    if minority.is_empty() {
        return Ok(());
    }
    injector.isolate(minority);
    write(injector)
        .map_err(|kind| if kind == SoakErrorKind::WriteFailed { SoakErrorKind::Unanswered } else { kind })?;
    injector.reconnect();
    await_liveness(injector)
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
        await_clients(injector);
        check_safety(spec, injector.world())?;
    }
    Ok(())
}

/// Waits for each liveness (`Eventually`) property that is not excused.
fn await_liveness(injector: &mut FaultInjector) -> Result<(), SoakErrorKind> {
    let spec = injector.spec();
    for index in liveness_properties(spec) {
        // An assumption may also break while the run continues.
        if liveness_excuse(injector, index).is_none()
            && !injector.run_until(RECOVERY_TIME, |world| spec.eventually(world, index))
            && liveness_excuse(injector, index).is_none()
        {
            return Err(SoakErrorKind::NeverReached(spec.properties[index].id));
        }
    }
    Ok(())
}

/// Iterates over the indices of a protocol's liveness properties.
fn liveness_properties(spec: &AnySpec) -> impl Iterator<Item = usize> {
    (0..spec.properties.len()).filter(|index| spec.properties[*index].expectation == Expectation::Eventually)
}

/// Returns the reason why the protocol does not guarantee a liveness property in this run, if there is one.
fn liveness_excuse(injector: &FaultInjector, index: usize) -> Option<&'static str> {
    let (spec, world) = (injector.spec(), injector.world());
    let caveat = spec.caveat(world, &spec.properties[index], world.faults());
    let outside_model = caveat.map(|_| "the faults or parameters are outside the protocol's guarantees");
    outside_model.or_else(|| spec.instruments().liveness_excuse(world, index))
}

fn check_safety(spec: &'static AnySpec, world: &AnyWorld) -> Result<(), SoakErrorKind> {
    let property = world.violations().first().map(|violation| spec.properties[usize::from(violation.property)].id);
    property.map(SoakErrorKind::Violated).or_else(|| world.halted().map(SoakErrorKind::Halted)).map_or(Ok(()), Err)
}

/// Waits until no client has a pending operation. If that takes too long, returns the first client that has one.
fn await_clients(injector: &mut FaultInjector) -> Option<ProcessId> {
    let waiting = |world: &AnyWorld| {
        world.process_ids().find(|id| world.client(*id).is_some_and(|client| client.pending.is_some()))
    };
    injector.run_until(RECOVERY_TIME, |world| waiting(world).is_none());
    waiting(injector.world())
}

#[cfg(test)]
mod tests {
    use super::{SoakError, SoakErrorKind, soak, soak_run};
    use crate::{DiskFaults, FaultInjector, Run};
    use consistory_kernel::{Limit, Limits};
    use consistory_session::views::halt::Halt;

    #[test]
    fn a_limit_in_any_phase_is_reported_as_a_halt_and_ends_the_run() {
        let raft = consistory_protocols::spec_of("raft").expect("Raft is registered");
        let events = soak(raft, 1, 0).expect("Raft passes").events;
        for steps in (1..=20).map(|part| events * part / 20) {
            let injector =
                FaultInjector::new(raft, 1, 0, DiskFaults::Kept).with_limits(Limits { steps, ..Limits::default() });
            let Err(error) = soak_run(injector, 1) else { panic!("the run passes with {steps} of {events} events") };
            assert_eq!(error.trouble, SoakErrorKind::Halted(Limit::Steps), "{steps} of {events} events");
            let halt = Halt::of(&error.run.timeline()).expect("the replay halts too");
            assert_eq!((halt.limit, halt.step.0 + 1, halt.time), ("steps", steps, error.run.until));
        }
    }

    #[test]
    fn the_message_names_the_seed_and_the_property() {
        let setup = consistory_protocols::spec_of("raft").expect("Raft is registered").defaults();
        let run = Box::new(Run { setup, edits: Vec::new(), until: 0 });
        let error: &dyn core::error::Error =
            &SoakError { seed: 7, trouble: SoakErrorKind::Violated("election-safety"), run };
        assert_eq!(error.to_string(), "seed 7: election-safety is violated");
    }
}
