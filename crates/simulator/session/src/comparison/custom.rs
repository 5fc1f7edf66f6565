//! Supports composing a custom comparison from participants with their own parameters, and a script.

use super::gallery::{ComparisonItem, comparisons, find};
use crate::SessionError;
use crate::api::{Comparison, Participant};
use crate::registry;
use crate::scenario::Keyword;
use crate::scenario::parameters;
use crate::scenario::parameters::ParameterInfo;
use crate::scenario::parse::Tokens;
use crate::scenario::spelling::standard_statement;
use consistory_kernel::Journal;

/// Returns a comparison's text without its participants, comments and cursor.
pub fn script_of(comparison: &Comparison) -> String {
    let script_only = Comparison { about: Vec::new(), contestants: Vec::new(), cursor: None, ..comparison.clone() };
    script_only.print().split_once('\n').map(|(_, script)| script.to_owned()).unwrap_or_default()
}

/// Returns the bundled comparisons with their scripts.
pub fn scripts() -> impl Iterator<Item = (&'static ComparisonItem, String)> {
    comparisons().filter_map(|item| {
        let (_, text) = find(item.id)?;
        Some((item, script_of(&Comparison::parse(text).ok()?)))
    })
}

/// Returns the text of a comparison. The script starts on line 2.
pub fn text_of(participants: &[Participant], script: &str) -> String {
    let entries: Vec<String> = participants.iter().map(Participant::print).collect();
    format!("versus {}\n{script}", entries.join(", "))
}

/// Makes the position of an error in the result of [`text_of`] relative to the script. An error in the list of
/// participants loses its position.
pub fn relative_to_script(error: SessionError) -> SessionError {
    let line = error.line.and_then(|line| line.checked_sub(1)).filter(|line| *line > 0);
    SessionError { line, column: error.column.filter(|_| line.is_some()), ..error }
}

/// Checks that a protocol accepts a parameter value.
pub fn check_setting(protocol: &str, name: &str, value: &str) -> Result<(), SessionError> {
    parameters::set(&mut registry::loaded_spec(protocol)?.defaults(), name, value)
}

/// Returns the shared parameters that a script sets at its start, or none if those lines do not parse.
pub fn shared_settings(script: &str) -> Vec<(String, String)> {
    // Parse only the leading `set` lines, so that an error further down does not matter.
    let lines = script.lines().map(standard_statement);
    let head: Vec<_> = lines
        .take_while(|line| Tokens::new(line, 1).peek().is_none_or(|first| first.text == Keyword::Set.text()))
        .collect();
    let placeholder = "versus raft, raft\n".to_owned() + &head.join("\n");
    Comparison::parse(&placeholder).map(|comparison| comparison.settings).unwrap_or_default()
}

/// Returns a participant's parameters at the start of a run. Invalid settings are ignored.
pub fn participant_parameters(
    protocol: &str,
    settings: &[(String, String)],
) -> Result<Vec<ParameterInfo>, SessionError> {
    let mut setup = registry::loaded_spec(protocol)?.defaults();
    for (name, value) in settings {
        let mut candidate = setup.clone();
        if parameters::set(&mut candidate, name, value).is_ok() {
            setup = candidate;
        }
    }
    let world = setup.world(&mut Journal::disabled());
    Ok(world.map(|world| parameters::describe(&setup, &world)).unwrap_or_default())
}
