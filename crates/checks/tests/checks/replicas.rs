//! Random histories of a replicated object whose unique writes propagate in any order, so that most models sometimes
//! hold. The checkers agree with brute force. Debug assertions in the crate also compare the fast path with the search.

use crate::brute;
use consistory_checks::{
    Budget, Call, Case, History, Model, Object, Operation, Reason, Recorder, Value, Verdict, Witness, judge,
};
use proptest::prelude::*;
use std::collections::BTreeMap;

/// The next event of a client or its replica.
#[derive(Clone, Copy, Debug)]
enum Move {
    /// The client invokes an operation, unless it has one pending.
    Invoke { key: u8, kind: u8 },
    /// The pending operation completes.
    End,
    /// The pending operation ends with an unknown outcome.
    Lose,
    /// The replica receives a write that it lacks: the oldest, or a later one.
    Receive { skip: u8 },
    /// The client switches to another replica.
    Visit { copy: u8 },
}

const CLIENTS: u8 = 3;

fn moves(count: usize) -> impl Strategy<Value = Vec<(u8, Move)>> {
    let one = prop_oneof![
        8 => (0..2_u8, 0..6_u8).prop_map(|(key, kind)| Move::Invoke { key, kind }),
        8 => Just(Move::End),
        1 => Just(Move::Lose),
        6 => (0..3_u8).prop_map(|skip| Move::Receive { skip }),
        3 => (0..CLIENTS).prop_map(|copy| Move::Visit { copy }),
    ];
    proptest::collection::vec((0..CLIENTS, one), 4..count)
}

/// A replica of all objects, and the writes it has applied.
#[derive(Clone, Default)]
struct Copy {
    values: BTreeMap<u8, Value>,
    has: Vec<usize>,
}

/// Generates a call that writes the unique `number`, if it writes.
fn call(object: Object, kind: u8, now: &Value, number: i64) -> Call {
    let value = Value::Number(number);
    match (object, kind) {
        (Object::Queue, 0..3) => Call::Dequeue,
        (Object::Queue, _) => Call::Enqueue(value),
        (_, 0..3) => Call::Read,
        (Object::Counter, _) => Call::Increment(1),
        (Object::ListAppend, _) => Call::Append(value),
        (Object::Set, _) => Call::Add(value),
        (Object::CasRegister, 3) => Call::CompareAndSet(now.clone(), value),
        (_, _) => Call::Write(value),
    }
}

/// The replication settings.
#[derive(Clone, Copy, Debug)]
struct System {
    copies: u8,
    /// Whether clients are sticky and replicas receive writes in order.
    is_calm: bool,
}

fn systems() -> impl Strategy<Value = System> {
    (1..=CLIENTS, any::<bool>()).prop_map(|(copies, is_calm)| System { copies, is_calm })
}

/// Builds a history of at most `operations_max` operations.
fn history(moves: &[(u8, Move)], system: System, object: Object, keys: u8, operations_max: usize) -> History {
    let mut recorder = Recorder::default();
    let mut copies = vec![Copy::default(); usize::from(CLIENTS)];
    let mut used: Vec<usize> = (0..CLIENTS).map(|client| usize::from(client % system.copies)).collect();
    let mut writes: Vec<(u8, Call, Value)> = Vec::new();
    let mut returned = vec![Value::Nil; usize::from(CLIENTS)];
    let mut operations = 0;
    for (client, one) in moves {
        let (process, client) = (u64::from(*client), usize::from(*client));
        let copy = &mut copies[used[client]];
        let waits = recorder.pending(process).is_some();
        let told = match one {
            Move::Invoke { key, kind } if !waits && operations < operations_max => {
                operations += 1;
                let key = key % keys;
                let now = copy.values.entry(key).or_insert_with(|| object.initial());
                let call = call(object, *kind, now, i64::try_from(operations).expect("few"));
                returned[client] = match call {
                    Call::Read => now.clone(),
                    Call::CompareAndSet(..) => Value::Bool(true),
                    Call::Dequeue => now.members().next().cloned().unwrap_or_default(),
                    _ => Value::Nil,
                };
                if call != Call::Read {
                    *now = object.apply(now, &call, None).expect("it fits");
                    copy.has.push(writes.len());
                    writes.push((key, call.clone(), returned[client].clone()));
                }
                recorder.invoke(process, Value::from(i64::from(key)), call, 0)
            }
            Move::End if waits => recorder.succeed(process, returned[client].clone(), 0),
            Move::Lose if waits => recorder.lose(process, 0),
            Move::Receive { skip } => {
                let missing = (0..writes.len()).filter(|write| !copy.has.contains(write));
                let skip = if system.is_calm { 0 } else { usize::from(*skip) };
                if let Some(write) = missing.take(skip + 1).last() {
                    let (key, call, returned) = &writes[write];
                    let now = copy.values.entry(*key).or_insert_with(|| object.initial());
                    *now = object.absorb(now, call, Some(returned));
                    copy.has.push(write);
                }
                Ok(())
            }
            Move::Visit { copy } => {
                if !system.is_calm {
                    used[client] = usize::from(copy % system.copies);
                }
                Ok(())
            }
            Move::Invoke { .. } | Move::End | Move::Lose => Ok(()),
        };
        told.expect("a process does one thing at a time");
    }
    recorder.history()
}

/// Restricts a history to the operations at `indices`.
fn only(history: &History, places: &[usize]) -> History {
    let operations = history.operations();
    let begins = places.iter().map(|place| (operations[*place].invoked, *place));
    let ends = places.iter().map(|place| (operations[*place].ended, *place));
    let mut turns: Vec<(u32, usize)> = begins.chain(ends).collect();
    turns.sort_unstable();
    let mut recorder = Recorder::default();
    // End an operation with an unknown outcome immediately, because its process may have continued.
    for (position, place) in turns {
        let Operation { process, key, call, .. } = &operations[place];
        let returned = operations[place].returned();
        let told = if position == operations[place].invoked {
            let told = recorder.invoke(*process, key.clone(), call.clone(), 0);
            told.and_then(|()| if returned.is_none() { recorder.lose(*process, 0) } else { Ok(()) })
        } else {
            returned.map_or(Ok(()), |returned| recorder.succeed(*process, returned.clone(), 0))
        };
        told.expect("a process does one thing at a time");
    }
    recorder.history()
}

/// Returns whether a conflict is still one without the rest of the history.
fn tells_all(object: Object, model: Model) -> bool {
    matches!(object, Object::Register | Object::CasRegister)
        && !matches!(model, Model::MonotonicWrites | Model::WritesFollowReads)
}

fn objects() -> impl Strategy<Value = Object> {
    prop_oneof![Just(Object::Register), Just(Object::CasRegister), Just(Object::ListAppend), Just(Object::Set),]
}

proptest! {
#![proptest_config(ProptestConfig::with_cases(3_000))]

#[test]
fn judges_agree_with_every_order(moves in moves(40), system in systems(), object in prop_oneof![4 => objects(), 1 => Just(Object::Queue), 1 => Just(Object::Counter)], keys in 1..3_u8) {
    let history = history(&moves, system, object, keys, 7);
    prop_assume!(!history.operations().is_empty());
    let case = Case { history: &history, object, initial: &object.initial() };
    let by_brute_force = [
        (Model::Linearizable, brute::linearizable(case)),
        (Model::Sequential, brute::sequential(case)),
        (Model::Causal, brute::causal(case)),
        (Model::Pram, brute::pram(case)),
        (Model::ReadYourWrites, brute::read_your_writes(case)),
        (Model::MonotonicReads, brute::monotonic_reads(case)),
        (Model::MonotonicWrites, brute::monotonic_writes(case)),
        (Model::WritesFollowReads, brute::writes_follow_reads(case)),
    ];
    for (model, expected) in by_brute_force {
        let found = judge(case, model, &mut Budget::default());
        // A dequeue with an unknown outcome may have removed any value.
        if object == Object::Queue && found == (Verdict::Undecided { reason: Reason::Ambiguous }) {
            continue;
        }
        prop_assert_eq!(found.is_valid(), Some(expected), "{} {} {:?} of {:#?}", object.id(), model.id(), found, history);
    }
}

#[test]
fn quick_looks_agree_with_searches(moves in moves(160), system in systems(), object in objects(), keys in 1..3_u8) {
    let history = history(&moves, system, object, keys, 40);
    prop_assume!(!history.operations().is_empty());
    let case = Case { history: &history, object, initial: &object.initial() };
    // Convergence cannot be decided without final reads.
    for model in Model::ALL.into_iter().filter(|model| *model != Model::Eventual) {
        let found = judge(case, model, &mut Budget::of(100_000));
        prop_assert_ne!(found.is_valid(), None, "{} {} of {:#?}", object.id(), model.id(), history);
    }
}}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, max_shrink_iters: 200, ..ProptestConfig::default() })]

    #[test]
    fn long_histories_are_explained_or_broken_by_a_few(seed in moves(1_600), system in systems(), object in objects(), keys in 1..4_u8) {
        // Repeat the moves, so that few need to be generated.
        let moves: Vec<(u8, Move)> = seed.iter().cycle().take(seed.len().max(2_400)).copied().collect();
        let history = history(&moves, system, object, keys, 500);
        prop_assume!(history.operations().len() > 300);
        let case = Case { history: &history, object, initial: &object.initial() };
        for model in Model::ALL {
            let t = judge(case, model, &mut Budget::of(10_000));
            eprintln!("STAT {} keys={keys} {} {:?}", object.id(), model.id(), t.is_valid());
            match t {
                Verdict::Valid { witness } if matches!(model, Model::Linearizable | Model::Sequential) => {
                    let Some(Witness { order, .. }) = witness.first() else { continue };
                    prop_assert!(brute::is_explained_by(case, order), "{} {}", object.id(), model.id());
                    let keeps_order = if model == Model::Linearizable { brute::keeps_real_time } else { brute::keeps_program_order };
                    prop_assert!(keeps_order(case, order), "{} {}", object.id(), model.id());
                }
                // A conflict includes the writes of a register, but not the appends that built a list.
                Verdict::Invalid { conflict } if tells_all(object, model) => {
                    let few = only(&history, &conflict);
                    let found = judge(Case { history: &few, ..case }, model, &mut Budget::default());
                    prop_assert_eq!(found.is_valid(), Some(false), "{} {} of {:#?}", object.id(), model.id(), few);
                }
                Verdict::Valid { .. } | Verdict::Invalid { .. } | Verdict::Undecided { .. } => {}
            }
        }
    }
}
