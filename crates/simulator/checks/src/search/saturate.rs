//! Adds the constraints that uniquely written values imply, which makes most searches short.
//!
//! Let w be the only write of the value that r read, and v any other write of the same object. If v precedes r, it
//! precedes w; if v follows w, it follows r (Gibbons and Korach 1997; Bouajjani, Enea, Guerraoui and Hamza 2017).

use super::precedence;
use super::problem::{Order, Problem, Role};
use crate::{Budget, Call, Object, Value};

/// Beyond this many items, saturation costs more than it saves.
const ITEMS_MAX: usize = 1_500;

/// Adds the implied constraints to the order of `problem`. Its solutions do not change, even if time runs out before
/// all constraints are added.
pub(crate) fn saturate(problem: &mut Problem<'_>, budget: &Budget<'_>) {
    if problem.items.len() > ITEMS_MAX {
        return;
    }
    match problem.object {
        Object::Register | Object::CasRegister | Object::KeyValue => saturate_registers(problem, budget),
        Object::Transactions => precedence::saturate(problem, budget),
        Object::ListAppend | Object::Set | Object::Counter | Object::Queue | Object::Lock => {}
    }
}

fn saturate_registers(problem: &mut Problem<'_>, budget: &Budget<'_>) {
    let Order::Before(_) = problem.order else { return };
    let appended: Vec<bool> = (0..problem.cells).map(|cell| is_appended_to(problem, cell)).collect();
    let candidates = (0..problem.items.len()).filter(|item| !appended[problem.items[*item].cell]);
    let reads: Vec<Read> = candidates.filter_map(|item| read(problem, item)).collect();
    for source in reads.iter().filter_map(|read| read.source) {
        let role = &mut problem.items[source].role;
        // A write that was read has taken effect.
        if *role == Role::Optional {
            *role = Role::Unchecked;
        }
    }
    let Order::Before(relation) = &mut problem.order else { return };
    let items = &problem.items;
    for read in reads.iter().take_while(|_| !budget.is_late()) {
        if let Some(source) = read.source {
            relation.add(source, read.reader);
        }
    }
    loop {
        let mut changed = false;
        for Read { reader, source } in reads.iter().take_while(|_| !budget.is_late()) {
            let (reader, cell) = (*reader, items[*reader].cell);
            for (other, item) in items.iter().enumerate() {
                let writes = item.cell == cell && !item.operation.is_read_only();
                if !writes || other == reader || Some(other) == *source {
                    continue;
                }
                match source {
                    // It read the initial value, which was never written, so every write comes later.
                    None => changed |= relation.add(reader, other),
                    Some(source) => {
                        if relation.has(other, reader) {
                            changed |= relation.add(other, *source);
                        }
                        if relation.has(*source, other) {
                            changed |= relation.add(reader, other);
                        }
                    }
                }
            }
        }
        if !changed || relation.is_cyclic() {
            return;
        }
    }
}

/// A read and the only item that can have written its value. The source is `None` for the initial value.
struct Read {
    reader: usize,
    source: Option<usize>,
}

fn is_appended_to(problem: &Problem<'_>, cell: usize) -> bool {
    problem.items.iter().any(|item| item.cell == cell && matches!(item.operation.call, Call::Append(_)))
}

fn read(problem: &Problem<'_>, reader: usize) -> Option<Read> {
    let item = &problem.items[reader];
    let returned = item.operation.returned().filter(|_| item.role == Role::Checked)?;
    let seen = match (&item.operation.call, returned) {
        (Call::Read, seen) => seen,
        (Call::CompareAndSet(expected, _), Value::Bool(true)) => expected,
        (_, _) => return None,
    };
    let mut sources = (0..problem.items.len()).filter(|other| {
        let other = &problem.items[*other];
        other.cell == item.cell && other.operation.call.new_value() == Some(seen) && !other.operation.is_read_only()
    });
    let first = sources.next();
    let is_initial = *seen == problem.initial;
    match (first, sources.next()) {
        (None, _) if is_initial => Some(Read { reader, source: None }),
        (Some(source), None) if !is_initial && source != reader => Some(Read { reader, source: Some(source) }),
        (_, _) => None,
    }
}
