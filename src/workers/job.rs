//! [`Job`]: an experiment that can be started, stopped and continued.

use super::thread::{self, Thread};
use super::{Response, deadline};
use crate::store::listeners::{Listeners, Subscription};
use crate::store::loader::{Loader, download_failed};
use consistory_lab::experiments::{Batch, Experiment, Reply, Schedule, Work};
use consistory_scene::Text;
use consistory_session::SessionError;
use gloo::timers::callback::Timeout;
use js_sys::Date;
use std::cell::{Cell, Ref, RefCell, RefMut};
use std::rc::Rc;
use yew::Callback;

/// How long a worker's batch should take, in milliseconds. It is idle between two batches.
const BATCH_MS: f64 = 150.0;
/// The maximum number of runs in a batch.
const BATCH_MAX: u32 = 4_096;
/// The length of a slice on the main thread, and of the pause after it, in milliseconds.
const SLICE_MS: f64 = 8.0;
const PAUSE_MS: u32 = 4;
/// The minimum interval between two reports of progress, in milliseconds.
const PROGRESS_MS: f64 = 300.0;

/// The state of a job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Status {
    /// It has not been started, or has been stopped.
    Paused,
    Running,
    Finished,
    Failed(SessionError),
}

/// An experiment, with the workers that execute it. Dropping it stops them.
pub(crate) struct Job {
    pub(crate) work: Work,
    experiment: RefCell<Box<dyn Experiment>>,
    schedule: RefCell<Schedule>,
    status: RefCell<Status>,
    lanes: RefCell<Vec<Lane>>,
    next_slice: Cell<Option<Timeout>>,
    listeners: Listeners<()>,
    notified_at: Cell<f64>,
}

/// A worker, with the size of its next batch and the time at which it got the previous one.
struct Lane {
    thread: Thread,
    size: u32,
    sent_at: f64,
}

crate::ui::eq_by_address!(Job);

impl Job {
    /// Downloads what an experiment needs and checks it, without starting it.
    pub(crate) async fn load(loader: Loader, work: Work) -> Result<Rc<Self>, SessionError> {
        let plan = (loader.experiment_planner)().await.ok_or_else(download_failed)?;
        Ok(Rc::new(Self {
            experiment: RefCell::new(loader.in_slices(|| plan(&work), &|| true).await.expect("it is not cancelled")?),
            work,
            schedule: RefCell::default(),
            status: RefCell::new(Status::Paused),
            lanes: RefCell::default(),
            next_slice: Cell::default(),
            listeners: Listeners::default(),
            notified_at: Cell::default(),
        }))
    }

    pub(crate) fn experiment(&self) -> RefMut<'_, Box<dyn Experiment>> {
        self.experiment.borrow_mut()
    }

    pub(crate) fn schedule(&self) -> Ref<'_, Schedule> {
        self.schedule.borrow()
    }

    pub(crate) fn status(&self) -> Status {
        self.status.borrow().clone()
    }

    /// Calls `listener` when the status changes, and a few times a second while outcomes arrive.
    pub(crate) fn subscribe(&self, listener: impl Fn() + 'static) -> Subscription {
        self.listeners.subscribe(move |()| listener())
    }

    /// Starts or continues it.
    pub(crate) fn start(self: &Rc<Self>) {
        if matches!(self.status(), Status::Running | Status::Finished) {
            return;
        }
        for (index, thread) in thread::take().into_iter().enumerate() {
            thread.listen(self.callback(move |job, response| job.on_response(index, response)));
            self.lanes.borrow_mut().push(Lane { thread, size: 1, sent_at: 0.0 });
        }
        if self.lanes.borrow().is_empty() {
            self.schedule_slice(None);
        }
        self.dispatch();
        self.notified_at.set(0.0);
        self.status.replace(Status::Running);
        self.listeners.notify(());
    }

    /// Stops it, and keeps the result so far.
    pub(crate) fn stop(&self) {
        if self.status() == Status::Running {
            self.end(Status::Paused);
        }
    }

    fn end(&self, status: Status) {
        self.release();
        self.status.replace(status);
        self.listeners.notify(());
    }

    fn release(&self) {
        thread::give_back(self.lanes.take().into_iter().map(|lane| lane.thread));
        self.next_slice.take();
        self.schedule.borrow_mut().cancel();
    }

    /// Returns a callback that does not keep the job alive.
    fn callback<T>(self: &Rc<Self>, handler: impl Fn(&Rc<Self>, T) + 'static) -> Callback<T> {
        let job = Rc::downgrade(self);
        Callback::from(move |input| {
            if let Some(job) = job.upgrade() {
                handler(&job, input);
            }
        })
    }

    /// Gives every idle worker a batch.
    fn dispatch(&self) {
        let mut lanes = self.lanes.borrow_mut();
        let usable = self.schedule().workers_max().min(lanes.len());
        let workers = u32::try_from(usable).unwrap_or(u32::MAX);
        for lane in lanes[..usable].iter_mut().filter(|lane| lane.thread.is_idle()) {
            let Some(batch) = self.schedule.borrow_mut().next(self.experiment().as_ref(), lane.size, workers) else {
                break;
            };
            lane.sent_at = Date::now();
            lane.thread.send(&(self.work.clone(), batch));
        }
    }

    fn on_response(self: &Rc<Self>, lane: usize, response: Response) {
        match response {
            Response::Ready => self.dispatch(),
            Response::Progress(reply) => {
                if let Some(Lane { size, sent_at, .. }) =
                    self.lanes.borrow_mut().get_mut(lane).filter(|_| reply.is_last)
                {
                    *size =
                        if Date::now() - *sent_at < BATCH_MS { (*size * 2).min(BATCH_MAX) } else { size.div_ceil(2) };
                }
                self.receive(Ok(reply));
            }
            Response::Unable => {
                self.release();
                self.schedule_slice(None);
            }
            Response::Crashed => self.receive(Err(SessionError::new(Text::key("problem.lab.worker")))),
        }
    }

    fn receive(&self, reply: Result<Reply, SessionError>) {
        let added = reply.and_then(|reply| self.schedule.borrow_mut().receive(self.experiment().as_mut(), reply));
        let is_finished = self.schedule().is_finished(self.experiment().as_ref());
        if is_finished || added.is_err() {
            return self.end(added.map_or_else(Status::Failed, |()| Status::Finished));
        }
        self.dispatch();
        let has_news = self.schedule().added() > 0 || self.schedule().shrinking().is_some();
        if has_news && (Date::now() - self.notified_at.get()).abs() >= PROGRESS_MS {
            self.notified_at.set(Date::now());
            self.listeners.notify(());
        }
    }

    fn schedule_slice(self: &Rc<Self>, unfinished: Option<Batch>) {
        let slice = self.callback(Self::slice);
        self.next_slice.set(Some(Timeout::new(PAUSE_MS, move || slice.emit(unfinished))));
    }

    /// Executes runs on the main thread for a few milliseconds, but at least one.
    fn slice(self: &Rc<Self>, unfinished: Option<Batch>) {
        let next = || self.schedule.borrow_mut().next(self.experiment().as_ref(), BATCH_MAX, 1);
        let Some(mut batch) = unfinished.or_else(next) else { return };
        let reply = batch.execute(self.experiment().as_mut(), &deadline(SLICE_MS));
        self.schedule_slice(reply.as_ref().is_ok_and(|reply| !reply.is_last).then_some(batch));
        self.receive(reply);
    }
}
