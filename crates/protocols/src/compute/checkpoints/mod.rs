//! Coordinated checkpoints (Koo and Toueg 1987) of a computation in steps, each of which needs the results of all workers
//! from the step before. When one worker loses its memory, all go back. Young (1974) says how often to save.

mod node;
pub mod properties;
mod spec;
mod view;

use crate::api::metadata::mutants;
use consistory_kernel::{Cx, Event, MS, Never, Parameter, ParameterKind, Protocol, Time, parameters};
use std::rc::Rc;

pub use Checkpoints as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Checkpoints;

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config {
    /// Steps between checkpoints.
    every: u32,
    /// Time of a step.
    work: Time,
    /// Time to write a checkpoint.
    cost: Time,
    /// Mean time between failures of a worker (0: none).
    mtbf: Time,
    /// The master asks again after.
    retry: Time,
}

impl Default for Config {
    fn default() -> Self {
        Self { every: 3, work: 40 * MS, cost: 40 * MS, mtbf: 0, retry: 100 * MS }
    }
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
    /// A worker writes its new checkpoint over the old one.
    Overwrite = "overwrite" breaks "recoverable",
    /// Each worker goes back to its own newest checkpoint, complete or not.
    RestoreNewest = "restore-newest" breaks "same-result",
} }

impl Protocol for Checkpoints {
    type Config = Config;
    type Node = node::Node;
    type Durable = Rc<node::Saved>;
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = Never;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "checkpoints.parameter." {
        live every: ParameterKind::Number(1, 1_000),
        fixed work: ParameterKind::Duration(MS, 600_000 * MS),
        fixed cost: ParameterKind::Duration(0, 600_000 * MS),
        fixed mtbf: ParameterKind::Duration(0, 600_000 * MS),
        live retry: ParameterKind::Duration(MS, 60_000 * MS),
    } };

    fn start(cx: &mut Cx<'_, Self>, disk: &Self::Durable) -> Self::Node {
        node::Node::start(cx, disk)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, event);
    }
}
