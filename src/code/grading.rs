//! Grades programs with the page's JavaScript engine. The work is split into short tasks of the browser's event
//! loop, so that the page stays responsive.

use super::bundle;
use crate::store::loader::JOB_TASK_MS;
use crate::workers::deadline;
use consistory_course::Score;
use consistory_grading::Submission;
use consistory_grading::programs::{Baseline, Grading};
use consistory_grading::report::Row;
use consistory_programs::{Challenge, Script};
use consistory_scene::Text;
use consistory_session::{SessionError, register_words};
use gloo_timers::future::TimeoutFuture;

/// Returns a row for each submission. Between tasks, `proceed` is called with the number of submissions graded so far;
/// if it returns `false`, grading is cancelled and the result is `None`.
pub(crate) async fn grade_programs(
    challenges: &[&'static Challenge],
    submissions: &[Submission],
    proceed: &dyn Fn(usize) -> bool,
) -> Result<Option<Vec<Row>>, SessionError> {
    register_words(super::WORDS);
    let engine = bundle::load().await.map_err(|key| SessionError::new(Text::key(key)))?;
    let mut rows = Vec::with_capacity(submissions.len());
    for submission in &consistory_grading::programs::completed(challenges, submissions) {
        let mut grading = Grading::new(challenges, submission, &|source| Script::new(source, engine.clone()));
        // The pauses between tasks do not count against the program's time, because they can be long in a hidden tab.
        let mut time_left_ms = grading.time_allowed().as_secs_f64() * 1_000.0;
        let row = loop {
            // The engine's time limit applies to a whole browser task. Yield first, to start a new task. Otherwise the
            // time spent on the previous program would count against this program.
            TimeoutFuture::new(0).await;
            if !proceed(rows.len()) {
                return Ok(None);
            }
            let start = js_sys::Date::now();
            if let Some(row) = grading.advance(&deadline(JOB_TASK_MS)) {
                break row;
            }
            time_left_ms -= js_sys::Date::now() - start;
            if time_left_ms < 0.0 {
                break grading.out_of_time();
            }
        };
        rows.push(row);
    }
    Ok(Some(rows))
}

/// Returns the score of a program that passes the first `passed` stages of a challenge's test. Returns `None`
/// if the engine cannot be loaded.
pub(super) async fn partial_score(challenge: &Challenge, passed: usize) -> Option<Score> {
    let engine = bundle::load().await.ok()?;
    // The baseline tests the challenge's starter program. Stages that the starter already passes earn no credit.
    let mut baseline = Baseline::new(challenge, &|source| Script::new(source, engine.clone())).ok()?;
    loop {
        TimeoutFuture::new(0).await;
        if baseline.advance(&deadline(JOB_TASK_MS)) {
            let credit = baseline.credit(passed);
            return Some(Score::of_goals(credit.earned, credit.stages));
        }
    }
}
