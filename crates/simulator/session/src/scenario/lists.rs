//! Reads and sets the parameters whose value is a list: `ids=1,8,14`, or `steps="book flight,book hotel"`.

use super::parameters;
use crate::words::args::plain;
use crate::{ErrorMessage, SessionError};
use consistory_protocol_api::lists::ListParameter;
use consistory_protocol_api::notation::quoted;
use consistory_protocol_api::{AnySetup, AnySpec};
use consistory_scene::{Arg, text};

/// A list parameter with its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListInfo {
    /// Its name and its description.
    pub parameter: &'static ListParameter,
    /// Its entries, without quotes.
    pub entries: Vec<String>,
}

impl ListInfo {
    /// Returns the value in the scenario language.
    pub fn value(&self) -> String {
        self.value_of(&self.entries.join(","))
    }

    /// Converts comma-separated entries, as a user types them, into a value in the scenario language.
    pub fn value_of(&self, typed: &str) -> String {
        let needs_quotes = |character: char| character.is_whitespace() || "\"\\{}".contains(character);
        match typed.trim() {
            "" => self.parameter.when_empty.to_owned(),
            text if text.contains(needs_quotes) => quoted(text),
            text => text.to_owned(),
        }
    }

    /// Returns the name and the value of the parameter that the entries determine, if there is one.
    pub(super) fn determined(&self) -> Option<(&'static str, String)> {
        if self.entries.is_empty() {
            return None;
        }
        let (name, surplus) = self.parameter.determines?;
        Some((name, (self.entries.len() + surplus).to_string()))
    }

    fn problem(&self, message: ErrorMessage, (name, value): (&str, String)) -> SessionError {
        let ListParameter { name: list, when_empty, .. } = self.parameter;
        let text =
            text!(message.key(), list = plain(list), empty = plain(when_empty), count = plain(self.entries.len()));
        SessionError::new(text.with("name", plain(name)).with("value", Arg::Plain(value)))
    }
}

/// Returns the protocol's list parameters with their values.
pub fn describe(setup: &AnySetup) -> Vec<ListInfo> {
    setup.spec.lists().iter().map(|parameter| info(setup, parameter)).collect()
}

fn info(setup: &AnySetup, parameter: &'static ListParameter) -> ListInfo {
    ListInfo { parameter, entries: setup.spec.list(&*setup.config, parameter.name) }
}

/// Returns the protocol's list parameter with this name.
pub(super) fn find(spec: &AnySpec, name: &str) -> Option<&'static ListParameter> {
    spec.lists().iter().find(|parameter| parameter.name == name)
}

/// Sets a list, and the parameter that it determines.
pub(super) fn set(setup: &mut AnySetup, list_name: &str, entries: &[String]) -> Result<(), SessionError> {
    let entries: Vec<&str> = entries.iter().map(String::as_str).collect();
    setup.spec.set_list(&mut setup.config, list_name, &entries).map_err(SessionError::new)?;
    let Some(list) = find(setup.spec, list_name).map(|parameter| info(setup, parameter)) else { return Ok(()) };
    let Some((name, value)) = list.determined() else { return Ok(()) };
    parameters::set(setup, name, &value).map_err(|cause| {
        let problem = list.problem(ErrorMessage::ListTooLong, (name, value));
        SessionError::new(problem.text.with("cause", Arg::Text(Box::new(cause.text))))
    })
}

/// Checks the lists against the other parameters. Those may be set in any order, so this comes after all of them.
pub fn check(setup: &AnySetup) -> Result<(), SessionError> {
    setup.spec.check_lists(&*setup.config).map_err(SessionError::new)?;
    setup.spec.check_listed_nodes(setup.nodes, &*setup.config).map_err(SessionError::new)?;
    for list in describe(setup) {
        let Some((name, expected)) = list.determined() else { continue };
        let mut values = parameters::values(setup).into_iter();
        if let Some(actual) = values.find(|(other, value)| *other == name && *value != expected) {
            return Err(list.problem(ErrorMessage::ListLengthDiffers, actual));
        }
    }
    Ok(())
}
