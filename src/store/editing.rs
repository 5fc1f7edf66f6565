//! Edits the run. On the full page, an edit counts as an "action" of the user: it is listed and can be undone.
//!
//! The run's scenario may have scheduled further edits, such as a crash. When the user acts, some or all of these
//! scheduled edits are dropped. The action's [`Takeover`] says which edits are dropped.

use super::undo::State;
use super::{Mode, Store, ViewChange};
use consistory_kernel::{Edit, Moment};
use consistory_session::sandbox::{ActionId, Revision, Takeover};
use consistory_session::{Change, Command, EditCommand, LiveRun, Session, SessionError, Topics};
use std::cell::Cell;
use std::rc::Rc;

/// The most events that are simulated again in one piece after an action has been removed.
const REPLAYED_AT_ONCE: u32 = 10_000;

/// What the edits of one action share. It outlives the click if they are deferred.
#[derive(Default)]
pub(crate) struct ActionState {
    takeover: Takeover,
    /// The action's id. It is `None` until an edit has changed a single run.
    id: Cell<Option<ActionId>>,
    /// Whether an edit has changed a comparison, whose earlier state Undo then has.
    is_recorded: Cell<bool>,
}

impl Store {
    /// Returns whether the page shows a single run with its panels, rather than an embed, a comparison or the course.
    pub(crate) fn is_full_page(&self) -> bool {
        !self.settings().embedded && self.is_standalone_run()
    }

    /// Returns whether the run is shown by itself, on the full page or in an embed.
    pub(crate) fn is_standalone_run(&self) -> bool {
        let is_comparison = || self.read(|session| session.as_contest().is_some());
        self.course().is_none() && !self.is_run_in_comparison() && !is_comparison()
    }

    /// Returns whether the run comes from a user's program or from imported logs, and gets generated captions.
    pub(crate) fn is_narrated_program(&self) -> bool {
        self.read_view(|view| view.narrated_run) == Some(self.run_id())
    }

    /// Edits the run at the cursor. A problem becomes a notice.
    pub(crate) fn edit(&self, edit: impl Into<EditCommand>) {
        let edit = edit.into();
        let is_fault = matches!(edit, EditCommand::Plain(Edit::Crash(..) | Edit::Partition(_)));
        match self.try_apply(Command::Edit(edit)) {
            Ok(()) if is_fault && self.plays_after_fault() => self.update_view(ViewChange::Play(true)),
            Ok(()) => {}
            Err(problem) => self.show_problem(problem),
        }
    }

    /// Applies a command. Any problem is returned instead of becoming a notice, so that a form can show it.
    pub(crate) fn try_apply(&self, command: Command) -> Result<(), SessionError> {
        if let Command::Edit(edit) = command {
            return self.try_edit(edit);
        }
        // While a question to the user is open, the command must not advance the run beyond that question.
        let topics = self.apply_up_to_question(command)?;
        self.0.clock.pace().reset();
        self.notify_topics(topics);
        self.request_frame();
        Ok(())
    }

    fn try_edit(&self, edit: EditCommand) -> Result<(), SessionError> {
        let mode = self.0.mode.borrow().clone();
        if let Mode::Side(edit_handler) = mode {
            edit_handler(edit, self.current_action());
            return Ok(());
        }
        // The edit may be forbidden, for example while a question is open.
        self.check_guard(Some(&edit))?;
        self.change(Change::Edit(edit))
    }

    /// Returns the compound action that is in progress, or else a new action.
    pub(super) fn current_action(&self) -> Rc<ActionState> {
        self.0.compound_action.borrow().clone().unwrap_or_default()
    }

    /// Makes a change at once, unless it has to be deferred.
    pub(super) fn change(&self, change: Change) -> Result<(), SessionError> {
        let is_deferred = self.library().is_some_and(|library| (library.defer)(self, &change));
        if is_deferred { Ok(()) } else { self.change_now(change, &self.current_action()) }
    }

    pub(super) fn change_now(&self, change: Change, action: &ActionState) -> Result<(), SessionError> {
        let Change::Edit(edit) = change else { return self.return_now() };
        let earlier_notices = self.read(|session| session.setting_notices());
        if self.is_full_page() {
            self.act(edit, action)?;
        } else {
            let before = if action.is_recorded.get() { None } else { self.encode_comparison() };
            let result = self.apply_up_to_question(Command::Edit(edit));
            action.is_recorded.set(self.record_comparison(before) || action.is_recorded.get());
            result?;
        }
        // A "setting notice" says that a parameter or a scenario statement does not take effect as written. Warn about
        // the statements whose notices are new. Parameters need no warning, because their panel shows the notices.
        self.warn_about_settings(|notice| notice.is_statement && !earlier_notices.contains(notice));
        self.update_view(ViewChange::Edited(self.read(|session| session.now())));
        self.announce_change();
        Ok(())
    }

    /// Performs an edit as part of the user's action.
    fn act(&self, edit: EditCommand, action: &ActionState) -> Result<(), SessionError> {
        let mut session = self.0.session.borrow_mut();
        let Some(run) = session.as_run_mut() else { return Ok(()) };
        // Only the first edit of an action saves a checkpoint for Undo.
        let checkpoint = action.id.get().is_none().then(|| run.checkpoint());
        let id = action.id.get().unwrap_or_else(|| run.new_action());
        let step_before = run.step();
        let result = run.act(id, edit, action.takeover);
        // `run.act` may fail halfway, after it has already changed the run. The checkpoint is therefore recorded
        // whenever the run has changed, even if `result` is an error.
        let has_changed = run.step() != step_before;
        if let Some(checkpoint) = checkpoint
            && has_changed
        {
            self.record(State::Actions(Box::new(checkpoint)));
            // The remaining edits of a compound action reuse this id.
            action.id.set(Some(id));
        }
        result
    }

    /// Makes the edits of `perform` one action, which is listed, removed and undone as a whole.
    pub(crate) fn as_one_action<R>(&self, takeover: Takeover, perform: impl FnOnce() -> R) -> R {
        self.as_part_of(Rc::new(ActionState { takeover, ..ActionState::default() }), perform)
    }

    /// Adds the edits of `perform` to an action.
    pub(crate) fn as_part_of<R>(&self, action: Rc<ActionState>, perform: impl FnOnce() -> R) -> R {
        self.0.compound_action.replace(Some(action));
        let result = perform();
        self.0.compound_action.take();
        result
    }

    /// Applies `edit` to `new_run`, and shows `new_run` in place of the current run. Undo brings the current run back.
    pub(crate) fn act_in(&self, mut new_run: LiveRun, edit: EditCommand) -> Result<(), SessionError> {
        new_run.act(new_run.new_action(), edit, Takeover::Conflicting)?;
        self.swap_undoably(Box::new(new_run), None);
        self.announce_change();
        Ok(())
    }

    /// Removes or restores actions. A problem becomes a notice.
    pub(crate) fn revise(&self, revision: Revision) {
        let (now, events) = self.read(|session| (session.now(), session.step().0));
        let replays_gradually = events > REPLAYED_AT_ONCE && revision != Revision::DropAll && !self.is_by_hand();
        let result = self.change_undoably(|run| {
            if replays_gradually {
                run.seek(Moment::after(0));
            }
            run.revise(revision)
        });
        if replays_gradually {
            self.seek_gradually(now);
        }
        if let Some(Err(problem)) = result {
            self.show_problem(problem);
        }
    }

    /// Changes the run's actions or captions, and records the change for Undo. Returns `None` for a comparison.
    pub(crate) fn change_undoably<R>(&self, change: impl FnOnce(&mut LiveRun) -> R) -> Option<R> {
        let before = self.read_run(LiveRun::checkpoint)?;
        let result = self.write_run(change);
        self.record(State::Actions(Box::new(before)));
        self.announce_new_past();
        result
    }

    /// Changes the run without notifying anyone. Returns `None` for a comparison.
    pub(crate) fn write_run<R>(&self, change: impl FnOnce(&mut LiveRun) -> R) -> Option<R> {
        self.0.session.borrow_mut().as_run_mut().map(change)
    }

    /// Updates the page after a change that may have replaced events before the cursor.
    pub(super) fn announce_new_past(&self) {
        self.clear_caches();
        self.cache_names();
        self.update_view(ViewChange::Select(None));
        self.announce_change();
    }

    /// Updates the page and the link after a change to the run.
    pub(crate) fn announce_change(&self) {
        // Stop looped playback, which would rewind past the change before its effect is seen.
        self.0.clock.pace().set_loop(None);
        self.publish_link();
        // An edited run needs a link, and the link's encoder is in the lazily loaded library. The library is downloaded
        // in the background. The user is not waiting for the download, so a failure shows no notice.
        let is_awaited = false;
        self.request_library(is_awaited);
        self.notify_topics(Topics::ALL);
        self.request_frame();
    }
}
