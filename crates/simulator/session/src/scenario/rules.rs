//! The protocol rules that can be disabled (mutants).

use crate::words::rule_key;
use crate::{ErrorMessage, SessionError};
use consistory_kernel::{AnyWorld, RuleState};
use consistory_protocol_api::{AnySetup, AnySpec};
use consistory_scene::{Arg, Text, text};

/// A protocol rule that can be disabled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rule {
    /// The id of its mutant in the scenario language, for example `vote-twice`.
    pub id: &'static str,
    /// A description of the protocol's behaviour without the rule.
    pub says: Text,
    /// The property that fails without the rule.
    pub breaks: Option<Text>,
    /// Whether the rule is enabled at the cursor.
    pub now: RuleState,
    /// Whether the rule was enabled at the start of the run.
    pub at_start: RuleState,
}

impl Rule {
    /// Returns the rule itself, such as "A server votes for at most one candidate per term", or the mutant's id if the
    /// protocol does not state it. The page must have registered the translations of the rules.
    pub fn statement(&self) -> Text {
        rule_key(self.says.key).map_or_else(|| Text::plain(self.id), Text::key)
    }

    /// Returns a text that says that `rules` are disabled, and names them by their ids.
    pub fn list_disabled(rules: &[Self]) -> Text {
        let ids: Vec<&str> = rules.iter().map(|rule| rule.id).collect();
        text!("stage.rules-named", rules = ids.join(", "))
    }
}

/// Returns the index of the rule with this mutant id.
pub(crate) fn number(spec: &'static AnySpec, id: &str) -> Option<u8> {
    (0..).zip(spec.mutants).find(|(_, mutant)| mutant.id == id).map(|(number, _)| number)
}

/// Disables a rule at the start of the run, or enables it if the id is prefixed with `-`.
pub(crate) fn set(setup: &mut AnySetup, value: &str) -> Result<(), SessionError> {
    let (id, state) = value.strip_prefix('-').map_or((value, RuleState::Off), |id| (id, RuleState::On));
    let number = number(setup.spec, id).ok_or_else(|| {
        let ids: Vec<&str> = setup.spec.mutants.iter().map(|mutant| mutant.id).collect();
        let text = ErrorMessage::UnknownMutant.with("name", id);
        SessionError::new(text.with("known", Arg::Plain(ids.join(", "))))
    })?;
    match state {
        RuleState::Off => setup.mutants |= 1 << number,
        RuleState::On => setup.mutants &= !(1 << number),
    }
    Ok(())
}

/// Returns every rule with its state in `world`.
pub fn rules(setup: &AnySetup, world: &AnyWorld) -> Vec<Rule> {
    let state = |is_off| if is_off { RuleState::Off } else { RuleState::On };
    let property = |id| setup.spec.properties.iter().find(|property| property.id == id);
    let rule = |(number, mutant): (u8, &consistory_protocol_api::MutantInfo)| Rule {
        id: mutant.id,
        says: Text::key(mutant.says),
        breaks: property(mutant.breaks).map(|property| Text::key(property.name)),
        now: state(world.has_mutant(number)),
        at_start: state(setup.mutants >> number & 1 == 1),
    };
    (0..).zip(setup.spec.mutants).map(rule).collect()
}
