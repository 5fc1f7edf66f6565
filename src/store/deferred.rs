//! Edits, Undo and jumps that need a long simulation. They are computed in slices, and take effect afterwards.

use super::Store;
use super::downloads::start_now;
use super::loader::in_short_tasks;
use consistory_kernel::Time;
use consistory_session::{Change, Command, Direction, Session, SessionError};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::pin::Pin;
use wasm_bindgen_futures::spawn_local;

/// Work that is computed in slices.
type Sliced<T> = Pin<Box<dyn Future<Output = T>>>;

/// The changes that wait for the one in progress, or `None` if there is no such change.
pub(super) type Changes = RefCell<Option<VecDeque<Sliced<()>>>>;

impl Store {
    /// Returns whether a change is being computed. Playback waits for it.
    pub(super) fn is_changing(&self) -> bool {
        self.0.deferred.borrow().is_some()
    }

    /// Starts a change now, or else after those that the user has asked for earlier.
    pub(super) fn in_order(&self, change: impl AsyncFnOnce(Self) + 'static) {
        let (store, is_first) = (self.clone(), !self.is_changing());
        self.0.deferred.borrow_mut().get_or_insert_default().push_back(Box::pin(change(self.clone())));
        if is_first {
            start_now(Box::pin(async move {
                let next = || store.0.deferred.borrow_mut().as_mut()?.pop_front();
                while let Some(change) = next() {
                    change.await;
                }
                store.0.deferred.take();
            }));
        }
    }

    /// Takes over a change that cannot be made at once, and returns whether it has. A problem then becomes a notice.
    pub(crate) fn defer(&self, change: &Change) -> bool {
        if !self.is_changing() && self.read(|session| session.prepare(change)).is_none() {
            return false;
        }
        let target = |store: &Self| (store.run_id(), store.0.open_requests.get());
        let (change, action) = (change.clone(), self.current_action());
        let (run, time) = (target(self), self.read(|session| session.now()));
        self.in_order(async move |store| {
            // Asking for another run cancels it.
            let is_wanted = || target(&store) == run;
            // An edit belongs to the time of the click, and the user may move the cursor while it waits.
            let returns_to_time = || {
                if is_wanted() && store.read(|session| session.now()) != time {
                    store.apply(Command::Seek { to: time });
                }
                is_wanted()
            };
            if returns_to_time()
                && let Some(preparation) = store.read(|session| session.prepare(&change))
            {
                store.with_loading_notice(in_short_tasks(preparation, &is_wanted)).await;
            }
            if returns_to_time()
                && let Err(problem) = store.change_now(change, &action)
            {
                store.show_problem(problem);
            }
        });
        true
    }

    /// Moves the cursor to the next notable event. Any other move or change cancels a long search for it.
    pub(crate) fn jump_forward(&self) {
        let has_question = self.read_view(|view| view.question.is_some());
        let Some(search) = self.read(search_ahead).filter(|_| !has_question) else {
            return self.apply(Command::Jump(Direction::Forward));
        };
        let position = |store: &Self| (store.version(), store.read(|session| session.step()));
        let (store, start) = (self.clone(), position(self));
        spawn_local(async move {
            match store.with_loading_notice(in_short_tasks(search, &|| position(&store) == start)).await {
                Some(Ok(time)) => store.seek_gradually(time),
                Some(Err(problem)) => store.show_problem(problem),
                None => {}
            }
        });
    }
}

/// Returns the search for the time of the next notable event, unless a jump is quick.
fn search_ahead(session: &dyn Session) -> Option<Sliced<Result<Time, SessionError>>> {
    match session.as_contest() {
        Some(comparison) => Some(Box::pin(comparison.search_ahead())),
        None => Some(Box::pin(session.as_run()?.search_ahead()?)),
    }
}
