//! Grades programs, if `--from` is a programming challenge or an assignment that has some.

use super::Grade;
use crate::output::CliError;
use consistory_course::Address;
use consistory_grading::programs::Grading;
use consistory_grading::report::Row;
use consistory_grading::{Submission, unwrapped};
use consistory_programs::{CHALLENGES, Challenge, Script};
use consistory_session::SessionError;

/// Returns the programming challenges of `--from`. If there are none, runs are graded.
pub(super) fn assigned(arguments: &Grade) -> Result<Vec<&'static Challenge>, CliError> {
    let link = unwrapped(arguments.from.as_deref().unwrap_or_default());
    let challenges = Address::parse_task(&link).map(|address| address.programs()).unwrap_or_default();
    if !challenges.is_empty() {
        reject_options_of_runs(arguments)?;
    } else if link.contains("#/code") {
        let ids: Vec<&str> = CHALLENGES.iter().map(|challenge| challenge.id).collect();
        return Err(CliError::new(format!(
            "--from: no such programming challenge; use \"#/code/challenge/ID\" with one of {}.",
            ids.join(", ")
        )));
    }
    Ok(challenges)
}

/// Tests the programs of a submission.
pub(super) fn row(challenges: &[&'static Challenge], submission: &Submission) -> Row {
    Grading::new(challenges, submission, &load).advance(&|| false).expect("nothing interrupts the tests")
}

fn reject_options_of_runs(arguments: &Grade) -> Result<(), CliError> {
    let limits = &arguments.grading.limits;
    let options = [
        ("--expect", !arguments.expect.is_empty()),
        ("--until", arguments.until.is_some()),
        ("--allow", !limits.allow.is_empty()),
        ("--max-actions", limits.max_actions.is_some()),
    ];
    match options.iter().find(|(_, is_set)| *is_set) {
        None => Ok(()),
        Some((name, _)) => {
            Err(CliError::new(format!("{name}: a programming challenge has its own test; omit this option.")))
        }
    }
}

fn load(source: &str) -> Result<Script, SessionError> {
    crate::commands::test::script(source).map_err(SessionError::new)
}
