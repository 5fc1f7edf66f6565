//! Converts the transfers and reads of the bank workload to transactions.

use super::operation::Operation;
use crate::bank::balance;
use crate::parse::record::Kind;
use crate::{Message, ParseError};
use consistory_checks::{Action, Call, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The maximum number of reads times accounts. Every read gets a balance for every account, whichever the file lists.
const BALANCES_MAX: usize = 20_000_000;

/// Returns a read action for every account in the history or the initial state, sorted by account.
pub(crate) fn reads(operations: &[Operation<'_>], initial: &Value) -> Result<Rc<[Action]>, ParseError> {
    let mut accounts: BTreeSet<Value> = initial.members().filter_map(balance).map(|(account, _)| account).collect();
    for operation in operations {
        if operation.is_read() {
            let seen = operation.returned().into_iter().flat_map(Value::members);
            accounts.extend(seen.filter_map(Value::as_pair).map(|(account, _)| account.clone()));
        } else if let Ok((from, to, _)) = transfer(operation) {
            accounts.extend([from, to]);
        }
    }
    if operations.iter().filter(|operation| operation.is_read()).count().saturating_mul(accounts.len()) > BALANCES_MAX {
        return Err(ParseError::whole_file(Message::new("bank.too-large").with("limit", BALANCES_MAX)));
    }
    Ok(accounts.into_iter().map(Action::Read).collect())
}

/// Converts a bank operation to a transaction and its read results.
pub(crate) fn call(operation: &Operation<'_>, reads: &Rc<[Action]>) -> Result<(Call, Value), ParseError> {
    if !operation.is_read() {
        let (from, to, amount) = transfer(operation)?;
        let actions = [Action::Add(from, amount.wrapping_neg()), Action::Add(to, amount)];
        return Ok((Call::Transaction(actions.into()), Value::list([])));
    }
    let balances: BTreeMap<&Value, &Value> = match operation.returned() {
        Some(Value::List(pairs)) => pairs.iter().filter_map(Value::as_pair).collect(),
        Some(_) => return Err(operation.error(Message::new("bank.read"))),
        None if operation.kind() == Kind::Ok => return Err(operation.error(Message::new("bank.read"))),
        None => BTreeMap::new(),
    };
    let seen = reads.iter().map(|read| balances.get(read.key()).copied().cloned().unwrap_or_default());
    Ok((Call::Transaction(Rc::clone(reads)), Value::list(seen)))
}

/// Parses the source account, target account and amount of a transfer.
fn transfer(operation: &Operation<'_>) -> Result<(Value, Value, i64), ParseError> {
    let field = |name: &str| {
        let found =
            operation.value.members().filter_map(Value::as_pair).find(|(field, _)| **field == Value::text(name));
        found.map(|(_, value)| value.clone())
    };
    match (field("from"), field("to"), field("amount")) {
        (Some(from), Some(to), Some(Value::Number(amount))) => Ok((from, to, amount)),
        _ => Err(operation.error(Message::new("bank.transfer"))),
    }
}
