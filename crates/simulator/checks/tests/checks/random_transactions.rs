//! On small random histories of transactions, the checkers agree with brute force.

use crate::brute;
use crate::notation::verdict;
use crate::random::relaxed;
use consistory_checks::Object::Transactions;
use consistory_checks::{
    Action, Budget, Call, Case, ConsistencyModel, History, Isolation, Model, Reason, Recorder, Value, Verdict,
};
use proptest::prelude::*;
use std::collections::BTreeMap;

/// The value of each key.
type Store = BTreeMap<Value, Value>;

/// An action whose key and value are not chosen yet.
#[derive(Clone, Copy, Debug)]
enum Access {
    Read,
    Write,
    Add(i64),
    /// Appends to a list. Lists use separate keys.
    Append,
    ReadList,
}

/// The next event of a process. Some events simulate weak isolation.
#[derive(Clone, Debug)]
enum Move {
    Begin(Vec<(Access, u8)>),
    /// The transaction takes effect at its completion.
    End,
    /// Like `End`, but its reads see the snapshot from its start.
    EndOnSnapshot,
    /// Like `End`, but its reads return an arbitrary value.
    EndOnNoise(u8),
    /// Its outcome is unknown. The flag says whether it took effect.
    TimeOut(bool),
    /// It aborts. The flag says whether its writes leak.
    Abort(bool),
}

fn moves() -> impl Strategy<Value = Vec<(u8, Move)>> {
    let access = prop_oneof![
        4 => Just(Access::Read),
        3 => Just(Access::Write),
        1 => (-1..3_i64).prop_map(Access::Add),
        2 => Just(Access::Append),
        1 => Just(Access::ReadList),
    ];
    let event = prop_oneof![
        8 => proptest::collection::vec((access, 0..3_u8), 1..4).prop_map(Move::Begin),
        5 => Just(Move::End),
        2 => Just(Move::EndOnSnapshot),
        1 => (0..9_u8).prop_map(Move::EndOnNoise),
        1 => any::<bool>().prop_map(Move::TimeOut),
        1 => any::<bool>().prop_map(Move::Abort),
    ];
    proptest::collection::vec((0..3_u8, event), 1..18)
}

/// Executes `actions` on `store`, and returns the read results.
fn run(actions: &[Action], store: &mut Store) -> Vec<Value> {
    let mut seen = Vec::new();
    for action in actions {
        let held = store.get(action.key()).cloned().unwrap_or_default();
        let new = match action {
            Action::Read(_) => {
                seen.push(held);
                continue;
            }
            Action::Write(_, value) => value.clone(),
            Action::Add(_, by) => match held {
                Value::Number(number) => Value::Number(number + by),
                _ => Value::Number(*by),
            },
            Action::Append(_, value) => Value::list(held.members().chain([value]).cloned()),
        };
        store.insert(action.key().clone(), new);
    }
    seen
}

/// Builds a transaction's actions. Writes cycle through `values` distinct values.
fn actions(accesses: &[(Access, u8)], keys: u8, values: i64, written: &mut i64) -> Vec<Action> {
    let action = |(access, key): &(Access, u8)| {
        let key = Value::Number(i64::from(key % keys));
        match access {
            Access::Read => Action::Read(key),
            Access::Write => {
                *written += 1;
                Action::Write(key, Value::Number(*written % values))
            }
            Access::Add(by) => Action::Add(key, *by),
            Access::ReadList => Action::Read(Value::list([key])),
            Access::Append => {
                *written += 1;
                Action::Append(Value::list([key]), Value::Number(*written % values))
            }
        }
    };
    accesses.iter().map(action).collect()
}

/// Builds a history of at most six transactions.
fn history(moves: &[(u8, Move)], keys: u8, values: i64) -> History {
    let mut recorder = Recorder::default();
    let mut store = Store::new();
    let mut open: BTreeMap<u64, (Vec<Action>, Store)> = BTreeMap::new();
    let mut begun = 0;
    let mut written = 0;
    for (process, event) in moves {
        let id = u64::from(*process);
        let outcome = match (event, open.remove(&id)) {
            (Move::Begin(accesses), None) if begun < 6 => {
                begun += 1;
                let actions = actions(accesses, keys, values, &mut written);
                open.insert(id, (actions.clone(), store.clone()));
                recorder.invoke(id, Value::Nil, Call::Transaction(actions.into()), 0)
            }
            (Move::Begin(_), Some(waiting)) => {
                open.insert(id, waiting);
                Ok(())
            }
            (_, None) => Ok(()),
            (Move::End, Some((actions, _))) => recorder.succeed(id, Value::list(run(&actions, &mut store)), 0),
            (Move::EndOnSnapshot, Some((actions, mut snapshot))) => {
                run(&actions, &mut store);
                recorder.succeed(id, Value::list(run(&actions, &mut snapshot)), 0)
            }
            (Move::EndOnNoise(noise), Some((actions, _))) => {
                let seen = run(&actions, &mut store);
                let noise = if *noise == 0 { Value::Nil } else { Value::Number(i64::from(*noise) % values) };
                recorder.succeed(id, Value::list(seen.iter().map(|_| noise.clone())), 0)
            }
            (Move::TimeOut(happens), Some((actions, _))) => {
                if *happens {
                    run(&actions, &mut store);
                }
                recorder.mark_unknown(id, 0)
            }
            (Move::Abort(leaks), Some((actions, _))) => {
                if *leaks {
                    run(&actions, &mut store);
                }
                recorder.fail(id, 0)
            }
        };
        outcome.expect("a process does one thing at a time");
    }
    recorder.history()
}

/// Starts from an empty store, for which nil is equivalent to an empty list.
fn case(history: &History) -> Case<'_> {
    Case { history, object: Transactions, initial: &Value::Nil }
}

/// The number of distinct values: enough to make every write unique, or only a few.
fn values() -> impl Strategy<Value = i64> {
    prop_oneof![Just(100_i64), Just(3_i64)]
}

fn by_brute_force(history: &History, model: Model) -> bool {
    match model {
        Model::StrictSerializable => brute::strict_serializable(case(history)),
        Model::Serializable => brute::serializable(case(history)),
        Model::SnapshotIsolation => brute::snapshot_isolated(case(history)),
        other => panic!("{} is not supported by this test", other.id()),
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(600))]

    #[test]
    fn checkers_agree_with_brute_force(moves in moves(), keys in 1..4_u8, values in values()) {
        let history = history(&moves, keys, values);
        for model in [Model::StrictSerializable, Model::Serializable] {
            let found = verdict(&history, Transactions, model);
            if history.operations().is_empty() {
                prop_assert_eq!(found, Verdict::Undecided { reason: Reason::Empty });
                continue;
            }
            let expected = by_brute_force(&history, model);
            prop_assert_eq!(found.is_valid(), Some(expected), "{} of {:#?}", model.id(), &history);
            let Verdict::Valid { witness } = found else { continue };
            prop_assert_eq!(witness.len(), 1);
            let order = &witness[0].order;
            prop_assert!(brute::is_explained_by(case(&history), order), "{:?} of {:#?}", order, &history);
            if model == Model::StrictSerializable {
                prop_assert!(brute::keeps_real_time(case(&history), order), "{:?} of {:#?}", order, &history);
            }
        }
    }

    #[test]
    fn snapshot_isolation_agrees_with_brute_force(moves in moves(), keys in 1..4_u8, values in values()) {
        let history = history(&moves, keys, values);
        if !(1..=5).contains(&history.operations().len()) {
            return Ok(());
        }
        let found = verdict(&history, Transactions, Model::SnapshotIsolation);
        let expected = by_brute_force(&history, Model::SnapshotIsolation);
        // Repeated values and additions make reads untraceable.
        let is_traceable = values == 100 && !format!("{history:?}").contains("Add(");
        if is_traceable || found.is_valid().is_some() {
            prop_assert_eq!(found.is_valid(), Some(expected), "{:#?}", &history);
        }
    }

    #[test]
    fn a_violation_is_found_unless_the_model_holds(moves in moves(), keys in 1..4_u8) {
        let history = history(&moves, keys, 100);
        let is_traceable = !format!("{history:?}").contains("Add(");
        // Only an `Isolation` assumes that writes follow reads, which matters for read uncommitted.
        for model in ConsistencyModel::for_object(Transactions).filter(|model| model.basic() != Model::ReadUncommitted) {
            let holds = model.decide(case(&history), &mut Budget::default()).is_valid() != Some(false);
            let violation = Isolation::from_name(model.id()).unwrap().check(case(&history), &Budget::default()).ok().flatten();
            prop_assert!(!is_traceable || violation.is_none() == holds, "{:?} under {} of {:?}", violation, model.id(), &history);
        }
    }

    #[test]
    fn a_model_implies_weaker_models(moves in moves(), keys in 1..4_u8, values in values()) {
        let history = history(&moves, keys, values);
        let verdicts = Model::TRANSACTIONAL.map(|model| (model, verdict(&history, Transactions, model).is_valid()));
        for (stronger, holds) in verdicts {
            for (weaker, also) in verdicts.iter().filter(|(weaker, _)| stronger.is_at_least(*weaker)) {
                prop_assert!(holds != Some(true) || *also == Some(true), "{} of {:#?}", weaker.id(), &history);
                prop_assert!(*also != Some(false) || holds == Some(false), "{} of {:#?}", stronger.id(), &history);
            }
        }
    }

    #[test]
    fn conflicts_are_minimal(moves in moves(), keys in 1..4_u8, values in values()) {
        assert_conflicts_are_minimal(&history(&moves, keys, values))?;
    }
}

/// Asserts that each conflict violates its model, and no longer does when any one operation is relaxed.
fn assert_conflicts_are_minimal(history: &History) -> Result<(), TestCaseError> {
    for model in [Model::StrictSerializable, Model::Serializable] {
        let Verdict::Invalid { conflict } = verdict(history, Transactions, model) else { continue };
        let holds = |strict: &[usize]| by_brute_force(&relaxed(history, strict), model);
        prop_assert!(!holds(&conflict), "{:?} of {:#?}", &conflict, history);
        for left_out in &conflict {
            let rest: Vec<usize> = conflict.iter().copied().filter(|index| index != left_out).collect();
            prop_assert!(holds(&rest), "{:?} of {:#?}", &rest, history);
        }
    }
    Ok(())
}

#[test]
fn conflicts_with_additions_are_minimal() {
    use Access::{Add, Append, Read, Write};
    let moves = [
        (0, Move::Begin(vec![(Write, 1), (Read, 2), (Read, 0)])),
        (0, Move::EndOnNoise(3)),
        (0, Move::Begin(vec![(Append, 0)])),
        (0, Move::Begin(vec![(Read, 0)])),
        (1, Move::Begin(vec![(Write, 0), (Add(0), 2)])),
        (0, Move::Begin(vec![(Read, 0)])),
    ];
    assert_conflicts_are_minimal(&history(&moves, 3, 100)).expect("the conflict is minimal");
}

#[test]
fn a_sum_may_derive_from_any_write() {
    use Access::{Add, Append, Read, Write};
    let moves = [
        (2, Move::Begin(vec![(Read, 1), (Read, 0), (Write, 0)])),
        (2, Move::EndOnNoise(3)),
        (1, Move::Begin(vec![(Write, 0)])),
        (2, Move::Begin(vec![(Append, 0), (Write, 1)])),
        (0, Move::Begin(vec![(Add(-1), 1), (Append, 0)])),
        (1, Move::End),
        (1, Move::Begin(vec![(Write, 0)])),
    ];
    assert_conflicts_are_minimal(&history(&moves, 2, 3)).expect("the conflict is minimal");
}

#[test]
fn conflicts_with_repeated_values_are_minimal() {
    use Access::{Read, Write};
    let moves = [
        (2, Move::Begin(vec![(Write, 1), (Read, 0), (Write, 0)])),
        (1, Move::Begin(vec![(Write, 0), (Write, 2)])),
        (2, Move::EndOnNoise(7)),
        (0, Move::Begin(vec![(Write, 0), (Read, 1)])),
        (0, Move::EndOnNoise(0)),
    ];
    assert_conflicts_are_minimal(&history(&moves, 3, 3)).expect("the conflict is minimal");
}
