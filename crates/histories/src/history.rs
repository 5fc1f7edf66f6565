//! Assembles a history from the records of a file.

use crate::document::Document;
use crate::nil::Nil;
use crate::operation::{Operation, Turn, name, numbers, operations};
use crate::record::{Actor, Kind, Record, Time};
use crate::subject::Subject;
use crate::{Format, Mistake, Reading, Recorded, Sentence, bank, call, keys, nemesis};
use consistory_checks::{Action, Call, Misfit, Object, Recorder, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Builds the history of a parsed document.
pub(crate) fn assemble(document: Document, format: Format, reading: &Reading<'_>) -> Result<Recorded, Mistake> {
    let Document { records, mut passed, .. } = document;
    let numbers = numbers(&records);
    let (mut operations, turns) = operations(&records, &numbers, &mut passed)?;
    let guess = reading.subject.unwrap_or_else(|| Subject::guess(&operations));
    let is_kept = match guess.object() {
        Object::Transactions => vec![true; operations.len()],
        _ => keys::separate(&mut operations, &mut passed)?,
    };
    let subject = reading.subject.unwrap_or_else(|| Subject::guess(&operations));
    refuse_maps(&operations, subject)?;
    let clock = Clock::of(&records);
    let is_nemesis = |(_, record): &(usize, &Record)| record.actor == Actor::Nemesis;
    let nemesis = records.iter().enumerate().filter(is_nemesis);
    let nemesis = nemesis.filter_map(|(place, record)| Some((record, clock.time(record, place)?)));
    let mut notes = Vec::new();
    let initial = match reading.initial {
        Some(Value::Number(number)) if writes_numbers_as_texts(&operations) => Value::text(&number.to_string()),
        Some(initial) => initial.clone(),
        None if appends_to_texts(&operations, subject) => {
            notes.push(Sentence::new("note.texts"));
            Value::text("")
        }
        None => subject.object().initial(),
    };
    let mut builder = Builder {
        subject,
        nil: Nil::of(&operations, subject.object(), &initial),
        accounts: if subject == Subject::Bank { bank::reads(&operations, &initial) } else { [].into() },
        recorder: Recorder::default(),
        next: numbers.values().max().map_or(0, |last| last.saturating_add(1)),
        returned: BTreeMap::new(),
        drained: BTreeMap::new(),
        stand_ins: BTreeMap::new(),
        silent: 0,
        loose: 0,
        old: 0,
        written: BTreeSet::new(),
        initial: &initial,
    };
    for (place, (turn, record)) in turns.iter().enumerate() {
        let time = clock.time(record, place).unwrap_or(place as u64);
        let (Turn::Begins(number) | Turn::Ends(number)) = *turn;
        if is_kept[number] {
            let is_alone = matches!(turns.get(place + 1), Some((Turn::Ends(next), _)) if *next == number);
            match turn {
                Turn::Begins(_) => builder.begin(number, &operations, is_alone, time)?,
                Turn::Ends(_) => builder.end(number, &operations[number], time)?,
            }
        }
    }
    let counted = |key, count: usize| (count > 0).then(|| Sentence::new(key).with("count", count));
    notes.extend(counted("note.nil", builder.silent));
    // The difference from Knossos matters only to users of Jepsen's formats.
    notes.extend(counted("note.old-nil", builder.old).filter(|_| format != Format::Json));
    notes.extend(counted("note.drain", builder.loose));
    let named = numbers.iter().filter(|(actor, _)| matches!(actor, Actor::Named(_)));
    let mut processes: BTreeMap<u64, String> = named.map(|(actor, number)| (*number, name(actor))).collect();
    for (process, of) in &builder.stand_ins {
        let name = processes.get(of).cloned().unwrap_or_else(|| of.to_string());
        processes.insert(*process, name);
    }
    let history = builder.recorder.history();
    let faults = nemesis::faults(nemesis);
    for record in records.iter().filter(|record| record.actor == Actor::Nemesis) {
        passed.add("passed.nemesis", record.place);
    }
    Ok(Recorded {
        subject,
        history,
        initial,
        processes,
        passed_over: passed.into_list(),
        notes,
        faults,
        is_timed: clock.is_told,
    })
}

/// Rejects map values, which only the bank workload uses.
fn refuse_maps(operations: &[Operation<'_>], subject: Subject) -> Result<(), Mistake> {
    let mut records = operations.iter().flat_map(|operation| [Some(operation.begun), operation.ended]).flatten();
    match records.find_map(|record| record.map) {
        Some(place) if subject != Subject::Bank => Err(Mistake::at(place, Sentence::new("value.map"))),
        Some(_) | None => Ok(()),
    }
}

/// Returns whether all numbers are quoted, as in a file converted from a table.
fn writes_numbers_as_texts(operations: &[Operation<'_>]) -> bool {
    let values = || operations.iter().flat_map(|one| [Some(&one.value), one.answer.as_ref()]).flatten();
    let is_text = |value: &Value| matches!(value, Value::Text(text) if text.parse::<i64>().is_ok());
    let is_number = |value: &Value| matches!(value, Value::Number(_));
    values().any(|value| has(value, is_text)) && !values().any(|value| has(value, is_number))
}

/// Returns whether `value` or any nested value satisfies `predicate`.
fn has(value: &Value, is_so: fn(&Value) -> bool) -> bool {
    is_so(value) || value.members().any(|member| has(member, is_so))
}

/// Returns whether strings are appended to strings, as in the key-value stores of university courses. An unwritten key
/// is then the empty string.
fn appends_to_texts(operations: &[Operation<'_>], subject: Subject) -> bool {
    let appends = |one: &Operation<'_>| one.function() == Some("append") && matches!(one.value, Value::Text(_));
    let reads_text = |one: &Operation<'_>| one.is_read() && matches!(one.returned(), Some(Value::Text(_)));
    subject == Subject::Of(Object::KeyValue) && operations.iter().any(appends) && operations.iter().any(reads_text)
}

/// How the records of a file express time.
struct Clock {
    is_told: bool,
    is_in_seconds: bool,
}

impl Clock {
    fn of(records: &[Record]) -> Self {
        let clients = || records.iter().filter(|record| record.actor != Actor::Nemesis);
        let is_told = clients().all(|record| record.time.is_some());
        Self { is_told, is_in_seconds: clients().any(|record| matches!(record.time, Some(Time::Seconds(_)))) }
    }

    /// Returns the time of a record in nanoseconds, or `index` if some records have no time.
    fn time(&self, record: &Record, place: usize) -> Option<u64> {
        if !self.is_told {
            return Some(place as u64);
        }
        record.time.map(|time| nanoseconds(time, self.is_in_seconds))
    }
}

/// Converts a time to nanoseconds. If `is_in_seconds` is set, because other times have fractions, an integer counts
/// seconds.
pub(crate) fn nanoseconds(time: Time, is_in_seconds: bool) -> u64 {
    const SECOND: f64 = 1e9;
    match time {
        Time::Nanoseconds(time) if is_in_seconds => time.saturating_mul(1_000_000_000),
        Time::Nanoseconds(time) => time,
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "saturates, and is never negative")]
        Time::Seconds(time) => (time * SECOND) as u64,
    }
}

/// Feeds the operations to a [`Recorder`] in order.
struct Builder<'a> {
    subject: Subject,
    initial: &'a Value,
    nil: Nil,
    accounts: Rc<[Action]>,
    recorder: Recorder,
    /// The next unused process number.
    next: u64,
    /// The result of each pending operation, or `None` if it carries no information.
    returned: BTreeMap<usize, Option<Value>>,
    /// The values that each pending drain dequeues.
    drained: BTreeMap<usize, Drained>,
    /// Maps each synthetic process of a drain to the real process.
    stand_ins: BTreeMap<u64, u64>,
    /// The number of nil reads that were ignored.
    silent: usize,
    /// The number of nil reads after a write.
    old: usize,
    /// The number of drains that overlap other operations.
    loose: usize,
    /// The keys that have a completed write.
    written: BTreeSet<Value>,
}

/// The values that a drain dequeues.
enum Drained {
    /// Sequential dequeues, starting at this time.
    InOrder(u64, Vec<Value>),
    /// Concurrent dequeues, each by its own synthetic process.
    Apart(Vec<(u64, Value)>),
}

impl Builder<'_> {
    fn begin(&mut self, number: usize, operations: &[Operation<'_>], is_alone: bool, time: u64) -> Result<(), Mistake> {
        let operation = &operations[number];
        if operation.function() == Some("drain") && self.subject == Subject::Of(Object::Queue) {
            return self.drain(number, operations, is_alone, time);
        }
        let (mut call, returned) = match self.subject {
            Subject::Bank => bank::call(operation, &self.accounts)?,
            Subject::Of(object) => call::call(operation, object)?,
        };
        let mut returned = Some(returned);
        if operation.kind() == Kind::Ok && self.subject != Subject::Bank {
            if *self.initial == Value::text("") && call == Call::Read && returned == Some(Value::Nil) {
                returned = Some(Value::text(""));
            }
            let silent;
            (call, returned, silent) = self.nil.heed(&operation.key, call, returned.unwrap_or_default());
            self.silent += silent;
            let is_old = call == Call::Read && returned == Some(Value::Nil) && self.written.contains(&operation.key);
            self.old += usize::from(is_old);
        }
        self.returned.insert(number, returned);
        let begun = self.recorder.invoke(operation.process, operation.key.clone(), call, time);
        begun.map_err(|misfit| misfit_told(operation, misfit))
    }

    fn end(&mut self, number: usize, operation: &Operation<'_>, time: u64) -> Result<(), Mistake> {
        let process = operation.process;
        if let Some(misfit) = &operation.misfit {
            return Err(misfit.clone());
        }
        if self.returned.contains_key(&number) && operation.is_final() {
            self.recorder.mark_final(process).map_err(|misfit| misfit_told(operation, misfit))?;
        }
        let ended = match (operation.kind(), self.returned.remove(&number)) {
            (_, None) => self.end_drain(number, operation, time),
            (Kind::Fail, Some(_)) => self.recorder.fail(process, time),
            (Kind::Ok, Some(Some(returned))) => {
                if operation.function() == Some("write") && operation.value != Value::Nil {
                    self.written.insert(operation.key.clone());
                }
                self.recorder.succeed(process, returned, time)
            }
            (Kind::Ok | Kind::Info | Kind::Invoke, Some(_)) => self.recorder.lose(process, time),
        };
        ended.map_err(|misfit| misfit_told(operation, misfit))
    }

    /// Expands a drain into dequeues until the queue is empty. If no other event occurs during the drain, its process
    /// performs them in order. Otherwise their timing is unknown, so each gets its own process.
    fn drain(&mut self, number: usize, operations: &[Operation<'_>], is_alone: bool, time: u64) -> Result<(), Mistake> {
        let operation = &operations[number];
        let taken: Vec<Value> = match (operation.kind(), operation.returned()) {
            (Kind::Fail, _) => return Ok(()),
            (Kind::Ok, Some(taken @ (Value::List(_) | Value::Set(_) | Value::Nil))) => {
                taken.members().cloned().chain([Value::Nil]).collect()
            }
            (Kind::Ok, _) => return Err(operation.mistake(Sentence::new("operation.drain"))),
            (Kind::Info | Kind::Invoke, _) => vec![Value::Nil; left_over(operations)],
        };
        if is_alone && operation.kind() == Kind::Ok {
            self.drained.insert(number, Drained::InOrder(time, taken));
            return Ok(());
        }
        self.loose += 1;
        let mut apart = Vec::new();
        for value in taken {
            let begun = self.recorder.invoke(self.next, operation.key.clone(), Call::Dequeue, time);
            begun.map_err(|misfit| misfit_told(operation, misfit))?;
            self.stand_ins.insert(self.next, operation.process);
            apart.push((self.next, value));
            self.next += 1;
        }
        self.drained.insert(number, Drained::Apart(apart));
        Ok(())
    }

    fn end_drain(&mut self, number: usize, operation: &Operation<'_>, time: u64) -> Result<(), Misfit> {
        match self.drained.remove(&number) {
            Some(Drained::InOrder(since, taken)) => {
                for value in taken {
                    self.recorder.invoke(operation.process, operation.key.clone(), Call::Dequeue, since)?;
                    self.recorder.succeed(operation.process, value, time)?;
                }
            }
            Some(Drained::Apart(taken)) if operation.kind() == Kind::Ok => {
                for (process, value) in taken {
                    self.recorder.succeed(process, value, time)?;
                }
            }
            Some(Drained::Apart(_)) | None => {}
        }
        Ok(())
    }
}

fn misfit_told(operation: &Operation<'_>, misfit: Misfit) -> Mistake {
    operation.mistake(Sentence::new("operation.misfit").with("why", misfit))
}

/// Counts the enqueued values not known to be dequeued: the most that a drain with an unknown outcome can take.
fn left_over(operations: &[Operation<'_>]) -> usize {
    let count = |operation: &Operation<'_>| match (operation.function(), operation.kind()) {
        (Some("enqueue"), Kind::Ok | Kind::Info | Kind::Invoke) => 1,
        (Some("dequeue"), Kind::Ok) if operation.returned() != Some(&Value::Nil) => -1,
        (Some("drain"), Kind::Ok) => -operation.returned().map_or(0, |taken| taken.members().map(|_| 1).sum::<isize>()),
        _ => 0,
    };
    usize::try_from(operations.iter().map(count).sum::<isize>()).unwrap_or(0)
}
