//! Grades the rows of a file in short tasks, so that the page shows the progress and can cancel.

use super::assignment::Assignment;
use super::hand_ins;
use crate::browser::cancellation::CancelOnDrop;
use crate::store::Store;
use crate::store::loader::{JOB_TASK_MS, download_failed};
use consistory_course::hand_in::{WrongAnswer, common_wrong_answers};
use consistory_grading::report::Row;
use consistory_grading::spreadsheet::Options;
use consistory_grading::upload::{self, File, Upload};
use consistory_grading::{Claims, Criteria, Grader, Submission};
use consistory_session::SessionError;
use gloo_timers::future::TimeoutFuture;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The pause after a change, such as a typed character, before grading starts, in milliseconds.
const PAUSE_MS: u32 = 200;

/// A file, and how to read it.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Input {
    pub(super) name: String,
    pub(super) content: Rc<Content>,
    pub(super) choices: Choices,
}

/// What the user has said about a file. The rest is detected.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Choices {
    /// The title or number of the column with the links.
    pub(super) column: Option<String>,
    pub(super) has_no_header: bool,
    pub(super) student_column: Option<String>,
    pub(super) student_pattern: Option<String>,
    pub(super) claims: Option<Claims>,
}

/// The content of the file or folder that the user has chosen.
#[derive(PartialEq, Eq)]
pub(super) enum Content {
    File(Vec<u8>),
    Folder(Vec<File>),
}

pub(super) struct Graded {
    pub(super) name: String,
    /// The file's lists and notes. Its submissions are in `rows`.
    pub(super) upload: Upload,
    pub(super) grader: Grader,
    pub(super) rows: Vec<Row>,
    /// The class's wrong answers, the most common first, if the rows are for a whole assignment.
    pub(super) wrong_answers: Option<Vec<WrongAnswer>>,
}

crate::ui::eq_by_address!(Graded);

#[derive(Clone, PartialEq)]
pub(super) enum Status {
    /// There is no file.
    Idle,
    /// `done` of the `total` rows have been graded.
    Running {
        done: usize,
        total: usize,
    },
    Cancelled,
    /// The file or the assignment cannot be used.
    Failed(SessionError),
    Done(Rc<Graded>),
}

/// Grades `input` whenever it or the assignment changes. Returns the status, and a handler that cancels or starts again.
#[hook]
pub(super) fn use_job(store: &Store, assignment: &Assignment, input: Option<&Input>) -> (Status, Callback<MouseEvent>) {
    let status = use_state_eq(|| Status::Idle);
    let task = (assignment.clone(), input.cloned());
    // The task that the user has cancelled.
    let cancelled = use_state_eq(|| None);
    let is_cancelled = cancelled.as_ref() == Some(&task);
    use_effect_with((task.clone(), is_cancelled), {
        let store = store.clone();
        let status = status.setter();
        move |((assignment, input), is_cancelled)| {
            let job = CancelOnDrop::default();
            match input.clone() {
                None => status.set(Status::Idle),
                Some(_) if *is_cancelled => status.set(Status::Cancelled),
                Some(input) => {
                    let assignment = assignment.clone();
                    let token = job.token();
                    // Shows the status unless the job is outdated, and returns whether to go on.
                    let report = move |new_status| {
                        if !token.is_cancelled() {
                            status.set(new_status);
                        }
                        !token.is_cancelled()
                    };
                    report(Status::Running { done: 0, total: 0 });
                    spawn_local(async move {
                        if let Some(graded) = grade(&store, &assignment, input, &report).await.transpose() {
                            report(graded.map_or_else(Status::Failed, |graded| Status::Done(Rc::new(graded))));
                        }
                    });
                }
            }
            move || drop(job)
        }
    });
    let toggle = Callback::from(move |_| cancelled.set(if is_cancelled { None } else { Some(task.clone()) }));
    ((*status).clone(), toggle)
}

/// Returns the graded file, or `None` once `report` says that it is no longer wanted.
async fn grade(
    store: &Store,
    assignment: &Assignment,
    input: Input,
    report: &dyn Fn(Status) -> bool,
) -> Result<Option<Graded>, SessionError> {
    TimeoutFuture::new(PAUSE_MS).await;
    if !report(Status::Running { done: 0, total: 0 }) {
        return Ok(None);
    }
    let challenges = assignment.programs();
    let options = Options {
        has_programs: !challenges.is_empty(),
        column: input.choices.column.as_deref(),
        has_no_header: input.choices.has_no_header,
        student_column: input.choices.student_column.as_deref(),
        student_pattern: input.choices.student_pattern.as_deref(),
        ..Options::default()
    };
    let upload = match &*input.content {
        Content::File(bytes) => upload::read(&input.name, bytes, options),
        Content::Folder(files) => upload::read_files(&input.name, files, options),
    };
    let mut upload = upload.map_err(|error| SessionError::new(error.text()))?;
    let submissions = std::mem::take(&mut upload.submissions);
    let proceed = |done| report(Status::Running { done, total: submissions.len() });
    let has_hand_ins = || submissions.iter().any(|submission| !submission.assignment_links().is_empty());
    let handed_in = assignment.linked().filter(|_| has_hand_ins());
    let has_runs = handed_in.is_none() && !options.has_programs;
    let grader = if has_runs { assignment.grader(store).await? } else { Grader::new(Criteria::default())? };
    let mut wrong_answers = None;
    let rows = if let Some((whole, only)) = handed_in {
        let results = hand_ins::grade(store, &whole, only, input.choices.claims, &submissions, &proceed).await?;
        wrong_answers = results.as_deref().map(common_wrong_answers);
        results.map(|results| results.into_iter().map(|hand_in| hand_in.row).collect())
    } else if options.has_programs {
        let grade_programs = (store.loader().program_grader)().await.ok_or_else(download_failed)?;
        grade_programs(&challenges, &submissions, &proceed).await?
    } else {
        grade_runs(store, &grader, &submissions, &proceed).await
    };
    let Some(mut rows) = rows else { return Ok(None) };
    grader.finish(&mut rows);
    Ok(Some(Graded { name: input.name, upload, grader, rows, wrong_answers }))
}

/// Returns a row for each submission. Between tasks, `proceed` is called with the number of submissions graded so far;
/// if it returns `false`, grading is cancelled and the result is `None`.
async fn grade_runs(
    store: &Store,
    grader: &Grader,
    submissions: &[Submission],
    proceed: &dyn Fn(usize) -> bool,
) -> Option<Vec<Row>> {
    let mut rows = Vec::with_capacity(submissions.len());
    let mut slice_start = 0.0;
    for submission in submissions {
        if js_sys::Date::now() - slice_start > JOB_TASK_MS {
            TimeoutFuture::new(0).await;
            if !proceed(rows.len()) {
                return None;
            }
            slice_start = js_sys::Date::now();
        }
        let row = || {
            let row = grader.row(submission);
            match &row.outcome {
                // The error makes the loader download the missing protocols and try again.
                Err(problem) if !problem.lacks.is_empty() => Err(problem.clone()),
                _ => Ok(row),
            }
        };
        // A link may be of another protocol than the assignment. If that cannot be loaded, the row says so.
        rows.push(store.loader().with_protocols(row).await.unwrap_or_else(|_| grader.row(submission)));
    }
    Some(rows)
}
