//! Groups the accesses of all transactions by key.

use crate::{Action, Call, CallOutcome, Operation, Value};
use std::collections::BTreeMap;

/// A transaction that took effect or may have.
#[derive(Clone, Copy, Debug)]
pub(super) struct Txn<'h> {
    pub(super) operation: &'h Operation,
    /// Its index in the history.
    pub(super) index: usize,
    /// Whether it committed and its read results are known.
    pub(super) is_certain: bool,
    /// Invocation position: transactions that completed earlier precede it in real time.
    pub(super) since: u32,
    /// Completion position: transactions invoked later follow it in real time.
    pub(super) until: u32,
}

impl<'h> Txn<'h> {
    pub(super) fn as_recorded(index: usize, operation: &'h Operation) -> Self {
        let is_certain = operation.outcome != CallOutcome::Unknown;
        Self { operation, index, is_certain, since: operation.invoked, until: operation.ended }
    }
}

/// One access to a key.
#[derive(Clone, Copy, Debug)]
pub(super) enum Access<'h> {
    Read(&'h Value),
    Write(&'h Value),
    Append(&'h Value),
    Add,
}

/// All accesses to one key.
#[derive(Debug)]
pub(super) struct KeyAccesses<'h> {
    pub(super) key: &'h Value,
    /// Each access with its transaction's number, in transaction order. Reads with unknown results are omitted.
    pub(super) accesses: Vec<(u32, Access<'h>)>,
    /// Whether any transaction appended to the key, including aborted ones.
    pub(super) is_list: bool,
    /// The values written or appended by aborted transactions, each with the index of its transaction among those.
    pub(super) aborted: Vec<(usize, &'h Value)>,
    /// The first aborted transaction that added to the key. It could account for any number.
    pub(super) aborted_sum: Option<usize>,
}

impl<'h> KeyAccesses<'h> {
    /// Iterates over the accesses, grouped by transaction.
    pub(super) fn by_transaction(&self) -> impl Iterator<Item = (u32, &[(u32, Access<'h>)])> {
        self.accesses.chunk_by(|one, other| one.0 == other.0).map(|accesses| (accesses[0].0, accesses))
    }
}

/// Groups all accesses by key. Returns `None` if a transaction did not return one value per read.
pub(super) fn group_by_key<'h>(txns: &[Txn<'h>], aborted: &'h [Operation]) -> Option<Vec<KeyAccesses<'h>>> {
    let mut numbers: BTreeMap<&'h Value, usize> = BTreeMap::new();
    let mut keys: Vec<KeyAccesses<'h>> = Vec::new();
    let mut number = |keys: &mut Vec<KeyAccesses<'h>>, key: &'h Value| {
        *numbers.entry(key).or_insert_with(|| {
            let unused = KeyAccesses { key, accesses: vec![], is_list: false, aborted: vec![], aborted_sum: None };
            keys.push(unused);
            keys.len() - 1
        })
    };
    for (txn, txn_number) in txns.iter().zip(0..) {
        let Call::Transaction(actions) = &txn.operation.call else { return None };
        let returned = txn.operation.returned().filter(|_| txn.is_certain);
        let mut returned = returned.map(Value::members);
        for action in &**actions {
            let access = match action {
                Action::Read(_) => match &mut returned {
                    Some(seen) => Access::Read(seen.next()?),
                    None => continue,
                },
                Action::Write(_, value) => Access::Write(value),
                Action::Append(_, value) => Access::Append(value),
                Action::Add(..) => Access::Add,
            };
            let key = number(&mut keys, action.key());
            keys[key].is_list |= matches!(access, Access::Append(_));
            keys[key].accesses.push((txn_number, access));
        }
        if returned.is_some_and(|mut rest| rest.next().is_some()) {
            return None;
        }
    }
    for (index, operation) in aborted.iter().enumerate() {
        let Call::Transaction(actions) = &operation.call else { continue };
        for action in &**actions {
            if let Action::Write(_, value) | Action::Append(_, value) = action {
                let key = number(&mut keys, action.key());
                keys[key].is_list |= matches!(action, Action::Append(..));
                keys[key].aborted.push((index, value));
            } else if let Action::Add(key, _) = action {
                let key = number(&mut keys, key);
                keys[key].aborted_sum.get_or_insert(index);
            }
        }
    }
    Some(keys)
}
