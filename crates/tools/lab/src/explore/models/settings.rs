//! Model registry entries and their named parameters.

use super::super::{Exploration, Progress};
use consistory_kernel::ParameterKind;
use consistory_protocol_api::parameter::Domain;

/// Explores a model with the given settings. The other arguments are those of [`explore`](super::super::explore()).
pub(super) type Run = fn(&Settings, u32, &mut dyn FnMut(Progress) -> bool) -> Exploration;

/// A model in the registry.
pub struct ModelInfo {
    /// Its id.
    pub id: &'static str,
    /// Its title. It is not translated, because the models are only used from the command line.
    pub title: &'static str,
    /// Its parameters.
    pub parameters: &'static [Parameter],
    pub(super) run: Run,
}

/// A parameter of a model.
#[derive(Clone, Copy, Debug)]
pub struct Parameter {
    /// Its name.
    pub name: &'static str,
    /// Its valid values.
    pub values: Values,
}

/// The valid values of a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Values {
    /// An integer.
    Number {
        /// The minimum.
        min: u32,
        /// The maximum.
        max: u32,
        /// The default.
        default: u32,
    },
    /// One of these options. The first is the default.
    Choice(&'static [&'static str]),
}

/// The parameter values of one model.
#[derive(Clone, Debug)]
pub struct Settings {
    parameters: &'static [Parameter],
    /// For each parameter, its number or the index of its option.
    values: Vec<u32>,
}

/// Why a parameter could not be set.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SettingError {
    /// There is no such parameter. Holds the known names.
    #[error("unknown parameter for this model; available: {}.", .0.join(", "))]
    Unknown(Vec<&'static str>),
    /// The value must be an integer in this inclusive range.
    #[error("expected an integer from {0} to {1}.")]
    Number(u32, u32),
    /// The value must be one of these options.
    #[error("expected one of {}.", .0.join(", "))]
    Choice(&'static [&'static str]),
}

impl ModelInfo {
    /// Returns the default settings.
    pub fn defaults(&self) -> Settings {
        let default = |parameter: &Parameter| match parameter.values {
            Values::Number { default, .. } => default,
            Values::Choice(_) => 0,
        };
        Settings { parameters: self.parameters, values: self.parameters.iter().map(default).collect() }
    }

    /// Explores the model with `settings`. The other arguments are those of [`explore`](super::super::explore()).
    pub fn explore(
        &self,
        settings: &Settings,
        max_states: u32,
        should_continue: &mut dyn FnMut(Progress) -> bool,
    ) -> Exploration {
        (self.run)(settings, max_states, should_continue)
    }
}

impl Settings {
    /// Sets a parameter, replacing any earlier value.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), SettingError> {
        let found = self.parameters.iter().position(|parameter| parameter.name == name);
        let index = found
            .ok_or_else(|| SettingError::Unknown(self.parameters.iter().map(|parameter| parameter.name).collect()))?;
        let parameter = self.parameters[index];
        let (domain, error) = match parameter.values {
            Values::Number { min, max, .. } => {
                (Domain::Setting(ParameterKind::Number(min, max)), SettingError::Number(min, max))
            }
            Values::Choice(words) => (Domain::Words(words), SettingError::Choice(words)),
        };
        self.values[index] = domain.parse(value).ok().and_then(|value| value.number()).ok_or(error)?;
        Ok(())
    }

    /// Returns a parameter's number, or the index of its option.
    pub fn number(&self, name: &str) -> u32 {
        let index = self.parameters.iter().position(|parameter| parameter.name == name);
        self.values[index.expect("a model reads only its own parameters")]
    }

    /// Returns whether symmetry reduction is enabled.
    pub(super) fn has_symmetry(&self) -> bool {
        self.number(super::SYMMETRY.name) == 1
    }
}

#[cfg(test)]
mod tests {
    use super::super::{MODELS, two_phase};
    use super::{SettingError, Values};
    use std::collections::BTreeSet;

    #[test]
    fn ids_differ_and_defaults_lie_within_their_limits() {
        let ids: BTreeSet<&str> = MODELS.iter().map(|model| model.id).collect();
        assert_eq!(ids.len(), MODELS.len());
        for model in MODELS {
            for parameter in model.parameters {
                let is_fine = match parameter.values {
                    Values::Number { min, max, default } => (min..=max).contains(&default),
                    Values::Choice(words) => words.len() > 1,
                };
                assert!(is_fine, "{} {}", model.id, parameter.name);
            }
        }
    }

    #[test]
    fn the_message_gives_the_valid_range() {
        assert_eq!(SettingError::Number(1, 12).to_string(), "expected an integer from 1 to 12.");
    }

    #[test]
    fn parameters_are_set_by_name_within_their_limits() {
        let mut settings = two_phase::INFO.defaults();
        assert_eq!(settings.number("resource_managers"), 3);
        assert!(!settings.has_symmetry());
        assert_eq!(settings.set("resource_managers", "12"), Ok(()));
        assert_eq!(settings.set("symmetry", "on"), Ok(()));
        assert_eq!(settings.number("resource_managers"), 12);
        assert!(settings.has_symmetry());
        for value in ["0", "13", "-1", "3.0", "", "many", "4294967297"] {
            assert_eq!(settings.set("resource_managers", value), Err(SettingError::Number(1, 12)), "{value}");
        }
        assert_eq!(settings.set("symmetry", "yes"), Err(SettingError::Choice(&["off", "on"])));
        let known = vec!["resource_managers", "symmetry", "mutant"];
        assert_eq!(settings.set("acceptors", "3"), Err(SettingError::Unknown(known)));
        assert_eq!(settings.number("resource_managers"), 12);
    }
}
