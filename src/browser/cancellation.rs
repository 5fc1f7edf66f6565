//! Tells a background task that its result is no longer wanted.

use std::rc::{Rc, Weak};

/// Held by whoever wants the result of a task. Dropping it cancels the task.
#[derive(Default)]
pub(crate) struct CancelOnDrop(Rc<()>);

/// Held by a task. The task checks the token whenever it resumes, and stops if the token is cancelled.
#[derive(Clone)]
pub(crate) struct CancellationToken(Weak<()>);

impl CancelOnDrop {
    /// Returns a token for the task.
    pub(crate) fn token(&self) -> CancellationToken {
        CancellationToken(Rc::downgrade(&self.0))
    }
}

impl CancellationToken {
    /// Returns whether the task should stop.
    pub(crate) fn is_cancelled(&self) -> bool {
        self.0.strong_count() == 0
    }
}

#[cfg(test)]
mod tests {
    use super::CancelOnDrop;

    #[test]
    fn only_dropping_the_owner_cancels_the_task() {
        let owner = CancelOnDrop::default();
        let token = owner.token();
        drop(token.clone());
        assert!(!token.is_cancelled());
        drop(owner);
        assert!(token.is_cancelled());
    }
}
