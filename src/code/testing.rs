//! Runs a test in slices, so that the page keeps responding.

use super::grading::partial_score;
use super::state::{Event, RequestId, TestOutcome, Testing};
use super::workspace::Workspace;
use crate::store::ViewChange;
use crate::store::loader::JOB_TASK_MS;
use crate::workers::deadline;
use consistory_course::Score;
use consistory_programs::Test;
use gloo::timers::callback::Interval;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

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
        let is_finished = test.advance(&deadline(JOB_TASK_MS));
        if is_finished {
            record(&workspace, &test, script.source().to_owned());
            workspace.dispatch(Event::TestFinished(id, TestOutcome::Test(Box::new(test), script.clone())));
        } else {
            let (passed, total) = test.progress();
            let is_shrinking = test.failed().is_some();
            workspace.dispatch(Event::TestAdvanced(Testing { id, passed, total, is_shrinking }));
            unfinished = Some(test);
        }
    }))
}

/// Records the score of a finished test of a challenge, with the program that has earned it.
fn record(workspace: &Rc<Workspace>, test: &Test, source: String) {
    let Some(challenge) = workspace.challenge() else { return };
    if test.failed().and_then(|trial| trial.failure.as_ref()).is_some_and(|failure| failure.is_undecided) {
        return;
    }
    let stages = challenge.stages().len();
    let passed = test.stages_before_failure().unwrap_or(stages);
    let workspace = workspace.clone();
    spawn_local(async move {
        let is_partial = (1..stages).contains(&passed);
        let score =
            if is_partial { partial_score(challenge, passed).await } else { Some(Score::of_goals(passed, stages)) };
        if let Some(score) = score {
            // A program needs no manual actions.
            workspace.update_record(|record| record.check(&source, score, 0));
        }
    });
}
