//! Histories too large to search still get correct verdicts and small conflicts.

use crate::notation::verdict;
use consistory_checks::Object::{ListAppend, Register, Set};
use consistory_checks::{Call, History, Model, Object, Recorder, Value, Verdict};

const WRITES: i64 = 3_000;

/// One process writes 1, 2, … while another reads. A last read returns the state after `last_seen` writes.
fn written_and_read(object: Object, in_the_end: i64) -> History {
    let mut recorder = Recorder::default();
    let mut one = |process, call, returned| {
        recorder.invoke(process, Value::Nil, call, 0).expect("it is free");
        recorder.succeed(process, returned, 0).expect("it has begun");
    };
    let seen = |count: i64| match object {
        ListAppend | Set => Value::list((1..=count).map(Value::Number)),
        _ => Value::Number(count),
    };
    for number in 1..=WRITES {
        let value = Value::Number(number);
        let call = match object {
            ListAppend => Call::Append(value),
            Set => Call::Add(value),
            _ => Call::Write(value),
        };
        one(1, call, Value::Nil);
        // Read lists and sets rarely, because each read returns everything written so far.
        if object == Register || number % 300 == 0 {
            one(2, Call::Read, seen(number));
        }
    }
    one(2, Call::Read, seen(in_the_end));
    recorder.history()
}

#[track_caller]
fn check(object: Object, models: &[Model], in_the_end: i64, holds: bool) {
    let history = written_and_read(object, in_the_end);
    for model in models {
        match verdict(&history, object, *model) {
            Verdict::Valid { .. } => assert!(holds, "{} {}", object.id(), model.id()),
            Verdict::Invalid { conflict } => {
                assert!(!holds, "{} {}", object.id(), model.id());
                assert!(conflict.len() <= 5, "{} {}: {conflict:?}", object.id(), model.id());
                assert_eq!(conflict.last(), Some(&(history.operations().len() - 1)), "{conflict:?}");
            }
            Verdict::Undecided { reason } => panic!("{} {}: {reason:?}", object.id(), model.id()),
        }
    }
}

#[test]
fn what_is_right_satisfies_every_model() {
    for object in [Register, ListAppend, Set] {
        check(object, &Model::ALL, WRITES, true);
    }
}

#[test]
fn a_read_of_what_is_long_gone_is_found() {
    let broken = [
        Model::Linearizable,
        Model::Sequential,
        Model::Causal,
        Model::Pram,
        Model::MonotonicReads,
        Model::MonotonicWrites,
    ];
    check(Register, &broken, WRITES / 2, false);
    check(Register, &[Model::ReadYourWrites, Model::WritesFollowReads], WRITES / 2, true);
    for object in [ListAppend, Set] {
        check(object, &[Model::Linearizable, Model::Sequential], WRITES / 2, false);
    }
}
