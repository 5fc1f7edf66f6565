//! The parameter `ids`: a list of identifiers, one for each node, in protocols that let the user choose them.

use crate::error::SessionError;
use consistory_protocols::AnySetup;
use consistory_scene::{Arg, Text};
use std::collections::BTreeSet;

/// The parameter's name.
pub(super) const NAME: &str = "ids";
/// The value that leaves the identifiers to the protocol.
const HASHED: &str = "hashed";

/// Returns the parameter's value, or `None` if the protocol does not have it.
pub(super) fn text(setup: &AnySetup) -> Option<String> {
    let ids: Vec<String> = setup.spec.chosen_ids(&*setup.config)?.ids.iter().map(u32::to_string).collect();
    Some(if ids.is_empty() { HASHED.to_owned() } else { ids.join(",") })
}

/// Returns whether the number of nodes follows from a list of identifiers.
pub(super) fn are_chosen(setup: &AnySetup) -> bool {
    setup.spec.chosen_ids(&*setup.config).is_some_and(|chosen| !chosen.ids.is_empty())
}

/// Sets the identifiers, and the number of nodes to their count.
pub(super) fn set(setup: &mut AnySetup, value: &str) -> Result<(), SessionError> {
    let ids = if value == HASHED { Vec::new() } else { parse(value)? };
    if !ids.is_empty() {
        let count = u16::try_from(ids.len()).ok().filter(|count| *count <= setup.spec.nodes_max);
        setup.nodes = count.ok_or_else(|| problem("problem.ids.many", [("most", setup.spec.nodes_max.into())]))?;
    }
    if let Some(config) = setup.spec.with_chosen_ids(&*setup.config, ids) {
        setup.config = config;
    }
    Ok(())
}

fn parse(value: &str) -> Result<Vec<u32>, SessionError> {
    let ids: Result<Vec<u32>, _> = value.split(',').map(|id| id.trim().parse()).collect();
    let ids = ids.map_err(|_| super::parameters::bad_value(NAME, value, "expected.ids"))?;
    let mut seen = BTreeSet::new();
    match ids.iter().find(|id| !seen.insert(**id)) {
        Some(id) => Err(problem("problem.ids.duplicate", [("id", *id)])),
        None => Ok(ids),
    }
}

/// Checks the identifiers against the other parameters. Those may be set in any order, so this comes after all of them.
pub(super) fn check(setup: &AnySetup) -> Result<(), SessionError> {
    let Some(chosen) = setup.spec.chosen_ids(&*setup.config) else { return Ok(()) };
    let Some(id) = chosen.ids.iter().copied().max() else { return Ok(()) };
    let (needed, count) = (u32::BITS - id.leading_zeros(), u32::try_from(chosen.ids.len()).unwrap_or(u32::MAX));
    if needed > chosen.bits {
        let last = (1 << chosen.bits) - 1;
        Err(problem("problem.ids.range", [("id", id), ("bits", chosen.bits), ("last", last), ("needed", needed)]))
    } else if count == u32::from(setup.nodes) {
        Ok(())
    } else {
        Err(problem("problem.ids.count", [("count", count), ("nodes", setup.nodes.into())]))
    }
}

fn problem<const N: usize>(key: &'static str, numbers: [(&'static str, u32); N]) -> SessionError {
    let with = |text: Text, (name, number): (&'static str, u32)| text.with(name, Arg::Plain(number.to_string()));
    SessionError::new(numbers.into_iter().fold(Text::key(key), with))
}
