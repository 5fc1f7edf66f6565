//! Checks a bank history's invariants before any consistency model.

use super::input;
use super::report::{Report, print_invariant};
use crate::arguments::Check;
use crate::output::{CliError, Status};
use consistory_checks::{Reason, Verdict};
use consistory_histories::{BankInvariants, ParsedHistory};

/// The model name that is reported for the invariant check.
const TOTAL: &str = "bank";

/// Checks the invariants and prints the verdict. Returns `None` without printing if they hold and a model remains to be
/// checked.
pub(super) fn check_invariants(arguments: &Check, parsed: &ParsedHistory) -> Result<Option<Status>, CliError> {
    let invariants = input::invariants(arguments, parsed)?;
    if let Some(violation) = invariants.find_violation(&parsed.history) {
        let report = Report::new(TOTAL, Verdict::Invalid { conflict: violation.reads }).because(&violation.told);
        return print_invariant(arguments, parsed, &report).map(Some);
    }
    if let Some(model) = arguments.model {
        return match &arguments.initial {
            Some(_) => Ok(None),
            None => Err(CliError::new(format!(
                "--model {}: give the initial balances, such as --initial {{\"0\":10,\"1\":10}}, or omit --model.",
                model.id()
            ))),
        };
    }
    let is_read = parsed.history.operations().iter().any(|one| one.is_read_only() && one.returned().is_some());
    let report = if !is_read {
        let why = "no read of the balances succeeded; end the history with one";
        Report::new(TOTAL, Verdict::Undecided { reason: Reason::Empty }).because(&why)
    } else if invariants.total.is_some() {
        Report { checked: rules(&invariants), ..Report::new(TOTAL, Verdict::Valid { witness: Vec::new() }) }
    } else {
        let why = "the reads agree, but the expected total is unknown; add --total or --initial";
        Report::new(TOTAL, Verdict::Undecided { reason: Reason::Ambiguous }).because(&why)
    };
    print_invariant(arguments, parsed, &report).map(Some)
}

/// Returns the names of the rules that every read is checked against.
fn rules(invariants: &BankInvariants) -> Vec<&'static str> {
    let mut rules = vec!["wrong-total", "missing-account"];
    rules.extend((!invariants.accounts.is_empty()).then_some("unknown-account"));
    rules.extend((!invariants.may_be_negative).then_some("negative-balance"));
    rules
}
