//! Replays the user's actions (faults and requests) under other settings, and replaces the run with the result.

use super::{Store, ViewChange};
use consistory_kernel::BranchId;
use consistory_scene::Text;
use consistory_session::causes::Counterfactual;
use consistory_session::what_if::{Actions, Changes, Position, Replayed};
use consistory_session::{LiveRun, Opened, Session, SessionError, ViewState};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

/// What the store knows about replays.
#[derive(Default)]
pub(super) struct Replays {
    latest: Option<Latest>,
    /// The changed settings of the replay that is being computed.
    pending: Option<Rc<Changes>>,
}

/// The last replay. It is valid until the run is edited or replaced.
struct Latest {
    version: Version,
    variation: Variation,
    is_undone: bool,
}

/// Describes a run by the user's original actions and the settings that have changed since. Each replay starts from the
/// original actions. An action that is skipped under one value of a setting is therefore tried again under the next.
#[derive(Clone)]
pub(crate) struct Variation {
    pub(crate) actions: Rc<Actions>,
    pub(crate) changes: Changes,
    /// The descriptions of the actions that could not be applied under these settings.
    skipped: Vec<Text>,
}

/// Identifies a run with its actions. Moving the cursor does not change it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Version {
    run: u32,
    branch: BranchId,
    /// The number of edits on the branch, whether applied, skipped or still scheduled.
    actions: usize,
    /// The undo stacks' counter of changes.
    revision: u32,
}

/// What asks for a replay.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Trigger {
    /// A setting's control. The cursor stays where it is.
    Control,
    /// A drag of a slider, with the id of the run in which the drag began. All replays of a drag are undone together.
    Drag(u32),
    /// A row of the table of outcomes. The cursor moves to the result.
    Outcome,
}

/// What the page reports about replays.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReplayStatus {
    None,
    Computing,
    /// The run is a replay with this many actions.
    Replayed(usize),
    Undone,
}

impl Store {
    /// Reads the run, unless it is a comparison.
    pub(crate) fn read_run<R>(&self, read: impl FnOnce(&LiveRun) -> R) -> Option<R> {
        self.read(|session| session.as_run().map(read))
    }

    /// Returns the version of the run, unless it is a comparison.
    pub(crate) fn version(&self) -> Option<Version> {
        self.read_run(|run| {
            let branch = run.timeline().current();
            let actions = run.timeline().attempts().len() + run.timeline().scheduled(branch).count();
            Version { run: self.run_id(), branch, actions, revision: self.0.undo.borrow().revision }
        })
    }

    fn read_latest<R>(&self, read: impl FnOnce(&Latest) -> R) -> Option<R> {
        self.0.replays.borrow().latest.as_ref().filter(|latest| Some(latest.version) == self.version()).map(read)
    }

    /// Returns what the next replay starts from, unless the run is a comparison.
    pub(crate) fn variation(&self) -> Option<Variation> {
        self.read_latest(|latest| latest.variation.clone()).or_else(|| {
            let actions = Rc::new(self.read_run(Actions::of)?);
            Some(Variation { actions, changes: Changes::default(), skipped: Vec::new() })
        })
    }

    /// Returns the state of the last replay. The view's subscribers are notified when one starts or ends.
    pub(crate) fn replay_status(&self) -> ReplayStatus {
        if self.0.replays.borrow().pending.is_some() {
            return ReplayStatus::Computing;
        }
        match self.read_latest(|latest| latest.is_undone) {
            Some(true) => ReplayStatus::Undone,
            Some(false) => ReplayStatus::Replayed(self.read_run(|run| run.timeline().edits().count()).unwrap_or(0)),
            None => ReplayStatus::None,
        }
    }

    /// Returns the actions that did not apply in the last replay.
    pub(crate) fn skipped_actions(&self) -> Vec<Text> {
        self.read_latest(|latest| latest.variation.skipped.clone()).unwrap_or_default()
    }

    /// Returns whether the run began as a replay, even if it has been edited since.
    pub(super) fn is_replay(&self) -> bool {
        self.0.replays.borrow().latest.is_some()
    }

    /// Starts a replay. A problem becomes a notice.
    pub(crate) fn replay(&self, changes: &Changes, trigger: Trigger) {
        if let Err(problem) = self.try_replay(changes, trigger) {
            self.show_problem(problem);
        }
    }

    /// Starts a replay, and cancels any replay that is still being computed. Returns an error if a value is refused.
    pub(crate) fn try_replay(&self, changes: &Changes, trigger: Trigger) -> Result<(), SessionError> {
        // Changing the run may be forbidden, for example while a question is open.
        self.check_guard(None)?;
        let Some(variation) = self.variation() else { return Ok(()) };
        // The new changes are added to the pending changes. A row of the table of outcomes replaces the pending
        // changes instead, because a row lists all its differences from the run on the screen.
        let pending = self.0.replays.borrow().pending.as_deref().cloned();
        let earlier_changes = if trigger == Trigger::Outcome { None } else { pending };
        let request = Rc::new(earlier_changes.unwrap_or_default().and(changes));
        let changes_from_original = variation.changes.clone().and(&request);
        variation.actions.check(&changes_from_original)?;
        self.0.replays.borrow_mut().pending = Some(request.clone());
        spawn_local(self.clone().compute(variation, request, trigger));
        self.0.view_listeners.notify(());
        Ok(())
    }

    async fn compute(self, old: Variation, request: Rc<Changes>, trigger: Trigger) {
        let version = self.version();
        let changes = old.changes.clone().and(&request);
        let is_wanted = || self.0.replays.borrow().pending.as_ref().is_some_and(|latest| Rc::ptr_eq(latest, &request));
        let result = if trigger == Trigger::Outcome {
            self.replay_to_result(&old.actions, &changes, &is_wanted).await
        } else {
            let Some(position) = self.read_run(Position::of) else { return };
            self.loader().in_slices(|| old.actions.replay(&changes, position), &is_wanted).await
        };
        let Some(result) = result else { return };
        self.0.replays.borrow_mut().pending = None;
        match result {
            // The user has changed the run during the computation, so the result is outdated. Start again.
            _ if version != self.version() => self.replay(&request, trigger),
            Ok(Replayed { run, skipped, .. }) => {
                let new = Variation { actions: old.actions.clone(), changes, skipped };
                self.show_replay(run, new, old, trigger);
            }
            Err(problem) => self.show_problem(problem),
        }
        self.0.view_listeners.notify(());
    }

    /// Computes the run behind a row of the table of outcomes. Returns `None` once it is no longer wanted.
    pub(crate) async fn replay_to_result(
        &self,
        actions: &Actions,
        changes: &Changes,
        is_wanted: &dyn Fn() -> bool,
    ) -> Option<Result<Replayed, SessionError>> {
        let end = self.read_run(|run| actions.end(run))?;
        self.loader().in_slices(|| actions.replay_to_result(changes, end), is_wanted).await
    }

    /// Replaces the run with the variation that has tested a cause. Undo returns to the run.
    pub(crate) fn show_counterfactual(&self, variation: Rc<Counterfactual>) {
        let (store, version) = (self.clone(), self.version());
        spawn_local(async move {
            let result = store.loader().in_slices(|| variation.replay(), &|| store.version() == version).await;
            match result.map(|result| store.check_guard(None).and(result)) {
                Some(Ok(Some(replay))) => store.swap_undoably(Box::new(replay.run), None),
                Some(Err(problem)) => store.show_problem(problem),
                Some(Ok(None)) | None => {}
            }
        });
    }

    /// Replaces the run on the screen with a finished replay. `new` describes the replay, and `old` the replaced run.
    fn show_replay(&self, run: LiveRun, new: Variation, old: Variation, trigger: Trigger) {
        let edits_up_to_cursor = run.timeline().world().edits();
        let edits_in_whole_run = run.timeline().tip().edits();
        let has_actions_ahead = edits_up_to_cursor < edits_in_whole_run;
        // Dragging a slider causes many replays, which are undone together. So only the drag's first replay is recorded
        // for Undo.
        let is_new_change = match trigger {
            Trigger::Drag(run_id_at_drag_start) => {
                let is_run_replaced_during_drag = self.run_id() != run_id_at_drag_start;
                let drag_has_replayed = is_run_replaced_during_drag && self.is_replay();
                !drag_has_replayed
            }
            Trigger::Control | Trigger::Outcome => true,
        };
        if is_new_change {
            self.swap_undoably(Box::new(run), Some(old));
        } else {
            let has_own_history_entry = false;
            self.swap_run(Box::new(run), has_own_history_entry);
        }
        if trigger == Trigger::Outcome {
            self.update_view(ViewChange::Play(false));
        } else if has_actions_ahead {
            // Some actions lie after the cursor. As after an edit, the user must play the run to see their effect.
            self.update_view(ViewChange::Edited(self.read(|session| session.now())));
        }
        let is_undone = false;
        self.remember(new, is_undone);
    }

    /// Shows another run while keeping the view. Returns the run that it replaces.
    pub(super) fn swap_run(&self, session: Box<dyn Session>, has_own_history_entry: bool) -> Box<dyn Session> {
        let view = self.read_view(Clone::clone);
        let adds_history_entry = has_own_history_entry && view.course.is_none();
        if adds_history_entry {
            // Save the old run in the browser's current history entry, before the new run gets an entry of its own.
            self.save();
        }
        self.dismiss_notices();
        // `stop` returns the time at which playback will pause. That time is restored below.
        let pause_time = self.clock().pace().stop();
        let replaced = self.replace(Opened { session, view: ViewState::default(), notice: None, unmet: Vec::new() });
        self.clock().pace().set_stop(pause_time);
        self.edit_view(|new| {
            new.arrangement = view.arrangement;
            new.detail = view.detail;
            new.lesson_settings = view.lesson_settings;
        });
        let is_paused_by_dialog = view.resumes;
        self.update_view(ViewChange::Play(view.playing || is_paused_by_dialog));
        if adds_history_entry {
            // Add a placeholder entry to the browser's history, which `save` fills in. `save` also reports any failure.
            let is_new_entry = true;
            let _ = self.0.address.write("#", None, is_new_entry);
            self.save();
        }
        replaced
    }

    /// Records how the run on the screen was made. `is_undone` says that the user has returned to it by undoing a
    /// replay.
    pub(super) fn remember(&self, variation: Variation, is_undone: bool) {
        self.0.replays.borrow_mut().latest = self.version().map(|version| Latest { version, variation, is_undone });
    }
}
