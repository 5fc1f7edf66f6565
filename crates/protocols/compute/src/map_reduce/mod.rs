//! `MapReduce` (Dean and Ghemawat 2004), running a word count.
//!
//! `job` splits the input and defines the map and reduce functions, `master` schedules tasks, and `worker` executes
//! them. `why` words their decisions.

mod diagram;
mod job;
mod master;
mod node;
mod oracle;
pub(crate) mod properties;
mod spec;
mod view;
mod why;
mod worker;

use consistory_kernel::{MS, Never, Parameter, Protocol, Time};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::{Parameters, forward, mutants};
use std::rc::Rc;

consistory_protocol_api::register!(MapReduce);

type Cx<'a> = consistory_kernel::Cx<'a, MapReduce>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct MapReduce;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "map-reduce")]
pub(crate) struct Config {
    /// The number of map tasks.
    #[parameter(fixed, number = 1..=200, default = 6)]
    maps: u32,
    /// The number of reduce tasks.
    #[parameter(fixed, number = 1..=32, default = 2)]
    reduces: u32,
    /// The duration of an average task.
    #[parameter(live, duration = MS..=600_000 * MS, default = 80 * MS)]
    task: Time,
    /// Whether the master schedules backup tasks (speculative execution) for stragglers.
    #[parameter(live, switch, default = false)]
    backups: bool,
    /// The heartbeat interval.
    #[parameter(live, duration = 5 * MS..=60_000 * MS, default = 60 * MS)]
    heartbeat: Time,
}

impl Config {
    /// Returns a task's display name, such as `M1` or `R2`.
    fn name(&self, task: u32) -> Key {
        let name =
            task.checked_sub(self.maps).map_or_else(|| format!("M{}", task + 1), |part| format!("R{}", part + 1));
        Key::parse(&name).unwrap_or(Key([0; 8]))
    }
}

mutants! { "map-reduce.mutant." {
    /// Reducers read the output of every attempt of a map task.
    CountEveryMap = "count-every-map" breaks "counted-once",
    /// A reduce task appends to the output instead of replacing it.
    AppendOutput = "append-output" breaks "counted-once",
    /// A reduce task adds a map output again when it arrives twice.
    CountDuplicates = "count-duplicates" breaks "counted-once",
    /// The master accepts a report from before its restart.
    AcceptOldReports = "accept-old-reports" breaks "counted-once",
} }

impl Protocol for MapReduce {
    type Config = Config;
    type Node = node::Node;
    type Durable = Rc<master::Durable>;
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = Never;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    forward!(start => node::Node::start, step => node::Node::step);
}
