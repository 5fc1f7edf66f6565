//! Undo and Redo, for actions, captions and settings alike.

use super::replay::Variation;
use super::{NoticeKind, Store, ViewChange};
use consistory_session::sandbox::Checkpoint;
use consistory_session::{Direction, Opened, Session};

/// The number of changes that can be undone.
const DEPTH_MAX: usize = 200;
/// The greatest number of replaced runs that are kept for Undo. It is small, because each of them stays in memory.
const RUNS_MAX: usize = 4;

/// A state to return to.
pub(super) enum State {
    /// The same run, with the actions and captions that it had at a checkpoint.
    Actions(Box<Checkpoint>),
    /// Another run, with all its branches.
    Run {
        session: Box<dyn Session>,
        /// The user's original actions and the changed settings from which the run can be replayed.
        variation: Option<Variation>,
        /// Whether the run was replaced because a setting was changed.
        is_setting: bool,
    },
}

/// The stacks for Undo (`earlier`) and Redo (`later`). In both, the state nearest to the present one is last.
#[derive(Default)]
pub(super) struct UndoStacks {
    earlier: Vec<State>,
    later: Vec<State>,
    /// A counter that increases with every change, Undo and Redo.
    pub(super) revision: u32,
    /// The value of `revision` right after a pasted SQL script last replaced the run.
    replaced_at: Option<u32>,
}

impl UndoStacks {
    /// Records the state before a change.
    pub(super) fn record(&mut self, before: State) {
        self.later.clear();
        self.push(Direction::Back, before);
        let runs = |states: &[State]| states.iter().filter(|state| matches!(state, State::Run { .. })).count();
        while self.earlier.len() > DEPTH_MAX || runs(&self.earlier) > RUNS_MAX {
            self.earlier.remove(0);
        }
    }

    fn push(&mut self, direction: Direction, state: State) {
        self.revision = self.revision.wrapping_add(1);
        self.stack(direction).push(state);
    }

    /// Returns the stack that Undo (`Back`) or Redo (`Forward`) takes its states from.
    fn stack(&mut self, direction: Direction) -> &mut Vec<State> {
        if direction == Direction::Back { &mut self.earlier } else { &mut self.later }
    }
}

impl Store {
    /// Returns whether there is a change to undo, or with [`Direction::Forward`] one to redo.
    pub(crate) fn can_undo(&self, direction: Direction) -> bool {
        !self.0.undo.borrow_mut().stack(direction).is_empty()
    }

    /// Shows the run of a script in place of the current run. Undo brings the current run back.
    pub(crate) fn replace_by_script(&self, opened: Opened) {
        let variation = self.variation();
        self.update_view(ViewChange::Play(false));
        let has_own_history_entry = true;
        let session = self.swap_run(opened.session, has_own_history_entry);
        let mut undo = self.0.undo.borrow_mut();
        undo.record(State::Run { session, variation, is_setting: false });
        undo.replaced_at = Some(undo.revision);
        drop(undo);
        if let Some(notice) = opened.notice {
            self.update_view(ViewChange::Notice(NoticeKind::Info, notice));
        }
    }

    /// Returns whether a script has replaced the run, and nothing has been changed, undone or redone since.
    pub(crate) fn is_replaced_by_script(&self) -> bool {
        let undo = self.0.undo.borrow();
        undo.replaced_at == Some(undo.revision)
    }

    /// Returns whether Redo would bring back an action or a caption. Returns `false` if Redo would change a setting.
    pub(crate) fn has_undone_action(&self) -> bool {
        self.0.undo.borrow().later.last().is_some_and(|state| !matches!(state, State::Run { is_setting: true, .. }))
    }

    /// Undoes the last change, or with [`Direction::Forward`] redoes the next.
    pub(crate) fn undo(&self, direction: Direction) {
        let is_undo = direction == Direction::Back;
        let reverse = if is_undo { Direction::Forward } else { Direction::Back };
        // Undo saves the present state for Redo, and Redo saves it for Undo.
        let save_for_reverse = |present| {
            self.0.undo.borrow_mut().push(reverse, present);
        };
        let state = self.0.undo.borrow_mut().stack(direction).pop();
        match state {
            Some(State::Actions(checkpoint)) => {
                self.update_view(ViewChange::Play(false));
                self.write_run(|run| {
                    save_for_reverse(State::Actions(Box::new(run.checkpoint())));
                    run.restore(*checkpoint);
                });
                // Events before the cursor may have changed, so the page must be updated.
                self.announce_new_past();
            }
            Some(State::Run { session, variation, is_setting }) => {
                let present_variation = self.variation();
                let has_own_history_entry = true;
                let present_session = self.swap_run(session, has_own_history_entry);
                save_for_reverse(State::Run { session: present_session, variation: present_variation, is_setting });
                // Record the restored run's settings, so that the settings bar can report the change as undone or
                // redone.
                if is_setting && let Some(variation) = variation {
                    self.remember(variation, is_undo);
                }
            }
            None => {}
        }
    }
}
