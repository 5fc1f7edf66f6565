//! Design tasks: the assignment is run on several seeds with the parameters that a submission has chosen.

use crate::criteria::{Criteria, Design};
use crate::expect;
use crate::grader::{Grader, limit_reached, play_until};
use crate::settings::Settings;
use consistory_protocol_api::AnySetup;
use consistory_scene::{Text, text};
use consistory_session::scenario::parameters;
use consistory_session::{LiveRun, Overrides, SessionError, open_run};

/// The result of a design on one seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trial {
    /// The seed.
    pub seed: u64,
    /// For each expectation, the reason why it is not met, or `None` if it is met.
    pub unmet: Vec<Option<Text>>,
    /// Whether the run stopped at a limit. That limit is then the reason for every expectation in `unmet`.
    pub(crate) is_halted: bool,
}

impl Trial {
    /// Returns whether every expectation is met.
    pub fn is_met(&self) -> bool {
        self.unmet.iter().all(Option::is_none)
    }
}

impl Design {
    /// Checks that every parameter can have each of its values.
    pub(crate) fn check(&self, setup: &AnySetup) -> Result<(), SessionError> {
        let settings = self.parameters.iter().flat_map(|(name, values)| values.iter().map(move |value| (name, value)));
        settings.into_iter().try_for_each(|(name, value)| parameters::set(&mut setup.clone(), name, value))
    }

    /// Returns the name of each parameter with the permitted value that a run has for it. The error names a parameter
    /// whose value is not permitted.
    pub fn choice_of(&self, run: &AnySetup) -> Result<Vec<(String, String)>, Text> {
        let settings = Settings::new(run);
        let choose = |(name, values): &(String, Vec<String>)| {
            // A value has several spellings, so it is compared by its effect.
            let is_chosen = |value: &&String| {
                let mut setup = run.clone();
                parameters::set(&mut setup, name, value).is_ok() && Settings::of(&setup).as_ref() == Some(&settings)
            };
            let refused = || text!("grading.not-offered", name, values = values.join(", "));
            Ok((name.clone(), values.iter().find(is_chosen).ok_or_else(refused)?.clone()))
        };
        self.parameters.iter().map(choose).collect()
    }
}

impl Grader {
    /// Opens the run of a [trial](Self::trial), whose link is a submission of these values.
    pub fn open_trial(&self, choice: &[(String, String)], seed: u64) -> Result<LiveRun, SessionError> {
        let Criteria { assignment, until, .. } = self.criteria();
        let source = assignment.as_ref().ok_or_else(|| SessionError::new(Text::key("grading.no-assignment")))?;
        let settings = choice.iter().cloned().chain([("seed".to_owned(), seed.to_string())]).collect();
        Ok(open_run(source.as_source(), &Overrides { settings, until: *until, ..Overrides::default() })?.session)
    }

    /// Runs a design task on one seed, with these values of its parameters, and evaluates the expectations at its end.
    ///
    /// # Errors
    ///
    /// If there is no assignment, or it does not start with these values.
    pub fn trial(&self, choice: &[(String, String)], seed: u64) -> Result<Trial, SessionError> {
        let mut run = self.open_trial(choice, seed)?;
        play_until(&mut run, 0);
        let limit = limit_reached(&run);
        let reason =
            |expected: &String| Ok(limit.clone().or(expect(run.timeline(), expected)?.map(|unmet| unmet.text)));
        let unmet = self.criteria().expected.iter().map(reason).collect::<Result<_, SessionError>>()?;
        Ok(Trial { seed, is_halted: limit.is_some(), unmet })
    }
}
