//! Runs a test in slices, so that the page keeps responding.

use super::state::{Event, Outcome, RequestId, Testing};
use super::workspace::Workspace;
use crate::store::ViewChange;
use crate::workers::deadline;
use consistory_programs::Test;
use gloo::timers::callback::Interval;
use std::rc::Rc;

/// How long a test works between two chances for the page to respond, in milliseconds.
const SLICE_MS: f64 = 40.0;

/// Tests the editor's text, for as long as the returned timer is kept.
pub(super) fn start(workspace: Rc<Workspace>, id: RequestId) -> Option<Interval> {
    let Some(script) = workspace.ok_or_show_error(workspace.script()) else {
        workspace.dispatch(Event::TestStopped);
        return None;
    };
    let stages = workspace.stages();
    let mut unfinished = Some(match workspace.challenge() {
        // A challenge orders the stages by its goals, so that the first failure shows which goal to work on next.
        Some(challenge) => challenge.test_by_goals(&script, &stages),
        None => Test::new(&script, &stages),
    });
    workspace.store.update_view(ViewChange::Play(false));
    // A period of 0 ms runs the next slice as soon as the browser has handled its other work.
    Some(Interval::new(0, move || {
        // `advance` works for one slice, and returns whether the test has finished.
        let finished = unfinished.take_if(|test| test.advance(&deadline(SLICE_MS)));
        if let Some(test) = finished {
            if test.failed().is_none() && workspace.challenge().is_some() {
                // Mark the challenge as solved. `best` counts the user's faults and other actions in the best solution.
                // A program solves its challenge without any such action.
                workspace.update_record(|record| record.best = Some(0));
            }
            workspace.dispatch(Event::TestFinished(id, Outcome::Test(Box::new(test), script.clone())));
        } else if let Some(test) = &unfinished {
            let (passed, total) = test.progress();
            workspace.dispatch(Event::TestAdvanced(Testing {
                id,
                passed,
                total,
                is_shrinking: test.failed().is_some(),
            }));
        }
    }))
}
