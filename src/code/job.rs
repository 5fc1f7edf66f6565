//! [`Job`]: long work of a page, which is done in slices.

use crate::browser::cancellation::{CancelOnDrop, CancellationToken};
use crate::store::Store;
use crate::store::downloads::start_now;
use crate::store::loader::in_short_tasks;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// Does one piece of work at a time. Starting another or leaving the page cancels it.
#[derive(Clone)]
pub(super) struct Job(Rc<Cell<CancelOnDrop>>);

#[hook]
pub(super) fn use_job() -> Job {
    let job = Job(use_ref(Cell::default));
    let ended = job.clone();
    use_effect_with((), move |()| move || _ = ended.restart());
    job
}

impl Job {
    /// Cancels the current work, and returns the token of the next.
    pub(super) fn restart(&self) -> CancellationToken {
        let owner = CancelOnDrop::default();
        let token = owner.token();
        self.0.set(owner);
        token
    }

    /// Passes the result of `work` to `done`: at once if it is short, and otherwise after a loading notice.
    pub(super) fn run<F: Future + 'static>(&self, store: &Store, work: F, done: impl FnOnce(F::Output) + 'static) {
        let (store, token) = (store.clone(), self.restart());
        start_now(Box::pin(async move {
            store.with_loading_notice(in_short_tasks(work, &|| !token.is_cancelled())).await.map(done);
        }));
    }
}
