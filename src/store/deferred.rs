//! Edits, Undo and jumps that need a long simulation. They are computed in slices, and take effect afterwards.

use super::Store;
use super::downloads::start_now;
use super::loader::in_short_tasks;
use consistory_session::{Command, Direction, EditCommand, LiveRun};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::pin::Pin;
use wasm_bindgen_futures::spawn_local;

/// The changes that wait for the one in progress, or `None` if there is no such change.
pub(super) type Changes = RefCell<Option<VecDeque<Pin<Box<dyn Future<Output = ()>>>>>>;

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

    /// Takes over an edit that cannot be applied at once, and returns whether it has. A problem then becomes a notice.
    pub(crate) fn defer_edit(&self, edit: &EditCommand) -> bool {
        if !self.is_changing() && self.read(|session| session.prepare_edit(edit)).is_none() {
            return false;
        }
        let target = |store: &Self| (store.run_id(), store.0.open_requests.get());
        let (edit, run, time) = (edit.clone(), target(self), self.read(|session| session.now()));
        self.in_order(async move |store| {
            // Asking for another run cancels it.
            let is_wanted = || target(&store) == run;
            // The edit belongs to the time of the click, and the user may move the cursor while it waits.
            let returns_to_time = || {
                if is_wanted() && store.read(|session| session.now()) != time {
                    store.apply(Command::Seek { to: time });
                }
                is_wanted()
            };
            if returns_to_time()
                && let Some(preparation) = store.read(|session| session.prepare_edit(&edit))
            {
                store.with_loading_notice(in_short_tasks(preparation, &is_wanted)).await;
            }
            if returns_to_time()
                && let Err(problem) = store.edit_now(edit)
            {
                store.show_problem(problem);
            }
        });
        true
    }

    /// Moves the cursor to the next notable event. Any other move or change cancels a long search for it.
    pub(crate) fn jump_forward(&self) {
        let has_question = self.read_view(|view| view.question.is_some());
        let Some(search) = self.read_run(LiveRun::search_ahead).flatten().filter(|_| !has_question) else {
            return self.apply(Command::Jump(Direction::Forward));
        };
        let position = |store: &Self| (store.version(), store.read(|session| session.step()));
        let (store, start) = (self.clone(), position(self));
        spawn_local(async move {
            match store.with_loading_notice(in_short_tasks(Box::pin(search), &|| position(&store) == start)).await {
                Some(Ok(time)) => store.seek_gradually(time),
                Some(Err(problem)) => store.show_problem(problem),
                None => {}
            }
        });
    }
}
