//! Makes a script's state a small value: the list of its inputs since it started.
//!
//! An interpreter cannot be cloned, but the kernel clones nodes for keyframes and branches. So the lists of a run form a
//! tree that remembers each input's effects, and seeking runs no JavaScript. Only a new input needs the interpreter, which
//! catches up with the list, from its start if it has gone on along another branch.

use super::{Doubt, EngineLimits, INTERRUPTED, Interpreter, RaftReport, STACK_OVERFLOW, Script, Stop};
use crate::contract::Message;
use consistory_kernel::{ProcessId, Time};
use consistory_protocol_api::blocks::labels::shortened;
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The program's file name in stack traces.
const FILE: &str = "<program>";
/// What runs before the program. The block hides its declarations.
const ENVIRONMENT: &str = concat!("{", include_str!("raft-state.js"), include_str!("environment.js"), "}");
/// The maximum size of all inputs and outputs of a run, in bytes.
const BYTES_MAX: usize = 128 << 20;

/// A position in the tree: the index of the node's last step. `None`, the default, means that the script has not
/// started.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct State(Option<usize>);

/// Something that a script does. `environment.js` writes these.
#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Effect {
    #[serde(deserialize_with = "sent")]
    Send(Result<Message, Fault>),
    Log(Rc<str>),
    Timer(u32, Time),
    Cancel(u32),
    Store(Rc<str>, Rc<str>),
    Show(Rc<Shown>),
    Raft(Rc<RaftReport>),
    #[serde(deserialize_with = "flood", rename = "flood")]
    Fail(Fault),
}

/// What a script shows on its card.
#[derive(Default, Deserialize)]
pub(crate) struct Shown {
    pub(crate) role: Option<String>,
    pub(crate) term: Option<u32>,
    /// The length of the log, and its last entries.
    pub(crate) log: Option<(u32, Vec<String>)>,
    pub(crate) committed: Option<u32>,
    pub(crate) fields: Vec<(String, String)>,
}

/// An error that ends a program.
#[derive(Clone, Debug)]
pub(crate) struct Fault {
    pub(crate) text: Text,
    pub(crate) line: Option<u32>,
    pub(crate) kind: FaultKind,
}

/// What a [`Fault`] says about the program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FaultKind {
    /// It has thrown, ended or broken the protocol.
    Error,
    /// It has sent a client a response of the wrong form, after which Maelstrom only takes the outcome for unknown.
    MalformedResponse,
    /// It has not responded within this time.
    Deadline(Time),
    /// One event has used up its work, output or memory, as an endless loop does.
    Exhaustion,
    /// One event has taken too much real time, or the engine's process has ended. Both depend on the machine.
    Machine,
    /// The run has reached a limit that a correct program can reach too.
    RunSize,
}

impl Fault {
    pub(crate) fn new(text: Text, line: Option<u32>) -> Self {
        Self { text, line, kind: FaultKind::Error }
    }

    fn of_stop(stop: &Stop, limits: EngineLimits) -> Self {
        let (kind, text) = match stop.error.as_str() {
            "[object Object]" => (FaultKind::Error, Text::key("program.error.object")),
            INTERRUPTED => (FaultKind::Exhaustion, Text::key("program.error.work")),
            _ if stop.is_out_of_memory() => {
                (FaultKind::Exhaustion, text!("program.error.memory", max = plain(limits.memory >> 20)))
            }
            STACK_OVERFLOW => (FaultKind::Error, Text::key("program.error.recursion")),
            other => (FaultKind::Error, Text::plain(shortened(other, 300))),
        };
        let (kind, text) = match stop.doubt {
            None => (kind, text),
            Some(Doubt::Late) => (FaultKind::Machine, Text::key("program.error.time")),
            Some(Doubt::Lost) => (FaultKind::Machine, text!("program.error.engine", error = text)),
            Some(Doubt::Borderline) => (FaultKind::RunSize, text!("program.error.borderline", error = text)),
        };
        Self { text, line: line_in(&stop.stack), kind }
    }
}

/// Returns the innermost line of the program in a stack trace.
fn line_in(stack: &str) -> Option<u32> {
    let (_, after_file) = stack.split_once(FILE)?;
    after_file.split(':').nth(1)?.parse().ok()
}

/// Reads a sent message, which comes with the stack trace of the call that sent it.
fn sent<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Result<Message, Fault>, D::Error> {
    let (stack, message): (String, &RawValue) = Deserialize::deserialize(deserializer)?;
    let line = line_in(&stack);
    Ok(Message::parse(message.get(), line).map_err(|text| Fault::new(text, line)))
}

/// Reads the stack trace at which one event has produced too much output.
fn flood<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Fault, D::Error> {
    let line = line_in(&String::deserialize(deserializer)?);
    Ok(Fault { kind: FaultKind::Exhaustion, text: Text::key("program.error.flood"), line })
}

struct Step {
    before: State,
    input: Rc<str>,
    effects: Rc<[Effect]>,
}

/// The tree of one run, and its nodes' interpreters.
pub(crate) struct Memo {
    limits: EngineLimits,
    steps: Vec<Step>,
    successors: BTreeMap<(State, Rc<str>), usize>,
    /// Each node's interpreter, with the state that it has reached.
    interpreters: BTreeMap<ProcessId, (State, Box<dyn Interpreter>)>,
    bytes: usize,
    /// Whether [`Self::prepare`] has met an error, which it leaves to the node's next step.
    has_failed: bool,
}

impl Memo {
    pub(crate) fn new(limits: EngineLimits) -> Self {
        let (steps, successors, interpreters) = Default::default();
        Self { limits, steps, successors, interpreters, bytes: 0, has_failed: false }
    }

    /// Advances a node's state by an input, and returns the effects.
    pub(crate) fn step(&mut self, script: &Script, node: ProcessId, state: &mut State, input: Rc<str>) -> Rc<[Effect]> {
        let index = *self.successors.entry((*state, input.clone())).or_insert(self.steps.len());
        if index == self.steps.len() {
            let mut effects = Vec::new();
            match self.execute(script, node, *state, &input, &mut effects) {
                Ok(interpreter) => drop(self.interpreters.insert(node, (State(Some(index)), interpreter))),
                Err(fault) => effects.push(Effect::Fail(fault)),
            }
            self.steps.push(Step { before: *state, input, effects: effects.into() });
        }
        *state = State(Some(index));
        self.steps[index].effects.clone()
    }

    fn execute(
        &mut self,
        script: &Script,
        node: ProcessId,
        state: State,
        input: &str,
        effects: &mut Vec<Effect>,
    ) -> Result<Box<dyn Interpreter>, Fault> {
        if self.bytes > BYTES_MAX {
            let text = text!("program.error.volume", max = plain(BYTES_MAX >> 20));
            return Err(Fault { kind: FaultKind::RunSize, text, line: None });
        }
        let caught_up = self.catch_up(script, node, state, &|| false);
        let (_, mut interpreter) = caught_up.map_err(|stop| Fault::of_stop(&stop, self.limits))?;
        let (result, output) = feed(script, interpreter.as_mut(), state, input);
        self.bytes += input.len() + output.len();
        // The effects are stored before any error is returned, because what was logged before an error helps to find
        // it.
        let parsed = serde_json::from_str(&output).map(|parsed| *effects = parsed);
        result.map_err(|stop| Fault::of_stop(&stop, self.limits))?;
        parsed.map_err(|_| Fault::new(Text::key("program.error.built-ins"), None))?;
        Ok(interpreter)
    }

    /// Lets a node's interpreter catch up with a state until `is_late`. Returns whether nothing is left to do.
    pub(crate) fn prepare(
        &mut self,
        script: &Script,
        node: ProcessId,
        state: State,
        is_late: &dyn Fn() -> bool,
    ) -> bool {
        if state.0.is_some() && !self.has_failed {
            match self.catch_up(script, node, state, is_late) {
                Ok(reached) => return self.interpreters.entry(node).or_insert(reached).0 == state,
                Err(_) => self.has_failed = true,
            }
        }
        true
    }

    /// Takes a node's interpreter, and feeds it the inputs that it lacks until `is_late`. Also returns its new state.
    fn catch_up(
        &mut self,
        script: &Script,
        node: ProcessId,
        mut state: State,
        is_late: &dyn Fn() -> bool,
    ) -> Result<(State, Box<dyn Interpreter>), Stop> {
        let live = self.interpreters.remove(&node);
        let mut missing = Vec::new();
        while let Some(index) = state.0.filter(|_| live.as_ref().is_none_or(|(at, _)| *at != state)) {
            missing.push(index);
            state = self.steps[index].before;
        }
        let live = live.filter(|(at, _)| *at == state).map(|(_, interpreter)| interpreter);
        let mut interpreter = live.map_or_else(|| start(script, self.limits), Ok)?;
        while let Some(index) = missing.pop_if(|_| !is_late()) {
            let (result, _) = feed(script, interpreter.as_mut(), state, &self.steps[index].input);
            result?;
            state = State(Some(index));
        }
        Ok((state, interpreter))
    }
}

fn start(script: &Script, limits: EngineLimits) -> Result<Box<dyn Interpreter>, Stop> {
    let mut interpreter = script.engine.start(limits)?;
    interpreter.evaluate("environment.js", ENVIRONMENT)?;
    Ok(interpreter)
}

/// Passes an input to the interpreter. Returns whether it was handled, and the effects as JSON, even after an error.
/// The first input sets up the environment, and the program itself is evaluated right after it.
fn feed(script: &Script, interpreter: &mut dyn Interpreter, state: State, input: &str) -> (Result<(), Stop>, String) {
    // An empty input asks for the effects so far.
    let (result, output) = if state.0.is_some() {
        let [result, output] = interpreter.call_both([input, ""]);
        (result.map(drop), output)
    } else {
        (interpreter.call(input).and_then(|_| interpreter.evaluate(FILE, &script.source)), interpreter.call(""))
    };
    match output {
        Ok(output) => (result, output),
        Err(stop) => (result.and(Err(stop)), String::new()),
    }
}
