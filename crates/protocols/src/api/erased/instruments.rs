//! [`Instruments`]: what only sweeps, soaks and exploration ask of a protocol. No page loads it.

use super::Of;
use crate::{Metric, Spec};
use consistory_kernel::{AnyWorld, ProcessId};

/// What reads the nodes of a protocol in order to measure runs and to tell them apart.
pub trait Instruments: Sync {
    /// See [`Spec::METRICS`].
    fn metrics(&self) -> &'static [Metric];
    /// See [`Spec::metric`].
    fn metric(&self, world: &AnyWorld, metric: usize) -> Vec<u64>;
    /// See [`Spec::dispensable`].
    fn dispensable(&self, world: &AnyWorld) -> Vec<ProcessId>;
    /// See [`consistory_kernel::World::fingerprint`].
    fn fingerprint(&self, world: &AnyWorld) -> u64;
}

impl<P: Spec> Instruments for Of<P> {
    fn metrics(&self) -> &'static [Metric] {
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
