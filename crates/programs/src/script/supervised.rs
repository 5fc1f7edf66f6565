//! [`Supervised`]: enforces the real-time limit of a script's calls, even if the JavaScript engine does not poll for an
//! interrupt.
//!
//! The engine checks for an interrupt only every 10,000 jumps or function calls. In a loop around a slow built-in
//! function, minutes can pass between two checks.
//!
//! The caller's work, such as a whole test, therefore runs on a worker thread. If a call into the script overruns the
//! limit, the worker is abandoned, because a thread cannot be stopped from outside. A new worker then repeats the work
//! from the start. The work is deterministic, so the new worker reaches the same call. This time the call is made to
//! fail immediately.

use super::{Engine, EngineLimits, INTERRUPTED, Interpreter, QuickJs, Stop};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use std::{panic, thread};

/// How often the supervisor looks at the clock.
const INTERVAL: Duration = Duration::from_millis(100);
/// The supervisor waits this much longer than the limit, so that the engine can stop by itself and report the line that
/// the program had reached.
const GRACE: Duration = Duration::from_millis(500);
/// The stack size of the worker thread, which equals that of a main thread on Linux. The engine limits its own use of
/// the stack, but the Rust code around it needs room too.
const STACK_BYTES: usize = 8 << 20;

/// The native JavaScript engine under a supervisor. Use [`Supervised::run`] to get an instance.
#[derive(Clone)]
pub struct Supervised(Arc<Mutex<Attempt>>);

/// Identifies a call into an interpreter across attempts. It is the hash of all inputs to that interpreter so far.
type CallId = u64;

/// The state that one worker thread shares with its supervisor.
#[derive(Default)]
struct Attempt {
    /// The call in progress, and the time at which it becomes overdue.
    current: Option<(CallId, Instant)>,
    /// The calls that have overrun in earlier attempts.
    overrun: Vec<CallId>,
    is_abandoned: bool,
}

impl Supervised {
    /// Returns the result of `work`. If a call overruns, `work` is run again from the start, so it must be
    /// deterministic.
    pub fn run<T: Send + 'static>(work: impl Fn(Self) -> T + Send + Sync + 'static) -> T {
        let work = Arc::new(work);
        let mut overrun = Vec::new();
        loop {
            let engine = Self(Arc::new(Mutex::new(Attempt { overrun: overrun.clone(), ..Attempt::default() })));
            match engine.attempt(work.clone()) {
                Ok(result) => return result,
                Err(call) => overrun.push(call),
            }
        }
    }

    /// Runs `work` once on a new thread. The error identifies the call that has overrun the limit.
    fn attempt<T: Send + 'static>(&self, work: Arc<impl Fn(Self) -> T + Send + Sync + 'static>) -> Result<T, CallId> {
        let (sender, receiver) = channel();
        let engine = self.clone();
        let worker = thread::Builder::new().stack_size(STACK_BYTES).spawn(move || {
            // Sending fails if the supervisor has abandoned this thread, and the result is then not needed.
            let _ = sender.send(work(engine));
        });
        let worker = worker.expect("the system can start a thread");
        loop {
            match receiver.recv_timeout(INTERVAL) {
                Ok(result) => return Ok(result),
                Err(RecvTimeoutError::Disconnected) => {
                    panic::resume_unwind(worker.join().expect_err("only a panic leaves no result"))
                }
                Err(RecvTimeoutError::Timeout) => {}
            }
            let mut attempt = self.lock();
            if let Some((call, _)) = attempt.current.filter(|(_, deadline)| *deadline < Instant::now()) {
                attempt.is_abandoned = true;
                return Err(call);
            }
        }
    }

    fn lock(&self) -> MutexGuard<'_, Attempt> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Engine for Supervised {
    fn start(&self, limits: EngineLimits) -> Result<Box<dyn Interpreter>, Stop> {
        Ok(Box::new(Watched {
            interpreter: QuickJs.start(limits)?,
            engine: self.clone(),
            time_limit: Duration::from_millis(limits.milliseconds.into()) + GRACE,
            inputs: DefaultHasher::new(),
        }))
    }
}

/// An interpreter that tells the supervisor when each of its calls begins and ends.
struct Watched {
    interpreter: Box<dyn Interpreter>,
    engine: Supervised,
    /// How long a call may take before it is overdue.
    time_limit: Duration,
    /// The hash of all inputs so far, which gives each call its [`CallId`].
    inputs: DefaultHasher,
}

impl Watched {
    fn watch<T>(&mut self, input: &str, run: impl FnOnce(&mut dyn Interpreter) -> Result<T, Stop>) -> Result<T, Stop> {
        input.hash(&mut self.inputs);
        let call = self.inputs.finish();
        let mut attempt = self.engine.lock();
        if attempt.is_abandoned || attempt.overrun.contains(&call) {
            let stack_trace = String::new();
            let is_late = true;
            return Err(Stop::new(INTERRUPTED.to_owned(), stack_trace, is_late));
        }
        attempt.current = Some((call, Instant::now() + self.time_limit));
        drop(attempt);
        let result = run(self.interpreter.as_mut());
        self.engine.lock().current = None;
        result
    }
}

impl Interpreter for Watched {
    fn evaluate(&mut self, file: &str, source: &str) -> Result<(), Stop> {
        self.watch(source, |interpreter| interpreter.evaluate(file, source))
    }

    fn call(&mut self, input: &str) -> Result<String, Stop> {
        self.watch(input, |interpreter| interpreter.call(input))
    }
}
