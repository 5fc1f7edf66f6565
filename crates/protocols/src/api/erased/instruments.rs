//! [`Instruments`]: the part of a protocol that only sweeps, soaks and model checking need. The page never loads it.

use super::Erased;
use crate::{MetricInfo, Spec};
use consistory_kernel::{AnyWorld, ProcessId};

/// The object-safe methods that measure and fingerprint a run.
pub trait Instruments: Sync {
    /// See [`Spec::METRICS`].
    fn metrics(&self) -> &'static [MetricInfo];
    /// See [`Spec::metric`].
    fn metric(&self, world: &AnyWorld, metric: usize) -> Vec<u64>;
    /// See [`Spec::dispensable`].
    fn dispensable(&self, world: &AnyWorld) -> Vec<ProcessId>;
    /// See [`consistory_kernel::World::fingerprint`].
    fn fingerprint(&self, world: &AnyWorld) -> u64;
}

impl<P: Spec> Instruments for Erased<P> {
    fn metrics(&self) -> &'static [MetricInfo] {
        P::METRICS
    }

    fn metric(&self, world: &AnyWorld, metric: usize) -> Vec<u64> {
        P::metric(world.typed(), metric)
    }

    fn dispensable(&self, world: &AnyWorld) -> Vec<ProcessId> {
        P::dispensable(world.typed())
    }

    fn fingerprint(&self, world: &AnyWorld) -> u64 {
        world.typed::<P>().fingerprint()
    }
}
