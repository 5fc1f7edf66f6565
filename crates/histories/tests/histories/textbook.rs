//! Histories and schedules in the notations of textbooks.

use crate::{holds, parsed};
use consistory_checks::Model;
use consistory_histories::{ReadOptions, read};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

/// Returns the id of the first model that a text satisfies.
fn strongest(text: &str) -> &'static str {
    let parsed = parsed(text);
    let mut models = Model::for_object(parsed.subject.object()).iter();
    models.find(|model| holds(&parsed, **model) == Some(true)).map_or("none", |model| model.id())
}

#[test]
fn each_line_is_a_process() {
    for (text, expected) in [
        ("P1: W(x)1 R(x)2\nP2: W(x)2 R(x)1", "causal"),
        ("P1: W(x)a\nP2:   R(x)NIL R(x)a", "linearizable"),
        ("P1: W(x)a\nP2:\t\tR(x)NIL R(x)a", "sequential"),
        ("P1: W(x)1 R(y)0\nP2: W(y)1 R(x)0", "causal"),
        ("P1: W(x)1\nP1: W(x)2\nP1: R(x)2", "linearizable"),
    ] {
        assert_eq!(strongest(text), expected, "{text}");
    }
}

#[test]
fn spellings_give_the_same_history() {
    for text in ["P1: w(x,-1); r(x)=-1", "\u{FEFF}# Figure\r\nP1：W（x）-1，R(x) -> -1\r\n", "P1: W1(x)-1 read[x=-1]"]
    {
        assert_eq!(parsed(text), parsed("P1: W(x)-1 R(x)-1"), "{text}");
    }
    for text in ["H = R1(x), W2(x),\nC1, C2", "r₁[x]w₂[x]c₁c₂", "H1: r_1[x] → w_2[x] ... commit1 c2"] {
        assert_eq!(parsed(text), parsed("r1[x] w2[x] c1 c2"), "{text}");
    }
}

#[test]
fn a_schedule_has_the_isolation_level_of_its_anomaly() {
    for (text, expected) in [
        ("r1[x] w2[x] c1 c2", "strict-serializable"),
        ("w1[x] a1 r2[x] c2", "strict-serializable"),
        ("w1[x1] c1 r2[x0] c2", "serializable"),
        ("r1[x=50] w1[x=10] r2[x=50] r2[y=50] c2 w1[y=90] c1", "strict-serializable"),
        ("r1[x] r2[y] w1[y] w2[x] c1 c2", "snapshot-isolation"),
        ("r1[x] r2[x] w2[x] c2 w1[x] c1", "read-committed"),
        ("w1[x] r2[x] a1 c2", "read-uncommitted"),
        ("w1[x] w2[x] w2[y] w1[y]", "none"),
    ] {
        assert_eq!(strongest(text), expected, "{text}");
    }
}

#[test]
fn an_error_has_its_position() {
    for (text, key, place) in [
        ("P1: W(x)1\nP2: R(x)", "textbook.step", "2:5"),
        ("r1[x] q2[x]", "textbook.step", "1:7"),
        ("r1[x] c1 w1[x]", "textbook.ended", "1:10"),
        ("r1[x=1] r2[x=2]", "textbook.unwritten", "1:9"),
        (&"r1[x] ".repeat(1_001), "textbook.too-long", ""),
    ] {
        let error = read(text.as_bytes(), &ReadOptions::new("")).unwrap_err();
        assert_eq!(
            (error.sentence.key, error.place.map(|place| place.to_string()).unwrap_or_default().as_str()),
            (key, place)
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn serializable_means_conflict_serializable(steps in prop::collection::vec(("[rw]", 0..3_usize, "[xy]"), 1..9)) {
        let keeps_conflicts = |rank: [usize; 3]| steps.iter().enumerate().all(|(index, (kind, txn, item))| {
            steps[index..].iter().all(|later| later.2 != *item || kind == "r" && later.0 == "r" || rank[*txn] <= rank[later.1])
        });
        let expected = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]].into_iter().any(keeps_conflicts);
        let text = steps.iter().map(|(kind, txn, item)| format!("{kind}{txn}[{item}]")).collect::<Vec<_>>().join(" ");
        prop_assert_eq!(holds(&parsed(&text), Model::Serializable), Some(expected), "{}", text);
    }

    #[test]
    fn a_damaged_text_is_read_or_refused_at_a_position(text in r"(P1: W\(x\)1|r1\[x\])( ?[rwcaP][12₁]?([(\[][x值]1?[)\]])?[-=:→1\n\r\t#]?){0,6}") {
        prop_assert!(read(text.as_bytes(), &ReadOptions::new("")).err().is_none_or(|error| error.place.is_some()));
    }
}
