//! Type-erased setups, parameters and timelines.

use super::{AnySpec, DynSpec, downcast};
use crate::Names;
use consistory_kernel::{
    AnyWorld, Chooser, ClientPolicy, DirectiveOf, Journal, Limits, MEMORY_MAX, Network, ParameterKind, ProcessId,
    Protocol, Setting, Setup, SetupError, StepId, Timeline,
};
use core::any::Any;
use core::ops::{Deref, DerefMut};
use std::rc::Rc;

/// A [`Setup`] whose protocol is a value instead of a type parameter.
#[derive(Clone)]
pub struct AnySetup {
    /// The protocol.
    pub spec: &'static AnySpec,
    /// See [`Setup::nodes`].
    pub nodes: u16,
    /// See [`Setup::clients`].
    pub clients: u16,
    /// The protocol's configuration. Read and change it through [`AnyParameter`].
    pub config: Rc<dyn Any>,
    /// See [`Setup::network`].
    pub network: Network,
    /// See [`Setup::mutants`].
    pub mutants: u32,
    /// See [`Setup::seed`].
    pub seed: u64,
    /// The nodes' initial state, as parsed by [`DynSpec::parse_directive`].
    pub directives: Vec<(ProcessId, Rc<dyn Any>)>,
    /// See [`Setup::policy`].
    pub policy: ClientPolicy,
    /// See [`Setup::limits`].
    pub limits: Limits,
}

impl AnySetup {
    pub(super) fn of<P: Protocol>(spec: &'static AnySpec, setup: Setup<P>) -> Self {
        let Setup { nodes, clients, config, network, mutants, seed, directives, policy, limits } = setup;
        let directives =
            directives.into_iter().map(|(node, directive)| (node, Rc::new(directive) as Rc<dyn Any>)).collect();
        Self { spec, nodes, clients, config: Rc::new(config), network, mutants, seed, directives, policy, limits }
    }

    /// Returns the names of the processes.
    pub fn names(&self) -> Names {
        self.spec.names(self.nodes, &*self.config)
    }

    /// Creates the initial world.
    pub fn world(&self, journal: &mut Journal) -> Result<AnyWorld, SetupError> {
        self.spec.boot(self, Chooser::seeded(self.seed), journal)
    }

    /// Creates the initial world and starts recording it.
    pub fn record(&self) -> Result<Recording, SetupError> {
        self.record_within(MEMORY_MAX)
    }

    /// Does the same for a run that halts when its [estimated memory](AnyWorld::memory) exceeds `bytes`.
    pub fn record_within(&self, bytes: u64) -> Result<Recording, SetupError> {
        let mut journal = Journal::from_step(StepId(0));
        let mut world = self.world(&mut journal)?;
        world.set_memory_limit(bytes);
        Ok(Recording { spec: self.spec, timeline: Timeline::from_world(world, journal), hidden: Vec::new() })
    }

    pub(super) fn typed<P: Protocol>(&self) -> Setup<P> {
        let Self { nodes, clients, mutants, seed, policy, limits, .. } = *self;
        let config = downcast::<P::Config>(&*self.config).clone();
        let typed = |directive: &Rc<dyn Any>| downcast::<DirectiveOf<P>>(&**directive).clone();
        let directives = self.directives.iter().map(|(node, directive)| (*node, typed(directive))).collect();
        Setup { nodes, clients, config, network: self.network.clone(), mutants, seed, directives, policy, limits }
    }
}

/// A [`Parameter`](consistory_kernel::Parameter) of any protocol.
#[derive(Clone, Copy)]
pub struct AnyParameter {
    /// The name in the scenario language.
    pub name: &'static str,
    /// The translation key of the label.
    pub label: &'static str,
    /// The type and limits of the value.
    pub kind: ParameterKind,
    /// Whether it can be changed during a run.
    pub live: bool,
    pub(super) number: u8,
    pub(super) vtable: &'static dyn DynSpec,
}

impl AnyParameter {
    /// Returns the parameter's value in `config`.
    pub fn get(&self, config: &Rc<dyn Any>) -> Setting {
        self.vtable.setting(&**config, self.number)
    }

    /// Sets the parameter in `config`. Returns `false` and changes nothing if the value has the wrong type or is out of
    /// range.
    pub fn set(&self, config: &mut Rc<dyn Any>, setting: &Setting) -> bool {
        let Some(changed) = self.vtable.with_setting(&**config, self.number, setting) else { return false };
        *config = changed;
        true
    }
}

/// A [`Timeline`] together with its protocol.
pub struct Recording {
    /// The protocol.
    pub spec: &'static AnySpec,
    timeline: Timeline,
    /// The optional details that its figures leave out.
    hidden: Vec<String>,
}

impl Recording {
    /// Returns the details that its figures leave out.
    pub fn hidden_details(&self) -> &[String] {
        &self.hidden
    }

    /// Sets the details that its figures leave out.
    pub fn hide_details(&mut self, details: &[String]) {
        self.hidden = details.to_vec();
    }

    /// Returns the names of the processes.
    pub fn names(&self) -> Names {
        self.spec.names_of(self.world())
    }
}

impl Deref for Recording {
    type Target = Timeline;

    fn deref(&self) -> &Timeline {
        &self.timeline
    }
}

impl DerefMut for Recording {
    fn deref_mut(&mut self) -> &mut Timeline {
        &mut self.timeline
    }
}
