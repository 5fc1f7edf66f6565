//! Converts a parsed operation to a call and its result.

use crate::operation::Operation;
use crate::record::Kind;
use crate::subject::Subject;
use crate::{Mistake, Sentence, txn};
use consistory_checks::{Call, Object, Value};

/// Returns the call and the result of an operation on `object`.
pub(crate) fn call(operation: &Operation<'_>, object: Object) -> Result<(Call, Value), Mistake> {
    let call = asked(operation, object)?;
    let returned = if operation.kind() == Kind::Ok { returned(operation, &call)? } else { Value::Nil };
    Ok((call, returned))
}

fn asked(operation: &Operation<'_>, object: Object) -> Result<Call, Mistake> {
    let mistake = |key: &'static str| operation.mistake(Sentence::new(key));
    let value = || operation.value.clone();
    let call = match operation.function() {
        None if object != Object::Transactions => return Err(mistake("operation.no-function")),
        None | Some("txn") if object == Object::Transactions => return transaction(operation),
        Some("read") => Call::Read,
        Some("write") => Call::Write(value()),
        Some("cas") => match value() {
            Value::List(pair) if pair.len() == 2 => Call::CompareAndSet(pair[0].clone(), pair[1].clone()),
            _ => return Err(mistake("operation.cas")),
        },
        Some("append") => Call::Append(value()),
        Some("add") if object == Object::Counter => match value() {
            Value::Number(by) => Call::Increment(by),
            Value::Nil => Call::Increment(1),
            Value::Bool(_) | Value::Text(_) | Value::List(_) | Value::Set(_) => return Err(mistake("operation.add")),
        },
        Some("add") => Call::Add(value()),
        Some("remove") => Call::Remove(value()),
        Some("contains") => Call::Contains(value()),
        Some("enqueue") => Call::Enqueue(value()),
        Some("dequeue") => Call::Dequeue,
        Some("acquire") => Call::Acquire,
        Some("release") => Call::Release,
        Some(_) | None => return Err(unknown(operation, object, "operation.unknown")),
    };
    if object.knows(&call) {
        return Ok(call);
    }
    let is_transactional = object == Object::Transactions;
    let key = if is_transactional { "operation.no-transaction" } else { "operation.of-another" };
    Err(unknown(operation, object, key))
}

/// Returns the error for an operation that `object` does not support.
fn unknown(operation: &Operation<'_>, object: Object, key: &'static str) -> Mistake {
    let subject = Subject::Of(object);
    let function = operation.begun.function.as_deref().or(operation.function()).unwrap_or_default();
    let sentence = Sentence::new(key).with("function", function).with("object", subject.id());
    operation.mistake(sentence.with("functions", subject.functions()))
}

fn transaction(operation: &Operation<'_>) -> Result<Call, Mistake> {
    if operation.key != Value::Nil {
        return Err(operation.mistake(Sentence::new("txn.key")));
    }
    let read = |value: &Value| txn::read(value).map_err(|told| operation.mistake(told));
    let begun = read(&operation.value)?;
    if let (Some(answer), Some(ended)) = (operation.returned(), operation.ended) {
        let answer = txn::read(answer).map_err(|told| Mistake::at(ended.place, told))?;
        if answer.actions != begun.actions {
            return Err(Mistake::at(ended.place, Sentence::new("txn.repeat")));
        }
    }
    Ok(Call::Transaction(begun.actions.into()))
}

fn returned(operation: &Operation<'_>, call: &Call) -> Result<Value, Mistake> {
    let Some(ended) = operation.ended else { return Ok(Value::Nil) };
    let mistake = |key: &'static str| {
        let function = ended.function.as_deref().or(operation.function()).unwrap_or_default();
        Err(Mistake::at(ended.place, Sentence::new(key).with("function", function)))
    };
    match call {
        Call::Read | Call::Dequeue => match operation.returned() {
            Some(value) => Ok(value.clone()),
            None => mistake("operation.no-answer"),
        },
        Call::CompareAndSet(..) => Ok(Value::Bool(ended.result.unwrap_or(true))),
        Call::Contains(_) => match ended.result {
            Some(result) => Ok(Value::Bool(result)),
            None => mistake("operation.no-result"),
        },
        Call::Transaction(_) => {
            let seen = operation.returned().map(txn::read).transpose();
            let seen = seen.map_err(|told| Mistake::at(ended.place, told))?;
            Ok(Value::list(seen.map_or_else(Vec::new, |txn| txn.seen)))
        }
        Call::Write(_)
        | Call::Append(_)
        | Call::Add(_)
        | Call::Remove(_)
        | Call::Increment(_)
        | Call::Enqueue(_)
        | Call::Acquire
        | Call::Release => Ok(Value::Nil),
    }
}
