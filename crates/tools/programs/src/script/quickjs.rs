//! An interpreter of the native build of `QuickJS`.

use super::{EngineLimits, INTERRUPTED, Stop};
use rquickjs::context::EvalOptions;
use rquickjs::{Coerced, Context, Ctx, Function, Persistent, Runtime, Value};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::time::{Duration, Instant};

/// The engine calls its interrupt handler after this much work.
const WORK_PER_POLL: u32 = 10_000;
/// The size of an element of an array.
const VALUE_BYTES: i64 = 16;
/// The size of an empty string.
const STRING_HEADER_BYTES: i64 = 24;

/// Something to run.
pub(super) enum Input {
    Script { file: String, source: String },
    Call(Box<str>),
}

type Kept = Persistent<Value<'static>>;

struct Watch {
    limits: EngineLimits,
    work: Cell<u32>,
    started: Cell<Instant>,
    /// The promises without a handler, and their reasons.
    rejected: RefCell<Vec<(Kept, Kept)>>,
}

impl Watch {
    fn is_late(&self) -> bool {
        self.started.get().elapsed() > Duration::from_millis(self.limits.milliseconds.into())
    }
}

pub(super) struct Instance {
    context: Context,
    watch: Rc<Watch>,
}

impl Instance {
    /// Creates an interpreter whose heap and stack have these sizes in native bytes.
    pub(super) fn new(limits: EngineLimits, heap: usize, stack: usize) -> Result<Self, Stop> {
        let failed = |error: rquickjs::Error| Stop { error: error.to_string(), ..Stop::default() };
        let started = Cell::new(Instant::now());
        let watch = Rc::new(Watch { limits, work: Cell::new(0), started, rejected: RefCell::default() });
        let (runtime, polled, tracked) = (Runtime::new().map_err(failed)?, watch.clone(), watch.clone());
        runtime.set_memory_limit(heap);
        runtime.set_max_stack_size(stack);
        runtime.set_interrupt_handler(Some(Box::new(move || {
            polled.work.update(|work| work.saturating_add(WORK_PER_POLL));
            polled.work.get() > limits.work || polled.is_late()
        })));
        runtime.set_host_promise_rejection_tracker(Some(Box::new(move |cx, promise, reason, is_handled| {
            let (promise, mut rejected) = (Persistent::save(&cx, promise), tracked.rejected.borrow_mut());
            if is_handled {
                rejected.retain(|(other, _)| *other != promise);
            } else {
                rejected.push((promise, Persistent::save(&cx, reason)));
            }
        })));
        Ok(Self { context: Context::full(&runtime).map_err(failed)?, watch })
    }

    /// Returns the result of a call, or an empty text for a script.
    pub(super) fn execute(&self, input: &Input) -> Result<String, Stop> {
        self.run(|cx| match input {
            Input::Call(text) => cx.globals().get::<_, Function<'_>>("__host")?.call((&**text,)),
            Input::Script { file, source } => {
                let mut options = EvalOptions::default();
                options.filename = Some(file.clone());
                cx.eval_with_options::<(), _>(source.as_str(), options).map(|()| String::new())
            }
        })
    }

    /// Returns the size of the heap, and how much of it is not the content of strings and buffers.
    pub(super) fn heap(&self) -> (usize, usize) {
        let usage = self.context.runtime().memory_usage();
        let objects = usage.obj_size + usage.prop_size + usage.shape_size + usage.fast_array_elements * VALUE_BYTES;
        let content = usage.memory_used_size - objects - (usage.str_count + usage.atom_count) * STRING_HEADER_BYTES;
        let bytes = |size| usize::try_from(size).unwrap_or(0);
        (bytes(usage.malloc_size), bytes(usage.malloc_size - content))
    }

    fn run<T>(&self, action: impl FnOnce(&Ctx<'_>) -> rquickjs::Result<T>) -> Result<T, Stop> {
        self.watch.work.set(0);
        self.watch.started.set(Instant::now());
        self.context.with(|cx| {
            let value = action(&cx).map_err(|_| self.stop(&cx.catch()))?;
            cx.drain_jobs().map_err(|job| self.stop(&job.into_value(&cx).unwrap_or_else(|_| cx.catch())))?;
            // The constructor of a promise turns an interrupt into a rejection, which can be caught.
            if self.watch.work.get() > self.watch.limits.work || self.watch.is_late() {
                return Err(self.stop(&Value::new_undefined(cx)));
            }
            let reason = self.watch.rejected.take().into_iter().find_map(|(_, reason)| reason.restore(&cx).ok());
            reason.map_or(Ok(value), |reason| Err(self.stop(&reason)))
        })
    }

    fn stop(&self, thrown: &Value<'_>) -> Stop {
        // Converting the error to text is work too.
        let error = if self.watch.work.take() > self.watch.limits.work {
            INTERRUPTED.to_owned()
        } else {
            thrown.get::<Coerced<String>>().map_or_else(|_| "null".to_owned(), |text| text.0)
        };
        let stack = thrown.as_object().and_then(|error| error.get("stack").ok()).unwrap_or_default();
        Stop::new(error, stack, self.watch.is_late())
    }
}

impl Drop for Instance {
    fn drop(&mut self) {
        // The runtime aborts if a value outlives it.
        self.watch.rejected.take();
    }
}
