//! Runs a challenge, to verify that its solutions pass and get no feedback, and that its near misses and doing nothing fail.

use super::attempt::grade_link;
use super::{Challenge, Example};
use crate::markdown::problem;
use consistory_grading::{CriteriaError, GradedRun, Grader};
use consistory_scene::{Text, text};
use consistory_session::SessionError;

impl Challenge {
    pub(crate) fn check(&self) -> Vec<SessionError> {
        let with_line = |error: SessionError| if error.line.is_some() { error } else { error.at(self.line, 1) };
        let grader = self.criteria().and_then(|criteria| Grader::new(criteria).map_err(|error| self.explain(error)));
        let grader = match grader {
            Ok(grader) => grader,
            Err(error) => return vec![with_line(error)],
        };
        // A setting without an effect does no harm, and the page shows a notice about it.
        let mut problems: Vec<_> = grader.defects().iter().map(|text| problem(self.line, text.clone())).collect();
        // Doing nothing must not solve the challenge.
        match self.grade_example(&grader, "", &mut problems) {
            Ok(outcome) if outcome.is_met() => problems.push(problem(self.line, Text::key("course.problem.trivial"))),
            Ok(_) => {}
            Err(error) => problems.push(with_line(error)),
        }
        for example in &self.examples {
            match self.grade_example(&grader, &example.code, &mut problems) {
                Ok(outcome) => problems.extend(self.check_example(example, &outcome)),
                Err(error) => problems.push(problem(example.line + error.line.unwrap_or(0), error.text)),
            }
        }
        problems
    }

    /// Converts an error in the criteria. An invalid expectation is reported at the line of its goal.
    fn explain(&self, error: CriteriaError) -> SessionError {
        let CriteriaError::Expectation(expected, cause) = error else { return error.into() };
        let goal = self.goals.iter().find(|goal| goal.expectation == expected);
        problem(goal.map_or(self.line, |goal| goal.line), cause.text)
    }

    /// Returns the problem if a solution fails, a near miss passes, or the first solution's action count is not the
    /// par.
    fn check_example(&self, example: &Example, outcome: &GradedRun) -> Option<SessionError> {
        let is_first = self.examples.iter().find(|other| other.is_solution) == Some(example);
        let text = match (example.is_solution, outcome.failures().next(), self.par) {
            (true, Some(reason), _) => text!("course.problem.no-solution", reason = reason.clone()),
            (true, None, Some(par)) if is_first && par != outcome.actions => {
                text!("course.problem.par", count = outcome.actions, par)
            }
            (false, None, _) => Text::key("course.problem.no-miss"),
            _ => return None,
        };
        Some(problem(example.line, text))
    }

    /// Grades the share link of an attempt, as a learner would submit it. Adds to `problems` each feedback condition
    /// that cannot be evaluated in the run, and any feedback that would be shown although the attempt succeeds.
    fn grade_example(
        &self,
        grader: &Grader,
        code: &str,
        problems: &mut Vec<SessionError>,
    ) -> Result<GradedRun, SessionError> {
        let mut run = self.open_attempt(grader, code)?;
        let outcome = grade_link(grader, &run)?;
        let until = grader.criteria().until.unwrap_or(0);
        let conditions = self.mistakes.iter().flat_map(|mistake| &mistake.conditions);
        problems.extend(conditions.filter_map(|condition| condition.check(&mut run, until)));
        if outcome.is_met()
            && let Some(mistake) = self.mistake_in(&mut run, until)
        {
            problems.push(problem(mistake.line, Text::key("course.problem.feedback-solution")));
        }
        Ok(outcome)
    }
}
