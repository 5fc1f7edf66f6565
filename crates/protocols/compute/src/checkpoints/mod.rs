//! Coordinated checkpointing (Koo and Toueg 1987) of a bulk-synchronous computation, in which each step needs all
//! workers' results from the previous one. When one worker loses its state, all roll back. Young (1974) gives the
//! optimal checkpoint interval.

mod chart;
mod diagram;
mod node;
mod notes;
mod oracle;
mod phases;
pub(crate) mod properties;
mod spec;
mod view;
mod why;

use consistory_kernel::{MS, Never, Parameter, Protocol, Time};
use consistory_protocol_api::{Parameters, forward, mutants};
use std::rc::Rc;

consistory_protocol_api::register!(Checkpoints);

type Cx<'a> = consistory_kernel::Cx<'a, Checkpoints>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Checkpoints;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "checkpoints")]
pub(crate) struct Config {
    /// The checkpoint interval, in steps.
    #[parameter(live, number = 1..=1_000, default = 3)]
    every: u32,
    /// The duration of a step.
    #[parameter(fixed, duration = MS..=600_000 * MS, default = 40 * MS)]
    work: Time,
    /// The time needed to write a checkpoint.
    #[parameter(fixed, duration = 0..=600_000 * MS, default = 40 * MS)]
    cost: Time,
    /// A worker's mean time between failures, or 0 for no failures.
    #[parameter(fixed, duration = 0..=600_000 * MS, default = 0)]
    mtbf: Time,
    /// The master's retransmission timeout.
    #[parameter(live, duration = MS..=60_000 * MS, default = 100 * MS)]
    retry: Time,
}

impl Config {
    fn duration(&self, task: node::Task) -> Time {
        match task {
            node::Task::Compute(_) => self.work,
            node::Task::Save { .. } => self.cost,
            node::Task::Restore(_) => 0,
        }
    }
}

mutants! { "checkpoints.mutant." {
    /// A worker overwrites its previous checkpoint with the new one.
    Overwrite = "overwrite" breaks "recoverable",
    /// Each worker restores its own newest checkpoint, even if that is not globally complete.
    RestoreNewest = "restore-newest" breaks "same-result",
} }

impl Protocol for Checkpoints {
    type Config = Config;
    type Node = node::Node;
    type Durable = Rc<node::Durable>;
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = Never;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    forward!(start => node::Node::start, step => node::Node::step);
}
