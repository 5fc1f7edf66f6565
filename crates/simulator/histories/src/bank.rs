//! The invariants of the bank workload: transfers between accounts must keep the total constant.

use crate::Message;
use consistory_checks::{Action, Call, History, Value};
use std::collections::BTreeSet;

/// The invariants of a bank.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BankInvariants {
    /// The existing accounts. Empty if unspecified.
    pub accounts: BTreeSet<Value>,
    /// The sum of all balances, if specified.
    pub total: Option<i64>,
    /// Whether an account may be overdrawn.
    pub may_be_negative: bool,
}

/// A violation of a bank's invariants.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BankViolation {
    /// History indices of the offending read, or of two reads that disagree.
    pub reads: Vec<usize>,
    /// A description of the violation.
    pub told: Message,
}

impl BankInvariants {
    /// Derives the invariants from the initial balances, a list of (account, balance) pairs.
    pub fn from_balances(balances: &Value) -> Self {
        let pairs: Vec<(Value, i64)> = balances.members().filter_map(balance).collect();
        let total = pairs.iter().try_fold(0_i64, |sum, (_, balance)| sum.checked_add(*balance));
        let accounts = pairs.into_iter().map(|(account, _)| account).collect();
        Self { accounts, total: total.filter(|_| *balances != Value::list([])), may_be_negative: false }
    }

    /// Returns the first violation in `history`. If no total is specified, all reads must agree on one.
    pub fn find_violation(&self, history: &History) -> Option<BankViolation> {
        let mut first: Option<(usize, i64)> = None;
        for (index, operation) in history.operations().iter().enumerate() {
            let Call::Transaction(actions) = &operation.call else { continue };
            let Some(returned) = operation.returned().filter(|_| operation.is_read_only()) else { continue };
            let seen: Vec<(&Value, &Value)> = actions.iter().map(Action::key).zip(returned.members()).collect();
            let violation = |message: Message| Some(BankViolation { reads: vec![index], told: message });
            let mut sum = 0_i64;
            for (account, balance) in seen {
                let about = |key| Message::new(key).with("account", account).with("balance", balance);
                let is_known = self.accounts.is_empty() || self.accounts.contains(account);
                match balance {
                    Value::Nil if is_known => return violation(about("bank.missing")),
                    Value::Nil => {}
                    _ if !is_known => return violation(about("bank.unexpected")),
                    Value::Number(balance) if *balance < 0 && !self.may_be_negative => {
                        return violation(about("bank.negative"));
                    }
                    Value::Number(balance) => sum = sum.saturating_add(*balance),
                    Value::Bool(_) | Value::Text(_) | Value::List(_) | Value::Set(_) => {
                        return violation(about("bank.no-number"));
                    }
                }
            }
            let (other, total) = match (self.total, first) {
                (Some(total), _) => (None, total),
                (None, Some((index, total))) => (Some(index), total),
                (None, None) => (None, sum),
            };
            first = first.or(Some((index, sum)));
            if sum != total {
                let key = if sum < total { "bank.lost" } else { "bank.made" };
                let told = Message::new(key).with("sum", sum).with("total", total);
                return Some(BankViolation { reads: other.into_iter().chain([index]).collect(), told });
            }
        }
        None
    }
}

/// Parses an (account, balance) pair.
pub(crate) fn balance(pair: &Value) -> Option<(Value, i64)> {
    let (account, Value::Number(balance)) = pair.as_pair()? else { return None };
    Some((account.clone(), *balance))
}
