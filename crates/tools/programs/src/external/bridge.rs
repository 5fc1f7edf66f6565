//! [`Bridge`]: a run that follows the real time, and exchanges lines with processes that its caller owns.

use super::logs::LogLimit;
use super::recording::{MESSAGE_BYTES_MAX, recorded_size};
use crate::host::{Config, Host, Instruction, Instructions, Node, Output, Program, Server, Tape};
use crate::options::Options;
use crate::testing::{Execution, Plan, Trial};
use consistory_kernel::{Edit, Limit, Moment, ProcessId, Time};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// A run of processes. Times are microseconds since it was created.
pub struct Bridge {
    execution: Execution,
    tape: Rc<RefCell<Tape>>,
    instructions: Instructions,
    running: BTreeSet<ProcessId>,
    /// The nodes that have crashed since the caller last got instructions.
    killed: BTreeSet<ProcessId>,
    /// The size that all messages so far would have in a recording.
    message_bytes: usize,
    logs: LogLimit,
}

impl Bridge {
    /// Creates the run. Requests and faults begin once all nodes have acknowledged `init`.
    pub fn new(options: &Options) -> Self {
        let tape = Rc::<RefCell<Tape>>::default();
        let instructions = Instructions::default();
        let program = Program::Processes(tape.clone(), Some(instructions.clone()));
        let config = Config::new(program, options.clone(), options.allows_services);
        // An empty, endless plan stands in until all nodes are ready. `observe_nodes` then draws the real one.
        let execution = Execution::new(config, Plan { until: Time::MAX, ..Plan::default() });
        Self {
            execution,
            tape,
            instructions,
            running: BTreeSet::new(),
            killed: BTreeSet::new(),
            message_bytes: 0,
            logs: LogLimit::default(),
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
        while self.execution.next_time().is_some_and(|time| time <= now) {
            let edits = self.execution.world.edits();
            if !self.execution.postpone_request() && !self.execution.step() {
                break;
            }
            // Once the plan has begun, only its edits stop and start nodes.
            let is_starting_up = self.execution.plan.until == Time::MAX;
            if is_starting_up || self.execution.world.edits() != edits {
                self.observe_nodes();
            }
        }
    }

    /// Kills the processes of the nodes that have crashed, and begins the plan once all nodes are ready.
    fn observe_nodes(&mut self) {
        let Execution { config, world, plan, .. } = &mut self.execution;
        let world = world.typed::<Host>();
        let server = |id| world.node(id).and_then(Node::server);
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

    /// Notes that an event, a line or a process has had to wait for the machine for `length`, until `now`. A failure
    /// that such lags could explain is undecided.
    pub fn note_lag(&mut self, now: Time, length: Time) {
        self.tape.borrow_mut().lags.add(now, length);
    }

    /// Takes the output of a node's current process.
    pub fn receive(&mut self, now: Time, node: ProcessId, output: Output) {
        match &output {
            Output::Stdout(line) => self.message_bytes = self.message_bytes.saturating_add(recorded_size(line)),
            Output::Stderr(line) => {
                if let Some(line) = self.logs.admit(node, line) {
                    self.play(now, node, Output::Stderr(line));
                }
                return;
            }
            Output::Exit(_) | Output::Limit(_) => {
                for line in self.logs.take_held(node) {
                    self.play(now, node, Output::Stderr(line));
                }
            }
        }
        self.play(now, node, output);
        if self.message_bytes > MESSAGE_BYTES_MAX {
            self.tape.borrow_mut().discard();
        }
    }

    /// Adds an output to the tape, and lets its node read it.
    fn play(&mut self, now: Time, node: ProcessId, output: Output) {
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
        self.tape.borrow_mut().push(node, time, output);
        let Execution { world, journal, .. } = &mut self.execution;
        world.run_to(Moment::after(time), journal);
        world.apply(&Edit::Rearm(node, 0), journal).expect("a running node waits for its next output");
        self.run_to(time);
    }

    /// Judges the run.
    pub fn judge(mut self) -> Trial {
        // A replay needs fewer events than the live run, so it would not stop at the limit, but go on beyond the
        // recorded output. Discarding the tape marks the run as not replayable.
        if matches!(self.execution.world.halted(), Some(Limit::Steps | Limit::Memory)) {
            self.tape.borrow_mut().discard();
        }
        self.execution.config.program = Program::Processes(self.tape, None);
        self.execution.finish()
    }
}
