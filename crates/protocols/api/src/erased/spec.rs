//! [`AnySpec`]: the part of a protocol that is needed to run and draw it.

use super::{AnyInspector, AnyParameter, AnySetup, DynSpec, Erased, Instruments};
use crate::lists::ListParameter;
use crate::message_style::{KindNames, MessageNames, MessageStyle, StyledMessage};
use crate::{ClientOp, EpochName, FailureModel, MutantInfo, Names, Property, ScenarioFile, Spec, Words};
use consistory_checks::Object;
use consistory_kernel::{AnyWorld, Fault, FaultSet};
use consistory_scene::NodeStyle;
use core::ops::Deref;

/// A type-erased [`Spec`]: the protocol's metadata. Dereferences to [`DynSpec`].
pub struct AnySpec {
    /// See [`Spec::ID`].
    pub id: &'static str,
    /// See [`Spec::TITLE`].
    pub title: &'static str,
    /// See [`Spec::SUMMARY`].
    pub summary: &'static str,
    /// See [`Spec::PROPERTIES`].
    pub properties: &'static [Property],
    /// See [`Spec::MUTANTS`].
    pub mutants: &'static [MutantInfo],
    /// See [`Spec::DIRECTIVES`].
    pub directives: &'static [&'static str],
    /// See [`Spec::ORDERS`].
    pub orders: &'static [(&'static str, &'static str)],
    /// See [`Spec::TESTING`].
    pub random_commands: &'static [&'static str],
    /// The size of the smallest cluster of a counterexample. See [`Spec::TESTING`].
    pub least_nodes: u16,
    /// See [`Spec::SPEED_STEPS`].
    pub speed_steps: u8,
    /// See [`Spec::CONTROL_NODES`].
    pub control_nodes: u16,
    /// See [`Spec::NODES_MAX`].
    pub nodes_max: u16,
    /// See [`Spec::TOLERATED_FAULTS`].
    pub failure_model: FailureModel,
    /// See [`Spec::SCENARIOS`].
    pub scenarios: &'static [&'static str],
    /// See [`Spec::WORDS`].
    pub words: &'static [Words],
    /// See [`crate::Render::EPOCHS`].
    pub epoch: Option<EpochName>,
    /// See [`crate::Render::BOARD_TITLE`].
    pub board_title: Option<&'static str>,
    /// See [`StyledMessage::LOOKS`].
    pub messages: &'static [MessageStyle],
    /// See [`crate::Render::LARGE_CLUSTER`].
    pub looks: &'static [NodeStyle],
    /// See [`ClientOp::OBJECT`].
    pub object: Object,
    /// See [`ClientOp::FORMS`].
    pub forms: &'static [&'static str],
    /// See [`Spec::BY_HAND_SETTINGS`].
    pub by_hand_settings: &'static str,
    lists: &'static [ListParameter],
    tolerated_faults: FaultSet,
    appended_parameters: &'static [&'static str],
    message_aliases: &'static [(&'static str, &'static str)],
    kind_names: Option<KindNames>,
    run_names: Option<&'static dyn MessageNames>,
    scenario_files: &'static [ScenarioFile],
    vtable: &'static dyn DynSpec,
    tools: Option<Tools>,
}

/// The code that is not needed to run and draw a protocol.
#[derive(Clone, Copy)]
struct Tools {
    inspector: &'static AnyInspector,
    instruments: &'static dyn Instruments,
}

impl Tools {
    const fn of<P: Spec>() -> Self {
        Self { inspector: &const { AnyInspector::of::<P>() }, instruments: &Erased::<P>::INSTANCE }
    }
}

impl AnySpec {
    /// Whether a spec links its inspector and instruments. This is false only in the page with code splitting.
    pub const LINKS_TOOLS: bool = !cfg!(feature = "unlinked-tools");

    /// Erases the type of the protocol `P`.
    pub const fn of<P: Spec>() -> Self {
        Self {
            id: P::ID,
            title: P::TITLE,
            summary: P::SUMMARY,
            properties: P::PROPERTIES,
            mutants: P::MUTANTS,
            directives: P::DIRECTIVES.keywords,
            orders: P::ORDERS,
            random_commands: P::TESTING.random_commands,
            least_nodes: P::CONTROL_NODES + P::TESTING.least_nodes,
            speed_steps: P::SPEED_STEPS,
            control_nodes: P::CONTROL_NODES,
            nodes_max: P::NODES_MAX,
            failure_model: FailureModel::of(P::TOLERATED_FAULTS),
            scenarios: P::SCENARIOS,
            words: P::WORDS,
            messages: P::Message::LOOKS,
            epoch: P::EPOCHS,
            board_title: P::BOARD_TITLE,
            looks: P::LARGE_CLUSTER.looks,
            object: P::Op::OBJECT,
            forms: P::Op::FORMS,
            by_hand_settings: P::BY_HAND_SETTINGS,
            lists: P::LISTS.parameters,
            tolerated_faults: P::TOLERATED_FAULTS,
            appended_parameters: P::TESTING.appended_parameters,
            message_aliases: P::Message::ALIASES,
            kind_names: P::Message::KIND_NAMES,
            run_names: P::Message::RUN_NAMES,
            scenario_files: P::SCENARIO_FILES,
            vtable: &Erased::<P>::INSTANCE,
            tools: if Self::LINKS_TOOLS { Some(Tools::of::<P>()) } else { None },
        }
    }

    /// Returns the code that inspects and explains the protocol's runs.
    pub fn inspector(&self) -> &'static AnyInspector {
        self.tools().inspector
    }

    /// Returns the code that measures the protocol's runs.
    pub fn instruments(&self) -> &'static dyn Instruments {
        self.tools().instruments
    }

    fn tools(&self) -> Tools {
        // The release build checks that this message, and therefore any call, is absent from the page.
        self.tools.expect("the feature `unlinked-tools` is off")
    }

    /// See [`Spec::SCENARIO_FILES`].
    pub fn scenario_files(&self) -> &'static [ScenarioFile] {
        self.scenario_files
    }

    /// Returns the setup that the page opens with.
    pub fn defaults(&'static self) -> AnySetup {
        self.defaults_of(self)
    }

    /// Returns whether the protocol has client operations.
    pub fn has_clients(&self) -> bool {
        !self.forms.is_empty()
    }

    /// Returns the example and the translation key of the scenario command with this keyword.
    pub fn command_form(&self, keyword: &str) -> Option<(&'static str, &'static str)> {
        self.command_forms(keyword).next()
    }

    /// Returns all entries of [`Spec::ORDERS`] with this keyword.
    pub fn command_forms(&self, keyword: &str) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.orders.iter().copied().filter(move |(form, _)| form.split(' ').next() == Some(keyword))
    }

    /// Returns the protocol's parameters, in index order.
    pub fn parameters(&self) -> Vec<AnyParameter> {
        (0..=u8::MAX).map_while(|number| self.vtable.parameter(number)).collect()
    }

    /// See [`Spec::LISTS`].
    pub fn lists(&self) -> &'static [ListParameter] {
        self.lists
    }

    /// Returns the names of a world's processes.
    pub fn names_of(&self, world: &AnyWorld) -> Names {
        self.names(world.node_count(), &*world.any_config())
    }

    /// Returns the name of a kind of message between nodes, if it is the same in every run.
    pub fn kind_name(&self, kind: u8) -> Option<&'static str> {
        match self.kind_names {
            Some(name) => name(kind),
            None if self.run_names.is_some() => None,
            None => self.messages.get(usize::from(kind)).map(|style| style.name),
        }
    }

    /// Returns the name of a kind of message between nodes, in the run to which `world` belongs.
    pub fn kind_name_in(&self, world: &AnyWorld, kind: u8) -> Option<String> {
        match self.run_names {
            Some(names) => names.of_kind(world, kind),
            None => self.kind_name(kind).map(str::to_owned),
        }
    }

    /// Returns the name of a message between nodes.
    pub fn body_name(&self, body: &consistory_kernel::Body) -> Option<String> {
        match self.run_names {
            Some(names) => names.of_message(body.message()?),
            None => self.kind_name(body.kind()).map(str::to_owned),
        }
    }

    /// Returns the name under which a kind of message was first released. Formats that programs read use it.
    pub fn stable_kind_name(&self, kind: u8) -> Option<&'static str> {
        let name = self.kind_name(kind)?;
        Some(self.message_aliases.iter().find(|(current, _)| *current == name).map_or(name, |(_, alias)| alias))
    }

    /// Returns the kind of message with this current or released name.
    pub fn find_kind(&self, name: &str) -> Option<u8> {
        (0..=u8::MAX)
            .take(self.messages.len())
            .find(|kind| self.kind_name(*kind) == Some(name) || self.stable_kind_name(*kind) == Some(name))
    }

    /// Returns the text of the scenario with this name.
    pub fn scenario(&self, name: &str) -> Option<&'static str> {
        let index = self.scenario_files.iter().position(|file| file.name == name)?;
        self.scenarios.get(index).copied()
    }

    /// See [`Spec::TESTING`].
    pub fn appended_parameters(&self) -> &'static [&'static str] {
        self.appended_parameters
    }

    /// Returns whether a kind of fault is in [`Spec::TOLERATED_FAULTS`].
    pub fn tolerates(&self, fault: Fault) -> bool {
        self.tolerated_faults.contains(fault)
    }

    /// Returns the translation key of the reason why a property need not hold in a run: its parameters or faults are
    /// outside the protocol's guarantees. Returns `None` if a violation would be a bug.
    pub fn caveat(&'static self, world: &AnyWorld, property: &Property, faults: FaultSet) -> Option<&'static str> {
        if faults.contains(Fault::DiskLoss) && !self.tolerates(Fault::DiskLoss) {
            return Some("kernel.beyond.disks");
        }
        property.beyond.filter(|_| !faults.is_subset(self.tolerated_faults) || !self.promises(&self.setup_at(world)))
    }

    /// Returns a setup with the settings that are in force in a world. Edits may have changed them since its start.
    pub fn setup_at(&'static self, world: &AnyWorld) -> AnySetup {
        let defaults = self.defaults();
        let client = world.process_ids().find_map(|id| world.client(id));
        AnySetup {
            nodes: world.node_count(),
            policy: client.map_or(defaults.policy, |client| client.policy),
            config: world.any_config(),
            network: world.network().clone(),
            ..defaults
        }
    }
}

impl Deref for AnySpec {
    type Target = dyn DynSpec;

    fn deref(&self) -> &Self::Target {
        self.vtable
    }
}
