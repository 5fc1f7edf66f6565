//! Resolves the operands of a schedule into accesses of single items.
//!
//! What an operand means depends on the other steps: `x1` may be an item or a version of `x`, the `y` in `[x,y]` may be
//! a value or a second item, and `P` may be an item or a predicate.

use super::names::{self, Name};
use super::step::{Action, Operand, Spelling, Step, form, is_literal};
use super::versions::{Version, unversioned};
use super::{STEPS_MAX, misspelt, similar, too_long};
use crate::parse::form::Form;
use crate::{Message, ParseError};
use std::collections::{BTreeMap, BTreeSet};

/// A read or write of one item.
pub(super) struct Access<'s> {
    pub(super) item: String,
    pub(super) value: Option<Form<'static>>,
    pub(super) version: Option<Version<'s>>,
}

/// Returns the accesses of each step.
pub(super) fn resolve<'s>(steps: &[&Step<'s>], notes: &mut Vec<Message>) -> Result<Vec<Vec<Access<'s>>>, ParseError> {
    let operands = resolve_values(steps, notes)?;
    let all_operands = || operands.iter().flatten();
    // `w2[y in P]` writes the item `y` into the predicate `P`. This is modelled with an artificial item named `y in P`.
    // A read of `P` reads all the artificial items of `P`. The write thus conflicts with every read of `P`, but not
    // with `w3[z in P]`. `members` maps each predicate to the items that are written into it.
    let mut members = BTreeMap::<&str, BTreeSet<&str>>::new();
    for operand in all_operands() {
        if let Some(predicate) = operand.predicate {
            members.entry(predicate).or_default().insert(operand.item);
        }
    }
    // Names such as `x1` are read as versions only if the schedule has no predicates, and every operand is a version.
    let has_versions =
        members.is_empty() && steps.iter().zip(&operands).all(|(step, operands)| names_only_versions(step, operands));
    let mut accesses = Vec::new();
    let mut count = 0;
    for (step, operands) in steps.iter().zip(&operands) {
        let mut step_accesses = Vec::new();
        for operand in operands {
            if let Some(items) = members.get(operand.item) {
                // The operand is a predicate. A predicate can only be read, and has no value.
                if step.action == Action::Write || operand.value.is_some() {
                    return Err(step.error_with(step.message("textbook.predicate").with("name", operand.item)));
                }
                step_accesses.extend(items.iter().map(|item| Access::membership(item, operand.item)));
            } else {
                let version = if has_versions { Version::parse(operand.item) } else { None };
                let item = version.map_or(operand.item, |version| version.item);
                let parsed_value = operand.value.map(form);
                step_accesses.push(Access { item: item.to_owned(), value: parsed_value, version });
                if let Some(predicate) = operand.predicate {
                    step_accesses.push(Access::membership(item, predicate));
                }
            }
            if count + step_accesses.len() > STEPS_MAX {
                return Err(too_long());
            }
        }
        count += step_accesses.len();
        accesses.push(step_accesses);
    }
    check_names(steps, &operands, has_versions, notes)?;
    // The names of all items and predicates.
    let names = || all_operands().flat_map(|operand| std::iter::once(operand.item).chain(operand.predicate));
    notes.extend(members.keys().map(|name| Message::new("note.predicate").with("name", name)));
    if has_versions {
        notes.push(Message::new("note.versions"));
        notes.extend(misspelt(names().map(unversioned)));
    } else {
        // Warn about two names that may be typos of each other. Failing that, warn about two names such as `x1` and
        // `x2`, which look like versions but were read as separate items.
        let non_literals = names().filter(|name| !is_literal(name));
        let without_version = |name: &str| unversioned(name).to_lowercase();
        notes.extend(misspelt(names()).or_else(|| similar("note.no-versions", non_literals, without_version)));
    }
    Ok(accesses)
}

/// Refuses names that would be read as separate items, although they are probably versions or sets of other items.
fn check_names(
    steps: &[&Step<'_>],
    operands: &[Vec<Operand<'_>>],
    has_versions: bool,
    notes: &mut Vec<Message>,
) -> Result<(), ParseError> {
    let mut used = Vec::new();
    for (step, operands) in steps.iter().zip(operands) {
        for operand in operands {
            used.push(Name { step, text: operand.item, has_value: operand.value.is_some() });
        }
    }
    names::refuse_primes(&used)?;
    if !has_versions {
        names::refuse_numbered_writes(&used)?;
    }
    notes.extend(names::check_sets(&used)?);
    Ok(())
}

impl Access<'_> {
    /// Returns an access of an artificial item that records whether `item` satisfies `predicate`. Its name has spaces,
    /// so it cannot collide with that of a real item.
    fn membership(item: &str, predicate: &str) -> Self {
        Self { item: format!("{item} in {predicate}"), value: None, version: None }
    }
}

/// Returns the operands of each step, after deciding which names are values.
fn resolve_values<'s>(steps: &[&Step<'s>], notes: &mut Vec<Message>) -> Result<Vec<Vec<Operand<'s>>>, ParseError> {
    let items: BTreeSet<&str> = steps.iter().flat_map(|step| &step.operands).map(|operand| operand.item).collect();
    let steps_spelt = |spelling| steps.iter().filter(move |step| step.spelling == spelling);
    // A step's value, if it is a name such as `y` and not a literal.
    let named_value = |step: &Step<'s>| step.operands.first()?.value.filter(|value| !is_literal(value));
    let lacks_values = steps.iter().any(|step| step.lacks_value());
    // `r1(x)a` reads the value `a`. But if other steps have no values, the `a` is probably a mistyped step.
    if lacks_values && let Some(step) = steps_spelt(Spelling::Suffix).find(|step| named_value(step).is_some()) {
        return Err(step.error("textbook.suffix"));
    }
    // `[x,y]` is either item `x` with value `y`, or a set of two items. All such pairs are read as sets if some step
    // has no value. They are also read as sets if a second name, here `y`, is used as an item elsewhere.
    let has_sets = lacks_values
        || steps_spelt(Spelling::Pair).filter_map(|step| named_value(step)).any(|name| items.contains(name));
    let note_key = if has_sets { "note.item-set" } else { "note.item-value" };
    if let Some(first_pair) = steps_spelt(Spelling::Pair).next() {
        notes.push(first_pair.message(note_key));
    }
    let operands = |step: &&Step<'s>| match step.operands[..] {
        [Operand { item, value: Some(second), .. }] if has_sets && step.spelling == Spelling::Pair => {
            [item, second].map(|item| Operand { item, value: None, predicate: None }).to_vec()
        }
        _ => step.operands.clone(),
    };
    Ok(steps.iter().map(operands).collect())
}

/// Returns whether all of a step's operands name versions. A version is an item followed by its writer's number, as in
/// `r1[x0] w1[x1]`. A write must use the number of its own transaction.
fn names_only_versions(step: &Step<'_>, operands: &[Operand<'_>]) -> bool {
    let is_version = |item| Version::parse(item).is_some_and(|version| version.fits(step));
    operands.iter().all(|operand| is_version(operand.item))
}
