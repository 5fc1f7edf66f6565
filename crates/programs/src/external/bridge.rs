//! [`Bridge`]: a run that follows the real time, and exchanges lines with processes that its caller owns.

use super::recording::{self, RECORDING_BYTES_MAX};
use crate::contract::abridged;
use crate::host::{Config, Host, Instruction, Instructions, Node, Output, Program, Server, Tape};
use crate::options::Options;
use crate::testing::{Execution, Plan, Trial};
use consistory_kernel::{Edit, Moment, ProcessId, Time};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The size of all messages at which a run ends, in bytes. Escapes may double it in the recording.
const MESSAGE_BYTES_MAX: usize = RECORDING_BYTES_MAX * 3 / 8;
/// The size of the logs that a run keeps, in bytes.
const LOG_BYTES_MAX: usize = RECORDING_BYTES_MAX / 16;
/// What a line costs besides its text, in bytes.
const LINE_BYTES: usize = 64;

/// A run of processes. Times are microseconds since it was created.
pub struct Bridge {
    execution: Execution,
    tape: Rc<RefCell<Tape>>,
    instructions: Instructions,
    running: BTreeSet<ProcessId>,
    /// The nodes that have crashed since the caller last got instructions.
    killed: BTreeSet<ProcessId>,
    message_bytes: usize,
    log_bytes: usize,
}

impl Bridge {
    /// Creates the run. Requests and faults begin once all nodes have acknowledged `init`.
    pub fn new(options: &Options) -> Self {
        let (tape, instructions) = (Rc::<RefCell<Tape>>::default(), Instructions::default());
        let program = Program::Processes(tape.clone(), Some(instructions.clone()));
        let config = Config { program, options: Rc::new(options.clone()), has_services: options.allows_services };
        let execution = Execution::new(config, Plan { until: Time::MAX, ..Plan::default() });
        Self {
            execution,
            tape,
            instructions,
            running: BTreeSet::new(),
            killed: BTreeSet::new(),
            message_bytes: 0,
            log_bytes: 0,
        }
    }

    /// Returns the name of a node.
    pub fn name(&self, node: ProcessId) -> String {
        self.execution.config.names().name(node)
    }

    /// Returns when [`Bridge::advance`] next has something to do, or `None` if the run is over.
    pub fn next_time(&self) -> Option<Time> {
        let has_instructions = !self.instructions.borrow().is_empty();
        self.execution.next_time().map(|time| if has_instructions { self.execution.world.time() } else { time })
    }

    /// Simulates up to a time, and returns what to do with the processes.
    pub fn advance(&mut self, now: Time) -> Vec<(ProcessId, Instruction)> {
        self.run_to(now);
        self.killed.clear();
        self.instructions.take()
    }

    fn run_to(&mut self, now: Time) {
        while self.execution.next_time().is_some_and(|time| time <= now) && self.execution.step() {
            let Execution { config, world, plan, .. } = &mut self.execution;
            let server = |id| world.typed::<Host>().node(id).and_then(Node::server);
            for id in config.servers() {
                if server(id).is_some() {
                    self.running.insert(id);
                } else if self.running.remove(&id) {
                    self.killed.insert(id);
                    self.instructions.borrow_mut().push((id, Instruction::Kill));
                }
            }
            if plan.until == Time::MAX && config.servers().filter_map(server).all(Server::is_ready) {
                *plan = Plan::new(config, world.time());
            }
        }
    }

    /// Takes the output of a node's current process.
    pub fn receive(&mut self, now: Time, node: ProcessId, output: Output) {
        let Some(output) = self.within_limits(output) else { return };
        // The output gets an instant of its own, so that a replay has no ties to break.
        let mut time = now;
        self.run_to(time);
        while self.execution.world.time() >= time {
            time = self.execution.world.time() + 1;
            self.run_to(time);
        }
        if self.next_time().is_none() || self.killed.contains(&node) || !self.running.contains(&node) {
            return;
        }
        self.tape.borrow_mut().entry(node).or_default().push((time, output));
        let Execution { world, journal, .. } = &mut self.execution;
        world.run_to(Moment::after(time), journal);
        world.apply(&Edit::Rearm(node, 0), journal).expect("a running node waits for its next output");
        self.run_to(time);
    }

    fn within_limits(&mut self, output: Output) -> Option<Output> {
        match output {
            Output::Stderr(_) if self.log_bytes > LOG_BYTES_MAX => None,
            Output::Stderr(line) => {
                let line = abridged(&line, 2_000);
                self.log_bytes += LINE_BYTES + line.len();
                Some(Output::Stderr(if self.log_bytes > LOG_BYTES_MAX {
                    "(further logs are omitted)".to_owned()
                } else {
                    line
                }))
            }
            Output::Stdout(_) if self.message_bytes > MESSAGE_BYTES_MAX => {
                Some(Output::Exit(format!("killed, because the nodes sent more than {} MB", MESSAGE_BYTES_MAX >> 20)))
            }
            Output::Stdout(line) => {
                self.message_bytes += LINE_BYTES + line.len();
                Some(Output::Stdout(line))
            }
            Output::Exit(_) => Some(output),
        }
    }

    /// Judges the run. Also returns its recording, for [`replay`](crate::replay).
    pub fn finish(self) -> (Trial, String) {
        let trial = self.execution.finish();
        let recording = recording::write(&trial, &self.tape.borrow());
        (trial, recording)
    }
}
