//! Contests that somebody puts together: protocols with parameters of their own, and a script.

use super::{Contest, ContestItem, Contestant, contests, find};
use crate::api::Dial;
use crate::error::Problem;
use crate::{known, parameters};
use consistory_kernel::Journal;
use consistory_protocols::AnySpec;

/// What a contest does, apart from who takes part: parameters for all, what happens, how far it goes.
pub fn script_of(contest: &Contest) -> String {
    let alone = Contest { about: Vec::new(), contestants: Vec::new(), cursor: None, ..contest.clone() };
    alone.print().split_once('\n').map(|(_, script)| script.to_owned()).unwrap_or_default()
}

/// The contests of the gallery with their scripts.
pub fn scripts() -> impl Iterator<Item = (&'static ContestItem, String)> {
    contests().filter_map(|item| {
        let (_, text) = find(item.id)?;
        Some((item, script_of(&Contest::parse(text).ok()?)))
    })
}

/// The text of a contest. Its script begins in the second line.
pub fn text_of(contestants: &[Contestant], script: &str) -> String {
    let contestants: Vec<String> = contestants.iter().map(Contestant::print).collect();
    format!("versus {}\n{script}", contestants.join(", "))
}

/// A problem with such a text as one with its script: what is wrong with who takes part has no place there.
pub fn in_script(problem: Problem) -> Problem {
    let line = problem.line.and_then(|line| line.checked_sub(1)).filter(|line| *line > 0);
    Problem { line, column: problem.column.filter(|_| line.is_some()), ..problem }
}

/// Whether a protocol takes that value of a parameter.
pub fn check_setting(protocol: &str, name: &str, value: &str) -> Result<(), Problem> {
    parameters::set(&mut known::learned(protocol)?.defaults(), name, value)
}

/// The parameters that a script sets for all, as far as it can be read.
pub fn shared_settings(script: &str) -> Vec<(String, String)> {
    // Of the lines before a mistake, too.
    let lines = script
        .lines()
        .map(str::trim)
        .take_while(|line| line.is_empty() || line.starts_with('#') || line.split_whitespace().next() == Some("set"));
    let head: Vec<&str> = lines.collect();
    let anybody = "versus raft, raft\n".to_owned() + &head.join("\n");
    Contest::parse(&anybody).map(|contest| contest.settings).unwrap_or_default()
}

/// The dials of a contestant before anything happens. A value that it refuses leaves a dial as it is.
pub fn dials_of(protocol: &str, settings: &[(String, String)]) -> Result<Vec<Dial>, Problem> {
    Ok(dials(known::learned(protocol)?, settings))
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
