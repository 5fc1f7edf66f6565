//! Converts a parsed operation to a call and its result.

use super::operation::Operation;
use super::txn;
use crate::parse::record::Kind;
use crate::{Message, ParseError, Workload};
use consistory_checks::{Call, Object, Value};

/// Returns the call and the result of an operation on `object`.
pub(crate) fn call(operation: &Operation<'_>, object: Object) -> Result<(Call, Value), ParseError> {
    let call = parse_call(operation, object)?;
    let returned = if operation.kind() == Kind::Ok { returned(operation, &call)? } else { Value::Nil };
    Ok((call, returned))
}

fn parse_call(operation: &Operation<'_>, object: Object) -> Result<Call, ParseError> {
    let error = |key: &'static str| operation.error(Message::new(key));
    let value = || operation.value.clone();
    let call = match operation.function() {
        None if object != Object::Transactions => return Err(error("operation.no-function")),
        None | Some("txn") if object == Object::Transactions => return transaction(operation),
        Some("read") => Call::Read,
        Some("write") => Call::Write(value()),
        Some("cas") => {
            let (expected, new) = operation.value.as_pair().ok_or_else(|| error("operation.cas"))?;
            Call::CompareAndSet(expected.clone(), new.clone())
        }
        Some("append") => Call::Append(value()),
        Some("add") if object == Object::Counter => match value() {
            Value::Number(by) => Call::Increment(by),
            Value::Nil => Call::Increment(1),
            Value::Bool(_) | Value::Text(_) | Value::List(_) | Value::Set(_) => return Err(error("operation.add")),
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
    if object.supports(&call) {
        return Ok(call);
    }
    let is_transactional = object == Object::Transactions;
    let key = if is_transactional { "operation.no-transaction" } else { "operation.of-another" };
    Err(unknown(operation, object, key))
}

/// Returns the error for an operation that `object` does not support.
fn unknown(operation: &Operation<'_>, object: Object, key: &'static str) -> ParseError {
    let subject = Workload::Of(object);
    let function = operation.invocation.function.as_deref().or(operation.function()).unwrap_or_default();
    let message = Message::new(key).with("function", function).with("object", subject.id());
    operation.error(message.with("functions", subject.functions()))
}

fn transaction(operation: &Operation<'_>) -> Result<Call, ParseError> {
    if operation.key != Value::Nil {
        return Err(operation.error(Message::new("txn.key")));
    }
    let read = |value: &Value| txn::read(value).map_err(|message| operation.error(message));
    let invocation = read(&operation.value)?;
    if let (Some(result), Some(completion)) = (operation.returned(), operation.completion) {
        let result = txn::read(result).map_err(|message| ParseError::at(completion.position, message))?;
        if result.actions != invocation.actions {
            return Err(ParseError::at(completion.position, Message::new("txn.repeat")));
        }
    }
    Ok(Call::Transaction(invocation.actions.into()))
}

fn returned(operation: &Operation<'_>, call: &Call) -> Result<Value, ParseError> {
    let Some(completion) = operation.completion else { return Ok(Value::Nil) };
    let error = |key: &'static str| {
        let function = completion.function.as_deref().or(operation.function()).unwrap_or_default();
        Err(ParseError::at(completion.position, Message::new(key).with("function", function)))
    };
    match call {
        Call::Read | Call::Dequeue => match operation.returned() {
            Some(value) => Ok(value.clone()),
            None => error("operation.no-answer"),
        },
        Call::CompareAndSet(..) => Ok(Value::Bool(completion.result.unwrap_or(true))),
        Call::Contains(_) => match completion.result {
            Some(result) => Ok(Value::Bool(result)),
            None => error("operation.no-result"),
        },
        Call::Transaction(_) => {
            let seen = operation.returned().map(txn::read).transpose();
            let seen = seen.map_err(|message| ParseError::at(completion.position, message))?;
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
