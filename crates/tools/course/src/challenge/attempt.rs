//! A learner's attempt at a challenge: opening it from its text, and grading its link.

use super::Challenge;
use super::feedback::Feedback;
use super::finding::Finding;
use crate::score::Score;
use consistory_grading::{GradedRun, Grader, RunSource};
use consistory_kernel::Moment;
use consistory_scene::Text;
use consistory_session::scenario::spelling::{standard_setting, standard_statement};
use consistory_session::{
    Command, EditCommand, LiveRun, Overrides, Session, SessionError, Source, ViewState, codec, open_run, parse_duration,
};

/// The grade of an attempt, with the result of each goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assessment {
    /// The grade that the attempt's link gets when it is submitted.
    pub outcome: GradedRun,
    /// For each goal, whether it holds at the end.
    pub goals: Vec<bool>,
    /// What happened instead of each goal that does not hold, and when. A finding omits its final state if an earlier
    /// finding has the same one.
    pub findings: Vec<Finding>,
    /// The author's comment on the near miss that has the same events, if there is one.
    pub comment: Option<String>,
    /// The author's explanation, if the learner has acted and missed a goal.
    pub feedback: Option<Feedback>,
}

impl Challenge {
    /// Opens the run and performs timed actions, such as `at 120ms crash n1`, as a learner does in the page.
    ///
    /// # Errors
    ///
    /// If an action is malformed, does not apply or is not allowed. The error has the action's line in `actions`.
    pub fn attempt(&self, grader: &Grader, actions: &str) -> Result<LiveRun, SessionError> {
        let mut run = self.start()?;
        let mut is_first = true;
        for (text, line) in actions.lines().zip(1..) {
            let standard = standard_statement(text);
            let text = standard.trim();
            if text.is_empty() || text.starts_with('#') {
                continue;
            }
            let refused = |text| SessionError::new(text).at(line, 1);
            let (moment, statement) = timed(text).ok_or_else(|| refused(Text::key("course.problem.action")))?;
            // Seeking to the cursor's own moment would go back before the previous action.
            if std::mem::take(&mut is_first) || moment != run.timeline().moment() {
                run.seek(moment);
            }
            let edit = EditCommand::Statement(statement.to_owned());
            if let Some(objection) = grader.objection(&run, &edit) {
                return Err(refused(objection));
            }
            run.apply(Command::Edit(edit)).map_err(|problem| refused(problem.text))?;
        }
        Ok(run)
    }

    /// Returns the name and the value of each parameter of a design task. A value comes from `settings`, such as
    /// `set a=1 b=2`, or else from the scenario, or else it is the first value that the task offers.
    ///
    /// # Errors
    ///
    /// If a setting is malformed, or is not one of the offered values.
    pub fn choice(&self, grader: &Grader, settings: &str) -> Result<Vec<(String, String)>, SessionError> {
        let Some(design) = &self.design else { return Ok(Vec::new()) };
        let first_values =
            || design.parameters.iter().map(|(name, values)| (name.clone(), values[0].clone())).collect();
        let mut choice: Vec<_> = design.choice_of(self.start()?.setup()).unwrap_or_else(|_| first_values());
        for word in settings.split_whitespace().filter(|word| *word != "set") {
            choice.push(standard_setting(word).ok_or_else(|| SessionError::new(Text::key("course.problem.setting")))?);
        }
        let run = grader.open_trial(&choice, design.seeds[0]).map_err(|error| SessionError::new(error.text))?;
        design.choice_of(run.setup()).map_err(SessionError::new)
    }

    /// Grades an attempt: the parameters of a design task, or else a list of actions.
    pub(crate) fn replay(&self, grader: &Grader, attempt: &str) -> Result<GradedRun, SessionError> {
        grade_link(grader, &self.open_attempt(grader, attempt)?)
    }

    pub(super) fn open_attempt(&self, grader: &Grader, attempt: &str) -> Result<LiveRun, SessionError> {
        match &self.design {
            Some(design) => grader.open_trial(&self.choice(grader, attempt)?, design.seeds[0]),
            None => self.attempt(grader, attempt),
        }
    }

    /// Returns the score that an attempt gets when it is handed in.
    pub fn score(&self, grader: &Grader, attempt: &str) -> Score {
        self.replay(grader, attempt).as_ref().map(Score::from).unwrap_or_default()
    }

    /// Grades the share link of an attempt at a challenge that is no design task.
    pub fn assess(&self, grader: &Grader, link: &str) -> Result<Assessment, SessionError> {
        let outcome = grader.grade(&RunSource::Address(link.to_owned()))?;
        let until = grader.criteria().until;
        let mut run = open_run(Source::Address(link), &Overrides { until, ..Overrides::default() })?.session;
        let results = (0..self.goals.len()).map(|goal| self.finding(&mut run, until.unwrap_or(0), goal));
        let results = results.collect::<Result<Vec<_>, _>>()?;
        let goals = results.iter().map(Option::is_none).collect();
        let mut findings: Vec<Finding> = Vec::new();
        for mut finding in results.into_iter().flatten() {
            if findings.iter().any(|earlier| earlier.state == finding.state) {
                finding.state = None;
            }
            findings.push(finding);
        }
        let comment = if findings.is_empty() { None } else { self.comment_on(grader, &mut run) };
        let is_mistaken = outcome.actions > 0 && !findings.is_empty();
        let mistake = if is_mistaken { self.mistake_in(&mut run, until.unwrap_or(0)) } else { None };
        let feedback = mistake.map(|mistake| mistake.feedback(&mut run, until.unwrap_or(0)));
        Ok(Assessment { outcome, goals, findings, comment, feedback })
    }
}

/// Grades the share link of a run, as a learner would submit it.
pub(super) fn grade_link(grader: &Grader, run: &dyn Session) -> Result<GradedRun, SessionError> {
    grader.grade(&RunSource::Address(run.checked_link(ViewState::default(), codec())?))
}

/// Splits `at 120ms/2 crash n1` into its moment and its statement.
pub(super) fn timed(line: &str) -> Option<(Moment, &str)> {
    let (moment, statement) = line.strip_prefix("at ")?.trim_start().split_once(' ')?;
    let (time, ties) = moment.split_once('/').map_or((moment, Ok(Moment::ALL)), |(time, ties)| (time, ties.parse()));
    Some((Moment { time: parse_duration(time)?, ties: ties.ok()? }, statement))
}
