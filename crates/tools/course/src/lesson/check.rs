//! Runs a lesson, to verify that every step is reached and that every answer is as right or wrong as it says.

use super::{Claim, Lesson, Run, Step};
use crate::document::with_names;
use crate::markdown::problem;
use consistory_grading::expect;
use consistory_protocol_api::Recording;
use consistory_scene::{Text, text};
use consistory_session::scenario::parse::parse;
use consistory_session::scenario::spelling::standard_scenario;
use consistory_session::views::halt::Halt;
use consistory_session::what_if::Control;
use consistory_session::words::args::plain;
use consistory_session::{Overrides, SessionError, Source, open_run, scenario};

impl Lesson {
    pub(crate) fn check(&self) -> Vec<SessionError> {
        let check_run = |run: &Run| with_names(&run.script, run.check().unwrap_or_else(|problem| vec![problem]));
        let mut problems: Vec<SessionError> = self.runs.iter().flat_map(check_run).collect();
        for (line, sweep) in &self.sweeps {
            problems.extend(sweep.check_sweep().err().map(|error| error.at(*line, 1)));
        }
        for step in &self.steps {
            problems.extend(step.check_controls());
            let staging = &step.staging;
            let names_node = staging.selected.is_some() || staging.viewer.is_some();
            if !names_node && staging.settings.is_none() && staging.hidden.is_empty() {
                continue;
            }
            let Ok((run, _)) = step.clip.open_at_end() else { continue };
            let mut refuse = |key, name| problems.push(problem(step.line, text!(key, name = plain(name))));
            if let Some(name) = &step.staging.selected
                && step.staging.selected_in(&run).is_none()
            {
                refuse("course.problem.select", name);
            }
            if let Some(name) = &step.staging.viewer
                && step.staging.viewer_in(&run).is_none()
            {
                refuse("course.problem.viewer", name);
            }
            for name in staging.settings.iter().flatten().filter(|name| Control::named(&run, None, name).is_none()) {
                refuse("course.problem.settings", name);
            }
            let details: Vec<&str> = run.optional_details().collect();
            for name in staging.hidden.iter().filter(|name| !details.contains(&name.as_str())) {
                problems.push(problem(step.line, text!("course.problem.hide", name, details = details.join(", "))));
            }
        }
        problems
    }
}

impl Step {
    /// Returns the problems of the history, the slider and the tasks. A run that does not open is reported elsewhere.
    fn check_controls(&self) -> Vec<SessionError> {
        if let Some(history) = &self.staging.history {
            let unmet = self.history_claims.iter().filter(|(_, claim)| history.meets(claim) != Some(true));
            let unmet = unmet.map(|(line, claim)| problem(*line, text!("course.problem.history", claim)));
            return unmet.chain(self.tasks.iter().filter_map(|task| task.check_in_history(history))).collect();
        }
        if self.slider.is_none() && self.tasks.is_empty() {
            return Vec::new();
        }
        let clip = self.whole_clip(None);
        let Ok((run, _)) = clip.open_at_end() else { return Vec::new() };
        let slider_problems = self.slider.iter().filter_map(|slider| slider.check(&clip));
        let task_problems = self.tasks.iter().filter_map(|task| task.check(self, &run));
        with_names(clip.script(), slider_problems.chain(task_problems).collect())
    }
}

impl Run {
    /// Returns the unmet claims, or the error that keeps the run from being played.
    fn check(&self) -> Result<Vec<SessionError>, SessionError> {
        // The script is padded with empty lines, so that its statements have their line numbers in the document.
        let padding = self.script.bytes().take_while(|byte| *byte == b'\n').count();
        let first_line = u32::try_from(padding + 1).unwrap_or(u32::MAX);
        let with_line = |error: SessionError| if error.line.is_some() { error } else { error.at(first_line, 1) };
        let opened = open_run(Source::Text(&self.script), &Overrides::default()).map_err(with_line)?;
        if let Some(halt) = Halt::of(opened.session.timeline()) {
            return Err(problem(first_line, halt.sentence()));
        }
        let setup = opened.session.setup();
        let mut problems = opened.unmet;
        let standard = standard_scenario(&self.script);
        let script = parse(&standard)?;
        let (_, mut executed) = scenario::start(setup.spec, &script, &Overrides::default())?;
        let mut timeline = setup.record().expect("a run has started with this setup");
        for claim in &self.claims {
            // Each claim is checked once the statements up to its place have been executed.
            let due = script.lines.partition_point(|line| line.token.line <= claim.after).max(executed);
            scenario::execute(setup, &script.lines[executed..due], None, &mut timeline)?;
            executed = due;
            problems.extend(claim.check(&timeline).map(|text| problem(claim.line, text)));
        }
        Ok(problems)
    }
}

impl Claim {
    /// Returns what is wrong with the claim at the cursor, if anything.
    fn check(&self, timeline: &Recording) -> Option<Text> {
        match (expect(timeline, &self.expectation), self.is_correct) {
            (Err(problem), _) | (Ok(Some(problem)), None) => Some(problem.text),
            (Ok(Some(unmet)), Some(true)) => Some(text!("course.problem.not-right", reason = unmet.text)),
            (Ok(None), Some(false)) => Some(text!("course.problem.not-wrong", expected = plain(&self.expectation))),
            (Ok(_), _) => None,
        }
    }
}
