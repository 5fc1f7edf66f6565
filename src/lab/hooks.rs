//! Loads the run that an experiment is about, and the job that executes it.

use crate::store::Store;
use crate::ui::hooks::use_loaded;
use crate::workers::Job;
use consistory_lab::experiments::{Address, Subject, Work};
use consistory_scene::Text;
use consistory_session::SessionError;
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::prelude::*;

/// The number of earlier jobs whose results are kept, so that the user can open a run and come back.
const KEPT_MAX: usize = 3;

thread_local! {
    /// The jobs that are shown and the earlier ones that are kept, the most recent last.
    static JOBS: RefCell<Vec<KnownJob>> = const { RefCell::new(Vec::new()) };
}

/// A job, and its viewer while any component shows it.
struct KnownJob {
    job: Rc<Job>,
    viewer: Weak<JobViewer>,
}

/// The use of a job, which all components that show it share. The job stops when the last of them drops it.
struct JobViewer(Rc<Job>);

impl JobViewer {
    /// Returns the viewer of a job, makes the job the most recent, and forgets the oldest jobs.
    fn of(job: &Rc<Job>) -> Rc<Self> {
        JOBS.with_borrow_mut(|jobs| {
            let known = jobs.iter().position(|known| known.job == *job).map(|index| jobs.remove(index));
            let viewer = known.and_then(|known| known.viewer.upgrade()).unwrap_or_else(|| Rc::new(Self(job.clone())));
            // A job that has no results is only worth keeping while it is shown.
            jobs.retain(|known| known.job.schedule().added() > 0 || known.viewer.strong_count() > 0);
            jobs.drain(..jobs.len().saturating_sub(KEPT_MAX));
            jobs.push(KnownJob { job: job.clone(), viewer: Rc::downgrade(&viewer) });
            viewer
        })
    }
}

impl Drop for JobViewer {
    fn drop(&mut self) {
        self.0.stop();
    }
}

/// A value or the reason why it cannot be loaded, or `None` while it is being loaded.
pub(super) type Loaded<T> = Option<Result<Rc<T>, SessionError>>;

/// Adds the open run to an address that names no run. An open comparison is not added.
pub(super) fn with_open_run(store: &Store, address: Address) -> Address {
    if !address.get("run").is_empty() || store.read(|session| session.as_contest().is_some()) {
        return address;
    }
    match store.link() {
        Some(link) => Subject::address_of(address, link, store.read(|session| session.timeline_outline().until)),
        None => address,
    }
}

/// Returns the address with its defaults, and its subject.
#[hook]
pub(super) fn use_subject(store: &Store, address: &Address) -> (Address, Loaded<Subject>) {
    let loader = store.loader();
    let key = Address::default().with("run", address.all("run")).with("end", address.all("end"));
    let subject = use_loaded(key, move |address| async move {
        if address.get("run").is_empty() {
            return Err(SessionError::new(Text::key("lab.no-run")));
        }
        loader.in_slices(|| Subject::open(&address), &|| true).await.expect("it is not cancelled").map(Rc::new)
    });
    match &subject {
        Some(Ok(loaded)) => (loaded.complete(address.clone()), subject),
        _ => (address.clone(), subject),
    }
}

/// Returns the job of an address, and re-renders the component as it progresses. The job stops when no component
/// shows it.
#[hook]
pub(super) fn use_job(store: &Store, address: &Address) -> Loaded<Job> {
    let loader = store.loader();
    let update = use_force_update();
    let job = use_loaded(Work::at(address), move |work| async move {
        match JOBS.with_borrow(|jobs| jobs.iter().map(|known| &known.job).find(|job| job.work == work).cloned()) {
            Some(known) => Ok(known),
            None => Job::load(loader, work).await,
        }
    });
    use_effect_with(job.clone().and_then(Result::ok), |job| {
        let subscription = job.as_ref().map(|job| job.subscribe(move || update.force_update()));
        let viewer = job.as_ref().map(JobViewer::of);
        move || drop((subscription, viewer))
    });
    job
}

/// Returns a callback that starts a job as soon as it is loaded. With `starts_at_once`, the first job needs no click.
///
/// Pressing the button commits the field that is being edited, so the click can come before that field's job exists.
#[hook]
pub(super) fn use_start(job: &Loaded<Job>, starts_at_once: bool) -> Callback<MouseEvent> {
    let is_wanted = use_state_eq(|| starts_at_once);
    let setter = is_wanted.setter();
    use_effect_with((*is_wanted, job.clone().map(Result::ok)), move |(is_wanted, loaded)| {
        if *is_wanted && let Some(result) = loaded {
            if let Some(job) = result {
                job.start();
            }
            setter.set(false);
        }
    });
    Callback::from(move |_| is_wanted.set(true))
}
