//! Property tests: the semilattice laws hold for reachable states and deltas, and each type matches its specification.

use super::{Datatype, Source};
use crate::ClientOp;
use crate::blocks::causality::VectorClock;
use crate::blocks::versions::Versions;
use crate::convergence::crdt_counter::Counter;
use crate::convergence::crdt_set::Members;
use crate::convergence::crdt_text::Rga;
use crate::convergence::{crdt_counter, crdt_register, crdt_set, crdt_text};
use consistory_kernel::{Chosen, OpKind, Operation, ProcessId};
use proptest::prelude::*;

/// `(replica, action, key)`. Actions 0 to 2 are updates of the key; the others merge with another replica.
type Move = (u16, usize, u32);

/// An update as scenario tokens, with its version vector.
type Made = (Vec<String>, VectorClock);

fn moves() -> impl Strategy<Value = Vec<Move>> {
    prop::collection::vec((0..3_u16, 0..6_usize, 0..2_u32), 1..40)
}

fn joined<D: Datatype>(one: &D, other: &D) -> D {
    let mut both = one.clone();
    both.join(other);
    both
}

/// Runs the actions and checks the join laws. Returns the converged value and all updates.
fn play<D: Datatype>(kind: D::Kind, moves: &[Move]) -> (String, Vec<Made>) {
    let mut replicas = vec![(D::default(), VectorClock::default()); 3];
    let (mut states, mut made, mut by_effects) = (vec![D::default()], Vec::new(), D::default());
    for (time, (node, what, key)) in (1_u32..).zip(moves) {
        let other = replicas[what % 3].clone();
        let (node, (data, clock)) = (ProcessId(*node), &mut replicas[usize::from(*node)]);
        let asked = [OpKind::Write, OpKind::CompareAndSet, OpKind::Append].get(*what);
        if let Some(op) = asked.and_then(|asked| D::Op::of_kind(*asked, *key, time.into())) {
            clock.tick(node);
            let Ok(effect) = data.prepare(kind, &op, Source { node, clock, now: time.into() }) else { continue };
            let before = data.clone();
            data.apply(&effect);
            by_effects.apply(&effect);
            let delta = data.delta(&effect);
            assert_eq!(joined(&before, &delta), *data, "a delta is its update");
            states.push(delta);
            made.push((op.text().split(' ').map(str::to_owned).collect(), clock.clone()));
        } else {
            data.join(&other.0);
            clock.join(&other.1);
        }
        states.push(data.clone());
    }
    for (place, one) in states.iter().enumerate() {
        let [other, third] = [7, 13].map(|stride| &states[(place * stride + 1) % states.len()]);
        assert_eq!(joined(one, one), *one, "idempotent");
        assert_eq!(joined(one, other), joined(other, one), "commutative");
        assert_eq!(joined(&joined(one, other), third), joined(one, &joined(other, third)), "associative");
    }
    let all = states.iter().rev().fold(D::default(), |all, state| joined(&all, state));
    assert_eq!(all, by_effects, "states and operations come to the same");
    (all.value(), made)
}

fn of<'a>(made: &'a [Made], verb: &str, key: &str) -> Vec<&'a Made> {
    made.iter().filter(|(words, _)| words[0] == verb && words[1] == key).collect()
}

proptest! {
    #[test]
    fn a_counter_is_the_sum(moves in moves()) {
        for kind in crdt_counter::Kind::VALUES {
            let (value, made) = play::<Counter>(*kind, &moves);
            let sum: i64 = made.iter().map(|(words, _)| words[1].parse::<i64>().unwrap()).sum();
            prop_assert_eq!(value, sum.to_string());
        }
    }

    #[test]
    fn a_register_has_the_last_write_or_all_that_nobody_overwrote(moves in moves()) {
        for kind in crdt_register::Kind::VALUES {
            let (value, made) = play::<Versions>(*kind, &moves);
            let writes = of(&made, "write", "x");
            let stays = |write: &&&Made| match kind {
                crdt_register::Kind::LastWriter => writes.last() == Some(write),
                crdt_register::Kind::MultiValue => !writes.iter().any(|other| other.1.is_after(&write.1)),
            };
            let expected: Vec<&str> = writes.iter().filter(stays).map(|(words, _)| &*words[2]).collect();
            let shown = value.split(' ').find_map(|part| part.strip_prefix("x="));
            prop_assert_eq!(shown.unwrap_or(""), expected.join("|"));
        }
    }

    #[test]
    fn a_set_has_what_no_removal_has_observed(moves in moves()) {
        for kind in crdt_set::Kind::VALUES {
            let (value, made) = play::<Members>(*kind, &moves);
            let (adds, removes) = (of(&made, "add", "x"), of(&made, "remove", "x"));
            let left = adds.iter().filter(|add| !removes.iter().any(|remove| remove.1.is_after(&add.1))).count();
            let is_member = left > 0 && (*kind != crdt_set::Kind::TwoPhase || left == adds.len());
            prop_assert_eq!(value.contains('x'), is_member);
        }
    }

    #[test]
    fn texts_join_by_the_laws(moves in moves()) {
        play::<Rga>((), &moves);
    }

    #[test]
    fn a_text_of_many_blocks_is_edited_as_a_list_is(
        edits in prop::collection::vec((0..900_usize, 0..60_usize, "[a-z奶🥛]{0,150}"), 1..30),
    ) {
        let (mut text, mut copy, mut list) = (Rga::default(), Rga::default(), Vec::new());
        for (position, count, letters) in edits {
            for letter in [text.erased(position, count), text.typed(ProcessId(1), position, &letters)].concat() {
                prop_assert!(text.integrate(letter) && copy.integrate(letter));
            }
            list.splice(position.min(list.len())..(position + count).min(list.len()), letters.chars());
            prop_assert_eq!(text.text(), list.iter().collect::<String>());
        }
        prop_assert_eq!(copy, text);
    }

    #[test]
    fn what_is_typed_is_read_back(letters in r#"[a "\\#{奶]{0,8}"#) {
        let op = crdt_text::Op::Type(3, letters);
        prop_assert_eq!(crdt_text::Op::parse(&op.text()), Some(op));
    }
}
