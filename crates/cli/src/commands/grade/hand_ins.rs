//! Grades hand-ins: links or files that each contain one student's work on a whole assignment.

use super::submissions::Submissions;
use super::{Grade, grade_in_parallel, programs};
use crate::commands::lesson::message;
use crate::output::CliError;
use consistory_course::Assignment;
use consistory_course::hand_in::{HandInGrader, WrongAnswer, common_wrong_answers};
use consistory_grading::Submission;
use consistory_grading::report::Row;
use consistory_session::words::Language;

/// The number of wrong answers that are listed.
const WRONG_ANSWERS_MAX: usize = 10;

/// Returns a row of the report for each submission, and the class's most common wrong answers.
pub(super) fn grade(
    arguments: &Grade,
    assignment: &Assignment,
    submissions: &Submissions,
) -> Result<(Vec<Row>, Vec<WrongAnswer>), CliError> {
    programs::reject_run_only_options(arguments, "each item of an assignment has its own goals")?;
    // `--item` counts from 1.
    let only_item = arguments.grading.item.map(|number| number.get() - 1);
    // If the grader cannot be created, the error message names this option.
    let option_in_error = if only_item.is_some() { "--item" } else { "--from" };
    // This command does not download documents from other sites.
    let no_download = |_url: &str| None;
    let grader = HandInGrader::new(assignment, only_item, Language::English, &no_download)
        .map_err(|problem| CliError::new(format!("{option_in_error}: {}", message(&problem))))?;
    let results = grade_in_parallel(submissions, |submission: &Submission| {
        let programs_by_challenge = grader.programs(submission).into_iter();
        let program_rows =
            programs_by_challenge.map(|(challenge, program)| programs::row(&[challenge], &program)).collect();
        grader.grade(submission, program_rows)
    })?;
    let mut wrong_answers = common_wrong_answers(&results);
    wrong_answers.truncate(WRONG_ANSWERS_MAX);
    Ok((results.into_iter().map(|result| result.row).collect(), wrong_answers))
}
