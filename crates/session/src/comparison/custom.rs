//! Supports composing a custom comparison from participants with their own parameters, and a script.

use super::gallery::{ContestItem, contests, find};
use crate::api::{Contest, Contestant};
use crate::error::Problem;
use crate::registry;
use crate::scenario::parameters;
use crate::scenario::parameters::Dial;
use consistory_kernel::Journal;
use consistory_protocols::AnySpec;

/// Returns a comparison's text without its participants, comments and cursor.
pub fn script_of(contest: &Contest) -> String {
    let alone = Contest { about: Vec::new(), contestants: Vec::new(), cursor: None, ..contest.clone() };
    alone.print().split_once('\n').map(|(_, script)| script.to_owned()).unwrap_or_default()
}

/// Returns the bundled comparisons with their scripts.
pub fn scripts() -> impl Iterator<Item = (&'static ContestItem, String)> {
    contests().filter_map(|item| {
        let (_, text) = find(item.id)?;
        Some((item, script_of(&Contest::parse(text).ok()?)))
    })
}

/// Returns the text of a comparison. The script starts on line 2.
pub fn text_of(contestants: &[Contestant], script: &str) -> String {
    let contestants: Vec<String> = contestants.iter().map(Contestant::print).collect();
    format!("versus {}\n{script}", contestants.join(", "))
}

/// Makes the position of an error in the result of [`text_of`] relative to the script. An error in the list of
/// participants loses its position.
pub fn in_script(problem: Problem) -> Problem {
    let line = problem.line.and_then(|line| line.checked_sub(1)).filter(|line| *line > 0);
    Problem { line, column: problem.column.filter(|_| line.is_some()), ..problem }
}

/// Checks that a protocol accepts a parameter value.
pub fn check_setting(protocol: &str, name: &str, value: &str) -> Result<(), Problem> {
    parameters::set(&mut registry::learned(protocol)?.defaults(), name, value)
}

/// Returns the shared parameters that a script sets at its start, or none if those lines do not parse.
pub fn shared_settings(script: &str) -> Vec<(String, String)> {
    // Parse only the leading `set` lines, so that an error further down does not matter.
    let lines = script
        .lines()
        .map(str::trim)
        .take_while(|line| line.is_empty() || line.starts_with('#') || line.split_whitespace().next() == Some("set"));
    let head: Vec<&str> = lines.collect();
    let anybody = "versus raft, raft\n".to_owned() + &head.join("\n");
    Contest::parse(&anybody).map(|contest| contest.settings).unwrap_or_default()
}

/// Returns a participant's parameters at the start of a run. Invalid settings are ignored.
pub fn dials_of(protocol: &str, settings: &[(String, String)]) -> Result<Vec<Dial>, Problem> {
    Ok(dials(registry::learned(protocol)?, settings))
}

fn dials(spec: &'static AnySpec, settings: &[(String, String)]) -> Vec<Dial> {
    let mut setup = spec.defaults();
    for (name, value) in settings {
        let mut tried = setup.clone();
        if parameters::set(&mut tried, name, value).is_ok() {
            setup = tried;
        }
    }
    let world = setup.world(&mut Journal::off());
    world.map(|world| parameters::dials(&setup, &world)).unwrap_or_default()
}
