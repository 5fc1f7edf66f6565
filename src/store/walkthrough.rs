//! Returning from the user's own branch to the scenario's walkthrough.

use super::{Store, ViewChange};
use consistory_session::{Change, SessionError};

impl Store {
    /// Pauses at the last step before the user's first action, on the scenario's own branch. A problem becomes a notice.
    pub(crate) fn return_to_walkthrough(&self) {
        self.update_view(ViewChange::Play(false));
        if let Err(problem) = self.change(Change::ReturnToWalkthrough) {
            self.show_problem(problem);
        }
    }

    pub(super) fn return_now(&self) -> Result<(), SessionError> {
        // A comparison has no branch on which the user's actions could stay.
        let before = self.encode_comparison();
        self.0.session.borrow_mut().return_to_walkthrough()?;
        self.record_comparison(before);
        self.0.clock.pace().reset();
        self.announce_new_past();
        Ok(())
    }
}
