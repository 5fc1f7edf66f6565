//! An application server, which executes each client request as a list of steps.

use super::message::{Id, Message, Value, Write};
use super::node::Timer;
use super::strategy::Step;
use super::{CACHE, Cache, Config, Cx, PRIMARY, why};
use consistory_kernel::{Fact, Map, ProcessId, Request, Response, trace};
use consistory_protocol_api::blocks::register::{Op, Reply};
use consistory_protocol_api::decisions::because;

/// How often a server sends one request before it abandons the task.
const ATTEMPTS_MAX: u8 = 10;

/// A client request in progress.
#[derive(Clone, Debug, Hash)]
pub(super) struct Task {
    pub(super) client: ProcessId,
    pub(super) serial: u32,
    pub(super) op: Op,
    /// The number of completed steps.
    pub(super) done: u8,
    /// The value that a read has obtained.
    pub(super) value: Value,
    token: Option<Id>,
    attempts: u8,
}

impl Task {
    pub(super) fn steps(&self, config: &Config) -> &'static [Step] {
        if self.op.is_write() { config.strategy.write_steps() } else { Step::READ }
    }

    pub(super) fn step(&self, config: &Config) -> Option<Step> {
        self.steps(config).get(usize::from(self.done)).copied()
    }

    /// Returns the request of the current step and its recipient, if the step waits for a response.
    pub(super) fn request(&self, config: &Config, id: Id) -> Option<(ProcessId, Message)> {
        let (key, client, serial) = (self.op.key(), self.client, self.serial);
        let write = if let Op::Write(_, value) = self.op { Some(Write { client, serial, key, value }) } else { None };
        Some(match self.step(config)? {
            Step::Get => (CACHE, Message::Get(id, key)),
            Step::Query => (config.source(), Message::Query(id, key)),
            Step::Update => (PRIMARY, Message::Update(id, write?)),
            Step::Delete => (CACHE, Message::Delete(id, key)),
            Step::Put => (CACHE, Message::Put(id, write?)),
            Step::Set | Step::Sleep | Step::Respond => return None,
        })
    }

    fn respond(&self, cx: &mut Cx<'_>) {
        let reply = if self.op.is_write() { Reply::Written } else { Reply::Read(self.value) };
        cx.reply(self.client, self.serial, Response::Done(reply));
    }
}

/// The state of an application server.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Application {
    ids: Id,
    /// The tasks, by the id of the response or timer that each waits for.
    pub(super) tasks: Map<Id, Task>,
}

impl Application {
    pub(super) fn new(ids: Id) -> Self {
        Self { ids, tasks: Map::new() }
    }

    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, request: &Request<Cache>) {
        let Request { client, serial, op } = *request;
        trace!(cx, "request", client, serial);
        trace!(cx, "is-new");
        if !self.tasks.values().any(|task| (task.client, task.serial) == (client, serial)) {
            trace!(cx, "new-task");
            self.run(cx, Task { client, serial, op, done: 0, value: None, token: None, attempts: 0 });
        }
    }

    pub(super) fn on_response(&mut self, cx: &mut Cx<'_>, message: &Message) {
        use Message::{Ack, Hit, Miss, Result, Wait};
        let (Hit(id, _) | Miss(id, _) | Wait(id) | Ack(id) | Result(id, _)) = *message else { return };
        trace!(cx, "response");
        let Some(mut task) = self.tasks.remove(&id) else {
            trace!(cx, "late-response");
            return;
        };
        cx.cancel_timer(Timer::Retry(id));
        match *message {
            Hit(_, value) => {
                trace!(cx, "on-hit", value);
                return Task { value, ..task }.respond(cx);
            }
            Wait(_) => {
                trace!(cx, "on-wait");
                because(cx, || why::waits(&task));
                let id = self.ids.issue();
                cx.set_timer_after(Timer::Sleep(id), cx.config().retry / 4);
                self.tasks.insert(id, task);
                return;
            }
            Miss(_, token) => task.token = token,
            Result(_, value) => task.value = value,
            _ => {}
        }
        trace!(cx, "next-step");
        task.done += 1;
        self.run(cx, task);
    }

    pub(super) fn on_timer(&mut self, cx: &mut Cx<'_>, timer: Timer) {
        let (Timer::Retry(id) | Timer::Sleep(id)) = timer else { return };
        let Some(mut task) = self.tasks.remove(&id) else { return };
        if timer == Timer::Sleep(id) {
            trace!(cx, "wake");
            task.done += u8::from(task.step(cx.config()) == Some(Step::Sleep));
            return self.run(cx, task);
        }
        trace!(cx, "timeout");
        trace!(cx, "may-retry", task.attempts);
        if task.attempts < ATTEMPTS_MAX {
            trace!(cx, "retry");
            self.send(cx, id, task);
        } else {
            trace!(cx, "abandon");
            because(cx, || why::abandons(&task, ATTEMPTS_MAX));
            cx.note("cache.abandons", &[("client", Fact::Process(task.client))]);
        }
    }

    /// Executes a task's steps until one has to wait.
    fn run(&mut self, cx: &mut Cx<'_>, mut task: Task) {
        trace!(cx, "run");
        let delay = if task.op.is_write() { cx.config().delete_delay } else { cx.config().fill_delay };
        while let Some(step) = task.step(cx.config()) {
            match step {
                Step::Get | Step::Query | Step::Update | Step::Delete | Step::Put => {
                    trace!(cx, "send", step.name(), task.op.key().fact());
                    let id = self.ids.issue();
                    return self.send(cx, id, Task { attempts: 0, ..task });
                }
                Step::Sleep if delay == 0 => {}
                Step::Sleep => {
                    trace!(cx, "sleep", Fact::Time(delay));
                    let id = self.ids.issue();
                    cx.set_timer_after(Timer::Sleep(id), delay);
                    self.tasks.insert(id, task);
                    return;
                }
                Step::Set => {
                    trace!(cx, "send-set", task.value);
                    cx.send(CACHE, Message::Set { key: task.op.key(), value: task.value, token: task.token });
                }
                Step::Respond => {
                    trace!(cx, "respond");
                    because(cx, || why::responds(cx, &task));
                    task.respond(cx);
                }
            }
            task.done += 1;
        }
        trace!(cx, "end-task");
    }

    fn send(&mut self, cx: &mut Cx<'_>, id: Id, mut task: Task) {
        let Some((to, request)) = task.request(cx.config(), id) else { return };
        because(cx, || why::sends(cx, &task, to, task.attempts > 0));
        cx.send(to, request);
        cx.set_timer_after(Timer::Retry(id), cx.config().retry);
        task.attempts += 1;
        self.tasks.insert(id, task);
    }
}
