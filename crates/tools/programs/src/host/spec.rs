//! Describes the host to the session, as one protocol per workload.

use super::{Config, FIRST_RULE, Host, Program};
use crate::contract::Workload;
use crate::options::{NODES_MAX, Options};
use crate::raft::Rule;
use consistory_kernel::{ClientPolicy, Setup, World};
use consistory_protocol_api::notation::NEVER;
use consistory_protocol_api::{AnyInspector, AnySetup, AnySpec, Names, Property, Spec, default_setup, names_of};
use consistory_scene::Placement;
use consistory_session::{register_answers, register_spec};
use consistory_words::Words;
use std::rc::Rc;

/// A script's events are slow, so a flood must be noticed early.
const SCRIPT_STEPS_MAX: u32 = 500_000;
const SCRIPT_SCHEDULED_MAX: u32 = 100_000;
/// The most events that fit into the kernel's limit on memory. A message between processes takes three events, and a
/// log line two.
const PROCESS_STEPS_MAX: u32 = 10_000_000;

/// The property `no-error`, followed by the rules for reported Raft state.
const PROPERTIES: [Property; FIRST_RULE as usize + Rule::ALL.len()] = {
    let mut all = [Property::always("no-error", "program.property", "program.property.says", ""); _];
    let (_, rules) = all.split_at_mut(FIRST_RULE as usize);
    rules.copy_from_slice(Rule::PROPERTIES);
    all
};

static DESCRIPTORS: [(AnySpec, AnyInspector); Workload::ALL.len()] = [
    describe(Workload::Echo),
    describe(Workload::UniqueIds),
    describe(Workload::Broadcast),
    describe(Workload::GCounter),
    describe(Workload::LinKv),
    describe(Workload::GSet),
    describe(Workload::PnCounter),
    describe(Workload::Kafka),
    describe(Workload::TxnRwRegister),
    describe(Workload::TxnListAppend),
];

const fn describe(workload: Workload) -> (AnySpec, AnyInspector) {
    let mut spec = AnySpec::of::<Host>();
    spec.id = workload.protocol();
    spec.object = workload.object();
    spec.forms = workload.forms();
    let mut inspector = AnyInspector::of::<Host>();
    inspector.id = workload.protocol();
    (spec, inspector)
}

/// Lets the session translate and inspect the runs of programs.
pub(crate) fn register() {
    for (spec, inspector) in &DESCRIPTORS {
        register_spec(spec);
        register_answers(inspector);
    }
}

impl Config {
    pub(crate) fn setup(&self) -> AnySetup {
        let options = &self.options;
        let (spec, _) = &DESCRIPTORS[options.workload as usize];
        let mut setup = spec.defaults();
        setup.nodes = self.names().nodes();
        setup.clients = options.clients;
        setup.seed = options.seed.into();
        setup.config = Rc::new(Self { kinds: Rc::default(), ..self.clone() });
        setup.network.latency = self.client_latency();
        setup.policy = ClientPolicy { retry_after: NEVER, give_up_after: options.client_timeout };
        if matches!(self.program, Program::Script(..)) {
            setup.limits.steps = SCRIPT_STEPS_MAX;
            setup.limits.scheduled = SCRIPT_SCHEDULED_MAX;
        } else {
            setup.limits.steps = PROCESS_STEPS_MAX;
            // Each output leaves a cancelled timer in the queue. The limit on memory covers those.
            setup.limits.scheduled = u32::MAX;
        }
        setup
    }
}

impl Spec for Host {
    const ID: &'static str = crate::PROTOCOL_ID;
    const TITLE: &'static str = "program.title";
    const SUMMARY: &'static str = "program.summary";
    const PROPERTIES: &'static [Property] = &PROPERTIES;
    const SPEED_STEPS: u8 = 2;
    const NODES_MAX: u16 = NODES_MAX + 1;
    const SCENARIOS: &'static [&'static str] = &[];
    const WORDS: &'static [Words] = &[crate::WORDS];

    /// A scenario or an ordinary link cannot name a program, so the default is a program that never responds.
    fn defaults() -> Setup<Self> {
        let options = Options::new(Workload::Echo);
        let Options { nodes, clients, .. } = options;
        let config = Config::new(Program::Processes(Rc::default(), None), options, false);
        Setup { clients, ..default_setup(nodes, config) }
    }

    fn names(nodes: u16, config: &Config) -> Names {
        config.names_for(nodes)
    }

    fn place(world: &World<Self>) -> Placement {
        super::diagram::grid(world).unwrap_or_else(|| Placement::Rows(names_of(world).rows()))
    }
}
