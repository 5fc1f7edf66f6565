//! The page's handles of its workers, and the spare ones that it keeps for the next experiment.

use super::connection::Connection;
use super::{Request, Response};
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::Callback;

/// The maximum number of workers. Each has its own memory.
const THREADS_MAX: u32 = 32;
/// How long spare workers are kept, in milliseconds.
const SPARE_MS: u32 = 120_000;

thread_local! {
    static SPARE: RefCell<Vec<Thread>> = const { RefCell::new(Vec::new()) };
    static RELEASE: Cell<Option<Timeout>> = const { Cell::new(None) };
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Starting,
    Idle,
    Busy,
    Failed,
}

/// A worker. Dropping it stops it at once.
pub(super) struct Thread {
    connection: Connection,
    shared: Rc<Shared>,
}

struct Shared {
    state: Cell<State>,
    on_response: RefCell<Callback<Response>>,
}

impl Shared {
    fn receive(&self, response: Option<Response>) {
        let failure = if self.state.get() == State::Starting { Response::Unable } else { Response::Crashed };
        let response = response.unwrap_or(failure);
        self.state.set(match &response {
            Response::Progress(reply) if !reply.is_last => State::Busy,
            Response::Ready | Response::Progress(_) => State::Idle,
            Response::Unable | Response::Crashed => State::Failed,
        });
        let on_response = self.on_response.borrow().clone();
        on_response.emit(response);
    }
}

impl Thread {
    fn start() -> Option<Self> {
        let shared = Rc::new(Shared { state: Cell::new(State::Starting), on_response: RefCell::default() });
        let receiver = shared.clone();
        Some(Self { connection: Connection::start("experiments", move |response| receiver.receive(response))?, shared })
    }

    pub(super) fn listen(&self, on_response: Callback<Response>) {
        self.shared.on_response.replace(on_response);
    }

    pub(super) fn is_idle(&self) -> bool {
        self.shared.state.get() == State::Idle
    }

    pub(super) fn send(&self, request: &Request) {
        self.shared.state.set(State::Busy);
        self.connection.send(request);
    }

    fn is_reusable(&self) -> bool {
        matches!(self.shared.state.get(), State::Starting | State::Idle)
    }
}

/// Returns a worker for each core, or none if they cannot start.
pub(super) fn take() -> Vec<Thread> {
    let cores = window().navigator().hardware_concurrency().max(1.0);
    let count = (0..THREADS_MAX).take_while(|index| f64::from(*index) < cores).count();
    SPARE.take().into_iter().filter(Thread::is_reusable).chain(std::iter::from_fn(Thread::start)).take(count).collect()
}

/// Stops the workers that are busy, and keeps the others for a while.
pub(super) fn give_back(threads: impl Iterator<Item = Thread>) {
    for thread in threads.filter(Thread::is_reusable) {
        thread.listen(Callback::noop());
        SPARE.with_borrow_mut(|spare| spare.push(thread));
    }
    RELEASE.set(Some(Timeout::new(SPARE_MS, || drop(SPARE.take()))));
}

/// Starts the workers for an experiment that the user is likely to run.
pub(crate) fn prepare() {
    give_back(take().into_iter());
}
