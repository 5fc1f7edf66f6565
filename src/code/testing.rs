//! Runs a test in slices, so that the page keeps responding.

use super::state::{Event, Outcome, RequestId, Testing};
use super::workspace::Workspace;
use crate::store::ViewChange;
use crate::workers::deadline;
use consistory_programs::Test;
use gloo::timers::callback::Interval;
use std::rc::Rc;

/// The length of one slice of work, in milliseconds. The page can respond to the user between slices.
const SLICE_MS: f64 = 40.0;

/// Tests the editor's text, for as long as the returned timer is kept.
pub(super) fn start(workspace: Rc<Workspace>, id: RequestId) -> Option<Interval> {
    let Some(script) = workspace.ok_or_show_error(workspace.script()) else {
        workspace.dispatch(Event::TestStopped);
        return None;
    };
    let stages = workspace.stages();
    let mut unfinished = Some(match workspace.challenge() {
        // In a challenge, the stages are tested goal by goal. The first failure then shows which goal to work on next.
        Some(challenge) => challenge.test_by_goals(&script, &stages),
        None => Test::new(&script, &stages),
    });
    workspace.store.update_view(ViewChange::Play(false));
    // A period of 0 ms runs the next slice as soon as the browser has handled its other work.
    Some(Interval::new(0, move || {
        let Some(mut test) = unfinished.take() else { return };
        let is_finished = test.advance(&deadline(SLICE_MS));
        if is_finished {
            if test.failed().is_none() && workspace.challenge().is_some() {
                // Mark the challenge as solved. `best` is the number of manual actions, such as faults, in the user's
                // best solution. A program needs no manual actions, so the number is 0.
                workspace.update_record(|record| record.best = Some(0));
            }
            workspace.dispatch(Event::TestFinished(id, Outcome::Test(Box::new(test), script.clone())));
        } else {
            let (passed, total) = test.progress();
            workspace.dispatch(Event::TestAdvanced(Testing {
                id,
                passed,
                total,
                is_shrinking: test.failed().is_some(),
            }));
            unfinished = Some(test);
        }
    }))
}
