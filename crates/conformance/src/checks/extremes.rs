//! Outside a protocol's failure model and with extreme parameters, properties may fail, but neither the run nor its
//! views may panic.

use crate::statements::{FAULTS, draw, execute};
use crate::suite::Suite;
use consistory_kernel::{Chooser, Journal, MS, Moment, ParameterKind, ProcessId, Setting, StepId};
use consistory_protocol_api::{AnySpec, scene_builder};
use consistory_sampling as sampling;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// The runs must average more events than this. Otherwise they exercise too little for the check to mean anything.
const EVENTS_PER_RUN_MIN: u64 = 20;
/// The number of random statements in each run.
const STATEMENTS_PER_RUN: usize = 40;
/// A run halts after this many events.
const EVENTS_MAX: u32 = 5_000;

/// A run picks its statements from this list, from [`FAULTS`] and from the protocol's random commands. `?` stands for
/// a random node.
const MORE_STATEMENTS: &[&str] = &[
    "crash ? tear-disk 2",
    "crash ? lose-disk",
    "jump ? -1s",
    "jump ? +3600s",
    "slow-disk ? 30ms",
    "set latency=exp:40ms",
    "client c1 write x 1",
    "client c1 read x",
];

/// Tries 60 runs, or as many as the environment variable `RUNS` says.
pub fn extremes_cause_no_panic(suite: &Suite) -> Vec<String> {
    let runs = std::env::var("RUNS").map_or(sampling::count(60), |runs| runs.parse().expect("RUNS must be a number"));
    let mut events = 0;
    for seed in 1..=runs {
        let Ok(count) = catch_unwind(AssertUnwindSafe(|| run(suite.spec, seed))) else {
            return vec![format!(
                "seed {seed} causes the panic above; handle that case, because users can inject any fault and set any \
                 value in a parameter's range"
            )];
        };
        events += u64::from(count);
    }
    if events <= EVENTS_PER_RUN_MIN * runs {
        return vec![format!("{runs} runs have only {events} events; list statements in `Testing::random_commands`")];
    }
    Vec::new()
}

/// Executes random statements in a setup with extreme parameters, and computes the views after each statement. Returns
/// the number of events in the run.
fn run(spec: &'static AnySpec, seed: u64) -> u32 {
    let mut rng = Chooser::seeded(seed);
    let mut draw = |count| draw(&mut rng, count);
    let mut setup = spec.defaults();
    setup.seed = seed;
    let ordinary_nodes = [1, 2, 3, 6][draw(4)];
    setup.nodes = (spec.control_nodes + ordinary_nodes).min(spec.nodes_max);
    setup.limits.steps = EVENTS_MAX;
    if !spec.mutants.is_empty() {
        // A mutant disables one rule of the protocol, and `setup.mutants` has one bit per mutant. In half of the runs,
        // the index is beyond the last mutant. Those runs use the correct protocol.
        let index = draw(2 * spec.mutants.len());
        setup.mutants = if index < spec.mutants.len() { 1 << index } else { 0 };
    }
    for parameter in spec.parameters() {
        let extreme = match parameter.kind {
            // Numbers are capped at 1,000, even if their range goes higher.
            ParameterKind::Number(min, max) => Setting::Number([min, max.min(1_000)][draw(2)]),
            ParameterKind::Duration(min, max) => Setting::Duration([min, max][draw(2)]),
            // A ratio is in parts per million, so 1 is the smallest ratio above zero.
            ParameterKind::Ratio(max) => Setting::Ratio([0, 1, max][draw(3)]),
            ParameterKind::Choice(choices) => Setting::Number(draw(choices.len()).try_into().expect("the index fits")),
            ParameterKind::Latency => Setting::Latency(consistory_protocol_api::notation::parse_latency(
                ["const:0ms", "pareto:1ms,0.5", "const:3600s", "network"][draw(4)],
            )),
            ParameterKind::Range(..) => continue,
        };
        // About a third of the parameters get their extreme value.
        if draw(3) == 0 {
            parameter.set(&mut setup.config, &extreme);
        }
    }
    let statements = [FAULTS, MORE_STATEMENTS, spec.random_commands].concat();
    let mut journal = Journal::disabled();
    let mut world = setup.world(&mut journal).expect("the setup is valid");
    for _ in 0..STATEMENTS_PER_RUN {
        let node = ProcessId(draw(setup.nodes.into()).try_into().expect("a node's index fits"));
        execute(&setup, &mut world, statements[draw(statements.len())], node);
        let inspector = spec.inspector();
        let first_property = 0;
        // The results do not matter, only that computing them does not panic.
        let _ = (
            scene_builder::scene(spec, &world),
            inspector.board(&world),
            inspector.curve(&world, world.time()),
            inspector.data_text(&world),
            inspector.node_fields(&world, node),
            spec.eventually(&world, first_property),
        );
        let wait = [0, 10, 200][draw(3)] * MS;
        world.run_to(Moment::after(world.time() + wait), &mut journal);
    }
    let StepId(event_count) = world.steps();
    event_count
}
