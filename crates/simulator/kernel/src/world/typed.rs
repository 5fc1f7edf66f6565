//! [`World`]: typed access to a run's nodes, disks and timers.

use super::{AnyWorld, ProtocolConstants, Setup, SetupError};
use crate::core::Core;
use crate::machines::TypedMachines;
use crate::opaque::WRONG_TYPE;
use crate::{ArmedTimer, Chooser, Journal, Observation, ProcessId, Protocol};
use core::any::Any;
use core::marker::PhantomData;
use core::ops::{Deref, DerefMut};
use ref_cast::RefCast;

/// The state of a run of protocol `P` at one instant. It dereferences to [`AnyWorld`] for everything that is
/// protocol-independent.
#[derive(Clone, RefCast)]
#[repr(transparent)]
pub struct World<P: Protocol>(AnyWorld, PhantomData<P>);

impl<P: Protocol> World<P> {
    /// Creates a world and boots its initial members. The boots are the run's first steps.
    pub fn new(setup: &Setup<P>, journal: &mut Journal) -> Result<Self, SetupError> {
        Self::with_chooser(setup, Chooser::seeded(setup.seed), journal)
    }

    /// Creates a world like [`World::new`], with the given chooser instead of a seeded one.
    pub fn with_chooser(setup: &Setup<P>, chooser: Chooser, journal: &mut Journal) -> Result<Self, SetupError> {
        setup.check()?;
        let core = Core::new(setup.nodes, setup.clients, setup.network.clone(), chooser, setup.mutants, setup.limits);
        let constants = ProtocolConstants {
            decided: P::DECIDED,
            has_one_server: P::CLIENTS.has_one_server,
            back_end_nodes: P::CLIENTS.back_end_nodes.min(setup.nodes - 1),
            byzantine: P::BYZANTINE,
            is_open: P::MEMBERSHIP.is_some(),
            founders: P::MEMBERSHIP.map_or(setup.nodes, |membership| (membership.founders)(&setup.config, setup.nodes)),
            has_shutdown_timer: P::MEMBERSHIP.is_some_and(|membership| membership.farewell.is_some()),
        };
        let machines = Box::new(TypedMachines::new(setup));
        Ok(Self(AnyWorld::new(core, machines, constants, setup.policy, journal), PhantomData))
    }

    /// Erases the protocol type.
    pub fn into_any(self) -> AnyWorld {
        self.0
    }

    /// Returns the current parameters.
    pub fn config(&self) -> &P::Config {
        &self.machines().config
    }

    /// Returns a node's state, or `None` if it is down.
    pub fn node(&self, id: ProcessId) -> Option<&P::Node> {
        self.machines().nodes.get(id.index())?.as_deref()
    }

    /// Returns a node's stable storage.
    pub fn disk(&self, id: ProcessId) -> Option<&P::Durable> {
        self.machines().disks.get(id.index()).map(|disk| &**disk.contents())
    }

    /// Returns a node's armed timers.
    pub fn timers(&self, id: ProcessId) -> &[ArmedTimer<P::Timer>] {
        self.machines().timers.get(id.index()).map_or(&[], |armed| armed)
    }

    /// Returns the monitor that checks the properties.
    pub fn monitor(&self) -> &P::Monitor {
        &self.machines().monitor
    }

    /// Returns the monitor's view of the world, as if node `changed` had just taken a step.
    pub fn observation(&self, changed: ProcessId) -> Observation<'_, P> {
        let TypedMachines { nodes, disks, config, .. } = self.machines();
        let (processes, clients, time) = (&self.core.processes, &self.clients[..], self.core.time);
        let flights = &self.flights;
        Observation { accepted: None, nodes, disks, processes, clients, flights, changed, time, made_at: time, config }
    }

    pub(super) fn machines(&self) -> &TypedMachines<P> {
        (&*self.0.machines as &dyn Any).downcast_ref().expect(WRONG_TYPE)
    }
}

impl AnyWorld {
    /// Returns a typed view of this world. Its typed methods panic if `P` is not the world's protocol.
    pub fn typed<P: Protocol>(&self) -> &World<P> {
        World::ref_cast(self)
    }
}

impl<P: Protocol> Deref for World<P> {
    type Target = AnyWorld;

    fn deref(&self) -> &AnyWorld {
        &self.0
    }
}

impl<P: Protocol> DerefMut for World<P> {
    fn deref_mut(&mut self) -> &mut AnyWorld {
        &mut self.0
    }
}
